/* SPDX-License-Identifier: MIT */
/* The texts that people sign: entries, cards, escrows and listings. Each has
 * one spelling only, and an entry that is refused leaves the roster as it was.
 *
 * Input: such texts with a NUL between them; the entries make one history.
 * Signatures and the hash of the entry before are left out or made to fit,
 * since they would stop every run at its first change.
 */
#include "config.h"

#include <string.h>

#include "crypto/cert.h"
#include "tests/fuzz/fuzz.h"
#include "trust/chronicle.h"
#include "trust/escrow.h"
#include "trust/listing.h"
#include "util/mem.h"

static void try_card(const char *text)
{
    struct card c;

    if (card_parse(text, &c, NULL) == 0) {
        char *again = card_text(&c);

        REQUIRE(strcmp(again, text) == 0);
        free(again);
    }
}

static void try_listing(const char *text)
{
    static struct key *k;
    char signer[PUBKEY_SIZE], signature[PUBKEY_SIGNATURE_MAX];
    struct listing l;

    if (strncmp(text, "p2p item", strlen("p2p item")) != 0) {
        return; /* signing is slow */
    }
    k = k != NULL ? k : key_new();
    pubkey_of(k, signer);
    pubkey_sign(k, text, strlen(text), signature);
    if (listing_read(text, signer, signature, &l, NULL) == 0) {
        char *again = listing_text(&l);

        REQUIRE(strcmp(again, text) == 0);
        free(again);
    }
}

static void try_escrow(const char *text)
{
    static struct key *k;
    struct escrow a, b;

    if (escrow_parse(text, &a)) {
        char *again;

        k = k != NULL ? k : key_new();
        again = escrow_write(&a, k);
        REQUIRE(escrow_parse(again, &b) && escrow_is_of(&b, &a.card));
        REQUIRE(strcmp(a.pin, b.pin) == 0 &&
                memcmp(a.box, b.box, sizeof a.box) == 0);
        REQUIRE(!escrow_read(again, &b)); /* a stranger has signed it */
        free(again);
    }
}

static void try_entry(struct history *h, char *text)
{
    char *previous = strchr(text, '\n');
    uint32_t count = h->roster->count, members = h->roster->member_count;
    struct entry *entry;

    if (previous != NULL && strlen(previous) >= ENTRY_HASH_SIZE) {
        memcpy(previous + 1, h->roster->head, ENTRY_HASH_SIZE - 1);
    }
    if (entry_read_known(text, "AAAA", &entry, NULL) < 0) {
        return;
    }
    if (history_add(h, entry, NULL) == 0) {
        REQUIRE(roster_owners(h->roster) > 0);
    } else {
        REQUIRE(h->roster->count == count);
        REQUIRE(h->roster->member_count == members);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *texts = mem_calloc(size + 1, 1);
    struct history *h = history_new();
    struct chronicle *chronicle = chronicle_new(h);

    if (size > 0) {
        memcpy(texts, data, size);
    }
    for (size_t at = 0; at < size; at += strlen(texts + at) + 1) {
        try_card(texts + at);
        try_escrow(texts + at);
        try_listing(texts + at);
        try_entry(h, texts + at);
    }
    for (uint32_t i = 0; i < h->roster->count; i++) {
        REQUIRE(chronicle_deed(chronicle, i)->by != NULL);
    }
    chronicle_free(chronicle);
    history_free(h);
    free(texts);
    return 0;
}
