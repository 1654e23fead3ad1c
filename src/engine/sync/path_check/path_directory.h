/* SPDX-License-Identifier: MIT */
/* path_directory: reads the facts about the directory of a missing copy, or
 * about a destination. */
#ifndef P2P_ENGINE_PATH_DIRECTORY_H
#define P2P_ENGINE_PATH_DIRECTORY_H

#include "engine/sync/path_check/path_verdict.h"

struct index_row;

/* `is_download` says that `path` is a downloaded folder, which must have our
 * mark. Blocks. */
struct path_directory path_directory_examine(const char *path,
                                             bool is_download);

/* Appends a slash to the allocated `*path` if it is a directory, so that its
 * text alone tells "into this directory" from "under this name". Blocks. */
void path_directory_add_slash(char **path);

/* The latest time at which the copy may have arrived. */
int64_t path_directory_arrival_ns(const struct index_row *row);

#endif /* P2P_ENGINE_PATH_DIRECTORY_H */
