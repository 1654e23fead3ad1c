/* SPDX-License-Identifier: MIT */
/* oldpaths: resolves ".." in the paths that releases up to 0.4 have stored.
 *
 * A copy's key is made from its path, so its records move to a new key. Follow
 * rules and pending downloads have their own steps. */
#ifndef P2P_ENGINE_OLDPATHS_H
#define P2P_ENGINE_OLDPATHS_H

struct err;
struct profile;

/* Two steps of upgrade.c. */
int oldpaths_convert(struct profile *p, struct err *e);
int oldpaths_convert_trash(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDPATHS_H */
