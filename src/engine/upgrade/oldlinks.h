/* SPDX-License-Identifier: MIT */
/* oldlinks: converts the browser links that releases 0.7 to 0.9 have stored
 * (front/web/webcover.h), and ends those that went on after a warning. */
#ifndef P2P_ENGINE_OLDLINKS_H
#define P2P_ENGINE_OLDLINKS_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldlinks_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDLINKS_H */
