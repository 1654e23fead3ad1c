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

/* Returns the recorded copy of `tie`. */
static const struct private_tie *record(struct rules *r, const char *path,
                                        bool is_directory, bool is_suspect,
                                        const struct private_tie *tie)
{
    const struct private_entry h = {.name = plain_last_name(path),
                                    .type = is_directory ? PRIVATE_DIRECTORY
                                                         : PRIVATE_FILE,
                                    .is_suspect = is_suspect};
    struct private_records *all =
        moved_records(r->inner != NULL ? r->inner : r);

    return private_entry_add_tie(
        private_records_note(all, directories_parent(r, path)->absolute, &h),
        tie);
}

/* The lines of a lost nested file count as unknown, since a directory may have
 * inherited them only because it resembles their owner. */
void moved_remember(struct rules *r, const struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit)
{
    const bool may_be_inherited = owner->is_remembered && owner->parent != NULL;
    const struct private_tie tie = {.owner = owner->absolute,
                                    .inside = path + owner->prefix,
                                    .lines_sum =
                                        may_be_inherited ? 0 : hit->lines_sum,
                                    .is_wildcard = hit->has_wildcard_name};

    if (r->setup.db != NULL) {
        (void)record(r, path, is_directory, false, &tie);
    }
}

/* An entry that a walk has met, and that may be a recorded one. */
struct moved_candidate {
    struct rules *r;
    const char *path;
    bool is_directory;
    struct rules_match *match;
    const struct private_entry *ignored; /* its ties at this path; or NULL */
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

/* Whether the same lines hide the entry at its present path. Such a tie is not
 * traced, since a line like "__pycache__" hides thousands of namesakes. */
static bool is_renewed(const struct moved_candidate *c,
                       const struct private_tie *tie)
{
    const struct private_tie *here =
        c->ignored != NULL && tie->lines_sum != 0 ? c->ignored->ties : NULL;

    while (here != NULL && here->lines_sum != tie->lines_sum) {
        here = here->next;
    }
    return here != NULL;
}

/* The candidate is `h`. Give it this tie of `h`, and return true, if the
 * pattern still holds it back. */
static bool take_tie(const struct moved_candidate *c,
                     const struct private_entry *h, struct private_tie *tie)
{
    struct rules *r = c->r;
    struct rules_match *m = c->match;
    char *absolute = mem_join(r->top, c->path);
    char *origin = tie->origin != NULL ? mem_strdup(tie->origin)
                                       : mem_join(h->record->path, h->name);
    const bool is_wanted = is_included(c, tie->owner, origin);
    struct private_tie now = *tie;
    const char *line;
    /* At its origin, the patterns alone decide. */
    const bool is_held = !is_wanted && strcmp(absolute, origin) != 0 &&
                         moved_pattern_find(r, h, c->path, &now, &line);

    tie->has_ended |=
        is_wanted && tie->origin != NULL && moved_evidence_is_at(r, h, c->path);
    if (is_held) {
        /* The advice names a line only if it is this folder's, and the only
         * one. */
        const bool is_advised =
            m->origin == NULL && directories_inside(r, now.owner) != NULL;

        now.origin = origin;
        m->line = is_advised ? line : NULL;
        m->origin =
            record(r, c->path, c->is_directory, m->is_suspect, &now)->origin;
    }
    free(origin);
    free(absolute);
    return is_held;
}

static bool match_entry(const struct moved_candidate *c,
                        struct private_entry *h)
{
    struct private_tie *tie = h->ties;
    enum moved_evidence evidence;
    bool is_held = false;

    while (tie != NULL && is_renewed(c, tie)) {
        tie = tie->next;
    }
    if (tie == NULL ||
        h->type == (c->is_directory ? PRIVATE_FILE : PRIVATE_DIRECTORY)) {
        return false;
    }
    evidence = moved_evidence_find(c->r, c->r->records, h, c->path);
    c->match->is_suspect = h->is_suspect || evidence == EVIDENCE_OF_PLACE;
    for (; evidence != EVIDENCE_NONE && tie != NULL; tie = tie->next) {
        is_held |=
            !tie->has_ended && !is_renewed(c, tie) && take_tie(c, h, tie);
    }
    c->r->needs_previous |= is_held && !moved_evidence_is_at(c->r, h, c->path);
    return is_held;
}

/* Any new entry of a directory whose record is damaged may have been held
 * back. */
static bool match_damaged(const struct moved_candidate *c)
{
    struct rules *r = c->r;
    const struct private_record *own = map_get_text(
        r->records->present, directories_parent(r, c->path)->absolute);

    if (own == NULL || !own->is_damaged || state_is_in_previous(r, c->path) ||
        strcmp(plain_last_name(c->path), IGNORE_FILE) == 0 ||
        patterns_name(r, c->path, c->is_directory)) {
        return false;
    }
    r->needs_previous = true;
    c->match->origin = "";
    c->match->is_suspect = false;
    (void)record(r, c->path, c->is_directory, false,
                 &(struct private_tie){.origin = ""});
    return true;
}

/* The record of the entry's own path goes first. */
static bool match_any(const struct moved_candidate *c)
{
    const struct private_records *all = moved_records(c->r);
    struct private_entry *h = moved_evidence_list(c->r, all, c->path), *own;

    if (h == NULL) {
        return false;
    }
    own = private_records_find(
        all->present, directories_parent(c->r, c->path)->absolute, h->name);
    if (own != NULL && match_entry(c, own)) {
        return true;
    }
    while (h != NULL && (h == own || !match_entry(c, h))) {
        h = h->next_namesake;
    }
    return h != NULL;
}

bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m)
{
    const struct moved_candidate c = {r, path, is_directory, m, NULL};

    if (match_any(&c) || (r->records->has_damage && match_damaged(&c))) {
        return true;
    }
    pack_text(&r->public_paths, path);
    return false;
}

/* An entry that has not moved since the last walk keeps its ties anyway. */
void moved_trace(struct rules *r, const char *path, bool is_directory)
{
    const struct private_records *all = moved_records(r);
    const struct private_entry *ignored = private_records_find(
        all->met, directories_parent(r, path)->absolute, plain_last_name(path));

    if (!moved_evidence_has_stayed(r, all, path)) {
        (void)match_any(&(struct moved_candidate){
            r, path, is_directory, &(struct rules_match){0}, ignored});
    }
}
