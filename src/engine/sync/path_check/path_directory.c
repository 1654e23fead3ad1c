/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_directory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/store/place.h"
#include "util/fd.h"
#include "util/mem.h"

#define SECOND_NS INT64_C(1000000000)

/* A folder without our mark was not made by the download, but replaces it. */
static bool lacks_mark(int dir)
{
    return !xattr_tag_read(dir, ".", &(struct xattr_tag){0}) &&
           xattr_tag_is_possible(dir, ".");
}

/* An empty directory that is unmodified since its birth has never held a copy.
 * That also decides for a copy whose time of arrival is not known exactly. */
static bool is_unused(int dir, const char *path, int64_t birth_ns)
{
    struct stat st;

    if (birth_ns == 0 || fstat(dir, &st) < 0) {
        return false;
    }
    return st.st_mtim.tv_sec * SECOND_NS + st.st_mtim.tv_nsec == birth_ns &&
           !place_has_entries(path);
}

struct path_directory path_directory_examine(const char *path, bool is_download)
{
    const int dir = open(path, O_PATH | O_DIRECTORY | O_CLOEXEC);
    struct path_directory d = {0};

    if (dir < 0) {
        d.is_missing = errno == ENOENT || errno == ENOTDIR;
        return d;
    }
    d.is_read_only = access(path, W_OK | X_OK) < 0;
    d.created_ns = mounts_birth_ns(dir, ".");
    if ((is_download && lacks_mark(dir)) ||
        is_unused(dir, path, d.created_ns)) {
        d.created_ns = INT64_MAX;
    }
    fd_close(dir);
    return d;
}

void path_directory_add_slash(char **path)
{
    char *typed = *path;
    struct stat status;

    if (stat(typed, &status) == 0 && S_ISDIR(status.st_mode) &&
        typed[strlen(typed) - 1] != '/') {
        *path = mem_printf("%s/", typed);
        free(typed);
    }
}

int64_t path_directory_arrival_ns(const struct index_row *row)
{
    if (row->stamp.ctime_ns > 0) {
        return row->stamp.ctime_ns;
    }
    return row->finished > 0 && row->finished < INT64_MAX / SECOND_NS - 1
               ? (row->finished + 1) * SECOND_NS
               : INT64_MAX - 1;
}
