/* SPDX-License-Identifier: MIT */
/* rule_explain: the sentences for those obstacles of a rule's request that need
 * facts, and so are not in the table of obstacle.c. */
#include "config.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

/* A member announces itself as a seeder only after it has published an item, so
 * a missing seeder is not reported for the first FILELIST_FRESH_MS. */
static char *why_stalled(const struct rule_request *q,
                         const struct index_row *row)
{
    struct core *c = q->terms->core;
    const bool is_fresh =
        loop_now_ms(c->loop) - q->since_ms < FILELIST_FRESH_MS;
    struct copy_description d = copy_describe(c, row);

    if (d.reason == NULL && d.have < d.size) {
        return mem_strdup(_("its download is not moving"));
    }
    if (d.obstacle == OBSTACLE_NO_HOLDER && is_fresh) {
        mem_set_string(&d.reason, NULL);
    }
    return d.reason;
}

static const struct catalog *catalog_of(const struct rule_request *q)
{
    return filelist_loaded(q->terms->core->files, q->terms->group);
}

const struct catalog_file *local_copies_listed(const struct rule_request *q)
{
    const struct catalog *k = catalog_of(q);
    char hash[CARD_HASH_SIZE];

    hex_encode(q->hash, INDEX_HASH, hash);
    return k != NULL ? catalog_get(k, hash) : NULL;
}

char *local_copies_operand(const struct rule_request *q)
{
    const struct catalog_file *f = local_copies_listed(q);
    char hash[CARD_HASH_SIZE], *label, *operand;

    hex_encode(q->hash, INDEX_HASH, hash);
    label = f != NULL ? catalog_label(catalog_of(q), f) : mem_strdup(q->name);
    operand = status_operand(label, hash);
    free(label);
    return operand;
}

/* Where the rule's copy was, as a destination of `get`, for free(); or NULL. A
 * served file lies in a subdirectory, under another name than its item's. */
static char *former_place(const struct rule_request *q)
{
    const struct rule_terms *terms = q->terms;
    const struct catalog_file *f = local_copies_listed(q);
    const struct index_row *row;
    struct listing l;

    if (f == NULL) {
        return NULL;
    }
    l = catalog_listing(f);
    row = local_copies_rule_copy(terms, &l);
    if (row == NULL && f->is_directory) {
        return NULL; /* `get` would put it inside what is left of it */
    }
    if (row == NULL) {
        return removed_items_find_path(
            terms->core, &l,
            terms->traits->stays_in_directory ? terms->directory : NULL,
            &(int64_t){0});
    }
    return mem_printf("%s/%s", row->directory,
                      row->has_own_name ? "" : row->file_name);
}

/* The advice names a destination, since `get` uses the current directory. */
static char *why_removed(const struct rule_request *q)
{
    const char *group = q->terms->group;
    char *operand = local_copies_operand(q);
    char *place = former_place(q);
    char *command, *why;

    if (place == NULL) {
        place = mem_printf("%s/", q->terms->directory);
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
static char *why_no_room(const struct rule_request *q)
{
    const struct rule_terms *terms = q->terms;
    char size[UNITS_TEXT], max[UNITS_TEXT], trash[UNITS_TEXT];
    char *command, *text;
    char *why =
        mem_printf(_("its %s would pass --max %s"), units_size(q->cost, size),
                   units_size(terms->budget.max, max));

    if (terms->budget.trash == 0 ||
        terms->budget.used + q->cost >
            terms->budget.max + terms->budget.trash) {
        return why;
    }
    command = status_inline(
        status_command("trash", "--empty", terms->directory, NULL));
    text =
        mem_printf(_("%s, of which the trash takes %s; %s frees that space, "
                     "except for your own edits, last copies, and files that "
                     "--keep or a ransomware alarm protects"),
                   why, units_size(terms->budget.trash, trash), command);
    free(command);
    free(why);
    return text;
}

static char *why_not_arriving(const struct rule_request *q)
{
    const struct index_row *row = local_copies_rule_row(q);

    if (row == NULL) {
        return obstacle_sentence(OBSTACLE_PAUSED);
    }
    return local_copies_is_moving(q) ? NULL : why_stalled(q, row);
}

/* The first few names that the rule's copy lacks, or NULL; free(). The rule may
 * have excluded them a moment ago. */
static char *list_withheld(const struct rule_request *q)
{
    const struct index_row *row = local_copies_rule_row(q);
    const struct manifest *m;
    struct file_selection *own;
    char *names;

    if (row == NULL || row->transfer == NULL || !row->lacks_hidden) {
        return NULL;
    }
    m = transfer_manifest(row->transfer);
    if (q->terms->takes_hidden ||
        !selection_needs_consent(q->terms->words, m)) {
        return NULL;
    }
    own = transfer_choice_filter(row->transfer);
    names = selection_list_withheld(own, m);
    selection_clear(&own);
    return names;
}

char *local_copies_list_hidden(const struct rule_request *q)
{
    char *names = list_withheld(q), *name = spelling_shown(q->name),
         *list = NULL;

    if (names != NULL) {
        list = mem_printf("%s (%s)", name, names);
    } else if (q->obstacle == OBSTACLE_HIDDEN && q->needs_consent) {
        list = mem_strdup(name);
    }
    free(name);
    free(names);
    return list;
}

static char *why_hidden(const struct rule_request *q)
{
    char *names = list_withheld(q);
    char *why = names != NULL
                    ? mem_printf(_("hidden files need --hidden: %s"), names)
                    : mem_strdup(_("it has hidden names; allow them when you "
                                   "follow (--hidden)"));

    free(names);
    return why;
}

char *local_copies_explain(const struct rule_request *q)
{
    switch (q->obstacle) {
    case OBSTACLE_DOWNLOAD:
        return why_not_arriving(q);
    case OBSTACLE_REMOVED:
        return why_removed(q);
    case OBSTACLE_OVER_MAX:
        return why_no_room(q);
    case OBSTACLE_HIDDEN:
        return why_hidden(q);
    case OBSTACLE_DAMAGED:
    case OBSTACLE_NO_HOLDER:
    case OBSTACLE_FAILED:
        return mem_strdup(q->why);
    default:
        return obstacle_sentence(q->obstacle);
    }
}
