/* SPDX-License-Identifier: MIT */
/* apart: no command that names one place changes another. A place that is held
 * keeps its files until it is released, also across kills. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/sync/transfer/transfer_view.h"
#include "sim/sim.h"
#include "util/mem.h"

static void read_place(unsigned place, int contents[SIM_PATHS])
{
    char *directory = place_directory(place);
    char *top = mem_printf("%s%s/" SIM_ITEM, directory,
                           stick_is_absent(place) ? ".out" : "");

    for (unsigned i = 0; i < SIM_PATHS; i++) {
        contents[i] =
            i < album_path_count() ? place_content(top, i) : CONTENT_NONE;
    }
    free(top);
    free(directory);
}

void apart_check(void)
{
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        int contents[SIM_PATHS];

        if (world->is_held[place]) {
            read_place(place, contents);
            if (memcmp(contents, world->held[place], sizeof contents) != 0) {
                sim_fail("place %u has changed, and no command named it",
                         place);
            }
        }
    }
}

void apart_hold(unsigned place)
{
    if (!world->is_held[place]) {
        read_place(place, world->held[place]);
        world->is_held[place] = true;
        world->holds++;
    }
}

void apart_release(unsigned place)
{
    apart_check();
    world->is_held[place] = false;
}

void apart_release_all(void)
{
    apart_check();
    memset(world->is_held, 0, sizeof world->is_held);
}

const struct index_row *apart_row(const struct core *c, unsigned place)
{
    char *directory = place_directory(place);
    const struct index_row *row, *found = NULL;
    size_t cursor = 0;

    while ((row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        if (strcmp(row->directory, directory) == 0 &&
            (found == NULL || row->state == INDEX_INCOMPLETE ||
             (row->role == INDEX_MAIN && strcmp(row->by, found->by) != 0))) {
            found = row;
        }
    }
    free(directory);
    return found;
}

/* The end of an opening settles the role, and no swarm runs before that.
 * A copy that is being removed has ended its swarm and its offer. */
static bool has_role(const struct index_row *row)
{
    return row->order == NULL && !transfer_is_going(row->transfer) &&
           (row->transfer == NULL || !transfer_is_opening(row->transfer));
}

static bool is_main(const struct index_row *row)
{
    return row->role == INDEX_MAIN;
}

static void check_pair(const struct index_row *a, const struct index_row *b)
{
    const bool is_one_version = memcmp(a->hash, b->hash, INDEX_HASH) == 0;
    struct listing item;

    indexrow_listing(a, &item);
    if (is_one_version && is_main(a) && is_main(b)) {
        sim_fail("invariant 1: a version has main copies in %s and %s",
                 a->directory, b->directory);
    }
    if (is_main(a) && is_main(b) && index_is_of(b, &item) &&
        a->is_original == b->is_original &&
        !index_is_at(a, b->directory, b->file_name)) {
        sim_fail("invariant 1: an item has %s in %s and %s",
                 a->is_original ? "originals" : "main downloads", a->directory,
                 b->directory);
    }
    if (is_one_version && !a->is_standby && !b->is_standby) {
        sim_fail("%s and %s are both active", a->directory, b->directory);
    }
}

void apart_check_roles(const struct core *c)
{
    const struct index_row *a, *b;
    size_t cursor = 0;

    while ((a = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        size_t rest = cursor;

        while ((b = index_next_copy(c->index, NULL, &rest)) != NULL) {
            if (has_role(a) && has_role(b)) {
                check_pair(a, b);
            }
        }
    }
}
