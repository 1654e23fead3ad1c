/* SPDX-License-Identifier: MIT */
/* transfer_receipt: what a transfer has got and given goes into its receipt and
 * into the diary.
 */
#ifndef P2P_ENGINE_TRANSFER_RECEIPT_H
#define P2P_ENGINE_TRANSFER_RECEIPT_H

#include <stdint.h>

struct core;
struct event_pieces;
struct index_row;
struct receipt_report;
struct swarm_tally;
struct transfer;

enum { TRANSFER_RECEIPT_MS = 2000 /* between two writes while it loads */ };

void transfer_receipt_open(struct transfer *t);
void transfer_receipt_save(struct transfer *t); /* if it has changed */
void transfer_receipt_finish(struct transfer *t);

/* Tell the user if the finished update has moved files to the trash. */
void transfer_receipt_tell_removed(const struct transfer *t);

/* Keep what the sharing of a folder found; it is copied. */
void transfer_receipt_set_report(struct transfer *t,
                                 const struct receipt_report *report);
const struct receipt_report *transfer_receipt_report(const struct transfer *t);

/* For struct swarm_ops. */
void transfer_receipt_tally(void *transfer, const struct swarm_tally *y);
void transfer_receipt_given(void *transfer, uint32_t piece, const char *user,
                            uint32_t reused);

/* Name the senders in the picture of an item, which may be idle. */
void transfer_receipt_fill_pieces(struct core *c, const struct index_row *row,
                                  struct event_pieces *p);

/* Answers with ROWS_PIECES. */
void transfer_receipt_reply(struct transfer *t, uint64_t request);

#endif /* P2P_ENGINE_TRANSFER_RECEIPT_H */
