/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "certcraft.h"

#include "crypto/cert.h"

void certcraft_group_init(struct certcraft_group *g, const char *random,
                          int64_t now)
{
    g->root_key = key_new();
    g->root = cert_make_root(g->root_key, random, now);
    g->key = key_new();
    g->member =
        cert_issue(g->root_key, g->root, g->key, now, 3 * CERTCRAFT_DAY);
}

void certcraft_group_close(struct certcraft_group *g)
{
    cert_free(g->member);
    key_free(g->key);
    cert_free(g->root);
    key_free(g->root_key);
}
