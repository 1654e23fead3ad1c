/* SPDX-License-Identifier: MIT */
/* oldbitrot: release 0.2 recorded hash mismatches without telling bit rot
 * (index/bitrot.h) from edits. This classifies them. */
#ifndef P2P_ENGINE_OLDBITROT_H
#define P2P_ENGINE_OLDBITROT_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldbitrot_record(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDBITROT_H */
