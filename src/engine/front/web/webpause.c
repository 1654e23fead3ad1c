/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webpause.h"

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/peers/policy/budget.h"
#include "engine/sync/transfer/copy_describe.h"
#include "msgq/rows.h"
#include "util/text.h"

bool webpause_stops_download(struct core *c, const struct index_row *row)
{
    return copy_state(c, row) != TRANSFER_SHARING &&
           obstacle_has(copy_obstacle(c, row), OBSTACLE_IS_PAUSE);
}

static bool is_download_paused(struct core *c, const struct catalog_file *f)
{
    const struct index_row *held = index_wanted_hex(c->index, f->hash);

    return held != NULL && held->state < INDEX_COMPLETE &&
           webpause_stops_download(c, held);
}

bool webpause_stops_item(struct core *c, const char *group,
                         const struct catalog_file *f, bool is_local_link)
{
    /* Limits do not apply to local links. */
    const struct budget *b = is_local_link ? NULL : limits_budget(c->limits);

    return budget_find_pause(b, SPEED_UP, group, f->name, NULL) != NULL ||
           is_download_paused(c, f);
}
