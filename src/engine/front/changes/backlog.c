/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/backlog.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/task.h"
#include "engine/front/changes/additionscmd.h"
#include "engine/front/copies/copywait.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/mirror/mirror.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/stat_compare.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/pending/original.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_ignore.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

enum { ROUND_MS = 100 /* between two calls of a flush */ };

/* False when nothing publishes the changes of `row`. */
static bool get_backlog(const struct core *c, const struct index_row *row,
                        struct backlog_state *out)
{
    const struct mirrors *v = c->mirrors;

    *out = (struct backlog_state){0};
    for (size_t i = 0; row->is_served && i < v->count; i++) {
        if (mirror_get_backlog(v->all[i], row, out)) {
            return true;
        }
    }
    return !row->is_served && watches_get_backlog(v->watches, row, out);
}

static bool is_held_back(const struct leftout_entry *x)
{
    return x->cause == LEFTOUT_BUSY || x->cause == LEFTOUT_MOVED ||
           x->cause == LEFTOUT_ARRIVING;
}

/* Does it differ from its version only by newer files that are held back? */
static bool is_ahead(struct core *c, const struct index_row *row)
{
    struct backlog_state b = {0};
    const uint32_t *n = b.left_out.totals;
    bool is = get_backlog(c, row, &b) && !row->is_paused && !row->is_away &&
              n[LEFTOUT_BUSY] + n[LEFTOUT_MOVED] + n[LEFTOUT_ARRIVING] > 0 &&
              n[LEFTOUT_DECAYED] + n[LEFTOUT_UNREADABLE] == 0;

    leftout_close(&b.left_out);
    return is;
}

/* ---- Rows ---------------------------------------------------------------- */

static char *describe_held(const char *lines, uint32_t count)
{
    int length = (int)strcspn(lines, "\n");

    return count > 1
               ? mem_printf(
                     _("postponed while in use: %.*s and others, %u in all"),
                     length, lines, (unsigned)count)
               : mem_printf(_("postponed while in use: %.*s"), length, lines);
}

void backlog_fill_row(struct core *c, const struct catalog_file *f,
                      struct row_file *out)
{
    const struct index_row *row = index_get_hex(c->index, f->hash);
    struct backlog_state b = {0};
    struct buf lines;

    if ((row == NULL || !get_backlog(c, row, &b)) &&
        text_equal(f->by, profile_user_id(c->profile))) {
        (void)watches_get_stop(c->mirrors->watches, out->group, f->name, &b);
    }
    additionscmd_fill_row(c, f, out);
    out->cause = mem_strdup(b.cause);
    buf_init(&lines, 2 * (size_t)LEFTOUT_BYTES_MAX);
    for (size_t i = 0; i < b.left_out.count; i++) {
        if (is_held_back(&b.left_out.entries[i])) {
            buf_printf(&lines, "%s\n", b.left_out.entries[i].path);
        }
    }
    if (buf_length(&lines) > 0) {
        out->held_back =
            mem_strndup((const char *)buf_head(&lines), buf_length(&lines));
    }
    if (b.reason != NULL) {
        out->reason = mem_printf(_("changes are not published: %s"), b.reason);
    } else if (b.left_out.totals[LEFTOUT_MOVED] > 0) {
        out->reason = mem_strdup(_("postponed: files were moved to a hidden "
                                   "name; 'share' publishes that"));
    } else if (out->held_back != NULL) {
        out->reason = describe_held(out->held_back,
                                    b.left_out.totals[LEFTOUT_BUSY] +
                                        b.left_out.totals[LEFTOUT_ARRIVING]);
    }
    buf_close(&lines);
    leftout_close(&b.left_out);
}

/* Paths in a struct leftout are printable. */
static bool is_below(const struct map *set, const char *path)
{
    char *printable = name_escape_printable(path, strlen(path));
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
        if (is_held_back(&b.left_out.entries[i])) {
            leftout_add(&busy, b.left_out.entries[i].path,
                        b.left_out.entries[i].cause);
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

struct flush {
    struct task task;
    int64_t since_ms;
    bool has_told_absence;
    struct leftout left_out; /* absolute paths */
    struct map *named;       /* a set of the same */

    /* The original that is compared with its version. */
    struct profiledb *db;
    struct index_key row;
    char *place, *top; /* the latter holds its files */
    char *downloads;
    enum leftout_cause cause; /* of a difference that is not named yet */
    char *refusal;            /* inherited patterns leave files out; or NULL */
};

static void flush_clear(void *flush)
{
    struct flush *f = flush;

    leftout_close(&f->left_out);
    map_free(f->named, NULL);
    free(f->place);
    free(f->top);
    free(f->downloads);
    free(f->refusal);
}

static bool on_stop(void *task)
{
    struct err *e = &((struct task *)task)->verdict;

    if (e->code == P2P_ECANCELED) {
        (void)err_set(e, e->code,
                      _("the latest changes may not be published yet"));
    }
    return false;
}

static const struct task_type flush_task = {
    .size = sizeof(struct flush), .clear = flush_clear, .on_stop = on_stop};

/* Unless it, or a directory above it, is named already. */
static void name_path(struct flush *f, const char *top, const char *path,
                      enum leftout_cause cause)
{
    char *full = path != NULL ? mem_join(top, path) : mem_strdup(top);
    char *printable = name_escape_printable(full, strlen(full));

    if (!tree_is_below(f->named, printable)) {
        leftout_add(&f->left_out, full, cause);
        (void)map_put_text(f->named, printable, f);
    }
    free(printable);
    free(full);
}

/* Closes `l`. */
static void name_all(struct flush *f, const char *top, struct leftout *l,
                     enum leftout_cause last)
{
    for (size_t i = 0; i < l->count; i++) {
        if (l->entries[i].cause <= last) {
            name_path(f, top, l->entries[i].path, l->entries[i].cause);
        }
    }
    leftout_close(l);
}

static void check_inherited(struct flush *f, const struct item_record *r)
{
    if (!fd_exists_in(f->place, EXCLUSION_FILE)) {
        f->refusal = sharing_ignore_describe_inherited(
            f->db, r->group, r->manifest->true_name, f->place);
    }
}

static void compare_work(void *flush)
{
    struct flush *f = flush;
    struct hash_reuse *item = hash_reuse_load(f->db, f->row, NULL);
    struct leftout skipped = {0};
    struct rows rows;
    struct stat_compare_job s = {.cancel = &f->task.is_stopped,
                                 .downloads = f->downloads,
                                 .rows = &rows,
                                 .left_out = &skipped};

    rows_init(&rows, ROWS_CHANGES);
    if (item == NULL || stat_compare_run(&s, item, &(struct err){0}) < 0) {
        name_path(f, f->place, NULL, LEFTOUT_UNREADABLE);
    } else if (skipped.totals[LEFTOUT_IGNORED] > 0) {
        check_inherited(f, item->record);
    }
    f->left_out.total += skipped.total - (uint32_t)skipped.count;
    name_all(f, f->top, &skipped, LEFTOUT_CAUSES);
    for (size_t i = 0; i < rows.count; i++) {
        name_path(f, f->top, rows.changes[i].path, f->cause);
        if (rows.changes[i].from != NULL) {
            name_path(f, f->top, rows.changes[i].from, f->cause);
        }
    }
    rows_close(&rows);
    hash_reuse_free(item);
}

static void compare_done(void *flush)
{
    struct flush *f = flush;

    core_warn_left_out(f->task.core, f->task.command->request,
                       f->task.command->group, &f->left_out);
    if (f->refusal != NULL) {
        task_end(&f->task, P2P_EINVAL, f->refusal);
        return;
    }
    copywait_run(f->task.core, f->task.command, is_ahead);
    task_free(&f->task);
}

static void start_comparing(struct flush *f, const struct index_row *row)
{
    struct backlog_state b;
    bool is_watched = get_backlog(f->task.core, row, &b);

    f->row = row->key;
    f->place = mem_join(row->directory, row->file_name);
    f->top = mem_strdup(row->is_directory ? f->place : row->directory);
    f->downloads = sharing_list_downloads(f->task.core, row->group);
    f->cause = !is_watched                         ? LEFTOUT_UNWATCHED
               : b.cause != NULL || row->is_paused ? LEFTOUT_STOPPED
                                                   : LEFTOUT_BUSY;
    name_all(f, f->top, &b.left_out, LEFTOUT_CAUSES);
    task_read(&f->task, DISK_BULK, compare_work, compare_done);
}

/* A name that is not here may be that of a new file in any served directory. */
static bool is_meant(const struct flush *f, const struct mirror *s,
                     const struct index_row *row)
{
    return strcmp(mirror_group(s), f->task.command->group) == 0 &&
           (row == NULL ||
            (row->is_served &&
             mounts_is_below(row->directory, mirror_directory(s))));
}

static bool is_updating(const struct core *c, const struct index_row *row)
{
    return original_is_mine(c, row) && row->state == INDEX_INCOMPLETE;
}

static void warn_behind(const struct flush *f, const struct index_row *row,
                        const struct catalog_file *newer)
{
    struct row_file shown = {0};
    struct listing own;

    indexrow_listing(row, &own);
    if (newer != NULL) {
        f->task.core->pending->note_file(f->task.core, row->group, newer,
                                         &shown);
    }
    if (shown.reason == NULL) {
        shown.reason = original_describe_behind(
            newer != NULL ? newer->hash : own.hash, NULL);
    }
    core_warn(f->task.core, f->task.command->request, "behind", row->group,
              "%s: %s", row->name, shown.reason);
    free(shown.cause);
    free(shown.reason);
}

/* What a served directory leaves out on purpose is no matter of one file. */
static void name_rest(struct flush *f, const struct index_row *row)
{
    const struct mirrors *v = f->task.core->mirrors;
    const struct catalog_file *newer = original_newer(f->task.core, row);
    const char *stopped = watches_get_stop(
        v->watches, f->task.command->group,
        listing_name_in(f->task.command->name), &(struct backlog_state){0});

    for (size_t i = 0; i < v->count; i++) {
        struct backlog_state b = {0};

        if (is_meant(f, v->all[i], row)) {
            (void)mirror_get_backlog(v->all[i], NULL, &b);
        }
        if (b.cause != NULL) {
            name_path(f, mirror_directory(v->all[i]), NULL, LEFTOUT_STOPPED);
        }
        name_all(f, mirror_directory(v->all[i]), &b.left_out, LEFTOUT_DOWNLOAD);
    }
    if (row != NULL && (newer != NULL || is_updating(f->task.core, row))) {
        warn_behind(f, row, newer);
        name_path(f, row->directory, row->file_name, LEFTOUT_STOPPED);
    } else if (row != NULL && row->is_original && !row->is_served &&
               row->state >= INDEX_COMPLETE) {
        start_comparing(f, row);
        return;
    }
    if (stopped != NULL) {
        name_path(f, stopped, NULL, LEFTOUT_STOPPED);
    }
    compare_done(f);
}

static bool flush_all(const struct flush *f, const struct index_row *row)
{
    const struct mirrors *v = f->task.core->mirrors;
    const struct catalog_file *newer = original_newer(f->task.core, row);
    bool is_done;

    if (newer != NULL) {
        return !follows_has_item(f->task.core,
                                 (struct listing[]){catalog_listing(newer)});
    }
    if (is_updating(f->task.core, row)) {
        return row->is_paused ||
               (row->transfer != NULL &&
                transfer_state(row->transfer) == TRANSFER_FAILED);
    }
    is_done = row == NULL || watches_flush(v->watches, row, f->since_ms);
    for (size_t i = 0; i < v->count; i++) {
        if (is_meant(f, v->all[i], row)) {
            is_done &= mirror_flush(v->all[i], f->since_ms);
        }
    }
    return is_done;
}

/* The original, even if a download is newer. */
static const struct index_row *find_row(const struct flush *f)
{
    const struct index_row *own,
        *row = transfer_row_named(f->task.core, f->task.command->group,
                                  f->task.command->name);
    struct listing l;

    if (row == NULL || row->is_original) {
        return row;
    }
    indexrow_listing(row, &l);
    own = original_of(f->task.core, &l);
    return own != NULL ? own : row;
}

static void on_round(void *flush)
{
    struct flush *f = flush;
    struct core *c = f->task.core;
    const char *group = f->task.command->group;
    const struct index_row *row = find_row(f);

    if (group_find(c, group) == NULL || flush_all(f, row)) {
        name_rest(f, row);
        return;
    }
    if (!f->has_told_absence && !route_is_open(c, group) &&
        loop_now_ms(c->loop) > f->since_ms + BACKLOG_NOTICE_MS) {
        f->has_told_absence = true;
        core_notice(c, NOTICE_WARNING, group, NULL,
                    _("Waiting for the tracker to publish the changes: %s"),
                    route_absence(c, group));
    }
    task_sleep(&f->task, ROUND_MS, on_round);
}

void backlog_wait(struct core *c, const struct command *command)
{
    struct flush *f;

    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    f = task_new(c, command, &flush_task);
    f->since_ms = loop_now_ms(c->loop);
    f->named = map_new();
    f->db = profile_db(c->profile);
    on_round(f);
}
