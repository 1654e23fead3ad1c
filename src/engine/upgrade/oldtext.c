/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldtext.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/buf.h"
#include "util/conf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/textfile.h"
#include "wire/filetype.h"

enum { FIRST_UTF8_FORMAT = 7 };

/* Key prefixes in the table meta. */
#define TOP_PATTERNS "patterns "
#define NESTED_PATTERNS "nested patterns "

/* `text` with each line put through `convert`, which returns new memory. */
static char *map_lines(const char *text, char *(*convert)(const char *line))
{
    char *copy = mem_strdup(text), *rest = copy, *result;
    struct buf out;

    buf_init(&out, PACK_MAX);
    while (rest != NULL) {
        char *line = convert(strsep(&rest, "\n"));

        (void)buf_printf(&out, "%s%s", line, rest != NULL ? "\n" : "");
        free(line);
    }
    (void)buf_append(&out, "", 1);
    result = mem_strdup((const char *)buf_head(&out));
    buf_close(&out);
    free(copy);
    return result;
}

/* ---- The settings file --------------------------------------------------- */

/* Release 0.1 wrote no format number, but every release a lock file. */
static bool is_old_profile(const char *state_dir)
{
    const long format = profiledb_read_format(state_dir);

    if (format == 0) {
        return fd_exists_in(state_dir, "lock");
    }
    return format > 0 && format < FIRST_UTF8_FORMAT;
}

static char *convert_setting(const char *line)
{
    return conf_is_valid_line(line) ? mem_strdup(line) : spelling_utf8(line);
}

/* The contents in UTF-8 (free()), or NULL if 0.9 refused them too. */
static char *convert_contents(const uint8_t *data, size_t size,
                              struct textfile_form *form)
{
    const int high_byte = filetype_utf16_high_byte(data, size);
    char *text = NULL, *converted;

    if (high_byte >= 0) {
        text = text_convert((const char *)data, size,
                            high_byte == 1 ? "UTF-16LE" : "UTF-16BE");
    } else if (memchr(data, 0, size) == NULL) {
        text = mem_strndup((const char *)data, size);
    }
    if (text == NULL) {
        return NULL;
    }
    text[textfile_normalize(text, strlen(text), form)] = '\0';
    converted = map_lines(text, convert_setting);
    free(text);
    return converted;
}

static void convert_file(const char *path, mode_t mode)
{
    struct textfile_form form = {0};
    uint8_t *data = NULL;
    size_t size = 0;
    char *text = NULL;
    int rv;

    if (conf_read(path, &text, NULL, NULL) == P2P_EINVAL &&
        fd_read_file(path, CONF_FILE_MAX, &data, &size) == 0) {
        text = convert_contents(data, size, &form);
        rv = text != NULL ? textfile_replace(path, text, &form, mode) : 0;
        if (rv < 0) {
            log_warn("config", "cannot convert %s to UTF-8: %s", path,
                     err_file_text(rv));
        }
    }
    free(text);
    free(data);
}

void oldtext_convert_settings(const char *state_dir, const char *path)
{
    char *real = is_old_profile(state_dir) ? realpath(path, NULL) : NULL;
    struct stat status;

    /* Replacing somebody else's file would change its owner. */
    if (real != NULL && stat(real, &status) == 0 && S_ISREG(status.st_mode) &&
        status.st_uid == geteuid()) {
        /* Two starts at once would share the temporary file. */
        const int lock = open(real, O_RDONLY | O_CLOEXEC);

        (void)flock(lock, LOCK_EX);
        convert_file(real, status.st_mode & 07777);
        fd_close(lock);
    }
    free(real);
}

/* ---- Remembered patterns ------------------------------------------------- */

/* Release 0.9 matched a '!' line by its bytes alone. Converted, it would expose
 * a file of that name in UTF-8, so it becomes a comment. */
static char *convert_pattern(const char *line)
{
    char *converted = spelling_utf8(line);

    if (*line == '!' && strcmp(converted, line) != 0) {
        *converted = '#';
    }
    return converted;
}

static bool needs_conversion(const char *text)
{
    return text != NULL && !text_is_utf8(text, strlen(text));
}

/* The value is packed: a number, the patterns, and further fields. */
static void convert_top(void *db, const struct profiledb_row *row)
{
    struct unpack u = {.at = row->value, .left = row->size};
    const uint64_t state = unpack_number(&u);
    const char *patterns = unpack_text(&u);
    struct buf value;
    char *converted;

    if (row->is_damaged || !needs_conversion(patterns)) {
        return;
    }
    converted = map_lines(patterns, convert_pattern);
    buf_init(&value, PACK_MAX);
    pack_number(&value, state);
    pack_text(&value, converted);
    (void)buf_append(&value, u.at, u.left);
    profiledb_put(db, PROFILEDB_META, row->key, row->key_size, buf_head(&value),
                  buf_length(&value));
    buf_close(&value);
    free(converted);
}

/* The value is a directory's path, which keeps its bytes, "//" and patterns. */
static void convert_nested(void *db, const struct profiledb_row *row)
{
    const char *old = (const char *)row->value;
    const char *slashes = row->is_damaged ? NULL : strstr(old, "//");
    char *converted, *value;

    if (!needs_conversion(slashes)) {
        return;
    }
    converted = map_lines(slashes + 2, convert_pattern);
    value = mem_printf("%.*s//%s", (int)(slashes - old), old, converted);
    profiledb_put(db, PROFILEDB_META, row->key, row->key_size, value,
                  strlen(value));
    free(value);
    free(converted);
}

int oldtext_convert_patterns(struct profile *p, struct err *e)
{
    struct profiledb *db = profile_db(p);

    if (profiledb_each(db, PROFILEDB_META, TOP_PATTERNS, strlen(TOP_PATTERNS),
                       convert_top, db) < 0 ||
        profiledb_each(db, PROFILEDB_META, NESTED_PATTERNS,
                       strlen(NESTED_PATTERNS), convert_nested, db) < 0) {
        return upgrade_step_unreadable(db, e);
    }
    return 0;
}
