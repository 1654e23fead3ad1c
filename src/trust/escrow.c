/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/escrow.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "trust/lines.h"
#include "trust/roster.h"
#include "util/hex.h"
#include "util/mem.h"

#define ESCROW_TITLE "p2p escrow 1"

enum { TITLE, PIN, CARD, CARD_SIGNATURE, BOX, SIGNATURE, LINES };

static char *statement(const struct escrow *e)
{
    char *card = card_pack(&e->card);
    char *box = base64_encode(e->box, sizeof e->box);
    char *text = mem_printf(ESCROW_TITLE "\n%s\n%s\n%s\n%s\n", e->pin, card,
                            e->card_signature, box);

    free(card);
    free(box);
    return text;
}

char *escrow_write(const struct escrow *e, const struct key *member)
{
    char signature[PUBKEY_SIGNATURE_MAX];
    char *text = statement(e), *whole;

    pubkey_sign(member, text, strlen(text), signature);
    whole = mem_printf("%s%s\n", text, signature);
    free(text);
    return whole;
}

static bool read_box(const char *base64, uint8_t out[ACCOUNT_BOX])
{
    uint8_t *box = NULL;
    size_t size = 0;
    bool is_box = base64_decode(base64, ACCOUNT_BOX, &box, &size) == 0 &&
                  size == ACCOUNT_BOX;

    if (is_box) {
        memcpy(out, box, size);
    }
    free(box);
    return is_box;
}

static bool parse(const char *text, struct escrow *out,
                  char signature[PUBKEY_SIGNATURE_MAX])
{
    char copy[ESCROW_TEXT_MAX];
    char *line[LINES];

    if (text == NULL || strnlen(text, sizeof copy) == sizeof copy) {
        return false;
    }
    memcpy(copy, text, strlen(text) + 1);
    if (lines_split(copy, line, LINES) != LINES ||
        strcmp(line[TITLE], ESCROW_TITLE) != 0 ||
        !lines_is_hex(line[PIN], sizeof out->pin - 1) ||
        strlen(line[CARD_SIGNATURE]) >= PUBKEY_SIGNATURE_MAX ||
        strlen(line[SIGNATURE]) >= PUBKEY_SIGNATURE_MAX) {
        return false;
    }
    memcpy(out->pin, line[PIN], sizeof out->pin);
    snprintf(out->card_signature, PUBKEY_SIGNATURE_MAX, "%s",
             line[CARD_SIGNATURE]);
    snprintf(signature, PUBKEY_SIGNATURE_MAX, "%s", line[SIGNATURE]);
    return read_box(line[BOX], out->box) &&
           card_unpack_known(line[CARD], &out->card, NULL) == 0;
}

bool escrow_parse(const char *text, struct escrow *out)
{
    char signature[PUBKEY_SIGNATURE_MAX];

    return parse(text, out, signature);
}

/* Takes `text`. */
static bool is_signed(char *text, const char *key, const char *signature)
{
    bool is_good = pubkey_check(key, text, strlen(text), signature);

    free(text);
    return is_good;
}

bool escrow_read(const char *text, struct escrow *out)
{
    char signature[PUBKEY_SIGNATURE_MAX];

    return parse(text, out, signature) &&
           is_signed(statement(out), out->card.key, signature) &&
           is_signed(card_text(&out->card), out->card.master,
                     out->card_signature);
}

bool escrow_is_of(const struct escrow *e, const struct card *card)
{
    return strcmp(e->card.id, card->id) == 0 &&
           strcmp(e->card.key, card->key) == 0;
}

bool escrow_fits(const struct escrow *e, const char *login_hash)
{
    return lines_is_hex(login_hash, CARD_HASH_SIZE - 1) &&
           account_fits(e->card.spare, login_hash, e->box);
}

size_t escrow_people(const struct roster *r,
                     const struct roster_member *out[ESCROW_GROUP_MAX])
{
    size_t count = 0;

    for (enum roster_role role = ROSTER_OWNER; role >= ROSTER_ADMIN; role--) {
        for (uint32_t i = 0; i < r->member_count && count < ESCROW_GROUP_MAX;
             i++) {
            if (r->members[i].role == role) {
                out[count++] = &r->members[i];
            }
        }
    }
    return count;
}
