/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/textfile.h"

#include <stdlib.h>
#include <string.h>

#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

static const char mark[] = "\xef\xbb\xbf";

/* ---- Reading ------------------------------------------------------------ */

static bool begins_with(const char *text, size_t size, const char *start)
{
    return size >= strlen(start) && memcmp(text, start, strlen(start)) == 0;
}

static enum textfile_ending first_ending(const char *text, size_t size)
{
    for (size_t at = 0; at < size && text[at] != '\n'; at++) {
        if (text[at] == '\r') {
            return begins_with(text + at, size - at, "\r\n") ? TEXTFILE_CRLF
                                                             : TEXTFILE_CR;
        }
    }
    return TEXTFILE_LF;
}

size_t textfile_normalize(char *text, size_t size, struct textfile_form *form)
{
    size_t from = 0, to = 0;

    if (form != NULL) {
        form->ending = first_ending(text, size);
        form->has_mark = begins_with(text, size, mark);
    }
    while (from < size) {
        const bool starts_line = to == 0 || text[to - 1] == '\n';

        /* Concatenated files have a mark on a later line too. */
        if (starts_line && begins_with(text + from, size - from, mark)) {
            from += strlen(mark);
        } else if (text[from] == '\r') {
            from += begins_with(text + from, size - from, "\r\n") ? 2 : 1;
            text[to++] = '\n';
        } else {
            text[to++] = text[from++];
        }
    }
    return to;
}

/* The command writes into the file itself, which keeps its mode and links, and
 * does so only if iconv succeeds. */
int textfile_refuse(const char *path, int line, struct err *e)
{
    char *word = spelling_escaped(path);
    char *command = mem_printf("(f=%s; t=$(iconv -f ENCODING -t UTF-8 <\"$f\") "
                               "&& printf '%%s\\n' \"$t\" >\"$f\")",
                               word);

    (void)err_set(e, P2P_EINVAL,
                  _("%s:%d: not UTF-8 text. Save it as UTF-8, or run this with "
                    "its ENCODING, such as UTF-16, CP1252 or CP1251: %s"),
                  path, line, command);
    free(command);
    free(word);
    return P2P_EINVAL;
}

/* The number of the first line that is refused, or 0. */
static int find_bad_line(const char *text, size_t size, bool needs_utf8)
{
    size_t at = 0;

    for (int line = 1; at < size; line++) {
        const size_t length = strcspn(text + at, "\n");
        const bool has_zero = at + length < size && text[at + length] == '\0';

        if (has_zero || (needs_utf8 && !text_is_utf8(text + at, length))) {
            return line;
        }
        at += length + 1;
    }
    return 0;
}

static int decode(const char *name, const uint8_t *data, size_t size,
                  bool needs_utf8, char **text, struct textfile_form *form,
                  struct err *e)
{
    char *copy = mem_calloc(size + 1, 1);
    size_t length;
    int line;

    memcpy(copy, data, size);
    length = textfile_normalize(copy, size, form);
    mem_wipe(copy + length, size - length);
    line = find_bad_line(copy, length, needs_utf8);
    if (line > 0) {
        mem_wipe(copy, length);
        free(copy);
        return textfile_refuse(name, line, e);
    }
    *text = copy;
    return 0;
}

int textfile_decode(const char *name, const uint8_t *data, size_t size,
                    char **text, struct textfile_form *form, struct err *e)
{
    return decode(name, data, size, true, text, form, e);
}

static int read_file(const char *path, size_t max, bool needs_utf8, char **text,
                     struct textfile_form *form, struct err *e)
{
    uint8_t *data = NULL;
    size_t size = 0;
    int rv = fd_read_file(path, max, &data, &size);

    if (rv == P2P_ETOOBIG) {
        return err_set(e, rv, _("cannot read %s: it has more than %zu bytes"),
                       path, max);
    }
    if (rv < 0) {
        return err_set(e, rv, _("cannot read %s: %s"), path,
                       _(err_file_text(rv)));
    }
    rv = decode(path, data, size, needs_utf8, text, form, e);
    mem_wipe(data, size); /* it may hold a password or a key */
    free(data);
    return rv;
}

int textfile_read(const char *path, size_t max, char **text,
                  struct textfile_form *form, struct err *e)
{
    return read_file(path, max, true, text, form, e);
}

int textfile_read_bytes(const char *path, size_t max, char **text,
                        struct textfile_form *form, struct err *e)
{
    return read_file(path, max, false, text, form, e);
}

/* ---- Writing ------------------------------------------------------------ */

char *textfile_format(const char *text, const struct textfile_form *form)
{
    static const char *const endings[] = {"\n", "\r\n", "\r"};
    char *out = mem_calloc(2 * strlen(text) + sizeof mark, 1);
    char *to = stpcpy(out, form->has_mark ? mark : "");

    for (; *text != '\0'; text++) {
        if (*text == '\n') {
            to = stpcpy(to, endings[form->ending]);
        } else {
            *to++ = *text;
        }
    }
    return out;
}

int textfile_replace(const char *path, const char *text,
                     const struct textfile_form *form, mode_t mode)
{
    char *saved = textfile_format(text, form);
    const int rv = fd_replace_file(path, saved, strlen(saved), mode);

    free(saved);
    return rv;
}
