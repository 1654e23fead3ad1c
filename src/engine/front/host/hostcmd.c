/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostcmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "engine/core/session/session.h"
#include "engine/core/state/login.h"
#include "engine/core/state/task.h"
#include "engine/front/command/accountcmd.h"
#include "engine/front/command/errand.h"
#include "engine/front/command/groupcmd.h"
#include "engine/front/command/invitecmd.h"
#include "engine/front/command/movecmd.h"
#include "engine/front/command/trackercmd.h"
#include "engine/front/host/hostdht.h"
#include "engine/front/host/hostfiles.h"
#include "engine/front/host/hostfriend.h"
#include "engine/front/host/hosting.h"
#include "engine/front/host/hostnews.h"
#include "engine/front/host/hostoffer.h"
#include "engine/front/host/hostport.h"
#include "engine/front/host/hostrestart.h"
#include "engine/front/recovery/recovery_server.h"
#include "engine/group/history/act.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupplace.h"
#include "engine/group/history/headcheck.h"
#include "engine/sync/lan/lan.h"
#include "net/loop.h"
#include "net/readable.h"
#include "trust/roster.h"
#include "util/child.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/ipscope.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "util/text.h"

enum {
    HOSTCMD_NEWS_MS = 35000, /* more than a router and the DHT are given */
    HOSTCMD_QUIET_MS = 4000, /* a longer wait for the DHT is announced */
    HOSTCMD_RELOAD_MS = 10000,
    /* A new address becomes an entry in the histories of groups, which a router
     * must not be able to fill: so many at once, then one in so many seconds.
     */
    HOSTCMD_CHANGES = 6,
    HOSTCMD_CHANGE_S = 1800,
};

/* A command under way. It waits for p2p-tracker to end, or for the news. */
struct hostjob {
    struct task task;
    struct child child;
    struct readable *output; /* while the child runs */
    void (*next)(struct hostjob *j);
    /* Of a change while the tracker runs: whether it has taken it, and until
     * when that is waited for. */
    bool (*is_taken)(const struct hostjob *j, const struct hostnews *n);
    int64_t due_ms;
    uint64_t relay;                  /* of 'host relay' */
    char old_name[TUNNEL_NAME_SIZE]; /* of 'host rename' */
    struct invitation request;       /* of 'host for' */
    bool has_tried_dht;              /* likewise */
};

struct hostcmd {
    struct core *core;
    struct hosting *hosting;
    struct hostoffer *offer;
    struct hostrestart *restart;
    char warned[INVITATION_MAX]; /* the line of the last warning */
    char pin[SESSION_PIN_SIZE];  /* of our tracker; "" until it has run */
    bool has_told_relay;
    char recorded[INVITATION_MAX]; /* the last line that histories got */
    struct ratelimit changes;      /* of that line, by clock_boot_ms() */
    struct timer *next_change;     /* runs while a line waits for the limit */
};

/* ---- Jobs ---------------------------------------------------------------- */

static void on_waited(void *arg)
{
    struct hostjob *j = arg;

    j->next(j);
}

static void job_clear(void *job)
{
    struct hostjob *j = job;

    readable_free(j->output);
    if (j->child.pid != 0) {
        hostfiles_finish(&j->child, NULL);
    }
}

static const struct task_type host_task = {.size = sizeof(struct hostjob),
                                           .clear = job_clear};

static void on_output(void *arg)
{
    struct hostjob *j = arg;
    struct err e = {0};

    if (child_read(&j->child) == 0) {
        return;
    }
    readable_free(j->output);
    j->output = NULL;
    if (task_resume(&j->task, hostfiles_finish(&j->child, &e), e.text)) {
        j->next(j);
    }
}

/* `e` says whether the child could be started. */
static void after_child(struct hostjob *j, const struct err *e,
                        void (*next)(struct hostjob *j))
{
    j->next = next;
    if (e->code < 0) {
        task_end(&j->task, e->code, e->text);
    } else if (readable_new(j->task.core->loop, j->child.fd, on_output, j,
                            &j->output) < 0) {
        task_end(&j->task, P2P_EINTERNAL, NULL);
    } else {
        task_commit(&j->task, _("the command may still be carried out"));
        task_await(&j->task);
    }
}

/* Its sender has work to do while the router is asked. */
static bool is_early(const struct hostjob *j)
{
    return j->task.command->kind == COMMAND_HOST_START &&
           j->task.command->number == 1;
}

/* The field makes a shell show it on a line that is erased afterwards. */
static void tell_dht_wait(const struct hostjob *j)
{
    struct event *e = event_notice(NOTICE_INFO);

    e->request = j->task.command->request;
    e->text = mem_strdup(_("Waiting for BitTorrent's public DHT"));
    rows_init(&e->rows, ROWS_FIELDS);
    core_add_field(&e->rows, "step", "", "dht");
    core_post(j->task.core, e);
}

static void on_waited_quietly(void *arg)
{
    struct hostjob *j = arg;
    const struct hosting *h = j->task.core->host->hosting;
    const struct hostnews *n = hosting_early_news(h);

    if (!hosting_is_asking(h)) {
        j->next(j);
        return;
    }
    if (n != NULL && n->dht.state == HOSTDHT_TRYING) {
        tell_dht_wait(j);
    }
    task_sleep(&j->task, HOSTCMD_NEWS_MS - HOSTCMD_QUIET_MS, on_waited);
}

static void after_news(struct hostjob *j, void (*next)(struct hostjob *j))
{
    j->next = next;
    if (!hosting_is_asking(j->task.core->host->hosting)) {
        next(j);
    } else if (is_early(j)) {
        task_sleep(&j->task, HOSTCMD_NEWS_MS, on_waited);
    } else {
        task_sleep(&j->task, HOSTCMD_QUIET_MS, on_waited_quietly);
    }
}

/* A person reads the answer, and can be asked. */
static bool is_by_hand(struct core *c, const struct command *command)
{
    return command_has(command, COMMAND_OPTION_BY_HAND) ||
           core_is_of_screen(c, command->request);
}

/* A name counts as public. */
static bool is_public(const char *address)
{
    struct contact at;

    return address != NULL && contact_parse_tracker(address, &at, NULL) == 0 &&
           (ipscope_text(at.host) == IPSCOPE_FAR ||
            ipscope_text(at.host) == IPSCOPE_NONE);
}

/* Once, however many groups there are. */
static void warn_of_change(struct hostcmd *h, const struct hostnews *n)
{
    char line[INVITATION_MAX];

    invitation_write(&n->line, line);
    if (strcmp(line, h->warned) != 0) {
        memcpy(h->warned, line, sizeof line);
        core_notice(h->core, NOTICE_WARNING, NULL, NULL,
                    _("Your public IP address has changed. Friends who do not "
                      "reconnect automatically need 'tracker add %s'"),
                    line);
    }
}

static void reset_change_limit(struct hostcmd *h)
{
    ratelimit_init(&h->changes, 1.0 / HOSTCMD_CHANGE_S, HOSTCMD_CHANGES,
                   clock_boot_ms());
}

/* Whether the tracker's line may be written into histories now. A line counts
 * once, however many groups there are. */
static bool may_record(struct hostcmd *h, const struct hostnews *n)
{
    const int64_t now = clock_boot_ms();
    char line[INVITATION_MAX];

    invitation_write(&n->line, line);
    if (strcmp(line, h->recorded) == 0) {
        return true;
    }
    if (!ratelimit_take(&h->changes, 1, now)) {
        timer_start(h->next_change, ratelimit_wait_ms(&h->changes, 1, now));
        return false;
    }
    memcpy(h->recorded, line, sizeof line);
    return true;
}

void hostcmd_tell_group(struct hostcmd *h, struct group *g)
{
    const struct hostnews *n = hosting_news(h->hosting);
    const char *before = group_roster(g)->place.addresses[0];
    const char *name = n != NULL ? hostnews_name(n) : NULL;
    char known[TUNNEL_NAME_SIZE], pin[2 * CONTACT_PIN_SIZE + 1];
    char addresses[INVITATION_HOSTS][CONTACT_HOST_MAX + 16];
    struct act_order order = {.act = ENTRY_MEET, .argument = {pin}};
    bool is_new_name;

    hostoffer_look(h->offer, g);
    if (n == NULL || hosting_is_asking(h->hosting) || headcheck_is_due(g) ||
        n->reach == HOSTNEWS_COMPUTER || group_me(g)->role < ROSTER_ADMIN) {
        return;
    }
    hex_encode(n->local.pin, CONTACT_PIN_SIZE, pin);
    for (int i = 0; i < n->line.tracker_count; i++) {
        contact_format(&n->line.trackers[i], addresses[i], sizeof addresses[i]);
        order.argument[i + 1] = addresses[i];
    }
    if (!text_equal(group_pin(g), pin)) {
        return;
    }
    is_new_name = name != NULL && !(groupplace_name(group_roster(g), known) &&
                                    strcmp(name, known) == 0);
    /* A router that is away for a while makes nobody forget the way in. */
    if (is_public(before) && !is_public(order.argument[1]) &&
        n->reach != HOSTNEWS_VPN && !is_new_name) {
        return;
    }
    if (!may_record(h, n) && before != NULL && !is_new_name) {
        return;
    }
    /* Members who know the name find a closed home at any address. */
    if (before != NULL && !text_equal(before, order.argument[1]) &&
        n->reach != HOSTNEWS_VPN &&
        (is_new_name || (n->dht.state != HOSTDHT_PUBLISHED &&
                         n->dht.state != HOSTDHT_TRYING))) {
        warn_of_change(h, n);
    }
    act_start(g, &order, NULL, NULL); /* unless it says so already */
}

void hostcmd_offers_notified(struct hostcmd *h)
{
    hostoffer_notified(h->offer);
}

void hostcmd_offers_changed(struct hostcmd *h, const char *group)
{
    hostoffer_refresh(h->offer, group);
}

static bool is_running(const struct hostcmd *h)
{
    return hosting_is_asking(h->hosting) || hosting_news(h->hosting) != NULL;
}

static void report_running(struct hostcmd *h)
{
    core_set_session_flag(h->core, &h->core->hosts, is_running(h));
    hostrestart_update(h->restart, is_running(h));
    lan_look(h->core->lan); /* headcheck.h */
    core_touch_status(h->core);
}

static void look(struct hostcmd *h)
{
    hosting_look(h->hosting);
    report_running(h);
}

static void on_restarted(void *arg)
{
    look(arg);
}

/* Once in a run: connections come and go. */
static void tell_relay(struct hostcmd *h)
{
    const struct hostnews *n = hosting_news(h->hosting);
    char *text;

    if (n == NULL || n->relay_links == 0 || h->has_told_relay) {
        return;
    }
    h->has_told_relay = true;
    text = hostnews_relay(n);
    core_notice(h->core, NOTICE_INFO, NULL, NULL,
                _("Members are connected through this computer. %s"), text);
    free(text);
}

static void serve_recovery(struct hostcmd *h)
{
    const struct hostnews *n = hosting_news(h->hosting);

    if (n != NULL) {
        hex_encode(n->local.pin, CONTACT_PIN_SIZE, h->pin);
        recovery_server_serve(h->core, h->pin);
    }
}

void hostcmd_recovery_push(struct hostcmd *h, const char *pin,
                           const char *method, json_t *params)
{
    if (strcmp(pin, h->pin) == 0) {
        recovery_server_answer(h->core, pin, method, params);
    }
}

static void on_news(void *arg)
{
    struct hostcmd *h = arg;
    const struct hostnews *n = hosting_early_news(h->hosting);
    struct hostjob *j;
    struct group *g;
    size_t cursor = 0;

    if (n != NULL) {
        hostport_follow(h->core, &n->local);
    }
    lan_set_tracker_published(h->core->lan,
                              n != NULL && n->dht.state == HOSTDHT_PUBLISHED);
    report_running(h);
    for (j = tasks_next(h->core, &host_task, NULL); j != NULL;
         j = tasks_next(h->core, &host_task, &j->task)) {
        if (j->task.timer != NULL && timer_is_running(j->task.timer) &&
            (is_early(j) || !hosting_is_asking(h->hosting))) {
            timer_start(j->task.timer, 0);
        }
    }
    if (hosting_is_asking(h->hosting)) {
        return;
    }
    tell_relay(h);
    serve_recovery(h);
    while ((g = map_next(h->core->groups, &cursor, NULL, NULL)) != NULL) {
        hostcmd_tell_group(h, g);
    }
}

/* ---- Commands ------------------------------------------------------------ */

static void describe(struct hostjob *j)
{
    const struct hosting *hosting = j->task.core->host->hosting;
    struct rows rows;
    char *dir;

    if (hosting_is_asking(hosting) && hosting_news(hosting) == NULL) {
        task_end(&j->task, P2P_ETIMEDOUT, _("your tracker does not answer"));
        return;
    }
    dir = hostfiles_dir(j->task.core);
    hostnews_describe(hosting_news(hosting), dir, &rows);
    if (hostfiles_has_unit(j->task.core)) {
        core_add_field(
            &rows, "boot", _("At boot"),
            _("Your tracker starts with the computer, until 'host stop'."));
    }
    if (movecmd_can_bring_password(j->task.core, j->task.core->host->pin)) {
        core_add_field(&rows, "password_here", _("Your password"), "no");
    }
    recovery_server_describe(j->task.core, &rows);
    hostoffer_describe(j->task.core->host->offer, &rows);
    core_reply_rows(j->task.core, j->task.command->request, &rows);
    free(dir);
    task_free(&j->task);
}

void hostcmd_show(struct core *c, const struct command *command)
{
    look(c->host);
    after_news(task_new(c, command, &host_task), describe);
}

static void on_probed(void *arg, int code, const char *text, json_t *result)
{
    (void)result;
    if (code < 0 || is_early(arg)) {
        task_end(arg, code, text);
    } else {
        after_news(arg, describe);
    }
}

/* We help only with groups whose tracker is known to be away. */
static void on_greeted(void *arg, int code, const char *text, json_t *result)
{
    struct hostjob *j = arg;

    if (code < 0) {
        on_probed(j, code, text, result);
    } else {
        session_probe(j->task.core->session);
        session_gather(j->task.core->session, on_probed, j);
    }
}

static void on_reached(void *arg, int code, const char *text)
{
    struct hostjob *j = arg;
    struct err e = {0};

    if (code < 0) {
        task_end(&j->task, code, text);
    } else if (trackercmd_keep_primary(j->task.core, &e) < 0 ||
               login_with_card(j->task.core, session_pin(j->task.core->session),
                               &e) < 0) {
        task_end(&j->task, e.code, e.text);
    } else {
        session_call(j->task.core->session, "server.ping", NULL, on_greeted, j);
    }
}

static void reach(struct hostjob *j)
{
    const struct hostnews *n = hosting_early_news(j->task.core->host->hosting);
    struct invitation line;

    if (n == NULL) {
        task_end(&j->task, P2P_ENOTRACKER, _("your tracker does not answer"));
        return;
    }
    line = n->line;
    line.trackers[0] = n->local;
    line.tracker_count = 1;
    trackercmd_reach(j->task.core, &line, on_reached, j);
}

static void tell_session(struct core *c)
{
    char pin[SESSION_PIN_SIZE] = "";

    if (!hostfiles_is_wanted(c)) {
        hostfiles_read_pin(c, pin);
    }
    if (c->session != NULL) {
        session_set_stopped(c->session, pin);
    }
}

static void started(struct hostjob *j)
{
    struct err e = {0};

    if (hostfiles_want(j->task.core, true, &e) < 0) {
        task_end(&j->task, e.code, e.text);
        return;
    }
    tell_session(j->task.core);
    reset_change_limit(j->task.core->host); /* the user may name an address */
    look(j->task.core->host);
    after_news(j, reach);
}

void hostcmd_start(struct core *c, const struct command *command)
{
    const struct hostfiles_wish wish = {
        .address = command->text,
        .may_move = true,
        .agrees_to_always = command_has(command, COMMAND_OPTION_DHT_ALWAYS),
        .agrees_to_dht =
            is_by_hand(c, command) &&
            (command->text == NULL || text_equal(command->text, "auto"))};
    struct hostjob *j = task_new(c, command, &host_task);
    struct err e = {0};

    hostfiles_start(c, &wish, &j->child, &e);
    after_child(j, &e, started);
}

static void stopped(struct hostjob *j)
{
    task_end(&j->task, 0,
             _("Your tracker is off. Its groups cannot be joined or changed "
               "until 'host start'."));
}

void hostcmd_stop(struct core *c, const struct command *command)
{
    struct hostjob *j = task_new(c, command, &host_task);
    struct err e = {0};

    if (hostfiles_want(c, false, &e) == 0) {
        tell_session(c);
        hostrestart_cancel(c->host->restart);
        hostfiles_run(c, "stop", NULL, &j->child, &e);
    }
    after_child(j, &e, stopped);
}

static void tell_renamed(struct hostjob *j)
{
    struct core *c = j->task.core;
    const struct hostnews *n = hosting_news(c->host->hosting);
    struct rows rows;

    if (n == NULL) {
        describe(j);
        return;
    }
    hostnews_describe_renamed(n, &rows);
    hostdht_add_cut_off(c, c->host->pin, &rows);
    task_end_rows(&j->task, &rows);
}

static void await_change(struct hostjob *j)
{
    const struct hostnews *n = hosting_news(j->task.core->host->hosting);
    int64_t left = j->due_ms - loop_now_ms(j->task.core->loop);

    if (n == NULL || j->is_taken(j, n)) {
        after_news(j, j->task.command->kind == COMMAND_HOST_RENAME
                          ? tell_renamed
                          : describe);
    } else if (left > 0) {
        task_sleep(&j->task, left, on_waited);
    } else {
        task_end(&j->task, P2P_ETIMEDOUT,
                 _("your tracker has not taken the change; 'host stop' and "
                   "'host start' make it do so, or tell why not"));
    }
}

static void confirm_change(struct hostjob *j)
{
    j->due_ms = loop_now_ms(j->task.core->loop) + HOSTCMD_RELOAD_MS;
    j->next = await_change;
    await_change(j);
}

static bool has_relay(const struct hostjob *j, const struct hostnews *n)
{
    return n->relay == j->relay && !n->relays_for_all;
}

void hostcmd_relay(struct core *c, const struct command *command)
{
    struct hostjob *j = task_new(c, command, &host_task);
    struct err e = {0};

    if (hostfiles_set_relay(c, command->text != NULL ? command->text : "",
                            &j->relay, &e) < 0) {
        task_end(&j->task, e.code, e.text);
        return;
    }
    look(c->host);
    task_commit(&j->task, _("the command may still be carried out"));
    j->is_taken = has_relay;
    after_news(j, confirm_change);
}

static bool has_other_name(const struct hostjob *j, const struct hostnews *n)
{
    return !text_equal(hostnews_name(n), j->old_name);
}

static void rename_tracker(struct hostjob *j)
{
    struct core *c = j->task.core;
    const struct hostnews *n = hosting_news(c->host->hosting);
    struct err e = {0};
    struct rows rows;

    if (n == NULL) {
        task_end(&j->task, P2P_ENOTRACKER,
                 _("No tracker of yours runs here; 'host start' starts it."));
    } else if (!hostfiles_has_name(c)) {
        task_end(&j->task, P2P_ENOENT, _("your tracker has no DHT name"));
    } else if (is_by_hand(c, j->task.command) && j->task.command->number == 0) {
        rows_init(&rows, ROWS_FIELDS);
        hostdht_add_cut_off(c, c->host->pin, &rows);
        core_add_field(&rows, "question", "",
                       _("Give your tracker a new DHT name?"));
        task_end_rows(&j->task, &rows);
    } else if (hostfiles_drop_name(c, &e) < 0) {
        task_end(&j->task, e.code, e.text);
    } else {
        snprintf(j->old_name, sizeof j->old_name, "%.*s", TUNNEL_NAME_SIZE - 1,
                 hostnews_name(n) != NULL ? hostnews_name(n) : "");
        task_commit(&j->task, _("the command may still be carried out"));
        j->is_taken = has_other_name;
        confirm_change(j);
    }
}

void hostcmd_rename(struct core *c, const struct command *command)
{
    look(c->host);
    after_news(task_new(c, command, &host_task), rename_tracker);
}

static void saved(struct hostjob *j)
{
    char *text = mem_printf(
        _("The copy is in %s. Keep it private: it holds the tracker's key."),
        j->task.command->path);

    task_end(&j->task, 0, text);
    free(text);
}

void hostcmd_backup(struct core *c, const struct command *command)
{
    struct hostjob *j = task_new(c, command, &host_task);
    struct err e = {0};

    hostfiles_run(c, "backup", command->path, &j->child, &e);
    after_child(j, &e, saved);
}

static void invite(struct hostjob *j)
{
    const struct hostnews *n = hosting_news(j->task.core->host->hosting);
    char *dir = hostfiles_dir(j->task.core);
    struct rows reach;

    rows_init(&reach, ROWS_FIELDS);
    if (n != NULL) {
        hostnews_add_reach(n, dir, &reach);
    }
    invitecmd_make(j->task.core, j->task.command, n != NULL ? &n->line : NULL,
                   &reach, errand_done);
    rows_close(&reach);
    free(dir);
    task_free(&j->task);
}

void hostcmd_invite(struct core *c, const struct command *command)
{
    after_news(task_new(c, command, &host_task), invite);
}

static void move(struct hostjob *j)
{
    const struct hostnews *n = hosting_news(j->task.core->host->hosting);

    movecmd_run(j->task.core, j->task.command, n != NULL ? &n->line : NULL);
    task_free(&j->task);
}

void hostcmd_move(struct core *c, const struct command *command)
{
    after_news(task_new(c, command, &host_task), move);
}

/* Only its pin is final while the router is asked. */
static const struct invitation *early_line(const struct core *c)
{
    const struct hostnews *n = hosting_early_news(c->host->hosting);

    return n != NULL ? &n->line : NULL;
}

void hostcmd_leave(struct core *c, const struct command *command)
{
    groupcmd_leave(c, command, early_line(c));
}

void hostcmd_transfer(struct core *c, const struct command *command)
{
    groupcmd_transfer(c, command, early_line(c));
}

static void add_addresses(const struct core *c, struct rows *fields)
{
    const struct hostnews *n = hosting_news(c->host->hosting);

    if (n != NULL && n->reach != HOSTNEWS_COMPUTER && c->session != NULL &&
        text_equal(session_pin(c->session), c->host->pin)) {
        hostnews_add_addresses(n, _("From elsewhere"), fields);
        login_add_line(c, hostnews_name(n), fields);
    }
}

static void show_note(struct hostjob *j)
{
    accountcmd_note(j->task.core, j->task.command);
    task_free(&j->task);
}

void hostcmd_note(struct core *c, const struct command *command)
{
    if (command->text != NULL) { /* deleting the copy needs no address */
        accountcmd_note(c, command);
    } else {
        after_news(task_new(c, command, &host_task), show_note);
    }
}

/* ---- Hosting for a friend ------------------------------------------------ */

static void ask(struct hostjob *j)
{
    const struct hostnews *n = hosting_news(j->task.core->host->hosting);

    hostfriend_ask(j->task.core, j->task.command, n != NULL ? &n->line : NULL);
    task_free(&j->task);
}

void hostcmd_ask(struct core *c, const struct command *command)
{
    after_news(task_new(c, command, &host_task), ask);
}

static void decline(struct hostjob *j)
{
    task_end(&j->task, P2P_ENOTRACKER,
             j->has_tried_dht
                 ? _("You have no port forwarding, and not everybody can reach "
                     "you through BitTorrent's public DHT, so your friend must "
                     "ask somebody else. 'host start' says what would help.")
                 : _("This computer is not reachable from the internet either, "
                     "so your friend must ask somebody else. 'host start' says "
                     "what would help."));
}

/* Behind a strict router it would shut out all members who have one too. */
static bool can_host(const struct hostnews *n)
{
    return n != NULL && n->reach >= HOSTNEWS_VPN &&
           !(hostnews_relies_on_dht(n) &&
             n->dht.router == TUNNEL_ROUTER_STRICT);
}

/* A tracker that was started only for this stays only if it is of use. */
static void answer_request(struct hostjob *j)
{
    const struct hostnews *n = hosting_news(j->task.core->host->hosting);
    struct err e = {0};
    struct rows rows;

    if (!can_host(n)) {
        j->has_tried_dht = n != NULL && n->dht.state >= HOSTDHT_TRYING;
        if (hostfiles_is_wanted(j->task.core)) {
            decline(j);
        } else {
            hostfiles_run(j->task.core, "stop", NULL, &j->child, &e);
            after_child(j, &e, decline);
        }
    } else if (hostfiles_want(j->task.core, true, &e) < 0) {
        task_end(&j->task, e.code, e.text);
    } else {
        hostfriend_reply(n, &j->request, &rows);
        core_reply_rows(j->task.core, j->task.command->request, &rows);
        task_free(&j->task);
    }
}

static void await_router(struct hostjob *j)
{
    look(j->task.core->host);
    after_news(j, answer_request);
}

void hostcmd_host_for(struct core *c, const struct command *command)
{
    const struct hostfiles_wish wish = {
        .may_move = true, .agrees_to_dht = is_by_hand(c, command)};
    struct hostjob *j = task_new(c, command, &host_task);
    struct err e = {0};

    if (invitecmd_read(command->text, &j->request, &e) == 0) {
        hostfiles_start(c, &wish, &j->child, &e);
    }
    after_child(j, &e, await_router);
}

/* ---- Life ---------------------------------------------------------------- */

struct hostcmd *hostcmd_new(struct core *c)
{
    struct hostcmd *h = mem_calloc(1, sizeof *h);

    h->core = c;
    h->hosting = hosting_new(c, on_news, h);
    h->offer = hostoffer_new(c, h->hosting);
    h->restart = hostrestart_new(c, on_restarted, h);
    h->next_change = timer_new(c->loop, on_news, h);
    reset_change_limit(h);
    c->add_host_addresses = add_addresses;
    return h;
}

bool hostcmd_is_cut_off(const struct hostcmd *h)
{
    const struct hostnews *n = hosting_news(h->hosting);

    return n != NULL && !n->is_direct &&
           (n->reach == HOSTNEWS_COMPUTER || n->dht.state >= HOSTDHT_SILENT) &&
           hostfiles_has_name(h->core);
}

const char *hostcmd_duplicate(const struct hostcmd *h)
{
    const struct hostnews *n = hosting_news(h->hosting);

    return n != NULL && n->dht.cause == TUNNEL_CAUSE_DUPLICATE
               ? n->dht.cause_text
               : NULL;
}

bool hostcmd_is_down(const struct hostcmd *h)
{
    return !is_running(h) && tasks_next(h->core, &host_task, NULL) == NULL &&
           hostfiles_is_wanted(h->core);
}

void hostcmd_resume(struct hostcmd *h)
{
    tell_session(h->core);
    hostrestart_start(h->restart);
    hosting_look(h->hosting);
    hosting_await(h->hosting); /* no command is to fail at an earlier port */
    hostrestart_update(h->restart, is_running(h));
}

void hostcmd_session_ready(struct hostcmd *h)
{
    serve_recovery(h);
    if (!is_running(h)) {
        hosting_look(h->hosting);
    }
}

void hostcmd_free(struct hostcmd *h)
{
    h->core->add_host_addresses = NULL;
    timer_free(h->next_change);
    hostrestart_free(h->restart);
    hostoffer_free(h->offer);
    hosting_free(h->hosting);
    free(h);
}
