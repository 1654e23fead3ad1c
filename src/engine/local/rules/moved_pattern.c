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

/* The owner's path, which changes when the whole folder moves. */
static const char *owner_of(struct rules *r, const struct private_entry *h)
{
    const char *inside;

    if (!has_path(h) || !directories_is_former(r, h->owner)) {
        return h->owner;
    }
    inside = h->owner + strlen(r->former_top);
    inside += *inside == '/';
    return directories_get(r, inside, strlen(inside))->absolute;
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

/* Another directory may have taken the owner's name. */
static bool is_in_place(struct rules *r, const char *owner)
{
    return strcmp(owner, r->top) == 0 || lastnested_is_in_place(r, owner);
}

/* Whether the owner has been moved or copied to a place above `path`, and its
 * .p2pignore edited there. */
static bool is_edited_above(struct rules *r, const struct private_entry *h,
                            const char *path)
{
    const bool is_foreign = directories_inside(r, owner_of(r, h)) == NULL;

    for (const struct rules_directory *d = directories_parent(r, path);
         d != NULL; d = d->parent) {
        const bool is_new = d == r->root ? is_foreign && !rules_were_stored(r)
                                         : directories_is_new(r, d);

        if (is_new && has_file(d) && lastnested_resembles(r, h->owner, d)) {
            return true;
        }
    }
    return false;
}

bool moved_pattern_find(struct rules *r, const struct private_entry *h,
                        const char *path, struct moved_pattern *out)
{
    const struct rules_directory *owner;

    for (struct rules_directory *d = directories_parent(r, path); d != NULL;
         d = d->parent) {
        *out = (struct moved_pattern){d->absolute,
                                      find_line(patterns_load(r, d), h)};
        if (out->line != NULL) {
            return true;
        }
    }
    out->owner = owner_of(r, h);
    if (!has_path(h)) {
        return !is_edited_above(r, h, path);
    }
    owner = load_owner(r, out->owner);
    out->line = find_line(owner, h);
    /* The owner still has the pattern, so the entry's directory was moved out
     * of it, however much its new parent resembles the owner. */
    if (out->line != NULL && has_file(owner) &&
        !directories_exists(r, h->record->path)) {
        return true;
    }
    if (is_edited_above(r, h, path)) {
        return false;
    }
    return out->line != NULL || !has_file(owner) || !is_in_place(r, out->owner);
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
    const struct rules_directory *d, *edited = NULL;
    size_t cursor = 0;

    while ((d = map_next(list_new_owners(r), &cursor, NULL, NULL)) != NULL) {
        if (find_line(d, h) != NULL) {
            return d;
        }
        if (has_file(d) && lastnested_resembles(r, h->owner, d)) {
            edited = d;
        }
    }
    return edited;
}

static bool is_at(struct rules *r, const char *owner,
                  const struct private_entry *h)
{
    const struct rules_directory *d = load_owner(r, owner);

    return (has_file(d) && find_line(d, h) != NULL) || is_in_place(r, owner);
}

const char *moved_pattern_follow(struct rules *r, const struct private_entry *h)
{
    const char *owner = owner_of(r, h);
    const struct rules_directory *d;

    if (directories_inside(r, owner) == NULL) {
        return owner;
    }
    d = has_path(h) && is_at(r, owner, h) ? load_owner(r, owner)
                                          : find_new_owner(r, h);
    if (d == NULL) {
        return has_path(h) ? lastnested_departed_name(r, h->owner) : owner;
    }
    return has_file(d) && find_line(d, h) == NULL ? NULL : d->absolute;
}
