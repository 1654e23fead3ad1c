/* SPDX-License-Identifier: MIT */
/* swarm_dial: whom a swarm calls, and when. How a computer is reached is up to
 * the dialer. Who has everything calls nobody by itself.
 */
#ifndef P2P_ENGINE_SWARM_DIAL_H
#define P2P_ENGINE_SWARM_DIAL_H

#include <stdbool.h>

struct book_entry;
struct swarm;

/* Call those who are due. */
void swarm_dial_more(struct swarm *s);
void swarm_on_dial_timer(void *swarm);

/* Call it now, or with the next ones when it is its turn. */
void swarm_dial_now(struct swarm *s, struct book_entry *e);
void swarm_dial_soon(struct swarm *s, struct book_entry *e);

/* The entry is left; or all of them end. */
void swarm_end_dial(struct swarm *s, struct book_entry *e);
void swarm_end_dials(struct swarm *s);

/* Ask for more addresses when nobody has what is missing. */
void swarm_seek_holder(struct swarm *s);

/* Tell the dialer who keeps us waiting. */
void swarm_complain(struct swarm *s);

#endif /* P2P_ENGINE_SWARM_DIAL_H */
