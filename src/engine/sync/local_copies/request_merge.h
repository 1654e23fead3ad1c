/* SPDX-License-Identifier: MIT */
/* request_merge: gives a download what plan_merge.h lets it take over from the
 * `earlier` stored download of its copy. */
#ifndef P2P_ENGINE_REQUEST_MERGE_H
#define P2P_ENGINE_REQUEST_MERGE_H

#include "engine/sync/local_copies/plan_merge.h"

struct open_request;

struct merge_plan request_merge_plan(const struct open_request *o,
                                     const struct open_request *earlier);

void request_merge_take_path(struct open_request *o,
                             const struct open_request *earlier);

/* Takes the path, the options and the selection, and tells the user. */
void request_merge_apply(struct open_request *o,
                         const struct open_request *earlier,
                         const struct merge_plan *plan);

#endif /* P2P_ENGINE_REQUEST_MERGE_H */
