/* SPDX-License-Identifier: MIT */
/* apply_internal: the planner's state, shared by apply.c and apply_*.c. An
 * entry is a file, a symbolic link or an empty directory. "Held" entries are
 * those that we have put on disk, and "wanted" entries are those of the new
 * version. */
#ifndef P2P_ENGINE_APPLY_INTERNAL_H
#define P2P_ENGINE_APPLY_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>

#include "engine/local/store/item_base.h"
#include "engine/local/update/apply.h"
#include "engine/local/update/planfile.h"
#include "util/buf.h"

struct map;

/* A held or a wanted entry. Most fields are used by only one of the two. */
struct node {
    /* Owns its strings. All zero in the wanted node of an unchanged file. */
    struct planfile f;
    struct node *twin; /* held: the next movable entry with the same root */
    struct node *old;  /* wanted: the held entry at the same path */
    struct node *from; /* wanted: the held file that is moved to this path */
    struct node *to;   /* held: the wanted file that it becomes by a move */
    /* Held: what the plan does with the entry. It is removed if this is still
     * FATE_OPEN at the end. */
    enum { FATE_OPEN, FATE_STAYS, FATE_MOVES, FATE_REPLACED } fate;
    /* Held: only a lost word selected it (selection.h). Once that ends, it is
     * removed although the new version has it. */
    bool was_stray;
    /* Held: it moves, and another file gets its name. The two are exchanged, so
     * that the name is never free, and it then moves on from the trash. */
    bool is_exchanged;
    bool is_parked;  /* held: it goes to the trash first, to break a cycle */
    bool is_free;    /* wanted: nothing is at its path; set with its step */
    bool is_visited; /* wanted: by break_cycles() */
    bool is_settled; /* wanted: it needs no step, or gets none */
    /* Wanted: a database that the user has changed must be renamed first. */
    bool displaces;
    /* Wanted: `from` is open for writing and this path is free, so the move
     * comes before the other new files get their names. */
    bool moves_early;
};

struct planner {
    const struct apply_task *t;
    const struct storage_stamp *built;
    struct apply_result *out;
    struct err *e;
    /* The directory that contains the item. */
    struct plan_top home;
    /* Whether files that the user has deleted are restored. */
    bool brings_back;
    bool lacks_top; /* nothing exists at the item's path */
    /* The packed steps that earlier plans have carried out. */
    struct buf done;
    struct node *held, *wanted; /* files first, then extras */
    size_t held_count, wanted_count;
    size_t own_count; /* the first held files are the user's additions */
    /* The wanted files that are in place without a node. */
    struct bitfield *unchanged;
    struct bitfield *unchosen_extras; /* of the new version */
    struct bitfield *vouched; /* held files that unchanged_find() confirms */
    size_t next;       /* take_unchanged()'s position in the wanted files */
    struct map *paths; /* path -> held node */
    /* A set of the paths that have a journal in either version. */
    struct map *databases;
    /* Held files by Merkle root: those that may be moved, and those that the
     * user has deleted. */
    struct map *movable, *deleted;
    char *busy;       /* path of a database that is open; or NULL */
    struct buf early; /* the steps of nodes with `moves_early` */
    struct buf steps;
    /* A set of the spelling_key() of each path that the steps create, with its
     * parents. Anything but a directory is also entered with its final NUL,
     * which leads to its wanted node. */
    struct map *taken;
    /* A set of the directories of the new version, if any held entry leaves its
     * path. */
    struct map *needed;
    unsigned stay; /* files that stay because the user has changed them */
    uint8_t copy[ITEM_COPY_KEY];
    bool keeps;            /* --keep applies to this plan */
    struct map *kept;      /* the copy's list of kept files (kept.h) */
    bool has_kept_changed; /* `kept` differs from the stored list */
};

/* ---- apply_check.c: looking at the place ---- */

/* The index of the first wanted entry from `i` on that has a node, which
 * unchanged files do not. BITFIELD_NONE if there is none. */
size_t apply_next_node(const struct planner *p, size_t i);

/* Stop treating entries as held, so that the plan leaves them alone. The first
 * function does that for the entry at `path`. The second does it for all that
 * the new filter excludes, and lists the author's unchanged files among them as
 * leftovers (kept.h). */
void apply_let_go(struct planner *p, const char *path);
void apply_let_go_excluded(struct planner *p, const struct item_record *old);

/* Whether this updates an original to a version from its author's other
 * computer. */
bool apply_updates_original(const struct planner *p);

/* Whether two entries have the same type, and the same content or link text. */
bool apply_is_same(const struct planfile *a, const struct planfile *b);

/* planfile_examine() at f->path. On failure it sets p->e and returns a negative
 * error code. */
int apply_examine(struct planner *p, const struct planfile *f,
                  enum storage_likeness enough, struct storage_stamp *now);

/* Check that what lies at the item's path is the copy. Returns 0 or a negative
 * error code. */
int apply_check_top(struct planner *p);
/* Check that the new version of an original does not conflict with its local
 * .p2pignore files. Returns 0 or a negative error code. */
int apply_check_ignored(struct planner *p);

/* An entry that the new version of an original lacks stays if it is private,
 * by the present rules or by those that the version brings. The other computer
 * has then withdrawn it, and not deleted it. Returns 0, or P2P_EIO if the rules
 * cannot be read. */
int apply_keep_private(struct planner *p);

/* ---- apply_database.c: a database and its journals change together ---- */

/* Add the files of `r` that have a journal there to p->databases. */
void apply_find_databases(struct planner *p, const struct item_record *r);

/* Find the databases that are open or that the user has changed. Call it once
 * all nodes exist, and before the single files are examined. */
void apply_settle_databases(struct planner *p);

/* For a plan that still lacks files: postpone all files of a database that
 * cannot be replaced as a whole yet. */
void apply_hold_back_databases(struct planner *p);

/* Append the steps that rename the user's databases where a node has
 * `displaces`. */
void apply_keep_databases(struct planner *p, struct buf *steps);

/* ---- apply_keep.c: kept files, and the leftovers of an exclusion ---- */

bool apply_is_revert(const struct planner *p);

/* Whether --keep applies to a file such as `f`. */
bool apply_may_keep(const struct planner *p, const struct planfile *f);

/* Nothing records who could read a deleted directory of an original, so a
 * revert brings it back for its owner alone. Call apply_make_private() before
 * the plan runs, and give its result to apply_end_private() afterwards. */
struct map *apply_make_private(const struct planner *p);
void apply_end_private(const struct planner *p, struct map *directories);
/* Whether the wanted file `w` comes back private for the same reason. */
bool apply_restores_deleted(const struct planner *p, const struct node *w);

/* If the new version needs the name of `path`, or of a directory above it, for
 * something else, returns the length of that prefix of `path`. Otherwise 0. */
size_t apply_find_conflict(const struct planner *p, const char *path);

/* Whether `path` ("NAME/...") is on the list of kept files. Unless `root` is
 * NULL, the entry must have that Merkle root too. */
bool apply_is_kept(const struct planner *p, const char *path,
                   const uint8_t *root);
void apply_unkeep(struct planner *p, const char *path);

/* With --keep, put the files that the author has deleted on the list of kept
 * files. Also append steps that rename the listed files that are in the way.
 * Call it before the removals are planned; the list is committed with the plan.
 * `is_whole`: no file of the new version is missing. */
void apply_keep_deleted(struct planner *p, struct buf *steps, bool is_whole);

/* After the plan, take the files off the list that are part of the version
 * again or are gone from the disk. */
void apply_update_kept(struct planner *p);

/* ---- apply_held.c: what we have put on disk ---- */

/* Build the held nodes: the user's merged additions, the entries of the old
 * version, and then the changes that earlier plans have made. */
void apply_load_held(struct planner *p);

/* Load the list of kept files. After a crash a path may be both held and kept;
 * it counts as kept if both have the same root. Returns 0 or P2P_EIO. */
int apply_load_kept(struct planner *p);

/* Whether entry `i` of `r` is selected. `unchosen` is the result of
 * item_unchosen_extras(). */
bool apply_is_chosen(const struct item_record *r,
                     const struct bitfield *unchosen, const struct planfile *f,
                     size_t i);

/* Whether the task names `f` as a path to leave alone. */
bool apply_is_spared(const struct planner *p, const struct planfile *f);

/* Record in the result that wanted entry `i`, if it is a file, is on disk with
 * this stamp. */
void apply_put_in_place(struct planner *p, size_t i,
                        const struct storage_stamp *stamp);

#endif /* P2P_ENGINE_APPLY_INTERNAL_H */
