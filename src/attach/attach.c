/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/attach.h"

#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "attach/background.h"
#include "attach/front.h"
#include "attach/hub.h"
#include "attach/remote.h"
#include "msgq/event.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    ATTACH_LOCKED_MS = 15000, /* for an engine to begin or to end */
    ATTACH_PAUSE_MS = 256,    /* between two tries then, at most */
    ATTACH_DEATHS = 3,        /* of engines, each so soon after the last, */
    ATTACH_DEATH_MS = 60000,  /* and no more is started */
};

struct attach {
    const struct attach_setup *setup;
    struct front *front;
    struct hub *hub; /* one of these two */
    struct remote *remote;
    pthread_t thread;
    unsigned deaths;
    int64_t death_ms;
    struct err result;
};

/* The lock is held, and no socket answers. P2P_EAGAIN, unless the lock names
 * another computer: a socket does not work across a network file system. */
static int check_lock_host(const char *state_dir, struct err *e)
{
    char *path = mem_join(state_dir, "lock");
    char own[HOST_NAME_MAX + 1] = "";
    uint8_t *host = NULL;
    int rv = P2P_EAGAIN;

    if (fd_read_file(path, HOST_NAME_MAX, &host, NULL) == 0 && *host != '\0' &&
        gethostname(own, sizeof own) == 0 && strcmp(own, (char *)host) != 0) {
        char *safe = text_safe_string((char *)host);

        rv = err_set(e, P2P_EBUSY,
                     _("p2ptui is running on the computer %s with the profile "
                       "in %s; run your command there, or end it there with "
                       "'p2ptui quit'"),
                     safe, state_dir);
        free(safe);
    }
    free(host);
    free(path);
    return rv;
}

/* The lock of the profile alone decides who runs the engine. Its holder has no
 * socket while it begins and ends, and a lock cannot be waited for with a
 * limit: hence the tries. */
static int find_engine(struct attach *a, struct err *e)
{
    const struct attach_setup *s = a->setup;
    int64_t end = clock_now_ms() + ATTACH_LOCKED_MS;
    int pause = 1;

    do {
        int rv = remote_new(s, a->front, &a->remote, e);

        if (rv == P2P_ENOENT && s->spawn != NULL && s->spawn(s->arg)) {
            rv = remote_new(s, a->front, &a->remote, e);
        }
        if (rv == P2P_EEXIST) {
            return ATTACH_IS_THERE;
        }
        if (rv == P2P_ENOENT) {
            rv = hub_new(s, a->front, &a->hub, e);
            rv = rv == P2P_EAGAIN ? check_lock_host(s->state_dir, e) : rv;
        }
        if (rv != P2P_EAGAIN) {
            return rv;
        }
        if (s->is_upgrading != NULL && s->is_upgrading(s->arg)) {
            end = clock_now_ms() + ATTACH_LOCKED_MS;
        }
        pause = pause < ATTACH_PAUSE_MS ? 2 * pause : pause;
        poll(NULL, 0, pause);
    } while (clock_now_ms() < end);
    return P2P_EBUSY;
}

/* A profile that was deleted is not made again. */
static bool has_profile(const struct attach *a)
{
    return fd_exists_in(a->setup->state_dir, "lock");
}

static int replace_dead(struct attach *a, struct err *e)
{
    int64_t now = clock_now_ms();
    char *cause = background_find_exhaustion(a->setup->state_dir);
    int rv =
        err_set(e, P2P_ECLOSED, "%s",
                cause != NULL
                    ? cause
                    : _("the background p2ptui has crashed; transfers continue "
                        "at the next start"));

    a->deaths = now - a->death_ms < ATTACH_DEATH_MS ? a->deaths + 1 : 1;
    a->death_ms = now;
    if (a->setup->role == ATTACH_SCRIPT || a->deaths >= ATTACH_DEATHS ||
        !has_profile(a)) {
        free(cause);
        return rv;
    }
    front_repeat(a->front,
                 cause != NULL ? cause : _("p2ptui had to restart; try again"));
    free(cause);
    front_warn(
        a->front, NULL,
        mem_strdup(_("p2ptui crashed and is restarting; transfers continue.")));
    return find_engine(a, e);
}

/* With one engine in another process; afterwards there may be the next. */
static int run_remote(struct attach *a, struct err *e)
{
    enum remote_end end = remote_run(a->remote, e);

    a->remote = NULL;
    switch (end) {
    case REMOTE_MOVED:
        front_repeat(a->front, NULL);
        return has_profile(a) ? find_engine(a, e) : ATTACH_WAS_ENDED;
    case REMOTE_LOST:
        return replace_dead(a, e);
    case REMOTE_REFUSED:
        return e->code;
    case REMOTE_ENDED:
        return ATTACH_WAS_ENDED;
    default:
        return 0;
    }
}

static void *run(void *arg)
{
    struct attach *a = arg;
    struct pollfd p = {.fd = front_fd(a->front), .events = POLLIN};
    struct err *e = &a->result;

    prctl(PR_SET_NAME, "p2p-attach");
    while (a->remote != NULL) {
        e->code = run_remote(a, e);
    }
    if (a->hub != NULL) {
        hub_run(a->hub);
    }
    if (e->code < 0 && a->setup->role == ATTACH_SCRIPT &&
        front_fail_all(a->front, e->code, e->text)) {
        e->code = 0;
    }
    front_post(a->front, event_new(EVENT_STOPPED));
    while (!front_flush(a->front) && !front_is_gone(a->front)) {
        poll(&p, 1, -1);
    }
    return NULL;
}

int attach_new(const struct attach_setup *setup, struct attach **out,
               struct err *e)
{
    struct attach *a = mem_calloc(1, sizeof *a);
    int rv;

    a->setup = setup;
    a->front = front_new(setup->link);
    rv = find_engine(a, e);
    if (rv == 0 && pthread_create(&a->thread, NULL, run, a) != 0) {
        front_go(a->front);
        run(a);
        rv = err_set(e, P2P_EINTERNAL, "cannot start a thread");
    }
    if (rv != 0) {
        front_free(a->front);
        free(a);
        return rv;
    }
    *out = a;
    return 0;
}

int attach_end(struct attach *a, struct err *e)
{
    front_go(a->front);
    pthread_join(a->thread, NULL);
    *e = a->result;
    front_free(a->front);
    free(a);
    return e->code;
}
