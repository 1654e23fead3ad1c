/* SPDX-License-Identifier: MIT */
/* hook_process: the child process for one run of the user's download.command or
 * status.command. Its standard error goes to the log, and a callback on the
 * event loop reports its end. */
#ifndef P2P_ENGINE_HOOK_PROCESS_H
#define P2P_ENGINE_HOOK_PROCESS_H

#include <sys/types.h>

struct err;
struct hook_process;
struct loop;

struct hook_setup {
    const char *setting; /* the setting's name, for the log; a constant */
    const char *const *argv;
    /* Added to the environment: NAME=VALUE strings up to a NULL. May be
     * NULL. */
    char *const *variables;
    /* The text on the program's standard input. */
    const char *input;
    int limit_s; /* kill the program after this time; 0: never */
    /* Called when the program has ended and the hook_process has been freed.
     * `failure` describes the error, or is NULL after a success. */
    void (*on_end)(void *arg, const char *failure);
    void *arg;
};

/* Start the program. Returns NULL, with the reason in `e`, if it cannot
 * start. */
struct hook_process *
hook_process_start(struct loop *l, const struct hook_setup *s, struct err *e);
pid_t hook_process_id(const struct hook_process *p);

/* Stop observing the program, which keeps running; on_end is not called. NULL
 * is allowed. */
void hook_process_free(struct hook_process *p);

/* Call from main(). If this process was started as the helper p2ptui-stderr,
 * which keeps a program's standard error open after the engine has stopped
 * reading it, this does that job and never returns. */
void hook_process_take_over(int argc, char **argv);

#endif /* P2P_ENGINE_HOOK_PROCESS_H */
