/* SPDX-License-Identifier: MIT */
/* follow_place: where a new item goes below the directory of a rule. Blocks. */
#ifndef P2P_ENGINE_FOLLOW_PLACE_H
#define P2P_ENGINE_FOLLOW_PLACE_H

#include "trust/listing.h"
#include "util/err.h"

struct follow_known;
struct manifest;
struct profiledb;

struct follow_place {
    char *top;       /* the rule's directory. All three for free() */
    char *directory; /* the same for a new item; afterwards the item's */
    char *file_name; /* NULL: its own */
    char by[CARD_ID_SIZE], user[CARD_NAME_SIZE];
    const char *author;         /* the `by` of its listing */
    struct follow_known *known; /* NULL until it is needed */
    bool adopts;
    bool has_namesake; /* another author's item lies at its top-level name */
    char *cleared, *aside; /* a path that gave way, and its new name; free() */
};

/* At the command: remember the disk of a rule's `directory`. True when it is
 * another than before, which only follow_place_accept() makes the rule's. */
bool follow_place_begin(struct profiledb *db, const char *directory);
void follow_place_accept(struct profiledb *db, const char *directory);

/* A code when nothing can go into a rule's `directory`; P2P_ENOENT when its
 * disk is not there. A rule for one `item` needs only that item's folder. */
int follow_place_check_top(struct profiledb *db, const char *directory,
                           const char *item, struct err *e);

/* These two give P2P_EOCCUPIED for a directory that is not ours, and P2P_EAGAIN
 * when they need `known`. Calls must not overlap. */

/* For an update: has another disk or directory taken the place? */
int follow_place_check(struct profiledb *db, const struct manifest *m,
                       struct follow_place *p, struct err *e);

/* For a new item: claims the top-level name for `by`, makes the directories of
 * a served file, and moves withdrawn files out of its way. */
int follow_place_prepare(struct profiledb *db, const struct manifest *m,
                         struct follow_place *p, struct err *e);

/* The top-level name that a new item asks for; free(). */
char *follow_place_top_name(const struct manifest *m);

/* A group's or user's name as a visible file name; free(). */
char *follow_place_component(const char *name);

#endif /* P2P_ENGINE_FOLLOW_PLACE_H */
