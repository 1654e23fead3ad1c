/* SPDX-License-Identifier: MIT */
/* itemrecord: the record of a copy, which is all that is stored about one item
 * at one path. item.h loads and saves it. */
#ifndef P2P_ENGINE_ITEMRECORD_H
#define P2P_ENGINE_ITEMRECORD_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "trust/listing.h"

/* How an unfinished download treats files that the user has deleted or changed
 * at its path. The values are stored: add at the end only. */
enum item_mode {
    ITEM_FETCH,  /* deleted files are downloaded again */
    ITEM_FOLLOW, /* deleted files stay deleted */
    ITEM_REPAIR, /* like FETCH, and changed files are replaced */
    /* Only files that have a stamp but fail verification are replaced. */
    ITEM_MEND,
};

/* What a new download may find at its path, and continue from. */
enum item_entry {
    ITEM_ENTER_COPY, /* a copy of the item */
    ITEM_ENTER_ANY,  /* anything (--adopt) */
    /* Only all the files that it wants, unchanged. The path belongs to another
     * item, so nothing may be written there. */
    ITEM_ENTER_WHOLE,
};

struct item_record {
    uint8_t copy[INDEX_HASH]; /* its database key; see item_set_key() */
    char *group, *name;       /* as published */
    char *directory;          /* absolute; contains the data */
    char *file_name;          /* name in `directory`; may differ from `name` */
    /* Temporary name of the download (staging.h), until it is complete. */
    char *staging;
    struct listing listing; /* the signed entry in the group's file list */
    char publisher[CARD_NAME_SIZE]; /* who signed the listing */
    bool is_withdrawn;              /* this version has left the group's list */
    /* A file of a served directory, whose next scan would share it again. Not
     * stored. */
    bool is_served;
    /* A queued download that no command waits for. Not stored. */
    bool is_ordered;
    /* `role` and `is_paused` initialise a new row. After that, only the row's
     * values count. */
    enum index_role role;
    bool is_paused, is_retired; /* as its row had them at loading */
    bool complete;              /* all verified, under its final name */
    bool is_original;           /* shared from this path, not downloaded */
    bool is_sequential;
    bool is_adopted;    /* its path had files before the download */
    bool is_shared;     /* a download that was shared again; also adopted */
    bool lacks_consent; /* as in struct index_row */
    enum item_mode mode;
    enum item_entry entry; /* not stored */
    /* A new secondary copy takes the main role once it is open. Not stored. */
    bool becomes_main;
    struct bitfield *chosen; /* the wanted files; NULL: all; owned */
    uint32_t rank; /* in the download queue, lowest first; 0: none yet */
    /* The words of --only and --exclude (selection.h); owned. Until the
     * download is opened, the changes to apply to them. */
    struct file_selection *filter;
    struct manifest *manifest; /* owned */
    /* The files' local paths. Owned. Like `manifest`, it never changes. */
    struct item_layout *layout;
    struct storage_stamp *stamps; /* one per file, when complete; owned */
    /* Pieces that were intact when the stamps were taken. NULL: all. Owned. */
    struct bitfield *good;
};

#endif /* P2P_ENGINE_ITEMRECORD_H */
