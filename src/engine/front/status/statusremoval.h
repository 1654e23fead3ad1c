/* SPDX-License-Identifier: MIT */
/* statusremoval: the status notes about removed files. An author gets one when
 * a version has removed many files (removedfiles.h); it ends when those files
 * have expired from the members' trash. A member gets one when background
 * updates have removed files. */
#ifndef P2P_ENGINE_STATUSREMOVAL_H
#define P2P_ENGINE_STATUSREMOVAL_H

struct core;
struct rows;

/* Add the notes to `list`, which must already hold the entries about mass
 * changes. Such an entry replaces the note about the same item, unless it is
 * dismissed in the `previous` list. */
void statusremoval_add(struct core *c, struct rows *previous,
                       struct rows *list);

#endif /* P2P_ENGINE_STATUSREMOVAL_H */
