/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/watches.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/share.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/mirror/mirror.h"
#include "engine/sync/mirror/mirrornews.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/relocate.h"
#include "engine/sync/mirror/serve_unpublished.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/mirror/watches_arrivals.h"
#include "engine/sync/mirror/watches_record.h"
#include "engine/sync/mirror/watches_row.h"
#include "engine/sync/mirror/watches_strays.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/share/additions.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/err.h"
#include "msgq/status.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "engine/local/scan/rescan.h"
#include "engine/sync/mirror/watches_parts.h"
#include "util/text.h"

enum {
    GATHER_MS = 100, /* so that a burst of changes is one version */
    RETRY_MAX_MS = 300000,
    /* The pause after a version is PAUSE_MS, plus 1 ms for every PAUSE_HASHES
     * of its files and pieces. */
    PAUSE_MS = 250,
    PAUSE_HASHES = 128,
    /* An item with fewer files is always scanned in full, which is fast
     * enough. */
    RESCAN_FILES = 1000,
    /* Delay from a partial scan to a full one, which finds the changes that
     * gave no event. */
    WHOLE_SCAN_MS = 600000,
};

/* The changes of a path since it was last quiet. */
struct burst {
    int64_t first_ms, last_ms;
    bool is_long; /* it has lasted BACKLOG_NOTICE_MS */
};

static char *key_of(const struct core *c, const char *group, const char *name)
{
    const char *user = profile_user_id(c->profile);

    return mem_printf("%s/%s/%s", user != NULL ? user : "", group, name);
}

static struct item_watch *find(const struct watches *all, const char *group,
                               const char *name)
{
    char *key = key_of(all->core, group, name);
    struct item_watch *w = map_get_text(all->by_key, key);

    free(key);
    return w;
}

static struct item_watch *find_additions(const struct watches *all,
                                         const struct index_row *copy)
{
    struct item_watch *w = NULL;

    if (additions_are_possible(all->core, copy)) {
        char *name = mem_printf(ADDITIONS_NAME, copy->name,
                                profile_user(all->core->profile));

        w = find(all, copy->group, name);
        free(name);
    }
    return w != NULL && has_additions(w) ? w : NULL;
}

static struct item_watch *watch_of(const struct watches *all,
                                   const struct index_row *row)
{
    struct item_watch *w;
    size_t cursor = 0;

    if (!row->is_original && !row->is_watched) {
        return NULL;
    }
    while ((w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(strrchr(w->path, '/') + 1, row->file_name) == 0 &&
            row == sharing_find_own(w->core, w->group, name_of(w), w->path)) {
            break;
        }
    }
    return w;
}

static void watch_free(void *watch)
{
    struct item_watch *w = watch;

    sharecmd_abandon(w->core, w->order);
    treewatch_free(w->tree);
    relocate_cancel(w->search);
    watches_strays_cancel(w);
    timer_free(w->timer);
    timer_free(w->whole_scan);
    rescan_free(w->rescan);
    map_free(w->recent, free);
    map_free(w->told, NULL);
    watches_arrivals_close(w);
    leftout_close(&w->left_out);
    free(w->problem);
    free(w->top);
    free(w->path);
    free(w->group);
    free(w->key);
    free(w);
}

static void end(struct item_watch *w)
{
    w->is_ended = true;
    (void)watches_row_mark(w);
    (void)map_remove_text(w->all->by_key, w->key);
    profiledb_delete(profile_db(w->core->profile), PROFILEDB_WATCHED, w->key,
                     strlen(w->key));
    watch_free(w);
}

/* Set why changes are not published, and warn if `text` is new. A NULL `text`
 * clears the problem. */
static void set_problem(struct item_watch *w, const char *cause,
                        const char *text)
{
    if (text != NULL && !text_equal(text, w->problem)) {
        core_notice(w->core, NOTICE_WARNING, w->group, name_of(w),
                    _("Changes to %s are not published: %s"), name_of(w), text);
    }
    mem_set_string(&w->problem, text);
    w->cause = text != NULL ? cause : NULL;
    (void)watches_row_mark(w);
}

/* Set the problem from w->block, or clear it if the watch is not blocked.
 * `text`, if not NULL, replaces the default message of BLOCK_VANISHED. */
static void show_block(struct item_watch *w, const char *text)
{
    if (w->block == BLOCK_VANISHED) {
        set_problem(w, "vanished",
                    text != NULL
                        ? text
                        : _("it stopped when most of its files had "
                            "vanished; if you meant that, share it again"));
    } else if (w->block == BLOCK_UNDONE) {
        set_problem(w, "undone",
                    _("another computer has undone a mass change from this "
                      "one, and more has changed here; if that is no damage, "
                      "share it again"));
    } else {
        set_problem(w, "error",
                    w->block != BLOCK_NONE
                        ? _("it waits until you share it again")
                        : NULL);
    }
}

/* ---- Publishing ---------------------------------------------------------- */

/* Report a path that keeps changing. For a folder this is left to a share,
 * whose scan knows whether the path is ignored, and which files go with it. */
static void name_busy(struct item_watch *w, const char *path)
{
    if (w->is_directory) {
        w->is_due = true;
        timer_start(w->timer, 0);
    } else if (w->left_out.count == 0) {
        leftout_add(&w->left_out, path, LEFTOUT_BUSY);
        mirrornews_tell_of_watch(w, w->left_out.entries);
        (void)watches_row_mark(w);
    }
}

static void note_change(struct item_watch *w, const char *path)
{
    int64_t now = loop_now_ms(w->core->loop);
    struct burst *b = map_get_text(w->recent, path);

    if (b == NULL) {
        b = mem_dup(&(struct burst){.first_ms = now}, sizeof *b);
        (void)map_put_text(w->recent, path, b);
    }
    b->last_ms = now;
    if (!b->is_long && now - b->first_ms >= BACKLOG_NOTICE_MS) {
        b->is_long = true;
        name_busy(w, path);
    }
    if (!timer_is_running(w->timer)) {
        timer_start(w->timer, SHARE_QUIET_MS + GATHER_MS);
    }
}

static void look_in(struct item_watch *w, int64_t delay_ms)
{
    rescan_add_all(w->rescan);
    w->is_due = true;
    w->resume_ms = loop_now_ms(w->core->loop) + delay_ms;
    timer_start(w->timer, delay_ms);
}

static void retry(struct item_watch *w)
{
    w->retry_ms =
        w->retry_ms < RETRY_MAX_MS / 2 ? w->retry_ms * 2 + 1000 : RETRY_MAX_MS;
    look_in(w, w->retry_ms);
}

/* Set the pause after a new version. It is proportional to the size of the
 * manifest, which every member reads in full. */
static void pause_after(struct item_watch *w, const struct index_row *row)
{
    int64_t now = loop_now_ms(w->core->loop);
    int64_t read_ms = ((int64_t)row->files + row->piece_count) / PAUSE_HASHES;

    w->resume_ms = now + PAUSE_MS + read_ms;
}

static bool is_behind(const struct item_watch *w)
{
    return sharing_find_behind(w->core, w->group, name_of(w), w->path) != NULL;
}

static void on_end(void *arg, int code, const char *text)
{
    struct item_watch *w = arg;
    const struct index_row *row;

    w->order = 0;
    if (code != 0 && is_behind(w)) {
        look_in(w, 0);
        return;
    }
    if (code != P2P_EAGAIN && !mirrorplan_is_transient(code)) {
        w->checked_ms = w->began_ms;
    }
    w->is_partial |= code != 0;
    if (code == P2P_ERANGE) {
        w->block = w->only_checks ? BLOCK_UNDONE : BLOCK_VANISHED;
        watches_record_save(w);
        show_block(w, text);
        look_in(w, 0);
        return;
    }
    if (code != P2P_EVERIFY && code != P2P_EAGAIN && code != P2P_ECANCELED &&
        !w->is_away) {
        w->failure = code;
        w->waits_for_tracker = mirrorplan_is_transient(code);
        set_problem(w, "error", code != 0 ? text : NULL);
    }
    if (code != 0) {
        retry(w);
    } else {
        if (w->only_checks && !w->is_partial) {
            watches_record_forget_undone(w);
        }
        row = watches_row_mark(w);
        if (row != NULL && w->is_empty) {
            w->is_empty = false;
            watches_record_save(w);
        }
        if (row != NULL && memcmp(row->hash, w->version, INDEX_HASH) != 0) {
            memcpy(w->version, row->hash, sizeof w->version);
            pause_after(w, row);
        }
        w->retry_ms = 0;
        timer_start(w->timer, 0);
    }
}

static void on_left_out(void *arg, const struct leftout *l)
{
    struct item_watch *w = arg;

    mirrornews_renew_warnings(w, l);
    watches_arrivals_note(w, l);
    rescan_add_left_out(w->rescan, l);
    for (size_t i = 0; i < l->count; i++) {
        struct leftout_entry x = l->entries[i];
        const struct burst *b = map_get_text(w->recent, x.path);
        bool is_news = !rules_is_private(x.cause) &&
                       x.cause != LEFTOUT_LITTER && x.cause != LEFTOUT_VANISHED;

        if (x.cause == LEFTOUT_ARRIVING) {
            w->is_partial = true;
            is_news = false;
            note_change(w, "/"); /* scan again later; "/" matches no file */
        } else if (x.cause == LEFTOUT_CHANGED) {
            x.cause = LEFTOUT_BUSY;
            w->is_partial = true;
            is_news = b != NULL && b->is_long;
            /* No event may follow, so schedule another scan. The path "" holds
             * back no file. */
            if (b == NULL) {
                note_change(w, "");
            }
        }
        leftout_add(&w->left_out, x.path, x.cause);
        if (is_news) {
            mirrornews_tell_of_watch(w, &x);
        }
    }
}

static void on_withdrawn(void *arg, int code, const char *text)
{
    (void)arg; /* the watch retries for as long as it has a row */
    (void)code;
    (void)text;
}

/* No additions are left. An item cannot be empty, so it is withdrawn until the
 * user adds more files. */
static int on_empty(void *arg)
{
    static const struct publication_ops ops = {.on_done = on_withdrawn};
    struct item_watch *w = arg;
    const struct index_row *row = watches_row_mark(w);
    struct listing l;

    if (row == NULL) {
        return 0;
    }
    /* Store the flag before withdrawing, or a kill in between would end the
     * watch. */
    if (!w->is_empty) {
        w->is_empty = true;
        watches_record_save(w);
        core_notice(w->core, NOTICE_INFO, w->group, name_of(w),
                    _("%s has nothing that the folder lacks, and leaves the "
                      "list until you add more"),
                    name_of(w));
    } else if (transfer_row_listing(w->core, row, &l)) {
        (void)publication_start(w->core, PUBLICATION_WITHDRAW, w->group, &l,
                                &ops, NULL, &(struct err){0});
    }
    return P2P_EAGAIN;
}

/* Choose between a partial and a full scan. The events describe only the
 * changes since the version of the last share, so another version needs a full
 * scan. So does a tree with unwatched directories, where a move into one would
 * look like a deletion. */
static void plan_scan(struct item_watch *w, const struct index_row *row)
{
    size_t cursor = 0, size;
    const void *path;

    while (map_next(w->recent, &cursor, &path, &size) != NULL) {
        rescan_add(w->rescan, path, size);
    }
    if (row->files < RESCAN_FILES || treewatch_has_unwatched(w->tree) ||
        memcmp(w->version, row->hash, INDEX_HASH) != 0) {
        rescan_add_all(w->rescan);
    }
    memcpy(w->version, row->hash, sizeof w->version);
    if (rescan_is_all(w->rescan)) {
        timer_stop(w->whole_scan);
    } else if (!timer_is_running(w->whole_scan)) {
        timer_start(w->whole_scan, WHOLE_SCAN_MS);
    }
}

static void block_until_shared(struct item_watch *w)
{
    if (w != NULL) {
        sharecmd_abandon(w->core, w->order);
        w->order = 0;
        w->block = BLOCK_UNKNOWN;
        watches_record_save(w);
        show_block(w, NULL);
    }
}

/* Start a share (an order) of the watched path. `row` is NULL if the item has
 * no version at present. */
static void publish(struct item_watch *w, const struct index_row *row)
{
    const bool is_undone = watches_record_is_undone(w);
    const struct sharecmd_order order = {
        .group = w->group,
        .path = w->path,
        .name = name_of(w),
        .recent = row != NULL ? w->recent : NULL,
        .urgent = watches_arrivals_get_urgent(w),
        .renamed = w->renamed,
        .on_empty = on_empty,
        .rescan = w->rescan,
        .is_watch = true,
        .keeps_litter = w->keeps_litter,
        .refuses_changes = is_undone,
        .on_left_out = on_left_out,
        .on_end = on_end,
        .arg = w};

    w->is_due = false;
    w->only_checks = is_undone;
    if (watches_record_may_expose(w)) {
        block_until_shared(w);
        return;
    }
    if (row != NULL) {
        plan_scan(w, row);
    }
    w->order = row == NULL || !row->is_paused || row->is_retired
                   ? sharecmd_order(w->core, &order)
                   : 0;
    if (w->order == 0) {
        retry(w);
    } else {
        w->rescan = rescan_new();
        w->began_ms = loop_now_ms(w->core->loop);
        w->is_partial = map_count(w->recent) > 0;
    }
}

/* Move the paths that have become quiet from w->recent to the next scan.
 * Returns when the next one will be quiet, or INT64_MAX if none is left. */
static int64_t settle(struct item_watch *w, int64_t now)
{
    int64_t next = INT64_MAX;
    const struct burst *b;
    size_t cursor = 0, size;
    const void *path;

    while ((b = map_next(w->recent, &cursor, &path, &size)) != NULL) {
        if (b->last_ms + SHARE_QUIET_MS <= now) {
            w->is_due = true;
            rescan_add(w->rescan, path, size);
            free(map_remove(w->recent, path, size));
        } else if (b->last_ms + SHARE_QUIET_MS < next) {
            next = b->last_ms + SHARE_QUIET_MS;
        }
    }
    return next;
}

static bool may_publish(const struct item_watch *w)
{
    return !w->is_away && w->block == BLOCK_NONE && !w->core->is_stopping &&
           !watches_row_is_outside(w) &&
           find(w->all, w->group, name_of(w)) == w;
}

static void on_whole_scan(void *arg)
{
    look_in(arg, 0);
}

static void on_timer(void *arg)
{
    struct item_watch *w = arg;
    int64_t now = loop_now_ms(w->core->loop), next = settle(w, now);
    struct index_row *row;

    if (w->is_due && now < w->resume_ms) {
        timer_start(w->timer, w->resume_ms - now);
        return;
    }
    if (next != INT64_MAX) {
        timer_start(w->timer, next - now + GATHER_MS);
    }
    watches_strays_count(w);
    if (!w->is_due || w->order != 0 || !may_publish(w) ||
        ((!w->is_directory || w->is_empty) && next != INT64_MAX)) {
        return;
    }
    w->is_behind = is_behind(w);
    if (w->is_behind) {
        return;
    }
    row = watches_row_mark(w);
    if (w->is_empty && row != NULL && row->is_withdrawn) {
        local_copies_forget(w->core, row, 0);
        retry(w);
        return;
    }
    if (row == NULL
            ? !w->is_empty || additions_find_copy(w->core, w->group, name_of(w),
                                                  w->path) == NULL
            : row->is_withdrawn && !original_may_be_replaced(w->core, row)) {
        core_notice(
            w->core, NOTICE_INFO, w->group, name_of(w),
            _("Auto-share is off for %s: it is not shared from here any more"),
            name_of(w));
        if (row != NULL) {
            updatenews_end_sharing(w->core, w->group, name_of(w),
                                   _("it is no longer in the group's list"));
        }
        end(w);
    } else if (row != NULL &&
               local_copies_is_lock_wanted(w->core, row->copy,
                                           COPYLOCK_FILES | COPYLOCK_STAGING)) {
        timer_start(w->timer, SHARE_QUIET_MS);
    } else {
        publish(w, row);
    }
}

/* ---- The disk ------------------------------------------------------------ */

static void on_change(void *arg, const char *path)
{
    struct item_watch *w = arg;

    if (w->is_directory || strcmp(path, strrchr(w->path, '/') + 1) == 0) {
        note_change(w, path);
        if (w->retry_ms > 0) { /* the change may have fixed the failure */
            w->retry_ms = 0;
            look_in(w, SHARE_QUIET_MS + GATHER_MS);
        }
    }
}

/* A share resolves a link, so the user has left this one after a move. */
static void show_move(struct item_watch *w)
{
    char *command =
        status_inline(status_command("share", w->path, w->group, NULL));
    char *text = mem_printf(_("it has moved to another disk, and left a link; "
                              "%s goes on from there"),
                            command);

    set_problem(w, "other_disk", text);
    free(text);
    free(command);
}

/* A full scan means that events may have been missed. The item is then shared
 * after a quiet period, since the changes may still be going on. */
static void on_scan(void *arg, struct dirscan *found)
{
    struct item_watch *w = arg;
    uint64_t disk = found->mounts[0].identity;
    bool was_away = w->is_away;

    relocate_cancel(w->search);
    w->search = NULL;
    w->is_away = w->disk != 0 && mounts_compare(w->disk, disk) == MOUNTS_OTHER;
    if (!w->is_away && (w->disk != disk || w->top_id != found->top_id)) {
        w->top_id = found->top_id;
        w->disk = disk;
        watches_record_save(w);
    }
    if (w->is_away && found->is_link) {
        show_move(w);
    } else if (w->is_away) {
        set_problem(w, "other_disk",
                    _("its disk is not mounted, or it is another one; if you "
                      "have moved it there, share it again; after a "
                      "restore, 'revert' to the newest of its 'versions', "
                      "which brings back what the backup lacks"));
    } else if (found->paths == NULL) {
        look_in(w, SHARE_QUIET_MS);
    }
    if (was_away && !w->is_away) {
        show_block(w, NULL);
    }
    treewatch_go_on(w->tree);
}

static void on_looked(void *arg, enum path_verdict state, const char *why)
{
    (void)arg; /* the check itself has marked the row as away */
    (void)state;
    (void)why;
}

static void show_absence(struct item_watch *w)
{
    char *name = spelling_escaped(name_of(w));
    char *text =
        mem_printf(_("cannot read %s; if you have moved it, share its new "
                     "path, with --as %s if you have also renamed it"),
                   w->path, name);
    struct index_row *row = watches_row_mark(w);

    if (row != NULL && !row->is_away && !w->core->is_stopping) {
        path_look(w->core, row, on_looked, NULL);
    }
    set_problem(w, "away", text);
    free(text);
    free(name);
}

/* P2P_EBUSY needs no retry here: on_failure() is called again for as long as
 * the folder is missing. */
static void on_searched(void *arg, int code, const char *path)
{
    struct item_watch *w = arg;

    w->search = NULL;
    if (code == 0) {
        core_notice(w->core, NOTICE_INFO, w->group, name_of(w),
                    _("%s is now called %s here; the group keeps the old name"),
                    name_of(w), strrchr(path, '/') + 1);
        watches_move(w->all, w->group, name_of(w), path);
    } else if (code != P2P_EBUSY) {
        show_absence(w);
    }
}

static void on_failure(void *arg, const struct err *e)
{
    struct item_watch *w = arg;

    w->is_away = true;
    if (e->code != P2P_ENOENT || !w->is_directory || has_additions(w)) {
        set_problem(w, e->code == P2P_ENOENT ? "away" : "error", e->text);
    } else if (w->search == NULL && find(w->all, w->group, name_of(w)) == w) {
        w->search = relocate_start(&(struct relocate_setup){
            w->core, w->group, name_of(w), w->path, w->top_id, on_searched, w});
    }
}

static void set_path(struct item_watch *w, const char *path)
{
    struct core *c = w->core;
    size_t parent = (size_t)(strrchr(path, '/') - path);

    treewatch_free(w->tree);
    free(w->top);
    mem_set_string(&w->path, path);
    w->top = w->is_directory ? mem_strdup(w->path)
                             : mem_strndup(w->path, parent > 0 ? parent : 1);
    w->is_away = true; /* until a scan has found it */
    w->tree = treewatch_new(&(struct treewatch_setup){
        .hub = c->mirrors->hub,
        .loop = c->loop,
        .port = c->port,
        .top = w->top,
        .state_dir = c->state_dir,
        .on_change = on_change,
        .on_directory = watches_arrivals_note_directory,
        .is_flat = !w->is_directory,
        .db = w->is_directory ? profile_db(c->profile) : NULL,
        .group = w->group,
        .on_scan = on_scan,
        .on_failure = on_failure,
        .arg = w});
    treewatch_keep_litter(w->tree, w->keeps_litter);
    treewatch_scan(w->tree, NULL, 0);
}

/* Start a watch from the stored fields in `from`. Takes over from->key, and
 * copies the other strings. */
static struct item_watch *begin(struct watches *all,
                                const struct item_watch *from)
{
    struct core *c = all->core;
    struct item_watch *w = mem_dup(from, sizeof *w);

    w->core = c;
    w->all = all;
    w->group = mem_strdup(from->group);
    w->path = NULL;
    w->recent = map_new();
    w->told = map_new();
    watches_arrivals_open(w);
    w->timer = timer_new(c->loop, on_timer, w);
    w->whole_scan = timer_new(c->loop, on_whole_scan, w);
    w->rescan = rescan_new();
    set_path(w, from->path);
    (void)map_put_text(all->by_key, w->key, w);
    show_block(w, NULL);
    return w;
}

/* ---- All of them --------------------------------------------------------- */

/* Recheck the additions when their folder is removed or gets a new version. A
 * version that includes the additions may change nothing on disk, and so give
 * no event. */
static void on_copy(void *watches, const struct index_row *row, bool is_removed)
{
    struct item_watch *w = is_removed || row->state >= INDEX_COMPLETE
                               ? find_additions(watches, row)
                               : NULL;

    if (w != NULL && (is_removed || w->copy_serial != row->serial)) {
        w->copy_serial = is_removed ? 0 : row->serial;
        look_in(w, GATHER_MS);
    }
}

/* Index observer. After the original has been updated to a version from another
 * computer, its watch publishes whatever still differs. After a withdrawal that
 * it had missed, the watch ends. */
static void on_row(void *watches, const struct index_row *row, bool is_removed)
{
    const struct watches *all = watches;
    struct item_watch *w;
    size_t cursor = 0;

    on_copy(watches, row, is_removed);
    while (original_is_mine(all->core, row) &&
           (w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        if ((w->is_behind || row->state == INDEX_INCOMPLETE ||
             (row->is_withdrawn && !is_removed)) &&
            strcmp(strrchr(w->path, '/') + 1, row->file_name) == 0) {
            w->is_behind = w->is_due = true;
            w->resume_ms = w->retry_ms = w->checked_ms = 0;
            timer_start(w->timer, SHARE_QUIET_MS + GATHER_MS);
        }
    }
}

struct watches *watches_new(struct core *c)
{
    struct watches *all = mem_alloc(sizeof *all);

    *all = (struct watches){c, map_new()};
    index_observe(c->index, on_row, all);
    return all;
}

void watches_free(struct watches *all)
{
    index_unobserve(all->core->index, all);
    map_free(all->by_key, watch_free);
    free(all);
}

static void on_stored(void *arg, const struct profiledb_row *row)
{
    struct watches *all = arg;
    struct profiledb *db = profile_db(all->core->profile);
    struct item_watch w;

    if (!watches_record_read(row, &w)) {
        watches_record_report_damage(all->core, row);
        profiledb_delete(db, PROFILEDB_WATCHED, row->key, row->key_size);
        return;
    }
    (void)begin(all, &w);
    free(w.group);
    free(w.path);
}

void watches_load(struct watches *all)
{
    (void)profiledb_each(profile_db(all->core->profile), PROFILEDB_WATCHED,
                         NULL, 0, on_stored, all);
}

/* After a share by command, start a watch of the item if --watch was given. An
 * existing watch is ended, and restarted if --watch was given or it `goes_on`.
 * A restart clears any block, since the user has accepted what is on disk. */
static void on_shared(const struct sharecmd *s)
{
    struct watches *all = s->core->mirrors->watches;
    const char *name = s->item_name != NULL ? s->item_name : s->name;
    struct item_watch *old = find(all, s->group, name);
    bool goes_on = old != NULL && (s->was_shared || s->takes_over ||
                                   old->shared_ms >= s->asked_ms ||
                                   strcmp(old->path, s->path) != 0);
    const struct index_row *row = index_listed(all->core->index, &s->listing);
    bool is_own = row != NULL &&
                  row == sharing_find_own(all->core, s->group, name, s->path);

    if (is_own && s->on_shared == on_shared) { /* not on_part_shared() */
        watches_record_trust(profile_db(s->core->profile), &s->listing,
                             s->path);
    }
    if (!is_own) {
        if (s->watches) {
            core_warn(all->core, s->request, "not_watched", s->group,
                      _("Auto-share is off for %s: it is a copy of what is "
                        "shared from elsewhere"),
                      name);
        }
        return;
    }
    if (old != NULL) {
        end(old);
    } else if (s->watches) {
        core_notice(all->core, NOTICE_DONE, s->group, name,
                    _("Auto-share is on for %s: your changes go to the group"),
                    name);
    }
    if (s->watches || goes_on) {
        watches_record_save(begin(
            all, &(struct item_watch){.key = key_of(all->core, s->group, name),
                                      .group = s->group,
                                      .path = s->path,
                                      .shared_ms = loop_now_ms(s->core->loop),
                                      .is_directory = row->is_directory,
                                      .keeps_litter = s->keeps_litter}));
    }
}

void watches_share(struct core *c, const struct command *command)
{
    for (size_t i = 0; command->path != NULL && i < c->mirrors->count; i++) {
        if (mirror_accept(c->mirrors->all[i], command)) {
            return;
        }
    }
    serve_unpublished_forget(c, command);
    sharecmd_run(c, command, NULL, on_shared);
}

static void on_part_shared(const struct sharecmd *s)
{
    on_shared(s);
    block_until_shared(
        find(s->core->mirrors->watches, s->group, sharing_name(s)));
}

void watches_share_reverted(struct core *c, const struct command *command,
                            struct map *only, bool may_expose)
{
    const char *name =
        command->as != NULL ? command->as : strrchr(command->path, '/') + 1;
    struct item_watch *w = find(c->mirrors->watches, command->group, name);

    if (may_expose || (w != NULL && w->block == BLOCK_UNKNOWN)) {
        block_until_shared(w);
        sharecmd_run(c, command, only, on_part_shared);
    } else {
        sharecmd_run(c, command, only, on_shared);
    }
}

void watches_move(struct watches *all, const char *group, const char *name,
                  const char *path)
{
    struct item_watch *w = find(all, group, name);

    if (w != NULL) {
        relocate_cancel(w->search);
        w->search = NULL;
        w->disk = 0;
        set_path(w, path);
        watches_record_save(w);
        show_block(w, NULL);
    }
}

void watches_unwatch(struct core *c, const struct command *command)
{
    struct watches *all = c->mirrors->watches;
    struct index_row *row = NULL;
    struct item_watch *w = NULL;
    struct err e = {0};

    if (command->group != NULL && command->name != NULL) {
        w = find(all, command->group, command->name);
        if (w == NULL && transfer_row_choose(all->core, command->group,
                                             command->name, &row, &e) == 0) {
            w = watch_of(all, row);
            w = w != NULL ? w : find_additions(all, row);
            (void)err_set(&e, P2P_ENOENT, _("Auto-share is not on for %s"),
                          command->name);
        }
    }
    if (w != NULL) {
        end(w);
        core_reply(all->core, command->request, 0, NULL);
    } else {
        core_reply(all->core, command->request,
                   e.code != 0 ? e.code : P2P_EUSAGE,
                   e.code != 0 ? e.text : _("name a group and a file"));
    }
}

bool watches_has_additions(const struct watches *all,
                           const struct index_row *copy)
{
    const struct item_watch *w = find_additions(all, copy);

    return w != NULL && w->problem == NULL;
}

bool watches_stall(struct core *c, const struct index_row *row, bool now)
{
    struct item_watch *w = watch_of(c->mirrors->watches, row);

    if (w != NULL && now) {
        sharecmd_abandon(c, w->order);
        on_end(w, P2P_ERANGE, NULL);
    }
    return w != NULL &&
           (w->block == BLOCK_VANISHED || w->block == BLOCK_UNDONE);
}

bool watches_get_backlog(const struct watches *all, const struct index_row *row,
                         struct backlog_state *out)
{
    const struct item_watch *w = watch_of(all, row);

    if (w == NULL) {
        return false;
    }
    out->cause = w->cause;
    out->reason = w->problem;
    for (size_t i = 0; w->cause == NULL && i < w->left_out.count; i++) {
        leftout_add(&out->left_out, w->left_out.entries[i].path,
                    w->left_out.entries[i].cause);
    }
    return true;
}

const char *watches_get_stop(const struct watches *all, const char *group,
                             const char *name, struct backlog_state *out)
{
    const struct item_watch *w;
    size_t cursor = 0;

    while ((w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        if (w->cause != NULL && find(all, group, name_of(w)) == w &&
            mirrorplan_is_named(name_of(w), false, name)) {
            *out =
                (struct backlog_state){.cause = w->cause, .reason = w->problem};
            return w->path;
        }
    }
    return NULL;
}

/* A flush starts one share as soon as all paths are quiet, and another after
 * BACKLOG_FLUSH_MS for the files that were still changing. */
bool watches_flush(struct watches *all, const struct index_row *row,
                   int64_t since_ms)
{
    struct item_watch *w = watch_of(all, row);
    int64_t now = loop_now_ms(all->core->loop);
    int64_t late_ms = since_ms + BACKLOG_FLUSH_MS;

    if (w == NULL || w->block != BLOCK_NONE || row->is_paused ||
        (w->is_away && w->problem != NULL) ||
        w->checked_ms >=
            (w->is_partial || w->order != 0 ? late_ms : since_ms)) {
        if (w != NULL) {
            w->flush_ms = 0;
        }
        return true;
    }
    w->flush_ms = now;
    rescan_add_all(w->rescan);
    if (w->order != 0) {
        return false;
    }
    if (now >= late_ms && !w->is_directory && map_count(w->recent) > 0) {
        name_busy(w, row->file_name);
        return true;
    }
    if (now >= late_ms ? w->began_ms < late_ms
                       : w->began_ms < since_ms && map_count(w->recent) == 0) {
        look_in(w, 0);
    }
    return false;
}

void watches_wake(struct watches *all)
{
    struct item_watch *w;
    size_t cursor = 0;

    while ((w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        (void)watches_row_mark(w);
        if (w->is_due && !w->is_away) {
            w->retry_ms = 0;
            look_in(w, SHARE_QUIET_MS);
        }
    }
}

void watches_group_lost(struct watches *all, const char *group)
{
    struct item_watch *w;
    size_t cursor = 0;

    while ((w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        if (find(all, group, name_of(w)) != w) {
            continue;
        }
        if (tasks_are_leaving(all->core, group)) {
            end(w);
            continue;
        }
        updatenews_end_sharing(all->core, group, name_of(w),
                               _("you are not in its group"));
        sharecmd_abandon(w->core, w->order);
        w->order = 0;
        look_in(w, 0);
        (void)watches_row_mark(w);
    }
}
