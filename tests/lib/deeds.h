/* SPDX-License-Identifier: MIT */
/* deeds: what people (people.h) do, as commands of a tracker. */
#ifndef P2P_TESTS_DEEDS_H
#define P2P_TESTS_DEEDS_H

#include "lib/people.h"
#include "tracker/command.h"

struct command *deed_account(const struct person *p, int64_t time);

/* A command of `p` about the group; a request gets his consent. */
struct command *deed(enum command_type type, const struct person *p,
                     const struct history *h, int64_t time);

/* He brings the entries from this number on. */
struct command *deed_entries(const struct person *p, const struct history *h,
                             uint32_t from, int64_t time);

/* He brings one that is in `h`, or follows one that is. */
struct command *deed_entry(const struct person *p, const struct history *h,
                           const struct entry *entry, int64_t time);

/* Sign the item that the command names. Returns the command. */
struct command *deed_sign(struct command *c, const struct person *p,
                          const struct history *h);

#endif /* P2P_TESTS_DEEDS_H */
