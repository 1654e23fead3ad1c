/* SPDX-License-Identifier: MIT */
/* filetype: what a file is, by its first bytes. No I/O. */
#ifndef P2P_WIRE_FILETYPE_H
#define P2P_WIRE_FILETYPE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    FILETYPE_BYTES = 16,    /* of a head; zeros follow a shorter file */
    FILETYPE_SAMPLE = 4096, /* bytes that the last three look at */
};

/* Translated: "PNG picture". For free(); NULL: it is not known. */
char *filetype_describe(const uint8_t head[FILETYPE_BYTES]);

bool filetype_is_jpeg(const uint8_t head[FILETYPE_BYTES]);

/* Does it begin like a common binary format, other than an encrypted one? */
bool filetype_is_known(const uint8_t *data, size_t size);

/* `tail` is the end of a file, where a 7z archive names its methods. */
bool filetype_is_encrypted_7z(const uint8_t head[FILETYPE_BYTES],
                              const uint8_t *tail, size_t size);

/* Is it text, in UTF-16 or an encoding that extends ASCII? An empty file is
 * none, and neither is mere base64 or hex, as encryption leaves it. */
bool filetype_is_text(const uint8_t *data, size_t size);

#endif /* P2P_WIRE_FILETYPE_H */
