/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/moved_pattern.h"

#include <string.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/ruleset.h"
#include "util/map.h"
#include "wire/ignore.h"

/* Returns the line of `d` that excludes the path of `h`, or NULL. */
static const char *find_line(const struct rules_directory *d,
                             const struct private_entry *h)
{
    const bool is_directory = h->type != PRIVATE_FILE;
    const struct ignore_hit hit =
        ignore_find(d->patterns, h->inside, is_directory);

    return hit.verdict == IGNORE_EXCLUDED
               ? hit.line
               : replaced_lines_find(d, h->inside, is_directory).line;
}

static bool has_file(const struct rules_directory *d)
{
    return d->text != NULL && !d->is_remembered;
}

static bool has_path(const struct private_entry *h)
{
    return *h->owner != '\0' && strstr(h->owner, "//") == NULL;
}

/* Returns the directory at the owner's path, with its patterns. */
static const struct rules_directory *load_owner(struct rules *r,
                                                const char *owner)
{
    const char *inside = directories_inside(r, owner);
    struct rules *other;

    if (inside != NULL) {
        return patterns_load(r, directories_get(r, inside, strlen(inside)));
    }
    other = map_get_text(r->other_owners, owner);
    if (other == NULL) {
        other = ruleset_load_outer(r->setup.db, owner);
        (void)map_put_text(r->other_owners, owner, other);
    }
    return other->root;
}

/* Whether `d` is the owner after a move or a copy, whatever its patterns are.
 */
static bool is_successor(struct rules *r, const struct private_entry *h,
                         const struct rules_directory *d)
{
    const bool is_foreign = directories_inside(r, h->owner) == NULL;
    const bool is_new = d == r->root ? is_foreign && !rules_were_stored(r)
                                     : directories_is_new(r, d);

    return is_new && d->text != NULL && lastnested_is_same(r, h->owner, d);
}

/* The lines of a lost file do not count, since a directory may have inherited
 * them by mistake. */
static bool has_written_line(const struct rules_directory *d,
                             const struct private_entry *h)
{
    return !d->is_remembered && find_line(d, h) != NULL;
}

/* Another directory may have taken the owner's name. */
static bool is_at_its_path(struct rules *r, const struct private_entry *h)
{
    return strcmp(h->owner, r->top) == 0 ||
           has_written_line(load_owner(r, h->owner), h) ||
           lastnested_is_in_place(r, h->owner);
}

/* Returns the directory that has the pattern of `h` or has dropped it, or NULL
 * if that is unknown. */
static const struct rules_directory *
find_owner(struct rules *r, const struct private_entry *h, const char *path)
{
    const struct rules_directory *owner = NULL, *successor = NULL;

    for (struct rules_directory *d = directories_parent(r, path); d != NULL;
         d = d->parent) {
        if (has_written_line(patterns_load(r, d), h)) {
            return d;
        }
        successor = is_successor(r, h, d) ? d : successor;
    }
    if (has_path(h) && is_at_its_path(r, h)) {
        owner = load_owner(r, h->owner);
    }
    /* The owner still has the pattern, so the entry's directory was moved out
     * of it, however much its new parent resembles the owner. */
    if (owner != NULL && find_line(owner, h) != NULL &&
        !directories_exists(r, h->record->path)) {
        return owner;
    }
    return successor != NULL ? successor : owner;
}

bool moved_pattern_find(struct rules *r, const struct private_entry *h,
                        const char *path, struct moved_pattern *out)
{
    const struct rules_directory *d =
        *h->inside != '\0' ? find_owner(r, h, path) : NULL;

    if (d == NULL) {
        *out = (struct moved_pattern){h->owner, NULL};
        return true;
    }
    *out = (struct moved_pattern){d->absolute, find_line(d, h)};
    return out->line != NULL || !has_file(d);
}

/* Returns the new directories with patterns that the finished walk has met. */
static const struct map *list_new_owners(struct rules *r)
{
    struct rules_directory *d;
    size_t cursor = 0;

    if (r->new_owners == NULL) {
        r->new_owners = map_new();
        while ((d = map_next(r->directories, &cursor, NULL, NULL)) != NULL) {
            if (d->text != NULL && directories_is_new(r, d)) {
                (void)map_put_text(r->new_owners, d->path, d);
            }
        }
    }
    return r->new_owners;
}

/* Returns the directory that the owner has become, or NULL. It has the pattern
 * still, or else the owner's files. */
static const struct rules_directory *
find_new_owner(struct rules *r, const struct private_entry *h)
{
    const struct rules_directory *d, *successor = NULL;
    size_t cursor = 0;

    while ((d = map_next(list_new_owners(r), &cursor, NULL, NULL)) != NULL) {
        if (has_written_line(d, h)) {
            return d;
        }
        successor = is_successor(r, h, d) ? d : successor;
    }
    return successor;
}

bool moved_pattern_follow(struct rules *r, struct private_entry *h)
{
    const struct rules_directory *d;

    if (directories_inside(r, h->owner) == NULL) {
        return true;
    }
    d = has_path(h) && is_at_its_path(r, h) ? load_owner(r, h->owner)
                                            : find_new_owner(r, h);
    if (d == NULL) {
        h->owner =
            has_path(h) ? lastnested_departed_name(r, h->owner) : h->owner;
        return true;
    }
    h->owner = d->absolute;
    return find_line(d, h) != NULL || !has_file(d);
}
