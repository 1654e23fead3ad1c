/* SPDX-License-Identifier: MIT */
/* oldversion_seek: when a download has no seeder, looks for its files in the
 * earlier versions that members have. It also finds the newest earlier version
 * that a member has complete, to suggest it to the user. Downloads are handled
 * one at a time. */
#ifndef P2P_ENGINE_OLDVERSION_SEEK_H
#define P2P_ENGINE_OLDVERSION_SEEK_H

#include <stdint.h>

struct core;
struct oldversion_seek;

struct oldversion_seek *oldversion_seek_new(struct core *c);
void oldversion_seek_free(struct oldversion_seek *s); /* NULL is allowed. */
/* Queue the download `hash`. Ignored unless it has a swarm and its manifest
 * names an earlier version. */
void oldversion_seek_add(struct oldversion_seek *s, const uint8_t hash[32]);

#endif /* P2P_ENGINE_OLDVERSION_SEEK_H */
