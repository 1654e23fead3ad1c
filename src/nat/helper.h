/* SPDX-License-Identifier: MIT */
/* helper: state shared within the NAT traversal process. main.c has the loop,
 * the DHT and the parent's messages; incoming.c and outgoing.c connect by DHT
 * name; peer_punch.c connects peers without one. */
#ifndef P2P_NAT_HELPER_H
#define P2P_NAT_HELPER_H

#include <sys/queue.h>

#include "nat/path.h"
#include "nat/record.h"
#include "tunnel/message.h"

enum {
    /* A path without streams, or a helper without work, waits so long for the
     * next call. */
    HELPER_LINGER_MS = 30000,
};

struct helper {
    struct loop *loop;
    struct udp_endpoint *endpoint;
    struct dht *dht;
    struct bootstrap *bootstrap;
    struct timer *timer;
    struct path_addresses own_ip6;
    bool has_sent;          /* to the DHT, from the present sockets */
    int send_error;         /* errno of the last packet to the DHT, or 0 */
    int64_t replied_at;     /* the DHT's last reply, or 0 */
    unsigned address_users; /* see helper_hold_address() */

    LIST_HEAD(, incoming) incoming;
    LIST_HEAD(, outgoing) outgoing;
    LIST_HEAD(, peer_punch) meetings;
    LIST_HEAD(, helper_path) paths;

    int64_t busy_until;
    bool told_idle;
};

/* Tell the parent. Takes `fd`, which may be -1. */
void helper_tell(const struct tunnel_message *message, int fd);
bool helper_is_parent_behind(void); /* with reading those messages */
void helper_tell_nodes(const struct helper *h);

/* Run publishers, callers and the DHT in the loop's next turn. */
void helper_wake(struct helper *h);

/* Find out our own addresses anew. */
void helper_look_around(struct helper *h);

/* The same, with new sockets and the first nodes' present addresses. */
void helper_renew(struct helper *h);

/* Around an attempt that tells our address to others. It gets new sockets
 * unless somebody relies on the present ones: since the last attempt our router
 * may have got another address, forgotten our port, or spoilt it by remembering
 * a probe. */
void helper_hold_address(struct helper *h);
void helper_release_address(struct helper *h);

struct meet_now helper_now(const struct helper *h);

/* ---- A path, and whom it serves ---- */

struct helper_path;

/* Each may be NULL, and may free the path. */
struct helper_path_hooks {
    void (*on_open)(void *arg, struct helper_path *p);
    /* Takes `fd`. */
    void (*on_stream)(void *arg, struct helper_path *p, int fd);
    void (*on_stall)(void *arg, struct helper_path *p, bool is_stalled);
    /* The path is freed after this; the hook must not do it. */
    void (*on_end)(void *arg, struct helper_path *p, enum path_end why);
};

struct helper_path {
    LIST_ENTRY(helper_path) entry;
    struct helper *helper;
    struct path *path;
    const struct helper_path_hooks *hooks;
    void *arg;
    struct timer *check;
    int64_t linger_ms, used_at;
    int64_t told_rtt_us;
    bool is_stalled;
};

/* It ends by itself when it has had no stream for a while. */
struct helper_path *helper_path_new(struct helper *h,
                                    const struct path_plan *plan,
                                    const struct helper_path_hooks *hooks,
                                    void *arg);

/* No hook runs. NULL is allowed. */
void helper_path_free(struct helper_path *p);

/* No more hooks; it ends with its last stream. */
void helper_path_release(struct helper_path *p);

/* Pass a stream of this path to the parent. Takes `fd`. */
void helper_path_hand_over(struct helper_path *p, enum tunnel_message_type type,
                           uint32_t id, int fd);

#endif /* P2P_NAT_HELPER_H */
