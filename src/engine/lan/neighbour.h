/* SPDX-License-Identifier: MIT */
/* neighbour: what a member's computer in the LAN and this one tell each other:
 * the histories of their common groups, the files that they hold, manifests.
 *
 * Whether he is in a group is asked anew for each message about it.
 */
#ifndef P2P_ENGINE_NEIGHBOUR_H
#define P2P_ENGINE_NEIGHBOUR_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/group/gossip.h"
#include "engine/tracker/endpoint.h"

struct catalog;
struct catalog_offer;
struct group;
struct index_row;
struct neighbour;
struct talk;

enum {
    NEIGHBOUR_BATCH = 16,     /* files in one message */
    NEIGHBOUR_FILES = 200000, /* that are kept of one */
    NEIGHBOUR_TOTAL = 400000, /* and of all */
};

struct neighbour_setup {
    struct core *core;
    struct talk *talk;              /* borrowed, as the next two */
    const char *key;                /* his member key */
    size_t *total;                  /* files of all neighbours */
    char id[ENDPOINT_ID];           /* of his run */
    char address[ENDPOINT_ADDRESS]; /* where he gives pieces */
    struct gossip_way way;
};

struct neighbour *neighbour_new(const struct neighbour_setup *setup);
void neighbour_free(struct neighbour *n); /* NULL is allowed. */

/* As in struct talk_ops. */
bool neighbour_hear(struct neighbour *n, const char *method, json_t *params);
json_t *neighbour_answer(struct neighbour *n, const char *method,
                         json_t *params);
void neighbour_go_on(struct neighbour *n);

/* Groups or trackers may have changed; an item on this computer has. */
void neighbour_look(struct neighbour *n);
void neighbour_item_changed(struct neighbour *n, const uint8_t hash[32]);

void neighbour_tell_history(struct neighbour *n, const struct group *g,
                            const struct peermsg_history *h);

/* Do both take each other for members, and has he told what he holds? */
bool neighbour_is_in(const struct neighbour *n, const struct group *g);
bool neighbour_has(const struct neighbour *n, const char *hash);
void neighbour_list(const struct neighbour *n, const struct group *g,
                    struct catalog *k);

/* Where he gives an item; false when he does not, or its tracker answers. */
bool neighbour_locate(const struct neighbour *n, const char *hash,
                      struct endpoint *out);

/* What this computer tells of an item; false when it does not offer it. */
bool neighbour_describe(struct core *c, const struct index_row *row,
                        struct catalog_offer *out);

#endif /* P2P_ENGINE_NEIGHBOUR_H */
