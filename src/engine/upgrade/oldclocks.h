/* SPDX-License-Identifier: MIT */
/* oldclocks: converts the time that followed items have waited.
 *
 * Release 0.9 stored it as JSON, without the pieces that were missing; the next
 * download supplies them. Release 0.8 counted it in the rule's entries of
 * `status`, which name only their first item. So for a rule of a whole group,
 * all items that are behind inherit the longest time. */
#ifndef P2P_ENGINE_OLDCLOCKS_H
#define P2P_ENGINE_OLDCLOCKS_H

struct err;
struct profile;

/* A step of upgrade.c. */
int oldclocks_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDCLOCKS_H */
