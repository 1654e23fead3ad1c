/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "thumbnail/sandbox.h"

#include <errno.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "confine/bpf.h"

#ifdef SYS_mmap2
#define OWN_MMAP SYS_mmap2
#else
#define OWN_MMAP SYS_mmap
#endif

/* No kill: libraries try calls that they can do without, such as fstat(). */
#define DENY FAIL(ENOSYS)
#define ALLOW_CALL(call) SKIP_UNLESS(call, 1), ALLOW
#define ALLOW_CALL_IF(call, argument, mask, value)                          \
    SKIP_UNLESS(call, 5), LOAD(args[argument]),                             \
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, (mask)), SKIP_UNLESS(value, 1), \
        ALLOW, DENY

static bool filter_calls(void)
{
    struct sock_filter filter[] = {
        LOAD(arch),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, OWN_ARCH, 1, 0),
        DENY,
        LOAD(nr),
        ALLOW_CALL_IF(SYS_read, 0, ~0U, STDIN_FILENO),
        ALLOW_CALL_IF(SYS_write, 0, ~0U, STDOUT_FILENO),
        ALLOW_CALL_IF(OWN_MMAP, 3, MAP_ANONYMOUS, MAP_ANONYMOUS),
        ALLOW_CALL(SYS_munmap),
        ALLOW_CALL(SYS_brk),
        ALLOW_CALL(SYS_exit_group),
#ifdef P2P_INSTRUMENTED /* ASan insists on it before a longjmp() or _exit() */
        ALLOW_CALL(SYS_sigaltstack),
#endif
        DENY,
    };
    const struct sock_fprog program = {sizeof filter / sizeof *filter, filter};

    return OWN_ARCH != 0 && prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 &&
           prctl(PR_SET_SECCOMP, (long)SECCOMP_MODE_FILTER, &program) == 0;
}

/* It fails with EPERM where the hard limit is lower already. */
static bool limit(int resource, rlim_t most)
{
    return setrlimit(resource, &(struct rlimit){most, most + 1}) == 0 ||
           errno == EPERM;
}

bool sandbox_enter(void)
{
#ifdef SYS_close_range /* without it, the filter makes them useless */
    (void)syscall(SYS_close_range, STDERR_FILENO, ~0U, 0);
#endif
#ifndef P2P_INSTRUMENTED /* sanitizers reserve terabytes */
    if (!limit(RLIMIT_AS, SANDBOX_MEMORY)) {
        return false;
    }
#endif
    return prctl(PR_SET_DUMPABLE, 0L) == 0 &&
           limit(RLIMIT_CPU, SANDBOX_CPU_S) && filter_calls();
}
