/* SPDX-License-Identifier: MIT */
/* revert: bring the author's own files to an earlier version, in place, through
 * apply.h. Nothing is stored but the plan; sharing them follows. For workers.
 */
#ifndef P2P_ENGINE_REVERT_H
#define P2P_ENGINE_REVERT_H

struct checkout;
struct err;
struct item_record;

/* Fails when a file outside the choice is not as it was published. */
int revert_check_unchosen(const struct item_record *old, struct err *e);

/* `old` (NULL: nothing is at the place) is what lies there, and only its chosen
 * files are replaced or removed. With any file in k->missing nothing has
 * changed. `*notice` as storage_update_take_notice(). */
int revert_run(struct checkout *k, const struct item_record *old, char **notice,
               struct err *e);

#endif /* P2P_ENGINE_REVERT_H */
