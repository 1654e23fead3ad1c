/* SPDX-License-Identifier: MIT */
/* follow_answer: delays the reply to `follow` for up to 3 seconds, until the
 * items' manifests show which need --hidden and what the selection excludes. It
 * waits the full time if a new selection may resume a download that lacked disk
 * space. */
#ifndef P2P_ENGINE_FOLLOW_ANSWER_H
#define P2P_ENGINE_FOLLOW_ANSWER_H

#include <stdint.h>

struct command;
struct core;
struct follow_rule;
struct rows;

/* Start the task that replies to `command`, which created the rule. */
void follow_answer_expect(struct follow_rule *r, const struct command *command);

/* End the check of --only and --exclude (word_check.h), and send its warnings
 * to `request`. */
void follow_answer_warn_of_words(struct follow_rule *r, uint64_t request);

/* Reply to `request` with `rows`, taking over their contents. The reply may be
 * delayed if a rule expects `request`; otherwise it is sent at once. */
void follow_answer_give(struct core *c, uint64_t request, struct rows *rows);

#endif /* P2P_ENGINE_FOLLOW_ANSWER_H */
