/* SPDX-License-Identifier: MIT */
/* ignorefile: reads one .p2pignore, and refuses one that is not text. */
#include "config.h"

#include "engine/local/rules/ignorefile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/open_writers.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/textfile.h"
#include "wire/ignore.h"
#include "wire/ignore_lines.h"

int ignorefile_refuse_binary(const char *name, struct err *e)
{
    return err_set(e, P2P_EINVAL,
                   _("%s is not text, so private files could be published; "
                     "restore .p2pignore, or write it again in UTF-8"),
                   name);
}

int ignorefile_read(const char *path, char **text, struct err *e)
{
    struct stat status;
    int rv;

    if (lstat(path, &status) < 0 && errno == ENOENT) {
        return 0;
    }
    if (stat(path, &status) < 0) {
        /* Callers take P2P_ENOENT to mean that the folder is gone. */
        return errno == ENOENT
                   ? err_set(e, P2P_EINVAL, _("%s is a broken link"), path)
                   : err_set_errno(e, errno, _("cannot read %s"), path);
    }
    if (!S_ISREG(status.st_mode)) { /* a pipe would block */
        return err_set(e, P2P_EINVAL, _("%s is not a regular file"), path);
    }
    if (status.st_size > IGNORE_TEXT_MAX) {
        return err_set(e, P2P_ETOOBIG, _("%s is larger than %d bytes"), path,
                       IGNORE_TEXT_MAX);
    }
    rv = textfile_read(path, IGNORE_TEXT_MAX, text, NULL, e);
    if (rv == 0 && !ignore_is_text(*text)) {
        mem_set_string(text, NULL);
        return ignorefile_refuse_binary(path, e);
    }
    return rv;
}

char *rules_read_patterns(const char *directory)
{
    char *path = mem_join(directory, IGNORE_FILE), *text = NULL;

    (void)ignorefile_read(path, &text, NULL);
    free(path);
    return text;
}

/* The writer may have finished since `text` was read. */
static bool is_unfinished(const char *directory, const char *text)
{
    const int dir = open(directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    const bool has_writer =
        open_writers_find(dir, IGNORE_FILE) == OPEN_WRITERS_EXISTS;
    char *now = rules_read_patterns(directory);
    const bool is = has_writer || !text_equal(now, text);

    free(now);
    fd_close(dir);
    return is;
}

void ignorefile_complete(const char *directory, const char *last, char **text)
{
    char *start = *text, *missing;

    if (start == NULL || last == NULL || strcmp(start, last) == 0) {
        return;
    }
    missing = ignore_lines_minus(last, start, IGNORE_LINES_ALL);
    if (*missing != '\0' && is_unfinished(directory, start)) {
        const bool is_in_line =
            *start != '\0' && start[strlen(start) - 1] != '\n';

        *text = mem_printf("%s%s%s", start, is_in_line ? "\n" : "", missing);
        free(start);
    }
    free(missing);
}

/* Ciphertext has control characters, and no byte-order mark of UTF-16. */
static bool is_encoded_text(const char *path)
{
    uint8_t *data = NULL;
    char *text = NULL;
    size_t size = 0;
    bool is_text =
        textfile_read_bytes(path, IGNORE_TEXT_MAX, &text, NULL, NULL) == 0 &&
        ignore_is_text(text);

    if (!is_text && fd_read_file(path, IGNORE_TEXT_MAX, &data, &size) == 0 &&
        size >= 2) {
        is_text = memcmp(data, "\xff\xfe", 2) == 0 ||
                  memcmp(data, "\xfe\xff", 2) == 0;
    }
    free(data);
    free(text);
    return is_text;
}

int rules_check_encoding(const char *directory, struct err *e)
{
    char *path = mem_join(directory, IGNORE_FILE), *text = NULL;
    struct stat status;
    int rv = 0;

    if (stat(path, &status) == 0 && S_ISREG(status.st_mode) &&
        is_encoded_text(path)) {
        rv = textfile_read(path, IGNORE_TEXT_MAX, &text, NULL, e);
    }
    free(text);
    free(path);
    return rv;
}
