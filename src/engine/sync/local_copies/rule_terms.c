/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/rule_terms.h"

#include <string.h>

#include "engine/group/history/group.h"
#include "engine/local/selection/selection.h"
#include "engine/local/selection/selection_internal.h"
#include "engine/sync/placement/listed_files.h"
#include "engine/sync/placement/served_subtree.h"

/* Short, so that a retry gets a new snapshot. */
enum { KNOWN_MS = 1000 };

const char *rule_terms_group_id(const struct rule_terms *terms)
{
    return strchr(terms->key, '/') + 1;
}

bool rule_terms_cover(const struct rule_terms *terms, const char *group_id,
                      const char *by, const char *name)
{
    const char *id = rule_terms_group_id(terms);

    if (strncmp(group_id, id, strlen(id)) != 0 ||
        !served_subtree_covers(terms->subtree, by, name)) {
        return false;
    }
    return terms->name == NULL ||
           (strcmp(terms->name, name) == 0 && strcmp(terms->by, by) == 0);
}

struct file_selection *rule_terms_selection(const struct rule_terms *terms)
{
    struct file_selection *changes = NULL;

    selection_add(&changes, SELECT_EXCLUDE, "");
    selection_add(&changes, SELECT_ONLY, "");
    selection_append(&changes, terms->words);
    return changes;
}

void rule_terms_expire(struct rule_terms *terms, int64_t now_ms)
{
    if (now_ms - terms->known_ms >= KNOWN_MS) {
        listed_files_unref(terms->known);
        terms->known = NULL;
    }
}
