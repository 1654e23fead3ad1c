/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "dht/krpc.h"

#include <string.h>

#include "crypto/sha1.h"
#include "util/buf.h"
#include "wire/bencode.h"

enum {
    ADDRESS_SIZE = 6,
    NODE_SIZE = NODEID_SIZE + ADDRESS_SIZE,
    ENTRIES_MAX = 24,
};

/* A dictionary whose keys may come in any order, unlike bencode's: the program
 * behind some of the first nodes writes "v" after "y". */
struct krpc_dict {
    size_t count;
    struct {
        struct bencode key, value;
    } entries[ENTRIES_MAX];
};

static void put_bytes(struct buf *out, const char *key, const void *bytes,
                      size_t size)
{
    bencode_put_text(out, key);
    bencode_put_string(out, bytes, size);
}

/* BEP 44 has no target in a put, but some nodes demand one. */
static void put_record(struct buf *out, const struct krpc_query *query,
                       const struct nodeid *own)
{
    const struct krpc_signed *record = query->record;

    if (query->seq != DHT_NO_SEQ) {
        bencode_put_number(out, "cas", query->seq);
    }
    put_bytes(out, "id", own->bytes, NODEID_SIZE);
    put_bytes(out, "k", record->key, sizeof record->key);
    bencode_put_number(out, "seq", record->item.seq);
    put_bytes(out, "sig", record->signature, sizeof record->signature);
    put_bytes(out, "target", query->target.bytes, NODEID_SIZE);
    put_bytes(out, "token", query->token->bytes, query->token->size);
    put_bytes(out, "v", record->item.value, record->item.size);
}

void krpc_write(struct buf *out, const struct krpc_query *query,
                const struct nodeid *own,
                const uint8_t transaction[KRPC_TRANSACTION_SIZE])
{
    static const char *const names[] = {
        [KRPC_FIND_NODE] = "find_node", [KRPC_GET] = "get", [KRPC_PUT] = "put"};
    const char *name = names[query->method];

    bencode_put_begin_dict(out);
    bencode_put_text(out, "a");
    bencode_put_begin_dict(out);
    if (query->method == KRPC_PUT) {
        put_record(out, query, own);
    } else {
        put_bytes(out, "id", own->bytes, NODEID_SIZE);
        if (query->seq != DHT_NO_SEQ) {
            bencode_put_number(out, "seq", query->seq);
        }
        put_bytes(out, "target", query->target.bytes, NODEID_SIZE);
    }
    bencode_put_end(out);
    put_bytes(out, "q", name, strlen(name));
    bencode_put_number(out, "ro", 1);
    put_bytes(out, "t", transaction, KRPC_TRANSACTION_SIZE);
    put_bytes(out, "y", "q", 1);
    bencode_put_end(out);
}

static bool skip_byte(const uint8_t **at, const uint8_t *end, uint8_t byte)
{
    bool is_there = *at < end && **at == byte;

    *at += is_there;
    return is_there;
}

static bool next_value(const uint8_t **at, const uint8_t *end,
                       struct bencode *out)
{
    size_t used;

    if (bencode_parse_prefix(*at, (size_t)(end - *at), out, &used) < 0) {
        return false;
    }
    *at += used;
    return true;
}

static bool is_key(const struct bencode *key, const char *name)
{
    return key->length == strlen(name) &&
           memcmp(key->text, name, key->length) == 0;
}

/* The packet's own entries go to `top`, and those of its "r" to `body`. */
static bool split(const uint8_t *at, const uint8_t *end, struct krpc_dict *top,
                  struct krpc_dict *body)
{
    struct krpc_dict *dict = top;
    struct bencode key;

    top->count = body->count = 0;
    if (!skip_byte(&at, end, 'd')) {
        return false;
    }
    while (dict != NULL) {
        if (skip_byte(&at, end, 'e')) {
            dict = dict == body ? top : NULL;
            continue;
        }
        if (!next_value(&at, end, &key) || key.type != BENCODE_STRING) {
            return false;
        }
        if (dict == top && is_key(&key, "r") && skip_byte(&at, end, 'd')) {
            dict = body;
        } else if (dict->count < ENTRIES_MAX &&
                   next_value(&at, end, &dict->entries[dict->count].value)) {
            dict->entries[dict->count++].key = key;
        } else {
            return false;
        }
    }
    return at == end;
}

/* NULL if it is absent, or of another type. */
static const struct bencode *find(const struct krpc_dict *dict, const char *key,
                                  enum bencode_type type)
{
    for (size_t i = 0; i < dict->count; i++) {
        if (is_key(&dict->entries[i].key, key) &&
            dict->entries[i].value.type == type) {
            return &dict->entries[i].value;
        }
    }
    return NULL;
}

/* Copy a string of `least` to `most` bytes. Its length, or -1. */
static int take(const struct krpc_dict *dict, const char *key, void *out,
                size_t least, size_t most)
{
    const struct bencode *value = find(dict, key, BENCODE_STRING);

    if (value == NULL || value->length < least || value->length > most) {
        return -1;
    }
    memcpy(out, value->text, value->length);
    return (int)value->length;
}

static bool take_exactly(const struct krpc_dict *dict, const char *key,
                         void *out, size_t size)
{
    return take(dict, key, out, size, size) >= 0;
}

static struct dht_address read_address(const uint8_t at[ADDRESS_SIZE])
{
    return (struct dht_address){{at[0], at[1], at[2], at[3]},
                                (uint16_t)(at[4] << 8 | at[5])};
}

static void read_nodes(const struct krpc_dict *body, struct krpc_reply *out)
{
    const struct bencode *nodes = find(body, "nodes", BENCODE_STRING);
    size_t count = nodes != NULL ? nodes->length / NODE_SIZE : 0;

    while (out->node_count < count && out->node_count < KRPC_NODES_MAX) {
        const uint8_t *at = nodes->text + out->node_count * NODE_SIZE;
        struct krpc_node *node = &out->nodes[out->node_count++];

        memcpy(node->id.bytes, at, NODEID_SIZE);
        node->address = read_address(at + NODEID_SIZE);
    }
}

static bool read_record(const struct krpc_dict *body, struct krpc_reply *out)
{
    struct krpc_signed *record = &out->record;
    int size = take(body, "v", record->item.value, 0, DHT_VALUE_MAX);

    if (size < 0 || out->seq == DHT_NO_SEQ) {
        return false;
    }
    record->item.seq = out->seq;
    record->item.size = (size_t)size;
    return take_exactly(body, "k", record->key, sizeof record->key) &&
           take_exactly(body, "sig", record->signature,
                        sizeof record->signature);
}

static bool read_response(const struct krpc_dict *body, struct krpc_reply *out)
{
    const struct bencode *seq = find(body, "seq", BENCODE_INTEGER);
    int size;

    if (!take_exactly(body, "id", out->id.bytes, NODEID_SIZE) ||
        (seq != NULL && seq->integer < 0)) {
        return false;
    }
    size = take(body, "token", out->token.bytes, 1, KRPC_TOKEN_MAX);
    out->token.size = size < 0 ? 0 : (size_t)size;
    read_nodes(body, out);
    out->seq = seq != NULL ? seq->integer : DHT_NO_SEQ;
    out->has_record = find(body, "v", BENCODE_STRING) != NULL;
    return !out->has_record || read_record(body, out);
}

static bool read_error(const struct krpc_dict *top, struct krpc_reply *out)
{
    const struct bencode *list = find(top, "e", BENCODE_LIST);
    struct bencode code;
    struct bencode_cursor at = {0};

    if (list == NULL || !bencode_next(list, &at, NULL, &code) ||
        code.type != BENCODE_INTEGER) {
        return false;
    }
    out->is_error = true;
    out->error = code.integer;
    return true;
}

bool krpc_read(const uint8_t *packet, size_t size, struct krpc_reply *out)
{
    struct krpc_dict top, body;
    uint8_t seen[ADDRESS_SIZE], kind = 0;

    *out = (struct krpc_reply){.seq = DHT_NO_SEQ};
    if (size > DHT_PACKET_MAX || !split(packet, packet + size, &top, &body) ||
        !take_exactly(&top, "t", out->transaction, KRPC_TRANSACTION_SIZE) ||
        !take_exactly(&top, "y", &kind, 1)) {
        return false;
    }
    if (take_exactly(&top, "ip", seen, sizeof seen)) {
        out->seen = read_address(seen);
    }
    if (kind == 'e') {
        return read_error(&top, out);
    }
    return kind == 'r' && read_response(&body, out);
}

struct nodeid krpc_target(const uint8_t key[ED25519_PUBLIC_SIZE])
{
    struct nodeid target = {{0}};

    sha1_digest(key, ED25519_PUBLIC_SIZE, target.bytes);
    return target;
}

/* What the signature covers. */
static void open_message(struct buf *out, const struct dht_item *item)
{
    buf_init(out, DHT_PACKET_MAX);
    bencode_put_number(out, "seq", item->seq);
    put_bytes(out, "v", item->value, item->size);
}

void krpc_sign(struct krpc_signed *record, const struct ed25519_key *key)
{
    struct buf message;

    open_message(&message, &record->item);
    memcpy(record->key, key->public_key, sizeof record->key);
    ed25519_sign(key, buf_head(&message), buf_length(&message),
                 record->signature);
    buf_close(&message);
}

bool krpc_verify(const struct krpc_signed *record,
                 const uint8_t key[ED25519_PUBLIC_SIZE])
{
    struct buf message;
    bool valid;

    open_message(&message, &record->item);
    valid = memcmp(record->key, key, sizeof record->key) == 0 &&
            ed25519_verify(key, buf_head(&message), buf_length(&message),
                           record->signature);
    buf_close(&message);
    return valid;
}
