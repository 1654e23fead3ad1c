/* SPDX-License-Identifier: MIT */
/* apply_internal: what the files of apply.h share. */
#ifndef P2P_ENGINE_APPLY_INTERNAL_H
#define P2P_ENGINE_APPLY_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>

#include "engine/local/store/item_base.h"
#include "engine/local/update/apply.h"
#include "engine/local/update/planfile.h"
#include "util/buf.h"

struct map;

/* What we have put into the item's place, or want there. */
struct node {
    struct planfile f; /* its texts are owned; wanted: none if unchanged */
    struct node *twin; /* held: the next one with this root that may move */
    struct node *old;  /* wanted: what is held at its path */
    struct node *from; /* wanted: what moves there */
    struct node *to;   /* held: where it moves */
    enum { FATE_OPEN, FATE_STAYS, FATE_MOVES, FATE_REPLACED } fate; /* held */
    bool is_settled;  /* wanted: it needs no step, or gets none */
    bool displaces;   /* wanted: a database of the user's must give way first */
    bool moves_early; /* wanted: its source is open, and its name free */
};

struct planner {
    const struct apply_task *t;
    const struct storage_stamp *built;
    struct apply_result *out;
    struct err *e;
    struct plan_top home;
    bool brings_back;
    bool lacks_top; /* nothing has the item's name */
    struct buf done;
    struct node *held, *wanted; /* files first, then extras */
    size_t held_count, wanted_count;
    size_t own_count; /* the first held files are the user's additions */
    struct bitfield *unchanged; /* wanted files whose nodes stay untouched */
    struct bitfield *unchosen_extras; /* of the new version */
    struct bitfield *vouched; /* held files that unchanged_find() confirms */
    size_t next;              /* of the wanted files, for take_unchanged() */
    struct map *paths;        /* of `held` */
    struct map
        *databases; /* a set: paths that have a journal in either version */
    struct map *movable, *deleted; /* of `held`, by root */
    char *busy;       /* a database that a program has open; or NULL */
    struct buf early; /* steps of open files, before the other arrivals */
    struct buf steps;
    struct map *taken; /* spelling_key() of the paths that they make; with the
                          NUL too, unless it is a directory */
    unsigned stay;     /* files that the user has changed */
    uint8_t copy[ITEM_COPY_KEY];
    bool keeps;            /* --keep applies to this plan */
    struct map *kept;      /* the copy's list (kept.h) */
    bool has_kept_changed; /* since that was stored */
};

/* ---- apply_check.c: looking at the place ---- */

/* The first wanted entry from `i` on that has a node; or BITFIELD_NONE. */
size_t apply_next_node(const struct planner *p, size_t i);

/* Hold it no longer, so that the plan leaves it alone: the entry at this path,
 * or all of `old` that the new filter excludes, which become leftovers. */
void apply_let_go(struct planner *p, const char *path);
void apply_let_go_excluded(struct planner *p, const struct item_record *old);

/* Does an original take a version of its author's other computer? */
bool apply_is_turn(const struct planner *p);

bool apply_is_same(const struct planfile *a, const struct planfile *b);

/* planfile_examine() at its own path, with a code in place of -1. */
int apply_examine(struct planner *p, const struct planfile *f,
                  enum storage_likeness enough, struct storage_stamp *now);

/* May it be updated at all? 0 or a code. */
int apply_check_top(struct planner *p);
int apply_check_ignored(struct planner *p); /* of an original */

/* If the new version lacks .p2pignore, the author's other computer may just
 * have lost it. So its patterns are stored, and hold when this copy is shared.
 */
void apply_keep_patterns(const struct planner *p);

/* A nested .p2pignore that the new version moves or removes stays while it
 * excludes an unpublished file, which the next scan would otherwise publish. */
void apply_keep_nested_patterns(struct planner *p);

/* ---- apply_database.c: a database and its journals change together ---- */

void apply_find_databases(struct planner *p, const struct item_record *r);

/* Once all nodes are there, and before any is settled. */
void apply_settle_databases(struct planner *p);

/* For a plan that lacks files: those of an incomplete database wait too. */
void apply_hold_back_databases(struct planner *p);

/* Append the steps that make way for the nodes with `displaces`. */
void apply_keep_databases(struct planner *p, struct buf *steps);

/* ---- apply_keep.c: kept files, and the leftovers of an exclusion ---- */

bool apply_is_revert(const struct planner *p);

/* The length of the part of `path` whose name a new file needs, or 0. */
size_t apply_find_conflict(const struct planner *p, const char *path);

/* Whether `path` ("NAME/...") is listed, with this root unless that is NULL. */
bool apply_is_kept(const struct planner *p, const char *path,
                   const uint8_t *root);
void apply_unkeep(struct planner *p, const char *path);

/* Before the removals: list the deleted files, and append steps that rename the
 * kept files that are in the way. The list is committed with the plan. */
void apply_keep_deleted(struct planner *p, struct buf *steps, bool is_whole);

/* After the plan: drop the files that have returned or are gone. */
void apply_update_kept(struct planner *p);

#endif /* P2P_ENGINE_APPLY_INTERNAL_H */
