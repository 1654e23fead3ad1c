/* SPDX-License-Identifier: MIT */
/* key_check: applies the rule for private keys to a tree that has been hashed.
 * A share's walk opens no file that is new to it, because hashing reads that
 * file anyway and sets its `is_key`. For worker threads. */
#ifndef P2P_ENGINE_KEY_CHECK_H
#define P2P_ENGINE_KEY_CHECK_H

struct err;
struct item_record;
struct profiledb;
struct tree;

struct key_check {
    struct profiledb *db; /* may be NULL */
    const char *group;
    const struct item_record *base; /* the previous version; or NULL */
    const char *served;             /* the served directory; or NULL */
};

/* Leave the keys out of a folder. Returns how many those are, or a negative
 * error code, as when no file remains. */
int key_check_folder(const struct key_check *k, struct tree *t, struct err *e);

/* Check a single file, whose Merkle root is `root`. Returns 0, or an error if
 * it holds a key that the user has not chosen to publish. For a served file
 * that is P2P_EVERIFY: the next scan of its directory leaves it out. */
int key_check_file(const struct key_check *k, const struct tree *t,
                   const unsigned char root[32], struct err *e);

#endif /* P2P_ENGINE_KEY_CHECK_H */
