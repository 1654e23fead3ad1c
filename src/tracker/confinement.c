/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/confinement.h"

#include <dirent.h>
#include <errno.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "confine/confine.h"
#include "net/listener.h"
#include "tracker/store/dbformat.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

static bool is_same_file(const char *a, const char *b)
{
    struct stat x, y;

    return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev &&
           x.st_ino == y.st_ino;
}

/* Is `path` the database, or a file that is named after it? */
static bool belongs_to_database(const char *path, const char *database)
{
    static const char *const suffixes[] = {"", "-wal", "-shm", "-journal",
                                           ".before-upgrade"};
    const size_t length = strlen(database);

    for (size_t i = 0; i < sizeof suffixes / sizeof *suffixes; i++) {
        if (strncmp(path, database, length) == 0 &&
            strcmp(path + length, suffixes[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* SQLite makes files beside its database, so it needs the whole directory. */
static bool holds_nothing_else(const char *dir, const char *database,
                               const char *key, const char *cert)
{
    DIR *list = opendir(dir);
    bool is_own = list != NULL;
    const struct dirent *entry;

    while (is_own && (entry = readdir(list)) != NULL) {
        char *path = mem_join(dir, entry->d_name);

        is_own = strcmp(entry->d_name, ".") == 0 ||
                 strcmp(entry->d_name, "..") == 0 ||
                 belongs_to_database(path, database) ||
                 is_same_file(path, key) || is_same_file(path, cert);
        free(path);
    }
    if (list != NULL) {
        closedir(list);
    }
    return is_own;
}

/* `link` leads to `database`, which is in `dir`. */
static int check_link(const char *link, const char *database, const char *dir,
                      struct err *e)
{
    char first;
    DIR *list;

    if (readlink(link, &first, 1) < 0) {
        return 0;
    }
    list = opendir(dir);
    if (list != NULL) {
        closedir(list);
        return 0;
    }
    if (errno != EACCES) {
        return err_set_errno(e, errno, "%s -> %s", link, database);
    }
    return err_set(e, P2P_EACCES,
                   _("%s is a link into a directory with other files. Move %s* "
                     "to a directory of its own, and point the link there"),
                   link, database);
}

int confinement_enter(const char *data_dir, const char *config, struct err *e)
{
    char *key = mem_join(data_dir, "tracker.key");
    char *cert = mem_join(data_dir, "tracker.crt");
    char *link = mem_join(data_dir, "tracker.db");
    char *database = dbformat_real_path(link), *copy = mem_strdup(database);
    const char *dir = dirname(copy), *writable[] = {data_dir, NULL, NULL};
    int rv;

    (void)fd_make_dirs(data_dir); /* tracker_new() reports a failure */
    (void)_(err_text(P2P_EIO));   /* loads the translations while it can */
    dbformat_set_temp_dir(data_dir);
    listener_keep_local(true);
    if (holds_nothing_else(dir, database, key, cert)) {
        writable[1] = dir;
    }
    confine_files(writable, (const char *[]){key, cert, config, NULL});
    rv = check_link(link, database, dir, e);
    free(copy);
    free(database);
    free(link);
    free(cert);
    free(key);
    return rv;
}
