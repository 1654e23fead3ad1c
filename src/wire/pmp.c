/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/pmp.h"

#include <string.h>

#include "util/err.h"

enum {
    PCP_VERSION = 2, /* NAT-PMP is version 0 */
    OP_ADDRESS = 0,
    OP_PCP_MAP = 1,
    OP_MAP_TCP = 2,
    OP_ANSWER = 0x80,
    RESULT_VERSION = 1,
    RESULT_NO_NETWORK = 3,     /* RFC 6886, 3.5 */
    RESULT_PCP_NO_NETWORK = 7, /* RFC 6887, 7.4 */
    PROTOCOL_TCP = 6,
    HEAD = 4, /* version, operation and result, alike in both */
};

static const struct {
    uint8_t version, operation;
    size_t request, answer; /* bytes */
} forms[] = {
    [PMP_ADDRESS] = {0, OP_ADDRESS, 2, 12},
    [PMP_MAP] = {0, OP_MAP_TCP, 12, 16},
    [PMP_PCP_MAP] = {PCP_VERSION, OP_PCP_MAP, 60, 60},
};

static const uint8_t v4_in_v6[12] = {[10] = 0xff, [11] = 0xff};

static void put(uint8_t *at, size_t size, uint32_t value)
{
    for (; size > 0; value >>= 8) {
        at[--size] = (uint8_t)value;
    }
}

static uint16_t get16(const uint8_t *at)
{
    return (uint16_t)(at[0] << 8 | at[1]);
}

static uint32_t get32(const uint8_t *at)
{
    return (uint32_t)get16(at) << 16 | get16(at + 2);
}

size_t pmp_write(const struct pmp_request *r, uint8_t out[PMP_SIZE_MAX])
{
    uint16_t wish = r->seconds > 0 ? r->wish : 0;

    memset(out, 0, PMP_SIZE_MAX);
    out[0] = forms[r->kind].version;
    out[1] = forms[r->kind].operation;
    if (r->kind == PMP_MAP) { /* RFC 6886, 3.3 */
        put(out + 4, 2, r->port);
        put(out + 6, 2, wish);
        put(out + 8, 4, r->seconds);
    } else if (r->kind == PMP_PCP_MAP) { /* RFC 6887, 7.1 and 11.1 */
        put(out + 4, 4, r->seconds);
        memcpy(out + 8, v4_in_v6, sizeof v4_in_v6);
        memcpy(out + 20, r->inside, sizeof r->inside);
        memcpy(out + 24, r->nonce, sizeof r->nonce);
        out[36] = PROTOCOL_TCP;
        put(out + 40, 2, r->port);
        put(out + 42, 2, wish);
        memcpy(out + 44, v4_in_v6, sizeof v4_in_v6);
    }
    return forms[r->kind].request;
}

static int read_body(const struct pmp_request *r, const uint8_t *data,
                     struct pmp_answer *out)
{
    if (r->kind == PMP_ADDRESS) {
        memcpy(out->outside, data + 8, sizeof out->outside);
    } else if (r->kind == PMP_MAP && get16(data + 8) == r->port) {
        out->port = get16(data + 10);
        out->seconds = get32(data + 12);
    } else if (r->kind == PMP_PCP_MAP && get16(data + 40) == r->port &&
               data[36] == PROTOCOL_TCP &&
               memcmp(data + 24, r->nonce, sizeof r->nonce) == 0 &&
               memcmp(data + 44, v4_in_v6, sizeof v4_in_v6) == 0) {
        out->seconds = get32(data + 4);
        out->port = get16(data + 42);
        memcpy(out->outside, data + 56, sizeof out->outside);
    } else {
        return P2P_EPROTO;
    }
    return 0;
}

int pmp_read(const struct pmp_request *r, const uint8_t *data, size_t size,
             struct pmp_answer *out)
{
    unsigned result;

    if (size < HEAD) {
        return P2P_EPROTO;
    }
    result = data[0] == 0 ? get16(data + 2) : data[3];
    if (result == RESULT_VERSION) {
        return P2P_ENOTSUP;
    }
    if (data[0] != forms[r->kind].version ||
        data[1] != (OP_ANSWER | forms[r->kind].operation)) {
        return P2P_EPROTO;
    }
    if (result == (data[0] == 0 ? RESULT_NO_NETWORK : RESULT_PCP_NO_NETWORK)) {
        return P2P_ECONNECT;
    }
    if (result != 0) {
        return P2P_EACCES;
    }
    return size < forms[r->kind].answer ? P2P_EPROTO : read_body(r, data, out);
}
