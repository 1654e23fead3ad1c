/* SPDX-License-Identifier: MIT */
/* replaced_lines: only an edit on this computer can publish what is ignored on
 * this computer. When an update replaces a .p2pignore, the lines that it
 * removes keep applying, and the '!' lines that it brings include nothing. The
 * entries of a version are exempt from both; see arrived_files.h. */
#ifndef P2P_ENGINE_RULES_REPLACED_LINES_H
#define P2P_ENGINE_RULES_REPLACED_LINES_H

#include "engine/local/rules/arrived_files.h"
#include "engine/local/rules/rules_internal.h"
#include "wire/ignore.h"

#define REPLACED_PREFIX "replaced lines " /* followed by the directory */

/* A row has the item, the text before the last update, the text that it
 * brought, the '!' lines that were written here before it, and then the former
 * texts. No pattern has a control character. */
#define REPLACED_SEPARATOR "\2"
/* The text that a deletion brings. It reads as a comment. */
#define REPLACED_BY_NOTHING "#\3"

/* What is known about a directory whose .p2pignore an update has replaced. */
struct replaced_lines {
    char *origin; /* the key of the row */
    struct arrival_item item;
    char *own_text; /* the present '!' lines that were written here */
    struct ignore *own;
    /* Parts of the former texts. Each has its own '!' lines, so each is matched
     * by itself. */
    char **texts;
    struct ignore **patterns;
    size_t count;
};

/* Load the rows of all folders, by absolute path. Returns 0 or P2P_EIO. */
int replaced_lines_open(struct rules *r);
void replaced_lines_close(struct rules *r);
/* Set d->replaced from the row of `origin`, once d->text is read. */
void replaced_lines_load(struct rules *r, struct rules_directory *d,
                         const char *origin);
/* Give each directory that has used the row of another one its own. */
void replaced_lines_store_moved(struct rules *r);
void replaced_lines_free(struct replaced_lines *lines); /* NULL is allowed */

/* Returns the former pattern of `d` that excludes the entry at `inside` below
 * it; or a hit whose verdict is IGNORE_NO_MATCH. */
struct ignore_hit replaced_lines_find(const struct rules_directory *d,
                                      const char *inside, bool is_directory);

#endif /* P2P_ENGINE_RULES_REPLACED_LINES_H */
