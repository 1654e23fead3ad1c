/* SPDX-License-Identifier: MIT */
/* oldupdates: converts the unfinished updates and selective downloads of
 * releases up to 0.2 by giving each a base (store/item_base.h). They continue
 * in their NAME.part, as their records say. */
#ifndef P2P_ENGINE_OLDUPDATES_H
#define P2P_ENGINE_OLDUPDATES_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldupdates_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDUPDATES_H */
