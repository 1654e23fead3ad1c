/* SPDX-License-Identifier: MIT */
/* exclusion: the rules by which a scan of a shared or served directory leaves
 * entries out. They exclude junk files ("litter"), matches of .p2pignore
 * patterns, downloads from the group that the directory is shared with, and
 * directories that hold private keys. Blocks; for worker threads. */
#ifndef P2P_ENGINE_EXCLUSION_H
#define P2P_ENGINE_EXCLUSION_H

#include <stdbool.h>

#include "engine/local/disk/ignore_files.h"
#include "msgq/leftout.h"

#define EXCLUSION_FILE ".p2pignore"
#define EXCLUSION_TRASH ".p2ptui-trash"    /* update/trash.h */
#define EXCLUSION_MOVE ".p2ptui-move"      /* move.h */
#define EXCLUSION_REPAIR ".p2ptui-repair-" /* command/repairjob.h */
#define EXCLUSION_UPLOAD ".p2ptui-upload-" /* web/webfolder.h */

struct err;
struct ignore;
struct map;

struct exclusion {
    struct ignore *patterns; /* of the top .p2pignore, or NULL */
    char *text;              /* contents of that file, or NULL */
    struct map *downloads;   /* set of relative paths, or NULL */
    /* Downloads on a disk that did not respond, by file name; or NULL. */
    struct map *unresolved;
    char *real_top;              /* realpath() of the top, for the downloads */
    struct ignore_files *nested; /* or NULL */
    bool keeps_litter;
};

/* Initialize `x` and read the .p2pignore of the directory `top`. Returns 0 or a
 * negative error code; call exclusion_close() either way. A file that exists
 * but cannot be read is an error, since its patterns may protect secrets. */
int exclusion_open(struct exclusion *x, const char *top, bool keeps_litter,
                   struct err *e);
void exclusion_close(struct exclusion *x);

/* Call this after exclusion_open(), before publishing automatically. Returns
 * P2P_EINVAL if the .p2pignore looks encrypted by ransomware, in place or under
 * a name like .p2pignore.locked. Otherwise returns 0, or an error code if `top`
 * cannot be read. */
int exclusion_check_damage(const struct exclusion *x, const char *top,
                           struct err *e);

/* Exclude downloads. `paths` is NULL, or a list of NUL-terminated absolute
 * paths that ends with an empty one. Each path whose directory resolves to
 * `top` or below it is excluded, along with its NAME.part. */
void exclusion_add_downloads(struct exclusion *x, const char *top,
                             const char *paths);

/* Returns why a relative path is left out: LEFTOUT_IGNORED, LEFTOUT_LITTER or
 * LEFTOUT_DOWNLOAD; or LEFTOUT_NONE if it is not. */
enum leftout_cause exclusion_cause(const struct exclusion *x, const char *path,
                                   bool is_directory);

/* Whether a pattern excludes this path, or a directory above it. */
bool exclusion_is_ignored(const struct exclusion *x, const char *path,
                          bool is_directory);

/* Whether a '!' pattern includes the directory only to reach the files below
 * it. Such a directory is published only if something below it is. */
bool exclusion_is_traversed(const struct exclusion *x, const char *directory);

/* Whether the path is excluded only by nested patterns that do not withdraw
 * files that are already published (NESTED_UNLESS_PUBLISHED). */
bool exclusion_spares_published(const struct exclusion *x, const char *path,
                                bool is_directory);

/* Whether this is the name of our trash, or of one of our staging or scratch
 * files. Those are never published. */
bool exclusion_is_own_name(const char *name);

/* Whether the open directory holds private keys: it looks like a profile, a
 * tracker's directory, or a copy of either. */
bool exclusion_holds_keys(int directory);
/* Whether exclusion_holds_keys() looks for a file of this name. */
bool exclusion_is_key_name(const char *name);

/* Check that `path` may be shared. Returns P2P_EINVAL if it is, or lies in, a
 * directory with private keys, our trash or a directory of unfinished uploads.
 * Otherwise returns 0, or an error code if it cannot be resolved. */
int exclusion_check_place(const char *path, struct err *e);

/* Whether the name is hidden or looks temporary. Such a name is published only
 * at the user's request. */
bool exclusion_is_temporary(const char *name);

#endif /* P2P_ENGINE_EXCLUSION_H */
