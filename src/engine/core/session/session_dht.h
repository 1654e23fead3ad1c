/* SPDX-License-Identifier: MIT */
/* session_dht: trackers of a session that have a name in the DHT.
 *
 * A session dials the name while no address of that tracker answers. The uplink
 * keeps its address, and uplink_far_end() is then that of a UDP path: the
 * tracker takes no TCP call there, and sees no TCP port of ours.
 *
 * While a first attempt is awaited the tracker has no problem yet, so commands
 * wait: for the whole attempt where there is no account or session_dht_expect()
 * was called, else for 10 s after the start and 2.5 s after a loss.
 *
 * A `pin` is hex, and only its first half counts.
 */
#ifndef P2P_ENGINE_SESSION_DHT_H
#define P2P_ENGINE_SESSION_DHT_H

#include <stdbool.h>

struct session;
struct tunnel;

/* Before session_start(); as dht_dialer_set(). Without it no name is called. */
void session_dht_set(struct session *s, const char *setting,
                     void (*on_first_use)(void *arg), void *arg);

/* A tracker's line, since its name is of no use without the pin; free() it.
 * It has the first word of `addresses`, and `name`. For NULL the session's own
 * are taken. NULL if there is no name. */
char *session_dht_line(const struct session *s, const char *pin,
                       const char *addresses, const char *name);

/* As dht_dialer_retire(). */
void session_dht_retire(struct session *s, const char *pin);

/* Does that tracker run on this computer? */
bool session_dht_is_own(const struct session *s, const char *pin);

/* As dht_dialer_take_first_use(), if that tracker is on another computer. */
bool session_dht_take_first_use(struct session *s, const char *pin);

/* A line has this name. */
void session_dht_add(struct session *s, const char *pin, const char *name);

/* The same, and its reader waits. False if no address of the list
 * is of that tracker. */
bool session_dht_expect(struct session *s, const char *pin, const char *name);

/* Have the name at the next start, also without a login. */
void session_dht_keep(struct session *s, const char *pin);

/* Somebody wants the trackers now; as dht_dialer_hurry(). */
void session_dht_hurry(struct session *s, bool is_forced);

/* As dht_dialer_restart(). */
void session_dht_restart(struct session *s, const char *pin);

/* That tracker's name; NULL if it has none, or a retired one. */
const char *session_dht_name(const struct session *s, const char *pin);

/* As in dht_dialer.h; each may be NULL. */
const char *session_dht_step(const struct session *s, const char *pin);
const char *session_dht_failure(const struct session *s, const char *pin);

/* The name to dial for this uplink_far_end(); NULL if TCP leads there. */
const char *session_dht_name_at(const struct session *s, const char *far_end);

/* May the groups of this tracker use the DHT? It needs a name, and net.dht. */
bool session_dht_is_allowed(const struct session *s, const char *pin);

/* As dht_dialer_use_tunnel(); NULL if that is not allowed. Cancel its calls
 * before session_free(). */
struct tunnel *session_dht_use_tunnel(struct session *s, const char *pin);

#endif /* P2P_ENGINE_SESSION_DHT_H */
