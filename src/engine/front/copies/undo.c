/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/copies/undo.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hash_checkpoint.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/removal.h"
#include "engine/local/update/lastcopy.h"
#include "engine/local/update/plan.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/versions.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    TRASH_CHECK_MS = 3600 * 1000, /* if the trash is to keep nothing */
    EXPIRE_MS = 86400 * 1000,     /* it writes the profile, and wakes disks */
};

struct clearing;

struct undo {
    struct core *core;
    struct timer *timer, *trash_timer;
    int64_t expire_due_ms;
    struct clearing *clearing; /* under way */
    struct index_key last;     /* of the latest `remove` */
    int64_t last_ms;           /* when that came */
};

static void set_can_undo(struct core *c, bool value)
{
    core_set_session_flag(c, &c->can_undo, value);
}

static bool is_removing(const struct core *c)
{
    const struct transfer *t;
    size_t cursor = 0;

    do {
        t = index_next_transfer(c->index, &cursor);
    } while (t != NULL && !transfer_is_going(t));
    return t != NULL && c->can_undo;
}

/* ---- For good ----------------------------------------------------------- */

struct clearing {
    struct undo *undo; /* NULL once nobody waits */
    struct profiledb *db;
    int64_t next; /* seconds, or -1 */
};

static void clear_work(void *arg)
{
    struct clearing *k = arg;

    k->next = removal_clear(k->db);
    trash_expire_removals(k->db);
}

static void clear_done(void *arg)
{
    struct clearing *k = arg;

    if (k->undo != NULL) {
        k->undo->clearing = NULL;
        if (k->next >= 0) {
            timer_start(k->undo->timer, k->next * 1000);
        }
        set_can_undo(k->undo->core, timer_is_running(k->undo->timer));
    }
    free(k);
}

static void on_timer(void *arg)
{
    struct undo *u = arg;
    struct clearing *k;
    struct disk_job job = {.work = clear_work,
                           .done = clear_done,
                           .drop = free,
                           .class = DISK_BULK};

    if (u->clearing != NULL ||
        is_removing(u->core)) { /* more may lie aside soon */
        timer_start(u->timer, (int64_t)REMOVAL_KEEP_S * 1000);
    }
    if (u->clearing != NULL) {
        return;
    }
    k = mem_calloc(1, sizeof *k);
    k->undo = u;
    k->db = profile_db(u->core->profile);
    u->clearing = k;
    job.arg = k;
    disk_submit(u->core->port, &job);
}

/* A plan does not wait for a login: its folder is between two versions. */
static void expire_work(void *db)
{
    plan_resume_all(db);
    trash_expire(db);
    item_base_expire(db);
    versions_expire(db);
    hash_checkpoint_expire(profiledb_dir(db));
}

static void expire_trash(void *db)
{
    trash_expire(db);
}

static void expire_done(void *db)
{
    (void)db;
}

static void on_trash_timer(void *arg)
{
    struct undo *u = arg;
    const int64_t now = loop_now_ms(u->core->loop);
    const bool is_due = now >= u->expire_due_ms;

    if (is_due || trash_keeps_nothing()) {
        disk_submit(
            u->core->port,
            &(struct disk_job){.work = is_due ? expire_work : expire_trash,
                               .done = expire_done,
                               .arg = profile_db(u->core->profile),
                               .class = DISK_NORMAL});
    }
    u->expire_due_ms = is_due ? now + EXPIRE_MS : u->expire_due_ms;
    timer_start(u->trash_timer, TRASH_CHECK_MS);
}

struct undo *undo_new(struct core *c)
{
    struct undo *u = mem_calloc(1, sizeof *u);

    trash_start(profile_db(c->profile), versions_exist(profile_db(c->profile)));
    u->core = c;
    u->timer = timer_new(c->loop, on_timer, u);
    timer_start(u->timer, 0); /* what the last run left */
    u->trash_timer = timer_new(c->loop, on_trash_timer, u);
    timer_start(u->trash_timer, 0);
    return u;
}

void undo_free(struct undo *u)
{
    if (u == NULL) {
        return;
    }
    if (u->clearing != NULL) {
        u->clearing->undo = NULL;
    }
    timer_free(u->timer);
    timer_free(u->trash_timer);
    free(u);
}

void undo_soon(struct undo *u, const struct index_row *row)
{
    u->last = row->key;
    u->last_ms = clock_wall_ms();
    if (!timer_is_running(u->timer)) {
        timer_start(u->timer, (int64_t)REMOVAL_KEEP_S * 1000);
    }
    set_can_undo(u->core, true);
}

/* ---- Back --------------------------------------------------------------- */

struct returning {
    struct task task;
    struct copylock lock;
    struct profiledb *db;
    int64_t until_ms;          /* the user cannot have meant a later removal */
    struct item_aside last;    /* the last one until then */
    struct item_record *aside; /* its record */
    struct item_record *back;  /* the same, once its files are back */
    struct err err;
    bool has_more;
};

static void return_clear(void *task)
{
    struct returning *r = task;

    local_copies_unlock(&r->lock);
    item_record_free(r->aside);
    item_record_free(r->back);
}

static const struct task_type return_task = {.size = sizeof(struct returning),
                                             .clear = return_clear};

/* Load the record of the removal that is meant. 1 if that has just gone. */
static int find_meant(struct returning *r)
{
    int rv;

    item_record_free(r->aside);
    r->aside = NULL;
    if (item_find_aside(r->db, &r->last.key) > r->until_ms) {
        return err_set(&r->err, P2P_ECANCELED,
                       _("its files were replaced or removed meanwhile"));
    }
    rv = removal_find_last(r->db, r->until_ms, &r->last, &r->err);
    if (rv < 0) {
        return rv;
    }
    rv = item_load_aside(r->db, r->last.key, &r->aside, &r->err);
    return rv < 0 && item_find_aside(r->db, &r->last.key) != r->last.since_ms
               ? 1
               : rv;
}

/* The first run only learns which lock is needed. So does one that finds its
 * removal undone by another command. */
static void return_work(void *task)
{
    struct returning *r = task;
    struct item_aside *list;
    int rv = r->aside != NULL
                 ? lastcopy_undo(r->db, &r->last, r->aside, &r->back, &r->err)
                 : 1;

    while (rv > 0) {
        rv = find_meant(r);
    }
    r->err.code = rv;
    r->has_more = item_list_aside(r->db, &list) > 0;
    free(list);
}

static void list_again(struct returning *r)
{
    struct core *c = r->task.core;
    struct item_record *back = r->back;
    const uint64_t request = r->task.command->request;
    char *text = mem_printf(_("%s is back"), back->name), *both = NULL;

    r->back = NULL;
    local_copies_unlock(&r->lock); /* the opening may write at once */
    local_copies_add_restored(c, back, request);
    if (task_text(c, request) != NULL) {
        both = mem_printf("%s; %s", text, task_text(c, request));
    }
    core_refresh_files_soon(c);
    task_end(&r->task, 0, both != NULL ? both : text);
    free(both);
    free(text);
}

static void submit_return(void *task);

static void return_done(void *task)
{
    struct returning *r = task;
    struct core *c = r->task.core;

    set_can_undo(c, r->has_more || is_removing(c));
    if (r->back != NULL) {
        list_again(r);
    } else if (task_resume(&r->task, r->err.code, r->err.text)) {
        struct copylock_target target = {r->aside->copy, r->aside->name,
                                         COPYLOCK_FILES};

        target.scope |= r->aside->role == INDEX_MAIN ? COPYLOCK_MAIN : 0;
        local_copies_await_lock(&r->task, &r->lock, target, submit_return);
    }
}

static void submit_return(void *task)
{
    struct returning *r = task;

    if (r->aside != NULL) {
        task_commit(&r->task, NULL);
    }
    disk_submit(r->task.core->port, &(struct disk_job){.work = return_work,
                                                       .done = return_done,
                                                       .arg = r,
                                                       .class = DISK_NORMAL});
}

static void on_removed(void *task)
{
    struct returning *r = task;
    const int64_t since_ms = item_find_aside(r->db, &r->last.key);

    if (since_ms > r->until_ms) {
        r->until_ms = since_ms;
    }
    submit_return(r);
}

/* An earlier `remove` that had to hash may have ended after the latest. */
static int64_t find_limit(const struct undo *u, struct profiledb *db)
{
    struct index_key key = u->last;
    const int64_t since_ms = item_find_aside(db, &key);

    return since_ms >= u->last_ms ? since_ms : INT64_MAX;
}

void undo_command(struct core *c, const struct command *command)
{
    struct returning *r = task_new(c, command, &return_task);
    const struct index_row *row = index_find(c->index, &c->undo->last);

    r->db = profile_db(c->profile);
    r->lock.needs_transfer = true; /* the worker deletes the record of a base */
    if (removal_find_last(r->db, find_limit(c->undo, r->db), &r->last, NULL) ==
        0) {
        r->until_ms = r->last.since_ms;
    }
    if (row == NULL || !transfer_is_going(row->transfer)) {
        submit_return(r);
        return;
    }
    r->last.key = row->key; /* the user means that one, once it is done */
    local_copies_await_lock(
        &r->task, &r->lock,
        (struct copylock_target){row->copy, row->name, COPYLOCK_FILES},
        on_removed);
}
