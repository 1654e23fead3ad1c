/* SPDX-License-Identifier: MIT */
/* filetree: an iterator over the files and directories in the info dictionary
 * of a manifest that manifest_parse() has already accepted. It repeats no
 * validation and builds no table, so it is several times faster than parsing
 * again. No I/O. */
#ifndef P2P_WIRE_FILETREE_H
#define P2P_WIRE_FILETREE_H

#include "wire/manifest.h"

struct filetree;

/* Valid until the next call of filetree_next(). */
struct filetree_entry {
    struct manifest_file file; /* without `layer` and `is_executable` */
    const char *name;          /* last component of the unescaped path */
    size_t index;              /* a file's index among the manifest's files */
    size_t depth;              /* 0: directly in the item */
    bool is_directory;         /* then `file` has only the two paths */
};

/* Start an iteration. `info` may be cut off before the key "ssl-cert". Both
 * `info` and the item's `name` are borrowed. Returns NULL if there is no file
 * tree. */
struct filetree *filetree_new(const uint8_t *info, size_t size,
                              const char *name, uint32_t piece_length);
void filetree_free(struct filetree *t); /* NULL is allowed. */

/* The next entry, or NULL at the end. A directory comes after its contents.
 * Links and empty directories are skipped. */
const struct filetree_entry *filetree_next(struct filetree *t);

#endif /* P2P_WIRE_FILETREE_H */
