/* SPDX-License-Identifier: MIT */
/* dht_dialer: connects to trackers behind NAT, by their DHT names.
 *
 * It knows the names of each tracker, owns the tunnel (tunnel/tunnel.h), and is
 * the hook of net/dial on its loop: dialling such a name gives a stream on the
 * one path to that tracker. uplink_dht.c decides when a name is dialled.
 *
 * After a failure the name rests (dht_redial.h). Meanwhile a dial fails at
 * once.
 *
 * A `pin` is hex, and only its first half counts.
 */
#ifndef P2P_ENGINE_DHT_DIALER_H
#define P2P_ENGINE_DHT_DIALER_H

#include <stdbool.h>
#include <stdint.h>

struct dht_dialer;
struct loop;
struct profile;
struct tunnel;

enum {
    DHT_DIALER_PIN_DIGITS = 32,
    DHT_DIALER_NAMES = 4,   /* of one tracker; they are tried in turn */
    DHT_DIALER_HURRIES = 5, /* rests that can be cut short; then one an hour */
};

/* It is off until dht_dialer_set(). `on_new_step`: of dht_dialer_step(). */
struct dht_dialer *dht_dialer_new(struct loop *l, struct profile *p,
                                  void (*on_new_step)(void *arg), void *arg);
void dht_dialer_free(struct dht_dialer *d); /* after all dials */

/* `setting` is net.dht, or NULL for on. `on_first_use` runs before the first
 * packet that this profile ever sends to the DHT. */
void dht_dialer_set(struct dht_dialer *d, const char *setting,
                    void (*on_first_use)(void *arg), void *arg);
bool dht_dialer_is_on(const struct dht_dialer *d);

/* For a use that begins now, so `on_first_use` may run. It must be on. */
struct tunnel *dht_dialer_use_tunnel(struct dht_dialer *d);

/* True once for a profile. The caller then tells the user, in place of
 * `on_first_use`. */
bool dht_dialer_take_first_use(struct dht_dialer *d);

/* Returns false if the name was known. With `is_first` it is tried next. */
bool dht_dialer_add(struct dht_dialer *d, const char *pin, const char *name,
                    bool is_first);

/* The name to dial; NULL when that tracker has none. */
const char *dht_dialer_name(struct dht_dialer *d, const char *pin);

/* The tracker needs no name any more: it is not called until one is added
 * again. A path that is open stays. */
void dht_dialer_retire(struct dht_dialer *d, const char *pin);
bool dht_dialer_is_retired(struct dht_dialer *d, const char *pin);

/* Store that name in the profile, for the next start. */
void dht_dialer_keep(struct dht_dialer *d, const char *pin);

/* The tracker has answered, by whatever way: its failures are forgotten. */
void dht_dialer_reached(struct dht_dialer *d, const char *pin);

int64_t dht_dialer_rest_ms(struct dht_dialer *d,
                           const char *pin); /* left of it */

/* End the rest, if DHT_DIALER_HURRIES allows it or `is_forced`. */
void dht_dialer_hurry(struct dht_dialer *d, const char *pin, bool is_forced);

/* The tracker is said to be back: the rests begin anew, with none. */
void dht_dialer_restart(struct dht_dialer *d, const char *pin);

/* As dht_redial_renew(), for all trackers. */
void dht_dialer_renew(struct dht_dialer *d);

/* Translated, without a last period, or NULL: what the attempt does now; and
 * which step of the last one failed, with the way out. */
const char *dht_dialer_step(struct dht_dialer *d, const char *pin);
const char *dht_dialer_failure(struct dht_dialer *d, const char *pin);

/* Whether that failure is what a tracker that is switched off looks like. */
bool dht_dialer_seems_offline(struct dht_dialer *d, const char *pin);

#endif /* P2P_ENGINE_DHT_DIALER_H */
