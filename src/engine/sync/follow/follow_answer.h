/* SPDX-License-Identifier: MIT */
/* follow_answer: holds back the answer to `follow` for up to 3 seconds, until
 * the file lists show which items wait for --hidden. It waits all that time if
 * a new selection may let a download go on that lacked room. */
#ifndef P2P_ENGINE_FOLLOW_ANSWER_H
#define P2P_ENGINE_FOLLOW_ANSWER_H

#include <stdint.h>

struct follow_rule;
struct follows;
struct rows;

/* `request` has made this rule. */
void follow_answer_expect(struct follow_rule *r, uint64_t request);

/* Ends the rule's word check, and sends its warnings to `request`. */
void follow_answer_warn_of_words(struct follow_rule *r, uint64_t request);

/* Takes `rows`. They are sent at once if no rule expects `request`. */
void follow_answer_give(struct follows *all, uint64_t request,
                        struct rows *rows);

/* Send the answers that need not wait any longer. */
void follow_answer_check(struct follows *all);

/* The rule ends, so its answer cannot wait. */
void follow_answer_flush(struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_ANSWER_H */
