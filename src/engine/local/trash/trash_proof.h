/* SPDX-License-Identifier: MIT */
/* trash_proof: records which published revision each file of a bin (trash.h)
 * is, and checks that it still is. A bin's proof is one row of the table
 * `copies`. It depends on no record of the item, so it outlasts `remove` and
 * `forget`. For workers. */
#ifndef P2P_ENGINE_TRASH_PROOF_H
#define P2P_ENGINE_TRASH_PROOF_H

#include <stdbool.h>
#include <stdint.h>

struct map;
struct profiledb;

/* The values of both enums are stored. */
enum proof_match { PROOF_UNCHECKED, PROOF_MATCHES, PROOF_DIFFERS };
enum proof_keep {
    PROOF_KEEP_UNDECIDED, /* the copy had --keep; counts as archived */
    PROOF_KEEP_NO,
    PROOF_KEEP_ARCHIVED,
};

struct proof_entry {
    char *path; /* in the bin: "NAME/..." */
    char *link; /* the text of a symbolic link, or NULL */
    uint64_t size;
    uint8_t root[32];
    /* Whether the file has that root while it has these times. A ctime of 0 is
     * not known. */
    enum proof_match match;
    int64_t mtime_ns, ctime_ns;
    enum proof_keep keep;
    /* 0 unless this revision was short-lived. Otherwise the time of the latest
     * revision of its burst that is not thinned, which may be this one. */
    int64_t kept_ms;
};

/* All texts are owned. */
struct trash_proof {
    char *group_id, *by;
    char *place, *home; /* the bin, and the directory that contains the copy */
    int64_t time_ms;
    int64_t removed_ms; /* see trash_arrivals_new() */
    bool is_download;
    struct map *entries; /* struct proof_entry, by path */
    bool has_changed;    /* since it was loaded; not stored */
};

/* Returns a proof without entries, with a copy of the other fields of `head`.
 */
struct trash_proof *trash_proof_new(const struct trash_proof *head);
void trash_proof_free(struct trash_proof *p); /* NULL is allowed */

/* Add a copy of `entry`, replacing any with the same path. */
void trash_proof_add(struct trash_proof *p, const struct proof_entry *entry);

/* A proof is stored under the item's `group` and `name`, and its bin. One that
 * is missing or cannot be read loads without entries. */
struct trash_proof *trash_proof_load(struct profiledb *db, const char *group,
                                     const char *name, const char *place);
void trash_proof_save(struct profiledb *db, const char *group, const char *name,
                      const struct trash_proof *p);
void trash_proof_forget(struct profiledb *db, const char *group,
                        const char *name, const char *place);

/* Call `found` with each proof of the item that `is_wanted` accepts, which sees
 * it without its entries. `found` owns the proof. */
struct proof_search {
    bool (*is_wanted)(void *arg, const struct trash_proof *head);
    void (*found)(void *arg, struct trash_proof *p);
    void *arg;
};
void trash_proof_each(struct profiledb *db, const char *group, const char *name,
                      struct proof_search search);

/* Returns the name that the bin's copy had, for free(), or NULL if the proof
 * has no entries. `copy` gets the key of that copy (indexrow.h). */
char *trash_proof_find_copy(const struct trash_proof *p, const char *name,
                            uint8_t copy[32]);

/* What counts as evidence that a file is as it was at its last check. */
enum proof_rigor {
    PROOF_BY_MTIME, /* size and mtime: enough for a list, but not to delete */
    PROOF_BY_CTIME, /* the ctime too */
    PROOF_BY_HASH,  /* nothing: the disk has no reliable ctimes */
};

/* Whether the file of `entry` in the open directory `bin` is the published
 * revision. Without such evidence it is hashed, and the result is noted in
 * `entry`. A download's file with known bit rot counts as that revision. */
bool trash_proof_check(struct profiledb *db, struct trash_proof *p, int bin,
                       struct proof_entry *entry, enum proof_rigor rigor);

/* Note the ctimes that the move into the bin has given its files, so that they
 * need not be hashed later. */
void trash_proof_seal(struct profiledb *db, struct trash_proof *p, int bin);

/* Decide for the undecided files in the bin whether --keep archives them. */
void trash_proof_decide_keep(struct trash_proof *p, int bin);

#endif /* P2P_ENGINE_TRASH_PROOF_H */
