/* SPDX-License-Identifier: MIT */
/* pending_window: schedules the pending downloads that no command waits for.
 *
 * The number of concurrent transfers is limited, for small and large items
 * separately. A stalled transfer frees its slot; once many of a member's files
 * stall, the rest of them stay pending. */
#ifndef P2P_ENGINE_PENDING_WINDOW_H
#define P2P_ENGINE_PENDING_WINDOW_H

struct pending_set;

enum {
    PENDING_WINDOW_SMALL = 256,
    PENDING_WINDOW_LARGE = 32, /* besides the setting for downloads at once */
    PENDING_AUTHOR_MIN = 2, /* of each author begin, however full the window */
    PENDING_AUTHOR_SMALL = 6,  /* the same of small ones */
    PENDING_SHUFFLED = 131072, /* bytes; larger items are passed on in pieces */
    PENDING_STALLED_FEW =
        64, /* of one member: only files with a holder begin */
    PENDING_STALLED_MAX = 512, /* none does */
};

/* The callbacks of the timers in struct pending_set. */
void pending_window_on_soon(void *orders);
void pending_window_on_tick(void *orders);
void pending_window_on_retry(void *orders);

/* Post the notices of pending_store_tally(). */
void pending_window_tell(struct pending_set *all);

#endif /* P2P_ENGINE_PENDING_WINDOW_H */
