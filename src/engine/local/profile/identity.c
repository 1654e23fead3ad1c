/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/profile/identity.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/local/disk/crc32c.h"
#include "crypto/cert.h"
#include "trust/lines.h"
#include "util/hex.h"
#include "util/mem.h"

/* What a card says of a password that there is not. */
static const char no_proof[CARD_HASH_SIZE] =
    "0000000000000000000000000000000000000000000000000000000000000000";

static const char *text_of(json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text != NULL ? text : "";
}

/* ---- One tracker --------------------------------------------------------- */

int deposit_seal(struct deposit *d, const uint8_t seed[ACCOUNT_SEED],
                 const char *password, bool is_spare)
{
    struct deposit_box box = {.is_there = true};
    struct account_secret secret;
    uint8_t pin[CERT_PIN_SIZE];
    char words[WORDS_SIZE];
    int rv = hex_decode(d->pin, pin, sizeof pin);

    if (rv == 0) {
        rv = account_secret(password, pin, d->card.name, &secret);
    }
    if (rv < 0) {
        return rv;
    }
    account_seal(seed, &secret, box.sealed);
    account_login_hash(secret.login, box.login);
    if (!is_spare) {
        d->is_bare = false;
        d->password = box;
        account_proof(box.login, box.sealed, d->card.password);
    }
    if (words_read(password, words)) {
        d->spare = box;
        account_proof(box.login, box.sealed, d->card.spare);
    }
    mem_wipe(words, sizeof words);
    mem_wipe(&secret, sizeof secret);
    return 0;
}

void deposit_sign(struct deposit *d, const uint8_t seed[ACCOUNT_SEED],
                  uint32_t number)
{
    d->card.number = number;
    account_sign_card(seed, &d->card, d->signature);
    d->is_due = true;
}

static bool is_made_up(const struct deposit *d)
{
    return strcmp(d->card.password, d->card.spare) == 0;
}

bool deposit_has_password(const struct deposit *d)
{
    return !d->is_bare && strcmp(d->card.password, no_proof) != 0;
}

void deposit_drop_password(struct deposit *d)
{
    mem_wipe(&d->password, sizeof d->password);
    memcpy(d->card.password, no_proof, sizeof no_proof);
}

bool deposit_has_spare(const struct deposit *d)
{
    return !d->is_bare && !is_made_up(d) &&
           strcmp(d->card.spare, no_proof) != 0;
}

void deposit_drop_spare(struct deposit *d)
{
    mem_wipe(&d->spare, sizeof d->spare);
    memcpy(d->card.spare, no_proof, sizeof no_proof);
}

void deposit_settle(struct deposit *d, const struct deposit *theirs)
{
    if (strcmp(d->card.spare, theirs->card.spare) != 0) {
        deposit_drop_spare(d);
    }
    d->is_bare &= strcmp(d->card.password, theirs->card.password) == 0;
    memmove(&d->card, &theirs->card, sizeof d->card);
    memmove(d->signature, theirs->signature, sizeof d->signature);
    mem_wipe(&d->password, sizeof d->password);
    if (is_made_up(d)) {
        d->password = d->spare;
    }
    d->is_due = false;
}

void deposit_make_bare(struct deposit *d, const struct deposit *other)
{
    deposit_settle(d, other);
    d->is_due = true;
    d->is_bare = true;
}

static void put_box(json_t *object, const char *name, const char *login_name,
                    const struct deposit_box *box)
{
    char *sealed = base64_encode(box->sealed, sizeof box->sealed);

    json_object_set_new(object, name, json_string(sealed));
    json_object_set_new(object, login_name, json_string(box->login));
    free(sealed);
}

json_t *deposit_json(const struct deposit *d)
{
    char *card = card_text(&d->card);
    json_t *object =
        json_pack("{s:s,s:s}", "card", card, "signature", d->signature);

    if (d->password.login[0] != '\0') {
        put_box(object, "box", "login", &d->password);
    }
    if (d->spare.login[0] != '\0') {
        put_box(object, "box_spare", "login_spare", &d->spare);
    }
    free(card);
    return object;
}

static void read_box(const char *base64, const char *login, const char *proof,
                     struct deposit_box *out)
{
    uint8_t *sealed = NULL;
    size_t size = 0;

    if (base64_decode(base64, ACCOUNT_BOX, &sealed, &size) == 0 &&
        size == ACCOUNT_BOX) {
        out->is_there = true;
        memcpy(out->sealed, sealed, size);
        if (lines_is_hex(login, CARD_HASH_SIZE - 1) &&
            account_fits(proof, login, sealed)) {
            memcpy(out->login, login, CARD_HASH_SIZE);
        }
    }
    free(sealed);
}

bool deposit_read(json_t *object, struct deposit *out)
{
    const char *signature = text_of(object, "signature");

    memset(out, 0, sizeof *out);
    if (strlen(signature) >= sizeof out->signature ||
        card_read(text_of(object, "card"), signature, &out->card, NULL) < 0) {
        return false;
    }
    snprintf(out->signature, sizeof out->signature, "%s", signature);
    read_box(text_of(object, "box"), text_of(object, "login"),
             out->card.password, &out->password);
    read_box(text_of(object, "box_spare"), text_of(object, "login_spare"),
             out->card.spare, &out->spare);
    return true;
}

/* ---- The account --------------------------------------------------------- */

struct identity *identity_new(void)
{
    return mem_calloc(1, sizeof(struct identity));
}

void identity_drop_keys(struct identity *i)
{
    while (i->key_count > 0) {
        key_free(i->keys[--i->key_count]);
    }
}

static void add_key(struct identity *i, struct key *k)
{
    i->keys = mem_resize(i->keys, i->key_count + 1, sizeof(struct key *));
    i->keys[i->key_count++] = k;
}

void identity_derive_keys(struct identity *i, const uint8_t seed[ACCOUNT_SEED],
                          uint32_t number)
{
    random_hex(sizeof i->salt / 2, i->salt);
    while (i->key_count < number) {
        add_key(i, account_member_key(seed, i->key_count + 1));
    }
}

void identity_free(struct identity *i)
{
    if (i == NULL) {
        return;
    }
    identity_drop_keys(i);
    mem_wipe(i->note, sizeof i->note);
    free(i->keys);
    free(i->deposits);
    free(i);
}

struct deposit *identity_find(const struct identity *i, const char *pin)
{
    for (size_t n = 0; i != NULL && pin != NULL && n < i->count; n++) {
        if (strcmp(i->deposits[n].pin, pin) == 0) {
            return &i->deposits[n];
        }
    }
    return NULL;
}

struct deposit *identity_place(struct identity *i, const char *pin)
{
    struct deposit *d = identity_find(i, pin);

    if (d != NULL || i->count == IDENTITY_TRACKERS_MAX) {
        return d;
    }
    i->deposits = mem_resize(i->deposits, i->count + 1, sizeof *d);
    d = memset(&i->deposits[i->count++], 0, sizeof *d);
    snprintf(d->pin, sizeof d->pin, "%s", pin);
    memcpy(d->card.password, no_proof, sizeof no_proof);
    deposit_drop_spare(d);
    return d;
}

/* ---- As text ------------------------------------------------------------- */

/* Of all but itself. Release 0.1 wrote none. */
static json_int_t checksum_of(const json_t *all)
{
    char *text = json_dumps(all, JSON_COMPACT | JSON_SORT_KEYS);
    uint32_t sum = text != NULL ? crc32c(0, text, strlen(text)) : 0;

    mem_free_secret(text);
    return sum;
}

char *identity_write(const struct identity *i)
{
    json_t *keys = json_array(), *trackers = json_object(), *all;
    char *text;

    for (uint32_t n = 0; n < i->key_count; n++) {
        text = key_to_pem(i->keys[n]);
        json_array_append_new(keys, json_string(text));
        mem_free_secret(text);
    }
    for (size_t n = 0; n < i->count; n++) {
        const struct deposit *d = &i->deposits[n];
        json_t *one = deposit_json(d);

        if (d->spare.is_there) { /* also one that no tracker would take */
            put_box(one, "box_spare", "login_spare", &d->spare);
        }
        json_object_set_new(one, "due", json_boolean(d->is_due));
        json_object_set_new(one, "bare", json_boolean(d->is_bare));
        if (d->is_distrusted) {
            json_object_set_new(one, "distrusted", json_true());
        }
        json_object_set_new(trackers, d->pin, one);
    }
    all = json_pack("{s:o,s:o,s:s,s:b}", "keys", keys, "trackers", trackers,
                    "note", i->note, "note_is_spare", i->note_is_spare);
    json_object_set_new(all, "salt", json_string(i->salt));
    json_object_set_new(all, "crc32c", json_integer(checksum_of(all)));
    text = json_dumps(all, JSON_INDENT(1));
    json_decref(all);
    return text;
}

static bool read_keys(struct identity *i, json_t *list)
{
    for (size_t n = 0; n < json_array_size(list); n++) {
        const char *pem = json_string_value(json_array_get(list, n));
        struct key *k;

        if (pem == NULL || key_from_pem(pem, &k, NULL) < 0) {
            return false;
        }
        add_key(i, k);
    }
    return true;
}

static bool read_deposits(struct identity *i, json_t *trackers)
{
    char key[PUBKEY_SIZE] = "";
    const char *pin;
    json_t *one;

    if (i->key_count > 0) {
        pubkey_of(i->keys[i->key_count - 1], key);
    }
    json_object_foreach(trackers, pin, one)
    {
        struct deposit *d = identity_place(i, pin);

        if (d == NULL || !lines_is_hex(pin, IDENTITY_PIN_SIZE - 1) ||
            !deposit_read(one, d) ||
            (i->key_count > 0 && (d->card.number != i->key_count ||
                                  strcmp(d->card.key, key) != 0))) {
            return false;
        }
        memcpy(d->pin, pin, sizeof d->pin);
        d->is_due = json_is_true(json_object_get(one, "due"));
        d->is_bare = json_is_true(json_object_get(one, "bare"));
        d->is_distrusted = json_is_true(json_object_get(one, "distrusted"));
    }
    return i->count > 0;
}

struct identity *identity_read(const char *text)
{
    json_t *all = json_loads(text, 0, NULL);
    struct identity *i = identity_new();
    json_int_t sum = json_integer_value(json_object_get(all, "crc32c"));
    bool is_whole =
        json_object_del(all, "crc32c") < 0 || sum == checksum_of(all);

    if (!words_read(text_of(all, "note"), i->note)) {
        i->note[0] = '\0';
    }
    if (lines_is_hex(text_of(all, "salt"), sizeof i->salt - 1)) {
        memcpy(i->salt, text_of(all, "salt"), sizeof i->salt);
    }
    i->note_is_spare = json_is_true(json_object_get(all, "note_is_spare"));
    if (!is_whole || !read_keys(i, json_object_get(all, "keys")) ||
        !read_deposits(i, json_object_get(all, "trackers"))) {
        identity_free(i);
        i = NULL;
    }
    json_decref(all);
    return i;
}

struct identity *identity_copy(const struct identity *i)
{
    char *text = identity_write(i);
    struct identity *copy = identity_read(text);

    mem_free_secret(text);
    return copy;
}
