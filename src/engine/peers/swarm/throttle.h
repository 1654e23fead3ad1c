/* SPDX-License-Identifier: MIT */
/* throttle: holds the swarms of one thread to the budget.
 *
 * What comes is limited where it is asked for, what goes where it is taken out
 * of the queue of requests: only blocks and hashes wait for a limit, and they
 * count with their size after compression. A timer runs only for a swarm that
 * waits for a portion.
 *
 * Priorities need no limit among downloads from one person, since those share a
 * line: the highest leads, and the others ask in step with what it gets.
 *
 * Uploads to urgent peers go first, by the rules of policy/urgency.h. Answers
 * with hashes or sums give way to blocks, by those of policy/hash_share.h.
 */
#ifndef P2P_ENGINE_THROTTLE_H
#define P2P_ENGINE_THROTTLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "util/speed.h"

struct budget;
struct budget_rule;
struct loop;
struct member;
struct swarm;
struct throttle;
struct valve_account;

/* Both while the loop does not run, or on its thread. */
struct throttle *throttle_new(struct loop *l);
void throttle_free(struct throttle *t); /* after its swarms; NULL is allowed */

/* From any thread. It is referenced. */
void throttle_set_budget(struct throttle *t, struct budget *b);

/* ---- For the files of a swarm ---- */

void throttle_enter(struct swarm *s, struct throttle *t); /* NULL is allowed */
void throttle_leave(struct swarm *s);
void throttle_joined(struct swarm *s, struct member *m);
void throttle_left(struct member *m);
/* The download is complete, so its priority now weighs its uploads. */
void throttle_completed(struct swarm *s);

/* With this person; NULL: with everybody. */
bool throttle_is_paused(const struct swarm *s, enum speed_direction d,
                        const char *user);

/* How many of `blocks` may be under way at `m`, and be asked for now. When it
 * is fewer now, fill() of struct swarm_above is called later. */
uint32_t throttle_window(const struct member *m, uint32_t blocks);
size_t throttle_may_ask(struct member *m, size_t blocks);
void throttle_asked(struct member *m, uint64_t bytes);
void throttle_refused(struct member *m, uint64_t bytes);
/* A block is paid for in full when it is requested, since it may not shrink.
 * What compression has `saved` is given back here. */
void throttle_came(struct member *m, uint64_t bytes, uint64_t saved);

/* Whether a limit of ours is what slows the download from `m`. */
bool throttle_holds_download(const struct member *m);

/* After each loadmeter_count() of a poll. */
void throttle_poll(struct member *m, int64_t now_ms);

/* Each second while something moves, and when nothing does any more. */
void throttle_lap(struct swarm *s, int64_t begin_ms, int64_t now_ms);
void throttle_rest(struct swarm *s);

/* Of the limits that hold for `m`, the one waited for longest; or NULL. */
const struct valve_account *throttle_tightest(const struct member *m,
                                              enum speed_direction d);

/* The limit for all uploads together, if it holds for `m`; else 0. */
uint64_t throttle_upload_limit(const struct member *m);

/* The percentage of the last lap in which a limit kept `m` waiting. */
unsigned throttle_held_percent(const struct member *m);

/* The limit that kept `m` waiting in the last lap, or NULL. */
const struct budget_rule *throttle_holds_taker(const struct member *m);

#endif /* P2P_ENGINE_THROTTLE_H */
