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

/* The end of an opening settles the role, and no swarm runs before that. */
static bool has_role(const struct index_row *row)
{
    return row->order == NULL &&
           (row->transfer == NULL || !transfer_is_opening(row->transfer));
}

void apart_check_roles(const struct core *c)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        const struct index_row *twin = NULL;

        while (has_role(row) &&
               (twin = index_with_hash(c->index, row->hash, twin)) != NULL) {
            if (twin != row && has_role(twin) &&
                ((row->role == INDEX_MAIN && twin->role == INDEX_MAIN) ||
                 (!row->is_standby && !twin->is_standby))) {
                sim_fail("%s and %s are both main, or both active",
                         row->directory, twin->directory);
            }
        }
    }
}
