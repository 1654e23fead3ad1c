/* SPDX-License-Identifier: MIT */
/* roll: records in parts that stay the same while others come and go, so that a
 * long list is read page by page. The part is said by the first digits of the
 * record's id, which are random.
 */
#ifndef P2P_TRACKER_ROLL_H
#define P2P_TRACKER_ROLL_H

#include <stddef.h>

struct roll;

enum { ROLL_PARTS = 4096 };

struct roll *roll_new(void); /* Never NULL. */
void roll_free(struct roll *r);

/* The record stays the caller's. Only what was put is removed. */
void roll_put(struct roll *r, const char *id, const void *record);
void roll_remove(struct roll *r, const char *id, const void *record);

/* Show the records of whole parts, from `part` on, until there were `least` or
 * it is the end. Returns the part to go on with; ROLL_PARTS: none. */
unsigned roll_page(const struct roll *r, unsigned part, size_t least,
                   void (*cb)(void *arg, const void *record), void *arg);

#endif /* P2P_TRACKER_ROLL_H */
