/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/computers.h"

#include <dirent.h>
#include <errno.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tracker/state/record.h"
#include "tracker/state/registry.h"
#include "tracker/store/worker.h"
#include "trust/lines.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    FILE_MAX = 1024 * COMPUTERS_MAX,
    QUEUE = 256,
    SAVES_PER_TICK = 16, /* each is synced, on the database's disk */
    RETRY_MS = 60000,
    CLOSE_MS = 3000, /* orders are on disk, and names are told again */
};

struct computer_list {
    char *path;
    struct computer *all;
    size_t count;
};

struct computers {
    char *dir;
    struct map *accounts; /* user id -> struct computer_list */
    struct map *changed;  /* path -> the same */
    struct worker *worker;
    unsigned jobs;
    int64_t retry_ms;
};

struct save_job {
    struct worker_job job; /* first */
    struct computers *table;
    struct computer_list *list; /* the worker reads only its path */
    char *text;
    int code;
    computers_done_cb *done;
    void *arg;
};

static struct computer_list *list_of(struct computers *t, const char *user_id)
{
    struct computer_list *l = map_get_text(t->accounts, user_id);

    if (l == NULL) {
        l = mem_calloc(1, sizeof *l);
        l->path = mem_printf("%s/%s", t->dir, user_id);
        (void)map_put_text(t->accounts, user_id, l);
    }
    return l;
}

static void list_free(void *value)
{
    struct computer_list *l = value;

    free(l->path);
    free(l->all);
    free(l);
}

struct computer *computers_at(const struct computers *t, const char *user_id,
                              size_t n)
{
    const struct computer_list *l = map_get_text(t->accounts, user_id);

    return l != NULL && n < l->count ? &l->all[n] : NULL;
}

struct computer *computers_find(const struct computers *t, const char *user_id,
                                const char *id)
{
    struct computer *k;
    size_t n = 0;

    do {
        k = computers_at(t, user_id, n++);
    } while (k != NULL && strcmp(k->id, id) != 0);
    return k;
}

static bool has_order(const struct computer *k)
{
    return k->order[0] != '\0' && k->key[0] != '\0';
}

struct computer *computers_add(struct computers *t, const char *user_id)
{
    struct computer_list *l = list_of(t, user_id);
    struct computer *spare = l->all;

    if (l->count < COMPUTERS_MAX) {
        l->all = mem_resize(l->all, l->count + 1, sizeof *l->all);
        return memset(&l->all[l->count++], 0, sizeof *l->all);
    }
    for (struct computer *k = l->all; k < l->all + l->count; k++) {
        if (has_order(k) != has_order(spare) ? has_order(spare)
                                             : k->heard < spare->heard) {
            spare = k;
        }
    }
    return memset(spare, 0, sizeof *spare);
}

/* ---- Writing ------------------------------------------------------------ */

static char *encode(const struct computer_list *l)
{
    json_t *all = json_array();
    char *text;

    for (size_t n = 0; n < l->count; n++) {
        const struct computer *k = &l->all[n];

        json_array_append_new(
            all, json_pack("{s:s,s:s,s:s,s:s,s:s,s:I,s:s*}", "id", k->id,
                           "name", k->name, "login", k->login, "key", k->key,
                           "order", k->order, "heard", (json_int_t)k->heard,
                           "dht", k->dht[0] != '\0' ? k->dht : NULL));
    }
    text = json_dumps(all, JSON_COMPACT);
    json_decref(all);
    return text;
}

static int write_list(const char *dir, const char *path, const char *text)
{
    int rv = 0;

    if (strcmp(text, "[]") == 0 && (unlink(path) == 0 || errno == ENOENT)) {
        return 0;
    }
    if (access(dir, F_OK) != 0) {
        char *parent = mem_printf("%s/..", dir);

        rv = fd_make_dirs(dir);
        rv = rv < 0 ? rv : fd_sync_dir(parent);
        free(parent);
    }
    rv = rv < 0 ? rv : fd_replace_file(path, text, strlen(text), 0600);
    if (rv < 0) {
        log_warn("computers", "cannot write %s: %s", path, err_text(rv));
    }
    return rv;
}

static void save_work(struct worker_job *job)
{
    struct save_job *j = (struct save_job *)job;

    j->code = write_list(j->table->dir, j->list->path, j->text);
}

static void save_done(struct worker_job *job)
{
    struct save_job *j = (struct save_job *)job;

    j->table->jobs--;
    if (j->code < 0) {
        (void)map_put_text(j->table->changed, j->list->path, j->list);
        j->table->retry_ms = clock_now_ms() + RETRY_MS;
    }
    if (j->done != NULL) {
        j->done(j->arg, j->code);
    }
    free(j->text);
    free(j);
}

static void save(struct computers *t, struct computer_list *l,
                 computers_done_cb *done, void *arg)
{
    struct save_job *j = mem_alloc(sizeof *j);

    *j = (struct save_job){.job = {.work = save_work, .done = save_done},
                           .table = t,
                           .list = l,
                           .text = encode(l),
                           .code = P2P_EBUSY,
                           .done = done,
                           .arg = arg};
    (void)map_remove_text(t->changed, l->path);
    t->jobs++;
    if (worker_submit(t->worker, &j->job) < 0) {
        save_done(&j->job);
    }
}

void computers_save(struct computers *t, const char *user_id,
                    computers_done_cb *done, void *arg)
{
    save(t, list_of(t, user_id), done, arg);
}

void computers_touch(struct computers *t, const char *user_id)
{
    struct computer_list *l = list_of(t, user_id);

    (void)map_put_text(t->changed, l->path, l);
}

void computers_prune(struct computers *t, const struct registry *r)
{
    struct computer_list *l;
    size_t cursor = 0;

    while ((l = map_next(t->accounts, &cursor, NULL, NULL)) != NULL) {
        const char *user_id = strrchr(l->path, '/') + 1;

        if (registry_ban(r, user_id) != NULL) {
            l->count = 0;
            computers_touch(t, user_id);
        }
    }
}

void computers_tick(struct computers *t)
{
    struct computer_list *l;
    size_t cursor = 0;

    while (t->jobs < SAVES_PER_TICK && clock_now_ms() >= t->retry_ms &&
           (l = map_next(t->changed, &cursor, NULL, NULL)) != NULL) {
        save(t, l, NULL, NULL);
    }
}

void computers_close(struct computers *t)
{
    const struct computer_list *l;
    size_t cursor = 0;
    int64_t end_ms;

    if (t == NULL) {
        return;
    }
    worker_wait(t->worker);
    worker_free(t->worker);
    end_ms = clock_now_ms() + CLOSE_MS;
    while (clock_now_ms() < end_ms &&
           (l = map_next(t->changed, &cursor, NULL, NULL)) != NULL) {
        char *text = encode(l);

        (void)write_list(t->dir, l->path, text);
        free(text);
    }
    map_free(t->changed, NULL);
    map_free(t->accounts, list_free);
    free(t->dir);
    free(t);
}

/* ---- Reading ------------------------------------------------------------ */

static bool read_text(const json_t *one, const char *key, char *out,
                      size_t size)
{
    const char *text = json_string_value(json_object_get(one, key));

    return text != NULL && memccpy(out, text, '\0', size) != NULL;
}

static bool decode(const json_t *one, struct computer *k)
{
    k->heard = json_integer_value(json_object_get(one, "heard"));
    if (!read_text(one, "dht", k->dht, sizeof k->dht)) {
        k->dht[0] = '\0';
    }
    return read_text(one, "id", k->id, sizeof k->id) &&
           read_text(one, "name", k->name, sizeof k->name) &&
           read_text(one, "login", k->login, sizeof k->login) &&
           read_text(one, "key", k->key, sizeof k->key) &&
           read_text(one, "order", k->order, sizeof k->order) && k->heard >= 0;
}

static void load(struct computers *t, const char *user_id)
{
    const char *path = list_of(t, user_id)->path;
    uint8_t *text = NULL;
    json_t *all = fd_read_file(path, FILE_MAX, &text, NULL) == 0
                      ? json_loads((char *)text, 0, NULL)
                      : NULL;
    bool is_whole = json_is_array(all);

    for (size_t n = 0; n < json_array_size(all); n++) {
        struct computer k = {0};

        if (decode(json_array_get(all, n), &k)) {
            *computers_add(t, user_id) = k;
        } else {
            is_whole = false;
        }
    }
    if (!is_whole) {
        log_warn("computers", "%s is damaged: logout orders may be lost", path);
    }
    json_decref(all);
    free(text);
}

struct computers *computers_open(struct loop *l, const char *data_dir)
{
    struct computers *t = mem_alloc(sizeof *t);
    const struct dirent *entry;
    DIR *dir;

    *t = (struct computers){.dir = mem_printf("%s/computers", data_dir),
                            .accounts = map_new(),
                            .changed = map_new(),
                            .worker = worker_new(l, "p2p-computers", 1, QUEUE)};
    dir = opendir(t->dir);
    if (dir == NULL) {
        return t;
    }
    while ((entry = readdir(dir)) != NULL) {
        if (lines_is_hex(entry->d_name, RECORD_ID - 1)) {
            load(t, entry->d_name);
        }
    }
    (void)closedir(dir);
    return t;
}
