/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/mirror/backlog.h"

#include <stdlib.h>
#include <string.h>

#include "engine/copies/copywait.h"
#include "engine/core/core.h"
#include "engine/core/inflight.h"
#include "engine/disk/disk.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/index/index.h"
#include "engine/mirror/mirror.h"
#include "engine/mirror/mirrors_parts.h"
#include "engine/mirror/survey.h"
#include "engine/mirror/watches.h"
#include "engine/store/carry.h"
#include "engine/store/tree.h"
#include "engine/tracker/profile.h"
#include "engine/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/standin.h"

enum { ROUND_MS = 100 /* between two calls of a flush */ };

/* False when nothing publishes the changes of `row`. */
static bool get_backlog(const struct core *c, const struct index_row *row,
                        struct backlog_state *out)
{
    const struct mirrors *v = c->mirrors;

    *out = (struct backlog_state){0};
    for (size_t i = 0; row->is_origin && i < v->count; i++) {
        if (mirror_get_backlog(v->all[i], row, out)) {
            return true;
        }
    }
    return !row->is_origin && watches_get_backlog(v->watches, row, out);
}

/* Does it differ from its version only by newer files that are held back? */
static bool is_ahead(struct core *c, const struct index_row *row)
{
    struct backlog_state b;
    const uint32_t *n = b.left_out.totals;
    bool is = get_backlog(c, row, &b) && row->run == INDEX_RUN &&
              !row->is_away && n[LEFTOUT_BUSY] > 0 &&
              n[LEFTOUT_DECAYED] + n[LEFTOUT_UNREADABLE] == 0;

    leftout_close(&b.left_out);
    return is;
}

/* ---- Rows ---------------------------------------------------------------- */

void backlog_fill_row(struct core *c, const struct index_row *row,
                      struct row_file *out)
{
    struct backlog_state b;
    struct buf lines;

    (void)get_backlog(c, row, &b);
    out->cause = mem_strdup(b.cause);
    out->reason = mem_strdup(b.reason);
    buf_init(&lines, 2 * (size_t)LEFTOUT_BYTES_MAX);
    for (size_t i = 0; i < b.left_out.count; i++) {
        if (b.left_out.entries[i].cause == LEFTOUT_BUSY) {
            buf_printf(&lines, "%s\n", b.left_out.entries[i].path);
        }
    }
    if (buf_length(&lines) > 0) {
        out->held_back =
            mem_strndup((const char *)buf_head(&lines), buf_length(&lines));
    }
    buf_close(&lines);
    leftout_close(&b.left_out);
}

/* Paths in a struct leftout are printable. */
static bool is_below(const struct map *set, const char *path)
{
    char *printable = standin_printable(path, strlen(path));
    bool is = tree_is_below(set, printable);

    free(printable);
    return is;
}

void backlog_mark_changes(struct core *c, const struct index_row *row,
                          uint64_t request, struct rows *changes)
{
    struct leftout busy = {0};
    struct backlog_state b;
    struct map *set;

    if (row == NULL || !get_backlog(c, row, &b)) {
        return;
    }
    set = map_new();
    for (size_t i = 0; i < b.left_out.count; i++) {
        if (b.left_out.entries[i].cause == LEFTOUT_BUSY) {
            leftout_add(&busy, b.left_out.entries[i].path, LEFTOUT_BUSY);
            (void)map_put_text(set, b.left_out.entries[i].path, set);
        }
    }
    for (size_t i = 0; i < changes->count; i++) {
        struct row_change *x = &changes->changes[i];

        x->is_held_back = x->source == CHANGE_ON_DISK && is_below(set, x->path);
    }
    core_warn_left_out(c, request, row->group, &busy);
    map_free(set, NULL);
    leftout_close(&busy);
    leftout_close(&b.left_out);
}

/* ---- wait ---------------------------------------------------------------- */

/* An original that is compared with its version. */
struct place_check {
    uint8_t hash[INDEX_HASH];
    char *path;
    bool is_directory;
    enum leftout_cause cause; /* of a difference that `known` lacks */
    struct leftout known;
};

struct flush {
    struct core *core;
    struct command *command;
    int64_t since_ms;
    struct timer *timer; /* NULL while a worker compares */
    bool has_told_absence;
    atomic_bool is_canceled;
    struct profiledb *db;
    struct place_check *checks;
    size_t count;
    struct leftout left_out; /* absolute paths */
};

static void flush_free(void *flush)
{
    struct flush *f = flush;

    for (size_t i = 0; i < f->count; i++) {
        leftout_close(&f->checks[i].known);
        free(f->checks[i].path);
    }
    free(f->checks);
    leftout_close(&f->left_out);
    command_free(f->command);
    free(f);
}

/* Unless it, or a directory above it, is among those `named` already. */
static void name_path(struct flush *f, const struct place_check *p,
                      struct map *named, const char *path,
                      enum leftout_cause cause)
{
    char *full;

    if (path != NULL && !is_below(named, path)) {
        full = p->is_directory ? mem_printf("%s/%s", p->path, path)
                               : mem_strdup(p->path);
        leftout_add(&f->left_out, full, cause);
        (void)map_put_text(named, path, f);
        free(full);
    }
}

static void name_all(struct flush *f, const struct place_check *p,
                     struct map *named, const struct leftout *l)
{
    for (size_t i = 0; i < l->count; i++) {
        name_path(f, p, named, l->entries[i].path, l->entries[i].cause);
    }
    f->left_out.total += l->total - (uint32_t)l->count;
}

static void compare(struct flush *f, const struct place_check *p)
{
    struct carry *item = carry_load(f->db, p->hash, NULL);
    struct map *named = map_new();
    struct leftout skipped = {0};
    struct rows rows;
    struct survey_job s = {
        .cancel = &f->is_canceled, .rows = &rows, .left_out = &skipped};

    rows_init(&rows, ROWS_CHANGES);
    if (item == NULL || survey_run(&s, item, &(struct err){0}) < 0) {
        leftout_add(&f->left_out, p->path, LEFTOUT_UNREADABLE);
    }
    name_all(f, p, named, &p->known);
    name_all(f, p, named, &skipped);
    for (size_t i = 0; i < rows.count; i++) {
        name_path(f, p, named, rows.changes[i].path, p->cause);
        name_path(f, p, named, rows.changes[i].from, p->cause);
    }
    rows_close(&rows);
    leftout_close(&skipped);
    map_free(named, NULL);
    carry_free(item);
}

static void compare_work(void *flush)
{
    struct flush *f = flush;

    for (size_t i = 0; i < f->count && !atomic_load(&f->is_canceled); i++) {
        compare(f, &f->checks[i]);
    }
}

static void compare_done(void *flush)
{
    struct flush *f = flush;

    if (!atomic_load(&f->is_canceled)) {
        core_warn_left_out(f->core, f->command->request, f->command->group,
                           &f->left_out);
        copywait_run(f->core, f->command, is_ahead);
    }
    flush_free(f);
}

/* The next original that the command means; served files are left to their
 * directories unless one is named. */
static const struct index_row *next_row(const struct flush *f, size_t *cursor)
{
    const struct command *command = f->command;
    struct index_row *row = NULL;

    if (command->name != NULL) {
        row = (*cursor)++ > 0
                  ? NULL
                  : transfer_row_named(f->core, command->group, command->name);
        return row != NULL && copywait_is_original(f->core, row) ? row : NULL;
    }
    do {
        row = index_next(f->core->index, command->group, cursor);
    } while (row != NULL &&
             (row->is_origin || !copywait_is_original(f->core, row)));
    return row;
}

static void add_check(struct flush *f, const struct index_row *row)
{
    struct backlog_state b;
    bool is_automatic = get_backlog(f->core, row, &b);
    struct place_check *p;

    if ((f->count & (f->count + 1)) == 0) { /* the room doubles */
        f->checks = mem_resize(f->checks, 2 * f->count + 1, sizeof *p);
    }
    p = &f->checks[f->count++];
    *p = (struct place_check){
        .path = mem_printf("%s/%s", row->directory, row->file_name),
        .is_directory = row->is_directory,
        .cause = !is_automatic                              ? LEFTOUT_UNWATCHED
                 : b.cause != NULL || row->run != INDEX_RUN ? LEFTOUT_STOPPED
                                                            : LEFTOUT_BUSY,
        .known = b.left_out};
    memcpy(p->hash, row->hash, sizeof p->hash);
}

static void name_served(struct flush *f, const struct mirror *s)
{
    struct place_check p = {.path = mem_strdup(mirror_directory(s)),
                            .is_directory = true};
    struct map *named = map_new();
    struct backlog_state b = {0};

    (void)mirror_get_backlog(s, NULL, &b);
    if (b.cause != NULL) {
        leftout_add(&f->left_out, p.path, LEFTOUT_STOPPED);
    }
    name_all(f, &p, named, &b.left_out);
    leftout_close(&b.left_out);
    map_free(named, NULL);
    free(p.path);
}

static void start_comparing(struct flush *f)
{
    const struct mirrors *v = f->core->mirrors;
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = next_row(f, &cursor)) != NULL) {
        add_check(f, row);
    }
    for (size_t i = 0; f->command->name == NULL && i < v->count; i++) {
        if (strcmp(mirror_group(v->all[i]), f->command->group) == 0) {
            name_served(f, v->all[i]);
        }
    }
    timer_free(f->timer);
    f->timer = NULL;
    disk_submit(f->core->port, &(struct disk_job){.work = compare_work,
                                                  .done = compare_done,
                                                  .drop = flush_free,
                                                  .arg = f,
                                                  .class = DISK_BULK});
}

/* A name that is not here may be that of a new file in a served directory. */
static bool flush_all(const struct flush *f)
{
    const struct command *command = f->command;
    const struct mirrors *v = f->core->mirrors;
    const struct index_row *row =
        command->name != NULL
            ? transfer_row_named(f->core, command->group, command->name)
            : NULL;
    bool is_done = true;
    size_t cursor = 0;

    for (size_t i = 0; (row == NULL || row->is_origin) && i < v->count; i++) {
        if (strcmp(mirror_group(v->all[i]), command->group) == 0) {
            is_done &= mirror_flush(v->all[i], f->since_ms);
        }
    }
    while ((row = next_row(f, &cursor)) != NULL) {
        is_done &= watches_flush(v->watches, row, f->since_ms);
    }
    return is_done;
}

static void on_round(void *flush)
{
    struct flush *f = flush;
    struct core *c = f->core;
    const char *group = f->command->group;

    if (group_find(c, group) == NULL || flush_all(f)) {
        start_comparing(f);
        return;
    }
    if (!f->has_told_absence && !route_is_open(c, group) &&
        loop_now_ms(c->loop) > f->since_ms + BACKLOG_NOTICE_MS) {
        f->has_told_absence = true;
        core_notice(c, NOTICE_WARNING, group, NULL,
                    _("Waiting for the tracker to publish the changes: %s"),
                    route_absence(c, group));
    }
    timer_start(f->timer, ROUND_MS);
}

static void cancel(void *flush)
{
    struct flush *f = flush;

    core_reply(f->core, f->command->request, P2P_ECANCELED,
               _("the latest changes may not be published yet"));
    atomic_store(&f->is_canceled, true);
    if (f->timer != NULL) {
        timer_free(f->timer);
        flush_free(f);
    }
}

void backlog_wait(struct core *c, const struct command *command)
{
    struct flush *f;

    if (command->group == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    f = mem_calloc(1, sizeof *f);
    f->core = c;
    f->command = command_copy(command);
    f->since_ms = loop_now_ms(c->loop);
    f->timer = timer_new(c->loop, on_round, f);
    f->db = profile_db(c->profile);
    inflight_own(c->inflight, command->request, cancel, f);
    on_round(f);
}

void backlog_cancel_all(struct core *c)
{
    inflight_cancel_each(c->inflight, cancel);
}
