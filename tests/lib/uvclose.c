/* SPDX-License-Identifier: MIT */
/* uvclose: preloaded, it lets ThreadSanitizer see libuv close a descriptor.
 *
 * libuv closes through syscall(), and the programs open files through openat2.
 * ThreadSanitizer sees neither. It would take a reused number for the same
 * descriptor, and report a race with its earlier user.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdarg.h>
#include <stdbool.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { ARGUMENTS = 6 /* the most that a system call has */ };

static bool is_in_libuv(const void *address)
{
    Dl_info info;

    return dladdr(address, &info) != 0 &&
           strstr(info.dli_fname, "libuv.so") != NULL;
}

long syscall(long number, ...)
{
    static long (*real)(long number, ...);
    long a[ARGUMENTS];
    va_list list;

    va_start(list, number);
    for (int i = 0; i < ARGUMENTS; i++) {
        a[i] = va_arg(list, long);
    }
    va_end(list);
    if (number == SYS_close && is_in_libuv(__builtin_return_address(0))) {
        return close((int)a[0]);
    }
    if (real == NULL) {
        *(void **)&real = dlsym(RTLD_NEXT, "syscall");
    }
    return real(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}
