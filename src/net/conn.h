/* SPDX-License-Identifier: MIT */
/* conn: one TLS connection on a loop (or clear TCP, for the tracker's HTTP).
 *
 * Happy path: conn_new on a connected non-blocking descriptor -> handshake ->
 * on_open -> on_readable whenever bytes can be read with conn_read() ->
 * conn_write()/conn_write_take() queue bytes, which leave at the end of the
 * loop turn; on_drained after bytes were sent and fewer than CONN_LOW_WATER are
 * left -> conn_close.
 * Failures: on_close(code, why) exactly once: handshake refused or timed out,
 * reset, end of stream. A TLS 1.3 client may see the refusal of its
 * certificate only on the first read: that also arrives as on_close with
 * P2P_ETLS. After on_close, or after calling conn_close() oneself (no callback
 * then), the conn must be released with conn_free(); both are allowed inside
 * any callback of the same conn.
 * When the other side ends its stream, queued bytes are still sent (it may have
 * closed one direction only), then on_close(P2P_ECLOSED) follows. A turn moves
 * at most 1 MiB each way per conn, so that others on the loop get their turn.
 * Sending never raises SIGPIPE; the programs ignore it at their start all the
 * same, for pipes and terminals.
 * Renegotiated want-read/want-write is handled inside.
 */
#ifndef P2P_NET_CONN_H
#define P2P_NET_CONN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "util/way.h"

struct conn;
struct loop;
struct opening;
struct tlsctx;
struct cert;

enum {
    CONN_LOW_WATER = 256 * 1024, /* bytes; below this on_drained runs */
    CONN_RECORD = 16384,         /* bytes of a full TLS record */
    CONN_ADDRESS_MAX = 64,       /* "[v6]:port" with NUL */
};

struct conn_ops {
    void (*on_open)(void *arg);
    void (*on_readable)(void *arg);
    void (*on_drained)(void *arg); /* may be NULL */
    void (*on_close)(void *arg, int code, const char *why);
    /* The other side ended its stream while we were paused: what we do for it
     * may be in vain. It can still read. May be NULL. */
    void (*on_ended)(void *arg);
};

/* This line came instead of TLS. `fd` is taken; the conn is closed, and is to
 * be freed. */
typedef void (*conn_opening_cb)(void *arg, int fd, const struct opening *o);

struct conn_setup {
    struct loop *loop;
    int fd;             /* connected, non-blocking; taken on success */
    struct tlsctx *tls; /* NULL: clear text; referenced while in use */
    bool is_server;
    bool is_mostly_idle; /* one of thousands: it never keeps buffers */
    bool offers_trunk;   /* client only; see conn_is_trunk() */
    const char *sni;     /* client only; may be NULL */
    const struct conn_ops *ops;
    void *arg;
    conn_opening_cb on_opening; /* server with TLS only; may be NULL */
};

/* Start the handshake (or, without TLS, open at the next loop turn). Never
 * NULL. Callbacks only run from the loop, never inside this call. */
struct conn *conn_new(const struct conn_setup *setup);

/* Stop all activity; queued bytes are dropped. No callback runs afterwards. */
void conn_close(struct conn *c);

/* The same, and what the kernel has not sent yet is dropped too. */
void conn_cut(struct conn *c);

/* Send what is queued, say so (close_notify, FIN) and wait a moment for the
 * other side to close; on_close(0) follows, or an error. Nothing is read any
 * more. */
void conn_finish(struct conn *c);
void conn_free(struct conn *c); /* NULL is allowed; closes when needed */

/* Change who is called, e.g. when a handshake object hands over. */
void conn_set_ops(struct conn *c, const struct conn_ops *ops, void *arg);

/* Read up to `size` bytes (straight into the caller's memory). Returns > 0, or
 * P2P_EAGAIN; the caller reads until P2P_EAGAIN or stops with conn_pause().
 * Errors and the end of the stream also give P2P_EAGAIN here and arrive as
 * on_close from the loop. */
ssize_t conn_read(struct conn *c, void *data, size_t size);

/* Do not call on_readable until conn_resume(); resume delivers what is already
 * decrypted inside OpenSSL too. */
void conn_pause(struct conn *c);
void conn_resume(struct conn *c);

/* Whether the other side has ended its stream, also as seen while paused, when
 * what it sent before is still to be read. */
bool conn_has_ended(const struct conn *c);

/* False when it has broken, and what is written would be dropped. */
bool conn_takes_writes(const struct conn *c);

/* Queue a copy of `size` bytes. Small writes of one loop turn leave together
 * in full records at the end of the turn. */
void conn_write(struct conn *c, const void *data, size_t size);

/* Queue without copying; `release(arg)` runs on the loop's thread when the
 * bytes are sent or the conn is closed, inside this call when it is closed
 * already. */
void conn_write_take(struct conn *c, const void *data, size_t size,
                     void (*release)(void *arg), void *arg);
size_t
conn_queued(const struct conn *c); /* bytes not yet given to the kernel */

/* Bytes that may wait in the kernel for their turn on the line; 0: as many as
 * it likes, which costs least. What is there cannot be taken back, and what is
 * more urgent comes behind it. */
void conn_set_unsent(struct conn *c, unsigned bytes);

/* Bytes in the kernel that did not arrive yet. */
size_t conn_unacked(const struct conn *c);

/* Totals of payload bytes. */
uint64_t conn_bytes_in(const struct conn *c);
uint64_t conn_bytes_out(const struct conn *c);

/* After on_open. The other side's certificate (cert_free() it; NULL without),
 * the item that an incoming one named
 * (see tlsctx_sni()), "addr:port" of the other side, smoothed round-trip time
 * of the kernel in microseconds (0 unknown). */
struct cert *conn_peer_cert(const struct conn *c);
bool conn_sni(const struct conn *c, char out[41]);
const char *conn_address(const struct conn *c);
uint16_t conn_own_port(const struct conn *c);
/* TCP repeats itself, and has heard nothing for `ms`: the computer there is
 * gone, not a program slow. */
bool conn_is_unheard(const struct conn *c, uint32_t ms);
bool conn_is_stranded(const struct conn *c); /* see interfaces_have() */
uint32_t conn_rtt_us(const struct conn *c);

/* Whether random packet loss limits what it sends (loss/tcp_loss.h). */
bool conn_is_lossy(const struct conn *c);
bool conn_is_trunk(const struct conn *c); /* see tlsctx_is_trunk() */

/* WAY_DIRECT, until who knows better says so. */
const struct way *conn_way(const struct conn *c);
void conn_set_way(struct conn *c, const struct way *way);

/* Move an open connection to another thread's loop: conn_detach takes it off
 * its loop and returns it as a parcel (bytes still queued travel along);
 * conn_attach, on the new owner, gives it its new loop and callbacks and calls
 * on_readable once from that loop. A parcel nobody attaches: conn_free(). */
struct conn *conn_detach(struct conn *c);
void conn_attach(struct conn *parcel, struct loop *l,
                 const struct conn_ops *ops, void *arg);

/* ---- A conn without a socket of its own --------------------------------
 *
 * Something else carries its bytes: a trunk, or another thread. It is open from
 * the start and stays on its loop. Its user calls conn_set_ops() or
 * conn_attach() at once, and never conn_finish() or conn_detach(). */

enum conn_measure {
    CONN_QUEUED,
    CONN_UNACKED,
    CONN_RTT_US,
    CONN_STRANDED,
    CONN_HEARD_MS,
    CONN_LOSSY,
};

/* What the functions above come to. close() is the last call, and comes also
 * after conn_tell_ended(). */
struct conn_via {
    ssize_t (*read)(void *arg, void *data, size_t size);
    void (*write)(void *arg, const void *data, size_t size);
    void (*lend)(void *arg, const void *data, size_t size,
                 void (*release)(void *owner), void *owner);
    void (*pause)(void *arg, bool is_paused);
    void (*set_unsent)(void *arg, unsigned bytes);
    int64_t (*measure)(void *arg, enum conn_measure what);
    void (*close)(void *arg, bool is_cut);
};

/* Who is at the other end. */
struct conn_far {
    struct cert *cert; /* owned; may be NULL */
    char address[CONN_ADDRESS_MAX];
    struct way way;
};
void conn_get_far(const struct conn *c, struct conn_far *out);

struct conn *conn_new_via(struct loop *l, const struct conn_via *via, void *arg,
                          const struct conn_far *far);

/* For the carrier. The first two call the user now, who may free the conn;
 * on_close comes from the loop. */
void conn_tell_readable(struct conn *c);
void conn_tell_drained(struct conn *c);
void conn_tell_ended(struct conn *c, int code, const char *why);

/* When the carrier last brought anything, for whomever; 0 without one. */
int64_t conn_shared_heard_ms(const struct conn *c);

/* A socket pair may stand for a connection to another computer.
 *
 * Another process carries its bytes (tunnel/tunnel.h), so the kernel knows
 * neither who is at the far end nor how the line does. Whoever hands out the
 * descriptor says so here. A conn on it then answers conn_address(),
 * conn_rtt_us() and conn_is_unheard() as one on TCP does; conn_own_port() is 0.
 *
 * Nothing is to be released: what was said ends when the descriptor is closed.
 * It does not pass to a copy by dup(). Any thread may call.
 */

struct sockaddr_storage;

/* `fd` leads to `address`, which is "ip:port". Before it is handed out. */
void carried_add(int fd, const char *address);

/* News of the path to `address`, for all descriptors that lead there.
 * `unacked_ms`: for how long data has waited for an acknowledgement; 0 when
 * none waits. Above 0 it counts on by itself, so report when the path falls
 * silent, when it answers again, and when the round trip has changed much. */
void carried_report(const char *address, uint32_t rtt_us, uint32_t unacked_ms);

/* The far end has acknowledged the first `bytes` that were written to the
 * socket with that inode number. */
void carried_report_acked(uint64_t inode, uint64_t bytes);

/* Was `fd` added? Then no TCP port is at either end. */
bool carried_has(int fd);
bool carried_leads_to(const char *address); /* was one added for it? */

/* In place of getpeername() and TCP_INFO, for a socket of either kind. */
bool carried_get_peer(int fd, struct sockaddr_storage *out);
uint32_t carried_rtt_us(int fd); /* 0: unknown */

/* As conn_unacked(). `written` counts all bytes that `fd` has taken. */
size_t carried_unacked(int fd, uint64_t written);

#endif /* P2P_NET_CONN_H */
