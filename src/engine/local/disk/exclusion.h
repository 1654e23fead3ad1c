/* SPDX-License-Identifier: MIT */
/* exclusion: what a scan of a shared or served directory leaves out by rule:
 * litter, the patterns of its .p2pignore files, downloads from the group that
 * it goes to, and directories with private keys. Blocks; for workers.
 */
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
    struct ignore *patterns; /* or NULL */
    char *text;              /* of the .p2pignore; NULL: there is none */
    struct map *downloads;   /* a set of relative paths; or NULL */
    struct map *unresolved;  /* name -> downloads on a silent disk; or NULL */
    char *real_top;          /* for those */
    struct ignore_files *nested; /* or NULL */
    bool keeps_litter;
};

/* Read the patterns of the directory `top`. A file that is there but cannot be
 * used is an error: it may name secrets. */
int exclusion_open(struct exclusion *x, const char *top, bool keeps_litter,
                   struct err *e);
void exclusion_close(struct exclusion *x);

/* After exclusion_open(), before publishing automatically: P2P_EINVAL if the
 * patterns look encrypted, in place or under a name like .p2pignore.locked. */
int exclusion_check_damage(const struct exclusion *x, const char *top,
                           struct err *e);

/* `paths` (or NULL) are absolute; each ends with a NUL, and an empty one ends
 * all. Those below `top` count, by whatever links, and so does their NAME.part.
 */
void exclusion_add_downloads(struct exclusion *x, const char *top,
                             const char *paths);

/* LEFTOUT_IGNORED, LEFTOUT_LITTER, LEFTOUT_DOWNLOAD or LEFTOUT_NONE for a
 * relative path. */
enum leftout_cause exclusion_cause(const struct exclusion *x, const char *path,
                                   bool is_directory);

/* Whether a pattern excludes this path, or a directory above it. */
bool exclusion_is_ignored(const struct exclusion *x, const char *path,
                          bool is_directory);

/* Whether the directory is published only if something below it is. */
bool exclusion_is_traversed(const struct exclusion *x, const char *directory);

/* Whether only nested patterns that predate share.nested-ignore exclude it. */
bool exclusion_spares_published(const struct exclusion *x, const char *path,
                                bool is_directory);

/* A trash, staging or scratch file of ours, which is never published. */
bool exclusion_is_own_name(const char *name);

/* Is this open directory a profile, a tracker's directory, or a copy of one? */
bool exclusion_holds_keys(int directory);
bool exclusion_is_key_name(const char *name); /* it may count towards that */

/* P2P_EINVAL when `path` is such a directory or lies in one. */
int exclusion_check_place(const char *path, struct err *e);

/* A hidden or temporary name, which is never published unasked. */
bool exclusion_is_temporary(const char *name);

#endif /* P2P_ENGINE_EXCLUSION_H */
