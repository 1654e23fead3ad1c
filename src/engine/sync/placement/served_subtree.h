/* SPDX-License-Identifier: MIT */
/* served_subtree: the part of a group that `get` of a served directory fetches.
 * Such a `get` runs as a rule with --once and --into that covers only these
 * items. No I/O. */
#ifndef P2P_ENGINE_SERVED_SUBTREE_H
#define P2P_ENGINE_SERVED_SUBTREE_H

#include <stdbool.h>

struct catalog;
struct core;
struct err;
struct served_subtree;
struct manifest;

/* The files whose manifests put them below the listed `path`, which has the
 * flat `prefix` (catalog_paths.h). Without `path`, the items whose names begin
 * with `prefix`; or, if that ends in a slash, whose listed paths do. */
struct served_subtree *served_subtree_new(const char *prefix, const char *path);
void served_subtree_free(struct served_subtree *s); /* NULL is allowed. */

/* Returns the directory's path for display; free(). */
char *served_subtree_name(const struct served_subtree *s);

const char *served_subtree_prefix(const struct served_subtree *s);

/* Whether `s` was made with a path. */
bool served_subtree_has_path(const struct served_subtree *s);

/* Narrow `s` to the items `names`, one per line, unless that is NULL. Returns
 * 0, or an error if one of them, or the whole directory, is not in `k`. */
int served_subtree_choose(struct served_subtree *s, const struct catalog *k,
                          const char *names, struct err *e);

/* Narrow `s` to the items that are added in this way. */
void served_subtree_add(struct served_subtree *s, const char *by,
                        const char *name);

/* Whether the item may belong to `s`, by its name. NULL covers every item. */
bool served_subtree_covers(const struct served_subtree *s, const char *by,
                           const char *name);

/* Whether the manifest of a covered item confirms that. */
bool served_subtree_contains(const struct served_subtree *s,
                             const struct manifest *m);

/* The same for a download. An item that is listed in the directory, but lies
 * elsewhere, counts as lost. */
bool served_subtree_admits(struct served_subtree *s, struct core *c,
                           const char *group, const struct manifest *m);

/* Note whether an item was withdrawn before it arrived. `s` may be NULL. */
void served_subtree_set_lost(struct served_subtree *s, const char *by,
                             const char *name, bool is_lost);

/* Returns an error text about such items, or NULL if there is none; free(). */
char *served_subtree_describe_lost(const struct served_subtree *s);

#endif /* P2P_ENGINE_SERVED_SUBTREE_H */
