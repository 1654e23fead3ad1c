/* SPDX-License-Identifier: MIT */
/* people: the colour and the initial of each person in a transfer. Pure.
 *
 * A name prefers one colour. A group's first twelve members take theirs in the
 * order in which they joined, or else a free one, so that they keep it in every
 * view and on every computer. Others yield in a clash within the transfer.
 */
#ifndef P2P_TUI_PEOPLE_H
#define P2P_TUI_PEOPLE_H

#include <stdbool.h>
#include <stdint.h>

#include "tui/terminal/theme.h"

struct canvas;
struct event_pieces;
struct rows;

enum {
    PEOPLE_MAX = 200, /* further ones count as unknown senders */
    PEOPLE_NAME = 65, /* bytes of a name, with its NUL */
};

struct participant {
    char name[PEOPLE_NAME];
    int hue;       /* for theme_tone() */
    char initial;  /* stands for the colour where there is none: a-z or '+' */
    uint64_t sent; /* bytes of the item */
    bool is_connected;
};

/* A zeroed one is empty. */
struct people {
    int count;
    bool has_senders;
    struct participant all[PEOPLE_MAX];
    uint8_t of_source[UINT8_MAX + 1];             /* index + 1, or 0 */
    char members[THEME_PERSON_HUES][PEOPLE_NAME]; /* by hue; "": it is free */
};

/* Deal the colours to the first of these ROWS_MEMBERS. */
void people_set_members(struct people *p, const struct rows *members);

/* The senders in `pieces` (NULL allowed) and the `peers`, sorted by name. */
void people_gather(struct people *p, const struct event_pieces *pieces,
                   const struct rows *peers);

/* Add somebody without changing the others' colours. NULL when it is full. */
const struct participant *people_add(struct people *p, const char *name);

/* NULL for an unknown one. `source` is of event_pieces, or a peer's letter. */
const struct participant *people_find(const struct people *p, const char *name);
const struct participant *people_of_source(const struct people *p,
                                           uint8_t source);

/* The colour of any name, also of one that is not in the transfer. */
int people_hue(const struct people *p, const char *name);
enum theme_role people_role(const struct people *p, const char *name);

/* Whether this terminal needs initials to tell them apart. */
bool people_need_initials(const struct people *p, const struct canvas *c);

#endif /* P2P_TUI_PEOPLE_H */
