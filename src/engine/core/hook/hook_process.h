/* SPDX-License-Identifier: MIT */
/* hook_process: one run of download.command or status.command. Its standard
 * error goes to the log, and its end is reported on the loop. */
#ifndef P2P_ENGINE_HOOK_PROCESS_H
#define P2P_ENGINE_HOOK_PROCESS_H

#include <sys/types.h>

struct err;
struct hook_process;
struct loop;

struct hook_setup {
    const char *setting; /* a constant, for the log */
    const char *const *argv;
    char *const *variables; /* NAME=VALUE up to a NULL; or NULL */
    const char *input;
    int limit_s; /* it is killed after this time; 0: never */
    /* The process is freed already. `failure` is NULL after a success. */
    void (*on_end)(void *arg, const char *failure);
    void *arg;
};

/* NULL, with the reason in `e`, if the program cannot start. */
struct hook_process *
hook_process_start(struct loop *l, const struct hook_setup *s, struct err *e);
pid_t hook_process_id(const struct hook_process *p);

/* The program goes on, unobserved. NULL is allowed. */
void hook_process_free(struct hook_process *p);

/* For main(): does not return if this process is a run's helper. */
void hook_process_take_over(int argc, char **argv);

#endif /* P2P_ENGINE_HOOK_PROCESS_H */
