/* SPDX-License-Identifier: MIT */
/* catalog: what a tracker lists as the files of a group, and which of them
 * count. No I/O.
 *
 * A signature is checked when somebody wants that file, by the caller, who may
 * use another thread for it. Nothing counts before.
 */
#ifndef P2P_ENGINE_CATALOG_H
#define P2P_ENGINE_CATALOG_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "trust/listing.h"
#include "util/spelling.h"

struct catalog;
struct err;
struct serials;

/* The largest quota of a group. A longer list is truncated (list_cut). */
enum { CATALOG_FILES_MAX = 1000000 };

enum catalog_check {
    CATALOG_UNCHECKED,
    CATALOG_WANTED,
    CATALOG_SIGNED,
    CATALOG_FORGED
};

/* Computers that hold a file whole, this one included. */
struct catalog_copies {
    uint16_t online, off;
    uint16_t recent; /* of those that are off: heard within a week */
};

/* The name is followed by the signature; catalog_listing() has both. */
struct catalog_file {
    struct catalog_file *chain;     /* in the table of hashes */
    LIST_ENTRY(catalog_file) named; /* in that of names */
    LIST_ENTRY(catalog_file) alike; /* in that of spelling_name_key() */
    const char *by, *signer;
    const char *publisher; /* its signer in the roster; NULL: does not count */
    char *path;      /* of a served file (manifest_listed_path()), or NULL */
    uint64_t number; /* rises in the order in which files came */
    uint64_t size, serial;
    uint32_t entries;
    uint32_t position, hash_code, key_code;
    /* Only the tracker says so. */
    int64_t time;
    uint32_t seeders, leechers, piece_count, piece_length, files;
    uint32_t added; /* files more than the last version that was noted here */
    struct catalog_copies copies;
    uint16_t near_seeders, near_leechers; /* by the offers of members */
    uint16_t told_seeders, told_leechers; /* the same, as readers know it */
    uint8_t check;                        /* enum catalog_check */
    uint8_t queues;                       /* a bit for each that it is in */
    bool is_directory : 1;
    bool is_orphan : 1;    /* its author is no member any more */
    bool is_relisted : 1;  /* not signed by its author's present key */
    bool is_version : 1;   /* it replaced one that was listed here */
    bool is_listed : 1;    /* while a whole list is taken */
    bool is_nearby : 1;    /* a member offers it; no tracker said so */
    bool is_replaced : 1;  /* by a newer version that is offered */
    bool was_replaced : 1; /* since the catalog was loaded */
    bool is_offered : 1;   /* since catalog_begin_offers(); */
    bool is_outdated : 1;  /* a newer version is */
    bool is_new : 1;       /* catalog_set_new() */
    bool is_noted : 1;     /* catalog_set_new() was called, or it is restored */
    bool is_dropped : 1;   /* only queues still have it */
    char hash[CARD_HASH_SIZE];
    char name[];
};

struct catalog_totals {
    uint32_t files;          /* whether they count or not */
    uint64_t bytes;          /* of those */
    uint32_t nearby, listed; /* with these flags */
    uint32_t hidden;         /* checked, and not counting */
    uint32_t ahead; /* their signer knew more of the group than we do */
    uint32_t news;
    bool is_cut; /* a file was left out for CATALOG_FILES_MAX */
};

/* Each gets the files that have changed since it last asked. */
enum catalog_reader {
    CATALOG_FOR_STORE,
    CATALOG_FOR_SCREEN,
    CATALOG_FOR_NEWS,
    CATALOG_FOR_FOLLOW, /* gets what the screen gets */
    CATALOG_READERS
};

/* A file that a member's computer holds. */
struct catalog_offer {
    struct listing listing;
    const char *path; /* borrowed; NULL, or it fits the listing's name */
    uint32_t piece_count, piece_length, files;
    bool is_directory, has_all;
};

/* A file as the tracker listed it. */
struct catalog_row {
    struct catalog_offer file;
    uint64_t number; /* of a stored one; else 0 */
    int64_t time;
    uint32_t seeders, leechers;
    struct catalog_copies copies;
    uint32_t added;
    bool is_version;
    enum catalog_check check;
};

/* The roster is copied; `seen` is borrowed. */
struct catalog *catalog_new(const struct roster *r, struct serials *seen);
void catalog_free(struct catalog *k); /* NULL is allowed. */

/* Judge all anew, if this roster of the group is another one. */
void catalog_set_roster(struct catalog *k, const struct roster *r);

/* What the tracker says: a page of item.list, one of its rows (NULL when it is
 * not taken), that one is gone, and how many hold them. A page without
 * "removed" begins a whole list, and the first one without "next" ends it. */
void catalog_take(struct catalog *k, json_t *page);
const struct catalog_file *catalog_put(struct catalog *k, json_t *row);
void catalog_drop(struct catalog *k, const char *hash);
void catalog_put_counts(struct catalog *k, json_t *page_or_notice);

/* What it said before the start: so many files, each once. False when one is
 * not taken. */
void catalog_reserve(struct catalog *k, uint64_t count);
bool catalog_restore(struct catalog *k, const struct catalog_row *row);

/* While the tracker is away: all that members hold now, with signatures that
 * are checked. Readers get only what differs from the last time. The tracker's
 * next list ends the offers. */
void catalog_begin_offers(struct catalog *k);
void catalog_end_offers(struct catalog *k);
void catalog_put_offer(struct catalog *k, const struct catalog_offer *o);

/* The same for one that at least so many hold. */
void catalog_put_forwarded(struct catalog *k, const struct catalog_offer *o,
                           unsigned seeders, unsigned leechers);

/* Is it known here to be withdrawn or replaced? No offer brings it back. */
bool catalog_is_gone(const struct catalog *k, const struct listing *l);

const struct catalog_totals *catalog_totals(const struct catalog *k);

/* Whether the plain name of the orphan `f` means the item that continues it.
 * The catalog's owner knows that; without a callback no orphan yields. */
typedef bool catalog_yields_cb(void *arg, const struct catalog_file *f);
void catalog_set_yields(struct catalog *k, catalog_yields_cb *cb, void *arg);
bool catalog_yields_name(const struct catalog *k, const struct catalog_file *f);

/* Want those of a name, or like it, checked; NULL: all, also later ones. Up to
 * `max` that are wanted are taken to `out`; their results must be told. */
void catalog_want(struct catalog *k, const char *name);
size_t catalog_take_wanted(struct catalog *k, struct listing *out, size_t max);
void catalog_checked(struct catalog *k, const struct listing *l,
                     bool is_signed);

/* Remember the serial of a listing that is signed. */
void catalog_note(struct catalog *k, const struct listing *l,
                  bool is_withdrawn);
bool catalog_is_older(const struct catalog *k, const struct listing *l);
bool catalog_file_is_older(const struct catalog_file *f);
const struct serials *catalog_seen(const struct catalog *k);

/* A reader starts with no changes, and must keep asking. The file may be
 * is_dropped, and is valid until the next call; NULL after the last. */
void catalog_add_reader(struct catalog *k, enum catalog_reader reader);
void catalog_remove_reader(struct catalog *k, enum catalog_reader reader);
bool catalog_has_reader(const struct catalog *k, enum catalog_reader reader);
const struct catalog_file *catalog_next_changed(struct catalog *k,
                                                enum catalog_reader reader);

void catalog_set_new(struct catalog *k, const struct catalog_file *f,
                     bool is_new);

struct listing catalog_listing(const struct catalog_file *f);

/* The served path, or else the name. */
const char *catalog_path(const struct catalog_file *f);

/* Files, whether they count or not: by hash; all, from *cursor = 0 on, while
 * none is dropped; the first of a name, and the next. */
const struct catalog_file *catalog_get(const struct catalog *k,
                                       const char *hash);
const struct catalog_file *catalog_next(const struct catalog *k,
                                        size_t *cursor);
const struct catalog_file *catalog_named(const struct catalog *k,
                                         const char *name);
const struct catalog_file *catalog_next_named(const struct catalog_file *f);

/* Every file whose name may fit the search; some twice. */
typedef void catalog_visitor(void *arg, struct catalog_file *f);
void catalog_visit_alike(const struct catalog *k,
                         const struct spelling_search *s,
                         catalog_visitor *visit, void *arg);

/* ---- Typed names (catalog_find.c) ---- */

/* Offer the names that `words` may mean to a search for their last part; and
 * how well the best of them fits. */
void catalog_search(const struct catalog *k, const char *words,
                    struct spelling_search *s);
enum spelling_fit catalog_fit(const struct catalog *k, const char *words);

/* The one that counts and is called so (listing_is_called()), or whose name
 * fits best (util/spelling.h). Otherwise NULL,
 * and P2P_ENOENT; P2P_EINVAL: several are; P2P_EVERIFY: it does not count. */
const struct catalog_file *catalog_find(const struct catalog *k,
                                        const char *words, struct err *e);

/* The same for withdrawing it: an orphan does not yield its plain name. */
const struct catalog_file *catalog_find_only(const struct catalog *k,
                                             const char *words, struct err *e);

/* The same for loading it: one that is older than what was seen is refused with
 * P2P_EVERIFY, unless it is called by its hash. */
const struct catalog_file *catalog_choose(const struct catalog *k,
                                          const char *words, struct err *e);

/* For words that name no file. If they are FOLDER/INSIDE, the bytes of FOLDER;
 * else 0. And the name that they most likely mean, or NULL; it may be
 * unchecked. */
size_t catalog_folder_length(const struct catalog *k, const char *words);
const char *catalog_nearest(const struct catalog *k, const char *words);

/* The shortest words for a file that counts; free(). */
char *catalog_label(const struct catalog *k, const struct catalog_file *f);

#endif /* P2P_ENGINE_CATALOG_H */
