/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionfetch.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionpast.h"
#include "engine/group/history/group.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/versionfiles.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/glimpse.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "net/loop.h"
#include "trust/history.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    TICK_MS = 1000,
    POLL_MS = 2000, /* of silence, and then a quarter of it, up to: */
    POLL_MAX_MS = 30000,
};

struct versionfetch {
    struct core *core;
    struct versionjob *job;
    struct oldversion_poll *poll;
    bool is_running;
    struct bitfield *offered; /* of the needed files */
    struct endpoint givers[GLIMPSE_HOLDERS];
    size_t giver_count; /* of the last poll */
    char *obstacles;
    struct glimpse **finished; /* their scratch directories have files */
    size_t finished_count;

    /* Of a revert. */
    struct timer *tick;
    struct map *absent; /* a set: who has given, and has not answered since */
    struct map *heard;  /* a set: who has given */
    uint64_t received;
    int64_t moved_ms, poll_ms; /* the last byte; the next poll */
    int64_t awaited_ms;        /* the last reason to go on waiting */
    bool has_told_absence;
    struct err failure;
    void (*on_ready)(void *arg);
    void *arg;
};

/* Takes `text`. */
static void add_obstacle(struct versionfetch *f, char *text)
{
    char *before = f->obstacles;

    if (before == NULL || strstr(before, text) == NULL) {
        f->obstacles = before != NULL ? mem_printf("%s; %s", before, text)
                                      : mem_strdup(text);
        free(before);
    }
    free(text);
}

static bool is_given(struct versionfetch *f,
                     const struct oldversion_poll_answer *a)
{
    if (a->outcome != OLDVERSION_POLL_ANSWERED) {
        add_obstacle(f, mem_printf(_("%s did not answer"), a->user));
    }
    return a->size > 0;
}

static void resume(void *fetch)
{
    struct versionfetch *f = fetch;

    f->is_running = false;
    f->on_ready(f->arg);
}

static void start_poll(struct versionfetch *f,
                       struct oldversion_poll_setup setup)
{
    setup.core = f->core;
    setup.newest = &f->job->item;
    setup.arg = f;
    oldversion_poll_free(f->poll);
    f->poll = oldversion_poll_start(&setup);
    f->is_running = true;
}

static void on_list(void *fetch, const struct oldversion_poll_answer *a)
{
    struct versionfetch *f = fetch;
    struct versionpast *p = f->job->past;

    if (is_given(f, a)) {
        p->holders[p->holder_count] = *a->from;
        p->lists[p->holder_count++] =
            (struct patch_bytes){mem_dup(a->data, a->size), a->size};
    }
}

static void on_manifest(void *fetch, const struct oldversion_poll_answer *a)
{
    struct versionfetch *f = fetch;

    if (is_given(f, a)) {
        f->job->past->answer =
            (struct patch_bytes){mem_dup(a->data, a->size), a->size};
    }
}

/* ---- Files -------------------------------------------------------------- */

static bool is_staged(const struct versionfetch *f, uint32_t file)
{
    const struct bitfield *arrived = f->job->revert.loan.arrived;

    return arrived != NULL &&
           choice_is_whole(&f->job->past->search.source->files[file], arrived);
}

/* Half of the places are kept for those who add a file. */
static void on_opened(void *fetch, const struct oldversion_poll_answer *a)
{
    struct versionfetch *f = fetch;
    const struct bitfield *needed = f->job->past->search.needed;
    struct bitfield *files = bitfield_new(bitfield_size(needed));
    json_t *o = is_given(f, a)
                    ? json_loadb((const char *)a->data, a->size, 0, NULL)
                    : NULL;
    bool helps = false;

    if (a->outcome == OLDVERSION_POLL_ANSWERED) {
        (void)map_remove_text(f->absent, a->user);
    }
    if (f->giver_count < GLIMPSE_HOLDERS &&
        oldversion_msg_read_files(json_object_get(o, "files"), files)) {
        for (uint32_t i = 0; i < bitfield_size(files); i++) {
            if (bitfield_test(files, i) && bitfield_test(needed, i) &&
                !is_staged(f, i)) {
                helps |= !bitfield_test(f->offered, i) ||
                         f->giver_count < GLIMPSE_HOLDERS / 2;
                (void)bitfield_set(f->offered, i);
            }
        }
    }
    if (helps) {
        (void)map_put_text(f->heard, a->user, f);
        f->givers[f->giver_count] = *a->from;
        f->givers[f->giver_count++].has_all = true; /* it makes no calls */
    }
    json_decref(o);
    bitfield_free(files);
}

static void on_files(void *fetch, int code, const char *why,
                     struct content *content)
{
    struct versionfetch *f = fetch;
    const struct manifest *m = f->job->past->search.source;

    if (code != 0) {
        add_obstacle(f, mem_strdup(why));
    }
    for (uint32_t i = 0; content != NULL && i < m->file_count; i++) {
        if (bitfield_test(f->offered, i) &&
            choice_is_whole(&m->files[i], content_verified(content))) {
            const struct storage *s = content_storage(content);
            char *path = storage_relative_path(s, i);

            versionfiles_add(f->job->files, m->files[i].root,
                             (struct versionfile){s->directory, path});
            free(path);
        }
    }
    resume(f);
}

/* ---- Files of a revert -------------------------------------------------- */

static bool lacks_offered(const struct versionfetch *f)
{
    uint32_t i = bitfield_next_set(f->offered, 0);

    while (i != BITFIELD_NONE && is_staged(f, i)) {
        i = bitfield_next_set(f->offered, i + 1);
    }
    return i != BITFIELD_NONE;
}

static void tell_progress(const struct task *t)
{
    struct event *e = event_new(EVENT_PROGRESS);

    e->request = t->command->request;
    e->progress = glimpse_measure(t->glimpse);
    core_post(t->core, e);
}

static void take_progress(struct versionfetch *f)
{
    struct swarm_stats stats = {0};
    const struct bitfield *verified =
        glimpse_progress(f->job->task.glimpse, &stats);
    const int64_t now = loop_now_ms(f->core->loop);

    if (verified != NULL) {
        choice_add(f->job->revert.loan.arrived, verified);
        tell_progress(&f->job->task);
    }
    if (stats.total_down != f->received ||
        stats.reason == SWARM_REASON_CHOKED || swarm_awaits_resume(&stats)) {
        f->received = stats.total_down;
        f->moved_ms = f->awaited_ms = now;
        f->poll_ms = f->poll_ms != INT64_MAX ? now + POLL_MS : INT64_MAX;
        f->has_told_absence = false;
    }
}

static void on_staged(void *fetch, int code, const char *why,
                      struct content *content)
{
    struct versionfetch *f = fetch;

    (void)content;
    take_progress(f);
    timer_stop(f->tick);
    oldversion_poll_free(f->poll);
    glimpse_end(f->job->task.glimpse);
    f->poll = NULL;
    f->job->task.glimpse = NULL;
    f->job->past->was_cut_short |= lacks_offered(f);
    if (code != 0) {
        (void)err_set(&f->failure, code, _("cannot write %s: %s"),
                      f->job->revert.storage->path, why);
    }
    resume(f);
}

/* A holder who has restarted serves nothing until he is asked again. */
static void go_on_staging(struct versionfetch *f)
{
    const int64_t now = loop_now_ms(f->core->loop);
    const int64_t pause = POLL_MS + (now - f->moved_ms) / 4;
    const struct group *g = group_find_id(f->core, f->job->item.group);

    if (map_count(f->absent) > 0) {
        f->awaited_ms = now;
    }
    if (g == NULL || !lacks_offered(f) ||
        now - f->awaited_ms > GLIMPSE_SILENT_MS) {
        on_staged(f, 0, NULL, NULL);
        return;
    }
    if (map_count(f->absent) > 0 && !f->has_told_absence) {
        f->has_told_absence = true;
        core_notice(f->core, NOTICE_INFO, group_name(g), f->job->item.name,
                    _("Restoring %s waits until its seeders are online again"),
                    f->job->item.name);
    }
    f->poll_ms = now + (pause < POLL_MAX_MS ? pause : POLL_MAX_MS);
    glimpse_set_membership(f->job->task.glimpse, group_membership(g));
    if (f->giver_count > 0) {
        glimpse_set_holders(f->job->task.glimpse, f->givers, f->giver_count);
    }
}

static void on_all_opened(void *fetch)
{
    struct versionfetch *f = fetch;
    const struct versionjob *j = f->job;

    if (timer_is_running(f->tick)) {
        go_on_staging(f);
    } else if (f->giver_count == 0) {
        resume(f);
    } else if (j->revert.loan.storage != NULL) {
        f->job->task.glimpse = glimpse_start_into(
            f->core, j->command->group, j->revert.loan.storage,
            j->revert.loan.arrived, on_staged, f);
        f->received = 0;
        f->moved_ms = f->awaited_ms = loop_now_ms(f->core->loop);
        timer_start(f->tick, 0);
        go_on_staging(f);
    } else {
        f->job->task.glimpse = glimpse_start_files(f->core, j->command->group,
                                                   j->past->search.source,
                                                   f->offered, on_files, f);
        glimpse_set_holders(f->job->task.glimpse, f->givers, f->giver_count);
    }
}

static void ask_for_files(struct versionfetch *f)
{
    size_t cursor = 0, size;
    const void *user;

    while (map_next(f->heard, &cursor, &user, &size) != NULL) {
        (void)map_put(f->absent, user, size, f);
    }
    f->giver_count = 0;
    f->poll_ms = INT64_MAX;
    start_poll(f, (struct oldversion_poll_setup){
                      .query = oldversion_msg_query_of(
                          OLDVERSION_MSG_OPEN, f->job->past->search.listing),
                      .on_answer = on_opened,
                      .on_done = on_all_opened});
}

static void on_tick(void *fetch)
{
    struct versionfetch *f = fetch;

    timer_start(f->tick, TICK_MS);
    take_progress(f);
    if (loop_now_ms(f->core->loop) >= f->poll_ms) {
        mem_set_string(&f->obstacles, NULL);
        ask_for_files(f);
    }
}

bool versionfetch_continue(struct versionfetch *f)
{
    struct versionpast *p = f->job->past;

    if (p->asked != NULL) {
        start_poll(f, (struct oldversion_poll_setup){.query = p->query,
                                                     .only = p->asked,
                                                     .on_answer = on_manifest,
                                                     .on_done = resume});
    } else if (p->search.is_due) {
        p->search.is_due = false;
        f->finished = mem_resize(f->finished, f->finished_count + 1,
                                 sizeof(struct glimpse *));
        f->finished[f->finished_count++] = f->job->task.glimpse;
        f->job->task.glimpse = NULL;
        bitfield_free(f->offered);
        f->offered = bitfield_new(bitfield_size(p->search.needed));
        ask_for_files(f);
    }
    return f->is_running;
}

/* ---- Life --------------------------------------------------------------- */

bool versionfetch_is_author(struct core *c, const struct versionjob *j)
{
    const struct group *g = group_find_id(c, j->item.group);
    const struct roster_member *m =
        g != NULL ? roster_find(group_roster(g), j->item.by) : NULL;

    return m != NULL && m->role >= ROSTER_MEMBER &&
           strcmp(membership_own_user_id(group_membership(g)), j->item.by) == 0;
}

/* The roster knows only present keys, so the history is replayed. */
static void find_keys(struct versionpast *p, const struct history *h,
                      const char *user_id)
{
    const struct card *card = &roster_find(h->roster, user_id)->card;
    struct roster *r = roster_new();

    memcpy(p->key, card->key, sizeof p->key);
    p->earlier_keys = map_new();
    for (uint32_t i = 0; card->number > 1 && i < h->roster->count; i++) {
        struct entry known = *h->entries[i];
        const struct roster_member *m;

        known.is_known = true;
        m = roster_apply(r, &known, NULL) == 0 ? roster_find(r, user_id) : NULL;
        if (m != NULL) {
            (void)map_put_text(p->earlier_keys, m->card.key, p);
        }
    }
    roster_free(r);
}

struct versionfetch *versionfetch_start(struct core *c, struct versionjob *j,
                                        void (*on_ready)(void *arg), void *arg)
{
    struct versionfetch *f = mem_alloc(sizeof *f);

    *f = (struct versionfetch){.core = c,
                               .job = j,
                               .tick = timer_new(c->loop, on_tick, f),
                               .absent = map_new(),
                               .heard = map_new(),
                               .on_ready = on_ready,
                               .arg = arg};
    j->past = mem_calloc(1, sizeof *j->past);
    find_keys(j->past, group_history(group_find_id(c, j->item.group)),
              j->item.by);
    start_poll(
        f, (struct oldversion_poll_setup){
               .query = oldversion_msg_query_of(OLDVERSION_MSG_LIST, &j->item),
               .on_answer = on_list,
               .on_done = resume});
    return f;
}

const struct err *versionfetch_failure(const struct versionfetch *f)
{
    return f != NULL && f->failure.code != 0 ? &f->failure : NULL;
}

const char *versionfetch_obstacles(const struct versionfetch *f)
{
    return f != NULL ? f->obstacles : NULL;
}

void versionfetch_free(struct versionfetch *f)
{
    if (f != NULL) {
        oldversion_poll_free(f->poll);
        glimpse_end(f->job->task.glimpse);
        /* Without a pool, the engine is gone: see tasks_close(). */
        for (size_t i = 0; i < f->finished_count && f->core->pool != NULL;
             i++) {
            glimpse_end(f->finished[i]);
        }
        free(f->finished);
        timer_free(f->tick);
        map_free(f->absent, NULL);
        map_free(f->heard, NULL);
        bitfield_free(f->offered);
        free(f->obstacles);
        free(f);
    }
}
