/* SPDX-License-Identifier: MIT */
/* itemrecord: all that is kept of an item; item.h stores it. */
#ifndef P2P_ENGINE_ITEMRECORD_H
#define P2P_ENGINE_ITEMRECORD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "trust/listing.h"

enum item_wish { ITEM_RUN, ITEM_PAUSED, ITEM_STOPPED };

struct item_record {
    char *group, *name;     /* as published */
    char *directory;        /* absolute, where the data lies */
    char *file_name;        /* name there (differs from `name` on request) */
    struct listing listing; /* as it counted when it came */
    char publisher[CARD_NAME_SIZE]; /* who signed that */
    bool is_withdrawn;              /* from its group, while we were away */
    bool is_served;  /* of a directory, which gives it again; not kept */
    bool is_ordered; /* by an order that no command waits for; not kept */
    bool is_alone;   /* no other item has its place; not kept */
    enum item_wish wish;
    bool complete;    /* all verified, under its final name */
    bool is_original; /* shared from where it lies, not loaded */
    bool is_sequential;
    /* An update: the version with the hash `base` lies at the same place, until
     * this one is complete. It may be this version, which is then repaired. */
    bool has_base;
    bool keeps_deleted; /* files of the base that are missing stay so */
    bool has_part;      /* it has made a NAME.part, or inherits one */
    uint8_t base[32];
    struct manifest *base_manifest; /* until it is opened, or NULL; owned */
    /* Until then too: manifest and layout of the update that it has overtaken,
     * or NULL. Its transfer frees it. */
    struct item_record *skipped;
    struct bitfield
        *chosen; /* files that `complete` is about; NULL: all; owned */
    /* Wanted, but another file was in its place. Only the bits that are not in
     * `chosen` count. NULL: none; owned. */
    struct bitfield *blocked;
    uint32_t rank;                /* in the queue, lowest first; 0: none yet */
    struct manifest *manifest;    /* owned */
    struct item_layout *layout;   /* owned; like `manifest` it never changes */
    struct storage_stamp *stamps; /* file_count, when complete; owned */
    struct bitfield *good; /* pieces that fitted then; NULL: all; owned */
};

#endif /* P2P_ENGINE_ITEMRECORD_H */
