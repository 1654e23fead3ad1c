/* SPDX-License-Identifier: MIT */
/* zip: writes a ZIP archive as a stream whose length is known in advance. No
 * I/O.
 *
 * Names are UTF-8, and ZIP64 is used where a number needs it (PKWARE's APPNOTE
 * 6.3). Each CRC follows its file in a data descriptor, so a file is read only
 * once. With data descriptors, a streaming reader cannot find the end of a
 * "stored" entry, so files are written as uncompressed deflate blocks. The
 * writer keeps four bytes of memory for each entry.
 */
#ifndef P2P_WIRE_ZIP_H
#define P2P_WIRE_ZIP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buf;
struct zip;

enum {
    ZIP_NAME_MAX = 16384,      /* bytes of folder, '/' and path */
    ZIP_STEP_MAX = 128 * 1024, /* most bytes that one zip_next() appends */
};

/* An entry is named "folder/path". Both are portable paths as a manifest holds
 * them (`path`, not `true_path`), so no two entries collide on any file
 * system. */
struct zip_entry {
    const char *folder; /* or NULL */
    const char *path;
    uint64_t size;
    int64_t mtime; /* seconds since 1970 */
    bool is_directory, is_executable;
};

/* Callback that describes entry `index` in the zeroed `out`. The writer goes
 * through the entries in order three times, and must get the same answer each
 * time. The strings must stay valid until the next call. */
typedef void zip_describe(void *arg, size_t index, struct zip_entry *out);

struct zip *zip_new(size_t count, zip_describe *describe, void *arg);
void zip_free(struct zip *z); /* NULL is allowed. */

uint64_t zip_size(const struct zip *z); /* bytes of the whole archive */

enum zip_step {
    ZIP_MORE,    /* send `out`, and call again */
    ZIP_CONTENT, /* send `out`, then all bytes of the entry *index, which is
                    not empty, as zip_content() returns them */
    ZIP_END,     /* `out` ends the archive */
};

/* Append what comes next to `out`, which must have room for ZIP_STEP_MAX. */
enum zip_step zip_next(struct zip *z, struct buf *out, size_t *index);

/* Wrap the next *size bytes of the current entry in deflate blocks. Returns the
 * bytes to send and sets *size to their length; free() them. */
void *zip_content(struct zip *z, const void *data, size_t *size);

#endif /* P2P_WIRE_ZIP_H */
