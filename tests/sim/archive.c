/* SPDX-License-Identifier: MIT */
/* archive: invariant 2. Every content that a copy with --keep ever held is
 * still in it or in the trash, unless its user deleted it or it may have
 * expired. The model gives each content a deadline, and reads only the disk and
 * the manifests. keeping.c checks that the engine has stored the option. */
#include "config.h"

#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/apply.h"
#include "engine/local/trash/trash.h"
#include "sim/sim.h"
#include "wire/manifest.h"

#define NEVER INT64_MAX

/* The trash stores whole seconds. */
#define TRASH_MS (30 * SIM_DAY_MS - 1000)

enum { WALK_FDS = 16 };

/* Where each content lies: a bit for each place, one for the trash, and one for
 * the staging directories of each place. */
enum {
    IN_TRASH = 1 << SIM_PLACES,
    IN_PLACES = IN_TRASH - 1,
    STAGING_SHIFT = SIM_PLACES + 1,
};
static uint8_t locations[SIM_CONTENTS];
static unsigned trash_files;

static unsigned locate(const char *path)
{
    unsigned bits = 0;

    if (strstr(path, "/profile/trash/") != NULL ||
        strstr(path, "/" EXCLUSION_TRASH) != NULL) {
        return IN_TRASH;
    }
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *directory = place_directory(place);

        /* This also matches the stick while it is unplugged. */
        bits |= (strncmp(path, directory, strlen(directory)) == 0) << place;
        free(directory);
    }
    return strstr(path, ".part/") != NULL ? bits << STAGING_SHIFT : bits;
}

static int note_file(const char *path, const struct stat *status, int kind,
                     struct FTW *where)
{
    const unsigned bits = kind == FTW_F ? locate(path) : 0;
    const int content = bits != 0 ? places_read_content(path) : CONTENT_NONE;

    (void)status, (void)where;
    trash_files += bits == IN_TRASH;
    if (content > CONTENT_EMPTY) {
        locations[content] |= (uint8_t)bits;
    }
    return 0;
}

static void scan(void)
{
    memset(locations, 0, sizeof locations);
    trash_files = 0;
    (void)nftw(world->root, note_file, WALK_FDS, FTW_PHYS);
}

bool archive_is_in_trash(int content)
{
    scan();
    return (locations[content] & IN_TRASH) != 0;
}

static void check_content(unsigned place, int content)
{
    const unsigned here = 1U << place;
    int64_t *deadline = &world->deadlines[place][content];

    if (*deadline == 0) {
        return;
    }
    if ((locations[content] & (here | here << STAGING_SHIFT | IN_TRASH)) != 0) {
        counters_add(COUNT_HELD, 1);
        return;
    }
    if (world->now_ms < *deadline) {
        sim_fail("invariant 2: content %d is neither in %s nor in the trash",
                 content, place_top(place));
    }
    counters_add(COUNT_EDIT_EXPIRED, world->was_edited[content]);
    *deadline = 0;
}

void archive_check(void)
{
    if (!world->keeps) {
        return;
    }
    scan();
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        for (int content = 0; content <= world->last_content; content++) {
            check_content(place, content);
        }
    }
}

/* ---- What a copy holds -------------------------------------------------- */

/* check_nothing_lost() has the user's own contents. */
static void hold_contents(unsigned place)
{
    char *top = place_top(place);
    const bool *found = places_find_contents(top);

    for (int c = CONTENT_EMPTY + 1; c <= world->last_content; c++) {
        if (found[c] && !world->is_own[c]) {
            world->deadlines[place][c] = NEVER;
        }
    }
    free(top);
}

static void allow_expiry(unsigned place, int content)
{
    int64_t *deadline = &world->deadlines[place][content];

    *deadline = MIN(*deadline, world->now_ms + TRASH_MS);
}

static void stop_keeping(unsigned place)
{
    for (int content = 0; content <= world->last_content; content++) {
        allow_expiry(place, content);
    }
}

static bool is_keeping(const uint8_t *copy, bool is_original)
{
    return !is_original &&
           kept_choice(profile_db(sim_core()->profile), copy) == KEEP_ON;
}

void archive_check_rest(void)
{
    archive_check();
    for (unsigned place = 0; world->keeps && place < SIM_PLACES; place++) {
        const struct index_row *row = apart_row(sim_core(), place);

        if (row != NULL && row->state == INDEX_COMPLETE &&
            strcmp(row->file_name, SIM_ITEM) == 0 &&
            is_keeping(row->copy, row->is_original)) {
            hold_contents(place);
        }
    }
}

static void allow_edits_to_expire(unsigned place, const struct manifest *m)
{
    char *top = place_top(place);

    for (size_t n = 0; n < m->file_count; n++) {
        const int successor = album_content_of(&m->files[n]);

        for (unsigned i = 0; i < SIM_PATHS; i++) {
            const int old = strcmp(album_paths[i], m->files[n].path) == 0
                                ? place_content(top, i)
                                : CONTENT_NONE;

            if (old != successor && album_shares_block(old, successor)) {
                world->was_edited[old] = true;
                allow_expiry(place, old);
            }
        }
    }
    free(top);
}

void archive_begin_update(unsigned place, const struct apply_task *t)
{
    archive_check();
    if (!is_keeping(t->new->copy, t->new->is_original)) {
        stop_keeping(place);
        return;
    }
    hold_contents(place);
    allow_edits_to_expire(place, t->new->manifest);
    if (t->omitted != NULL) { /* the user's `revert --local` */
        char *top = place_top(place);

        for (unsigned i = 0; i < SIM_PATHS; i++) {
            allow_expiry(place, MAX(place_content(top, i), CONTENT_NONE));
        }
        free(top);
    }
}

/* ---- What the user gives up --------------------------------------------- */

void archive_release_content(int content)
{
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        world->deadlines[place][content] = 0;
    }
}

void archive_release_place(unsigned place)
{
    memset(world->deadlines[place], 0, sizeof world->deadlines[place]);
}

void archive_move(unsigned from, unsigned to)
{
    for (int content = 0; content <= world->last_content; content++) {
        world->deadlines[to][content] =
            MAX(world->deadlines[to][content], world->deadlines[from][content]);
    }
    archive_release_place(from);
}

static void release_trash(void)
{
    archive_check();
    for (unsigned place = 0; world->keeps && place < SIM_PLACES; place++) {
        char *top = place_top(place);
        const bool *found = places_find_contents(top);

        for (int content = 0; content <= world->last_content; content++) {
            if ((locations[content] & IN_TRASH) != 0 && !found[content]) {
                world->deadlines[place][content] = 0;
            }
        }
        free(top);
    }
}

WRAP(trash_empty);
void wrap_trash_empty(struct profiledb *db, struct trash_emptying *e)
{
    release_trash();
    real_trash_empty(db, e);
}

WRAP(trash_restore);
int wrap_trash_restore(struct profiledb *db, const struct trash_return *files,
                       size_t count, struct err *e)
{
    release_trash();
    return real_trash_restore(db, files, count, e);
}

WRAP(kept_set_choice);
void wrap_kept_set_choice(struct profiledb *db, const uint8_t *copy,
                          enum keep_choice choice)
{
    for (unsigned place = 0; choice == KEEP_OFF && place < SIM_PLACES;
         place++) {
        const struct index_row *row = apart_row(sim_core(), place);

        if (row == NULL || memcmp(row->copy, copy, INDEX_HASH) == 0) {
            stop_keeping(place);
        }
    }
    real_kept_set_choice(db, copy, choice);
}

/* ---- Time --------------------------------------------------------------- */

void archive_allow_own_expiry(int content)
{
    if (content > CONTENT_EMPTY && content < SIM_CONTENTS &&
        world->own_deadlines[content] == 0) {
        world->own_deadlines[content] = world->now_ms + TRASH_MS;
    }
}

void archive_begin_repair(unsigned place, const struct manifest *m)
{
    char *top = place_top(place);

    for (size_t n = 0; n < m->file_count; n++) {
        for (unsigned i = 0; i < SIM_PATHS; i++) {
            if (strcmp(album_paths[i], m->files[n].path) == 0) {
                archive_allow_own_expiry(place_content(top, i));
            }
        }
    }
    free(top);
}

/* A file in a staging directory is copied to the trash, and overwritten later.
 */
static void release_own_contents(void)
{
    for (int c = 0; c <= world->last_content; c++) {
        if ((locations[c] & (IN_PLACES | IN_TRASH)) == IN_TRASH &&
            world->own_deadlines[c] != 0 &&
            world->own_deadlines[c] <= world->now_ms) {
            world->is_own[c] = false;
        }
    }
}

WRAP(trash_expire);
void wrap_trash_expire(struct profiledb *db)
{
    unsigned before;

    if (!world->plays_months) {
        real_trash_expire(db);
        return;
    }
    scan();
    before = trash_files;
    release_own_contents();
    real_trash_expire(db);
    scan();
    counters_add(COUNT_EXPIRED, before - trash_files);
    archive_check();
}

void archive_count_outlasted(void)
{
    scan();
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        for (int c = 0; c <= world->last_content; c++) {
            counters_add(COUNT_OUTLASTED, world->deadlines[place][c] == NEVER &&
                                              locations[c] == IN_TRASH);
        }
    }
}
