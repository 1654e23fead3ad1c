/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/listing.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "trust/lines.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/twin.h"

enum { TITLE, GROUP, BY, NAME, HASH, SIZE, SERIAL, ENTRIES, LINES };

char *listing_text(const struct listing *l)
{
    return mem_printf(
        "p2p item 1\n%s\n%s\n%s\n%s\n%" PRIu64 "\n%" PRIu64 "\n%" PRIu32 "\n",
        l->group, l->by, l->name, l->hash, l->size, l->serial, l->entries);
}

void listing_sign(struct listing *l, const struct key *k)
{
    char *text = listing_text(l);

    pubkey_of(k, l->signer);
    pubkey_sign(k, text, strlen(text), l->signature);
    free(text);
}

static bool take(char *const *line, struct listing *out)
{
    uint64_t entries;

    memset(out, 0, sizeof *out);
    if (strcmp(line[TITLE], "p2p item 1") != 0 ||
        !lines_is_hex(line[GROUP], ENTRY_HASH_SIZE - 1) ||
        !lines_is_hex(line[BY], CARD_ID_SIZE - 1) ||
        !text_is_component(line[NAME], strlen(line[NAME])) ||
        !lines_is_hex(line[HASH], CARD_HASH_SIZE - 1) ||
        !lines_number(line[SIZE], INT64_MAX, &out->size) ||
        !lines_number(line[SERIAL], INT64_MAX, &out->serial) ||
        !lines_number(line[ENTRIES], UINT32_MAX, &entries)) {
        return false;
    }
    memcpy(out->group, line[GROUP], ENTRY_HASH_SIZE);
    memcpy(out->by, line[BY], CARD_ID_SIZE);
    memcpy(out->name, line[NAME], strlen(line[NAME]));
    memcpy(out->hash, line[HASH], CARD_HASH_SIZE);
    out->entries = (uint32_t)entries;
    return true;
}

int listing_read_known(const char *text, const char *signer,
                       const char *signature, struct listing *out,
                       struct err *e)
{
    size_t length = strnlen(text, LISTING_TEXT_MAX);
    char copy[LISTING_TEXT_MAX];
    char *line[LINES];

    if (length == LISTING_TEXT_MAX) {
        return err_set(e, P2P_ETOOBIG, "the line of the file is too long");
    }
    memcpy(copy, text, length + 1);
    if (lines_split(copy, line, LINES) != LINES || !take(line, out) ||
        !pubkey_is_valid(signer) || strlen(signature) >= PUBKEY_SIGNATURE_MAX) {
        return err_set(e, P2P_EINVAL, "this is no line of a group's file");
    }
    memcpy(out->signer, signer, PUBKEY_SIZE);
    memcpy(out->signature, signature, strlen(signature));
    return 0;
}

int listing_read(const char *text, const char *signer, const char *signature,
                 struct listing *out, struct err *e)
{
    int rv = listing_read_known(text, signer, signature, out, e);

    if (rv == 0 && !pubkey_check(signer, text, strlen(text), signature)) {
        return err_set(e, P2P_EVERIFY, "the signature of the file is wrong");
    }
    return rv;
}

bool listing_is_signed(const struct listing *l)
{
    char *text = listing_text(l);
    struct listing read;
    int rv = listing_read(text, l->signer, l->signature, &read, NULL);

    free(text);
    return rv == 0;
}

bool listing_equal(const struct listing *a, const struct listing *b)
{
    return a->size == b->size && a->serial == b->serial &&
           a->entries == b->entries && strcmp(a->group, b->group) == 0 &&
           strcmp(a->by, b->by) == 0 && strcmp(a->name, b->name) == 0 &&
           strcmp(a->hash, b->hash) == 0 && strcmp(a->signer, b->signer) == 0 &&
           strcmp(a->signature, b->signature) == 0;
}

const char *listing_name_in(const char *words)
{
    const char *slash = strrchr(words, '/');

    return slash != NULL ? slash + 1 : words;
}

bool listing_is_by(const struct listing *l, const char *publisher,
                   const char *words)
{
    const char *name = listing_name_in(words);
    size_t length = name == words ? 0 : (size_t)(name - words) - 1;
    char *user;
    bool is_by;

    if (name == words || (length >= LISTING_HASH_SHORT &&
                          strncmp(words, l->hash, length) == 0)) {
        return true;
    }
    user = mem_strndup(words, length);
    is_by = twin_equal(user, publisher);
    free(user);
    return is_by;
}

bool listing_is_called(const struct listing *l, const char *publisher,
                       const char *words)
{
    return strcmp(listing_name_in(words), l->name) == 0 &&
           listing_is_by(l, publisher, words);
}

enum listing_state listing_state(const struct listing *l,
                                 const struct roster *r)
{
    const struct roster_member *m = roster_find_key(r, l->signer);

    if (strcmp(l->group, r->group) != 0) {
        return LISTING_UNKNOWN;
    }
    if (l->entries > r->count) {
        return LISTING_AHEAD;
    }
    return m != NULL && m->role >= ROSTER_MEMBER ? LISTING_COUNTS
                                                 : LISTING_UNKNOWN;
}

bool listing_is_by_author(const struct listing *l, const struct roster *r)
{
    return listing_state(l, r) == LISTING_COUNTS &&
           strcmp(roster_find_key(r, l->signer)->card.id, l->by) == 0;
}
