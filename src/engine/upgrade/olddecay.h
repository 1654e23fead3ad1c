/* SPDX-License-Identifier: MIT */
/* olddecay: release 0.2 stored that a file does not fit, but not that it has
 * decayed (index/decay.h). The first start after it tells the two apart.
 */
#ifndef P2P_ENGINE_OLDDECAY_H
#define P2P_ENGINE_OLDDECAY_H

struct core;

/* After the rows are loaded, and before anything is shared. Blocks. */
void olddecay_record(struct core *c);

#endif /* P2P_ENGINE_OLDDECAY_H */
