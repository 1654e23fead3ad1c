/* SPDX-License-Identifier: MIT */
/* club: a group that is played in place of group.c, and files that its people
 * sign. anna, who is logged in at a corelab, owns it; bob is a member. */
#ifndef P2P_TESTS_CLUB_H
#define P2P_TESTS_CLUB_H

#include <jansson.h>

#include "lib/people.h"
#include "trust/listing.h"

extern struct club {
    struct person *anna, *bob;
    struct history *history;
    char *directory;
    bool is_parted;
    bool is_forgotten; /* as after a logout */
    unsigned syncs, doubts;
} the_club;

void club_open(void);
void club_close(void);
void club_remove_bob(void);

/* Of sample_single(name, size, CLUB_PIECE); the size is its serial, too. */
enum { CLUB_PIECE = 65536 };
struct listing club_listing(const struct person *by, const char *name,
                            uint64_t size);

/* As a tracker lists it. */
json_t *club_row(struct listing l);

/* A catalog with only this file, which is checked; until the next call. */
struct catalog *club_catalog(struct listing l);

#endif /* P2P_TESTS_CLUB_H */
