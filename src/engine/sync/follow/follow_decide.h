/* SPDX-License-Identifier: MIT */
/* follow_decide: decides what a follow rule does about one item of a group's
 * file list. Pure functions, no I/O. */
#ifndef P2P_ENGINE_FOLLOW_DECIDE_H
#define P2P_ENGINE_FOLLOW_DECIDE_H

#include <stdbool.h>
#include <stdint.h>

struct index_row;

enum follow_state {
    FOLLOW_DONE,    /* up to date, or not wanted */
    FOLLOW_REMOVED, /* the user has removed or moved the copy */
    FOLLOW_WANTED,  /* to be downloaded, now or after a delay */
    /* Its download is pending, running or paused, or its copy is being
     * checked. */
    FOLLOW_COMING,
    FOLLOW_AWAY,     /* the disk of its copy is not mounted */
    FOLLOW_DAMAGED,  /* the copy differs from that version, or is unreadable */
    FOLLOW_ORIGINAL, /* the older copy is an original that must not change */
    /* Its download would exceed --max. */
    FOLLOW_NO_ROOM,
    /* follow_decide() never returns these. They say why a wanted item is not
     * being downloaded. */
    FOLLOW_BLOCKED, /* not signed by its author, or has no seeder */
    /* It has hidden files, and the rule lacks --hidden. */
    FOLLOW_HIDDEN,
    FOLLOW_FAILED, /* its download failed and will be retried */
};

struct follow_facts {
    const struct index_row *held; /* the local main copy, or NULL */
    bool is_newest;               /* `held` is the listed version */
    bool is_checking, is_damaged; /* of `held` */
    bool is_own;                  /* the user is the item's author */
    bool updates_original; /* `held` is an original that this rule may update */
    /* Whether a download is pending; whether the user has removed the item. */
    bool is_ordered, is_declined;
    uint64_t cost, room; /* bytes needed, and bytes left under --max */
    /* The number of --copies (0: none), and the copies that the group has,
     * including running downloads. */
    uint32_t goal, copies;
};

enum follow_state follow_decide(const struct follow_facts *f);

enum { FOLLOW_SLOT_MS = 2000, FOLLOW_SLOTS = 100 };

/* With --copies: how long to leave an item to the other members before
 * downloading it, so that not all download it at once.
 *
 * The item's `dice` rotates the member list, which turns our `position` in it
 * into a rank that differs from item to item. Ranks share a time slot in groups
 * of `missing`, the number of copies still needed. `own_dice` adds jitter that
 * separates the computers of one member.
 */
int64_t follow_delay_ms(uint32_t position, uint32_t members, uint32_t missing,
                        uint64_t dice, uint64_t own_dice);

#endif /* P2P_ENGINE_FOLLOW_DECIDE_H */
