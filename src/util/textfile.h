/* SPDX-License-Identifier: MIT */
/* textfile: reads and writes the text files that people edit. They are UTF-8,
 * with or without a byte-order mark, and CR, LF or CRLF ends a line. Callers
 * get the text with LF and without marks.
 */
#ifndef P2P_UTIL_TEXTFILE_H
#define P2P_UTIL_TEXTFILE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct err;

enum textfile_ending { TEXTFILE_LF, TEXTFILE_CRLF, TEXTFILE_CR };

/* How a file was saved. All zero means LF, without a byte-order mark. */
struct textfile_form {
    enum textfile_ending ending; /* of its first line */
    bool has_mark;
};

/* Read a file of at most `max` bytes; free() *text. `form` and `e` may be NULL.
 * Returns 0, an error code of fd_read_file(), or P2P_EINVAL if the file is not
 * UTF-8 or has a zero byte. Blocks. */
int textfile_read(const char *path, size_t max, char **text,
                  struct textfile_form *form, struct err *e);

/* Like textfile_read(), but only a zero byte is refused. For files that may
 * hold paths, which need not be UTF-8. */
int textfile_read_bytes(const char *path, size_t max, char **text,
                        struct textfile_form *form, struct err *e);

/* Like textfile_read(), for contents that are already in memory. `name` is used
 * only in error messages. */
int textfile_decode(const char *name, const uint8_t *data, size_t size,
                    char **text, struct textfile_form *form, struct err *e);

/* Turn each line ending into LF, in place, and drop byte-order marks at the
 * start of a line. Returns the new size. `form` may be NULL. */
size_t textfile_normalize(char *text, size_t size, struct textfile_form *form);

/* Set `e` to say that this line of a file is not UTF-8, and how to convert the
 * file. Returns P2P_EINVAL. */
int textfile_refuse(const char *path, int line, struct err *e);

/* `text` with the line ending and the mark of `form`; free(). */
char *textfile_format(const char *text, const struct textfile_form *form);

/* Replace a file with textfile_format() of `text`, by fd_replace_file().
 * Returns 0 or a negative error code. Blocks. */
int textfile_replace(const char *path, const char *text,
                     const struct textfile_form *form, mode_t mode);

#endif /* P2P_UTIL_TEXTFILE_H */
