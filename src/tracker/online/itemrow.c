/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/itemrow.h"

#include <inttypes.h>

#include "tracker/online/swarmdb.h"
#include "tracker/state/registry.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/jsonout.h"

void itemrow_write_text(const char *text, struct buf *out)
{
    struct jsonout j;

    jsonout_init(&j, out);
    jsonout_string(&j, text);
}

/* What the item's signer said, besides what the row has. */
static void write_listing(const struct registry *r, const struct record_item *i,
                          struct buf *out)
{
    const struct record_listing *l =
        registry_listing(r, i->group_id, i->by_id, i->name);

    if (l != NULL) {
        buf_append_text(out, ",\"by\":");
        itemrow_write_text(registry_member_name(r, i->group_id, l->by_id), out);
        buf_printf(out,
                   ",\"by_id\":\"%s\",\"serial\":%" PRId64
                   ",\"entries\":%" PRId64
                   ",\"signer\":\"%s\",\"signature\":\"%s\"",
                   l->by_id, l->serial, l->entries, l->signer, l->signature);
    }
}

static void count(const struct swarmdb *db, const struct record_item *i,
                  uint32_t *seeders, uint32_t *leechers)
{
    uint8_t hash[SWARMDB_HASH] = {0};

    hex_decode(i->hash, hash, sizeof(hash));
    swarmdb_counts(db, hash, seeders, leechers);
}

void itemrow_write_counts(const struct swarmdb *db, const struct record_item *i,
                          struct buf *out)
{
    uint32_t seeders, leechers;

    count(db, i, &seeders, &leechers);
    buf_printf(out, "%s\"%s\":[%u,%u]", buf_length(out) == 0 ? "" : ",",
               i->hash, seeders, leechers);
}

void itemrow_write(const struct registry *r, const struct swarmdb *db,
                   const struct record_item *i, struct buf *out)
{
    const struct record_user *publisher = registry_user(r, i->publisher_id);
    uint32_t seeders, leechers;

    count(db, i, &seeders, &leechers);
    buf_append_text(out, "\"name\":");
    itemrow_write_text(i->name, out);
    buf_append_text(out, ",\"publisher\":");
    itemrow_write_text(publisher == NULL ? "" : publisher->name, out);
    buf_printf(out,
               ",\"hash\":\"%s\",\"size\":%" PRId64 ",\"time\":%" PRId64
               ",\"directory\":%s,\"piece_length\":%" PRId64
               ",\"pieces\":%" PRId64 ",\"seeders\":%u,\"leechers\":%u",
               i->hash, (int64_t)i->size, (int64_t)i->time,
               i->is_directory ? "true" : "false", (int64_t)i->piece_length,
               (int64_t)i->pieces, seeders, leechers);
    if (i->is_directory) {
        buf_printf(out, ",\"files\":%" PRId64, i->files);
    }
    write_listing(r, i, out);
}
