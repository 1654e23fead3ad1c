/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/formertracker.h"

#include <string.h>

#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/groupnote.h"
#include "engine/group/history/groupplace.h"
#include "util/err.h"
#include "util/map.h"
#include "util/text.h"

enum {
    FORMER_ENTRIES = 8 /* the move, and cards or removals just before it */
};

void formertracker_retire_name(struct core *c, const char *pin)
{
    char name[TUNNEL_NAME_SIZE];
    const struct group *g;
    size_t cursor = 0;

    if (c->session == NULL || pin == NULL) {
        return;
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (g->damage == NULL && text_equal(g->pin, pin) &&
            (groupplace_name(g->history->roster, name) ||
             groupplace_source(c, g) == NULL)) {
            return;
        }
    }
    session_dht_retire(c->session, pin);
}

static void on_told(void *arg, int code, const char *text, json_t *result)
{
    struct group *g = arg;

    (void)text;
    (void)result;
    if (code != P2P_ECANCELED && code != P2P_ENOTRACKER &&
        code != P2P_ENOMAJORITY) {
        formertracker_retire_name(g->core, group_note(g, "group", "former"));
        group_set_note(g, "group", "former", NULL);
    }
}

static uint32_t find_move(const struct group *g)
{
    struct entry *const *entries = g->history->entries;
    uint32_t left = 0;

    for (uint32_t i = 0; i < g->history->roster->count; i++) {
        if (entries[i]->act == ENTRY_MEET &&
            strcmp(entries[i]->argument[0], g->pin) != 0) {
            left = 0;
        } else if (entries[i]->act == ENTRY_MEET && left == 0) {
            left = i;
        }
    }
    return left;
}

/* group.settle appends as group.write does, and also replaces a branch that
 * yields. Never from the first entry: that would make a deleted group anew. */
void formertracker_tell(struct group *g)
{
    struct session *s = g->core->session;
    const char *pin = group_note(g, "group", "former");
    const uint32_t move = pin != NULL ? find_move(g) : 0;
    uint32_t count = move < FORMER_ENTRIES ? move : FORMER_ENTRIES;
    const uint32_t from = move + 1 - count;

    if (count > 0 && s != NULL && session_is_in_at(s, pin)) {
        session_write(
            s, pin, "group.settle",
            entries_pack(g->id, from, g->history->entries + from, &count),
            on_told, g);
    }
}

/* A history names only trackers that were moved to or hosted at home, so the
 * note "left" has the others. */
static bool has_left(const struct group *g, const char *pin)
{
    const char *note = group_note(g, "left", pin);
    struct entry *const *entries = g->history->entries;
    bool was_there = text_equal(group_note(g, "group", "former"), pin);

    for (uint32_t i = 0; i < g->history->roster->count; i++) {
        was_there |= entries[i]->act == ENTRY_MEET &&
                     strcmp(entries[i]->argument[0], pin) == 0;
    }
    return strcmp(g->pin, pin) != 0 &&
           (note != NULL ? strcmp(note, "yes") == 0 : was_there);
}

static struct group *find_leaver(const struct core *c, const char *pin)
{
    struct group *g;
    size_t cursor = 0;

    do {
        g = map_next(c->groups, &cursor, NULL, NULL);
    } while (g != NULL && !has_left(g, pin));
    return g;
}

const char *formertracker_find_substitute(const struct core *c)
{
    const char *primary = session_pin(c->session);
    const struct group *g = primary != NULL ? find_leaver(c, primary) : NULL;
    size_t cursor = 0;

    while (g != NULL && find_leaver(c, g->pin) != NULL) {
        g = map_next(c->groups, &cursor, NULL, NULL);
    }
    return g != NULL ? g->pin : NULL;
}

void formertracker_accept(struct core *c, const char *pin)
{
    struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (has_left(g, pin)) {
            group_set_note(g, "left", pin, "accepted");
        }
    }
}
