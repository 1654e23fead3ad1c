/* SPDX-License-Identifier: MIT */
/* set_aside: the stored list of the user's files that updates have renamed to
 * "my changes". `status` has a note for each. Any thread may use it. */
#ifndef P2P_ENGINE_SET_ASIDE_H
#define P2P_ENGINE_SET_ASIDE_H

struct profiledb;

struct set_aside_file {
    const char *path;         /* absolute */
    const char *group, *name; /* of the item that was updated */
};

void set_aside_add(struct profiledb *db, const struct set_aside_file *f);
void set_aside_drop(struct profiledb *db, const char *path);

/* `visit` may drop its file. */
typedef void set_aside_visit_fn(void *arg, const struct set_aside_file *f);
void set_aside_each(struct profiledb *db, set_aside_visit_fn *visit, void *arg);

/* Drop the files that no longer exist. Those on a disk that is unmounted or
 * does not answer stay listed. Blocks. */
void set_aside_drop_missing(struct profiledb *db);

#endif /* P2P_ENGINE_SET_ASIDE_H */
