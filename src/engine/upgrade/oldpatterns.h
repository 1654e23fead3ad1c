/* SPDX-License-Identifier: MIT */
/* oldpatterns: converts what release 0.9 remembered of .p2pignore files. */
#ifndef P2P_ENGINE_OLDPATTERNS_H
#define P2P_ENGINE_OLDPATTERNS_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldpatterns_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDPATTERNS_H */
