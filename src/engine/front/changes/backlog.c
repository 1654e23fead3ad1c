/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/backlog.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/front/changes/additionscmd.h"
#include "engine/front/changes/unshared.h"
#include "engine/front/copies/copy_answer.h"
#include "engine/front/copies/copywait.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/omission.h"
#include "engine/local/scan/tree.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirror.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/buf.h"
#include "util/err.h"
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

bool backlog_is_auto_shared(const struct core *c, const struct index_row *row)
{
    struct backlog_state state;
    bool is_running;

    if (!row->is_watched && !row->is_served) {
        return false;
    }
    is_running = get_backlog(c, row, &state) && state.cause == NULL;
    leftout_close(&state.left_out);
    return is_running;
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
    struct unshared unshared;
    /* When the folder is checked again: who has confirmed, and which version.
     * Otherwise `hash` is NULL. */
    struct rows copies;
    char *hash;
};

static void flush_clear(void *flush)
{
    struct flush *f = flush;

    unshared_close(&f->unshared);
    rows_close(&f->copies);
    free(f->hash);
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
        local_copies_fill_update(f->task.core, newer, &shown);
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

static void on_confirmed(struct core *c, const struct command *command,
                         const char *hash, struct rows *copies);

/* Everything that counts is published. */
static void await_copies(struct flush *f)
{
    struct core *c = f->task.core;
    const struct index_row *row = find_row(f);
    const bool has_new_version = f->hash != NULL && row != NULL &&
                                 row->is_original &&
                                 index_get_hex(c->index, f->hash) != row;

    if (f->hash != NULL && !has_new_version) {
        copy_answer_wait(&f->task, 0, NULL, &f->copies);
        return;
    }
    copywait_run(c, f->task.command, is_ahead, on_confirmed);
    task_free(&f->task);
}

/* Takes `why`. */
static void refuse(struct flush *f, int code, const char *path, char *why)
{
    char *text = mem_printf(_("not all of %s is published: %s"), path, why);

    task_end(&f->task, code, text);
    free(text);
    free(why);
}

/* The other computers may no longer have the files of an older version. */
static void refuse_behind(struct flush *f, const struct index_row *row,
                          const struct catalog_file *newer)
{
    char *place = mem_join(row->directory, row->file_name);
    char *get =
        status_inline(status_command("get", row->group, row->name, NULL));
    struct leftout whole = {0};

    warn_behind(f, row, newer);
    leftout_add(&whole, place, LEFTOUT_STOPPED);
    core_warn_left_out(f->task.core, f->task.command->request, row->group,
                       &whole);
    leftout_close(&whole);
    refuse(f, P2P_EINVAL, place,
           mem_printf(_("it is not the newest version. To update it, run %s."),
                      get));
    free(get);
    free(place);
}

static void refuse_unshared(struct flush *f)
{
    struct unshared *u = &f->unshared;
    const uint32_t *n = u->counting.totals;
    const bool is_busy =
        u->counting.total > 0 &&
        n[LEFTOUT_BUSY] + n[LEFTOUT_ARRIVING] == u->counting.total;
    const bool is_single = u->place != NULL && strcmp(u->place, u->top) != 0;
    char *share =
        u->place != NULL
            ? status_command("share", u->place, f->task.command->group, NULL)
            : NULL;
    const struct omission_place place = {is_single ? NULL : u->top, share};
    char *advice = u->counting.total > 0
                       ? omission_advise(&u->counting, place)
                       : omission_advise_unlisted(&u->unlisted, place);

    free(share);
    refuse(f, is_busy ? P2P_EBUSY : P2P_EINVAL, is_single ? u->place : u->top,
           advice);
}

static void compare_work(void *flush)
{
    struct flush *f = flush;

    unshared_scan(&f->unshared, &f->task.is_stopped);
}

static void compare_done(void *flush);

static void on_download_list(void *flush, int code, const char *text,
                             const struct catalog *list)
{
    struct flush *f = flush;

    /* Without a list, nothing shows that the item is in the group. */
    (void)code;
    (void)text;
    if (task_resume(&f->task, 0, NULL)) {
        unshared_check_group(&f->unshared, list);
        compare_done(f);
    }
}

static void compare_done(void *flush)
{
    struct flush *f = flush;
    struct unshared *u = &f->unshared;
    const bool is_incomplete = u->counting.total + u->unlisted.total > 0;

    if (unshared_next_group(u) != NULL) {
        filelist_ask_known(f->task.core->files, unshared_next_group(u),
                           FILELIST_HELD, on_download_list, f);
        return;
    }
    if (f->hash == NULL || is_incomplete) {
        core_warn_left_out(f->task.core, f->task.command->request,
                           f->task.command->group, &u->all);
    }
    if (u->err.code != 0) {
        refuse(f, P2P_EIO, u->place,
               mem_printf(_("%s. If you have moved it, share its new path; if "
                            "it is gone, 'forget' it."),
                          u->err.text));
    } else if (is_incomplete) {
        refuse_unshared(f);
    } else {
        await_copies(f);
    }
}

static void check_copy(struct flush *f, const struct index_row *row)
{
    struct backlog_state b;
    const bool is_watched = get_backlog(f->task.core, row, &b);

    f->unshared.reported = b.left_out;
    if (!is_watched) {
        f->unshared.cause = LEFTOUT_UNWATCHED;
    } else if (b.cause != NULL || row->is_paused) {
        f->unshared.cause = LEFTOUT_STOPPED;
    } else {
        f->unshared.cause = LEFTOUT_BUSY;
    }
    unshared_open(&f->unshared, f->task.core, row);
    task_read(&f->task, DISK_BULK, compare_work, compare_done);
}

static void check_served(struct flush *f, const struct mirror *s)
{
    struct backlog_state b = {0};

    (void)mirror_get_backlog(s, NULL, &b);
    f->unshared.reported = b.left_out;
    if (b.cause != NULL) {
        refuse(f, P2P_EINVAL, mirror_directory(s), mem_strdup(b.reason));
        return;
    }
    unshared_open_served(&f->unshared, f->task.core, mirror_group(s),
                         mirror_directory(s));
    task_read(&f->task, DISK_BULK, compare_work, compare_done);
}

static const struct mirror *find_mirror(const struct flush *f,
                                        const struct index_row *row)
{
    const struct mirrors *v = f->task.core->mirrors;

    for (size_t i = 0; row != NULL && i < v->count; i++) {
        if (is_meant(f, v->all[i], row)) {
            return v->all[i];
        }
    }
    return NULL;
}

/* Its author may also go on with a folder that she has downloaded. */
static bool is_published_here(const struct core *c, const struct index_row *row)
{
    return row->is_original ||
           (row->is_directory && !row->is_away &&
            row->state >= INDEX_COMPLETE &&
            text_equal(row->by, profile_user_id(c->profile)));
}

static void check_folder(struct flush *f, const struct index_row *row)
{
    struct core *c = f->task.core;
    const struct catalog_file *newer = original_newer(c, row);
    const struct mirror *served = find_mirror(f, row);
    struct backlog_state b = {0};
    const char *stopped =
        watches_get_stop(c->mirrors->watches, f->task.command->group,
                         listing_name_in(f->task.command->name), &b);

    if (newer != NULL || is_updating(c, row)) {
        refuse_behind(f, row, newer);
    } else if (served != NULL) {
        check_served(f, served);
    } else if (row != NULL && is_published_here(c, row)) {
        check_copy(f, row);
    } else if (stopped != NULL) {
        refuse(f, P2P_EINVAL, stopped, mem_strdup(b.reason));
    } else {
        await_copies(f);
    }
}

static void on_round(void *flush)
{
    struct flush *f = flush;
    struct core *c = f->task.core;
    const char *group = f->task.command->group;
    const struct index_row *row = find_row(f);

    if (group_find(c, group) == NULL || flush_all(f, row)) {
        check_folder(f, row);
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

static struct flush *flush_new(struct core *c, const struct command *command)
{
    struct flush *f = task_new(c, command, &flush_task);

    f->since_ms = loop_now_ms(c->loop);
    return f;
}

/* The user may have saved more files while the others were downloading. */
static void on_confirmed(struct core *c, const struct command *command,
                         const char *hash, struct rows *copies)
{
    struct flush *f = flush_new(c, command);

    f->hash = mem_strdup(hash);
    f->copies = *copies;
    rows_init(copies, ROWS_COPIES);
    on_round(f);
}

void backlog_wait(struct core *c, const struct command *command)
{
    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    on_round(flush_new(c, command));
}
