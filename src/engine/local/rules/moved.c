/* SPDX-License-Identifier: MIT */
/* moved: keeps an ignored entry private when a directory above it is renamed or
 * moved. That escapes a pattern with a slash, and any pattern of a nested
 * .p2pignore, so the entries that such patterns hide are remembered. Once one
 * has left its path, a new entry of the same name and type is private too.
 * Names are compared because inodes do not survive FAT or a restore. */
#include "config.h"

#include "engine/local/rules/moved.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/rules/carried.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/oldlines.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/state.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"

/* The value of a row is "TYPE WILDCARD PARENT_ID OWNER_ID OWNER_PREFIX ORIGIN",
 * without a blank between the first two. */
enum entry_type { TYPE_FILE = 'f', TYPE_DIRECTORY = 'd', TYPE_ANY = 'a' };

struct hidden_entry {
    struct hidden_entry *next; /* with the same name */
    char *path;                /* where it was last seen */
    char *origin;              /* where the pattern matched it */
    enum entry_type type;
    bool is_wildcard; /* the pattern does not spell out its name */
    /* The "owner" is the directory with that pattern. The ids are those of
     * mounts_directory_id(), or 0. */
    size_t owner_prefix;
    uint64_t parent_id, owner_id;

    bool is_examined, has_left, is_orphan; /* see examine() */
    bool is_used;   /* it has made an entry private in this walk */
    bool was_found; /* a pattern has hidden its name in this walk */
    bool was_filed; /* it has turned up in a published directory */
    /* Only in the first entry of a name: see has_strays(). */
    bool has_checked_all, has_strays;
};

static char *encode(const struct hidden_entry *h)
{
    return mem_printf("%c%c %" PRIx64 " %" PRIx64 " %zu %s", h->type,
                      h->is_wildcard ? 'w' : '-', h->parent_id, h->owner_id,
                      h->owner_prefix, h->origin);
}

/* Returns a key of `hidden_places`; free(). */
static char *place_key(uint64_t directory_id, const char *path)
{
    return mem_printf("%" PRIx64 "/%s", directory_id, plain_last_name(path));
}

/* Returns the origin in `value`, or NULL if that is malformed. */
static const char *decode(const char *value, struct hidden_entry *h)
{
    char *rest;

    if (strlen(value) < 2) {
        return NULL;
    }
    h->type = (enum entry_type)value[0];
    h->is_wildcard = value[1] == 'w';
    h->parent_id = strtoull(value + 2, &rest, 16);
    h->owner_id = strtoull(rest, &rest, 16);
    h->owner_prefix = strtoul(rest, &rest, 10);
    return *rest == ' ' && h->owner_prefix < strlen(rest + 1) ? rest + 1 : NULL;
}

static void add_stored(struct rules *r, const char *path, const char *value)
{
    struct hidden_entry h = {0};
    const char *origin = decode(value, &h);

    /* The entry of a damaged row counts as hidden by its own directory, so it
     * stays private wherever that goes. */
    if (origin == NULL) {
        h = (struct hidden_entry){.type = TYPE_ANY,
                                  .owner_prefix =
                                      (size_t)(plain_last_name(path) - path)};
        origin = path;
    }
    h.path = mem_strdup(path);
    h.origin = mem_strdup(origin);
    h.next = map_get_text(r->hidden_names, plain_last_name(path));
    (void)map_put_text(r->hidden_names, plain_last_name(path),
                       mem_dup(&h, sizeof h));
    if (h.parent_id != 0) {
        char *place = place_key(h.parent_id, path);

        (void)map_put_text(r->hidden_places, place, r);
        free(place);
    }
}

static bool is_directory_on_disk(const struct rules *r, const char *path)
{
    struct stat status;

    return fstatat(r->fd, path, &status, AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH) ==
               0 &&
           S_ISDIR(status.st_mode);
}

/* A pattern that no scan has applied yet has hidden nothing that we know of.
 * If it spells out a path whose published directory has gone since, that path
 * counts as hidden. */
static void assume_hidden(struct rules *r, char *line)
{
    char *path = line + (*line == '/'), *end = path + strlen(path), *value;
    struct hidden_entry h = {.origin = path, .type = TYPE_ANY};
    const char *parent;

    if (end > path && end[-1] == '/') {
        end[-1] = '\0';
        h.type = TYPE_DIRECTORY;
    }
    if (strchr(path, '/') == NULL || strpbrk(line, "*?[\\") != NULL ||
        strchr("!#", *line) != NULL ||
        map_get_text(r->hidden.values, path) != NULL) {
        return;
    }
    parent = directories_parent(r, path)->path;
    if (is_directory_on_disk(r, parent)) {
        return;
    }
    (void)map_put_text(r->doubts, parent, r->doubts);
    if (!state_is_published(r, parent) ||
        (rules_were_stored(r) && ignore_match(oldlines_new_patterns(r, r->root),
                                              path, true) != IGNORE_EXCLUDED)) {
        return;
    }
    value = encode(&h);
    add_stored(r, path, value);
    free(map_put_text(r->hidden_now, path, value));
}

int moved_open(struct rules *r)
{
    const int rv = rules_rows_load(&r->hidden, r->setup.db,
                                   mem_printf(MOVED_PREFIX, r->top));
    char *key = NULL,
         *text = mem_strdup(r->setup.remembers ? r->root->text : NULL);
    const char *value;
    size_t cursor = 0;

    r->hidden_names = map_new();
    r->hidden_places = map_new();
    r->hidden_now = map_new();
    while ((value = rules_rows_next(r->hidden.values, &cursor, &key)) != NULL) {
        add_stored(r, key, value);
    }
    for (char *rest = text; rest != NULL;) {
        assume_hidden(r, strsep(&rest, "\n"));
    }
    free(text);
    return rv;
}

static void free_entries(void *first)
{
    for (struct hidden_entry *h = first, *next; h != NULL; h = next) {
        next = h->next;
        free(h->origin);
        free(h->path);
        free(h);
    }
}

void moved_close(struct rules *r)
{
    map_free(r->hidden_names, free_entries);
    map_free(r->hidden_places, NULL);
    map_free(r->hidden_now, free);
    rules_rows_close(&r->hidden);
}

void moved_remember(struct rules *r, struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit)
{
    struct hidden_entry h = {.type = is_directory ? TYPE_DIRECTORY : TYPE_FILE,
                             .is_wildcard = hit->has_wildcard_name,
                             .owner_prefix = owner->prefix};

    if (r->setup.db != NULL && (owner->parent != NULL || hit->is_anchored)) {
        struct hidden_entry *old =
            map_get_text(r->hidden_names, plain_last_name(path));

        for (; old != NULL && !old->was_found; old = old->next) {
            old->was_found = true;
        }
        h.origin = mem_strdup(path);
        h.parent_id = directories_id(r, directories_parent(r, path));
        h.owner_id = directories_id(r, owner);
        free(map_put_text(r->hidden_now, path, encode(&h)));
        free(h.origin);
    }
}

/* ---- Matching ------------------------------------------------------------ */

static struct rules_directory *owner_of(struct rules *r,
                                        const struct hidden_entry *h)
{
    return directories_get(r, h->origin,
                           h->owner_prefix > 0 ? h->owner_prefix - 1 : 0);
}

static bool is_at_path(const struct rules *r, const struct hidden_entry *h)
{
    struct stat status;

    return fstatat(r->fd, h->path, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
           (h->type != TYPE_DIRECTORY || S_ISDIR(status.st_mode));
}

/* Whether the directory that held `h` is gone, or another has its name. */
static bool has_lost_parent(struct rules *r, const struct hidden_entry *h)
{
    struct rules_directory *parent = directories_parent(r, h->path);

    if (!is_directory_on_disk(r, parent->path)) {
        return true;
    }
    return parent->parent != NULL &&
           h->parent_id != directories_id(r, parent) && !is_at_path(r, h);
}

/* Without ids, a file that has left its directory looks like one whose
 * directory was renamed and made anew. */
static bool is_in_doubt(struct rules *r, const struct hidden_entry *h)
{
    return h->parent_id == 0 && strchr(h->path, '/') != NULL &&
           !is_at_path(r, h);
}

/* Whether the pattern is still in the .p2pignore of `owner`. */
static struct ignore_hit find_pattern(struct rules *r,
                                      const struct hidden_entry *h,
                                      struct rules_directory *owner)
{
    return ignore_find(patterns_load(r, owner)->patterns,
                       h->origin + h->owner_prefix, h->type != TYPE_FILE);
}

/* Whether `d` has only taken the owner's name. A restored or copied owner has
 * another id too, but it holds the entry or the pattern. */
static bool is_namesake(struct rules *r, const struct hidden_entry *h,
                        struct rules_directory *d)
{
    const bool is_at_origin =
        strcmp(h->path, h->origin) == 0 && is_at_path(r, h);

    if (h->owner_id == directories_id(r, d) || is_at_origin) {
        return false;
    }
    return find_pattern(r, h, d).verdict != IGNORE_EXCLUDED;
}

static bool has_lost_owner(struct rules *r, const struct hidden_entry *h)
{
    struct rules_directory *owner = owner_of(r, h);

    if (!is_directory_on_disk(r, owner->path)) {
        return true;
    }
    if (owner->parent == NULL || !r->obeys_nested) {
        return false;
    }
    /* A directory that never had patterns cannot be the owner. */
    return patterns_load(r, owner)->text == NULL || is_namesake(r, h, owner);
}

/* If a wildcard matched an entry, moving it out of its directory publishes it.
 * An orphan has lost its owner, whose patterns may have moved or be gone. */
static void examine(struct rules *r, struct hidden_entry *h)
{
    if (!h->is_examined) {
        h->is_examined = true;
        h->has_left =
            h->is_wildcard ? has_lost_parent(r, h) : !is_at_path(r, h);
        h->is_orphan = has_lost_owner(r, h);
    }
}

/* The owner of `h`, also under a new name above `path`; or NULL. */
static struct rules_directory *
find_owner(struct rules *r, const struct hidden_entry *h, const char *path)
{
    struct rules_directory *d = directories_parent(r, path);

    while (d != NULL &&
           (h->owner_id == 0 || directories_id(r, d) != h->owner_id)) {
        d = d->parent;
    }
    return d != NULL || h->is_orphan ? d : owner_of(r, h);
}

static bool may_be(struct rules *r, struct hidden_entry *h, const char *path,
                   bool is_directory)
{
    if (h->type == (is_directory ? TYPE_FILE : TYPE_DIRECTORY)) {
        return false;
    }
    examine(r, h);
    if (h->has_left || strcmp(h->path, path) == 0) {
        return true;
    }
    if (is_in_doubt(r, h)) {
        const struct rules_directory *parent = directories_parent(r, path);
        const bool is_filed =
            parent->parent == NULL || state_is_published(r, parent->path);

        h->was_filed |= is_filed;
        return !is_filed;
    }
    /* Its directory was renamed, and a new one has taken the name. */
    return h->parent_id != 0 &&
           h->parent_id == directories_id(r, directories_parent(r, path));
}

/* Whether any entry of this name may have left its path. The answer is kept, so
 * that many namesakes are not each compared with many entries. */
static bool has_strays(struct rules *r, struct hidden_entry *first)
{
    if (first->has_checked_all) {
        return first->has_strays;
    }
    first->has_checked_all = true;
    for (struct hidden_entry *h = first; h != NULL && !first->has_strays;
         h = h->next) {
        examine(r, h);
        first->has_strays = h->has_left || is_in_doubt(r, h);
    }
    return first->has_strays;
}

bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m)
{
    struct hidden_entry *h =
        map_get_text(r->hidden_names, plain_last_name(path));
    const bool has_row = map_get_text(r->hidden.values, path) != NULL;

    if (h == NULL ||
        !(has_row || has_strays(r, h) || moved_knows_place(r, path))) {
        return false;
    }
    for (; h != NULL; h = h->next) {
        struct rules_directory *owner;
        struct ignore_hit hit = {.verdict = IGNORE_EXCLUDED};
        struct hidden_entry here;

        if (!may_be(r, h, path, is_directory)) {
            continue;
        }
        owner = find_owner(r, h, path);
        hit = owner != NULL ? find_pattern(r, h, owner) : hit;
        if (hit.verdict != IGNORE_EXCLUDED) {
            continue;
        }
        h->is_used = true;
        here = *h;
        here.type = is_directory ? TYPE_DIRECTORY : TYPE_FILE;
        here.parent_id = directories_id(r, directories_parent(r, path));
        if (owner != NULL) {
            here.owner_id = directories_id(r, owner);
        }
        free(map_put_text(r->hidden_now, path, encode(&here)));
        carried_remember(r, r->root, path);
        m->origin = h->origin;
        m->line = hit.line;
        return true;
    }
    return false;
}

bool moved_knows_place(struct rules *r, const char *path)
{
    char *place =
        place_key(directories_id(r, directories_parent(r, path)), path);
    const bool knows = map_get_text(r->hidden_places, place) != NULL ||
                       map_get_text(r->hidden.values, path) != NULL;

    free(place);
    return knows;
}

bool moved_knows_name(const struct rules *r, const char *path)
{
    return map_count(r->hidden_names) > 0 &&
           map_get_text(r->hidden_names, plain_last_name(path)) != NULL;
}

/* ---- Storing ------------------------------------------------------------- */

/* Only a walk that saw everything shows that an entry is no longer needed. */
static bool has_ended(struct rules *r, struct hidden_entry *h)
{
    examine(r, h);
    if (h->is_orphan) {
        return !h->is_used && (h->was_found || !r->has_unentered);
    }
    if (h->is_wildcard && !h->has_left && !is_at_path(r, h) &&
        (h->was_filed || h->is_used || !is_in_doubt(r, h))) {
        return true;
    }
    return !h->is_used &&
           find_pattern(r, h, owner_of(r, h)).verdict != IGNORE_EXCLUDED;
}

bool moved_store(struct rules *r, bool is_whole)
{
    struct hidden_entry *first;
    const char *value;
    size_t cursor = 0;
    char *path = NULL;

    while ((value = rules_rows_next(r->hidden_now, &cursor, &path)) != NULL) {
        (void)rules_rows_set(&r->hidden, path, value);
    }
    for (cursor = 0;
         is_whole && !r->has_gaps &&
         (first = map_next(r->hidden_names, &cursor, NULL, NULL)) != NULL;) {
        for (struct hidden_entry *h = first; h != NULL; h = h->next) {
            if (map_get_text(r->hidden_now, h->path) == NULL &&
                has_ended(r, h)) {
                (void)rules_rows_set(&r->hidden, h->path, NULL);
            }
        }
    }
    return map_count(r->hidden_now) > 0;
}
