/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_diff.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/provenance.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/mirror_work.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/serve_question.h"
#include "engine/sync/mirror/serve_renames.h"
#include "engine/sync/mirror/serve_unpublished.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/path_check/path_mark.h"
#include "engine/sync/share/sharing.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum { PLAN_SLICE = 4096 /* rows or files in one turn of the loop */ };

/* ---- Away ---------------------------------------------------------------- */

/* Counts of the served files below one mount point. */
struct served_count {
    size_t all;
    size_t fetched; /* written by p2ptui, so no evidence of which disk it is */
    /* missing, and either a download or due to be restored by `revert` */
    size_t awaited;
    size_t present;   /* other files that the scan has found */
    size_t unchanged; /* present files whose size and mtime match */
};

/* Whether `row` is a started but unfinished download of one of the user's own
 * files into this directory. If so, `path` (PATH_MAX bytes) gets its relative
 * path. */
static bool is_being_fetched(const struct mirror *s,
                             const struct index_row *row, char *path)
{
    return row->state == INDEX_INCOMPLETE && row->pending == NULL &&
           !row->is_directory && strcmp(row->by, s->user_id) == 0 &&
           mirrorplan_path_in(s->directory, row->directory, row->file_name,
                              path);
}

/* Count the served files below the relative path `top`. While a `serve` command
 * waits, any file of the right size counts as unchanged, however it got
 * there. */
static struct served_count count_served(const struct mirror *s, const char *top,
                                        const struct map *reverts)
{
    const bool is_asked = mirroranswer_is_due(&s->answer);
    struct served_count n = {0};
    const struct index_row *row;
    char path[PATH_MAX];
    size_t cursor = 0;

    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        const bool is_coming = is_being_fetched(s, row, path);
        const bool is_fetched =
            !is_asked && (!row->is_original ||
                          map_get(reverts, row->copy, INDEX_HASH) != NULL);
        const struct dirscan_file *file;

        if (!(is_coming || mirror_work_path(s, row, path)) ||
            (top[0] != '\0' && !mounts_is_below(path, top))) {
            continue;
        }
        file = dirscan_find(s->plan.found, path);
        n.all++;
        if (is_coming || (file != NULL && is_fetched)) {
            n.fetched++;
        } else if (file != NULL) {
            n.present++;
            n.unchanged +=
                file->stamp.size == row->size &&
                (file->stamp.mtime_ns == row->stamp.mtime_ns || is_asked);
        } else if (is_fetched) {
            n.awaited++;
        }
    }
    return n;
}

static void set_away(struct mirror *s, int code, const char *cause,
                     const char *why)
{
    if (s->away.code == 0) {
        core_notice(
            s->core, NOTICE_WARNING, s->group, NULL,
            _("%s is unavailable: %s. Its files stay listed, and are served "
              "again when it is back"),
            s->directory, why);
    }
    (void)err_set(&s->away, code, "%s", why);
    s->away_cause = cause;
    s->is_settled = false;
    core_touch_file(s->core, s->group, NULL);
}

static uint64_t identity_in(const struct dirscan *found, const char *path)
{
    for (size_t i = 0; i < found->mount_count; i++) {
        if (strcmp(found->mounts[i].path, path) == 0) {
            return found->mounts[i].identity;
        }
    }
    return 0;
}

/* Whether the disk `now` may differ from the one that was recorded in `m`. A
 * top directory that is seen for the first time is doubted only if it is
 * empty. */
static bool is_doubtful(const struct place_mount *m, uint64_t now,
                        const struct dirscan *found)
{
    const enum mounts_match match = mounts_compare(m->identity, now);

    if (m->path[0] == '\0' && m->identity == 0) {
        return found->file_count == 0;
    }
    return match == MOUNTS_OTHER ||
           (match == MOUNTS_ASSUMED &&
            (now != m->identity || found->is_remounted || m->is_away));
}

/* Whether the disk `now` is the served one, so that files missing from it count
 * as deleted. They do not while the disk is absent, or is being restored file
 * by file. */
static bool is_served_disk(const struct mirror *s, const struct place_mount *m,
                           uint64_t now, const struct map *reverts)
{
    const struct served_count n = count_served(s, m->path, reverts);

    if (n.fetched + n.unchanged == n.all) {
        return true;
    }
    if (!is_doubtful(m, now, s->plan.found)) {
        return n.present > 0 || n.fetched + n.awaited == 0;
    }
    if (m->identity == PLACE_UNSEEN ||
        mounts_compare(m->identity, now) != MOUNTS_OTHER ||
        mirroranswer_is_due(&s->answer)) {
        return n.unchanged > 0;
    }
    /* Accept another disk only as a clone, which has most of the files from the
     * moment it is mounted. */
    return n.unchanged > n.all / 2 &&
           (!m->is_away || s->plan.found->is_remounted);
}

static bool is_empty_below(const struct dirscan *found, const char *top)
{
    for (size_t i = 0; i < found->file_count; i++) {
        if (*top == '\0' || mounts_is_below(found->files[i].path, top)) {
            return false;
        }
    }
    return true;
}

/* The identity that is stored when an empty disk with the same identity has
 * replaced the served one, as can happen with FAT. It matches no disk, so that
 * one restored file does not make all the others count as deleted. */
enum { IDENTITY_LOST = 2 };

static void check_disk(struct mirror *s, struct place_mount *m,
                       const struct map *reverts)
{
    uint64_t now = identity_in(s->plan.found, m->path);
    const uint64_t before = m->identity;
    bool was_away = m->is_away;

    m->is_away = !is_served_disk(s, m, now, reverts);
    if (!m->is_away) {
        m->identity = now;
    } else if (mounts_compare(before, now) == MOUNTS_ASSUMED &&
               is_empty_below(s->plan.found, m->path)) {
        m->identity = IDENTITY_LOST;
    }
    if (m->identity != before || (m->is_away && !was_away)) {
        place_served_store(profile_db(s->core->profile), s->disks_prefix,
                           m->path, m->identity);
    }
    if (m->is_away && !was_away && m->path[0] != '\0') {
        core_notice(
            s->core, NOTICE_WARNING, s->group, NULL,
            _("%s/%s is unavailable: its disk is not mounted. Its files stay "
              "listed, and are served again when it is back"),
            s->directory, m->path);
    }
}

/* Whether a partial scan has walked `directory`, or a path below it. */
static bool was_met(const struct dirscan *found, const char *directory)
{
    const void *key;
    size_t cursor = 0, length, own = strlen(directory);

    while (map_next(found->paths, &cursor, &key, &length) != NULL) {
        if (length > own && memcmp(key, directory, own) == 0 &&
            ((const char *)key)[own] == '/') {
            return true;
        }
    }
    return own == 0 || dirscan_covers(found, directory);
}

/* Whether all disks that a partial scan has touched are present and have their
 * recorded identity. */
static bool disks_agree(const struct mirror *s, const struct dirscan *found)
{
    const struct place_mount *m;
    size_t cursor = 0;

    while ((m = map_next(s->disks, &cursor, NULL, NULL)) != NULL) {
        if ((m->is_away || identity_in(found, m->path) != m->identity) &&
            was_met(found, m->path)) {
            return false;
        }
    }
    return true;
}

static void check_disks(struct mirror *s)
{
    struct profiledb *db = profile_db(s->core->profile);
    struct map *reverts = provenance_load_reverts(db, s->directory);
    bool are_all_here = true;
    struct place_mount *m;
    size_t cursor = 0;

    while ((m = map_next(s->disks, &cursor, NULL, NULL)) != NULL) {
        check_disk(s, m, reverts);
        are_all_here &= !m->is_away;
    }
    if (are_all_here && map_count(reverts) > 0) {
        provenance_forget_reverts(db, s->directory);
    }
    map_free(reverts, NULL);
    if (place_served_is_away(s->disks, "")) {
        set_away(
            s, P2P_ENOENT, "other_disk",
            _("its disk is not mounted, or is another one (after a restore, "
              "'get' the files that the backup lacks into it, then 'serve' it "
              "again; to serve other files, 'unserve' it first)"));
    } else {
        s->away.code = 0;
    }
}

/* ---- Rows and files ------------------------------------------------------ */

static bool is_as_refused(const struct mirror_refusal *before,
                          const struct dirscan_file *now)
{
    struct storage_stamp stamp = before->stamp;

    /* The ctime counts only for bit rot, where an edit that keeps size and
     * mtime must end the refusal. */
    stamp.ctime_ns = before->cause == LEFTOUT_DECAYED ? stamp.ctime_ns : 0;
    return storage_stamp_compare(&stamp, &now->stamp) != STAMP_CHANGED &&
           (before->is_replaced ||
            dirscan_same_rights(&before->rights, &now->rights));
}

/* The download that the file is, or lies inside; or NULL. */
static const struct index_row *find_download(const struct mirror *s,
                                             const struct dirscan_file *file)
{
    char *path = mem_printf("%s/%s", s->directory, file->path), own[PATH_MAX];
    const struct index_row *row = NULL;

    while (row == NULL && strlen(path) > strlen(s->directory)) {
        char *name = strrchr(path, '/');

        *name++ = '\0';
        do {
            row = index_at(s->core->index, path, name, row);
        } while (row != NULL &&
                 (!sharing_is_foreign(row, s->group) ||
                  (!row->is_directory && row->state == INDEX_COMPLETE &&
                   row->size != file->stamp.size) ||
                  mirror_work_path(s, row, own)));
    }
    free(path);
    return row;
}

/* Queue a step to publish `file`, unless it is a download, or was refused and
 * has not changed since. */
static void share(struct mirror *s, const struct dirscan_file *file,
                  const struct index_row *row)
{
    const struct mirror_refusal *before = map_get_text(s->refused, file->path);
    const bool is_refused = before != NULL && is_as_refused(before, file);
    const struct index_row *download = find_download(s, file);
    /* A download from this group is never served again: it would go back and
     * forth between members who follow each other. */
    const bool is_returned =
        download != NULL && strcmp(download->group, s->group) == 0;
    const enum leftout_cause cause = rules_judge(&(struct rules_facts){
        .is_unpublished = (row == NULL || row->is_withdrawn) &&
                          serve_unpublished_has(s, file->path),
        .is_published = row != NULL && !is_returned,
        .is_download = download != NULL});

    if (cause == LEFTOUT_NONE && !is_refused) {
        free(map_remove_text(s->refused, file->path));
        mirror_work_add(s, file->path, file, row);
        s->is_count_stale |= s->plan.found->paths != NULL &&
                             map_get_text(s->held, file->path) == NULL;
        return;
    }
    mirror_work_release(s, file->path);
    if (s->plan.found->paths == NULL) {
        mirroranswer_refuse(&s->answer, file,
                            cause != LEFTOUT_NONE ? cause : before->cause);
    }
}

static bool is_unchanged(const struct mirror *s, const struct index_row *row,
                         const struct dirscan_file *file)
{
    const struct group *g = group_find(s->core, s->group);
    struct storage_stamp hashed = itemrow_stamp(row);

    /* A damaged row may have a matching stamp, because the check that found
     * other content has stamped the file again. */
    return row->state != INDEX_DAMAGED && row->is_original &&
           (g == NULL || strcmp(row->group_id, group_roster(g)->group) == 0) &&
           storage_stamp_compare(&hashed, &file->stamp) != STAMP_CHANGED;
}

/* Handle a row whose file the scan did not find. If a full scan stopped at its
 * file limit, the path gets a scan of its own. Otherwise the item is withdrawn,
 * unless the scan may have missed the file. */
static void compare_unseen(struct mirror *s, struct index_row *row,
                           const char *path)
{
    const struct dirscan *found = s->plan.found;

    if (found->paths == NULL && found->file_count == DIRSCAN_FILES_MAX &&
        mirroranswer_count_unseen(&s->answer, row->size)) {
        treewatch_scan(s->watch, path, 0);
    } else if (!dirscan_may_hold(found, path)) {
        serve_renames_note(s, row, path);
        mirror_work_add(s, path, NULL, row);
    }
}

static void compare_row(struct mirror *s, struct index_row *row)
{
    struct dirscan *found = s->plan.found;
    const struct dirscan_file *file;
    char path[PATH_MAX];

    if (!mirror_work_path(s, row, path)) {
        return;
    }
    local_copies_set_served(row, true);
    serve_unpublished_note_row(s, path, row);
    file = found != NULL ? dirscan_find(found, path) : NULL;
    if (found == NULL || place_served_is_away(s->disks, path)) {
        /* A file that was fetched to this place is still offered. */
        if (file == NULL || row->is_original) {
            (void)path_mark_away(s->core, row, PLACE_UNMOUNTED, NULL);
        }
        return;
    }
    if (file == NULL) {
        compare_unseen(s, row, path);
        return;
    }
    (void)bitfield_set(s->plan.known, (uint32_t)(file - found->files));
    if (is_unchanged(s, row, file)) {
        mirror_work_drop(s, path);
        if (file->needs_journal) { /* its journal has unpublished changes */
            mirror_work_hold(s, path, file, row);
        } else {
            mirror_work_release(s, path);
        }
        path_mark_back(s->core, row);
    } else {
        serve_renames_note(s, row, path);
        share(s, file, row);
    }
}

/* Compare a partial scan that names only files. Their rows can be looked up by
 * path, which avoids a pass over all rows. */
static void compare_paths(struct mirror *s)
{
    const void *key;
    size_t cursor = 0, length;

    while (map_next(s->plan.found->paths, &cursor, &key, &length) != NULL) {
        char *path =
            mem_printf("%s/%.*s", s->directory, (int)length, (const char *)key);
        char *name = strrchr(path, '/');
        struct index_row *row = NULL;

        mirror_work_drop(s, path + strlen(s->directory) + 1);
        *name++ = '\0';
        while ((row = index_at(s->core->index, path, name, row)) != NULL) {
            compare_row(s, row);
        }
        free(path);
    }
}

/* Compare up to PLAN_SLICE rows. Returns true once all rows are done. */
static bool compare_rows(struct mirror *s)
{
    struct mirror_plan *p = &s->plan;

    for (int i = 0; i < PLAN_SLICE && !p->has_seen_rows; i++) {
        struct index_row *row =
            index_next(s->core->index, s->group, &p->row_cursor);

        p->has_seen_rows = row == NULL;
        if (row != NULL) {
            compare_row(s, row);
        }
    }
    return p->has_seen_rows;
}

static bool compare_files(struct mirror *s)
{
    struct mirror_plan *p = &s->plan;

    for (int i = 0; i < PLAN_SLICE && p->file_cursor < p->found->file_count;
         i++, p->file_cursor++) {
        const struct dirscan_file *file = &p->found->files[p->file_cursor];

        if (!bitfield_test(p->known, (uint32_t)p->file_cursor) &&
            !place_served_is_away(s->disks, file->path)) {
            share(s, file, NULL);
        }
    }
    return p->file_cursor == p->found->file_count;
}

/* ---- Scans --------------------------------------------------------------- */

/* Remove the holds of files that are gone or unavailable. Only the withdrawal
 * of an existing item stays held, while its path is in use. */
static void release_gone(struct mirror *s)
{
    const struct dirscan *found = s->plan.found;
    const struct mirror_hold *h;
    size_t cursor = 0;

    while ((h = map_next(s->held, &cursor, NULL, NULL)) != NULL) {
        if (found == NULL || place_served_is_away(s->disks, h->path) ||
            (dirscan_covers(found, h->path) &&
             dirscan_find(found, h->path) == NULL &&
             (h->is_new || !treewatch_is_in_use(s->watch, h->path, 1)))) {
            mirror_work_release(s, h->path);
        }
    }
}

void serve_diff_on_timer(void *mirror)
{
    struct mirror *s = mirror;

    if (!compare_rows(s) || !compare_files(s)) {
        timer_start(s->plan.timer, 1);
        return;
    }
    serve_renames_report(s);
    release_gone(s);
    if (s->plan.found->paths == NULL) {
        s->planned_ms = loop_now_ms(s->core->loop);
        serve_unpublished_end(s, s->plan.found);
    }
    serve_question_ask(s);
    bitfield_free(s->plan.known);
    s->plan = (struct mirror_plan){.timer = s->plan.timer};
    treewatch_go_on(s->watch);
    mirror_work_run(s);
}

/* A full scan finds every difference again, so the queued steps and the
 * recorded errors are dropped. */
static void begin_whole(struct mirror *s, struct dirscan *found)
{
    if (s->problem.code != 0 || s->away.code != 0) {
        core_touch_file(s->core, s->group, NULL);
    }
    mirror_work_drop_all(s);
    timer_stop(s->retry);
    s->problem.code = s->full.code = 0;
    s->is_count_stale = false;
    check_disks(s);
    mirroranswer_count(&s->answer, found);
}

static void tell_unwatched(struct mirror *s, const struct dirscan *found)
{
    if (found->is_unwatched && !s->told_unwatched) {
        s->told_unwatched = true;
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("Some changes in %s are seen only once a minute: this "
                      "system cannot watch more directories "
                      "(fs.inotify.max_user_watches)"),
                    s->directory);
    }
}

void serve_diff_on_scan(void *mirror, struct dirscan *found)
{
    struct mirror *s = mirror;
    bool is_whole = found->paths == NULL;

    for (size_t i = 0; i < found->mount_count; i++) {
        (void)place_served_get(s->disks, found->mounts[i].path);
    }
    if (!serve_unpublished_begin(s, found) ||
        (!is_whole && !disks_agree(s, found))) {
        treewatch_scan(s->watch, NULL, 0);
        treewatch_go_on(s->watch);
        return;
    }
    if (found->has_new_findings) {
        core_touch_status(s->core);
    }
    s->plan.found = found;
    s->plan.known = bitfield_new((uint32_t)found->file_count);
    dirscan_forget_gone(found, s->refused, free);
    tell_unwatched(s, found);
    s->told = mirrornews_tell_failed(s->core, s->group, found, s->told);
    if (is_whole) {
        begin_whole(s, found);
    } else if (!found->has_directories) {
        compare_paths(s);
        s->plan.has_seen_rows = true;
    }
    serve_diff_on_timer(s);
}

void serve_diff_on_failure(void *mirror, const struct err *e)
{
    struct mirror *s = mirror;
    struct index_row *row;
    size_t cursor = 0;

    mirror_work_drop_all(s);
    release_gone(s);
    while (s->away.code == 0 &&
           (row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        compare_row(s, row);
    }
    set_away(s, e->code, e->code == P2P_ENOENT ? "away" : "error",
             e->code == P2P_ENOENT
                 ? _("the directory is missing, or its disk is not mounted")
                 : e->text);
    mirror_work_run(s);
}
