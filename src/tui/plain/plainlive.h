/* SPDX-License-Identifier: MIT */
/* plainlive: the progress bars that a person sees while a subcommand runs.
 * It makes their text (prose.h); plainwrite.h puts it on the terminal. */
#ifndef P2P_TUI_PLAINLIVE_H
#define P2P_TUI_PLAINLIVE_H

#include <stddef.h>
#include <stdint.h>

#include "util/text.h"

struct buf;
struct command;
struct event;
struct event_progress;
struct rows;

enum { PLAINLIVE_TAKERS = 10 /* most downloaders that get a bar */ };

/* The progress of one member who downloads the item (a taker). */
struct plainlive_taker {
    char user[TEXT_NAME_MAX + 1];
    /* Pieces that the member had at `first_ms` and has now, and the item's
     * total. */
    uint32_t first, pieces, piece_count;
    /* When the member was first and last reported. */
    int64_t first_ms, last_ms;
};

struct plainlive {
    char name[TEXT_COMPONENT_MAX + 1]; /* of the item */
    struct plainlive_taker takers[PLAINLIVE_TAKERS];
    size_t count;
};

/* Reset `l` for the command `c`, from which it takes the item's name. */
void plainlive_begin(struct plainlive *l, const struct command *c);

/* Append the lines for an EVENT_PROGRESS. None is wider than `columns`. */
void plainlive_update(struct plainlive *l, const struct event *e,
                      int64_t now_ms, int columns, struct buf *out);

/* For `status`: append the progress of the first few active downloads and
 * uploads among `transfers`, of `group` or, if that is NULL, of all groups. */
void plainlive_list(const struct rows *transfers, const char *group,
                    struct buf *out);

/* Turn `givers`, such as "ann 64%, bob 36%", into "from ann and bob". The
 * caller frees the result. */
char *plainlive_senders(const char *givers);

#endif /* P2P_TUI_PLAINLIVE_H */
