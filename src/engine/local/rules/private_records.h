/* SPDX-License-Identifier: MIT */
/* private_records: the profile's record of private entries, with the samples
 * that identify them after a move.
 *
 * There is one record for each directory that has such entries, or public
 * namesakes of them, whichever folder it lies in. Ignored entries have one set
 * of records, and the unpublished files of each group another. Paths are
 * absolute. */
#ifndef P2P_ENGINE_RULES_PRIVATE_RECORDS_H
#define P2P_ENGINE_RULES_PRIVATE_RECORDS_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/rules/sample.h"
#include "util/buf.h"

struct map;
struct profiledb;
struct profiledb_batch;
struct rules_directory;
struct storage_stamp;

/* The values are stored. PRIVATE_NEITHER is the type of a public namesake. */
enum private_type {
    PRIVATE_FILE,
    PRIVATE_DIRECTORY,
    PRIVATE_EITHER,
    PRIVATE_NEITHER
};

/* Ties an entry to the patterns of one .p2pignore that have hidden it. */
struct private_tie {
    struct private_tie *next;
    /* The "owner" is the directory of that file: its path, or its
     * lastnested_departed_name(). The patterns matched the path `inside` below
     * it. In a record, both are "" if no pattern is known. */
    const char *owner, *inside;
    const char *origin; /* where they matched; NULL: at the entry's path */
    uint64_t lines_sum; /* as in struct ignore_hit; 0 if unknown */
    bool is_wildcard;   /* none of them spells out the entry's name */
    bool has_ended;     /* it will not be stored */
};

struct private_entry {
    const char *name;
    enum private_type type;
    bool is_suspect; /* it was held back without the recorded content */
    struct private_tie *ties; /* it is private until all have ended */
    struct buf sample;        /* of its files, relative to its directory */

    /* Not stored. */
    struct private_record *record;
    struct private_entry *next_namesake;
    bool is_wildcard; /* all its ties are */
    bool is_found;    /* this walk has met its content at another path */
    bool has_ended;   /* it is no longer private, and will not be stored */
};

struct private_record {
    char *path;
    /* The entries were missing from `path` at a scan. Wherever they have been
     * sought since, only their samples identify them. */
    bool has_departed;
    /* With `has_departed`: the outermost folder that has sought them lies so
     * many levels above `path`. */
    unsigned sought_levels;
    bool is_damaged;       /* its entries are unknown */
    int64_t mtime_ns;      /* of the directory, when it was sampled */
    int64_t ctime_ns;      /* the latest of its entries at that time */
    struct buf neighbours; /* a sample of the directory's other files */
    /* Both are name -> struct private_entry. */
    struct map *entries, *namesakes;
    char *key;         /* of its row, or NULL */
    struct buf stored; /* the row as it was loaded */

    /* The last result of moved_evidence.c for all entries. */
    const struct rules_directory *compared_with;
    struct sample_match comparison;
    bool were_moved_singly;
};

struct private_records {
    bool is_for_group;    /* the entries are unpublished files */
    char *prefix;         /* of the keys */
    struct map *present;  /* path -> struct private_record */
    struct map *departed; /* the same, by key */
    struct map *met;      /* the same by path, as the running walk finds them */
    /* Both are name -> list of struct private_entry, without those of `met`. */
    struct map *names, *public_names;
    struct map *other_names; /* set of further names that count as private */
    bool has_damage;         /* some record is damaged */
};

/* Load the records of the files that were unpublished from `group`, or of the
 * ignored entries if that is NULL. `*out` is set in any case; `db` may be NULL.
 * Returns 0 or P2P_EIO. */
int private_records_load(struct profiledb *db, const char *group,
                         struct private_records **out);
void private_records_free(struct private_records *all); /* NULL is allowed */
/* Add a copy of `entry` to the present record of `directory`. Returns as
 * private_record_add(). */
struct private_entry *private_records_add(struct private_records *all,
                                          const char *directory,
                                          const struct private_entry *entry);
/* The same for `met`. */
struct private_entry *private_records_note(struct private_records *all,
                                           const char *directory,
                                           const struct private_entry *h);
/* Returns the private entry `name` in a map of records by path, or NULL. */
struct private_entry *private_records_find(const struct map *records,
                                           const char *directory,
                                           const char *name);

struct private_record *private_record_new(const char *path);
void private_record_free(void *record);
/* Returns the record of `path` in a map by path, and adds it if necessary. */
struct private_record *private_record_get(struct map *records,
                                          const char *path);
/* Add a copy of `entry`. If there is one of that name, it only gets the ties
 * that it lacks. Returns the record's entry. */
struct private_entry *private_record_add(struct private_record *record,
                                         const struct private_entry *entry);
/* The same for each value of a map. */
void private_record_add_all(struct private_record *record,
                            const struct map *entries);
/* Copy the sample of the neighbours, with its times. */
void private_record_copy_sample(struct private_record *to,
                                const struct private_record *from);
/* Sample the files in `dir`, where the old samples are out of date. Blocks. */
void private_record_sample(struct private_record *record, int dir);
/* Write the record in place of `old`, which may be NULL. An empty one is
 * deleted. */
void private_record_store(struct profiledb_batch *batch,
                          const struct private_records *all,
                          const struct private_record *record,
                          const struct private_record *old);

/* Returns the tie of `h` that has the owner and path of `like`, or NULL. */
struct private_tie *private_entry_find_tie(const struct private_entry *h,
                                           const struct private_tie *like);
/* Add a copy of `tie` unless it has that one. Returns the entry's tie. */
struct private_tie *private_entry_add_tie(struct private_entry *h,
                                          const struct private_tie *tie);
/* Whether any of its patterns matched at another path. */
bool private_entry_has_moved(const struct private_entry *h);
/* Whether `dir`, which may be -1, has the entry, or cannot be searched. */
bool private_entry_exists(const struct private_entry *h, int dir);
/* Returns false if `dir` lacks the entry. */
bool private_entry_stamp(const struct private_entry *h, int dir,
                         struct storage_stamp *out);

#endif /* P2P_ENGINE_RULES_PRIVATE_RECORDS_H */
