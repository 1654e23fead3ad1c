/* SPDX-License-Identifier: MIT */
/* takejob: the disk work of `take_additions`, which puts one member's additions
 * into the author's folder. No existing file is replaced, and a repeated run
 * adds nothing twice. Choosing and placing block, so they run on a disk worker;
 * they report errors in `err`. */
#ifndef P2P_ENGINE_TAKEJOB_H
#define P2P_ENGINE_TAKEJOB_H

#include <stdatomic.h>
#include <stdbool.h>

#include "engine/local/index/indexrow.h"
#include "msgq/leftout.h"
#include "trust/listing.h"
#include "util/err.h"

struct takejob {
    struct profiledb *db;
    const atomic_bool *is_canceled;
    char *path, *downloads;     /* the folder; sharing_list_downloads() */
    struct index_key folder;    /* the folder's index key */
    struct item_record *record; /* the additions; its `chosen` is set here */

    /* Where this computer has the content of the additions. */
    struct versionfiles *files;
    struct bitfield *needed; /* chosen files that must be downloaded */
    char *true_name;         /* of the folder's item */
    /* The number of files placed so far. */
    unsigned taken;
    bool has_changes; /* the folder has other unpublished changes */
    struct leftout left_out;
    struct err err;
};

/* Choose the files to take, and set `files` and `needed`. Excluded files, links
 * and content that the folder already has are skipped. */
void takejob_choose(struct takejob *j);
/* Copy the chosen files into the folder. The caller must first add the `needed`
 * ones to `files`. */
void takejob_place(struct takejob *j);
/* Free `record`, `files` and `needed`, before the next member's additions. */
void takejob_reset(struct takejob *j);

#endif /* P2P_ENGINE_TAKEJOB_H */
