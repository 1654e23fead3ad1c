/* SPDX-License-Identifier: MIT */
/* layout: the paths under which the entries of an item lie on this computer.
 *
 * NULL is a layout too: the paths of the manifest's file tree, stand-ins
 * included, as release 0.1 wrote them. A layout never changes, so any thread
 * may read it. No I/O.
 */
#ifndef P2P_ENGINE_LAYOUT_H
#define P2P_ENGINE_LAYOUT_H

#include <stdbool.h>
#include <stddef.h>

struct buf;
struct item_layout;
struct manifest;
struct map;

/* `names` is handed over. It maps a path of the file tree to the local name of
 * its last component, where that differs. The key "" stands for the item's own
 * name, where the user did not choose it and it is not the true one. */
struct item_layout *layout_new(const struct manifest *m, struct map *names,
                               bool omits_links);

/* That of the sharer: all true names. */
struct item_layout *layout_original(const struct manifest *m);

struct item_layout *layout_ref(struct item_layout *l); /* NULL is allowed */
void layout_unref(struct item_layout *l);              /* NULL is allowed */

/* Paths below the item's own directory. No target: an empty directory. */
const char *layout_file(const struct item_layout *l, const struct manifest *m,
                        size_t file);
const char *layout_extra(const struct item_layout *l, const struct manifest *m,
                         size_t extra);
const char *layout_target(const struct item_layout *l, const struct manifest *m,
                          size_t extra);

/* Where the content of a file is read: layout_file(), unless it has moved to a
 * name that is not published. layout_add_move() notes that for layout_new(). */
const char *layout_source(const struct item_layout *l, const struct manifest *m,
                          size_t file);
void layout_add_move(struct map *names, size_t file, const char *path);

/* The local form of any path of the file tree, also a directory's; free(). */
char *layout_path(const struct item_layout *l, const char *path);

const char *
layout_own_name(const struct item_layout *l); /* the key ""; or NULL */
bool layout_omits_links(const struct item_layout *l);

/* As bytes for the item's record, and back: P2P_EINVAL when they are none. */
int layout_format(const struct item_layout *l, struct buf *out);
int layout_parse(const struct manifest *m, const char *data, size_t size,
                 struct item_layout **out);

/* Is it one name, of any bytes, that stays in its directory? */
bool layout_is_name(const char *name);

#endif /* P2P_ENGINE_LAYOUT_H */
