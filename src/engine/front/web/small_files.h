/* SPDX-License-Identifier: MIT */
/* small_files: the content of consecutive small files of a folder, read in one
 * worker job. For a ZIP, a job for each file would cost more than the read. */
#ifndef P2P_ENGINE_SMALL_FILES_H
#define P2P_ENGINE_SMALL_FILES_H

#include <stddef.h>
#include <stdint.h>

struct content;
struct small_files;

/* Read the files from number `first` until before `end`, as far as they are
 * verified, unchanged, and fit into `capacity` bytes together. Returns NULL if
 * the first one is not. Worker. */
struct small_files *small_files_read(struct content *content, size_t first,
                                     size_t end, size_t capacity);
void small_files_free(struct small_files *s); /* NULL is allowed */

/* Returns the whole content of `file`, or NULL if it is not in `s` or `s` is
 * NULL. */
const uint8_t *small_files_get(const struct small_files *s, size_t file);

#endif /* P2P_ENGINE_SMALL_FILES_H */
