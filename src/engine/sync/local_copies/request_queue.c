/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_queue.h"

#include <stddef.h>
#include <string.h>

#include "engine/local/index/indexrow.h"
#include "engine/sync/local_copies/destination.h"
#include "trust/listing.h"
#include "util/mem.h"

struct open_request *request_queue_of(const struct index_row *row)
{
    if (row == NULL || row->pending == NULL) {
        return NULL;
    }
    return (struct open_request *)(void *)((char *)row->pending -
                                           offsetof(struct open_request, wait));
}

bool request_queue_differs(const char *a, const char *b)
{
    return a[0] != '\0' && b[0] != '\0' && strcmp(a, b) != 0;
}

const char *request_queue_file_name(const struct open_request *o)
{
    return o->file_name != NULL ? o->file_name : listing_name_in(o->name);
}

bool request_queue_has_same_path(const struct open_request *a,
                                 const struct open_request *b)
{
    return a->destination == b->destination &&
           strcmp(request_queue_file_name(a), request_queue_file_name(b)) == 0;
}

void request_queue_set_destination(struct open_request *o,
                                   const char *directory, const char *file_name)
{
    struct destination *before = o->destination;

    o->destination = destination_get(&o->all->targets, directory);
    mem_set_string(&o->file_name, file_name);
    destination_unref(before);
}

bool request_queue_note_unreadable(struct open_request *o,
                                   const struct index_key *key)
{
    struct request_turn *turn = &o->attempt->turn;

    if (turn->unreadable_count == UNREADABLE_MAX) {
        return false;
    }
    turn->unreadable[turn->unreadable_count++] = *key;
    return true;
}
