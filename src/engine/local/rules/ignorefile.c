/* SPDX-License-Identifier: MIT */
/* ignorefile: reads one .p2pignore, and refuses one that is not text. */
#include "config.h"

#include "engine/local/rules/ignorefile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/disk/open_writers.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/textfile.h"
#include "wire/ignore.h"
#include "wire/ignore_lines.h"

/* Programs write a file in blocks of a multiple of this size. */
enum { BLOCK_BYTES = 4096 };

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

/* Returns OPEN_WRITERS_UNKNOWN also if another computer may be writing. */
static enum open_writers_state find_writer(const char *path)
{
    char *real = realpath(path, NULL);
    char *name = real != NULL ? strrchr(real, '/') + 1 : NULL;
    char *parent = real != NULL ? mem_strndup(real, name - real) : NULL;
    const int dir =
        real != NULL ? open(parent, O_PATH | O_DIRECTORY | O_CLOEXEC) : -1;
    enum open_writers_state state = OPEN_WRITERS_UNKNOWN;

    if (dir >= 0) {
        state = open_writers_find(dir, name);
    }
    if (state == OPEN_WRITERS_NONE && diskping_remote_device(path) != 0) {
        state = OPEN_WRITERS_UNKNOWN;
    }
    fd_close(dir);
    free(parent);
    free(real);
    return state;
}

/* Where writers cannot be seen, a file that is empty or ends with a whole block
 * may be half saved, however old it is. */
static enum ignorefile_state examine_save(const char *path, const char *text)
{
    const enum open_writers_state writer = find_writer(path);
    struct stat status;
    const bool ends_with_block =
        stat(path, &status) < 0 || status.st_size % BLOCK_BYTES == 0;
    char *now = NULL;
    bool has_changed;

    (void)ignorefile_read(path, &now, NULL);
    has_changed = !text_equal(now, text);
    free(now);
    if (has_changed || writer == OPEN_WRITERS_EXISTS) {
        return IGNOREFILE_BEING_SAVED;
    }
    return writer == OPEN_WRITERS_UNKNOWN && ends_with_block
               ? IGNOREFILE_MAY_BE_CUT
               : IGNOREFILE_WHOLE;
}

void ignorefile_complete(struct rules_directory *d, const char *last)
{
    char *start = d->text, *missing, *path;

    if (last == NULL || strcmp(start, last) == 0) {
        return;
    }
    missing = ignore_lines_minus(last, start, IGNORE_LINES_ALL);
    path = mem_join(d->absolute, IGNORE_FILE);
    if (*missing != '\0') {
        d->save = examine_save(path, start);
    }
    if (d->save != IGNOREFILE_WHOLE) {
        const bool is_in_line =
            *start != '\0' && start[strlen(start) - 1] != '\n';

        d->text = mem_printf("%s%s%s", start, is_in_line ? "\n" : "", missing);
        free(start);
    }
    free(path);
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
