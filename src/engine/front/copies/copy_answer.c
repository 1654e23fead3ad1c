/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/copies/copy_answer.h"

#include <stdlib.h>

#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "msgq/event.h"
#include "msgq/tape.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct absentees {
    const struct roster *roster; /* NULL if the user has left the group */
    struct buf lines;            /* as in event.without_copy */
    struct map *users;           /* a set: the names in `lines` */
};

static struct absentees absentees_new(const struct task *t)
{
    const struct group *g = group_find(t->core, t->command->group);
    struct absentees a = {.roster = g != NULL ? group_roster(g) : NULL,
                          .users = map_new()};

    buf_init(&a.lines, TAPE_MESSAGE_MAX);
    return a;
}

static size_t count_members(const struct absentees *a)
{
    return a->roster != NULL ? a->roster->member_count : 0;
}

/* Add the line of the item `name`, whose rows begin at `next`. Returns where
 * they end. */
static size_t add_item(struct absentees *a, const char *name,
                       const struct rows *copies, size_t next)
{
    struct map *owners = map_new();

    while (next < copies->count &&
           text_equal(copies->copies[next].name, name)) {
        (void)map_put_text(owners, copies->copies[next++].user, a);
    }
    buf_printf(&a->lines, "%s", name);
    for (size_t i = 0; i < count_members(a); i++) {
        const char *user = a->roster->members[i].card.name;

        if (map_get_text(owners, user) == NULL) {
            buf_printf(&a->lines, "\t%s", user);
            (void)map_put_text(a->users, user, a);
        }
    }
    buf_printf(&a->lines, "\n");
    map_free(owners, NULL);
    return next;
}

/* "bob, carol", or NULL for nobody; free(). */
static char *join_names(const struct absentees *a)
{
    char *names = NULL;

    for (size_t i = 0; i < count_members(a); i++) {
        const char *user = a->roster->members[i].card.name;
        char *before = names;

        if (map_get_text(a->users, user) != NULL) {
            names = before != NULL ? mem_printf("%s, %s", before, user)
                                   : mem_strdup(user);
            free(before);
        }
    }
    return names;
}

/* Takes `text`, and frees `a`. */
static void reply(struct task *t, int code, char *text, struct rows *copies,
                  struct absentees *a)
{
    struct event *e = event_new(EVENT_REPLY);

    e->code = code;
    e->text = text;
    e->rows = *copies;
    rows_init(copies, ROWS_NONE);
    if (a->roster != NULL && buf_append(&a->lines, "", 1) == 0) {
        e->without_copy = mem_strdup((const char *)buf_head(&a->lines));
    }
    buf_close(&a->lines);
    map_free(a->users, NULL);
    task_end_event(t, e);
}

void copy_answer_list(struct task *t, struct rows *copies,
                      const struct rows *files)
{
    struct absentees a = absentees_new(t);
    char *names, *text = NULL;

    for (size_t i = 0, next = 0; i < files->count; i++) {
        next = add_item(&a, files->files[i].name, copies, next);
    }
    names = join_names(&a);
    if (names != NULL && files->count == 1) {
        text = mem_printf(_("Members without a copy: %s"), names);
    } else if (names != NULL) {
        text = mem_printf(_("Members who lack at least one item: %s"), names);
    }
    free(names);
    reply(t, 0, text, copies, &a);
}

void copy_answer_wait(struct task *t, int code, const char *text,
                      struct rows *copies)
{
    struct absentees a = absentees_new(t);
    char *names, *whole;

    (void)add_item(&a, t->command->name, copies, 0);
    names = join_names(&a);
    if (names == NULL) {
        whole = mem_strdup(text);
    } else if (text == NULL) {
        whole = mem_printf(_("Members who have not confirmed: %s"), names);
    } else {
        whole = mem_printf(_("%s; members who have not confirmed: %s"), text,
                           names);
    }
    free(names);
    reply(t, code, whole, copies, &a);
}
