/* SPDX-License-Identifier: MIT */
/* reach_text: why somebody cannot be reached, and what would help. */
#ifndef P2P_ENGINE_REACH_TEXT_H
#define P2P_ENGINE_REACH_TEXT_H

#include <stdbool.h>

#include "util/err.h"

struct reach;

/* For the computer with this key. False while no meeting with it has failed. */
bool reach_explain(const struct reach *r, const char *group, const char *key,
                   char out[ERR_TEXT_MAX]);

#endif /* P2P_ENGINE_REACH_TEXT_H */
