/* SPDX-License-Identifier: MIT */
/* server: the thread p2p-serve: listens, accepts TLS, reads the handshake, and
 * serves complete items. The trunks of all who call live here. For an item that
 * is still being loaded a channel is ferried to p2p-dl, and a connection of its
 * own is handed over.
 *
 * An item that the index offers needs no entry here. When a member asks for it,
 * the connection waits for p2p-dl to open it.
 *
 * All functions are called on p2p-dl's thread and travel as messages; calls
 * back run on p2p-dl's loop. No object is touched by both threads, except
 * content, membership and index_find_offered(), which are made for that.
 */
#ifndef P2P_ENGINE_SERVER_H
#define P2P_ENGINE_SERVER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct server;
struct budget;
struct index;
struct loop;
struct opening;
struct disk;
struct content;
struct membership;
struct conn;
struct err;
struct rows;
struct swarm_stats;
struct swarm_tally;
struct peermsg_history;

enum { SERVER_WAITING_EACH = 256 /* connections, while one item opens */ };

struct server_ops {
    /* A connection for an item that was announced with server_expect(). Taken:
     * hand it to swarm_add_incoming(). */
    void (*on_incoming)(void *arg, const uint8_t hash[32], struct conn *parcel,
                        const uint8_t handshake[68]);
    /* A member waits for an item that the index offers: server_serve(),
     * server_expect() or server_withdraw() must follow. */
    void (*on_wanted)(void *arg, const uint8_t hash[32]);
    /* The answer to server_rest(). Unless it is busy it has no entry any more,
     * and `total_up` bytes were sent of it. */
    void (*on_rested)(void *arg, const uint8_t hash[32], bool is_busy,
                      uint64_t total_up);
    /* A complete item is no longer what was hashed, or cannot be read. */
    void (*on_changed)(void *arg, const uint8_t hash[32], const char *why);
    /* Somebody connected for a served item: its numbers begin to change. May
     * be NULL. */
    void (*on_busy)(void *arg);
    /* A connection began with this line instead of TLS; `fd` is taken. May be
     * NULL. */
    void (*on_opening)(void *arg, int fd, const struct opening *o);
    /* As in struct swarm_ops. May be NULL. */
    void (*on_tally)(void *arg, const uint8_t hash[32],
                     const struct swarm_tally *y);
    void (*on_stranger)(void *arg, const char *group);
    void (*on_history)(void *arg, const char *group, const uint8_t hash[32],
                       uint64_t ticket, const char *user,
                       const struct peermsg_history *h);
};

struct server_setup {
    struct loop *loop; /* p2p-dl's, for calls back */
    struct disk *disk;
    struct index *index;    /* or NULL */
    const char *host;       /* "" = all addresses */
    uint16_t port;          /* 0 = a free one */
    const uint8_t *peer_id; /* 20 bytes, copied */
    const struct server_ops *ops;
    void *arg;
};

/* Listen and start the thread. P2P_EBUSY with a sentence when the port is
 * taken. */
int server_new(const struct server_setup *setup, struct server **out,
               struct err *e);
uint16_t server_port(const struct server *s);
const char *server_host(const struct server *s); /* "" = all addresses */

/* Stop the thread, close all connections, release everything. Blocks until the
 * thread has ended. */
void server_free(struct server *s);

/* Treat a connection as if it had come to our port; `fd` is taken. */
void server_take(struct server *s, int fd, bool is_relayed);

/* Serve a complete item from now on. Both are referenced. */
void server_serve(struct server *s, struct content *c, struct membership *m);

/* Hand over connections for this item (it is being loaded on p2p-dl). */
void server_expect(struct server *s, const uint8_t hash[32],
                   struct membership *m);

/* Neither any more: its connections end, new ones are refused. */
void server_withdraw(struct server *s, const uint8_t hash[32]);

/* Release the content of an item, unless somebody is connected or refused. */
void server_rest(struct server *s, const uint8_t hash[32]);

/* Withdraw all of a group (NULL: of each), and forget its membership. */
void server_close_group(struct server *s, const char *group);

/* This computer has other addresses: trunks to one that is gone end. */
void server_moved(struct server *s);

/* New speed limits. It is referenced. */
void server_set_budget(struct server *s, struct budget *b);

/* A new membership for all items of its group. */
void server_set_membership(struct server *s, struct membership *m);

/* As swarm_answer_history(). */
void server_answer_history(struct server *s, const uint8_t hash[32],
                           uint64_t ticket, const struct peermsg_history *h);

/* Numbers for the screen, answered later on p2p-dl's loop: one call of `cb`
 * with everything served (stats by hash; peers of the one item `detail`, NULL
 * for none). Arrays are valid during the call. */
struct server_item_stats {
    uint8_t hash[32];
    const struct swarm_stats *stats;
};
typedef void (*server_stats_cb)(void *arg,
                                const struct server_item_stats *items,
                                size_t count, struct rows *peers);
typedef void (*server_takers_cb)(void *arg, struct rows *takers);
void server_ask_stats(struct server *s, const uint8_t *detail,
                      server_stats_cb cb, void *arg);

/* Whom something is being sent to, in the same way: ROWS_TAKERS. */
void server_ask_takers(struct server *s, server_takers_cb cb, void *arg);

/* End the connections of a user for a served item and refuse new ones for
 * SWARM_REFUSED_MS. */
void server_drop_user(struct server *s, const uint8_t hash[32],
                      const char *user);

#endif /* P2P_ENGINE_SERVER_H */
