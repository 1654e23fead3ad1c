/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/model.h"

#include <stdlib.h>
#include <string.h>

#include "util/text.h"
#include "util/mem.h"

void model_init(struct model *m)
{
    memset(m, 0, sizeof(*m));
    m->notices = mem_calloc(MODEL_NOTICES, sizeof(*m->notices));
}

static void notice_close(struct model_notice *n)
{
    free(n->text);
    free(n->group);
    free(n->name);
}

void model_close(struct model *m)
{
    size_t i;

    event_free(m->session);
    event_free(m->pieces);
    event_free(m->rates);
    for (i = 0; i < CONCERN_NONE; i++) {
        event_free(m->concerns[i]);
    }
    for (i = 0; i <= ROWS_FIELDS; i++) {
        event_free(m->tables[i]);
    }
    for (i = 0; i < MODEL_NOTICES; i++) {
        notice_close(&m->notices[i]);
    }
    free(m->notices);
    memset(m, 0, sizeof(*m));
}

static void replace(struct event **slot, struct event *e)
{
    event_free(*slot);
    *slot = e;
}

/* One invitation may be for several, and the last must not hide the others. */
static void add_friend(struct model *m, struct event *e)
{
    enum { LONGEST = 400 };
    const struct event *before = m->concerns[CONCERN_FRIEND];

    if (before != NULL && before->text != NULL && e->text != NULL &&
        strlen(before->text) < LONGEST) {
        char *all = mem_printf("%s %s", before->text, e->text);

        free(e->text);
        e->text = all;
    }
    replace(&m->concerns[CONCERN_FRIEND], e);
}

/* What one user saw is not shown to the next. */
static void forget_private_tables(struct model *m)
{
    size_t i;

    replace(&m->pieces, NULL);
    for (i = 0; i <= ROWS_FIELDS; i++) {
        if (i != ROWS_TRACKERS) {
            replace(&m->tables[i], NULL);
        }
    }
}

static bool apply_session(struct model *m, struct event *e)
{
    const char *user = model_user(m);

    if (user != NULL && (!e->session.logged_in || e->session.user == NULL ||
                         strcmp(user, e->session.user) != 0)) {
        forget_private_tables(m);
    }
    replace(&m->session, e);
    return true;
}

/* A picture whose parts do not fit together is not drawn. */
static bool apply_pieces(struct model *m, struct event *e)
{
    if (e->pieces.piece_count > 0 && e->pieces.have == NULL) {
        event_free(e);
        return false;
    }
    replace(&m->pieces, e);
    return true;
}

/* Takes `e`. */
static void keep_concern(struct model *m, struct event *e)
{
    if (text_equal(e->warning, "other_tracker")) {
        replace(&m->concerns[CONCERN_TRACKER], e);
    } else if (text_equal(e->warning, "one_owner")) {
        replace(&m->concerns[CONCERN_OWNER], e);
    } else if (text_equal(e->warning, "two_histories")) {
        replace(&m->concerns[CONCERN_HISTORIES], e);
    } else if (text_equal(e->warning, "invitations_ended")) {
        replace(&m->concerns[CONCERN_INVITES], e);
    } else if (text_equal(e->warning, "password_changed")) {
        replace(&m->concerns[CONCERN_PASSWORD], e);
    } else if (e->user != NULL) {
        add_friend(m, e);
    } else {
        event_free(e);
    }
}

static bool is_over(const struct model *m, enum concern which)
{
    const struct row_group *g = model_group(m, m->concerns[which]->group);

    if (which == CONCERN_TRACKER) {
        return m->session != NULL && m->session->session.trackers_up ==
                                         m->session->session.trackers_total;
    }
    return g == NULL || g->role < GROUP_ADMIN ||
           (which == CONCERN_OWNER && g->owners > 1);
}

enum concern model_concern(const struct model *m)
{
    for (enum concern which = 0; which < CONCERN_HISTORIES; which++) {
        if (m->concerns[which] != NULL && !is_over(m, which)) {
            return which;
        }
    }
    return CONCERN_NONE;
}

void model_end_concern(struct model *m, enum concern which)
{
    replace(&m->concerns[which], NULL);
}

bool model_apply(struct model *m, struct event *e)
{
    switch (e->kind) {
    case EVENT_SESSION:
        return apply_session(m, e);
    case EVENT_PIECES:
        return apply_pieces(m, e);
    case EVENT_RATES:
        replace(&m->rates, e);
        return true;
    case EVENT_NOTICE:
        model_add_notice(m, e->level, e->time, e->group, e->name, e->text);
        keep_concern(m, e);
        return true;
    case EVENT_REPLY:
    case EVENT_ROWS:
        if (e->rows.kind > ROWS_NONE && e->rows.kind <= ROWS_FIELDS) {
            replace(&m->tables[e->rows.kind], e);
            return true;
        }
        break;
    case EVENT_PROGRESS:
    case EVENT_STOPPED:
        break;
    }
    event_free(e);
    return false;
}

void model_add_notice(struct model *m, enum notice_level level, int64_t time,
                      const char *group, const char *name, const char *text)
{
    struct model_notice *n = &m->notices[m->notice_next];

    notice_close(n);
    n->group = mem_strdup(group);
    n->name = mem_strdup(name);
    n->level = level;
    n->time = time;
    n->text = mem_strdup(text == NULL ? "" : text);
    m->notice_next = (m->notice_next + 1) % MODEL_NOTICES;
    if (m->notice_count < MODEL_NOTICES) {
        m->notice_count++;
    }
}

const struct model_notice *model_notice(const struct model *m, size_t n)
{
    if (n >= m->notice_count) {
        return NULL;
    }
    return &m->notices[(m->notice_next + MODEL_NOTICES - 1 - n) %
                       MODEL_NOTICES];
}

const struct row_group *model_parted_group(const struct model *m,
                                           const char *first)
{
    const struct rows *r = model_rows(m, ROWS_GROUPS);
    const struct row_group *g = model_group(m, first);

    if (g != NULL && g->has_two_histories) {
        return g;
    }
    for (size_t i = 0; i < r->count; i++) {
        if (r->groups[i].has_two_histories && r->groups[i].name != NULL) {
            return &r->groups[i];
        }
    }
    return NULL;
}

bool model_has_note(const struct model *m)
{
    return m->session != NULL && m->session->session.has_note;
}

struct speed model_limit(const struct model *m, enum speed_direction d)
{
    const struct event_limit *l;

    if (m->rates == NULL) {
        return (struct speed){0};
    }
    l = d == SPEED_UP ? &m->rates->limit_up : &m->rates->limit_down;
    return (struct speed){l->rate, l->from, l->to};
}

bool model_is_logged_in(const struct model *m)
{
    return m->session != NULL && m->session->session.logged_in;
}

bool model_is_connected(const struct model *m)
{
    return m->session != NULL && m->session->session.connected;
}

const char *model_user(const struct model *m)
{
    return model_is_logged_in(m) ? m->session->session.user : NULL;
}

static bool is_same(const char *wanted, const char *text)
{
    return wanted == NULL || (text != NULL && strcmp(wanted, text) == 0);
}

const struct rows *model_rows_of(const struct model *m, enum rows_kind kind,
                                 const char *group, const char *name)
{
    static const struct rows none;
    const struct event *e = m->tables[kind];

    if (e == NULL || !is_same(group, e->group) || !is_same(name, e->name)) {
        return &none;
    }
    return &e->rows;
}

const struct rows *model_rows(const struct model *m, enum rows_kind kind)
{
    return model_rows_of(m, kind, NULL, NULL);
}

unsigned model_asking(const struct model *m)
{
    const struct rows *r = model_rows(m, ROWS_GROUPS);
    unsigned count = 0;

    for (size_t i = 0; i < r->count; i++) {
        count += r->groups[i].requests;
    }
    return count;
}

void model_moving(const struct model *m, unsigned *in, unsigned *out)
{
    const struct rows *r = model_rows(m, ROWS_TRANSFERS);

    *in = *out = 0;
    for (size_t i = 0; i < r->count; i++) {
        if (r->transfers[i].state == TRANSFER_LOADING) {
            ++*in;
        } else if (r->transfers[i].rate_up > 0) {
            ++*out;
        }
    }
}

const struct row_group *model_group(const struct model *m, const char *name)
{
    const struct rows *r = model_rows(m, ROWS_GROUPS);
    size_t i;

    for (i = 0; name != NULL && i < r->count; i++) {
        if (is_same(name, r->groups[i].name)) {
            return &r->groups[i];
        }
    }
    return NULL;
}

const struct row_transfer *model_transfer(const struct model *m,
                                          const char *group, const char *name)
{
    const struct rows *r = model_rows(m, ROWS_TRANSFERS);
    /* "bob/notes" of the group is just "notes" while no other one is here. */
    const struct row_file *f = name != NULL && strchr(name, '/') != NULL
                                   ? model_file(m, group, name)
                                   : NULL;
    size_t i;

    for (i = 0; name != NULL && i < r->count; i++) {
        if ((f != NULL ? is_same(f->hash, r->transfers[i].hash)
                       : is_same(name, r->transfers[i].name)) &&
            is_same(group, r->transfers[i].group)) {
            return &r->transfers[i];
        }
    }
    return NULL;
}

static const struct row_file *find_file(const struct rows *r, const char *group,
                                        const char *name)
{
    size_t i;

    for (i = 0; name != NULL && i < r->count; i++) {
        if (is_same(name, r->files[i].name) &&
            is_same(group, r->files[i].group)) {
            return &r->files[i];
        }
    }
    return NULL;
}

const struct row_file *model_file(const struct model *m, const char *group,
                                  const char *name)
{
    const struct row_file *f =
        find_file(model_rows(m, ROWS_FILES), group, name);

    f = f != NULL ? f : find_file(model_rows(m, ROWS_NEWS), group, name);
    return f != NULL ? f : find_file(model_rows(m, ROWS_FOUND), group, name);
}

const struct event_pieces *model_pieces(const struct model *m,
                                        const char *group, const char *name)
{
    const struct event *e = m->pieces;

    if (e == NULL || group == NULL || name == NULL || e->group == NULL ||
        e->name == NULL || !is_same(group, e->group) ||
        !is_same(name, e->name) || e->pieces.piece_count == 0) {
        return NULL;
    }
    return &e->pieces;
}
