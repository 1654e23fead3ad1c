/* SPDX-License-Identifier: MIT */
/* step_pause: pauses and resumes a copy. local_copies.h has its public
 * functions. */
#ifndef P2P_ENGINE_STEP_PAUSE_H
#define P2P_ENGINE_STEP_PAUSE_H

#include <stdbool.h>

struct core;
struct index_row;
struct listing;

/* Whether the user has stopped this complete copy. */
bool step_pause_is_stopped(const struct index_row *row);

/* Call when a stopped main copy has lost that role, so that `unshare` lasts. */
void step_pause_secondaries(struct core *c, const struct listing *item);

/* Pause the download of `row`, unless somebody still waits for it. */
void step_pause_unawaited(struct core *c, const struct index_row *row);

/* `on_repair` and `on_completed` of struct transfer_events. */
void step_pause_resume_for_repair(struct core *c, struct index_row *row);
void step_pause_note_completed(struct core *c, struct index_row *row);

#endif /* P2P_ENGINE_STEP_PAUSE_H */
