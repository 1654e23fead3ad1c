/* SPDX-License-Identifier: MIT */
/* follow_place: chooses and prepares an item's destination below a rule's
 * directory, and checks that this directory is still on the same disk.
 * Functions that take a profiledb block. */
#ifndef P2P_ENGINE_FOLLOW_PLACE_H
#define P2P_ENGINE_FOLLOW_PLACE_H

#include "trust/listing.h"
#include "util/err.h"

struct follow_known;
struct manifest;
struct profiledb;

struct follow_place {
    /* The rule's directory. The caller frees this and the next two strings. */
    char *top;
    /* The item's directory. For a new item it starts as `top`, and
     * follow_place_prepare() extends it. */
    char *directory;
    char *file_name; /* NULL: the item's usual name */
    /* Id and name of the member who signed the listing. */
    char by[CARD_ID_SIZE], user[CARD_NAME_SIZE];
    const char *author;         /* the `by` of the listing */
    struct follow_known *known; /* NULL until a call returns P2P_EAGAIN */
    /* The rule has --adopt for this item. */
    bool adopts;
    bool has_namesake; /* another author's item lies at its top-level name */
    /* The path of a file or directory that was renamed out of the way, and its
     * new name; or NULL. The caller frees both. */
    char *cleared, *aside;
};

/* For the `follow` command: remember the disk of the rule's `directory`.
 * Returns true if another disk than before is mounted there; only
 * follow_place_accept() then records that one as the rule's. */
bool follow_place_begin(struct profiledb *db, const char *directory);
void follow_place_accept(struct profiledb *db, const char *directory);

/* Check that a rule's `directory` is usable. Returns 0, P2P_ENOENT if its disk
 * is not mounted or is another one, or another error if it is not writable. For
 * a rule with one `item` (else NULL), it is enough that the item's folder is
 * writable. */
int follow_place_check_top(struct profiledb *db, const char *directory,
                           const char *item, struct err *e);

/* For `follow --into`: returns P2P_EIO if `directory` can be neither written
 * nor created, although its disk is mounted. `item` is as above. */
int follow_place_check_writable(struct profiledb *db, const char *directory,
                                const char *item, struct err *e);

/* The next two functions return 0 or an error code: P2P_EOCCUPIED if files that
 * are not ours are in the way, or P2P_EAGAIN if the call must be repeated with
 * `p->known` set. Calls must not run concurrently. */

/* For an update: check that the disk, and the directory of a served file, have
 * not been replaced by others. */
int follow_place_check(struct profiledb *db, const struct manifest *m,
                       struct follow_place *p, struct err *e);

/* For a new item: claim the top-level name for `p->by`, create the directories
 * of a served file, and rename withdrawn files that are in the way. Sets
 * `p->directory` and `p->file_name` to the destination. */
int follow_place_prepare(struct profiledb *db, const struct manifest *m,
                         struct follow_place *p, struct err *e);

/* Whether follow_place_prepare() may put the served file `m` at `relative`,
 * below the rule's directory. */
bool follow_place_is_at(const struct manifest *m, const char *relative);

/* The name that a new item gets in the rule's directory, unless it is taken.
 * The caller frees it. */
char *follow_place_top_name(const struct manifest *m);

/* Turn a group's or user's name into a file name: slashes and a leading dot
 * become underscores. The caller frees it. */
char *follow_place_component(const char *name);

#endif /* P2P_ENGINE_FOLLOW_PLACE_H */
