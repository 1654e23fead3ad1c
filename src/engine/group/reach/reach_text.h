/* SPDX-License-Identifier: MIT */
/* reach_text: why somebody cannot be reached, and what would help. */
#ifndef P2P_ENGINE_REACH_TEXT_H
#define P2P_ENGINE_REACH_TEXT_H

#include "util/err.h"

struct reach;

/* For the computer with this key. Returns the name of its user; NULL unless
 * it came to the last meeting, and that failed. */
const char *reach_explain(const struct reach *r, const char *group,
                          const char *key, char out[ERR_TEXT_MAX]);

#endif /* P2P_ENGINE_REACH_TEXT_H */
