/* SPDX-License-Identifier: MIT */
/* upgrade_private: release 0.10 followed ignored entries by their names and by
 * the ids of directories. This step turns its rows into records with samples.
 */
#ifndef P2P_ENGINE_UPGRADE_PRIVATE_H
#define P2P_ENGINE_UPGRADE_PRIVATE_H

struct err;
struct profile;

/* An upgrade_step_fn. */
int upgrade_private_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_UPGRADE_PRIVATE_H */
