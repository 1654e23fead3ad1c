/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/moved_evidence.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/public_namesakes.h"
#include "engine/local/rules/sample.h"
#include "engine/local/rules/state.h"
#include "engine/local/store/storage_stamp.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

/* A comparison stops looking for names once this many are missing. */
enum { MISSING_MAX = 32 };

/* A recorded entry, and the directory in which a namesake has been met. */
struct evidence {
    struct rules *r;
    const struct private_records *all;
    const struct private_entry *h;
    const struct private_record *record;
    int dir;
    bool is_new_directory;
    struct sample_match own, neighbours; /* found in `dir` */
};

/* ---- The old place ------------------------------------------------------- */

static bool has_any_entry(int dir, const struct private_record *record)
{
    const struct private_entry *h;
    size_t cursor = 0;

    do {
        h = map_next(record->entries, &cursor, NULL, NULL);
    } while (h != NULL && !private_entry_exists(h, dir));
    return h != NULL;
}

/* A link that was left at the old path leads to the new one. */
static bool is_same_directory(int a, int b)
{
    struct stat first, second;

    return fstat(a, &first) == 0 && fstat(b, &second) == 0 &&
           first.st_dev == second.st_dev && first.st_ino == second.st_ino;
}

/* Whether another directory has taken the old path, as after "mv inbox old;
 * mkdir inbox". */
static bool is_replaced(const struct evidence *c, int old)
{
    struct sample_match left;

    if (!c->is_new_directory || strcmp(c->record->path, c->r->top) == 0 ||
        has_any_entry(old, c->record)) {
        return false;
    }
    left = sample_compare_at(old, &c->record->neighbours);
    return left.present == 0 || (left.equal == 0 && c->neighbours.equal > 0);
}

enum former_place { PLACE_HAS_ENTRY, PLACE_LACKS_ENTRY, PLACE_IS_GONE };

static enum former_place examine_old_place(const struct evidence *c)
{
    enum former_place place = PLACE_IS_GONE;
    int old;

    if (c->record->has_departed) {
        return PLACE_IS_GONE;
    }
    old = directories_open_at(c->r, c->record->path);
    if (old >= 0 && !is_same_directory(old, c->dir)) {
        if (private_entry_exists(c->h, old)) {
            place = PLACE_HAS_ENTRY;
        } else if (!is_replaced(c, old)) {
            place = PLACE_LACKS_ENTRY;
        }
    }
    fd_close(old);
    return place;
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

/* ---- The new place ------------------------------------------------------- */

/* Compare the samples of all entries of the record. `present` counts their
 * names. */
static struct sample_match compare_entries(const struct evidence *c)
{
    struct sample_match total = {0};
    const struct private_entry *h;
    size_t cursor = 0;
    unsigned missing = 0;

    while ((h = map_next(c->record->entries, &cursor, NULL, NULL)) != NULL) {
        const struct sample_match n = sample_compare_at(c->dir, &h->sample);

        if (missing < MISSING_MAX && private_entry_exists(h, c->dir)) {
            total.present++;
        } else {
            missing++;
        }
        total.all += n.all;
        total.equal += n.equal;
    }
    return total;
}

/* Renaming a file changes its ctime but not its mtime, while renaming its
 * directory changes neither. That tells "mv inbox/a.jpg rome" from "mv inbox
 * rome; mkdir inbox". One untouched entry outweighs the others. */
static bool were_moved_singly(const struct evidence *c)
{
    const int64_t recorded_ns = c->record->ctime_ns;
    const struct private_entry *h;
    struct storage_stamp now;
    bool is_any_moved = false;
    size_t cursor = 0;

    while ((h = map_next(c->record->entries, &cursor, NULL, NULL)) != NULL) {
        if (private_entry_stamp(h, c->dir, &now)) {
            if (now.ctime_ns <= recorded_ns) {
                return false;
            }
            is_any_moved |= now.mtime_ns <= recorded_ns;
        }
    }
    return is_any_moved;
}

/* The number of sampled neighbours that a whole copy would have. */
static unsigned count_expected(const struct evidence *c)
{
    const int old = directories_open_at(c->r, c->record->path);
    struct storage_stamp copy = {.ctime_ns = INT64_MAX};
    unsigned excused;

    (void)private_entry_stamp(c->h, c->dir, &copy);
    excused = sample_count_excused(c->dir, old, copy.ctime_ns,
                                   &c->record->neighbours);
    fd_close(old);
    return c->neighbours.all - excused;
}

/* Whether the directory has at least half of them. */
static bool has_neighbours(const struct evidence *c)
{
    const struct sample_match *n = &c->neighbours;

    return n->present > 0 &&
           (2 * n->present >= n->all || 2 * n->present >= count_expected(c));
}

/* For a directory with nothing but private entries. Picking some of a
 * wildcard's files publishes them. */
static bool has_entries(const struct evidence *c,
                        const struct sample_match *entries)
{
    const size_t count = map_count(c->record->entries);
    const size_t needed = c->h->is_wildcard ? count : (count + 1) / 2;

    return entries->equal > 0 && entries->present >= needed;
}

/* Whether the directory looks like the recorded one as a whole. The entry's own
 * content is not enough, since a copy of the entry alone is published. Nor is
 * one equal neighbour, such as a licence. A published directory needs both,
 * because it may be an old copy that has gone its own way. */
static bool has_same_files(const struct evidence *c,
                           const struct sample_match *entries)
{
    const struct sample_match *n = &c->neighbours;

    if (n->all == 0 || (c->own.equal > 0 && count_expected(c) == 0)) {
        return c->is_new_directory && has_entries(c, entries);
    }
    if (c->own.equal > 0) {
        return (c->is_new_directory || n->equal > 0) && has_neighbours(c);
    }
    if (!c->is_new_directory || (c->own.all > 0 && c->own.present == 0)) {
        return false;
    }
    return 2 * n->equal > n->present && has_neighbours(c) &&
           !sample_lacks_top_files(n);
}

/* The comparison of a record with thousands of entries serves all of them. */
static const struct sample_match *entries_in(const struct evidence *c,
                                             const struct rules_directory *d)
{
    struct private_record *record = c->h->record;

    if (record->compared_with != d) {
        record->compared_with = d;
        record->comparison = compare_entries(c);
        record->were_moved_singly = were_moved_singly(c);
    }
    return &record->comparison;
}

/* A copy may have been pruned of the sampled neighbours, so look for its own
 * files in the original. No directory is copied into itself, however: that is
 * "cp app README release". */
static bool is_pruned_copy(const struct evidence *c,
                           const struct rules_directory *d)
{
    struct buf sample;
    bool is;
    int old;

    if (!c->is_new_directory || c->own.equal == 0 ||
        mounts_is_below(d->absolute, c->record->path)) {
        return false;
    }
    buf_init(&sample, PACK_MAX);
    sample_take_others(c->dir, c->record->entries, &sample);
    old = directories_open_at(c->r, c->record->path);
    is = sample_has_any(old, &sample);
    fd_close(old);
    buf_close(&sample);
    return is;
}

/* ---- Deciding ------------------------------------------------------------ */

/* Moving files away from a wildcard publishes them. */
static bool has_left_wildcard(const struct evidence *c)
{
    const int old = c->record->were_moved_singly && c->h->is_wildcard
                        ? directories_open_at(c->r, c->record->path)
                        : -1;
    const bool has = old >= 0 && !private_entry_exists(c->h, old) &&
                     c->neighbours.equal == 0;

    fd_close(old);
    return has;
}

/* An unpublished file that left before its neighbours were sampled counts as
 * gone with its directory, but that directory is still published. */
static bool has_returned_alone(const struct evidence *c,
                               const struct rules_directory *d)
{
    return c->all->is_for_group && c->neighbours.all == 0 &&
           !c->is_new_directory && strcmp(d->absolute, c->record->path) == 0;
}

static bool fits_new_entry(const struct evidence *c,
                           const struct rules_directory *d)
{
    const struct sample_match *entries = entries_in(c, d);
    const bool has_content =
        c->own.equal > 0 || 2 * entries->equal > entries->all;
    const bool is_first = is_first_look(c->r, c->record);
    enum former_place old;

    if ((is_first && has_left_wildcard(c)) || has_returned_alone(c, d)) {
        return false;
    }
    if (has_same_files(c, entries) || is_pruned_copy(c, d)) {
        return true;
    }
    /* Do not touch the old path without a reason: its disk may hang. */
    if (!has_content && !is_first) {
        return false;
    }
    old = examine_old_place(c);
    if (old == PLACE_LACKS_ENTRY) { /* the entry was moved by itself */
        return (c->own.equal > 0 && !c->h->is_wildcard) ||
               (is_first && c->all->is_for_group);
    }
    return old == PLACE_IS_GONE;
}

/* A directory may have replaced a published one. A copy of a directory may also
 * have been published in part while it was being made. */
static bool fits_published_entry(const struct evidence *c)
{
    const struct sample_match *n = &c->neighbours;
    const bool has_own = c->own.equal > 0;

    if (c->h->type == PRIVATE_DIRECTORY && has_own && n->equal > 0 &&
        has_neighbours(c)) {
        return true;
    }
    if (has_own || (2 * n->equal > n->all && is_first_look(c->r, c->record))) {
        return examine_old_place(c) == PLACE_IS_GONE;
    }
    return false;
}

/* If the recorded entry is itself published with its old content, that content
 * proves nothing: its later changes must stay private. */
static bool has_public_content(struct rules *r, const struct private_entry *h,
                               const char *path)
{
    char *absolute = mem_join(h->record->path, h->name);
    const char *old_path = directories_inside(r, absolute);
    const bool may_be_own =
        state_is_in_previous(r, old_path != NULL ? old_path : path);

    free(absolute);
    return !may_be_own && public_namesakes_has_content(r, path);
}

bool moved_evidence_is_at(struct rules *r, const struct private_entry *h,
                          const char *path)
{
    return !h->record->has_departed &&
           strcmp(h->record->path, directories_parent(r, path)->absolute) == 0;
}

enum moved_evidence moved_evidence_find(struct rules *r,
                                        const struct private_records *all,
                                        struct private_entry *h,
                                        const char *path)
{
    const struct rules_directory *d = directories_parent(r, path);
    struct evidence c = {.r = r, .all = all, .h = h, .record = h->record};
    bool fits, has_own, has_content;

    if (h->has_ended || moved_evidence_is_at(r, h, path)) {
        return h->has_ended ? EVIDENCE_NONE : EVIDENCE_FULL;
    }
    c.dir = directories_open_at(r, d->absolute);
    c.is_new_directory = directories_is_new(r, d);
    c.own = sample_compare_at(c.dir, &h->sample);
    c.neighbours = sample_compare_at(c.dir, &h->record->neighbours);
    fits = state_is_in_previous(r, path) ? fits_published_entry(&c)
                                         : fits_new_entry(&c, d);
    has_own = c.own.equal > 0;
    /* Most entries of a wildcard have no sample of their own. */
    has_content =
        has_own || (fits && c.own.all == 0 && entries_in(&c, d)->equal > 0);
    fd_close(c.dir);
    if (!fits || public_namesakes_has(r, all, path, has_own) ||
        has_public_content(r, h, path)) {
        return EVIDENCE_NONE;
    }
    h->is_found |= has_own;
    return has_content ? EVIDENCE_FULL : EVIDENCE_OF_PLACE;
}

bool moved_evidence_has_stayed(struct rules *r,
                               const struct private_records *all,
                               const char *path)
{
    const char *name = plain_last_name(path);
    const char *directory = directories_parent(r, path)->absolute;
    const struct private_entry *own =
        private_records_find(all->present, directory, name);
    bool has;
    int dir;

    /* Only a private namesake could have taken its place. */
    if (own == NULL || buf_length(&own->sample) == 0 ||
        (map_get_text(all->names, name) == own && own->next_namesake == NULL)) {
        return own != NULL;
    }
    dir = directories_open_at(r, directory);
    has = sample_has_any(dir, &own->sample);
    fd_close(dir);
    return has;
}

/* At an entry's origin, the patterns alone decide. And each scan meets the same
 * public namesakes, so those must be quick. */
struct private_entry *moved_evidence_list(struct rules *r,
                                          const struct private_records *all,
                                          const char *path)
{
    const char *name = plain_last_name(path);
    struct private_entry *first = map_get_text(all->names, name);
    const struct private_entry *own;

    if (first == NULL) {
        return NULL;
    }
    own = private_records_find(all->present,
                               directories_parent(r, path)->absolute, name);
    if (own == NULL) {
        return public_namesakes_is_current(r, all, path) ? NULL : first;
    }
    if (private_entry_has_moved(own)) {
        return first;
    }
    return moved_evidence_has_stayed(r, all, path) ? NULL : first;
}
