/* SPDX-License-Identifier: MIT */
/* mark: an extended attribute on a finished download that says what it is. It
 * moves with it, and cp -a copies it. Not every disk takes one.
 */
#ifndef P2P_ENGINE_MARK_H
#define P2P_ENGINE_MARK_H

#include <stdbool.h>
#include <stdint.h>

enum { MARK_VERSION = 32, MARK_ITEM = 16 /* bytes */ };

struct mark {
    uint8_t version[MARK_VERSION]; /* its hash */
    uint8_t item[MARK_ITEM];       /* zeros from the releases up to 0.2 */
};

/* Of an earlier version that was built to be kept as it is. */
extern const struct mark mark_of_checkout;

void mark_item(const char *group_id, const char *by, const char *name,
               uint8_t out[MARK_ITEM]);

/* Of the file or directory `name` in `dir`; no link is followed. `out` is all
 * zeros when there is none. */
bool mark_read(int dir, const char *name, struct mark *out);

/* It changes the ctime. */
void mark_write(int dir, const char *name, const struct mark *m);
bool mark_is_possible(int dir, const char *name);

#endif /* P2P_ENGINE_MARK_H */
