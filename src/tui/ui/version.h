/* SPDX-License-Identifier: MIT */
/* version: what the rows say about an item's changes, updates and copies. */
#ifndef P2P_TUI_VERSION_H
#define P2P_TUI_VERSION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct main_item;
struct model;
struct row_file;
struct row_group;

/* Each is false for NULL. */
bool version_has_changes(const struct main_item *item); /* not published yet */
bool version_has_own(const struct main_item *item);     /* unshared additions */
bool version_can_take(const struct main_item *item);    /* those of a member */
bool version_has_update(const struct main_item *item);  /* not started yet */
bool version_is_damaged(const struct main_item *item);  /* a downloaded copy */
bool version_is_behind(const struct row_file *f);       /* NULL is allowed */

/* "20 new, 1 changed" or "update: 2.1 MiB"; with `is_brief` "+20 ~1" or
 * "update". "" when there is neither. Returns `out`. */
const char *version_counts(const struct main_item *item, bool is_brief,
                           char *out, size_t size);

/* Numbers of files. */
struct version_changes {
    uint32_t added, changed, renamed, removed;
};

/* "3 new, 1 changed, 1 removed", or briefly "+3 ~1 -1"; "" if all are 0. */
const char *version_list_changes(struct version_changes n, bool is_brief,
                                 char *out, size_t size);

/* For the shell: "update: 2.1 MiB, 3 new"; NULL while neither is known. */
char *version_describe_update(const struct row_file *f); /* free() */

/* The same, or a word for what keeps changes from being published. */
const char *version_summary(const struct main_item *item, bool is_brief,
                            char *out, size_t size);

/* The sentence on that; else the transfer's reason, or NULL. */
const char *version_reason(const struct main_item *item);

/* What needs the user, and the keys for it; false when nothing does. */
bool version_advice(const struct main_item *item, bool is_brief, char *out,
                    size_t size);

/* The files in all items of a group; 0 for NULL. */
unsigned version_group_files(const struct row_group *g);

/* A sentence on the files of `group` (NULL: of all groups) that no other
 * computer has, for free(); NULL when there are none. */
char *version_only_here(const struct model *m, const char *group);

#endif /* P2P_TUI_VERSION_H */
