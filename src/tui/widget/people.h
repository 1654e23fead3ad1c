/* SPDX-License-Identifier: MIT */
/* people: assigns a colour and an initial to each person in a transfer. No I/O.
 *
 * Each name hashes to a preferred colour. A group's first twelve members get
 * theirs, or else a free one, in the order in which they joined, so that each
 * keeps the same colour in every view and on every computer. Anybody else gets
 * a colour that is still free within the transfer, if there is one.
 *
 * Initials are dealt in the same order, if the alphabet has one for every
 * member. A member whose first letter is taken gets a later one of the name.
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
    PEOPLE_LETTERS = 26,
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
    /* The member who owns each letter from 'a' on, likewise; and their number.
     */
    char letters[PEOPLE_LETTERS][PEOPLE_NAME];
    int letter_count;
};

/* Reserve colours and initials for the members in `members` (ROWS_MEMBERS). */
void people_set_members(struct people *p, const struct rows *members);

/* The initial that is reserved for a member, a-z; or '\0'. */
char people_member_initial(const struct people *p, const char *name);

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
