/* SPDX-License-Identifier: MIT */
/* state: what a folder's rules answer without looking at the disk or the
 * database. */
#include "config.h"

#include "engine/local/rules/state.h"

bool state_is_published(const struct rules *r, const char *path)
{
    return r->setup.is_published != NULL &&
           r->setup.is_published(r->setup.arg, path);
}

int rules_check(const struct rules *r, struct err *e)
{
    return r->err.code == 0 ? 0 : err_set(e, r->err.code, "%s", r->err.text);
}

enum lastignore_state rules_patterns_state(const struct rules *r)
{
    return r->state;
}
