/* SPDX-License-Identifier: MIT */
/* xattr_tag: an extended attribute (elsewhere called the "mark") that records
 * the item and version of a completed download. It survives mv and cp -a. Not
 * every file system supports it. */
#ifndef P2P_ENGINE_XATTR_TAG_H
#define P2P_ENGINE_XATTR_TAG_H

#include <stdbool.h>
#include <stdint.h>

enum { XATTR_TAG_VERSION = 32, XATTR_TAG_ITEM = 16 /* bytes */ };

struct xattr_tag {
    uint8_t version[XATTR_TAG_VERSION]; /* the version's hash */
    uint8_t item[XATTR_TAG_ITEM];       /* zeros in releases up to 0.2 */
};

/* The tag of a checkout: an earlier version that was rebuilt at a separate path
 * and must not be updated. */
extern const struct xattr_tag xattr_tag_of_checkout;

/* Replaces the version in the tag of a folder that `remove` has left behind. */
extern const uint8_t xattr_tag_removed[XATTR_TAG_VERSION];

/* Compute a tag's `item` from the item's group, author (`by`) and name. */
void xattr_tag_item(const char *group_id, const char *by, const char *name,
                    uint8_t out[XATTR_TAG_ITEM]);

/* Read the tag of the file or directory `name` in `dir`, following no symbolic
 * link. Returns false, with `out` all zeros, if there is none. */
bool xattr_tag_read(int dir, const char *name, struct xattr_tag *out);

/* Set the tag, ignoring errors. This changes the ctime. */
void xattr_tag_write(int dir, const char *name, const struct xattr_tag *m);
/* Whether a tag can be set on `name`. Also true if `name` cannot be opened. */
bool xattr_tag_is_possible(int dir, const char *name);

#endif /* P2P_ENGINE_XATTR_TAG_H */
