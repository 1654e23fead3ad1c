/* SPDX-License-Identifier: MIT */
/* dhtcalls: calls to trackers behind closed routers, by their names in the DHT.
 *
 * It knows the names of each tracker, owns the tunnel (tunnel/tunnel.h), and is
 * the hook of net/dial on its loop: dialling such a name gives a stream on the
 * one path to that tracker. uplink_dht.c decides when a name is dialled.
 *
 * After a failure the name rests (redial.h). Meanwhile a dial fails at once.
 *
 * A `pin` is hex, and only its first half counts.
 */
#ifndef P2P_ENGINE_DHTCALLS_H
#define P2P_ENGINE_DHTCALLS_H

#include <stdbool.h>
#include <stdint.h>

struct dhtcalls;
struct loop;
struct profile;
struct tunnel;

enum {
    DHTCALLS_PIN_DIGITS = 32,
    DHTCALLS_NAMES = 4,   /* of one tracker; they are tried in turn */
    DHTCALLS_HURRIES = 5, /* rests that can be cut short; then one an hour */
};

/* It is off until dhtcalls_set(). `on_new_step`: of dhtcalls_step(). */
struct dhtcalls *dhtcalls_new(struct loop *l, struct profile *p,
                              void (*on_new_step)(void *arg), void *arg);
void dhtcalls_free(struct dhtcalls *d); /* after all dials */

/* `setting` is net.dht, or NULL for on. `on_first_use` runs before the first
 * packet that this profile ever sends to the DHT. */
void dhtcalls_set(struct dhtcalls *d, const char *setting,
                  void (*on_first_use)(void *arg), void *arg);
bool dhtcalls_is_on(const struct dhtcalls *d);

/* For a use that begins now, so `on_first_use` may run. It must be on. */
struct tunnel *dhtcalls_use_tunnel(struct dhtcalls *d);

/* True once for a profile. The caller then tells the user, in place of
 * `on_first_use`. */
bool dhtcalls_take_first_use(struct dhtcalls *d);

/* Returns false if the name was known. With `is_first` it is tried next. */
bool dhtcalls_add(struct dhtcalls *d, const char *pin, const char *name,
                  bool is_first);

/* The name to dial; NULL when that tracker has none. */
const char *dhtcalls_name(struct dhtcalls *d, const char *pin);

/* The tracker needs no name any more: it is not called until one is added
 * again. A path that is open stays. */
void dhtcalls_retire(struct dhtcalls *d, const char *pin);
bool dhtcalls_is_retired(struct dhtcalls *d, const char *pin);

/* Store that name in the profile, for the next start. */
void dhtcalls_keep(struct dhtcalls *d, const char *pin);

/* The tracker has answered, by whatever way: its failures are forgotten. */
void dhtcalls_reached(struct dhtcalls *d, const char *pin);

int64_t dhtcalls_rest_ms(struct dhtcalls *d, const char *pin); /* left of it */

/* End the rest, if DHTCALLS_HURRIES allows it or `is_forced`. */
void dhtcalls_hurry(struct dhtcalls *d, const char *pin, bool is_forced);

/* The tracker is said to be back: the rests begin anew, with none. */
void dhtcalls_restart(struct dhtcalls *d, const char *pin);

/* As redial_renew(), for all trackers. */
void dhtcalls_renew(struct dhtcalls *d);

/* Translated, without a last period, or NULL: what the attempt does now; and
 * which step of the last one failed, with the way out. */
const char *dhtcalls_step(struct dhtcalls *d, const char *pin);
const char *dhtcalls_failure(struct dhtcalls *d, const char *pin);

/* Whether that failure is what a tracker that is switched off looks like. */
bool dhtcalls_seems_offline(struct dhtcalls *d, const char *pin);

#endif /* P2P_ENGINE_DHTCALLS_H */
