/* SPDX-License-Identifier: MIT */
/* continuation: finds the item that continues an orphan, which is an item whose
 * author is no longer a member.
 *
 * A continuation has the orphan's name, and its manifest names the orphan's
 * author; this is called its claim. The first call about a version starts
 * fetching that manifest. Until it arrives, the previous version's claim
 * counts.
 */
#ifndef P2P_ENGINE_CONTINUATION_H
#define P2P_ENGINE_CONTINUATION_H

#include <stdbool.h>

struct catalog_file;
struct core;
struct index_row;
struct listing;
struct row_file;
struct rows;

/* Whether `by` is the id of an author who is no longer in the group. */
bool continuation_is_gone(struct core *c, const char *group, const char *by);

/* Store the claim of the version `l`: `authors` is its manifest's `continues`.
 * If the claim has changed, the views of the item are refreshed. */
void continuation_save_claim(struct core *c, const char *group,
                             const struct listing *l, const char *authors);

/* The listed item that continues the item `name` by the author `by`. NULL if
 * there is none, or more than one. */
const struct catalog_file *continuation_find(struct core *c, const char *group,
                                             const char *by, const char *name);

/* Our main copy of the orphan that `f` continues. NULL if there is none, or if
 * `f` is the user's own item. */
const struct index_row *continuation_held(struct core *c, const char *group,
                                          const struct catalog_file *f);

/* The TUI shows a continuation in place of its orphan, and under the plain
 * name. continuation_hides() returns whether `f` is an orphan that is hidden
 * this way. continuation_fill_row() sets `continues_copy` and `hides_namesakes`
 * in the row that shows `f`. */
bool continuation_hides(struct core *c, const char *group,
                        const struct catalog_file *f);
void continuation_fill_row(struct core *c, const struct catalog_file *f,
                           struct row_file *row);

/* Whether the plain name of the orphan `f` means its continuation in commands.
 * A user who has a copy of the orphan must say which one is meant. */
bool continuation_yields_name(struct core *c, const char *group,
                              const struct catalog_file *f);

/* Fetch the claims on which the meaning of the typed `name` depends. Returns
 * false if none is missing. Otherwise `then` is called later, also if a fetch
 * fails, unless the engine is closed first. */
bool continuation_await(struct core *c, const char *group, const char *name,
                        void (*then)(void *arg), void *arg);

/* A sentence on what the user can do about an orphan, with the command if there
 * is one; free(). NULL if the item is no orphan, or the user already continues
 * it. */
char *continuation_advice(struct core *c, const char *group, const char *by,
                          const char *name);

/* Add the status entry `continued`, `unlisted` or `behind` for an orphan's
 * downloaded folder, if one applies. */
void continuation_add_status(struct core *c, const struct index_row *row,
                             bool is_followed, struct rows *list);

#endif /* P2P_ENGINE_CONTINUATION_H */
