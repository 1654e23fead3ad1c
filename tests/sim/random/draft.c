/* SPDX-License-Identifier: MIT */
/* draft: collects the changes of one "publish". Each is tried on a copy of the
 * newest version, so that the next can be chosen by its result. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/random/random.h"
#include "util/err.h"
#include "util/mem.h"

int draft[SIM_PATHS_MAX];
static char *changes;
static int last_real_content;

static const char *name_of(unsigned path)
{
    return world->is_folder ? album_paths[path] : SIM_ITEM;
}

void draft_begin(void)
{
    album_copy_newest(draft);
    last_real_content = world->last_content;
}

/* Takes `text`. */
static void add_change(char *text)
{
    char *before = changes;
    struct phrase change;
    struct err e = {0};

    if (phrase_parse(change_forms, text, &change, &e) < 0) {
        sim_fail("%s", e.text);
    }
    changes_apply(&change, draft);
    phrase_close(&change);
    changes =
        before != NULL ? mem_printf("%s, %s", before, text) : mem_strdup(text);
    free(before);
    free(text);
}

const char *draft_choose_content(bool is_similar)
{
    static char words[sizeof "padded similar medium"];
    const unsigned size = sim_below(5);
    const bool is_padded = sim_chance(15) && world->plays_months;

    if (size > 1) {
        return "small";
    }
    (void)snprintf(words, sizeof words, "%s%s%s", is_padded ? "padded " : "",
                   is_similar ? "similar " : "",
                   size == 0 ? "medium" : "large");
    return words;
}

unsigned draft_choose_path(void)
{
    const unsigned path = sim_below(album_path_count());

    return path - (world->plays_months && path == SIM_HIDDEN_PATH &&
                   !world->has_hidden);
}

void draft_add(unsigned path, const char *content)
{
    add_change(mem_printf("add %s %s", content, name_of(path)));
}

void draft_add_any(unsigned path, bool is_similar)
{
    draft_add(path, draft_choose_content(is_similar));
}

void draft_edit(unsigned path)
{
    add_change(mem_printf("edit %s", name_of(path)));
}

void draft_delete(unsigned path)
{
    add_change(mem_printf("delete %s", name_of(path)));
}

void draft_move(unsigned from, unsigned to)
{
    add_change(mem_printf("move %s %s", name_of(from), name_of(to)));
}

void draft_copy(unsigned from, unsigned to)
{
    add_change(mem_printf("copy %s %s", name_of(from), name_of(to)));
}

bool draft_has_changes(void)
{
    int newest[SIM_PATHS_MAX];

    album_copy_newest(newest);
    return memcmp(draft, newest, sizeof draft) != 0;
}

void draft_publish(void)
{
    world->last_content = last_real_content;
    if (draft_has_changes()) {
        story_do("publish %s", changes);
    }
    mem_set_string(&changes, NULL);
}
