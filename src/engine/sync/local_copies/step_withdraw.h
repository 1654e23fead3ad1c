/* SPDX-License-Identifier: MIT */
/* step_withdraw: retires or forgets the copies of a version that has left its
 * group's list. One of its functions is declared in local_copies.h. */
#ifndef P2P_ENGINE_STEP_WITHDRAW_H
#define P2P_ENGINE_STEP_WITHDRAW_H

struct catalog_file;
struct core;
struct index_row;

/* The entry `f` of the group's list has changed. */
void step_withdraw_note_listed(struct core *c, const char *group,
                               const struct catalog_file *f);

/* `on_outdated` of struct transfer_events. */
void step_withdraw_halt(struct core *c, struct index_row *row);

#endif /* P2P_ENGINE_STEP_WITHDRAW_H */
