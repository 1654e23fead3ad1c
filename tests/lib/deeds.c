/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "lib/deeds.h"

#include <stdio.h>
#include <string.h>

#include "trust/listing.h"
#include "util/mem.h"

struct mutation *deed_account(const struct person *p, int64_t time)
{
    struct mutation *c = mutation_new(MUTATION_CARD, time);

    c->text = card_text(&p->card);
    c->signature = mem_strdup(p->signature);
    return c;
}

struct mutation *deed(enum mutation_type type, const struct person *p,
                      const struct history *h, int64_t time)
{
    struct mutation *c = mutation_new(type, time);

    memcpy(c->actor_id, p->card.id, RECORD_ID);
    memcpy(c->group_id, h->roster->group, RECORD_ID - 1);
    if (type == MUTATION_JOIN) {
        c->signature = mem_strdup(person_consent(p, h->roster->group));
    }
    return c;
}

static void append(struct record_blob *b, const char *text)
{
    size_t size = strlen(text) + 1;

    b->data = mem_resize(b->data, b->size + size, 1);
    memcpy(b->data + b->size, text, size);
    b->size += size;
}

struct mutation *deed_entries(const struct person *p, const struct history *h,
                              uint32_t from, int64_t time)
{
    struct mutation *c = deed(MUTATION_WRITE, p, h, time);

    for (c->from = from; from < h->roster->count; from++) {
        append(&c->blob, h->entries[from]->text);
        append(&c->blob, h->entries[from]->signature);
    }
    return c;
}

struct mutation *deed_entry(const struct person *p, const struct history *h,
                            const struct entry *entry, int64_t time)
{
    struct mutation *c = deed_entries(p, h, h->roster->count, time);

    while (c->from > 0 &&
           strcmp(h->entries[c->from - 1]->hash, entry->previous) != 0) {
        c->from--;
    }
    if (c->from == 0) {
        memcpy(c->group_id, entry->hash, RECORD_ID - 1);
    }
    append(&c->blob, entry->text);
    append(&c->blob, entry->signature);
    return c;
}

struct mutation *deed_sign(struct mutation *c, const struct person *p,
                           const struct history *h)
{
    struct listing l = {.size = (uint64_t)c->size, .serial = 1, .entries = 1};

    memcpy(l.group, h->roster->group, sizeof(l.group));
    memcpy(l.by, p->card.id, sizeof(l.by));
    memcpy(l.hash, c->hash, sizeof(l.hash));
    snprintf(l.name, sizeof(l.name), "%s", c->name);
    listing_sign(&l, p->key);
    c->text = listing_text(&l);
    c->signer = mem_strdup(l.signer);
    c->signature = mem_strdup(l.signature);
    return c;
}
