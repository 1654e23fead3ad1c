/* SPDX-License-Identifier: MIT */
/* version: tests and short texts that describe an item's unpublished changes,
 * available updates and copies, from the rows that the engine has sent. */
#ifndef P2P_TUI_VERSION_H
#define P2P_TUI_VERSION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct main_item;
struct model;
struct row_file;
struct row_group;

/* The following six tests are false for NULL. */

/* Whether the item has local changes that are not published yet. */
bool version_has_changes(const struct main_item *item);
/* Whether the user has added files to a copy, and not shared them. */
bool version_has_own(const struct main_item *item);
/* Whether the item is a member's additions, which the user can take into an
 * original on this computer. */
bool version_can_take(const struct main_item *item);
/* Whether there is a newer version whose download has not started. */
bool version_has_update(const struct main_item *item);
/* Whether the copy has bit rot, or is a download whose files were changed. */
bool version_is_damaged(const struct main_item *item);
/* Whether another of the author's computers has published a newer version than
 * the original here. */
bool version_is_behind(const struct row_file *f);

/* Summarise unpublished changes ("20 new, 1 changed"), or else an update
 * ("update: 2.1 MiB"), or else additions. With `is_brief` the text is shorter:
 * "+20 ~1", "update". Returns `out`, which is "" if there are none of these. */
const char *version_counts(const struct main_item *item, bool is_brief,
                           char *out, size_t size);

/* Numbers of files. */
struct version_changes {
    uint32_t added, changed, renamed, removed;
};

/* "3 new, 1 changed, 1 removed", or briefly "+3 ~1 -1"; "" if all are 0. */
const char *version_list_changes(struct version_changes n, bool is_brief,
                                 char *out, size_t size);

/* Describe an update for the shell, as in "update: 2.1 MiB, 3 new". Returns
 * NULL if neither its size nor its changes are known. */
char *version_describe_update(const struct row_file *f); /* free() */

/* Like version_counts(), but if something keeps changes from being published,
 * name that instead: "bit rot", "behind", "stalled" or "postponed". */
const char *version_summary(const struct main_item *item, bool is_brief,
                            char *out, size_t size);

/* The sentence that explains why changes are not published; else the transfer's
 * `reason`, or NULL. The result is borrowed. */
const char *version_reason(const struct main_item *item);

/* Returns a few words on why a follow rule leaves the item, or NULL. */
const char *version_skipped(const struct main_item *item);

/* Write to `out` what needs the user's attention, with the key that deals with
 * it; with `is_brief`, often just the counts. Returns false if nothing does. */
bool version_advice(const struct main_item *item, bool is_brief, char *out,
                    size_t size);

/* The number of files in all items of a group, and at least the number of
 * items; 0 for NULL. */
unsigned version_group_files(const struct row_group *g);

/* A sentence that counts the files of `group` (NULL: of all groups) that no
 * other computer has, or NULL if there are none. The caller frees it. */
char *version_only_here(const struct model *m, const char *group);

#endif /* P2P_TUI_VERSION_H */
