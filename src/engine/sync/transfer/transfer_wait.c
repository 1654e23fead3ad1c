/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_wait.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/diary/receipt.h"
#include "engine/core/diary/updatenews.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hidden_names.h"
#include "engine/local/scan/omission.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/storage_update.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_names.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_strays.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_why.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "engine/sync/transfer/transfer_bitrot.h"
#include "util/text.h"
#include "util/units.h"

enum { PATIENCE_MS = 5000 /* members are called meanwhile */ };

static void note_conflict(struct core *c, const struct item_record *r,
                          const char *notice)
{
    char *name = spelling_shown(r->name);

    diary_keep_note(
        c->diary, (struct status_entry){
                      .kind = STATUS_CHANGED,
                      .key = notice,
                      .group = r->group,
                      .name = r->name,
                      .cause = UPDATENEWS_CONFLICT,
                      .message = mem_printf(_("%s was changed both here and on "
                                              "another computer of yours: %s"),
                                            name, notice)});
    free(name);
}

void transfer_tell_own_files(struct core *c, const struct item_record *r,
                             struct storage *s)
{
    bool is_conflict = false;
    char *notice = storage_update_take_notice(s, &is_conflict);

    if (notice != NULL) {
        core_notice(c, NOTICE_WARNING, r->group, r->name, "%s", notice);
        if (r->is_original && is_conflict) {
            note_conflict(c, r, notice);
        }
        free(notice);
    }
}

/* ---- Answers ------------------------------------------------------------ */

enum answer_kind { ANSWER_AT_ONCE, ANSWER_COMPLETE, ANSWER_DOWNLOAD };

/* Scripts know the answer about a copy as the main row with another path, and
 * the size of the copy's own selection. */
static void fill_further(const struct transfer *t, uint64_t request,
                         struct row_transfer *out)
{
    const struct item_record *r = t->record;
    const struct index_row *source = transfer_find_source(t);
    const struct choice_sum sum = transfer_sum(t);
    char *name, *path, *text;

    if (source == NULL) {
        transfer_fill_row(t, out);
        return;
    }
    transfer_row_fill(t->core, source, out);
    name = spelling_shown(r->name);
    path = mem_printf("%s/%s", r->directory, r->file_name);
    text = mem_printf(
        source->is_paused
            ? _("%s was on this computer already: copied to %s from %s")
            : _("%s was on this computer already: copied to %s, and still "
                "shared from %s"),
        name, path, out->path);
    task_set_text(t->core, request, text);
    mem_set_string(&out->name, r->name);
    mem_set_string(&out->path, path);
    out->is_main = false;
    out->size = sum.bytes;
    out->have = sum.bytes_here;
    free(text);
    free(path);
    free(name);
}

/* `share` fails if it could not read something, or cannot send all of its
 * version. The reply keeps its row, since the rest is published. */
static void refuse_unread(const struct transfer *t, struct event *reply)
{
    const char *list = receipt_report(t->receipt)->left_out;
    struct leftout unread = {0};
    struct leftout_entry entry;

    while (leftout_next(&list, &entry)) {
        if (omission_is_unread(entry.cause)) {
            leftout_add(&unread, entry.path, entry.cause);
        }
        free(entry.path);
    }
    list = receipt_report(t->receipt)->lost;
    while (leftout_next(&list, &entry)) {
        leftout_add(&unread, entry.path, entry.cause);
        free(entry.path);
    }
    if (unread.total > 0) {
        char *top = mem_join(t->record->directory, t->record->file_name);
        char *share = status_command("share", top, t->record->group, NULL);
        char *advice =
            omission_advise(&unread, (struct omission_place){top, share});

        reply->code = P2P_EIO;
        free(reply->text);
        reply->text = mem_printf(_("%s is shared, except for %s"), top, advice);
        free(advice);
        free(share);
        free(top);
    }
    leftout_close(&unread);
}

/* `get` fails while the copy has stray files. The reply keeps its row, since
 * the rest is up to date. */
static void refuse_strays(const struct transfer *t, struct event *reply)
{
    char *text = transfer_strays_error(t->row, t->record->filter);

    if (text != NULL) {
        reply->code = P2P_ENOENT;
        free(reply->text);
        reply->text = text;
    }
}

/* Who waited for the files is told what is not as the sharer has it. */
static struct event *make_reply(struct transfer *t, uint64_t request,
                                enum answer_kind kind)
{
    struct event *e = event_new(EVENT_REPLY);
    struct row_transfer *row;

    e->request = request;
    rows_init(&e->rows, ROWS_TRANSFERS);
    row = rows_add(&e->rows);
    if (kind == ANSWER_DOWNLOAD && t->row->role == INDEX_FURTHER) {
        fill_further(t, request, row);
    } else if (t->row->role == INDEX_FURTHER) {
        transfer_row_fill_listed(t->core,
                                 filelist_loaded(t->core->files, t->row->group),
                                 t->row, row);
    } else {
        transfer_fill_row(t, row);
    }
    if (request == receipt_report(t->receipt)->request) {
        row->left_out = mem_strdup(receipt_report(t->receipt)->left_out);
        row->first_hidden = hidden_names_list(t->record->manifest);
    }
    if (kind == ANSWER_DOWNLOAD) {
        const struct choice_sum sum =
            selection_sum_excluded(t->record->filter, t->record->manifest);

        row->excluded_files = sum.files;
        row->excluded_size = sum.bytes;
    }
    if (kind != ANSWER_AT_ONCE) {
        const char *first = task_text(t->core, request);
        char *differs = transfer_names_fill_row(t, row);

        e->text = first != NULL && differs != NULL
                      ? mem_printf("%s; %s", first, differs)
                      : mem_strdup(differs);
        free(differs);
    }
    if (kind == ANSWER_DOWNLOAD) {
        refuse_strays(t, e);
    }
    /* The TUI has its warning, and goes on with the dialog that it is in. */
    if (request == receipt_report(t->receipt)->request &&
        !core_is_of_screen(t->core, request)) {
        refuse_unread(t, e);
    }
    return e;
}

void transfer_reply_row(struct transfer *t, uint64_t request)
{
    if (request != 0) {
        core_post(t->core, make_reply(t, request, ANSWER_AT_ONCE));
    }
}

static void arm_patience(const struct waiting *w)
{
    struct timer *patience = w->transfer->core->patience;

    if (w->goal == GOAL_COMPLETE && w->request != 0 &&
        !timer_is_running(patience)) {
        timer_start(patience, PATIENCE_MS);
    }
}

uint64_t transfer_waiter_take(struct waiting *w)
{
    const uint64_t request = w->request;

    STAILQ_REMOVE(&w->transfer->waiters[w->goal], w, waiting, link);
    task_disown(w->transfer->core, request, w);
    map_free(w->paths, NULL);
    free(w);
    return request;
}

/* Take the waiter, and tell its download request the result. Returns the
 * command that is to be answered now, or 0. */
static uint64_t transfer_waiter_end(struct waiting *w, int code,
                                    const char *why)
{
    struct transfer *t = w->transfer;
    transfer_end_cb *on_end = w->on_end;
    void *owner = w->owner;
    const uint64_t request = transfer_waiter_take(w);

    if (on_end != NULL && on_end(owner, t->row, code, why)) {
        return 0;
    }
    if (request != 0) {
        transfer_tell_unawaited(t);
    }
    return request;
}

void transfer_waiter_move(struct waiting *w, enum transfer_goal goal)
{
    struct transfer *t = w->transfer;

    STAILQ_REMOVE(&t->waiters[w->goal], w, waiting, link);
    w->goal = goal;
    STAILQ_INSERT_TAIL(&t->waiters[goal], w, link);
    arm_patience(w);
}

/* A download that nobody serves has lent its swarm to another copy. NULL for a
 * file. */
static const struct row_transfer *fill_yielding(const struct transfer *t,
                                                struct row_transfer *row)
{
    char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);

    if (names == NULL) {
        return NULL;
    }
    row->missing = transfer_missing_lines(t);
    row->reason = mem_printf(_("missing: %s; %s"), names,
                             _("nobody online has it; try again later"));
    free(names);
    return row;
}

/* A refusal that lists the missing files, if the download waits for some. */
void transfer_waiter_refuse(struct waiting *w, int code, const char *why)
{
    struct transfer *t = w->transfer;
    const struct transfer *active =
        t->row->is_standby ? transfer_active(t->core, t->hash) : t;
    const bool was_paused = t->row->is_paused;
    struct event *e = event_new(EVENT_REPLY);
    const struct row_transfer *row = NULL;
    struct rows rows;
    char *names;

    rows_init(&rows, ROWS_TRANSFERS);
    if (w->request != 0 && code == P2P_ECANCELED && active != NULL &&
        transfer_is_in(active, STAGE_LOADING)) {
        transfer_fill_row(active, rows_add(&rows));
        row = rows.transfers->missing != NULL ? rows.transfers : NULL;
    } else if (w->request != 0 && code == P2P_ECANCELED && t->row->yields) {
        row = fill_yielding(t, rows_add(&rows));
    }
    names = row != NULL ? transfer_missing_text(t, MISSING_IN_SENTENCE) : NULL;
    e->request = transfer_waiter_end(w, code, why);
    e->code = code;
    rows_init(&e->rows, ROWS_FIELDS);
    if (row != NULL) {
        core_add_field(&e->rows, "reason", _("Why"), row->reason);
        core_add_field(&e->rows, "missing", _("Missing"), row->missing);
    }
    if (code == P2P_ECANCELED && t->row->is_paused && !was_paused) {
        core_add_field(&e->rows, "paused", _("Paused"), why);
    }
    if (e->request != 0 && e->rows.count > 0) {
        /* The reason promises what a paused download does not do. */
        if (names != NULL && t->row->is_paused && !t->row->yields) {
            e->text = mem_printf(_("%s; missing: %s"), why, names);
        } else if (row != NULL) {
            e->text = mem_printf("%s; %s", why, row->reason);
        } else {
            e->text = mem_strdup(why);
        }
        core_post(t->core, e);
    } else {
        core_reply(t->core, e->request, code, why);
        event_free(e);
    }
    rows_close(&rows);
    free(names);
}

/* Of an unfinished one: it is neither there nor to be downloaded. */
static bool is_changed(const struct transfer *t, const struct manifest_file *f)
{
    return !choice_is_whole(f, content_verified(t->content)) &&
           (t->record->complete ||
            choice_is_whole(f, storage_skipped(content_storage(t->content))));
}

bool transfer_has_changed(const struct transfer *t, const struct map *paths)
{
    const struct item_record *r = t->record;

    if (paths == NULL || t->content == NULL ||
        (t->row->role == INDEX_FURTHER && t->record->complete)) {
        return t->is_damaged;
    }
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct manifest_file *f = &r->manifest->files[i];

        if (choice_has(r->chosen, i) && is_changed(t, f) &&
            map_get_text(paths, f->path) != NULL) {
            return true;
        }
    }
    return false;
}

/* Scripts know the code `verify` only of a whole copy that was complete. */
void transfer_refuse_changed(struct waiting *w)
{
    const struct transfer *t = w->transfer;
    char *text = transfer_missing_changes(t);

    transfer_waiter_refuse(
        w,
        w->was_whole && t->row->role == INDEX_MAIN ? P2P_EVERIFY : P2P_EEXIST,
        text);
    free(text);
}

void transfer_refuse_unfit(struct transfer *t, uint64_t request)
{
    char *decay = transfer_bitrot_text(t, false);
    char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);
    char *text = mem_printf(
        "%s%s%s", names != NULL ? names : "", names != NULL ? ": " : "",
        transfer_is_at_original(t)
            ? _("some pieces on disk no longer match; put the file "
                "back, share it again, or move it away and download it")
            : _("some pieces on disk no longer match; 'verify "
                "--repair' downloads them again"));

    if (t->unreadable != NULL) {
        core_reply(t->core, request, t->unreadable_code, t->unreadable);
    } else {
        text = transfer_missing_advise_revert(t, transfer_advise(t, text));
        core_reply(t->core, request, P2P_EVERIFY, decay != NULL ? decay : text);
    }
    free(text);
    free(names);
    free(decay);
}

void transfer_refuse_outdated(struct transfer *t, uint64_t request)
{
    core_reply(t->core, request, P2P_ENOENT,
               t->row->wish == INDEX_NOT_WANTED
                   ? _("it was withdrawn from its group")
                   : _("this version is no longer shared; 'get' brings "
                       "the newest"));
}

void transfer_refuse_waiters(struct transfer *t, enum transfer_goal goal,
                             int code, const char *why)
{
    /* `why` may be t->reason, which is freed if a refusal pauses `t`. */
    char *text = mem_strdup(why);
    struct waiting *w;

    while ((w = STAILQ_FIRST(&t->waiters[goal])) != NULL) {
        transfer_waiter_refuse(w, code, text);
    }
    free(text);
}

void transfer_refuse_all(struct transfer *t, int code, const char *why)
{
    for (enum transfer_goal goal = 0; goal < GOALS; goal++) {
        transfer_refuse_waiters(t, goal, code, why);
    }
}

struct event *transfer_download_reply(struct transfer *t, uint64_t request)
{
    return make_reply(t, request, ANSWER_DOWNLOAD);
}

static void answer_waiter(struct waiting *w)
{
    struct transfer *t = w->transfer;
    const enum answer_kind kind =
        w->on_end != NULL ? ANSWER_DOWNLOAD : ANSWER_COMPLETE;
    const uint64_t request = transfer_waiter_end(w, 0, NULL);

    if (request != 0) {
        core_post(t->core, make_reply(t, request, kind));
    }
}

void transfer_answer_complete(struct transfer *t)
{
    struct waiting *w = STAILQ_FIRST(&t->waiters[GOAL_COMPLETE]);

    if (t->row->role == INDEX_FURTHER) { /* its disk may be unmounted next */
        filecache_forget(content_storage(t->content));
    }
    if (w->scope == SCOPE_REPAIR) { /* it has waited for an update */
        transfer_waiter_move(w, GOAL_CHECK);
    } else if (w->scope != SCOPE_NONE && t->is_damaged) {
        transfer_refuse_unfit(t, transfer_waiter_take(w));
    } else if (w->needs_intact && transfer_has_changed(t, w->paths)) {
        transfer_refuse_changed(w);
    } else {
        answer_waiter(w);
    }
}

void transfer_answer_settled(struct transfer *t)
{
    struct waiting *w;

    while ((w = STAILQ_FIRST(&t->waiters[GOAL_SETTLED])) != NULL) {
        const transfer_reply_fn reply = w->reply;

        reply(t, transfer_waiter_take(w));
    }
}

static void cancel_wait(void *waiting)
{
    struct waiting *w = waiting;
    struct transfer *t = w->transfer;
    char *text = transfer_stopped_text(t);

    if (!t->row->is_paused && (!t->record->complete || w->on_end != NULL)) {
        task_set_sequel(t->core, w->request, "download");
    } else if (transfer_is_checking(t)) {
        task_set_sequel(t->core, w->request, "check");
    }
    transfer_waiter_refuse(w, P2P_ECANCELED, text);
    free(text);
    transfer_touch(t);
}

struct waiting *transfer_waiter_add(struct transfer *t, enum transfer_goal goal,
                                    uint64_t request)
{
    struct waiting *w = mem_alloc(sizeof *w);

    *w = (struct waiting){.transfer = t,
                          .request = request,
                          .goal = goal,
                          .was_whole =
                              t->record->complete && t->record->chosen == NULL};
    if (goal != GOAL_SETTLED) { /* a wish cannot be taken back */
        task_own(t->core, request, cancel_wait, w);
    }
    STAILQ_INSERT_TAIL(&t->waiters[goal], w, link);
    arm_patience(w);
    return w;
}

static struct map *list_paths(const struct manifest *m,
                              const struct bitfield *files)
{
    struct map *paths = map_new();

    for (uint32_t i = bitfield_next_set(files, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(files, i + 1)) {
        (void)map_put_text(paths, m->files[i].path, paths);
    }
    return paths;
}

struct waiting *transfer_answer_later(struct transfer *t, uint64_t request,
                                      const struct transfer_ask *ask)
{
    struct waiting *w;

    if (request == 0 && ask->on_end == NULL) {
        return NULL;
    }
    w = transfer_waiter_add(t, GOAL_COMPLETE, request);
    w->on_end = ask->on_end;
    w->owner = ask->owner;
    w->needs_intact = ask->files != NULL;
    if (ask->files != NULL && !bitfield_is_full(ask->files)) {
        w->paths = list_paths(t->record->manifest, ask->files);
    }
    return w;
}

void transfer_when_settled(struct transfer *t, uint64_t request,
                           transfer_reply_fn reply)
{
    if (request != 0) {
        transfer_waiter_add(t, GOAL_SETTLED, request)->reply = reply;
        transfer_touch(t);
    }
}

/* ---- Why ---------------------------------------------------------------- */

static char *say_all_is_well(const struct row_transfer *row)
{
    char rate[UNITS_TEXT];

    if (row->state == TRANSFER_SHARING || row->state == TRANSFER_STOPPED) {
        return mem_strdup(_("nothing limits it: it is complete"));
    }
    if (row->rate_down == 0) {
        return mem_strdup(
            _("nothing is known to limit it; ask again in a few seconds"));
    }
    return mem_printf(
        _("nothing limits it: it arrives as fast as the network allows, %s"),
        units_rate(row->rate_down, rate));
}

/* Of the other routes only a relay is named, since it is a cause. */
static void add_udp_source(const struct transfer *t, struct row_transfer *row)
{
    const struct row_peer *best = NULL;
    struct rows peers;

    if (t->swarm == NULL || !transfer_is_in(t, STAGE_LOADING)) {
        return;
    }
    rows_init(&peers, ROWS_PEERS);
    swarm_get_peers(t->swarm, &peers);
    for (size_t i = 0; i < peers.count; i++) {
        const struct row_peer *p = rows_at(&peers, i);

        if (p->is_udp && (best == NULL || p->rate_down > best->rate_down)) {
            best = p;
        }
    }
    if (best != NULL) {
        char *reason = row->reason;

        row->reason = mem_printf(_("%s; %s is connected directly, over UDP"),
                                 reason, best->user);
        free(reason);
    }
    rows_close(&peers);
}

static void reply_why(struct transfer *t, uint64_t request)
{
    const char *refusal = announce_refusal(t->core->announce, t->row);
    struct row_transfer *row;
    struct rows rows, fields;

    rows_init(&rows, ROWS_TRANSFERS);
    row = rows_add(&rows);
    transfer_fill_row(t, row);
    if (row->cause == NULL && refusal != NULL) {
        row->cause = mem_strdup(obstacle_type(OBSTACLE_TOO_MANY_ITEMS)->word);
        row->reason = mem_strdup(refusal);
    } else if (row->cause == NULL) {
        row->cause = mem_strdup("none");
        row->reason = say_all_is_well(row);
    }
    add_udp_source(t, row);
    rows_init(&fields, ROWS_FIELDS);
    core_add_field(&fields, "cause", _("Cause"), row->cause);
    core_add_field(&fields, "reason", _("Why"), row->reason);
    transfer_add_names(t, row, &fields);
    core_reply_rows(t->core, request, &fields);
    rows_close(&rows);
}

void transfer_answer_why(struct transfer *t, uint64_t request)
{
    transfer_when_settled(t, request, reply_why);
}

/* ---- Patience ----------------------------------------------------------- */

struct asking {
    struct core *core;
    struct index_key row;
};

/* When the member was here last; 0: is here, or nobody knows. */
static int64_t last_seen(json_t *result, const char *user)
{
    json_t *one;
    size_t i;

    json_array_foreach(json_object_get(result, "members"), i, one)
    {
        const char *name = json_string_value(json_object_get(one, "user"));

        if (name != NULL && strcmp(name, user) == 0 &&
            !json_is_true(json_object_get(one, "online"))) {
            return core_json_integer(one, "seen");
        }
    }
    return 0;
}

/* For a folder that is here in part, and waits for its author; else NULL. The
 * author herself needs the whole reason, which says how to get files back. */
static char *describe_part(const struct transfer *t)
{
    const struct item_record *r = t->record;
    const enum obstacle obstacle = transfer_why_obstacle(t);
    const struct row_transfer *row;
    struct rows rows;
    char *text = NULL;

    rows_init(&rows, ROWS_TRANSFERS);
    transfer_fill_row(t, rows_add(&rows));
    row = rows.transfers;
    if (row->missing != NULL && r->publisher[0] != '\0' &&
        !text_equal(r->publisher, profile_user(t->core->profile)) &&
        (obstacle == OBSTACLE_NO_HOLDER || obstacle == OBSTACLE_NO_TRACKER)) {
        char *name = spelling_shown(r->name);
        char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);

        text = mem_printf(_("%s: %u of %u files are downloaded. The rest (%s) "
                            "comes when %s is online."),
                          name, (unsigned)row->files_here, (unsigned)row->files,
                          names, r->publisher);
        free(names);
        free(name);
    }
    rows_close(&rows);
    return text;
}

static void tell(struct transfer *t, const char *why, int64_t seen)
{
    const struct item_record *r = t->record;
    char ago[UNITS_TEXT];

    if (seen > 0) {
        transfer_post_warning(
            t,
            mem_printf(_("%s waits: %s; %s shared it, and was online %s ago"),
                       r->name, why, r->publisher,
                       units_duration(clock_wall() - seen, ago)),
            describe_part(t));
    } else {
        transfer_post_warning(t, mem_printf(_("%s waits: %s"), r->name, why),
                              NULL);
    }
}

/* Why it stands still; free(), or NULL when it does not. */
static char *why_still(const struct transfer *t)
{
    return transfer_shown_state(t) == TRANSFER_WAITING
               ? transfer_describe(t).reason
               : NULL;
}

static void on_members(void *arg, int code, const char *text, json_t *result)
{
    struct asking *a = arg;
    const struct index_row *row = index_find(a->core->index, &a->row);
    struct transfer *t = row != NULL ? row->transfer : NULL;
    char *why = t != NULL && transfer_is_awaited(t, GOAL_COMPLETE)
                    ? why_still(t)
                    : NULL;

    (void)text;
    if (why != NULL) {
        tell(t, why, code == 0 ? last_seen(result, t->record->publisher) : 0);
    }
    free(why);
    free(a);
}

/* Tells that it waits for the tracker on a member's computer, with a "brief"
 * text for a person at a shell. Returns false if it waits for something else.
 */
static bool tell_host_away(struct transfer *t, const char *why)
{
    struct core *c = t->core;
    const struct item_record *r = t->record;
    const struct route route = route_of(c, r->group);
    const char *owner = route_owner(c, route.pin);
    const bool is_away =
        owner != NULL && !text_equal(owner, profile_user(c->profile)) &&
        transfer_why_obstacle(t) == OBSTACLE_NO_TRACKER &&
        !route_is_open(c, r->group) && !route_is_connecting(c, r->group);

    if (is_away) {
        char *name = spelling_shown(r->name);
        char *brief = text_equal(owner, r->publisher) ? describe_part(t) : NULL;

        if (brief == NULL) {
            brief = mem_printf(_("%s's computer does not answer. %s waits for "
                                 "somebody who has it."),
                               owner, name);
        }
        transfer_post_warning(t, mem_printf(_("%s waits: %s"), name, why),
                              brief);
        free(name);
    }
    return is_away;
}

static void explain(struct transfer *t, const char *why)
{
    struct core *c = t->core;
    struct asking *a;

    t->is_explained = true;
    if (tell_host_away(t, why)) {
        return;
    }
    if (t->record->publisher[0] == '\0' || swarm_awaits_resume(&t->loaded) ||
        !route_is_open(c, t->record->group)) {
        tell(t, why, 0);
        return;
    }
    a = mem_calloc(1, sizeof *a);
    a->core = c;
    a->row = t->row->key;
    route_call(c, t->record->group, "group.members",
               json_pack("{s:s}", "group", t->record->group), on_members, a);
}

/* Nobody should wait without a word. */
void transfer_lose_patience(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;
    bool is_waiting = false;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        char *why = transfer_has_command(t) ? why_still(t) : NULL;

        is_waiting = is_waiting || transfer_has_command(t);
        if (why == NULL) {
            t->is_explained = false; /* it moves; next time it is news */
        } else if (!t->is_explained) {
            explain(t, why);
        }
        free(why);
    }
    if (is_waiting && !c->is_stopping) {
        timer_start(c->patience, PATIENCE_MS);
    }
}
