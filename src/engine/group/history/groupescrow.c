/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupescrow.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "trust/escrow.h"
#include "util/text.h"

#define ESCROWS "escrows" /* user id -> text */
#define HOLDERS "holders" /* user id -> our member key */

/* That of the group's tracker is settled, if two computers changed the password
 * at once. */
static const struct deposit *own_deposit(const struct group *g)
{
    const struct identity *own = profile_identity(g->core->profile);
    const struct deposit *best = NULL;

    for (size_t n = 0; n < own->count; n++) {
        const struct deposit *d = &own->deposits[n];

        if (d->spare.is_there &&
            (best == NULL || strcmp(d->pin, g->pin) == 0)) {
            best = d;
        }
    }
    return best;
}

bool groupescrow_is_possible(const struct group *g)
{
    return own_deposit(g) != NULL;
}

static void add_own(const struct group *g, json_t *escrows)
{
    const struct deposit *d = own_deposit(g);
    struct escrow e;
    char *text;

    if (d == NULL || group_me(g)->role < ROSTER_ADMIN) {
        return;
    }
    e.card = d->card;
    memcpy(e.pin, d->pin, sizeof e.pin);
    memcpy(e.card_signature, d->signature, sizeof e.card_signature);
    memcpy(e.box, d->spare.sealed, sizeof e.box);
    text = escrow_write(&e, profile_key(g->core->profile));
    json_object_set_new(escrows, e.card.id, json_string(text));
    free(text);
}

const char *groupescrow_get(const struct group *g, const struct card *of,
                            struct escrow *out)
{
    const char *text = group_note(g, ESCROWS, of->id);

    return escrow_parse(text, out) && escrow_is_of(out, of) ? text : NULL;
}

/* Drop what no longer counts, and add what is missing from `offered`. The first
 * of a password stays, so that a thief cannot spoil it. True after a change. */
static bool update(struct group *g, json_t *offered)
{
    const struct roster_member *people[ESCROW_GROUP_MAX];
    size_t count = escrow_people(group_roster(g), people);
    json_t *kept = json_object();
    bool has_changed = false;

    for (size_t i = 0; i < count; i++) {
        const struct card *of = &people[i]->card;
        const char *fresh = json_string_value(json_object_get(offered, of->id));
        struct escrow e;
        const char *text = groupescrow_get(g, of, &e);

        if (text == NULL && escrow_read(fresh, &e) && escrow_is_of(&e, of)) {
            text = fresh;
            has_changed = true;
        }
        if (text != NULL) {
            json_object_set_new(kept, of->id, json_string(text));
        }
    }
    has_changed |= json_object_size(kept) != group_count_notes(g, ESCROWS);
    if (has_changed) {
        json_object_set(g->notes, ESCROWS, kept);
        group_save_notes(g);
    }
    json_decref(kept);
    return has_changed;
}

static void hear(struct group *g, json_t *news)
{
    const struct roster *r = group_roster(g);
    json_t *holders = json_object_get(news, "holders");

    if (group_me(g) == NULL || group_is_damaged(g)) {
        return;
    }
    for (uint32_t i = 0; i < r->member_count; i++) {
        if (json_object_get(holders, r->members[i].card.id) != NULL) {
            group_set_note(g, HOLDERS, r->members[i].card.id,
                           group_me(g)->card.key);
        }
    }
    if (json_object_size(json_object_get(news, "escrows")) > 0 &&
        update(g, json_object_get(news, "escrows"))) {
        groupescrow_sync(g); /* as a receipt */
    }
}

static void on_exchanged(void *arg, int code, const char *text, json_t *result)
{
    (void)text;
    if (code == 0) {
        hear(arg, result);
    }
}

/* At every member of a cluster, since each has its own memory. */
void groupescrow_sync(struct group *g)
{
    json_t *escrows;

    (void)update(g, NULL);
    if (g->core->session == NULL || group_me(g) == NULL) {
        return;
    }
    escrows = json_object();
    json_object_update(escrows, json_object_get(g->notes, ESCROWS));
    add_own(g, escrows);
    session_call_all(g->core->session, g->pin, "group.escrows",
                     json_pack("{s:s,s:o}", "group", group_roster(g)->name,
                               "escrows", escrows),
                     on_exchanged, g);
}

void groupescrow_push(struct core *c, const char *pin, json_t *params)
{
    struct group *g = group_find_id(
        c, json_string_value(json_object_get(params, "group_id")));

    if (g != NULL && strcmp(g->pin, pin) == 0) {
        hear(g, params);
    }
}

bool groupescrow_is_held_by(const struct group *g, const char *user_id)
{
    return text_equal(group_note(g, HOLDERS, user_id),
                      profile_card(g->core->profile)->key);
}
