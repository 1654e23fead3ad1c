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

/* A place with a complete further copy waits for a command that names it. But
 * the usual place is also named by default. */
void apart_hold_secondary_copies(void)
{
    if (sim_unanswered() != 0) {
        return;
    }
    world->open_shares = 0;
    for (unsigned place = 1; place < SIM_PLACES; place++) {
        const struct index_row *row = apart_row(sim_core(), place);

        if (row != NULL && row->role == INDEX_FURTHER &&
            (world->killed_shares & 1U << place) == 0 &&
            strcmp(row->file_name, SIM_ITEM) == 0 &&
            row->state == INDEX_COMPLETE && row->transfer == NULL) {
            apart_hold(place);
        }
    }
}

bool apart_is_at_rest(void)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(sim_core()->index, NULL, &cursor)) != NULL) {
        if (row->state == INDEX_INCOMPLETE ||
            (row->role == INDEX_MAIN && world->is_following &&
             row->serial != album_newest_serial())) {
            return false;
        }
    }
    return sim_unanswered() == 0 && !world->is_holder_off &&
           (!world->is_following || !world->has_left_rule);
}

void apart_begin_alone(unsigned place, struct apart_snapshot *out)
{
    const struct index_row *home = apart_row(sim_core(), 0);
    const struct index_row *named = apart_row(sim_core(), place);

    out->was_partial = home != NULL && home->is_partial;
    /* Of two main copies that get one version, one must yield. */
    out->stays_main = place == SIM_STICK &&
                      (named == NULL || named->role != INDEX_MAIN) &&
                      home != NULL && home->role == INDEX_MAIN &&
                      place_is_taken(0) && !world->has_moved;
    memcpy(out->was_held, world->is_held, sizeof out->was_held);
    for (unsigned other = 0; other < SIM_PLACES; other++) {
        apart_hold(other);
    }
}

void apart_end_alone(const struct apart_snapshot *before)
{
    const struct index_row *home = apart_row(sim_core(), 0);

    if (before->stays_main && (home == NULL || home->role != INDEX_MAIN ||
                               home->is_partial != before->was_partial)) {
        sim_fail("a command about the stick has changed the row at home");
    }
    for (unsigned other = 0; other < SIM_PLACES; other++) {
        if (!before->was_held[other]) {
            apart_release(other);
        }
    }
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
    return row->pending == NULL && !transfer_is_going(row->transfer) &&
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
