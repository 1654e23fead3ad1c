/* SPDX-License-Identifier: MIT */
/* delivery: two invariants about what the files on disk imply.
 *
 *   consent   No hidden file arrives without consent, and none keeps another
 *             file from arriving (following.c, final_checks.c).
 *   offered   A complete copy of the newest version is announced, unless the
 *             user has stopped it. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/front/copies/copylist.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/transfer/announce.h"
#include "sim/sim.h"
#include "util/hex.h"

/* ---- Consent ------------------------------------------------------------ */

/* `revert` puts back the files of the version that the user names, hidden ones
 * included, and takes them only from her own disk. */
void delivery_note_command(const struct command *c)
{
    const unsigned place = place_of(c->path);

    if (command_has(c, COMMAND_OPTION_HIDDEN) || c->kind == COMMAND_REVERT) {
        world->consenting_places = ~0U;
    } else if (c->kind == COMMAND_DOWNLOAD_FILE && place < SIM_PLACES) {
        world->consenting_places |= 1U << place;
    }
}

unsigned delivery_hidden_paths(void)
{
    return world->has_hidden ? 1U << SIM_HIDDEN_PATH : 0;
}

/* The user's own writes, moves and copies may put a file anywhere. */
void delivery_check_consent(void)
{
    if (!world->has_hidden || world->has_original || !places_know_past()) {
        return;
    }
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *top = place_top(place);
        const int content = place_content(top, SIM_HIDDEN_PATH);
        const bool has_consent = (world->consenting_places >> place & 1) != 0;

        if (!has_consent && content != CONTENT_NONE &&
            !world->is_own[content]) {
            sim_fail("consent: %s has a hidden file that nobody allowed", top);
        }
        counters_add(COUNT_WITHHELD,
                     !has_consent && places_count_files(top) > 0);
        free(top);
    }
}

/* ---- Announcements ------------------------------------------------------ */

static bool is_announced[SIM_VERSIONS];

static void set_announced(const uint8_t hash[INDEX_HASH], bool is)
{
    char hex[2 * INDEX_HASH + 1];

    hex_encode(hash, INDEX_HASH, hex);
    for (unsigned v = 0; v < world->version_count; v++) {
        if (strcmp(world->versions[v].listing.hash, hex) == 0) {
            is_announced[v] = is;
        }
    }
}

void announce_row(struct announce *a, struct index_row *row)
{
    (void)a;
    set_announced(row->hash, true);
}

void announce_item(struct announce *a, const uint8_t hash[32],
                   const char *event)
{
    (void)a;
    (void)event;
    set_announced(hash, true);
}

void announce_leave(struct announce *a, const uint8_t hash[32])
{
    (void)a;
    set_announced(hash, false);
}

/* copylist_own() is what answers another member's `wait`. */
void delivery_check_offered(const char *place)
{
    const unsigned newest = world->version_count - 1;

    if (!is_announced[newest] ||
        copylist_own(sim_core(), world->versions[newest].listing.hash) ==
            NULL) {
        sim_trace_rows();
        sim_fail("offered: %s has the newest version, and no copy is offered",
                 place);
    }
    counters_add(COUNT_OFFERED, 1);
}
