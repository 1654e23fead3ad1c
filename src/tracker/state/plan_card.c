/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/plan_card.h"

#include <stdio.h>
#include <string.h>

#include "tracker/state/mutation.h"
#include "tracker/state/registry.h"
#include "trust/account.h"
#include "util/err.h"

/* A sealed seed comes with the hash of its login secret; both stand in the
 * card. None may come: who has lost his tracker may know neither. */
static bool is_good(const struct record_blob *box, const char *login,
                    const char *proof)
{
    return box->size == 0 ||
           (box->size == ACCOUNT_BOX && strlen(login) == CARD_HASH_SIZE - 1 &&
            account_fits(proof, login, box->data));
}

bool plan_card_fills(const struct record_user *known, const struct mutation *c)
{
    return known != NULL && known->box.size + known->box_spare.size == 0 &&
           c->box.size > 0;
}

static int check(const struct registry *r, const struct mutation *c,
                 const struct card *card, const struct record_user *known,
                 struct err *e)
{
    const struct record_user *named = registry_user_twin(r, card->name);
    const struct record_user *keyed = registry_user_keyed(r, card->key);

    if (!is_good(&c->box, c->login, card->password) ||
        !is_good(&c->box_spare, c->login_spare, card->spare)) {
        return err_set(e, P2P_EVERIFY, "the card is for another password");
    }
    if (named != known || (keyed != NULL && keyed != known) ||
        (known != NULL && strcmp(known->name, card->name) != 0)) {
        return err_set(e, P2P_EEXIST, "the name is taken");
    }
    if (registry_ban(r, card->id) != NULL) {
        return err_set(e, P2P_EACCES,
                       "the operator of this tracker has deleted the account");
    }
    if (known == NULL) {
        return registry_count(r, RECORD_USER) < PLAN_CARD_USERS
                   ? 0
                   : err_set(e, P2P_EFULL, "there are too many accounts");
    }
    if (known->locked != 0) {
        return err_set(e, P2P_EACCES, "the account is locked");
    }
    if (card->number < known->number ||
        (card->number == known->number && strcmp(c->text, known->card) != 0 &&
         !(c->replaces_bare != 0 && plan_card_fills(known, c)))) {
        return err_set(e, P2P_EEXIST, "the account has a newer password");
    }
    return 0;
}

static void keep_box(struct record_blob *at, const struct record_blob *box)
{
    if (box->size > 0) {
        record_set_blob(at, box->data, box->size);
    }
}

/* The same card may come again: after a lost answer, or with what was missing
 * before. */
static void put(const struct mutation *c, const struct card *card,
                const struct record_user *known, struct effects *out)
{
    struct record_user *u = known == NULL ? record_new(RECORD_USER)
                                          : record_copy(RECORD_USER, known);

    if (known == NULL) {
        memcpy(u->id, card->id, RECORD_ID);
        record_set_text(&u->name, card->name);
        u->created = c->time;
    }
    if (card->number > u->number) {
        struct card old;

        u->renewed = c->time;
        record_set_blob(&u->box, NULL, 0);
        /* The spare password stays when the new card names it again. */
        if (known == NULL || card_parse(known->card, &old, NULL) < 0 ||
            strcmp(old.spare, card->spare) != 0) {
            record_set_blob(&u->box_spare, NULL, 0);
        }
    }
    record_set_text(&u->card, c->text);
    record_set_text(&u->signature, c->signature);
    record_set_text(&u->key, card->key);
    u->number = card->number;
    keep_box(&u->box, &c->box);
    keep_box(&u->box_spare, &c->box_spare);
    effects_put(out, RECORD_USER, u);
}

int plan_card_put(const struct registry *r, const struct mutation *c,
                  struct effects *out, struct err *e)
{
    const struct record_user *known;
    struct card card;
    int rv;

    if (c->text == NULL || c->signature == NULL) {
        return err_set(e, P2P_EINVAL, "this is no card");
    }
    rv = card_parse(c->text, &card, e);
    if (rv < 0) {
        return rv;
    }
    known = registry_user(r, card.id);
    rv = check(r, c, &card, known, e);
    if (rv == 0) {
        put(c, &card, known, out);
        snprintf(out->outcome, sizeof(out->outcome), "%s", card.id);
    }
    return rv;
}

void plan_card_drop(const struct record_user *u, int64_t now,
                    struct effects *out)
{
    struct record_ban *ban = record_new(RECORD_BAN);

    memcpy(ban->id, u->id, RECORD_ID);
    ban->time = now;
    effects_put(out, RECORD_BAN, ban);
    effects_drop(out, RECORD_USER, u);
}
