/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/packet.h"

#include <endian.h>
#include <string.h>

#include "util/buf.h"

enum {
    WIRE_VERSION = 1,
    AT_IDS = 2,
    AT_NUMBERS = AT_IDS + 3 * 8,
    AT_ADDRESS = AT_NUMBERS + PACKET_NUMBERS * 8,
    ENTRY_HEAD = 1 + 8 + 8, /* type, term, size */
};

void packet_put_number(uint8_t *at, uint64_t number)
{
    number = htobe64(number);
    memcpy(at, &number, sizeof(number));
}

uint64_t packet_number(const uint8_t *at)
{
    uint64_t number;

    memcpy(&number, at, sizeof(number));
    return be64toh(number);
}

void packet_encode(const struct packet *p, struct buf *out)
{
    uint8_t head[AT_ADDRESS] = {WIRE_VERSION, (uint8_t)p->kind};

    packet_put_number(head + AT_IDS, p->cluster);
    packet_put_number(head + AT_IDS + 8, p->from);
    packet_put_number(head + AT_IDS + 16, p->to);
    for (size_t i = 0; i < PACKET_NUMBERS; i++) {
        packet_put_number(head + AT_NUMBERS + 8 * i, p->numbers[i]);
    }
    buf_append(out, head, sizeof(head));
    buf_append(out, p->address, strlen(p->address) + 1);
    if (p->size > 0) {
        buf_append(out, p->data, p->size);
    }
}

static bool is_address(const uint8_t *data, size_t size)
{
    return memchr(data, '\0',
                  size < RAFTLOG_ADDRESS ? size : RAFTLOG_ADDRESS) != NULL &&
           data[0] != '\0';
}

static bool has_good_data(const struct packet *p)
{
    struct packet_entry n = {0};

    switch ((int)p->kind) {
    case PACKET_APPEND:
        while (packet_next_entry(p, &n)) {
        }
        return n.next == p->size;
    case PACKET_SNAPSHOT:
        return p->size > 0 && p->size <= RAFTLOG_SERVERS;
    case PACKET_PONG:
        return p->size == 0 || is_address(p->data, p->size);
    default:
        return true;
    }
}

bool packet_decode(const uint8_t *bytes, size_t size, struct packet *out)
{
    if (size <= AT_ADDRESS || bytes[0] != WIRE_VERSION || bytes[1] == 0 ||
        bytes[1] >= PACKET_KINDS ||
        !is_address(bytes + AT_ADDRESS, size - AT_ADDRESS)) {
        return false;
    }
    out->kind = bytes[1];
    out->cluster = packet_number(bytes + AT_IDS);
    out->from = packet_number(bytes + AT_IDS + 8);
    out->to = packet_number(bytes + AT_IDS + 16);
    for (size_t i = 0; i < PACKET_NUMBERS; i++) {
        out->numbers[i] = packet_number(bytes + AT_NUMBERS + 8 * i);
    }
    out->address = (const char *)bytes + AT_ADDRESS;
    out->data = bytes + AT_ADDRESS + strlen(out->address) + 1;
    out->size = size - (size_t)(out->data - bytes);
    return out->from != 0 && has_good_data(out);
}

void packet_add_entry(struct buf *data, const struct packet_entry *n)
{
    uint8_t head[ENTRY_HEAD] = {(uint8_t)n->type};

    packet_put_number(head + 1, n->term);
    packet_put_number(head + 9, n->size);
    buf_append(data, head, sizeof(head));
    buf_append(data, n->data, n->size);
}

bool packet_next_entry(const struct packet *p, struct packet_entry *n)
{
    const uint8_t *at;
    uint64_t size;

    if (p->size - n->next < ENTRY_HEAD) {
        return false;
    }
    at = p->data + n->next;
    size = packet_number(at + 9);
    if (at[0] < RAFTLOG_COMMAND || at[0] > RAFTLOG_CHANGE || size == 0 ||
        size > p->size - n->next - ENTRY_HEAD ||
        (at[0] == RAFTLOG_CHANGE && size > RAFTLOG_SERVERS)) {
        return false;
    }
    n->type = at[0];
    n->term = packet_number(at + 1);
    n->data = at + ENTRY_HEAD;
    n->size = (size_t)size;
    n->next += ENTRY_HEAD + n->size;
    return true;
}
