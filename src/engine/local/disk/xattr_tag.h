/* SPDX-License-Identifier: MIT */
/* xattr_tag: an extended attribute that identifies a completed download. It
 * survives mv and cp -a. Not every file system supports it. */
#ifndef P2P_ENGINE_XATTR_TAG_H
#define P2P_ENGINE_XATTR_TAG_H

#include <stdbool.h>
#include <stdint.h>

enum { XATTR_TAG_VERSION = 32, XATTR_TAG_ITEM = 16 /* bytes */ };

struct xattr_tag {
    uint8_t version[XATTR_TAG_VERSION]; /* its hash */
    uint8_t item[XATTR_TAG_ITEM];       /* zeros from the releases up to 0.2 */
};

/* Of an earlier version that was built to be kept as it is. */
extern const struct xattr_tag xattr_tag_of_checkout;

/* In place of the version, on a folder that `remove` has left behind. */
extern const uint8_t xattr_tag_removed[XATTR_TAG_VERSION];

void xattr_tag_item(const char *group_id, const char *by, const char *name,
                    uint8_t out[XATTR_TAG_ITEM]);

/* Of the file or directory `name` in `dir`; no link is followed. `out` is all
 * zeros when there is none. */
bool xattr_tag_read(int dir, const char *name, struct xattr_tag *out);

/* It changes the ctime. */
void xattr_tag_write(int dir, const char *name, const struct xattr_tag *m);
bool xattr_tag_is_possible(int dir, const char *name);

#endif /* P2P_ENGINE_XATTR_TAG_H */
