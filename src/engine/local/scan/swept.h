/* SPDX-License-Identifier: MIT */
/* swept: checks a path that `share` names among others, as a shell's wildcard
 * does. A private one is shared only if it is named alone. */
#ifndef P2P_ENGINE_SWEPT_H
#define P2P_ENGINE_SWEPT_H

struct err;
struct profiledb;

/* As rules_check_swept(), but a served file that was unpublished from `group`
 * is private too. Blocks. */
int swept_check(struct profiledb *db, const char *group, const char *path,
                struct err *e);

#endif /* P2P_ENGINE_SWEPT_H */
