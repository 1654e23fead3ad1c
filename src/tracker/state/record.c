/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/record.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "trust/roster.h"
#include "util/mem.h"
#include "wire/manifest.h"

#define COLUMN(kind, type, field)                                             \
    {                                                                         \
#field, RECORD_T_##type, offsetof(struct record_##kind, field), false \
    }
#define STORED(kind, type, field)                                            \
    {                                                                        \
#field, RECORD_T_##type, offsetof(struct record_##kind, field), true \
    }

static const struct record_column user_columns[] = {
    COLUMN(user, ID, id),           COLUMN(user, TEXT, name),
    COLUMN(user, INT, created),     COLUMN(user, INT, locked),
    COLUMN(user, INT, quota_bytes), COLUMN(user, INT, quota_items),
    COLUMN(user, TEXT, card),       COLUMN(user, TEXT, signature),
    COLUMN(user, TEXT, key),        COLUMN(user, INT, number),
    COLUMN(user, BLOB, box),        COLUMN(user, BLOB, box_spare),
    COLUMN(user, INT, renewed)};

static const struct record_column group_columns[] = {
    COLUMN(group, ID, id),           COLUMN(group, TEXT, name),
    COLUMN(group, ID, owner_id),     COLUMN(group, INT, created),
    COLUMN(group, TEXT, root_pem),   COLUMN(group, INT, quota_bytes),
    COLUMN(group, INT, quota_items), COLUMN(group, ID, brought_by),
    COLUMN(group, INT, is_hidden),   COLUMN(group, INT, is_namesake)};

static const struct record_column member_columns[] = {
    COLUMN(member, ID, group_id),      COLUMN(member, ID, user_id),
    COLUMN(member, INT, role),         COLUMN(member, INT, since),
    COLUMN(member, TEXT, certificate), COLUMN(member, TEXT, certified_key),
    COLUMN(member, INT, certified)};

static const struct record_column request_columns[] = {
    COLUMN(request, ID, group_id),  COLUMN(request, ID, user_id),
    COLUMN(request, TEXT, message), COLUMN(request, INT, time),
    COLUMN(request, TEXT, consent), COLUMN(request, TEXT, key)};

static const struct record_column rejection_columns[] = {
    COLUMN(rejection, ID, group_id), COLUMN(rejection, ID, user_id),
    COLUMN(rejection, TEXT, reason), COLUMN(rejection, INT, until)};

static const struct record_column item_columns[] = {
    COLUMN(item, ID, group_id),      COLUMN(item, TEXT, name),
    COLUMN(item, HASH, hash),        COLUMN(item, INT, size),
    COLUMN(item, ID, publisher_id),  COLUMN(item, INT, time),
    COLUMN(item, INT, is_directory), COLUMN(item, INT, piece_length),
    COLUMN(item, INT, pieces),       STORED(item, BLOB, info),
    STORED(item, BLOB, layers),      COLUMN(item, BLOB, parts),
    COLUMN(item, ID, by_id),         COLUMN(item, INT, files)};

static const struct record_column part_columns[] = {
    COLUMN(part, HASH, hash), COLUMN(part, ID, user_id),
    COLUMN(part, INT, time), STORED(part, BLOB, data)};

static const struct record_column entry_columns[] = {
    COLUMN(entry, ID, group_id),     COLUMN(entry, INT, number),
    COLUMN(entry, HASH, hash),       COLUMN(entry, ID, by_id),
    COLUMN(entry, TEXT, invitation), COLUMN(entry, TEXT, used_up),
    COLUMN(entry, INT, time),        COLUMN(entry, TEXT, signature),
    STORED(entry, BLOB, text)};

static const struct record_column listing_columns[] = {
    COLUMN(listing, ID, group_id),    COLUMN(listing, TEXT, name),
    COLUMN(listing, ID, by_id),       COLUMN(listing, INT, serial),
    COLUMN(listing, INT, entries),    COLUMN(listing, TEXT, signer),
    COLUMN(listing, TEXT, signature), COLUMN(listing, HASH, hash),
    COLUMN(listing, INT, withdrawn)};

static const struct record_column ban_columns[] = {COLUMN(ban, ID, id),
                                                   COLUMN(ban, INT, time)};

static const struct record_column op_columns[] = {
    COLUMN(op, TEXT, subject), COLUMN(op, ID, op),    COLUMN(op, INT, type),
    COLUMN(op, TEXT, outcome), COLUMN(op, INT, time), COLUMN(op, INT, seq)};

#define TABLE(kind, keys)                                          \
    .size = sizeof(struct record_##kind), .key_columns = (keys),   \
    .columns = sizeof(kind##_columns) / sizeof(kind##_columns[0]), \
    .column = kind##_columns

static const struct record_table tables[RECORD_KINDS] = {
    [RECORD_USER] = {.name = "users", TABLE(user, 1)},
    [RECORD_GROUP] = {.name = "groups", TABLE(group, 1)},
    [RECORD_MEMBER] = {.name = "members", TABLE(member, 2)},
    [RECORD_REQUEST] = {.name = "requests", TABLE(request, 2)},
    [RECORD_REJECTION] = {.name = "rejections", TABLE(rejection, 2)},
    [RECORD_ITEM] = {.name = "items", TABLE(item, 3)},
    [RECORD_OP] = {.name = "ops", TABLE(op, 2), .is_queue = true},
    [RECORD_PART] = {.name = "parts", TABLE(part, 1)},
    [RECORD_ENTRY] = {.name = "entries", TABLE(entry, 2)},
    [RECORD_LISTING] = {.name = "listings", TABLE(listing, 3)},
    [RECORD_BAN] = {.name = "bans", TABLE(ban, 1)},
};

static const char *const role_words[] = {
    "none", "rejected", "pending", "reader", "member", "admin", "owner"};

const char *role_word(enum role role)
{
    assert(role <= ROLE_OWNER);
    return role_words[role];
}

const struct record_table *record_table(enum record_kind kind)
{
    assert(kind < RECORD_KINDS);
    return &tables[kind];
}

void *record_at(const struct record_column *column, const void *record)
{
    /* The caller decides whether it may write; tables know only offsets. */
    return (void *)((uintptr_t)record + column->offset);
}

void *record_new(enum record_kind kind)
{
    return mem_calloc(1, record_table(kind)->size);
}

void record_free(enum record_kind kind, void *record)
{
    const struct record_table *t = record_table(kind);
    unsigned i;

    if (record == NULL) {
        return;
    }
    for (i = 0; i < t->columns; i++) {
        void *at = record_at(&t->column[i], record);

        if (t->column[i].type == RECORD_T_TEXT) {
            free(*(char **)at);
        } else if (t->column[i].type == RECORD_T_BLOB) {
            record_drop_blob(at);
        }
    }
    if (kind == RECORD_GROUP) {
        roster_free(((struct record_group *)record)->roster);
    } else if (kind == RECORD_ITEM) {
        free(((struct record_item *)record)->served_path);
    }
    free(record);
}

void *record_copy(enum record_kind kind, const void *record)
{
    const struct record_table *t = record_table(kind);
    void *copy = mem_dup(record, t->size);
    unsigned i;

    for (i = 0; i < t->columns; i++) {
        void *at = record_at(&t->column[i], copy);

        if (t->column[i].type == RECORD_T_TEXT) {
            *(char **)at = mem_strdup(*(char **)at);
        } else if (t->column[i].type == RECORD_T_BLOB) {
            struct record_blob *b = at;

            b->data = b->data == NULL ? NULL : mem_dup(b->data, b->size);
            b->is_lent = false;
        }
    }
    if (kind == RECORD_GROUP && ((struct record_group *)copy)->roster != NULL) {
        roster_share(((struct record_group *)copy)->roster);
    }
    if (kind == RECORD_ITEM) {
        struct record_item *item = copy;

        item->served_path = mem_strdup(item->served_path);
    }
    return copy;
}

static const char *column_text(const struct record_column *c,
                               const void *record)
{
    if (c->type == RECORD_T_TEXT) {
        const char *text = *(char **)record_at(c, record);

        return text == NULL ? "" : text;
    }
    return record_at(c, record);
}

void record_key_add(char key[RECORD_KEY_MAX], const char *part)
{
    size_t at = strlen(key), length;

    if (at > 0 && at < RECORD_KEY_MAX - 1) {
        key[at++] = '/';
    }
    length = strnlen(part, RECORD_KEY_MAX - 1 - at);
    memcpy(key + at, part, length);
    key[at + length] = '\0';
}

void record_key(enum record_kind kind, const void *record,
                char out[RECORD_KEY_MAX])
{
    const struct record_table *t = record_table(kind);
    char number[24];

    out[0] = '\0';
    for (unsigned i = 0; i < t->key_columns; i++) {
        const struct record_column *c = &t->column[i];

        if (c->type == RECORD_T_INT) {
            snprintf(number, sizeof(number), "%" PRId64,
                     *(int64_t *)record_at(c, record));
        }
        record_key_add(out, c->type == RECORD_T_INT ? number
                                                    : column_text(c, record));
    }
}

static void add_number(struct sha256 *s, uint64_t value)
{
    uint8_t bytes[8];
    unsigned i;

    for (i = 0; i < 8; i++) {
        bytes[i] = (uint8_t)(value >> (56 - 8 * i));
    }
    sha256_add(s, bytes, sizeof(bytes));
}

static void add_bytes(struct sha256 *s, const void *data, size_t size)
{
    add_number(s, size);
    sha256_add(s, data, size);
}

void record_digest(enum record_kind kind, const void *record, uint8_t out[32])
{
    const struct record_table *t = record_table(kind);
    struct sha256 *s = sha256_new();
    unsigned i;

    add_number(s, kind);
    for (i = 0; i < t->columns; i++) {
        const struct record_column *c = &t->column[i];

        if (c->stored_only) {
            continue;
        }
        if (c->type == RECORD_T_INT) {
            add_number(s, (uint64_t) * (int64_t *)record_at(c, record));
        } else if (c->type == RECORD_T_BLOB) {
            const struct record_blob *b = record_at(c, record);

            add_bytes(s, b->data, b->size);
        } else {
            const char *text = column_text(c, record);

            add_bytes(s, text, strlen(text));
        }
    }
    sha256_finish(s, out);
    sha256_free(s);
}

void record_set_text(char **at, const char *text)
{
    mem_set_string(at, text == NULL ? "" : text);
}

void record_lend_blob(struct record_blob *at, const struct record_blob *from)
{
    *at = *from;
    at->is_lent = true;
}

/* A single file's manifest has parts only from 512 GiB on. It is then listed
 * without its path. */
void record_set_served_path(struct record_item *i, const uint8_t *info,
                            size_t size)
{
    if (!i->is_directory && i->parts.size == 0) {
        i->served_path = manifest_listed_path(info, size);
    }
}

void record_drop_blob(struct record_blob *at)
{
    if (!at->is_lent) {
        free(at->data);
    }
    at->data = NULL;
    at->is_lent = false;
}

void record_drop_stored(enum record_kind kind, void *record)
{
    const struct record_table *t = record_table(kind);

    for (unsigned i = 0; i < t->columns; i++) {
        if (t->column[i].stored_only) {
            record_drop_blob(record_at(&t->column[i], record));
        }
    }
}

void record_set_blob(struct record_blob *at, const void *data, size_t size)
{
    record_drop_blob(at);
    at->data = size == 0 ? NULL : mem_dup(data, size);
    at->size = size;
}
