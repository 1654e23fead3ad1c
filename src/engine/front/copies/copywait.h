/* SPDX-License-Identifier: MIT */
/* copywait: the command `wait`, and this computer's answers to the waits of
 * others. Each round of a wait asks the holders that have not confirmed yet:
 *
 *   waiter --copy.ask--> tracker --copy.asked--> holder, who looks at its disk
 *   waiter <--copy.confirmed-- tracker <--copy.confirm-- holder
 *
 * Meanwhile its EVENT_PROGRESS has ROWS_TAKERS: who gets the item from here.
 */
#ifndef P2P_ENGINE_COPYWAIT_H
#define P2P_ENGINE_COPYWAIT_H

#include <jansson.h>
#include <stdbool.h>

struct command;
struct core;
struct index_row;

enum {
    COPYWAIT_GOAL = 2,         /* without --copies */
    COPYWAIT_FIRST_MS = 250,   /* between rounds; it doubles */
    COPYWAIT_PAUSE_MS = 2000,  /* up to this */
    COPYWAIT_STALL_MS = 20000, /* without an upload, for content that is gone */
    COPYWAIT_OF_USER = 8,      /* computers that count */
    COPYWAIT_LOOKS = 16, /* at once; a further asker repeats its question */
};

/* An original that `is_ahead` of its version counts although it differs. */
typedef bool (*copywait_ahead_fn)(struct core *c, const struct index_row *row);
void copywait_run(struct core *c, const struct command *command,
                  copywait_ahead_fn is_ahead);

/* Receive the two notices from members too (trackerless_copy.h). */
void copywait_listen(struct core *c);

/* The two notices. */
void copywait_asked(struct core *c, json_t *params);
void copywait_confirmed(struct core *c, json_t *params);

#endif /* P2P_ENGINE_COPYWAIT_H */
