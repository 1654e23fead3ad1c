/* SPDX-License-Identifier: MIT */
/* sharing: one file or folder that is being shared.
 *
 *   group -> hashing -> the search for a namesake    sharecmd.c
 *   -> publishing                                    sharing_publish.c
 *      (as the next version of an item)              sharing_version.c
 *   -> a new item, or an old one in this place       sharing_adopt.c
 */
#ifndef P2P_ENGINE_SHARING_H
#define P2P_ENGINE_SHARING_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/core/diary/receipt.h"
#include "engine/core/state/copylock.h"
#include "engine/local/index/indexrow.h"
#include "msgq/rows.h"
#include "trust/listing.h"
#include "wire/manifest.h"

/* The result of the first hashing, while a second one follows a namesake. */
struct sharing_first {
    struct manifest *namesake; /* NULL: there is no second hashing */
    struct manifest *manifest;
    struct storage_stamp *stamps;
    struct bitfield *good;
    char *leaves_path;
    struct receipt_report report;
};

struct index_row;
struct item_layout;
struct leftout;
struct sharecmd;
struct task;

/* A command's files are published, and have their row. */
typedef void (*sharing_cb)(const struct sharecmd *s);

struct sharecmd {
    struct core *core;
    uint64_t request;
    struct task *task; /* while it answers for a command, else NULL */
    char *group;
    char *directory; /* where the file lies */
    char *name;      /* of the file or directory in it */
    char *path;
    uint32_t piece_length;
    char *leaves_path;
    struct share *share; /* while hashing */
    enum transfer_state phase;
    uint64_t done, total;
    int64_t asked_ms;
    int64_t started_ms;              /* the phase */
    struct publication *publication; /* while the tracker is written to */
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    struct manifest *model; /* of an import */
    struct manifest *manifest;
    struct storage_stamp *stamps;
    struct bitfield *good; /* as in struct item_record */
    bool keeps_litter, refuses_secrets;
    struct item_layout *layout;
    bool has_layout; /* else the files have their true names */
    struct manifest_extent extent;
    bool has_lost_dates; /* our own manifest had no room for them */
    struct receipt_report report;
    struct namesake *search; /* while it runs */
    struct sharing_first first;
    /* An item of the group that these files may be, under any name or path. */
    uint8_t former[MANIFEST_HASH];
    bool has_former;
    bool is_former;               /* the stamps of all files prove it */
    bool is_looking, is_canceled; /* a cancel waits for location_look() */
    struct copylock lock;         /* asked for while a copy is busy */
    struct copylock place;        /* COPYLOCK_SHARING */
    bool has_yielded;             /* it waited for a lock after the scan */
    bool is_adopted;              /* its transfer answers */
    bool resumes; /* it is a stopped download, and still listed */
    /* Of a version. */
    uint8_t replaces[MANIFEST_HASH];
    bool has_old;
    bool was_shared;          /* also while its original was being updated */
    struct manifest *base;    /* of that item, if it could be read */
    struct manifest *parent;  /* the tracker's newest, if that is another */
    bool takes_over, watches; /* --replace, --watch */
    bool is_first;            /* the tracker lists none before it */
    bool skips_versions;      /* it lacks the base, and lists an older one */
    unsigned rounds;
    bool is_in_history;
    const char *remedy;                 /* for core_refuse(), or NULL */
    struct index_key old_row, base_row; /* for that; zeros: none */
    bool is_nearby;                     /* it is shared without the tracker */
    void (*hash_again)(struct sharecmd *s);
    void (*after_note)(struct sharecmd *s);
    sharing_cb on_shared; /* or NULL */
    char *item_name;      /* or NULL: `name` */
    struct map *only;     /* of additions: their paths; else NULL */
    /* Of an order; NULL when a command asked for it. */
    char *top;
    bool is_served;
    const struct map *recent,
        *urgent;           /* of a watch, as in struct share_setup */
    struct rescan *rescan; /* the same, until the scan takes it */
    bool accepts_decay, accepts_deletion, refuses_changes;
    void (*on_left_out)(void *arg, const struct leftout *l);
    bool (*is_private)(const char *name);
    struct listing in_the_way; /* becomes the parent, if nobody else has it */
    bool (*is_wanted)(void *arg);
    int (*on_empty)(void *arg);
    void (*on_end)(void *arg, int code, const char *text);
    void *arg;
};

const char *sharing_name(const struct sharecmd *s); /* of the item */

struct item_layout *
sharing_layout(const struct sharecmd *s); /* layout_unref() */

/* Does a download lie at its place, and not something of the user's? */
bool sharing_is_download(const struct index_row *row);

/* The places of a group's downloads that the user has not shared, for
 * downloads_exclude(); free(). */
char *sharing_list_downloads(const struct core *c, const char *group);

/* Hold its place, with this scope for copylock_share(). */
void sharing_reserve(struct sharecmd *s, unsigned holds_up);

void sharing_close_first(struct sharing_first *first);
void sharing_drop(struct sharecmd *s);

/* Somebody else answers its command from now on. */
void sharing_leave_command(struct sharecmd *s);

/* Answer, and free it. */
void sharing_end(struct sharecmd *s, int code, const char *text);

/* After a wait with `is_looking`. False when it has ended instead. */
bool sharing_go_on(struct sharecmd *s);

void sharing_tell_progress(struct sharecmd *s, enum transfer_state phase,
                           uint64_t done, uint64_t total);

#endif /* P2P_ENGINE_SHARING_H */
