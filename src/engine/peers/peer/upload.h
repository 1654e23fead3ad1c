/* SPDX-License-Identifier: MIT */
/* upload: what one connection asks of us: a queue of requests, runs read from
 * disk in wire-ready form, and hash requests. Knows the connection only to
 * queue bytes.
 *
 * A request waits as 12 bytes; data is read when its turn comes, up to 256 KiB
 * at once, with room for the headers between the blocks, and goes to the
 * connection without another copy. What is in memory is read here and now, the
 * rest by a worker.
 */
#ifndef P2P_ENGINE_UPLOAD_H
#define P2P_ENGINE_UPLOAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/peers/policy/compression.h"

struct conn;
struct content;
struct disk_port;
struct hashes;
struct loop;
struct peermsg_hash_request;
struct peermsg_sums_range;
struct row_peer;
struct runpool;
struct upload;

enum {
    UPLOAD_QUEUE = 2048,          /* requests that wait; more are rejected */
    UPLOAD_RUNS = 2,              /* runs being read or sent at once */
    UPLOAD_SAMPLE_MS = 200,       /* for measuring the rate */
    UPLOAD_RUN_MS = 20,           /* a run is so short that it leaves by then:
                                      what is in one cannot be canceled */
    UPLOAD_LAG_MS = 2000,         /* for one block: the taker lags */
    UPLOAD_UNSENT = 16384,        /* bytes in the kernel for a slow line */
    UPLOAD_HASH_QUEUE = 128,      /* hash requests that wait; more end it */
    UPLOAD_BACKLOG = 1024 * 1024, /* bytes unsent above which hashes wait */
    UPLOAD_HASH_REJECTS = 8,      /* impossible hash requests end it; old
                                     libtorrent repeats a rejected one for ever */
    UPLOAD_REJECT_MS = 3000,      /* so a rejection is slow to leave */
    /* Rejected block requests end it. A choke can cross a full queue of them.
     */
    UPLOAD_BAD_PER_MINUTE = 2 * UPLOAD_QUEUE,
};

struct upload_ops {
    /* Data could not be read: P2P_EVERIFY when the file changed. */
    void (*on_unreadable)(void *arg, uint32_t piece, int code, const char *why);
    /* A piece of a complete item proved bad, or is good again. */
    void (*on_offer)(void *arg, uint32_t piece, bool has);
    void (*on_sent)(void *arg, size_t bytes); /* payload, to the kernel */
};

struct upload_setup {
    struct loop *loop;
    struct conn *conn;
    struct disk_port *port;
    struct content *content; /* referenced */
    struct hashes *hashes;   /* referenced */
    struct runpool *pool;    /* outlives the upload */
    bool fast;               /* BEP 6: rejects are understood */
    int64_t now_ms;
    const struct upload_ops *ops;
    void *arg;
};
struct upload *upload_new(const struct upload_setup *setup);
/* The connection is gone: nothing is sent any more; totals stay. */
void upload_stop(struct upload *u);
void upload_free(struct upload *u); /* stops; NULL is allowed */

/* Who holds it to a speed limit, and calls upload_pump() when more may go. */
struct upload_gate {
    unsigned (*allow)(void *arg, unsigned blocks); /* how many of them */
    void (*spend)(void *arg, size_t bytes);
    void (*on_saved)(void *arg, size_t bytes); /* of those, by compression */
    /* For hashes and sums, besides: whether an answer may be begun now, and
     * what it has cost. */
    bool (*may_answer)(void *arg);
    void (*on_answer)(void *arg, size_t bytes, int64_t work_us);
};
void upload_set_gate(struct upload *u, const struct upload_gate *gate,
                     void *arg);

/* The owner's part in compression. Both are called once for each run. */
struct upload_compression {
    enum compression_level (*choose)(void *arg);
    /* Compression has saved `saved` of the run's `bytes` of payload. */
    void (*on_run)(void *arg, size_t bytes, size_t saved);
};
/* `id` is the one that the peer gave to p2p_zstd; 0 turns compression off. */
void upload_set_compression(struct upload *u, uint8_t id,
                            const struct upload_compression *ops, void *arg);

/* Choking rejects what waits. A new upload is choked. */
void upload_set_choked(struct upload *u, bool choked);
bool upload_is_lossy(const struct upload *u); /* as conn_is_lossy() */
bool upload_is_choked(const struct upload *u);

/* A request arrived. 0, or P2P_EPROTO when the other side asks too much that
 * cannot be served. */
int upload_request(struct upload *u, uint32_t piece, uint32_t begin,
                   uint32_t length, int64_t now_ms);
void upload_cancel(struct upload *u, uint32_t piece, uint32_t begin,
                   uint32_t length);
int upload_hash_request(struct upload *u, const struct peermsg_hash_request *r,
                        int64_t now_ms);

/* A request for rolling sums waits with those for hashes. `id` is the one that
 * the peer gave to p2p_sums. */
int upload_sums_request(struct upload *u, uint8_t id,
                        const struct peermsg_sums_range *r, int64_t now_ms);

/* Go on: the connection's queue fell, or time passed. */
void upload_pump(struct upload *u);
void upload_tick(struct upload *u, int64_t now_ms);

/* More than a block is on its way, which a choke does not stop. Asks the
 * kernel.
 */
bool upload_is_sending(const struct upload *u);
/* Nothing waits, is read or hashed. */
bool upload_is_idle(const struct upload *u);
/* Of the piece that was begun last nothing is missing. */
bool upload_is_between(const struct upload *u);
uint32_t
upload_piece(const struct upload *u); /* begun last; UINT32_MAX: none */
size_t upload_waiting(const struct upload *u); /* requests */
size_t upload_waiting_bytes(const struct upload *u);
uint32_t upload_waiting_piece(const struct upload *u, size_t i);
uint64_t upload_total(const struct upload *u); /* bytes of payload */
uint64_t upload_begun(const struct upload *u); /* with those being sent */

/* The payload of the runs that are being read or sent, after compression. */
uint64_t upload_pending_on_wire(const struct upload *u);
/* As compression_file_bytes(). */
uint64_t upload_file_bytes(const struct upload *u, uint64_t wire_bytes);

/* The pieces of which something left lately. */
void upload_fill_given(const struct upload *u, struct row_peer *row);

/* It is sending, but no block has left for UPLOAD_LAG_MS. */
bool upload_is_lagging(const struct upload *u);

#endif /* P2P_ENGINE_UPLOAD_H */
