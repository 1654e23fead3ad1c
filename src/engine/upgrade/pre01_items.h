/* SPDX-License-Identifier: MIT */
/* pre01_items: migrates items and served directories from before release 0.1.
 *
 * A manifest contains its group's root certificate, so each item gets a new
 * hash in the recreated group. Nothing else in the manifest changes, so all
 * members who have the item compute the same hash. upkeep.c signs and publishes
 * the listing later.
 */
#ifndef P2P_ENGINE_PRE01_ITEMS_H
#define P2P_ENGINE_PRE01_ITEMS_H

struct core;
struct err;
struct group;
struct manifest;

/* Start a disk job that migrates the items and served directories of an old
 * group into its successor `g`, of which the user must be a member. Call it at
 * each start: it continues with what is left. The only change to `old_dir` is
 * marker files named carried-*. */
void pre01_items_carry(struct core *c, const char *old_dir,
                       const char *old_user_id, const char *old_group_id,
                       struct group *g);

/* Set *out to a copy of `m` that differs only in its root certificate;
 * manifest_free() it. Returns 0, or an error code with `e` set. */
int pre01_items_replace_root(const struct manifest *m, const char *root_pem,
                             struct manifest **out, struct err *e);

#endif /* P2P_ENGINE_PRE01_ITEMS_H */
