/* SPDX-License-Identifier: MIT */
/* path_root: checks the directory of a follow rule, the "root" of its copies.
 * The profile remembers its disk, so that another disk at the same mount point
 * is not taken for one from which the user has deleted everything. All
 * functions block. */
#ifndef P2P_ENGINE_PATH_ROOT_H
#define P2P_ENGINE_PATH_ROOT_H

#include <stdbool.h>

struct err;
struct profiledb;

/* For the `follow` command: remember the disk of `directory`. Returns true if
 * another disk than before is mounted there; only path_root_accept() then
 * records that one as the rule's. */
bool path_root_begin(struct profiledb *db, const char *directory);
void path_root_accept(struct profiledb *db, const char *directory);

/* Returns 0, or P2P_ENOENT if the disk is not mounted or is another one. */
int path_root_check_disk(struct profiledb *db, const char *directory,
                         struct err *e);

/* The same, or another error if `directory` is not writable. For a rule with
 * one `item` (else NULL), it is enough that the item's folder is writable. */
int path_root_check(struct profiledb *db, const char *directory,
                    const char *item, struct err *e);

/* For `follow --into`: returns P2P_EIO if `directory` can be neither written
 * nor created, although its disk is mounted. `item` is as above. */
int path_root_check_writable(struct profiledb *db, const char *directory,
                             const char *item, struct err *e);

#endif /* P2P_ENGINE_PATH_ROOT_H */
