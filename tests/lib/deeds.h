/* SPDX-License-Identifier: MIT */
/* deeds: what people (people.h) do, as mutations of a tracker. */
#ifndef P2P_TESTS_DEEDS_H
#define P2P_TESTS_DEEDS_H

#include "lib/people.h"
#include "tracker/state/mutation.h"

struct mutation *deed_account(const struct person *p, int64_t time);

/* A mutation of `p` about the group; a request gets his consent. */
struct mutation *deed(enum mutation_type type, const struct person *p,
                      const struct history *h, int64_t time);

/* He brings the entries from this number on. */
struct mutation *deed_entries(const struct person *p, const struct history *h,
                              uint32_t from, int64_t time);

/* He brings one that is in `h`, or follows one that is. */
struct mutation *deed_entry(const struct person *p, const struct history *h,
                            const struct entry *entry, int64_t time);

/* Sign the item that the mutation names. Returns the mutation. */
struct mutation *deed_sign(struct mutation *c, const struct person *p,
                           const struct history *h);

#endif /* P2P_TESTS_DEEDS_H */
