/* SPDX-License-Identifier: MIT */
/* follow_decide: what a rule does about one listed item. No I/O. */
#ifndef P2P_ENGINE_FOLLOW_DECIDE_H
#define P2P_ENGINE_FOLLOW_DECIDE_H

#include <stdbool.h>
#include <stdint.h>

struct index_row;

enum follow_state {
    FOLLOW_DONE,    /* here, or not wanted */
    FOLLOW_REMOVED, /* by the user */
    FOLLOW_WANTED,  /* to be ordered, at once or when it is due */
    FOLLOW_COMING,
    FOLLOW_AWAY,     /* the disk of its copy is not mounted */
    FOLLOW_DAMAGED,  /* its copy is not that version, or cannot be read */
    FOLLOW_ORIGINAL, /* an older version is here, which is never updated */
    FOLLOW_NO_ROOM,
    /* Of one that is wanted: */
    FOLLOW_BLOCKED, /* until its listing or its holders change */
    FOLLOW_HIDDEN,
    FOLLOW_FAILED, /* it is tried again */
};

struct follow_facts {
    const struct index_row *held; /* the newest that is here, or NULL */
    bool is_newest;               /* `held` is the listed version */
    bool is_checking, is_damaged; /* of `held` */
    bool is_own;                  /* the user shared it */
    bool updates_original; /* `held` is his, and this rule is to update it */
    bool is_ordered, is_declined;
    uint64_t cost, room;   /* bytes that it needs, and that --max leaves */
    uint32_t goal, copies; /* with the downloads under way; goal 0: none */
};

enum follow_state follow_decide(const struct follow_facts *f);

enum { FOLLOW_SLOT_MS = 2000, FOLLOW_SLOTS = 100 };

/* How long a volunteer leaves an item to the others. The item's `dice` rotates
 * the roster, so each member has another rank; the first `missing` ranks share
 * a slot. `own_dice` parts the computers of one member. */
int64_t follow_delay_ms(uint32_t position, uint32_t members, uint32_t missing,
                        uint64_t dice, uint64_t own_dice);

#endif /* P2P_ENGINE_FOLLOW_DECIDE_H */
