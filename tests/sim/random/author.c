/* SPDX-License-Identifier: MIT */
/* author: the changes of a long-lived folder, for `sim_copy --months`. */
#include "config.h"

#include "crypto/merkle.h"
#include "sim/random/random.h"

/* A path that has a file, or SIM_PATHS. */
static unsigned choose_file(bool needs_blocks)
{
    const unsigned first = sim_below(SIM_PATHS);

    for (unsigned n = 0; n < SIM_PATHS; n++) {
        const unsigned i = (first + n) % SIM_PATHS;

        if (draft[i] > CONTENT_EMPTY &&
            (!needs_blocks || album_size(draft[i]) > MERKLE_BLOCK)) {
            return i;
        }
    }
    return SIM_PATHS;
}

static unsigned count_files(void)
{
    unsigned count = 0;

    for (unsigned i = 0; i < SIM_PATHS; i++) {
        count += draft[i] != CONTENT_NONE;
    }
    return count;
}

/* The name is used again by the next change. */
static void delete_for_reuse(void)
{
    const unsigned path = choose_file(false);

    if (path < SIM_PATHS && count_files() > 1) {
        world->freed_path = path;
        world->has_freed_path = true;
        draft_delete(path);
    }
}

static void reuse_freed_name(void)
{
    counters_add(COUNT_REUSED_LATER, draft[world->freed_path] == CONTENT_NONE);
    draft_add_any(world->freed_path, false);
    world->has_freed_path = false;
}

static void reuse_name(void)
{
    const unsigned path = choose_file(false);

    if (path < SIM_PATHS) {
        draft_add_any(path, false);
        counters_add(COUNT_REUSED_AT_ONCE, 1);
    }
}

/* One file is deleted, and each of the next takes the name before its own. */
static void renumber(void)
{
    unsigned to = choose_file(false);

    for (unsigned from = to + 1; from < SIM_PATHS; from++) {
        if (draft[from] != CONTENT_NONE) {
            draft_move(from, to);
            to = from;
            counters_add(COUNT_RENUMBERED, 1);
        }
    }
}

static void edit(void)
{
    const unsigned path = choose_file(true);

    if (path < SIM_PATHS) {
        draft_edit(path);
        counters_add(COUNT_EDITED, 1);
    }
}

static void delete_most(void)
{
    const unsigned last = choose_file(false);

    if (last < SIM_PATHS && count_files() > 2) {
        for (unsigned i = 0; i < SIM_PATHS; i++) {
            if (i != last && draft[i] != CONTENT_NONE) {
                draft_delete(i);
            }
        }
        counters_add(COUNT_CLEARED, 1);
    }
}

static void add_hidden_name(void)
{
    if (draft[SIM_HIDDEN_PATH] == CONTENT_NONE) {
        draft_add_any(SIM_HIDDEN_PATH, true);
        counters_add(COUNT_HIDDEN, 1);
    }
}

static void add_files(void)
{
    for (unsigned n = SIM_PATHS; n > 0; n--) {
        const unsigned path = draft_choose_path();

        if (draft[path] == CONTENT_NONE) {
            draft_add_any(path, false);
        }
    }
}

void author_publish_hidden(void)
{
    draft_begin();
    add_hidden_name();
    if (!draft_has_changes()) {
        draft_add_any(1, true);
    }
    draft_publish();
}

void author_publish(void)
{
    static void (*const changes[])(void) = {
        reuse_name, reuse_name,  delete_for_reuse, renumber,  edit,
        edit,       delete_most, add_hidden_name,  add_files, add_files};

    draft_begin();
    if (world->has_freed_path) {
        reuse_freed_name();
    } else {
        changes[sim_below(sizeof changes / sizeof *changes)]();
    }
    if (!draft_has_changes()) {
        draft_add_any(1, true);
    }
    draft_publish();
}
