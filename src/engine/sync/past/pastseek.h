/* SPDX-License-Identifier: MIT */
/* pastseek: a download that has no holder asks the members for the files that
 * they have from earlier versions, and learns which of those is whole. One
 * download at a time. */
#ifndef P2P_ENGINE_PASTSEEK_H
#define P2P_ENGINE_PASTSEEK_H

#include <stdint.h>

struct core;
struct pastseek;

struct pastseek *pastseek_new(struct core *c);
void pastseek_free(struct pastseek *s); /* NULL is allowed. */
void pastseek_add(struct pastseek *s, const uint8_t hash[32]);

#endif /* P2P_ENGINE_PASTSEEK_H */
