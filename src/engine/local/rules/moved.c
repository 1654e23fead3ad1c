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
    struct private_entry h = {
        .type = PRIVATE_EITHER, .owner = r->top, .inside = path};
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

/* `h` lacks its name and type. Returns the recorded copy. */
static const struct private_entry *record(struct rules *r, const char *path,
                                          bool is_directory,
                                          struct private_entry h)
{
    h.name = plain_last_name(path);
    h.type = is_directory ? PRIVATE_DIRECTORY : PRIVATE_FILE;
    return private_records_note(r->records,
                                directories_parent(r, path)->absolute, &h);
}

/* Whether a '!' line in this folder or an enclosing one names the entry. */
static bool is_named(struct rules *r, const char *path, bool is_directory)
{
    bool is = patterns_name(r, path, is_directory);

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        char *outer_path = mem_join(o->inside, path);

        is = is || patterns_name(o->rules, outer_path, is_directory);
        free(outer_path);
    }
    return is;
}

/* A '!' line with a wildcard counts only if it is about the new path. One such
 * as "!*.jpg" has not included the entry at its origin either. */
static bool is_included(struct rules *r, const struct private_entry *h,
                        const char *origin, const char *path, bool is_directory,
                        const struct rules_match *m)
{
    const char *inside = directories_inside(r, origin);

    if (is_named(r, path, is_directory)) {
        return true;
    }
    if (directories_inside(r, h->owner) == NULL) {
        return m->is_included &&
               !m->is_traversed; /* another folder's pattern */
    }
    return inside != NULL &&
           patterns_include_only(r, path, inside, is_directory);
}

static bool match_entry(struct rules *r, struct private_entry *h,
                        const char *path, bool is_directory,
                        struct rules_match *m)
{
    const bool is_same_place = moved_evidence_is_at(r, h, path);
    char *absolute, *origin;
    struct moved_pattern pattern;
    bool is_wanted, is_held;

    if (h->type == (is_directory ? PRIVATE_FILE : PRIVATE_DIRECTORY) ||
        !moved_evidence_find(r, r->records, h, path)) {
        return false;
    }
    absolute = mem_join(r->top, path);
    origin = h->origin != NULL ? mem_strdup(h->origin)
                               : mem_join(h->record->path, h->name);
    is_wanted = is_included(r, h, origin, path, is_directory, m);
    h->has_ended |= is_wanted && is_same_place && h->origin != NULL;
    /* At its origin, the patterns alone decide. */
    is_held = !is_wanted && strcmp(absolute, origin) != 0 &&
              moved_pattern_find(r, h, path, &pattern);
    if (is_held) {
        const struct private_entry here = {.is_wildcard = h->is_wildcard,
                                           .owner = pattern.owner,
                                           .inside = h->inside,
                                           .origin = origin};

        r->needs_previous |= !is_same_place;
        m->origin = record(r, path, is_directory, here)->origin;
        /* The advice names no .p2pignore of another folder. */
        m->line =
            directories_inside(r, pattern.owner) != NULL ? pattern.line : NULL;
    }
    free(origin);
    free(absolute);
    return is_held;
}

/* Any new entry of a directory whose record is damaged may have been held
 * back. */
static bool match_damaged(struct rules *r, const char *path, bool is_directory,
                          struct rules_match *m)
{
    const struct private_record *own = map_get_text(
        r->records->present, directories_parent(r, path)->absolute);

    if (own == NULL || !own->is_damaged || state_is_in_previous(r, path) ||
        strcmp(plain_last_name(path), IGNORE_FILE) == 0 ||
        patterns_name(r, path, is_directory)) {
        return false;
    }
    r->needs_previous = true;
    m->origin = "";
    (void)record(r, path, is_directory, (struct private_entry){.origin = ""});
    return true;
}

static bool match_any(struct rules *r, const char *path, bool is_directory,
                      bool takes_wildcards, struct rules_match *m)
{
    for (struct private_entry *h =
             moved_evidence_list(r, moved_records(r), path);
         h != NULL; h = h->next_namesake) {
        if ((takes_wildcards || !h->is_wildcard) &&
            match_entry(r, h, path, is_directory, m)) {
            return true;
        }
    }
    return false;
}

bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m)
{
    if (match_any(r, path, is_directory, true, m) ||
        (r->records->has_damage && match_damaged(r, path, is_directory, m))) {
        return true;
    }
    pack_text(&r->public_paths, path);
    return false;
}

/* ---- Recording ----------------------------------------------------------- */

/* A moved entry stays tied to its first pattern, unless another one spells out
 * its name here. That other one must not be a lost file's, which a directory
 * may have inherited only because it resembles the owner. An entry that moves
 * from one wildcard to another is not traced, since "*.o" hides thousands. */
void moved_remember(struct rules *r, struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit)
{
    const bool may_be_inherited = owner->is_remembered && owner->parent != NULL;
    struct rules_match unused = {0};
    struct private_entry *known;
    bool is_moved;

    if (r->setup.db == NULL) {
        return;
    }
    known = private_records_find(moved_records(r),
                                 directories_parent(r, path)->absolute,
                                 plain_last_name(path));
    if (!hit->has_wildcard_name && !may_be_inherited) {
        is_moved = false;
    } else if (known != NULL) {
        is_moved = known->origin != NULL &&
                   match_entry(r, known, path, is_directory, &unused);
    } else {
        is_moved = match_any(r, path, is_directory, may_be_inherited, &unused);
    }
    if (!is_moved) {
        (void)record(
            r, path, is_directory,
            (struct private_entry){.is_wildcard = hit->has_wildcard_name,
                                   .owner = owner->absolute,
                                   .inside = path + owner->prefix});
    }
}

static void take_record(struct private_records *all,
                        const struct private_record *from)
{
    const struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(from->entries, &cursor, NULL, NULL)) != NULL) {
        (void)private_records_note(all, from->path, h);
    }
}

void moved_take_from_outers(struct rules *r)
{
    struct private_records *all = moved_records(r);

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        const struct map *met = moved_records(o->rules)->met;
        const struct private_record *from;
        size_t cursor = 0;

        while ((from = map_next(met, &cursor, NULL, NULL)) != NULL) {
            take_record(all, from);
        }
    }
}
