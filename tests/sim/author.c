/* SPDX-License-Identifier: MIT */
/* author: the changes of a long-lived folder, for `sim_copy --months`. */
#include "config.h"

#include <string.h>

#include "crypto/merkle.h"
#include "sim/sim.h"

/* A path that has a file, or SIM_PATHS. */
static unsigned choose_file(const int *contents, bool needs_blocks)
{
    const unsigned first = sim_below(SIM_PATHS);

    for (unsigned n = 0; n < SIM_PATHS; n++) {
        const unsigned i = (first + n) % SIM_PATHS;

        if (contents[i] > CONTENT_EMPTY &&
            (!needs_blocks || album_size(contents[i]) > MERKLE_BLOCK)) {
            return i;
        }
    }
    return SIM_PATHS;
}

static unsigned count_files(const int *contents)
{
    unsigned count = 0;

    for (unsigned i = 0; i < SIM_PATHS; i++) {
        count += contents[i] != CONTENT_NONE;
    }
    return count;
}

/* The name is used again by the next change. */
static void delete_for_reuse(int *contents)
{
    const unsigned path = choose_file(contents, false);

    if (path < SIM_PATHS && count_files(contents) > 1) {
        world->freed_path = path;
        world->freed_content = contents[path];
        contents[path] = CONTENT_NONE;
    }
}

static void reuse_freed_name(int *contents)
{
    counters_add(COUNT_REUSED_LATER,
                 contents[world->freed_path] == CONTENT_NONE);
    album_put(contents, world->freed_path,
              album_new_unrelated(world->freed_content));
    world->freed_content = CONTENT_NONE;
}

static void reuse_name(int *contents)
{
    const unsigned path = choose_file(contents, false);

    if (path < SIM_PATHS) {
        contents[path] = album_new_unrelated(contents[path]);
        counters_add(COUNT_REUSED_AT_ONCE, 1);
    }
}

/* One file is deleted, and each of the next takes the name before its own. */
static void renumber(int *contents)
{
    unsigned to = choose_file(contents, false);

    for (unsigned from = to + 1; from < SIM_PATHS; from++) {
        if (contents[from] != CONTENT_NONE) {
            contents[to] = contents[from];
            contents[from] = CONTENT_NONE;
            to = from;
            counters_add(COUNT_RENUMBERED, 1);
        }
    }
}

static void edit(int *contents)
{
    const unsigned path = choose_file(contents, true);

    if (path < SIM_PATHS) {
        contents[path] = album_new_revision(contents[path]);
        counters_add(COUNT_EDITED, 1);
    }
}

static void delete_most(int *contents)
{
    const unsigned last = choose_file(contents, false);

    if (last < SIM_PATHS && count_files(contents) > 2) {
        const int content = contents[last];

        memset(contents, 0, SIM_PATHS * sizeof *contents);
        contents[last] = content;
        counters_add(COUNT_CLEARED, 1);
    }
}

static void add_hidden_name(int *contents)
{
    if (contents[SIM_HIDDEN_PATH] == CONTENT_NONE) {
        world->has_hidden = true;
        world->has_left_rule = true; /* the rule may lack consent */
        contents[SIM_HIDDEN_PATH] = album_new_content();
        counters_add(COUNT_HIDDEN, 1);
    }
}

static void add_files(int *contents)
{
    for (unsigned n = SIM_PATHS; n > 0; n--) {
        const unsigned path = sim_below(SIM_PATHS);

        if (contents[path] == CONTENT_NONE) {
            album_put(contents, path, album_new_unrelated(CONTENT_NONE));
        }
    }
}

void author_change(int *contents)
{
    static void (*const changes[])(int *contents) = {
        reuse_name, reuse_name,  delete_for_reuse, renumber,  edit,
        edit,       delete_most, add_hidden_name,  add_files, add_files};
    int before[SIM_PATHS];

    memcpy(before, contents, sizeof before);
    if (world->freed_content != CONTENT_NONE) {
        reuse_freed_name(contents);
    } else {
        changes[sim_below(sizeof changes / sizeof *changes)](contents);
    }
    if (memcmp(before, contents, sizeof before) == 0) {
        album_put(contents, 1, album_new_content());
    }
}
