/* SPDX-License-Identifier: MIT */
/* itemrecord: all that is kept of a copy; item.h stores it. */
#ifndef P2P_ENGINE_ITEMRECORD_H
#define P2P_ENGINE_ITEMRECORD_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "trust/listing.h"

/* What an unfinished download does about the files that are at its place.
 * Stored: add at the end only. */
enum item_mode {
    ITEM_FETCH,  /* deleted ones come back */
    ITEM_FOLLOW, /* they stay deleted */
    ITEM_REPAIR, /* they come back, and changed ones are replaced */
    ITEM_MEND,   /* only those that have a stamp and do not fit are replaced */
};

/* What a new download may find at its place, and go on from. */
enum item_entry {
    ITEM_ENTER_COPY,  /* a copy of the item */
    ITEM_ENTER_ANY,   /* --adopt */
    ITEM_ENTER_WHOLE, /* only all that it wants: the place is another item's */
};

/* Whether a new download that begins as a further copy becomes the main one. */
enum item_claim {
    ITEM_CLAIM_NONE,
    ITEM_CLAIM_VACANT, /* if the main copy's place is missing */
    ITEM_CLAIM_ALWAYS, /* the main copy becomes a further one */
};

struct item_record {
    uint8_t copy[INDEX_HASH]; /* it is stored under this; item_set_key() */
    char *group, *name;       /* as published */
    char *directory;          /* absolute, where the data lies */
    char *file_name;          /* name there (differs from `name` on request) */
    char *staging;          /* beside that (staging.h), until it is complete */
    struct listing listing; /* as it counted when it came */
    char publisher[CARD_NAME_SIZE]; /* who signed that */
    bool is_withdrawn;              /* from its group, while we were away */
    bool is_served;  /* of a directory, which gives it again; not kept */
    bool is_ordered; /* queued, with no command waiting; not kept */
    enum index_role
        role; /* these two begin a row, which then alone says them */
    bool is_paused, is_retired; /* of its row, when it was read */
    bool complete;              /* all verified, under its final name */
    bool is_original;           /* shared from where it lies, not loaded */
    bool is_sequential;
    bool is_adopted;    /* files of it lay there before we wrote */
    bool is_shared;     /* a download that was shared again; adopted too */
    bool lacks_consent; /* as in struct index_row */
    bool is_shared_anew;
    enum item_mode mode;
    enum item_entry entry; /* these two are not kept */
    enum item_claim claim;
    struct bitfield
        *chosen;   /* files that `complete` is about; NULL: all; owned */
    uint32_t rank; /* in the queue, lowest first; 0: none yet */
    /* Owned (selection.h): the patterns of `get --only`, for later versions,
     * and the filter. Before an opening, `filter` holds the changes to it. */
    struct file_selection *patterns, *filter;
    struct manifest *manifest;    /* owned */
    struct item_layout *layout;   /* owned; like `manifest` it never changes */
    struct storage_stamp *stamps; /* file_count, when complete; owned */
    struct bitfield *good; /* pieces that fitted then; NULL: all; owned */
};

#endif /* P2P_ENGINE_ITEMRECORD_H */
