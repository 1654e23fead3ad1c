/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/beacon.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "trust/pair.h"

enum {
    FORMAT = 1,
    NONCE_AT = 4,
    HEAD = 32, /* bytes before the tags; the last 16 are random */
    TAG = 8,
    SENDER_MAX = 160, /* bytes of key and address as text */
};

_Static_assert(HEAD + BEACON_PEOPLE * TAG == BEACON_ANSWER, "the tags fill it");

static void write_head(const uint8_t nonce[BEACON_NONCE], uint16_t port,
                       uint8_t out[BEACON_CALL])
{
    out[0] = FORMAT;
    out[1] = port != 0;
    out[2] = (uint8_t)(port >> 8);
    out[3] = (uint8_t)port;
    memcpy(out + NONCE_AT, nonce, BEACON_NONCE);
}

static void make_tag(const uint8_t head[HEAD], struct beacon_sender from,
                     const struct pair *p, uint8_t out[TAG])
{
    char data[HEAD + SENDER_MAX];
    uint8_t proof[PAIR_PROOF];

    memcpy(data, head, HEAD);
    snprintf(data + HEAD, SENDER_MAX, "%s %s", from.key, from.host);
    pair_prove(p, "p2p beacon 1", data, HEAD + strlen(data + HEAD), proof);
    memcpy(out, proof, TAG);
}

static int compare_tags(const void *a, const void *b)
{
    return memcmp(a, b, TAG);
}

void beacon_write_call(const uint8_t nonce[BEACON_NONCE],
                       uint8_t out[BEACON_CALL])
{
    write_head(nonce, 0, out);
}

void beacon_write_answer(const struct beacon *b, struct beacon_sender from,
                         const struct pair *const *pairs, size_t count,
                         uint8_t out[BEACON_ANSWER])
{
    assert(count <= BEACON_PEOPLE && b->port != 0);
    random_fill(out, BEACON_ANSWER);
    write_head(b->nonce, b->port, out);
    for (size_t i = 0; i < count; i++) {
        make_tag(out, from, pairs[i], out + HEAD + i * TAG);
    }
    qsort(out + HEAD, BEACON_PEOPLE, TAG, compare_tags);
}

bool beacon_read(const uint8_t *data, size_t size, struct beacon *out)
{
    if (size < BEACON_CALL || data[0] != FORMAT) {
        return false;
    }
    out->port = (uint16_t)(data[2] << 8 | data[3]);
    memcpy(out->nonce, data + NONCE_AT, BEACON_NONCE);
    return out->port == 0 ? data[1] == 0 && size == BEACON_CALL
                          : data[1] == 1 && size == BEACON_ANSWER;
}

bool beacon_is_from(const uint8_t answer[BEACON_ANSWER],
                    struct beacon_sender from, const struct pair *p)
{
    uint8_t tag[TAG];

    make_tag(answer, from, p, tag);
    return bsearch(tag, answer + HEAD, BEACON_PEOPLE, TAG, compare_tags) !=
           NULL;
}
