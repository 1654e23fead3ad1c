/* SPDX-License-Identifier: MIT */
/* webpath: resolves the path of a URL to a file or folder in an item's
 * manifest, and gives files their names and media types for guests. It never
 * looks at the disk, so no path can lead to anything that was not shared. */
#ifndef P2P_ENGINE_WEBPATH_H
#define P2P_ENGINE_WEBPATH_H

#include <stdbool.h>
#include <stddef.h>

#include "engine/front/web/webscope.h"

struct bitfield;
struct manifest;
struct manifest_file;
struct webpage_entry;

/* A file or folder of a manifest. */
struct webpath {
    size_t first, count; /* range of the manifest's files at or below it */
    size_t length; /* length of its path, a prefix of those files' paths */
    bool is_folder;
};

/* Copy the token of a URL path "/TOKEN..." to `token`. Returns the rest of the
 * path, which is "" or begins with '/'; NULL if the token is missing or too
 * long. */
const char *webpath_split(const char *path,
                          char token[WEBSERVER_TOKEN_MAX + 1]);

/* Whether links hide the file at `path` from guests. That is .p2pignore, whose
 * patterns name what the author keeps private. */
bool webpath_is_hidden(const char *path);

/* Resolve `rest`, as returned by webpath_split(), relative to `top`, which is a
 * path as the manifest spells it, or "" for the whole item. If `top` is a file,
 * `rest` must be empty or that file's name. Returns false if there is no such
 * file or folder. */
bool webpath_find(const struct manifest *m, const char *top, const char *rest,
                  struct webpath *out);

/* Returns the folder that contains file number `file`. */
struct webpath webpath_parent(const struct manifest *m, size_t file);

/* Replace `*p` with the first picture at or below it that has a thumbnail and
 * is not in the set of files `left_out` (may be NULL). Returns false if there
 * is none. */
bool webpath_find_cover(const struct manifest *m,
                        const struct bitfield *left_out, struct webpath *p);

/* Whether `m` has a file with the same path and content as `f`. If so, `*out`
 * is its index. */
bool webpath_find_same(const struct manifest *m, const struct manifest_file *f,
                       size_t *out);

/* Returns the components in bytes [from, to) of a manifest path, for display.
 * An escaped name (stand-in), such as one that was in Latin-1, is decoded to
 * UTF-8 as in the TUI. It stays escaped if the result would be unsafe, not
 * portable, or the name of a sibling in `m` (may be NULL). The caller frees the
 * result. */
char *webpath_readable(const struct manifest *m, const char *path, size_t from,
                       size_t to);

/* Escape a path of portable names so that Windows can create it: "10:15.wav"
 * becomes "10%3A15.wav", and "aux.c" becomes "aux_.c". Different paths stay
 * different, and a path grows at most threefold. The caller frees the
 * result. */
char *webpath_for_windows(const char *path);

/* Returns the name under which guests see `p`, and which webpath_find() accepts
 * in `rest`. The caller frees it. */
char *webpath_name(const struct manifest *m, const struct webpath *p);

/* The same for the component that ends at byte `end` of the path of `f`. */
char *webpath_component(const struct manifest *m, const struct manifest_file *f,
                        size_t end);

/* Returns the components in the first `length` bytes of the path of `f`, as
 * they are spelled on the sharer's disk. The caller frees the result. */
char *webpath_on_disk(const struct manifest_file *f, size_t length);
/* The same, but relative to the folder in its first `top` bytes; "" if that
 * is the same path. */
char *webpath_on_disk_below(const struct manifest_file *f, size_t top,
                            size_t length);

/* Call `visit` for each entry that guests see directly in `folder`, ignoring
 * the set of files `left_out` (may be NULL). `e` is valid during the call. */
typedef void webpath_visitor(void *arg, const struct webpage_entry *e,
                             const struct webpath *p);
void webpath_visit(const struct manifest *m, const struct webpath *folder,
                   const struct bitfield *left_out, webpath_visitor *visit,
                   void *arg);

/* Returns the `*count` entries that webpath_visit() gives. Free them with
 * webpath_free_list(). */
struct webpage_entry *webpath_list(const struct manifest *m,
                                   const struct webpath *folder,
                                   const struct bitfield *left_out,
                                   size_t *count);
void webpath_free_list(struct webpage_entry *entries, size_t count);

/* Returns the media type for a file name if browsers can safely show such a
 * file, because it cannot contain scripts. Returns NULL for all other files. */
const char *webpath_type(const char *name);

/* Check the charset of a text file against its first `size` bytes. Returns
 * `type`, but without its charset if the bytes are not UTF-8, so that the
 * browser guesses. With `has_more`, the last character of `data` may be
 * incomplete. */
const char *webpath_check_type(const char *type, const char *data, size_t size,
                               bool has_more);

#endif /* P2P_ENGINE_WEBPATH_H */
