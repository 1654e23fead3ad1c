/* SPDX-License-Identifier: MIT */
/* transfer_view: what others read of a transfer: numbers, rows, pictures. */
#ifndef P2P_ENGINE_TRANSFER_VIEW_H
#define P2P_ENGINE_TRANSFER_VIEW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/sync/obstacle/obstacle.h"
#include "msgq/rows.h"

struct bitfield;
struct content;
struct core;
struct err;
struct transfer;
struct index_row;
struct listing;
struct manifest;
struct server_item_stats;
struct event_pieces;

/* How soon the numbers will be others: the pace of the next tick. */
enum transfer_pace {
    TRANSFER_STILL,     /* only an event changes anything */
    TRANSFER_CONNECTED, /* peers are there, nothing moves */
    TRANSFER_MOVING,
};

/* Once a tick: rates, progress of waiting commands. `served` are the server's
 * numbers. */
enum transfer_pace transfer_tick_all(struct core *c,
                                     const struct server_item_stats *served,
                                     size_t count);

/* NULL also when the item is idle. */
struct transfer *transfer_live(const struct core *c, const uint8_t hash[32]);

/* The same for index_active(). */
struct transfer *transfer_active(const struct core *c, const uint8_t hash[32]);

/* Were its files not to be opened? Then only removing it helps. */
const struct index_row *transfer_row(const struct transfer *t);
bool transfer_is_filling(const struct transfer *t); /* transfer_secondary.h */
bool transfer_has_swarm(const struct transfer *t);
bool transfer_is_lost(const struct transfer *t);
bool transfer_is_forbidden(const struct transfer *t); /* lost, by permissions */
bool transfer_is_emptied(const struct transfer *t); /* lost, but for its top */
bool transfer_is_being_looked_at(const struct transfer *t);
bool transfer_is_opening(const struct transfer *t); /* or soon will be */
/* Is it a new share that is not in the profile yet? */
bool transfer_is_being_stored(const struct transfer *t);
const char *
transfer_reason(const struct transfer *t); /* of its stage, or NULL */

/* Is it of an earlier group that had the name of a present one? */
bool transfer_is_of_other_group(const struct transfer *t);

/* Reading. */
const uint8_t *transfer_hash(const struct transfer *t);
const char *transfer_group(const struct transfer *t);
const char *transfer_name(const struct transfer *t);
const struct listing *transfer_listing(const struct transfer *t);
const char *transfer_publisher(const struct transfer *t);
bool transfer_is_withdrawn(const struct transfer *t);
const char *transfer_directory(const struct transfer *t); /* of its data */
const char *transfer_file_name(const struct transfer *t); /* in there */
bool transfer_is_locked(const struct transfer *t);        /* by a command */
bool transfer_is_going(const struct transfer *t); /* being removed; NULL: no */

/* Is it new, so that its files may not exist yet? */
bool transfer_is_being_created(const struct transfer *t);

/* Both may be ahead of its row. */
bool transfer_is_original(const struct transfer *t);
bool transfer_is_new_share(const struct transfer *t);
bool transfer_is_complete(const struct transfer *t);
bool transfer_is_partial(const struct transfer *t); /* not all is chosen */
/* Was it complete, even if its files have changed since? */
bool transfer_was_complete(const struct transfer *t);
bool transfer_is_announced(const struct transfer *t); /* others may come */
uint32_t transfer_pieces_have(const struct transfer *t);
uint64_t transfer_bytes_left(const struct transfer *t);     /* of all files */
struct content *transfer_content(const struct transfer *t); /* or NULL */
/* Its choice of files (selection.h). */
const struct bitfield *transfer_chosen(const struct transfer *t);
/* Whether the user has selected with a pattern or an exclusion. */
bool transfer_has_words(const struct transfer *t);

/* The bits in wire order, or NULL when all or none are there; free(). */
uint8_t *transfer_bitmap(const struct transfer *t, size_t *size);
enum transfer_state transfer_state(const struct transfer *t);
const struct manifest *transfer_manifest(const struct transfer *t);

/* Why loading stopped; what to do comes first, since a narrow screen cuts a
 * sentence at its end. For free(). */
char *transfer_parked_text(int code, const char *why);

/* For who stops waiting for it: what is there, where, and how to go on; free().
 */
char *transfer_stopped_text(const struct transfer *t);
enum transfer_state transfer_shown_state(const struct transfer *t);
struct copy_description transfer_describe(const struct transfer *t);
bool transfer_has_decayed(const struct transfer *t); /* it has bit rot */

/* The first is the other two together. The last takes `d.reason`. */
void transfer_fill_row(const struct transfer *t, struct row_transfer *row);
void transfer_fill_numbers(const struct transfer *t, struct row_transfer *row);
void transfer_fill_description(struct copy_description d,
                               struct row_transfer *row);
/* The missing or changed files of such a row, as a field. */
void transfer_add_names(const struct transfer *t,
                        const struct row_transfer *row, struct rows *fields);
void transfer_fill_file(const struct transfer *t, struct row_file *row);
void transfer_get_peers(const struct transfer *t, struct rows *out);
void transfer_get_takers(const struct transfer *t, struct rows *out);
void transfer_get_pieces(const struct transfer *t, struct event_pieces *out);

/* It waits for a holder, for its group or for room. */
bool transfer_is_stalled(const struct transfer *t);

/* Of a further copy that needed no other computer: the main copy, or NULL. */
const struct index_row *transfer_find_source(const struct transfer *t);

/* Whether it is an unfinished download for which nobody waits. */
bool transfer_is_unawaited(const struct transfer *t);

struct core *transfer_core(const struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_VIEW_H */
