/* SPDX-License-Identifier: MIT */
/* extent: estimates the size of a scan's manifest, so that one past the limits
 * is refused before hours of hashing. No I/O. */
#ifndef P2P_ENGINE_EXTENT_H
#define P2P_ENGINE_EXTENT_H

#include <stddef.h>

struct err;
struct tree;
struct tree_file;

/* The least number of bytes that a file takes in the info dictionary. */
size_t extent_info_bytes(const struct tree_file *f);

/* Returns 0, or P2P_ETOOBIG if t->extent is past a limit. `path` is for the
 * message. */
int extent_check(const struct tree *t, const char *path, struct err *e);

#endif /* P2P_ENGINE_EXTENT_H */
