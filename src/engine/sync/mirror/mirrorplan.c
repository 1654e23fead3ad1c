/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirrorplan.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog_paths.h"
#include "engine/local/disk/mounts.h"
#include "util/err.h"

/* The usual case, without allocating: it is asked for every row at a start. */
static bool is_joined(const char *path, const char *name)
{
    for (; *path != '\0'; path++) {
        if (*path == '/' ? *name++ != '-' || *name++ != '-'
                         : *name++ != *path) {
            return false;
        }
    }
    return *name == '\0';
}

bool mirrorplan_is_named(const char *path, bool is_second, const char *listed)
{
    char *name;
    bool is_same;

    if (!is_second && is_joined(path, listed)) {
        return true;
    }
    name = catalog_paths_name(path, is_second);
    is_same = strcmp(name, listed) == 0;
    free(name);
    return is_same;
}

bool mirrorplan_path_in(const char *top, const char *directory,
                        const char *file_name, char *out)
{
    if (!mounts_is_below(directory, top) ||
        strlen(directory) + 1 + strlen(file_name) >= PATH_MAX) {
        return false;
    }
    directory += strlen(top);
    directory += *directory == '/';
    out = stpcpy(out, directory);
    if (*directory != '\0') {
        *out++ = '/';
    }
    memcpy(out, file_name, strlen(file_name) + 1);
    return true;
}

bool mirrorplan_is_transient(int code)
{
    return code == P2P_ENOTRACKER || code == P2P_ENOMAJORITY ||
           code == P2P_EBUSY || code == P2P_ETIMEDOUT ||
           code == P2P_ECANCELED || code == P2P_EPIN || code == P2P_ECLOSED ||
           code == P2P_ENOTLOGIN;
}

bool mirrorplan_holds_secrets(const char *state_dir, const char *directory)
{
    size_t length = strlen(directory);

    if (mounts_is_below(directory, state_dir)) {
        return true;
    }
    /* Below a hidden name it is passed over. */
    return mounts_is_below(state_dir, directory) &&
           strstr(state_dir + (length > 1 ? length : 0), "/.") == NULL;
}
