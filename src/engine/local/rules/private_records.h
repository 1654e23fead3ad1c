/* SPDX-License-Identifier: MIT */
/* private_records: the profile's record of the entries that patterns hide, with
 * the samples that identify them after a move.
 *
 * There is one record for each directory that has such entries, whichever
 * folder it lies in. Paths are absolute. */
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

/* The values are stored. */
enum private_type { PRIVATE_FILE, PRIVATE_DIRECTORY, PRIVATE_EITHER };

struct private_entry {
    const char *name;
    enum private_type type;
    bool is_wildcard; /* the pattern does not spell out its name */
    /* The "owner" is the directory whose .p2pignore has the pattern: its path,
     * its lastnested_departed_name(), or "". The pattern matched the path
     * `inside` below it. */
    const char *owner, *inside;
    const char *origin; /* where it was first matched; NULL: at this path */
    struct buf sample;  /* of its files, relative to its directory */

    /* Not stored. */
    struct private_record *record;
    struct private_entry *next_namesake;
    bool is_found;    /* this walk has met it at another path */
    bool is_released; /* a '!' line includes it */
    char *strings;    /* holds those above, in an entry of a record */
};

struct private_record {
    char *path;
    /* The entries were missing from `path` at a scan. From then on, only their
     * samples identify them. */
    bool has_departed;
    bool is_damaged;       /* its entries are unknown */
    int64_t mtime_ns;      /* of the directory, when it was sampled */
    int64_t ctime_ns;      /* the latest of its entries at that time */
    struct buf neighbours; /* a sample of the directory's other files */
    struct map *entries;   /* name -> struct private_entry */
    char *key;             /* of its row, or NULL */
    struct buf stored;     /* the row as it was loaded */

    /* The last result of moved_evidence.c for all entries. */
    const struct rules_directory *compared_with;
    struct sample_match comparison;
    bool were_moved_singly;
};

struct private_records {
    struct map *present;  /* path -> struct private_record */
    struct map *departed; /* the same, by key */
    struct map *names;    /* name -> list of struct private_entry */
    const char *prefix;
    bool has_damage; /* some record is damaged */
};

/* The prefix of these records' keys. public_namesakes.c has another one. */
#define PRIVATE_RECORDS "private in "

/* Load all records into `*out`, which is set in any case; `db` may be NULL.
 * Returns 0 or P2P_EIO. */
int private_records_load(struct profiledb *db, const char *prefix,
                         struct private_records **out);
void private_records_free(struct private_records *all); /* NULL is allowed */
/* Add a copy of `entry` to the present record of `directory`. */
void private_records_add(struct private_records *all, const char *directory,
                         const struct private_entry *entry);

struct private_record *private_record_new(const char *path);
void private_record_free(void *record);
/* Returns the record of `path` in a map by path, and adds it if necessary. */
struct private_record *private_record_get(struct map *records,
                                          const char *path);
/* Add a copy of `entry`, unless there is one of that name. Returns the record's
 * entry. */
struct private_entry *private_record_add(struct private_record *record,
                                         const struct private_entry *entry);
void private_record_remove(struct private_record *record,
                           struct private_entry *entry);
/* Sample the files in `dir`, where the old samples are out of date. Blocks. */
void private_record_sample(struct private_record *record, int dir);
/* The same without the neighbours. */
void private_record_sample_entries(struct private_record *record, int dir);
/* Write the record, unless it equals `old`, which may be NULL. A record without
 * entries is deleted. */
void private_record_store(struct profiledb_batch *batch, const char *prefix,
                          const struct private_record *record,
                          const struct private_record *old);

/* Whether `dir`, which may be -1, has the entry, or cannot be searched. */
bool private_entry_exists(const struct private_entry *h, int dir);
/* Returns false if `dir` lacks the entry. */
bool private_entry_stamp(const struct private_entry *h, int dir,
                         struct storage_stamp *out);

#endif /* P2P_ENGINE_RULES_PRIVATE_RECORDS_H */
