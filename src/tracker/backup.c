/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/backup.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <sqlite3.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tracker/cluster/logstore.h"
#include "tracker/copystore.h"
#include "tracker/dhtname.h"
#include "tracker/online/copydb.h"
#include "tracker/upgrade/olddb.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    BACKUP_FILE_MAX = (COPYDB_ITEMS + 1) * COPYDB_HASH, /* a list of copies */
    BACKUP_BUSY_MS = 10000,
};

static int sync_file(const char *path, struct err *e)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    int rv =
        fd >= 0 && fsync(fd) == 0 ? 0 : err_set_errno(e, errno, "%s", path);

    fd_close(fd);
    return rv;
}

/* One transaction reads it, so the tracker writes on meanwhile. The copy is no
 * member of a cluster: it would come back with an old vote. */
static int copy_database(const char *from, const char *to, struct err *e)
{
    char *sql = sqlite3_mprintf("VACUUM INTO %Q", to);
    sqlite3 *copy = NULL;
    sqlite3 *db = NULL;
    int rv = 0;

    if (access(from, F_OK) != 0 && errno == ENOENT) {
        rv = err_set(e, P2P_ENOENT,
                     _("no tracker has run here yet: there is no %s"), from);
    } else if (sqlite3_open_v2(from, &db, SQLITE_OPEN_READWRITE, NULL) !=
                   SQLITE_OK ||
               sqlite3_busy_timeout(db, BACKUP_BUSY_MS) != SQLITE_OK ||
               sqlite3_exec(db, sql, NULL, NULL, NULL) != SQLITE_OK) {
        rv = err_set(e, P2P_EIO, _("cannot copy %s: %s"), from,
                     sqlite3_errmsg(db));
    } else if (sqlite3_open(to, &copy) != SQLITE_OK ||
               sqlite3_exec(copy, LOGSTORE_DROP, NULL, NULL, NULL) !=
                   SQLITE_OK) {
        rv = err_set(e, P2P_EIO, _("cannot copy %s: %s"), from,
                     sqlite3_errmsg(copy));
    }
    sqlite3_close(copy);
    sqlite3_close(db);
    sqlite3_free(sql);
    return rv < 0 ? rv : sync_file(to, e);
}

static int copy_text(const char *from, const char *to, struct err *e)
{
    uint8_t *data = NULL;
    size_t size = 0;
    int rv = fd_read_file(from, BACKUP_FILE_MAX, &data, &size);

    if (rv == 0) {
        rv = fd_replace_file(to, data, size, 0600);
    }
    mem_free_secret((char *)data);
    return rv < 0 ? err_set(e, rv, _("cannot copy %s: %s"), from,
                            _(err_file_text(rv)))
                  : 0;
}

static int copy_if_there(const char *from, const char *to, struct err *e)
{
    return access(from, F_OK) == 0 ? copy_text(from, to, e) : 0;
}

static int copy_old_accounts(const char *from, const char *to, struct err *e)
{
    return access(from, F_OK) == 0 ? copy_database(from, to, e) : 0;
}

/* The running tracker may remove a list meanwhile. */
static int copy_lists(const char *from, const char *to, struct err *e)
{
    DIR *dir = opendir(from);
    const struct dirent *entry;
    int rv;

    if (dir == NULL) {
        return errno == ENOENT ? 0 : err_set_errno(e, errno, "%s", from);
    }
    rv = mkdir(to, 0700) == 0 ? 0 : err_set_errno(e, errno, "%s", to);
    while (rv == 0 && (entry = readdir(dir)) != NULL) {
        char *source = mem_join(from, entry->d_name);
        char *target = mem_join(to, entry->d_name);

        rv = entry->d_name[0] == '.' ? 0 : copy_text(source, target, e);
        rv = rv == P2P_ENOENT ? 0 : rv;
        free(source);
        free(target);
    }
    (void)closedir(dir);
    return rv;
}

static void remove_lists(const char *part)
{
    char *path = mem_join(part, COPYSTORE_DIR);
    DIR *dir = opendir(path);
    const struct dirent *entry;

    if (dir != NULL) {
        while ((entry = readdir(dir)) != NULL) {
            (void)unlinkat(dirfd(dir), entry->d_name, 0);
        }
        (void)closedir(dir);
        (void)rmdir(path);
    }
    free(path);
}

static const struct {
    const char *name;
    int (*copy)(const char *from, const char *to, struct err *e);
} files[] = {
    {"tracker.db", copy_database},   {"tracker.key", copy_text},
    {"tracker.crt", copy_text},      {"p2p-tracker.conf", copy_if_there},
    {OLDDB_FILE, copy_old_accounts}, {COPYSTORE_DIR, copy_lists},
    {DHTNAME_FILE, copy_if_there},
};

static int copy_all(const char *data_dir, const char *part, struct err *e)
{
    int rv = 0;

    for (size_t i = 0; rv == 0 && i < sizeof files / sizeof files[0]; i++) {
        char *from = mem_printf("%s/%s", data_dir, files[i].name);
        char *to = mem_printf("%s/%s", part, files[i].name);

        rv = files[i].copy(from, to, e);
        free(from);
        free(to);
    }
    return rv;
}

static void remove_part(const char *part)
{
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        char *path = mem_printf("%s/%s", part, files[i].name);

        unlink(path);
        free(path);
    }
    remove_lists(part);
    rmdir(part);
}

static int fill(const char *data_dir, char *part, const char *to, struct err *e)
{
    int rv = copy_all(data_dir, part, e);

    if (rv == 0 && rename(part, to) != 0) {
        rv = err_set_errno(e, errno, "%s", to);
    }
    if (rv < 0) {
        remove_part(part);
        return rv;
    }
    fd_sync_dir(dirname(part));
    return 0;
}

int backup_make(const char *data_dir, const char *to, struct err *e)
{
    int length = (int)strlen(to);
    struct stat st;
    char *part;
    int rv;

    if (lstat(to, &st) == 0) {
        return err_set(
            e, P2P_EEXIST,
            _("%s exists already; name a new directory for the copy"), to);
    }
    while (length > 0 && to[length - 1] == '/') {
        length--;
    }
    part = mem_printf("%.*s.part-XXXXXX", length, to);
    rv = mkdtemp(part) != NULL ? fill(data_dir, part, to, e)
                               : err_set_errno(e, errno, "%s", to);
    free(part);
    return rv;
}

/* If it is there. A directory that is in the way stays: lists of copies that
 * have outlived their database are newer than those of a backup. */
static int move_file(const char *from_dir, const char *to_dir, const char *name,
                     struct err *e)
{
    char *from = mem_printf("%s/%s", from_dir, name);
    char *to = mem_printf("%s/%s", to_dir, name);
    int rv = rename(from, to) == 0 || errno == ENOENT || errno == ENOTEMPTY ||
                     errno == EEXIST
                 ? 0
                 : err_set_errno(e, errno, "%s", to);

    free(from);
    free(to);
    return rv;
}

/* The database comes last: with it, all is there. */
static int move_in(const char *part, const char *data_dir, struct err *e)
{
    int rv = 0;

    for (size_t i = sizeof files / sizeof files[0]; rv == 0 && i > 0; i--) {
        rv = move_file(part, data_dir, files[i - 1].name, e);
    }
    fd_sync_dir(data_dir);
    return rv;
}

int backup_restore(const char *from, const char *data_dir, struct err *e)
{
    char *part;
    int rv;

    if (fd_exists_in(data_dir, "tracker.db") ||
        fd_exists_in(data_dir, "tracker.db-wal") ||
        fd_exists_in(data_dir, "tracker.key")) {
        return err_set(e, P2P_EEXIST,
                       _("%s has a tracker's data; stop that tracker and move "
                         "the directory away first"),
                       data_dir);
    }
    part = mem_printf("%s/restore-XXXXXX", data_dir);
    if (fd_make_dirs(data_dir) < 0 || mkdtemp(part) == NULL) {
        rv = err_set_errno(e, errno, "%s", data_dir);
    } else {
        rv = copy_all(from, part, e);
        rv = rv < 0 ? rv : move_in(part, data_dir, e);
        remove_part(part);
    }
    free(part);
    return rv;
}

int backup_put_aside(const char *data_dir, struct err *e)
{
    static const char *const names[] = {"tracker.db", "tracker.db-wal"};
    char *aside = mem_printf("%s/damaged-XXXXXX", data_dir);
    int rv = mkdtemp(aside) != NULL ? 0 : err_set_errno(e, errno, "%s", aside);

    for (size_t i = 0; rv == 0 && i < sizeof names / sizeof names[0]; i++) {
        rv = move_file(data_dir, aside, names[i], e);
    }
    free(aside);
    return rv;
}
