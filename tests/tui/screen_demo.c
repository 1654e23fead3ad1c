/* SPDX-License-Identifier: MIT */
/* screen_demo: the full screen on a small engine of the imagination, for
 * looking at it and for tests that need a terminal.
 *
 *   screen_demo [--live | --flood] [--many | --huge | --served]
 *               [--first-run] [--logged-out]
 *               [--log PATH] [--set KEY=VALUE ...]
 */
#include "config.h"

#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "tests/tui/fixture.h"
#include "tui/setting/setting.h"
#include "tui/screen/tui.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/package.h"

struct demo {
    struct link *link;
    int wake; /* an eventfd */
    bool live, flood, first_run;
    bool many;   /* 500 groups, 10,000 files, 8 of them loading */
    bool huge;   /* and 200,000 files, each with a transfer */
    bool served; /* and these lie in directories */
    unsigned step;
    atomic_bool logged_out, stopped;
};

enum {
    MANY_GROUPS = 500,
    MANY_FILES = 10000,
    MANY_TRANSFERS = 9,
    HUGE_FILES = 200000,
    SERVED_SORTED = 10000, /* of them in subdirectories, */
    SERVED_RUNS = 100      /* of which there are so many */
};

/* Most served files lie in one directory, which is the worst case. */
static char *path_of(const struct demo *d, size_t n)
{
    if (!d->served) {
        return mem_printf("measurement-%05zu.dat", n);
    }
    return n < SERVED_SORTED
               ? mem_printf("sorted/run-%zu/measurement-%05zu.dat",
                            n % SERVED_RUNS, n)
               : mem_printf("raw/measurement-%05zu.dat", n);
}

static char *name_of(const struct demo *d, size_t n)
{
    char *path = path_of(d, n), *name = name_escape_flat(path);

    free(path);
    return name;
}

static void add_file(const struct demo *d, struct rows *r, size_t n)
{
    struct row_file *f = rows_add(r);

    f->group = mem_strdup("dev_team");
    f->served_path = d->served ? path_of(d, n) : NULL;
    f->name = name_of(d, n);
    f->size = (n * 7919 % 4000 + 1) << 20;
    f->seeders = (uint32_t)(n % 9);
}

static void add_transfer(const struct demo *d, struct rows *r, size_t n)
{
    struct row_transfer *t = rows_add(r);

    t->group = mem_strdup("dev_team");
    t->name = name_of(d, n + 10);
    t->size = 1 << 30;
    if (n >= MANY_TRANSFERS) {
        t->state = TRANSFER_QUEUED;
        return;
    }
    t->state = TRANSFER_LOADING;
    t->have = (uint64_t)n << 26;
    t->rate_down = n << 20;
}

/* As large as people may have it. */
static void enlarge(const struct demo *d, struct event *e)
{
    bool is_all = d->huge && e->part != EVENT_CHANGES;
    struct rows *r = &e->rows;
    struct row_group *g;

    while (r->kind == ROWS_GROUPS && r->count < MANY_GROUPS) {
        size_t n = r->count;

        g = rows_add(r);
        g->name = mem_printf("group-%03zu", n);
        g->role = GROUP_MEMBER;
        g->members = (uint32_t)n;
    }
    while (r->kind == ROWS_FILES &&
           r->count < (d->huge ? HUGE_FILES : MANY_FILES)) {
        add_file(d, r, r->count);
    }
    while (r->kind == ROWS_TRANSFERS &&
           r->count < (is_all ? HUGE_FILES - 10 : MANY_TRANSFERS)) {
        add_transfer(d, r, r->count);
    }
    for (size_t n = 0; r->kind == ROWS_TRANSFERS && n < r->count; n++) {
        r->transfers[n].key = mem_strdup(r->transfers[n].name);
    }
}

static void post(struct demo *d, struct event *e)
{
    if (e != NULL && d->many) {
        enlarge(d, e);
    }
    if (e != NULL && !link_post(d->link, e)) {
        event_free(e);
    }
}

static void wake(void *arg)
{
    struct demo *d = arg;

    eventfd_write(d->wake, 1);
}

static void post_step(struct demo *d)
{
    struct event *transfers = fixture_transfers(++d->step);

    transfers->part = d->many ? EVENT_CHANGES : EVENT_WHOLE;
    post(d, transfers);
    post(d, fixture_rates(d->step));
    post(d, fixture_peers(d->step));
    post(d, fixture_pieces(d->step));
}

static void answer(struct demo *d, const struct command *c)
{
    struct event *reply = fixture_answer(c);
    bool logs_in = c->kind == COMMAND_LOGIN || c->kind == COMMAND_CREATE_USER;

    if (logs_in && reply->code == 0) {
        d->logged_out = false;
        post(d, fixture_session(true));
        fixture_post(d->link);
    } else if (c->kind == COMMAND_LOGOUT) {
        post(d, fixture_session(false));
    } else if (c->kind == COMMAND_WATCH && c->name != NULL) {
        post(d, fixture_peers(d->step));
        post(d, fixture_pieces(d->step));
    }
    if (c->kind == COMMAND_CREATE_GROUP) { /* news, and a careless library */
        post(d, fixture_notice(NOTICE_ASK, 0, "heidi; asks\033\a to join"));
        fprintf(stderr, "noise of a library\n");
    }
    post(d, reply);
    if (c->kind == COMMAND_QUIT) {
        atomic_store(&d->stopped, true);
        post(d, event_new(EVENT_STOPPED));
    }
}

static void post_all(struct demo *d)
{
    fixture_post(d->link);
    if (d->many) {
        post(d, fixture_groups());
        post(d, fixture_files());
        post(d, fixture_transfers(0));
    }
}

static void *run_engine(void *arg)
{
    struct demo *d = arg;
    struct pollfd fd = {.fd = d->wake, .events = POLLIN};

    if (d->logged_out) {
        post(d, fixture_session(false));
    } else if (!d->first_run) {
        post_all(d);
    }
    while (!atomic_load(&d->stopped)) {
        struct command *c;
        eventfd_t count;

        if (poll(&fd, 1,
                 d->flood  ? 4
                 : d->live ? 500
                           : -1) == 0 &&
            !d->logged_out) {
            post_step(d);
        }
        if (fd.revents != 0) {
            eventfd_read(d->wake, &count);
        }
        for (c = link_take(d->link); c != NULL; c = link_take(d->link)) {
            answer(d, c);
            command_free(c);
        }
    }
    return NULL;
}

/* "look.theme=dark" */
static int set(struct settings *s, const char *text, struct err *e)
{
    size_t length = strcspn(text, "=");
    char *key = mem_strndup(text, length);
    enum setting_id id = setting_find(key);
    int rv = id == SETTING_COUNT || text[length] == '\0'
                 ? err_set(e, P2P_EUSAGE, "no such setting: %s", text)
                 : settings_put(s, id, ORIGIN_LINE, text + length + 1, e);

    free(key);
    return rv;
}

static int take_values(char **argv, struct tui_setup *setup, struct err *e)
{
    int rv = 0;

    for (; *argv != NULL && argv[1] != NULL && rv == 0; argv++) {
        if (strcmp(*argv, "--set") == 0) {
            rv = set(setup->settings, argv[1], e);
        } else if (strcmp(*argv, "--log") == 0) {
            setup->log_path = argv[1];
        }
    }
    return rv;
}

int main(int argc, char **argv)
{
    struct settings settings;
    struct demo d = {.wake = eventfd(0, EFD_CLOEXEC)};
    struct tui_setup setup = {
        .user = "alice", .download_dir = "/tmp", .settings = &settings};
    struct err e = {.code = 0};
    pthread_t thread;
    sigset_t all;
    int i, rv;

    package_use_locale();
    for (i = 1; i < argc; i++) {
        d.served = d.served || strcmp(argv[i], "--served") == 0;
        d.huge = d.huge || d.served || strcmp(argv[i], "--huge") == 0;
        d.many = d.many || d.huge || strcmp(argv[i], "--many") == 0;
        d.live = d.live || strcmp(argv[i], "--live") == 0;
        d.flood = d.flood || strcmp(argv[i], "--flood") == 0;
        d.logged_out = d.logged_out || strcmp(argv[i], "--logged-out") == 0;
        d.first_run = d.first_run || strcmp(argv[i], "--first-run") == 0;
    }
    settings_init(&settings);
    if (take_values(argv + 1, &setup, &e) < 0) {
        fprintf(stderr, "screen_demo: %s\n", e.text);
        return 1;
    }
    setup.first_run = d.first_run;
    d.link = link_new();
    link_set_engine_wake(d.link, wake, &d);
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    pthread_create(&thread, NULL, run_engine, &d);
    pthread_sigmask(SIG_UNBLOCK, &all, NULL);
    rv = tui_run(d.link, &setup, &e);
    if (rv < 0) {
        fprintf(stderr, "screen_demo: %s\n", e.text);
    }
    atomic_store(&d.stopped, true);
    wake(&d);
    pthread_join(thread, NULL);
    link_free(d.link);
    settings_close(&settings);
    close(d.wake);
    return rv < 0 ? 2 : 0;
}
