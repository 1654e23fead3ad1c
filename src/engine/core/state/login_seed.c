/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/login_seed.h"

#include <stdio.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/random.h"
#include "msgq/command.h"
#include "trust/escrow.h"
#include "trust/lines.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/twin.h"

void login_seed_stretch(void *arg)
{
    struct login *l = arg;
    uint8_t pin[CERT_PIN_SIZE];

    l->code = hex_decode(l->source, pin, sizeof pin);
    if (l->code == 0) {
        l->code =
            account_secret(l->typed.forms[l->form], pin, l->user, &l->secret);
    }
}

/* Only a box that the card names counts, with the seed of that card: a tracker
 * has those of earlier passwords, too, and can make cards of its own. */
bool login_seed_open(struct login *l, struct deposit_box box)
{
    struct deposit *d = &l->found;
    char master[PUBKEY_SIZE];
    struct key *k;

    if (!box.is_there || account_open(box.sealed, &l->secret, l->seed) < 0) {
        return false;
    }
    account_login_hash(l->secret.login, box.login);
    mem_wipe(&d->password, sizeof d->password);
    if (account_fits(d->card.password, box.login, box.sealed)) {
        d->password = box;
    }
    if (account_fits(d->card.spare, box.login, box.sealed)) {
        d->spare = box;
    } else if (!d->password.is_there) {
        return false;
    }
    k = account_master_key(l->seed);
    pubkey_of(k, master);
    key_free(k);
    return strcmp(master, d->card.master) == 0;
}

/* Each form of the password with each form of the name. */
bool login_seed_next_form(struct login *l)
{
    if (l->form + 1 < l->typed.count) {
        l->form++;
        return true;
    }
    if (l->name_form + 1 >= l->names.count) {
        return false;
    }
    l->form = 0;
    mem_set_string(&l->user, l->names.forms[++l->name_form]);
    return true;
}

/* A made-up password is what to write down; beside another one the spare. */
void login_seed_make_words(struct login *l)
{
    uint8_t random[WORDS_COUNT * 2];

    if (!l->next->note_is_spare) {
        mem_wipe(l->next->note, WORDS_SIZE); /* the password before */
    }
    l->words_are_spare = !words_read(l->fresh, l->words);
    if (l->words_are_spare && l->keeps_spare) {
        l->words[0] = '\0';
        return;
    }
    if (l->words_are_spare) {
        random_fill(random, sizeof random);
        words_make(random, l->words);
        mem_wipe(random, sizeof random);
    }
    mem_wipe(l->next->note, WORDS_SIZE);
    if ((l->bits & COMMAND_OPTION_KEEP_COPY) != 0) {
        memcpy(l->next->note, l->words, WORDS_SIZE);
        l->next->note_is_spare = l->words_are_spare;
    }
}

void login_seed_seal(void *arg)
{
    struct login *l = arg;
    char words[WORDS_SIZE];
    bool is_chosen = !words_read(l->fresh, words);

    mem_wipe(words, sizeof words);
    identity_derive_keys(l->next, l->seed, l->number);
    for (size_t n = 0; n < l->next->count && l->code == 0; n++) {
        struct deposit *d = &l->next->deposits[n];

        if (d->card.number == l->number) {
            continue;
        }
        if (!l->keeps_spare || !deposit_has_spare(d)) {
            deposit_drop_spare(d);
        }
        snprintf(d->card.name, sizeof d->card.name, "%s", l->user);
        if (d->is_distrusted && is_chosen) {
            deposit_drop_password(d);
        } else {
            l->code = deposit_seal(d, l->seed, l->fresh, false);
        }
        if (l->code == 0 && !d->is_bare && l->words_are_spare &&
            l->words[0] != '\0') {
            l->code = deposit_seal(d, l->seed, l->words, true);
        }
        deposit_sign(d, l->seed, l->number);
    }
}

size_t login_seed_words_form(const struct login *l)
{
    char words[WORDS_SIZE];
    size_t form = 0;

    while (form < l->typed.count && !words_read(l->typed.forms[form], words)) {
        form++;
    }
    mem_wipe(words, sizeof words);
    return form;
}

/* The tracker chooses the salt, so a chosen password must never get here. */
bool login_seed_next_salt(struct login *l)
{
    const char *pin = "", *user = "";

    l->form = login_seed_words_form(l);
    if (l->form == l->typed.count ||
        json_array_size(l->salts) > ESCROW_NAMESAKES ||
        json_unpack(json_array_get(l->salts, 0), "{s:s,s:s}", "pin", &pin,
                    "user", &user) < 0 ||
        !lines_is_hex(pin, sizeof l->source - 1) || !text_is_name(user) ||
        !twin_equal(user, l->user)) {
        return false;
    }
    memcpy(l->source, pin, sizeof l->source);
    mem_set_string(&l->user, user);
    json_array_remove(l->salts, 0);
    return true;
}

bool login_seed_open_escrow(struct login *l, const char *text)
{
    struct deposit_box box = {.is_there = true};
    struct escrow e;

    if (!escrow_read(text, &e) || e.card.number > IDENTITY_KEYS_MAX) {
        return false;
    }
    l->found = (struct deposit){.card = e.card};
    memcpy(l->found.signature, e.card_signature, sizeof e.card_signature);
    memcpy(box.sealed, e.box, sizeof e.box);
    return login_seed_open(l, box);
}
