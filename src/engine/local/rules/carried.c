/* SPDX-License-Identifier: MIT */
/* carried: keeps an ignored entry private when its directory is moved out of
 * the folder, and then published by itself or with another one. Each directory
 * in which a pattern from above hides something is remembered by its id. If it
 * turns up elsewhere, its former folder is asked about its entries. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/lastignore.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* A key continues with the id of the "owner", the directory that has the
 * pattern. The value is "TOP_ID OWNER_PREFIX TOP//PATH". */
#define CARRIED_PREFIX "ignoring directory %" PRIx64 " " /* its id */

/* Where a directory used to be. */
struct former_place {
    struct former_place *next;
    struct rules *rules; /* borrowed from `former_folders`; NULL: unknown */
    char *path;
};

void carried_open(struct rules *r)
{
    r->carried.rows = map_new();
    r->carried.places = map_new();
    r->carried.former_folders = map_new();
    r->carried.origins = map_new();
}

static void free_places(void *first)
{
    for (struct former_place *p = first, *next; p != NULL; p = next) {
        next = p->next;
        free(p->path);
        free(p);
    }
}

static void free_folder(void *rules)
{
    rules_free(rules);
}

void carried_close(struct rules *r)
{
    map_free(r->carried.origins, free);
    map_free(r->carried.former_folders, free_folder);
    map_free(r->carried.places, free_places);
    map_free(r->carried.rows, free);
}

/* ---- Remembering --------------------------------------------------------- */

void carried_remember(struct rules *r, struct rules_directory *owner,
                      const char *path)
{
    struct rules_directory *d = patterns_parent(r, path);
    char *key;

    /* A directory's own .p2pignore moves with it. */
    if (r->setup.db == NULL || d == owner || patterns_id(r, d) == 0) {
        return;
    }
    key = mem_printf(CARRIED_PREFIX "%" PRIx64, patterns_id(r, d),
                     patterns_id(r, owner));
    if (map_get_text(r->carried.rows, key) == NULL) {
        (void)map_put_text(r->carried.rows, key,
                           mem_printf("%" PRIx64 " %zu %s//%s",
                                      patterns_id(r, r->root), owner->prefix,
                                      r->top, d->path));
    }
    free(key);
}

void carried_store(const struct rules *r)
{
    const char *value;
    size_t cursor = 0;
    char *key = NULL;

    while ((value = rules_rows_next(r->carried.rows, &cursor, &key)) != NULL) {
        char *old = metarow_get(r->setup.db, mem_strdup(key));

        if (!text_equal(old, value)) {
            metarow_set(r->setup.db, mem_strdup(key), value);
        }
        free(old);
    }
}

/* ---- Finding former places ----------------------------------------------- */

/* Moves within this folder or an enclosing one are left to moved.c. */
static bool is_own_folder(struct rules *r, uint64_t top_id)
{
    bool is_own = patterns_id(r, r->root) == top_id;

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        is_own |= patterns_id(o->rules, o->rules->root) == top_id;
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
    struct rules *former = map_get_text(r->carried.former_folders, top);

    if (former == NULL) {
        former = load_outer_rules(r->setup.db, top, false);
        (void)map_put_text(r->carried.former_folders, top, former);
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
                        mem_printf(CARRIED_PREFIX, patterns_id(r, d))) < 0) {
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
    if (patterns_match(former, path, is_directory).ignored != PRIVACY_NONE) {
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
    d = patterns_directory(p->rules, p->path, strlen(p->path));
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

bool carried_match(struct rules *r, const char *path, bool is_directory,
                   struct rules_match *m)
{
    struct rules_directory *d = patterns_parent(r, path);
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
                                 ask_is_published(r, path));
        if (is_private) {
            m->origin = keep_origin(r, p->rules, former_path);
        }
        free(former_path);
    }
    return is_private;
}
