/* SPDX-License-Identifier: MIT */
/* item_removed: keeps the records of removed items in the table `aside`, so
 * that a removal can be undone. Declared in item.h. */
#include "config.h"

#include "engine/local/store/item.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item_internal.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

static struct stored aside(struct profiledb *db, struct index_key key,
                           struct profiledb_batch *batch)
{
    return (struct stored){db, key, SHELF_ASIDE, batch, NULL};
}

static void change_shelf(const struct stored *from, const struct stored *to)
{
    item_copy_all(from, to);
    item_drop_all(from);
}

void item_put_aside(struct profiledb *db, struct index_key key,
                    int64_t since_ms)
{
    char *directory = item_aside_file(profiledb_dir(db), key.copy, "");
    const struct stored to = aside(db, key, profiledb_batch_new());
    struct stored from = to;

    (void)fd_make_dirs(directory); /* on failure, the data is deleted at once */
    from.shelf = SHELF_ROWS;
    change_shelf(&from, &to);
    item_put_since(&to, since_ms);
    (void)item_commit(&from);
    item_move_files(&from, &to);
    free(directory);
}

static void end_aside(const struct stored *s)
{
    char *directory = item_aside_file(profiledb_dir(s->db), s->key.copy, "");

    profiledb_submit(s->db, s->batch);
    item_delete_files(s);
    (void)rmdir(directory);
    free(directory);
}

int item_take_back(struct profiledb *db, struct index_key key, struct err *e)
{
    struct stored from, to;

    if (item_has_part(&(struct stored){.db = db, .key = key}, ROW)) {
        return err_set(e, P2P_EEXIST, "this item is there already");
    }
    from = to = aside(db, key, profiledb_batch_new());
    to.shelf = SHELF_ROWS;
    change_shelf(&from, &to);
    item_move_files(&from, &to);
    end_aside(&from);
    return 0;
}

void item_drop_aside(struct profiledb *db, struct index_key key)
{
    const struct stored s = aside(db, key, profiledb_batch_new());

    item_drop_all(&s);
    end_aside(&s);
}

void item_move_aside(struct profiledb *db, const struct item_aside *one,
                     const uint8_t copy[INDEX_HASH])
{
    char *old = item_aside_file(profiledb_dir(db), one->key.copy, "");
    char *new = item_aside_file(profiledb_dir(db), copy, "");
    char *above = mem_join(new, "..");

    if (rename(old, new) == 0 || errno == ENOENT) {
        const struct stored from = aside(db, one->key, profiledb_batch_new());
        struct stored to = from;

        (void)fd_sync_dir(above);
        memcpy(to.key.copy, copy, INDEX_HASH);
        change_shelf(&from, &to);
        item_put_since(&to, one->since_ms);
        profiledb_submit(db, to.batch);
    }
    free(above);
    free(new);
    free(old);
}

/* Parse a SINCE row into `key`, and return the time of the removal. A damaged
 * row gives 0, so that it counts as old. */
static int64_t read_since(const struct profiledb_row *row,
                          struct index_key *key)
{
    struct unpack u = {.at = row->value, .left = row->size};
    const int64_t since_ms = (int64_t)unpack_number(&u);
    size_t size;
    const uint8_t *hash = unpack_bytes(&u, &size);

    memcpy(key->copy, row->key + 1, INDEX_HASH);
    memcpy(key->hash, size == INDEX_HASH ? hash : key->copy, INDEX_HASH);
    return row->is_damaged ? 0 : since_ms;
}

static void find_one(void *arg, const struct profiledb_row *row)
{
    struct item_aside *one = arg;

    one->since_ms = read_since(row, &one->key);
}

int64_t item_find_aside(struct profiledb *db, struct index_key *key)
{
    uint8_t since[1 + INDEX_HASH] = {SINCE};
    struct item_aside one = {*key, -1};

    memcpy(since + 1, key->copy, INDEX_HASH);
    (void)profiledb_each(db, PROFILEDB_ASIDE, since, sizeof since, find_one,
                         &one);
    *key = one.key;
    return one.since_ms;
}

static void list_one(void *arg, const struct profiledb_row *row)
{
    struct item_aside one;

    if (row->key_size == 1 + INDEX_HASH) {
        one.since_ms = read_since(row, &one.key);
        (void)buf_append(arg, &one, sizeof one);
    }
}

size_t item_list_aside(struct profiledb *db, struct item_aside **out)
{
    const uint8_t prefix = SINCE;
    struct buf list;
    size_t size;

    buf_init(&list, PACK_MAX);
    (void)profiledb_each(db, PROFILEDB_ASIDE, &prefix, 1, list_one, &list);
    size = buf_length(&list);
    *out = size > 0 ? mem_dup(buf_head(&list), size) : NULL;
    buf_close(&list);
    return size / sizeof **out;
}

void item_update_aside(struct profiledb *db, const struct item_record *r)
{
    const struct stored s = aside(db, item_key(r), profiledb_batch_new());

    item_put_changes(&s, r);
    profiledb_submit(db, s.batch);
}

int item_load_aside(struct profiledb *db, struct index_key key,
                    struct item_record **out, struct err *e)
{
    return item_get_all(aside(db, key, NULL), NULL, out, e);
}
