/* SPDX-License-Identifier: MIT */
/* rules_internal: the state of a folder's rules, shared by the files of this
 * directory. */
#ifndef P2P_ENGINE_RULES_INTERNAL_H
#define P2P_ENGINE_RULES_INTERNAL_H

#include <stdint.h>

#include "engine/local/index/kept.h"
#include "engine/local/rules/rules.h"
#include "util/buf.h"
#include "util/err.h"

enum { IGNORE_FILES_TOTAL_MAX = 1024 * 1024 /* bytes of all nested files */ };

/* What makes an entry private. An entry inherits this from its directory. */
struct rules_match {
    enum rules_privacy ignored;
    bool is_secret, is_moved;
    bool is_in_junk;   /* it is, or lies in, a junk directory */
    const char *bin;   /* for advice: the pattern of its photo bin */
    bool is_listed;    /* by a line of a .p2pignore that is still there */
    bool is_uncertain; /* see struct ignore_hit */
    /* For advice: the directory whose .p2pignore matched, and the length of the
     * path that it matched. */
    const struct rules_directory *by;
    size_t length;
    const char *origin;  /* with `is_moved`: where it was hidden, or "" */
    bool is_suspect;     /* as in struct private_entry */
    bool is_unpublished; /* instead, it resembles an unpublished file */
    /* Set if it would not be private on the computer that a .p2pignore came
     * from. Then it is private only if it was made here. */
    const struct replaced_lines *replaced;
    /* Not inherited: any '!' line matches; one that was written here does; and
     * only one with a wildcard does. */
    bool is_wanted, is_included, is_traversed;
};

/* Unless a .p2pignore is whole, the lines of its last text apply too. */
enum ignorefile_state {
    IGNOREFILE_WHOLE,
    IGNOREFILE_BEING_SAVED,
    IGNOREFILE_MAY_BE_CUT, /* by a writer that this computer cannot see */
};

struct rules_directory {
    struct rules_directory *parent; /* NULL for the top */
    char *path, *absolute;
    size_t prefix; /* length of `path` with a slash; 0 for the top */
    bool has_match;
    struct rules_match match; /* of the directory itself */

    /* Its .p2pignore, set by patterns_load(). */
    bool is_loaded;
    char *text; /* or NULL */
    struct ignore *patterns;
    enum ignorefile_state save;
    bool is_remembered;              /* the file is missing or unusable */
    char *problem;                   /* why the file is unusable; or NULL */
    struct replaced_lines *replaced; /* or NULL */

    /* Set by oldlines.c. */
    char *old_lines;
    struct ignore *new_patterns;
    bool may_spare; /* a published entry below it was spared */
};

/* Rows of the table meta that share a prefix. */
struct rules_rows {
    struct profiledb *db; /* NULL: nothing is stored */
    char *prefix;
    struct map *values; /* the rest of the key -> its value */
};

/* The downloads inside a folder. A zeroed struct has none. */
struct downloads {
    struct profiledb *db;
    struct map *paths;      /* set of relative paths */
    struct map *folders;    /* those of folders -> their contents */
    struct map *unresolved; /* on a disk that did not respond, by file name */
    char *real_top;
};

struct rules_outer {
    struct rules_outer *next;
    struct rules *rules;
    char *inside; /* the path of the inner folder in this one */
};

enum finding_kind {
    FINDING_FROZEN,
    FINDING_STILL_PUBLISHED,
    FINDING_REPLACED_BY_LINK,
    FINDING_MOVED,
    FINDING_LOST_PATTERNS,
    FINDING_NOT_SEEDED,
    FINDING_REPLACED_PATTERNS,
    FINDING_KINDS
};

struct rules {
    struct rules_setup setup;
    char *top;
    int fd; /* of the top; or -1 */
    bool obeys_nested;
    bool is_home; /* never set for an enclosing folder */
    enum lastignore_state state;
    struct map *directories; /* path -> struct rules_directory */
    struct rules_directory *root, *last_used;
    size_t nested_bytes;
    struct rules_rows keys; /* key_files.c */
    bool has_checked_keys;
    struct map *nested, *nested_names; /* lastnested.c; loaded on demand */
    struct map *new_files;             /* the same; path -> absolute path */
    struct rules_rows old;             /* oldlines.c */
    struct private_records *records;   /* see moved_records() */
    struct map *other_owners;    /* directory outside the folder -> its rules */
    struct map *published_roots; /* published_content.c; built on demand */
    struct buf public_paths;     /* packed; those that no pattern holds back */
    struct map *new_owners;      /* moved_pattern.c; built on demand */
    struct profiledb_batch *batch; /* while rules_store_patterns() runs */
    bool needs_previous;  /* a provisional walk has relied on having none */
    struct map *findings; /* "WORD PATH" -> message */
    unsigned finding_counts[FINDING_KINDS];
    struct map *doubts; /* set of the paths left out by a provisional walk */
    bool has_gaps;      /* the walk could not look at everything */
    bool has_arrivals;  /* it skipped an entry that is still being written */
    struct rules_outer *outers;
    struct rules *inner; /* of an outer: records what its patterns hide */
    struct unpublished_files *unpublished; /* or NULL */
    struct rules_rows replaced;            /* replaced_lines.c */
    struct map *arrived; /* arrived_files.c: item -> set of paths */
    bool has_replaced;   /* a directory that was read has such a row */
    struct downloads downloads;
    struct kept_scan kept;
    struct err err;
};

#endif /* P2P_ENGINE_RULES_INTERNAL_H */
