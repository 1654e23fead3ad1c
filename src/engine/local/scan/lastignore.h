/* SPDX-License-Identifier: MIT */
/* lastignore: remembers the last .p2pignore patterns of each shared or served
 * directory, so that losing that file does not publish private files.
 *
 * If the user deletes the file, its patterns end. If it is lost, as when the
 * directory is recreated without it, they still apply. A stored sample of the
 * directory's files tells the two apart: after a deletion those are still the
 * same inodes.
 *
 * `top` is the directory's path. For worker threads, unless noted.
 */
#ifndef P2P_ENGINE_LASTIGNORE_H
#define P2P_ENGINE_LASTIGNORE_H

#include <stdbool.h>

struct exclusion;
struct item_record;
struct profiledb;

/* The state of a directory's .p2pignore. The values are stored, so add new ones
 * only at the end. */
enum lastignore_state {
    LASTIGNORE_NONE,
    LASTIGNORE_PRESENT,
    LASTIGNORE_PENDING, /* looks deleted, but its patterns still apply */
    LASTIGNORE_LOST,    /* its patterns apply until there is a new file */
    LASTIGNORE_DELETED, /* never stored: its patterns have just ended */
};

enum lastignore_mode {
    LASTIGNORE_LOOK,   /* like LASTIGNORE_DECIDE, but nothing is stored */
    LASTIGNORE_WAIT,   /* a deletion stays pending */
    LASTIGNORE_DECIDE, /* a deletion ends the patterns */
};

/* Call this after exclusion_open(). If `x` has a .p2pignore, its patterns are
 * stored. If not, `x` gets the remembered patterns if they still apply. Returns
 * the resulting state. Does nothing if `db` is NULL. */
enum lastignore_state lastignore_apply(struct profiledb *db, const char *top,
                                       enum lastignore_mode mode,
                                       struct exclusion *x);

/* Returns the stored state, without looking at the directory. Any thread. */
enum lastignore_state lastignore_get_state(struct profiledb *db,
                                           const char *top);

/* Store patterns for `top` that did not come from a scan of it. `files` is the
 * record of the copy at `top`, from which the sample is taken. If it is NULL,
 * the patterns are stored as LASTIGNORE_LOST. */
void lastignore_put(struct profiledb *db, const char *top, const char *patterns,
                    const struct item_record *files);

/* For a served directory, pass this as `group` below, and `top` as `name`. */
#define LASTIGNORE_SERVED ""

/* Record that the item with this true (unescaped) name lies at `top`, for
 * lastignore_inherit(). Any thread. */
void lastignore_set_place(struct profiledb *db, const char *group,
                          const char *name, const char *top);

/* If the item was last at another path, give `top` the patterns of that path.
 * Returns whether `top` got any. */
bool lastignore_inherit(struct profiledb *db, const char *group,
                        const char *name, const char *top);

/* If none of the sampled files is left in `top`, detach the patterns from that
 * path, so that they do not apply to unrelated content. The items that had them
 * get them back through lastignore_inherit(). */
void lastignore_release(struct profiledb *db, const char *top);

/* If `top` has no stored patterns, give it those of a directory from which it
 * was copied or moved, judging by the samples. Returns whether it got any. */
bool lastignore_inherit_from_source(struct profiledb *db, const char *top);

#endif /* P2P_ENGINE_LASTIGNORE_H */
