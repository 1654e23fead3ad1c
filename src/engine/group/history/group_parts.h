/* SPDX-License-Identifier: MIT */
/* group_parts: a group, laid open to the files that group.h lists. */
#ifndef P2P_ENGINE_GROUP_PARTS_H
#define P2P_ENGINE_GROUP_PARTS_H

#include <jansson.h>
#include <sys/queue.h>

#include "engine/group/history/groupwait.h"
#include "engine/group/history/suspension.h"
#include "trust/history.h"

/* Another history than ours, as far as it was shown. */
struct group_rival {
    struct history *history;
    char told[ENTRY_HASH_SIZE]; /* first entry of the one that people know of */
};

/* Those of who is logged in. */
struct groups {
    struct map *by_id;   /* also those that I am out of */
    struct map *damaged; /* id -> struct groupdamage */
    /* One at a time at each tracker: they may be long. */
    STAILQ_HEAD(, group_lookup) lookups;
};

struct group {
    struct core *core;
    char id[CARD_ID_SIZE];
    char *name; /* its label: engine/group/history/route.h */
    char *dir, *key, *root_pem;
    char pin[CARD_HASH_SIZE]; /* of its tracker */
    bool has_moved;           /* and that one was not asked yet */
    struct history *history;
    struct chronicle *chronicle;
    uint32_t saved;                   /* entries that the profile has */
    bool is_kept;                     /* the history belongs into the profile */
    const struct groupdamage *damage; /* NULL: the history is whole */
    struct groupwait needs;           /* wait for its repair */
    json_t *notes;
    bool has_new_notes; /* that the profile lacks */
    struct tlsctx *tls;
    struct membership *membership; /* NULL until I was in it */
    bool is_listed;                /* in core->groups: I am in it */
    struct group_rival of_tracker, of_peers;
    bool is_parted;
    bool is_new;          /* on_group() has not seen it as it is */
    struct history *lost; /* ours before it was settled against; for chores.c */
    char invitation[CARD_ID_SIZE]; /* that lets me read it while I am not in */
    struct groupsync *sync;
    STAILQ_HEAD(, act) acts; /* the first is under way */
    struct timer *chores;
    bool is_ending;
    unsigned heads_checked; /* loop_wakings() + 1 at headcheck_end() */
};

#endif /* P2P_ENGINE_GROUP_PARTS_H */
