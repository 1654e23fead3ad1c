/* SPDX-License-Identifier: MIT */
/* rules_internal: the state of a folder's rules, shared by the files of this
 * directory. */
#ifndef P2P_ENGINE_RULES_INTERNAL_H
#define P2P_ENGINE_RULES_INTERNAL_H

#include <stdint.h>

#include "engine/local/index/kept.h"
#include "engine/local/rules/rules.h"
#include "util/err.h"

struct ignore_hit;

enum { IGNORE_FILES_TOTAL_MAX = 1024 * 1024 /* bytes of all nested files */ };

/* What makes an entry private. An entry inherits this from its directory. */
struct rules_match {
    enum rules_privacy ignored;
    bool is_secret, is_moved;
    bool is_listed; /* by a line of a .p2pignore that is still there */
    /* For advice: the directory whose .p2pignore matched, and the length of the
     * path that it matched. */
    const struct rules_directory *by;
    size_t length;
    /* With `is_moved`: where it was hidden, and by which line if that is known.
     */
    const char *origin, *line;
    /* Not inherited: a '!' line matches; and only one with a wildcard does. */
    bool is_included, is_traversed;
};

struct rules_directory {
    struct rules_directory *parent; /* NULL for the top */
    char *path;
    size_t prefix; /* length of `path` with a slash; 0 for the top */
    bool has_match;
    struct rules_match match; /* of the directory itself */
    bool has_id;
    uint64_t id;     /* see patterns_id() */
    bool has_places; /* carried.c has looked for its former places */

    /* Its .p2pignore, set by patterns_load(). */
    bool is_loaded;
    char *text; /* or NULL */
    struct ignore *patterns;
    bool is_remembered; /* the file is missing or unusable */
    char *problem;      /* why the file is unusable; or NULL */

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

struct rules_carried {
    struct map *rows;           /* key -> value, to be stored */
    struct map *places;         /* directory -> where it used to be */
    struct map *former_folders; /* top -> its rules */
    struct map *origins;        /* set of the paths that matches point to */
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
    FINDING_KINDS
};

struct rules {
    struct rules_setup setup;
    char *top;
    int fd; /* of the top; or -1 */
    bool obeys_nested;
    enum lastignore_state state;
    struct map *directories; /* path -> struct rules_directory */
    struct rules_directory *root, *last_used;
    size_t nested_bytes;
    struct rules_rows nested;  /* lastnested.c */
    struct map *nested_paths;  /* directory -> a value of `nested` */
    struct rules_rows old;     /* oldlines.c */
    struct rules_rows hidden;  /* moved.c */
    struct map *hidden_names;  /* name -> the stored entries that have it */
    struct map *hidden_places; /* set of "DIRECTORY_ID/NAME" of those */
    struct map *hidden_now; /* path -> the value that this walk gives its row */
    struct map *findings;   /* "WORD PATH" -> message */
    unsigned finding_counts[FINDING_KINDS];
    struct map *doubts; /* set of the paths left out by a provisional walk */
    bool has_gaps;      /* the walk could not look at everything */
    /* It met a link or left out a directory, where an entry may have gone. */
    bool has_unentered;
    struct rules_outer *outers;
    struct unpublished *unpublished; /* or NULL */
    struct rules_carried carried;
    struct downloads downloads;
    struct kept_scan kept;
    struct err err;
};

/* ---- load.c ---- */

/* rules_load() without the enclosing folders. */
struct rules *load_own_rules(const char *top, const struct rules_setup *setup);
/* The same for another folder that has a say. */
struct rules *load_outer_rules(struct profiledb *db, const char *top,
                               bool remembers);

/* ---- enclosing.c ---- */

/* Whether this profile has ever shared or served a folder at `top`. */
bool enclosing_was_shared(struct profiledb *db, const char *top);
void enclosing_open(struct rules *r);
void enclosing_close(struct rules *r);
/* What the enclosing folders say about this very entry. */
struct rules_match enclosing_match(const struct rules *r, const char *path,
                                   bool is_directory);
/* moved_match() in the enclosing folders. */
bool enclosing_match_moved(const struct rules *r, const char *path,
                           bool is_directory, struct rules_match *m);
/* The same for a published entry, which a mere namesake must not hold back. */
bool enclosing_hid_published(struct rules *r, const char *path,
                             bool is_directory);

/* ---- rows.c ---- */

/* The value of a row that is damaged, or whose content nobody knows. No other
 * value has this control character. */
#define ROW_UNKNOWN "\1"

/* Load the rows; takes `prefix`. Returns 0 or P2P_EIO. */
int rules_rows_load(struct rules_rows *rows, struct profiledb *db,
                    char *prefix);
void rules_rows_close(struct rules_rows *rows);
/* Store a row, or delete it if `value` is NULL. Returns false, and writes
 * nothing, if it was loaded with that value. `values` stays as it was loaded.
 */
bool rules_rows_set(const struct rules_rows *rows, const char *key,
                    const char *value);
/* As map_next(), but `*key` is a string; it is freed by the next call. Start
 * with NULL in it. */
const char *rules_rows_next(const struct map *values, size_t *cursor,
                            char **key);

/* ---- patterns.c: the .p2pignore files ---- */

void patterns_open(struct rules *r);
void patterns_close(struct rules *r);

/* The directory whose path is the first `length` bytes of `path`. */
struct rules_directory *patterns_directory(struct rules *r, const char *path,
                                           size_t length);
/* The directory that holds `path`. */
struct rules_directory *patterns_parent(struct rules *r, const char *path);
/* mounts_directory_id() of `d`. */
uint64_t patterns_id(const struct rules *r, struct rules_directory *d);
/* Read the .p2pignore of `d`, unless that is done. Returns `d`. */
struct rules_directory *patterns_load(struct rules *r,
                                      struct rules_directory *d);

/* What the lines in the directories above `path` say about that very entry. */
struct rules_match patterns_match(struct rules *r, const char *path,
                                  bool is_directory);

/* Whether a '!' line in those directories names the entry. */
bool patterns_name(struct rules *r, const char *path, bool is_directory);

/* Whether `d` or a directory above it has an unusable nested .p2pignore. */
bool patterns_are_frozen(struct rules *r, struct rules_directory *d);

/* Set r->err if `path` is a nested .p2pignore that ransomware has encrypted and
 * renamed. */
void patterns_check_renamed(struct rules *r, const char *path);

/* ---- absolute.c ---- */

/* Parse `text` as patterns of `d`, which may be absolute paths. */
struct ignore *absolute_parse(const struct rules *r,
                              const struct rules_directory *d,
                              const char *text);

/* ---- misnamed.c ---- */

/* For a directory without a .p2pignore: returns P2P_EINVAL, with the command
 * that renames it, if it has one under a slightly wrong name. Otherwise 0. */
int misnamed_check(const char *directory, struct err *e);

/* ---- lastnested.c: the last text of nested files ---- */

/* Load what is remembered about the folder, or about the one of which it is a
 * copy. Returns 0 or P2P_EIO. */
int lastnested_open(struct rules *r);
/* Returns whether the walk has met nested patterns. */
bool lastnested_store(struct rules *r, bool is_whole);
/* Store what recognizes the folder after a move or in a copy. */
void lastnested_store_sample(const struct rules *r);
/* The text for a directory that has no usable file: NULL if there is none,
 * or ROW_UNKNOWN. */
const char *lastnested_recall(const struct rules *r,
                              const struct rules_directory *d);

/* ---- oldlines.c: the lines that withdraw nothing ---- */

int oldlines_open(struct rules *r);
/* The patterns of `d` that are new since the previous version. */
const struct ignore *oldlines_new_patterns(struct rules *r,
                                           struct rules_directory *d);
void oldlines_store(struct rules *r, bool is_whole);

/* ---- moved.c: ignored entries whose directory has moved ---- */

/* The rest of a key is the entry's path. */
#define MOVED_PREFIX "ignored entry %s//" /* top */

int moved_open(struct rules *r); /* returns 0 or P2P_EIO */
void moved_close(struct rules *r);
/* Note that a line of `owner` hides this entry. */
void moved_remember(struct rules *r, struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit);
/* A quick test that comes before moved_match(). */
bool moved_knows_name(const struct rules *r, const char *path);
/* Whether this name was hidden at this path, or in this very directory wherever
 * that was. */
bool moved_knows_place(struct rules *r, const char *path);
/* Whether an entry may be one that was hidden elsewhere. If so, it
 * is remembered at this path too, and `m` gets its origin. */
bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m);
/* Returns whether the walk has met a hidden entry. */
bool moved_store(struct rules *r, bool is_whole);

/* ---- carried.c: directories that have left their folder ---- */

void carried_open(struct rules *r);
void carried_close(struct rules *r);
/* Note that a line of `owner` hides this entry. */
void carried_remember(struct rules *r, struct rules_directory *owner,
                      const char *path);
void carried_store(const struct rules *r);
/* Whether an entry is private where its directory used to be. If so, `m` gets
 * its origin. */
bool carried_match(struct rules *r, const char *path, bool is_directory,
                   struct rules_match *m);

/* ---- downloads.c ---- */

/* Add the entries of `list` (rules_list_download(); or NULL) whose directory
 * resolves to `top` or below it, each with its NAME.part. With `detects_edits`,
 * a single file that the user has edited is skipped; that may hash it. */
void downloads_open(struct downloads *x, struct profiledb *db, const char *top,
                    const char *list, bool detects_edits);
void downloads_close(struct downloads *x);

/* Whether the relative `path` is a download, or belongs to a downloaded folder.
 * `name` is its last component. */
bool downloads_has(const struct downloads *x, const char *path,
                   const char *name);

/* ---- secrets.c ---- */

/* Whether this very entry is a secret, whatever its directory is. */
bool secrets_match(const struct rules *r, const char *path, bool is_directory);

/* ---- findings.c ---- */

/* Note what the user should know about a verdict. */
void findings_add(struct rules *r, const char *path, enum leftout_cause cause,
                  const struct rules_match *m);

/* ---- ask.c ---- */

bool ask_is_published(const struct rules *r, const char *path);

#endif /* P2P_ENGINE_RULES_INTERNAL_H */
