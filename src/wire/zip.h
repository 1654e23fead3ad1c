/* SPDX-License-Identifier: MIT */
/* zip: a ZIP archive as a stream whose length is known in advance. No I/O.
 *
 * Names are UTF-8, and ZIP64 is used where a number needs it (PKWARE's APPNOTE
 * 6.3). Each CRC follows its file in a data descriptor, so a file is read once.
 * Readers of a stream cannot find the end of a stored entry then, so files are
 * uncompressed deflate blocks. The writer keeps four bytes for each entry.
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
    ZIP_STEP_MAX = 128 * 1024, /* bytes that one zip_next() appends */
};

/* Its name is "folder/path". Both are portable paths as a manifest holds them
 * (`path`, not `true_path`), so no file system takes two of them for one. */
struct zip_entry {
    const char *folder; /* or NULL */
    const char *path;
    uint64_t size;
    int64_t mtime; /* seconds since 1970 */
    bool is_directory, is_executable;
};

/* Fill in the zeroed `out`, the same each time. Entries are asked for in order,
 * in three rounds. The strings must last until the next call. */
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

/* The next *size bytes of the entry, as they are sent; free(). Updates *size.
 */
void *zip_content(struct zip *z, const void *data, size_t *size);

#endif /* P2P_WIRE_ZIP_H */
