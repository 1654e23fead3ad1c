/* SPDX-License-Identifier: MIT */
/* layout: maps the paths in an item's manifest to the paths of one copy on this
 * computer. They differ where a manifest has an escaped name ("stand-in") for
 * the true name, or where the local disk refuses a name.
 *
 * NULL is a valid layout: it uses the manifest's paths, escaped names included,
 * as release 0.1 did. A layout is immutable, so any thread may read it. No I/O.
 */
#ifndef P2P_ENGINE_LAYOUT_H
#define P2P_ENGINE_LAYOUT_H

#include <stdbool.h>
#include <stddef.h>

struct buf;
struct item_layout;
struct manifest;
struct map;

/* Create a layout, taking ownership of `names`. That maps a manifest path to
 * the local name of its last component, where the two differ. The key "" gives
 * the item's own local name, if that is neither the true name nor the user's
 * choice. `omits_links` means that the copy lacks the item's symbolic links.
 * Returns NULL if `names` is empty and `omits_links` is false. */
struct item_layout *layout_new(const struct manifest *m, struct map *names,
                               bool omits_links);

/* Returns the layout of the author's own copy, which has all the true names. */
struct item_layout *layout_original(const struct manifest *m);

struct item_layout *layout_ref(struct item_layout *l); /* NULL is allowed */
void layout_unref(struct item_layout *l);              /* NULL is allowed */

/* The local path of a file, of an extra (a symbolic link or empty directory)
 * and of a link's target, relative to the item's directory. The target of an
 * empty directory is NULL. The results are borrowed. */
const char *layout_file(const struct item_layout *l, const struct manifest *m,
                        size_t file);
const char *layout_extra(const struct item_layout *l, const struct manifest *m,
                         size_t extra);
const char *layout_target(const struct item_layout *l, const struct manifest *m,
                          size_t extra);

/* The path from which a file's content is read. It is layout_file(), unless the
 * file has moved to a name that is not published. */
const char *layout_source(const struct item_layout *l, const struct manifest *m,
                          size_t file);
/* Record such a move in `names`, before layout_new(). */
void layout_add_move(struct map *names, size_t file, const char *path);

/* Returns the local form of any manifest path, including a directory's; free()
 * it. */
char *layout_path(const struct item_layout *l, const char *path);

/* Returns the name stored under the key "" (see layout_new()), or NULL. */
const char *layout_own_name(const struct item_layout *l);
bool layout_omits_links(const struct item_layout *l);

/* Serialize a layout (not NULL) for the item's record, or parse one. Both
 * return 0 or a negative error code: P2P_EINVAL for malformed data. */
int layout_format(const struct item_layout *l, struct buf *out);
int layout_parse(const struct manifest *m, const char *data, size_t size,
                 struct item_layout **out);

/* Whether `name` is a single valid path component: any bytes but '/', at most
 * NAME_MAX of them, and not empty, "." or "..". */
bool layout_is_name(const char *name);

#endif /* P2P_ENGINE_LAYOUT_H */
