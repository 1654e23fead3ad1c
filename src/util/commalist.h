/* SPDX-License-Identifier: MIT */
/* commalist: builds lists such as "a, b, c" for messages. */
#ifndef P2P_UTIL_COMMALIST_H
#define P2P_UTIL_COMMALIST_H

#include <stdlib.h>

#include "util/mem.h"

/* Append a copy of `item` to *list, which starts as NULL. free() the list. */
static inline void commalist_add(char **list, const char *item)
{
    char *old = *list;

    *list = old != NULL ? mem_printf("%s, %s", old, item) : mem_strdup(item);
    free(old);
}

#endif /* P2P_UTIL_COMMALIST_H */
