/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/mirror/mirror.h"

#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <unistd.h>

#include "engine/command/sharecmd.h"
#include "engine/core/core.h"
#include "engine/disk/disk.h"
#include "engine/disk/exclusion.h"
#include "engine/group/group.h"
#include "engine/index/index.h"
#include "engine/mirror/dirscan.h"
#include "engine/mirror/dirwatch.h"
#include "engine/mirror/mirroranswer.h"
#include "engine/mirror/mirrornews.h"
#include "engine/mirror/mirrorplan.h"
#include "engine/store/storage_stamp.h"
#include "engine/tracker/profile.h"
#include "engine/transfer/filelist.h"
#include "engine/transfer/publication.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_view.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/state.h"
#include "wire/manifest.h"

enum mirror_state { MIRROR_OFF, MIRROR_ASKING, MIRROR_ON };

#define TO(s) STATE_BIT(MIRROR_##s)
static const struct state_rule mirror_rules[] = {
    [MIRROR_OFF] = {"off", TO(ASKING)},
    [MIRROR_ASKING] = {"asking", TO(ON) | TO(OFF)},
    [MIRROR_ON] = {"on", TO(OFF)},
};
#undef TO

/* Why a file is not settled. */
enum unsettled {
    UNSETTLED_CREATED = 1, /* nothing is in it yet, perhaps */
    UNSETTLED_WRITTEN,
};

/* One step of the plan. */
struct work {
    STAILQ_ENTRY(work) link; /* while it waits for its turn */
    struct mirror *mirror;   /* NULL: given up */
    enum mirrorplan_act act;
    char *path;                 /* relative */
    struct storage_stamp stamp; /* both not for DROP */
    struct dirscan_rights rights;
    uint8_t hash[MANIFEST_HASH]; /* of the item before */
    bool has_old, has_second_name, is_hashed;
    uint64_t order; /* of sharecmd */
    struct publication *withdrawal;
};

/* A file that is not shared as long as it is as it was. */
struct refusal {
    struct storage_stamp stamp;
    struct dirscan_rights rights;
    enum leftout_cause cause;
    bool is_unpublished; /* taken out of the group: the rights do not matter */
};

/* A look at the directory, on a worker. */
struct mirror_scan {
    struct mirror *mirror; /* NULL: nobody wants it any more */
    char *top;
    bool keeps_litter;
    int notify; /* a duplicate */
    atomic_bool is_cancelled;
    struct dirscan found;
    struct err err;
};

struct mirror {
    struct core *core;
    char *user_id, *group, *directory;
    void (*on_refused)(void *arg, struct mirror *s);
    void *arg;
    struct state state;
    int notify;
    struct readable *events;
    struct map *watched;   /* watch number -> path of a directory */
    struct map *unsettled; /* path -> enum unsettled */
    struct map *refused;   /* path -> struct refusal */
    struct map *working;   /* path -> struct work */
    STAILQ_HEAD(, work) queue;
    struct mirroranswer answer;
    struct map *told; /* paths whose failure had a notice */
    bool keeps_litter;
    struct timer *soon;
    struct timer *look; /* runs where no changes are told */
    struct mirror_scan *scan;
    bool again;      /* scan once more when all of this is done */
    bool is_settled; /* once everything found was shared */
    bool told_limits;
    unsigned notices;
    struct mirrornews shared, withdrawn;
    struct err problem; /* what keeps it from being settled */
};

static void pump(struct mirror *s);

/* ---- Answers ----------------------------------------------------------- */

static void answer(struct mirror *s, int code, const char *text)
{
    mirroranswer_send(&s->answer, code, text);
}

void mirror_wait(struct mirror *s, uint64_t request)
{
    mirroranswer_wait(&s->answer, request);
}

/* ---- Looking ----------------------------------------------------------- */

static void scan_free(struct mirror_scan *n)
{
    if (n->notify >= 0) {
        close(n->notify);
    }
    dirscan_close(&n->found);
    free(n->top);
    free(n);
}

static void scan_drop(void *arg)
{
    scan_free(arg);
}

static void scan_work(void *arg)
{
    struct mirror_scan *n = arg;

    (void)dirscan_run(n->top, n->keeps_litter, n->notify, &n->is_cancelled,
                      &n->found, &n->err);
}

static void scan_done(void *arg);

/* Events wait in the kernel meanwhile: which directory a watch belongs to is
 * known when the scan is done. */
static void on_soon(void *arg)
{
    struct mirror *s = arg;
    struct mirror_scan *n;

    if (s->state.now != MIRROR_ON || s->core->is_stopping) {
        return;
    }
    if (s->scan != NULL) {
        s->again = true;
        return;
    }
    n = mem_calloc(1, sizeof *n);
    n->mirror = s;
    n->top = mem_strdup(s->directory);
    n->keeps_litter = s->keeps_litter;
    n->notify = s->notify >= 0 ? fcntl(s->notify, F_DUPFD_CLOEXEC, 0) : -1;
    s->scan = n;
    s->again = false;
    if (s->events != NULL) {
        readable_set(s->events, false);
    }
    disk_submit(s->core->port, &(struct disk_job){.work = scan_work,
                                                  .done = scan_done,
                                                  .drop = scan_drop,
                                                  .arg = n,
                                                  .class = DISK_NORMAL});
}

static void scan_soon(struct mirror *s, int64_t delay_ms)
{
    if (s->state.now != MIRROR_ON || s->core->is_stopping) {
        return;
    }
    if (s->scan != NULL) {
        s->again = true;
    } else if (!timer_is_running(s->soon)) {
        timer_start(s->soon, delay_ms);
    }
}

/* ---- Changes in the directory ------------------------------------------ */

static void set_unsettled(struct mirror *s, const char *path,
                          enum unsettled why)
{
    (void)map_put_text(s->unsettled, path, (void *)(uintptr_t)why);
}

static void on_file_event(struct mirror *s, const char *path,
                          enum dirwatch_change change)
{
    if (change == DIRWATCH_WRITTEN) {
        set_unsettled(s, path, UNSETTLED_WRITTEN);
        return;
    }
    if (change == DIRWATCH_CREATED) {
        set_unsettled(s, path, UNSETTLED_CREATED);
    } else if (change != DIRWATCH_TOUCHED) {
        (void)map_remove_text(s->unsettled, path);
    }
    if (change == DIRWATCH_GONE) {
        free(map_remove_text(s->refused, path));
    }
    scan_soon(s, MIRROR_GATHER_MS);
}

static void on_event(void *arg, const struct dirwatch_event *e)
{
    struct mirror *s = arg;
    const char *directory = map_get(s->watched, &e->watch, sizeof e->watch);
    char *path;

    if (e->change == DIRWATCH_LOST) { /* who knows what is closed by now */
        map_free(s->unsettled, NULL);
        s->unsettled = map_new();
        scan_soon(s, MIRROR_GATHER_MS);
        return;
    }
    if (e->change == DIRWATCH_ENDED) {
        free(map_remove(s->watched, &e->watch, sizeof e->watch));
        return;
    }
    if (e->name != NULL && dirscan_is_ignored(e->name)) {
        if (strcmp(e->name, EXCLUSION_FILE) == 0 &&
            e->change != DIRWATCH_WRITTEN) {
            scan_soon(s, MIRROR_GATHER_MS);
        }
        return;
    }
    if (directory == NULL || e->name == NULL || e->is_directory) {
        if (e->change != DIRWATCH_WRITTEN) {
            scan_soon(s, MIRROR_GATHER_MS);
        }
        return;
    }
    path = directory[0] == '\0' ? mem_strdup(e->name)
                                : mem_printf("%s/%s", directory, e->name);
    on_file_event(s, path, e->change);
    free(path);
}

static void on_events(void *arg)
{
    struct mirror *s = arg;

    dirwatch_read(s->notify, on_event, s);
}

/* ---- Steps ------------------------------------------------------------- */

static void work_free(struct work *w)
{
    free(w->path);
    free(w);
}

/* Remember that this file, as it is, cannot be shared; `text` says why. */
static void refuse(struct mirror *s, const struct work *w, int code,
                   const char *text)
{
    const char *path = w->path;
    const struct refusal why = {.stamp = w->stamp,
                                .rights = w->rights,
                                .cause = w->is_hashed ? LEFTOUT_REFUSED
                                         : code == P2P_EACCES
                                             ? LEFTOUT_PERMISSION
                                             : LEFTOUT_UNREADABLE};

    mirroranswer_refuse(&s->answer, path, why.cause);
    free(map_put_text(s->refused, path, mem_dup(&why, sizeof why)));
    log_info("mirror", "%s/%s is not shared: %s", s->directory, path, text);
    if (s->notices < MIRROR_NOTICES) {
        s->notices++;
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("%s is not shared: %s"), path, text);
    }
}

/* Will it work later without any change of the file? */
static bool is_passing(int code)
{
    return code == P2P_ENOTRACKER || code == P2P_ENOMAJORITY ||
           code == P2P_EBUSY || code == P2P_ETIMEDOUT ||
           code == P2P_ECANCELED || code == P2P_EPIN || code == P2P_ECLOSED ||
           code == P2P_ENOTLOGIN ||
           err_is_no_room(code); /* here, or at the tracker */
}

static void note_problem(struct mirror *s, int code, const char *text)
{
    (void)err_set(&s->problem, code, "%s",
                  text != NULL ? text : _(err_text(code)));
    if (code == P2P_EBUSY || code == P2P_ETIMEDOUT) {
        scan_soon(s, MIRROR_RETRY_MS);
    }
}

/* Take the work out of the list; NULL when its mirror is gone. */
static struct mirror *work_ended(struct work *w)
{
    struct mirror *s = w->mirror;

    if (s == NULL) {
        work_free(w);
        return NULL;
    }
    (void)map_remove_text(s->working, w->path);
    return s;
}

static void on_shared(void *arg, int code, const char *text)
{
    struct work *w = arg;
    struct mirror *s = work_ended(w);

    if (s == NULL) {
        return;
    }
    if (code == 0) {
        if (s->is_settled) {
            mirrornews_add(&s->shared, w->path);
        }
    } else if (code == P2P_EVERIFY || code == P2P_ENOENT) {
        scan_soon(s, MIRROR_RETRY_MS); /* it changed while it was hashed */
    } else if (is_passing(code)) {
        note_problem(s, code, text);
    } else {
        refuse(s, w, code, text);
    }
    work_free(w);
    pump(s);
}

static void on_dropped(void *arg, int code, const char *text)
{
    struct work *w = arg;
    struct mirror *s = work_ended(w);
    struct transfer *t;

    if (s == NULL) {
        return;
    }
    t = transfer_find_hash(s->core, w->hash);
    /* Somebody else's item is only forgotten here. */
    if (code != 0 && code != P2P_ENOENT && code != P2P_EACCES) {
        note_problem(s, code, text);
    } else if (t != NULL) {
        transfer_remove(t, false, 0);
        mirrornews_add(&s->withdrawn, w->path);
    }
    work_free(w);
    pump(s);
}

/* The file may have been opened for writing since the plan was made. */
static bool is_wanted(void *arg)
{
    struct work *w = arg;

    w->is_hashed = true;
    return w->mirror != NULL && map_get_text(w->mirror->unsettled, w->path) !=
                                    (void *)(uintptr_t)UNSETTLED_WRITTEN;
}

/* False when it cannot begin now. */
static bool start_sharing(struct mirror *s, struct work *w)
{
    char *path = mem_printf("%s/%s", s->directory, w->path);
    char *name = mirrorplan_item_name(w->path, w->has_second_name);
    struct sharecmd_order order = {
        .group = s->group,
        .path = path,
        .top = s->directory,
        .name = name,
        .replaces = w->has_old ? w->hash : NULL,
        .is_wanted = is_wanted,
        .on_end = on_shared,
        .arg = w,
    };

    w->order = sharecmd_order(s->core, &order);
    free(name);
    free(path);
    return w->order != 0;
}

static bool start_dropping(struct mirror *s, struct work *w)
{
    static const struct publication_ops ops = {.on_done = on_dropped};
    const struct transfer *t = transfer_find_hash(s->core, w->hash);

    if (t != NULL) {
        w->withdrawal =
            publication_start(s->core, PUBLICATION_WITHDRAW, s->group,
                              transfer_listing(t), &ops, w, NULL);
    }
    return w->withdrawal != NULL;
}

static size_t count_work(const struct mirror *s)
{
    return map_count(s->working);
}

static bool has_room(const struct mirror *s, const struct work *w)
{
    return count_work(s) < (w->stamp.size <= MIRROR_SMALL
                                ? MIRROR_PARALLEL_SMALL
                                : MIRROR_PARALLEL);
}

/* Nothing is left to do: that is what a "serve" waits for. */
static void settle(struct mirror *s)
{
    if (s->scan != NULL || timer_is_running(s->soon) || count_work(s) > 0 ||
        s->state.now != MIRROR_ON) {
        return;
    }
    mirrornews_tell(s->core, s->group, &s->shared, &s->withdrawn);
    if (s->problem.code != 0) {
        answer(s, s->problem.code, s->problem.text);
        return;
    }
    if (!s->is_settled) {
        unsigned served = s->answer.files - s->answer.refusals;

        s->is_settled = true;
        core_notice(s->core, NOTICE_DONE, s->group, NULL,
                    ngettext("%u file of %s is served to %s",
                             "%u files of %s are served to %s", served),
                    served, s->directory, s->group);
    }
    answer(s, 0, NULL);
}

static void pump(struct mirror *s)
{
    while (!STAILQ_EMPTY(&s->queue) && has_room(s, STAILQ_FIRST(&s->queue)) &&
           s->state.now == MIRROR_ON && !s->core->is_stopping) {
        struct work *w = STAILQ_FIRST(&s->queue);
        bool has_begun = false;

        STAILQ_REMOVE_HEAD(&s->queue, link);
        (void)map_put_text(s->working, w->path, w);
        if (publication_check(s->core, s->group, &s->problem) == 0) {
            has_begun = w->act == MIRRORPLAN_DROP ? start_dropping(s, w)
                                                  : start_sharing(s, w);
        }
        if (!has_begun) {
            (void)map_remove_text(s->working, w->path);
            work_free(w);
        }
    }
    if (STAILQ_EMPTY(&s->queue) && count_work(s) == 0 && s->again) {
        s->again = false;
        scan_soon(s, MIRROR_GATHER_MS);
    }
    settle(s);
}

/* ---- The plan ---------------------------------------------------------- */

static bool is_as_refused(const struct refusal *before,
                          const struct dirscan_file *now)
{
    return storage_stamp_equal(&before->stamp, &now->stamp) &&
           (before->is_unpublished ||
            dirscan_same_rights(&before->rights, &now->rights));
}

static bool is_held(void *arg, const struct dirscan_file *file)
{
    struct mirror *s = arg;
    uintptr_t why = (uintptr_t)map_get_text(s->unsettled, file->path);
    const struct refusal *before = map_get_text(s->refused, file->path);

    if (why == UNSETTLED_WRITTEN ||
        (why == UNSETTLED_CREATED && file->stamp.size == 0)) {
        return true;
    }
    if (before != NULL) {
        if (is_as_refused(before, file)) {
            mirroranswer_refuse(&s->answer, file->path, before->cause);
            return true;
        }
        free(map_remove_text(s->refused, file->path));
    }
    return false;
}

/* The path in the directory when this item is one of its files, or NULL. */
static char *path_of(const struct mirror *s, const struct transfer *t)
{
    char *path;

    if (!transfer_was_complete(t) || transfer_is_going(t) ||
        strcmp(transfer_group(t), s->group) != 0) {
        return NULL;
    }
    path = mirrorplan_path_in(s->directory, transfer_directory(t),
                              transfer_file_name(t));
    if (path != NULL && !mirrorplan_is_named(path, false, transfer_name(t)) &&
        !mirrorplan_is_named(path, true, transfer_name(t))) {
        free(path);
        return NULL;
    }
    return path;
}

void mirror_each_item(struct mirror *s,
                      void (*act)(void *arg, struct transfer *t, char *path),
                      void *arg)
{
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        struct transfer *t = transfer_of(s->core, row);
        char *path = t != NULL ? path_of(s, t) : NULL;

        if (path != NULL) {
            act(arg, t, path);
        }
    }
}

bool mirror_unpublished(struct mirror *s, const struct transfer *t, bool *by_us)
{
    const struct storage_stamp *stamps = transfer_stamps(t);
    char *path = path_of(s, t);

    if (path == NULL) {
        return false;
    }
    *by_us = map_get_text(s->working, path) != NULL;
    if (!*by_us && stamps != NULL) {
        /* Somebody took it out of the group: it does not come back as long as
         * it is the same file. */
        const struct refusal why = {
            .stamp = *stamps, .cause = LEFTOUT_REFUSED, .is_unpublished = true};

        free(map_put_text(s->refused, path, mem_dup(&why, sizeof why)));
    }
    free(path);
    return true;
}

struct haves {
    struct mirrorplan_have *list;
    size_t count;
    struct map *names; /* as listed, also of files that are under way */
};

static void add_have(void *arg, struct transfer *t, char *path)
{
    struct haves *h = arg;

    transfer_set_origin(t, true);
    (void)map_put_text(h->names, transfer_name(t), t);
    h->list[h->count++] = (struct mirrorplan_have){
        .path = path,
        /* A check that found other content has stamped the file anew. */
        .stamp = transfer_is_lost(t) || !transfer_is_complete(t) ||
                         transfer_is_of_other_group(t)
                     ? NULL
                     : transfer_stamps(t),
        .arg = t,
    };
}

static void add_step(struct mirror *s, const struct mirrorplan_step *step,
                     struct map *names)
{
    struct work *w;

    if (map_get_text(s->working, step->path) != NULL) {
        s->again = true; /* it changes again */
        return;
    }
    w = mem_calloc(1, sizeof *w);
    w->mirror = s;
    w->act = step->act;
    w->path = mem_strdup(step->path);
    if (step->file != NULL) {
        w->stamp = step->file->stamp;
        w->rights = step->file->rights;
    }
    if (step->have != NULL) {
        w->has_old = true;
        memcpy(w->hash, transfer_hash(step->have->arg), sizeof w->hash);
    }
    /* An item keeps its name, whatever becomes of the file that had the other.
     */
    w->has_second_name =
        w->has_old ? !mirrorplan_is_named(w->path, false,
                                          transfer_name(step->have->arg))
                   : !mirrorplan_take_name(names, w->path);
    STAILQ_INSERT_TAIL(&s->queue, w, link);
}

static void drop_queue(struct mirror *s)
{
    struct work *w;

    while (!STAILQ_EMPTY(&s->queue)) {
        w = STAILQ_FIRST(&s->queue);
        STAILQ_REMOVE_HEAD(&s->queue, link);
        work_free(w);
    }
}

static void make_plan(struct mirror *s, struct dirscan *found)
{
    struct haves haves = {mem_calloc(index_count(s->core->index, s->group) + 1,
                                     sizeof *haves.list),
                          0, map_new()};
    struct mirrorplan_input in = {.found = found, .is_held = is_held, .arg = s};
    struct mirrorplan_step *steps;
    const struct work *w;
    size_t count, cursor = 0, i;

    mirroranswer_count(&s->answer, found);
    while ((w = map_next(s->working, &cursor, NULL, NULL)) != NULL) {
        (void)mirrorplan_take_name(haves.names, w->path);
    }
    memset(&s->problem, 0, sizeof s->problem);
    mirror_each_item(s, add_have, &haves);
    in.have = haves.list;
    in.have_count = haves.count;
    steps = mirrorplan_make(&in, &count);
    drop_queue(s); /* the new plan holds all of the old one */
    for (i = 0; i < count; i++) {
        add_step(s, &steps[i], haves.names);
    }
    free(steps);
    for (i = 0; i < haves.count; i++) {
        free((void *)(uintptr_t)haves.list[i].path);
    }
    free(haves.list);
    map_free(haves.names, NULL);
}

/* ---- On and off -------------------------------------------------------- */

/* Which watch belongs to which directory; what is no longer there is not
 * watched any more. */
static void take_watches(struct mirror *s, const struct dirscan *found)
{
    struct map *old = s->watched;
    const void *key;
    size_t cursor = 0, i;
    char *path;

    s->watched = map_new();
    for (i = 0; i < found->dir_count; i++) {
        const struct dirscan_dir *d = &found->dirs[i];

        free(map_put(s->watched, &d->watch, sizeof d->watch,
                     mem_strdup(d->path)));
    }
    for (path = map_next(old, &cursor, &key, NULL); path != NULL;
         path = map_next(old, &cursor, &key, NULL)) {
        int watch;

        memcpy(&watch, key, sizeof watch);
        if (map_get(s->watched, &watch, sizeof watch) == NULL) {
            dirwatch_remove(s->notify, watch);
        }
    }
    map_free(old, free);
}

/* What is known of files ends with them: their directory may have been moved
 * away, without an event for each. */
static void forget_gone(struct map *m, const struct dirscan *found,
                        void (*drop)(void *value))
{
    const void *key;
    size_t cursor = 0, length;
    void *value;

    for (value = map_next(m, &cursor, &key, &length); value != NULL;
         value = map_next(m, &cursor, &key, &length)) {
        char *path = mem_strndup(key, length);

        if (dirscan_find(found, path) == NULL &&
            !dirscan_may_hold(found, path)) {
            (void)map_remove_text(m, path);
            if (drop != NULL) {
                drop(value);
            }
        }
        free(path);
    }
}

static void tell_limits(struct mirror *s, const struct dirscan *found)
{
    if (s->told_limits) {
        return;
    }
    if (found->is_unwatched) {
        s->told_limits = true;
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("Some changes in %s go unnoticed: this system cannot "
                      "watch more directories (fs.inotify.max_user_watches)"),
                    s->directory);
    }
    if (found->file_count == DIRSCAN_FILES_MAX) {
        s->told_limits = true;
        core_notice(
            s->core, NOTICE_WARNING, s->group, NULL,
            _("%s holds more than the limit of %d files, and the rest is not "
              "served; share it as one folder with 'upload_file'"),
            s->directory, DIRSCAN_FILES_MAX);
    }
}

/* Orders that are under way end by themselves, and find nobody. */
static void give_up_work(struct mirror *s)
{
    struct work *w;
    size_t cursor = 0;

    drop_queue(s);
    for (w = map_next(s->working, &cursor, NULL, NULL); w != NULL;
         w = map_next(s->working, &cursor, NULL, NULL)) {
        (void)map_remove_text(s->working, w->path);
        w->mirror = NULL;
        if (w->order != 0) {
            (void)sharecmd_cancel(s->core, w->order); /* frees it, or later */
        } else {
            publication_cancel(w->withdrawal);
            work_free(w);
        }
    }
}

static void turn_off(struct mirror *s)
{
    if (s->state.now == MIRROR_ASKING) {
        group_forget_waiter(s->core, s);
        filelist_forget(s->core->files, s);
    }
    if (s->state.now != MIRROR_OFF) {
        state_move(&s->state, MIRROR_OFF);
    }
    timer_stop(s->soon);
    timer_stop(s->look);
    if (s->scan != NULL) {
        atomic_store(&s->scan->is_cancelled, true);
        s->scan->mirror = NULL;
        s->scan = NULL;
    }
    give_up_work(s);
    readable_free(s->events);
    s->events = NULL;
    if (s->notify >= 0) {
        close(s->notify);
        s->notify = -1;
    }
    map_free(s->watched, free);
    map_free(s->unsettled, NULL);
    s->watched = map_new();
    s->unsettled = map_new();
    s->again = false;
}

void mirror_stop(struct mirror *s, const char *why)
{
    answer(s, P2P_ECANCELED, why);
    turn_off(s);
    s->is_settled = false;
}

static void scan_done(void *arg)
{
    struct mirror_scan *n = arg;
    struct mirror *s = n->mirror;

    if (s == NULL) {
        scan_free(n);
        return;
    }
    s->scan = NULL;
    if (n->err.code != 0) { /* nothing is withdrawn: it may be a disk that is
                               not mounted */
        core_notice(s->core, NOTICE_ERROR, s->group, NULL,
                    _("%s is not watched any more: %s"), s->directory,
                    n->err.text);
        answer(s, n->err.code, n->err.text);
        turn_off(s);
        scan_free(n);
        return;
    }
    take_watches(s, &n->found);
    forget_gone(s->refused, &n->found, free);
    forget_gone(s->unsettled, &n->found, NULL);
    tell_limits(s, &n->found);
    s->told =
        mirrornews_tell_failed(s->core, s->group, &n->found.left_out, s->told);
    if (s->events != NULL) {
        readable_set(s->events, true);
        on_events(s); /* what came meanwhile: is anything being written? */
    } else {
        timer_start(s->look, MIRROR_LOOK_MS);
    }
    make_plan(s, &n->found);
    scan_free(n);
    pump(s);
}

static void mark_origin(void *arg, struct transfer *t, char *path)
{
    (void)arg;
    free(path);
    transfer_set_origin(t, true);
}

void mirror_mark_items(struct mirror *s)
{
    mirror_each_item(s, mark_origin, NULL);
}

static void turn_on(struct mirror *s)
{
    int rv = dirwatch_open();

    state_move(&s->state, MIRROR_ON);
    mirror_mark_items(s);
    if (rv >= 0) {
        s->notify = rv;
        rv = readable_new(s->core->loop, s->notify, on_events, s, &s->events);
    }
    if (rv < 0) {
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("Changes in %s are seen once a minute: %s"), s->directory,
                    _(err_text(rv)));
    }
    scan_soon(s, 0);
}

/* From here on notices keep the catalog, in which orders look for namesakes.
 * Without it the directory is served all the same. */
static void on_catalog(void *arg, int code, const char *text,
                       const struct catalog *k)
{
    (void)code;
    (void)text;
    (void)k;
    turn_on(arg);
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct mirror *s = arg;

    (void)g;
    if (code != 0) {
        state_move(&s->state, MIRROR_OFF);
        answer(s, code, text);
        if (code == P2P_EACCES || code == P2P_ENOENT) {
            s->on_refused(s->arg, s); /* no such group, or not ours */
        }
        return;
    }
    filelist_ask(s->core->files, s->group, FILELIST_HELD, on_catalog, s);
}

/* Begin, or look again. */
void mirror_wake(struct mirror *s)
{
    const char *user_id = profile_user_id(s->core->profile);

    if (user_id == NULL || strcmp(user_id, s->user_id) != 0) {
        answer(s, P2P_ENOTLOGIN, _("log in first: 'login USER'"));
    } else if (s->state.now == MIRROR_OFF) {
        state_move(&s->state, MIRROR_ASKING);
        group_need(s->core, s->group, on_group, s);
    } else if (s->state.now == MIRROR_ON) {
        scan_soon(s, 0);
    }
}

/* ---- Life -------------------------------------------------------------- */

struct mirror *mirror_new(const struct mirror_setup *setup)
{
    struct mirror *s = mem_calloc(1, sizeof *s);

    s->core = setup->core;
    s->user_id = mem_strdup(setup->user_id);
    s->group = mem_strdup(setup->group);
    s->directory = mem_strdup(setup->directory);
    s->on_refused = setup->on_refused;
    s->arg = setup->arg;
    state_init(&s->state, mirror_rules, "mirror", MIRROR_OFF);
    s->notify = -1;
    s->watched = map_new();
    s->unsettled = map_new();
    s->refused = map_new();
    s->working = map_new();
    STAILQ_INIT(&s->queue);
    s->told = map_new();
    s->answer = (struct mirroranswer){
        .core = s->core, .group = s->group, .directory = s->directory};
    STAILQ_INIT(&s->answer.waits);
    s->soon = timer_new(s->core->loop, on_soon, s);
    s->look = timer_new(s->core->loop, on_soon, s);
    return s;
}

void mirror_free(struct mirror *s)
{
    answer(s, P2P_ECANCELED, _("stopped"));
    turn_off(s);
    timer_free(s->soon);
    timer_free(s->look);
    map_free(s->watched, free);
    map_free(s->unsettled, NULL);
    map_free(s->refused, free);
    map_free(s->working, NULL);
    map_free(s->told, NULL);
    leftout_close(&s->answer.left_out);
    free(s->user_id);
    free(s->group);
    free(s->directory);
    free(s);
}

const char *mirror_user_id(const struct mirror *s)
{
    return s->user_id;
}

const char *mirror_group(const struct mirror *s)
{
    return s->group;
}

const char *mirror_directory(const struct mirror *s)
{
    return s->directory;
}

void mirror_set_keeps_litter(struct mirror *s, bool keeps_litter)
{
    s->keeps_litter = keeps_litter;
}

bool mirror_keeps_litter(const struct mirror *s)
{
    return s->keeps_litter;
}
