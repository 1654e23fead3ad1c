/* SPDX-License-Identifier: MIT */
/* step_duplicate: release 0.3 took two spellings of one path for two copies.
 * Of such rows the original stays, or else the later version. It gets the main
 * role if either had it. */
#ifndef P2P_ENGINE_STEP_DUPLICATE_H
#define P2P_ENGINE_STEP_DUPLICATE_H

struct core;
struct index_row;

/* May free `row`, now or after a worker has compared the paths. */
void step_duplicate_join(struct core *c, struct index_row *row);
void step_duplicate_join_all(struct core *c);

#endif /* P2P_ENGINE_STEP_DUPLICATE_H */
