/* SPDX-License-Identifier: MIT */
/* playback: which requests come from media players, and where those read. The
 * position is that of the response, which is ahead of the picture by what the
 * player has buffered. */
#ifndef P2P_ENGINE_PLAYBACK_H
#define P2P_ENGINE_PLAYBACK_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

struct core;
struct httpreq;
struct index_row;
struct manifest;
struct manifest_file;
struct row_transfer;

/* Whether a browser that asks for a file of this media type (or NULL) should
 * get our page with a player instead. */
bool playback_wants_page(const struct httpreq *r, const char *type);

/* Whether a response of this media type seems to go to a player. */
bool playback_is_player(const struct httpreq *r, const char *type);

/* The rest of this header is for p2p-dl. */

/* A player that fills a large buffer asks for missing data all the time, while
 * its picture runs. Only a long pause in the data is a sign of trouble. */
enum playback_need {
    PLAYBACK_FED,       /* the data at the offset is here */
    PLAYBACK_BUFFERING, /* it is missing */
    PLAYBACK_WAITING,   /* and has been for PLAYBACK_WAITING_MS */
};
enum { PLAYBACK_WAITING_MS = 2000 };

struct playback_position {
    const struct manifest *manifest;  /* must live until playback_end() */
    const struct manifest_file *file; /* of that manifest; not empty */
    uint64_t offset;                  /* in the file, below its size */
    enum playback_need need;
};

/* One response to a player. A zeroed one has not begun. */
struct playback {
    LIST_ENTRY(playback) link;
    struct playback_position at;
};

/* Begin `p` or move it. It must be ended before its memory is freed. */
void playback_move(struct core *c, struct playback *p,
                   const struct playback_position *at);
void playback_end(struct core *c, struct playback *p); /* also if not begun */

/* Set the fields of `out` that describe a player of this copy, if any. */
void playback_fill_row(const struct core *c, const struct index_row *row,
                       struct row_transfer *out);

#endif /* P2P_ENGINE_PLAYBACK_H */
