/* SPDX-License-Identifier: MIT */
/* once_result: sums up the requests of `follow --once`, or of a `get` of a
 * served directory, in one answer, when nothing more will happen to them. */
#ifndef P2P_ENGINE_ONCE_RESULT_H
#define P2P_ENGINE_ONCE_RESULT_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct follow_rule;

/* The command `request` waits for the new rule `r`, which ends with its answer.
 */
void once_result_expect(struct follow_rule *r, uint64_t request,
                        bool has_tracker_list);

/* Go on with the files that a screen asked for in an earlier run
 * (follow_accepted.h). Call after follows_open(). */
void once_result_load(struct core *c);

/* The user is no longer in `group`, so its accepted files fail. */
void once_result_end_group(struct core *c, const char *group);

#endif /* P2P_ENGINE_ONCE_RESULT_H */
