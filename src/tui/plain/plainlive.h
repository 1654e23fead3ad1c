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

enum { PLAINLIVE_TAKERS = 10 /* that get a line */ };

struct plainlive_taker {
    char user[TEXT_NAME_MAX + 1];
    uint32_t first, pieces, piece_count; /* it had at first_ms, has, of */
    int64_t first_ms, last_ms;
};

struct plainlive {
    char name[TEXT_COMPONENT_MAX + 1]; /* of the item */
    struct plainlive_taker takers[PLAINLIVE_TAKERS];
    size_t count;
};

void plainlive_begin(struct plainlive *l, const struct command *c);

/* Append the lines for an EVENT_PROGRESS. None is wider than `columns`. */
void plainlive_update(struct plainlive *l, const struct event *e,
                      int64_t now_ms, int columns, struct buf *out);

/* The same for one transfer. `givers` is as in rows.h, or NULL. */
void plainlive_transfer(const char *name, const struct event_progress *p,
                        const char *givers, int columns, struct buf *out);

/* For `status`: those of `transfers` that are active in `group`; NULL: in any.
 */
void plainlive_list(const struct rows *transfers, const char *group,
                    struct buf *out);

/* "from ann and bob" for those givers; free(). */
char *plainlive_senders(const char *givers);

#endif /* P2P_TUI_PLAINLIVE_H */
