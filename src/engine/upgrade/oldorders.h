/* SPDX-License-Identifier: MIT */
/* oldorders: converts pending downloads (table `orders`). Releases up to 0.3
 * stored one under its hash, 0.4 left ".." in its directory, and all left out
 * empty fields at the end. */
#ifndef P2P_ENGINE_OLDORDERS_H
#define P2P_ENGINE_OLDORDERS_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldorders_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDORDERS_H */
