/* SPDX-License-Identifier: MIT */
/* sharing_adopt: the last step of a share, which makes the hashed files an item
 * in this computer's index. If the item is already known and its files were
 * moved, its row takes the new path. */
#ifndef P2P_ENGINE_SHARING_ADOPT_H
#define P2P_ENGINE_SHARING_ADOPT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct sharecmd;
struct storage_stamp;

/* Set s->former to the local item that `count` files of `size` bytes in all
 * most likely are. `first` is the stamp of the first file. Returns false if
 * there is no such item. */
bool sharing_find_former(struct sharecmd *s, uint64_t size, size_t count,
                         const struct storage_stamp *first);

/* Once `s` is published: seed its files, report the result and free `s`,
 * perhaps after this call has returned. */
void sharing_adopt(struct sharecmd *s);

#endif /* P2P_ENGINE_SHARING_ADOPT_H */
