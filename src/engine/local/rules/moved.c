/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/moved.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/moved_evidence.h"
#include "engine/local/rules/moved_pattern.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/state.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"

/* ---- Loading ------------------------------------------------------------- */

/* An entry that was made after the last scan has no record. If a pattern spells
 * out a path whose published directory has gone since, that path counts as
 * hidden. */
static void assume_hidden(struct rules *r, char *line)
{
    char *path = line + (*line == '/'), *end = path + strlen(path);
    struct private_tie tie = {.owner = r->top, .inside = path};
    struct private_entry h = {.type = PRIVATE_EITHER, .ties = &tie};
    struct rules_directory *parent;

    if (end > path && end[-1] == '/') {
        end[-1] = '\0';
        h.type = PRIVATE_DIRECTORY;
    }
    if (strchr(path, '/') == NULL || strpbrk(line, "*?[\\") != NULL ||
        strchr("!#", *line) != NULL) {
        return;
    }
    parent = directories_parent(r, path);
    (void)map_put_text(r->records->other_names, path + parent->prefix, r);
    if (directories_exists(r, parent->absolute)) {
        return;
    }
    (void)map_put_text(r->doubts, parent->path, r->doubts);
    if (state_is_published(r, parent->path)) {
        h.name = path + parent->prefix;
        (void)private_records_add(r->records, parent->absolute, &h);
    }
}

struct private_records *moved_records(struct rules *r)
{
    char *text;

    if (r->records != NULL) {
        return r->records;
    }
    if (private_records_load(r->setup.db, NULL, &r->records) < 0) {
        (void)lastignore_fail_read(&r->err);
    }
    text = mem_strdup(r->setup.remembers ? r->root->text : NULL);
    for (char *rest = text; rest != NULL;) {
        assume_hidden(r, strsep(&rest, "\n"));
    }
    free(text);
    return r->records;
}

/* ---- Matching ------------------------------------------------------------ */

/* Record the entry at `path`, which `h` describes. */
static void record(struct rules *r, const char *path, bool is_directory,
                   struct private_entry h)
{
    h.name = plain_last_name(path);
    h.type = is_directory ? PRIVATE_DIRECTORY : PRIVATE_FILE;
    (void)private_records_note(moved_records(r->inner != NULL ? r->inner : r),
                               directories_parent(r, path)->absolute, &h);
}

/* The lines of a lost nested file count as unknown, since a directory may have
 * inherited them only because it resembles their owner. */
void moved_remember(struct rules *r, const struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit)
{
    const bool may_be_inherited = owner->is_remembered && owner->parent != NULL;
    struct private_tie tie = {.owner = owner->absolute,
                              .inside = path + owner->prefix,
                              .lines_sum =
                                  may_be_inherited ? 0 : hit->lines_sum};

    if (r->setup.db != NULL) {
        record(r, path, is_directory,
               (struct private_entry){.ties = &tie,
                                      .is_wildcard = hit->has_wildcard_name});
    }
}

/* An entry that a walk has met, and that may be a recorded one. */
struct moved_candidate {
    struct rules *r;
    const char *path;
    bool is_directory;
    struct rules_match *match;
};

/* Whether a '!' line in this folder or an enclosing one names the entry. */
static bool is_named(const struct moved_candidate *c)
{
    bool is = patterns_name(c->r, c->path, c->is_directory);

    for (const struct rules_outer *o = c->r->outers; o != NULL; o = o->next) {
        char *outer_path = mem_join(o->inside, c->path);

        is = is || patterns_name(o->rules, outer_path, c->is_directory);
        free(outer_path);
    }
    return is;
}

/* A '!' line with a wildcard counts only if it is about the new path. One such
 * as "!*.jpg" has not included the entry at its origin either. */
static bool is_included(const struct moved_candidate *c, const char *owner,
                        const char *origin)
{
    const char *inside = directories_inside(c->r, origin);

    if (is_named(c)) {
        return true;
    }
    if (directories_inside(c->r, owner) == NULL) { /* of another folder */
        return c->match->is_included && !c->match->is_traversed;
    }
    return inside != NULL &&
           patterns_include_only(c->r, c->path, inside, c->is_directory);
}

static struct private_entry *find_own(const struct moved_candidate *c)
{
    return private_records_find(moved_records(c->r),
                                directories_parent(c->r, c->path)->absolute,
                                plain_last_name(c->path));
}

/* The candidate is `h`. Give it this tie of `h`, if the pattern still holds it
 * back. At its origin, the patterns alone decide. */
static void take_tie(const struct moved_candidate *c,
                     const struct private_entry *h, struct private_tie *tie,
                     bool is_suspect)
{
    char *absolute = mem_join(c->r->top, c->path);
    char *origin = tie->origin != NULL ? mem_strdup(tie->origin)
                                       : mem_join(h->record->path, h->name);
    struct private_tie now = *tie;

    now.origin = origin;
    if (is_included(c, tie->owner, origin)) {
        tie->has_ended = tie->origin != NULL && h == find_own(c);
    } else if (strcmp(absolute, origin) != 0 &&
               moved_pattern_find(c->r, h, c->path, &now)) {
        record(c->r, c->path, c->is_directory,
               (struct private_entry){.ties = &now,
                                      .is_wildcard = h->is_wildcard,
                                      .is_suspect = is_suspect});
    }
    free(origin);
    free(absolute);
}

static void take_ties(const struct moved_candidate *c,
                      const struct private_entry *h, bool is_suspect)
{
    for (struct private_tie *t = private_tie_find_earlier(h->ties); t != NULL;
         t = private_tie_find_earlier(t->next)) {
        if (!private_entry_has_lines(find_own(c), t)) {
            take_tie(c, h, t, is_suspect || h->is_suspect);
        }
    }
}

static void take_moved_ties(const struct moved_candidate *c)
{
    bool is_suspect;

    for (const struct private_entry *h = moved_evidence_find(
             c->r, moved_records(c->r), c->path, c->is_directory, &is_suspect);
         h != NULL; h = h->next_match) {
        take_ties(c, h, is_suspect);
    }
}

/* Any new entry of a directory whose record is damaged may have been held
 * back. */
static void match_damaged(const struct moved_candidate *c)
{
    struct rules *r = c->r;
    const struct private_record *own = map_get_text(
        r->records->present, directories_parent(r, c->path)->absolute);

    if (own != NULL && own->is_damaged && !state_is_in_previous(r, c->path) &&
        strcmp(plain_last_name(c->path), IGNORE_FILE) != 0 &&
        !patterns_name(r, c->path, c->is_directory)) {
        r->needs_previous = true;
        record(r, c->path, c->is_directory,
               (struct private_entry){.ties =
                                          &(struct private_tie){.origin = ""}});
    }
}

/* Returns whether a tie from another path holds the entry back. */
static bool describe(const struct moved_candidate *c,
                     const struct private_entry *h)
{
    struct rules_match *m = c->match;

    for (const struct private_tie *t = h->ties; t != NULL; t = t->next) {
        if (t->is_met && t->origin != NULL) {
            m->origin = t->origin;
            m->is_suspect = h->is_suspect;
        }
    }
    return m->origin != NULL;
}

bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m)
{
    const struct moved_candidate c = {r, path, is_directory, m};
    const struct private_records *all = moved_records(r);
    const struct private_entry *own = NULL;

    if (all->has_damage) {
        match_damaged(&c);
    }
    if (all->has_damage ||
        map_get_text(all->names, plain_last_name(path)) != NULL) {
        own = find_own(&c);
        if (own != NULL) {
            take_ties(&c, own, false);
        }
        take_moved_ties(&c);
        own = find_own(&c);
    }
    if (own != NULL && describe(&c, own)) {
        return true;
    }
    pack_text(&r->public_paths, path);
    return false;
}

void moved_trace(struct rules *r, const char *path, bool is_directory)
{
    take_moved_ties(&(struct moved_candidate){r, path, is_directory,
                                              &(struct rules_match){0}});
}
