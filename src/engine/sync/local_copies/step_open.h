/* SPDX-License-Identifier: MIT */
/* step_open: gives a new copy its row and its transfer. Once its files are
 * open, it replaces the rows that it has made obsolete, and gets its role. Its
 * public functions are declared in local_copies.h. */
#ifndef P2P_ENGINE_STEP_OPEN_H
#define P2P_ENGINE_STEP_OPEN_H

#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "engine/sync/transfer/transfer_ask.h"

struct core;
struct item_record;
struct transfer_opening;

/* Takes `r`. Returns the key of the new row. */
struct index_key step_open_download(struct core *c, struct item_record *r,
                                    struct transfer_ask ask, uint64_t request);

/* `on_opened` of transfer_events.h. */
void step_open_opened(struct core *c, const struct transfer_opening *opening);

#endif /* P2P_ENGINE_STEP_OPEN_H */
