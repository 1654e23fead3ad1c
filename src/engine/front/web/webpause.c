/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webpause.h"

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/peers/policy/budget.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/rows.h"
#include "util/text.h"

bool webpause_stops_download(const struct row_transfer *row)
{
    return row->state != TRANSFER_SHARING &&
           (text_equal(row->cause, "own_pause") ||
            text_equal(row->cause, "their_pause"));
}

static bool is_download_paused(struct core *c, const struct catalog_file *f)
{
    const struct index_row *held = index_wanted_hex(c->index, f->hash);
    struct row_transfer *row;
    struct rows rows;
    bool is_paused;

    if (held == NULL || held->state >= INDEX_COMPLETE) {
        return false;
    }
    rows_init(&rows, ROWS_TRANSFERS);
    row = rows_add(&rows);
    transfer_row_fill(c, held, row);
    is_paused = webpause_stops_download(row);
    rows_close(&rows);
    return is_paused;
}

bool webpause_stops_item(struct core *c, const char *group,
                         const struct catalog_file *f, bool is_local_link)
{
    /* Limits do not apply to local links. */
    const struct budget *b = is_local_link ? NULL : limits_budget(c->limits);

    return budget_find_pause(b, SPEED_UP, group, f->name, NULL) != NULL ||
           is_download_paused(c, f);
}
