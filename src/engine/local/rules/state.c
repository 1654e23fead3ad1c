/* SPDX-License-Identifier: MIT */
/* state: what a folder's rules answer without looking at the disk or the
 * database. */
#include "config.h"

#include "engine/local/rules/state.h"

#include <string.h>

#include "engine/local/selection/selection.h"

bool state_is_published(const struct rules *r, const char *path)
{
    return r->setup.is_published != NULL &&
           r->setup.is_published(r->setup.arg, path);
}

bool state_is_in_previous(const struct rules *r, const char *path)
{
    const struct manifest *m = r->setup.previous;

    if (r->setup.is_published != NULL || m == NULL) {
        return state_is_published(r, path);
    }
    return choice_find(m, path, strlen(path), &(size_t){0}) > 0;
}

bool state_has_moved(const struct rules *r, const char *path)
{
    return r->setup.has_moved != NULL && r->setup.has_moved(r->setup.arg, path);
}

/* P2P_EIO goes before other errors, since only it stops an update. */
int rules_check(const struct rules *r, struct err *e)
{
    const struct err *worst = &r->err;

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        if (worst->code != P2P_EIO && o->rules->err.code == P2P_EIO) {
            worst = &o->rules->err;
        }
    }
    return worst->code == 0 ? 0 : err_set(e, worst->code, "%s", worst->text);
}

enum lastignore_state rules_patterns_state(const struct rules *r)
{
    return r->state;
}
