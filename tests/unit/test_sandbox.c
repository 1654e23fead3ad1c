/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "thumbnail/sandbox.h"

enum { NO_SANDBOX = 77 };

static void assert_holds_inside(bool (*holds)(void))
{
    pid_t pid = fork();
    int status;

    if (pid == 0) {
        _exit(!sandbox_enter() ? NO_SANDBOX : !holds());
    }
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_true(WIFEXITED(status));
    if (WEXITSTATUS(status) == NO_SANDBOX) {
        print_message("skipped: the kernel offers no seccomp filter\n");
        skip();
    }
    assert_int_equal(WEXITSTATUS(status), 0);
}

static bool is_denied(long result)
{
    return result == -1 && errno == ENOSYS;
}

static bool reaches_nothing(void)
{
    char byte = 0;

    return is_denied(open("/dev/null", O_RDONLY | O_CLOEXEC)) &&
           is_denied(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) &&
           is_denied(syscall(SYS_execve, "/nonexistent", NULL, NULL)) &&
           is_denied(syscall(SYS_kill, 0, 0)) &&
           is_denied(read(STDOUT_FILENO, &byte, 0)) &&
           is_denied(write(STDIN_FILENO, &byte, 0)) &&
           is_denied(
               (long)mmap(NULL, 1, PROT_READ, MAP_PRIVATE, STDIN_FILENO, 0));
}

static bool can_map(size_t size)
{
    return mmap(NULL, size, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) !=
           MAP_FAILED;
}

static bool has_some_memory(void)
{
#ifndef P2P_INSTRUMENTED
    if (can_map(SANDBOX_MEMORY)) {
        return false;
    }
#endif
    return can_map(SANDBOX_MEMORY / 4);
}

static void sandbox_enter_denies_calls(void **state)
{
    (void)state;
    assert_holds_inside(reaches_nothing);
}

static void sandbox_enter_limits_memory(void **state)
{
    (void)state;
    assert_holds_inside(has_some_memory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sandbox_enter_denies_calls),
        cmocka_unit_test(sandbox_enter_limits_memory),
    };

    return cmocka_run_group_tests_name("thumbnail/sandbox", tests, NULL, NULL);
}
