/* SPDX-License-Identifier: MIT */
/* changes: the act "publish", and what its changes do to a version. */
#include "config.h"

#include <string.h>

#include "sim/lab/lab.h"
#include "sim/story/play.h"
#include "util/text.h"

unsigned changes_find_path(const char *path)
{
    if (!world->is_folder && strcmp(path, SIM_ITEM) == 0) {
        return 0;
    }
    for (unsigned i = 0; world->is_folder && i < SIM_PATHS_MAX; i++) {
        if (text_equal(album_paths[i], path)) {
            return i;
        }
    }
    sim_fail("%s is none of the album's paths", path);
}

int changes_new_content(const struct phrase *p)
{
    if (text_equal(p->words[2], "empty")) {
        return CONTENT_EMPTY;
    }
    return album_new_shaped((enum album_size)p->values[2], p->words[1] != NULL,
                            p->words[0] != NULL);
}

/* Returns the content that the file had. */
static int take_file(int *contents, const char *path, bool removes)
{
    const unsigned i = changes_find_path(path);
    const int content = contents[i];

    if (content == CONTENT_NONE) {
        sim_fail("the album has no file %s", path);
    }
    contents[i] = removes ? CONTENT_NONE : content;
    return content;
}

static void put_file(int *contents, const char *path, int content)
{
    album_put(contents, changes_find_path(path), content);
}

void changes_apply(const struct phrase *change, int *contents)
{
    const enum album_change kind = change->kind;

    if (kind == ALBUM_MOVE || kind == ALBUM_COPY) {
        put_file(contents, change->words[1],
                 take_file(contents, change->words[0], kind == ALBUM_MOVE));
        return;
    }
    for (size_t i = kind == ALBUM_ADD ? CONTENT_WORDS : 0; i < change->count;
         i++) {
        const char *path = change->words[i];

        if (kind == ALBUM_ADD) {
            put_file(contents, path, changes_new_content(change));
        } else if (kind == ALBUM_EDIT) {
            put_file(contents, path,
                     album_new_revision(take_file(contents, path, false)));
        } else {
            (void)take_file(contents, path, true);
        }
    }
}

void act_publish(const struct story_act *a)
{
    int contents[SIM_PATHS_MAX];

    album_copy_newest(contents);
    for (size_t i = 0; i < a->part_count; i++) {
        changes_apply(&a->parts[i], contents);
    }
    if (world->plays_lab) {
        study_note_version(contents);
    }
    if (world->plays_months && contents[SIM_HIDDEN_PATH] != CONTENT_NONE) {
        world->has_hidden = true;
    }
    if (sim_is_running()) {
        following_begin_event();
        world->disturbances += world->is_following || world->plays_months;
    }
    album_publish(contents);
    if (sim_is_running()) {
        played_group_tell_version();
    }
}
