/* SPDX-License-Identifier: MIT */
/* notify: what others learn, and lose, when a mutation is committed.
 *
 * Notices are made from the mutation and its effects, not from the session that
 * asked, so every tracker of a cluster can send them to its own sessions.
 * New passwords end logins here, and removed members leave the swarms.
 */
#ifndef P2P_TRACKER_NOTIFY_H
#define P2P_TRACKER_NOTIFY_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

struct mutation;
struct effects;
struct itemlog;
struct notify;
struct patches;
struct record_member;
struct registry;
struct client_session;
struct sessions;
struct swarmdb;
struct swarmdb_notice;

/* All are borrowed and outlive the result. */
struct notify *notify_new(struct registry *r, struct sessions *sessions,
                          struct swarmdb *swarmdb);
void notify_free(struct notify *n); /* NULL is allowed. */

/* A mutation is committed; `effects` still hold what was there before. */
void notify_applied(struct notify *n, const struct mutation *c,
                    const struct effects *effects);

/* The user came online or went offline; his groups hear of it at the next
 * notify_flush(), which the top calls once a second. */
void notify_presence(struct notify *n, const char *user_id);
void notify_flush(struct notify *n);

/* Send a notice to each session of a user. `params` is taken. */
void notify_user(struct notify *n, const char *user_id, const char *method,
                 json_t *params);

/* A member as group.members and notices show him. */
json_t *notify_member(const struct notify *n, const struct record_member *m);

/* How many members of a group are online. */
size_t notify_online(const struct notify *n, const char *group_id);

/* What changed in the lists of items, ready for questions about this group. */
struct itemlog *notify_items(struct notify *n, const char *group_id);

const struct patches *notify_patches(const struct notify *n);

/* End the login of a session: its swarms, its user's presence. */
void notify_log_out(struct notify *n, struct client_session *s);

/* For swarmdb_flush(); `arg` is the struct notify. */
void notify_swarm(void *arg, const struct swarmdb_notice *notice);

#endif /* P2P_TRACKER_NOTIFY_H */
