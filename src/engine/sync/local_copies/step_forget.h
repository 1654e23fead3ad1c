/* SPDX-License-Identifier: MIT */
/* step_forget: forgets a copy, and gives the version before an unfinished
 * update its row back. Its public functions are declared in local_copies.h. */
#ifndef P2P_ENGINE_STEP_FORGET_H
#define P2P_ENGINE_STEP_FORGET_H

#include <stdbool.h>

struct core;
struct index_row;

/* `on_removed` of transfer_events.h. */
void step_forget_removed(struct core *c, struct index_row *row,
                         bool was_update);

#endif /* P2P_ENGINE_STEP_FORGET_H */
