/* SPDX-License-Identifier: MIT */
/* removedfiles: records that a version published here has removed many files,
 * as after a restore from an old backup. Each item has at most one record,
 * which is deleted when the files are back. statusremoval.h shows it to the
 * user. */
#ifndef P2P_ENGINE_REMOVEDFILES_H
#define P2P_ENGINE_REMOVEDFILES_H

#include "engine/local/update/versions.h"

enum { REMOVEDFILES_ONLY_SIZE = 4000 };

struct removal_note {
    struct listing item; /* of the last version that was published here */
    char way_back[CARD_HASH_SIZE]; /* hash of the version that has the files */
    uint64_t serial;               /* of the last version that removed many */
    /* When members' trash probably expires (seconds since 1970); the number of
     * files still missing; the number of files in the version `way_back`. */
    uint64_t until, missing, files_before;
    bool has_later_work; /* other changes, which a full revert would undo */
    /* The --only options for `revert` that name just the missing files; "" if
     * there are too many. */
    char only[REMOVEDFILES_ONLY_SIZE];
};

/* Update the record after the folder at `top` was published as `new`, following
 * `old`. Call this after masschange_judge() for the same two versions.
 * Blocks. */
void removedfiles_record(struct profiledb *db, const char *top,
                         const struct manifest *old,
                         struct signed_manifest new);

/* Call `found` for each record, from any thread. `found` may delete its record
 * with removedfiles_forget(). */
typedef void (*removedfiles_cb)(void *arg, const struct removal_note *n);
void removedfiles_each(struct profiledb *db, removedfiles_cb found, void *arg);
void removedfiles_forget(struct profiledb *db, const struct listing *item);

#endif /* P2P_ENGINE_REMOVEDFILES_H */
