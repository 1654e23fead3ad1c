/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/mounts.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "net/readable.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

#define MOUNTINFO "/proc/self/mountinfo"

/* Older headers lack some of these. */
enum {
    CEPH_TYPE = 0x00c36400,
    EXFAT_TYPE = 0x2011bab0,
    FUSE_TYPE = 0x65735546,
    NTFS_TYPE = 0x7366746e,
    VBOXSF_TYPE = 0x786f4256,
    XFS_TYPE = 0x58465342,
    UUID_SIZE = 16,
    XFS_GEOMETRY_SIZE = 112,
    XFS_GEOMETRY_UUID = 64, /* offset */
};
#define CIFS_TYPE UINT32_C(0xff534d42)
#define SMB2_TYPE UINT32_C(0xfe534d42)
#define GET_XFS_GEOMETRY _IOR('X', 124, uint8_t[XFS_GEOMETRY_SIZE])
#define GET_UUID _IOR(0x15, 0, uint8_t[1 + UUID_SIZE]) /* since Linux 6.9 */

/* HAS_PROFILE and BY_FSID are flags in the two low bits of an identity: the
 * profile is on this mount, and the identity does not use the UUID. ANONYMOUS
 * and ANONYMOUS_PROFILE are whole identities, for disks that cannot be told
 * apart. */
enum { HAS_PROFILE = 1, BY_FSID = 2, ANONYMOUS = 1, ANONYMOUS_PROFILE = 5 };

struct mounts_watch {
    int fd;
    struct readable *changes;
    struct map *mounts; /* first five fields of a line -> mount point */
    void (*cb)(void *arg, const char *point);
    void *arg;
};

/* Before Linux 5.8 only the device number is available, which a bind mount may
 * share. Mount ids and device numbers are not comparable, so the fallback is
 * used only if the system lacks mount ids, never after an ordinary error. */
uint64_t mounts_id(int dir, const char *path)
{
    struct stat status;
#ifdef STATX_MNT_ID
    struct statx more;

    if (statx(dir, path, AT_EMPTY_PATH, STATX_MNT_ID, &more) < 0) {
        if (errno != ENOSYS && errno != EPERM) { /* EPERM: a seccomp filter */
            return 0;
        }
    } else if ((more.stx_mask & STATX_MNT_ID) != 0) {
        return more.stx_mnt_id + 1;
    }
#endif
    return fstatat(dir, path, &status, AT_EMPTY_PATH) == 0
               ? (uint64_t)status.st_dev + 1
               : 0;
}

static bool is_fat(const struct statfs *disk)
{
    return disk->f_type == MSDOS_SUPER_MAGIC || disk->f_type == EXFAT_TYPE;
}

int64_t mounts_birth_ns(int dir, const char *path)
{
    int64_t ns = 0;
#ifdef STATX_BTIME
    const int64_t second_ns = 1000000000;
    const int fd = openat(dir, path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    struct statfs disk;
    struct statx x;

    if (fd >= 0 && fstatfs(fd, &disk) == 0 && !is_fat(&disk) &&
        statx(fd, "", AT_EMPTY_PATH, STATX_BTIME, &x) == 0 &&
        (x.stx_mask & STATX_BTIME) != 0 && x.stx_btime.tv_sec > 0 &&
        x.stx_btime.tv_sec < INT64_MAX / second_ns) {
        ns = x.stx_btime.tv_sec * second_ns + x.stx_btime.tv_nsec;
    }
    fd_close(fd);
#endif
    (void)dir;
    (void)path;
    return ns;
}

uint64_t mounts_directory_id(int dir, const char *path)
{
#ifdef STATX_BTIME
    struct statx x;

    if (statx(dir, path, AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT,
              STATX_TYPE | STATX_INO | STATX_BTIME, &x) == 0 &&
        S_ISDIR(x.stx_mode) && (x.stx_mask & STATX_BTIME) != 0 &&
        x.stx_btime.tv_sec != 0) {
        return x.stx_ino * UINT64_C(0x9e3779b97f4a7c15) +
               ((uint64_t)x.stx_btime.tv_sec << 30) + x.stx_btime.tv_nsec;
    }
#endif
    (void)dir;
    (void)path;
    return 0;
}

/* Returns the inode of the mount's root directory, which tells bind mounts of
 * one disk apart. */
static uint64_t root_inode(int dir)
{
    uint64_t id = mounts_id(dir, ""), inode = 0;
    int at = openat(dir, ".", O_PATH | O_CLOEXEC);
    struct stat status;

    while (at >= 0 && mounts_id(at, "") == id && fstat(at, &status) == 0 &&
           status.st_ino != inode) {
        int parent = openat(at, "..", O_PATH | O_CLOEXEC);

        inode = status.st_ino;
        close(at);
        at = parent;
    }
    fd_close(at);
    return inode;
}

/* The directory is reopened because `dir` may be an O_PATH descriptor, on which
 * ioctl() fails. */
static bool read_uuid(int dir, bool is_xfs, uint64_t uuid[2])
{
    uint8_t answer[XFS_GEOMETRY_SIZE] = {0};
    int fd = openat(dir, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool is_read =
        fd >= 0 && ioctl(fd, is_xfs ? GET_XFS_GEOMETRY : GET_UUID, answer) == 0;

    fd_close(fd);
    memcpy(uuid, answer + (is_xfs ? XFS_GEOMETRY_UUID : 1), UUID_SIZE);
    return is_read && (uuid[0] | uuid[1]) != 0;
}

/* Whether the file system is FAT, exFAT or NTFS. FUSE hides the type, so a FUSE
 * mount with a block device is taken for one of these. */
static bool is_windows_disk(const struct statfs *disk,
                            const struct stat *status)
{
    return is_fat(disk) || disk->f_type == NTFS_TYPE ||
           (disk->f_type == FUSE_TYPE && major(status->st_dev) != 0);
}

static bool is_smb(const struct statfs *disk)
{
    return (uint32_t)disk->f_type == CIFS_TYPE ||
           (uint32_t)disk->f_type == SMB2_TYPE;
}

bool mounts_is_remote(int fd)
{
    struct statfs disk;

    return fstatfs(fd, &disk) == 0 &&
           (disk.f_type == NFS_SUPER_MAGIC || is_smb(&disk));
}

bool mounts_has_server(int fd)
{
    struct statfs disk;

    return fstatfs(fd, &disk) < 0 || disk.f_type == NFS_SUPER_MAGIC ||
           is_smb(&disk) || disk.f_type == FUSE_TYPE ||
           disk.f_type == V9FS_MAGIC || disk.f_type == VBOXSF_TYPE ||
           disk.f_type == CEPH_TYPE;
}

enum mounts_modes mounts_find_modes(int dir)
{
    struct statfs disk;

    if (fstatfs(dir, &disk) < 0) {
        return MODES_STORED;
    }
    if (is_fat(&disk)) {
        return MODES_FIXED;
    }
    /* 9p and vboxsf show a host's disk, such as that of Windows under WSL2. */
    if (disk.f_type == NTFS_TYPE || disk.f_type == FUSE_TYPE || is_smb(&disk) ||
        disk.f_type == V9FS_MAGIC || disk.f_type == VBOXSF_TYPE) {
        return MODES_UNKNOWN;
    }
    return MODES_STORED;
}

char *mounts_disk_of(const char *directory, const char *name)
{
    char *top = mem_join(directory, name);
    struct stat inner, outer;

    if (lstat(top, &inner) < 0 || !S_ISDIR(inner.st_mode) ||
        stat(directory, &outer) < 0 ||
        (inner.st_dev == outer.st_dev &&
         mounts_id(AT_FDCWD, top) == mounts_id(AT_FDCWD, directory))) {
        mem_set_string(&top, directory);
    }
    return top;
}

/* The fsid of XFS and F2FS is only the device number, so there the upper half
 * of the identity comes from the UUID. The lower half stays as release 0.2
 * stored it. */
uint64_t mounts_identity(int dir, uint64_t profile)
{
    const uint64_t own = mounts_id(dir, "") == profile ? HAS_PROFILE : 0;
    const uint64_t prime = UINT64_C(0x100000001b3);
    struct statfs disk;
    struct stat status;
    uint64_t fsid, root, id, uuid[2];

    if (fstatfs(dir, &disk) < 0 || fstat(dir, &status) < 0 ||
        is_windows_disk(&disk, &status)) {
        return own != 0 ? ANONYMOUS_PROFILE : ANONYMOUS;
    }
    memcpy(&fsid, &disk.f_fsid, sizeof fsid);
    root = root_inode(dir);
    id = ((fsid * prime + (uint64_t)disk.f_type) * prime + root) << 2 | own;
    if (memcmp(&disk.f_fsid, (uint32_t[2]){(uint32_t)status.st_dev},
               sizeof fsid) != 0 ||
        !read_uuid(dir, disk.f_type == XFS_TYPE, uuid)) {
        return id | BY_FSID;
    }
    return (siphash(uuid, (const uint8_t *)&root, sizeof root) | 1) << 32 |
           (uint32_t)id;
}

static bool is_equal(uint64_t stored, uint64_t now)
{
    if ((now & BY_FSID) != 0) {
        return stored == now;
    }
    return (stored & BY_FSID) == 0
               ? stored >> 32 == now >> 32
               : (uint32_t)stored == ((uint32_t)now | BY_FSID);
}

static bool is_anonymous(uint64_t identity)
{
    return identity == ANONYMOUS || identity == ANONYMOUS_PROFILE;
}

static bool has_profile(uint64_t identity)
{
    return identity >= ANONYMOUS_PROFILE && (identity & HAS_PROFILE) != 0;
}

/* Some file systems get a new identity at each boot, so any two identities of
 * the profile's disk are assumed to match. For the same reason, `follow` in
 * release 0.2 stored 0 for that disk. */
enum mounts_match mounts_compare(uint64_t stored, uint64_t now)
{
    if (now > ANONYMOUS_PROFILE &&
        is_equal(stored | HAS_PROFILE, now | HAS_PROFILE)) {
        return MOUNTS_SAME;
    }
    if ((is_anonymous(stored) && is_anonymous(now)) ||
        ((stored == 0 || has_profile(stored)) && has_profile(now))) {
        return MOUNTS_ASSUMED;
    }
    return stored == now ? MOUNTS_SAME : MOUNTS_OTHER;
}

bool mounts_is_below(const char *path, const char *top)
{
    size_t length = strcmp(top, "/") == 0 ? 0 : strlen(top);

    return strncmp(path, top, length) == 0 &&
           (path[length] == '/' || path[length] == '\0');
}

/* mountinfo writes whitespace and backslashes as octal escapes, \ooo. */
static char *unescape(const char *from)
{
    char *text = mem_strdup(from), *to = text;

    while (*from != '\0') {
        if (from[0] == '\\' && strspn(from + 1, "01234567") >= 3) {
            *to++ =
                (char)((from[1] & 3) << 6 | (from[2] & 7) << 3 | (from[3] & 7));
            from += 4;
        } else {
            *to++ = *from++;
        }
    }
    *to = '\0';
    return text;
}

static struct map *read_mounts(void)
{
    struct map *mounts = map_new();
    FILE *f = fopen(MOUNTINFO, "re");
    char *line = NULL;
    size_t room = 0;

    while (f != NULL && getline(&line, &room, f) > 0) {
        char *point = line;

        for (int field = 0; field < 4; field++) {
            point += strcspn(point, " ");
            point += *point == ' ';
        }
        point[strcspn(point, " \n")] = '\0';
        free(map_put_text(mounts, line, unescape(point)));
    }
    free(line);
    if (f != NULL) {
        (void)fclose(f);
    }
    return mounts;
}

static unsigned tell_missing(const struct mounts_watch *w,
                             const struct map *all, const struct map *others)
{
    const char *point;
    const void *key;
    size_t cursor = 0, length;
    unsigned count = 0;

    while ((point = map_next(all, &cursor, &key, &length)) != NULL) {
        if (map_get(others, key, length) == NULL) {
            w->cb(w->arg, point);
            count++;
        }
    }
    return count;
}

/* A disk that was unmounted and at once mounted again may have the same line as
 * before, so the callback runs even if no line differs. */
static void on_change(void *arg)
{
    struct mounts_watch *w = arg;
    struct map *before = w->mounts;
    unsigned count;

    w->mounts = read_mounts();
    count = tell_missing(w, before, w->mounts);
    if (count + tell_missing(w, w->mounts, before) == 0) {
        w->cb(w->arg, NULL);
    }
    map_free(before, free);
}

struct mounts_watch *mounts_watch_new(struct loop *l,
                                      void (*cb)(void *arg, const char *point),
                                      void *arg)
{
    struct mounts_watch *w = mem_calloc(1, sizeof *w);

    w->cb = cb;
    w->arg = arg;
    w->fd = open(MOUNTINFO, O_RDONLY | O_CLOEXEC);
    w->mounts = read_mounts();
    if (w->fd < 0 ||
        readable_new_urgent(l, w->fd, on_change, w, &w->changes) < 0) {
        mounts_watch_free(w);
        return NULL;
    }
    return w;
}

void mounts_watch_free(struct mounts_watch *w)
{
    if (w != NULL) {
        readable_free(w->changes);
        fd_close(w->fd);
        map_free(w->mounts, free);
        free(w);
    }
}
