/* SPDX-License-Identifier: MIT */
/* serve_unpublished: keeps a served directory from publishing its unpublished
 * files (store/unpublished.h), and ends those that have left. The scans follow
 * their moves. Paths are relative to the directory. */
#ifndef P2P_ENGINE_SERVE_UNPUBLISHED_H
#define P2P_ENGINE_SERVE_UNPUBLISHED_H

#include <stdbool.h>

struct command;
struct core;
struct dirscan;
struct index_row;
struct mirror;
struct rows;

/* The item `row` at `path` has been taken off the list. */
void serve_unpublished_add(struct mirror *s, const char *path,
                           const struct index_row *row);
bool serve_unpublished_has(const struct mirror *s, const char *path);

/* Returns whether the file was unpublished. It no longer is. */
bool serve_unpublished_take(struct mirror *s, const char *path);

/* Forget the file that a `share` names alone. Its directory need no longer be
 * served. */
void serve_unpublished_forget(struct core *c, const struct command *command);

/* Read what a scan has stored. Returns false if a full scan must replace it. */
bool serve_unpublished_begin(struct mirror *s, const struct dirscan *found);
/* Call this after a full scan has been compared. */
void serve_unpublished_end(struct mirror *s, const struct dirscan *found);

/* Call this for the item of each served file. It may have been withdrawn while
 * this computer was off, or shared again. */
void serve_unpublished_note_row(struct mirror *s, const char *path,
                                const struct index_row *row);

/* Whether somebody else may have taken the item off the list without this
 * computer hearing of it. Only the tracker can tell. */
bool serve_unpublished_is_in_doubt(const struct mirror *s,
                                   const struct index_row *row);
/* Store whether this computer is withdrawing the item. If the answer is lost,
 * that withdrawal must not be taken for somebody else's. */
void serve_unpublished_set_withdrawing(const struct mirror *s,
                                       const struct index_row *row, bool is);

/* Add an entry of `status` for each file that resembles an unpublished one. */
void serve_unpublished_add_status(const struct mirror *s, struct rows *list);

#endif /* P2P_ENGINE_SERVE_UNPUBLISHED_H */
