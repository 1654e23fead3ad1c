/* SPDX-License-Identifier: MIT */
/* step_kept: the last step of `get` to a secondary copy. The main copy's
 * kept files (kept.h) are in no current version, so the download does not bring
 * them. If the secondary copy has --keep, they are copied to it and become its
 * kept files. Otherwise a warning counts them. */
#ifndef P2P_ENGINE_STEP_KEPT_H
#define P2P_ENGINE_STEP_KEPT_H

struct core;
struct event;
struct index_row;

/* Post `reply` once the kept files are in the complete copy `row`, or fail its
 * command if one cannot be copied. `only` has the lines of --only, or is NULL.
 * Takes `reply`. */
void step_kept_answer(struct core *c, const struct index_row *row,
                      const char *only, struct event *reply);

#endif /* P2P_ENGINE_STEP_KEPT_H */
