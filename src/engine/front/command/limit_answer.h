/* SPDX-License-Identifier: MIT */
/* limit_answer: the reply text of the command `limit`. It is built from the
 * rules before and after the command, so it says what will actually apply. */
#ifndef P2P_ENGINE_LIMIT_ANSWER_H
#define P2P_ENGINE_LIMIT_ANSWER_H

#include "engine/peers/policy/budget.h"

struct limit_change {
    const struct budget_rule *asked;
    const struct speed *before; /* earlier limits of the same scope */
    size_t before_count;
    const struct budget_rule *after; /* all rules, of every scope */
    size_t after_count;
};

/* Returns sentences that name the new limit or priority, the limits that it
 * has replaced, and each stricter limit that stays during its hours, with the
 * command that removes that one. The caller frees the text. */
char *limit_answer(const struct limit_change *change);

#endif /* P2P_ENGINE_LIMIT_ANSWER_H */
