/* SPDX-License-Identifier: MIT */
/* servedpath: resolves a FILE that was typed as its path on the server, such as
 * "raw/2026/a.h5", or as a served directory.
 *
 * The catalog gives the candidates (catalog_paths.h), and their signed
 * manifests decide. Words that are also AUTHOR/NAME or FOLDER/INSIDE are
 * refused where either could give the user another file's data.
 */
#ifndef P2P_ENGINE_SERVEDPATH_H
#define P2P_ENGINE_SERVEDPATH_H

#include <stdbool.h>

struct command;
struct core;
struct task;

struct served_directory {
    char *prefix; /* the flat one (catalog_paths.h) */
    char *path;   /* as lists give it; NULL if only the prefix is known */
};

/* `directory` is borrowed. It is NULL unless the words are a directory, and the
 * command is `get` or `contents`. */
typedef void servedpath_cb(struct task *t,
                           const struct served_directory *directory);

/* Whether the command's name may be a served path, as far as this computer
 * knows without asking. */
bool servedpath_is_possible(struct core *c, const struct command *command);

/* Whether a stored list has a candidate for the file `path`. `group` may be
 * NULL for any. */
bool servedpath_has_file(struct core *c, const char *group, const char *path);

/* If the name of the task's command is a served file, replace it by the item's
 * name; a `get` then has the file's own name in `as`. Then call `cb`, or end
 * the task with an error. */
void servedpath_resolve(struct task *t, servedpath_cb *cb);

#endif /* P2P_ENGINE_SERVEDPATH_H */
