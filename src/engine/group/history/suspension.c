/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/suspension.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "trust/chronicle.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* The notes, by the member's id: "outdated" has the number of his newest card,
 * "suspended" card number and id of who took him out. */

static const char *note_of(const struct suspension *s, const char *subject,
                           const char *id)
{
    return json_string_value(
        json_object_get(json_object_get(s->notes, subject), id));
}

static void set_note(struct suspension *s, const char *subject, const char *id,
                     const char *text)
{
    json_t *notes = json_object_get(s->notes, subject);

    if (text == NULL) {
        s->has_changed |= json_object_del(notes, id) == 0;
        return;
    }
    if (!json_is_object(notes)) {
        notes = json_object();
        json_object_set_new(s->notes, subject, notes);
    }
    json_object_set_new(notes, id, json_string(text));
    s->has_changed = true;
}

static bool is_outdated(const struct suspension *s, const char *id,
                        unsigned long number)
{
    const char *newest = note_of(s, "outdated", id);

    return newest != NULL && number < strtoul(newest, NULL, 10);
}

/* NULL also when he has a new password: it may have been his thief. */
static const struct roster_member *remover_of(const struct suspension *s,
                                              const char *id)
{
    const char *note = note_of(s, "suspended", id);
    const char *blank = note != NULL ? strchr(note, ' ') : NULL;
    const struct roster_member *by =
        blank != NULL ? roster_find(s->history->roster, blank + 1) : NULL;

    return by != NULL && by->card.number <= strtoul(note, NULL, 10) ? by : NULL;
}

bool suspension_holds(const struct suspension *s, const struct card *whom)
{
    return note_of(s, "suspended", whom->id) != NULL ||
           is_outdated(s, whom->id, whom->number);
}

bool suspension_is_by(const struct suspension *s,
                      const struct roster_member *who, const struct card *whom)
{
    const struct roster_member *by = remover_of(s, whom->id);

    return by != NULL && by == who;
}

static char *name_remover(const struct card *by)
{
    return mem_printf("%" PRIu32 " %s", by->number, by->id);
}

void suspension_add(struct suspension *s, const struct card *by,
                    const struct card *whom)
{
    char *remover = name_remover(by);

    set_note(s, "suspended", whom->id, remover);
    free(remover);
}

/* Whom our entry took out, or NULL. Who leaves may come back by himself. */
static const char *removed_by(const struct suspension *s, uint32_t number)
{
    const struct deed *d = chronicle_deed(s->chronicle, number);

    return d->entry->act == ENTRY_REMOVE && strcmp(d->by->id, d->about->id) != 0
               ? d->about->id
               : NULL;
}

/* Let an entry act as if it came next. `removers` gets the note for it. */
static void try_entry(struct roster *trial, struct entry entry,
                      struct map *removers)
{
    const struct roster_member *by;

    entry.previous = trial->head;
    entry.is_known = true;
    if (roster_apply(trial, &entry, NULL) < 0 || entry.act != ENTRY_REMOVE) {
        return;
    }
    by = roster_find_signer(trial, entry.signer);
    if (by != NULL) {
        free(
            map_put_text(removers, entry.argument[0], name_remover(&by->card)));
    }
}

/* `there`: he after the other history; NULL when he is out. */
static void judge(struct suspension *s, const struct card *whom,
                  const struct roster_member *there, const char *remover)
{
    if (there != NULL && there->card.number > whom->number &&
        !is_outdated(s, whom->id, there->card.number)) {
        char *number = mem_printf("%" PRIu32, there->card.number);

        set_note(s, "outdated", whom->id, number);
        free(number);
    }
    if (remover == NULL) {
        return;
    }
    if (there != NULL) { /* he was let in again */
        if (text_equal(remover, note_of(s, "suspended", whom->id))) {
            set_note(s, "suspended", whom->id, NULL);
        }
    } else if (note_of(s, "suspended", whom->id) == NULL) {
        set_note(s, "suspended", whom->id, remover);
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("%s was removed in another history of %s, and gets "
                      "nothing from you"),
                    whom->name, s->group);
    }
}

void suspension_learn(struct suspension *s, const struct history *other,
                      uint32_t parted)
{
    const struct roster *r = s->history->roster;
    struct roster *trial = roster_copy(r);
    struct map *removers = map_new();

    trial->count = parted; /* he may have filled ours */
    for (uint32_t i = parted; i < other->roster->count; i++) {
        try_entry(trial, *other->entries[i], removers);
    }
    /* Who was taken out here, too, and is in, was let in again since. */
    for (uint32_t i = parted; i < r->count; i++) {
        if (removed_by(s, i) != NULL) {
            free(map_remove_text(removers, removed_by(s, i)));
        }
    }
    for (uint32_t i = 0; i < r->member_count; i++) {
        const struct card *whom = &r->members[i].card;

        judge(s, whom, roster_find(trial, whom->id),
              map_get_text(removers, whom->id));
    }
    map_free(removers, free);
    roster_free(trial);
}

void suspension_review(struct suspension *s, uint32_t from, bool has_quarrel)
{
    const struct roster *r = s->history->roster;

    for (uint32_t i = from; i < r->count; i++) {
        if (removed_by(s, i) != NULL) {
            set_note(s, "suspended", removed_by(s, i), NULL);
        }
    }
    for (uint32_t i = 0; i < r->member_count && !has_quarrel; i++) {
        const struct roster_member *whom = &r->members[i];
        const struct roster_member *by = remover_of(s, whom->card.id);

        if (by == NULL || by->role < ROSTER_ADMIN ||
            (by->role == ROSTER_ADMIN && whom->role >= ROSTER_ADMIN)) {
            set_note(s, "suspended", whom->card.id, NULL);
        }
    }
}
