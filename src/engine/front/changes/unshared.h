/* SPDX-License-Identifier: MIT */
/* unshared: finds the entries of a folder that are not in its published
 * version, for `wait`. The rules give each its cause (rules.h), and the table
 * of omission.h says whether it counts. */
#ifndef P2P_ENGINE_UNSHARED_H
#define P2P_ENGINE_UNSHARED_H

#include <stdatomic.h>

#include "engine/local/index/indexrow.h"
#include "msgq/leftout.h"
#include "util/err.h"

struct catalog;
struct core;

struct unshared {
    /* The caller sets these before unshared_open(). The struct owns them. */
    struct leftout reported;  /* by the folder's watch, or by `serve` */
    enum leftout_cause cause; /* of a change that `reported` does not explain */

    /* Results. */
    struct leftout all; /* absolute paths */
    struct leftout
        counting; /* those that make `wait` fail; relative to `top` */
    struct leftout unlisted; /* downloads that make it fail, likewise */
    struct err err;          /* the folder could not be scanned */

    /* These may be read. */
    char *top;   /* the folder, or the directory of a single file */
    char *place; /* the copy; NULL for a served directory */

    /* Private. */
    struct profiledb *db;
    struct index_key row;
    char *downloads;
    struct map *inner; /* all downloads, by file name */
    /* The downloads that the scan has excused and whose items are not checked
     * yet. */
    struct unshared_download *unchecked;
    struct map *named;
    const atomic_bool *cancel;
};

/* Prepare to scan the copy of `row`, or the served directory `top`. */
void unshared_open(struct unshared *u, struct core *c,
                   const struct index_row *row);
void unshared_open_served(struct unshared *u, struct core *c, const char *group,
                          const char *top);
void unshared_close(struct unshared *u); /* also a zeroed struct */

/* Fill in the results. Blocks. */
void unshared_scan(struct unshared *u, const atomic_bool *cancel);

/* A download inside the folder is excused only while its group lists the item.
 * After the scan, unshared_next_group() names a group whose list is needed, or
 * returns NULL. unshared_check_group() takes that list, which is NULL if there
 * is none, and adds to `unlisted`. */
const char *unshared_next_group(const struct unshared *u);
void unshared_check_group(struct unshared *u, const struct catalog *list);

#endif /* P2P_ENGINE_UNSHARED_H */
