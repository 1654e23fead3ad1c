/* SPDX-License-Identifier: MIT */
/* oldpaths: resolves ".." in the paths that releases up to 0.4 have stored.
 *
 * A copy's key is made from its path, so its records move to a new key, once.
 * Every step can be repeated after a kill, and release 0.4 can read the result.
 * Follow rules, pending downloads and the trash resolve their paths when they
 * are loaded.
 */
#ifndef P2P_ENGINE_OLDPATHS_H
#define P2P_ENGINE_OLDPATHS_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldpaths_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDPATHS_H */
