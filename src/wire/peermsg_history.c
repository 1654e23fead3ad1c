/* SPDX-License-Identifier: MIT */
/* The message p2p_history of peermsg.h. */
#include "config.h"

#include "wire/peermsg.h"

#include <string.h>

#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "wire/bencode.h"

enum { HASH = 32 };

static bool append(struct peermsg_history *h, const void *text, size_t length)
{
    if (length >= sizeof h->page - h->size ||
        memchr(text, '\0', length) != NULL) {
        return false;
    }
    memcpy(h->page + h->size, text, length);
    h->page[h->size + length] = '\0';
    h->size += length + 1;
    return true;
}

bool peermsg_add_entry(struct peermsg_history *h, const char *text,
                       const char *signature)
{
    size_t before = h->size;

    if (h->count == PEERMSG_PAGE_ENTRIES || !append(h, text, strlen(text)) ||
        !append(h, signature, strlen(signature))) {
        h->size = before;
        return false;
    }
    h->count++;
    return true;
}

int peermsg_put_history(struct buf *b, uint8_t id,
                        const struct peermsg_history *h)
{
    uint8_t head[HASH] = {0};
    struct buf text;
    int rv;

    (void)hex_decode(h->head, head, sizeof head);
    buf_init(&text, PEERMSG_EXTENDED_MAX);
    bencode_put_begin_dict(&text);
    if (h->kind != PEERMSG_HEAD) {
        bencode_put_number(&text, "from", h->from);
    }
    bencode_put_text(&text, "head");
    bencode_put_string(&text, head, sizeof head);
    bencode_put_number(&text, "length", h->length);
    if (h->kind == PEERMSG_PAGE) {
        bencode_put_text(&text, "page");
        bencode_put_begin_list(&text);
        for (size_t at = 0; at < h->size; at += strlen(h->page + at) + 1) {
            bencode_put_text(&text, h->page + at);
        }
        bencode_put_end(&text);
    }
    bencode_put_end(&text);
    rv = peermsg_put_extended(b, id, buf_head(&text), buf_length(&text));
    buf_close(&text);
    return rv;
}

static bool read_number(const struct bencode *dict, const char *name,
                        uint32_t *out)
{
    int64_t n;

    if (!bencode_find_integer(dict, name, &n) || n < 0 || n > INT32_MAX) {
        return false;
    }
    *out = (uint32_t)n;
    return true;
}

static bool read_page(const struct bencode *list, struct peermsg_history *h)
{
    struct bencode_cursor at = {0};
    struct bencode key, value;
    uint32_t strings = 0;

    if (list->type != BENCODE_LIST) {
        return false;
    }
    while (bencode_next(list, &at, &key, &value)) {
        if (strings == 2 * PEERMSG_PAGE_ENTRIES ||
            value.type != BENCODE_STRING ||
            !append(h, value.text, value.length)) {
            return false;
        }
        strings++;
    }
    h->count = strings / 2;
    return strings % 2 == 0;
}

int peermsg_read_history(const uint8_t *data, size_t size,
                         struct peermsg_history *out)
{
    struct bencode dict, value;
    const uint8_t *head;
    size_t length;

    *out = (struct peermsg_history){.kind = PEERMSG_HEAD};
    if (size > PEERMSG_EXTENDED_MAX || bencode_parse(data, size, &dict) < 0 ||
        dict.type != BENCODE_DICT ||
        !bencode_find_string(&dict, "head", &head, &length) || length != HASH ||
        !read_number(&dict, "length", &out->length) || out->length == 0) {
        return P2P_EPROTO;
    }
    hex_encode(head, HASH, out->head);
    if (bencode_find(&dict, "page", &value)) {
        out->kind = PEERMSG_PAGE;
        if (!read_page(&value, out)) {
            return P2P_EPROTO;
        }
    } else if (bencode_find(&dict, "from", &value)) {
        out->kind = PEERMSG_WANT;
    }
    return out->kind == PEERMSG_HEAD || read_number(&dict, "from", &out->from)
               ? 0
               : P2P_EPROTO;
}
