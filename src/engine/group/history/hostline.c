/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/hostline.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/pubkey.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupplace.h"
#include "engine/local/profile/profile.h"
#include "trust/roster.h"
#include "util/mem.h"
#include "util/text.h"

#define OFFER_TEXT "p2p host 1\n%s\n" /* what is signed, with the line */

char *hostline_sign(const struct core *c, const struct invitation *own)
{
    char line[INVITATION_MAX], signature[PUBKEY_SIGNATURE_MAX];
    char *text;

    invitation_write(own, line);
    text = mem_printf(OFFER_TEXT, line);
    pubkey_sign(profile_key(c->profile), text, strlen(text), signature);
    free(text);
    return mem_printf("%s %s", line, signature);
}

static bool read_offer(const char *offer, const struct roster_member *by,
                       char line[INVITATION_MAX])
{
    size_t length = strcspn(offer, " ");
    bool is_signed;
    char *text;

    if (offer[length] != ' ' || length >= INVITATION_MAX) {
        return false;
    }
    snprintf(line, INVITATION_MAX, "%.*s", (int)length, offer);
    text = mem_printf(OFFER_TEXT, line);
    is_signed =
        pubkey_check(by->card.key, text, strlen(text), offer + length + 1);
    free(text);
    return is_signed;
}

/* Else the move would cut off the members who come from further away. */
static bool reaches_members(const struct roster *r, const char *line)
{
    const char *address = r->place.addresses[0];
    char name[TUNNEL_NAME_SIZE];
    struct invitation to;
    struct contact now;

    if (invitation_find(line, &to, NULL) < 0 || !to.is_tracker ||
        (groupplace_name(r, name) && invitation_reach(&to) != IPSCOPE_FAR)) {
        return false;
    }
    /* A name in the DHT does not replace an open port: not all can call it. */
    to.tracker_count -= tunnel_is_name(to.trackers[to.tracker_count - 1].host);
    return address == NULL || contact_parse_tracker(address, &now, NULL) < 0 ||
           invitation_reach(&to) >= invitation_scope(now.host);
}

const struct roster_member *hostline_find(const struct group *g, json_t *answer,
                                          const char *name,
                                          char line[INVITATION_MAX])
{
    const struct roster *r = group_roster(g);
    json_t *offers = json_object_get(answer, "offers");

    for (uint32_t i = 0; i < r->member_count; i++) {
        const struct roster_member *m = &r->members[i];
        const char *offer =
            json_string_value(json_object_get(offers, m->card.id));

        if (offer != NULL && (name == NULL || text_equal(name, m->card.name)) &&
            read_offer(offer, m, line) && reaches_members(r, line)) {
            return m;
        }
    }
    return NULL;
}
