/* SPDX-License-Identifier: MIT */
/* crashtrace: preloaded into a program, it reports a crash of any thread or
 * child process in the file $P2P_TEST_REPORTS/crash.PID, or on standard error
 * if the process may not write there. tests/stress/backtraces.py translates
 * the addresses. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <assert.h>
#include <execinfo.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <spawn.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "preload.h"

enum { FRAMES_MAX = 64, THREAD_NAME_SIZE = 16 };

static const int crash_signals[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};
enum { CRASH_SIGNAL_COUNT = sizeof crash_signals / sizeof *crash_signals };

static char program[PATH_MAX];
static const char *directory;

static int open_report(void)
{
    char path[PATH_MAX];
    int fd;

    (void)snprintf(path, sizeof path, "%s/crash.%d", directory, (int)getpid());
    fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    return fd >= 0 ? fd : STDERR_FILENO;
}

/* Without malloc(), since the heap may be what is broken. */
static void report(const char *cause)
{
    const int fd = open_report();
    char thread[THREAD_NAME_SIZE] = "", head[2 * PATH_MAX];
    void *frames[FRAMES_MAX];

    (void)prctl(PR_GET_NAME, thread, 0L, 0L, 0L);
    (void)snprintf(head, sizeof head, "crash of %s in thread %s: %s\n", program,
                   thread, cause);
    if (write(fd, head, strlen(head)) > 0) {
        backtrace_symbols_fd(frames, backtrace(frames, FRAMES_MAX), fd);
    }
}

/* After a call to a wild address the unwinder would fault too. Returning from
 * that call lets it begin at the caller. */
static void undo_wild_call(ucontext_t *context, uintptr_t address)
{
#if defined(__x86_64__)
    greg_t *const registers = context->uc_mcontext.gregs;

    if ((uintptr_t)registers[REG_RIP] == address) {
        registers[REG_RIP] = *(const greg_t *)registers[REG_RSP];
        registers[REG_RSP] += (greg_t)sizeof(greg_t);
    }
#elif defined(__aarch64__)
    if (context->uc_mcontext.pc == address) {
        context->uc_mcontext.pc = context->uc_mcontext.regs[30];
    }
#else
    (void)context;
    (void)address;
#endif
}

/* The handler is reset, so the signal ends the process. */
static void on_crash(int number, siginfo_t *info, void *context)
{
    void *const address = info->si_code > 0 ? info->si_addr : NULL;
    char cause[64];

    undo_wild_call(context, (uintptr_t)address);
    (void)snprintf(cause, sizeof cause, "signal %d, address %p", number,
                   address);
    report(cause);
    (void)raise(number);
}

/* libc would write the expression to standard error, which may be a terminal
 * or closed. */
void report_assertion(const char *expression, const char *file, unsigned line,
                      const char *function) __asm__("__assert_fail");
void report_assertion(const char *expression, const char *file, unsigned line,
                      const char *function)
{
    (void)dprintf(open_report(), "%s:%u: %s: assertion failed: %s\n", file,
                  line, function, expression);
    abort();
}

/* GCC links UBSan as a second library. Beside ASan it ignores its log_path,
 * because it calls ASan's function of this name. */
static void redirect_ubsan(void)
{
    void *ubsan = dlopen("libubsan.so.1", RTLD_NOW | RTLD_NOLOAD);
    void (*set_path)(const char *) =
        ubsan != NULL ? dlsym(ubsan, "__sanitizer_set_report_path") : NULL;
    char path[PATH_MAX];

    if (set_path != NULL) {
        (void)snprintf(path, sizeof path, "%s/ubsan", directory);
        set_path(path);
    }
}

__attribute__((constructor)) static void install(void)
{
    const struct sigaction action = {
        .sa_sigaction = on_crash,
        .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_RESETHAND,
    };
    void *frame;

    directory = getenv("P2P_TEST_REPORTS");
    if (directory == NULL ||
        readlink("/proc/self/exe", program, sizeof program - 1) < 0) {
        abort();
    }
    (void)backtrace(&frame, 1); /* the first call loads a library */
    redirect_ubsan();
    for (int i = 0; i < CRASH_SIGNAL_COUNT; i++) {
        (void)NEXT(sigaction)(crash_signals[i], &action, NULL);
    }
}

/* ---- What would keep a program from reporting ---------------------------- */

static bool is_crash_signal(int number)
{
    for (int i = 0; i < CRASH_SIGNAL_COUNT; i++) {
        if (crash_signals[i] == number) {
            return true;
        }
    }
    return false;
}

/* The TUI has handlers of its own. */
int sigaction(int number, const struct sigaction *action, struct sigaction *old)
{
    return NEXT(sigaction)(number, is_crash_signal(number) ? NULL : action,
                           old);
}

/* The engine's threads block all signals. A fault in such a thread ends the
 * process without a handler, even a sanitizer's. */
static const sigset_t *without_crash_signals(const sigset_t *set,
                                             sigset_t *copy)
{
    if (set == NULL) {
        return NULL;
    }
    *copy = *set;
    for (int i = 0; i < CRASH_SIGNAL_COUNT; i++) {
        (void)sigdelset(copy, crash_signals[i]);
    }
    return copy;
}

int sigprocmask(int how, const sigset_t *set, sigset_t *old)
{
    sigset_t copy;

    return NEXT(sigprocmask)(how, without_crash_signals(set, &copy), old);
}

int pthread_sigmask(int how, const sigset_t *set, sigset_t *old)
{
    sigset_t copy;

    return NEXT(pthread_sigmask)(how, without_crash_signals(set, &copy), old);
}

/* The decoder of photos would start without this library and the sanitizers'
 * options. */
int posix_spawn(pid_t *pid, const char *path,
                const posix_spawn_file_actions_t *files,
                const posix_spawnattr_t *attributes, char *const argv[],
                char *const envp[])
{
    (void)envp;
    return NEXT(posix_spawn)(pid, path, files, attributes, argv, environ);
}

/* The decoder's seccomp filter would deny the report, and gdb cannot attach to
 * a process that is not dumpable. */
int prctl(int option, ...)
{
    unsigned long argument[4];
    va_list list;

    if (option == PR_SET_SECCOMP) {
        return 0;
    }
    if (option == PR_SET_DUMPABLE) { /* Yama lets only ancestors trace */
        (void)NEXT(prctl)(PR_SET_PTRACER, PR_SET_PTRACER_ANY, 0L, 0L, 0L);
        return 0;
    }
    va_start(list, option);
    for (int i = 0; i < 4; i++) {
        argument[i] = va_arg(list, unsigned long);
    }
    va_end(list);
    return NEXT(prctl)(option, argument[0], argument[1], argument[2],
                       argument[3]);
}
