/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupowner.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "trust/chronicle.h"
#include "trust/roster.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"

enum owner_fit { FITS_NOBODY, FITS_FOUNDER, FITS_OWNER };

static bool is_full_name(const char *typed, const char *name, const char *user)
{
    char *full = mem_printf("%s@%s", name, user);
    const bool is_same = spelling_is_equivalent(full, typed);

    free(full);
    return is_same;
}

static enum owner_fit fit_owner(const struct group *g, const char *typed)
{
    const struct roster *r = group_roster(g);
    const char *founder = chronicle_deed(group_chronicle(g), 0)->by->name;

    for (uint32_t i = 0; i < r->member_count; i++) {
        if (r->members[i].role == ROSTER_OWNER &&
            is_full_name(typed, r->name, r->members[i].card.name)) {
            return FITS_OWNER;
        }
    }
    return is_full_name(typed, r->name, founder) ? FITS_FOUNDER : FITS_NOBODY;
}

struct group *groupowner_find(struct core *c, const char *typed,
                              bool *is_ambiguous)
{
    enum owner_fit best = FITS_NOBODY;
    struct group *g, *found = NULL;
    size_t cursor = 0;

    *is_ambiguous = false;
    if (typed == NULL || strchr(typed, '@') == NULL ||
        route_of(c, typed).pin[0] != '\0' ||
        route_group(c, "", typed) != NULL) {
        return NULL;
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const enum owner_fit fit = fit_owner(g, typed);

        if (fit != FITS_NOBODY && fit >= best) {
            *is_ambiguous = fit == best;
            best = fit;
            found = g;
        }
    }
    return *is_ambiguous ? NULL : found;
}

char *groupowner_title(struct core *c, const struct group *g)
{
    const struct roster *r = group_roster(g);
    char *title =
        mem_printf("%s@%s", r->name, roster_first_owner(r)->card.name);

    if (groupowner_find(c, title, &(bool){false}) != g) {
        mem_set_string(&title, group_name(g));
    }
    return title;
}
