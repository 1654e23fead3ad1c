/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/exclusion.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

static bool is_upload(const char *name)
{
    return strncmp(name, EXCLUSION_UPLOAD, strlen(EXCLUSION_UPLOAD)) == 0;
}

/* Whether `name` is `usual`, alone or with a suffix such as the "-UID" that
 * staging_trash() adds. */
static bool is_named(const char *name, const char *usual)
{
    const size_t length = strlen(usual);

    return strncmp(name, usual, length) == 0 &&
           (name[length] == '\0' || name[length] == '-');
}

bool exclusion_is_scratch(const char *name)
{
    return is_named(name, EXCLUSION_TRASH) || is_named(name, EXCLUSION_MOVE) ||
           strncmp(name, EXCLUSION_REPAIR, strlen(EXCLUSION_REPAIR)) == 0;
}

static bool has_file(int at, const char *directory, const char *name)
{
    char *path = mem_join(directory, name);
    struct stat status;
    const bool has =
        fstatat(at, path, &status, 0) == 0 && S_ISREG(status.st_mode);

    free(path);
    return has;
}

/* File names that identify a profile or a tracker's directory. A row matches if
 * its first file and at least one other exist; one name alone may be a
 * coincidence. */
static const char *const signs[][4] = {
    {"account", "known-trackers", "last-user", "trackers"},
    {"known-trackers", "lock", "last-user", "trackers"},
    {"tracker.key", "tracker.db", "tracker.crt", "lock"},
    {"tracker.db", "tracker.crt", "lock", "p2p-tracker.conf"},
};

bool exclusion_is_key_name(const char *name)
{
    char *key = spelling_key(name);
    bool is_it = false;

    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        for (size_t k = 0; k < sizeof signs[0] / sizeof signs[0][0]; k++) {
            is_it |= strcmp(key, signs[i][k]) == 0;
        }
    }
    free(key);
    return is_it;
}

bool exclusion_holds_keys(int at, const char *directory)
{
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (has_file(at, directory, signs[i][0]) &&
            (has_file(at, directory, signs[i][1]) ||
             has_file(at, directory, signs[i][2]) ||
             has_file(at, directory, signs[i][3]))) {
            return true;
        }
    }
    return false;
}

int exclusion_check_place(const char *path, struct err *e)
{
    char *real = realpath(path, NULL);
    int rv = 0;

    if (real == NULL) {
        return err_set_errno(e, errno, _("cannot share %s"), path);
    }
    while (rv == 0 && *real != '\0') {
        int fd = open(real, O_PATH | O_DIRECTORY | O_CLOEXEC);

        if (fd >= 0 && exclusion_holds_keys(fd, ".")) {
            rv = err_set(e, P2P_EINVAL,
                         _("%s holds the keys of a profile or tracker; nothing "
                           "in it is ever shared"),
                         real);
        }
        if (is_named(strrchr(real, '/') + 1, EXCLUSION_TRASH)) {
            rv = err_set(e, P2P_EINVAL,
                         _("%s is the trash, which is never shared; 'restore' "
                           "brings a file back"),
                         real);
        }
        if (is_upload(strrchr(real, '/') + 1)) {
            rv = err_set(
                e, P2P_EINVAL,
                _("%s holds unfinished uploads, which are never shared"), real);
        }
        fd_close(fd);
        *strrchr(real, '/') = '\0';
    }
    free(real);
    return rv;
}

static const char *const ignored[] = {
    ".part",     ".tmp",        ".temp",     ".swp",     ".swx",
    ".download", ".crdownload", ".filepart", ".partial", ".aria2",
};

/* This avoids fnmatch(), which converts each name to wide characters. */
bool exclusion_is_transient(const char *name)
{
    const char *end = name + strlen(name), *extension = strrchr(name, '.');

    for (size_t i = 0; i < sizeof ignored / sizeof ignored[0]; i++) {
        if (extension != NULL && strcmp(ignored[i], extension) == 0) {
            return true;
        }
    }
    return (end > name && end[-1] == '~') ||
           (*name == '#' && end > name + 1 && end[-1] == '#');
}

bool exclusion_is_temporary(const char *name)
{
    return *name == '.' || exclusion_is_transient(name);
}
