/* SPDX-License-Identifier: MIT */
/* reach_consent: asks the user, once, whether to relay for other members.
 *
 * The question is stored in the profile until net.relay is set to any value.
 * Its events carry the warning name "relay_wanted". A TUI gets it as
 * NOTICE_ASK, which NOTICE_DONE withdraws; other front ends get a warning.
 */
#ifndef P2P_ENGINE_REACH_CONSENT_H
#define P2P_ENGINE_REACH_CONSENT_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct core;
struct group;

/* Ask the user, because a downloader (`asker_id`) and an uploader (`giver_id`)
 * have no relay. Does nothing unless both are other members of `g`,
 * reach_consent_may_ask() holds, and no question is open. */
void reach_consent_ask(struct core *c, const struct group *g,
                       const char *asker_id, const char *giver_id);

/* Whether the user has not answered yet, and relaying is off. */
bool reach_consent_may_ask(struct core *c);

/* Repeat an open question to the front end that made `request`; 0: to all. */
void reach_consent_remind(struct core *c, uint64_t request);

/* Record that the user has set net.relay, and apply `rate` (bytes per
 * second). */
void reach_consent_answer(struct core *c, uint64_t rate);

/* Handle the pushes reach.wanted and reach.asked for the group `g`. */
void reach_consent_push(struct core *c, const struct group *g,
                        const char *method, json_t *params);

#endif /* P2P_ENGINE_REACH_CONSENT_H */
