/* SPDX-License-Identifier: MIT */
/* step_vanished: examines the directory from which a followed copy has
 * vanished while its disk was mounted.
 *
 * If that directory is still usable, only the copy was taken away: the user has
 * filed a single file elsewhere, or a cleaner has deleted the .part of a first
 * download, which then starts again. Otherwise the disk may be a new one or an
 * empty mount point, and nothing is written.
 *
 * The verdict holds until the copy is back:
 * the next download may create the directory again. Only a directory that could
 * not be written is examined anew.
 */
#ifndef P2P_ENGINE_STEP_VANISHED_H
#define P2P_ENGINE_STEP_VANISHED_H

#include <stdint.h>

struct index_row;
struct rule_request;

/* Start the check. Its result changes the row. */
void step_vanished_check(struct rule_request *q, const struct index_row *copy);

/* The request is about to be freed. */
void step_vanished_abandon(struct rule_request *q);

/* When to repeat the check, since no event tells of a change in a directory's
 * permissions; or INT64_MAX. */
int64_t step_vanished_recheck_ms(const struct rule_request *q);

#endif /* P2P_ENGINE_STEP_VANISHED_H */
