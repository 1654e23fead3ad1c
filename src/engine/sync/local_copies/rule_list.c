/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/rule_list.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/placement/listed_files.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

void local_copies_add_rule(struct core *c, struct rule_terms *terms)
{
    terms->core = c;
    terms->requests = map_new();
    TAILQ_INIT(&terms->dirty);
    TAILQ_INSERT_TAIL(&c->local_copies->rules, terms, link);
}

void local_copies_remove_rule(struct core *c, struct rule_terms *terms)
{
    TAILQ_REMOVE(&c->local_copies->rules, terms, link);
    listed_files_unref(terms->known);
    map_free(terms->requests, NULL);
}

struct rule_request *local_copies_find_request(const struct rule_terms *terms,
                                               const char *by, const char *name)
{
    char *key = mem_printf("%s%s", by, name);
    struct rule_request *q = map_get_text(terms->requests, key);

    free(key);
    return q;
}

/* A rule leaves a file that it skips to other commands. A folder's next version
 * may have a match, and the rule would then narrow a main copy elsewhere. */
static bool wants(const struct rule_terms *rule, const struct index_row *row)
{
    const struct rule_request *q;

    if (!rule_terms_cover(rule, row->group_id, row->by, row->name)) {
        return false;
    }
    q = local_copies_find_request(rule, row->by, row->name);
    return q == NULL || !q->is_skipped || q->is_folder;
}

bool rule_list_covers(const struct local_copies *all,
                      const struct index_row *row)
{
    const struct rule_terms *rule = TAILQ_FIRST(&all->rules);

    while (rule != NULL && !wants(rule, row)) {
        rule = TAILQ_NEXT(rule, link);
    }
    return rule != NULL;
}

bool rule_list_is_outside(const struct local_copies *all,
                          const struct index_row *row, const char *directory)
{
    const struct rule_terms *rule;
    bool is_covered = false;

    TAILQ_FOREACH(rule, &all->rules, link)
    {
        if (!rule->traits->is_standing || !wants(rule, row)) {
            continue;
        }
        if (mounts_is_below(directory, rule->directory)) {
            return false;
        }
        is_covered = true;
    }
    return is_covered;
}

const struct rule_terms *rule_list_find_stored(const struct local_copies *all,
                                               const struct rule_terms *terms,
                                               const char *by, const char *name)
{
    const struct rule_terms *rule, *of_group = NULL;

    TAILQ_FOREACH(rule, &all->rules, link)
    {
        if (!rule->traits->is_standing || strcmp(rule->key, terms->key) != 0) {
            continue;
        }
        if (text_equal(rule->name, name) && text_equal(rule->by, by)) {
            return rule;
        }
        of_group = rule->name == NULL ? rule : of_group;
    }
    return of_group;
}

bool local_copies_yields(const struct rule_terms *terms, const char *by,
                         const char *name)
{
    const struct rule_terms *stored;

    if (terms->name != NULL || !terms->traits->is_standing) {
        return false;
    }
    stored = rule_list_find_stored(terms->core->local_copies, terms, by, name);
    return stored != NULL && stored->name != NULL;
}
