/* SPDX-License-Identifier: MIT */
/* pause_text: what people are told about `pause --all` and paused limits. */
#ifndef P2P_ENGINE_PAUSE_TEXT_H
#define P2P_ENGINE_PAUSE_TEXT_H

#include "util/speed.h"

struct budget_rule;
struct limits;

/* For a paused limit; NULL stands for `pause --all`. free(). */
char *pause_text_of_rule(const struct budget_rule *r);

/* Why this does not move now, with the arguments of budget_find_pause(); NULL
 * if it is not paused. free(). */
char *pause_text_find(const struct limits *l, enum speed_direction d,
                      const char *group, const char *name, const char *user);

#endif /* P2P_ENGINE_PAUSE_TEXT_H */
