/* SPDX-License-Identifier: MIT */
/* reach_consent: asks the user, once, whether to relay for other members.
 *
 * The question is kept in the profile until net.relay is set, to whatever
 * value. It is told with the word "relay_wanted": to screens as NOTICE_ASK,
 * withdrawn by NOTICE_DONE; to everybody else as a warning.
 */
#ifndef P2P_ENGINE_REACH_CONSENT_H
#define P2P_ENGINE_REACH_CONSENT_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct core;
struct group;

/* Nobody relays between these two. Ignored unless they are two other members of
 * `g`, and while a question is open or answered. */
void reach_consent_ask(struct core *c, const struct group *g,
                       const char *asker_id, const char *giver_id);

/* The user has not answered, and does not relay. */
bool reach_consent_may_ask(struct core *c);

/* Repeat an open question to the front end that made `request`; 0: to all. */
void reach_consent_remind(struct core *c, uint64_t request);

/* net.relay was set; `rate` is in bytes a second. */
void reach_consent_answer(struct core *c, uint64_t rate);

/* The pushes reach.wanted and reach.asked of the tracker of `g`. */
void reach_consent_push(struct core *c, const struct group *g,
                        const char *method, json_t *params);

#endif /* P2P_ENGINE_REACH_CONSENT_H */
