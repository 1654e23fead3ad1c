/* SPDX-License-Identifier: MIT */
/* rendezvous: what a tracker or a hub does for members behind
 * routers: it pairs the two knocks of a ticket, tries ports, and may relay.
 * Each member of a cluster does so alone: clients have a session with all.
 */
#ifndef P2P_NET_RENDEZVOUS_H
#define P2P_NET_RENDEZVOUS_H

#include <stdbool.h>
#include <stdint.h>

struct loop;
struct opening;
struct relay;
struct rendezvous;

enum {
    RENDEZVOUS_TICKETS = 1024, /* the oldest makes room, */
    RENDEZVOUS_FEW = 16,       /* but who has so many loses his own oldest */
    RENDEZVOUS_TICKET_MS = 15000,
    RENDEZVOUS_TESTS = 256, /* at once */
    RENDEZVOUS_LINKS = 64,  /* of a tracker's relay */
};

/* The rest is for relay_new(). */
struct rendezvous *rendezvous_new(struct loop *l, unsigned links_max,
                                  void (*on_links)(void *arg), void *arg);
void rendezvous_free(struct rendezvous *r); /* NULL is allowed */
struct relay *rendezvous_relay(const struct rendezvous *r);
uint64_t rendezvous_meetings(const struct rendezvous *r); /* until now */

/* The ticket is good for one knock of each side. False: it is in use. */
bool rendezvous_expect(struct rendezvous *r, const char *ticket,
                       const char *user_id);

/* A connection that began with this line; `fd` is taken. */
void rendezvous_take(struct rendezvous *r, int fd, const struct opening *o);

/* Call there, say the ticket, and hang up. False: too many are under way. */
bool rendezvous_test(struct rendezvous *r, const char *host, uint16_t port,
                     const char *ticket);

#endif /* P2P_NET_RENDEZVOUS_H */
