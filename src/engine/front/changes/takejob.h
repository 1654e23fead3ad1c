/* SPDX-License-Identifier: MIT */
/* takejob: put a member's additions into the author's folder. Nothing there is
 * replaced, and a repeated run adds nothing twice. For workers.
 */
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
    char *path, *downloads;     /* of the folder */
    struct index_key folder;    /* its row */
    struct item_record *record; /* of the additions; gets `chosen` */

    struct versionfiles *files;
    struct bitfield *needed; /* chosen, and not on this computer */
    char *true_name;         /* of the folder's item */
    unsigned taken;
    bool has_changes; /* of the folder, beside what was taken */
    struct leftout left_out;
    struct err err;
};

void takejob_choose(struct takejob *j);
void takejob_place(struct takejob *j); /* when `files` has the needed ones */
void takejob_reset(struct takejob *j); /* for the next member */

#endif /* P2P_ENGINE_TAKEJOB_H */
