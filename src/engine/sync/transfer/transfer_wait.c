/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_wait.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/receipt.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/inflight.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/further.h"
#include "engine/local/update/storage_update.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_names.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "engine/sync/transfer/transfer_decay.h"
#include "util/units.h"

enum { PATIENCE_MS = 5000 /* members are called meanwhile */ };

void transfer_tell_own_files(struct core *c, const struct item_record *r,
                             struct storage *s)
{
    char *notice = storage_update_take_notice(s);

    if (notice != NULL) {
        core_notice(c, NOTICE_WARNING, r->group, r->name, "%s", notice);
        free(notice);
    }
}

/* ---- Copies ------------------------------------------------------------- */

/* The item was here already, and is wanted in another place. */
struct copying {
    struct core *core;
    uint64_t request;
    struct profiledb *db;
    struct item_record *record; /* of the copy */
    struct filejob_wish wish;
    struct storage *copy;
    uint8_t hash[MANIFEST_HASH];
    atomic_bool is_cancelled;
    struct err err;
};

static void copy_drop(void *arg)
{
    struct copying *k = arg;

    storage_unref(k->copy);
    item_record_free(k->record);
    filejob_wish_close(&k->wish);
    free(k);
}

static void copy_work(void *arg)
{
    struct copying *k = arg;

    k->err.code = further_update(k->db, k->record, &k->wish, &k->is_cancelled,
                                 &k->copy, &k->err);
}

/* The answer is about the copy, and says where the item is shared from. */
static void tell_copied(const struct copying *k, const struct transfer *t)
{
    struct event *e = event_new(EVENT_REPLY);
    struct row_transfer *row;
    char *copied, *differs, *name;

    e->request = k->request;
    if (t != NULL) {
        rows_init(&e->rows, ROWS_TRANSFERS);
        row = rows_add(&e->rows);
        transfer_fill_row(t, row);
        name = spelling_shown(t->record->name);
        copied = mem_printf(_("%s was on this computer already: copied to "
                              "%s/%s, and still shared from %s"),
                            name, k->record->directory,
                            strrchr(storage_path(k->copy), '/') + 1, row->path);
        differs = transfer_names_fill_row(t, k->copy, row);
        e->text = differs != NULL ? mem_printf("%s; %s", copied, differs)
                                  : mem_strdup(copied);
        mem_set_string(&row->path, storage_path(k->copy));
        free(differs);
        free(copied);
        free(name);
    }
    core_post(k->core, e);
}

static void copy_done(void *arg)
{
    struct copying *k = arg;
    struct transfer *t = transfer_live(k->core, k->hash);

    if (t != NULL && t->copies > 0) {
        t->copies--;
    }
    if (k->copy != NULL) {
        transfer_tell_own_files(k->core, k->record, k->copy);
    }
    if (k->err.code < 0) {
        core_reply(k->core, k->request, k->err.code, k->err.text);
    } else {
        tell_copied(k, t);
    }
    copy_drop(k);
}

static void cancel_copy(void *copying)
{
    struct copying *k = copying;

    atomic_store(&k->is_cancelled, true);
}

static struct item_record *further_record(const struct item_record *main_copy,
                                          const struct transfer_ask *ask)
{
    const struct item_record r = {
        .group = main_copy->group,
        .name = main_copy->name,
        .directory = ask->directory,
        .file_name = ask->file_name,
        .listing = main_copy->listing,
        .is_further = true,
        .entry = ask->entry,
        .chosen = ask->files != NULL && !bitfield_is_full(ask->files)
                      ? ask->files
                      : NULL,
        .manifest = main_copy->manifest};

    return item_record_copy(&r);
}

static void start_copy(struct transfer *t, struct waiting *w)
{
    struct copying *k = mem_calloc(1, sizeof *k);
    struct disk_job job = {.work = copy_work,
                           .done = copy_done,
                           .drop = copy_drop,
                           .arg = k,
                           .lane = t->core->pool, /* two may name one place */
                           .class = DISK_BULK};

    k->core = t->core;
    k->request = w->request;
    k->db = content_db(t->content);
    k->record = further_record(t->record, &w->ask);
    transfer_fill_wish(t, k->record, &k->wish);
    memcpy(k->hash, t->hash, sizeof k->hash);
    t->copies++;
    inflight_own(t->core->inflight, k->request, cancel_copy, k);
    disk_submit(t->core->port, &job);
}

/* ---- Answers ------------------------------------------------------------ */

/* Who waited for the files is told what is not as the sharer has it. */
static void reply_row(struct transfer *t, uint64_t request, bool has_waited)
{
    struct event *e = event_new(EVENT_REPLY);
    struct row_transfer *row;

    e->request = request;
    rows_init(&e->rows, ROWS_TRANSFERS);
    row = rows_add(&e->rows);
    transfer_fill_row(t, row);
    if (request == receipt_report(t->receipt)->request) {
        row->left_out = mem_strdup(receipt_report(t->receipt)->left_out);
    }
    if (has_waited) {
        e->text = transfer_names_fill_row(t, NULL, row);
    }
    core_post(t->core, e);
}

void transfer_reply_row(struct transfer *t, uint64_t request)
{
    if (request != 0) {
        reply_row(t, request, false);
    }
}

static void arm_patience(const struct waiting *w)
{
    struct timer *patience = w->transfer->core->patience;

    if (w->goal == GOAL_COMPLETE && (w->request & CORE_OWN_REQUEST) == 0 &&
        !timer_is_running(patience)) {
        timer_start(patience, PATIENCE_MS);
    }
}

uint64_t transfer_waiter_take(struct waiting *w)
{
    const uint64_t request = w->request;

    STAILQ_REMOVE(&w->transfer->waiters[w->goal], w, waiting, link);
    inflight_disown(w->transfer->core->inflight, request, w);
    bitfield_free(w->ask.files);
    free(w->ask.directory);
    free(w->ask.file_name);
    free(w);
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

/* A refusal that lists the missing files, if the download waits for some. */
static void refuse(struct transfer *t, uint64_t request, int code,
                   const char *why)
{
    struct rows rows;
    const struct row_transfer *row;

    rows_init(&rows, ROWS_TRANSFERS);
    if (code == P2P_ECANCELED && transfer_is_in(t, STAGE_LOADING)) {
        transfer_fill_row(t, rows_add(&rows));
    }
    row = rows.transfers;
    if (rows.count == 0 || row->missing == NULL) {
        core_reply(t->core, request, code, why);
    } else {
        struct event *e = event_new(EVENT_REPLY);

        e->request = request;
        e->code = code;
        e->text = mem_printf("%s; %s", why, row->reason);
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "reason", _("Why"), row->reason);
        core_add_field(&e->rows, "missing", _("Missing"), row->missing);
        core_post(t->core, e);
    }
    rows_close(&rows);
}

/* Of an unfinished one: it is neither there nor to be downloaded. */
static bool is_changed(const struct transfer *t, const struct manifest_file *f)
{
    return !choice_is_whole(f, content_verified(t->content)) &&
           (t->record->complete ||
            choice_is_whole(f, storage_skipped(content_storage(t->content))));
}

bool transfer_has_changed(const struct transfer *t,
                          const struct bitfield *files)
{
    const struct item_record *r = t->record;

    if (files == NULL || bitfield_is_full(files) || t->content == NULL) {
        return t->is_damaged;
    }
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        if (bitfield_test(files, i) && choice_has(r->chosen, i) &&
            is_changed(t, &r->manifest->files[i])) {
            return true;
        }
    }
    return false;
}

/* Scripts know the code `verify` only of a whole copy that was complete. */
void transfer_refuse_changed(struct transfer *t, uint64_t request,
                             bool was_complete)
{
    char *text = transfer_missing_changes(t);

    core_reply(t->core, request,
               was_complete && t->record->chosen == NULL ? P2P_EVERIFY
                                                         : P2P_EEXIST,
               text);
    free(text);
}

void transfer_refuse_unfit(struct transfer *t, uint64_t request)
{
    char *decay = transfer_decay_text(t, false);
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
        core_reply(t->core, request, P2P_EVERIFY, decay != NULL ? decay : text);
    }
    free(text);
    free(names);
    free(decay);
}

void transfer_refuse_outdated(struct transfer *t, uint64_t request)
{
    core_reply(t->core, request, P2P_ENOENT,
               _("this version is no longer shared; 'download_file' brings "
                 "the newest"));
}

void transfer_refuse_waiters(struct transfer *t, enum transfer_goal goal,
                             int code, const char *why)
{
    struct waiting *w;

    while ((w = STAILQ_FIRST(&t->waiters[goal])) != NULL) {
        refuse(t, transfer_waiter_take(w), code, why);
    }
}

void transfer_refuse_all(struct transfer *t, int code, const char *why)
{
    for (enum transfer_goal goal = 0; goal < GOALS; goal++) {
        transfer_refuse_waiters(t, goal, code, why);
    }
}

void transfer_answer_complete(struct transfer *t)
{
    struct waiting *w = STAILQ_FIRST(&t->waiters[GOAL_COMPLETE]);
    const bool was_complete = w->was_complete;

    if (w->scope == SCOPE_REPAIR) { /* it has waited for an update */
        transfer_waiter_move(w, GOAL_CHECK);
    } else if (w->scope != SCOPE_NONE && t->is_damaged) {
        transfer_refuse_unfit(t, transfer_waiter_take(w));
    } else if (w->ask.directory != NULL) {
        start_copy(t, w);
        (void)transfer_waiter_take(w);
    } else if (w->ask.files != NULL && transfer_has_changed(t, w->ask.files)) {
        transfer_refuse_changed(t, transfer_waiter_take(w), was_complete);
    } else if ((w->request & CORE_OWN_REQUEST) != 0) { /* nobody reads a row */
        core_reply(t->core, transfer_waiter_take(w), 0, NULL);
    } else {
        reply_row(t, transfer_waiter_take(w), true);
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

bool transfer_is_elsewhere(const struct transfer *t,
                           const struct transfer_ask *ask)
{
    return ask->directory != NULL &&
           (strcmp(ask->directory, t->record->directory) != 0 ||
            strcmp(ask->file_name, t->record->file_name) != 0);
}

/* The first place may be a disk on which it never finishes. */
static void tell_elsewhere(const struct transfer *t, const char *directory)
{
    const struct item_record *r = t->record;

    core_notice(t->core, NOTICE_WARNING, r->group, r->name,
                _("%s must first finish in %s, where its download began; to "
                  "download it only to %s, 'remove' it and try again"),
                r->name, r->directory, directory);
}

static void cancel_wait(void *waiting)
{
    struct waiting *w = waiting;
    struct transfer *t = w->transfer;
    char *text = transfer_stopped_text(t);

    refuse(t, transfer_waiter_take(w), P2P_ECANCELED, text);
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
                          .was_complete = t->record->complete};
    if (goal != GOAL_SETTLED) { /* a wish cannot be taken back */
        inflight_own(t->core->inflight, request, cancel_wait, w);
    }
    STAILQ_INSERT_TAIL(&t->waiters[goal], w, link);
    arm_patience(w);
    return w;
}

void transfer_answer_later(struct transfer *t, uint64_t request,
                           const struct transfer_ask *ask)
{
    struct waiting *w;

    if (request == 0) {
        return;
    }
    w = transfer_waiter_add(t, GOAL_COMPLETE, request);
    w->ask.files = choice_copy(ask->files);
    if (transfer_is_elsewhere(t, ask)) {
        w->ask.directory = mem_strdup(ask->directory);
        w->ask.file_name = mem_strdup(ask->file_name);
        w->ask.entry = ask->entry;
        if (!t->record->complete && !t->is_update &&
            strcmp(ask->directory, t->record->directory) != 0) {
            tell_elsewhere(t, ask->directory);
        }
    }
}

void transfer_when_settled(struct transfer *t, uint64_t request,
                           transfer_reply_fn reply)
{
    if (request != 0) {
        transfer_waiter_add(t, GOAL_SETTLED, request)->reply = reply;
        transfer_touch(t);
    }
}

void transfer_cancel_copies(struct core *c)
{
    inflight_cancel_each(c->inflight, cancel_copy);
}

/* ---- Why ---------------------------------------------------------------- */

static char *say_all_is_well(const struct row_transfer *row)
{
    char rate[UNITS_TEXT];

    if (row->state == TRANSFER_SHARING || row->state == TRANSFER_STOPPED) {
        return mem_strdup(_("nothing holds it back: it is complete"));
    }
    if (row->rate_down == 0) {
        return mem_strdup(
            _("nothing is known to hold it back; ask again in a few seconds"));
    }
    return mem_printf(_("nothing holds it back: it arrives as fast as the "
                        "network allows, %s"),
                      units_rate(row->rate_down, rate));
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
        row->cause = mem_strdup("too_many_items");
        row->reason = mem_strdup(refusal);
    } else if (row->cause == NULL) {
        row->cause = mem_strdup("none");
        row->reason = say_all_is_well(row);
    }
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
    uint8_t hash[MANIFEST_HASH];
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

static void tell(struct transfer *t, const char *why, int64_t seen)
{
    const struct item_record *r = t->record;
    char ago[UNITS_TEXT];

    if (seen > 0) {
        core_notice(t->core, NOTICE_WARNING, r->group, r->name,
                    _("%s waits: %s; %s shared it, and was online %s ago"),
                    r->name, why, t->record->publisher,
                    units_duration(clock_wall() - seen, ago));
    } else {
        core_notice(t->core, NOTICE_WARNING, r->group, r->name,
                    _("%s waits: %s"), r->name, why);
    }
}

/* Why it stands still; free(), or NULL when it does not. */
static char *why_still(const struct transfer *t)
{
    struct rows rows;
    char *why;

    rows_init(&rows, ROWS_TRANSFERS);
    transfer_fill_row(t, rows_add(&rows));
    why = rows.transfers[0].state == TRANSFER_WAITING
              ? mem_strdup(rows.transfers[0].reason)
              : NULL;
    rows_close(&rows);
    return why;
}

static void on_members(void *arg, int code, const char *text, json_t *result)
{
    struct asking *a = arg;
    struct transfer *t = transfer_live(a->core, a->hash);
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

static void explain(struct transfer *t, const char *why)
{
    struct core *c = t->core;
    struct asking *a;

    t->is_explained = true;
    if (t->record->publisher[0] == '\0' ||
        !route_is_open(c, t->record->group)) {
        tell(t, why, 0);
        return;
    }
    a = mem_calloc(1, sizeof *a);
    a->core = c;
    memcpy(a->hash, t->hash, sizeof a->hash);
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
