/* SPDX-License-Identifier: MIT */
/* mirrorplan: the names and paths of the files of a served directory. Pure.
 */
#ifndef P2P_ENGINE_MIRRORPLAN_H
#define P2P_ENGINE_MIRRORPLAN_H

#include <stdbool.h>

/* Is an item that is listed under this name that of `path`? */
bool mirrorplan_is_named(const char *path, bool is_second, const char *listed);

/* The relative path of DIRECTORY/FILE_NAME in `top`; false when it lies
 * elsewhere. `out` has room for PATH_MAX bytes. */
bool mirrorplan_path_in(const char *top, const char *directory,
                        const char *file_name, char *out);

/* Would serving `directory` show what the state directory holds: private keys?
 * Both are paths without links. */
bool mirrorplan_holds_secrets(const char *state_dir, const char *directory);

/* Is this error the tracker's or the connection's, and not a file's? */
bool mirrorplan_is_transient(int code);

#endif /* P2P_ENGINE_MIRRORPLAN_H */
