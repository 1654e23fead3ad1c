/* SPDX-License-Identifier: MIT */
/* transfer_reconcile: carries out the steps that transfer_decide() chooses.
 * Commands record what they want, finished jobs record their results, and both
 * then call transfer_touch(), which leads here. */
#ifndef P2P_ENGINE_TRANSFER_RECONCILE_H
#define P2P_ENGINE_TRANSFER_RECONCILE_H

#include <stdbool.h>

struct transfer;

/* Take all steps that are due. Safe to call at any time, even from within a
 * step. It may free `t`, but only if `t` is being removed. */
void transfer_reconcile(struct transfer *t);

/* Whether the next step of `t` must wait for a share at its path. */
bool transfer_heeds_shares(const struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_RECONCILE_H */
