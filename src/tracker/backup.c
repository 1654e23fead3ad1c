/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/backup.h"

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

#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum { BACKUP_FILE_MAX = 1 << 20, BACKUP_BUSY_MS = 10000 };

static int sync_file(const char *path, struct err *e)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    int rv =
        fd >= 0 && fsync(fd) == 0 ? 0 : err_set_errno(e, errno, "%s", path);

    fd_close(fd);
    return rv;
}

/* One transaction reads it, so the tracker writes on meanwhile. */
static int copy_database(const char *from, const char *to, struct err *e)
{
    char *sql = sqlite3_mprintf("VACUUM INTO %Q", to);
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
    }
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

static const struct {
    const char *name;
    int (*copy)(const char *from, const char *to, struct err *e);
} files[] = {
    {"tracker.db", copy_database},
    {"tracker.key", copy_text},
    {"tracker.crt", copy_text},
    {"p2p-tracker.conf", copy_if_there},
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
