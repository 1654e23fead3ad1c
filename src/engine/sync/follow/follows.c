/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follows.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/copywatch.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/local/store/selection.h"
#include "engine/sync/follow/follow_admit.h"
#include "engine/sync/follow/follow_answer.h"
#include "engine/sync/follow/follow_continue.h"
#include "engine/sync/follow/follow_copies.h"
#include "engine/sync/follow/follow_place.h"
#include "engine/sync/follow/follow_reason.h"
#include "engine/sync/follow/follow_refill.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/pending/pending_control.h"
#include "engine/sync/pending/pending.h"
#include "engine/sync/pending/original.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/location/location_monitor.h"
#include "engine/sync/pending/word_check.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum {
    TICK_MS = 500,
    TICK_PER_MS = 20, /* the tick is 1 ms longer per this many items */
    /* Backoff of list requests stops doubling at this value. */
    ASK_MAX_MS = 60000,
    /* How often an idle rule with --copies requests the counts of copies. */
    POLL_MS = 15000,
    /* How long --once waits while none of its downloads makes progress. */
    PATIENCE_MS = 10000,
};

static struct follows *follows_of(const struct core *c)
{
    return c->pending != NULL ? pending_follower_arg(c) : NULL;
}

/* ---- Replies and notices ------------------------------------------------ */

static uint32_t count_pending(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;
    uint32_t count = 0;

    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        count += i->state != FOLLOW_REMOVED && i->state != FOLLOW_DONE;
    }
    return count;
}

static bool is_adoptable(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->items, &cursor, NULL, NULL);
    } while (i != NULL &&
             !(i->failure == P2P_EOCCUPIED && i->state == FOLLOW_FAILED));
    return i != NULL;
}

static char *label_of(const struct follow_rule *r)
{
    const struct catalog *k = filelist_loaded(r->all->core->files, r->group);
    const struct catalog_file *f =
        k != NULL && r->name != NULL ? catalog_named(k, r->name) : NULL;

    while (f != NULL && (f->publisher == NULL || strcmp(f->by, r->by) != 0)) {
        f = catalog_next_named(f);
    }
    return f != NULL ? catalog_label(k, f) : mem_strdup(r->name);
}

/* For the reply to the rule's own `follow` command, the items' reasons are left
 * out here: follow_answer.c adds them when it sends the reply. */
static char *reason_or_advice(const struct follow_rule *r, uint64_t request)
{
    char *advice = r->name != NULL ? continuation_advice(r->all->core, r->group,
                                                         r->by, r->name)
                                   : NULL;

    return advice != NULL || (request != 0 && request == r->request)
               ? advice
               : follow_reason_of_rule(r, true);
}

static const char *why_no_group(const struct core *c)
{
    return profile_user_id(c->profile) == NULL ? _("not logged in")
                                               : _("you are not in its group");
}

static void add_row(struct rows *rows, struct follow_rule *r, uint64_t request)
{
    *(struct row_follow *)rows_add(rows) = (struct row_follow){
        .group = mem_strdup(r->group),
        .name = mem_strdup(r->name),
        .label = label_of(r),
        .path = mem_strdup(r->directory),
        .reason = follow_rule_group(r) == NULL
                      ? mem_strdup(why_no_group(r->all->core))
                  : route_is_open(r->all->core, r->group) ||
                          filelist_has_neighbours(r->all->core->files, r->group)
                      ? reason_or_advice(r, request)
                      : mem_strdup(route_state_text(r->all->core, r->group)),
        .only = selection_words(r->words, SELECT_ONLY),
        .exclude = selection_words(r->words, SELECT_EXCLUDE),
        .max = r->max,
        .used = follow_run_count(r),
        .copies = r->goal,
        .pending = count_pending(r),
        .takes_hidden = r->takes_hidden,
        .keeps_deleted = r->keeps_deleted,
        .is_adoptable = is_adoptable(r)};
}

/* A disk job that checks the directories of rules, and adds any problem to the
 * `reason` of their rows. */
struct rule_look {
    struct core *core;
    struct profiledb *db;
    uint64_t request; /* gets `rows` as its reply; or 0 */
    struct rows rows;
    /* The rule was just created. With a `request`, a new disk is accepted. */
    bool begins;
    /* Fail if the disk is missing, since the files then only seem to be
     * removed. */
    bool needs_disk;
    bool has_new_disk;
    struct err err;
};

static void look_work(void *arg)
{
    struct rule_look *l = arg;

    for (size_t n = 0; n < l->rows.count; n++) {
        struct row_follow *row = rows_at(&l->rows, n);
        char *others = row->reason;

        if (l->has_new_disk) { /* second pass, after the refill */
            follow_place_accept(l->db, row->path);
            l->has_new_disk = false;
        } else if (l->begins && follow_place_begin(l->db, row->path) &&
                   l->request != 0) {
            l->has_new_disk = true;
            return;
        }
        if (follow_place_check_top(l->db, row->path, row->name, &l->err) < 0) {
            row->reason = others != NULL
                              ? mem_printf("%s; %s", l->err.text, others)
                              : mem_strdup(l->err.text);
            free(others);
        }
    }
}

static void look_drop(void *arg)
{
    rows_close(&((struct rule_look *)arg)->rows);
    free(arg);
}

static void submit_look(void *arg);

static void look_done(void *arg)
{
    struct rule_look *l = arg;

    if (l->has_new_disk) {
        struct row_follow *row = rows_at(&l->rows, 0);

        mem_set_string(&row->reason, NULL); /* it said "you removed it" */
        follow_refill(follows_of(l->core), NULL, NULL, row->path, submit_look,
                      l);
        return;
    }
    if (l->needs_disk && l->err.code == P2P_ENOENT) {
        core_reply(l->core, l->request, P2P_EIO, l->err.text);
    } else if (l->request != 0) {
        follow_answer_give(follows_of(l->core), l->request, &l->rows);
    }
    look_drop(l);
}

/* The job shares its lane with those of follow_admit.c, so it runs before later
 * admissions. If shutdown has interrupted a refill, the new disk is not
 * accepted. */
static void submit_look(void *arg)
{
    struct rule_look *l = arg;

    if (l->core->is_stopping) {
        core_reply(l->core, l->request, P2P_ECANCELED, _("p2ptui is stopping"));
        look_drop(l);
        return;
    }
    disk_submit(l->core->port, &(struct disk_job){.work = look_work,
                                                  .done = look_done,
                                                  .drop = look_drop,
                                                  .arg = l,
                                                  .lane = follows_of(l->core),
                                                  .class = DISK_NORMAL});
}

/* Check the directory of the rule `only`, or with NULL those of all the user's
 * stored rules. */
static void look(struct core *c, struct follow_rule *only, struct rule_look l)
{
    struct follow_rule *r;

    l.core = c;
    l.db = profile_db(c->profile);
    rows_init(&l.rows, ROWS_FOLLOWS);
    TAILQ_FOREACH(r, &follows_of(c)->rules, link)
    {
        if (only != NULL ? r == only : r->once == 0 && follow_rule_is_mine(r)) {
            add_row(&l.rows, r, l.request);
        }
    }
    submit_look(mem_dup(&l, sizeof l));
}

/* Send one notice for all items that newly cannot be downloaded. A first
 * failure is not reported, since the retry may succeed. */
static void tell_left(struct follow_rule *r)
{
    struct follow_item *i, *first = NULL;
    size_t cursor = 0;
    unsigned count = 0;
    char *name, *why;

    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        if (!i->is_told && i->state >= FOLLOW_ORIGINAL &&
            (i->state != FOLLOW_FAILED || i->failures > 1)) {
            i->is_told = true;
            first = count++ == 0 ? i : first;
        }
    }
    if (first == NULL) {
        return;
    }
    name = spelling_shown(first->name);
    why = follow_reason_of_item(first);
    if (count == 1) {
        core_notice(r->all->core, NOTICE_WARNING, r->group, first->name,
                    _("%s is not downloaded: %s"), name, why);
    } else {
        core_notice(r->all->core, NOTICE_WARNING, r->group, NULL,
                    ngettext("%u file is not downloaded; the first is %s: %s",
                             "%u files are not downloaded; the first is %s: %s",
                             count),
                    count, name, why);
    }
    free(name);
    free(why);
}

static struct follow_rule *rule_for(struct follows *all,
                                    const struct listing *l)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &all->rules, link)
    {
        if (r->once == 0 && follow_rule_covers(r, l->group, l->by, l->name) &&
            follow_rule_group(r) != NULL &&
            (r->updates_original || original_behind(r->all->core, l) == NULL)) {
            break;
        }
    }
    return r;
}

static bool is_followed(void *follows, const struct listing *l)
{
    return rule_for(follows, l) != NULL;
}

bool follows_has_item(const struct core *c, const struct listing *l)
{
    struct follow_rule *r =
        follows_of(c) != NULL ? rule_for(follows_of(c), l) : NULL;
    const struct follow_item *i =
        r != NULL ? follow_rule_item(r, l->by, l->name, false) : NULL;
    char *why = i != NULL && !i->is_dirty ? follow_reason_of_item(i) : NULL;
    const bool is_coming = r != NULL && why == NULL;

    free(why);
    return is_coming;
}

/* ---- The end of a rule -------------------------------------------------- */

static void show(const struct follow_rule *r)
{
    if (!r->all->core->is_stopping) {
        core_touch_file(r->all->core, r->group, NULL);
        r->all->on_rules(r->all->core);
    }
}

static void end_rule(struct follow_rule *r, int code, const char *text)
{
    struct follows *all = r->all;
    struct catalog *k = filelist_loaded(all->core->files, r->group);
    struct follow_rule *other;

    follow_answer_flush(r);
    core_reply(all->core, r->once, code, text);
    show(r);
    filelist_forget(all->core->files, r);
    TAILQ_FOREACH(other, &all->rules, link)
    {
        if (other != r && strcmp(other->key, r->key) == 0) {
            other->is_walked = false; /* it takes over the ended rule's items */
            k = NULL;
        }
    }
    if (k != NULL) {
        catalog_remove_reader(k, CATALOG_FOR_FOLLOW);
    }
    follow_rule_free(r);
    timer_start(all->soon, 0);
}

/* Cancel a --once rule. Downloads that have begun continue without it. */
static void cancel(void *rule)
{
    struct follow_rule *r = rule;
    const struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        const struct index_row *row = index_get(r->all->core->index, i->hash);

        if (i->state == FOLLOW_COMING && row != NULL && row->order == NULL &&
            !row->is_paused) {
            task_set_sequel(r->all->core, r->once, "download");
        }
    }
    end_rule(r, P2P_ECANCELED, _("canceled"));
}

/* Whether --once should wait for announces to finish. A `wait` command on
 * another computer learns of our new copy only from the tracker. */
static bool is_announcing(const struct follow_rule *r, int64_t now)
{
    struct core *c = r->all->core;

    return now - r->moved_ms < PATIENCE_MS && route_is_open(c, r->group) &&
           announce_is_busy(c->announce);
}

static bool is_settled(const struct follow_rule *r, int64_t now)
{
    const struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        if (i->is_dirty || i->state == FOLLOW_WANTED ||
            (i->state == FOLLOW_FAILED && i->failures < 2) ||
            (i->state == FOLLOW_COMING && now - r->moved_ms < PATIENCE_MS)) {
            return false;
        }
    }
    return r->is_walked && follow_run_count_looks(r->all->core) == 0 &&
           !is_announcing(r, now);
}

static void end_once(struct follow_rule *r)
{
    const uint32_t count = count_pending(r);
    struct event *e;
    char *reason;

    follow_answer_warn_of_words(r, r->once);
    if (r->has_lost_item) {
        end_rule(r, P2P_ENOENT, _("it was withdrawn from its group"));
        return;
    }
    if (count == 0) {
        task_disown(r->all->core, r->once, r);
        look(r->all->core, r,
             (struct rule_look){.request = r->once,
                                .needs_disk = map_count(r->items) > 0});
        r->once = 0;
        end_rule(r, 0, NULL);
        return;
    }
    reason = follow_reason_of_rule(r, false);
    e = event_new(EVENT_REPLY);
    e->request = r->once;
    e->code = P2P_EIO;
    if (is_adoptable(r)) {
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "adoptable", "", "yes");
    }
    e->text = mem_printf(ngettext("%u file is not up to date: %s",
                                  "%u files are not up to date: %s", count),
                         count, reason != NULL ? reason : "");
    core_post(r->all->core, e);
    r->once = 0;
    end_rule(r, 0, NULL);
    free(reason);
}

/* ---- Keeping up --------------------------------------------------------- */

static void on_list(void *rule, int code, const char *text,
                    const struct catalog *k)
{
    struct follow_rule *r = rule;

    (void)text;
    (void)k;
    r->is_asking = false;
    r->is_listed = r->is_fresh = code == 0;
    r->listed_ms = loop_now_ms(r->all->core->loop);
    timer_start(r->all->soon, 0);
}

/* The tracker does not push the counts of copies, so a rule with --copies polls
 * for them. */
static int64_t poll_pause_ms(const struct follow_rule *r, const struct group *g)
{
    if (r->goal == 0) {
        return INT64_MAX;
    }
    return r->has_wanted || r->entries != group_roster(g)->count ? TICK_MS
                                                                 : POLL_MS;
}

/* Request the group's file list if that is due. Returns true if it will have to
 * be requested again. */
static bool keep_list(struct follow_rule *r, const struct group *g)
{
    struct core *c = r->all->core;
    const int64_t age_ms = loop_now_ms(c->loop) - r->listed_ms;

    if (r->is_asking || !route_is_open(c, r->group)) {
        r->ask_pause_ms *= r->is_asking;
        /* Directly connected members push what they have, so their counts are
         * always fresh. */
        r->is_fresh |=
            r->goal > 0 && filelist_has_neighbours(c->files, r->group);
        return false;
    }
    r->is_listed &= filelist_is_current(c->files, r->group);
    r->ask_pause_ms *= !r->is_listed;
    if (age_ms >= (r->is_listed ? poll_pause_ms(r, g) : r->ask_pause_ms)) {
        r->is_asking = true;
        r->entries = group_roster(g)->count;
        r->ask_pause_ms +=
            r->ask_pause_ms < ASK_MAX_MS ? r->ask_pause_ms + TICK_MS : 0;
        filelist_ask(c->files, r->group, r->name, on_list, r);
    }
    return !r->is_listed || r->goal > 0;
}

static void run_rules(struct follows *all, bool is_tick)
{
    struct follow_rule *r, *next = TAILQ_FIRST(&all->rules);
    size_t items = 0;
    bool is_waiting = false;

    while ((r = next) != NULL && all->has_seen_places) {
        const struct group *g = follow_rule_group(r);

        next = TAILQ_NEXT(r, link);
        if (g == NULL && r->once != 0) {
            end_rule(r, P2P_EACCES, why_no_group(all->core));
        }
        if (g == NULL || filelist_must_wait(all->core->files, r->group)) {
            is_waiting |= g != NULL;
            continue;
        }
        is_waiting |= keep_list(r, g);
        follow_run_changes(r);
        if (is_tick || r->is_fresh) {
            follow_run_due(r);
        }
        items += map_count(r->items);
        if (is_tick && r->once == 0) {
            tell_left(r);
        } else if (r->once != 0 && (is_tick || map_count(r->items) == 0) &&
                   is_settled(r, loop_now_ms(all->core->loop))) {
            end_once(r);
        } else {
            is_waiting |= r->once != 0;
        }
    }
    follow_answer_check(all);
    if ((items > 0 || is_waiting) && !timer_is_running(all->tick)) {
        timer_start(all->tick, TICK_MS + items / TICK_PER_MS);
    }
}

static void on_soon(void *follows)
{
    run_rules(follows, false);
}

static void on_tick(void *follows)
{
    run_rules(follows, true);
}

void follows_wake(struct core *c)
{
    if (follows_of(c) != NULL && !TAILQ_EMPTY(&follows_of(c)->rules)) {
        timer_start(follows_of(c)->soon, 0);
    }
}

/* ---- Commands ----------------------------------------------------------- */

static struct follow_rule *find(const struct core *c, const struct group *g,
                                const char *by, const char *name)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &follows_of(c)->rules, link)
    {
        if (g != NULL && r->once == 0 && strcmp(r->key, group_key(g)) == 0 &&
            text_equal(r->by, by) && text_equal(r->name, name)) {
            return r;
        }
    }
    return NULL;
}

bool follows_has_group(const struct core *c, const struct group *g)
{
    return follows_of(c) != NULL && find(c, g, NULL, NULL) != NULL;
}

static char *choose_directory(const struct pending_follow *p,
                              const struct follow_rule *before)
{
    char *component, *path;
    size_t length;

    if (p->task.command->path == NULL && before != NULL) {
        return mem_strdup(before->directory);
    }
    component = follow_place_component(p->task.command->group);
    path = p->task.command->path != NULL ? mem_strdup(p->task.command->path)
           : core_is_of_screen(p->task.core, p->task.command->request)
               ? mem_strdup(p->usual)
               : mem_printf("%s/%s", p->usual, component);
    (void)place_resolve_parents(&path);
    for (length = strlen(path); length > 1 && path[length - 1] == '/';) {
        path[--length] = '\0';
    }
    free(component);
    return path;
}

/* Whether `path` is the copy's own path or its parent directory. */
static bool is_place_of(const char *path, const struct index_row *row)
{
    char *place = mem_join(row->directory, row->file_name);
    const bool is =
        strcmp(path, row->directory) == 0 || strcmp(path, place) == 0;

    free(place);
    return is;
}

/* Apply --keep or --no-keep to the rule and its copies. Without either, the
 * rule inherits the setting of `model`. */
static void choose_keeping(struct follow_rule *r, enum keep_choice choice,
                           const struct follow_rule *model)
{
    struct core *c = r->all->core;
    const struct index_row *row;
    size_t cursor = 0;

    if (choice == KEEP_UNSET) {
        r->keeps_deleted = model != NULL && model->keeps_deleted;
        return;
    }
    r->keeps_deleted = choice == KEEP_ON;
    while ((row = index_next(c->index, r->group, &cursor)) != NULL) {
        if ((!row->is_original || choice == KEEP_OFF) &&
            follow_rule_covers(r, row->group_id, row->by, row->name)) {
            kept_set_choice(profile_db(c->profile), row->copy, choice);
        }
    }
}

static void begin_rule(const struct pending_follow *p, const struct group *g,
                       const struct catalog *k, const struct catalog_file *f)
{
    const struct command *command = p->task.command;
    struct core *c = p->task.core;
    const char *by = f != NULL ? f->by : NULL,
               *name = f != NULL ? f->name : NULL;
    struct follow_rule *before = find(c, g, by, name);
    const struct index_row *own =
        f != NULL ? original_of(c, (struct listing[]){catalog_listing(f)})
                  : NULL;
    const struct follow_rule *model =
        before != NULL ? before : find(c, g, NULL, NULL);
    char *directory = choose_directory(p, model), *exclude;
    struct follow_rule *r =
        follow_rule_new(follows_of(c), group_key(g), group_name(g), by, name);

    r->directory = directory;
    r->updates_original =
        f != NULL && text_equal(by, profile_user_id(c->profile));
    if (own != NULL && (command->path == NULL || is_place_of(directory, own))) {
        mem_set_string(&r->directory, own->directory);
    } else if (own != NULL) {
        r->updates_original = false;
        core_warn(c, command->request, "own_original", group_name(g),
                  _("%s/%s is your original: a rule for another directory "
                    "neither updates nor copies it"),
                  own->directory, own->file_name);
    }
    choose_keeping(r, pending_keep_choice(command), model);
    follow_rule_select(r, model, command->only, command->exclude);
    r->typed_exclude = mem_strdup(command->exclude);
    /* A stored rule also gets warnings about the exclusions that it
     * inherits. */
    exclude = selection_words(r->words, SELECT_EXCLUDE);
    r->check = word_check_new(
        command->only,
        command_has(command, COMMAND_OPTION_ONCE) ? command->exclude : exclude);
    free(exclude);
    r->max = (uint64_t)command->bytes;
    r->goal =
        command->number < UINT16_MAX ? (uint32_t)command->number : UINT16_MAX;
    r->takes_hidden = (command->options & COMMAND_OPTION_HIDDEN) != 0;
    r->moved_ms = loop_now_ms(c->loop);
    follow_rule_note_group(c, group_roster(g)->group);
    follow_copies_check(r, command);
    if ((command->options & COMMAND_OPTION_ADOPT) != 0) {
        follow_run_adopt(r, k);
    }
    if ((command->options & COMMAND_OPTION_ONCE) != 0) {
        copywatch_distrust();
        r->once = command->request;
        task_own(c, r->once, cancel, r);
        look(c, r, (struct rule_look){.begins = true});
        return;
    }
    if (before != NULL) {
        end_rule(before, 0, NULL);
    }
    if (f != NULL) {
        follow_rule_decline(c, group_roster(g)->group, by, name, false);
    }
    follow_rule_store(r);
    commit_wait_require(c, command->request);
    follow_answer_expect(r, command->request);
    r->names_directory = command->path != NULL;
    show(r);
    if (r->all->has_seen_places) {
        follow_run_changes(r);
    }
    look(c, r, (struct rule_look){.request = command->request, .begins = true});
}

static bool needs_fresh_list(const struct command *command)
{
    return (command->options & (COMMAND_OPTION_ONCE | COMMAND_OPTION_ADOPT)) !=
           0;
}

static void pending_clear(void *pending)
{
    struct pending_follow *p = pending;

    follow_continue_clear(p);
    free(p->usual);
}

static const struct task_type follow_task = {
    .size = sizeof(struct pending_follow), .clear = pending_clear};

static void ask_first_list(void *arg);

static void inherit_lines(char **typed, const struct follow_rule *old,
                          enum selection_kind kind)
{
    char *lines = selection_words(old->words, kind), *later = *typed;

    if (lines != NULL) {
        *typed = later != NULL ? mem_printf("%s\n%s", lines, later)
                               : mem_strdup(lines);
        free(later);
    }
    free(lines);
}

/* The new rule inherits the directory, the limits and the selection of the rule
 * that covered the orphan. */
static void on_continued(struct pending_follow *p, const struct listing *orphan)
{
    struct command *command = p->task.command;
    const struct group *g = group_find(p->task.core, command->group);
    struct follow_rule *own, *old;

    own = find(p->task.core, g, orphan->by, orphan->name);
    old = own != NULL ? own : find(p->task.core, g, NULL, NULL);
    if (old != NULL) {
        if (command->path == NULL) {
            command->path = mem_strdup(old->directory);
        }
        command->bytes =
            command->bytes != 0 ? command->bytes : (int64_t)old->max;
        command->options |= old->takes_hidden ? COMMAND_OPTION_HIDDEN : 0;
        inherit_lines(&command->only, old, SELECT_ONLY);
        inherit_lines(&command->exclude, old, SELECT_EXCLUDE);
        if (old->keeps_deleted && pending_keep_choice(command) == KEEP_UNSET) {
            command->options |= COMMAND_OPTION_KEEP;
        }
    }
    if (own != NULL && (command->options & COMMAND_OPTION_ONCE) == 0) {
        follow_rule_delete(own);
        end_rule(own, 0, NULL);
    }
    command->options &= ~COMMAND_OPTION_CONTINUE;
    ask_first_list(p);
}

/* A whole group can be followed while its tracker is offline, except with
 * --once or --adopt. */
static void on_first_list(void *arg, int code, const char *text,
                          const struct catalog *k)
{
    struct pending_follow *p = arg;
    const struct command *command = p->task.command;
    struct core *c = p->task.core;
    const struct group *g = group_find(c, command->group);
    const struct catalog_file *f = NULL;
    struct err e = {0};

    if (!task_resume(&p->task, 0, NULL)) {
        return;
    }
    if (code != 0 && (code != P2P_ENOTRACKER || g == NULL ||
                      command->name != NULL || needs_fresh_list(command))) {
        core_reply(c, command->request, code, text);
    } else if (command->name != NULL &&
               (f = catalog_choose(k, command->name, &e)) == NULL) {
        core_reply(c, command->request, e.code, e.text);
    } else if (f != NULL && command_has(command, COMMAND_OPTION_KEEP) &&
               original_of(c, (struct listing[]){catalog_listing(f)}) != NULL) {
        core_reply(c, command->request, P2P_EINVAL,
                   _("--keep is for downloads, and this is an original"));
    } else if (f != NULL && (command->options & COMMAND_OPTION_CONTINUE) != 0) {
        follow_continue(p, follows_of(c),
                        (struct listing[]){catalog_listing(f)}, on_continued);
        return;
    } else {
        filelist_warn_if_old(c->files, command->group, command->request);
        begin_rule(p, g, k, f);
    }
    task_free(&p->task);
}

static void ask_first_list(void *arg)
{
    struct pending_follow *p = arg;
    const struct command *command = p->task.command;

    if (task_resume(&p->task, 0, NULL)) {
        (needs_fresh_list(command) ? filelist_ask : filelist_ask_known)(
            p->task.core->files, command->group, command->name, on_first_list,
            p);
    }
}

void follows_follow(struct core *c, const struct command *command)
{
    struct pending_follow *p;

    if (command->group == NULL || command->bytes < 0 || command->number < 0 ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE, NULL);
    } else if ((command->options & COMMAND_OPTION_CONTINUE) != 0 &&
               command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
    } else if (!core_refuse_without_tracker(c, command->request) &&
               !pending_refuse_options(c, command)) {
        p = task_new(c, command, &follow_task);
        p->usual = mem_strdup(core_download_dir(c, command->request));
        follow_refill(follows_of(c), p->task.command->group,
                      p->task.command->name, p->task.command->path,
                      ask_first_list, p);
    }
}

/* Whether `unfollow` refers to this rule. The item may no longer be listed, or
 * the command may name it by its label (catalog_label()). */
static bool is_meant(struct follow_rule *r, const struct command *command)
{
    const bool has_group = follow_rule_group(r) != NULL;
    const struct catalog_file *f;

    if (r->once != 0 || !follow_rule_is_mine(r) ||
        !text_equal(r->group, command->group)) {
        return false;
    }
    if (r->name == NULL || command->name == NULL) {
        return command->name == NULL;
    }
    f = has_group
            ? catalog_find(filelist_catalog(r->all->core->files, r->group),
                           command->name, &(struct err){0})
            : NULL;
    return f != NULL
               ? strcmp(f->by, r->by) == 0 && strcmp(f->name, r->name) == 0
               : strcmp(r->name, command->name) == 0;
}

void follows_unfollow(struct core *c, const struct command *command)
{
    struct follow_rule *r, *next = TAILQ_FIRST(&follows_of(c)->rules);
    unsigned count = 0;

    while ((r = next) != NULL) {
        next = TAILQ_NEXT(r, link);
        if (is_meant(r, command)) {
            follow_rule_delete(r);
            end_rule(r, 0, NULL);
            count++;
        }
    }
    commit_wait_require(c, command->request);
    core_reply(c, command->request, count > 0 ? 0 : P2P_ENOENT,
               count > 0 ? NULL
               : follows_has_group(c, group_find(c, command->group))
                   ? _("auto-download is on for its whole group; 'remove' "
                       "leaves out one file")
                   : _("you do not follow that; 'follows' lists what you do"));
}

static void list_rules(void *arg, int code, const char *text,
                       const struct catalog *k)
{
    struct task *r = arg;

    (void)code;
    (void)text;
    (void)k;
    if (task_resume(r, 0, NULL)) {
        look(r->core, NULL, (struct rule_look){.request = r->command->request});
        task_free(r);
    }
}

/* Wait for a tracker that is not connected yet. Otherwise, right after startup,
 * it would be listed as holding up its rules. */
void follows_list(struct core *c, const struct command *command)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &follows_of(c)->rules, link)
    {
        if (follow_rule_group(r) != NULL && !route_is_open(c, r->group)) {
            filelist_ask_known(c->files, r->group, r->name, list_rules,
                               task_new(c, command, &task_stateless));
            return;
        }
    }
    look(c, NULL, (struct rule_look){.request = command->request});
}

bool follows_has_any(const struct core *c)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &follows_of(c)->rules, link)
    {
        if (r->once == 0 && follow_rule_group(r) != NULL) {
            return true;
        }
    }
    return false;
}

static void decline(struct core *c, const struct index_row *row)
{
    if (row != NULL) {
        follow_rule_decline(c, row->group_id, row->by, row->name, true);
    }
}

/* An item counts as declined only while it has no row, so marking it does no
 * harm if the command is then refused. */
void follows_note_command(struct core *c, const struct command *command)
{
    struct index_row *row = NULL;
    struct follow_rule *r;
    size_t cursor = 0;

    if (command->kind == COMMAND_LEAVE_GROUP ||
        command->kind == COMMAND_DELETE_GROUP) {
        TAILQ_FOREACH(r, &follows_of(c)->rules, link)
        {
            r->is_leaving |= follow_rule_group(r) != NULL &&
                             text_equal(r->group, command->group);
        }
    }
    if ((command->kind == COMMAND_REMOVE || command->kind == COMMAND_FORGET) &&
        command->name != NULL) {
        (void)transfer_row_of_command(c, command, &row, &(struct err){0});
        decline(c, row != NULL && row->role == INDEX_MAIN ? row : NULL);
        decline(c, pending_control_named(c, command));
    }
    while (command->kind == COMMAND_CLEAR &&
           (row = index_next(c->index, NULL, &cursor)) != NULL) {
        decline(c, row->is_away || indexrow_is_stopped(row) ? row : NULL);
    }
}

void follows_group_lost(struct core *c, const char *group)
{
    struct follow_rule *r, *next = NULL;

    if (follows_of(c) != NULL) {
        next = TAILQ_FIRST(&follows_of(c)->rules);
    }
    while ((r = next) != NULL) {
        next = TAILQ_NEXT(r, link);
        if (r->once != 0 || !text_equal(r->group, group) ||
            follow_rule_group(r) != NULL) {
            continue;
        }
        if (r->is_leaving) {
            follow_rule_delete(r);
            end_rule(r, 0, NULL);
        } else {
            follow_rule_drop_items(r);
            show(r);
        }
    }
}

/* ---- Life --------------------------------------------------------------- */

static void on_places_seen(void *core)
{
    struct core *c = core;

    if (!c->is_stopping) {
        follows_of(c)->has_seen_places = true;
        /* This refreshes the stored identities of the disks. */
        look(c, NULL, (struct rule_look){0});
        follows_wake(c);
    }
}

void follows_open(struct core *c, void (*on_rules)(struct core *c),
                  bool (*is_dismissed)(struct core *c,
                                       const struct index_row *row))
{
    struct follows *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->on_rules = on_rules;
    all->is_dismissed = is_dismissed;
    TAILQ_INIT(&all->rules);
    all->ordered = map_new();
    all->soon = timer_new(c->loop, on_soon, all);
    all->tick = timer_new(c->loop, on_tick, all);
    pending_set_follower(c, &follow_admit_follower, all);
    index_observe(c->index, follow_run_on_row, all);
    filelist_set_followed(c->files, is_followed, all);
    follow_rule_load_all(all);
    location_when_seen(c, on_places_seen, c);
}

void follows_stop(struct core *c)
{
    while (!TAILQ_EMPTY(&follows_of(c)->rules)) {
        end_rule(TAILQ_FIRST(&follows_of(c)->rules), P2P_ECANCELED,
                 _("p2ptui is stopping"));
    }
    if (follows_of(c)->store_ms != INT64_MAX) {
        follow_rule_store_clocks(follows_of(c));
    }
}

void follows_close(struct core *c)
{
    struct follows *all = follows_of(c);

    if (all != NULL) {
        index_unobserve(c->index, all);
        pending_set_follower(c, NULL, NULL);
        map_free(all->ordered, NULL);
        json_decref(all->clocks);
        timer_free(all->soon);
        timer_free(all->tick);
        free(all);
    }
}
