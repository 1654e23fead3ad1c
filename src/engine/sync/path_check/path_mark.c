/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_mark.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/store/place.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "util/mem.h"

bool path_mark_away(struct core *c, struct index_row *row,
                    enum place_state state, const char *why)
{
    char *text;
    bool is_done;

    if (row->transfer == NULL) {
        const bool is_unmounted = state == PLACE_UNMOUNTED;
        const bool has_new_cause =
            row->is_away && row->is_unmounted != is_unmounted;

        row->is_unmounted = is_unmounted;
        transfer_pool_set_away(c, row, true);
        if (has_new_cause) {
            index_changed(c->index, row);
        }
        return true;
    }
    text = why != NULL ? mem_strdup(why)
                       : place_missing_text(row->directory, row->file_name);
    is_done = transfer_go_away(row->transfer, state, text);
    free(text);
    return is_done;
}

void path_mark_back(struct core *c, struct index_row *row)
{
    const struct index_row *other = NULL;

    if (!row->is_away) {
        return;
    }
    while ((other = index_named_copy(c->index, row->name, other)) != NULL) {
        if (other != row && other->transfer != NULL &&
            strcmp(other->by, row->by) == 0) {
            transfer_find_sources(other->transfer);
        }
    }
    if (row->transfer != NULL) {
        transfer_come_back(row->transfer);
    } else if (row->is_directory || row->state != INDEX_COMPLETE) {
        transfer_when_open(c, row, NULL, NULL);
    } else {
        transfer_pool_set_away(c, row, false);
    }
}
