/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirror_work.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/serve_renames.h"
#include "engine/sync/mirror/serve_unpublished.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "msgq/command.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct mirror_step {
    TAILQ_ENTRY(mirror_step) link; /* in the mirror's queue */
    struct mirror *mirror;         /* NULL: canceled by mirror_work_end() */
    struct dirscan_file file;      /* for a withdrawal only `path` is set */
    uint8_t hash[INDEX_HASH];      /* the file's current item, if `has_old` */
    bool has_file, has_old, is_running, is_hashed;
    bool is_decayed;
    bool is_in_doubt; /* serve_unpublished_is_in_doubt() when it started */
    bool has_changed; /* the file changed again while the step ran */
    char *name;       /* its entry in the mirror's `names`, or NULL */
    uint64_t order;   /* from sharecmd_order(), or 0 */
    int64_t planned_ms;
    struct publication *withdrawal;
    struct manifest *restored; /* set by start_restoring(), else NULL */
    bool is_unlisted; /* the tracker refused `restored` as already withdrawn */
};

bool mirror_work_path(const struct mirror *s, const struct index_row *row,
                      char *path)
{
    return row->state != INDEX_INCOMPLETE &&
           (row->is_original || strcmp(row->by, s->user_id) == 0) &&
           !row->is_directory && strcmp(row->group, s->group) == 0 &&
           !transfer_is_going(row->transfer) &&
           mirrorplan_path_in(s->directory, row->directory, row->file_name,
                              path) &&
           (mirrorplan_is_named(path, false, row->name) ||
            mirrorplan_is_named(path, true, row->name));
}

/* ---- The list ------------------------------------------------------------ */

static void step_free(struct mirror_step *w)
{
    free(w->file.path);
    free(w->name);
    manifest_free(w->restored);
    free(w);
}

/* Remove the step from the mirror's maps, and from the queue or the count of
 * running steps. */
static void step_detach(struct mirror_step *w)
{
    struct mirror *s = w->mirror;

    (void)map_remove_text(s->steps, w->file.path);
    if (w->name != NULL) {
        (void)map_remove_text(s->names, w->name);
    }
    if (w->is_running) {
        s->running--;
        s->in_doubt -= w->is_in_doubt;
    } else {
        TAILQ_REMOVE(&s->queue, w, link);
    }
}

void mirror_work_drop(struct mirror *s, const char *path)
{
    struct mirror_step *w = map_get_text(s->steps, path);

    if (w != NULL && w->is_running) {
        w->has_changed = true;
    } else if (w != NULL) {
        step_detach(w);
        step_free(w);
    }
}

void mirror_work_drop_all(struct mirror *s)
{
    while (!TAILQ_EMPTY(&s->queue)) {
        mirror_work_drop(s, TAILQ_FIRST(&s->queue)->file.path);
    }
}

/* ---- Files in use -------------------------------------------------------- */

static void touch_row(const struct mirror *s, const struct index_row *row)
{
    char hex[2 * INDEX_HASH + 1];

    if (row != NULL) {
        hex_encode(row->hash, INDEX_HASH, hex);
        core_touch_file(s->core, s->group, hex);
    }
}

void mirror_work_hold(struct mirror *s, const char *path,
                      const struct dirscan_file *file,
                      const struct index_row *row)
{
    struct mirror_hold *h = map_get_text(s->held, path);

    if (h == NULL) {
        h = mem_calloc(1, sizeof *h + strlen(path) + 1);
        h->since_ms = loop_now_ms(s->core->loop);
        memcpy(h->path, path, strlen(path));
        (void)map_put_text(s->held, path, h);
        touch_row(s, row);
    }
    h->size = file != NULL ? file->stamp.size : 1;
    h->needs_journal = file != NULL && file->needs_journal;
    h->is_new = row == NULL;
    if (!timer_is_running(s->release)) {
        timer_start(s->release, MIRROR_RELEASE_MS);
    }
}

void mirror_work_release(struct mirror *s, const char *path)
{
    struct mirror_hold *h = map_remove_text(s->held, path);
    char *name = h != NULL ? catalog_paths_name(path, false) : NULL;
    const struct index_row *row = NULL;

    while (h != NULL &&
           (row = index_named(s->core->index, name, row)) != NULL) {
        touch_row(s, row);
    }
    free(name);
    free(h);
}

static bool stays_held(const struct mirror *s, const struct mirror_hold *h)
{
    return h->needs_journal || treewatch_is_in_use(s->watch, h->path, h->size);
}

/* Held files are polled, because no event says that a file has become quiet,
 * and closing a file gives no event for its sidecars (sidecar.h). */
void mirror_work_on_release(void *mirror)
{
    struct mirror *s = mirror;
    struct mirror_hold *h;
    size_t cursor = 0;
    unsigned told = 0;

    while ((h = map_next(s->held, &cursor, NULL, NULL)) != NULL) {
        if (!stays_held(s, h)) {
            treewatch_scan(s->watch, h->path, 0);
        } else if (!h->is_told && h->since_ms + BACKLOG_NOTICE_MS <=
                                      loop_now_ms(s->core->loop)) {
            h->is_told = true;
            if (told++ < MIRROR_NOTICES) {
                core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                            _("%s is postponed: %s"), h->path,
                            leftout_reason(LEFTOUT_BUSY));
            }
        }
    }
    if (map_count(s->held) > 0) {
        timer_start(s->release, MIRROR_RELEASE_MS);
    }
    if (mirroranswer_is_due(&s->answer)) {
        mirror_work_run(s);
    }
}

/* A busy directory may never become idle. So after BACKLOG_FLUSH_MS only the
 * steps that were planned by then, or by the last full scan, are waited for. */
bool mirror_work_is_flushed(const struct mirror *s, int64_t since_ms)
{
    int64_t late_ms = since_ms + BACKLOG_FLUSH_MS;
    const struct mirror_step *w;
    const struct mirror_hold *h;
    size_t cursor = 0;

    if (treewatch_scanned_ms(s->watch) < since_ms || s->plan.found != NULL) {
        return false;
    }
    if (loop_now_ms(s->core->loop) < late_ms) {
        return map_count(s->steps) + map_count(s->held) == 0 &&
               !treewatch_is_busy(s->watch);
    }
    late_ms = late_ms > s->planned_ms ? late_ms : s->planned_ms;
    while ((w = map_next(s->steps, &cursor, NULL, NULL)) != NULL) {
        if (w->planned_ms <= late_ms) {
            return false;
        }
    }
    cursor = 0;
    do {
        h = map_next(s->held, &cursor, NULL, NULL);
    } while (h != NULL && stays_held(s, h));
    return h == NULL;
}

/* ---- Steps --------------------------------------------------------------- */

void mirror_work_add(struct mirror *s, const char *path,
                     const struct dirscan_file *file,
                     const struct index_row *row)
{
    struct mirror_step *w = map_get_text(s->steps, path);
    int64_t planned_ms = w != NULL ? w->planned_ms : loop_now_ms(s->core->loop);

    mirror_work_drop(s, path);
    if ((file != NULL && file->needs_journal) ||
        treewatch_is_in_use(s->watch, path,
                            file != NULL ? file->stamp.size : 1)) {
        mirror_work_hold(s, path, file, row);
        return;
    }
    mirror_work_release(s, path);
    if (map_get_text(s->steps, path) != NULL) {
        return;
    }
    mirrorloss_note(&s->loss, path, file, row);
    w = mem_calloc(1, sizeof *w);
    w->mirror = s;
    w->planned_ms = planned_ms;
    w->has_file = file != NULL;
    w->has_old = row != NULL;
    if (file != NULL) {
        w->file = *file;
    }
    if (row != NULL) {
        memcpy(w->hash, row->hash, sizeof w->hash);
    }
    w->file.path = mem_strdup(path);
    (void)map_put_text(s->steps, path, w);
    TAILQ_INSERT_TAIL(&s->queue, w, link);
}

bool mirror_work_is_running(const struct mirror *s, const char *path)
{
    const struct mirror_step *w = map_get_text(s->steps, path);

    return w != NULL && w->is_running;
}

bool mirror_work_is_withdrawing(const struct mirror *s, const char *path)
{
    const struct mirror_step *w = map_get_text(s->steps, path);

    return w != NULL && w->is_running && !w->has_file;
}

/* A share that is running may outlive the mirror. Its callback then finds
 * w->mirror NULL and only frees the step. */
void mirror_work_end(struct mirror *s)
{
    struct mirror_step *w;
    size_t cursor = 0;

    mirror_work_drop_all(s);
    while ((w = map_next(s->steps, &cursor, NULL, NULL)) != NULL) {
        step_detach(w);
        w->mirror = NULL;
        if (w->order != 0) {
            (void)sharecmd_cancel(s->core, w->order); /* frees it, or later */
        } else {
            publication_cancel(w->withdrawal);
            step_free(w);
        }
    }
}

/* The row of the item that the step replaces or withdraws. NULL if there is
 * none, or if it was removed or moved since the step was planned. */
static struct index_row *old_row(const struct mirror_step *w)
{
    struct index_row *row =
        w->has_old ? index_get(w->mirror->core->index, w->hash) : NULL;
    char path[PATH_MAX];

    return row != NULL && mirror_work_path(w->mirror, row, path) &&
                   strcmp(path, w->file.path) == 0
               ? row
               : NULL;
}

/* ---- Outcomes ------------------------------------------------------------ */

/* Record that the file cannot be shared until it changes, and report the reason
 * `text`. */
static void refuse(struct mirror *s, const struct mirror_step *w, int code,
                   const char *text)
{
    const char *path = w->file.path;
    const struct mirror_refusal why = {.stamp = w->file.stamp,
                                       .rights = w->file.rights,
                                       .cause = w->is_decayed  ? LEFTOUT_DECAYED
                                                : w->is_hashed ? LEFTOUT_REFUSED
                                                : code == P2P_EACCES
                                                    ? LEFTOUT_PERMISSION
                                                    : LEFTOUT_UNREADABLE};

    mirroranswer_refuse(&s->answer, &w->file, why.cause);
    free(map_put_text(s->refused, path, mem_dup(&why, sizeof why)));
    log_info("mirror", "%s/%s is not shared: %s", s->directory, path, text);
    if (s->notices < MIRROR_NOTICES) {
        s->notices++;
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("%s is not shared: %s"), path, text);
    }
}

/* The number of files that a limit on items keeps out. They are retried
 * later. */
static unsigned count_surplus_files(const struct mirror *s)
{
    return s->answer.left_out.totals[LEFTOUT_TOO_MANY];
}

/* A retry is scheduled only for the errors below. A lost connection needs no
 * timer, since the next session wakes the mirror. */
void mirror_work_note_problem(struct mirror *s, int code, const char *text)
{
    if (s->problem.code == 0) {
        core_touch_file(s->core, s->group, NULL);
    }
    (void)err_set(&s->problem, code, "%s",
                  text != NULL ? text : _(err_text(code)));
    if (code == P2P_EBUSY || code == P2P_ETIMEDOUT) {
        treewatch_scan(s->watch, NULL, MIRROR_RETRY_MS);
    } else if (code == P2P_ENOMAJORITY || err_is_no_room(code)) {
        timer_start(s->retry, MIRROR_PROBLEM_MS);
    }
}

static void step_end(struct mirror_step *w)
{
    struct mirror *s = w->mirror;

    if (s != NULL) {
        step_detach(w);
        if (w->has_changed) {
            mirror_work_hold(s, w->file.path, &w->file, old_row(w));
            treewatch_scan(s->watch, w->file.path, TREEWATCH_GATHER_MS);
        }
    }
    step_free(w);
    if (s != NULL) {
        mirror_work_run(s);
    }
}

static void note_shared(struct mirror *s, struct mirror_step *w, int code,
                        const char *text)
{
    if (code == 0) {
        if (w->has_old) {
            serve_renames_forget(s, w->hash);
        }
        if (s->is_settled) {
            mirrornews_add(&s->shared, w->file.path);
        }
    } else if (code == P2P_EVERIFY || code == P2P_ENOENT ||
               code == P2P_EAGAIN) {
        /* It changed, vanished, is in use or may have been withdrawn. */
        s->is_count_stale = true;
        mirror_work_hold(s, w->file.path, &w->file, old_row(w));
    } else if (code == P2P_EFULL) {
        (void)err_set(&s->full, code, "%s", text);
        mirroranswer_refuse(&s->answer, &w->file, LEFTOUT_TOO_MANY);
    } else if (mirrorplan_is_transient(code) || err_is_no_room(code)) {
        mirror_work_note_problem(s, code, text);
        mirror_work_drop_all(s); /* the others would be hashed in vain */
    } else {
        refuse(s, w, code, text);
    }
}

static bool start_withdrawal(struct mirror *s, struct mirror_step *w,
                             const struct index_row *old);

static const struct manifest *manifest_of(void *arg)
{
    const struct mirror_step *w = arg;

    return w->restored;
}

static void forget_item(struct mirror *s, struct index_row *row)
{
    serve_unpublished_set_withdrawing(s, row, false);
    serve_renames_forget(s, row->hash);
    local_copies_forget(s->core, row, 0);
    s->is_count_stale = true;
}

/* Whether the tracker's refusal to restore the item shows that somebody else
 * has withdrawn it. */
static bool was_unpublished(struct mirror *s, const struct mirror_step *w,
                            const struct index_row *row)
{
    return w->is_unlisted && row != NULL &&
           publication_check(s->core, s->group, NULL) == 0 &&
           serve_unpublished_is_in_doubt(s, row);
}

static void on_restored(void *arg, int code, const char *text)
{
    struct mirror_step *w = arg;
    struct mirror *s = w->mirror;
    struct index_row *row = old_row(w);

    w->is_unlisted = code == P2P_EVERIFY;
    if (mirrorplan_is_transient(code)) {
        mirror_work_note_problem(s, code, text);
    } else if (was_unpublished(s, w, row)) {
        serve_unpublished_add(s, w->file.path, row);
        mirror_work_drop_all(s); /* one of the new files may be that one */
        forget_item(s, row);
    } else if (!w->has_file && start_withdrawal(s, w, row)) {
        return;
    }
    step_end(w);
}

/* Upload a version that the tracker lacks, so that it can be withdrawn. If the
 * version was shared while the tracker was offline, the tracker may still list
 * the previous one, and seeders would bring it the later one. Returns false if
 * this was tried before or cannot start. */
static bool start_restoring(struct mirror *s, struct mirror_step *w,
                            const struct index_row *row)
{
    static const struct publication_ops ops = {.manifest = manifest_of,
                                               .on_done = on_restored};
    struct listing l;

    if (w->restored != NULL || !transfer_row_listing(s->core, row, &l)) {
        return false;
    }
    w->restored = transfer_read_manifest(s->core, row);
    w->withdrawal = publication_start(s->core, PUBLICATION_RESTORE, s->group,
                                      &l, &ops, w, NULL);
    return w->withdrawal != NULL;
}

static void on_shared(void *arg, int code, const char *text)
{
    struct mirror_step *w = arg;
    struct mirror *s = w->mirror;
    const struct index_row *row = NULL;

    w->order = 0;
    if (s != NULL) {
        note_shared(s, w, code, text);
        row = old_row(w);
    }
    /* The file has changed, and the item's own file may have moved away. */
    if (code == P2P_EAGAIN && w->is_in_doubt && row != NULL &&
        route_is_open(s->core, s->group) && start_restoring(s, w, row)) {
        return;
    }
    step_end(w);
}

static void on_withdrawn(void *arg, int code, const char *text)
{
    struct mirror_step *w = arg;
    struct mirror *s = w->mirror;
    struct index_row *row = old_row(w);

    if (code == P2P_ENOENT && row != NULL && start_restoring(s, w, row)) {
        return;
    }
    /* On P2P_EACCES the item is another member's, and is only forgotten
     * locally. */
    if (code != 0 && code != P2P_ENOENT && code != P2P_EACCES) {
        mirror_work_note_problem(s, code, text);
    } else if (row != NULL) {
        forget_item(s, row);
        if (code == 0 || w->is_unlisted) {
            mirrornews_add(&s->withdrawn, w->file.path);
        } else if (s->notices < MIRROR_NOTICES) {
            s->notices++;
            core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                        _("%s is gone from here, but may stay listed in %s"),
                        w->file.path, s->group);
        }
    }
    step_end(w);
}

/* ---- Beginning ----------------------------------------------------------- */

/* The file may have been opened for writing, or unpublished, since the plan was
 * made. */
static bool is_wanted(void *arg)
{
    struct mirror_step *w = arg;

    w->is_hashed = true;
    return w->mirror != NULL &&
           !serve_unpublished_has(w->mirror, w->file.path) &&
           !treewatch_is_in_use(w->mirror->watch, w->file.path, 1);
}

static void on_left_out(void *arg, const struct leftout *l)
{
    struct mirror_step *w = arg;

    w->is_decayed = l->totals[LEFTOUT_DECAYED] > 0;
}

/* Reserve the name under which the group will list a new file. Two paths can
 * map to one name ("a/b" and "a--b"); returns false if the other path has
 * it. */
static bool take_name(struct mirror *s, struct mirror_step *w)
{
    char *name = catalog_paths_name(w->file.path, false);
    const struct index_row *row = NULL;
    bool is_free = map_get_text(s->names, name) == NULL;
    char path[PATH_MAX];

    while (is_free && (row = index_named(s->core->index, name, row)) != NULL) {
        is_free =
            !mirror_work_path(s, row, path) || strcmp(path, w->file.path) == 0;
    }
    if (is_free) {
        w->name = name;
        (void)map_put_text(s->names, name, w);
    } else {
        free(name);
    }
    return is_free;
}

/* An existing item keeps its name, even if it has the fallback name of a
 * collision and the other file is gone. Returns false if the group is not
 * ready. */
static bool start_sharing(struct mirror *s, struct mirror_step *w,
                          const struct index_row *old)
{
    char *path = mem_printf("%s/%s", s->directory, w->file.path);
    char *name = manifest_served_name(
        w->file.path, old != NULL
                          ? !mirrorplan_is_named(w->file.path, false, old->name)
                          : !take_name(s, w));
    struct sharecmd_order order = {
        .group = s->group,
        .path = path,
        .top = s->directory,
        .name = name,
        .replaces = old != NULL ? w->hash : NULL,
        .is_substitute = old != NULL && serve_renames_has(s, w->hash),
        .on_left_out = on_left_out,
        .is_wanted = is_wanted,
        .on_end = on_shared,
        .arg = w,
    };

    w->order = sharecmd_order(s->core, &order);
    free(name);
    free(path);
    return w->order != 0;
}

/* The current row of the file at the absolute `path` that is served to `group`,
 * or NULL. */
static struct index_row *row_at(const struct core *c, const char *group,
                                const char *path)
{
    const char *slash = strrchr(path, '/');
    char *directory = mem_strndup(path, (size_t)(slash - path));
    struct index_row *row = NULL;

    do {
        row = index_at(c->index, directory, slash + 1, row);
    } while (row != NULL && !(row->is_served && !row->is_retired &&
                              !transfer_is_going(row->transfer) &&
                              strcmp(row->group, group) == 0));
    free(directory);
    return row;
}

static void on_accepted(void *arg, int code, const char *text)
{
    struct task *r = arg;
    struct transfer *t =
        code == 0 ? transfer_of(r->core, row_at(r->core, r->command->group,
                                                r->command->path))
                  : NULL;

    if (t != NULL) {
        transfer_reply_row(t, r->command->request);
    } else {
        core_reply(r->core, r->command->request, code, code != 0 ? text : NULL);
    }
    task_free(r);
}

void mirror_work_share(struct mirror *s, const char *path,
                       const struct command *command)
{
    const struct index_row *old = row_at(s->core, s->group, command->path);
    struct task *r;
    char *name;

    r = task_new(s->core, command, &task_stateless);
    task_commit(r, _("the command may still be carried out"));
    mem_set_string(&r->command->group, s->group);
    name = manifest_served_name(
        path, old != NULL && !mirrorplan_is_named(path, false, old->name));
    if (sharecmd_order(s->core, &(struct sharecmd_order){
                                    .group = s->group,
                                    .path = command->path,
                                    .top = s->directory,
                                    .name = name,
                                    .replaces = old != NULL ? old->hash : NULL,
                                    .accepts_decay = command_has(
                                        command, COMMAND_OPTION_REPLACE),
                                    .on_end = on_accepted,
                                    .arg = r}) == 0) {
        on_accepted(r, P2P_EACCES, _("you are not in its group"));
    }
    free(name);
}

bool mirror_work_accept(struct mirror *s, const char *path,
                        const struct command *command)
{
    const struct mirror_refusal *refusal = map_get_text(s->refused, path);
    const struct index_row *old = row_at(s->core, s->group, command->path);

    if (old != NULL ? old->state != INDEX_DAMAGED
                    : refusal == NULL || refusal->cause != LEFTOUT_DECAYED) {
        return false;
    }
    mirror_work_share(s, path, command);
    return true;
}

static bool start_withdrawal(struct mirror *s, struct mirror_step *w,
                             const struct index_row *old)
{
    static const struct publication_ops ops = {.on_done = on_withdrawn};
    struct listing l;

    w->withdrawal = NULL;
    if (old != NULL) {
        if (!w->is_in_doubt) {
            serve_unpublished_set_withdrawing(s, old, true);
        }
        indexrow_listing(old, &l);
        w->withdrawal = publication_start(s->core, PUBLICATION_WITHDRAW,
                                          s->group, &l, &ops, w, NULL);
    }
    return w->withdrawal != NULL;
}

/* Start a step. Returns false if nothing was started; the caller frees the
 * step. */
static bool start(struct mirror *s, struct mirror_step *w)
{
    const struct index_row *old = old_row(w);

    if (publication_check(s->core, s->group, &s->problem) < 0) {
        return false;
    }
    if (treewatch_is_in_use(s->watch, w->file.path, 1)) { /* newly in use */
        mirror_work_hold(s, w->file.path, w->has_file ? &w->file : NULL, old);
        return false;
    }
    w->is_in_doubt = old != NULL && serve_unpublished_is_in_doubt(s, old);
    s->in_doubt += w->is_in_doubt;
    if (!w->has_file) {
        return start_withdrawal(s, w, old);
    }
    if (old == NULL &&
        (s->full.code != 0 ||
         index_check_room(s->core->index, map_count(s->names) + 1, &s->full) <
             0)) {
        mirroranswer_refuse(&s->answer, &w->file, LEFTOUT_TOO_MANY);
        return false;
    }
    return start_sharing(s, w, old);
}

/* ---- Settling ------------------------------------------------------------ */

static void tell_full(struct mirror *s)
{
    unsigned surplus = count_surplus_files(s);

    if (surplus > 0 && s->full.code == 0) { /* the scan hit its limit */
        (void)index_check_room(s->core->index, DIRSCAN_FILES_MAX + 1, &s->full);
    }
    if (surplus > 0 && (!s->told_full || mirroranswer_is_due(&s->answer))) {
        core_warn(s->core, 0, "not_served", s->group,
                  ngettext("%u file of %s is not served: %s",
                           "%u files of %s are not served: %s", surplus),
                  surplus, s->directory, s->full.text);
    }
    s->told_full = surplus > 0;
    if (surplus > 0 && !timer_is_running(s->retry)) {
        timer_start(s->retry, MIRROR_FULL_MS);
    }
}

/* Called when no step or scan is left: report the results, or the error. */
static void settle(struct mirror *s)
{
    unsigned served = mirroranswer_count_served(&s->answer);

    mirrornews_tell(s->core, s->group, &s->shared, &s->withdrawn);
    mirrorloss_judge(&s->loss);
    if (s->away.code != 0 || s->problem.code != 0) {
        const struct err *e = s->away.code != 0 ? &s->away : &s->problem;

        mirroranswer_send(&s->answer, e->code, e->text);
        return;
    }
    if (s->is_count_stale && (count_surplus_files(s) > 0 || !s->is_settled ||
                              mirroranswer_is_due(&s->answer))) {
        treewatch_scan(s->watch, NULL, 0);
        return;
    }
    tell_full(s);
    if (!s->is_settled) {
        s->is_settled = true;
        core_notice(s->core, NOTICE_DONE, s->group, NULL,
                    ngettext("%u file of %s is served to %s",
                             "%u files of %s are served to %s", served),
                    served, s->directory, s->group);
    }
}

/* Whether the step may start now. A running step may already have its row and
 * so be counted twice. Near the limit on rows, a new file therefore waits until
 * no step is running. It also waits while it may be an unpublished file that
 * has been moved or copied. */
static bool may_start(const struct mirror *s, const struct mirror_step *w)
{
    if (!w->has_old && (s->in_doubt > 0 || s->question != NULL)) {
        return false;
    }
    if (!w->has_old && s->running > 0 &&
        index_count(s->core->index, NULL) + s->running >= INDEX_ROWS_MAX) {
        return false;
    }
    return s->running < (w->file.stamp.size <= MIRROR_SMALL
                             ? MIRROR_PARALLEL_SMALL
                             : MIRROR_PARALLEL);
}

void mirror_work_run(struct mirror *s)
{
    struct mirror_step *w;

    if (s->plan.found != NULL || s->core->is_stopping) {
        return;
    }
    while ((w = TAILQ_FIRST(&s->queue)) != NULL && may_start(s, w)) {
        TAILQ_REMOVE(&s->queue, w, link);
        w->is_running = true;
        s->running++;
        if (!start(s, w)) {
            step_detach(w);
            step_free(w);
        }
    }
    if (map_count(s->steps) == 0 && !treewatch_is_busy(s->watch)) {
        map_free(s->steps, NULL); /* it may have grown large */
        s->steps = map_new();
        timer_start(s->trim, MIRROR_TRIM_MS);
        settle(s);
    }
    if (!mirroranswer_is_due(&s->answer) || s->away.code != 0 ||
        s->problem.code != 0 || !mirror_work_is_flushed(s, s->asked_ms)) {
        return;
    }
    if (s->is_count_stale) {
        treewatch_scan(s->watch, NULL, 0);
    } else {
        mirroranswer_send(&s->answer, 0, NULL);
    }
}
