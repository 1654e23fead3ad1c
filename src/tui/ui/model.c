/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/model.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/status.h"
#include "tui/ui/rowset.h"
#include "util/commalist.h"
#include "util/text.h"
#include "util/mem.h"

void model_init(struct model *m)
{
    memset(m, 0, sizeof(*m));
    m->notices = mem_calloc(MODEL_NOTICES, sizeof(*m->notices));
    m->files = rowset_new();
    m->transfers = rowset_new();
    m->news = rowset_new();
    m->found = rowset_new();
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
    rowset_free(m->files);
    rowset_free(m->transfers);
    rowset_free(m->news);
    rowset_free(m->found);
    free(m->moving);
    free(m->friends);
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
    const struct event *before = m->concerns[CONCERN_FRIEND];

    if (before == NULL) {
        mem_set_string(&m->friends, NULL);
        m->friend_count = 0;
    } else if (!text_equal(before->group, e->group)) {
        char *names = m->friends;

        m->friends =
            mem_printf("%s (%s)", names, model_group_title(m, before->group));
        free(names);
    }
    commalist_add(&m->friends, e->user);
    m->friend_count++;
    replace(&m->concerns[CONCERN_FRIEND], e);
}

/* ---- Tables ------------------------------------------------------------- */

static struct rowset *set_of(const struct model *m, enum rows_kind kind)
{
    return kind == ROWS_FILES       ? m->files
           : kind == ROWS_TRANSFERS ? m->transfers
           : kind == ROWS_NEWS      ? m->news
           : kind == ROWS_FOUND     ? m->found
                                    : NULL;
}

static void follow_moving(struct model *m, uint64_t since)
{
    struct rowlist_source s = rowset_source(m->transfers);
    const struct row_transfer *t = s.rows;
    size_t kept = 0;

    m->moving = mem_resize(m->moving, s.count + m->moving_count + 1,
                           sizeof(*m->moving));
    for (size_t i = 0; i < m->moving_count; i++) {
        if (m->moving[i] < s.count && s.stamps[m->moving[i]] <= since) {
            m->moving[kept++] = m->moving[i];
        }
    }
    for (size_t n = rowlist_changed(&s, since, 0); n < s.count;
         n = rowlist_changed(&s, since, n + 1)) {
        if (t[n].state == TRANSFER_LOADING || t[n].rate_up > 0) {
            m->moving[kept++] = (uint32_t)n;
        }
    }
    m->moving_count = kept;
}

/* `e` may be NULL. */
static void replace_table(struct model *m, enum rows_kind kind, struct event *e)
{
    uint64_t since = rowset_source(m->transfers).clock;

    replace(&m->tables[kind], e);
    if (set_of(m, kind) != NULL) {
        rowset_reset(set_of(m, kind), e != NULL ? &e->rows : NULL);
    }
    m->moves += kind == ROWS_FILES || kind == ROWS_TRANSFERS;
    follow_moving(m, since);
}

/* A file and a transfer are shown as one by their name or their hash. */
static void touch_relatives(struct model *m, enum rows_kind kind,
                            const char *key)
{
    const void *row = rowset_find(set_of(m, kind), ROWSET_KEY, key, NULL, NULL);
    const char *name;

    if (row == NULL) {
        return;
    }
    name = kind == ROWS_FILES ? ((const struct row_file *)row)->name
                              : ((const struct row_transfer *)row)->name;
    rowset_touch(kind == ROWS_FILES ? m->transfers : m->files, ROWSET_KEY, key);
    rowset_touch(m->files, ROWSET_NAME, name);
    rowset_touch(m->transfers, ROWSET_NAME, name);
}

static void apply_changes(struct model *m, struct event *e)
{
    enum rows_kind kind = e->rows.kind;
    const struct rows *rows = &m->tables[kind]->rows;
    uint64_t since = rowset_source(m->transfers).clock;
    uintptr_t address = (uintptr_t)rows->any;

    for (char *rest = e->gone, *key; (key = strsep(&rest, "\n")) != NULL;) {
        touch_relatives(m, kind, key);
        rowset_remove(set_of(m, kind), key);
    }
    for (size_t n = 0; n < e->rows.count; n++) {
        const char *key = rows_key(&e->rows, n); /* moves with its row */

        if (key != NULL) {
            touch_relatives(m, kind, key);
            rowset_put(set_of(m, kind), &e->rows, n);
            touch_relatives(m, kind, key);
        }
        m->moves += address != (uintptr_t)rows->any;
        address = (uintptr_t)rows->any;
    }
    follow_moving(m, since);
}

static bool apply_rows(struct model *m, struct event *e)
{
    enum rows_kind kind = e->rows.kind;
    bool fits = (kind == ROWS_FILES || kind == ROWS_TRANSFERS) &&
                m->tables[kind] != NULL &&
                text_equal(m->tables[kind]->group, e->group);

    if (e->part != EVENT_CHANGES) {
        replace_table(m, kind, e);
        return true;
    }
    if (fits) {
        apply_changes(m, e);
    }
    event_free(e);
    return fits;
}

/* ---- Events ------------------------------------------------------------- */

/* What one user saw is not shown to the next. */
static void forget_private_tables(struct model *m)
{
    size_t i;

    replace(&m->pieces, NULL);
    for (i = 0; i <= ROWS_FIELDS; i++) {
        if (i != ROWS_TRACKERS && i != ROWS_STATUS) {
            replace_table(m, (enum rows_kind)i, NULL);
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
    if (text_equal(e->warning, "one_owner")) {
        replace(&m->concerns[CONCERN_OWNER], e);
    } else if (text_equal(e->warning, "better_host") ||
               text_equal(e->warning, "possible_host")) {
        replace(&m->concerns[CONCERN_MOVE], e);
    } else if (text_equal(e->warning, "two_histories")) {
        replace(&m->concerns[CONCERN_HISTORIES], e);
    } else if (text_equal(e->warning, "invitations_ended")) {
        replace(&m->concerns[CONCERN_INVITES], e);
    } else if (text_equal(e->warning, "password_changed")) {
        replace(&m->concerns[CONCERN_PASSWORD], e);
    } else if (text_equal(e->warning, "relay_wanted")) {
        replace(&m->concerns[CONCERN_RELAY], e);
    } else if (e->user != NULL) {
        add_friend(m, e);
    } else {
        event_free(e);
    }
}

static bool is_over(const struct model *m, enum concern which)
{
    const struct row_group *g = model_group(m, m->concerns[which]->group);

    if (which == CONCERN_RELAY) {
        return m->concerns[which]->level != NOTICE_ASK;
    }

    return g == NULL || g->role < GROUP_ADMIN ||
           (which == CONCERN_OWNER && g->owners > 1);
}

const struct row_status *model_problem(const struct model *m, const char *group,
                                       const char *name)
{
    const struct rows *r = model_rows(m, ROWS_STATUS);

    for (size_t i = 0; i < r->count; i++) {
        const struct row_status *entry = &r->status[i];

        if (entry->is_problem && entry->message != NULL &&
            (name == NULL || (text_equal(entry->group, group) &&
                              text_equal(entry->name, name)))) {
            return entry;
        }
    }
    return NULL;
}

bool model_has_status(const struct model *m, enum status_kind kind)
{
    const struct rows *r = model_rows(m, ROWS_STATUS);

    for (size_t i = 0; i < r->count; i++) {
        if (r->status[i].kind == kind) {
            return true;
        }
    }
    return false;
}

bool model_has_lost_files(const struct model *m)
{
    return model_has_status(m, STATUS_FILES_LOST);
}

const char *model_offline_host(const struct model *m)
{
    return m->session != NULL ? rows_value(&m->session->rows, "offline") : NULL;
}

const struct row_status *model_no_tracker(const struct model *m,
                                          const char *group)
{
    const struct rows *r = model_rows(m, ROWS_STATUS);

    for (size_t i = 0; i < r->count; i++) {
        const struct row_status *entry = &r->status[i];

        if (entry->kind == STATUS_NO_TRACKER && entry->group != NULL &&
            entry->message != NULL &&
            (group != NULL ? text_equal(entry->group, group)
                           : text_equal(entry->cause, STATUS_TRACKER_GONE))) {
            return entry;
        }
    }
    return NULL;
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
        /* An answer to `status` may be about one group only. */
        if (e->rows.kind > ROWS_NONE && e->rows.kind <= ROWS_FIELDS &&
            (e->rows.kind != ROWS_STATUS || e->kind == EVENT_ROWS)) {
            return apply_rows(m, e);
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

void model_amend_notice(struct model *m, int64_t time, const char *text)
{
    struct model_notice *n =
        &m->notices[(m->notice_next + MODEL_NOTICES - 1) % MODEL_NOTICES];

    n->time = time;
    mem_set_string(&n->text, text);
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

bool model_is_note_due(const struct model *m)
{
    return model_has_note(m) && model_has_status(m, STATUS_RECOVERY_NOTE);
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

bool model_is_all_paused(const struct model *m)
{
    return m->rates != NULL && m->rates->is_all_paused;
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

const struct row_transfer *model_moving_at(const struct model *m, size_t n)
{
    return n < m->moving_count
               ? &model_rows(m, ROWS_TRANSFERS)->transfers[m->moving[n]]
               : NULL;
}

void model_moving(const struct model *m, unsigned *in, unsigned *out)
{
    *in = *out = 0;
    for (size_t i = 0; i < m->moving_count; i++) {
        ++*(model_moving_at(m, i)->state == TRANSFER_LOADING ? in : out);
    }
}

const struct row_group *model_group(const struct model *m, const char *name)
{
    const struct rows *r = model_rows(m, ROWS_GROUPS);
    size_t i;

    for (i = 0; name != NULL && i < r->count; i++) {
        if (is_same(name, r->groups[i].name) ||
            text_equal(name, r->groups[i].title)) {
            return &r->groups[i];
        }
    }
    return NULL;
}

const char *model_group_title(const struct model *m, const char *name)
{
    const struct row_group *g = model_group(m, name);

    return g != NULL ? rows_group_title(g) : name;
}

/* Without this version, another of the name stands for it. */
const struct row_transfer *model_transfer_of(const struct model *m,
                                             const char *group,
                                             const struct row_file *f)
{
    const struct row_transfer *t =
        rowset_find(m->transfers, ROWSET_KEY, f->hash, group, NULL);

    return t != NULL
               ? t
               : rowset_find(m->transfers, ROWSET_NAME, f->name, group, NULL);
}

const struct row_transfer *model_transfer(const struct model *m,
                                          const char *group, const char *name)
{
    const struct row_file *f = model_file(m, group, name);

    return f != NULL
               ? model_transfer_of(m, group, f)
               : rowset_find(m->transfers, ROWSET_NAME, name, group, NULL);
}

const struct row_file *model_file(const struct model *m, const char *group,
                                  const char *name)
{
    const void *f = rowset_find(m->files, ROWSET_NAME, name, group, NULL);

    f = f != NULL ? f : rowset_find(m->news, ROWSET_NAME, name, group, NULL);
    return f != NULL ? f
                     : rowset_find(m->found, ROWSET_NAME, name, group, NULL);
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
