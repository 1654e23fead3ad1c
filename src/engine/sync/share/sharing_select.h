/* SPDX-License-Identifier: MIT */
/* sharing_select: the step of a share that finds which files of a downloaded
 * folder are the user's additions (additions.h), before they are hashed. */
#ifndef P2P_ENGINE_SHARING_SELECT_H
#define P2P_ENGINE_SHARING_SELECT_H

#include <stdbool.h>

struct sharecmd;

/* Returns false if `s` is not a share of additions, or already has s->only.
 * Otherwise fills s->only on a worker and then calls `then`, or ends `s` on an
 * error or if there are no additions. */
bool sharing_select(struct sharecmd *s, const char *root_pem,
                    void (*then)(struct sharecmd *s, const char *root_pem));

#endif /* P2P_ENGINE_SHARING_SELECT_H */
