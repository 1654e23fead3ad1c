/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "lib/grouptls.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "util/clock.h"
#include "util/mem.h"

static struct tlsctx *make_member(char key[PUBKEY_SIZE])
{
    struct key *k = key_new();
    struct cert *c = cert_make_member(k, clock_wall());
    struct tlsctx *t = tlsctx_new_group(k, c);

    pubkey_of(k, key);
    cert_free(c);
    key_free(k);
    return t;
}

static struct tlsctx *find_group(void *arg, const char sni_hex[41])
{
    struct grouptls *g = arg;

    return strcmp(sni_hex, GROUPTLS_SNI) == 0 ? g->anna : NULL;
}

struct grouptls *grouptls_new(void)
{
    struct grouptls *g = mem_calloc(1, sizeof(*g));

    g->anna = make_member(g->anna_key);
    g->bert = make_member(g->bert_key);
    g->listen = tlsctx_new_peer_server(find_group, g);
    return g;
}

void grouptls_free(struct grouptls *g)
{
    tlsctx_unref(g->listen);
    tlsctx_unref(g->anna);
    tlsctx_unref(g->bert);
    free(g);
}
