/* SPDX-License-Identifier: MIT */
/* oldserved: stores which served files were unpublished (store/unpublished.h).
 * Releases up to 0.9 forgot that at a restart, but they recorded the path of
 * each withdrawn original. */
#ifndef P2P_ENGINE_OLDSERVED_H
#define P2P_ENGINE_OLDSERVED_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldserved_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDSERVED_H */
