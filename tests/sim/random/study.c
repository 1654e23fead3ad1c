/* SPDX-License-Identifier: MIT */
/* study: the changes of the lab's author. A day's losses stay below the alarm
 * for ransomware. */
#include "config.h"

#include "sim/lab/lab.h"
#include "sim/random/random.h"

enum {
    TOP = STUDY_DIRECTORIES - 1,
    PHOTOS = SIM_PATHS_MAX - STUDY_FIRST_PHOTO,
    LOSSES_MAX = 2, /* in a day */
};

static void add_file(unsigned path, bool is_large)
{
    draft_add(path, is_large ? "large" : "small");
}

/* The dump and the first photo are never deleted, so no version is empty. */
void study_begin(bool is_large)
{
    if (!world->is_folder) {
        study_replace_dump();
        return;
    }
    draft_begin();
    for (unsigned i = 0; i < 4 * STUDY_NAMES; i++) {
        if (sim_chance(is_large ? 75 : 45)) {
            add_file(i, is_large || sim_chance(10));
        }
    }
    add_file(STUDY_DUMP, true);
    add_file(STUDY_FIRST_PHOTO + lab->photos++, false);
    draft_publish();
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
        if (study_is_empty(draft, (first + n) % TOP) == empty) {
            return (first + n) % TOP;
        }
    }
    return first;
}

static unsigned choose_path(unsigned directory)
{
    return directory * STUDY_NAMES + sim_below(STUDY_NAMES);
}

static bool can_move(unsigned from, unsigned to)
{
    return draft[from] != CONTENT_NONE && draft[to] == CONTENT_NONE;
}

static void move_files(unsigned from, unsigned to, unsigned percent)
{
    for (unsigned i = 0; i < STUDY_NAMES; i++) {
        const unsigned old = from * STUDY_NAMES + i, new = to *STUDY_NAMES + i;

        if (can_move(old, new) && sim_chance(percent)) {
            draft_move(old, new);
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
    draft_publish();
    story_do("check");
    draft_begin();
    move_files(from, to, 100);
}

/* Into a directory that may have other files. */
static void file_inbox(void)
{
    move_files(STUDY_INBOX, sim_below(STUDY_DIRECTORIES), 100);
}

static void rename_file(void)
{
    const unsigned from = choose_path(choose_directory(false));
    const unsigned to = sim_below(STUDY_GRID);

    if (can_move(from, to)) {
        draft_move(from, to);
    }
}

/* As with a licence, two directories then have a file in common. */
static void copy_file(void)
{
    const unsigned from = choose_path(choose_directory(false));
    const unsigned to = sim_below(STUDY_GRID);

    if (can_move(from, to)) {
        draft_copy(from, to);
    }
}

static void add_files(void)
{
    const unsigned directory =
        sim_chance(70) ? choose_directory(false) : sim_below(STUDY_DIRECTORIES);

    for (unsigned n = 0; n < 2; n++) {
        const unsigned path = choose_path(directory);

        if (draft[path] == CONTENT_NONE) {
            add_file(path, sim_chance(10));
        }
    }
}

static void edit_file(void)
{
    const unsigned path = choose_path(choose_directory(false));

    if (draft[path] != CONTENT_NONE && may_lose_file()) {
        draft_edit(path);
    }
}

static void delete_file(void)
{
    const unsigned path = choose_path(choose_directory(false));

    if (draft[path] != CONTENT_NONE && may_lose_file()) {
        draft_delete(path);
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
    draft_begin();
    changes[sim_below(sizeof changes / sizeof *changes)]();
    if (sim_chance(50)) {
        add_files();
    }
    draft_publish();
}

/* Once all names are taken, no more photos come. */
unsigned study_add_photo(void)
{
    if (!world->is_folder) {
        study_replace_dump();
        return 0;
    }
    if (lab->photos < PHOTOS) {
        draft_begin();
        add_file(STUDY_FIRST_PHOTO + lab->photos++, false);
        draft_publish();
    }
    return STUDY_FIRST_PHOTO + lab->photos - 1;
}

void study_add_backlog(void)
{
    draft_begin();
    for (unsigned i = 0; i < STUDY_GRID && world->is_folder; i++) {
        if (draft[i] == CONTENT_NONE && sim_chance(25)) {
            add_file(i, true);
        }
    }
    draft_publish();
}

void study_replace_dump(void)
{
    draft_begin();
    add_file(world->is_folder ? STUDY_DUMP : 0, true);
    draft_publish();
}
