/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupnews.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/groupnote.h"
#include "engine/local/profile/profile.h"
#include "trust/chronicle.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    GROUPNEWS_RECENT = 16,       /* changes that are told after a time away */
    GROUPNEWS_DIFFERENCES = 120, /* bytes of them in a warning */
};

/* ---- Sentences --------------------------------------------------------- */

static char *role_sentence(const struct deed *d)
{
    const char *by = d->by->name, *about = d->about->name;

    switch (roster_role_from(d->entry->argument[1])) {
    case ROSTER_OWNER:
        return mem_printf(_("%s made %s an owner"), by, about);
    case ROSTER_ADMIN:
        return mem_printf(_("%s made %s an admin"), by, about);
    case ROSTER_MEMBER:
        return mem_printf(_("%s made %s a member"), by, about);
    default:
        return mem_printf(_("%s made %s a reader"), by, about);
    }
}

char *groupnews_sentence(const struct deed *d)
{
    const char *by = d->by->name;

    switch (d->entry->act) {
    case ENTRY_CREATE:
        return mem_printf(_("%s started the group"), by);
    case ENTRY_ADD:
        return d->invitation != NULL
                   ? mem_printf(_("%s joined with an invitation from %s"),
                                d->about->name, by)
                   : mem_printf(_("%s let %s in"), by, d->about->name);
    case ENTRY_ROLE:
        return role_sentence(d);
    case ENTRY_REMOVE:
        return strcmp(d->by->id, d->about->id) == 0
                   ? mem_printf(_("%s left the group"), by)
                   : mem_printf(_("%s removed %s"), by, d->about->name);
    case ENTRY_INVITE:
        return mem_printf(_("%s made the invitation %.8s"), by, d->entry->hash);
    case ENTRY_UNINVITE:
        return mem_printf(_("%s revoked the invitation %.8s"), by,
                          d->invitation->hash);
    case ENTRY_CARD:
        return mem_printf(_("%s changed the password"), by);
    case ENTRY_MEET:
        return mem_printf(_("%s moved the group to the tracker %s"), by,
                          d->entry->argument[1]);
    case ENTRY_SETTLE:
        return mem_printf(_("%s decided that this history is the valid one"),
                          by);
    default:
        return mem_printf(_("%s deleted the group"), by);
    }
}

/* ---- Changes ----------------------------------------------------------- */

static bool is_me(const struct core *c, const struct card *who)
{
    return who != NULL && strcmp(who->id, profile_user_id(c->profile)) == 0;
}

/* Every use of the user's invitations is told, since it may be a stranger's. */
static void tell_deed(struct core *c, const char *group, const struct deed *d,
                      bool is_recent)
{
    enum entry_act act = d->entry->act;
    char *sentence;

    if (is_me(c, d->by) && act == ENTRY_ADD && d->invitation != NULL) {
        struct event *e = event_notice(NOTICE_DONE);

        e->group = mem_strdup(group);
        e->user = mem_strdup(d->about->name);
        e->text = mem_printf(_("%s joined with your invitation of %s."),
                             d->about->name,
                             moment_of(d->invitation->time, e->time).brief);
        core_post(c, e);
    } else if (is_recent && !is_me(c, d->by) &&
               (act == ENTRY_SETTLE || act == ENTRY_REMOVE ||
                (act == ENTRY_ROLE && is_me(c, d->about)))) {
        sentence = groupnews_sentence(d);
        core_notice(c, NOTICE_INFO, group, NULL, "%s: %s", group, sentence);
        free(sentence);
    }
}

/* Who did it himself knows. */
static void tell_end(struct core *c, const char *group, const struct roster *r,
                     struct chronicle *chronicle)
{
    const struct deed *d =
        r->is_deleted ? chronicle_deed(chronicle, r->count - 1)
                      : chronicle_last(chronicle, profile_user_id(c->profile));

    if (d == NULL || !is_me(c, d->by)) {
        core_notice(c, NOTICE_WARNING, group, NULL,
                    r->is_deleted ? _("The group %s was deleted")
                                  : _("You are no longer a member of %s"),
                    group);
    }
}

/* Whether the last entry adds the first person who could be a second owner.
 * Readers do not count. */
static bool has_first_friend_joined(const struct history *h)
{
    const struct roster *r = h->roster;
    uint32_t readers = 0;

    for (uint32_t i = 0; i < r->member_count; i++) {
        readers += r->members[i].role == ROSTER_READER;
    }
    return h->entries[r->count - 1]->act == ENTRY_ADD &&
           r->members[r->member_count - 1].role != ROSTER_READER &&
           r->past_count - readers == 2;
}

void groupnews_changed(struct core *c, const char *group,
                       const struct history *h, struct chronicle *chronicle,
                       uint32_t from, bool was_in)
{
    const struct roster *r = h->roster;
    const struct roster_member *me =
        roster_find(r, profile_user_id(c->profile));

    if (!was_in) {
        return;
    }
    if (me == NULL || r->is_deleted) {
        tell_end(c, group, r, chronicle);
        return;
    }
    /* It is asked when it can be answered. */
    if (me->role == ROSTER_OWNER && has_first_friend_joined(h)) {
        core_warn(c, 0, "one_owner", group,
                  _("You are the only owner of %s. If you lose your password, "
                    "nobody can choose admins or delete the group any more."),
                  group);
    }
    for (uint32_t i = from; i < r->count; i++) {
        tell_deed(c, group, chronicle_deed(chronicle, i),
                  r->count - i <= GROUPNEWS_RECENT);
    }
}

/* ---- Two histories ----------------------------------------------------- */

/* Takes `words`; what has no room is left out. */
static void add_difference(struct buf *list, char *words)
{
    (void)buf_printf(list, "%s%s", buf_length(list) > 0 ? ", " : "", words);
    free(words);
}

static void list_differences(const struct roster *ours,
                             const struct roster *other, struct buf *list)
{
    for (uint32_t i = 0; i < other->member_count; i++) {
        const struct card *who = &other->members[i].card;
        const struct roster_member *known = roster_find(ours, who->id);

        if (known == NULL) {
            add_difference(list, mem_printf(roster_left(ours, who->id) > 0
                                                ? _("%s is still a member")
                                                : _("%s joined"),
                                            who->name));
        } else if (known->role != other->members[i].role) {
            add_difference(list,
                           mem_printf(_("%s has another role"), who->name));
        } else if (known->card.number != who->number) {
            add_difference(list,
                           mem_printf(_("%s has another password"), who->name));
        }
    }
    for (uint32_t i = 0; i < ours->member_count; i++) {
        if (roster_find(other, ours->members[i].card.id) == NULL) {
            add_difference(list, mem_printf(_("%s is not a member"),
                                            ours->members[i].card.name));
        }
    }
}

static char *what_happened(const char *group, const char *who,
                           const struct history *ours,
                           const struct history *other)
{
    char *text;
    struct buf list;
    uint32_t parted;

    buf_init(&list, GROUPNEWS_DIFFERENCES);
    if (other != NULL) {
        list_differences(ours->roster, other->roster, &list);
    }
    if (other == NULL || buf_length(&list) == 0) {
        text = mem_printf(_("%s shows another history of %s than you know."),
                          who, group);
    } else {
        history_compare(ours, other, &parted);
        text = mem_printf(
            _("%s shows other members of %s than you know. Since %s "
              "it says: %.*s."),
            who, group,
            moment_of(other->entries[parted]->time, clock_wall()).brief,
            (int)buf_length(&list), (const char *)buf_head(&list));
    }
    buf_close(&list);
    return text;
}

void groupnews_parted(struct core *c, const char *group, const char *who,
                      bool is_tracker, const struct history *ours,
                      const struct history *other)
{
    char *text = what_happened(group, who, ours, other);
    char *effect = is_tracker
                       ? mem_printf(_("You keep the members you know; nothing "
                                      "new is sent to %s for this group."),
                                    who)
                       : mem_strdup(_("You keep the members you know."));

    core_warn(c, 0, "two_histories", group, "%s %s %s", text,
              _("A tracker restored from an old backup looks like this, and so "
                "does a break-in."),
              effect);
    free(effect);
    free(text);
}

static char *loser_sentence(const struct card *who, json_t *files)
{
    unsigned count = 0;

    for (size_t i = 0; i < json_array_size(files); i++) {
        json_t *signer = json_object_get(json_array_get(files, i), "signer");

        count += text_equal(json_string_value(signer), who->key);
    }
    if (count == 0) {
        return mem_printf(_("%s was removed."), who->name);
    }
    return mem_printf(ngettext("%s was removed, with %u file that %s shared.",
                               "%s was removed, with %u files that %s shared.",
                               count),
                      who->name, count, who->name);
}

/* Ours, unless the rival is at hand and still undecided. */
static const struct roster *rival_roster(const struct group *g,
                                         const struct group_rival *rival)
{
    return rival->history != NULL &&
                   group_note(g, "quarrels", rival->told) != NULL
               ? rival->history->roster
               : g->history->roster;
}

void groupnews_losers(const struct group *g, json_t *files, char *out,
                      size_t size)
{
    static const char more[] = "... ";
    const struct roster *sides[] = {g->history->roster,
                                    rival_roster(g, &g->of_tracker),
                                    rival_roster(g, &g->of_peers)};
    bool fits = true;

    out[0] = '\0';
    for (size_t side = 1; side < sizeof sides / sizeof sides[0]; side++) {
        for (uint32_t i = 0; fits && i < sides[side]->member_count; i++) {
            const struct card *who = &sides[side]->members[i].card;

            if (roster_find(sides[0], who->id) == NULL &&
                roster_find(sides[side - 1], who->id) == NULL) {
                char *sentence = loser_sentence(who, files);
                size_t used = strlen(out);

                fits = used + strlen(sentence) + sizeof more < size;
                snprintf(out + used, size - used, fits ? "%s " : "%s",
                         fits ? sentence : more);
                free(sentence);
            }
        }
    }
}
