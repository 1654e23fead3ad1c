/* SPDX-License-Identifier: MIT */
/* A pending download is stored in the table "orders", under the `copy` key of
 * its row. The value (pack.h) has: the STORED_ flags, the typed name if it is
 * unresolved, `only`, the message of a failure, the row as indexrow.c encodes
 * it, `anew_directory`, the filter, and the inherited filter if there is one.
 */
#include "config.h"

#include "engine/sync/local_copies/request_record.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/dbrow.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/obstacle/obstacle.h"
#include "msgq/event.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    STORED_USUAL = 1,
    STORED_FILE_NAME = 2,
    STORED_NO_DISK = 4,
    STORED_ADOPTS = 8,
    STORED_ORIGINAL = 16,
    STORED_HIDDEN = 32,
    STORED_KEEP = 256,
    STORED_NO_KEEP = 512,
    STORED_FOR_LINK = 1024
};

static char *copy_unless_empty(const char *text)
{
    return text[0] != '\0' ? mem_strdup(text) : NULL;
}

void request_record_write(const struct open_request *o,
                          const struct index_row *row)
{
    unsigned flags = (o->target == TARGET_ANYWHERE ? STORED_USUAL : 0) |
                     (o->options.adopts ? STORED_ADOPTS : 0) |
                     (o->traits->keeps_selection ? 0 : STORED_FOR_LINK) |
                     (o->options.keep == KEEP_ON ? STORED_KEEP : 0) |
                     (o->options.keep == KEEP_OFF ? STORED_NO_KEEP : 0) |
                     (o->options.updates_original ? STORED_ORIGINAL : 0) |
                     (o->options.takes_hidden ? STORED_HIDDEN : 0) |
                     (o->file_name != NULL ? STORED_FILE_NAME : 0) |
                     (o->wait.cause == OBSTACLE_AWAY ? STORED_NO_DISK : 0);
    size_t size;
    uint8_t *encoded = indexrow_encode(row, &size);
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, flags);
    pack_text(&value, o->by == NULL ? o->name : NULL);
    pack_text(&value, o->only);
    pack_text(&value, o->wait.cause == OBSTACLE_FAILED ? o->wait.detail : NULL);
    pack_bytes(&value, encoded, size);
    pack_text(&value, o->anew_directory);
    selection_pack(&value, o->filter);
    if (o->inherited_filter != NULL) {
        selection_pack(&value, o->inherited_filter);
    }
    profiledb_put(profile_db(o->all->core->profile), PROFILEDB_ORDERS,
                  row->copy, INDEX_HASH, buf_head(&value), buf_length(&value));
    buf_close(&value);
    free(encoded);
}

struct stored_pending {
    uint64_t flags;
    /* Each may be NULL. */
    const char *words, *only, *failure, *anew_directory, *filter, *inherited;
    struct index_row row;
};

static struct open_request *restore(struct local_copies *all,
                                    const struct stored_pending *s)
{
    const struct index_row *row = &s->row;
    struct open_request *o = request_queue_add(
        all, s->words != NULL ? s->words : row->name, row->directory);

    memcpy(o->hash, row->hash, INDEX_HASH);
    o->group = copy_unless_empty(row->group);
    o->group_id = copy_unless_empty(row->group_id);
    o->by = copy_unless_empty(row->by);
    o->size = row->size;
    o->serial = row->serial;
    o->rank = row->rank;
    o->target = (s->flags & STORED_USUAL) != 0 ? TARGET_ANYWHERE : TARGET_NAMED;
    o->options.updates_original = (s->flags & STORED_ORIGINAL) != 0;
    if ((s->flags & (STORED_KEEP | STORED_NO_KEEP)) != 0) {
        o->options.keep = (s->flags & STORED_KEEP) != 0 ? KEEP_ON : KEEP_OFF;
    }
    o->traits = request_source_traits(
        (s->flags & STORED_FOR_LINK) != 0 ? SOURCE_LINK : SOURCE_GET);
    o->options.adopts = (s->flags & STORED_ADOPTS) != 0;
    o->options.takes_hidden =
        (s->flags & STORED_HIDDEN) != 0 || o->target == TARGET_NAMED;
    o->is_pinned = row->wish == INDEX_THIS_VERSION;
    o->options.is_sequential = row->is_sequential;
    if ((s->flags & STORED_FILE_NAME) != 0) {
        o->file_name = mem_strdup(row->file_name);
    }
    o->only = mem_strdup(s->only);
    o->filter = selection_parse(s->filter);
    o->inherited_filter = selection_parse(s->inherited);
    o->anew_directory = mem_strdup(s->anew_directory);
    o->wait.detail = mem_strdup(s->failure);
    o->wait.cause = o->wait.detail != NULL ? OBSTACLE_FAILED : OBSTACLE_NONE;
    if ((s->flags & STORED_NO_DISK) != 0 && o->wait.cause == OBSTACLE_NONE) {
        o->wait.cause = OBSTACLE_AWAY;
        o->destination->mount.code = P2P_ENOENT; /* until the check has run */
        (void)destination_is_fresh(o->destination, 0);
    }
    all->first_rank = o->rank < all->first_rank ? o->rank : all->first_rank;
    all->last_rank = o->rank > all->last_rank ? o->rank : all->last_rank;
    return o;
}

struct open_request *request_record_read(struct local_copies *all,
                                         const struct profiledb_row *r,
                                         struct index_row *row)
{
    struct unpack u = {.at = r->value, .left = r->size};
    struct stored_pending s = {.flags = unpack_number(&u)};
    const uint8_t *encoded;
    size_t size = 0;

    s.words = unpack_text(&u);
    s.only = unpack_text(&u);
    s.failure = unpack_text(&u);
    encoded = unpack_bytes(&u, &size);
    s.anew_directory = unpack_text(&u);
    s.filter = unpack_text(&u);
    s.inherited = u.left > 0 ? unpack_text(&u) : NULL;
    if (r->is_damaged || r->key_size != INDEX_HASH || u.has_failed ||
        !indexrow_decode(r->key, encoded, size, &s.row) ||
        s.row.state != INDEX_INCOMPLETE) {
        core_notice(all->core, NOTICE_ERROR, NULL, NULL, "%s",
                    _("A download that had not begun is lost: its record was "
                      "damaged. Ask for the file again."));
        return NULL;
    }
    if (index_get(all->core->index, s.row.hash) != NULL ||
        index_find(all->core->index, &s.row.key) != NULL) {
        return NULL; /* its transfer had already begun */
    }
    *row = s.row;
    return restore(all, &s);
}
