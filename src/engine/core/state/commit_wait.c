/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/commit_wait.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum { SAVES_RETRY_MS = 2000 };

struct commit_wait_reply {
    STAILQ_ENTRY(commit_wait_reply) link;
    uint64_t after;            /* changes before its command */
    uint64_t writes, failures; /* of files, before its command */
    struct event *event;
    bool is_strict;
};

/* A write of a file. */
struct save {
    struct commit_wait *all;
    commit_wait_writer write;
    LIST_ENTRY(save) link;
    bool is_retry;
    char name[];
};

struct commit_wait {
    struct core *core;
    struct profiledb *db;
    struct map *commands; /* request -> struct commit_wait_reply */
    STAILQ_HEAD(, commit_wait_reply) held; /* until the flush has ended */
    STAILQ_HEAD(, commit_wait_reply)
    early; /* until `running` is empty, and no flush */
    LIST_HEAD(, save) running;
    struct map *failed; /* name -> struct save */
    uint64_t writes, failures;
    char *why; /* of the last of these failures */
    struct timer *retry;
    struct wake *news;
    bool is_told; /* the user knows of a failure */
    bool is_abandoned, is_flushing;
    struct err flushed; /* the worker's, while it is flushing */
};

static void warn(struct commit_wait *all, uint64_t request, const char *why)
{
    if (!all->is_told) {
        log_warn("profile", "%s", why);
    }
    all->is_told = true;
    core_warn(all->core, request, "not_stored", NULL,
              _("On this computer the change lasts only until p2ptui ends, "
                "unless a retry can store it: %s"),
              why);
}

static void release_first(struct commit_wait *all, int code, const char *why)
{
    struct commit_wait_reply *r = STAILQ_FIRST(&all->held);

    STAILQ_REMOVE_HEAD(&all->held, link);
    if (code < 0) {
        warn(all, r->event->request, why);
        if (r->is_strict && r->event->code == 0) {
            r->event->code = code;
            mem_set_string(&r->event->text, why);
            rows_close(&r->event->rows);
            rows_init(&r->event->rows, ROWS_NONE);
        }
    } else if (r->failures != all->failures && map_count(all->failed) > 0) {
        warn(all, r->event->request, all->why);
    }
    core_post(all->core, r->event);
    free(r);
}

/* The engine's last answer. Jobs that are left mean a disk that hangs. */
static void release_at_end(struct commit_wait *all)
{
    struct err e = {0};

    if (disk_pending(all->core->port) > 0) {
        release_first(all, P2P_ETIMEDOUT, _("the disk does not answer"));
    } else {
        release_first(all, profiledb_flush(all->db, &e), e.text);
    }
}

static void await_commit(struct commit_wait *all);

static void flush_work(void *arg)
{
    struct commit_wait *all = arg;

    all->flushed.code = profiledb_flush(all->db, &all->flushed);
}

static void flush_done(void *arg)
{
    struct commit_wait *all = arg;

    while (!STAILQ_EMPTY(&all->held)) {
        release_first(all, all->flushed.code, all->flushed.text);
    }
    all->is_flushing = false;
    await_commit(all);
}

static void await_commit(struct commit_wait *all)
{
    if (all->is_abandoned) {
        STAILQ_CONCAT(&all->held, &all->early);
        while (!STAILQ_EMPTY(&all->held)) {
            release_at_end(all);
        }
    } else if (LIST_EMPTY(&all->running) && !all->is_flushing &&
               !STAILQ_EMPTY(&all->early)) {
        STAILQ_CONCAT(&all->held, &all->early);
        all->is_flushing = true;
        disk_submit(all->core->port, &(struct disk_job){.work = flush_work,
                                                        .done = flush_done,
                                                        .arg = all,
                                                        .class = DISK_URGENT});
    }
}

static bool hold_reply(struct core *c, struct event *e)
{
    struct commit_wait *all = c->commit_wait;
    struct commit_wait_reply *r =
        map_remove(all->commands, &e->request, sizeof e->request);
    uint64_t changes = profiledb_changes(all->db);

    if (r == NULL ||
        (r->writes == all->writes &&
         (r->after == changes || profiledb_durable(all->db) >= changes))) {
        free(r);
        return false;
    }
    r->event = e;
    STAILQ_INSERT_TAIL(&all->early, r, link);
    await_commit(all);
    return true;
}

static void watch(struct commit_wait *all, uint64_t request,
                  struct commit_wait_reply since)
{
    free(map_put(all->commands, &request, sizeof request,
                 mem_dup(&since, sizeof since)));
}

void commit_wait_watch(struct core *c, uint64_t request)
{
    struct commit_wait *all = c->commit_wait;

    watch(all, request,
          (struct commit_wait_reply){.after = profiledb_changes(all->db),
                                     .writes = all->writes,
                                     .failures = all->failures});
}

void commit_wait_require(struct core *c, uint64_t request)
{
    struct commit_wait_reply *r =
        map_get(c->commit_wait->commands, &request, sizeof request);

    r->is_strict = true;
}

static void start(struct commit_wait *all, commit_wait_writer write,
                  const char *name)
{
    struct save *s = mem_calloc(1, sizeof *s + strlen(name) + 1);

    s->all = all;
    s->write = write;
    s->is_retry = map_get_text(all->failed, name) != NULL;
    memcpy(s->name, name, strlen(name));
    LIST_INSERT_HEAD(&all->running, s, link);
    write(all->core, s->name, s);
}

static void retry_all(void *arg)
{
    struct commit_wait *all = arg;
    const struct save *s;
    size_t cursor = 0;

    while ((s = map_next(all->failed, &cursor, NULL, NULL)) != NULL) {
        start(all, s->write, s->name);
    }
}

void commit_wait_stop(struct core *c, uint64_t request)
{
    watch(c->commit_wait, request, (struct commit_wait_reply){0});
    retry_all(c->commit_wait);
}

void commit_wait_abandon(struct core *c)
{
    c->commit_wait->is_abandoned = true;
    while (!STAILQ_EMPTY(&c->commit_wait->held)) {
        release_first(c->commit_wait, P2P_ETIMEDOUT,
                      _("the disk does not answer"));
    }
    await_commit(c->commit_wait);
}

void commit_wait_request(struct core *c, commit_wait_writer write,
                         const char *name)
{
    c->commit_wait->writes++;
    start(c->commit_wait, write, name);
}

void commit_wait_done(void *save, int code, const char *why)
{
    struct save *s = save;
    struct commit_wait *all = s->all;

    LIST_REMOVE(s, link);
    if (code < 0 && code != P2P_ECANCELED) {
        if (s->is_retry && !all->is_told) { /* no command has caused it */
            warn(all, 0, why);
        }
        all->failures++;
        mem_set_string(&all->why, why);
        free(map_put_text(all->failed, s->name, s));
        timer_start(all->retry, SAVES_RETRY_MS);
    } else {
        if (s->is_retry) {
            free(map_remove_text(all->failed, s->name));
            wake_send(all->news);
        }
        free(s);
    }
    await_commit(all);
}

bool commit_wait_is_retry(const void *save)
{
    return ((const struct save *)save)->is_retry;
}

/* A held answer brings its own warning. */
static void on_news(void *arg)
{
    struct commit_wait *all = arg;
    char *damage = profiledb_take_damage(all->db);
    struct err e = {0};

    if (damage != NULL) {
        core_warn(all->core, 0, "damaged_profile", NULL, "%s", damage);
        free(damage);
    }
    if (profiledb_failure(all->db, &e) < 0) {
        if (!all->is_told && STAILQ_EMPTY(&all->held)) {
            warn(all, 0, e.text);
        }
    } else if (all->is_told && map_count(all->failed) == 0) {
        all->is_told = false;
        core_notice(all->core, NOTICE_DONE, NULL, NULL, "%s",
                    _("The changes that could not be stored are stored now"));
    }
}

static void wake_for_news(void *arg)
{
    wake_send(arg);
}

void commit_wait_open(struct core *c)
{
    struct commit_wait *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->db = profile_db(c->profile);
    all->commands = map_new();
    all->news = wake_new(c->loop, on_news, all);
    all->failed = map_new();
    all->retry = timer_new(c->loop, retry_all, all);
    STAILQ_INIT(&all->held);
    STAILQ_INIT(&all->early);
    profiledb_watch(all->db, wake_for_news, all->news);
    wake_send(all->news);
    c->commit_wait = all;
    c->hold_reply = hold_reply;
}

void commit_wait_close(struct core *c)
{
    struct commit_wait *all = c->commit_wait;

    commit_wait_abandon(c);
    c->hold_reply = NULL;
    c->commit_wait = NULL;
    profiledb_watch(all->db, NULL, NULL);
    wake_free(all->news);
    for (struct save *s = LIST_FIRST(&all->running), *next; s != NULL;
         s = next) {
        next = LIST_NEXT(s, link);
        free(s);
    }
    timer_free(all->retry);
    map_free(all->failed, free);
    map_free(all->commands, free);
    free(all->why);
    free(all);
}
