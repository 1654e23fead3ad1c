/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/chronicle.h"

#include <stdlib.h>

#include "util/map.h"
#include "util/mem.h"

/* A deed, with the card that its entry brought. */
struct chronicle_page {
    struct deed deed; /* first */
    struct card *card;
};

struct chronicle {
    const struct history *history;
    struct chronicle_page **pages;
    uint32_t count;
    struct map *signers;  /* key -> the page that brought it last */
    struct map *arrivals; /* id -> page */
    struct map *last;     /* id -> page */
};

struct chronicle *chronicle_new(const struct history *h)
{
    struct chronicle *c = mem_calloc(1, sizeof *c);

    c->history = h;
    c->signers = map_new();
    c->arrivals = map_new();
    c->last = map_new();
    return c;
}

void chronicle_free(struct chronicle *c)
{
    if (c == NULL) {
        return;
    }
    for (uint32_t i = 0; i < c->count; i++) {
        free(c->pages[i]->card);
        free(c->pages[i]);
    }
    free(c->pages);
    map_free(c->signers, NULL);
    map_free(c->arrivals, NULL);
    map_free(c->last, NULL);
    free(c);
}

static void take_card(struct chronicle *c, struct chronicle_page *p,
                      const char *base64)
{
    p->card = mem_calloc(1, sizeof *p->card);
    (void)card_unpack_known(base64, p->card, NULL);
    p->deed.about = p->card;
    map_put_text(c->signers, p->card->key, p);
    map_put_text(c->signers, p->card->master, p);
}

/* The roster took the entry, so all keys and ids in it are known. */
static void find_subject(struct chronicle *c, struct chronicle_page *p)
{
    const struct entry *entry = p->deed.entry;
    const struct deed *earlier;

    switch (entry->act) {
    case ENTRY_CREATE:
    case ENTRY_ADD:
        take_card(c, p, entry->argument[entry->act == ENTRY_CREATE ? 1 : 0]);
        map_put_text(c->arrivals, p->card->id, p);
        break;
    case ENTRY_CARD:
        take_card(c, p, entry->argument[0]);
        break;
    case ENTRY_ROLE:
    case ENTRY_REMOVE:
        earlier = map_get_text(c->last, entry->argument[0]);
        p->deed.about = earlier->about;
        break;
    case ENTRY_INVITE:
        map_put_text(c->signers, entry->argument[0], p);
        break;
    case ENTRY_UNINVITE:
        earlier = map_get_text(c->signers, entry->argument[0]);
        p->deed.invitation = earlier->entry;
        break;
    default:
        break;
    }
}

static struct chronicle_page *read_entry(struct chronicle *c,
                                         const struct entry *entry)
{
    struct chronicle_page *p = mem_calloc(1, sizeof *p);
    const struct deed *signer;

    p->deed.entry = entry;
    find_subject(c, p);
    signer = map_get_text(c->signers, entry->signer);
    if (signer->entry->act == ENTRY_INVITE) {
        p->deed.invitation = signer->entry;
        p->deed.by = signer->by;
    } else {
        p->deed.by = signer->about;
    }
    if (p->deed.about != NULL) {
        map_put_text(c->last, p->deed.about->id, p);
    }
    return p;
}

static void catch_up(struct chronicle *c)
{
    uint32_t count = c->history->roster->count;

    if (c->count < count) {
        c->pages = mem_resize(c->pages, count, sizeof(struct chronicle_page *));
    }
    for (; c->count < count; c->count++) {
        c->pages[c->count] = read_entry(c, c->history->entries[c->count]);
    }
}

const struct deed *chronicle_deed(struct chronicle *c, uint32_t number)
{
    catch_up(c);
    return &c->pages[number]->deed;
}

const struct deed *chronicle_arrival(struct chronicle *c, const char *id)
{
    catch_up(c);
    return map_get_text(c->arrivals, id);
}

const struct deed *chronicle_last(struct chronicle *c, const char *id)
{
    catch_up(c);
    return map_get_text(c->last, id);
}

const struct deed *chronicle_invitation(struct chronicle *c, const char *key)
{
    const struct deed *d;

    catch_up(c);
    d = map_get_text(c->signers, key);
    return d != NULL && d->entry->act == ENTRY_INVITE ? d : NULL;
}
