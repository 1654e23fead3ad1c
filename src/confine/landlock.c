/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "confine/landlock.h"

#include <fcntl.h>
#include <libgen.h>
#include <link.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "util/child.h"
#include "util/fd.h"
#include "util/mem.h"

/* The kernel's interface, see landlock(7); older headers lack all or a part. */
enum { CALL_CREATE_RULESET = 444, CALL_ADD_RULE, CALL_RESTRICT_SELF };
enum { GET_VERSION = 1, RULE_PATH_BENEATH = 1, SCOPE_SIGNAL = 2 };
enum {
    EXECUTE = 1 << 0,
    WRITE_FILE = 1 << 1,
    READ_FILE = 1 << 2,
    READ_DIR = 1 << 3,
    REMOVE_DIR = 1 << 4,
    REMOVE_FILE = 1 << 5,
    MAKE_DIR = 1 << 7,
    MAKE_REG = 1 << 8,
    MAKE_SOCK = 1 << 9,
    ALL_OF_ABI_1 = (1 << 13) - 1,
    REFER = 1 << 13,
    TRUNCATE = 1 << 14,
};

static bool allow(int ruleset, const char *path, uint64_t rights)
{
    const struct __attribute__((packed)) {
        uint64_t rights;
        int32_t fd;
    } rule = {rights, path != NULL ? open(path, O_PATH | O_CLOEXEC) : -1};
    const bool is_added =
        syscall(CALL_ADD_RULE, ruleset, RULE_PATH_BENEATH, &rule, 0) == 0;

    fd_close(rule.fd);
    return is_added;
}

static int allow_library(struct dl_phdr_info *library, size_t size, void *arg)
{
    (void)size;
    allow(*(const int *)arg, library->dlpi_name, READ_FILE | EXECUTE);
    return 0;
}

/* Returns whether each path has got its rule. */
static bool allow_each(int ruleset, const char *const *paths, uint64_t rights)
{
    bool are_added = true;

    for (; paths != NULL && *paths != NULL; paths++) {
        are_added &= allow(ruleset, *paths, rights);
    }
    return are_added;
}

/* Paths that this system lacks need no rule. A rule holds for an inode, and an
 * update replaces the loader: so its directories may be executed as a whole. */
static void allow_system(int ruleset)
{
    static const char *const code[] = {"/usr", "/lib", "/lib64", NULL};
    static const char *const data[] = {"/etc", "/proc", "/sys/fs/cgroup", NULL};
    char *resolver = realpath("/etc/resolv.conf", NULL);

    allow_each(ruleset, code, READ_FILE | READ_DIR | EXECUTE);
    allow_each(ruleset, data, READ_FILE | READ_DIR);
    if (resolver != NULL) { /* the file is replaced in each new network */
        allow(ruleset, dirname(resolver), READ_FILE | READ_DIR);
        free(resolver);
    }
    allow(ruleset, "/dev/null", READ_FILE | WRITE_FILE);
    allow(ruleset, "/dev/urandom", READ_FILE);
    allow(ruleset, CHILD_SELF, READ_FILE | EXECUTE);
    dl_iterate_phdr(allow_library, &ruleset);
}

static bool can_read_parent(const char *dir)
{
    char *parent = mem_join(dir, "..");
    const int fd = open(parent, O_RDONLY | O_CLOEXEC);

    fd_close(fd);
    free(parent);
    return fd >= 0;
}

bool landlock_enter(const char *const *writable_dirs,
                    const char *const *readable_files)
{
    const long abi = syscall(CALL_CREATE_RULESET, NULL, 0UL, GET_VERSION);
    const uint64_t newer = (abi >= 2 ? REFER : 0U) | (abi >= 3 ? TRUNCATE : 0U);
    /* No symbolic links or FIFOs: unconfined programs use this directory too.
     */
    const uint64_t writing = newer | READ_FILE | READ_DIR | WRITE_FILE |
                             REMOVE_FILE | REMOVE_DIR | MAKE_REG | MAKE_DIR |
                             MAKE_SOCK;
    const struct {
        uint64_t files, network, scopes;
    } handled = {ALL_OF_ABI_1 | newer, 0, abi >= 6 ? SCOPE_SIGNAL : 0};
    const int ruleset =
        (int)syscall(CALL_CREATE_RULESET, &handled, sizeof handled, 0);
    bool is_in;

    if (ruleset < 0) {
        return false;
    }
    allow_system(ruleset);
    allow_each(ruleset, readable_files, READ_FILE);
#ifdef P2P_INSTRUMENTED /* where tests/run-test collects sanitizer reports */
    allow(ruleset, getenv("P2P_TEST_REPORTS"), writing);
#endif
    is_in = allow_each(ruleset, writable_dirs, writing) &&
            prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 &&
            syscall(CALL_RESTRICT_SELF, ruleset, 0) == 0;
    close(ruleset);
    return is_in && (writable_dirs == NULL || !can_read_parent(*writable_dirs));
}
