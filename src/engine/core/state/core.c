/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/core.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/session/trackertext.h"
#include "engine/core/session/uplink.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/server/server.h"
#include "msgq/leftout.h"
#include "msgq/link.h"
#include "msgq/rowfeed.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

static bool is_fact(const struct event *e)
{
    return e->kind == EVENT_REPLY || e->kind == EVENT_NOTICE ||
           e->kind == EVENT_SESSION || e->kind == EVENT_STOPPED ||
           e->part != EVENT_WHOLE || e->rows.kind == ROWS_STATUS;
}

static void keep_for_later(struct core *c, struct event *e)
{
    struct core_outgoing *o = mem_calloc(1, sizeof *o);

    o->event = e;
    STAILQ_INSERT_TAIL(&c->outbox, o, link); /* the link tells of room */
}

void core_deliver(struct core *c, struct event *e)
{
    /* Facts keep their order: none may overtake those that wait. */
    if (STAILQ_EMPTY(&c->outbox) && link_post(c->link, e)) {
        return;
    }
    if (is_fact(e)) {
        keep_for_later(c, e);
    } else {
        event_free(e);
    }
}

void core_touch_status(struct core *c)
{
    if (c->status_timer != NULL && !timer_is_running(c->status_timer)) {
        timer_start(c->status_timer, CORE_STATUS_MS);
    }
}

void core_post(struct core *c, struct event *e)
{
    if (e->kind == EVENT_REPLY || e->kind == EVENT_NOTICE ||
        e->kind == EVENT_SESSION) {
        core_touch_status(c);
    }
    if (e->kind == EVENT_REPLY) {
        c->post_reply(c, e);
    } else {
        core_deliver(c, e);
    }
}

struct core_front *core_front(struct core *c, uint64_t request)
{
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        if (c->fronts[i].core != NULL &&
            c->fronts[i].id == request >> COMMAND_FRONT_SHIFT) {
            return &c->fronts[i];
        }
    }
    return NULL;
}

struct core_front *core_meet_front(struct core *c, uint64_t request)
{
    struct core_front *f = core_front(c, request);

    for (size_t i = 0; f == NULL; i++) {
        assert(i < COMMAND_FRONTS_MAX); /* no more are let in */
        f = c->fronts[i].core == NULL ? &c->fronts[i] : NULL;
    }
    f->core = c;
    f->id = request >> COMMAND_FRONT_SHIFT;
    return f;
}

void core_forget_front(struct core_front *f)
{
    free(f->download_dir);
    free(f->group);
    free(f->name);
    rowfeed_free(f->files);
    rowfeed_free(f->transfers);
    rows_close(&f->shares);
    memset(f, 0, sizeof *f);
}

bool core_is_of_screen(struct core *c, uint64_t request)
{
    const struct core_front *f = core_front(c, request);

    return f != NULL && f->watch != 0;
}

const char *core_download_dir(struct core *c, uint64_t request)
{
    const struct core_front *f = core_front(c, request);

    return f != NULL && f->download_dir != NULL ? f->download_dir
                                                : c->download_dir;
}

static size_t first_watcher(const struct core *c, const char *group)
{
    size_t i = 0;

    while (i < COMMAND_FRONTS_MAX && !text_equal(c->fronts[i].group, group)) {
        i++;
    }
    return i;
}

bool core_watches(const struct core *c, const char *group)
{
    return c->is_watched && group != NULL &&
           first_watcher(c, group) < COMMAND_FRONTS_MAX;
}

const char *core_next_watched(const struct core *c, size_t *cursor)
{
    while (*cursor < COMMAND_FRONTS_MAX) {
        size_t i = (*cursor)++;
        const char *group = c->fronts[i].group;

        if (group != NULL && first_watcher(c, group) == i) {
            return group;
        }
    }
    return NULL;
}

/* What the tracker says in short words, said to people. */
static const struct saying {
    const char *said, *means;
} sayings[] = {
    {"no such group",
     N_("there is no such group; check the name, or see 'groups'")},
    {"no such item", N_("there is no such file; 'ls GROUP' shows all")},
    {"no such member",
     N_("the group has no member of this name; 'members GROUP' shows all")},
    {"there is no such request",
     N_("there is no request from this name; 'requests GROUP' shows all")},
    {"your request is waiting already",
     N_("your request is waiting already; the owner or an admin has to let "
        "you in")},
    {"the name is taken",
     N_("this name is taken; if it is yours, use 'login', or else choose "
        "another one")},
    {"there is a group of this name",
     N_("a group of this name exists already; choose another name")},
};

const char *core_explain(int code, const char *text, char *out)
{
    for (size_t i = 0; text != NULL && i < sizeof sayings / sizeof sayings[0];
         i++) {
        if (strcmp(text, sayings[i].said) == 0) {
            return _(sayings[i].means);
        }
    }
    if (code == 0) {
        return text;
    }
    if (text != NULL && strcmp(text, err_text(code)) != 0) {
        return trackertext(text, out, ERR_TEXT_MAX);
    }
    switch (code) {
    case P2P_ENOTLOGIN:
        return _("not logged in; use 'login USER', or 'register USER'");
    case P2P_EACCES:
        return _("not authorised: this needs a role in the group that you do "
                 "not have; ask its owner");
    default:
        return _(err_text(code));
    }
}

void core_refuse(struct core *c, uint64_t request, int code, const char *text,
                 const char *remedy)
{
    char out[ERR_TEXT_MAX];
    struct event *e;

    if (request == 0) {
        return; /* asked by the engine itself */
    }
    e = event_new(EVENT_REPLY);
    e->request = request;
    e->code = code;
    e->text = mem_strdup(core_explain(code, text, out));
    if (remedy != NULL) {
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "remedy", "", remedy);
    }
    core_post(c, e);
}

static bool is_of_uplink(const struct core *c, const char *text)
{
    for (size_t n = 0; c->session != NULL && n < session_count(c->session);
         n++) {
        if (text != NULL &&
            text_equal(text, uplink_problem(session_uplink(c->session, n)))) {
            return true;
        }
    }
    return false;
}

void core_reply(struct core *c, uint64_t request, int code, const char *text)
{
    core_refuse(c, request, code, text,
                code == P2P_EPIN && is_of_uplink(c, text) ? "new_line"
                : code == P2P_EACCES && trackertext_asks_upgrade(text)
                    ? "upgrade"
                    : NULL);
}

void core_warn_if_old(struct core *c, uint64_t request, enum rows_kind kind)
{
    struct err e = {0};

    if ((kind == ROWS_GROUPS || kind == ROWS_FILES || kind == ROWS_MEMBERS ||
         kind == ROWS_REQUESTS || kind == ROWS_NEWS || kind == ROWS_FOUND) &&
        request != 0 && c->session != NULL && !core_is_of_screen(c, request) &&
        session_trouble(c->session, &e) == P2P_ENOMAJORITY) {
        core_warn(c, request, "old_list", NULL, "%s", e.text);
    }
}

void core_reply_rows(struct core *c, uint64_t request, struct rows *rows)
{
    struct event *e = event_new(EVENT_REPLY);

    core_warn_if_old(c, request, rows->kind);

    e->request = request;
    e->rows = *rows;
    rows_init(rows, ROWS_NONE);
    core_post(c, e);
}

static struct event *__attribute__((format(printf, 3, 0)))
notice_new(enum notice_level level, const char *group, const char *format,
           va_list args)
{
    struct event *e = event_notice(level);
    char text[ERR_TEXT_MAX];

    vsnprintf(text, sizeof text, format, args);
    e->text = mem_strdup(text);
    e->group = mem_strdup(group);
    log_trace("engine", "%s", text);
    return e;
}

void core_notice(struct core *c, enum notice_level level, const char *group,
                 const char *name, const char *format, ...)
{
    struct event *e;
    char *text;
    va_list args;

    va_start(args, format);
    e = notice_new(level, group, format, args);
    va_end(args);
    text = e->text;
    e->text = spelling_shown_in(text, name);
    free(text);
    e->name = mem_strdup(name);
    core_post(c, e);
}

void core_warn(struct core *c, uint64_t request, const char *word,
               const char *group, const char *format, ...)
{
    struct event *e;
    va_list args;

    va_start(args, format);
    e = notice_new(NOTICE_WARNING, group, format, args);
    va_end(args);
    e->request = request;
    e->warning = mem_strdup(word);
    core_post(c, e);
}

void core_warn_of_silent_disk(struct core *c, uint64_t request)
{
    char *path;

    if (diskping_find_silent(DISKPING_SPIN_UP, &path)) {
        core_warn(c, request, "silent_disk", NULL,
                  _("%s does not answer; going on without its files"), path);
        free(path);
    }
}

void core_warn_left_out(struct core *c, uint64_t request, const char *group,
                        struct leftout *l)
{
    struct event *e;
    char *list, *first;

    if (l->total == 0) {
        return;
    }
    e = event_notice(NOTICE_WARNING);
    e->request = request;
    e->group = mem_strdup(group);
    e->warning = mem_strdup("not_published");
    list = leftout_text(l);
    first = leftout_describe(l->entries);
    e->text = l->total > 1
                  ? mem_printf(_("Not published: %s and others, %u in all"),
                               first, (unsigned)l->total)
                  : mem_printf(_("Not published: %s"), first);
    rows_init(&e->rows, ROWS_FIELDS);
    core_add_field(&e->rows, LEFTOUT_KEY, _("Left out"), list);
    core_post(c, e);
    free(first);
    free(list);
}

void core_post_rows(struct core *c, const char *group, const char *name,
                    struct rows *rows)
{
    struct event *e;

    if (!c->is_watched) {
        rows_close(rows);
        return;
    }
    e = event_new(EVENT_ROWS);
    e->group = mem_strdup(group);
    e->name = mem_strdup(name);
    e->rows = *rows;
    rows_init(rows, ROWS_NONE);
    core_post(c, e);
}

void core_touch_file(struct core *c, const char *group, const char *hash)
{
    for (size_t i = 0; c->is_watched && i < COMMAND_FRONTS_MAX; i++) {
        if (c->fronts[i].files != NULL &&
            text_equal(c->fronts[i].group, group)) {
            rowfeed_touch(c->fronts[i].files, hash);
            core_stir(c);
        }
    }
}

void core_touch_transfer(struct core *c, const char *hash)
{
    for (size_t i = 0; c->is_watched && i < COMMAND_FRONTS_MAX; i++) {
        if (c->fronts[i].transfers != NULL) {
            rowfeed_touch(c->fronts[i].transfers, hash);
            core_stir(c);
        }
    }
}

/* The field "offline", if the session's problem is only a host that is off. */
static void add_offline_host(const struct core *c, struct rows *rows)
{
    char *summary = session_absence_summary(c->session, "");

    if (summary != NULL) {
        rows_init(rows, ROWS_FIELDS);
        core_add_field(rows, "offline", "", summary);
    }
    free(summary);
}

void core_post_session(struct core *c)
{
    struct event *e = event_new(EVENT_SESSION);
    struct event_session *s = &e->session;
    struct err trouble;

    s->callable = c->callable;
    s->listen_port = c->server != NULL ? server_port(c->server) : 0;
    if (c->session != NULL) {
        s->connected =
            session_is_connected(c->session) || session_logins(c->session) > 0;
        s->tracker = mem_strdup(session_tracker(c->session));
        s->problem =
            s->connected ? NULL : mem_strdup(session_problem(c->session));
        if (s->problem != NULL && session_absence(c->session, "") != NULL) {
            mem_set_string(&s->problem, session_absence(c->session, ""));
        }
        if (session_trouble(c->session, &trouble) < 0) {
            mem_set_string(&s->problem, trouble.text);
        } else if (s->problem != NULL) {
            add_offline_host(c, &e->rows);
        }
        s->trackers_up = (uint32_t)session_answering(c->session);
        s->trackers_total = (uint32_t)session_count(c->session);
    }
    s->user = mem_strdup(profile_user(c->profile));
    s->logged_in = s->user != NULL;
    s->has_note = profile_note(c->profile) != NULL;
    s->hosts = c->hosts;
    s->can_undo = c->can_undo;
    s->is_double_nat = c->is_double_nat;
    core_post(c, e);
}

void core_set_session_flag(struct core *c, bool *flag, bool value)
{
    if (*flag != value) {
        *flag = value;
        core_post_session(c);
    }
}

void core_add_field(struct rows *rows, const char *key, const char *label,
                    const char *value)
{
    struct row_field *f = rows_add(rows);

    f->key = mem_strdup(key);
    f->label = mem_strdup(label);
    f->value = mem_strdup(value != NULL ? value : "-");
}

void core_add_number(struct rows *rows, const char *key, const char *label,
                     uint64_t value)
{
    char text[24];

    snprintf(text, sizeof text, "%llu", (unsigned long long)value);
    core_add_field(rows, key, label, text);
}

void core_ask_ended(struct core *c)
{
    c->asks--;
    c->on_ended(c);
}

enum { TICK_MANY = 200 }; /* transfers */

void core_stir(struct core *c)
{
    if (!c->is_stopping && !c->tick_is_soon) {
        c->tick_is_soon = true;
        /* A tick walks all transfers, and the screen gets a row for each. */
        timer_start(c->tick, index_count_transfers(c->index) > TICK_MANY
                                 ? 3 * CORE_TICK_MS
                                 : CORE_TICK_MS);
    }
}

void core_refresh_files_soon(struct core *c)
{
    if (c->is_watched && !c->is_stopping && !timer_is_running(c->files_timer)) {
        timer_start(c->files_timer, CORE_FILES_MS);
    }
}

char *core_json_text(json_t *object, const char *key)
{
    return mem_strdup(json_string_value(json_object_get(object, key)));
}

int64_t core_json_integer(json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

bool core_refuse_without_tracker(struct core *c, uint64_t request)
{
    if (c->session != NULL) {
        return false;
    }
    core_reply(c, request, P2P_ENOTRACKER,
               _("no tracker is known; accept an invitation with 'join', or "
                 "name one with --tracker HOST:PORT"));
    return true;
}
