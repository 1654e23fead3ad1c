/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "confine/confine.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "confine/bpf.h"
#include "confine/landlock.h"

/* Older headers lack these calls, which have one number on all of OWN_ARCH. */
enum {
    CALL_IO_URING_SETUP = 425,
    CALL_OPENAT2 = 437,
    CALL_FCHMODAT2 = 452,
    CALL_SETXATTRAT = 463,
    CALL_REMOVEXATTRAT = 466,
    CALL_FILE_SETATTR = 469
};
enum { FIRST_X32_CALL = 0x40000000, SOCKET_TYPE_MASK = 0xf };

#define DENY_CALL(call) SKIP_UNLESS(call, 1), FAIL(EPERM)
#define ALLOW_VALUE(value) SKIP_UNLESS(value, 1), ALLOW
/* Landlock does not check an open() for neither reading nor writing (mode 3),
 * whose descriptor would serve for fchmod() and ioctl() on any file. */
#define CHECK_OPEN(call, flags)                                 \
    SKIP_UNLESS(call, 5), LOAD(flags),                          \
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, O_WRONLY | O_RDWR), \
        SKIP_UNLESS(O_WRONLY | O_RDWR, 1), FAIL(EACCES), ALLOW

static bool was_tried, is_on_ecryptfs, has_files, has_sockets;

static bool install(struct sock_fprog program)
{
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                   SECCOMP_FILTER_FLAG_TSYNC, &program) == 0;
}

/* Deny what Landlock lets through: a file's permissions, group and attributes,
 * truncation before its ABI 3, watching directories, the limits of other
 * processes, the keyring, and io_uring, which would bypass the filters. */
static bool filter_calls(void)
{
    struct sock_filter filter[] = {
        LOAD(arch),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, OWN_ARCH, 0, 2),
        LOAD(nr),
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, FIRST_X32_CALL, 0, 1),
        FAIL(ENOSYS),
        SKIP_UNLESS(CALL_OPENAT2, 1), /* a filter cannot read its flags */
        FAIL(ENOSYS),
        CHECK_OPEN(SYS_openat, args[2]),
#ifdef SYS_open
        CHECK_OPEN(SYS_open, args[1]),
#endif
        SKIP_UNLESS(SYS_prlimit64, 4),
        LOAD(args[0]),
        ALLOW_VALUE(0), /* this process */
        FAIL(EPERM),
#ifdef SYS_chmod
        DENY_CALL(SYS_chmod),
        DENY_CALL(SYS_chown),
        DENY_CALL(SYS_lchown),
#endif
#ifdef SYS_chown32
        DENY_CALL(SYS_chown32),
        DENY_CALL(SYS_lchown32),
#endif
#ifdef SYS_truncate64
        DENY_CALL(SYS_truncate64),
#endif
        DENY_CALL(SYS_truncate),
        DENY_CALL(SYS_fchmodat),
        DENY_CALL(CALL_FCHMODAT2),
        DENY_CALL(SYS_fchownat),
        DENY_CALL(SYS_setxattr),
        DENY_CALL(SYS_lsetxattr),
        DENY_CALL(CALL_SETXATTRAT),
        DENY_CALL(SYS_removexattr),
        DENY_CALL(SYS_lremovexattr),
        DENY_CALL(CALL_REMOVEXATTRAT),
        DENY_CALL(CALL_FILE_SETATTR),
        DENY_CALL(SYS_inotify_add_watch),
        DENY_CALL(SYS_fanotify_mark),
        DENY_CALL(SYS_keyctl),
        DENY_CALL(SYS_add_key),
        DENY_CALL(SYS_request_key),
        DENY_CALL(CALL_IO_URING_SETUP),
        ALLOW,
    };

    return install((struct sock_fprog){sizeof filter / sizeof *filter, filter});
}

/* A socket pair is allowed unless it is of datagrams, which go to any path. */
static bool filter_sockets(void)
{
    struct sock_filter filter[] = {
        LOAD(nr),
        SKIP_UNLESS(SYS_socket, 8),
        LOAD(args[0]),
        ALLOW_VALUE(AF_INET),
        ALLOW_VALUE(AF_INET6),
        ALLOW_VALUE(AF_NETLINK),
        FAIL(EAFNOSUPPORT),
        SKIP_UNLESS(SYS_socketpair, 7),
        LOAD(args[1]),
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, SOCKET_TYPE_MASK),
        ALLOW_VALUE(SOCK_STREAM),
        ALLOW_VALUE(SOCK_SEQPACKET),
        FAIL(EAFNOSUPPORT),
        ALLOW,
    };

    return install((struct sock_fprog){sizeof filter / sizeof *filter, filter});
}

/* eCryptfs opens the encrypted directory below each of its own, and Landlock
 * denies that whatever its rules are. */
static bool any_on_ecryptfs(const char *const *dirs)
{
    struct statfs fs;

    for (; dirs != NULL && *dirs != NULL; dirs++) {
        if (statfs(*dirs, &fs) == 0 && fs.f_type == ECRYPTFS_SUPER_MAGIC) {
            return true;
        }
    }
    return false;
}

void confine_files(const char *const *writable_dirs,
                   const char *const *readable_files)
{
    was_tried = true;
    is_on_ecryptfs = any_on_ecryptfs(writable_dirs);
    /* On i386, socketcall() hides its arguments from a filter. */
    has_files = OWN_ARCH != 0 && OWN_ARCH != AUDIT_ARCH_I386 &&
                !is_on_ecryptfs &&
                landlock_enter(writable_dirs, readable_files) && filter_calls();
}

void confine_sockets(void)
{
    has_sockets = has_sockets || (has_files && filter_sockets());
}

const char *confine_result(void)
{
    if (!was_tried) {
        return "no";
    }
    if (is_on_ecryptfs) {
        return "ecryptfs";
    }
    return has_sockets ? "yes" : "unsupported";
}
