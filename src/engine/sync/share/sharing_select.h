/* SPDX-License-Identifier: MIT */
/* sharing_select: before a member's additions (additions.h) are hashed, find
 * out which files they are.
 */
#ifndef P2P_ENGINE_SHARING_SELECT_H
#define P2P_ENGINE_SHARING_SELECT_H

#include <stdbool.h>

struct sharecmd;

/* False when there is nothing to select. Otherwise, later, s->only is set and
 * `then` runs, or `s` ends. */
bool sharing_select(struct sharecmd *s, const char *root_pem,
                    void (*then)(struct sharecmd *s, const char *root_pem));

#endif /* P2P_ENGINE_SHARING_SELECT_H */
