/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/root.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/pubkey.h"
#include "trust/roster.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"

enum { PEM_LINE = 64 /* characters */ };

struct key *root_key(const struct key *member_key, const char *random)
{
    char *info = mem_printf("p2p root 1 %s", random);
    uint8_t secret[32];
    struct key *k;

    pubkey_secret(member_key, secret);
    k = pubkey_derive(secret, sizeof secret, info);
    mem_wipe(secret, sizeof secret);
    free(info);
    return k;
}

char *root_make(const struct key *member_key, const char *random, int64_t now)
{
    struct key *k = root_key(member_key, random);
    struct cert *root = cert_make_root(k, random, now);
    char *text = cert_to_base64(root);

    cert_free(root);
    key_free(k);
    return text;
}

char *root_pem(const struct roster *r)
{
    const char *rest = r->root;
    struct buf pem;
    char *text;

    buf_init(&pem, 2 * ROSTER_ROOT_MAX);
    buf_append_text(&pem, "-----BEGIN CERTIFICATE-----\n");
    while (*rest != '\0') {
        int length = (int)strnlen(rest, PEM_LINE);

        buf_printf(&pem, "%.*s\n", length, rest);
        rest += length;
    }
    buf_append_text(&pem, "-----END CERTIFICATE-----\n");
    text = mem_strndup((const char *)buf_head(&pem), buf_length(&pem));
    buf_close(&pem);
    return text;
}

struct cert *root_cert(const struct roster *r)
{
    char *pem = root_pem(r);
    struct cert *root = NULL;
    struct err e = {0};

    (void)cert_from_pem(pem, &root, &e);
    free(pem);
    return root;
}
