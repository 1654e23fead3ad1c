/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/mutation.h"

#include <stdlib.h>
#include <string.h>

#include "trust/roster.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

enum { MUTATION_VERSION = 1, MUTATION_HEAD = 2, MUTATION_FIELD_HEAD = 5 };

struct field {
    uint8_t tag; /* on disk: never reuse; ascending in the table */
    enum record_type type;
    size_t offset;
    size_t max; /* bytes of the content */
};

#define FIELD(tag, type, field, max)                                \
    {                                                               \
        tag, RECORD_T_##type, offsetof(struct mutation, field), max \
    }

static const struct field fields[] = {
    FIELD(1, INT, time, 8),
    FIELD(2, ID, op, 32),
    FIELD(3, ID, actor_id, 32),
    FIELD(4, ID, user_id, 32),
    FIELD(5, ID, group_id, 32),
    FIELD(8, HASH, hash, 64),
    FIELD(9, TEXT, name, MUTATION_TEXT_MAX),
    FIELD(10, TEXT, text, MUTATION_TEXT_MAX),
    FIELD(12, TEXT, root_pem, MUTATION_TEXT_MAX),
    FIELD(13, BLOB, blob, MUTATION_BLOB_MAX),
    FIELD(14, BLOB, layers, MUTATION_BLOB_MAX),
    FIELD(16, INT, size, 8),
    FIELD(17, INT, piece_length, 8),
    FIELD(18, INT, pieces, 8),
    FIELD(19, INT, is_directory, 8),
    FIELD(20, INT, files, 8),
    FIELD(21, INT, quota_bytes, 8),
    FIELD(22, INT, quota_items, 8),
    FIELD(23, INT, group_bytes, 8),
    FIELD(24, INT, group_items, 8),
    FIELD(25, BLOB, parts, MUTATION_TEXT_MAX),
    FIELD(26, INT, total_bytes, 8),
    FIELD(27, INT, total_items, 8),
    FIELD(28, INT, is_hidden, 8),
    FIELD(29, TEXT, signature, MUTATION_TEXT_MAX),
    FIELD(30, HASH, login, 64),
    FIELD(31, HASH, login_spare, 64),
    FIELD(32, BLOB, box, MUTATION_TEXT_MAX),
    FIELD(33, BLOB, box_spare, MUTATION_TEXT_MAX),
    FIELD(34, TEXT, signer, MUTATION_TEXT_MAX),
    FIELD(40, INT, is_restored, 8),
    FIELD(41, INT, from, 8),
    FIELD(42, INT, has_raised_limits, 8),
    FIELD(43, HASH, replaces, 64),
    FIELD(44, BLOB, patch, MUTATION_BLOB_MAX),
    FIELD(45, INT, takes_over, 8),
    FIELD(46, INT, replaces_bare, 8),
    FIELD(47, BLOB, patches, MUTATION_BLOB_MAX),
    FIELD(48, INT, heeds_withdrawal, 8),
};

enum { FIELDS = sizeof(fields) / sizeof(fields[0]) };

static const char *const words[MUTATION_TYPES] = {
    [MUTATION_NONE] = "none",
    [MUTATION_JOIN] = "group.join",
    [MUTATION_REJECT] = "group.reject",
    [MUTATION_LEAVE] = "group.leave",
    [MUTATION_PUBLISH] = "item.publish",
    [MUTATION_UNPUBLISH] = "item.unpublish",
    [MUTATION_EXPIRE] = "expire",
    [MUTATION_LOCK] = "user.lock",
    [MUTATION_UNLOCK] = "user.unlock",
    [MUTATION_USER_DELETE] = "user.delete",
    [MUTATION_GROUP_DROP] = "group.drop",
    [MUTATION_QUOTA] = "quota",
    [MUTATION_PUT_PART] = "item.put_part",
    [MUTATION_WRITE] = "group.write",
    [MUTATION_CARD] = "account.put",
    [MUTATION_CERTIFY] = "group.certify",
    [MUTATION_SIGN] = "item.sign",
};

const char *mutation_word(enum mutation_type type)
{
    return type < MUTATION_TYPES && words[type] != NULL ? words[type]
                                                        : "unknown";
}

struct mutation *mutation_new(enum mutation_type type, int64_t time)
{
    struct mutation *c = mem_calloc(1, sizeof(*c));

    c->type = type;
    c->time = time;
    return c;
}

void mutation_free(struct mutation *c)
{
    if (c == NULL) {
        return;
    }
    free(c->name);
    free(c->text);
    free(c->root_pem);
    free(c->signer);
    free(c->signature);
    free(c->blob.data);
    free(c->layers.data);
    free(c->parts.data);
    free(c->patch.data);
    free(c->patches.data);
    free(c->box.data);
    free(c->box_spare.data);
    roster_free(c->common);
    free(c);
}

static const char *next_string(const struct record_blob *b, size_t *at)
{
    const char *text = *at < b->size ? (const char *)b->data + *at : NULL;

    if (text == NULL || memchr(text, '\0', b->size - *at) == NULL) {
        return NULL;
    }
    *at += strlen(text) + 1;
    return text;
}

bool mutation_next_entry(const struct mutation *c, struct mutation_entry *n)
{
    n->number = n->next == 0 ? c->from : n->number + 1;
    n->text = next_string(&c->blob, &n->next);
    n->signature = next_string(&c->blob, &n->next);
    return n->signature != NULL;
}

static void *field_at(const struct field *f, const struct mutation *c)
{
    return (void *)((uintptr_t)c + f->offset);
}

static void put_number(uint8_t *out, uint64_t value, unsigned bytes)
{
    unsigned i;

    for (i = 0; i < bytes; i++) {
        out[i] = (uint8_t)(value >> (8 * (bytes - 1 - i)));
    }
}

static uint64_t take_number(const uint8_t *data, size_t bytes)
{
    uint64_t value = 0;
    size_t i;

    for (i = 0; i < bytes; i++) {
        value = value << 8 | data[i];
    }
    return value;
}

/* What a field holds; size 0 means that it is left out. */
static size_t field_content(const struct field *f, const struct mutation *c,
                            uint8_t number[8], const void **data)
{
    const void *at = field_at(f, c);
    const struct record_blob *blob;
    int64_t value;

    switch (f->type) {
    case RECORD_T_INT:
        value = *(const int64_t *)at;
        put_number(number, (uint64_t)value, 8);
        *data = number;
        return value == 0 ? 0 : 8;
    case RECORD_T_TEXT:
        *data = *(char *const *)at;
        return *data == NULL ? 0 : strlen(*data);
    case RECORD_T_BLOB:
        blob = at;
        *data = blob->data;
        return blob->size;
    case RECORD_T_ID:
    case RECORD_T_HASH:
    default:
        *data = at;
        return strlen(at);
    }
}

int mutation_encode(const struct mutation *c, struct buf *out)
{
    uint8_t head[MUTATION_FIELD_HEAD];
    uint8_t number[8];
    const void *data;
    size_t total = MUTATION_HEAD;
    uint8_t *to;
    size_t i;

    for (i = 0; i < FIELDS; i++) {
        size_t size = field_content(&fields[i], c, number, &data);

        if (size > fields[i].max) {
            return P2P_ETOOBIG;
        }
        total += size == 0 ? 0 : MUTATION_FIELD_HEAD + size;
    }
    to = buf_reserve(out, total);
    if (to == NULL) {
        return P2P_ETOOBIG;
    }
    *to++ = MUTATION_VERSION;
    *to++ = (uint8_t)c->type;
    for (i = 0; i < FIELDS; i++) {
        size_t size = field_content(&fields[i], c, number, &data);

        if (size == 0) {
            continue;
        }
        head[0] = fields[i].tag;
        put_number(head + 1, size, 4);
        memcpy(to, head, sizeof(head));
        memcpy(to + sizeof(head), data, size);
        to += sizeof(head) + size;
    }
    buf_commit(out, total);
    return 0;
}

static int set_hex(char *at, size_t digits, const uint8_t *data, size_t size)
{
    size_t i;

    if (size != digits) {
        return P2P_EPROTO;
    }
    for (i = 0; i < size; i++) {
        if (strchr("0123456789abcdef", data[i]) == NULL || data[i] == '\0') {
            return P2P_EPROTO;
        }
    }
    memcpy(at, data, size);
    at[size] = '\0';
    return 0;
}

static int set_field(const struct field *f, struct mutation *c,
                     const uint8_t *data, size_t size)
{
    void *at = field_at(f, c);

    switch (f->type) {
    case RECORD_T_INT:
        if (size != 8) {
            return P2P_EPROTO;
        }
        *(int64_t *)at = (int64_t)take_number(data, 8);
        return *(int64_t *)at == 0 ? P2P_EPROTO : 0;
    case RECORD_T_TEXT:
        if (!text_is_utf8((const char *)data, size) ||
            memchr(data, '\0', size) != NULL) {
            return P2P_EPROTO;
        }
        *(char **)at = mem_strndup((const char *)data, size);
        return 0;
    case RECORD_T_BLOB:
        record_set_blob(at, data, size);
        return 0;
    case RECORD_T_ID:
    case RECORD_T_HASH:
    default:
        return set_hex(at, f->max, data, size);
    }
}

/* Read the fields behind the head; tags must ascend, so none comes twice. */
static int decode_fields(struct mutation *c, const uint8_t *data, size_t size,
                         struct err *e)
{
    size_t next = 0;

    while (size > 0) {
        size_t length;

        if (size < MUTATION_FIELD_HEAD) {
            return err_set(e, P2P_EPROTO, "a field's head is cut off");
        }
        while (next < FIELDS && fields[next].tag < data[0]) {
            next++;
        }
        if (next == FIELDS || fields[next].tag != data[0]) {
            return err_set(e, P2P_EPROTO, "field %u is not expected here",
                           data[0]);
        }
        length = (size_t)take_number(data + 1, 4);
        if (length == 0 || length > fields[next].max ||
            length > size - MUTATION_FIELD_HEAD) {
            return err_set(e, P2P_EPROTO, "field %u has a wrong length",
                           data[0]);
        }
        if (set_field(&fields[next], c, data + MUTATION_FIELD_HEAD, length) <
            0) {
            return err_set(e, P2P_EPROTO, "field %u is not valid", data[0]);
        }
        data += MUTATION_FIELD_HEAD + length;
        size -= MUTATION_FIELD_HEAD + length;
        next++;
    }
    return 0;
}

int mutation_decode(const uint8_t *data, size_t size, struct mutation **out,
                    struct err *e)
{
    struct mutation *c;
    int rv;

    if (size < MUTATION_HEAD || data[0] != MUTATION_VERSION) {
        return err_set(e, P2P_EPROTO, "unknown version of a command");
    }
    if (data[1] == MUTATION_NONE || data[1] >= MUTATION_TYPES) {
        return err_set(e, P2P_EPROTO, "unknown command %u", data[1]);
    }
    c = mutation_new(data[1], 0);
    rv = decode_fields(c, data + MUTATION_HEAD, size - MUTATION_HEAD, e);
    if (rv < 0) {
        mutation_free(c);
        return rv;
    }
    *out = c;
    return 0;
}
