/* SPDX-License-Identifier: MIT */
/* filetype: recognizes a file's format from its first bytes. No I/O. */
#ifndef P2P_WIRE_FILETYPE_H
#define P2P_WIRE_FILETYPE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    FILETYPE_BYTES = 16,    /* size of `head`; pad a shorter file with zeros */
    FILETYPE_SAMPLE = 4096, /* bytes to read for `data` or `tail` below */
};

/* A translated description such as "PNG picture"; free() it. Returns NULL if
 * the format is unknown. */
char *filetype_describe(const uint8_t head[FILETYPE_BYTES]);

bool filetype_is_jpeg(const uint8_t head[FILETYPE_BYTES]);

/* Whether the data begins like a common binary format. An encrypted ZIP archive
 * does not count. */
bool filetype_is_known(const uint8_t *data, size_t size);

/* Whether the file is a 7z archive that uses AES. `tail` is the last `size`
 * bytes of the file, where the archive lists its methods. */
bool filetype_is_encrypted_7z(const uint8_t head[FILETYPE_BYTES],
                              const uint8_t *tail, size_t size);

/* The offset of the high byte in each code unit if the data looks like UTF-16,
 * by its byte-order mark or the zero halves of ASCII characters; else -1. */
int filetype_utf16_high_byte(const uint8_t *data, size_t size);

/* Whether the data is text, in UTF-16 or an encoding that extends ASCII. An
 * empty file does not count, nor does pure base64 or hex, which is typical of
 * encrypted data. */
bool filetype_is_text(const uint8_t *data, size_t size);

#endif /* P2P_WIRE_FILETYPE_H */
