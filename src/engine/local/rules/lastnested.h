/* SPDX-License-Identifier: MIT */
/* lastnested: remembers the last text of each directory's .p2pignore, so that a
 * nested one still applies when the file is missing. A sample of the
 * directory's files identifies it after a move. Paths are absolute. */
#ifndef P2P_ENGINE_RULES_LASTNESTED_H
#define P2P_ENGINE_RULES_LASTNESTED_H

#include "engine/local/rules/rules_internal.h"

/* A key continues with the directory. Once that has left its path, "//" and a
 * checksum of the text follow. */
#define LASTNESTED_PREFIX "directory patterns "

void lastnested_close(struct rules *r);

/* The text for a subdirectory that has no usable file: NULL if there is none,
 * or ROW_UNKNOWN. free(). */
char *lastnested_recall(struct rules *r, const struct rules_directory *d);

/* Returns the last text at `path`, or NULL if none is known. */
const char *lastnested_text_at(struct rules *r, const char *path);

/* Returns the path, among the keys of `among`, from which `d` was moved or
 * copied; or NULL. free(). */
char *lastnested_find_origin(struct rules *r, const struct rules_directory *d,
                             const struct map *among);

/* A copy has most files of a directory. The directory itself also has some of
 * their inodes. */
enum kinship { KIN_NONE, KIN_COPY, KIN_MOVED };

/* How `d` is related to the directory that was at `path`. */
enum kinship lastnested_find_kinship(struct rules *r, const char *path,
                                     const struct rules_directory *d);
/* Returns the name under which that function knows the directory once
 * it has left `path`, or "". It contains "//", and lasts as long as the rules.
 */
const char *lastnested_departed_name(struct rules *r, const char *path);
/* Whether the directory at `path` is still the one that had patterns there. */
bool lastnested_is_in_place(struct rules *r, const char *path);

/* Store the patterns that a walk has met. `is_search` is as in moved_store().
 */
void lastnested_store(struct rules *r, bool is_search);
/* The same for one directory. */
void lastnested_store_directory(struct rules *r,
                                const struct rules_directory *d,
                                bool is_search);
/* Store `text` for a directory, with a sample of its present files. */
void lastnested_store_text(struct profiledb *db, const char *path,
                           const char *text);
/* The same for a directory whose files lie in `files` for now. */
void lastnested_store_text_of(struct profiledb *db, const char *path,
                              const char *text, const char *files);

#endif /* P2P_ENGINE_RULES_LASTNESTED_H */
