/* SPDX-License-Identifier: MIT */
/* greeting: what is said to a tracker about the account before anything else.
 * It decides, and engine/core/session/uplink.c talks.
 *
 *   HELLO --it lacks the account, or some of it--> PUT --taken--> HELLO
 *   PUT --refused--> CARD
 *
 * No word of a tracker ends the login, only a card that the master key signed.
 */
#ifndef P2P_ENGINE_GREETING_H
#define P2P_ENGINE_GREETING_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "util/err.h"

struct profile;

enum greeting_step {
    GREETING_HELLO, /* server.hello */
    GREETING_PUT,   /* account.put */
    GREETING_CARD,  /* account.card */
    GREETING_DONE,
    GREETING_FAILED, /* hang up, and try again later */
};

enum greeting_news {
    GREETING_AS_USUAL,
    GREETING_RESTORED, /* it had lost the account, and has it again */
    GREETING_REFUSED,  /* the profile keeps the login */
    GREETING_OUTDATED, /* there is a newer password: the login has ended */
};

/* All zero on a new connection. */
struct greeting {
    enum greeting_step step;
    bool has_put;
    bool is_logged_in;
    enum greeting_news news;
    char refusal[ERR_TEXT_MAX]; /* REFUSED: in the tracker's words */
    int64_t since;              /* OUTDATED: when, as it says; or 0 */
};

/* The method of `step`, with new `params`. Members in the tracker's own network
 * are found at `host` as well, where this computer reaches it. */
const char *greeting_say(const struct greeting *g, const struct profile *p,
                         const char *pin, const char *host, json_t **params);

/* The tracker with `pin` (hex; NULL: no account is meant) has answered the call
 * of `step`, which is the next one afterwards. */
void greeting_hear(struct greeting *g, struct profile *p, const char *pin,
                   int code, const char *text, json_t *result);

#endif /* P2P_ENGINE_GREETING_H */
