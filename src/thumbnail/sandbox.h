/* SPDX-License-Identifier: MIT */
/* sandbox: leaves a process nothing but to read its input, write its output,
 * get memory and end. */
#ifndef P2P_THUMBNAIL_SANDBOX_H
#define P2P_THUMBNAIL_SANDBOX_H

#include <stdbool.h>

enum {
    SANDBOX_MEMORY = 512 * 1024 * 1024, /* bytes of address space */
    SANDBOX_CPU_S = 20,                 /* then SIGXCPU ends it */
};

/* For a process with one thread. False: it is not confined. */
bool sandbox_enter(void);

#endif /* P2P_THUMBNAIL_SANDBOX_H */
