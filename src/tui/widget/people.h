/* SPDX-License-Identifier: MIT */
/* people: assigns a colour and an initial to each person in a transfer. No I/O.
 *
 * Each name hashes to a preferred colour. A group's first twelve members get
 * theirs, or else a free one, in the order in which they joined, so that each
 * keeps the same colour in every view and on every computer. Anybody else gets
 * a colour that is still free within the transfer, if there is one.
 *
 * The grid shows initials where it cannot use colours. A participant whose
 * first letter is taken gets a later one of the name.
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
    char initial;  /* shown instead of the colour if need be: a-z or '+' */
    uint64_t sent; /* bytes of the item that this person has sent */
    bool is_connected;
};

/* A zeroed one is empty. */
struct people {
    int count;
    bool has_senders;
    struct participant all[PEOPLE_MAX];
    /* Maps a value of event_pieces.source to an index in `all` plus 1; 0 if
     * nobody has that value. */
    uint8_t of_source[UINT8_MAX + 1];
    /* The member who owns each hue; "" if the hue is free. */
    char members[THEME_PERSON_HUES][PEOPLE_NAME];
};

/* Reserve colours for the members in `members` (ROWS_MEMBERS). */
void people_set_members(struct people *p, const struct rows *members);

/* Rebuild the participants from the senders in `pieces` (may be NULL) and the
 * connected `peers`, sorted by name. */
void people_gather(struct people *p, const struct event_pieces *pieces,
                   const struct rows *peers);

/* Find or add a participant, without changing the others' colours. Returns NULL
 * if the table is full. */
const struct participant *people_add(struct people *p, const char *name);

/* Both return NULL if there is no such participant. `source` is an element of
 * `source` in struct event_pieces, or a peer's letter. */
const struct participant *people_find(const struct people *p, const char *name);
const struct participant *people_of_source(const struct people *p,
                                           uint8_t source);

/* The colour of any name, also of one that is not in the transfer. */
int people_hue(const struct people *p, const char *name);
enum theme_role people_role(const struct people *p, const char *name);

/* Whether this terminal needs initials to tell the participants apart. */
bool people_need_initials(const struct people *p, const struct canvas *c);

#endif /* P2P_TUI_PEOPLE_H */
