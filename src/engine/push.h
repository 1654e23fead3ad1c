/* SPDX-License-Identifier: MIT */
/* push: what the tracker tells without being asked. */
#ifndef P2P_ENGINE_PUSH_H
#define P2P_ENGINE_PUSH_H

#include <jansson.h>
#include <stdint.h>

struct core;

/* Act on one notification; unknown ones are ignored. `params` is borrowed.
 * `spent_ms`, 0 at first, keeps until when costly ones have used up their
 * share. */
void push_handle(struct core *c, int64_t *spent_ms, const char *pin,
                 const char *method, json_t *params);

#endif /* P2P_ENGINE_PUSH_H */
