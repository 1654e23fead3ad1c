/* SPDX-License-Identifier: MIT */
/* follow_options: makes a rule from the options of its command, and from those
 * of an earlier rule that the command leaves as they are. */
#ifndef P2P_ENGINE_FOLLOW_OPTIONS_H
#define P2P_ENGINE_FOLLOW_OPTIONS_H

struct follow_rule;
struct group;
struct follow_task;

/* The stored rule that the command repeats, or NULL. */
struct follow_rule *follow_options_find_before(const struct follow_task *p,
                                               const struct group *g);

/* The rule whose directory, --keep and selection are the defaults, or NULL. */
const struct follow_rule *follow_options_find_model(const struct follow_task *p,
                                                    const struct group *g);

/* A rule with --once takes the survey and the subtree of `p`. */
struct follow_rule *follow_options_make_rule(struct follow_task *p,
                                             const struct group *g);

#endif /* P2P_ENGINE_FOLLOW_OPTIONS_H */
