/* SPDX-License-Identifier: MIT */
/* filetree: an iterator over the files and directories in the info bytes of a
 * manifest that manifest_parse() has accepted before. It repeats none of those
 * checks and builds no table, so it is several times faster. No I/O.
 */
#ifndef P2P_WIRE_FILETREE_H
#define P2P_WIRE_FILETREE_H

#include "wire/manifest.h"

struct filetree;

/* Valid until the next call of filetree_next(). */
struct filetree_entry {
    struct manifest_file file; /* without `layer` and `is_executable` */
    const char *name;          /* the last component of its true path */
    size_t index;              /* of a file among the manifest's files */
    size_t depth;              /* 0: directly in the item */
    bool is_directory;         /* then `file` has only the two paths */
};

/* `info` may lack the keys from "ssl-cert" on. It is borrowed, as is the item's
 * `name`. NULL when there is no file tree. */
struct filetree *filetree_new(const uint8_t *info, size_t size,
                              const char *name, uint32_t piece_length);
void filetree_free(struct filetree *t); /* NULL is allowed. */

/* The next entry, or NULL. A directory follows its content. Links and empty
 * directories are left out. */
const struct filetree_entry *filetree_next(struct filetree *t);

#endif /* P2P_WIRE_FILETREE_H */
