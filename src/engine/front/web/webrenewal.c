/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webrenewal.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webroute.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

enum { RETRY_MS = 250 };

struct webrenewal {
    struct webrenewal_setup setup;
    struct webroute *asked; /* p2p-dl has it; or NULL */
    struct timer *retry;
    int64_t until_ms;
};

static void ask(void *arg)
{
    struct webrenewal *n = arg;
    const struct webroute *first = n->setup.first;
    struct webroute *r = mem_calloc(1, sizeof *r);

    memcpy(r->token, first->token, sizeof r->token);
    r->path = mem_strdup(first->path);
    r->wants_zip = first->wants_zip;
    r->is_renewal = true;
    r->response = n;
    n->asked = r;
    n->setup.web->send(n->setup.web->arg, r);
}

struct webrenewal *webrenewal_start(const struct webrenewal_setup *setup)
{
    struct webrenewal *n = mem_alloc(sizeof *n);

    *n = (struct webrenewal){
        .setup = *setup,
        .retry = timer_new(setup->web->loop, ask, n),
        .until_ms = loop_now_ms(setup->web->loop) +
                    (setup->has_grace ? 1000 * WEBRENEWAL_GRACE_S : 0)};
    ask(n);
    return n;
}

void webrenewal_cancel(struct webrenewal *n)
{
    if (n == NULL) {
        return;
    }
    if (n->asked != NULL) {
        n->asked->response = NULL;
        atomic_store(&n->asked->is_cut, true);
    }
    timer_free(n->retry);
    free(n);
}

static char *key_of(const struct webroute_item *item)
{
    return mem_join(item->listing.by, item->listing.name);
}

/* The `items` of on_done(): the same version, or else another. */
static struct webroute_item **match(const struct webrenewal_setup *s,
                                    const struct webroute *r)
{
    struct webroute_item **items =
        mem_calloc(s->first->item_count, sizeof(void *));
    struct map *offered = map_new();

    for (size_t i = 0; i < r->item_count; i++) {
        char *key = key_of(r->items[i]);

        if (r->items[i] != s->failed) {
            map_put_text(offered, r->items[i]->listing.hash, r->items[i]);
            map_put_text(offered, key, r->items[i]);
        }
        free(key);
    }
    for (size_t i = s->from; items != NULL && i < s->first->item_count; i++) {
        char *key = key_of(s->first->items[i]);

        items[i] = map_get_text(offered, s->first->items[i]->listing.hash);
        items[i] = items[i] != NULL ? items[i] : map_get_text(offered, key);
        if (items[i] == NULL) {
            free(items);
            items = NULL;
        }
        free(key);
    }
    map_free(offered, NULL);
    return items;
}

void webrenewal_answer(const struct webrenewal_host *web, struct webroute *r)
{
    struct webrenewal *n = r->response;
    struct webroute_item **items =
        n != NULL && r->outcome == n->setup.first->outcome ? match(&n->setup, r)
                                                           : NULL;

    if (items == NULL) {
        web->send(web->arg, r);
    }
    if (n == NULL) {
        return;
    }
    n->asked = NULL;
    if (items == NULL && loop_now_ms(web->loop) < n->until_ms) {
        timer_start(n->retry, RETRY_MS);
    } else {
        const struct webrenewal_setup s = n->setup;

        webrenewal_cancel(n);
        s.on_done(s.arg, items != NULL ? r : NULL, items);
    }
}
