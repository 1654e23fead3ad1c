/* SPDX-License-Identifier: MIT */
/* study: the author's folder. Its directories have the same names in them, so
 * that any file can move. A day's losses stay below the alarm for ransomware.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "sim/lab/lab.h"
#include "util/mem.h"

static const char *const directories[] = {
    "raw/", "results/", "inbox/", "trip/", "raw/old/", "filed/", ""};
static const char *const names[] = {"1.csv", "2.csv", "3.CSV",
                                    "a.jpg", "B.JPG", "notes.txt"};

enum {
    DIRECTORIES = sizeof directories / sizeof *directories,
    NAMES = sizeof names / sizeof *names,
    INBOX = 2,
    TOP = DIRECTORIES - 1,
    GRID = DIRECTORIES * NAMES,
    DUMP = GRID,
    FIRST_PHOTO,
    PHOTOS = SIM_PATHS_MAX - FIRST_PHOTO,
    LOSSES_MAX = 2, /* in a day */
};

/* The next version. */
static int draft[SIM_PATHS_MAX];

const int *study_newest(void)
{
    return world->versions[world->version_count - 1].contents;
}

path_set study_paths(void)
{
    path_set paths = 0;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        paths |= study_newest()[i] != CONTENT_NONE ? lab_path(i) : 0;
    }
    return paths;
}

/* The draft's files in one directory. */
static int *files_in(unsigned directory)
{
    return &draft[(size_t)directory * NAMES];
}

static bool is_empty(unsigned directory)
{
    static const int none[NAMES];

    return memcmp(files_in(directory), none, sizeof none) == 0;
}

static void take_draft(int *contents)
{
    memcpy(contents, draft, sizeof draft);
}

static void begin_draft(void)
{
    memcpy(draft, study_newest(), sizeof draft);
}

static void publish(void)
{
    if (world->version_count > 0 &&
        memcmp(draft, study_newest(), sizeof draft) == 0) {
        return;
    }
    world->empty_directory =
        lab->keeps_inbox && is_empty(INBOX) ? "inbox" : NULL;
    album_publish_change(take_draft);
    if (world->version_count > 1) {
        played_group_tell_version();
    }
}

static void name_paths(void)
{
    for (unsigned i = 0; i < GRID; i++) {
        album_paths[i] =
            mem_printf("%s%s", directories[i / NAMES], names[i % NAMES]);
    }
    album_paths[DUMP] = "dump.gz";
    for (unsigned i = 0; i < PHOTOS; i++) {
        album_paths[FIRST_PHOTO + i] = mem_printf("photos/%02u.jpg", i);
    }
}

/* The dump and the first photo are never deleted, so no version is empty. */
void study_begin(bool is_large)
{
    name_paths();
    if (!world->is_folder) {
        draft[0] = album_new_sized(true);
        publish();
        return;
    }
    lab->keeps_inbox = sim_chance(50);
    for (unsigned i = 0; i < 4 * NAMES; i++) {
        if (sim_chance(is_large ? 75 : 45)) {
            draft[i] = album_new_sized(is_large || sim_chance(10));
        }
    }
    draft[DUMP] = album_new_sized(true);
    draft[FIRST_PHOTO + lab->photos++] = album_new_sized(false);
    publish();
}

/* ---- Changes ------------------------------------------------------------ */

static bool may_lose_file(void)
{
    if (world->now_ms - lab->losses_since_ms > SIM_DAY_MS) {
        lab->losses = 0;
    }
    if (lab->losses == LOSSES_MAX) {
        return false;
    }
    lab->losses++;
    lab->losses_since_ms = world->now_ms;
    return true;
}

/* A directory below the top that is empty or not, if there is one. */
static unsigned choose_directory(bool empty)
{
    const unsigned first = sim_below(TOP);

    for (unsigned n = 0; n < TOP; n++) {
        if (is_empty((first + n) % TOP) == empty) {
            return (first + n) % TOP;
        }
    }
    return first;
}

static int *choose_file(void)
{
    return &files_in(choose_directory(false))[sim_below(NAMES)];
}

static void move_files(unsigned from, unsigned to, unsigned percent)
{
    for (unsigned i = 0; i < NAMES; i++) {
        if (files_in(to)[i] == CONTENT_NONE && sim_chance(percent)) {
            files_in(to)[i] = files_in(from)[i];
            files_in(from)[i] = CONTENT_NONE;
        }
    }
}

static void rename_directory(void)
{
    const unsigned from = choose_directory(false);

    move_files(from, choose_directory(true), 100);
}

/* The follower sees the first batch before the second. */
static void move_in_batches(void)
{
    const unsigned from = choose_directory(false), to = choose_directory(true);

    move_files(from, to, 50);
    publish();
    lab_check();
    move_files(from, to, 100);
}

/* Into a directory that may have other files. */
static void file_inbox(void)
{
    move_files(INBOX, sim_below(DIRECTORIES), 100);
}

static void rename_file(void)
{
    int *from = choose_file(), *to = &draft[sim_below(GRID)];

    if (*to == CONTENT_NONE) {
        *to = *from;
        *from = CONTENT_NONE;
    }
}

/* As with a licence, two directories then have a file in common. */
static void copy_file(void)
{
    const int *from = choose_file();
    int *to = &draft[sim_below(GRID)];

    if (*to == CONTENT_NONE) {
        *to = *from;
    }
}

static void add_files(void)
{
    const unsigned directory =
        sim_chance(70) ? choose_directory(false) : sim_below(DIRECTORIES);

    for (unsigned n = 0; n < 2; n++) {
        int *file = &files_in(directory)[sim_below(NAMES)];

        if (*file == CONTENT_NONE) {
            *file = album_new_sized(sim_chance(10));
        }
    }
}

static void edit_file(void)
{
    int *file = choose_file();

    if (*file != CONTENT_NONE && may_lose_file()) {
        *file = album_new_revision(*file);
    }
}

static void delete_file(void)
{
    int *file = choose_file();

    if (*file != CONTENT_NONE && may_lose_file()) {
        *file = CONTENT_NONE;
    }
}

void study_change(void)
{
    static void (*const changes[])(void) = {
        rename_directory, rename_directory, move_in_batches, file_inbox,
        rename_file,      copy_file,        add_files,       add_files,
        edit_file,        edit_file,        delete_file};

    if (!world->is_folder) {
        study_replace_dump();
        return;
    }
    begin_draft();
    changes[sim_below(sizeof changes / sizeof *changes)]();
    if (sim_chance(50)) {
        add_files();
    }
    publish();
}

/* Once all names are taken, no more photos come. */
int study_add_photo(void)
{
    const int photo = album_new_sized(!world->is_folder);

    begin_draft();
    if (!world->is_folder) {
        draft[0] = photo;
    } else if (lab->photos < PHOTOS) {
        draft[FIRST_PHOTO + lab->photos++] = photo;
    }
    publish();
    return photo;
}

void study_add_backlog(void)
{
    begin_draft();
    for (unsigned i = 0; i < GRID && world->is_folder; i++) {
        if (draft[i] == CONTENT_NONE && sim_chance(25)) {
            draft[i] = album_new_sized(true);
        }
    }
    publish();
}

void study_replace_dump(void)
{
    begin_draft();
    draft[world->is_folder ? DUMP : 0] = album_new_sized(true);
    publish();
}
