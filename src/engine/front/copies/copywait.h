/* SPDX-License-Identifier: MIT */
/* copywait: the part of `wait` that waits until enough computers have confirmed
 * a complete copy, and this computer's answers when others wait. Each round
 * asks the seeders that have not confirmed yet, and each of them checks its
 * disk before it answers:
 *
 *   waiter --copy.ask--> tracker --copy.asked--> seeder
 *   waiter <--copy.confirmed-- tracker <--copy.confirm-- seeder
 *
 * Meanwhile the command's EVENT_PROGRESS carries ROWS_TAKERS: the peers that
 * download the item from this computer.
 */
#ifndef P2P_ENGINE_COPYWAIT_H
#define P2P_ENGINE_COPYWAIT_H

#include <jansson.h>
#include <stdbool.h>

struct command;
struct core;
struct index_row;
struct rows;

enum {
    COPYWAIT_GOAL = 2,        /* copies required without --copies */
    COPYWAIT_FIRST_MS = 250,  /* first pause between rounds; it doubles */
    COPYWAIT_PAUSE_MS = 2000, /* upper limit of that pause */
    /* The wait fails after this long without an upload, if the item has no
     * seeder because the original has changed since it was published. */
    COPYWAIT_STALL_MS = 20000,
    COPYWAIT_OF_USER = 8, /* most computers that count for one user */
    /* Most disk checks at once. Further questions are dropped, and are repeated
     * in the waiter's next round. */
    COPYWAIT_LOOKS = 16,
};

/* Whether the original `row` differs from its published version only by newer
 * files whose publication is postponed. It then still counts as a copy. */
typedef bool (*copywait_ahead_fn)(struct core *c, const struct index_row *row);
/* Takes over the command when enough computers have confirmed the version
 * `hash`. It may move the content of `copies`. */
typedef void (*copywait_done_fn)(struct core *c, const struct command *command,
                                 const char *hash, struct rows *copies);
void copywait_run(struct core *c, const struct command *command,
                  copywait_ahead_fn is_ahead, copywait_done_fn on_done);

/* Also receive copy.asked and copy.confirmed directly from members
 * (trackerless_copy.h). */
void copywait_listen(struct core *c);

/* Handle the notifications copy.asked and copy.confirmed. */
void copywait_asked(struct core *c, json_t *params);
void copywait_confirmed(struct core *c, json_t *params);

#endif /* P2P_ENGINE_COPYWAIT_H */
