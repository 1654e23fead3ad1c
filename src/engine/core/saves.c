/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/saves.h"

#include <stdlib.h>

#include "engine/core/core.h"
#include "engine/disk/disk.h"
#include "engine/index/profiledb.h"
#include "engine/tracker/profile.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

struct saves_reply {
    STAILQ_ENTRY(saves_reply) link;
    uint64_t after; /* changes before its command */
    struct event *event;
};

struct saves {
    struct core *core;
    struct profiledb *db;
    struct map *commands;            /* request -> struct saves_reply */
    STAILQ_HEAD(, saves_reply) held; /* each waits in profiledb_sync() */
    struct wake *news;
    bool is_told; /* the user knows of a failure */
    bool is_abandoned;
};

static void warn(struct saves *all, uint64_t request, const char *why)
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

static void release_first(void *arg, int code, const char *why)
{
    struct saves *all = arg;
    struct saves_reply *r = STAILQ_FIRST(&all->held);

    if (r == NULL) { /* abandoned */
        return;
    }
    STAILQ_REMOVE_HEAD(&all->held, link);
    if (code < 0) {
        warn(all, r->event->request, why);
    }
    core_post(all->core, r->event);
    free(r);
}

/* The engine's last answer. Jobs that are left mean a disk that hangs. */
static void release_at_end(struct saves *all)
{
    struct err e = {0};

    if (disk_pending(all->core->port) > 0) {
        release_first(all, P2P_ETIMEDOUT, _("the disk does not answer"));
    } else {
        release_first(all, profiledb_flush(all->db, &e), e.text);
    }
}

static bool hold_reply(struct core *c, struct event *e)
{
    struct saves *all = c->saves;
    struct saves_reply *r =
        map_remove(all->commands, &e->request, sizeof e->request);
    uint64_t changes = profiledb_changes(all->db);

    if (r == NULL || r->after == changes ||
        profiledb_durable(all->db) >= changes) {
        free(r);
        return false;
    }
    r->event = e;
    STAILQ_INSERT_TAIL(&all->held, r, link);
    if (all->is_abandoned) {
        release_at_end(all);
    } else {
        profiledb_sync(all->db, c->port, release_first, all);
    }
    return true;
}

static void watch(struct saves *all, uint64_t request, uint64_t after)
{
    struct saves_reply *r = mem_calloc(1, sizeof *r);

    r->after = after;
    free(map_put(all->commands, &request, sizeof request, r));
}

void saves_watch(struct core *c, uint64_t request)
{
    watch(c->saves, request, profiledb_changes(c->saves->db));
}

void saves_stop(struct core *c, uint64_t request)
{
    watch(c->saves, request, 0);
}

void saves_abandon(struct core *c)
{
    c->saves->is_abandoned = true;
    while (!STAILQ_EMPTY(&c->saves->held)) {
        release_first(c->saves, P2P_ETIMEDOUT, _("the disk does not answer"));
    }
}

void saves_request(struct core *c, saves_writer write, const char *name)
{
    write(c, name, c->saves);
}

void saves_done(void *save, int code, const char *why)
{
    if (code < 0 && code != P2P_ECANCELED) {
        warn(save, 0, why);
    }
}

bool saves_is_retry(const void *save)
{
    return ((const struct saves *)save)->is_told;
}

/* A held answer brings its own warning. */
static void on_news(void *arg)
{
    struct saves *all = arg;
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
    } else if (all->is_told) {
        all->is_told = false;
        core_notice(all->core, NOTICE_DONE, NULL, NULL, "%s",
                    _("The changes that could not be stored are stored now"));
    }
}

static void wake_for_news(void *arg)
{
    wake_send(arg);
}

void saves_open(struct core *c)
{
    struct saves *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->db = profile_db(c->profile);
    all->commands = map_new();
    all->news = wake_new(c->loop, on_news, all);
    STAILQ_INIT(&all->held);
    profiledb_watch(all->db, wake_for_news, all->news);
    wake_send(all->news);
    c->saves = all;
    c->hold_reply = hold_reply;
}

void saves_close(struct core *c)
{
    struct saves *all = c->saves;

    saves_abandon(c);
    c->hold_reply = NULL;
    c->saves = NULL;
    profiledb_watch(all->db, NULL, NULL);
    wake_free(all->news);
    map_free(all->commands, free);
    free(all);
}
