/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_unavailable.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    RECHECK_MS = 2000,
    /* Upper limits of the backoff, in doublings of the pause: while no peer is
     * connected, and after checks that still found damage. */
    RECHECK_IDLE_DOUBLINGS = 5,
    RECHECK_CHECK_DOUBLINGS = 11,
};

void transfer_unavailable_mark(struct transfer *t, enum place_state state,
                               int code, const char *why)
{
    t->failure = code;
    t->is_emptied = state == PLACE_HERE && code == P2P_ENOENT &&
                    t->record->complete && t->record->manifest->is_directory;
    t->row->is_away = true;
    t->row->is_unmounted = state == PLACE_UNMOUNTED;
    transfer_move(t, STAGE_LOST, why);
    if (state != PLACE_UNMOUNTED) {
        transfer_refuse_waiters(t, GOAL_COMPLETE, code, t->reason);
    }
}

struct item_record *transfer_close(struct transfer *t)
{
    if (transfer_is_going(t) || t->jobs > 0) {
        return NULL;
    }
    transfer_check_end(t);
    transfer_refuse_waiters(t, GOAL_VERDICT, P2P_ECANCELED,
                            _("its files are no longer there"));
    transfer_release(t);
    transfer_move(t, STAGE_LOST, t->reason);
    return t->record;
}

bool transfer_go_away(struct transfer *t, enum place_state state,
                      const char *why)
{
    /* Copy `why`: it may be t->reason, which closing frees. */
    char *text = mem_strdup(why);
    const bool is_closed = !transfer_is_locked(t) && transfer_close(t) != NULL;

    if (is_closed) {
        const bool was_to_open = t->comes_back;

        t->comes_back = false;
        transfer_unavailable_mark(t, state, P2P_ENOENT, text);
        if (was_to_open) { /* a share may have made it an original */
            transfer_tell_failed(t);
        }
        transfer_touch(t);
    }
    free(text);
    return is_closed || transfer_is_going(t);
}

void transfer_come_back(struct transfer *t)
{
    if (transfer_is_lost(t) && !t->core->is_stopping) {
        t->comes_back = true;
        transfer_touch(t);
    }
}

/* ---- After a failure ---------------------------------------------------- */

/* Close an unfinished download whose temporary files may be gone, so that it is
 * reopened. Only opening finds out which files have left the staging directory,
 * and removes a directory that has taken a file's name. Every RENEWALS_MAX-th
 * failure is reported instead. */
static bool close_if_files_gone(struct transfer *t)
{
    if ((t->failure == P2P_ENOENT || t->failure == P2P_EINVAL) &&
        !t->record->complete && ++t->renewals % RENEWALS_MAX != 0) {
        (void)transfer_close(t);
    }
    return transfer_is_lost(t);
}

static void explain_failure(struct transfer *t, enum place_state state,
                            const char *why)
{
    const bool is_emptied =
        transfer_check_is_due(t) && t->failure == P2P_ENOENT;

    if ((state != PLACE_HERE || is_emptied) &&
        transfer_go_away(t, state, state != PLACE_HERE ? why : t->reason)) {
        return;
    }
    if (transfer_check_is_due(t)) {
        transfer_unavailable_watch(t);
    } else if (close_if_files_gone(t)) {
        transfer_come_back(t);
    } else {
        core_notice(t->core, NOTICE_ERROR, t->record->group, t->record->name,
                    "%s: %s", t->record->name, t->reason);
        transfer_refuse_waiters(t, GOAL_COMPLETE, t->failure, t->reason);
    }
}

static void on_place(void *arg, enum place_state state, const char *why)
{
    struct transfer *t = arg;

    t->jobs--;
    if (transfer_is_in(t, STAGE_FAILED)) {
        explain_failure(t, state, why);
    }
    transfer_touch(t);
}

void transfer_unavailable_look(struct transfer *t)
{
    t->jobs++;
    filejob_look(t->core->port, t->content, t->record, on_place, t);
}

/* ---- Files that are put back ------------------------------------------- */

/* Whether to poll for files being put back. A served directory tracks its files
 * itself. A disk with read errors, or with a secondary copy, is left alone. */
static bool is_watched(const struct transfer *t)
{
    return !t->is_served && t->row->role == INDEX_MAIN &&
           t->unreadable == NULL && !t->core->is_stopping &&
           (transfer_is_in(t, STAGE_SHARING)
                ? t->is_damaged
                : transfer_is_in(t, STAGE_FAILED) && transfer_check_is_due(t));
}

/* Whether a damaged file has the right size again, and has changed since it was
 * last hashed. */
static bool may_be_back(const struct transfer *t,
                        const struct storage_stamp *now)
{
    const struct manifest *m = t->record->manifest;
    struct storage_stamp *hashed =
        transfer_check_is_due(t)
            ? NULL
            : storage_expected(content_storage(t->content));
    bool result = false;

    for (size_t i = 0; i < m->file_count && !result; i++) {
        result =
            now[i].size == m->files[i].size &&
            choice_has(t->record->chosen, i) &&
            (!choice_is_whole(&m->files[i], content_verified(t->content)) ||
             (hashed != NULL && hashed[i].size != now[i].size)) &&
            (hashed == NULL ||
             storage_stamp_compare(&hashed[i], &now[i]) == STAMP_CHANGED);
    }
    free(hashed);
    return result;
}

/* Back off after each check, because a check reads the whole file, which may
 * keep changing. */
static void schedule_look(struct transfer *t)
{
    struct transfer_recheck *r = &t->recheck;
    unsigned idle = t->served.peers > 0 ? 0 : r->looks;
    int64_t pause = RECHECK_MS + (int64_t)t->record->manifest->file_count / 2;

    timer_start(r->timer, pause << (idle > r->checks ? idle : r->checks));
}

static void on_relooked(void *arg, int code, const char *why,
                        struct storage_stamp *stamps)
{
    struct transfer *t = arg;
    struct transfer_recheck *r = &t->recheck;
    bool needs_check = code == 0 && is_watched(t) && may_be_back(t, stamps);

    (void)why;
    free(stamps);
    t->jobs--;
    r->looks += r->looks < RECHECK_IDLE_DOUBLINGS;
    r->checks += needs_check && r->checks < RECHECK_CHECK_DOUBLINGS;
    schedule_look(t);
    if (needs_check) {
        transfer_waiter_add(t, GOAL_CHECK, 0)->scope = SCOPE_CHANGED;
    }
    transfer_touch(t);
}

static void on_recheck_timer(void *arg)
{
    struct transfer *t = arg;

    if (is_watched(t)) {
        t->jobs++;
        filejob_stamp(t->core->port, t->content, t->record, FILEJOB_STAMPS_LOOK,
                      on_relooked, t);
    }
}

void transfer_unavailable_watch(struct transfer *t)
{
    struct transfer_recheck *r = &t->recheck;

    if (is_watched(t)) {
        if (r->timer == NULL) {
            r->timer = timer_new(t->core->loop, on_recheck_timer, t);
        }
        r->looks = 0;
        schedule_look(t);
    }
}
