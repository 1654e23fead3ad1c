/* SPDX-License-Identifier: MIT */
/* exclusion: recognizes p2ptui's own files and directories with private keys,
 * which are never shared. rules/rules.h decides what a folder publishes. */
#ifndef P2P_ENGINE_EXCLUSION_H
#define P2P_ENGINE_EXCLUSION_H

#include <stdbool.h>

#define EXCLUSION_FILE ".p2pignore"
#define EXCLUSION_TRASH ".p2ptui-trash"    /* trash/trash.h */
#define EXCLUSION_MOVE ".p2ptui-move"      /* move.h */
#define EXCLUSION_REPAIR ".p2ptui-repair-" /* command/repairjob.h */
#define EXCLUSION_UPLOAD ".p2ptui-upload-" /* web/webfolder.h */

struct err;

/* Whether this is the name of our trash, or of one of our scratch files. */
bool exclusion_is_scratch(const char *name);

/* Whether `directory`, relative to `at`, holds private keys: it looks like a
 * profile, a tracker's directory, or a copy of either. Blocks. */
bool exclusion_holds_keys(int at, const char *directory);
/* Whether exclusion_holds_keys() looks for a file of this name. */
bool exclusion_is_key_name(const char *name);

/* Check that `path` may be shared. Returns P2P_EINVAL if it is, or lies in, a
 * directory with private keys, our trash or a directory of unfinished uploads.
 * Otherwise returns 0, or an error code if it cannot be resolved. */
int exclusion_check_place(const char *path, struct err *e);

/* Whether the name looks like that of a temporary file or an editor's backup.
 */
bool exclusion_is_transient(const char *name);
/* Whether the name is hidden or looks temporary. Such a name is published only
 * at the user's request. */
bool exclusion_is_temporary(const char *name);

#endif /* P2P_ENGINE_EXCLUSION_H */
