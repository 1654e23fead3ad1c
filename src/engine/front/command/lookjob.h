/* SPDX-License-Identifier: MIT */
/* lookjob: what a worker does for lookcmd: list a folder of an item, read the
 * beginning of a file, judge whether it may be opened.
 */
#ifndef P2P_ENGINE_LOOKJOB_H
#define P2P_ENGINE_LOOKJOB_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>

#include "msgq/rows.h"
#include "util/err.h"

struct lookjob {
    struct manifest *m;
    char *path; /* in the item, without a slash at its end; "": itself */
    size_t first, count; /* the files at or below that */
    bool is_folder;
    struct content *content; /* NULL: nothing of it is here */
    struct content *older;   /* then an older version that is; or NULL */
    struct bitfield *chosen; /* selection.h */
    struct row_file item;    /* its group, publisher, time, holders and state */
    struct manifest *previous; /* the version before; or NULL */
    struct versionfiles *kept; /* of an earlier version; borrowed, or NULL */
    bool wants_picture;
    size_t most_rows; /* of a preview, whose subfolders have no size; 0: all */
    const atomic_bool *is_canceled; /* for the picture */

    struct rows rows; /* the answer, unless there is an error */
    struct err err;
};

/* Set the fields from `path` to `is_folder`; any thread. NULL: the top. */
int lookjob_find(struct lookjob *j, const char *typed);

/* If the older version has the same file, or the folder, read that instead. */
void lookjob_use_older(struct lookjob *j);

void lookjob_list(struct lookjob *j);
void lookjob_read(struct lookjob *j);
void lookjob_open(struct lookjob *j);
void lookjob_close(struct lookjob *j); /* all of it is owned */

#endif /* P2P_ENGINE_LOOKJOB_H */
