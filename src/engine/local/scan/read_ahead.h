/* SPDX-License-Identifier: MIT */
/* read_ahead: makes the disk read a share's data in order, although several
 * workers hash it. Each would otherwise read its own part in small steps, and a
 * hard disk would spend most of its time seeking between them. */
#ifndef P2P_ENGINE_READ_AHEAD_H
#define P2P_ENGINE_READ_AHEAD_H

#include <stdint.h>

struct read_ahead;
struct tree;

/* `t` is borrowed, and its files have their piece numbers. */
struct read_ahead *read_ahead_new(const struct tree *t, uint32_t piece_length);
void read_ahead_free(struct read_ahead *r); /* NULL is allowed */

/* Ask the kernel for all pieces before `end` that no earlier call has covered.
 * Call it before hashing them. Any worker. */
void read_ahead_until(struct read_ahead *r, uint32_t end);

#endif /* P2P_ENGINE_READ_AHEAD_H */
