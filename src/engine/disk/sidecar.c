/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/disk/sidecar.h"

#include <string.h>

size_t sidecar_stem(const char *path)
{
    const char *dash = strrchr(path, '-');

    if (dash != NULL && dash > path && dash[-1] != '/' &&
        (strcmp(dash, "-wal") == 0 || strcmp(dash, "-shm") == 0 ||
         strcmp(dash, "-journal") == 0)) {
        return (size_t)(dash - path);
    }
    return strlen(path);
}

bool sidecar_is_mapped(const char *path)
{
    return strcmp(path + sidecar_stem(path), "-shm") == 0;
}
