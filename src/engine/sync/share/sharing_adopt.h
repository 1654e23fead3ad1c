/* SPDX-License-Identifier: MIT */
/* sharing_adopt: what was hashed becomes an item of this computer. One that is
 * known already takes the new path if it was moved.
 */
#ifndef P2P_ENGINE_SHARING_ADOPT_H
#define P2P_ENGINE_SHARING_ADOPT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct sharecmd;
struct storage_stamp;

/* Set s->former to the item that `count` files of `size` bytes most likely are.
 * `first` is the stamp of the first one. */
bool sharing_find_former(struct sharecmd *s, uint64_t size, size_t count,
                         const struct storage_stamp *first);

/* It is published: serve it, answer, and free `s`, perhaps later. */
void sharing_adopt(struct sharecmd *s);

#endif /* P2P_ENGINE_SHARING_ADOPT_H */
