/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/history.h"

#include <stdlib.h>
#include <string.h>

#include "util/err.h"
#include "util/mem.h"

struct history *history_new(void)
{
    struct history *h = mem_calloc(1, sizeof *h);

    h->roster = roster_new();
    return h;
}

void history_free(struct history *h)
{
    uint32_t i;

    if (h == NULL) {
        return;
    }
    for (i = 0; i < h->roster->count; i++) {
        entry_free(h->entries[i]);
    }
    free(h->entries);
    roster_free(h->roster);
    free(h);
}

/* Room is doubled, so that a long history costs no copy for each entry. */
static void make_room(struct history *h)
{
    uint32_t count = h->roster->count;

    if ((count & (count - 1)) == 0) {
        h->entries = mem_resize(h->entries, count == 0 ? 1 : (size_t)count * 2,
                                sizeof(struct entry *));
    }
}

int history_add(struct history *h, struct entry *entry, struct err *e)
{
    int rv = roster_apply(h->roster, entry, e);

    if (rv < 0) {
        entry_free(entry);
        return rv;
    }
    h->roster->count--;
    make_room(h);
    h->entries[h->roster->count++] = entry;
    return 0;
}

int history_read(struct history *h, const char *text, const char *signature,
                 struct err *e)
{
    struct entry *entry;
    int rv = entry_read(text, signature, &entry, e);

    return rv < 0 ? rv : history_add(h, entry, e);
}

/* Who is an owner only in the other history has no say here. */
static bool is_our_owner(const struct history *known, const char *master)
{
    uint32_t i;

    for (i = 0; i < known->roster->member_count; i++) {
        const struct roster_member *m = &known->roster->members[i];

        if (m->role == ROSTER_OWNER && strcmp(m->card.master, master) == 0) {
            return true;
        }
    }
    return false;
}

/* Does an owner of `known` say in `other` that that one counts? */
static bool is_given_up(const struct history *known,
                        const struct history *other, uint32_t parted)
{
    uint32_t i;

    for (i = parted; i < other->roster->count; i++) {
        const struct entry *entry = other->entries[i];

        if (entry->act == ENTRY_SETTLE &&
            strcmp(entry->argument[0], known->entries[parted]->hash) == 0 &&
            is_our_owner(known, entry->signer)) {
            return true;
        }
    }
    return false;
}

bool history_is_routine(const struct history *h, uint32_t number)
{
    const struct entry *entry = h->entries[number];

    while (number-- > 0 &&
           (entry->act == ENTRY_MEET || entry->act == ENTRY_UNINVITE)) {
        const struct entry *before = h->entries[number];

        if (entry->act == ENTRY_MEET && before->act == ENTRY_MEET) {
            return strcmp(before->argument[0], entry->argument[0]) == 0;
        }
        if (entry->act == ENTRY_UNINVITE && before->act == ENTRY_INVITE &&
            strcmp(before->argument[0], entry->argument[0]) == 0) {
            return strtoll(before->argument[3], NULL, 10) <= entry->time;
        }
    }
    return false;
}

/* The role counts as `known` has it, whatever `other` grants. The key may be
 * that of a newer card in `other`. */
static bool is_our_admin(const struct history *known,
                         const struct history *other, const char *signer)
{
    const struct roster_member *m = roster_find_signer(known->roster, signer);

    if (m == NULL && (m = roster_find_signer(other->roster, signer)) != NULL) {
        m = roster_find(known->roster, m->card.id);
    }
    return m != NULL && m->role >= ROSTER_ADMIN;
}

/* Routine entries change no member, so that admin could sign the same move
 * after them. */
static bool yields_to_move(const struct history *known,
                           const struct history *other, uint32_t parted)
{
    bool has_moved = false;

    for (uint32_t i = parted; i < known->roster->count; i++) {
        if (!history_is_routine(known, i)) {
            return false;
        }
    }
    for (uint32_t i = parted; i < other->roster->count; i++) {
        const struct entry *entry = other->entries[i];

        has_moved |=
            entry->act == ENTRY_MEET &&
            strcmp(entry->argument[0], known->roster->place.pin) != 0 &&
            is_our_admin(known, other, entry->signer);
    }
    return has_moved;
}

/* Two owners may settle at once, each for his side: then the lower hash counts,
 * so that all who hear of both end at the same one. Histories without a common
 * entry are two groups, which nobody can make one. */
static bool is_settled(const struct history *known, const struct history *other,
                       uint32_t parted)
{
    return parted > 0 && is_given_up(known, other, parted) &&
           (!is_given_up(other, known, parted) ||
            strcmp(other->entries[parted]->hash, known->entries[parted]->hash) <
                0);
}

enum history_relation history_compare(const struct history *known,
                                      const struct history *other,
                                      uint32_t *parted)
{
    uint32_t ours = known->roster->count, theirs = other->roster->count;
    uint32_t i = 0;

    while (i < ours && i < theirs &&
           strcmp(known->entries[i]->hash, other->entries[i]->hash) == 0) {
        i++;
    }
    *parted = i;
    if (i == ours || i == theirs) {
        return ours == theirs  ? HISTORY_SAME
               : ours < theirs ? HISTORY_LONGER
                               : HISTORY_SHORTER;
    }
    return is_settled(known, other, i) || yields_to_move(known, other, i)
               ? HISTORY_SETTLED
               : HISTORY_PARTED;
}

bool history_has(const struct history *h, uint32_t number, const char *hash)
{
    return h != NULL && number < h->roster->count &&
           strcmp(h->entries[number]->hash, hash) == 0;
}

/* `*rival` becomes the first `number` entries of `base`, and `entry`. */
static int branch(const struct history *base, struct history **rival,
                  uint32_t number, struct entry *entry, struct err *e)
{
    struct history *h = history_new();
    struct entry *copy;
    int rv;

    for (uint32_t i = 0; i < number; i++) {
        if (entry_read_known(base->entries[i]->text,
                             base->entries[i]->signature, &copy, NULL) == 0) {
            (void)history_add(h, copy, NULL); /* it was taken once */
        }
    }
    rv = history_add(h, entry, e);
    if (rv < 0) {
        history_free(h);
        return rv;
    }
    history_free(*rival);
    *rival = h;
    return HISTORY_PARTED;
}

int history_offer(struct history *known, struct history **rival,
                  uint32_t number, struct entry *entry, struct err *e)
{
    bool is_ours = history_has(known, number - 1, entry->previous);
    struct history *base = is_ours ? known : *rival;
    int rv;

    if (history_has(known, number, entry->hash)) {
        rv = HISTORY_SAME;
    } else if (history_has(*rival, number, entry->hash)) {
        rv = HISTORY_PARTED;
    } else if (!history_has(base, number - 1, entry->previous)) {
        rv = err_set(e, P2P_EAGAIN, "the group has changed");
    } else if (number < base->roster->count) {
        return branch(base, rival, number, entry, e);
    } else {
        rv = history_add(base, entry, e);
        return rv < 0 ? rv : is_ours ? HISTORY_LONGER : HISTORY_PARTED;
    }
    entry_free(entry);
    return rv;
}
