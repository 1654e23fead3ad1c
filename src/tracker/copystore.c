/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/copystore.h"

#include <dirent.h>
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tracker/online/copydb.h"
#include "tracker/state/registry.h"
#include "tracker/store/worker.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    ITEMS_PER_S = 5000, /* of the pause before a list is written again */
    QUEUE = 256,
    RETRY_S = 60,
};

struct copy_file {
    uint64_t id, heard;
    uint8_t hashes[][COPYDB_HASH];
};

struct copystore {
    char *dir;
    struct copydb *db;
    struct registry *registry;
    struct worker *worker;
    unsigned jobs;
};

struct copy_job {
    struct worker_job job; /* first */
    struct copystore *store;
    struct copydb_computer *computer; /* not for the worker */
    char *path;
    struct copy_file *file;
    uint32_t count;
    bool has_items; /* else only the time is new */
    int code;
};

static bool is_allowed(void *registry, const struct copydb_computer *c,
                       const uint8_t *hash)
{
    const struct record_item *i;
    char hex[RECORD_HASH];

    hex_encode(hash, COPYDB_HASH, hex);
    i = registry_item_hashed(registry, hex);
    return i != NULL &&
           registry_role(registry, i->group_id, c->user_id) >= ROLE_READER;
}

/* ---- Writing ------------------------------------------------------------ */

static int write_file(const char *path, int flags, const void *data,
                      size_t size)
{
    int fd = open(path, O_WRONLY | O_CLOEXEC | flags, 0600);
    int rv = fd < 0 ? err_from_errno(errno) : fd_write_all(fd, data, size);

    fd_close(fd);
    return rv;
}

/* After a failure the old list goes too: it may claim too much. */
static void write_work(struct worker_job *job)
{
    struct copy_job *j = (struct copy_job *)job;
    char *fresh = mem_printf("%s/new", j->store->dir);

    if (j->count > 0 && !j->has_items) {
        j->code = write_file(j->path, 0, j->file, sizeof *j->file);
    } else if (j->count > 0) {
        (void)fd_make_dirs(j->store->dir);
        j->code = write_file(fresh, O_CREAT | O_TRUNC, j->file,
                             sizeof *j->file + (size_t)j->count * COPYDB_HASH);
        if (j->code == 0 && rename(fresh, j->path) != 0) {
            j->code = err_from_errno(errno);
        }
    }
    if (j->count == 0 || j->code < 0) {
        (void)unlink(j->path);
        (void)unlink(fresh);
    }
    free(fresh);
}

static void write_done(struct worker_job *job)
{
    struct copy_job *j = (struct copy_job *)job;

    if (j->code < 0) {
        log_warn("copies", "cannot write %s: %s", j->path, err_text(j->code));
        j->computer->stored += RETRY_S;
        copydb_touch(j->store->db, j->computer);
        j->computer->has_new_items = true;
    }
    j->store->jobs--;
    free(j->path);
    free(j->file);
    free(j);
}

static struct copy_job *job_for(struct copystore *s, struct copydb_computer *c)
{
    const size_t count = c->has_new_items ? c->items.count : 0;
    struct copy_job j = {
        .job = {.work = write_work, .done = write_done},
        .store = s,
        .computer = c,
        .path = mem_printf("%s/%s.%u", s->dir, c->user_id, c->slot),
        .file = mem_alloc(sizeof *j.file + count * COPYDB_HASH),
        .count = c->items.count,
        .has_items = c->has_new_items};
    uint32_t cursor = 0, at;

    j.file->id = htobe64(c->id);
    j.file->heard = htobe64((uint64_t)c->heard);
    for (size_t k = 0; k < count; k++) {
        const struct copydb_item *i = joined_next(&c->items, &cursor, &at);

        memcpy(j.file->hashes[k], i->hash, COPYDB_HASH);
    }
    c->has_new_items = false;
    s->jobs++;
    return mem_dup(&j, sizeof j);
}

static void submit_changes(struct copystore *s, bool is_urgent)
{
    struct map *changed = copydb_changed(s->db);
    const int64_t now = clock_now_ms() / 1000;
    struct copydb_computer *c;
    size_t cursor = 0, length;
    const void *key;

    while (s->jobs < QUEUE && (c = map_next(changed, &cursor, &key, &length))) {
        if (is_urgent || now - c->stored >= c->items.count / ITEMS_PER_S) {
            c->stored = now;
            map_remove(changed, key, length);
            (void)worker_submit(s->worker, &job_for(s, c)->job); /* it fits */
        }
    }
}

void copystore_tick(struct copystore *s)
{
    copydb_tick(s->db, clock_wall());
    submit_changes(s, false);
}

void copystore_flush(struct copystore *s)
{
    worker_wait(s->worker);
    /* The rounds are counted, since a list that fails stays changed. */
    for (size_t n = map_count(copydb_changed(s->db)) / QUEUE + 1; n > 0; n--) {
        submit_changes(s, true);
        worker_wait(s->worker);
    }
}

void copystore_close(struct copystore *s)
{
    struct copydb_computer *c;
    size_t cursor = 0;

    if (s == NULL) {
        return;
    }
    worker_wait(s->worker);
    worker_free(s->worker);
    while ((c = map_next(copydb_changed(s->db), &cursor, NULL, NULL)) != NULL) {
        struct copy_job *j = job_for(s, c);

        write_work(&j->job);
        j->code = 0; /* there is no next attempt */
        write_done(&j->job);
    }
    free(s->dir);
    free(s);
}

/* ---- Reading ------------------------------------------------------------ */

static void take_file(struct copystore *s, struct copydb_computer *c,
                      const struct copy_file *f, size_t count)
{
    const uint64_t now = (uint64_t)clock_wall(), heard = be64toh(f->heard);

    c->id = be64toh(f->id);
    c->heard = (int64_t)(heard < now ? heard : now);
    for (size_t k = 0; k < count; k++) {
        if (is_allowed(s->registry, c, f->hashes[k])) {
            copydb_set(s->db, c, f->hashes[k], true);
        }
    }
    c->has_new_items = c->items.count != count;
    copydb_touch(s->db, c);
}

static void load_file(struct copystore *s, const char *name)
{
    const size_t head = sizeof(struct copy_file);
    char *path = mem_printf("%s/%s", s->dir, name);
    char user_id[RECORD_ID] = "";
    uint8_t *data = NULL;
    size_t size = 0;

    if (strlen(name) == RECORD_ID + 1 && name[RECORD_ID - 1] == '.' &&
        name[RECORD_ID] >= '0' && name[RECORD_ID] < '0' + COPYDB_COMPUTERS &&
        fd_read_file(path, head + (size_t)COPYDB_ITEMS * COPYDB_HASH, &data,
                     &size) == 0 &&
        size >= head) {
        memcpy(user_id, name, RECORD_ID - 1);
        take_file(s,
                  copydb_slots(s->db, user_id, true) + (name[RECORD_ID] - '0'),
                  (const struct copy_file *)(void *)data,
                  (size - head) / COPYDB_HASH);
    }
    free(data);
    free(path);
}

struct copystore *copystore_open(struct loop *l, const char *data_dir,
                                 struct copydb *db, struct registry *r)
{
    struct copystore *s = mem_alloc(sizeof *s);
    const struct dirent *entry;
    DIR *dir;

    *s = (struct copystore){mem_join(data_dir, COPYSTORE_DIR), db, r,
                            worker_new(l, "p2p-copies", 1, QUEUE), 0};
    dir = opendir(s->dir);
    if (dir != NULL) {
        while ((entry = readdir(dir)) != NULL) {
            load_file(s, entry->d_name);
        }
        (void)closedir(dir);
    }
    copydb_tick(db, clock_wall());
    return s;
}

void copystore_prune(struct copystore *s)
{
    copydb_prune(s->db, NULL, is_allowed, s->registry);
}
