/* SPDX-License-Identifier: MIT */
/* textfile: reads and writes text files in the encodings and line endings that
 * editors use. The client and the tracker share this reader.
 *
 * Decoding turns CRLF and CR into LF and UTF-16 into UTF-8, and drops
 * byte-order marks. Other bytes are unchanged, because a line in Latin-1 may
 * name a file whose name is in Latin-1.
 */
#ifndef P2P_UTIL_TEXTFILE_H
#define P2P_UTIL_TEXTFILE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct buf;
struct err;

enum textfile_encoding { TEXTFILE_BYTES, TEXTFILE_UTF16LE, TEXTFILE_UTF16BE };
enum textfile_ending { TEXTFILE_LF, TEXTFILE_CRLF, TEXTFILE_CR };

/* How a file was saved: encoding, line ending and byte-order mark. All zero
 * means plain UTF-8 with LF. */
struct textfile_form {
    enum textfile_encoding encoding;
    enum textfile_ending ending; /* of its first line */
    bool has_mark;
};

/* Read and decode a file of at most `max` bytes; free() *text. `form` and `e`
 * may be NULL. Returns 0, an error code of fd_read_file(), or P2P_EINVAL if the
 * file is not text. Blocks. */
int textfile_read(const char *path, size_t max, char **text,
                  struct textfile_form *form, struct err *e);

/* Like textfile_read(), for contents that are already in memory. `name` is used
 * only in error messages. */
int textfile_decode(const char *name, const uint8_t *data, size_t size,
                    char **text, struct textfile_form *form, struct err *e);

/* Append `text` to `out`, encoded as `form`, to write a changed file back.
 * Returns 0, P2P_EINVAL if `form` is UTF-16 and `text` is not valid UTF-8, or
 * P2P_ETOOBIG if `out` is full. */
int textfile_encode(const char *text, const struct textfile_form *form,
                    struct buf *out);

/* Encode `text` as `form`, and replace the file atomically with
 * fd_replace_file(). Returns 0 or a negative error code. Blocks. */
int textfile_replace(const char *path, const char *text,
                     const struct textfile_form *form, mode_t mode);

/* An incremental decoder, for input that arrives in parts. Zero it to start. */
struct textfile_decoder {
    struct textfile_form form;
    size_t lines;
    size_t mark_length; /* bytes of a possible byte-order mark, held back */
    uint16_t surrogate; /* a pending high surrogate, or 0 */
    uint8_t held;       /* the first byte of a UTF-16 code unit */
    bool is_holding, knows_encoding, is_in_line, follows_cr;
};

/* The most bytes of text that `size` bytes of input can produce. */
#define TEXTFILE_ROOM(size) (2 * (size) + 8)

/* Decode the next part into `out`, which needs TEXTFILE_ROOM(size) bytes, and
 * return the length. A part of size 0 ends the input. Invalid UTF-16 produces a
 * zero byte. */
size_t textfile_feed(struct textfile_decoder *d, const uint8_t *data,
                     size_t size, char *out);

#endif /* P2P_UTIL_TEXTFILE_H */
