/* SPDX-License-Identifier: MIT */
/* masschange_store: stores the mass changes detected in a folder
 * (masschange.h). `item` is the listing of any of its versions. Any thread. */
#ifndef P2P_ENGINE_MASSCHANGE_STORE_H
#define P2P_ENGINE_MASSCHANGE_STORE_H

#include <stdbool.h>
#include <stdint.h>

#include "trust/listing.h"

struct manifest;
struct map;
struct profiledb;

/* A version, and how many of its files a later one has changed or removed. */
struct mass_loss {
    uint8_t hash[32];
    uint32_t lost, all;
    uint32_t added; /* files that only the later one has */
};

struct mass_verdict {
    bool is_mass;   /* `way_back` has lost most of its files */
    bool is_repair; /* it brings earlier content back */
    struct mass_loss way_back;
};

struct masschange_row {
    struct listing item; /* group, by and name; and the serial judged last */
    struct mass_verdict verdict; /* of that version */
    uint64_t floor;              /* the serial before which no version counts */
    uint32_t slack; /* files that may change before the next comparison */

    /* The version that stays in the trash. */
    struct mass_loss held;
    int64_t since, until; /* seconds since 1970; 0: there is none */
    bool is_open;         /* nobody has answered */
    uint64_t restored;    /* serial of the download that was put back to it */

    /* A mass change of recent files. It is only a note, and holds nothing. */
    struct mass_loss noted;
    int64_t noted_until;  /* 0: there is none */
    uint32_t noted_slack; /* files that must come before it can be repaired */

    bool may_be_work; /* until the changed files have been read */

    /* Old files that were lost within a day, however many the folder has. */
    struct mass_loss tally;
    uint64_t tally_since; /* the serial of the first loss */
};

/* Without a row, `out` is an empty one for `item`. */
void masschange_store_load(struct profiledb *db, const struct listing *item,
                           struct masschange_row *out);

/* False, with nothing stored, when `is_open` has changed since it was loaded.
 */
bool masschange_store_save(struct profiledb *db,
                           const struct masschange_row *row, bool was_open);

typedef void (*masschange_store_cb)(void *arg,
                                    const struct masschange_row *row);
void masschange_store_each_open(struct profiledb *db, masschange_store_cb found,
                                void *arg);
void masschange_store_each_noted(struct profiledb *db,
                                 masschange_store_cb found, void *arg);

/* The user has seen the mass change, so the next one counts from here. A held
 * version stays for a week more. */
void masschange_store_answer(struct profiledb *db, const struct listing *item);

/* The download of the version `item` has got the files of version `hash`. */
void masschange_store_note_restored(struct profiledb *db,
                                    const struct listing *item,
                                    const uint8_t hash[32]);

/* The held version's roots, as a set of MASSCHANGE_STORE_ROOT bytes each. */
enum { MASSCHANGE_STORE_ROOT = 8 };
void masschange_store_save_roots(struct profiledb *db,
                                 const struct listing *item,
                                 const struct manifest *m);
struct map *masschange_store_load_roots(struct profiledb *db,
                                        const struct listing *item);

/* Delete the rows that have had no use since `before`. */
void masschange_store_expire(struct profiledb *db, int64_t before);

#endif /* P2P_ENGINE_MASSCHANGE_STORE_H */
