/* SPDX-License-Identifier: MIT */
/* relocate: find a watched folder under a new name in the same directory,
 * and move its item there.
 */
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
    const char *path;         /* that is missing */
    uint64_t id;              /* mounts_directory_id() */
    /* Once, later. 0 with the new path, P2P_ENOENT, or P2P_EBUSY. */
    void (*on_done)(void *arg, int code, const char *path);
    void *arg;
};

struct relocate *relocate_start(const struct relocate_setup *setup);
void relocate_cancel(
    struct relocate *r); /* No call follows. NULL is allowed. */

/* The item at `from->path`, also during its update; or NULL. */
struct index_row *relocate_find_row(const struct relocate_setup *from);

/* Without a search; the codes of on_done. transfer_read_first() comes before.
 */
int relocate_move(const struct relocate_setup *from, const char *to);

/* Is a watch about to find its folder, with this mounts_directory_id(), at
 * `path`? */
bool relocate_is_expected(struct watches *all, const char *path, uint64_t id);

#endif /* P2P_ENGINE_RELOCATE_H */
