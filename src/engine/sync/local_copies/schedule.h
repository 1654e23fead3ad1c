/* SPDX-License-Identifier: MIT */
/* schedule: schedules the pending downloads that no command waits for.
 *
 * A "window" limits how many of them run at once; small and large items have
 * one each. A stalled transfer frees its slot. Once many of one author's
 * downloads are stalled, that author's others stay pending.
 */
#ifndef P2P_ENGINE_SCHEDULE_H
#define P2P_ENGINE_SCHEDULE_H

struct local_copies;

enum {
    SCHEDULE_WINDOW_SMALL = 256,
    SCHEDULE_WINDOW_LARGE = 32, /* added to the setting for downloads at once */
    /* Large downloads of each author that start even if the window is full,
     * unless the user has set the number of downloads at once. */
    SCHEDULE_AUTHOR_MIN = 2,
    /* Small downloads of each author that start even if the window is full. */
    SCHEDULE_AUTHOR_SMALL = 6,
    /* Followed items of up to this many bytes start in a different order on
     * each computer. Larger ones are passed on between members piece by
     * piece. */
    SCHEDULE_SHUFFLED = 131072,
    /* With this many stalled downloads of one author, that author's others
     * start only if the tracker counts a peer for them. */
    SCHEDULE_STALLED_FEW = 64,
    /* With this many, no more of that author's downloads start. */
    SCHEDULE_STALLED_MAX = 512,
};

/* Starts the ready downloads that fit into their windows. */
void schedule_fill(struct local_copies *all);

/* The callback of the timer `tick`. It wakes the requests that wait for it,
 * looks for stalls, resizes the authors' windows and posts notices. If no
 * download runs, it fires only when the held ones are due. */
void schedule_on_tick(void *copies);

/* Posts the summary notices for the results that request_queue_tally()
 * counted. */
void schedule_tell(struct local_copies *all);

#endif /* P2P_ENGINE_SCHEDULE_H */
