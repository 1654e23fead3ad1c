/* SPDX-License-Identifier: MIT */
/* wording: how values are said in narrow columns. */
#ifndef P2P_TUI_WORDING_H
#define P2P_TUI_WORDING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "msgq/event.h"
#include "tui/terminal/glyph.h"
#include "tui/terminal/theme.h"

enum {
    WORDING_MAX = 64,       /* bytes that hold any result, with the NUL */
    WORDING_SENTENCE = 512, /* and any sentence */
    WORDING_BUSY = 50,      /* percent of load: requests wait for a second */
};

/* A word of rows.h, like "sharing" or "owner", for people; `word` itself when
 * it is none of them. */
const char *wording_word(const char *word);

/* The value of a field for people; it has words of rows.h for programs. NULL
 * when the field has none. */
const char *wording_value(const struct row_field *field);

/* The word of a state; `sources` tells "not here" from "nobody online". */
const char *wording_state(enum transfer_state state, uint32_t sources);

/* A sentence that stands alone begins with a capital; a name, a path or an
 * address in front stays as it is. */
const char *wording_sentence(const char *text, char *out, size_t size);

/* Without its full stop, so that another clause can follow; free(). */
char *wording_clause(const char *sentence);

/* What a peer does for us in one short word: "sending", "busy", "slow"... */
const char *wording_peer(const struct row_peer *p);

/* The load of a peer that has no upload limit and has never filled its uplink:
 * its capacity is unknown, so there is no percentage. */
const char *wording_low_load(void);

/* "direct", "through carol"; and a line with that, its address and its state.
 */
const char *wording_way(const struct row_peer *p, char out[WORDING_MAX]);
void wording_peer_line(const struct row_peer *p, char *out, size_t size);

/* An action's label as a title: without its dots. */
const char *wording_title(const char *label, char *out, size_t size);

/* "30 s", "50 min", "3 h", "2 d"; "" when it is not known. */
const char *wording_time_left(int64_t seconds, char out[WORDING_MAX]);

/* "416 of 670 MiB", "1.5 of 4.7 GiB", "880 KiB of 2.1 MiB". */
const char *wording_amount(uint64_t part, uint64_t whole,
                           char out[WORDING_MAX]);

/* "62%". */
const char *wording_percent(uint64_t part, uint64_t whole,
                            char out[WORDING_MAX]);

/* From now on times have 12 hours, in the whole process. For the thread that
 * shows them. */
void wording_use_12_hours(bool twelve);
int wording_clock_width(bool full); /* columns of the next one */

/* "14:02" and "14:02:11" in local time, or " 2:02 pm" and " 2:02:11 pm". */
const char *wording_clock(int64_t seconds, bool full, char out[WORDING_MAX]);

/* "today 13:20", "yesterday", "2026-11-18". */
const char *wording_day(int64_t seconds, int64_t now, char out[WORDING_MAX]);

/* "now", "5 min", "2 h", "Tue", "6 Dec", "2025"; "" of 0. */
const char *wording_age(int64_t seconds, int64_t now, char out[WORDING_MAX]);

/* The same, but the clock for what was today. */
const char *wording_when(int64_t seconds, int64_t now, char out[WORDING_MAX]);

/* The clock of today, else "11-20", and with `full` "11-20 09:12". */
const char *wording_moment(int64_t seconds, int64_t now, bool full,
                           char out[WORDING_MAX]);

struct row_tracker;

/* In one word or two: "in use", "up", "no login"; or its problem, as the
 * tracker list shows it. Valid as long as the row. */
const char *wording_tracker(const struct row_tracker *t);

char *wording_path(const char *path); /* "~/Downloads" */

/* `text` with each of its paths written so. */
const char *wording_paths(const char *text, char *out, size_t size);

/* What guests have added by a link with a quota; free(). */
char *wording_link_uploads(const struct row_link *l);

#endif /* P2P_TUI_WORDING_H */
