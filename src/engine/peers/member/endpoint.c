/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/member/endpoint.h"

#include <stdio.h>

#include "util/hex.h"

enum { PEER_ID_TAIL = 12 /* where its last 8 bytes begin */ };

void endpoint_id(const uint8_t peer_id[20], char out[ENDPOINT_ID])
{
    hex_encode(peer_id + PEER_ID_TAIL, (ENDPOINT_ID - 1) / 2, out);
}

bool endpoint_key(const char *user_id, const char *id, char out[ENDPOINT_KEY])
{
    int length = snprintf(out, ENDPOINT_KEY, "%s/%s", user_id, id);

    return length >= 0 && length < ENDPOINT_KEY;
}
