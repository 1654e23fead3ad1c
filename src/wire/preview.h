/* SPDX-License-Identifier: MIT */
/* preview: the beginning of a file as lines for people: its text, the members
 * of a zip or tar archive, or else its bytes. Nothing is unpacked, and the
 * lines are safe on a terminal whatever the file holds. No I/O.
 */
#ifndef P2P_WIRE_PREVIEW_H
#define P2P_WIRE_PREVIEW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    PREVIEW_BYTES = 64 * 1024,
    PREVIEW_MEMBERS = 1000,
    PREVIEW_NAME = 400, /* bytes that are shown of a member's name */
    PREVIEW_TEXT_MAX = 2 * 1024 * 1024,
};

enum preview_kind { PREVIEW_TEXT, PREVIEW_ARCHIVE, PREVIEW_HEX };

struct preview_file {
    uint64_t size;
    /* Always inside the file. False when these bytes are not here. */
    bool (*fetch)(void *arg, uint64_t offset, void *out, size_t size);
    void *arg;
};

/* For free(); NULL when the first PREVIEW_BYTES cannot be read. A list of
 * members ends with "..." when there may be more. */
char *preview_make(const struct preview_file *f, enum preview_kind *kind);

/* Is it a document, which the system's program shows and does not run? Both its
 * name and its first bytes must say so. */
bool preview_is_document(const struct preview_file *f, const char *name);

#endif /* P2P_WIRE_PREVIEW_H */
