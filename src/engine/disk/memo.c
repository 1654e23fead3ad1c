/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/disk/memo.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/disk/disk.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

struct memo_job {
    char *path;
    json_t *content;
};

json_t *memo_read(const char *path)
{
    uint8_t *data = NULL;
    size_t size = 0;
    json_t *content;

    if (fd_read_file(path, MEMO_MAX, &data, &size) < 0) {
        return NULL;
    }
    content = json_loadb((const char *)data, size, 0, NULL);
    free(data);
    return content;
}

uint64_t memo_number(const json_t *value)
{
    json_int_t n = json_integer_value(value);

    return n > 0 && n < INT64_C(1) << 53 ? (uint64_t)n : 0;
}

static int replace(const char *path, const char *text)
{
    char *half = mem_printf("%s.new", path);
    int fd = open(half, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    int rv =
        fd < 0 ? err_from_errno(errno) : fd_write_all(fd, text, strlen(text));

    fd_close(fd);
    if (rv == 0 && rename(half, path) < 0) {
        rv = err_from_errno(errno);
    }
    if (rv < 0) {
        (void)unlink(half);
    }
    free(half);
    return rv;
}

static void write_work(void *arg)
{
    const struct memo_job *j = arg;
    char *text = json_dumps(j->content, JSON_COMPACT);
    int rv = text != NULL ? replace(j->path, text) : P2P_EINVAL;

    if (rv < 0 && rv != P2P_ENOENT) { /* what it is about may be gone */
        log_info("memo", "cannot write %s: %s", j->path, err_text(rv));
    }
    free(text);
}

static void job_free(void *arg)
{
    struct memo_job *j = arg;

    json_decref(j->content);
    free(j->path);
    free(j);
}

void memo_write(struct disk_port *port, const char *path, json_t *content)
{
    static const char lane = 0;
    struct memo_job *j = mem_alloc(sizeof *j);

    j->path = mem_strdup(path);
    j->content = content;
    disk_submit(port, &(struct disk_job){.work = write_work,
                                         .done = job_free,
                                         .drop = job_free,
                                         .arg = j,
                                         .lane = &lane,
                                         .class = DISK_NORMAL});
}
