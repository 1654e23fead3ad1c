/* SPDX-License-Identifier: MIT */
/* removedfiles: records that an own version has removed many files, as after a
 * restore from an old backup. There is one record for each item, until the
 * files are back. statusremoval.h makes a note of it. */
#ifndef P2P_ENGINE_REMOVEDFILES_H
#define P2P_ENGINE_REMOVEDFILES_H

#include "engine/local/update/versions.h"

enum { REMOVEDFILES_ONLY_SIZE = 4000 };

struct removal_note {
    struct listing item; /* of the last version that was published here */
    char way_back[CARD_HASH_SIZE]; /* the version that has the files */
    uint64_t serial;               /* of the last version that removed many */
    uint64_t until, missing, files_before;
    bool has_later_work; /* which a whole revert would undo */
    /* Options of `revert` that name just those files; "": too many. */
    char only[REMOVEDFILES_ONLY_SIZE];
};

/* The folder at `top` was published as `new`. After masschange_judge() of the
 * same pair; for workers. */
void removedfiles_record(struct profiledb *db, const char *top,
                         const struct manifest *old,
                         struct signed_manifest new);

/* Any thread. `found` may forget its record. */
typedef void (*removedfiles_cb)(void *arg, const struct removal_note *n);
void removedfiles_each(struct profiledb *db, removedfiles_cb found, void *arg);
void removedfiles_forget(struct profiledb *db, const struct listing *item);

#endif /* P2P_ENGINE_REMOVEDFILES_H */
