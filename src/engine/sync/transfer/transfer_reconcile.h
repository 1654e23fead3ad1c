/* SPDX-License-Identifier: MIT */
/* transfer_reconcile: carries out the steps that transfer_decide() chooses.
 * Commands record what they want, finished jobs record their results, and both
 * then call transfer_touch(), which leads here. */
#ifndef P2P_ENGINE_TRANSFER_RECONCILE_H
#define P2P_ENGINE_TRANSFER_RECONCILE_H

struct transfer;

/* Take all steps that are due. Safe to call at any time, even from within a
 * step. It may free `t`, but only if `t` is being removed. */
void transfer_reconcile(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_RECONCILE_H */
