/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_reason.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_examine.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/commalist.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum { NAMED_MAX = 10 /* items in a reason */ };

/* A member announces itself as a seeder only after it has published an item, so
 * a missing seeder is not reported for the first FILELIST_FRESH_MS. */
static char *why_stalled(const struct follow_item *i,
                         const struct index_row *row)
{
    struct core *c = i->rule->all->core;
    const bool is_fresh =
        loop_now_ms(c->loop) - i->request.since_ms < FILELIST_FRESH_MS;
    struct copy_description d = copy_describe(c, row);

    if (d.reason == NULL && d.have < d.size) {
        return mem_strdup(_("its download is not moving"));
    }
    if (d.obstacle == OBSTACLE_NO_HOLDER && is_fresh) {
        mem_set_string(&d.reason, NULL);
    }
    return d.reason;
}

static const struct catalog *catalog_of(const struct follow_item *i)
{
    return filelist_loaded(i->rule->all->core->files, i->rule->terms.group);
}

/* The item's version in the catalog, or NULL. */
static const struct catalog_file *find_listed(const struct follow_item *i)
{
    const struct catalog *k = catalog_of(i);
    char hash[CARD_HASH_SIZE];

    hex_encode(i->request.hash, INDEX_HASH, hash);
    return k != NULL ? catalog_get(k, hash) : NULL;
}

char *follow_reason_operand(const struct follow_item *i)
{
    const struct catalog_file *f = find_listed(i);
    char hash[CARD_HASH_SIZE], *label, *operand;

    hex_encode(i->request.hash, INDEX_HASH, hash);
    label = f != NULL ? catalog_label(catalog_of(i), f) : mem_strdup(i->name);
    operand = status_operand(label, hash);
    free(label);
    return operand;
}

/* Where the rule's copy was, as a destination of `get`, for free(); or NULL. A
 * served file lies in a subdirectory, under another name than its item's. */
static char *former_place(const struct follow_item *i)
{
    const struct follow_rule *r = i->rule;
    const struct catalog_file *f = find_listed(i);
    const struct index_row *row;
    struct listing l;

    if (f == NULL) {
        return NULL;
    }
    l = catalog_listing(f);
    row = local_copies_rule_copy(&r->terms, &l);
    if (row == NULL) {
        return removed_items_find_path(r->all->core, &l, &(int64_t){0});
    }
    return mem_printf("%s/%s", row->directory,
                      row->has_own_name ? "" : row->file_name);
}

/* The advice names a destination, since `get` uses the current directory. */
static char *why_removed(const struct follow_item *i)
{
    const char *group = i->rule->terms.group;
    char *operand = follow_reason_operand(i);
    char *place = former_place(i);
    char *command, *why;

    if (place == NULL) {
        place = mem_printf("%s/", i->rule->terms.directory);
    }
    command = status_inline(status_command("get", group[0] == '-' ? "--" : "",
                                           group, operand, place, NULL));
    why = mem_printf(_("you removed it; %s brings it back"), command);
    free(command);
    free(place);
    free(operand);
    return why;
}

/* The trash counts towards --max, so emptying it may be enough. */
static char *why_no_room(const struct follow_item *i)
{
    const struct follow_rule *r = i->rule;
    char size[UNITS_TEXT], max[UNITS_TEXT], trash[UNITS_TEXT];
    char *command, *text;
    char *why = mem_printf(_("its %s would pass --max %s"),
                           units_size(i->request.cost, size),
                           units_size(r->terms.budget.max, max));

    if (r->terms.budget.trash == 0 ||
        r->terms.budget.used + i->request.cost >
            r->terms.budget.max + r->terms.budget.trash) {
        return why;
    }
    command = status_inline(
        status_command("trash", "--empty", r->terms.directory, NULL));
    text =
        mem_printf(_("%s, of which the trash takes %s; %s frees that space, "
                     "except for your own edits, last copies, and files that "
                     "--keep or a ransomware alarm protects"),
                   why, units_size(r->terms.budget.trash, trash), command);
    free(command);
    free(why);
    return text;
}

static char *why_not_arriving(const struct follow_item *i)
{
    const struct index_row *row = local_copies_rule_row(&i->request);

    if (row == NULL) {
        return obstacle_sentence(OBSTACLE_PAUSED);
    }
    return local_copies_is_moving(&i->request) ? NULL : why_stalled(i, row);
}

char *follow_reason_of_item(const struct follow_item *i)
{
    switch (i->request.obstacle) {
    case OBSTACLE_DOWNLOAD:
        return why_not_arriving(i);
    case OBSTACLE_REMOVED:
        return why_removed(i);
    case OBSTACLE_OVER_MAX:
        return why_no_room(i);
    case OBSTACLE_DAMAGED:
    case OBSTACLE_NO_HOLDER:
    case OBSTACLE_FAILED:
        return mem_strdup(i->request.why);
    default:
        return obstacle_sentence(i->request.obstacle);
    }
}

char *follow_reason_of_hidden(const struct follow_rule *r)
{
    const struct follow_item *i;
    const char *why = NULL;
    size_t cursor = 0;
    unsigned count = 0;
    char *names = NULL, *some, *text;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (i->request.obstacle == OBSTACLE_HIDDEN && count++ < NAMED_MAX) {
            char *name = spelling_shown(i->name);

            commalist_add(&names, name);
            why = count == 1 ? i->request.why
                             : _("they have hidden names; allow them when you "
                                 "follow (--hidden)");
            free(name);
        }
    }
    if (names == NULL) {
        return NULL;
    }
    some =
        status_first_of(names, count > NAMED_MAX ? count - NAMED_MAX + 1 : 1);
    text = mem_printf(_("Auto-download does not update %s: %s"), some, why);
    free(some);
    free(names);
    return text;
}

static char *reason_if_told(const struct follow_item *i, bool with_removed)
{
    return with_removed || i->request.obstacle != OBSTACLE_REMOVED
               ? follow_reason_of_item(i)
               : NULL;
}

/* The one reason that holds up several items, or NULL; free() it. */
static char *find_common_reason(const struct follow_rule *r, bool with_removed)
{
    const struct follow_item *i;
    size_t cursor = 0, count = 0;
    char *first = NULL;
    bool is_common = true;

    while (is_common &&
           (i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        char *why = reason_if_told(i, with_removed);

        if (why != NULL && count++ == 0) {
            first = mem_strdup(why);
        }
        is_common = why == NULL || text_equal(why, first);
        free(why);
    }
    if (!is_common || count < 2) {
        mem_set_string(&first, NULL);
    }
    return first;
}

char *follow_reason_of_rule(const struct follow_rule *r, bool with_removed)
{
    const struct follow_item *i;
    size_t cursor = 0;
    unsigned count = 0;
    char *text =
        r->terms.subtree != NULL ? find_common_reason(r, with_removed) : NULL;
    char *why, *longer;

    if (text != NULL) {
        return text; /* it is about the served directory, not its files */
    }
    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        why = reason_if_told(i, with_removed);
        if (why != NULL && count++ < NAMED_MAX) {
            char *name = spelling_shown(i->name);

            longer = mem_printf("%s%s%s: %s", text != NULL ? text : "",
                                text != NULL ? "; " : "", name, why);
            free(name);
            free(text);
            text = longer;
        }
        free(why);
    }
    if (count > NAMED_MAX) {
        longer = mem_printf(_("%s; and %u more"), text, count - NAMED_MAX);
        free(text);
        text = longer;
    }
    return text;
}

static bool skips_all(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (!i->request.is_skipped) {
            return false;
        }
    }
    return !r->has_finished;
}

char *follow_reason_of_void_get(const struct follow_rule *r)
{
    char *directory, *word, *text;

    if (r->terms.subtree == NULL || r->terms.typed_only == NULL ||
        !skips_all(r)) {
        return NULL;
    }
    directory = served_subtree_name(r->terms.subtree);
    word = mem_strndup(r->terms.typed_only, strcspn(r->terms.typed_only, "\n"));
    text = mem_printf(_("%s has no file that matches '%s'; "
                        "'contents' shows what is in it"),
                      directory, word);
    free(word);
    free(directory);
    return text;
}
