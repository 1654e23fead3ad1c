/* SPDX-License-Identifier: MIT */
/* oldselections: turns what releases up to 0.9 inferred for a partial copy into
 * words of that copy (selection.h), so that it goes on selecting the same files
 * and directories. Those releases stored the paths of `get --only` only as
 * chosen files, and took a directory for selected if all its files were. They
 * also added the new path of a renamed directory. */
#ifndef P2P_ENGINE_OLDSELECTIONS_H
#define P2P_ENGINE_OLDSELECTIONS_H

struct err;
struct file_selection;
struct profile;

/* Adds the words for the stored `patterns` (may be NULL) of a copy that has a
 * choice of files, and marks it for oldselections_convert(). */
void oldselections_add_patterns(struct file_selection **s,
                                const char *patterns);

/* A step of upgrade.c. */
int oldselections_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDSELECTIONS_H */
