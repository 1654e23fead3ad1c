/* SPDX-License-Identifier: MIT */
/* helper: state shared within the NAT traversal process (main.h). main.c runs
 * the loop and the DHT, and reads the parent's messages. incoming.c and
 * outgoing.c connect by DHT name; peer_punch.c connects peers without one. */
#ifndef P2P_NAT_HELPER_H
#define P2P_NAT_HELPER_H

#include <sys/queue.h>

#include "nat/caller.h"
#include "nat/path.h"
#include "nat/record.h"
#include "tunnel/message.h"

enum {
    /* How long a path without streams, or a helper without work, is kept for
     * the next connection. The callee's side of a path waits twice as long. */
    HELPER_LINGER_MS = 30000,
};

struct helper {
    struct loop *loop;
    struct udp_endpoint *endpoint;
    struct dht *dht;
    struct bootstrap *bootstrap;
    struct timer *timer;
    struct path_addresses own_ip6;
    bool has_sent;          /* the current sockets have sent to the DHT */
    int send_error;         /* errno of the last send to the DHT, or 0 */
    int64_t replied_at;     /* time of the DHT's last reply, or 0 */
    unsigned address_users; /* see helper_hold_address() */

    LIST_HEAD(, incoming) incoming;
    LIST_HEAD(, outgoing) outgoing;
    LIST_HEAD(, peer_punch) meetings;
    LIST_HEAD(, helper_path) paths;

    struct caller_history history;
    int64_t busy_until;
    bool told_idle;
};

/* Send a message to the parent, with the descriptor `fd` unless that is -1, and
 * close `fd`. Blocks while the parent's socket is full. */
void helper_tell(const struct tunnel_message *message, int fd);
bool helper_is_parent_behind(void); /* whether helper_tell() may block */
/* Send the DHT nodes that have answered to the parent, which caches them. */
void helper_tell_nodes(const struct helper *h);

/* Run publishers, callers and the DHT in the loop's next turn. */
void helper_wake(struct helper *h);

/* Forget our public IPv4 address, so that it is learnt from the DHT again, and
 * reread our IPv6 address. */
void helper_look_around(struct helper *h);

/* Like helper_look_around(), but also replace the IPv4 sockets if they have
 * been used, and resolve the bootstrap nodes again. */
void helper_renew(struct helper *h);

/* Call these before and after an attempt that gives our address to a peer. The
 * first calls helper_renew(), unless another attempt or a published name relies
 * on the current sockets. Since the last attempt, our NAT may have changed its
 * address, dropped our mapping, or blocked our port with an entry for an
 * unsolicited probe. */
void helper_hold_address(struct helper *h);
void helper_release_address(struct helper *h);

/* The current time, our addresses, and the likely cause of a DHT failure. */
struct meet_now helper_now(const struct helper *h);

/* ---- A path, and whom it serves ---- */

struct helper_path;

/* Each hook may be NULL. All but on_end may free the path. */
struct helper_path_hooks {
    void (*on_open)(void *arg, struct helper_path *p);
    /* The peer has opened a stream. The hook takes ownership of `fd`. */
    void (*on_stream)(void *arg, struct helper_path *p, int fd);
    void (*on_stall)(void *arg, struct helper_path *p, bool is_stalled);
    /* The path is freed after this hook returns; the hook must not free it. */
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

/* Start a path (path.h) whose round trip and progress are reported to the
 * parent. It ends by itself once it has had no streams for a while (see
 * HELPER_LINGER_MS). */
struct helper_path *helper_path_new(struct helper *h,
                                    const struct path_plan *plan,
                                    const struct helper_path_hooks *hooks,
                                    void *arg);

/* Close and free the path without running a hook. NULL is allowed. */
void helper_path_free(struct helper_path *p);

/* Give up ownership: no more hooks run, and the path frees itself once it has
 * no streams. */
void helper_path_release(struct helper_path *p);

/* Pass the stream `fd` of this path to the parent, in a message with `type` and
 * `id`. Closes `fd`. */
void helper_path_hand_over(struct helper_path *p, enum tunnel_message_type type,
                           uint32_t id, int fd);

#endif /* P2P_NAT_HELPER_H */
