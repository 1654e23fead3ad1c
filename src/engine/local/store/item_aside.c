/* SPDX-License-Identifier: MIT */
/* item_aside: the records of removed items; declared in item.h. */
#include "config.h"

#include "engine/local/store/item.h"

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

static struct stored aside(struct profiledb *db, const uint8_t hash[32],
                           struct profiledb_batch *batch)
{
    return (struct stored){db, hash, hash, SHELF_ASIDE, batch, NULL};
}

static void change_shelf(const struct stored *from, const struct stored *to)
{
    item_copy_all(from, to);
    item_drop_all(from);
    item_move_files(from, to);
}

void item_put_aside(struct profiledb *db, const uint8_t hash[32],
                    int64_t since_ms)
{
    char *directory = item_aside_file(profiledb_dir(db), hash, "");
    const struct stored to = aside(db, hash, profiledb_batch_new());
    struct stored from = to;

    (void)fd_make_dirs(directory); /* else the data is deleted at once */
    from.shelf = SHELF_ROWS;
    change_shelf(&from, &to);
    item_put_since(&to, since_ms);
    profiledb_submit(db, to.batch);
    free(directory);
}

static void end_aside(const struct stored *s)
{
    char *directory = item_aside_file(profiledb_dir(s->db), s->hash, "");

    profiledb_submit(s->db, s->batch);
    item_delete_files(s);
    (void)rmdir(directory);
    free(directory);
}

int item_take_back(struct profiledb *db, const uint8_t hash[32], struct err *e)
{
    struct stored from, to;

    if (item_exists(db, hash)) {
        return err_set(e, P2P_EEXIST, "this item is there already");
    }
    from = to = aside(db, hash, profiledb_batch_new());
    to.shelf = SHELF_ROWS;
    change_shelf(&from, &to);
    end_aside(&from);
    return 0;
}

void item_drop_aside(struct profiledb *db, const uint8_t hash[32])
{
    const struct stored s = aside(db, hash, profiledb_batch_new());

    item_drop_all(&s);
    end_aside(&s);
}

/* One whose time is damaged counts as old. */
static void list_one(void *arg, const struct profiledb_row *row)
{
    struct unpack u = {.at = row->value, .left = row->size};
    struct item_aside one = {
        .since_ms = row->is_damaged ? 0 : (int64_t)unpack_number(&u)};

    if (row->key_size == 1 + sizeof one.hash) {
        memcpy(one.hash, row->key + 1, sizeof one.hash);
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

int item_load_aside(struct profiledb *db, const uint8_t hash[32],
                    struct item_record **out, struct err *e)
{
    return item_get_all(aside(db, hash, NULL), NULL, out, e);
}
