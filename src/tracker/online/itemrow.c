/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/itemrow.h"

#include <inttypes.h>

#include "tracker/online/copydb.h"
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

struct item_counts {
    uint32_t seeders, leechers, online, off, recent;
};

static void count_copy(void *arg, const struct swarmdb_copy *copy)
{
    struct item_counts *n = arg;

    n->online += copy->session != 0 && !copy->is_repeated;
    n->off += copy->session == 0;
    n->recent += copy->session == 0 && copy->computer->is_recent;
}

static struct item_counts count(const struct swarmdb *db,
                                const struct record_item *i)
{
    struct item_counts n = {0};
    uint8_t hash[SWARMDB_HASH] = {0};

    hex_decode(i->hash, hash, sizeof(hash));
    swarmdb_counts(db, hash, &n.seeders, &n.leechers);
    swarmdb_copies(db, hash, count_copy, &n);
    return n;
}

void itemrow_write_counts(const struct swarmdb *db, const struct record_item *i,
                          struct buf *out, struct buf *copies)
{
    const struct item_counts n = count(db, i);

    buf_printf(out, "%s\"%s\":[%u,%u]", buf_length(out) == 0 ? "" : ",",
               i->hash, n.seeders, n.leechers);
    if (n.online != n.seeders || n.off > 0) {
        buf_printf(copies, "%s\"%s\":[%u,%u,%u]",
                   buf_length(copies) == 0 ? "" : ",", i->hash, n.online, n.off,
                   n.recent);
    }
}

void itemrow_write_copies(const struct buf *copies, struct buf *out)
{
    if (buf_length(copies) > 0) {
        buf_append_text(out, ",\"copies\":{");
        buf_append(out, buf_head(copies), buf_length(copies));
        buf_append_text(out, "}");
    }
}

void itemrow_write(const struct registry *r, const struct swarmdb *db,
                   const struct record_item *i, bool has_copies,
                   struct buf *out)
{
    const struct record_user *publisher = registry_user(r, i->publisher_id);
    const struct item_counts n = count(db, i);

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
               (int64_t)i->pieces, n.seeders, n.leechers);
    if (has_copies) {
        buf_printf(out, ",\"copies\":[%u,%u,%u]", n.online, n.off, n.recent);
    }
    if (i->is_directory) {
        buf_printf(out, ",\"files\":%" PRId64, i->files);
    }
    if (has_copies && i->served_path != NULL) {
        buf_append_text(out, ",\"path\":");
        itemrow_write_text(i->served_path, out);
    }
    write_listing(r, i, out);
}
