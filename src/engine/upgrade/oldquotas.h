/* SPDX-License-Identifier: MIT */
/* oldquotas: raises the quotas that release 0.1 wrote into the configuration of
 * a hosted tracker, unless the user has edited them. */
#ifndef P2P_ENGINE_OLDQUOTAS_H
#define P2P_ENGINE_OLDQUOTAS_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldquotas_raise(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDQUOTAS_H */
