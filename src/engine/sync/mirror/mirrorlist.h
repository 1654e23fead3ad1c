/* SPDX-License-Identifier: MIT */
/* mirrorlist: which directories are served, a row of profile.db for each. Its
 * key is user id, group and directory with a NUL between them; its value is
 * JSON.
 */
#ifndef P2P_ENGINE_MIRRORLIST_H
#define P2P_ENGINE_MIRRORLIST_H

#include <stdbool.h>
#include <stddef.h>

struct profiledb;

struct mirrorlist_entry {
    const char *user_id; /* who shares it */
    const char *group;
    const char *directory; /* absolute */
    bool keeps_litter;
};

/* Both callbacks borrow the entry. A damaged row is named in the log, passed to
 * `damaged` unless that is NULL, and dropped. */
typedef void (*mirrorlist_found_cb)(void *arg,
                                    const struct mirrorlist_entry *entry);
void mirrorlist_load(struct profiledb *db, mirrorlist_found_cb found,
                     mirrorlist_found_cb damaged, void *arg);

bool mirrorlist_has(struct profiledb *db, const struct mirrorlist_entry *entry);
void mirrorlist_put(struct profiledb *db, const struct mirrorlist_entry *entry);
void mirrorlist_delete(struct profiledb *db,
                       const struct mirrorlist_entry *entry);

#endif /* P2P_ENGINE_MIRRORLIST_H */
