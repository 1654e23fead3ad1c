/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/people.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/terminal/cell.h"

enum { NO_HUE = -1 };

/* Multiplicative hashing. Another factor would change everybody's colour. */
static int preferred_hue(const char *name)
{
    uint32_t hash = 0;

    for (; *name != '\0'; name++) {
        hash = (hash + (uint8_t)*name) * UINT32_C(2654458167);
    }
    return (int)((uint64_t)hash * THEME_MAIN_HUES >> 32);
}

/* The hues in the order in which a name tries them: the main ones first. */
static int nth_hue(const char *name, int n)
{
    return n < THEME_MAIN_HUES ? (preferred_hue(name) + n) % THEME_MAIN_HUES
                               : n;
}

static int member_hue(const struct people *p, const char *name)
{
    for (int hue = 0;
         name != NULL && name[0] != '\0' && hue < THEME_PERSON_HUES; hue++) {
        if (strncmp(p->members[hue], name, PEOPLE_NAME - 1) == 0) {
            return hue;
        }
    }
    return NO_HUE;
}

static bool joined_before(const struct row_member *a,
                          const struct row_member *b)
{
    if (a->since != b->since) {
        return a->since < b->since;
    }
    return strcmp(a->user, b->user) < 0;
}

/* Who joined next after `last`, or first if that is NULL. NULL: nobody. */
static const struct row_member *next_member(const struct rows *members,
                                            const struct row_member *last)
{
    const struct row_member *next = NULL;

    for (size_t i = 0; i < members->count; i++) {
        const struct row_member *m = &members->members[i];

        if (m->user != NULL && (last == NULL || joined_before(last, m)) &&
            (next == NULL || joined_before(m, next))) {
            next = m;
        }
    }
    return next;
}

/* The first letter of the name that no participant has; or else such a letter
 * of the alphabet. */
static char free_initial(const struct people *p, const char *name)
{
    char letters[2 * PEOPLE_NAME];
    bool is_taken[UINT8_MAX + 1] = {false};

    for (int i = 0; i < p->count; i++) {
        is_taken[(uint8_t)p->all[i].initial] = true;
    }
    snprintf(letters, sizeof letters, "%.*szyxwvutsrqponmlkjihgfedcba",
             PEOPLE_NAME, name);
    for (const char *at = letters; *at != '\0'; at++) {
        const int lower = (uint8_t)*at | ('a' - 'A');

        if (lower >= 'a' && lower <= 'z' && !is_taken[lower]) {
            return (char)lower;
        }
    }
    return '+';
}

void people_set_members(struct people *p, const struct rows *members)
{
    const struct row_member *m = NULL;

    memset(p->members, 0, sizeof p->members);
    for (int i = 0; i < THEME_PERSON_HUES; i++) {
        int n = 0;

        m = next_member(members, m);
        if (m == NULL) {
            return;
        }
        while (p->members[nth_hue(m->user, n)][0] != '\0') {
            n++;
        }
        snprintf(p->members[nth_hue(m->user, n)], PEOPLE_NAME, "%s", m->user);
    }
}

static bool is_hue_free(const struct people *p, int hue)
{
    for (int i = 0; i < p->count; i++) {
        if (p->all[i].hue == hue) {
            return false;
        }
    }
    return true;
}

/* When all hues are taken, they repeat. */
static int free_hue(const struct people *p, const char *name)
{
    const int own = member_hue(p, name);

    if (own != NO_HUE && is_hue_free(p, own)) {
        return own;
    }
    for (int i = 0; i < THEME_PERSON_HUES; i++) {
        if (is_hue_free(p, nth_hue(name, i))) {
            return nth_hue(name, i);
        }
    }
    return preferred_hue(name);
}

const struct participant *people_find(const struct people *p, const char *name)
{
    for (int i = 0; name != NULL && i < p->count; i++) {
        if (strncmp(p->all[i].name, name, PEOPLE_NAME - 1) == 0) {
            return &p->all[i];
        }
    }
    return NULL;
}

static struct participant *find_or_append(struct people *p, const char *name)
{
    const struct participant *known = people_find(p, name);

    if (known != NULL) {
        return &p->all[known - p->all];
    }
    if (name == NULL || p->count == PEOPLE_MAX) {
        return NULL;
    }
    p->all[p->count] = (struct participant){.hue = NO_HUE};
    snprintf(p->all[p->count].name, PEOPLE_NAME, "%s", name);
    return &p->all[p->count++];
}

const struct participant *people_add(struct people *p, const char *name)
{
    struct participant *one = find_or_append(p, name);

    if (one != NULL && one->hue == NO_HUE) {
        one->hue = free_hue(p, one->name);
    }
    if (one != NULL && one->initial == '\0') {
        one->initial = free_initial(p, one->name);
    }
    return one;
}

/* An old recording has no senders; then the peers' totals stand in. */
static void read_people(struct people *p, const char *senders,
                        const struct rows *peers)
{
    for (size_t i = 0; i < peers->count; i++) {
        const struct row_peer *peer = &peers->peers[i];
        struct participant *one = find_or_append(p, peer->user);

        if (one == NULL) {
            continue;
        }
        one->is_connected = true;
        one->sent = senders == NULL ? peer->total_down : 0;
        if (peer->letter >= 'a' && peer->letter <= 'z') {
            p->of_source[(uint8_t)peer->letter] = (uint8_t)(one - p->all + 1);
        }
    }
    for (int i = 0; senders != NULL && i < EVENT_SENDERS; i++) {
        char name[PEOPLE_NAME], *blank;
        const uint64_t sent = strtoull(senders, &blank, 10);
        struct participant *one;

        if (*blank != ' ') {
            break;
        }
        snprintf(name, sizeof name, "%.*s", (int)strcspn(blank + 1, "\n"),
                 blank + 1);
        one = find_or_append(p, name);
        if (one != NULL) {
            one->sent = sent;
            p->of_source[EVENT_SENDER + i] = (uint8_t)(one - p->all + 1);
        }
        senders = strchr(blank, '\n');
    }
}

static int compare_names(const void *left, const void *right)
{
    const struct participant *a = left, *b = right;

    return strcmp(a->name, b->name);
}

void people_gather(struct people *p, const struct event_pieces *pieces,
                   const struct rows *peers)
{
    const char *senders = pieces != NULL ? pieces->senders : NULL;

    p->count = 0;
    p->has_senders = false;
    memset(p->of_source, 0, sizeof p->of_source);
    read_people(p, senders, peers);
    qsort(p->all, (size_t)p->count, sizeof p->all[0], compare_names);
    read_people(p, senders, peers); /* sorting has changed the indexes */

    for (int i = 0; i < p->count; i++) {
        p->all[i].hue = member_hue(p, p->all[i].name);
    }
    /* Preferred hues are dealt next, so that a clash displaces no third. */
    for (int i = 0; i < p->count; i++) {
        const int hue = preferred_hue(p->all[i].name);

        if (p->all[i].hue == NO_HUE && is_hue_free(p, hue)) {
            p->all[i].hue = hue;
        }
    }
    for (int i = 0; i < p->count; i++) {
        (void)people_add(p, p->all[i].name);
        p->has_senders |= p->all[i].sent > 0;
    }
}

const struct participant *people_of_source(const struct people *p,
                                           uint8_t source)
{
    return p != NULL && p->of_source[source] != 0
               ? &p->all[p->of_source[source] - 1]
               : NULL;
}

int people_hue(const struct people *p, const char *name)
{
    const struct participant *one = people_find(p, name);
    const int own = member_hue(p, name);

    if (own != NO_HUE) {
        return own;
    }
    if (one != NULL) {
        return one->hue;
    }
    return name != NULL ? preferred_hue(name) : THEME_HUE_GREY;
}

enum theme_role people_role(const struct people *p, const char *name)
{
    return theme_tone(people_hue(p, name), TONE_FULL);
}

bool people_need_initials(const struct people *p, const struct canvas *c)
{
    return c->cells->is_mono || c->tier != GLYPH_FULL ||
           (!c->cells->has_tones && p != NULL && p->count > THEME_MAIN_HUES);
}
