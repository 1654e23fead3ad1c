/* SPDX-License-Identifier: MIT */
/* oldrules: converts the rules of `follow`. Releases up to 0.4 left ".." in the
 * directory, and all left out fields at the end that were new or empty. */
#ifndef P2P_ENGINE_OLDRULES_H
#define P2P_ENGINE_OLDRULES_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldrules_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDRULES_H */
