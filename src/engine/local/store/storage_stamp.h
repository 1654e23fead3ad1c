/* SPDX-License-Identifier: MIT */
/* storage_stamp: what tells whether a file is as it was. */
#ifndef P2P_ENGINE_STORAGE_STAMP_H
#define P2P_ENGINE_STORAGE_STAMP_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct manifest;
struct stat;

/* A ctime of 0 is unknown: the stamp is from an older profile, from a file
 * system without stable inodes (FAT, FUSE, NFS), or was carried over a remount.
 * Such a file is served, but must be hashed before it is replaced. */
struct storage_stamp {
    uint64_t size;
    int64_t mtime_ns, ctime_ns;
    /* inode 0: no such file; see storage_stamp_gone() */
    uint64_t inode, device;
};

/* The argument for index/bitrot.h. */
#define INDEX_STAMP_OF(s)                                            \
    (&(struct index_stamp){(s)->mtime_ns, (s)->ctime_ns, (s)->inode, \
                           (s)->device})

enum storage_likeness {
    STAMP_CHANGED, /* perhaps only its ctime: hashing tells */
    STAMP_ASSUMED, /* size and mtime are the same, and nothing more is known */
    STAMP_PROVEN,
};

void storage_make_stamp(const struct stat *status, struct storage_stamp *out);

/* `now` needs a ctime of 0 where guard_works() is false. */
enum storage_likeness storage_stamp_compare(const struct storage_stamp *hashed,
                                            const struct storage_stamp *now);

/* For two looks in short succession. The ctime does not count, so that a chmod
 * or a new link fails no work in progress. */
bool storage_stamp_equal(const struct storage_stamp *a,
                         const struct storage_stamp *b);

/* Of a file that is not at its path: it keeps its ctime, and its inode in
 * `device`, by which it is recognised elsewhere. */
struct storage_stamp storage_stamp_gone(const struct storage_stamp *was);

/* Take the pieces of files that are missing, or are not as they were `before`
 * (NULL: not known), out of `pieces`. True when there were any. Files whose
 * pieces stay by assumption lose their ctime in `now`. */
bool storage_keep_unchanged(const struct manifest *m,
                            const struct storage_stamp *before,
                            struct storage_stamp *now, struct bitfield *pieces);

#endif /* P2P_ENGINE_STORAGE_STAMP_H */
