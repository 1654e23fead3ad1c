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
#include "engine/local/rules/public_namesakes.h"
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
    (void)map_put_text(r->spelled_names, path + parent->prefix, r);
    if (directories_exists(r, parent->absolute)) {
        return;
    }
    (void)map_put_text(r->doubts, parent->path, r->doubts);
    if (state_is_published(r, parent->path)) {
        h.name = path + parent->prefix;
        private_records_add(r->records, parent->absolute, &h);
    }
}

struct private_records *moved_records(struct rules *r)
{
    char *text;

    if (r->records != NULL) {
        return r->records;
    }
    if (private_records_load(r->setup.db, PRIVATE_RECORDS, &r->records) < 0) {
        (void)lastignore_fail_read(&r->err);
    }
    text = mem_strdup(r->setup.remembers ? r->root->text : NULL);
    for (char *rest = text; rest != NULL;) {
        assume_hidden(r, strsep(&rest, "\n"));
    }
    free(text);
    return r->records;
}

/* ---- Recording ----------------------------------------------------------- */

/* `h` lacks its name and type. Returns the recorded copy. */
static const struct private_entry *record(struct rules *r, const char *path,
                                          bool is_directory,
                                          struct private_entry h)
{
    const char *directory = directories_parent(r, path)->absolute;

    h.name = plain_last_name(path);
    h.type = is_directory ? PRIVATE_DIRECTORY : PRIVATE_FILE;
    return private_record_add(private_record_get(r->records_now, directory),
                              &h);
}

void moved_remember(struct rules *r, struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit)
{
    if (r->setup.db != NULL) {
        (void)record(
            r, path, is_directory,
            (struct private_entry){.is_wildcard = hit->has_wildcard_name,
                                   .owner = owner->absolute,
                                   .inside = path + owner->prefix});
    }
}

/* ---- Matching ------------------------------------------------------------ */

/* A '!' line with a wildcard counts only if it is about the new path. One such
 * as "!*.jpg" has not included the entry at its origin either. */
static bool is_included(struct rules *r, const struct private_entry *h,
                        const char *origin, const char *path, bool is_directory,
                        const struct rules_match *m)
{
    const char *inside = directories_inside(r, origin);

    if (patterns_name(r, path, is_directory)) {
        return true;
    }
    if (directories_inside(r, h->owner) == NULL &&
        !directories_is_former(r, h->owner)) {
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
    const bool is_same_place =
        !h->record->has_departed &&
        strcmp(h->record->path, directories_parent(r, path)->absolute) == 0;
    char *absolute, *origin;
    struct moved_pattern pattern;
    bool is_wanted, is_held;

    if (h->type == (is_directory ? PRIVATE_FILE : PRIVATE_DIRECTORY)) {
        return false;
    }
    if (!is_same_place) {
        const enum moved_evidence evidence = moved_evidence_find(r, h, path);

        if (evidence == EVIDENCE_NONE) {
            return false;
        }
        h->is_found |= evidence == EVIDENCE_CONTENT;
    }
    absolute = mem_join(r->top, path);
    origin = h->origin != NULL ? mem_strdup(h->origin)
                               : mem_join(h->record->path, h->name);
    is_wanted = is_included(r, h, origin, path, is_directory, m);
    h->is_released |= is_wanted && is_same_place && h->origin != NULL;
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
    m->origin =
        record(r, path, is_directory,
               (struct private_entry){.owner = "", .inside = "", .origin = ""})
            ->origin;
    return true;
}

/* Where a pattern has matched an entry, the patterns alone decide. And each
 * scan meets the same public namesakes, so those must be quick. */
static bool needs_no_comparison(struct rules *r, const char *path)
{
    const struct private_record *own = map_get_text(
        r->records->present, directories_parent(r, path)->absolute);
    const struct private_entry *h =
        own != NULL ? map_get_text(own->entries, plain_last_name(path)) : NULL;

    return h != NULL ? h->origin == NULL : public_namesakes_is_current(r, path);
}

bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m)
{
    const struct private_records *all = moved_records(r);
    struct private_entry *h = map_get_text(all->names, plain_last_name(path));

    if (h != NULL && needs_no_comparison(r, path)) {
        h = NULL;
    }
    for (; h != NULL; h = h->next_namesake) {
        if (match_entry(r, h, path, is_directory, m)) {
            return true;
        }
    }
    if (all->has_damage && match_damaged(r, path, is_directory, m)) {
        return true;
    }
    public_namesakes_note(r, path, is_directory);
    return false;
}
