/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/keyring.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "trust/roster.h"
#include "util/map.h"
#include "util/mem.h"

static void person_free(void *person)
{
    mem_wipe(person, sizeof(struct keyring_person));
    free(person);
}

static struct keyring_person *person_new(const struct key *own,
                                         const char key[PUBKEY_SIZE])
{
    struct keyring_person *p = mem_alloc(sizeof *p);

    memcpy(p->key, key, sizeof p->key);
    if (!pair_derive(own, key, &p->pair)) {
        random_fill(&p->pair, sizeof p->pair); /* nobody has such a key */
    }
    return p;
}

void keyring_init(struct keyring *r)
{
    *r = (struct keyring){.people = map_new()};
}

void keyring_close(struct keyring *r)
{
    map_free(r->people, person_free);
}

static void add_group(struct keyring *r, struct keyring *old,
                      const struct key *own, const struct group *g,
                      unsigned *made)
{
    const struct roster *roster = group_roster(g);

    for (uint32_t i = 0; i < roster->member_count; i++) {
        const char *key = roster->members[i].card.key;
        struct keyring_person *p = NULL;

        if (map_count(r->people) == KEYRING_MAX ||
            map_get_text(r->people, key) != NULL ||
            membership_find(group_membership(g), key) == NULL) {
            continue;
        }
        if (strcmp(old->own, r->own) == 0) {
            p = map_remove_text(old->people, key);
        }
        if (p == NULL && *made < KEYRING_STEP) {
            p = person_new(own, key);
            ++*made;
        }
        if (p != NULL) {
            map_put_text(r->people, key, p);
        }
    }
}

unsigned keyring_update(struct keyring *r, const struct core *c)
{
    const struct key *own = profile_key(c->profile);
    struct keyring old = *r;
    const struct group *g;
    size_t cursor = 0;
    unsigned made = 0;

    keyring_init(r);
    if (own != NULL) {
        pubkey_of(own, r->own);
        while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
            add_group(r, &old, own, g, &made);
        }
    }
    keyring_close(&old);
    return made;
}
