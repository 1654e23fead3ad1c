/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/formertracker.h"

#include <string.h>

#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/groupnote.h"
#include "util/err.h"

enum {
    FORMER_ENTRIES = 8 /* the move, and cards or removals just before it */
};

static void on_told(void *arg, int code, const char *text, json_t *result)
{
    (void)text;
    (void)result;
    if (code != P2P_ECANCELED && code != P2P_ENOTRACKER &&
        code != P2P_ENOMAJORITY) {
        group_set_note(arg, "group", "former", NULL);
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
