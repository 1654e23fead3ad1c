/* SPDX-License-Identifier: MIT */
/* statusremoval: the note for an author whose version has removed many files
 * (removedfiles.h). It ends when they have left the members' trash. Also the
 * note for a member whose background updates have removed files. */
#ifndef P2P_ENGINE_STATUSREMOVAL_H
#define P2P_ENGINE_STATUSREMOVAL_H

struct core;
struct rows;

/* After the entries of mass changes. Such an entry takes the place of the note,
 * unless it is dismissed in the `previous` list. */
void statusremoval_add(struct core *c, struct rows *previous,
                       struct rows *list);

#endif /* P2P_ENGINE_STATUSREMOVAL_H */
