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

struct owner_search {
    struct rules *r;
    const struct private_entry *h;
    struct private_tie *tie;
};

/* Returns the lines of `d` that exclude the path of the tie. Without any, its
 * `line` is NULL. */
static struct ignore_hit find_lines(const struct owner_search *s,
                                    const struct rules_directory *d)
{
    const bool is_directory = s->h->type != PRIVATE_FILE;
    const struct ignore_hit hit =
        ignore_find(d->patterns, s->tie->inside, is_directory);

    return hit.verdict == IGNORE_EXCLUDED
               ? hit
               : replaced_lines_find(d, s->tie->inside, is_directory);
}

static bool has_file(const struct rules_directory *d)
{
    return d->text != NULL && !d->is_remembered;
}

static bool has_path(const struct private_tie *tie)
{
    return *tie->owner != '\0' && strstr(tie->owner, "//") == NULL;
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

/* Whether `d` is at least such kin of the owner, whatever its patterns are. */
static bool is_successor(const struct owner_search *s,
                         const struct rules_directory *d, enum kinship least)
{
    struct rules *r = s->r;
    const bool is_foreign = directories_inside(r, s->tie->owner) == NULL;
    const bool is_new = d == r->root ? is_foreign && !rules_were_stored(r)
                                     : directories_is_new(r, d);

    return is_new && d->text != NULL &&
           lastnested_find_kinship(r, s->tie->owner, d) >= least;
}

/* Whether `d` has the lines of the tie. Other lines that match count only at
 * the owner's path. Those of a lost file do not count, since a directory may
 * have inherited them by mistake. */
static bool has_written_lines(const struct owner_search *s,
                              const struct rules_directory *d)
{
    const struct ignore_hit hit = find_lines(s, d);

    return !d->is_remembered && hit.line != NULL &&
           (s->tie->lines_sum == 0 || s->tie->lines_sum == hit.lines_sum ||
            strcmp(d->absolute, s->tie->owner) == 0);
}

/* Returns the owner if it is still at its path, or NULL. Another directory may
 * have taken its name. */
static const struct rules_directory *find_at_path(const struct owner_search *s)
{
    const char *path = s->tie->owner;
    const struct rules_directory *d =
        has_path(s->tie) ? load_owner(s->r, path) : NULL;
    const bool is_owner =
        d != NULL && (d == s->r->root || has_written_lines(s, d) ||
                      lastnested_is_in_place(s->r, path));

    return is_owner ? d : NULL;
}

/* Returns the directory that has the patterns of the tie or has dropped them,
 * or NULL if that is unknown. `parent` is the entry's present directory. */
static const struct rules_directory *find_owner(const struct owner_search *s,
                                                struct rules_directory *parent)
{
    const struct rules_directory *owner, *successor = NULL;

    for (struct rules_directory *d = parent; d != NULL; d = d->parent) {
        if (has_written_lines(s, patterns_load(s->r, d))) {
            return d;
        }
        successor = is_successor(s, d, KIN_COPY) ? d : successor;
    }
    owner = find_at_path(s);
    /* The owner still has the pattern, so the entry's directory was moved out
     * of it, however much its new parent resembles the owner. */
    if (owner != NULL && find_lines(s, owner).line != NULL &&
        !directories_exists(s->r, s->h->record->path)) {
        return owner;
    }
    return successor != NULL ? successor : owner;
}

/* Make `d` the owner. Returns false if the patterns have ended there. */
static bool set_owner(const struct owner_search *s,
                      const struct rules_directory *d)
{
    const struct ignore_hit hit = find_lines(s, d);

    s->tie->owner = d->absolute;
    if (hit.line != NULL && !d->is_remembered) {
        s->tie->lines_sum = hit.lines_sum;
    }
    return hit.line != NULL || !has_file(d);
}

bool moved_pattern_find(struct rules *r, const struct private_entry *h,
                        const char *path, struct private_tie *tie)
{
    const struct owner_search s = {r, h, tie};
    const struct rules_directory *d =
        *tie->inside != '\0' ? find_owner(&s, directories_parent(r, path))
                             : NULL;

    return d == NULL || set_owner(&s, d);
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
 * still, or else the owner's files. An edit of a mere copy ends nothing here.
 */
static const struct rules_directory *
find_new_owner(const struct owner_search *s)
{
    const struct rules_directory *d, *successor = NULL;
    size_t cursor = 0;

    while ((d = map_next(list_new_owners(s->r), &cursor, NULL, NULL)) != NULL) {
        if (has_written_lines(s, d)) {
            return d;
        }
        successor = is_successor(s, d, KIN_MOVED) ? d : successor;
    }
    return successor;
}

bool moved_pattern_follow(struct rules *r, const struct private_entry *h,
                          struct private_tie *tie)
{
    const struct owner_search s = {r, h, tie};
    const struct rules_directory *d;

    if (directories_inside(r, tie->owner) == NULL) {
        return true;
    }
    d = find_at_path(&s);
    d = d != NULL ? d : find_new_owner(&s);
    if (d == NULL && has_path(tie)) {
        tie->owner = lastnested_departed_name(r, tie->owner);
    }
    return d == NULL || set_owner(&s, d);
}
