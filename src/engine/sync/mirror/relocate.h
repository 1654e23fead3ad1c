/* SPDX-License-Identifier: MIT */
/* relocate: follows the rename of a watched folder. A worker searches the
 * parent directory for the folder's directory id, and the item's row is then
 * moved to the new path. */
#ifndef P2P_ENGINE_RELOCATE_H
#define P2P_ENGINE_RELOCATE_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;
struct relocate;
struct watches;

struct relocate_setup {
    struct core *core;
    const char *group, *name; /* borrowed */
    const char *path;         /* the old path, which is missing */
    uint64_t id;              /* mounts_directory_id() */
    /* Called once, in a later turn of the loop. `code` is 0 if the item was
     * moved, and the argument `path` is then its new path. It is P2P_ENOENT if
     * the folder was not found or the item cannot be moved, and P2P_EBUSY if it
     * is worth trying again. */
    void (*on_done)(void *arg, int code, const char *path);
    void *arg;
};

/* Start the search. The result frees itself after on_done. */
struct relocate *relocate_start(const struct relocate_setup *setup);
/* Suppress the call of on_done, and the move. NULL is allowed. */
void relocate_cancel(struct relocate *r);

/* The row of the user's item at `from->path`, even while it is being updated;
 * or NULL. */
struct index_row *relocate_find_row(const struct relocate_setup *from);

/* Move the item to the known path `to`, without a search. Returns the same
 * codes as on_done. Call transfer_read_first() for the row beforehand.
 * `has_exact_times` is that of struct copy_location. */
int relocate_move(const struct relocate_setup *from, const char *to,
                  bool has_exact_times);

/* If the folder at `path`, whose mounts_directory_id() is `id`, was renamed
 * within its parent directory and its watch in `group` has yet to follow,
 * returns its row at the old path; otherwise NULL. The watch is made to scan at
 * once, so that it finds the new name. */
const struct index_row *relocate_find_renamed(struct watches *all,
                                              const char *group,
                                              const char *path, uint64_t id);

#endif /* P2P_ENGINE_RELOCATE_H */
