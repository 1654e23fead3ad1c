/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/remote.h"

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "attach/attach_setup.h"
#include "attach/banner.h"
#include "attach/channel.h"
#include "attach/front.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/tape.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/package.h"

enum {
    REMOTE_BANNER_MS = 15000,
    REMOTE_LEAVE_MS = 3000, /* for the answers to what was sent before */
};

#define REMOTE_LISTEN "net.listen="
#define REMOTE_ATTACH UINT32_MAX /* the request that comes first */

struct remote {
    const struct attach_setup *setup;
    struct front *front;
    struct channel channel;
    int successor_lock; /* or below 0 */
    bool is_ours;       /* of this version */
    bool stays;
    bool is_attached;   /* or refused: commands are taken */
    struct err refusal; /* is the answer to all of them but "quit" */
    uint64_t leave;     /* the request that says so; or 0 */
    bool quits;
    int64_t until_ms; /* when it is left anyway; 0: never */
    enum remote_end end;
};

static int ms_until(int64_t end)
{
    int64_t left = end - clock_now_ms();

    return left > 0 ? (int)left : 0;
}

static int read_banner(struct channel *c, char **banner, struct err *e)
{
    struct pollfd p = {.fd = c->fd, .events = POLLIN};
    int64_t end = clock_now_ms() + REMOTE_BANNER_MS;
    int rv;

    while ((rv = channel_receive(c, banner)) == P2P_EAGAIN) {
        if (poll(&p, 1, ms_until(end)) == 0) {
            return err_set(e, P2P_ETIMEDOUT,
                           _("the p2ptui that uses this profile, process %ld, "
                             "does not answer; is it stopped?"),
                           (long)c->pid);
        }
    }
    return rv < 0 ? P2P_ENOENT : 0; /* it was just ending */
}

char *remote_listen_setting(const char *state_dir)
{
    char *banner = NULL, *value = NULL;
    struct channel c;
    const char *at;

    if (channel_connect(&c, state_dir) < 0) {
        return NULL;
    }
    at = read_banner(&c, &banner, NULL) == 0
             ? strstr(banner, "\n" REMOTE_LISTEN)
             : NULL;
    if (at != NULL) {
        at += strlen("\n" REMOTE_LISTEN);
        value = mem_strndup(at, strcspn(at, "\n"));
    }
    channel_close(&c);
    free(banner);
    return value;
}

static void greet(struct remote *r, const char *banner)
{
    const struct attach_setup *s = r->setup;
    struct command *c = command_new(COMMAND_ATTACH, REMOTE_ATTACH);
    char *lacks = banner_lacks(banner, s->wishes);

    c->path = mem_strdup(s->download_dir);
    c->text = mem_strdup(s->trackers);
    c->number = (s->is_usual_dir ? COMMAND_USUAL_DIR : 0) |
                (s->role == ATTACH_SCREEN ? COMMAND_AS_SCREEN : 0) |
                (s->spawn != NULL ? ATTACH_SPAWNS : 0) |
                (s->is_provisional ? ATTACH_PROVISIONAL : 0);
    channel_send(&r->channel, tape_of_command(c));
    channel_flush(&r->channel);
    command_free(c);
    if (lacks != NULL) {
        front_warn(
            r->front, "other_options",
            mem_printf(strstr(lacks, REMOTE_LISTEN) != NULL
                           ? _("p2ptui is already running, without %s; a "
                               "second member needs --profile NAME, or use "
                               "'quit' and start it again")
                           : _("p2ptui is already running, without %s; use "
                               "'quit' and start it again"),
                       lacks));
    }
    free(lacks);
    /* One that stays waits behind a script's, and takes over. */
    r->stays = banner_stays(banner) || (s->spawn != NULL && s->spawn(s->arg));
}

static void refuse_version(struct remote *r, uint64_t theirs)
{
    uint64_t ours = package_parse_version(PACKAGE_VERSION);
    char version[PACKAGE_VERSION_SIZE];

    if (theirs == ours || theirs == 0) {
        err_set(&r->refusal, P2P_EBUSY,
                _("another version of p2ptui runs with this profile, as "
                  "process %ld; 'p2ptui quit' ends it"),
                (long)r->channel.pid);
        return;
    }
    err_set(&r->refusal, P2P_EBUSY,
            theirs < ours
                ? _("another version of p2ptui, the older %s, runs with this "
                    "profile as process %ld; to upgrade it, run 'p2ptui "
                    "quit' and start p2ptui again")
                : _("another version of p2ptui, the newer %s, runs with this "
                    "profile as process %ld; upgrade the p2ptui that you have "
                    "just started"),
            package_format_version(theirs, version), (long)r->channel.pid);
}

/* One background process is enough to take over from a script. */
static bool has_successor(struct remote *r)
{
    char *path = mem_join(r->setup->state_dir, "successor");

    r->successor_lock = fd_lock_file(path);
    free(path);
    return r->successor_lock == P2P_EBUSY;
}

/* Tell a provisional engine whether this process replaces it, and return that.
 * A plain --background would only start the same engine again. */
static bool replaces(struct remote *r, const char *banner)
{
    const struct attach_setup *s = r->setup;
    char *lacks = banner_lacks(banner, s->wishes);
    const bool does =
        s->role == ATTACH_HEADLESS || s->has_options || lacks != NULL;

    channel_send(&r->channel,
                 tape_of_command(&(struct command){
                     .kind = COMMAND_ATTACH,
                     .request = REMOTE_ATTACH,
                     .number = does ? ATTACH_REPLACE : ATTACH_KEEP}));
    channel_flush(&r->channel);
    free(lacks);
    return does;
}

static int judge(struct remote *r, const char *banner, struct err *e)
{
    r->is_ours = banner_is_ours(banner);
    if (!r->is_ours) {
        r->is_attached = true;
        refuse_version(r, banner_version(banner));
        *e = r->refusal;
        return r->setup->role == ATTACH_SCRIPT ? 0 : e->code;
    }
    if ((r->setup->role >= ATTACH_HEADLESS && banner_stays(banner)) ||
        (r->setup->role == ATTACH_BACKGROUND && has_successor(r))) {
        const bool ends = banner_is_provisional(banner) && replaces(r, banner);

        return err_set(
            e, ends ? P2P_EAGAIN : P2P_EEXIST,
            _("p2ptui is already running with the profile in %s, as process "
              "%ld; 'p2ptui quit' ends it, --profile chooses another"),
            r->setup->state_dir, (long)r->channel.pid);
    }
    greet(r, banner);
    return 0;
}

int remote_new(const struct attach_setup *setup, struct front *front,
               struct remote **out, struct err *e)
{
    struct remote r = {.setup = setup, .front = front, .successor_lock = -1};
    char *banner = NULL;
    int rv;

    if (channel_connect(&r.channel, setup->state_dir) < 0) {
        return P2P_ENOENT; /* an engine will say what is wrong with the place */
    }
    rv = read_banner(&r.channel, &banner, e);
    rv = rv == 0 ? judge(&r, banner, e) : rv;
    free(banner);
    if (rv < 0) {
        channel_close(&r.channel);
        return rv;
    }
    *out = mem_dup(&r, sizeof r);
    return 0;
}

/* Takes `c`. The engine would hang up on one that is too long. */
static void forward(struct remote *r, struct command *c)
{
    char *text = tape_of_command(c);

    if (text != NULL && strlen(text) < CHANNEL_COMMAND_MAX) {
        channel_send(&r->channel, text);
        front_remember(r->front, c);
        return;
    }
    mem_free_secret(text);
    text = mem_printf(_("the list of files is longer than %d MiB; choose "
                        "fewer at a time, or their folder"),
                      CHANNEL_COMMAND_MAX >> 20);
    front_fail(r->front, c->request, P2P_ETOOBIG, text);
    free(text);
    command_free(c);
}

/* Takes `c`. */
static void send_command(struct remote *r, struct command *c)
{
    if (c->kind == COMMAND_QUIT) {
        r->quits = c->number != COMMAND_ONLY_ME;
        r->leave = r->quits ? 0 : c->request;
    }
    if (c->kind != COMMAND_QUIT && r->refusal.code != 0) {
        front_fail(r->front, c->request, r->refusal.code, r->refusal.text);
    } else if (r->is_ours) {
        forward(r, c);
        return;
    } else if (!r->quits) {
        r->end = REMOTE_LEFT;
    } else if (r->channel.pid <= 0 || kill(r->channel.pid, SIGTERM) != 0) {
        r->end = REMOTE_REFUSED; /* that is all that every version knows */
    }
    command_free(c);
}

/* Takes `e`. */
static void take_event(struct remote *r, struct event *e)
{
    if (e->kind == EVENT_STOPPED) {
        r->end = e->code == P2P_EAGAIN ? REMOTE_MOVED : REMOTE_ENDED;
    } else if (e->kind == EVENT_REPLY && e->request == REMOTE_ATTACH) {
        r->is_attached = true;
        err_set(&r->refusal, e->code, "%s", e->text != NULL ? e->text : "");
        if (e->code != 0 && r->setup->role != ATTACH_SCRIPT) {
            r->end = REMOTE_REFUSED;
        }
    } else if (e->kind == EVENT_REPLY && e->request == r->leave) {
        r->end = REMOTE_LEFT;
    } else {
        e->session.runs_on = r->stays && e->session.logged_in;
        front_post(r->front, e);
        return;
    }
    event_free(e);
}

static void take_events(struct remote *r)
{
    while (r->end == REMOTE_NOT_YET) {
        struct event *e = NULL;
        char *text = NULL;
        int rv = channel_receive(&r->channel, &text);

        if (rv < 0) {
            r->end = rv == P2P_EAGAIN ? REMOTE_NOT_YET : REMOTE_LOST;
            return;
        }
        if (r->is_ours && tape_to_event(text, &e, &r->refusal) < 0) {
            err_set(&r->refusal, P2P_EPROTO,
                    _("the answer of the running p2ptui is not understood "
                      "(%s); 'p2ptui quit' ends it"),
                    r->refusal.text);
            r->end = REMOTE_REFUSED;
        } else if (e != NULL) {
            take_event(r, e);
        }
        mem_free_secret(text);
    }
}

static void work(struct remote *r)
{
    struct command *c;

    front_flush(r->front);
    take_events(r);
    while (r->end == REMOTE_NOT_YET && channel_flush(&r->channel) &&
           r->is_attached && (c = front_take(r->front)) != NULL) {
        send_command(r, c);
    }
    if (r->until_ms == 0 && (r->leave != 0 || front_is_gone(r->front))) {
        r->until_ms = clock_now_ms() + REMOTE_LEAVE_MS;
    }
}

enum remote_end remote_run(struct remote *r, struct err *e)
{
    enum remote_end end;

    for (work(r); r->end == REMOTE_NOT_YET; work(r)) {
        struct pollfd fds[] = {
            {.fd = front_fd(r->front), .events = POLLIN},
            {.fd = r->channel.fd,
             .events =
                 buf_length(&r->channel.out) > 0 ? POLLIN | POLLOUT : POLLIN},
        };

        if (poll(fds, 2, r->until_ms != 0 ? ms_until(r->until_ms) : -1) == 0) {
            r->end = REMOTE_LEFT;
        }
    }
    end = r->end;
    if (r->quits && (end == REMOTE_ENDED || end == REMOTE_LOST)) {
        end = REMOTE_QUIT;
    } else if (r->until_ms != 0 && end != REMOTE_REFUSED) {
        end = REMOTE_LEFT;
    }
    *e = r->refusal;
    channel_close(&r->channel);
    fd_close(r->successor_lock);
    free(r);
    return end;
}
