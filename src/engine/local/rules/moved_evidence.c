/* SPDX-License-Identifier: MIT */
/* A namesake is the recorded entry if it shows two of four signs; see
 * rank_signs(). If it resembles several entries, public ones included, the
 * closest resemblance decides. */
#include "config.h"

#include "engine/local/rules/moved_evidence.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/published_content.h"
#include "engine/local/rules/state.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

/* With so many, listing a directory is quicker than looking for their files. */
enum { MANY_NAMESAKES = 8 };

struct move_signs {
    bool has_content;    /* it has a sampled file of the entry */
    bool has_neighbours; /* its directory has files that lay beside the entry */
    bool is_new;         /* its directory is; after a move, it is itself */
    bool has_vanished;   /* the entry has vanished from its old path */
};

/* How closely a namesake resembles a recorded entry, in rising order. */
enum resemblance {
    RESEMBLES_NOTHING,
    RESEMBLES_PLACE,
    RESEMBLES_NEIGHBOURS,
    RESEMBLES_PUBLIC, /* it has a file of a public entry */
    RESEMBLES_CONTENT,
    IS_PUBLIC,
};

struct move_candidate {
    struct rules *r;
    const struct private_records *all;
    const char *path;
    bool is_directory;
    const struct rules_directory *parent;
    bool is_new, has_new_parent;
    int dir;             /* of the parent */
    struct map *listing; /* of `dir`; or NULL */
};

static enum resemblance rank_signs(const struct move_signs *s)
{
    const int count =
        s->has_content + s->has_neighbours + s->is_new + s->has_vanished;

    if (count < 2) {
        return RESEMBLES_NOTHING;
    }
    if (s->has_content) {
        return RESEMBLES_CONTENT;
    }
    return s->has_neighbours ? RESEMBLES_NEIGHBOURS : RESEMBLES_PLACE;
}

/* ---- The old path -------------------------------------------------------- */

/* A link that was left at the old path may lead to the new one. */
static bool leads_into_folder(const struct rules *r, const char *path)
{
    char *real = realpath(path, NULL);
    const bool leads = real != NULL && strcmp(real, path) != 0 &&
                       directories_inside(r, real) != NULL;

    free(real);
    return leads;
}

static enum old_path read_old_path(const struct rules *r,
                                   struct private_entry *h)
{
    const struct private_record *record = h->record;
    const int old =
        record->has_departed ? -1 : directories_open_at(r, record->path);
    enum old_path state = OLD_WAS_EMPTIED;

    if (old < 0 || leads_into_folder(r, record->path)) {
        state = OLD_IS_GONE;
    } else if (private_entry_exists(h, old)) {
        state = OLD_HAS_ENTRY;
        h->is_edited = !sample_is_current(old, &h->sample.files);
    } else if (strcmp(record->path, r->top) == 0 ||
               private_record_is_in(record, old)) {
        state = OLD_LACKS_ENTRY;
    }
    fd_close(old);
    return state;
}

static enum old_path examine_old_path(const struct move_candidate *n,
                                      struct private_entry *h)
{
    if (h->old_path == OLD_IS_UNKNOWN) {
        h->old_path = read_old_path(n->r, h);
    }
    return h->old_path;
}

/* Whether this scan is the folder's first that could miss the entry. A shared
 * subfolder that has missed it already could not see where it went. */
static bool is_first_look(struct rules *r, const struct private_record *record)
{
    if (!record->has_departed) {
        return directories_is_near(r, record->path);
    }
    return directories_depth(r, record->path) > record->sought_levels &&
           !directories_is_new(r, r->root);
}

/* ---- The signs ----------------------------------------------------------- */

/* One equal file among many, such as a licence, is not enough. Nor is a
 * subdirectory, which may have moved by itself. */
static bool has_neighbours(const struct move_candidate *n,
                           const struct private_record *record)
{
    const struct sample_match files =
        sample_compare_listed(n->dir, &record->neighbours.files, n->listing);

    return files.equal > 0 && 4 * files.equal >= files.all &&
           !sample_lacks_top_files(&files);
}

/* An update may move the files that arrived in a private directory to a
 * published one. Only an unpublished file shows that the rest has come too. */
static bool has_unpublished_file(const struct move_candidate *n,
                                 const struct buf *sample)
{
    struct unpack rest = sample_unpack(sample);
    const char *inside;
    bool has = false;

    while (!has && (inside = sample_next_path(&rest)) != NULL) {
        char *path =
            mem_printf("%.*s%s", (int)n->parent->prefix, n->path, inside);
        struct stat status;

        has = !state_is_in_previous(n->r, path) &&
              beneath_stat(n->dir, inside, &status) == 0;
        free(path);
    }
    return has;
}

/* Files that may be private say nothing about where their directory came from.
 */
static bool may_be_private(const void *candidate, const char *inside,
                           bool is_directory)
{
    const struct move_candidate *n = candidate;
    char *path = mem_printf("%.*s%s", (int)n->parent->prefix, n->path, inside);
    const bool may =
        map_get_text(n->all->names, plain_last_name(path)) != NULL ||
        patterns_exclude(n->r, path, is_directory);

    free(path);
    return may;
}

/* Whether a new directory can be a copy of the recorded one, whose files may
 * have been removed or edited. No directory is copied into itself. */
static bool may_be_copy(const struct move_candidate *n,
                        const struct private_record *record)
{
    struct sample_match files;
    struct buf sample;
    bool has_others;
    int old;

    if (buf_length(&record->neighbours.files) == 0) {
        return true;
    }
    if (mounts_is_below(n->parent->absolute, record->path)) {
        return false;
    }
    buf_init(&sample, PACK_MAX);
    sample_take_others(n->dir, may_be_private, n, &sample);
    old = directories_open_at(n->r, record->path);
    files = sample_compare_at(old, &sample);
    has_others = sample_compare_at(old, &record->neighbours.files).present > 0;
    fd_close(old);
    buf_close(&sample);
    return !has_others || files.equal > 0 || 2 * files.present >= files.all;
}

/* Whether the entry was edited after its last sample, and then copied. A build
 * often copies new sources to a wildcard, so such entries do not count. */
static bool has_edited_content(const struct move_candidate *n,
                               struct private_entry *h)
{
    struct buf sample;
    bool has;
    int old;

    if (h->is_wildcard || !h->is_edited) {
        return false;
    }
    buf_init(&sample, PACK_MAX);
    old = directories_open_at(n->r, h->record->path);
    sample_take_entry(old, h->name, &sample);
    has = sample_has_any(n->dir, &sample);
    fd_close(old);
    buf_close(&sample);
    return has;
}

/* Files that are moved away from a wildcard one by one are published. */
static bool has_left_wildcard(const struct move_candidate *n,
                              struct private_entry *h,
                              const struct sample_match *own)
{
    const enum old_path old = examine_old_path(n, h);
    const bool was_taken_out = old == OLD_LACKS_ENTRY || old == OLD_WAS_EMPTIED;

    if (!h->is_wildcard || !was_taken_out) {
        return false;
    }
    return !n->has_new_parent || own->renamed == own->equal ||
           (old == OLD_LACKS_ENTRY && !may_be_copy(n, h->record));
}

/* Deleting a single ignored file says nothing about one with other content. And
 * an old path is not touched without a reason, since its disk may hang. */
static bool has_vanished(const struct move_candidate *n,
                         struct private_entry *h, bool has_content)
{
    const bool counts_alone =
        has_content || n->is_directory || n->all->is_for_group;
    enum old_path old;

    if (!has_content && !is_first_look(n->r, h->record)) {
        return false;
    }
    old = examine_old_path(n, h);
    return old == OLD_LACKS_ENTRY ? counts_alone : old != OLD_HAS_ENTRY;
}

static enum resemblance compare_private(const struct move_candidate *n,
                                        struct private_entry *h)
{
    const struct sample_match own =
        sample_compare_listed(n->dir, private_entry_sample(h), n->listing);
    const bool has_content =
        own.equal > 0 &&
        (!n->is_directory || examine_old_path(n, h) != OLD_HAS_ENTRY ||
         has_unpublished_file(n, private_entry_sample(h)));
    struct move_signs s = {.has_content = has_content,
                           .has_neighbours = has_neighbours(n, h->record),
                           .is_new = n->has_new_parent,
                           .has_vanished = has_vanished(n, h, has_content)};

    h->is_found |= own.same_inode > 0;
    if (s.has_content && !s.has_neighbours && has_left_wildcard(n, h, &own)) {
        /* A file with merely the same content may be another entry. */
        return own.same_inode > 0 ? IS_PUBLIC : RESEMBLES_NOTHING;
    }
    if (s.is_new && own.equal == 0 && has_edited_content(n, h)) {
        s.has_content = true;
    }
    if (s.has_vanished) {
        s.is_new |= n->is_new;
    } else if (s.is_new && s.has_content && !s.has_neighbours) {
        s.is_new = may_be_copy(n, h->record);
    }
    return rank_signs(&s);
}

/* A private directory may be a copy of a public one with more files, and a
 * sample sees only some. So the public one wins only if it has moved. */
static enum resemblance compare_public(const struct move_candidate *n,
                                       struct private_entry *h)
{
    const struct sample_match own =
        sample_compare_listed(n->dir, &h->sample.files, n->listing);

    if (h->ties != NULL || own.equal == 0) {
        return RESEMBLES_NOTHING;
    }
    if (2 * own.unchanged <= own.all) {
        return RESEMBLES_PUBLIC;
    }
    return !n->is_directory || examine_old_path(n, h) != OLD_HAS_ENTRY
               ? IS_PUBLIC
               : RESEMBLES_PUBLIC;
}

/* Whether `h` was ignored only after it had been published, and has moved. Its
 * content is public then, but its later changes must stay private. */
static bool was_spared(const struct move_candidate *n, struct private_entry *h)
{
    char *absolute = mem_join(h->record->path, h->name);
    const char *old_path = directories_inside(n->r, absolute);
    const bool was_published =
        state_is_in_previous(n->r, old_path != NULL ? old_path : n->path);

    free(absolute);
    return was_published && examine_old_path(n, h) != OLD_HAS_ENTRY;
}

/* ---- Deciding ------------------------------------------------------------ */

/* A line such as "__pycache__" hides thousands of namesakes. An entry that it
 * hides too can gain nothing from them. */
static bool needs_comparison(const struct move_candidate *n,
                             const struct private_entry *own,
                             const struct private_entry *h)
{
    const struct private_tie *tie = private_tie_find_earlier(h->ties);

    while (tie != NULL && private_entry_has_lines(own, tie)) {
        tie = private_tie_find_earlier(tie->next);
    }
    return tie != NULL && h != own &&
           h->type != (n->is_directory ? PRIVATE_FILE : PRIVATE_DIRECTORY);
}

/* Each scan meets the same entries again, so those must be quick. */
static bool has_stayed(const struct move_candidate *n,
                       const struct private_entry *own)
{
    const struct buf *sample = private_entry_sample(own);

    if (private_tie_find_earlier(own->ties) != NULL) {
        return buf_length(sample) == 0 || sample_has_any(n->dir, sample);
    }
    return buf_length(&own->sample.files) > 0 &&
           sample_is_current(n->dir, &own->sample.files);
}

/* Returns the list of the closest private entries, and sets `*best`. */
static struct private_entry *find_closest(struct move_candidate *n,
                                          const struct private_entry *own,
                                          struct private_entry *h,
                                          enum resemblance *best)
{
    struct private_entry *closest = NULL;

    for (unsigned count = 0; h != NULL; h = h->next_namesake) {
        enum resemblance rank;

        if (!needs_comparison(n, own, h)) {
            continue;
        }
        if (++count == MANY_NAMESAKES) {
            n->listing = map_new();
        }
        rank = compare_private(n, h);
        if (rank != RESEMBLES_NOTHING && rank >= *best) {
            h->next_match = rank == *best ? closest : NULL;
            closest = h;
            *best = rank;
        }
    }
    return closest;
}

static bool is_public(const struct move_candidate *n,
                      struct private_entry *closest, enum resemblance rank)
{
    struct private_entry *h = map_get_text(n->all->public_names, closest->name);

    while (h != NULL && compare_public(n, h) < rank) {
        h = h->next_public;
    }
    return h != NULL || rank == IS_PUBLIC ||
           (!was_spared(n, closest) && published_content_has(n->r, n->path));
}

/* `own` is the entry that is recorded at the namesake's path, or NULL. */
static struct private_entry *find_matches(struct move_candidate *n,
                                          const struct private_entry *own,
                                          struct private_entry *first,
                                          bool *is_suspect)
{
    const bool was_public = own != NULL && own->ties == NULL;
    enum resemblance rank = RESEMBLES_NOTHING;
    struct private_entry *closest;

    n->has_new_parent = !was_public && directories_is_new(n->r, n->parent);
    n->is_new = own == NULL && !state_is_in_previous(n->r, n->path);
    closest = find_closest(n, own, first, &rank);
    n->r->needs_previous |= closest != NULL;
    *is_suspect = rank != RESEMBLES_CONTENT;
    return closest != NULL && !is_public(n, closest, rank) ? closest : NULL;
}

struct private_entry *moved_evidence_find(struct rules *r,
                                          const struct private_records *all,
                                          const char *path, bool is_directory,
                                          bool *is_suspect)
{
    struct private_entry *first =
        map_get_text(all->names, plain_last_name(path));
    struct move_candidate n = {
        .r = r, .all = all, .path = path, .is_directory = is_directory};
    struct private_entry *own, *matches = NULL;

    if (first == NULL) {
        return NULL;
    }
    n.parent = directories_parent(r, path);
    own = private_records_find(all, n.parent->absolute, first->name);
    if (first == own && own->next_namesake == NULL) {
        return NULL;
    }
    n.dir = directories_open_at(r, n.parent->absolute);
    if (own == NULL || !has_stayed(&n, own)) {
        matches = find_matches(&n, own, first, is_suspect);
    }
    map_free(n.listing, free);
    fd_close(n.dir);
    return matches;
}
