/* SPDX-License-Identifier: MIT */
/* dumpable: preloaded into a program, it lets its own user trace it and read
 * its files in /proc. The programs forbid that, because they hold keys. */
#include <stdarg.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

int prctl(int option, ...)
{
    unsigned long argument[4];
    va_list list;

    if (option == PR_SET_DUMPABLE) {
        /* Yama lets only ancestors trace. Without Yama this call fails. */
        (void)syscall(SYS_prctl, PR_SET_PTRACER, PR_SET_PTRACER_ANY, 0L, 0L,
                      0L);
        return 0;
    }
    va_start(list, option);
    for (int i = 0; i < 4; i++) {
        argument[i] = va_arg(list, unsigned long);
    }
    va_end(list);
    return (int)syscall(SYS_prctl, option, argument[0], argument[1],
                        argument[2], argument[3]);
}
