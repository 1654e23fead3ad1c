/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/plan_listing.h"

#include <stdlib.h>
#include <string.h>

#include "tracker/state/mutation.h"
#include "tracker/state/registry.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/mem.h"

static const struct record_listing *listing_of(const struct registry *r,
                                               const struct record_item *i)
{
    return registry_listing(r, i->group_id, i->by_id, i->name);
}

static bool is_key_of(const struct registry *r, const char *group_id,
                      const char *key, const char *user_id)
{
    const struct roster_member *m =
        roster_find_key(registry_group(r, group_id)->roster, key);

    return m != NULL && strcmp(m->card.id, user_id) == 0;
}

static bool counts(const struct registry *r, const struct record_listing *l)
{
    const struct roster *roster = registry_group(r, l->group_id)->roster;
    const struct roster_member *m = roster_find_key(roster, l->signer);

    return m != NULL && m->role >= ROSTER_MEMBER && l->entries <= roster->count;
}

static int refuse_other(struct err *e)
{
    return err_set(e, P2P_EINVAL, "the signature is for another file");
}

/* That of the mutation, if it is for this item and counts. */
static int read_listing(const struct registry *r, const struct record_item *i,
                        const struct mutation *c, struct listing *l,
                        struct err *e)
{
    const struct roster *roster = registry_group(r, i->group_id)->roster;
    int rv;

    if (roster == NULL || c->text == NULL || c->signer == NULL ||
        c->signature == NULL) {
        return err_set(e, P2P_EINVAL, "%s", err_text(P2P_EINVAL));
    }
    rv = listing_read_known(c->text, c->signer, c->signature, l, e);
    if (rv < 0) {
        return rv;
    }
    if (strcmp(l->name, i->name) != 0 || strcmp(l->hash, i->hash) != 0 ||
        l->size != (uint64_t)i->size) {
        return refuse_other(e);
    }
    switch (listing_state(l, roster)) {
    case LISTING_COUNTS:
        return 0;
    case LISTING_AHEAD:
        return err_set(e, P2P_EAGAIN, "the group has changed");
    case LISTING_UNKNOWN:
    default:
        return err_set(e, P2P_EACCES, "%s", err_text(P2P_EACCES));
    }
}

static void keep(const struct listing *l, struct effects *out)
{
    struct record_listing *n = record_new(RECORD_LISTING);

    memcpy(n->group_id, l->group, RECORD_ID - 1);
    memcpy(n->by_id, l->by, RECORD_ID);
    record_set_text(&n->name, l->name);
    memcpy(n->hash, l->hash, RECORD_HASH);
    n->serial = (int64_t)l->serial;
    n->entries = l->entries;
    record_set_text(&n->signer, l->signer);
    record_set_text(&n->signature, l->signature);
    effects_put(out, RECORD_LISTING, n);
}

static int refuse_late(struct err *e)
{
    return err_set(e, P2P_EEXIST, "a newer version was published meanwhile");
}

static int refuse_restore(struct err *e)
{
    return err_set(e, P2P_EVERIFY, "the file was withdrawn or replaced");
}

int plan_listing_check_restore(const struct record_listing *known,
                               struct err *e)
{
    return known != NULL && known->withdrawn != 0 ? refuse_restore(e) : 0;
}

int plan_listing_base(const struct registry *r, const struct mutation *c,
                      const struct record_item **out, struct err *e)
{
    const struct record_listing *known =
        c->replaces[0] != '\0' && c->name != NULL
            ? registry_listing(r, c->group_id, c->actor_id, c->name)
            : NULL;

    *out = NULL;
    if (c->heeds_withdrawal != 0 && known != NULL && known->withdrawn != 0) {
        return err_set(e, P2P_ENOENT, "no such item");
    }
    if (known == NULL || known->withdrawn != 0) {
        return 0;
    }
    if (strcmp(known->hash, c->replaces) != 0) {
        return refuse_late(e);
    }
    *out = registry_item_hashed(r, known->hash);
    return 0;
}

/* May `l` take the place of `known`, which may be NULL? Nobody pushes aside
 * what another one stands for. */
static int check_place(const struct registry *r, const struct mutation *c,
                       const struct listing *l,
                       const struct record_listing *known, struct err *e)
{
    bool is_first_hand = is_key_of(r, c->group_id, l->signer, l->by);
    bool is_taken = known != NULL && counts(r, known);

    if (c->is_restored) {
        if (known != NULL && l->serial <= (uint64_t)known->serial &&
            (known->withdrawn != 0 || strcmp(known->hash, l->hash) != 0)) {
            return refuse_restore(e);
        }
        if (c->heeds_withdrawal != 0 &&
            plan_listing_check_restore(known, e) < 0) {
            return P2P_EVERIFY;
        }
        is_taken = is_taken && !is_first_hand;
    } else if (!is_first_hand || strcmp(l->by, c->actor_id) != 0) {
        return refuse_other(e);
    } else if (c->replaces[0] != '\0') {
        /* A holder's serial proves nothing, and must not block the author. */
        return known != NULL && l->serial <= (uint64_t)known->serial &&
                       is_key_of(r, c->group_id, known->signer, l->by)
                   ? refuse_late(e)
                   : 0;
    } else {
        is_taken = is_taken && known->withdrawn == 0;
    }
    return is_taken ? err_set(e, P2P_EEXIST,
                              "the group has an item of this name already")
                    : 0;
}

int plan_listing_put(const struct registry *r, struct record_item *i,
                     const struct mutation *c, struct effects *out,
                     struct err *e)
{
    const struct record_item *same = registry_item_hashed(r, i->hash);
    const struct record_listing *known;
    struct listing l = {.size = 0};
    int rv = read_listing(r, i, c, &l, e);

    if (rv < 0) {
        return rv;
    }
    memcpy(i->by_id, l.by, RECORD_ID);
    known = listing_of(r, i);
    rv = check_place(r, c, &l, known, e);
    if (rv < 0) {
        return rv;
    }
    if (same != NULL &&
        (strcmp(same->group_id, i->group_id) != 0 ||
         (counts(r, listing_of(r, same)) &&
          !(c->takes_over && strcmp(same->by_id, LISTING_NOBODY) == 0)))) {
        return err_set(e, P2P_EEXIST, "this item is published already");
    }
    if (known != NULL && known->withdrawn == 0 &&
        strcmp(known->hash, i->hash) != 0) {
        effects_drop(out, RECORD_ITEM, registry_item_hashed(r, known->hash));
    }
    if (same != NULL && listing_of(r, same) != known) {
        effects_drop(out, RECORD_LISTING, listing_of(r, same));
    }
    keep(&l, out);
    return 0;
}

int plan_listing_renew(const struct registry *r, const struct record_item *i,
                       const struct mutation *c, struct effects *out,
                       struct err *e)
{
    const struct record_listing *known = listing_of(r, i);
    struct listing l = {.size = 0};
    int rv = read_listing(r, i, c, &l, e);

    if (rv < 0) {
        return rv;
    }
    if (strcmp(l.by, known->by_id) != 0 ||
        l.serial != (uint64_t)known->serial) {
        return refuse_other(e);
    }
    if (counts(r, known) && !is_key_of(r, i->group_id, l.signer, l.by)) {
        return err_set(e, P2P_EEXIST, "this item is published already");
    }
    keep(&l, out);
    return 0;
}

static bool remembers_enough(const struct registry *r, const char *group_id,
                             bool is_raised)
{
    return registry_count(r, RECORD_LISTING) >=
               registry_count(r, RECORD_ITEM) +
                   (is_raised ? PLAN_WITHDRAWN : PLAN_OLD_WITHDRAWN) ||
           registry_withdrawn_count(r, group_id) >=
               (is_raised ? PLAN_WITHDRAWN_PER_GROUP
                          : PLAN_OLD_WITHDRAWN_PER_GROUP);
}

static int compare_withdrawn(const void *a, const void *b)
{
    const struct record_listing *const *left = a, *const *right = b;

    return ((*left)->withdrawn > (*right)->withdrawn) -
           ((*left)->withdrawn < (*right)->withdrawn);
}

/* All of a second go together, so the order of the walk does not matter. False
 * when the group has none. */
static bool forget_oldest(const struct registry *r, const char *group_id,
                          bool is_raised, struct effects *out)
{
    size_t count = registry_withdrawn_count(r, group_id), cursor = 0;
    size_t last = is_raised ? count / PLAN_WITHDRAWN_STEP : 0;
    const struct record_listing **all = mem_calloc(count + 1, sizeof(*all));

    for (size_t i = 0; i < count; i++) {
        all[i] = registry_withdrawn_next(r, group_id, &cursor);
    }
    qsort(all, count, sizeof(*all), compare_withdrawn);
    for (size_t i = 0; i < count && all[i]->withdrawn <= all[last]->withdrawn;
         i++) {
        effects_drop(out, RECORD_LISTING, all[i]);
    }
    free(all);
    return count > 0;
}

void plan_listing_withdraw(const struct registry *r,
                           const struct record_item *i,
                           const struct mutation *c, struct effects *out)
{
    struct record_listing *l;

    effects_drop(out, RECORD_ITEM, i);
    if (remembers_enough(r, i->group_id, c->has_raised_limits) &&
        !forget_oldest(r, i->group_id, c->has_raised_limits, out)) {
        effects_drop(out, RECORD_LISTING, listing_of(r, i));
        return;
    }
    l = record_copy(RECORD_LISTING, listing_of(r, i));
    l->withdrawn = c->time > 0 ? c->time : 1;
    effects_put(out, RECORD_LISTING, l);
}

bool plan_listing_is_by(const struct registry *r, const struct record_item *i,
                        const char *user_id)
{
    return strcmp(i->by_id, user_id) == 0 ||
           is_key_of(r, i->group_id, listing_of(r, i)->signer, user_id);
}
