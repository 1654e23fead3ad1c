/* SPDX-License-Identifier: MIT */
/* loadmeter: the load of this computer, summed over all items on both threads,
 * and what it knows of other computers beyond one item.
 *
 * A process has one line, so it has one meter, behind a mutex. Each connection
 * adds its own counts from its own thread.
 */
#ifndef P2P_ENGINE_LOADMETER_H
#define P2P_ENGINE_LOADMETER_H

#include "engine/peers/policy/upload_bandwidth.h"

struct member;

void loadmeter_join(struct member *m); /* its peer id is known */
void loadmeter_leave(struct member *m);

/* Brings the counts of `m` up to date; may ask the kernel. */
void loadmeter_count(struct member *m);

/* Returns the bytes that are due to all. */
uint64_t loadmeter_read(struct upload_bandwidth *out, int64_t now_ms);

/* As bandwidth_expect(). */
void loadmeter_expect(const struct bandwidth_download *d, int64_t now_ms);

/* New pieces of some item are keeping the line busy. */
void loadmeter_spread(int64_t now_ms);

/* The part of its round trip that packets spend in queues. */
uint32_t loadmeter_delay_us(const struct member *m);

/* Whether its requests wait for the sake of our home's other traffic. */
bool loadmeter_yields(const struct member *m);

/* As bandwidth_allow() and bandwidth_spend(), and through the yield gate. */
unsigned loadmeter_allow(struct member *m, unsigned blocks, int64_t now_ms,
                         int64_t *due_ms);
void loadmeter_spend(struct member *m, uint64_t bytes, int64_t now_ms);

#endif /* P2P_ENGINE_LOADMETER_H */
