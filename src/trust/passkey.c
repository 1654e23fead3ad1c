/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/passkey.h"

#include <stdlib.h>
#include <string.h>

#include "util/hex.h"
#include "util/mem.h"

enum { HEAD = PASSKEY_ID + PUBKEY_SIZE - 1, DER_MAX = 72, DER_SEQUENCE = 0x30 };

static char *statement(const char *group_id)
{
    return mem_printf("p2p passkey 1\n%s\n", group_id);
}

char *passkey_make(const struct key *k, const char *group_id)
{
    char key[PUBKEY_SIZE], signature[PUBKEY_SIGNATURE_MAX];
    char digits[2 * DER_MAX + 1] = "";
    char *text = statement(group_id);
    uint8_t *der;
    size_t size;

    pubkey_of(k, key);
    pubkey_sign(k, text, strlen(text), signature);
    free(text);
    if (base64_decode(signature, DER_MAX, &der, &size) == 0) {
        hex_encode(der, size, digits);
        free(der);
    }
    return mem_printf("%s%s%s", group_id, key, digits);
}

bool passkey_read(const char *word, struct passkey *out)
{
    size_t length = strlen(word), size = (length - HEAD) / 2;
    char signature[PUBKEY_SIGNATURE_MAX] = "", *text;
    uint8_t der[DER_MAX];
    bool is_signed;

    if (length <= HEAD || size > DER_MAX ||
        hex_decode(word + HEAD, der, size) < 0) {
        return false;
    }
    /* Scans ask about every small file of digits, and verifying is slow. */
    if (size < 2 || der[0] != DER_SEQUENCE || der[1] != size - 2) {
        return false;
    }
    memset(out, 0, sizeof(*out));
    memcpy(out->group_id, word, PASSKEY_ID);
    memcpy(out->key, word + PASSKEY_ID, PUBKEY_SIZE - 1);
    base64_write(der, size, signature);
    text = statement(out->group_id);
    is_signed = pubkey_check(out->key, text, strlen(text), signature);
    free(text);
    return is_signed;
}
