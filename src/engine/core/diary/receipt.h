/* SPDX-License-Identifier: MIT */
/* receipt: who gave each piece of a download, and how long it took; of a
 * folder that was shared, what was left out. No I/O. */
#ifndef P2P_ENGINE_RECEIPT_H
#define P2P_ENGINE_RECEIPT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buf;
struct event_pieces;
struct receipt;
struct row_transfer;

enum {
    RECEIPT_GIVERS = 255, /* who come after so many are not named */
    RECEIPT_NAMED = 4,    /* in a sentence */
};

/* What the last sharing of a folder found. */
struct receipt_report {
    char *left_out; /* as leftout_text() gives it; NULL: no report */
    char *lost;     /* likewise, of lost_content.h; not kept */
    uint32_t left_out_count, litter, hidden;
    uint64_t request; /* the command that is answered with it; not kept */
};

/* `kept` is what receipt_pack() gave, or NULL. */
struct receipt *receipt_new(uint32_t piece_count, const uint8_t *kept,
                            size_t size);
void receipt_free(struct receipt *r); /* NULL is allowed. */
void receipt_pack(const struct receipt *r, struct buf *out);

/* Before receipt_piece(): so much of it came from an older version. The count
 * begins anew after receipt_finish(). */
void receipt_reuse(struct receipt *r, uint64_t bytes);

bool receipt_is_blank(const struct receipt *r); /* nothing has come yet */

/* A piece is verified; `user` may be NULL. */
void receipt_piece(struct receipt *r, uint32_t piece, uint32_t bytes,
                   const char *user);

/* Something came in the `ms` before `now_ms`; no moment counts twice. */
void receipt_loading(struct receipt *r, int64_t now_ms, int64_t ms);
void receipt_holder(struct receipt *r, const char *user, int64_t time);
void receipt_finish(struct receipt *r, int64_t time);

void receipt_set_report(struct receipt *r,
                        const struct receipt_report *report); /* copied */
const struct receipt_report *receipt_report(const struct receipt *r);

const char *receipt_giver(const struct receipt *r,
                          uint32_t piece); /* or NULL */
void receipt_fill_row(const struct receipt *r, struct row_transfer *row);

/* Name the senders in a picture whose `source` tells which pieces are here. */
void receipt_fill_pieces(const struct receipt *r, struct event_pieces *p);

#endif /* P2P_ENGINE_RECEIPT_H */
