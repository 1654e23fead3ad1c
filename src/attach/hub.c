/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/hub.h"

#include <poll.h>
#include <stdlib.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#include "attach/attach_setup.h"
#include "attach/background.h"
#include "attach/backlog.h"
#include "attach/banner.h"
#include "attach/channel.h"
#include "attach/front.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "msgq/tape.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    HUB_GUESTS = COMMAND_FRONTS_MAX - 1, /* more wait until one goes */
    HUB_REQUESTS = 1 << 20,              /* of guests, without an answer */
    HUB_FAREWELL_MS = 2000, /* for guests to read that it has ended */
    HUB_RETRY_MS = 1000,    /* without a descriptor for a new guest */
    HUB_OWN_FDS = 4,
};

struct hub_guest {
    uint64_t id; /* the upper half of its requests; ours have 0 */
    struct channel channel;
    struct backlog *backlog; /* texts */
    bool is_attached, is_screen, spawns;
    unsigned unfinished; /* commands that cannot be repeated elsewhere */
};

struct hub {
    const struct attach_setup *setup;
    struct front *front;
    struct link *link;
    char *banner;
    struct command *held; /* the engine's queue was full */
    int listener;         /* below 0: none */
    int inotify;          /* likewise */
    struct stat files[2]; /* that it watches */
    bool lacks_descriptors;
    struct hub_guest *guests[HUB_GUESTS];
    size_t guest_count;
    uint64_t last_id;
    struct map *requests;   /* of guests: number -> enum command_kind */
    struct backlog *unseen; /* notices for the next screen, as texts */
    char *disclosure;       /* one of them that the next command prints, too */
    char *user;             /* who is logged in, or NULL */
    uint64_t login_request; /* the last one that may change that, or 0 */
    bool hands_over;        /* the guests go on with another engine */
    bool must_stop;
    bool is_stopping, has_stopped; /* COMMAND_QUIT is sent; and done */
};

static void drop_text(void *text)
{
    mem_free_secret(text);
}

static bool stays(const struct hub *h)
{
    return h->setup->role >= ATTACH_HEADLESS;
}

/* ---- Events ------------------------------------------------------------- */

/* True when nothing waits any more. */
static bool flush(struct hub_guest *g)
{
    while (channel_flush(&g->channel)) {
        char *text = backlog_first(g->backlog);

        if (text == NULL) {
            return true;
        }
        backlog_shift(g->backlog);
        channel_send(&g->channel, text);
    }
    return false;
}

/* Takes `text`, which is NULL when the event is too long. */
static void tell(struct hub_guest *g, const struct event *e, char *text)
{
    if (text == NULL && e->kind == EVENT_REPLY) {
        text = tape_of_event(&(struct event){
            .kind = EVENT_REPLY, .request = e->request, .code = P2P_ETOOBIG});
    }
    if (text != NULL) {
        backlog_add(g->backlog, e, text);
        flush(g);
    }
}

static void tell_all(struct hub *h, struct event *e)
{
    bool is_table = e->kind != EVENT_NOTICE && e->kind != EVENT_SESSION;
    bool has_screen = h->setup->role == ATTACH_SCREEN, is_seen = has_screen;
    bool is_printed = !stays(h);
    char *text = NULL;

    for (size_t i = 0; i < h->guest_count; i++) {
        struct hub_guest *g = h->guests[i];

        if (is_table ? g->is_screen : g->is_attached) {
            text = text != NULL ? text : tape_of_event(e);
            tell(g, e, mem_strdup(text));
            is_seen |= g->is_screen;
            is_printed = true;
        }
    }
    free(text);
    if (e->kind == EVENT_NOTICE && !is_seen) {
        backlog_add(h->unseen, e, tape_of_event(e));
        if (!is_printed && rows_value(&e->rows, "disclosure") != NULL) {
            free(h->disclosure);
            h->disclosure = tape_of_event(e);
        }
    }
    if (has_screen || !is_table) {
        front_post(h->front, e);
    } else {
        event_free(e);
    }
}

/* Who asked has left, and trusts that it goes on. A refusal with the level of
 * a warning says that it does, later. */
static void tell_failure(struct hub *h, const struct event *reply)
{
    struct event *e = event_new(EVENT_NOTICE);
    const char *why =
        reply->text != NULL ? reply->text : _(err_text(reply->code));
    bool is_kept = reply->level == NOTICE_WARNING;

    e->level = is_kept ? NOTICE_WARNING : NOTICE_ERROR;
    e->time = clock_wall();
    e->text =
        is_kept
            ? mem_strdup(why)
            : mem_printf(_("A command in the background has failed: %s"), why);
    tell_all(h, e);
}

static struct hub_guest *guest_of(const struct hub *h, uint64_t request)
{
    for (size_t i = 0; i < h->guest_count; i++) {
        if (h->guests[i]->id == request >> COMMAND_FRONT_SHIFT) {
            return h->guests[i];
        }
    }
    return NULL;
}

static void close_request(struct hub *h, struct hub_guest *g,
                          const struct event *reply)
{
    enum command_kind *kind =
        map_remove(h->requests, &reply->request, sizeof reply->request);

    if (kind != NULL && g != NULL) {
        g->unfinished -= !command_can_repeat(*kind);
    } else if (kind != NULL && reply->code != 0 &&
               reply->code != P2P_ECANCELED && !h->is_stopping &&
               (command_can_repeat(*kind) || *kind == COMMAND_UPLOAD_FILE)) {
        tell_failure(h, reply);
    }
    free(kind);
}

static void tell_guest(struct hub *h, struct event *e)
{
    struct hub_guest *g = guest_of(h, e->request);
    bool is_repeated = e->code != 0 && h->is_stopping && !h->must_stop;

    if (e->kind == EVENT_REPLY) {
        close_request(h, g, e);
    }
    if (g != NULL && !is_repeated) {
        e->request = (uint32_t)e->request;
        tell(g, e, tape_of_event(e));
    }
    event_free(e);
}

/* All front ends share one login: warn those that did not ask for the change.
 */
static void tell_new_user(struct hub *h)
{
    const uint64_t asker = h->login_request >> COMMAND_FRONT_SHIFT;
    struct event e = {
        .kind = EVENT_NOTICE, .level = NOTICE_WARNING, .time = clock_wall()};

    e.text = h->user == NULL
                 ? mem_strdup(_("You were logged out from elsewhere."))
                 : mem_printf(_("Another terminal made you %s. A second member "
                                "needs --profile."),
                              h->user);
    for (size_t i = 0; i < h->guest_count; i++) {
        if (h->guests[i]->is_attached && h->guests[i]->id != asker) {
            tell(h->guests[i], &e, tape_of_event(&e));
        }
    }
    if (asker != 0 && !stays(h)) {
        front_warn(h->front, NULL, mem_strdup(e.text));
    }
    free(e.text);
}

static void tell_session(struct hub *h, struct event *e)
{
    const bool is_new = !text_equal(h->user, e->session.user);

    mem_set_string(&h->user, e->session.user);
    tell_all(h, e);
    if (is_new && h->login_request != 0) {
        tell_new_user(h);
    }
}

static void route(struct hub *h, struct event *e)
{
    if (e->kind == EVENT_NOTICE && h->setup->role == ATTACH_BACKGROUND) {
        /* Each notice becomes a line there. */
        background_trim_log(h->setup->state_dir);
    }
    if (e->kind == EVENT_STOPPED) {
        h->has_stopped = true;
        event_free(e);
    } else if (e->kind == EVENT_SESSION) {
        tell_session(h, e);
    } else if (e->request >> COMMAND_FRONT_SHIFT != 0) {
        tell_guest(h, e);
    } else if (e->request != 0 || e->kind == EVENT_REPLY) {
        front_post(h->front, e);
    } else {
        tell_all(h, e);
    }
}

/* ---- Commands ----------------------------------------------------------- */

static void submit(struct hub *h, struct command *c)
{
    if (c->kind == COMMAND_SETTING && c->name != NULL && c->text != NULL) {
        banner_set(&h->banner, c->name, c->text);
    } else if (c->kind == COMMAND_CREATE_USER || c->kind == COMMAND_LOGIN ||
               c->kind == COMMAND_LOGOUT || c->kind == COMMAND_JOIN) {
        h->login_request = c->request;
    }
    h->held = link_send(h->link, c) ? NULL : c;
}

static bool has_room(const struct hub *h)
{
    return h->held == NULL && !h->is_stopping;
}

static bool listens_to(const struct hub *h, const struct hub_guest *g)
{
    return has_room(h) && !backlog_is_full(g->backlog);
}

static void take_own(struct hub *h)
{
    struct command *c;

    while (has_room(h) && (c = front_take(h->front)) != NULL) {
        if (c->kind != COMMAND_QUIT) {
            submit(h, c);
            continue;
        }
        h->hands_over = c->number == COMMAND_ONLY_ME && !stays(h);
        h->must_stop |= !h->hands_over;
        command_free(c);
    }
}

/* Whether a guest waits for something that no other engine could repeat. */
static bool has_unfinished(const struct hub *h)
{
    for (size_t i = 0; i < h->guest_count; i++) {
        if (h->guests[i]->unfinished > 0) {
            return true;
        }
    }
    return false;
}

/* Whoever would have started an engine anyway makes this one permanent. A busy
 * one does not give way, since its successor might give up waiting. */
static void settle_provisional(struct hub *h, int64_t bits)
{
    if ((bits & (ATTACH_SPAWNS | ATTACH_KEEP | COMMAND_AS_SCREEN)) != 0) {
        banner_set_provisional(&h->banner, (bits & ATTACH_PROVISIONAL) != 0);
    }
    h->hands_over |= (bits & ATTACH_REPLACE) != 0 &&
                     banner_is_provisional(h->banner) && !has_unfinished(h);
}

static void attach_guest(struct hub *h, struct hub_guest *g, bool is_screen)
{
    char *text;

    g->is_attached = true;
    g->is_screen = is_screen;
    if (!is_screen && h->disclosure != NULL) {
        tell(g, &(struct event){.kind = EVENT_NOTICE},
             mem_strdup(h->disclosure));
    }
    mem_set_string(&h->disclosure, NULL);
    while (is_screen && (text = backlog_first(h->unseen)) != NULL) {
        backlog_shift(h->unseen);
        tell(g, &(struct event){.kind = EVENT_NOTICE}, text);
    }
}

/* Takes `c`. */
static int take_command(struct hub *h, struct hub_guest *g, struct command *c)
{
    uint64_t upper = g->id << COMMAND_FRONT_SHIFT;

    c->request |= upper;
    if (map_count(h->requests) >= HUB_REQUESTS ||
        map_get(h->requests, &c->request, sizeof c->request) != NULL) {
        command_free(c);
        return P2P_EPROTO;
    }
    if (c->kind == COMMAND_QUIT && c->number != COMMAND_ONLY_ME) {
        h->must_stop = true;
        command_free(c);
        return 0;
    }
    if (c->kind == COMMAND_ATTACH) {
        settle_provisional(h, c->number);
    }
    if (c->kind == COMMAND_ATTACH &&
        (c->number & (ATTACH_KEEP | ATTACH_REPLACE)) != 0) {
        command_free(c);
        return 0;
    }
    if (c->kind == COMMAND_QUIT) {
        c->kind = COMMAND_DETACH;
    } else if (c->kind == COMMAND_CANCEL) {
        c->number = (int64_t)(upper | (uint32_t)c->number);
    } else if (c->kind == COMMAND_ATTACH) {
        g->spawns = (c->number & ATTACH_SPAWNS) != 0;
        attach_guest(h, g, (c->number & COMMAND_AS_SCREEN) != 0);
    }
    g->unfinished += !command_can_repeat(c->kind);
    map_put(h->requests, &c->request, sizeof c->request,
            mem_dup(&c->kind, sizeof c->kind));
    submit(h, c);
    return 0;
}

/* False when it has gone, or is no p2ptui. */
static bool take_commands(struct hub *h, struct hub_guest *g)
{
    int rv = 0;

    while (rv == 0 && listens_to(h, g)) {
        struct command *c = NULL;
        char *text = NULL;

        rv = channel_receive(&g->channel, &text);
        rv = rv == 0 ? tape_to_command(text, &c, NULL) : rv;
        rv = rv == 0 ? take_command(h, g, c) : rv;
        mem_free_secret(text);
    }
    return rv == 0 || rv == P2P_EAGAIN;
}

/* ---- Guests ------------------------------------------------------------- */

static void let_in(struct hub *h)
{
    struct hub_guest *g = mem_calloc(1, sizeof *g);
    int rv = channel_accept(&g->channel, h->listener);

    if (rv < 0) {
        h->lacks_descriptors = rv == P2P_EMFILE;
        free(g);
        return;
    }
    g->id = ++h->last_id;
    g->backlog = backlog_new(drop_text);
    h->guests[h->guest_count++] = g;
    channel_send(&g->channel, mem_strdup(h->banner));
}

static void remove_guest(struct hub *h, size_t n)
{
    struct hub_guest *g = h->guests[n];

    channel_close(&g->channel);
    backlog_free(g->backlog);
    h->guests[n] = h->guests[--h->guest_count];
    free(g);
}

static void serve_guests(struct hub *h)
{
    for (size_t i = h->guest_count; i-- > 0;) {
        struct hub_guest *g = h->guests[i];

        flush(g);
        if (!take_commands(h, g)) {
            h->must_stop |= h->setup->role == ATTACH_BACKGROUND &&
                            (g->is_screen || g->spawns) &&
                            h->guest_count == 1 && h->user == NULL;
            submit(h,
                   command_new(COMMAND_DETACH, g->id << COMMAND_FRONT_SHIFT));
            remove_guest(h, i);
        }
    }
}

/* ---- The end ------------------------------------------------------------ */

/* Without these nobody could reach this engine, or a second one would start. */
static const char *const needed[] = {"lock", CHANNEL_SOCKET};

static void watch_profile(struct hub *h)
{
    h->inotify = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    inotify_add_watch(h->inotify, h->setup->state_dir, IN_MOVE_SELF);
    for (size_t i = 0; i < sizeof needed / sizeof needed[0]; i++) {
        char *path = mem_printf("%s/%s", h->setup->state_dir, needed[i]);

        /* The number of its names is among the attributes. */
        inotify_add_watch(h->inotify, path, IN_ATTRIB | IN_MOVE_SELF);
        stat(path, &h->files[i]);
        free(path);
    }
}

static void check_profile(struct hub *h)
{
    char events[16 * sizeof(struct inotify_event)];
    bool is_whole = read(h->inotify, events, sizeof events) != 0;

    for (size_t i = 0; i < sizeof needed / sizeof needed[0]; i++) {
        char *path = mem_printf("%s/%s", h->setup->state_dir, needed[i]);
        struct stat now;

        is_whole &= stat(path, &now) == 0 && now.st_ino == h->files[i].st_ino;
        free(path);
    }
    if (!is_whole && h->listener >= 0) {
        log_warn("attach", "the profile in %s was taken away; stopping",
                 h->setup->state_dir);
        close(h->listener); /* its name may be another engine's by now */
        h->listener = -1;
        h->must_stop = true;
    }
}

static void stop_when_due(struct hub *h)
{
    const bool is_due = h->hands_over && !has_unfinished(h);

    if (!has_room(h) || !(is_due || h->must_stop)) {
        return;
    }
    if (h->listener >= 0) {
        channel_unlisten(h->setup->state_dir, h->listener);
        h->listener = -1;
    }
    submit(h, command_new(COMMAND_QUIT, 0));
    h->is_stopping = true;
}

static void say_farewell(struct hub *h)
{
    struct event e = {.kind = EVENT_STOPPED,
                      .code = h->must_stop ? 0 : P2P_EAGAIN};
    int64_t end = clock_now_ms() + HUB_FAREWELL_MS;

    for (size_t i = 0; i < h->guest_count; i++) {
        tell(h->guests[i], &e, tape_of_event(&e));
    }
    while (h->guest_count > 0) {
        struct pollfd p = {.fd = h->guests[0]->channel.fd, .events = POLLOUT};
        int64_t left = end - clock_now_ms();

        if (flush(h->guests[0]) || left <= 0 || poll(&p, 1, (int)left) <= 0) {
            remove_guest(h, 0);
        }
    }
}

/* ---- Life --------------------------------------------------------------- */

static void wait_for_work(struct hub *h)
{
    bool lets_in = h->guest_count < HUB_GUESTS && !h->lacks_descriptors;
    struct pollfd fds[HUB_OWN_FDS + HUB_GUESTS] = {
        {.fd = lets_in ? h->listener : -1, .events = POLLIN},
        {.fd = h->inotify, .events = POLLIN},
        {.fd = link_fd(h->link), .events = POLLIN},
        {.fd = front_fd(h->front), .events = POLLIN},
    };

    for (size_t i = 0; i < h->guest_count; i++) {
        const struct hub_guest *g = h->guests[i];
        struct pollfd *p = &fds[HUB_OWN_FDS + i];

        p->events = (short)((listens_to(h, g) ? POLLIN : 0) |
                            (buf_length(&g->channel.out) > 0 ? POLLOUT : 0));
        p->fd = p->events != 0 ? g->channel.fd : -1;
    }
    poll(fds, HUB_OWN_FDS + h->guest_count,
         h->lacks_descriptors ? HUB_RETRY_MS : -1);
    h->lacks_descriptors = false;
    if (fds[0].revents != 0) {
        let_in(h);
    }
    if (fds[1].revents != 0) {
        check_profile(h);
    }
}

static void work(struct hub *h)
{
    struct event *e;

    front_flush(h->front);
    while ((e = link_receive(h->link)) != NULL) {
        route(h, e);
    }
    if (h->held != NULL) {
        submit(h, h->held);
    }
    take_own(h);
    stop_when_due(h); /* before busy guests begin the next thing */
    serve_guests(h);
    stop_when_due(h);
}

void hub_run(struct hub *h)
{
    for (work(h); !h->has_stopped; work(h)) {
        wait_for_work(h);
    }
    h->setup->join(h->setup->arg);
    say_farewell(h);
    fd_close(h->inotify);
    backlog_free(h->unseen);
    map_free(h->requests, free);
    link_free(h->link);
    free(h->banner);
    free(h->disclosure);
    free(h->user);
    free(h);
}

int hub_new(const struct attach_setup *setup, struct front *front,
            struct hub **out, struct err *e)
{
    struct link *link = link_new();
    struct hub *h;
    int rv = setup->start(setup->arg, link, e);

    if (rv < 0) {
        link_free(link);
        return rv;
    }
    h = mem_calloc(1, sizeof *h);
    h->setup = setup;
    h->front = front;
    h->link = link;
    h->banner = banner_make(stays(h), setup->settings);
    h->requests = map_new();
    h->unseen = backlog_new(drop_text);
    h->inotify = -1;
    h->listener = channel_listen(setup->state_dir);
    if (h->listener < 0 && setup->role == ATTACH_BACKGROUND) {
        rv = err_set(e, h->listener, _("cannot make a socket in %s: %s"),
                     setup->state_dir, _(err_file_text(h->listener)));
        h->must_stop = true;
        hub_run(h);
        return rv;
    }
    if (h->listener < 0) { /* as on a full disk, which it may help to empty */
        log_info("attach", "no socket: %s", err_file_text(h->listener));
    } else if (stays(h)) {
        watch_profile(h);
    }
    *out = h;
    return 0;
}
