/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "disk PATH"  the identity of the disk of a rule's directory
 */
#include "config.h"

#include "engine/sync/path_check/path_root.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/place.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* The identity of the disk of `directory`, or of its nearest existing
 * parent. */
static uint64_t disk_of(struct profiledb *db, const char *directory)
{
    char *path = mem_printf("/.%s", directory);
    uint64_t disk;
    int fd;

    while ((fd = open(path, O_PATH | O_CLOEXEC)) < 0 && strlen(path) > 2) {
        *strrchr(path, '/') = '\0';
    }
    disk = mounts_identity(fd, mounts_id(AT_FDCWD, profiledb_dir(db)));
    fd_close(fd);
    free(path);
    return disk;
}

static bool is_on_its_disk(struct profiledb *db, const char *directory,
                           bool accepts)
{
    const uint64_t disk = disk_of(db, directory);
    char *key = mem_printf("disk %s", directory);
    char *value = mem_printf("%" PRIx64, disk);
    uint8_t *stored = NULL;
    const bool is_same = accepts ||
                         profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key),
                                       &stored, NULL) < 0 ||
                         mounts_compare(strtoull((char *)stored, NULL, 16),
                                        disk) != MOUNTS_OTHER;

    if (is_same && !text_equal((char *)stored, value)) {
        profiledb_put(db, PROFILEDB_FOLLOWS, key, strlen(key), value,
                      strlen(value));
    }
    free(stored);
    free(value);
    free(key);
    return is_same;
}

bool path_root_begin(struct profiledb *db, const char *directory)
{
    place_note(db, directory);
    return place_check_mounted(db, directory, &(struct err){0}) == 0 &&
           !is_on_its_disk(db, directory, false);
}

void path_root_accept(struct profiledb *db, const char *directory)
{
    (void)is_on_its_disk(db, directory, true);
}

static bool is_writable_folder(const char *directory, const char *name)
{
    char *path = mem_printf("%s/%s/", directory, name);
    const bool is = access(path, W_OK | X_OK) == 0;

    free(path);
    return is;
}

int path_root_check_disk(struct profiledb *db, const char *directory,
                         struct err *e)
{
    if (place_check_mounted(db, directory, e) < 0) {
        return P2P_ENOENT;
    }
    if (!is_on_its_disk(db, directory, false)) {
        return err_set(e, P2P_ENOENT,
                       _("%s is on another disk than before; 'follow' without "
                         "--once accepts that"),
                       directory);
    }
    return 0;
}

int path_root_check(struct profiledb *db, const char *directory,
                    const char *item, struct err *e)
{
    if (path_root_check_disk(db, directory, e) < 0) {
        return P2P_ENOENT;
    }
    if (item != NULL && is_writable_folder(directory, item)) {
        return 0;
    }
    return access(directory, W_OK | X_OK) < 0 && errno != ENOENT
               ? err_set_errno(e, errno, _("cannot write %s"), directory)
               : 0;
}

int path_root_check_writable(struct profiledb *db, const char *directory,
                             const char *item, struct err *e)
{
    char *path;
    int rv;

    if (place_check_mounted(db, directory, &(struct err){0}) < 0 ||
        (item != NULL && is_writable_folder(directory, item))) {
        return 0;
    }
    path = mem_strdup(directory);
    while ((rv = access(path, W_OK | X_OK)) < 0 && errno == ENOENT &&
           strcmp(path, "/") != 0) {
        char *slash = strrchr(path, '/');

        slash[slash == path] = '\0';
    }
    if (rv < 0) {
        (void)err_set_errno(e, errno, _("cannot write %s"), path);
        rv = e->code = P2P_EIO;
    }
    free(path);
    return rv;
}
