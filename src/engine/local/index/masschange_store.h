/* SPDX-License-Identifier: MIT */
/* masschange_store: stores what masschange.h has detected in a folder. A mass
 * change is the loss of many files in a short time, as by ransomware. An item
 * has one row, and `item` is the listing of any of its versions. Any thread may
 * call. */
#ifndef P2P_ENGINE_MASSCHANGE_STORE_H
#define P2P_ENGINE_MASSCHANGE_STORE_H

#include <stdbool.h>
#include <stdint.h>

#include "trust/listing.h"

struct manifest;
struct map;
struct profiledb;

/* A version, and how many of its files (`lost` of `all`) a later version has
 * changed or removed. */
struct mass_loss {
    uint8_t hash[32];
    uint32_t lost, all;
    uint32_t added; /* files that only the later version has */
};

struct mass_verdict {
    bool is_mass;   /* `way_back` has lost most of its files */
    bool is_repair; /* the judged version restores earlier content */
    /* The earlier version to return to. */
    struct mass_loss way_back;
};

struct masschange_row {
    /* The item's group, author and name, and the serial of the version that was
     * judged last. */
    struct listing item;
    struct mass_verdict verdict; /* of that version */
    /* Serial at which comparisons stop: older versions are not examined. */
    uint64_t floor;
    uint32_t slack; /* files that may change before the next comparison */

    /* The version from before the mass change. The trash holds its files while
     * masschange_store_holds(). */
    struct mass_loss held;
    bool is_open; /* the user has not answered yet */
    /* When the change was opened, when its hold has ended, and when that of the
     * change before it has: in seconds since 1970, or 0. Release 0.9 stored a
     * later time as `released`. */
    int64_t since, released, released_before;
    /* Serial of the download whose files were reverted to the version in `held`
     * or `noted`; or 0. */
    uint64_t restored;
    /* No update has touched that download since. */
    bool is_still_restored;

    /* A lesser mass change, such as one of recent files. It is only reported,
     * and holds nothing in the trash. */
    struct mass_loss noted;
    int64_t noted_until; /* seconds since 1970; 0: there is no note */
    /* Files that may be added or changed before the next check for a repair. */
    uint32_t noted_slack;

    /* The change may be ordinary editing; masschange_review() has yet to read
     * the files. */
    bool may_be_work;

    /* Files with an old mtime that were lost within a day, counted regardless
     * of the folder's size. */
    struct mass_loss tally;
    uint64_t tally_since; /* the serial of the first loss */
};

/* Load the item's row. If it has no readable one, `out` is an empty row for
 * `item`. Returns false if there may be a row that cannot be read. */
bool masschange_store_load(struct profiledb *db, const struct listing *item,
                           struct masschange_row *out);

/* Store `row`, unless the stored `is_open` differs from `was_open`, its value
 * when the caller loaded the row. Returns false in that case. */
bool masschange_store_save(struct profiledb *db,
                           const struct masschange_row *row, bool was_open);

typedef void (*masschange_store_cb)(void *arg,
                                    const struct masschange_row *row);
/* Call `found` for each row with `is_open`, or with a `noted_until`, which may
 * have passed. */
void masschange_store_each_open(struct profiledb *db, masschange_store_cb found,
                                void *arg);
void masschange_store_each_noted(struct profiledb *db,
                                 masschange_store_cb found, void *arg);

/* Record that the user has acknowledged the mass change, so that later ones are
 * measured from the last judged version. That releases the held version. */
void masschange_store_answer(struct profiledb *db, const struct listing *item);

/* Record that the download of the version `item` was reverted to the files of
 * version `hash`. */
void masschange_store_note_restored(struct profiledb *db,
                                    const struct listing *item,
                                    const uint8_t hash[32]);

/* Call before an update changes the files of the item's main copy. */
void masschange_store_end_restored(struct profiledb *db,
                                   const struct listing *item);

/* Whether the trash holds the files of `held`. While the download has them
 * back, an open mass change is only a note, and holds nothing. */
bool masschange_store_holds(const struct masschange_row *row);

/* Save and load the Merkle roots of the held version's files, each cut to
 * MASSCHANGE_STORE_ROOT bytes. Loading returns them as a set, or NULL if they
 * cannot be read; map_free(set, NULL). */
enum { MASSCHANGE_STORE_ROOT = 8 };
void masschange_store_save_roots(struct profiledb *db,
                                 const struct listing *item,
                                 const struct manifest *m);
struct map *masschange_store_load_roots(struct profiledb *db,
                                        const struct listing *item);

/* Delete the rows that are not open, whose note and last judged version are
 * older than `before`, and whose hold has ended `period_s` before that. Times
 * are in seconds since 1970. */
void masschange_store_expire(struct profiledb *db, int64_t before,
                             int64_t period_s);

#endif /* P2P_ENGINE_MASSCHANGE_STORE_H */
