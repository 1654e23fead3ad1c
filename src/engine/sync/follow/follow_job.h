/* SPDX-License-Identifier: MIT */
/* follow_job: keeps the copies that `follow --once --into` has made apart from
 * stored rules for other directories. Such a "job copy" is the main one if it
 * came first, and a stored rule would then update it instead of filling its own
 * directory. */
#ifndef P2P_ENGINE_FOLLOW_JOB_H
#define P2P_ENGINE_FOLLOW_JOB_H

#include "engine/sync/follow/follow_rule.h"

/* Whether `r` is a stored rule, and `row` a job copy of another directory. */
bool follow_job_is_foreign(const struct follow_rule *r,
                           const struct index_row *row);

/* If the main download of `l` is such a copy, make it secondary. Returns false
 * if that must be tried again, because a command is still using the copy. */
bool follow_job_release(const struct follow_rule *r, const struct listing *l);

#endif /* P2P_ENGINE_FOLLOW_JOB_H */
