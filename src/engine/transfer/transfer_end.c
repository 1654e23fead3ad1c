/* SPDX-License-Identifier: MIT */
/* transfer_end: many transfers end at once; declared in transfer.h. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/store/item.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_check.h"
#include "engine/transfer/transfer_stage.h"
#include "engine/transfer/transfer_view.h"
#include "engine/transfer/transfer_wait.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"

void transfer_leave_group(struct core *c, const char *group, const char *why)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = map_next(c->transfers, &cursor, NULL, NULL)) != NULL) {
        if ((group != NULL && strcmp(t->record->group, group) != 0) ||
            transfer_is_going(t) || transfer_is_in(t, STAGE_LOST) ||
            transfer_is_in(t, STAGE_FAILED)) {
            continue;
        }
        transfer_withdraw(t);
        transfer_end_swarm(t);
        if (!transfer_is_in(t, STAGE_OPENING) && !transfer_is_checking(t)) {
            transfer_move(t, STAGE_STOPPED, why); /* they learn it later */
        }
        transfer_answer_waiters(t, P2P_EACCES, why);
    }
}

void transfer_shut_down_all(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;
    char *text;

    transfer_cancel_copies(c);
    while ((t = map_next(c->transfers, &cursor, NULL, NULL)) != NULL) {
        transfer_check_end(t, _("p2ptui is stopping"));
        text = transfer_stopped_text(t);
        transfer_answer_waiters(t, P2P_ECANCELED, text);
        free(text);
        transfer_refuse_postponed(t, P2P_ECANCELED, _("p2ptui is stopping"));
        transfer_end_swarm(t);
    }
}

bool transfer_all_are_shut(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = map_next(c->transfers, &cursor, NULL, NULL)) != NULL) {
        if (t->swarm != NULL || t->ending != NULL) {
            return false;
        }
    }
    return true;
}
