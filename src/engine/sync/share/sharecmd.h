/* SPDX-License-Identifier: MIT */
/* sharecmd: share a file or directory: hash it, publish it, serve it. */
#ifndef P2P_ENGINE_SHARECMD_H
#define P2P_ENGINE_SHARECMD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct core;
struct command;
struct leftout;
struct listing;
struct manifest;
struct map;
struct rows;
struct sharecmd;

/* `on_shared` (or NULL) runs when the item has its row, before the answer.
 * `only` is taken; it is as in struct tree_setup. */
void sharecmd_run(struct core *c, const struct command *command,
                  struct map *only,
                  void (*on_shared)(const struct sharecmd *s));

/* The same for data that a .torrent describes; `model` is taken. With a listing
 * that counts (else NULL) it is a copy of that item, and nothing is published.
 */
void sharecmd_import(struct core *c, const struct command *command,
                     struct manifest *model, const struct listing *l,
                     const char *publisher);

/* The same for a file that is served, or an item that is watched: its answer is
 * a call. */
struct sharecmd_order {
    const char *group;
    const char *path; /* absolute */
    const char *top;  /* the directory that is served; NULL: a watch */
    const char *name; /* true name of the item */
    /* 32 bytes: the item that this file was before, or NULL. When the content
     * is the same nothing is published; otherwise its next version is. */
    const uint8_t *replaces;
    bool is_substitute; /* that item's file has moved; this is another one */
    /* Of mine and listed, or NULL: only this version is taken, and nothing is
     * published. */
    const struct manifest *model;
    const struct listing *listing;
    /* Of a watch, as in struct share_setup; borrowed until on_end. */
    const struct map *recent, *urgent, *renamed;
    bool is_watch;
    struct rescan *rescan; /* taken, unless the order is refused; or NULL */
    bool keeps_litter, accepts_decay;
    bool refuses_changes; /* any ends it with P2P_ERANGE */
    void (*on_left_out)(void *arg, const struct leftout *l);
    /* Asked when the file is hashed: is it still what should be shared? May be
     * NULL. */
    bool (*is_wanted)(void *arg);
    /* No additions (additions.h) are left, and the profile is committed: the
     * code for on_end. May be NULL. */
    int (*on_empty)(void *arg);
    /* Once, unless canceled by sharecmd_drop_all(). */
    void (*on_end)(void *arg, int code, const char *text);
    void *arg;
};
/* Returns a number for sharecmd_cancel(), or 0 when the group is not ready.
 * `on_end` never runs inside. */
uint64_t sharecmd_order(struct core *c, const struct sharecmd_order *order);

/* Give up what command `request` started; false when it did not start any. */
bool sharecmd_cancel(struct core *c, uint64_t request);

/* sharecmd_cancel() for an order, of which nothing more is heard; 0 is allowed.
 */
void sharecmd_abandon(struct core *c, uint64_t order);

/* Append a row for each file that is being hashed. */
void sharecmd_fill_rows(const struct core *c, struct rows *rows);

/* The engine ends: cancel the orders; and release what is left once nothing
 * runs. */
void sharecmd_stop(struct core *c);
void sharecmd_drop_all(struct core *c);

/* Remove what a sharing that was killed left in the state directory. */
void sharecmd_clean_up(const char *state_dir);

#endif /* P2P_ENGINE_SHARECMD_H */
