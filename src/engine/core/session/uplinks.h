/* SPDX-License-Identifier: MIT */
/* uplinks: the list of a session, and what follows from the state of each: who
 * serves a tracker, who is the primary, and when waiting is in vain. It changes
 * nothing.
 */
#ifndef P2P_ENGINE_UPLINKS_H
#define P2P_ENGINE_UPLINKS_H

#include <stdbool.h>
#include <stddef.h>

#include "util/contact.h"

struct uplink;

struct uplinks_place {
    struct uplink *uplink;
    bool was_in, was_serving, was_read_only; /* when last looked at */
    bool
        is_extra; /* nobody named it for this run: it is there for its groups */
    bool is_guess;   /* a history named it, and it has not answered yet */
    bool is_doubted; /* a history names it with another pin */
    bool is_spent;   /* to be removed */
};

struct uplinks {
    struct uplinks_place places[CONTACT_LIST_MAX];
    size_t count;
    size_t primary;
    bool is_isolated;                       /* see session_set_isolated() */
    char stopped[2 * CONTACT_PIN_SIZE + 1]; /* see session_set_stopped() */
};

bool uplinks_is_in(const struct uplink *u);    /* connected and logged in */
bool uplinks_is_clear(const struct uplink *u); /* connected, or it has failed */
bool uplinks_is_well(const struct uplink *u);  /* answers and takes changes */
bool uplinks_answers(const struct uplink *u);  /* ready, and not silent */
bool uplinks_has_pin(const struct uplink *u, const char *pin);

size_t uplinks_count(const struct uplinks *l,
                     bool (*counts)(const struct uplink *u));

/* Of the addresses of a tracker the one that serves; NULL when it has none. */
struct uplink *uplinks_serving(const struct uplinks *l, const char *pin);

/* Who should be the primary when the present one is not logged in. */
size_t uplinks_choose(const struct uplinks *l);

/* When nobody who could answer for place `n` is left to wait for: whose problem
 * says why. Else NULL. */
const struct uplink *uplinks_failure(const struct uplinks *l, size_t n);

/* That problem as P2P_ENOTRACKER, or as a code that says more. */
void uplinks_explain(const struct uplinks *l, const struct uplink *cause,
                     struct err *e);

/* Is place `n` of no more use, now that we have logged in at `winner`? */
bool uplinks_is_replaced(const struct uplinks *l, size_t n,
                         const struct uplinks_place *winner);

/* Has each address that is, or may be, of this tracker answered or failed? */
bool uplinks_are_clear(const struct uplinks *l, const char *pin);

/* The pin that HOST or HOST:PORT means; NULL when none, or several. */
const char *uplinks_pin_of(const struct uplinks *l, const char *host);

/* Who leads to the member that a cluster calls `name`, perhaps by another
 * address; NULL: nobody. */
const struct uplink *uplinks_member(const struct uplinks *l, const char *pin,
                                    const struct contact *name);

/* Have all addresses of the trackers file one pin? 0, P2P_EAGAIN while that is
 * not known, or P2P_EUSAGE with a sentence. */
int uplinks_check_file(const struct uplinks *l, struct err *e);

/* The place of an address; l->count when it has none. */
size_t uplinks_find(const struct uplinks *l, const struct contact *c);

/* Is one of these addresses in the list, with this pin? */
bool uplinks_any_has_pin(const struct uplinks *l, const struct contact *some,
                         int count, const char *pin);

/* The other members of a cluster, as the serving one names them; how many. */
int uplinks_others(const struct uplinks *l, const char *pin,
                   struct contact *out, int room);

#endif /* P2P_ENGINE_UPLINKS_H */
