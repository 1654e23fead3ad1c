/* SPDX-License-Identifier: MIT */
/* request_goal: the files that a command waits for. Its request succeeds only
 * if the copy still selects them.
 *
 * The goal is the copy's selection from before another request first changed
 * it. It is kept as patterns, so it applies to later versions too. */
#ifndef P2P_ENGINE_REQUEST_GOAL_H
#define P2P_ENGINE_REQUEST_GOAL_H

#include <stdint.h>

struct file_selection;
struct index_row;
struct open_request;
struct rule_request;
struct transfer;

/* Sets `*goal` to the selection of `t`, unless it is set already;
 * selection_clear(). */
void request_goal_note(struct file_selection **goal, const struct transfer *t);

/* `o` is about to change the selection of `row`. Notes the goals of the other
 * commands that wait for that copy. */
void request_goal_note_others(const struct open_request *o,
                              const struct index_row *row);

/* Notes the goal of `follow --once` or the like, if `row` is its copy. */
void request_goal_note_for_rule(struct rule_request *q,
                                const struct index_row *row);

/* Returns the number of files in the version of `t` that both `goal` and
 * `asked` select, and `selection` does not. */
uint32_t request_goal_count_missing(const struct transfer *t,
                                    const struct file_selection *goal,
                                    const struct file_selection *asked,
                                    const struct file_selection *selection);

/* Returns the error for a command with the patterns `asked`, if `t` no longer
 * selects a file of its goal; free(). Otherwise returns NULL, also if `goal` is
 * NULL. */
char *request_goal_error(const struct transfer *t,
                         const struct file_selection *goal,
                         const struct file_selection *asked);

#endif /* P2P_ENGINE_REQUEST_GOAL_H */
