/* SPDX-License-Identifier: MIT */
/* storage_sync: bring what was written to the disk.
 *
 * Syncing thousands of files one by one takes several times as long as one
 * syncfs(), but that waits for what other programs wrote too. So it is called
 * only while next to nothing but our data waits for a disk.
 */
#include "config.h"

#include "engine/store/storage.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/disk/beneath.h"
#include "engine/disk/disk.h"
#include "engine/store/storage_files.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    SYNC_FEW = 64,         /* files: they are always synced one by one */
    SYNC_COST = 64 * 1024, /* a disk writes that while it syncs one file */
    MEMINFO_MAX = 64 * 1024,
};

static const char *meminfo = "/proc/meminfo";

void storage_fake_meminfo(const char *path)
{
    meminfo = path;
}

/* Bytes of all programs that are not on a disk yet; UINT64_MAX: unknown. */
static uint64_t count_unwritten(void)
{
    static const char *const keys[] = {"\nDirty:", "\nWriteback:"};
    uint64_t sum = 0;
    uint8_t *text;

    if (fd_read_file(meminfo, MEMINFO_MAX, &text, NULL) < 0) {
        return UINT64_MAX;
    }
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *at = strstr((const char *)text, keys[i]);

        if (at == NULL) {
            sum = UINT64_MAX;
            break;
        }
        sum += strtoull(at + strlen(keys[i]), NULL, 10) * 1024;
    }
    free(text);
    return sum;
}

static int sync_file_system(const struct storage *s, struct err *e)
{
    int fd = open(s->directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int rv = fd < 0 ? -1 : syncfs(fd);

    fd_close(fd);
    return rv == 0 ? 0 : STORAGE_FAIL(s, _("cannot sync %s/%s"), "", e);
}

/* The disk gets all of them before the first is waited for. */
static void start_each(const struct storage *s, int dir,
                       const struct bitfield *dirty)
{
    for (uint32_t i = bitfield_next_set(dirty, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(dirty, i + 1)) {
        char *path = storage_relative_path(s, i);

        beneath_start_sync(dir, path);
        free(path);
    }
}

/* Files of one directory follow each other, so each is synced once. */
static int sync_each(const struct storage *s, const struct bitfield *dirty,
                     struct err *e)
{
    int dir = storage_open_directory(s, e);
    char *before;
    int rv = 0;

    if (dir < 0) {
        return dir;
    }
    if (bitfield_count(dirty) > 1) {
        start_each(s, dir, dirty);
    }
    before = mem_strdup("");
    for (uint32_t i = bitfield_next_set(dirty, 0);
         i != BITFIELD_NONE && rv == 0; i = bitfield_next_set(dirty, i + 1)) {
        char *path = storage_relative_path(s, i);

        if (beneath_sync(dir, path) < 0 ||
            beneath_sync_parents(dir, path, before) < 0) {
            rv = STORAGE_FAIL(s, _("cannot sync %s/%s"), path, e);
        }
        free(before);
        before = path;
    }
    free(before);
    close(dir);
    return rv;
}

static int sync_files(const struct storage *s, const struct bitfield *dirty,
                      uint64_t bytes, struct err *e)
{
    uint64_t files = bitfield_count(dirty);

    return files > SYNC_FEW && count_unwritten() <= bytes + files * SYNC_COST
               ? sync_file_system(s, e)
               : sync_each(s, dirty, e);
}

/* What fdatasync() could not write is lost, and asking again would hide that;
 * only a full disk is worth another try. Under the sync lock: a second sync
 * finds nothing dirty, but what the first one took is not yet on disk. */
static int sync_dirty(struct storage *s, struct err *e)
{
    struct bitfield *dirty = bitfield_new((uint32_t)s->m->file_count);
    uint64_t bytes;
    uint32_t i;
    int rv;

    pthread_mutex_lock(&s->lock);
    rv = s->sync_code;
    bitfield_copy(dirty, s->dirty);
    bitfield_clear_all(s->dirty);
    bytes = s->dirty_bytes;
    s->dirty_bytes = 0;
    pthread_mutex_unlock(&s->lock);
    if (rv < 0) {
        bitfield_free(dirty);
        return err_set(e, rv, _("%s: an earlier write to the disk failed"),
                       s->path);
    }
    rv = sync_files(s, dirty, bytes, e);
    if (rv < 0) {
        pthread_mutex_lock(&s->lock);
        s->sync_code = rv == P2P_EIO ? rv : 0;
        for (i = 0; i < bitfield_size(dirty); i++) {
            if (bitfield_test(dirty, i)) {
                bitfield_set(s->dirty, i);
            }
        }
        pthread_mutex_unlock(&s->lock);
    }
    bitfield_free(dirty);
    return rv;
}

int storage_sync(struct storage *s, struct err *e)
{
    int rv;

    disk_step_aside();
    pthread_mutex_lock(&s->sync_lock);
    rv = sync_dirty(s, e);
    pthread_mutex_unlock(&s->sync_lock);
    disk_step_back();
    return rv;
}
