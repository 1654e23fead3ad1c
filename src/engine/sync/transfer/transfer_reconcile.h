/* SPDX-License-Identifier: MIT */
/* transfer_reconcile: takes the steps that transfer_decide() names. Commands
 * write a wish, jobs bring facts, and both end in transfer_touch(), which leads
 * here. */
#ifndef P2P_ENGINE_TRANSFER_RECONCILE_H
#define P2P_ENGINE_TRANSFER_RECONCILE_H

struct transfer;

/* Right at any time. It frees only a transfer that was being removed. */
void transfer_reconcile(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_RECONCILE_H */
