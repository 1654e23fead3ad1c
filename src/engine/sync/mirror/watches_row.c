/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/watches_row.h"

#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/sync/mirror/watches_parts.h"
#include "engine/sync/share/sharing_version.h"
#include "util/hex.h"

bool watches_row_is_outside(const struct item_watch *w)
{
    return group_find(w->core, w->group) == NULL;
}

static void mark(const struct item_watch *w, struct index_row *row,
                 bool is_watched)
{
    char hex[2 * INDEX_HASH + 1];

    row->is_watched = is_watched;
    row->is_up_to_date = is_watched && w->problem == NULL;
    index_changed(w->core->index, row);
    hex_encode(row->hash, INDEX_HASH, hex);
    core_touch_file(w->core, w->group, hex);
}

struct index_row *watches_row_mark(const struct item_watch *w)
{
    struct index_row *row =
        sharing_find_own(w->core, w->group, name_of(w), w->path);

    if (row != NULL) {
        mark(w, row, !w->is_ended);
        return row;
    }
    row = watches_row_is_outside(w)
              ? sharing_find_copy_at(w->core, w->group, name_of(w), w->path)
              : NULL;
    if (row != NULL && row->is_watched) {
        mark(w, row, false);
    }
    return NULL;
}
