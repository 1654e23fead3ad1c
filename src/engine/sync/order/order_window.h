/* SPDX-License-Identifier: MIT */
/* order_window: which of the orders without a command begin, and when.
 *
 * Only so many are transfers at a time, small and large ones apart. A transfer
 * that stalls leaves the window; once a member's files stall in numbers, the
 * rest of them stay rows.
 */
#ifndef P2P_ENGINE_ORDER_WINDOW_H
#define P2P_ENGINE_ORDER_WINDOW_H

struct orders;

enum {
    ORDER_WINDOW_SMALL = 256,
    ORDER_WINDOW_LARGE = 32, /* besides the setting for downloads at once */
    ORDER_AUTHOR_MIN = 2,    /* of each author begin, however full the window */
    ORDER_AUTHOR_SMALL = 6,  /* the same of small ones */
    ORDER_SHUFFLED = 131072, /* bytes; larger items are passed on in pieces */
    ORDER_STALLED_FEW = 64,  /* of one member: only files with a holder begin */
    ORDER_STALLED_MAX = 512, /* none does */
};

/* The callbacks of the timers in struct orders. */
void order_window_on_soon(void *orders);
void order_window_on_tick(void *orders);
void order_window_on_retry(void *orders);

/* Post the notices of order_book_tally(). */
void order_window_tell(struct orders *all);

#endif /* P2P_ENGINE_ORDER_WINDOW_H */
