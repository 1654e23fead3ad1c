/* SPDX-License-Identifier: MIT */
/* hostdht: what the tracker at this computer says of its name in the DHT, and
 * what people are told of that.
 */
#ifndef P2P_ENGINE_HOSTDHT_H
#define P2P_ENGINE_HOSTDHT_H

#include "tunnel/tunnel.h"
#include "util/err.h"

struct conf;
struct core;
struct rows;

enum hostdht_state {
    HOSTDHT_UNSUPPORTED,
    HOSTDHT_OFF,     /* by a setting */
    HOSTDHT_UNASKED, /* the user has not agreed yet */
    HOSTDHT_UNUSED,  /* on, but not needed */
    HOSTDHT_TRYING,  /* for ten seconds at most */
    HOSTDHT_PUBLISHED,
    /* Failures, after which the tracker goes on trying. */
    HOSTDHT_SILENT,
    HOSTDHT_NOT_STORED,
    HOSTDHT_NOT_SAVED,
    HOSTDHT_NO_HELPER,
    HOSTDHT_STATES
};

struct hostdht {
    enum hostdht_state state;
    enum tunnel_router router;
    enum tunnel_cause cause;
    char cause_text[ERR_TEXT_MAX]; /* a translated sentence, or "" */
    unsigned answered, stored;     /* nodes */
};

/* `setting` is that of struct core. */
struct hostdht hostdht_read(const struct conf *bulletin, const char *setting);

/* For a tracker that friends cannot reach: why the DHT does not help, and the
 * way out. NULL if it has nothing to do with that. */
const char *hostdht_advice(const struct hostdht *d);

/* Add "dht", and the sentence "dht_news" if it is on. */
void hostdht_add_state(const struct hostdht *d, struct rows *rows);

/* Add the numbers of nodes and the kind of router, while it is in use. */
void hostdht_add_figures(const struct hostdht *d, struct rows *rows);

/* Add "groups", "invitations" and "cuts_off": whom a new name leaves behind at
 * the tracker with this pin. */
void hostdht_add_cut_off(const struct core *c, const char *pin,
                         struct rows *rows);

#endif /* P2P_ENGINE_HOSTDHT_H */
