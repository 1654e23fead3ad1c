/* SPDX-License-Identifier: MIT */
/* conn_parts: what a conn is made of; for conn.c and conn_facts.c alone. */
#ifndef P2P_NET_CONN_PARTS_H
#define P2P_NET_CONN_PARTS_H

#include "net/address.h"
#include "net/loop_internal.h"
#include "net/outq.h"
#include "net/stream.h"
#include "util/state.h"
#include "util/way.h"

struct conn {
    struct loop *loop; /* NULL: a parcel between two loops */
    struct stream stream;
    struct tlsctx *tls;  /* reference; NULL: clear text */
    struct watch *watch; /* NULL: a parcel, or closed */
    struct timer *timer; /* running while an outside wait is limited */
    struct loop_task task;
    struct state state;
    struct outq out;
    const struct conn_ops *ops;
    conn_opening_cb on_opening; /* until the first bytes have come */
    void *arg;
    uint64_t bytes_in;
    uint64_t bytes_out;
    uint64_t rekey_bytes; /* sent under one key */
    uint64_t rekey_at;    /* value of bytes_out */
    uint64_t read_turn;   /* the turn that read_budget belongs to */
    size_t read_budget;   /* bytes that may still be read in it */
    int depth;            /* frames of this file that run callbacks */
    int code;             /* for on_close, when FAILED or not is_writable */
    char *why;            /* the same; owned */
    bool is_silent;       /* closed by its user: no callbacks any more */
    bool is_doomed;       /* freed inside a callback */
    bool is_paused;
    bool is_readable;    /* on_readable is due, whatever the descriptor says */
    bool is_drained;     /* the last read found no complete record */
    bool is_finishing;   /* conn_finish() during the handshake */
    bool is_half_closed; /* the descriptor reported the end while paused */
    bool at_end;         /* the other side's stream has ended */
    bool is_writable;    /* false after a failed write */
    bool is_mostly_idle;
    bool write_blocked;         /* waiting for "writable" */
    bool write_wants_read;      /* waiting for "readable" before writing */
    bool read_wants_write;      /* waiting for "writable" before reading */
    const struct conn_via *via; /* NULL: a socket, or closed by its user */
    void *via_arg;
    struct cert *via_cert; /* owned */
    struct way way;
    char address[ADDRESS_TEXT_MAX];
};

#endif /* P2P_NET_CONN_PARTS_H */
