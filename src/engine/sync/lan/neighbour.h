/* SPDX-License-Identifier: MIT */
/* neighbour: what a member's computer and this one tell each other: the
 * histories of their common groups, who holds which files, manifests.
 *
 * Whether he is in a group is asked anew for each message about it.
 */
#ifndef P2P_ENGINE_NEIGHBOUR_H
#define P2P_ENGINE_NEIGHBOUR_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/group/history/gossip.h"
#include "engine/peers/member/endpoint.h"

struct catalog;
struct catalog_offer;
struct group;
struct index_row;
struct trackerless_conn;
struct lanmsg_forwarded;
struct listing;
struct neighbour;
struct talk;

enum {
    NEIGHBOUR_BATCH = 16,     /* files in one message */
    NEIGHBOUR_PATHS = 2048,   /* bytes of paths after which it takes no more */
    NEIGHBOUR_FILES = 200000, /* that are kept of one */
    NEIGHBOUR_TOTAL = 400000, /* and of all */
};

/* What needs the other talks. `hash` is in hex. */
struct neighbour_ops {
    /* He offers this file, in another way, or not any more. */
    void (*on_offer)(struct trackerless_conn *k, const struct listing *l);
    /* He is known in a group from now on, or has lost or found its tracker. */
    void (*on_state)(struct trackerless_conn *k, const struct group *g);
    /* Who else holds it; false: nobody of whom he is to hear. */
    bool (*forward)(struct trackerless_conn *k, const char *hash,
                    struct lanmsg_forwarded *out);
    /* Has a neighbour shown this very listing? */
    bool (*is_checked)(struct trackerless_conn *k, const struct listing *l);
};

struct neighbour_setup {
    struct core *core;
    struct talk *talk;              /* borrowed, as the next two */
    const char *key;                /* his member key */
    size_t *total;                  /* files of all neighbours */
    char id[ENDPOINT_ID];           /* of his run */
    char address[ENDPOINT_ADDRESS]; /* where he gives pieces */
    struct gossip_way way;
    const struct neighbour_ops *ops;
    struct trackerless_conn *line;
};

struct neighbour *neighbour_new(const struct neighbour_setup *setup);
void neighbour_free(struct neighbour *n); /* NULL is allowed. */

/* As in struct talk_ops. */
bool neighbour_hear(struct neighbour *n, const char *method, json_t *params);
bool neighbour_answer(struct neighbour *n, const char *method, json_t *params);
void neighbour_go_on(struct neighbour *n);

/* Groups or trackers may have changed; an item on this computer has. */
void neighbour_look(struct neighbour *n);
void neighbour_item_changed(struct neighbour *n, const uint8_t hash[32]);

void neighbour_tell_history(struct neighbour *n, const struct group *g,
                            const struct peermsg_history *h);

/* His user id, or NULL unless he is a member of `g`. Either may be NULL. */
const char *neighbour_user_in(const struct neighbour *n, const struct group *g);

/* Do both take each other for members, and has he told what he holds? */
bool neighbour_is_in(const struct neighbour *n, const struct group *g);

/* Has he said that its tracker is away? That his history has nothing new for
 * us? That it is the same as ours? */
bool neighbour_is_away(const struct neighbour *n, const struct group *g);
bool neighbour_is_synced(const struct neighbour *n, const struct group *g);
bool neighbour_is_current(const struct neighbour *n, const struct group *g);

/* As the holder of a file that he forwards. */
bool neighbour_names(const struct neighbour *n, const char *user_id);

/* Of files that he holds or forwards. */
bool neighbour_has(const struct neighbour *n, const char *hash);
const struct listing *neighbour_listing(const struct neighbour *n,
                                        const char *hash);
void neighbour_list(const struct neighbour *n, const struct group *g,
                    bool is_forwarded, struct catalog *k);

/* Up to `max` who give an item; none while its tracker answers. */
size_t neighbour_locate(const struct neighbour *n, const char *hash,
                        struct endpoint *out, size_t max);

/* Of a file that he holds himself and that is not gone; or NULL. */
const struct catalog_offer *neighbour_offer(const struct neighbour *n,
                                            const char *hash);

/* Who else holds it, as he says; or NULL. */
const struct lanmsg_forwarded *neighbour_forwarded(const struct neighbour *n,
                                                   const char *hash);

/* He is to hear again of one file; of all that `of` holds in a group. */
void neighbour_retell(struct neighbour *n, const char *hash);
void neighbour_retell_all(struct neighbour *n, const struct neighbour *of,
                          const struct group *g);

/* What this computer tells of an item; false when it does not offer it. */
bool neighbour_describe(struct core *c, const struct index_row *row,
                        struct catalog_offer *out);

/* Returns the path for that offer, which needs the manifest; free(). */
char *neighbour_served_path(struct core *c, const struct index_row *row);

#endif /* P2P_ENGINE_NEIGHBOUR_H */
