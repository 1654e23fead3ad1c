/* SPDX-License-Identifier: MIT */
/* step_result: ends a request's wait for a copy, as plan_result() says. */
#ifndef P2P_ENGINE_STEP_RESULT_H
#define P2P_ENGINE_STEP_RESULT_H

#include "engine/sync/transfer/transfer_ask.h"

/* Its owner is a struct open_request, which is freed if it returns false. */
transfer_end_cb step_result_take;

#endif /* P2P_ENGINE_STEP_RESULT_H */
