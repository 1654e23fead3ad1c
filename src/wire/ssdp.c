/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/ssdp.h"

#include <stdlib.h>
#include <string.h>

#include "util/mem.h"

char *ssdp_location(const char *answer, size_t size)
{
    static const char header[] = "\nlocation:";
    char *text = mem_strndup(answer, size), *url = NULL;
    const char *at = strcasestr(text, header);

    if (at != NULL) {
        at += strlen(header);
        at += strspn(at, " \t");
        url = mem_strndup(at, strcspn(at, " \t\r\n"));
    }
    free(text);
    return url;
}
