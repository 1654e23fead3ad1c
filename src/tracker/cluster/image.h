/* SPDX-License-Identifier: MIT */
/* image: a tracker's state at one moment, as a database without the log. For a
 * member that is new or was long away. All of this takes long.
 */
#ifndef P2P_TRACKER_IMAGE_H
#define P2P_TRACKER_IMAGE_H

#include <stdint.h>

struct err;
struct registry;
struct store;

/* Copy the database in `dir` while it is being written. Returns the descriptor
 * of a file without a name, or a code. */
int image_make(const char *dir, struct err *e);

/* Where one that arrives is put; free() it. */
char *image_path(const char *dir);

/* Before and after the transaction that takes it; then the file is gone. */
int image_attach(struct store *s, const char *dir, struct err *e);
void image_detach(struct store *s, const char *dir);

/* Inside it: replace all records, and load them into `r`, which is empty.
 * P2P_EVERIFY unless it is from `cluster` and has at least the index *applied,
 * which becomes the image's. */
int image_install(struct store *s, uint64_t cluster, uint64_t *applied,
                  struct registry *r, struct err *e);

#endif /* P2P_TRACKER_IMAGE_H */
