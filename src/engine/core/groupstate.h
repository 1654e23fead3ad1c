/* SPDX-License-Identifier: MIT */
/* groupstate: a group, laid open to the files that group.h lists. */
#ifndef P2P_ENGINE_GROUPSTATE_H
#define P2P_ENGINE_GROUPSTATE_H

#include <jansson.h>
#include <sys/queue.h>

#include "engine/core/suspension.h"
#include "engine/core/groupnote.h"
#include "trust/history.h"

/* Another history than ours, as far as it was shown. */
struct group_rival {
    struct history *history;
    char told[ENTRY_HASH_SIZE]; /* first entry of the one that people know of */
};

struct group {
    struct core *core;
    char id[CARD_ID_SIZE];
    char *name; /* its label: engine/core/route.h */
    char *dir, *root_pem;
    char pin[CARD_HASH_SIZE]; /* of its tracker */
    bool has_moved;           /* and that one was not asked yet */
    struct history *history;
    struct chronicle *chronicle;
    uint32_t saved; /* entries that the profile has */
    json_t *notes;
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
};

/* `h` is taken over; it is from the tracker with `pin`, or (NULL) from the
 * profile. Nobody else knows of the group before groupstate_publish(). */
struct group *groupstate_new(struct core *c, struct history *h,
                             const char *pin);
void groupstate_free(struct group *g);

/* Keep it, and let connections and lists follow. */
void groupstate_publish(struct group *g);

const struct roster_member *group_me(const struct group *g);
struct suspension groupstate_suspension(const struct group *g);

/* As group_offer(); `who` is NULL for the tracker. HISTORY_PARTED when they are
 * of another history and ours stays. */
int groupstate_take(struct group *g, const char *who, uint32_t from,
                    struct entry **entries, size_t count, struct err *e);

#endif /* P2P_ENGINE_GROUPSTATE_H */
