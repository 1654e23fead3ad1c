/* SPDX-License-Identifier: MIT */
/* hostdht: the DHT state of the tracker that this computer hosts. A tracker
 * without port forwarding publishes its address under a name in the DHT. This
 * module reads the state from the tracker's status text (bulletin.h) and words
 * it for the user. */
#ifndef P2P_ENGINE_HOSTDHT_H
#define P2P_ENGINE_HOSTDHT_H

#include "tunnel/tunnel.h"
#include "util/err.h"

struct conf;
struct core;
struct rows;

enum hostdht_state {
    /* Built without ngtcp2. */
    HOSTDHT_UNSUPPORTED,
    HOSTDHT_OFF,     /* net.dht is off */
    HOSTDHT_UNASKED, /* the user has not consented yet */
    HOSTDHT_UNUSED,  /* on, but not needed */
    HOSTDHT_TRYING,  /* first attempt; ten seconds at most */
    HOSTDHT_PUBLISHED,
    /* Failures, after which the tracker keeps trying: the DHT does not answer,
     * it has not stored the address, the tracker cannot save its name, or its
     * DHT process is not running. */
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
    unsigned answered, stored;     /* counts of DHT nodes */
};

/* Parse the DHT fields of the tracker's status text. `setting` is the value of
 * net.dht, or NULL if that is not set. */
struct hostdht hostdht_read(const struct conf *bulletin, const char *setting);

/* For a tracker that friends cannot reach, returns a translated sentence that
 * says why the DHT does not help or how to enable it. Returns NULL if the DHT
 * is not the problem. The result may point into `d`. */
const char *hostdht_advice(const struct hostdht *d);

/* Add the field "dht" and, if the DHT is enabled, the sentence "dht_news". */
void hostdht_add_state(const struct hostdht *d, struct rows *rows);

/* If the DHT is in use, add fields for the node counts and the NAT type. */
void hostdht_add_figures(const struct hostdht *d, struct rows *rows);

/* Add the fields "groups", "invitations" and "cuts_off", which say who loses
 * access when the tracker with this pin gets a new DHT name. */
void hostdht_add_cut_off(const struct core *c, const char *pin,
                         struct rows *rows);

#endif /* P2P_ENGINE_HOSTDHT_H */
