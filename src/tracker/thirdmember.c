/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/thirdmember.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "crypto/random.h"
#include "net/listener.h"
#include "net/loop.h"
#include "tracker/admin/operate.h"
#include "tracker/service.h"
#include "tracker/trackerconf.h"
#include "util/child.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

#define THIRD_FILE "third.txt"

enum {
    /* Below the ephemeral range, where any connection might take the port. */
    THIRD_PORT_MIN = 20000,
    THIRD_PORT_COUNT = 12000,
    THIRD_PORT_TRIES = 100,
    THIRD_RETRY_TICKS = 5, /* after a start that failed */
    THIRD_STOP_MS = 8000,
    THIRD_STEP_MS = 20,
};

/* The bytes of third.lock. The kernel unlocks them when a process is killed. */
enum third_lock { LOCK_OF_SUPERVISORS, LOCK_OF_THIRD };

struct thirdmember {
    const struct tracker_options *options;
    char *file, *data_dir;
    struct charter charter;
    int lock;
    bool is_self; /* this process is the third member */
    pid_t child;  /* started by this process and not yet reaped; or 0 */
    unsigned retry_ticks;
    bool has_warned;
};

/* ---- Files and locks ---------------------------------------------------- */

static bool is_port_free(const char *address)
{
    struct loop *loop = loop_new();
    struct listener *listener = NULL;
    struct contact c;
    const bool is_free = contact_parse(address, &c, NULL) == 0 &&
                         listener_new(loop, c.host, c.port, NULL, NULL,
                                      &listener, &(struct err){0}) == 0;

    listener_free(listener);
    loop_free(loop);
    return is_free;
}

int thirdmember_create(const char *cluster_dir, const struct charter *c,
                       struct err *e)
{
    struct charter three = *c;
    char address[RAFTLOG_ADDRESS], *path, *text;
    int rv;

    if (c->count != 2 || !is_port_free(c->addresses[1 - c->own])) {
        return 0;
    }
    for (int i = 0; i < THIRD_PORT_TRIES && three.count == 2; i++) {
        snprintf(address, sizeof address, "127.0.0.1:%u",
                 THIRD_PORT_MIN + random_below(THIRD_PORT_COUNT));
        if (is_port_free(address)) {
            (void)charter_add(&three, address, NULL); /* refuses a duplicate */
        }
    }
    if (three.count == 2) {
        return 0; /* the tracker will warn that it has no failover */
    }
    path = mem_join(cluster_dir, THIRD_FILE);
    text =
        mem_printf("%s\n%s\n%s\n", c->addresses[0], c->addresses[1], address);
    rv = fd_replace_file(path, text, strlen(text), 0600);
    if (rv < 0) {
        err_set(e, rv, "%s: %s", path, _(err_file_text(rv)));
    }
    free(text);
    free(path);
    return rv;
}

bool thirdmember_exists(const char *cluster_dir)
{
    return fd_exists_in(cluster_dir, THIRD_FILE);
}

static bool set_lock(const struct thirdmember *t, enum third_lock byte,
                     short type)
{
    struct flock lock = {.l_type = type, .l_start = byte, .l_len = 1};

    return fcntl(t->lock, F_SETLK, &lock) == 0;
}

/* Another process that has locked `byte`, or 0. */
static pid_t lock_owner(const struct thirdmember *t, enum third_lock byte)
{
    struct flock lock = {.l_type = F_WRLCK, .l_start = byte, .l_len = 1};

    if (fcntl(t->lock, F_GETLK, &lock) != 0 || lock.l_type == F_UNLCK) {
        return 0;
    }
    return lock.l_pid;
}

static void release(struct thirdmember *t)
{
    if (t == NULL) {
        return;
    }
    if (!t->is_self) { /* its lock lasts until the process exits */
        fd_close(t->lock);
    }
    charter_close(&t->charter);
    free(t->file);
    free(t->data_dir);
    free(t);
}

/* NULL if the cluster has no third member. */
static struct thirdmember *load(const char *cluster_dir)
{
    struct thirdmember *t;
    char *lock;

    if (!thirdmember_exists(cluster_dir)) {
        return NULL;
    }
    lock = mem_join(cluster_dir, "third.lock");
    t = mem_calloc(1, sizeof *t);
    t->file = mem_join(cluster_dir, THIRD_FILE);
    t->data_dir = mem_join(cluster_dir, "third");
    t->lock = open(lock, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    free(lock);
    if (charter_read_file(t->file, &t->charter, &(struct err){0}) < 0 ||
        t->charter.count != 3) {
        log_warn("cluster", "no third member: %s does not list three trackers",
                 t->file);
        release(t);
        return NULL;
    }
    return t;
}

/* By the directory alone, because `restart` and `stop` get no trackers file. */
static struct thirdmember *load_beside(const char *data_dir)
{
    char *real = realpath(data_dir, NULL), *copy = mem_strdup(real);
    char *parent = dirname(copy); /* "." for NULL */
    struct thirdmember *t =
        text_equal(strrchr(parent, '/'), "/cluster") ? load(parent) : NULL;

    if (t != NULL) {
        t->is_self = strcmp(real, t->data_dir) == 0;
    }
    free(copy);
    free(real);
    return t;
}

/* A tracker with its own --data-dir follows a partner that already runs. */
static struct thirdmember *load_of_partner(const struct charter *c)
{
    char *state_dir = trackerconf_default_data_dir();
    char *dir = mem_join(state_dir, "cluster");
    struct thirdmember *t = load(dir);

    free(dir);
    free(state_dir);
    if (t != NULL && lock_owner(t, LOCK_OF_SUPERVISORS) != 0 && c->count == 2 &&
        strcmp(c->addresses[c->own], t->charter.addresses[c->own]) == 0) {
        return t;
    }
    release(t);
    return NULL;
}

/* ---- The process -------------------------------------------------------- */

static void note_failure(struct thirdmember *t, const char *cause)
{
    if (!t->has_warned) {
        log_warn("cluster",
                 "no automatic failover: the third member cannot start on %s: "
                 "%s. Its log is %s/log",
                 t->charter.addresses[2], cause, t->data_dir);
    }
    t->has_warned = true;
    t->retry_ticks = THIRD_RETRY_TICKS;
}

/* Clients use it like any member, so it gets the supervisor's configuration. */
static void spawn(struct thirdmember *t)
{
    char *program = child_beside("p2p-tracker");
    char *config = realpath(t->options->config, NULL);
    const char *relay = t->options->relay;
    const char *argv[] = {program,
                          "--data-dir",
                          t->data_dir,
                          "--listen",
                          t->charter.addresses[2],
                          "--config",
                          config != NULL ? config : "/dev/null",
                          "--http=off",
                          t->file,
                          "3",
                          relay != NULL ? "--relay" : NULL,
                          relay,
                          NULL};
    const int rv = child_start_with_input(&t->child, argv, "");

    if (rv < 0) {
        t->child = 0;
        note_failure(t, err_text(rv));
    }
    free(config);
    free(program);
}

static void supervise(struct thirdmember *t)
{
    int status = 0;

    if (t->child != 0 && waitpid(t->child, &status, WNOHANG) != 0) {
        t->child = 0;
    }
    /* If both supervisors start one, the loser's failure does not matter. */
    if (t->child != 0 || lock_owner(t, LOCK_OF_THIRD) != 0 ||
        access(t->file, F_OK) != 0) {
        return;
    }
    if (WIFEXITED(status) && WEXITSTATUS(status) != 0) {
        note_failure(t, is_port_free(t->charter.addresses[2])
                            ? "it exits with an error"
                            : "the port is in use");
    } else if (t->retry_ticks == 0 || --t->retry_ticks == 0) {
        spawn(t);
    }
}

/* It need not be our child, and a wait for its lock has no time limit. */
static void stop_third(const struct thirdmember *t)
{
    const pid_t pid = lock_owner(t, LOCK_OF_THIRD);

    for (int ms = 0;
         pid > 0 && lock_owner(t, LOCK_OF_THIRD) == pid && ms <= THIRD_STOP_MS;
         ms += THIRD_STEP_MS) {
        if (ms == 0 || ms == THIRD_STOP_MS) {
            kill(pid, ms == 0 ? SIGTERM : SIGKILL);
        }
        poll(NULL, 0, THIRD_STEP_MS);
    }
    if (t->child != 0) { /* it may not have taken the lock yet */
        kill(t->child, SIGKILL);
        waitpid(t->child, NULL, 0);
    }
}

int thirdmember_open(struct tracker_options *o, struct thirdmember **out,
                     struct err *e)
{
    struct charter *c = &o->setup.charter;
    struct thirdmember *t = load_beside(o->data_dir);

    if (t == NULL && o->is_local_member) {
        t = load_of_partner(c);
    }
    *out = NULL;
    if (t == NULL) {
        return 0;
    }
    if (!(t->is_self ? set_lock(t, LOCK_OF_THIRD, F_WRLCK)
                     : set_lock(t, LOCK_OF_SUPERVISORS, F_RDLCK))) {
        err_set_errno(e, errno, "%s.lock", t->data_dir);
        release(t);
        return e->code;
    }
    t->options = o;
    *out = t;
    if (t->is_self) {
        service_leave_terminal(t->data_dir);
        return 0;
    }
    if (!o->is_confined) {
        log_info("cluster",
                 "for automatic failover, a third member runs in the "
                 "background on %s until both trackers stop",
                 t->charter.addresses[2]);
    }
    return c->count == 2 ? charter_add(c, t->charter.addresses[2], e) : 0;
}

/* A sandboxed tracker can neither start nor signal a process. */
static bool is_supervisor(const struct thirdmember *t)
{
    return t != NULL && !t->is_self && !t->options->is_confined;
}

void thirdmember_tick(struct thirdmember *t, const struct replica_status *s)
{
    if (is_supervisor(t)) {
        supervise(t);
    } else if (t != NULL && t->is_self) {
        if (text_equal(s->role, "removed")) {
            unlink(t->file);
        }
        if (access(t->file, F_OK) != 0 ||
            lock_owner(t, LOCK_OF_SUPERVISORS) == 0) {
            kill(getpid(), SIGTERM);
        }
    }
}

void thirdmember_reload(const struct thirdmember *t)
{
    const pid_t pid = is_supervisor(t) ? lock_owner(t, LOCK_OF_THIRD) : 0;

    if (pid > 0) {
        kill(pid, SIGHUP);
    }
}

void thirdmember_close(struct thirdmember *t)
{
    /* Unlock first: of two that stop together, one must find itself last. */
    if (is_supervisor(t) && set_lock(t, LOCK_OF_SUPERVISORS, F_UNLCK) &&
        lock_owner(t, LOCK_OF_SUPERVISORS) == 0) {
        stop_third(t);
    }
    release(t);
}

/* ---- Commands ----------------------------------------------------------- */

void thirdmember_stop_if_unused(const char *data_dir)
{
    struct thirdmember *t = load_beside(data_dir);

    if (t != NULL && lock_owner(t, LOCK_OF_SUPERVISORS) == 0) {
        stop_third(t);
    }
    release(t);
}

static int remove_member(const char *data_dir, const char *address,
                         struct err *e)
{
    char *words[] = {(char[]){"remove-member"}, mem_strdup(address)};
    const int rv = operate(data_dir, words, 2, stdout, e);

    free(words[1]);
    return rv;
}

/* A tracker that has a majority with the third member refuses to be promoted.
 * Removing the others has the same result, and loses no change. While any
 * other member runs, the refusal in `e` stands. */
static int remove_others(const char *data_dir, const char *third, struct err *e)
{
    json_t *answer = NULL, *members, *m;
    const char *partner = NULL;
    size_t i, partners = 0;
    int rv = e->code;

    (void)operate_ask(data_dir, "operator.status", &answer, NULL);
    members = json_object_get(json_object_get(answer, "result"), "members");
    json_array_foreach(members, i, m)
    {
        const char *address = json_string_value(json_object_get(m, "address"));

        if (!json_is_true(json_object_get(m, "self")) &&
            !text_equal(address, third)) {
            partner = address;
            partners++;
        }
    }
    if (members != NULL && partners <= 1 &&
        (partner == NULL ||
         (is_port_free(partner) && remove_member(data_dir, partner, e) == 0))) {
        rv = remove_member(data_dir, third, e);
    }
    json_decref(answer);
    return rv;
}

int thirdmember_promote(const char *data_dir, struct err *e)
{
    struct thirdmember *t = load_beside(data_dir);
    const bool has_third = t != NULL && !t->is_self;
    int rv = operate(data_dir, (char *[]){(char[]){"promote"}}, 1, stdout, e);

    if (has_third && rv == P2P_EACCES) {
        rv = remove_others(data_dir, t->charter.addresses[2], e);
    }
    if (has_third && rv == 0) {
        unlink(t->file);
        stop_third(t);
    }
    release(t);
    return rv;
}
