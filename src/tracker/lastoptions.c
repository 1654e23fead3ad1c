/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/lastoptions.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "net/bulletin.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/spelling.h"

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
    const int running = bulletin_open(data_dir);
    uint8_t *data = NULL;
    size_t size = 0;
    pid_t pid = 0;

    if (running >= 0 && access(path, F_OK) != 0) {
        free(path);
        pid = bulletin_author(running);
        path = mem_printf("/proc/%ld/cmdline", (long)pid);
    }
    (void)fd_read_file(path, LASTOPTIONS_BYTES, &data, &size);
    *out = (struct lastoptions){.text = (char *)data, .pid = pid};
    for (size_t at = 0; at < size && out->argc < LASTOPTIONS_WORDS;
         at += strlen(out->text + at) + 1) {
        out->argv[out->argc++] = out->text + at;
    }
    fd_close(running);
    free(path);
}

/* $PWD as the process got it, or NULL; free() it. */
static char *read_pwd(pid_t pid)
{
    char *path = mem_printf("/proc/%ld/environ", (long)pid), *pwd = NULL;
    uint8_t *data = NULL;
    size_t size = 0;

    (void)fd_read_file(path, LASTOPTIONS_BYTES, &data, &size);
    for (size_t at = 0; at < size; at += strlen((char *)data + at) + 1) {
        if (strncmp((char *)data + at, "PWD=", 4) == 0) {
            mem_set_string(&pwd, (char *)data + at + 4);
        }
    }
    free(data);
    free(path);
    return pwd;
}

/* A tracker that "start" has detached is no longer in the directory. */
static char *start_directory(const struct lastoptions *last)
{
    for (int i = 1; i < last->argc; i++) {
        if (strcmp(last->argv[i], "start") == 0 ||
            strcmp(last->argv[i], "restart") == 0) {
            return read_pwd(last->pid);
        }
    }
    return mem_printf("/proc/%ld/cwd", (long)last->pid);
}

char *lastoptions_path(const struct lastoptions *last, const char *path)
{
    char *dir = last->pid > 0 && path[0] != '/' ? start_directory(last) : NULL;
    char *joined = dir != NULL ? mem_join(dir, path) : NULL;
    char *real = joined != NULL ? realpath(joined, NULL) : NULL;

    free(joined);
    free(dir);
    return real != NULL ? real : spelling_path(path);
}
