/* SPDX-License-Identifier: MIT */
/* An invitation that is found in a text can be written and found again. Of a
 * host offer, "LINE SIGNATURE", only a line that was signed whole is taken. */
#include "config.h"

#include <string.h>

#include "engine/group/history/hostline.h"
#include "tests/fuzz/fuzz.h"
#include "trust/invitation.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/mem.h"

static struct roster_member member = {.card = {.id = "id"}};
static char *signed_text; /* of the last signature that fitted */

const struct roster *__wrap_group_roster(const struct group *g);
bool __wrap_pubkey_check(const char *key, const void *data, size_t size,
                         const char *signature);

const struct roster *__wrap_group_roster(const struct group *g)
{
    static const struct roster r = {.members = &member, .member_count = 1};

    (void)g;
    return &r;
}

/* One signature fits all, so that changed lines get past it. */
bool __wrap_pubkey_check(const char *key, const void *data, size_t size,
                         const char *signature)
{
    REQUIRE(key == member.card.key && signed_text == NULL);
    if (strcmp(signature, "good") == 0) {
        signed_text = mem_strndup(data, size);
    }
    return signed_text != NULL;
}

static void try_offer(const char *offer)
{
    json_t *answer = json_pack("{s:{s:o}}", "offers", member.card.id,
                               json_string_nocheck(offer));
    char line[INVITATION_MAX];
    struct invitation to;

    if (hostline_find(NULL, answer, NULL, line) != NULL) {
        char *whole = mem_printf("%s good", line);
        char *text = mem_printf("p2p host 1\n%s\n", line);

        REQUIRE(strcmp(whole, offer) == 0);
        REQUIRE(signed_text != NULL && strcmp(signed_text, text) == 0);
        REQUIRE(invitation_find(line, &to, NULL) == 0 && to.is_tracker);
        free(text);
        free(whole);
    }
    mem_set_string(&signed_text, NULL);
    json_decref(answer);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = malloc(size + 1);
    char line[INVITATION_MAX];
    struct invitation first, again;
    struct err e;

    REQUIRE(text != NULL);
    if (size > 0) {
        memcpy(text, data, size);
    }
    text[size] = '\0';
    if (invitation_find(text, &first, &e) == 0) {
        REQUIRE(first.tracker_count > 0);
        invitation_write(&first, line);
        REQUIRE(invitation_find(line, &again, &e) == 0);
        REQUIRE(memcmp(&first, &again, sizeof first) == 0);
    }
    try_offer(text);
    free(text);
    return 0;
}
