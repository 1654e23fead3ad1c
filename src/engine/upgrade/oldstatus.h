/* SPDX-License-Identifier: MIT */
/* oldstatus: the stored list of `status` gives each entry's kind by number. Two
 * notes of release 0.9, archive_deleted and link_changed, no longer exist. This
 * removes them, so that the other entries keep their dates and dismissals. */
#ifndef P2P_ENGINE_OLDSTATUS_H
#define P2P_ENGINE_OLDSTATUS_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldstatus_drop_notes(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDSTATUS_H */
