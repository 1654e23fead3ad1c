/* SPDX-License-Identifier: MIT */
/* file_acts: the acts in which the user changes files. */
#include "config.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/lab/lab.h"
#include "sim/story/play.h"
#include "util/mem.h"

#define PARTIAL SIM_ITEM ".part"

char *story_path(const char *path)
{
    const char *partial = strstr(path, PARTIAL);
    char *pattern, *result;
    glob_t found;

    if (partial == NULL) {
        return mem_join(world->root, path);
    }
    pattern = mem_printf("%s/%.*s" SIM_ITEM ".*.part", world->root,
                         (int)(partial - path), path);
    if (glob(pattern, 0, NULL, &found) == 0) {
        result =
            mem_printf("%s%s", found.gl_pathv[0], partial + strlen(PARTIAL));
        globfree(&found);
    } else {
        result = mem_join(world->root, path);
    }
    free(pattern);
    return result;
}

static void begin_edit(void)
{
    keeping_check();
    apart_release_all();
    world->disturbances++;
}

static void end_edit(bool is_done)
{
    if (!is_done) {
        sim_fail("the user cannot do that to her files");
    }
    keeping_accept_changes();
}

void act_write(const struct story_act *a)
{
    const char *typed = a->phrase.words[CONTENT_WORDS];
    const int content = changes_new_content(&a->phrase);
    char *path = story_path(typed);

    if (strstr(path, PARTIAL) != NULL || stick_is_absent(place_of(path))) {
        sim_fail("%s has no directory", typed);
    }
    begin_edit();
    end_edit(user_write_file(path, content));
    if (strstr(typed, PARTIAL) != NULL) {
        archive_allow_own_expiry(content);
    }
    free(path);
}

void act_delete(const struct story_act *a)
{
    char *path = story_path(a->phrase.words[0]);

    if (world->plays_lab) {
        end_edit(destinations_delete(path));
    } else {
        begin_edit();
        end_edit(user_delete_path(path));
    }
    free(path);
}

static unsigned find_copy(const char *typed)
{
    char *path = story_path(typed);
    const unsigned place = place_of(path);

    free(path);
    if (place == SIM_PLACES || stick_is_absent(place) ||
        strcmp(typed + strlen(place_name(place)), "/" SIM_ITEM) != 0) {
        sim_fail("%s is no place for a copy", typed);
    }
    return place;
}

void act_move_or_copy(const struct story_act *a)
{
    const unsigned from = find_copy(a->phrase.words[0]);
    const unsigned to = find_copy(a->phrase.words[1]);

    begin_edit();
    end_edit(a->phrase.kind == ACT_MOVE ? user_move(from, to)
                                        : user_copy(from, to));
}

void act_chmod(const struct story_act *a)
{
    char *path = story_path(a->phrase.words[1]);

    end_edit(chmod(path, (mode_t)strtol(a->phrase.words[0], NULL, 8)) == 0);
    free(path);
}
