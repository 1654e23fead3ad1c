/* SPDX-License-Identifier: MIT */
/* files: where the destinations are, and what lies in them. */
#include "config.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/exclusion.h"
#include "sim/lab/lab.h"
#include "util/mem.h"

enum { WALK_FDS = 16 };

const char *files_name(unsigned destination)
{
    static const char *const names[LAB_DESTINATIONS] = {
        "other/archive", "other/job1", "other/job2", "other/job3",
        "other/job4"};

    return destination == LAB_ARCHIVE && lab->is_on_stick ? "stick/archive"
                                                          : names[destination];
}

char *files_directory(unsigned destination)
{
    return mem_join(world->root, files_name(destination));
}

unsigned files_locate(const char *path, const char **rest)
{
    for (unsigned n = 0; n < LAB_DESTINATIONS && path != NULL; n++) {
        char *directory = files_directory(n);
        const size_t length = strlen(directory);
        const bool is_there = strncmp(path, directory, length) == 0 &&
                              (path[length] == '/' || path[length] == '\0');

        free(directory);
        if (is_there) {
            *rest = path + length + (path[length] == '/');
            return n;
        }
    }
    return LAB_DESTINATIONS;
}

/* The arguments of note_file(), which nftw() cannot pass. */
static struct files *walked;
static size_t directory_length;

unsigned files_find_path(const char *relative)
{
    unsigned i = 0;

    if (!world->is_folder) {
        return strcmp(relative, SIM_ITEM) == 0 ? 0 : SIM_PATHS_MAX;
    }
    if (strncmp(relative, SIM_ITEM "/", sizeof SIM_ITEM) != 0) {
        return SIM_PATHS_MAX;
    }
    while (i < SIM_PATHS_MAX &&
           strcmp(relative + sizeof SIM_ITEM, album_paths[i]) != 0) {
        i++;
    }
    return i;
}

static int note_file(const char *path, const struct stat *status, int kind,
                     struct FTW *where)
{
    const char *relative = path + directory_length + 1;
    unsigned index;
    int content;

    (void)status, (void)where;
    if (kind != FTW_F || strstr(relative, ".part") != NULL ||
        strstr(relative, EXCLUSION_TRASH) != NULL) {
        return 0;
    }
    content = places_read_content(path);
    if (content == CONTENT_UNKNOWN) {
        sim_fail("%s is not whole", path);
    }
    index = files_find_path(relative);
    if (index < SIM_PATHS_MAX) {
        walked->at[index] = content;
    }
    walked->has[content] = true;
    walked->count++;
    return 0;
}

void files_read(unsigned destination, struct files *out)
{
    char *directory = destination == LAB_ARCHIVE && world->is_unplugged
                          ? mem_printf("%s/stick.out/archive", world->root)
                          : files_directory(destination);

    memset(out, 0, sizeof *out);
    walked = out;
    directory_length = strlen(directory);
    (void)nftw(directory, note_file, WALK_FDS, FTW_PHYS);
    walked = NULL;
    free(directory);
}

path_set files_lacked(const struct files *f, path_set wanted)
{
    path_set lacked = 0;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        lacked |= f->at[i] != study_newest()[i] ? lab_path(i) : 0;
    }
    return lacked & wanted & study_paths();
}

const char *files_first(path_set paths)
{
    return world->is_folder ? album_paths[__builtin_ctzll(paths)] : SIM_ITEM;
}
