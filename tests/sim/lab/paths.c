/* SPDX-License-Identifier: MIT */
/* paths: the files that the lab's folder may have. Its directories have the
 * same names in them, so that any file can move. */
#include "config.h"

#include "sim/lab/lab.h"
#include "util/mem.h"

static const char *const directories[STUDY_DIRECTORIES] = {
    "raw/", "results/", "inbox/", "trip/", "raw/old/", "filed/", ""};
static const char *const names[STUDY_NAMES] = {"1.csv", "2.csv", "3.CSV",
                                               "a.jpg", "B.JPG", "notes.txt"};

void study_name_paths(void)
{
    for (unsigned i = 0; i < STUDY_GRID; i++) {
        album_paths[i] = mem_printf("%s%s", directories[i / STUDY_NAMES],
                                    names[i % STUDY_NAMES]);
    }
    album_paths[STUDY_DUMP] = "dump.gz";
    for (unsigned i = STUDY_FIRST_PHOTO; i < SIM_PATHS_MAX; i++) {
        album_paths[i] = mem_printf("photos/%02u.jpg", i - STUDY_FIRST_PHOTO);
    }
}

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

bool study_is_empty(const int *contents, unsigned directory)
{
    bool is_empty = true;

    for (unsigned i = 0; i < STUDY_NAMES; i++) {
        is_empty &= contents[directory * STUDY_NAMES + i] == CONTENT_NONE;
    }
    return is_empty;
}

void study_note_version(const int *contents)
{
    world->empty_directory =
        world->setup.keeps_inbox && study_is_empty(contents, STUDY_INBOX)
            ? "inbox"
            : NULL;
}
