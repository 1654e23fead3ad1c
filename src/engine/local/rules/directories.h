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
/* mounts_directory_id() of `d`. */
uint64_t directories_id(const struct rules *r, struct rules_directory *d);

#endif /* P2P_ENGINE_RULES_DIRECTORIES_H */
