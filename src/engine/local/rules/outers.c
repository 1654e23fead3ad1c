/* SPDX-License-Identifier: MIT */
/* outers: asks the enclosing folders, which enclosing.c has loaded, about an
 * entry. */
#include "config.h"

#include "engine/local/rules/outers.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/lines.h"
#include "engine/local/rules/patterns.h"
#include "util/mem.h"

struct rules_match outers_match(const struct rules *r, const char *path,
                                bool is_directory)
{
    struct rules_match all = {0};

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        char *outer_path = mem_join(o->inside, path);
        const struct rules_match m =
            lines_match(o->rules, outer_path, is_directory);

        patterns_check_last_texts(o->rules,
                                  directories_parent(o->rules, outer_path));
        if (m.ignored != PRIVACY_NONE) {
            all.ignored = PRIVACY_SPARING;
            all.length = strlen(path);
            all.replaced = m.replaced;
        }
        all.is_listed |= m.is_listed;
        all.is_uncertain |= m.is_uncertain;
        all.is_traversed |= m.is_traversed;
        free(outer_path);
    }
    return all;
}
