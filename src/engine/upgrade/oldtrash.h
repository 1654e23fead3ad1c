/* SPDX-License-Identifier: MIT */
/* oldtrash: releases 0.3 to 0.9 stored the plan's steps for each bin of the
 * trash. This turns them into proofs (trash/trash_proof.h). A file without a
 * published root gets none, and so never expires. */
#ifndef P2P_ENGINE_OLDTRASH_H
#define P2P_ENGINE_OLDTRASH_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldtrash_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDTRASH_H */
