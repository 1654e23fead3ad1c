/* SPDX-License-Identifier: MIT */
/* follow_clock: measures how long a followed item has waited for its data. No
 * I/O; the caller supplies the time.
 *
 * The "backlog" is the pieces that were missing when the clock began. Only a
 * piece of the backlog restarts the clock, so that a daily photo cannot hide a
 * missing one. Pieces are known by their hashes, which outlast new versions and
 * renames. If the author replaces the whole backlog, as with a nightly dump
 * that never finishes, only a complete copy ends the wait.
 */
#ifndef P2P_ENGINE_FOLLOW_CLOCK_H
#define P2P_ENGINE_FOLLOW_CLOCK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buf;
struct unpack;

/* Time in the queue before other downloads' progress restarts the clock. Each
 * start and each new version queues a stuck item briefly. */
enum { FOLLOW_CLOCK_QUEUED_MS = 3600 * 1000 };

enum follow_clock_mode {
    FOLLOW_CLOCK_RUNNING,
    FOLLOW_CLOCK_QUEUED,  /* running, and the item only waits for its turn */
    FOLLOW_CLOCK_STOPPED, /* by a command of the user's */
};

enum follow_piece_state {
    FOLLOW_PIECE_NEWER, /* it joins the backlog at the next restart */
    FOLLOW_PIECE_BACKLOG,
    FOLLOW_PIECE_ARRIVED,
};

struct follow_piece {
    uint64_t id;    /* the first bytes of its hash */
    uint32_t index; /* in the version being downloaded */
    enum follow_piece_state state;
};

/* All zero is a clock that has not begun. */
struct follow_clock {
    int64_t waited_ms; /* running time since the clock began or restarted */
    int64_t queued_ms; /* the part of it that was spent in the queue */
    uint64_t version;  /* that of `pieces`; 0: no manifest has been seen */
    struct follow_piece *pieces;  /* sorted by id */
    size_t count, backlog, newer; /* of all pieces, and of those two states */
    enum follow_clock_mode mode;
    int64_t seen_ms; /* time of the last advance in this run, or 0 */
};

/* Free the pieces, and make the clock one that has not begun. */
void follow_clock_reset(struct follow_clock *c);

bool follow_clock_has_begun(const struct follow_clock *c);
bool follow_clock_is_overdue(const struct follow_clock *c);

/* Add the time since the last call, unless the clock was stopped then or is
 * now. `moved_ms` is when any download last received a piece, or 0. */
void follow_clock_advance(struct follow_clock *c, int64_t now_ms,
                          enum follow_clock_mode mode, int64_t moved_ms);

/* A download of `version` (not 0) has begun, and lacks these pieces. Takes
 * `pieces`, of which the caller has set `id` and `index`. */
void follow_clock_expect(struct follow_clock *c, uint64_t version,
                         struct follow_piece *pieces, size_t count);

/* A piece has been verified. Returns true if that has restarted the clock. */
bool follow_clock_receive(struct follow_clock *c, int64_t now_ms, uint64_t id);

/* Write what must outlast a stop, or read it into a clock that has not begun.
 * Indexes are not stored: the next follow_clock_expect() supplies them. */
void follow_clock_pack(const struct follow_clock *c, struct buf *out);
void follow_clock_unpack(struct follow_clock *c, struct unpack *u);

#endif /* P2P_ENGINE_FOLLOW_CLOCK_H */
