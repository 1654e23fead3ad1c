/* SPDX-License-Identifier: MIT */
/* The message p2p_load of peermsg.h. */
#include "config.h"

#include "wire/peermsg.h"

#include "util/buf.h"
#include "util/err.h"
#include "wire/bencode.h"

enum { LOAD_BYTES = 256 };

static void put(struct buf *b, const char *name, uint64_t value)
{
    bencode_put_text(b, name);
    bencode_put_integer(
        b, (int64_t)(value < PEERMSG_LOAD_MAX ? value : PEERMSG_LOAD_MAX));
}

int peermsg_put_load(struct buf *b, uint8_t id, const struct peermsg_load *l)
{
    struct buf text;
    int rv;

    buf_init(&text, LOAD_BYTES);
    bencode_put_begin_dict(&text);
    if (l->limit > 0) {
        put(&text, "held", l->held);
        put(&text, "limit", l->limit);
    }
    if (l->line > 0) {
        put(&text, "line", l->line);
    }
    if (l->is_lossy) {
        put(&text, "lossy", 1);
    }
    put(&text, "own", l->own);
    if (l->is_paused) {
        put(&text, "paused", 1);
    }
    put(&text, "queue", l->queue);
    if (l->is_queued) {
        put(&text, "queued", 1);
    }
    put(&text, "rate", l->rate);
    put(&text, "slots", l->slots);
    if (l->is_spreading) {
        put(&text, "spreading", 1);
    }
    if (l->is_throttled) {
        put(&text, "throttled", 1);
    }
    if (l->is_urgent) {
        put(&text, "urgent", 1);
    }
    if (l->has_use) {
        put(&text, "use", l->use);
    }
    if (l->is_yielding) {
        put(&text, "yielding", 1);
    }
    bencode_put_end(&text);
    rv = peermsg_put_extended(b, id, buf_head(&text), buf_length(&text));
    buf_close(&text);
    return rv;
}

static int get(const struct bencode *dict, const char *name, uint64_t *out)
{
    int64_t n;

    if (!bencode_find_integer(dict, name, &n) || n < 0 ||
        (uint64_t)n > PEERMSG_LOAD_MAX) {
        return P2P_EPROTO;
    }
    *out = (uint64_t)n;
    return 0;
}

int peermsg_read_load(const uint8_t *data, size_t size,
                      struct peermsg_load *out)
{
    struct peermsg_load l = {0};
    struct bencode dict;
    uint64_t flag = 0;

    if (size > PEERMSG_EXTENDED_MAX || bencode_parse(data, size, &dict) < 0 ||
        dict.type != BENCODE_DICT || get(&dict, "queue", &l.queue) < 0 ||
        get(&dict, "rate", &l.rate) < 0 || get(&dict, "slots", &l.slots) < 0) {
        return P2P_EPROTO;
    }
    if (get(&dict, "limit", &l.limit) == 0 && l.limit > 0 &&
        (get(&dict, "held", &l.held) < 0 || l.held > 100)) {
        return P2P_EPROTO;
    }
    (void)get(&dict, "own", &l.own);
    l.is_spreading = get(&dict, "spreading", &flag) == 0 && flag > 0;
    l.is_throttled = get(&dict, "throttled", &flag) == 0 && flag > 0;
    l.is_urgent = get(&dict, "urgent", &flag) == 0 && flag > 0;
    l.is_paused = get(&dict, "paused", &flag) == 0 && flag > 0;
    l.is_lossy = get(&dict, "lossy", &flag) == 0 && flag > 0;
    l.is_queued = get(&dict, "queued", &flag) == 0 && flag > 0;
    l.is_yielding = get(&dict, "yielding", &flag) == 0 && flag > 0;
    l.has_use = get(&dict, "use", &l.use) == 0;
    (void)get(&dict, "line", &l.line);
    if (l.use > 100) {
        return P2P_EPROTO;
    }
    *out = l;
    return 0;
}
