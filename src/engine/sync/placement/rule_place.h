/* SPDX-License-Identifier: MIT */
/* rule_place: chooses and prepares an item's destination below a rule's
 * directory. Functions that take a profiledb block. */
#ifndef P2P_ENGINE_RULE_PLACE_H
#define P2P_ENGINE_RULE_PLACE_H

#include "trust/listing.h"
#include "util/err.h"

struct listed_files;
struct manifest;
struct profiledb;

struct rule_place {
    /* The rule's directory. The caller frees this and the next two strings. */
    char *top;
    /* The item's directory. For a new item it starts as `top`, and
     * rule_place_prepare() extends it. */
    char *directory;
    char *file_name; /* NULL: the item's usual name */
    /* Id and name of the member who signed the listing. */
    char by[CARD_ID_SIZE], user[CARD_NAME_SIZE];
    const char *author;         /* the `by` of the listing */
    struct listed_files *known; /* NULL until a call returns P2P_EAGAIN */
    /* The rule has --adopt for this item. */
    bool adopts;
    bool has_namesake; /* another author's item lies at its top-level name */
    /* The path of a file or directory that was renamed out of the way, and its
     * new name; or NULL. The caller frees both. */
    char *cleared, *aside;
};

/* The lane (disk.h) of the jobs that examine or prepare a rule's directory. */
extern const char rule_place_lane[];

/* The next two functions return 0 or an error code: P2P_EOCCUPIED if files that
 * are not ours are in the way, or P2P_EAGAIN if the call must be repeated with
 * `p->known` set. They run in that lane. */

/* For an update: check that the disk, and the directory of a served file, have
 * not been replaced by others. */
int rule_place_check(struct profiledb *db, const struct manifest *m,
                     struct rule_place *p, struct err *e);

/* For a new item: claim the top-level name for `p->by`, create the directories
 * of a served file, and rename withdrawn files that are in the way. Sets
 * `p->directory` and `p->file_name` to the destination. */
int rule_place_prepare(struct profiledb *db, const struct manifest *m,
                       struct rule_place *p, struct err *e);

/* Whether rule_place_prepare() may put the served file `m` at `relative`,
 * below the rule's directory. */
bool rule_place_is_at(const struct manifest *m, const char *relative);

/* Whether a rule has given this name in its `directory` to an item, such as
 * "notes (bob).txt". It reads only the profile. */
bool rule_place_has_given(struct profiledb *db, const char *directory,
                          const char *name);

/* The name that a new item gets in the rule's directory, unless it is taken.
 * The caller frees it. */
char *rule_place_top_name(const struct manifest *m);

/* Turn a group's or user's name into a file name: slashes and a leading dot
 * become underscores. The caller frees it. */
char *rule_place_component(const char *name);

#endif /* P2P_ENGINE_RULE_PLACE_H */
