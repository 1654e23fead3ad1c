/* SPDX-License-Identifier: MIT */
/* lines: matches a path against the lines of the .p2pignore files above it, and
 * remembers what they hide. */
#include "config.h"

#include "engine/local/rules/lines.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/moved.h"
#include "engine/local/rules/oldlines.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/state.h"
#include "util/mem.h"
#include "wire/ignore.h"

/* How firmly the patterns of `d` exclude the entry at `inside` below it. No
 * release has published a file that the top's patterns match exactly, so such
 * a line is new if the file is published. */
static enum rules_privacy weigh(struct rules *r, struct rules_directory *d,
                                const char *inside, bool is_directory)
{
    struct ignore_hit hit;

    if (d->parent == NULL &&
        ignore_match(d->patterns, inside, is_directory) == IGNORE_EXCLUDED) {
        return PRIVACY_FIRM;
    }
    hit = ignore_find(oldlines_new_patterns(r, d), inside, is_directory);
    return hit.verdict == IGNORE_EXCLUDED && !hit.is_uncertain
               ? PRIVACY_FIRM
               : PRIVACY_SPARING;
}

/* A '!' line of `d` matches the entry. */
static void include(const struct rules_directory *d, const char *inside,
                    bool is_directory, struct rules_match *m)
{
    m->is_wanted = true;
    if (d->replaced == NULL || ignore_match(d->replaced->own, inside,
                                            is_directory) != IGNORE_NO_MATCH) {
        m->is_included = true;
    } else {
        m->replaced = d->replaced;
    }
}

/* Match the lines that updates have removed. They withdraw nothing. */
static void match_removed(struct rules *r, const char *path, bool is_directory,
                          struct rules_match *m)
{
    for (struct rules_directory *d = directories_parent(r, path); d != NULL;
         d = d->parent) {
        const struct ignore_hit hit =
            replaced_lines_find(d, path + d->prefix, is_directory);

        if (hit.verdict != IGNORE_EXCLUDED) {
            continue;
        }
        m->ignored = PRIVACY_SPARING;
        m->by = d;
        m->length = strlen(path);
        m->replaced = d->replaced;
        if (!state_is_published(r, path)) {
            moved_remember(r, d, path, is_directory, &hit);
        }
        return;
    }
}

/* A '!' never undoes the exclusion of another file. */
struct rules_match lines_match(struct rules *r, const char *path,
                               bool is_directory)
{
    struct rules_match m = {0};

    for (struct rules_directory *d = directories_parent(r, path); d != NULL;
         d = d->parent) {
        const char *inside = path + d->prefix;
        const struct ignore_hit hit =
            ignore_find(patterns_load(r, d)->patterns, inside, is_directory);
        const enum rules_privacy privacy =
            hit.verdict == IGNORE_EXCLUDED ? weigh(r, d, inside, is_directory)
                                           : PRIVACY_NONE;

        if (privacy != PRIVACY_NONE) {
            moved_remember(r, d, path, is_directory, &hit);
        }
        m.is_listed |=
            privacy != PRIVACY_NONE && !d->is_remembered && !hit.is_uncertain;
        m.is_uncertain |= hit.is_uncertain;
        if (privacy > m.ignored) {
            m.ignored = privacy;
            m.by = d;
            m.length = strlen(path);
        }
        if (hit.verdict == IGNORE_INCLUDED || hit.verdict == IGNORE_TRAVERSED) {
            include(d, inside, is_directory, &m);
        }
        m.is_traversed |= hit.verdict == IGNORE_TRAVERSED;
    }
    if (m.ignored != PRIVACY_NONE) {
        m.replaced = NULL;
    } else if (r->has_replaced && r->setup.emptied == NULL) {
        match_removed(r, path, is_directory, &m);
    }
    return m;
}

struct rules_match lines_match_outers(const struct rules *r, const char *path,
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
