/* SPDX-License-Identifier: MIT */
/* step_pause: starts and stops a copy of a served directory, whether or not it
 * has a transfer. */
#include "config.h"

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rows.h"

void local_copies_set_served(struct index_row *row, bool is_served)
{
    row->is_served = is_served;
    if (row->transfer != NULL) {
        transfer_set_served(row->transfer, is_served);
    }
}

void local_copies_set_running(struct core *c, struct index_row *row,
                              bool is_running)
{
    struct transfer *t = row->transfer;

    if (t != NULL && !is_running) {
        transfer_pause(t, 0);
    } else if (t != NULL && transfer_state(t) == TRANSFER_STOPPED) {
        transfer_resume(t, 0);
    }
    transfer_pool_set_running(c, row, is_running);
}
