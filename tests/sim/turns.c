/* SPDX-License-Identifier: MIT */
/* turns: two computers of the author watch and follow one folder, and a friend
 * follows it. Each is an engine in a process of its own, and one runs at a
 * time. The author edits on both, keeps files open and renames the folder for a
 * while, and they are killed and cut off. disks.c gives them different disks.
 * In the end all three rest with the listed version, which has all that she has
 * not deleted or overwritten; and what an update took from a folder is in its
 * trash.
 */
#include "config.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/share/upkeep.h"
#include "msgq/command.h"
#include "sim/sim.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { ACTS = 120, SLICE_MS = 10000, QUIET_ROUNDS = 12, ROUNDS_MAX = 200 };
enum { EDIT_OPEN = 10, EDIT_FOLDER = 14, EDITS }; /* before: plain edits */
enum turn_task {
    TASK_SET_UP,
    TASK_SEE_EDIT,
    TASK_RUN_BRIEFLY,
    TASK_RUN,
    TASK_SHOW
};

static struct computer {
    pid_t pid; /* 0: it is off */
    int socket;
    int open_file;               /* 0: none */
    bool has_held[SIM_CONTENTS]; /* and its user has not destroyed that */
} computers[SIM_COMPUTERS];

/* ---- The played inotify, which tells only of the user's edits ------------ */

struct treewatch {
    struct treewatch_setup setup;
};
static struct treewatch tree;

struct treewatch *treewatch_new(const struct treewatch_setup *setup)
{
    tree.setup = *setup;
    return &tree;
}

void treewatch_free(struct treewatch *w)
{
    if (w != NULL) {
        sim_fail("the watch of computer %u has ended", world->computer);
    }
}

static void on_scanned(void *arg)
{
    tree.setup.on_scan(arg,
                       &(struct dirscan){.mounts = &(struct dirscan_mount){0}});
}

void treewatch_scan(struct treewatch *w, const char *path, int64_t delay_ms)
{
    (void)path, (void)delay_ms;
    sim_later(NULL, on_scanned, w->setup.arg);
}

void treewatch_keep_litter(struct treewatch *w, bool keeps_litter)
{
    (void)w, (void)keeps_litter;
}

void treewatch_go_on(struct treewatch *w)
{
    (void)w;
}

bool treewatch_is_busy(const struct treewatch *w)
{
    (void)w;
    return false;
}

/* ---- In a computer ------------------------------------------------------- */

static void must(struct command command)
{
    if (sim_command(&command) != 0) {
        sim_fail("%s fails", command_kind_name(command.kind));
    }
}

static void set_up(void)
{
    if (world->computer > 0) {
        must((struct command){.kind = COMMAND_DOWNLOAD_FILE});
    }
    if (world->computer < 2) {
        must((struct command){.kind = COMMAND_UPLOAD_FILE,
                              .path = place_top(0),
                              .options = COMMAND_OPTION_WATCH});
    }
    must((struct command){.kind = COMMAND_FOLLOW, .path = place_directory(0)});
}

static void do_task(enum turn_task task)
{
    const int64_t until_ms = world->now_ms + SLICE_MS;
    unsigned steps = task == TASK_RUN ? UINT32_MAX : sim_below(40);

    if (task == TASK_SET_UP) {
        set_up();
    } else if (task == TASK_SHOW) {
        sim_trace_rows();
    }
    for (unsigned i = 0; task == TASK_SEE_EDIT && i < SIM_PATHS; i++) {
        tree.setup.on_change(tree.setup.arg, album_paths[i]);
    }
    while (steps-- > 0 && sim_run_step(until_ms)) {
    }
}

static _Noreturn void live(int socket)
{
    struct core *c = sim_start_engine();
    bool was_away = played_group_is_away();
    enum turn_task task;

    while (read(socket, &task, sizeof task) > 0) {
        played_group_catch_up(!was_away);
        if (was_away && !played_group_is_away()) {
            upkeep_look(c->upkeep, SIM_GROUP);
            mirrors_session_ready(c->mirrors);
            local_copies_retry(c);
            follows_wake(c);
        }
        was_away = played_group_is_away();
        do_task(task);
        (void)fd_write_all(socket, "", 1);
    }
    _exit(EXIT_SUCCESS);
}

/* ---- Above them ---------------------------------------------------------- */

static void turn_to(unsigned computer)
{
    world->computer = computer;
    (void)snprintf(world->root, sizeof world->root, "%s/pc%u", world->top,
                   computer);
}

static void switch_on(struct computer *k)
{
    int pair[2];

    if (socketpair(AF_UNIX, SOCK_STREAM, 0, pair) < 0 ||
        (k->pid = fork()) < 0) {
        sim_fail("cannot start a computer");
    }
    fd_close(pair[k->pid == 0 ? 0 : 1]);
    if (k->pid == 0) {
        for (unsigned i = 0; i < SIM_COMPUTERS; i++) {
            fd_close(computers[i].open_file > 0 ? computers[i].open_file : -1);
        }
        live(pair[1]);
    }
    k->socket = pair[0];
}

/* Those that are in its folder now. */
static void set_held(bool is_held)
{
    char *top = place_top(0);
    const bool *is_found = places_find_contents(top);

    for (int content = CONTENT_EMPTY + 1; content <= world->last_content;
         content++) {
        if (is_found[content]) {
            computers[world->computer].has_held[content] = is_held;
        }
    }
    free(top);
}

static void run(unsigned computer, enum turn_task task)
{
    struct computer *k = &computers[computer];
    int status = 0;
    char done;

    turn_to(computer);
    sim_trace("== computer %u%s", computer,
              played_group_is_away() ? ", cut off" : "");
    if (k->pid == 0) {
        switch_on(k);
    }
    if (send(k->socket, &task, sizeof task, MSG_NOSIGNAL) < 0 ||
        read(k->socket, &done, 1) != 1) {
        if (waitpid(k->pid, &status, 0) < 0 || !WIFEXITED(status) ||
            WEXITSTATUS(status) != SIM_KILLED) {
            sim_fail("computer %u has ended with status %#x", computer,
                     (unsigned)status);
        }
        fd_close(k->socket);
        k->pid = 0;
        world->kills++;
        check_files_whole();
    }
    world->kill_in = 0;
    set_held(true);
}

static void open_or_save(struct computer *k)
{
    if (k->open_file > 0) {
        user_save(k->open_file);
    }
    k->open_file = k->open_file > 0 ? 0 : user_open(0);
}

/* Its watch is not told. Nothing may take the old name meanwhile. */
static void rename_folder(unsigned computer)
{
    char *top = place_top(0), *other = mem_printf("%s-2", top);
    const bool is_back = world->is_renamed[computer];

    sim_trace("the user renames the folder%s", is_back ? " back" : "");
    if (is_back ? access(top, F_OK) == 0 || rename(other, top) < 0
                : rename(top, other) < 0) {
        sim_fail("%s is split", top);
    }
    world->is_renamed[computer] = !is_back;
    free(other);
    free(top);
}

static void edit(unsigned computer, unsigned kind)
{
    turn_to(computer);
    if (disks_is_idle()) {
        return;
    }
    if (world->is_renamed[computer] || kind == EDIT_FOLDER) {
        rename_folder(computer);
    } else {
        set_held(false);
        if (kind >= EDIT_OPEN) {
            open_or_save(&computers[computer]);
        } else {
            (kind < 5 ? user_write : kind < 8 ? user_delete : user_rename)(0);
        }
        set_held(true);
    }
    if (computers[computer].pid != 0) {
        run(computer, TASK_SEE_EDIT);
    }
}

static void act(void)
{
    const unsigned kind = sim_below(20), computer = sim_below(SIM_COMPUTERS);

    if (kind < 5) {
        const unsigned whose = sim_below(2);

        edit(whose, sim_below(EDITS));
    } else if (kind < 7 && (world->seed & 3) != 0) {
        world->is_cut_off[computer] = sim_chance(40);
    } else if (kind == 7 && (world->seed & 2) != 0) { /* the tracker */
        memset(world->is_cut_off, sim_chance(40), sizeof world->is_cut_off);
    } else {
        world->kill_in =
            (world->seed & 12) != 0 && sim_chance(25) ? 1 + sim_below(80) : 0;
        run(computer, sim_chance(50) ? TASK_RUN : TASK_RUN_BRIEFLY);
    }
}

static void come_to_rest(void)
{
    for (unsigned i = 0; i < SIM_COMPUTERS; i++) {
        while (world->is_renamed[i] || computers[i].open_file > 0) {
            edit(i, EDIT_OPEN);
        }
    }
    sim_trace("the faults end");
    memset(world->is_cut_off, 0, sizeof world->is_cut_off);
    for (unsigned round = 0, quiet = 0; quiet < QUIET_ROUNDS; round++) {
        const unsigned versions = world->version_count;

        if (round == ROUNDS_MAX) {
            sim_fail("they do not come to rest");
        }
        for (unsigned i = 0; i < SIM_COMPUTERS; i++) {
            run(i, TASK_RUN);
            world->now_ms += SLICE_MS;
        }
        quiet = versions == world->version_count ? quiet + 1 : 0;
    }
}

static void check_contents(const char *top, const bool *is_expected)
{
    const bool *is_found = places_find_contents(top);

    for (int content = 0; content <= world->last_content; content++) {
        if (is_expected[content] && !is_found[content]) {
            sim_fail("%s lacks content %d", top, content);
        }
    }
}

static void check_computer(unsigned computer)
{
    struct manifest *m = played_tracker_manifest(world->version_count - 1);
    char *top;

    run(computer, TASK_SHOW);
    (void)kill(computers[computer].pid, SIGKILL);
    (void)waitpid(computers[computer].pid, NULL, 0);
    top = place_top(0);
    if (!place_equals(top, m)) {
        sim_fail("%s is not the listed version", top);
    }
    check_contents(top, world->is_own);
    check_contents(world->root, computers[computer].has_held);
    world->successes++;
    manifest_free(m);
    free(top);
}

void turns_run_seed(void)
{
    world->is_folder = true;
    for (unsigned i = 0; i < SIM_COMPUTERS; i++) {
        turn_to(i);
        if (i == 0) {
            user_make_folder(0);
        }
        run(i, TASK_SET_UP);
    }
    for (unsigned i = 0; i < ACTS; i++) {
        act();
    }
    come_to_rest();
    for (unsigned i = 0; i < SIM_COMPUTERS; i++) {
        check_computer(i);
    }
}
