/* SPDX-License-Identifier: MIT */
/* former: asks the folder from which a directory was carried off about its
 * entries. carried.c has remembered where it was. */
#include "config.h"

#include "engine/local/rules/former.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/rules/carried.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/lines.h"
#include "engine/local/rules/moved.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/ruleset.h"
#include "engine/local/rules/state.h"
#include "util/map.h"
#include "util/mem.h"

/* ---- Finding former places ----------------------------------------------- */

/* Moves within this folder or an enclosing one are left to moved.c. */
static bool is_own_folder(struct rules *r, uint64_t top_id)
{
    bool is_own = directories_id(r, r->root) == top_id;

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        is_own |= directories_id(o->rules, o->rules->root) == top_id;
    }
    return is_own;
}

/* Whether `d` is still at the path `inside` of the owner. */
static bool is_under_owner(const struct rules *r,
                           const struct rules_directory *d, uint64_t owner_id,
                           const char *inside)
{
    char *full = d != r->root ? mem_join(r->top, d->path) : mem_strdup(r->top);
    bool is_under = false;

    if (strlen(full) > strlen(inside)) {
        char *slash = full + strlen(full) - strlen(inside) - 1;

        if (*slash == '/' && strcmp(slash + 1, inside) == 0) {
            slash[1] = '\0';
            is_under = mounts_directory_id(AT_FDCWD, full) == owner_id;
        }
    }
    free(full);
    return is_under;
}

/* Whether the owner is any directory above `d`. */
static bool is_anywhere_under(const struct rules *r,
                              const struct rules_directory *d,
                              uint64_t owner_id)
{
    char *full = d != r->root ? mem_join(r->top, d->path) : mem_strdup(r->top);
    bool is_under = false;

    for (char *slash; !is_under && (slash = strrchr(full, '/')) != NULL;) {
        *slash = '\0';
        is_under = mounts_directory_id(AT_FDCWD, full) == owner_id;
    }
    free(full);
    return is_under;
}

static struct rules *load_former_folder(struct rules *r, const char *top)
{
    struct rules *former = map_get_text(r->former_folders, top);

    if (former == NULL) {
        former = ruleset_load_outer(r->setup.db, top, false);
        (void)map_put_text(r->former_folders, top, former);
    }
    return former;
}

static void push_place(struct rules *r, const struct rules_directory *d,
                       struct rules *former, const char *path)
{
    const struct former_place place = {map_get_text(r->carried.places, d->path),
                                       former, mem_strdup(path)};

    (void)map_put_text(r->carried.places, d->path,
                       mem_dup(&place, sizeof place));
}

static void add_place(struct rules *r, const struct rules_directory *d,
                      const char *owner_id, const char *value)
{
    char *rest, *top;
    const uint64_t top_id = strtoull(value, &rest, 16);
    const size_t owner_prefix = strtoul(rest, &rest, 10);
    const char *end = *rest == ' ' ? strstr(rest, "//") : NULL;

    /* The key of a damaged row still tells whether `d` has left its owner. */
    if (end == NULL || owner_prefix >= strlen(end + 2)) {
        if (!is_anywhere_under(r, d, strtoull(owner_id, NULL, 16))) {
            push_place(r, d, NULL, NULL);
        }
        return;
    }
    if (is_own_folder(r, top_id) ||
        is_under_owner(r, d, strtoull(owner_id, NULL, 16),
                       end + 2 + owner_prefix)) {
        return;
    }
    top = mem_strndup(rest + 1, (size_t)(end - rest - 1));
    push_place(r, d, load_former_folder(r, top), end + 2);
    free(top);
}

static void find_places(struct rules *r, struct rules_directory *d)
{
    struct rules_rows rows;
    const char *value;
    size_t cursor = 0;
    char *key = NULL;

    if (rules_rows_load(&rows, r->setup.db,
                        mem_printf(CARRIED_PREFIX, directories_id(r, d))) < 0) {
        (void)lastignore_fail_read(&r->err);
    }
    while ((value = rules_rows_next(rows.values, &cursor, &key)) != NULL) {
        add_place(r, d, key, value);
    }
    rules_rows_close(&rows);
}

/* ---- Matching ------------------------------------------------------------ */

/* A published entry is not held back for a mere namesake. */
static bool was_private(struct rules *former, const char *path,
                        bool is_directory, bool is_published)
{
    if (lines_match(former, path, is_directory).ignored != PRIVACY_NONE) {
        return true;
    }
    return (!is_published || moved_knows_place(former, path)) &&
           moved_match(former, path, is_directory, &(struct rules_match){0});
}

/* Whether all patterns that applied at this place can be read. */
static bool is_known(const struct former_place *p)
{
    struct rules_directory *d;

    if (p->rules == NULL) {
        return false;
    }
    d = directories_get(p->rules, p->path, strlen(p->path));
    return !patterns_are_frozen(p->rules, d->parent) &&
           rules_check(p->rules, NULL) == 0;
}

/* Returns the entry's former path, which lasts as long as the rules. */
static const char *keep_origin(struct rules *r, const struct rules *former,
                               const char *path)
{
    char *origin = mem_join(former->top, path);
    const char *known = map_get_text(r->carried.origins, origin);

    if (known != NULL) {
        free(origin);
        return known;
    }
    (void)map_put_text(r->carried.origins, origin, origin);
    return origin;
}

bool former_match(struct rules *r, const char *path, bool is_directory,
                  struct rules_match *m)
{
    struct rules_directory *d = directories_parent(r, path);
    const struct former_place *p;
    bool is_private = false;

    if (!d->has_places && r->setup.db != NULL) {
        d->has_places = true;
        find_places(r, d);
    }
    p = map_count(r->carried.places) > 0
            ? map_get_text(r->carried.places, d->path)
            : NULL;
    if (p == NULL || (m->is_included && !m->is_traversed) ||
        patterns_name(r, path, is_directory)) {
        return false;
    }
    for (; p != NULL && !is_private; p = p->next) {
        char *former_path;

        if (!is_known(p)) {
            m->origin = NULL;
            return true;
        }
        former_path = mem_join(p->path, path + d->prefix);
        is_private = was_private(p->rules, former_path, is_directory,
                                 state_is_published(r, path));
        if (is_private) {
            m->origin = keep_origin(r, p->rules, former_path);
        }
        free(former_path);
    }
    return is_private;
}
