/* SPDX-License-Identifier: MIT */
/* pre01_items: migrates items and served directories from before release 0.1.
 *
 * A manifest holds its group's root, so each item gets a new hash. Nothing else
 * in it changes, and so all holders arrive at the same one. Its listing is left
 * for upkeep.c to sign and publish.
 */
#ifndef P2P_ENGINE_PRE01_ITEMS_H
#define P2P_ENGINE_PRE01_ITEMS_H

struct core;
struct err;
struct group;
struct manifest;

/* Let a worker bring those of an old group into `g`, its successor, of which I
 * am a member. Call it at each start: it goes on with what is left. In
 * `old_dir` it only adds marks, named carried-*. */
void pre01_items_carry(struct core *c, const char *old_dir,
                       const char *old_user_id, const char *old_group_id,
                       struct group *g);

/* The manifest with another root, and no other byte changed. */
int pre01_items_replace_root(const struct manifest *m, const char *root_pem,
                             struct manifest **out, struct err *e);

#endif /* P2P_ENGINE_PRE01_ITEMS_H */
