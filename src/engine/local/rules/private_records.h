/* SPDX-License-Identifier: MIT */
/* private_records: the profile's record of private entries, with the samples
 * that identify them after a move.
 *
 * There is one record for each directory that has such entries, or public
 * namesakes of them, whichever folder it lies in. Ignored entries have one set
 * of records, and the unpublished files of each group another. A walk adds what
 * it meets to the loaded records, and moved_store.c removes what is gone. Paths
 * are absolute. */
#ifndef P2P_ENGINE_RULES_PRIVATE_RECORDS_H
#define P2P_ENGINE_RULES_PRIVATE_RECORDS_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/rules/sample.h"
#include "util/buf.h"

struct map;
struct profiledb;
struct profiledb_batch;

/* The values are stored. */
enum private_type { PRIVATE_FILE, PRIVATE_DIRECTORY, PRIVATE_EITHER };

/* Ties an entry to the patterns of one .p2pignore that have hidden it. */
struct private_tie {
    struct private_tie *next;
    /* The "owner" is the directory of that file: its path, or its
     * lastnested_departed_name(). The patterns matched the path `inside` below
     * it. In a record, both are "" if no pattern is known. */
    const char *owner, *inside;
    const char *origin; /* where they matched; NULL: at the entry's path */
    uint64_t lines_sum; /* as in struct ignore_hit; 0 if unknown */

    /* Not stored. */
    bool is_met, is_new; /* this walk has confirmed it, or added it */
    bool has_ended;
};

struct private_sample {
    struct buf files; /* relative to the record's directory */
    int64_t mtime_ns; /* of the entry or the directory, when it was taken */
};

/* The present state of the path at which an entry was recorded. */
enum old_path {
    OLD_IS_UNKNOWN,
    OLD_HAS_ENTRY,
    OLD_LACKS_ENTRY,
    OLD_WAS_EMPTIED, /* or replaced, as by "mv inbox old; mkdir inbox" */
    OLD_IS_GONE,
};

struct private_entry {
    const char *name;
    enum private_type type;
    bool is_wildcard; /* no pattern spells out its name */
    bool is_suspect;  /* it was held back without the recorded content */
    struct private_tie *ties; /* without any, it is a public namesake */
    struct private_sample sample;

    /* Not stored. */
    struct private_record *record;
    struct private_entry *next_namesake, *next_public, *next_match;
    enum old_path old_path; /* set by moved_evidence.c */
    bool is_edited;         /* with it: the entry there is not as sampled */
    bool is_met;            /* by this walk, at its path */
    bool is_found;          /* by this walk, at another path */
    bool is_dropped;        /* it will not be stored */
};

struct private_record {
    char *path;
    /* The entries were missing from `path` at a scan. The outermost folder that
     * has sought them lies `sought_levels` above it. */
    bool has_departed;
    unsigned sought_levels;
    bool is_damaged;     /* its entries are unknown */
    struct map *entries; /* by name */
    /* A wildcard may hide thousands of entries, so they share one sample. */
    struct private_sample wildcards;
    struct private_sample neighbours; /* of the files that are not entries */

    /* Not stored. */
    char *key;         /* of its row, or NULL */
    struct buf stored; /* the row as it was loaded */
    bool was_in_place; /* its directory, when the walk began */
};

struct private_records {
    bool is_for_group;    /* the entries are unpublished files */
    char *prefix;         /* of the keys */
    struct map *present;  /* path -> struct private_record */
    struct map *departed; /* the same, by key */
    /* Both are name -> list of the entries from before the walk. */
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
/* Add a private entry to the present record of `directory`, as if it had been
 * loaded. Returns as private_record_add(). */
struct private_entry *private_records_add(struct private_records *all,
                                          const char *directory,
                                          const struct private_entry *entry);
/* The same for an entry that the walk has met, with one tie or none. */
struct private_entry *private_records_note(struct private_records *all,
                                           const char *directory,
                                           const struct private_entry *entry);
/* Returns the present entry `name` of `directory`, or NULL. */
struct private_entry *private_records_find(const struct private_records *all,
                                           const char *directory,
                                           const char *name);

struct private_record *private_record_new(const char *path);
void private_record_free(void *record);
/* Returns the record of `path` in a map by path, and adds it if necessary. */
struct private_record *private_record_get(struct map *records,
                                          const char *path);
/* Add a copy of `entry` with its earlier ties. If there is one of that name, it
 * only gets the ties that it lacks. Returns the record's entry. */
struct private_entry *private_record_add(struct private_record *record,
                                         const struct private_entry *entry);
void private_record_copy_samples(struct private_record *to,
                                 const struct private_record *from);
/* Take the missing samples from `dir`; with `renews`, also the outdated ones.
 * Blocks. */
void private_record_sample(struct private_record *record, int dir, bool renews);
/* Whether `dir`, which may be -1, has any sampled content. Blocks. */
bool private_record_is_in(const struct private_record *record, int dir);
/* Write the record in place of `old`, which may be NULL. An empty one is
 * deleted. */
void private_record_store(struct profiledb_batch *batch,
                          const struct private_records *all,
                          const struct private_record *record,
                          const struct private_record *old);

/* Add a copy of `tie` unless `h` has that one. Returns the entry's tie. */
struct private_tie *private_entry_add_tie(struct private_entry *h,
                                          const struct private_tie *tie);
/* Returns the first tie from `tie` on that was there before the walk and has
 * not ended, or NULL. */
struct private_tie *private_tie_find_earlier(struct private_tie *tie);
/* Whether the walk has tied `h`, which may be NULL, to the lines of `tie`. */
bool private_entry_has_lines(const struct private_entry *h,
                             const struct private_tie *tie);
/* Returns the entry's sample, or else that of the wildcards. */
const struct buf *private_entry_sample(const struct private_entry *h);
/* Whether `dir`, which may be -1, has the entry, or cannot be searched. */
bool private_entry_exists(const struct private_entry *h, int dir);

#endif /* P2P_ENGINE_RULES_PRIVATE_RECORDS_H */
