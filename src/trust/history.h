/* SPDX-License-Identifier: MIT */
/* history: all entries of a group, and what to do with those that somebody
 * else has.
 *
 * A history only grows. Whoever meets a shorter one hands over the rest. When
 * two part at some entry, everybody stays with the one he knows, however long
 * the other is: a tracker and a former admin could make theirs as long as they
 * like. Only an owner's settle entry ends that. But a branch of nothing but
 * routine entries yields to one in which an admin of both moves the group.
 */
#ifndef P2P_TRUST_HISTORY_H
#define P2P_TRUST_HISTORY_H

#include <stdint.h>

#include "trust/roster.h"

enum { HISTORY_ENTRIES_MAX = ROSTER_ENTRIES_MAX };

struct history {
    struct entry **entries; /* owned; NULL while there are none */
    struct roster *roster;  /* after the last of them */
};

enum history_relation {
    HISTORY_SAME,
    HISTORY_LONGER,  /* the other one goes on where ours ends */
    HISTORY_SHORTER, /* ours goes on where the other one ends */
    HISTORY_SETTLED, /* they part, and the other one counts */
    HISTORY_PARTED,  /* they part */
};

struct history *history_new(void);
void history_free(struct history *h); /* NULL is allowed */

/* Apply an entry and keep it; `entry` is taken over, also when it is refused.
 * As roster_apply(). */
int history_add(struct history *h, struct entry *entry, struct err *e);

/* The same for one that came as text. */
int history_read(struct history *h, const char *text, const char *signature,
                 struct err *e);

/* What is `other` to `known`? `parted` gets the number of entries that both
 * have. */
enum history_relation history_compare(const struct history *known,
                                      const struct history *other,
                                      uint32_t *parted);

/* Does a host sign such an entry unasked: other addresses of the same tracker,
 * or the end of an invitation that has expired? */
bool history_is_routine(const struct history *h, uint32_t number);

/* Is this the entry with that number? */
bool history_has(const struct history *h, uint32_t number, const char *hash);

/* Take somebody's entry with this number: nothing happens when `known` has it,
 * it is added when it follows the last, and it goes to `*rival` (NULL at first;
 * the caller frees it) when it belongs to a history that parts from `known`.
 * HISTORY_SAME, HISTORY_LONGER or HISTORY_PARTED say which. P2P_EAGAIN: it
 * follows nothing that is here. `entry` is taken over. */
int history_offer(struct history *known, struct history **rival,
                  uint32_t number, struct entry *entry, struct err *e);

#endif /* P2P_TRUST_HISTORY_H */
