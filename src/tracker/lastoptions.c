/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/lastoptions.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

#define LASTOPTIONS_FILE "options"

enum { LASTOPTIONS_BYTES = 64 * 1024 };

void lastoptions_save(const char *data_dir, const char *const *argv)
{
    char *path = mem_join(data_dir, LASTOPTIONS_FILE);
    struct buf b;
    int rv = 0;

    buf_init(&b, LASTOPTIONS_BYTES);
    for (; rv == 0 && *argv != NULL; argv++) {
        rv = buf_append(&b, *argv, strlen(*argv) + 1);
    }
    if (rv == 0) {
        rv = fd_replace_file(path, buf_head(&b), buf_length(&b), 0600);
    }
    if (rv < 0) {
        log_warn("tracker", "'restart' may not keep its options: %s: %s", path,
                 err_text(rv));
    }
    buf_close(&b);
    free(path);
}

void lastoptions_forget(const char *data_dir)
{
    char *path = mem_join(data_dir, LASTOPTIONS_FILE);

    (void)unlink(path);
    free(path);
}

void lastoptions_load(const char *data_dir, struct lastoptions *out)
{
    char *path = mem_join(data_dir, LASTOPTIONS_FILE);
    uint8_t *data = NULL;
    size_t size = 0;

    (void)fd_read_file(path, LASTOPTIONS_BYTES, &data, &size);
    *out = (struct lastoptions){.text = (char *)data};
    for (size_t at = 0; at < size && out->argc < LASTOPTIONS_WORDS;
         at += strlen(out->text + at) + 1) {
        out->argv[out->argc++] = out->text + at;
    }
    free(path);
}
