/* SPDX-License-Identifier: MIT */
/* extras: what a directory item holds beside files, on disk: empty directories
 * and symbolic links. Links are made last and nothing is ever written through
 * one. Workers call this; `top` is the item's directory by its name in `dir`.
 */
#ifndef P2P_ENGINE_EXTRAS_H
#define P2P_ENGINE_EXTRAS_H

#include <stdbool.h>
#include <stddef.h>

struct bitfield;
struct item_layout;
struct manifest;

/* Make what is not there yet, and put it on disk. A file system without links
 * goes without them. `omitted` has a bit for each to leave out, or is NULL. -1
 * with errno. */
int extras_make(const struct manifest *m, const struct item_layout *l,
                const struct bitfield *omitted, int dir, const char *top);

/* What a link at `path` has to say to lead to `target`; both are paths in the
 * item. free() it. */
char *extras_link_text(const char *path, const char *target);

/* A link with this text, or a directory for NULL; not synced. -1 with errno. */
int extras_make_one(int dir, const char *path, const char *link);
bool extras_is_link(int dir, const char *path, const char *text);

/* Delete links, and directories that are empty. What has taken the place of
 * one stays. */
void extras_delete(const struct manifest *m, const struct item_layout *l,
                   const struct bitfield *omitted, int dir, const char *top);

/* Let those run a file who may read it. Where that is not possible it stays as
 * it is. */
void extras_allow_run(int dir, const char *path);

#endif /* P2P_ENGINE_EXTRAS_H */
