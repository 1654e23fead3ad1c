/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_status.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item_base.h"
#include "engine/local/update/masschange.h"
#include "engine/sync/follow/follow_listing.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_obstacle.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum { DAY_S = 86400 };

/* An entry describes the weightiest of its items. */
enum weight {
    WEIGHT_FILED,
    WEIGHT_NOTE,
    WEIGHT_OVERDUE_WITHOUT_CAUSE,
    WEIGHT_OVERDUE,
    WEIGHT_PROBLEM, /* at once */
};

/* The items that share one entry of `status`. */
struct stalled_items {
    const struct follow_item *first;
    enum obstacle obstacle; /* of `first`, as is `weight` */
    enum weight weight;
    unsigned count, filed, dismissed;
    uint64_t bytes;
};

static const struct rule_entry_type *entry_type_of(enum obstacle obstacle)
{
    return obstacle_entry_type(follow_obstacle_entry(obstacle));
}

/* The user's stored rule that follows `after`, or with NULL the first one. */
static struct follow_rule *next_rule(const struct core *c,
                                     const struct follow_rule *after)
{
    struct follow_rule *r = follow_rule_next_stored(c->follows, after);

    while (r != NULL && !follow_rule_is_mine(r)) {
        r = follow_rule_next_stored(c->follows, r);
    }
    return r;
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
    char *operand = r->terms.name != NULL ? local_copies_operand(&i->request)
                                          : mem_strdup("");
    char *command;

    if (max > 0) {
        (void)snprintf(size, sizeof size, "--max=%" PRIu64, max);
    }
    if (r->terms.goal > 0) {
        (void)snprintf(goal, sizeof goal, "--copies=%" PRIu32, r->terms.goal);
    }
    command = status_command(
        "follow", r->terms.group, operand, "--into", r->terms.directory, size,
        goal, r->terms.takes_hidden ? "--hidden" : "", option, NULL);
    free(operand);
    return command;
}

/* The reason that the item's download gives, or NULL. A folder may have files
 * that stay published, but that its author cannot send. free(). */
static char *explain_download(const struct stalled_items *s)
{
    const struct follow_item *i = s->first;
    struct core *c = i->rule->all->core;
    const struct index_row *row = index_wanted(c->index, i->request.hash);
    const bool waits_for_download = i->request.obstacle == OBSTACLE_DOWNLOAD ||
                                    i->request.obstacle == OBSTACLE_IN_PROGRESS;
    struct copy_description d;
    char *why;

    if (row == NULL || !waits_for_download || follow_obstacle_is_failing(i)) {
        return NULL;
    }
    if (follow_clock_is_overdue(&i->wait->clock) &&
        transfer_queue_is_receiving(row->transfer)) {
        return mem_strdup(_("data arrives, but none of what was missing three "
                            "days ago, and the download does not finish"));
    }
    d = copy_describe(c, follow_obstacle_source(c, row));
    if (follow_obstacle_entry(s->obstacle) != RULE_ENTRY_NO_HOLDER ||
        !row->is_directory || d.have == 0 || d.reason == NULL) {
        return d.reason;
    }
    why = mem_printf(
        _("%s. To do without these files, repeat 'follow' with --exclude"),
        d.reason);
    free(d.reason);
    return why;
}

/* Why a copy is unavailable. The caller frees it. */
static char *explain_absence(const struct index_row *copy)
{
    if (transfer_is_forbidden(copy->transfer) &&
        transfer_reason(copy->transfer) != NULL) {
        return mem_strdup(transfer_reason(copy->transfer));
    }
    return mem_printf(
        _("its copy is no longer in %s; move it back, 'get' it again, or "
          "repeat 'follow' with its new directory as --into"),
        copy->directory);
}

/* The reason to show for the entry's first item. The caller frees it. */
static char *explain(const struct stalled_items *s)
{
    const struct follow_item *i = s->first;
    char *why;

    if (s->obstacle == OBSTACLE_OVER_MAX) {
        return obstacle_sentence(s->obstacle);
    }
    if (follow_obstacle_entry(s->obstacle) == RULE_ENTRY_MOVED) {
        return explain_absence(follow_obstacle_copy(i));
    }
    why = explain_download(s);
    why = why != NULL ? why : local_copies_explain(&i->request);
    why = why != NULL ? why : mem_strdup(i->request.why);
    return why != NULL ? why : mem_strdup(_("its download is not moving"));
}

static char *describe(const struct stalled_items *s)
{
    char *name = spelling_shown(s->first->name), *why = explain(s);
    char *some = status_first_of(name, s->count), *text;

    if (entry_type_of(s->obstacle)->kind == STATUS_BEHIND) {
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

static char *advise(const struct stalled_items *s)
{
    const struct follow_rule *r = s->first->rule;

    switch (obstacle_type(s->obstacle)->remedy) {
    case REMEDY_RAISE_MAX:
        return repeat_rule(s->first, r->terms.budget.used + s->bytes, "");
    case REMEDY_ADOPT:
        return repeat_rule(s->first, r->terms.budget.max, "--adopt");
    case REMEDY_HIDDEN:
        return repeat_rule(s->first, r->terms.budget.max, "--hidden");
    default:
        return NULL;
    }
}

/* Add `e` to `list`, after filling in its key and group. */
static void add_entry(const struct follow_rule *r, struct status_entry e,
                      struct rows *list)
{
    char *key = obstacle_entry_key(e.cause, r->terms.by, r->terms.name);

    e.key = key;
    e.group = r->terms.group;
    status_add(list, e);
    free(key);
}

/* The entry's id comes from `home`, but its kind and cause from its first item.
 * The two differ when the cause of an overdue item has changed. */
static void add_stall(struct rows *list, enum rule_entry home,
                      const struct stalled_items *s)
{
    const struct follow_rule *r = s->first->rule;
    const enum rule_entry entry = follow_obstacle_entry(s->obstacle);
    const size_t n = list->count;
    char *hidden =
        entry == RULE_ENTRY_HIDDEN ? follow_listing_explain_hidden(r) : NULL;

    add_entry(r,
              (struct status_entry){
                  .kind = obstacle_entry_type(home)->kind,
                  .name = s->first->name,
                  .is_problem = s->weight >= WEIGHT_OVERDUE_WITHOUT_CAUSE,
                  .cause = obstacle_entry_type(home)->cause,
                  .count = s->count,
                  .message = hidden != NULL ? hidden : describe(s),
                  .command = advise(s)},
              list);
    if (list->count == n) {
        return;
    }
    /* The waits keep a dismissal while a new version is examined and the entry
     * is absent. Their clocks stand still, so the entry must not return. */
    list->status[n].is_dismissed = s->dismissed == s->count;
    if (entry != home) {
        list->status[n].kind = obstacle_entry_type(entry)->kind;
        mem_set_string(&list->status[n].cause,
                       obstacle_entry_type(entry)->cause);
    }
}

/* Whether another member continues the rule's item, and no stored rule gets
 * those versions. */
static bool misses_continuation(const struct follow_rule *r)
{
    struct core *c = r->all->core;
    const struct catalog_file *f =
        r->terms.by != NULL
            ? continuation_find(c, r->terms.group, r->terms.by, r->terms.name)
            : NULL;

    if (f == NULL || text_equal(f->by, profile_user_id(c->profile))) {
        return false;
    }
    for (const struct follow_rule *other = next_rule(c, NULL); other != NULL;
         other = next_rule(c, other)) {
        if (strcmp(other->terms.key, r->terms.key) == 0 &&
            rule_terms_cover(&other->terms, rule_terms_group_id(&r->terms),
                             f->by, f->name)) {
            return false;
        }
    }
    return true;
}

/* Whether no version of the rule's item has arrived, although the user wants
 * it. An unfinished update has the version before it as its base. */
static bool lacks_item(const struct follow_rule *r)
{
    struct core *c = r->all->core;
    const char *group_id = group_roster(group_find(c, r->terms.group))->group;
    const struct index_row *row = NULL;

    if (r->terms.by == NULL || r->terms.goal > 0 ||
        removed_items_has(c, group_id, r->terms.by, r->terms.name)) {
        return false;
    }
    while ((row = index_version(c->index, group_id, r->terms.by, r->terms.name,
                                row)) != NULL) {
        if (row->state != INDEX_INCOMPLETE ||
            item_base_load(profile_db(c->profile), row->copy, NULL) == 0) {
            return false;
        }
    }
    return true;
}

static struct status_entry describe_unlisted(const struct follow_rule *r)
{
    char *name = spelling_shown(r->terms.name);
    char *why = obstacle_sentence(OBSTACLE_UNLISTED);
    struct status_entry e = {.kind = STATUS_BEHIND,
                             .name = r->terms.name,
                             .cause = "unlisted",
                             .is_problem = true};

    if (lacks_item(r) &&
        continuation_find(r->all->core, r->terms.group, r->terms.by,
                          r->terms.name) == NULL) {
        e.message = mem_printf(_("%s is not downloaded: %s"), name, why);
    } else {
        e.is_problem = misses_continuation(r);
        e.message =
            mem_printf(_("Auto-download does not update %s: %s"), name, why);
    }
    free(why);
    free(name);
    return e;
}

/* For a rule that names one item: add an entry if the item is no longer listed,
 * because it was withdrawn or its signer has left. */
static void add_unlisted(const struct follow_rule *r, struct rows *list)
{
    struct core *c = r->all->core;
    const struct catalog *k = filelist_loaded(c->files, r->terms.group);
    const struct catalog_file *f =
        k != NULL ? catalog_named(k, r->terms.name) : NULL;

    while (f != NULL &&
           ((r->terms.by != NULL && strcmp(f->by, r->terms.by) != 0) ||
            (f->check >= CATALOG_SIGNED && f->publisher == NULL))) {
        f = catalog_next_named(f);
    }
    /* A holder may keep the last version listed. Without a copy, no other entry
     * tells of its continuation. */
    if (f != NULL && continuation_hides(c, r->terms.group, f) &&
        lacks_item(r)) {
        f = NULL;
    }
    if (f != NULL || !filelist_is_current(c->files, r->terms.group) ||
        is_told(list, r->terms.group, r->terms.name)) {
        return;
    }
    add_entry(r, describe_unlisted(r), list);
}

/* Whether the item is "filed": a single file that the user has moved or deleted
 * under a rule for the whole group. That is normal tidying, and is reported
 * only if it happens to many files. */
static bool is_filed(const struct follow_item *i, enum obstacle obstacle)
{
    const struct catalog_file *f;

    if (i->rule->terms.name != NULL ||
        !obstacle_has(obstacle, OBSTACLE_IS_WANTED)) {
        return false;
    }
    f = local_copies_listed(&i->request);
    return f != NULL && !f->is_directory;
}

/* Whether `count`, the number of filed items, has grown by MASSCHANGE_MANY
 * within a day. The profile stores the count at the start of that day ("base"),
 * and the latest count ("last"). */
static bool are_many_filed(const struct follow_rule *r, json_int_t count)
{
    struct core *c = r->all->core;
    char *key = mem_printf("filed/%s", r->terms.key);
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
                         filelist_is_current(c->files, r->terms.group) &&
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

static bool is_overdue(const struct follow_item *i)
{
    return i->wait->entry != RULE_ENTRY_NONE &&
           follow_clock_is_overdue(&i->wait->clock);
}

static enum weight weigh(const struct follow_item *i, enum obstacle obstacle)
{
    const bool has_cause =
        obstacle != OBSTACLE_NONE && !obstacle_has(obstacle, OBSTACLE_IS_QUIET);

    if (entry_type_of(obstacle)->is_problem) {
        return WEIGHT_PROBLEM;
    }
    if (is_overdue(i)) {
        return has_cause ? WEIGHT_OVERDUE : WEIGHT_OVERDUE_WITHOUT_CAUSE;
    }
    return is_filed(i, obstacle) ? WEIGHT_FILED : WEIGHT_NOTE;
}

/* Whether the item needs an entry of the rule's. */
static bool is_reported(const struct follow_item *i, enum obstacle obstacle,
                        const struct rows *list)
{
    if (obstacle == OBSTACLE_NONE) { /* a dirty item's state is out of date */
        return i->request.is_dirty && is_overdue(i);
    }
    if (is_overdue(i)) {
        return true;
    }
    if (obstacle_has(obstacle, OBSTACLE_IS_QUIET)) {
        return false;
    }
    return entry_type_of(obstacle)->kind == STATUS_STALLED ||
           !is_told(list, i->rule->terms.group, i->name);
}

static void count_item(struct stalled_items *entries,
                       const struct follow_item *i, enum obstacle obstacle)
{
    const enum weight weight = weigh(i, obstacle);
    const enum rule_entry home =
        is_overdue(i) ? i->wait->entry : follow_obstacle_entry(obstacle);
    struct stalled_items *s = &entries[home];

    s->dismissed += i->wait->is_dismissed && i->wait->entry == home;
    s->filed += weight == WEIGHT_FILED;
    s->bytes += i->request.cost;
    if (s->count++ == 0 || weight > s->weight) {
        s->first = i;
        s->weight = weight;
        s->obstacle = obstacle;
    }
}

/* Add one rule's entries. Returns true if they may change without an event. */
static bool add_rule(const struct follow_rule *r, struct rows *list)
{
    struct stalled_items stalls[RULE_ENTRY_LAST + 1] = {0};
    const struct follow_item *i;
    size_t cursor = 0;
    unsigned filed;
    bool may_change = false;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        const enum obstacle obstacle = follow_obstacle_find(
            i, index_wanted(r->all->core->index, i->request.hash));

        if (is_reported(i, obstacle, list)) {
            count_item(stalls, i, obstacle);
        }
        may_change |= i->wait->entry != RULE_ENTRY_NONE ||
                      i->request.obstacle == OBSTACLE_DOWNLOAD;
    }
    filed = stalls[RULE_ENTRY_MOVED].filed + stalls[RULE_ENTRY_REMOVED].filed;
    if (filed > 0 && !are_many_filed(r, filed)) {
        stalls[RULE_ENTRY_MOVED].count -= stalls[RULE_ENTRY_MOVED].filed;
        stalls[RULE_ENTRY_REMOVED].count -= stalls[RULE_ENTRY_REMOVED].filed;
    }
    for (enum rule_entry entry = 1; entry <= RULE_ENTRY_LAST; entry++) {
        if (stalls[entry].count > 0) {
            add_stall(list, entry, &stalls[entry]);
        }
    }
    if (r->terms.name != NULL) {
        add_unlisted(r, list);
    }
    return may_change;
}

bool follow_status_add(struct core *c, struct rows *list)
{
    bool may_stall = false;

    for (struct follow_rule *r = next_rule(c, NULL); r != NULL;
         r = next_rule(c, r)) {
        if (follow_rule_group(r) != NULL) {
            may_stall |= add_rule(r, list);
        } else {
            status_add(
                list,
                (struct status_entry){
                    .kind = STATUS_LOGGED_OUT,
                    .group = r->terms.group,
                    .cause = "removed",
                    .is_problem = true,
                    .message = mem_printf(
                        _("Auto-download is on for %s, but you are no longer "
                          "in that group. Your copies stay, and get no "
                          "updates."),
                        r->terms.group),
                    .command =
                        status_command("unfollow", r->terms.group, NULL)});
        }
    }
    return may_stall;
}

/* Whether the item may be stalled, although no entry says so yet. */
static bool is_undecided(const struct follow_item *i)
{
    const struct index_row *row =
        index_wanted(i->rule->all->core->index, i->request.hash);

    if (i->request.is_dirty || i->request.obstacle == OBSTACLE_IN_PROGRESS ||
        i->request.obstacle == OBSTACLE_FAILED) {
        return true;
    }
    return i->request.obstacle == OBSTACLE_DOWNLOAD && row != NULL &&
           !row->is_paused && !transfer_queue_is_receiving(row->transfer);
}

bool follow_status_is_undecided(struct core *c, const char *group,
                                const char *name)
{
    for (const struct follow_rule *r = next_rule(c, NULL); r != NULL;
         r = next_rule(c, r)) {
        const struct follow_item *i;
        size_t cursor = 0;

        if (!text_equal(r->terms.group, group)) {
            continue;
        }
        if (!r->is_walked) {
            return true;
        }
        while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
            if (strcmp(i->name, name) == 0 && is_undecided(i)) {
                return true;
            }
        }
    }
    return false;
}

char *follow_status_names(struct core *c, const char *group)
{
    char *names = NULL;

    for (const struct follow_rule *r = next_rule(c, NULL); r != NULL;
         r = next_rule(c, r)) {
        if (group == NULL || text_equal(r->terms.group, group)) {
            char *before = names, *name = r->terms.name != NULL
                                              ? spelling_shown(r->terms.name)
                                              : NULL;

            names =
                mem_printf("%s%s%s%s%s", before != NULL ? before : "",
                           before != NULL ? ", " : "", r->terms.group,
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
    const struct follow_rule *r = next_rule(c, NULL);

    while (r != NULL &&
           !((r->terms.updates_original || !for_original) &&
             rule_terms_cover(&r->terms, row->group_id, row->by, row->name))) {
        r = next_rule(c, r);
    }
    return r;
}

bool follow_status_covers(struct core *c, const struct index_row *row)
{
    return find_rule(c, row, false) != NULL;
}

bool follow_status_wants_all(struct core *c, const struct index_row *row)
{
    const struct follow_rule *r = find_rule(c, row, false);

    return r != NULL && !selection_has(r->terms.words, SELECT_ONLY, NULL);
}

bool follow_status_names_item(struct core *c, const struct index_row *row)
{
    for (const struct follow_rule *r = next_rule(c, NULL); r != NULL;
         r = next_rule(c, r)) {
        if (r->terms.name != NULL &&
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            return true;
        }
    }
    return false;
}

bool follow_status_updates(struct core *c, const struct index_row *original)
{
    return find_rule(c, original, true) != NULL;
}
