/* SPDX-License-Identifier: MIT */
/* hostfiles: what a profile keeps of its tracker, and p2p-tracker run on that.
 *
 *   tracker/                  its data
 *   tracker/p2p-tracker.conf  made at the first start; the user may change it
 *   tracker/dht-name          its name in the DHT, once it has one
 *   tracker/relay-paused      is there during 'pause --all'
 *   hosting                   is there from 'host start' until 'host stop'
 */
#ifndef P2P_ENGINE_HOSTFILES_H
#define P2P_ENGINE_HOSTFILES_H

#include <stdbool.h>
#include <stdint.h>

struct child;
struct core;
struct err;

#define HOSTFILES_CONFIG "tracker/p2p-tracker.conf" /* in the profile */

/* One account gets a fifth of the total, which has to hold a full group. */
#define HOSTFILES_QUOTA_NOTE \
    "# Whoever finds it can make an account, but not store more than this.\n"
#define HOSTFILES_QUOTA_TOTAL "5G"

char *hostfiles_dir(const struct core *c); /* free() it */

bool hostfiles_is_wanted(const struct core *c);
int hostfiles_want(const struct core *c, bool is_wanted, struct err *e);

/* Its pin in hex, also while it is stopped. `pin` stays as it is if this
 * profile has never hosted a tracker. */
void hostfiles_read_pin(const struct core *c, char *pin);

/* Of a tracker that does not run: did it end without being told to? */
bool hostfiles_has_crashed(const struct core *c);

/* Does systemd run it? */
bool hostfiles_has_unit(const struct core *c);

/* Begin "p2p-tracker VERB [ARGUMENT]". */
int hostfiles_run(const struct core *c, const char *verb, const char *argument,
                  struct child *out, struct err *e);

struct hostfiles_wish {
    /* Its public name, "auto" for none, or NULL for what it was. */
    const char *address;
    bool may_move; /* hostport_choose_again() applies, which can block */
    /* The user is told of the DHT. The configuration remembers that. */
    bool agrees_to_dht, agrees_to_always;
};

/* Begin its start, a new one if its configuration had to change. */
int hostfiles_start(const struct core *c, const struct hostfiles_wish *wish,
                    struct child *out, struct err *e);

/* Its name in the DHT: whether it has one, and dropping it. A tracker that runs
 * makes a new one soon. */
bool hostfiles_has_name(const struct core *c);
int hostfiles_drop_name(const struct core *c, struct err *e);

/* Name the account that is logged in as the owner of a tracker that is wanted.
 */
void hostfiles_update_owner(const struct core *c);

/* A setting was changed. A tracker that is wanted follows net.yield. */
void hostfiles_setting(const struct core *c, const char *key,
                       const char *value);

/* Relay for the owner's groups only. `speed` is "on", "off" or a size, which
 * `rate` gets. A tracker that runs follows soon. */
int hostfiles_set_relay(const struct core *c, const char *speed, uint64_t *rate,
                        struct err *e);

/* Pause or resume its relay, so that it agrees with 'pause --all'. Returns 0 or
 * an error code. */
int hostfiles_follow_pause(const struct core *c, struct err *e);

/* Wait for what was begun; `e` gets its complaint. */
int hostfiles_finish(struct child *child, struct err *e);

#endif /* P2P_ENGINE_HOSTFILES_H */
