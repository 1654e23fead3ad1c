/* SPDX-License-Identifier: MIT */
/* gossip: members complete each other's histories, without a tracker.
 *
 * Who hears of a last entry that he does not know asks for the page behind his
 * own end, and for earlier ones while they do not fit; group_offer() decides
 * what they mean. The swarms of both threads only carry the messages.
 *
 * Checking costs time. So each user has one page waiting at most, however many
 * connections he has, and a share of the loop's time; none waits for another
 * who does not answer.
 */
#ifndef P2P_ENGINE_GOSSIP_H
#define P2P_ENGINE_GOSSIP_H

#include <stdint.h>

struct core;
struct gossip;
struct peermsg_history;

enum {
    GOSSIP_MS_PER_SECOND = 100, /* for the pages of one user, */
    GOSSIP_MS_BURST = 2000,     /* after so many */
};

/* The connection that a message came by, and how to answer there. */
struct gossip_way {
    uint8_t item[32];
    uint64_t ticket;
    void (*send)(struct core *c, const struct gossip_way *way,
                 const struct peermsg_history *h);
};

struct gossip *gossip_new(struct core *c);
void gossip_free(struct gossip *s);

/* It may answer inside this call, and changes no group there. */
void gossip_hear(struct gossip *s, const char *group, const char *user,
                 const struct gossip_way *way, const struct peermsg_history *h);

/* A key was met that no member of the group has. */
void gossip_doubt(struct gossip *s, const char *group);

#endif /* P2P_ENGINE_GOSSIP_H */
