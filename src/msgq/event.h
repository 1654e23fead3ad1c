/* SPDX-License-Identifier: MIT */
/* event: what the engine tells the screen (or the command line).
 *
 * State events (ROWS, PIECES, RATES, PROGRESS) may be dropped when the queue is
 * full, because a later one repeats them; facts (REPLY, NOTICE, SESSION,
 * STOPPED, and parts of a table) never are: the engine keeps them until there
 * is room.
 */
#ifndef P2P_MSGQ_EVENT_H
#define P2P_MSGQ_EVENT_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/rows.h"
#include "util/callable.h"

enum event_kind {
    EVENT_REPLY,    /* answer to a command: request, code, text, rows */
    EVENT_PROGRESS, /* of a command that runs: request, progress */
    EVENT_SESSION,  /* session: tracker, user */
    EVENT_ROWS,     /* a table that changed: rows, and group/name it is about */
    EVENT_PIECES,   /* pieces of the watched item */
    EVENT_RATES,    /* rates: totals of all transfers */
    EVENT_NOTICE,   /* something happened: level, text */
    EVENT_STOPPED,  /* the engine has ended or was left; nothing follows */
};

enum notice_level {
    NOTICE_DONE, /* something finished */
    NOTICE_INFO,
    NOTICE_ASK, /* somebody waits for the user */
    NOTICE_WARNING,
    NOTICE_ERROR,
};

/* The large tables, files and transfers, travel in parts (rowfeed.h). The
 * screen answers each part with COMMAND_ACK. A search sends its first results
 * as EVENT_CHANGES with its request number, which need no answer. */
enum event_part {
    EVENT_WHOLE,   /* no part: all rows */
    EVENT_FIRST,   /* replaces the table */
    EVENT_CHANGES, /* each row replaces the one with its rows_key(), or is new
                    */
};

struct event_session {
    bool connected; /* to a tracker */
    bool logged_in;
    bool has_note;      /* a copy of the password waits to be written down */
    bool runs_on;       /* the engine stays when this front end leaves */
    bool hosts;         /* the profile's own tracker runs */
    bool can_undo;      /* removed data may still come back */
    bool is_double_nat; /* opening a port at the router would not help */
    char *tracker;      /* "host:port" in use or last tried; NULL without any */
    char *user;         /* NULL when not logged in */
    char *problem;      /* sentence, NULL when all is well */
    uint32_t trackers_up, trackers_total;
    uint16_t listen_port;   /* of the peer server; 0 before it listens */
    enum callable callable; /* at that port */
};

struct event_progress {
    enum transfer_state phase;
    uint64_t done, total; /* bytes */
    uint64_t rate;        /* bytes per second */
    int64_t eta;          /* seconds, -1 unknown */
    uint32_t peers;
};

/* The speed limit for all, in one direction; in bytes per second, 0: none. */
struct event_limit {
    uint64_t now;      /* that holds at this time of day */
    uint64_t rate;     /* that is set */
    uint16_t from, to; /* for these minutes of the day; equal: all day */
    uint64_t measured; /* the highest rate since the start */
    bool is_paused;    /* at this time of day */
};

/* A piece on its way; with all blocks here it is being checked, or waits for
 * room on the disk. */
struct event_piece_arriving {
    uint32_t piece;
    uint32_t done, total; /* blocks of 16 KiB that are here, and all */
    char letter;          /* peer that sends it now, EVENT_LETTER_WAITS, or a
                             blank: nobody */
};

/* Its blocks are here but cannot be written. */
enum { EVENT_LETTER_WAITS = '=' };

/* A piece that failed its check and is asked again. */
struct event_piece_bad {
    uint32_t piece;
    char *user; /* who gave it, owned; NULL: not known */
};

enum { EVENT_HISTORY = 120 /* samples of the rates, one a second */ };

enum {
    EVENT_REUSED = '=', /* the source of a piece of an older version */
    EVENT_SENDER = 128,
    EVENT_SENDERS = 128, /* further ones are not named */
};

/* A picture of the watched item's pieces, copied. */
struct event_pieces {
    uint32_t piece_count, piece_length;
    uint8_t *have; /* bits in wire order, (piece_count+7)/8 bytes */
    /* Per piece: how many connected peers have it, 255 = that or more. */
    uint8_t *copies;
    /* Per piece, who sent most of it: EVENT_SENDER plus a line of `senders`, a
     * peer's letter (in old recordings), EVENT_REUSED, or '.' if that is not
     * known. 0: it is missing. */
    uint8_t *source;
    char *senders; /* lines of bytes, a blank and a name; or NULL */
    struct event_piece_arriving *arriving;
    uint32_t arriving_count;
    struct event_piece_bad *bad;
    uint32_t bad_count;
    uint32_t rates_down[EVENT_HISTORY]; /* bytes per second, newest last */
    uint32_t rates_up[EVENT_HISTORY];
};

struct event {
    enum event_kind kind;
    uint64_t request; /* REPLY, PROGRESS; of others: the WATCH of the one
                         screen that it is for, or 0 */
    int code;         /* REPLY: 0 or P2P_E... */
    char *text;       /* REPLY: sentence for people (may be NULL on success);
                         NOTICE: the sentence */
    enum notice_level level;
    char *warning; /* NOTICE: a fixed word for scripts, or NULL */
    char *user;    /* NOTICE: who came with an invitation of mine, or NULL */
    int64_t time;  /* NOTICE: seconds since 1970 */
    char *group, *name; /* ROWS, PIECES, NOTICE: what it is about, or NULL; a
                           NOTICE with a name alone is about the tracker of
                           that address */
    struct rows rows;
    enum event_part part; /* ROWS */
    char *gone;           /* EVENT_CHANGES: keys of rows, one a line; or NULL */
    /* REPLY with ROWS_COPIES: the members without a copy, or NULL if that is
     * not known. Each line has an item's name and its members, separated by
     * tabs. */
    char *without_copy;
    struct event_progress progress;
    struct event_session session;
    struct event_pieces pieces;
    struct event_limit limit_down, limit_up; /* RATES */
    bool is_all_paused;                      /* RATES: by `pause --all` */
    uint64_t rate_down, rate_up;             /* RATES: bytes per second */
    uint64_t disk_free;                      /* RATES: bytes, 0 unknown */
};

/* Fields of struct event, without rows and pieces (rowfield.h). */
struct rowfield;
const struct rowfield *event_fields(void);

struct event *event_new(enum event_kind kind); /* zeroed */
void event_free(struct event *e);              /* NULL is allowed. */
void event_drop(void *message);                /* for queue_free() */

/* An EVENT_NOTICE with the current time. */
struct event *event_notice(enum notice_level level);

#endif /* P2P_MSGQ_EVENT_H */
