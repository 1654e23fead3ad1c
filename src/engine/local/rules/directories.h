/* SPDX-License-Identifier: MIT */
/* directories: the directories of a folder that its rules have been asked
 * about. */
#ifndef P2P_ENGINE_RULES_DIRECTORIES_H
#define P2P_ENGINE_RULES_DIRECTORIES_H

#include "engine/local/rules/rules_internal.h"

void directories_open(struct rules *r);
void directories_close(struct rules *r);

/* The directory whose path is the first `length` bytes of `path`. */
struct rules_directory *directories_get(struct rules *r, const char *path,
                                        size_t length);
/* The directory that holds `path`. */
struct rules_directory *directories_parent(struct rules *r, const char *path);
/* Whether the previous version lacks `d`, or there is no such version. */
bool directories_is_new(const struct rules *r, const struct rules_directory *d);

/* Returns an absolute path relative to the folder, or NULL if it is outside. */
const char *directories_inside(const struct rules *r, const char *absolute);
/* How many levels a path lies below the top; 0 if it is outside. */
unsigned directories_depth(const struct rules *r, const char *absolute);
/* Whether a path lies in the folder, or in an enclosing one. */
bool directories_is_near(const struct rules *r, const char *absolute);
/* Returns an O_PATH descriptor of the directory, or -1. */
int directories_open_at(const struct rules *r, const char *absolute);
/* Returns false only if there is certainly no such directory. */
bool directories_exists(const struct rules *r, const char *absolute);

#endif /* P2P_ENGINE_RULES_DIRECTORIES_H */
