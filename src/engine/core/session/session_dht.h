/* SPDX-License-Identifier: MIT */
/* session_dht: how a session reaches trackers that have a name in the DHT.
 *
 * A session dials the name while no address of that tracker answers. The uplink
 * (tracker connection) keeps its address, but uplink_far_end() is then the end
 * of a UDP path: the tracker accepts no TCP connection there, and sees no TCP
 * port of ours.
 *
 * During a first attempt the tracker does not yet count as unreachable, so
 * commands wait. They wait for the whole attempt if we have no account at that
 * tracker or session_dht_expect() was called; otherwise for 10 s after the
 * start, and for 2.5 s after a lost connection.
 *
 * A `pin` is a tracker's fingerprint in hex. Only its first half counts, except
 * in session_dht_line().
 */
#ifndef P2P_ENGINE_SESSION_DHT_H
#define P2P_ENGINE_SESSION_DHT_H

#include <stdbool.h>

struct session;
struct tunnel;

/* Call before session_start(), or no name is dialled. The arguments are those
 * of dht_dialer_set(). */
void session_dht_set(struct session *s, const char *setting,
                     void (*on_first_use)(void *arg), void *arg);

/* Returns the tracker address to give to users, which includes the pin because
 * a DHT name is useless without it. It holds `name` and the first word of
 * `addresses`, unless that is a loopback address or a DHT name. For either,
 * NULL stands for the session's own value. Returns NULL if there is no name or
 * no complete pin. The caller frees the result. */
char *session_dht_line(const struct session *s, const char *pin,
                       const char *addresses, const char *name);

/* The same for the tracker with `pin`, also if it has no DHT name. NULL if that
 * tracker was forgotten. */
char *session_dht_pinned_address(const struct session *s, const char *pin);

/* As dht_dialer_retire(). */
void session_dht_retire(struct session *s, const char *pin);

/* Whether the tracker runs on this computer. */
bool session_dht_is_own(const struct session *s, const char *pin);

/* As dht_dialer_take_first_use(), if that tracker is on another computer. */
bool session_dht_take_first_use(struct session *s, const char *pin);

/* Add a name that came with a tracker address, and try it next. */
void session_dht_add(struct session *s, const char *pin, const char *name);

/* As session_dht_add(), when a command is waiting for that tracker: hurry the
 * attempt, and let commands wait for all of it. Returns false if the session's
 * list has no address of that tracker. */
bool session_dht_expect(struct session *s, const char *pin, const char *name);

/* Store the name for the next start, even without a login at that tracker. */
void session_dht_keep(struct session *s, const char *pin);

/* Call dht_dialer_hurry() for each tracker whose DHT attempt has failed,
 * because somebody needs the trackers now. */
void session_dht_hurry(struct session *s, bool is_forced);

/* As dht_dialer_restart(). */
void session_dht_restart(struct session *s, const char *pin);

/* The tracker's DHT name; NULL if it has none, or the name is retired. */
const char *session_dht_name(const struct session *s, const char *pin);

/* As dht_dialer_step() and dht_dialer_failure(); each may return NULL. */
const char *session_dht_step(const struct session *s, const char *pin);
const char *session_dht_failure(const struct session *s, const char *pin);

/* The DHT name of the open uplink whose uplink_far_end() is `far_end`. NULL if
 * there is no such uplink, or it uses TCP. */
const char *session_dht_name_at(const struct session *s, const char *far_end);

/* Whether the groups of this tracker may use the DHT: the tracker must have a
 * name, and net.dht must be on. */
bool session_dht_is_allowed(const struct session *s, const char *pin);

/* As dht_dialer_use_tunnel(), or NULL unless session_dht_is_allowed(). Cancel
 * all calls on the tunnel before session_free(). */
struct tunnel *session_dht_use_tunnel(struct session *s, const char *pin);

#endif /* P2P_ENGINE_SESSION_DHT_H */
