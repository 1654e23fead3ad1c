/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/status.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/diary/diary.h"
#include "engine/core/diary/updatenews.h"
#include "engine/core/hook/download_hook.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/core/state/login.h"
#include "engine/core/state/pause_text.h"
#include "engine/core/state/task.h"
#include "engine/front/status/status_set_aside.h"
#include "engine/front/status/statusalert.h"
#include "engine/front/status/statusarchive.h"
#include "engine/front/status/statuscause.h"
#include "engine/front/status/statuscensus.h"
#include "engine/front/status/statuslist.h"
#include "engine/front/status/statusremoval.h"
#include "engine/front/status/statussummary.h"
#include "engine/front/status/statuswithdrawal.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/weblink.h"
#include "engine/front/web/weburl.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "engine/local/update/masschange.h"
#include "engine/sync/obstacle/obstacle_entry.h"
#include "engine/sync/follow/follow_status.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/mirror/mirrorstatus.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum {
    SETTLE_MS = 20000, /* after a start, until every cause has shown again */
    POLL_MS = 60000,   /* for causes that change without an event */
    STORE_MS = 86400 * 1000, /* of running time that a crash may forget */
    RECOUNT_MS = 86400 * 1000,
    RECOUNT_ROWS = 1000, /* of a group that each `status` has counted anew */
    CHEAP_ROWS = 10000,  /* their census is taken whenever it is needed */
    PATIENCE_MS = 500,   /* for the tracker's count of copies */
    ROWS_PER_MS = 20,    /* of the pause between larger ones */
};

struct status {
    struct core *core;
    struct rows list;
    struct map *unseen; /* a set: ids from the last run, until found again */
    struct statusalert *alert;
    struct statuscensus census;
    struct map *withdrawn; /* statuswithdrawal_scan() */
    struct timer *poll, *day;
    int64_t began_ms, derived_ms, census_ms, stored_ms;
    uint64_t stored, shown; /* fingerprints */
    size_t trackers;        /* of the account, at the last look */
    bool is_census_old;
    bool needs_engine, has_mirrors_or_rules;
    bool has_set_aside, is_checking_set_aside;
    int64_t set_aside_checked_ms;
};

static int64_t now_of(const struct status *s)
{
    return loop_now_ms(s->core->loop);
}

/* ---- What is not known yet ----------------------------------------------- */

/* A check hides the damage until it ends; an idle folder has not been opened.
 * A dismissal also outlasts an update, and the absence of the disk. */
static bool may_be_damaged(const struct status *s,
                           const struct row_status *entry, bool is_unseen)
{
    const struct index_row *row = NULL;

    while (entry->name != NULL &&
           (row = index_named_copy(s->core->index, entry->name, row)) != NULL) {
        if (text_equal(row->group, entry->group) &&
            (row->state == INDEX_INCOMPLETE ||
                     (row->is_away && row->is_unmounted)
                 ? entry->is_dismissed
             : row->transfer != NULL
                 ? transfer_is_opening(row->transfer) ||
                       transfer_is_being_looked_at(row->transfer) ||
                       path_monitor_is_judging(s->core)
                 : is_unseen &&
                       (row->is_directory || row->state == INDEX_DAMAGED))) {
            return true;
        }
    }
    return false;
}

static bool is_shared(const struct status *s, const struct row_status *entry)
{
    const struct index_row *row =
        entry->name != NULL
            ? transfer_row_named(s->core, entry->group, entry->name)
            : NULL;

    return row != NULL && !row->is_paused;
}

static bool is_ordered(const struct status *s, const struct row_status *entry)
{
    const struct index_row *row = NULL;

    do {
        row = index_named(s->core->index, entry->name, row);
    } while (row != NULL &&
             (row->pending == NULL || !text_equal(row->group, entry->group)));
    return row != NULL;
}

/* A stale entry is kept after a start, until a rule has found its cause again.
 * Otherwise only a dismissal, or the time towards a problem, is worth one. Each
 * new version is ordered before a rule finds the old obstacle again. */
static bool may_lag(const struct status *s, const struct row_status *entry,
                    bool is_unseen)
{
    if (text_equal(entry->cause, STATUS_WITHDRAWN)) {
        return !entry->is_dismissed &&
               transfer_row_named(s->core, entry->group, entry->name) == NULL;
    }
    return (entry->is_dismissed || entry->is_temporary ||
            (is_unseen && entry->kind == STATUS_BEHIND)) &&
           (is_unseen || (entry->name != NULL && is_ordered(s, entry)) ||
            (map_get_text(s->unseen, entry->id) != NULL &&
             !filelist_is_current(s->core->files, entry->group)));
}

/* Does another entry, such as a follow rule's, say why the item is behind? */
static bool is_explained(const struct status *s, const struct row_status *note)
{
    for (size_t i = 0; note->name != NULL && i < s->list.count; i++) {
        const struct row_status *e = &s->list.status[i];

        if (e->kind == STATUS_BEHIND && note->kind == STATUS_BEHIND &&
            !text_equal(e->cause, UPDATENEWS_ENDED) && !e->has_ended &&
            !e->is_dismissed && text_equal(e->name, note->name) &&
            text_equal(e->group, note->group)) {
            return true;
        }
    }
    return false;
}

/* Has the user begun again what this note says has ended? */
static bool is_renewed(const struct status *s, const struct row_status *entry)
{
    const struct index_row *row;

    if (entry->name == NULL || group_find(s->core, entry->group) == NULL) {
        return false;
    }
    row = transfer_row_named(s->core, entry->group, entry->name);
    if (entry->kind == STATUS_BEHIND) { /* a failed order has its own entry */
        return is_ordered(s, entry) || (row != NULL && !row->is_withdrawn);
    }
    return row != NULL ? row->is_watched
                       : mirrorstatus_serves(s->core->mirrors, entry->group,
                                             entry->name);
}

/* Whether the entry says that a download has stalled. A watch has some of the
 * same causes, but its item is an original. */
static bool is_about_download(const struct status *s,
                              const struct row_status *entry)
{
    const struct index_row *row;

    if (entry->name == NULL ||
        (entry->kind != STATUS_STALLED && entry->kind != STATUS_BEHIND)) {
        return false;
    }
    row = transfer_row_named(s->core, entry->group, entry->name);
    if (row != NULL && row->is_original) {
        return false;
    }
    return text_equal(entry->cause, "stalled") ||
           obstacle_entry_find(entry->cause) != RULE_ENTRY_NONE;
}

/* Whether the download of an entry from the last run has visibly gone on or
 * ended, so that its cause will not show again. */
static bool has_stall_ended(const struct status *s,
                            const struct row_status *entry)
{
    const struct index_row *row = NULL;

    if (entry->is_dismissed || !is_about_download(s, entry)) {
        return false;
    }
    while ((row = index_named_copy(s->core->index, entry->name, row)) != NULL) {
        if (text_equal(row->group, entry->group) &&
            row->state == INDEX_INCOMPLETE && !row->is_paused &&
            !transfer_queue_is_receiving(row->transfer)) {
            return false;
        }
    }
    return !follow_status_is_undecided(s->core, entry->group, entry->name);
}

/* Without this, each start would end the entries and begin them anew. */
static bool may_last(void *status, const struct row_status *entry)
{
    const struct status *s = status;
    struct core *c = s->core;
    const bool is_unseen = now_of(s) - s->began_ms < SETTLE_MS &&
                           map_get_text(s->unseen, entry->id) != NULL;
    const bool has_group =
        entry->group != NULL && group_find(c, entry->group) != NULL;

    if (text_equal(entry->cause, UPDATENEWS_ENDED)) {
        return !entry->is_dismissed && !is_renewed(s, entry) &&
               !is_explained(s, entry);
    }
    if (text_equal(entry->cause, WEBCOVER_ENDED)) {
        return !entry->is_dismissed &&
               clock_wall() < entry->since + MASSCHANGE_NOTE_S;
    }
    if (text_equal(entry->cause, UPDATENEWS_CONFLICT)) {
        return !entry->is_dismissed && !status_set_aside_is_note(entry);
    }
    if (is_unseen && has_stall_ended(s, entry)) {
        return false;
    }
    /* The tracker's counts are wrong until our copies are announced. */
    if (is_unseen && entry->kind == STATUS_ONLY_COPY && entry->is_dismissed) {
        return true;
    }
    switch (entry->kind) {
    case STATUS_DAMAGED:
    case STATUS_CHANGED:
        return has_group && may_be_damaged(s, entry, is_unseen);
    case STATUS_UNPUBLISHED:
    case STATUS_BEHIND:
        return has_group && may_lag(s, entry, is_unseen);
    case STATUS_FILES_LOST: /* these two losses are forgotten at a stop */
        return has_group &&
               (text_equal(entry->cause, STATUS_SERVED) ||
                (text_equal(entry->cause, STATUS_WITHDRAWN) &&
                 !statuswithdrawal_is_back(c, entry->group, entry->name))) &&
               !entry->is_dismissed &&
               map_get_text(s->unseen, entry->id) != NULL &&
               clock_wall() < entry->since + MASSCHANGE_NOTE_S;
    case STATUS_FILES_REMOVED:
        return (text_equal(entry->cause, UPDATENEWS_REMOVED) ||
                text_equal(entry->cause, STATUS_IGNORED)) &&
               !entry->is_dismissed &&
               clock_wall() < entry->since + MASSCHANGE_NOTE_S;
    case STATUS_RECOVERY_NOTE:
        return entry->cause != NULL && !entry->is_dismissed;
    case STATUS_COMMAND_FAILED:
        return !entry->is_dismissed &&
               !text_equal(entry->cause, DOWNLOAD_HOOK_BLOCKING);
    case STATUS_TRACKER_DOWN:
        return is_unseen && entry->is_dismissed;
    case STATUS_NO_TRACKER:
        return has_group && !route_is_open(c, entry->group);
    case STATUS_ONLY_COPY:
    case STATUS_CONTINUED:
    case STATUS_UNLISTED:
        return has_group &&
               (entry->kind != STATUS_ONLY_COPY || is_shared(s, entry)) &&
               (s->census.groups == NULL ||
                !filelist_is_current(c->files, entry->group));
    case STATUS_STALLED:
        return s->has_mirrors_or_rules &&
               (is_unseen || (has_group && entry->is_dismissed &&
                              text_equal(entry->cause, "no_holder") &&
                              !route_is_open(c, entry->group)));
    case STATUS_DISK_FULL:
        return is_unseen && index_count_transfers(c->index) > 0;
    case STATUS_OTHER_TRACKER:
        return is_unseen && c->session != NULL &&
               session_logins(c->session) == 0;
    case STATUS_LINK_BROKEN:
        return is_unseen && entry->cause != NULL &&
               weblisten_awaits_router(c->web->listen, WEBSERVER_PUBLIC);
    case STATUS_TWO_HISTORIES:
        return is_unseen && has_group;
    default:
        return false;
    }
}

/* ---- The file ------------------------------------------------------------ */

struct status_file {
    char *path, *text;
};

static void write_file(void *arg)
{
    const struct status_file *f = arg;
    const int rv = fd_replace_file(f->path, f->text, strlen(f->text), 0600);

    if (rv < 0) { /* the profile's database tells the user of such a disk */
        log_info("status", "cannot write %s: %s", f->path, err_text(rv));
    }
}

static void free_file(void *arg)
{
    struct status_file *f = arg;

    free(f->path);
    free(f->text);
    free(f);
}

static uint64_t fingerprint(const struct status *s)
{
    return statuslist_fingerprint(&s->list) + s->needs_engine;
}

static void store(struct status *s)
{
    struct event *e = event_new(EVENT_ROWS);
    struct status_file f = {mem_join(s->core->state_dir, STATUS_FILE), NULL};

    rows_init(&e->rows, ROWS_STATUS);
    status_add(&e->rows, (struct status_entry){.kind = STATUS_NOT_RUNNING,
                                               .is_problem = s->needs_engine,
                                               .message = mem_strdup("-")});
    e->rows.status->since = clock_wall();
    for (size_t i = 0; i < s->list.count; i++) {
        if (s->list.status[i].kind != STATUS_FETCHING) { /* ends with the run */
            rows_copy_row(ROWS_STATUS, rows_add(&e->rows), &s->list.status[i]);
        }
    }
    f.text = status_encode(e);
    event_free(e);
    s->stored = fingerprint(s);
    s->stored_ms = now_of(s);
    disk_submit(s->core->port, &(struct disk_job){.work = write_file,
                                                  .done = free_file,
                                                  .drop = free_file,
                                                  .arg = mem_dup(&f, sizeof f),
                                                  .lane = s,
                                                  .class = DISK_NORMAL});
}

static void load(struct status *s)
{
    struct rows stored;
    const bool is_intact = status_load(s->core->state_dir, &stored);

    rows_init(&s->list, ROWS_STATUS);
    if (!is_intact) {
        profiledb_report(profile_db(s->core->profile),
                         _("%s/%s was damaged, so an alert may come again"),
                         s->core->state_dir, STATUS_FILE);
    }
    for (size_t i = 0; i < stored.count; i++) {
        const struct row_status *entry = &stored.status[i];

        if (entry->kind == STATUS_NOT_RUNNING) {
            s->needs_engine = entry->is_problem;
        } else {
            rows_copy_row(ROWS_STATUS, rows_add(&s->list), entry);
            (void)map_put_text(s->unseen, entry->id, s);
        }
    }
    s->stored = fingerprint(s) + (is_intact ? 0 : UINT32_MAX);
    rows_close(&stored);
}

/* ---- Deriving ------------------------------------------------------------ */

static bool has_temporary(const struct status *s)
{
    for (size_t i = 0; i < s->list.count; i++) {
        if (s->list.status[i].is_temporary) {
            return true;
        }
    }
    return false;
}

static void take_census(struct status *s)
{
    const struct group *g;
    size_t cursor = 0;

    statuscensus_take(s->core, &s->census);
    s->withdrawn = statuswithdrawal_scan(s->core, s->withdrawn);
    while ((g = map_next(s->core->groups, &cursor, NULL, NULL)) != NULL) {
        statuswithdrawal_add(s->core, s->withdrawn, group_name(g),
                             &s->census.entries);
    }
}

static void renew_census(struct status *s, bool may_be_costly)
{
    const size_t rows = index_count(s->core->index, NULL);

    if (rows <= CHEAP_ROWS ||
        (may_be_costly && s->is_census_old &&
         (s->census.groups == NULL ||
          now_of(s) - s->census_ms >= (int64_t)rows / ROWS_PER_MS))) {
        take_census(s);
        s->census_ms = now_of(s);
        s->is_census_old = false;
    }
}

/* A note that is written down already lacks the trackers that come later. */
static void note_new_trackers(struct status *s)
{
    struct core *c = s->core;
    const struct identity *own = profile_identity(c->profile);
    const size_t count = own != NULL ? own->count : 0;

    for (size_t n = MAX(s->trackers, 1); n < count; n++) {
        char *address = login_tracker_address(c, own->deposits[n].pin);

        if (address != NULL && !own->deposits[n].is_bare &&
            profile_note(c->profile) == NULL) {
            char *text = mem_printf(
                _("Check that your recovery note lists the tracker %s. A new "
                  "computer needs it to find your groups there."),
                address);

            diary_keep_note(c->diary,
                            (struct status_entry){.kind = STATUS_RECOVERY_NOTE,
                                                  .key = address,
                                                  .cause = "new_tracker",
                                                  .message = text});
        }
        free(address);
    }
    s->trackers = count;
}

static void add_paused_limit(struct rows *list, const struct budget_rule *r)
{
    char *text = pause_text_of_rule(r);

    status_add(list, (struct status_entry){
                         .kind = STATUS_PAUSED,
                         .key = text,
                         .cause = "limit",
                         .group = r->group,
                         .name = r->name,
                         .message = mem_printf(_("Transfers wait: %s."), text),
                         .command = mem_strdup("limits")});
    free(text);
}

/* Add the notes for `pause --all` and for rate limits that are set to paused.
 * They explain why the affected transfers wait. */
static void add_pauses(const struct core *c, struct rows *list)
{
    const struct budget *b = limits_budget(c->limits);

    if (limits_is_paused(c->limits)) {
        status_add(list,
                   (struct status_entry){
                       .kind = STATUS_PAUSED,
                       .key = "all",
                       .cause = "all",
                       .message = mem_strdup(_("All downloads and uploads are "
                                               "paused until 'resume --all'.")),
                       .command = mem_strdup("resume --all")});
        return;
    }
    for (size_t i = 0; b != NULL && i < b->count; i++) {
        if (b->buckets[i].rule.speed.rate == SPEED_PAUSED) {
            add_paused_limit(list, &b->buckets[i].rule);
        }
    }
}

/* True when a cause may come or change without an event. */
static bool find_causes(struct status *s, struct rows *found)
{
    struct core *c = s->core;
    char *followed = follow_status_names(c, NULL);
    bool may_change;

    note_new_trackers(s);
    diary_take_notes(c->diary, found); /* may_last() keeps them */
    for (size_t i = 0; i < s->census.entries.count; i++) {
        rows_copy_row(ROWS_STATUS, rows_add(found),
                      &s->census.entries.status[i]);
    }
    statuscause_add(c, found);
    statusarchive_add(c, found);
    weburl_add_status(c, found);
    add_pauses(c, found);
    statusalert_add(s->alert, found);
    download_hook_add_status(c, found);
    s->has_mirrors_or_rules =
        mirrorstatus_add(c->mirrors, found) > 0 || followed != NULL;
    s->needs_engine = s->has_mirrors_or_rules || c->web->count > 0;
    statusremoval_add(c, &s->list, found);
    free(followed);
    may_change = follow_status_add(c, found);
    /* These come last, since many of them would crowd out other entries. */
    s->has_set_aside = status_set_aside_add(c, &s->list, found);
    return may_change || (s->has_set_aside && c->is_watched);
}

static void on_set_aside_checked(struct core *c);

static void check_set_aside(struct status *s)
{
    if (!s->is_checking_set_aside) {
        s->is_checking_set_aside = true;
        s->set_aside_checked_ms = now_of(s);
        status_set_aside_check(s->core, on_set_aside_checked);
    }
}

static void show(struct status *s)
{
    struct rows shown;

    statuslist_show(&s->list, NULL, &shown);
    if (s->core->is_watched && statuslist_fingerprint(&shown) != s->shown) {
        s->shown = statuslist_fingerprint(&shown);
        core_post_rows(s->core, NULL, NULL, &shown);
    }
    rows_close(&shown);
}

static void derive(struct status *s, bool may_be_costly)
{
    const int64_t now = now_of(s);
    struct rows found;
    bool may_change;

    renew_census(s, may_be_costly);
    may_change = find_causes(s, &found);
    for (size_t i = 0; i < found.count; i++) {
        (void)map_remove_text(s->unseen, found.status[i].id);
    }
    statuslist_update(&s->list, &found,
                      &(struct statuslist_step){
                          clock_wall(), now - s->derived_ms, may_last, s});
    s->derived_ms = now;
    statusalert_run(s->alert, &s->list);
    show(s);
    if (fingerprint(s) != s->stored ||
        (has_temporary(s) && now - s->stored_ms >= STORE_MS)) {
        store(s);
    }
    if (s->census.has_downloads) {
        s->is_census_old = true;
        timer_start(s->poll, STATUSCENSUS_ALONE_MS);
    } else if (map_count(s->unseen) > 0 && now - s->began_ms < SETTLE_MS) {
        timer_start(s->poll, s->began_ms + SETTLE_MS - now);
    } else if (may_change || s->is_census_old || has_temporary(s) ||
               status_count_problems(&s->list) > 0) {
        timer_start(s->poll, s->is_census_old ? SETTLE_MS : POLL_MS);
    } else {
        timer_stop(s->poll);
    }
}

static void on_timer(void *status)
{
    struct status *s = status;

    if (s->core->is_stopping) {
        return;
    }
    derive(s, true);
    /* Only for a screen, so that an idle disk can sleep. */
    if (s->has_set_aside && s->core->is_watched &&
        now_of(s) - s->set_aside_checked_ms >= POLL_MS) {
        check_set_aside(s);
    }
}

static void on_recounted(void *status, int code, const char *text,
                         const struct catalog *k)
{
    (void)code;
    (void)text;
    (void)k;
    status_note_change(((struct status *)status)->core);
}

/* No event tells that a holder has been silent for a week. */
static void on_day(void *status)
{
    struct status *s = status;
    const struct statuscensus_group *g;
    size_t cursor = 0;

    while (!s->core->is_stopping && s->census.groups != NULL &&
           (g = map_next(s->census.groups, &cursor, NULL, NULL)) != NULL) {
        if (g->originals > 0 && route_is_open(s->core, g->name)) {
            filelist_ask(s->core->files, g->name, FILELIST_HELD, on_recounted,
                         s);
        }
    }
    timer_start(s->day, RECOUNT_MS);
}

void status_note_change(struct core *c)
{
    if (c->status != NULL) {
        c->status->is_census_old = true;
        core_touch_status(c);
    }
}

void status_note_group_lost(struct core *c, const char *group)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(c->index, group, &cursor)) != NULL) {
        if (row->state == INDEX_INCOMPLETE && !row->is_paused &&
            !follow_status_covers(c, row)) {
            updatenews_end_download(c, group, row->name,
                                    _("you are not in its group"));
        }
    }
}

/* The original has no row any more, so only the list remembers it. */
static void note_withdrawal(struct status *s, const struct index_row *row)
{
    char *name = spelling_shown(row->name);
    char *path = mem_join(row->directory, row->file_name);

    diary_keep_note(
        s->core->diary,
        (struct status_entry){
            .kind = STATUS_UNPUBLISHED,
            .key = path,
            .group = row->group,
            .name = row->name,
            .cause = STATUS_WITHDRAWN,
            .message =
                mem_printf(_("%s was withdrawn from %s, so neither it nor its "
                             "changes reach the group. Your files stay."),
                           name, row->group),
            .command = status_command("share", path, row->group,
                                      row->is_watched ? "--watch" : "", NULL)});
    free(path);
    free(name);
}

static void on_row(void *status, const struct index_row *row, bool is_removed)
{
    struct status *s = status;

    if (is_removed && row->is_taken_down) {
        note_withdrawal(s, row);
    }
    status_note_change(s->core);
}

void status_greet(struct core *c)
{
    c->status->shown += c->status->list.count;
    show(c->status);
}

/* ---- Commands ------------------------------------------------------------ */

static void reply(struct core *c, const struct command *command)
{
    struct status *s = c->status;
    struct rows shown;

    statuslist_show(&s->list, command->group, &shown);
    if (command->group != NULL && group_find(c, command->group) == NULL &&
        status_count_problems(&shown) == 0) {
        rows_close(&shown);
        core_reply(c, command->request, P2P_ENOENT,
                   _("you are not in its group"));
    } else if (command->options != 0 || status_count_problems(&shown) > 0) {
        core_reply_rows(c, command->request, &shown);
    } else {
        statussummary_reply(c, command, &s->census, &shown);
    }
}

/* A `status` that waits for the lists of some groups, or for the check of the
 * files that were set aside. */
struct status_query {
    struct task task;
    unsigned lists;
    bool awaits_set_aside;
};

static void forget_lists(void *task)
{
    filelist_forget(((struct status_query *)task)->task.core->files, task);
}

static const struct task_type query_task = {.size = sizeof(struct status_query),
                                            .clear = forget_lists};

static void end_recount(void *task)
{
    struct status_query *r = task;

    derive(r->task.core->status, true);
    reply(r->task.core, r->task.command);
    task_free(&r->task);
}

static void on_list(void *task, int code, const char *text,
                    const struct catalog *k)
{
    struct status_query *r = task;

    (void)code; /* the last count will do */
    (void)text;
    (void)k;
    if (--r->lists == 0 && !r->awaits_set_aside) {
        task_set_alarm(&r->task, 0, end_recount);
    }
}

static void on_set_aside_checked(struct core *c)
{
    if (c->status == NULL) {
        return;
    }
    c->status->is_checking_set_aside = false;
    for (struct status_query *r = tasks_next(c, &query_task, NULL); r != NULL;
         r = tasks_next(c, &query_task, &r->task)) {
        r->awaits_set_aside = false;
        if (r->lists == 0) {
            task_set_alarm(&r->task, 0, end_recount);
        }
    }
    core_touch_status(c);
}

/* The name to ask the tracker for, or NULL if its last count will do. */
static const char *choose_recount(const struct status *s,
                                  const struct statuscensus_group *g)
{
    for (size_t i = 0; i < s->list.count; i++) {
        const struct row_status *entry = &s->list.status[i];

        if (entry->kind == STATUS_ONLY_COPY &&
            status_is_shown(entry, g->name)) {
            return entry->name;
        }
    }
    return g->originals > 0 &&
                   index_count(s->core->index, g->name) <= RECOUNT_ROWS
               ? FILELIST_HELD
               : NULL;
}

/* The tracker sends counts of copies only to a screen, or when it is asked. */
void status_run(struct core *c, const struct command *command)
{
    struct status *s = c->status;
    const struct statuscensus_group *g;
    struct status_query *r = NULL;
    size_t cursor = 0;

    if (s->census.groups == NULL) {
        derive(s, true);
    }
    if (s->has_set_aside && command->options == 0) {
        r = task_new(c, command, &query_task);
        r->awaits_set_aside = true;
        task_set_alarm(&r->task, PATIENCE_MS, end_recount);
        check_set_aside(s);
    }
    while (command->options == 0 &&
           (g = map_next(s->census.groups, &cursor, NULL, NULL)) != NULL) {
        const char *name = choose_recount(s, g);

        if (name != NULL && route_is_open(c, g->name) &&
            (command->group == NULL || text_equal(command->group, g->name))) {
            r = r != NULL ? r : task_new(c, command, &query_task);
            r->lists++;
            task_set_alarm(&r->task, PATIENCE_MS, end_recount);
            filelist_ask(c->files, g->name, name, on_list, r);
        }
    }
    if (r != NULL) {
        task_await(&r->task);
    } else {
        derive(s, false);
        reply(c, command);
    }
}

void status_dismiss(struct core *c, const struct command *command)
{
    struct status *s = c->status;
    struct row_status *entry;

    derive(s, false);
    entry = status_find(&s->list, command->text);
    if (entry == NULL || !status_is_shown(entry, NULL)) {
        core_reply(c, command->request, P2P_ENOENT,
                   _("there is no such entry; 'status' lists them"));
        return;
    }
    if (!status_can_dismiss(entry)) {
        core_reply(c, command->request, P2P_EINVAL,
                   _("this problem ends only with its cause"));
        return;
    }
    entry->is_dismissed = true;
    follows_dismiss(c, entry->id);
    if (entry->kind == STATUS_MASS_CHANGE || entry->kind == STATUS_FILES_LOST) {
        statuscause_dismiss(c, entry->id);
    }
    derive(s, false);
    core_reply(c, command->request, 0, NULL);
}

bool status_is_dismissed(struct core *c, const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);
    char *id = status_id(&(struct status_entry){
        .kind = STATUS_DAMAGED, .group = row->group, .key = path});
    const struct row_status *entry = status_find(&c->status->list, id);

    free(id);
    free(path);
    return entry != NULL && entry->is_dismissed && !entry->has_ended;
}

void status_setting(struct core *c, const struct command *command)
{
    if (text_equal(command->name, "status.command")) {
        statusalert_set_program(c->status->alert, command->text);
    }
}

/* ---- Life ---------------------------------------------------------------- */

void status_open(struct core *c, const char *program)
{
    struct status *s = mem_alloc(sizeof *s);

    *s = (struct status){.core = c,
                         .unseen = map_new(),
                         .withdrawn = statuswithdrawal_scan(c, NULL),
                         .alert = statusalert_new(c),
                         .poll = timer_new(c->loop, on_timer, s),
                         .day = timer_new(c->loop, on_day, s)};
    timer_start(s->day, RECOUNT_MS);
    s->began_ms = s->derived_ms = s->stored_ms = now_of(s);
    statusalert_set_program(s->alert, program);
    load(s);
    if (profile_identity(c->profile) != NULL) {
        s->trackers = profile_identity(c->profile)->count;
    }
    c->status = s;
    c->status_timer = timer_new(c->loop, on_timer, s);
    index_observe_copies(c->index, on_row, s);
    status_note_change(c);
}

void status_stop(struct core *c)
{
    struct status *s = c->status;

    s->census_ms = INT32_MIN; /* its pause is over */
    derive(s, s->census.groups != NULL);
    filelist_forget(c->files, s);
    statuscensus_stop(c, &s->census);
    if (s->stored_ms != now_of(s) && (s->needs_engine || has_temporary(s))) {
        store(s); /* for the time of the stop, and the running time */
    }
}

void status_close(struct core *c)
{
    struct status *s = c->status;

    if (s == NULL) {
        return;
    }
    index_unobserve(c->index, s);
    timer_free(c->status_timer);
    c->status_timer = NULL;
    c->status = NULL;
    timer_free(s->poll);
    timer_free(s->day);
    statusalert_free(s->alert);
    statuscensus_close(&s->census);
    map_free(s->unseen, NULL);
    map_free(s->withdrawn, free);
    rows_close(&s->list);
    free(s);
}
