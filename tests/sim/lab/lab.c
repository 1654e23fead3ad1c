/* SPDX-License-Identifier: MIT */
/* lab: its set-up, its time, and the commands that run into a timeout. */
#include "config.h"

#include "sim/lab/lab.h"

#include <linux/capability.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "sim/story/play.h"

enum { COMMAND_MS = 120000 }; /* until the user interrupts it */

struct lab *lab;

void lab_open(void)
{
    lab = mmap(NULL, sizeof *lab, PROT_READ | PROT_WRITE,
               MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (lab == MAP_FAILED) {
        sim_fail("out of memory");
    }
    lab->is_on_stick = world->setup.has_archive_on_stick;
    study_name_paths();
}

/* Otherwise root could write to any directory. */
void lab_drop_privileges(void)
{
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct none[_LINUX_CAPABILITY_U32S_3] = {0};

    if (syscall(SYS_capset, &header, none) < 0) {
        sim_fail("cannot give up privileges");
    }
}

void lab_fail(const char *invariant, const char *format, ...)
{
    char text[512];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    sim_trace_rows();
    sim_fail("invariant \"%s\": %s", invariant, text);
}

/* ---- Time --------------------------------------------------------------- */

void lab_settle(void)
{
    const int64_t until_ms = world->now_ms + SIM_REST_MS;

    while (sim_run_step(until_ms)) {
    }
    /* A slow step may have used up the time in the middle of an update. */
    while (sim_has_jobs() && !holds_is_on(HOLD_WORKERS) &&
           sim_run_step(INT64_MAX)) {
    }
}

void lab_check(void)
{
    lab_settle();
    destinations_check();
    if (lab->has_rule) {
        follower_check();
    }
}

void lab_pass_slice(void)
{
    sim_trace("a slice passes");
    /* The profile's timer would commit within seconds. */
    (void)profiledb_flush(profile_db(sim_core()->profile), NULL);
    world->now_ms += LAB_SLICE_MS;
    troubles_pass_slice();
    lab_check();
}

/* ---- Commands ----------------------------------------------------------- */

unsigned lab_run(struct command command, bool may_pause)
{
    const int64_t until_ms = world->now_ms + COMMAND_MS;
    const unsigned request = sim_send(command);

    while (sim_unanswered() == request && sim_run_step(until_ms)) {
    }
    if (sim_unanswered() == request) {
        (void)sim_await(sim_send((struct command){
            .kind = COMMAND_CANCEL,
            .number = request,
            .options =
                may_pause && lab->timeout_pauses ? COMMAND_OPTION_PAUSE : 0}));
    }
    (void)sim_await(request);
    return request;
}
