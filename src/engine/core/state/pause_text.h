/* SPDX-License-Identifier: MIT */
/* pause_text: the messages that explain a pause of transfers, whether it comes
 * from `pause --all` or from a limit whose rate is "paused". */
#ifndef P2P_ENGINE_PAUSE_TEXT_H
#define P2P_ENGINE_PAUSE_TEXT_H

#include "util/speed.h"

struct budget_rule;
struct limits;

/* Returns the message for the paused limit `r`, or for `pause --all` if `r` is
 * NULL. The caller frees it. */
char *pause_text_of_rule(const struct budget_rule *r);

/* Returns the message for the pause that applies to these arguments (see
 * budget_find_pause()), or NULL if none does. The caller frees it. */
char *pause_text_find(const struct limits *l, enum speed_direction d,
                      const char *group, const char *name, const char *user);

#endif /* P2P_ENGINE_PAUSE_TEXT_H */
