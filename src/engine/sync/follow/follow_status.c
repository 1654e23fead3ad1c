/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_status.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/limits.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/update/masschange.h"
#include "engine/sync/follow/follow_order.h"
#include "engine/sync/follow/follow_reason.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum {
    DAY_S = 86400,
    /* Most downloads per rule whose cause of delay is looked up. */
    ASKED_MAX = 1000,
    /* Time without a piece before the cause is looked up for a running
     * download. */
    STILL_MS = 15000,
    /* Time in the queue before other downloads' progress restarts an item's
     * clock. Each restart and each new version queues a stuck item briefly. */
    QUEUED_MS = 60000,
    UNSAVED_MS = 3600 * 1000 /* most clock time that a crash may lose */
};

/* Why an item is not up to date. Causes up to and including STALL_ERROR give an
 * entry of the kind `stalled`, and later ones `behind`. The values below STALLS
 * are stored with the clocks. */
enum stall {
    STALL_AWAY,
    STALL_NO_HOLDER,
    STALL_MAX, /* these three are problems at once */
    STALL_OCCUPIED,
    STALL_ERROR,
    STALL_PAUSED, /* these four may be what the user intended */
    STALL_MOVED,
    STALL_REMOVED,
    STALL_ORIGINAL,
    STALL_HIDDEN,
    STALL_OTHER, /* any other state not known to be harmless */
    STALLS,      /* the item is not behind */
    /* These have no entry until the item is overdue. */
    STALL_QUEUED, /* it waits for its turn to look for a seeder */
    STALL_SILENT  /* it is progressing, or another entry covers it */
};

static const char *const causes[STALLS] = {
    "away",  "no_holder", "max",      "occupied", "error",  "paused",
    "moved", "removed",   "original", "hidden",   "waiting"};

/* The items that share one entry of `status`. */
struct stalled_items {
    const struct follow_item *first;
    char *why; /* of `first`, as are `stall` and `rank` */
    enum stall stall;
    unsigned rank, count, filed;
    uint64_t bytes;
    bool is_problem;
};

static bool is_stored(const struct follow_rule *r)
{
    return r->once == 0 && follow_rule_is_mine(r);
}

static struct follow_rule *first_rule(const struct core *c)
{
    const struct follows *all = pending_follower_arg(c);

    return all != NULL ? TAILQ_FIRST(&all->rules) : NULL;
}

static enum stall classify_download(const struct row_transfer *t)
{
    static const struct {
        const char *cause;
        enum stall stall;
    } known[] = {
        {"away", STALL_AWAY},
        {"no_holder", STALL_NO_HOLDER},
        {"unreachable", STALL_NO_HOLDER},
        {"banned_source", STALL_NO_HOLDER},
        {"paused", STALL_PAUSED},
        /* These have entries of their own. */
        {"disk_full", STALL_SILENT},
        {"quota", STALL_SILENT},
        {"own_pause", STALL_SILENT},
        {"no_tracker", STALL_SILENT},
        {"damaged_history", STALL_SILENT},
    };

    for (size_t n = 0; n < sizeof known / sizeof *known; n++) {
        if (text_equal(t->cause, known[n].cause) &&
            (t->state != TRANSFER_FAILED || known[n].stall < STALL_ERROR)) {
            return known[n].stall;
        }
    }
    if (t->state == TRANSFER_FAILED) {
        return STALL_ERROR;
    }
    return t->state == TRANSFER_CHECKING || t->state == TRANSFER_SHARING ||
                   t->rate_down > 0 || text_equal(t->cause, "priority")
               ? STALL_SILENT
               : STALL_OTHER;
}

/* A folder may have files that stay published, but that its author cannot send.
 * free(). */
static char *explain_download(enum stall stall, const struct index_row *row,
                              const struct row_transfer *t)
{
    if (stall == STALL_NO_HOLDER && row->is_directory && t->have > 0 &&
        t->reason != NULL) {
        return mem_printf(
            _("%s. To do without these files, repeat 'follow' with --exclude"),
            t->reason);
    }
    return mem_strdup(t->reason);
}

static enum stall ask_download(const struct follow_item *i,
                               const struct index_row *row, unsigned *asked,
                               char **why)
{
    struct core *c = i->rule->all->core;
    enum stall stall;
    struct rows rows;

    if (row == NULL || (row->is_paused && *asked == ASKED_MAX)) {
        return STALL_PAUSED;
    }
    if (row->order == NULL && row->state != INDEX_INCOMPLETE) {
        return STALLS; /* a complete copy is being checked */
    }
    if (transfer_row_state(c, row) == TRANSFER_QUEUED) {
        return STALL_QUEUED;
    }
    if (*asked == ASKED_MAX ||
        (!row->is_paused && i->clock.waited_ms < STILL_MS &&
         follow_order_is_moving(i))) {
        return STALL_SILENT;
    }
    ++*asked;
    rows_init(&rows, ROWS_TRANSFERS);
    transfer_row_fill(c, row, rows_add(&rows));
    stall = classify_download(rows.transfers);
    *why = explain_download(stall, row, rows.transfers);
    rows_close(&rows);
    return stall;
}

/* The item's main copy, of any version, or NULL. */
static const struct index_row *copy_of(const struct follow_item *i)
{
    const struct index_row *row = NULL;

    do {
        row = index_named(i->rule->all->core->index, i->name, row);
    } while (row != NULL && (strcmp(row->by, i->by) != 0 ||
                             strcmp(row->group, i->rule->group) != 0));
    return row;
}

/* `row` is that of the newest version, or NULL. */
static enum stall classify(const struct follow_item *i,
                           const struct index_row *row, unsigned *asked,
                           char **why)
{
    if (i->is_stuck &&
        (i->state == FOLLOW_FAILED || i->state == FOLLOW_WANTED ||
         i->state == FOLLOW_COMING)) {
        return i->failure == P2P_EOCCUPIED ? STALL_OCCUPIED
               : i->failure == P2P_ENOENT  ? STALL_AWAY
                                           : STALL_ERROR;
    }
    switch (i->state) {
    case FOLLOW_DONE:
        return STALLS;
    case FOLLOW_WANTED:
        return STALL_SILENT;
    case FOLLOW_COMING:
        return ask_download(i, row, asked, why);
    case FOLLOW_AWAY:
        return STALL_AWAY;
    case FOLLOW_NO_ROOM:
    case FOLLOW_BLOCKED:
        if (i->rule->goal > 0) { /* --copies skips what it cannot get */
            return copy_of(i) != NULL ? STALL_OTHER : STALLS;
        }
        return i->state == FOLLOW_BLOCKED ? STALL_NO_HOLDER : STALL_MAX;
    case FOLLOW_REMOVED:
        return copy_of(i) != NULL && copy_of(i)->is_away ? STALL_MOVED
                                                         : STALL_REMOVED;
    case FOLLOW_DAMAGED: /* statuscensus.c reports changed copies */
        return copy_of(i) != NULL && copy_of(i)->state == INDEX_DAMAGED
                   ? STALLS
                   : STALL_OTHER;
    case FOLLOW_ORIGINAL:
        return STALL_ORIGINAL;
    case FOLLOW_HIDDEN:
        return STALL_HIDDEN;
    default:
        return STALL_OTHER;
    }
}

/* Whether `list` already has an entry about damage or a lost author that
 * explains this item. */
static bool is_told(const struct rows *list, const char *group,
                    const char *name)
{
    for (size_t n = 0; n < list->count; n++) {
        const struct row_status *e = &list->status[n];

        if ((e->kind == STATUS_MASS_CHANGE || e->kind == STATUS_DAMAGED ||
             e->kind == STATUS_CONTINUED || e->kind == STATUS_UNLISTED) &&
            text_equal(e->name, name) && text_equal(e->group, group)) {
            return true;
        }
    }
    return false;
}

/* The `follow` command line that repeats the rule, with `max` as --max and with
 * `option` added. The caller frees it. */
static char *repeat_rule(const struct follow_item *i, uint64_t max,
                         const char *option)
{
    const struct follow_rule *r = i->rule;
    char size[UNITS_TEXT] = "", goal[UNITS_TEXT] = "";
    char *operand = r->name != NULL ? follow_reason_operand(i) : mem_strdup("");
    char *command;

    if (max > 0) {
        (void)snprintf(size, sizeof size, "--max=%" PRIu64, max);
    }
    if (r->goal > 0) {
        (void)snprintf(goal, sizeof goal, "--copies=%" PRIu32, r->goal);
    }
    command = status_command("follow", r->group, operand, "--into",
                             r->directory, size, goal,
                             r->takes_hidden ? "--hidden" : "", option, NULL);
    free(operand);
    return command;
}

/* The reason to show for the entry's first item. The caller frees it. */
static char *explain(enum stall stall, const struct stalled_items *s)
{
    const struct follow_item *i = s->first;
    char *why;

    if (stall == STALL_MAX) {
        return mem_strdup(_("the rule's --max leaves no room"));
    }
    if (stall == STALL_MOVED) {
        return mem_printf(
            _("its copy is no longer in %s; move it back, 'get' it again, or "
              "repeat 'follow' with its new directory as --into"),
            copy_of(i)->directory);
    }
    why = s->why != NULL ? mem_strdup(s->why) : follow_reason_of_item(i);
    why = why != NULL ? why : mem_strdup(i->why);
    return why != NULL ? why : mem_strdup(_("its download is not moving"));
}

static char *describe(enum stall stall, const struct stalled_items *s)
{
    char *name = spelling_shown(s->first->name), *why = explain(stall, s);
    char *some = status_first_of(name, s->count), *text;

    if (stall > STALL_ERROR) {
        text = mem_printf(_("Auto-download does not update %s: %s"), some, why);
    } else if (s->count == 1) {
        text = mem_printf(_("%s is not downloaded: %s"), name, why);
    } else {
        text = mem_printf(
            ngettext("%u file is not downloaded; the first is %s: %s",
                     "%u files are not downloaded; the first is %s: %s",
                     s->count),
            s->count, name, why);
    }
    free(some);
    free(why);
    free(name);
    return text;
}

static char *advise(enum stall stall, const struct stalled_items *s)
{
    const struct follow_rule *r = s->first->rule;

    switch (stall) {
    case STALL_MAX:
        return repeat_rule(s->first, r->used + s->bytes, "");
    case STALL_OCCUPIED:
        return repeat_rule(s->first, r->max, "--adopt");
    case STALL_HIDDEN:
        return repeat_rule(s->first, r->max, "--hidden");
    default:
        return NULL;
    }
}

/* Add `e` to `list`, after filling in its key and group. */
static void add_entry(const struct follow_rule *r, struct status_entry e,
                      struct rows *list)
{
    char *key = mem_printf("rule %s %s/%s", e.cause, r->by != NULL ? r->by : "",
                           r->name != NULL ? r->name : "");

    e.key = key;
    e.group = r->group;
    status_add(list, e);
    free(key);
}

/* The entry's id comes from `home`, but its kind and cause from its first item.
 * The two differ when the cause of an overdue item has changed. */
static void add_stall(struct rows *list, enum stall home,
                      const struct stalled_items *s)
{
    const struct follow_rule *r = s->first->rule;
    const enum stall stall = s->stall;
    const size_t n = list->count;

    add_entry(r,
              (struct status_entry){
                  .kind = home <= STALL_ERROR ? STATUS_STALLED : STATUS_BEHIND,
                  .name = s->first->name,
                  .is_problem = s->is_problem,
                  .cause = causes[home],
                  .count = s->count,
                  .message = stall == STALL_HIDDEN ? follow_reason_of_hidden(r)
                                                   : describe(stall, s),
                  .command = advise(stall, s)},
              list);
    if (list->count > n && stall != home) {
        list->status[n].kind =
            stall <= STALL_ERROR ? STATUS_STALLED : STATUS_BEHIND;
        mem_set_string(&list->status[n].cause, causes[stall]);
    }
}

/* For a rule that names one item: add an entry if the item is no longer listed,
 * because it was withdrawn or its signer has left. */
static void add_unlisted(const struct follow_rule *r, struct rows *list)
{
    struct core *c = r->all->core;
    const struct catalog *k = filelist_loaded(c->files, r->group);
    const struct catalog_file *f = k != NULL ? catalog_named(k, r->name) : NULL;
    char *name;

    while (f != NULL &&
           ((r->by != NULL && strcmp(f->by, r->by) != 0) ||
            (f->check >= CATALOG_SIGNED && f->publisher == NULL))) {
        f = catalog_next_named(f);
    }
    if (f != NULL || !filelist_is_current(c->files, r->group) ||
        is_told(list, r->group, r->name)) {
        return;
    }
    name = spelling_shown(r->name);
    add_entry(r,
              (struct status_entry){
                  .kind = STATUS_BEHIND,
                  .name = r->name,
                  .cause = "unlisted",
                  .message = mem_printf(
                      _("Auto-download does not update %s: %s"), name,
                      _("it is no longer in the group's list"))},
              list);
    free(name);
}

/* Whether the item is "filed": a single file that the user has moved or deleted
 * under a rule for the whole group. That is normal tidying, and is reported
 * only if it happens to many files. */
static bool is_filed(const struct follow_item *i, enum stall stall)
{
    const struct catalog *k;
    const struct catalog_file *f;
    char hash[CARD_HASH_SIZE];

    if (i->rule->name != NULL ||
        (stall != STALL_MOVED && stall != STALL_REMOVED)) {
        return false;
    }
    k = filelist_loaded(i->rule->all->core->files, i->rule->group);
    hex_encode(i->hash, INDEX_HASH, hash);
    f = k != NULL ? catalog_get(k, hash) : NULL;
    return f != NULL && !f->is_directory;
}

/* Whether `count`, the number of filed items, has grown by MASSCHANGE_MANY
 * within a day. The profile stores the count at the start of that day ("base"),
 * and the latest count ("last"). */
static bool are_many_filed(const struct follow_rule *r, json_int_t count)
{
    struct core *c = r->all->core;
    char *key = mem_printf("filed/%s", r->key);
    json_t *row =
        jsonrow_get(profile_db(c->profile), PROFILEDB_META, key, NULL);
    json_int_t base = json_integer_value(json_object_get(row, "base")),
               last = json_integer_value(json_object_get(row, "last")),
               since = json_integer_value(json_object_get(row, "since"));

    if (count > last &&
        clock_wall() - since >
            (last - base < MASSCHANGE_MANY ? DAY_S : MASSCHANGE_NOTE_S)) {
        base = last;
        since = clock_wall();
    }
    /* After a restart the count grows from zero again, so a lower count is not
     * stored at once. */
    if (count > last || (count < last && r->all->has_seen_places &&
                         filelist_is_current(c->files, r->group) &&
                         clock_wall() - since > DAY_S)) {
        base = count < base ? count : base;
        jsonrow_put(profile_db(c->profile), PROFILEDB_META, key,
                    json_pack("{s:I, s:I, s:I}", "base", base, "last", count,
                              "since", since));
    }
    json_decref(row);
    free(key);
    return count - base >= MASSCHANGE_MANY;
}

/* Take over the item's waiting time from release 0.8, which kept it in the
 * rule's status entries and marked them temporary. Such an entry names only the
 * first of its items. */
static void inherit_time(struct follow_item *i, const struct row_status *e)
{
    for (unsigned s = 0; e->is_temporary && e->count > 0 && s < STALLS; s++) {
        if (text_equal(e->cause, causes[s]) &&
            text_equal(e->group, i->rule->group) &&
            (e->count > 1 || text_equal(e->name, i->name))) {
            i->clock.waited_ms = e->lasted_ms;
            i->clock.entry = s + 1;
            i->rule->all->store_ms = 0;
        }
    }
}

/* Whether the item is up to date, or is left alone on purpose. A rule with
 * --copies is only responsible for downloads that it has begun. */
static bool is_exempt(const struct follow_item *i, enum stall stall)
{
    return stall == STALLS ||
           (stall >= STALL_PAUSED && stall <= STALL_ORIGINAL) ||
           (stall >= STALL_HIDDEN && i->rule->goal > 0 &&
            i->state != FOLLOW_COMING);
}

/* Add the time since the last call, if the clock was running then and still
 * is. */
static void advance_clock(struct follow_item *i, const struct index_row *row,
                          enum stall stall)
{
    struct follows *all = i->rule->all;
    struct core *c = all->core;
    struct follow_clock *clock = &i->clock;
    const struct budget_rule *pause =
        budget_find_pause(limits_budget(c->limits), SPEED_DOWN, i->rule->group,
                          i->name, row != NULL ? row->publisher : NULL);
    const int64_t now = loop_now_ms(c->loop), before = clock->waited_ms;
    const bool runs = !is_exempt(i, stall) &&
                      (pause == NULL || speed_has_hours(&pause->speed));
    const int64_t elapsed =
        runs && clock->seen_ms != 0 ? now - clock->seen_ms : 0;
    /* When the item was last up to date or got a piece; 0 if unknown. */
    int64_t restart_ms = stall == STALLS && !i->is_dirty ? now : 0;

    clock->seen_ms = runs ? now : 0;
    clock->queued_ms = stall == STALL_QUEUED ? clock->queued_ms + elapsed : 0;
    if (restart_ms == 0 && row != NULL &&
        (row->transfer != NULL || clock->queued_ms > QUEUED_MS)) {
        restart_ms = transfer_queue_piece_ms(c, row->transfer);
    }
    clock->waited_ms =
        MIN(before + elapsed, restart_ms != 0 ? now - restart_ms : INT64_MAX);
    /* An overdue item stays in its entry, so that a new cause sends no second
     * alert. A dirty item keeps its entry because its state is out of date. */
    if (is_exempt(i, stall)) {
        clock->entry = i->is_dirty ? clock->entry : 0;
    } else if (clock->entry == 0 ||
               (before < STATUS_PATIENCE_MS && stall < STALLS)) {
        clock->entry = 1 + MIN(stall, STALL_OTHER);
    }
    /* Store at once when a problem begins or ends, and otherwise lazily. */
    if (before / STATUS_PATIENCE_MS != clock->waited_ms / STATUS_PATIENCE_MS) {
        all->store_ms = now;
    } else if (clock->waited_ms != before) {
        all->store_ms = MIN(
            all->store_ms, now + UNSAVED_MS - llabs(clock->waited_ms - before));
    }
}

/* Add the item to its entry in `all`. An entry describes its most urgent item.
 * `all[STALLS]` collects the items that are not shown. */
static void count_item(struct stalled_items *all, const struct follow_item *i,
                       enum stall stall, const char *why)
{
    const bool is_urgent = stall >= STALL_MAX && stall <= STALL_ERROR;
    const bool is_overdue =
        i->clock.entry > 0 && i->clock.waited_ms >= STATUS_PATIENCE_MS;
    const bool filed = !is_overdue && is_filed(i, stall);
    const unsigned home = is_overdue ? i->clock.entry - 1 : stall;
    struct stalled_items *s = &all[MIN(home, STALLS)];
    const unsigned rank =
        4 * is_urgent + 2 * is_overdue + (stall < STALLS && !filed);

    s->filed += filed;
    s->bytes += i->cost;
    s->is_problem |= is_urgent || is_overdue;
    if (s->count++ == 0 || rank > s->rank) {
        s->first = i;
        s->rank = rank;
        s->stall = MIN(stall, STALL_OTHER);
        mem_set_string(&s->why, why);
    }
}

/* Add one rule's entries. Returns true if they may change without an event. */
static bool add_rule(const struct follow_rule *r, const struct rows *previous,
                     struct rows *list)
{
    struct stalled_items stalls[STALLS + 1] = {0};
    struct follow_item *i;
    size_t cursor = 0;
    unsigned asked = 0, filed;
    bool may_change = false;

    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        const struct index_row *row =
            index_wanted(r->all->core->index, i->hash);
        char *why = NULL;
        enum stall stall = classify(i, row, &asked, &why);

        if (stall > STALL_ERROR && stall < STALLS &&
            is_told(list, r->group, i->name)) {
            stall = is_exempt(i, stall) || i->state == FOLLOW_DAMAGED
                        ? STALLS
                        : STALL_SILENT;
        }
        for (size_t n = 0; i->clock.waited_ms == 0 && n < previous->count;
             n++) {
            inherit_time(i, &previous->status[n]);
        }
        advance_clock(i, row, stall);
        count_item(stalls, i, stall, why);
        may_change |= !is_exempt(i, stall) || i->state == FOLLOW_COMING;
        free(why);
    }
    filed = stalls[STALL_MOVED].filed + stalls[STALL_REMOVED].filed;
    if (filed > 0 && !are_many_filed(r, filed)) {
        stalls[STALL_MOVED].count -= stalls[STALL_MOVED].filed;
        stalls[STALL_REMOVED].count -= stalls[STALL_REMOVED].filed;
    }
    for (enum stall stall = 0; stall <= STALLS; stall++) {
        if (stall < STALLS && stalls[stall].count > 0) {
            add_stall(list, stall, &stalls[stall]);
        }
        free(stalls[stall].why);
    }
    if (r->name != NULL) {
        add_unlisted(r, list);
    }
    return may_change;
}

bool follow_status_add(struct core *c, const struct rows *previous,
                       struct rows *list)
{
    struct follows *all = pending_follower_arg(c);
    bool may_stall = false;

    for (struct follow_rule *r = first_rule(c); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        if (is_stored(r) && follow_rule_group(r) != NULL) {
            may_stall |= add_rule(r, previous, list);
        } else if (is_stored(r)) {
            status_add(
                list,
                (struct status_entry){
                    .kind = STATUS_LOGGED_OUT,
                    .group = r->group,
                    .cause = "removed",
                    .is_problem = true,
                    .message = mem_printf(
                        _("Auto-download is on for %s, but you are no longer a "
                          "member. Your copies stay, and get no updates. Ask "
                          "for a new invitation, or end the rule."),
                        r->group),
                    .command = status_command("unfollow", r->group, NULL)});
        }
    }
    if (all != NULL && all->store_ms <= loop_now_ms(c->loop)) {
        follow_rule_store_clocks(all);
    }
    return may_stall;
}

char *follow_status_names(struct core *c, const char *group)
{
    char *names = NULL;

    for (const struct follow_rule *r = first_rule(c); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        if (is_stored(r) && (group == NULL || text_equal(r->group, group))) {
            char *before = names,
                 *name = r->name != NULL ? spelling_shown(r->name) : NULL;

            names =
                mem_printf("%s%s%s%s%s", before != NULL ? before : "",
                           before != NULL ? ", " : "", r->group,
                           name != NULL ? "/" : "", name != NULL ? name : "");
            free(before);
            free(name);
        }
    }
    return names;
}

/* The first stored rule that covers `row`, or NULL. */
static const struct follow_rule *
find_rule(struct core *c, const struct index_row *row, bool for_original)
{
    const struct follow_rule *r = first_rule(c);

    while (r != NULL &&
           !(is_stored(r) && (r->updates_original || !for_original) &&
             follow_rule_covers(r, row->group_id, row->by, row->name))) {
        r = TAILQ_NEXT(r, link);
    }
    return r;
}

bool follow_status_covers(struct core *c, const struct index_row *row)
{
    return find_rule(c, row, false) != NULL;
}

bool follow_status_updates(struct core *c, const struct index_row *original)
{
    return find_rule(c, original, true) != NULL;
}
