/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/succession.h"

#include <stdlib.h>

#include "msgq/command.h"
#include "msgq/rows.h"
#include "util/mem.h"
#include "util/text.h"

enum { OWNED = 1 << GROUP_OWNER, MANAGED = 1 << GROUP_ADMIN };
enum whose { NOBODY, OLD, HEIR };

/* The profile is the old account and the new one by turns. The old one stays
 * an owner until the password of the new one is kept here. */
static const struct step {
    enum command_kind kind;
    unsigned roles; /* once for each group with such a role; 0: just once */
    enum whose user, secret;
    int64_t bits;
} steps[] = {
    {COMMAND_PASSWD, 0, NOBODY, OLD, COMMAND_OPTION_STOLEN},
    {COMMAND_INVITE, OWNED | MANAGED, NOBODY, NOBODY, 0},
    {COMMAND_CREATE_USER, 0, HEIR, HEIR, 0},
    {COMMAND_JOIN, OWNED | MANAGED, NOBODY, HEIR, 0},
    {COMMAND_LOGIN, OWNED | MANAGED, OLD, OLD, 0},
    {COMMAND_LOGIN, 0, OLD, OLD, 0},
    {COMMAND_SET_ROLE, OWNED, HEIR, OLD, 0},
    {COMMAND_LEAVE_GROUP, MANAGED, NOBODY, NOBODY, 0},
    {COMMAND_LOGIN, OWNED | MANAGED, HEIR, HEIR, 0},
    {COMMAND_LOGIN, 0, HEIR, HEIR, 0},
    {COMMAND_PASSWD, 0, NOBODY, HEIR, COMMAND_OPTION_KEEP_COPY},
    {COMMAND_REMOVE_MEMBER, OWNED, OLD, HEIR, 0},
};

enum { STEPS = sizeof steps / sizeof steps[0] };

struct succession {
    struct rows groups;
    char **lines; /* the invitation to each of them, or NULL */
    char *tracker;
    size_t step, turn;  /* which group's turn it is */
    bool is_at_tracker; /* that of the login which is due */
};

struct succession *succession_new(const struct rows *groups,
                                  const char *tracker)
{
    struct succession *s = mem_calloc(1, sizeof *s);

    rows_copy(&s->groups, groups);
    s->lines = mem_calloc(groups->count + 1, sizeof *s->lines);
    s->tracker = mem_strdup(tracker);
    return s;
}

void succession_free(struct succession *s)
{
    if (s == NULL) {
        return;
    }
    for (size_t i = 0; i < s->groups.count; i++) {
        mem_free_secret(s->lines[i]);
    }
    rows_close(&s->groups);
    free(s->lines);
    free(s->tracker);
    free(s);
}

static void next_turn(struct succession *s)
{
    if (steps[s->step].roles == 0 || ++s->turn >= s->groups.count) {
        s->turn = 0;
        s->step++;
    }
}

/* A login is for one tracker: that of the group, and at last the usual one. */
static bool is_due(const struct succession *s)
{
    const struct step *step = &steps[s->step];
    const struct row_group *g;

    if (step->roles == 0 || s->groups.count == 0) {
        return step->roles == 0;
    }
    g = &s->groups.groups[s->turn];
    return (step->roles & 1U << g->role) != 0 &&
           (step->kind != COMMAND_LOGIN ||
            (g->tracker != NULL && !text_equal(g->tracker, s->tracker)));
}

static struct command *step_command(const struct succession *s,
                                    const struct succession_account *accounts)
{
    const struct step *step = &steps[s->step];
    struct command *c = command_new(step->kind, 0);

    if (step->kind == COMMAND_LOGIN && !s->is_at_tracker) {
        c->kind = COMMAND_TRACKER_USE;
        c->text = mem_strdup(
            step->roles == 0 ? s->tracker : s->groups.groups[s->turn].tracker);
        return c;
    }
    c->user = mem_strdup(accounts[step->user].user);
    c->secret = mem_strdup(accounts[step->secret].password);
    c->secret2 = c->kind == COMMAND_PASSWD ? mem_strdup(c->secret) : NULL;
    c->options = step->bits;
    if (c->kind == COMMAND_JOIN) {
        c->text = mem_strdup(s->lines[s->turn]);
    } else if (step->roles != 0) {
        c->group = mem_strdup(s->groups.groups[s->turn].name);
        c->text = c->kind == COMMAND_SET_ROLE ? mem_strdup("owner") : NULL;
    }
    return c;
}

struct command *succession_command(struct succession *s,
                                   struct succession_account old,
                                   struct succession_account heir)
{
    const struct succession_account accounts[] = {[OLD] = old, [HEIR] = heir};

    while (s->step < STEPS && !is_due(s)) {
        next_turn(s);
    }
    return s->step < STEPS ? step_command(s, accounts) : NULL;
}

void succession_advance(struct succession *s, const struct rows *answer)
{
    enum command_kind kind = steps[s->step].kind;

    if (kind == COMMAND_INVITE) {
        s->lines[s->turn] = mem_strdup(rows_value(answer, "line"));
    }
    s->is_at_tracker = kind == COMMAND_LOGIN && !s->is_at_tracker;
    if (!s->is_at_tracker) {
        next_turn(s);
    }
}

char *succession_others(const struct succession *s)
{
    char *names = mem_strdup("");

    for (size_t i = 0; i < s->groups.count; i++) {
        const struct row_group *g = &s->groups.groups[i];
        char *before = names;

        if (g->role == GROUP_READER || g->role == GROUP_MEMBER) {
            names = mem_printf("%s%s%s", before, before[0] != '\0' ? ", " : "",
                               g->name);
            free(before);
        }
    }
    return names;
}
