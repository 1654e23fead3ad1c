/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_item.h"

#include <string.h>

#include "util/mem.h"

const char *pending_item_file_name(const struct pending_item *o)
{
    return o->file_name != NULL ? o->file_name : listing_name_in(o->name);
}

bool pending_item_has_same_path(const struct pending_item *a,
                                const struct pending_item *b)
{
    return a->destination == b->destination &&
           strcmp(pending_item_file_name(a), pending_item_file_name(b)) == 0;
}

void pending_item_set_destination(struct pending_item *o, const char *directory,
                                  const char *file_name)
{
    struct pending_target *before = o->destination;

    o->destination = pending_target_get(&o->all->targets, directory);
    mem_set_string(&o->file_name, file_name);
    pending_target_unref(before);
}

bool pending_item_note_unreadable(struct pending_item *o,
                                  const struct index_key *key)
{
    struct pending_turn *turn = &o->attempt->turn;

    if (turn->unreadable_count == PENDING_UNREADABLE_MAX) {
        return false;
    }
    turn->unreadable[turn->unreadable_count++] = *key;
    return true;
}
