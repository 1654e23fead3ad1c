/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/place.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <mntent.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/storage.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

#define KEY "mount " /* key prefix of mount points in the table `meta` */

struct point_search {
    const char *path;
    struct err *err;
    int code;
    size_t directory; /* bytes of `path` before its last slash */
    /* The result may not apply to other names in the same directory. */
    bool is_for_name;
};

static _Atomic uint64_t points_remembered;

static size_t directory_length(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? (size_t)(slash - path) : 0;
}

/* Returns a cache key for the directory of `path`, or 0 if that is missing.
 * Thousands of items may go into one directory, and a result for one holds for
 * the next while these stay the same: the profile, the directory, its mount,
 * the remembered mount points and, since fstab may change, the current
 * second. */
static uint64_t directory_state(const struct profiledb *db, const char *path,
                                uint64_t *mount)
{
    char *directory = mem_strndup(path, directory_length(path));
    uint64_t facts[] = {(uintptr_t)db, 0, atomic_load(&points_remembered),
                        (uint64_t)clock_wall()};
    uint64_t key[2] = {0};

    facts[1] = *mount =
        directory[0] != '\0' ? mounts_id(AT_FDCWD, directory) : 0;
    key[0] = siphash(key, (const uint8_t *)facts, sizeof facts);
    key[0] = siphash(key, (const uint8_t *)directory, strlen(directory));
    free(directory);
    return *mount != 0 ? key[0] | 1 : 0;
}

bool place_has_entries(const char *path)
{
    DIR *dir = opendir(path);
    const struct dirent *entry;
    bool has_one = dir == NULL && (errno == EACCES || errno == ENOTDIR);

    while (dir != NULL && !has_one && (entry = readdir(dir)) != NULL) {
        has_one =
            strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
    }
    if (dir != NULL) {
        closedir(dir);
    }
    return has_one;
}

/* Symbolic links are followed, so a link to another disk counts as a mount
 * point. */
static bool is_mounted(const char *point)
{
    char *parent =
        mem_strndup(point, (size_t)(strrchr(point, '/') - point) + 1);
    uint64_t id = mounts_id(AT_FDCWD, point);
    bool result = id != 0 && id != mounts_id(AT_FDCWD, parent);

    free(parent);
    return result;
}

static void check_point(struct point_search *s, const char *point)
{
    s->is_for_name |= directory_length(point) == s->directory &&
                      strncmp(point, s->path, s->directory) == 0;
    if (s->code != 0 || point[0] != '/' || point[1] == '\0' ||
        !mounts_is_below(s->path, point) || is_mounted(point)) {
        return;
    }
    s->is_for_name = true;
    if (!place_has_entries(point)) {
        s->code = err_set(s->err, P2P_ENOENT,
                          _("no disk is mounted at %s (if none belongs there, "
                            "put any file into that directory)"),
                          point);
    }
}

static void on_remembered(void *arg, const struct profiledb_row *row)
{
    if (!row->is_damaged) {
        check_point(arg, (const char *)row->key + strlen(KEY));
    }
}

static const char *next_name(const char *path)
{
    while (path[0] == '/' || (path[0] == '.' && strcspn(path, "/") == 1)) {
        path++;
    }
    return path;
}

/* Returns the real path (free()), or NULL. Unlike realpath(), O_PATH does not
 * contact a file server that may hang, or trigger an automount. */
static char *resolve(const char *path)
{
    const int fd = open(path, O_PATH | O_CLOEXEC);
    char link[sizeof "/proc/self/fd/2147483647"], real[PATH_MAX];
    ssize_t length;

    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    length = fd >= 0 ? readlink(link, real, sizeof real) : -1;
    fd_close(fd);
    return length > 0 ? mem_strndup(real, (size_t)length) : NULL;
}

static void drop_empty_names(char *path)
{
    char *to = path;

    for (const char *at = next_name(path); *at != '\0'; at = next_name(at)) {
        *to++ = '/';
        while (*at != '\0' && *at != '/') {
            *to++ = *at++;
        }
    }
    *to = '\0';
}

static void check_fstab(struct point_search *s)
{
    FILE *f = setmntent("/etc/fstab", "re");
    struct mntent entry;
    char line[PATH_MAX];

    while (f != NULL && getmntent_r(f, &entry, line, sizeof line) != NULL) {
        char *real;

        if (entry.mnt_dir[0] != '/') {
            continue;
        }
        drop_empty_names(entry.mnt_dir);
        check_point(s, entry.mnt_dir);
        real = resolve(entry.mnt_dir);
        if (real != NULL && strcmp(real, entry.mnt_dir) != 0) {
            check_point(s, real);
        }
        free(real);
    }
    if (f != NULL) {
        endmntent(f);
    }
}

int place_check_mounted(struct profiledb *db, const char *path, struct err *e)
{
    static _Thread_local uint64_t passed;
    struct point_search s = {path, e, 0, directory_length(path), false};
    uint64_t mount, state = directory_state(db, path, &mount);

    if (state != 0 && state == passed) {
        return 0;
    }
    (void)profiledb_each(db, PROFILEDB_META, KEY, strlen(KEY), on_remembered,
                         &s);
    check_fstab(&s);
    passed = s.is_for_name ? 0 : state;
    return s.code;
}

static void remember(struct profiledb *db, const char *point)
{
    char *key = mem_printf(KEY "%s", point);

    if (profiledb_get(db, PROFILEDB_META, key, strlen(key), NULL, NULL) < 0) {
        profiledb_put(db, PROFILEDB_META, key, strlen(key), "", 0);
        atomic_fetch_add(&points_remembered, 1);
    }
    free(key);
}

void place_note(struct profiledb *db, const char *path)
{
    static _Thread_local uint64_t noted;
    char *point = mem_strdup(path);
    uint64_t above, state = directory_state(db, path, &above);
    size_t end = state != 0 && state == noted ? directory_length(path) : 0;

    noted = state;
    above = end > 0 ? above : mounts_id(AT_FDCWD, "/");
    while (above != 0 && path[end] != '\0') {
        uint64_t id;

        end += 1 + strcspn(path + end + 1, "/");
        point[end] = '\0';
        id = mounts_id(AT_FDCWD, point);
        if (id != 0 && id != above) {
            remember(db, point);
        }
        above = id;
        point[end] = path[end];
    }
    free(point);
}

/* Find the deepest ancestor that exists. If it is empty, it is the mount point.
 * Otherwise its missing child may have been, and was removed along with the
 * disk. */
void place_infer(struct profiledb *db, const char *directory, const char *name,
                 uint64_t device, bool may_be_bound)
{
    char *point = mem_printf("%s/%s", directory, name), *cut = NULL;
    struct stat status = {0};

    while (stat(point[0] != '\0' ? point : "/", &status) < 0 &&
           errno == ENOENT && point[0] != '\0') {
        cut = strrchr(point, '/');
        *cut = '\0';
    }
    if (status.st_dev != 0 && (status.st_dev != device || may_be_bound)) {
        if (point[0] != '\0' && !place_has_entries(point)) {
            remember(db, point);
        } else if (device != 0 && status.st_dev != device &&
                   strlen(point) < strlen(directory) && cut != NULL) {
            *cut = '/';
            remember(db, point);
        }
    }
    free(point);
}

struct served_load {
    struct map *mounts;
    size_t skip;
};

char *place_served_prefix(const char *group, const char *top)
{
    return mem_printf("disk %s %s//", group, top);
}

bool place_served_is_away(const struct map *mounts, const char *path)
{
    const struct place_mount *m;
    size_t cursor = 0;

    while ((m = map_next(mounts, &cursor, NULL, NULL)) != NULL) {
        if (m->is_away &&
            (m->path[0] == '\0' || mounts_is_below(path, m->path))) {
            return true;
        }
    }
    return false;
}

struct place_mount *place_served_get(struct map *mounts, const char *path)
{
    struct place_mount *m = map_get_text(mounts, path);

    if (m == NULL) {
        m = mem_calloc(1, sizeof *m + strlen(path) + 1);
        memcpy(m->path, path, strlen(path) + 1);
        (void)map_put_text(mounts, path, m);
    }
    return m;
}

static void on_served(void *arg, const struct profiledb_row *row)
{
    const struct served_load *l = arg;

    if (!row->is_damaged) {
        place_served_get(l->mounts, (const char *)row->key + l->skip)
            ->identity = row->size > 0
                             ? strtoull((const char *)row->value, NULL, 16)
                             : PLACE_UNSEEN;
    }
}

struct map *place_served_load(struct profiledb *db, const char *prefix,
                              const char *top)
{
    struct served_load l = {map_new(), strlen(prefix)};
    char *below = mem_printf(KEY "%s/", top);

    (void)profiledb_each(db, PROFILEDB_META, prefix, l.skip, on_served, &l);
    if (place_served_get(l.mounts, "")->identity == PLACE_UNSEEN) {
        l.skip = strlen(below);
        (void)profiledb_each(db, PROFILEDB_META, below, l.skip, on_served, &l);
    }
    free(below);
    return l.mounts;
}

void place_served_store(struct profiledb *db, const char *prefix,
                        const char *path, uint64_t identity)
{
    char value[sizeof "ffffffffffffffff"];

    snprintf(value, sizeof value, "%" PRIx64, identity);
    metarow_set(db, mem_printf("%s%s", prefix, path),
                identity != 0 ? value : NULL);
}

bool place_is_spelled_alike(const char *a, const char *b)
{
    size_t length;

    do {
        a = next_name(a);
        b = next_name(b);
        length = strcspn(a, "/");
        if (length != strcspn(b, "/") || memcmp(a, b, length) != 0) {
            return false;
        }
        a += length;
        b += length;
    } while (length > 0);
    return true;
}

bool place_is_same(const char *a, const char *b)
{
    struct stat one, other;

    if (place_is_spelled_alike(a, b)) {
        return true;
    }
    if (!diskping_answers(b, DISKPING_SPIN_UP) || stat(b, &other) < 0) {
        return false;
    }
    /* Wait long for `a` only if it can be on the same disk as `b`. */
    return diskping_answers(a, diskping_is_local(b) ? DISKPING_BRIEF
                                                    : DISKPING_SPIN_UP) &&
           stat(a, &one) == 0 && one.st_dev == other.st_dev &&
           one.st_ino == other.st_ino;
}

/* Replace `*directory` with its parent. A missing directory was most likely a
 * command's working directory, so it is assumed not to be a symbolic link.
 * Returns false, with `*directory` NULL, for a dangling link. */
static bool go_up(char **directory)
{
    char *slash;

    drop_empty_names(*directory);
    if (readlink(*directory, &(char){0}, 1) > 0) {
        char *real = resolve(*directory);

        free(*directory);
        *directory = real;
    }
    slash = *directory != NULL ? strrchr(*directory, '/') : NULL;
    if (slash != NULL) {
        *slash = '\0';
    }
    return *directory != NULL;
}

bool place_resolve_parents(char **path)
{
    const char *at = *path != NULL && **path == '/' ? *path : "";
    bool has_changed = false;

    while ((at = strstr(at, "/..")) != NULL) {
        char *old = *path, *head;
        const size_t length = (size_t)(at - old);

        at += strlen("/..");
        if (*at != '/' && *at != '\0') {
            continue;
        }
        head = mem_strndup(old, length);
        if (!go_up(&head)) {
            break;
        }
        at = *path =
            mem_printf("%s%s", head, *head == '\0' && *at == '\0' ? "/" : at);
        has_changed = true;
        free(head);
        free(old);
    }
    return has_changed;
}

void place_drop_dots(char *path)
{
    const char *last = path != NULL && *path == '/' ? strrchr(path, '/') : NULL;
    bool names_directory;

    if (last == NULL) {
        return;
    }
    names_directory = strcmp(last, "/") == 0 || strcmp(last, "/.") == 0;
    drop_empty_names(path);
    if (names_directory) {
        memcpy(path + strlen(path), "/", sizeof "/");
    }
}

bool place_is_on_disk_of(const char *path, const char *other)
{
    char *part = mem_strdup(path), *slash;
    struct stat own = {0}, status;

    while (stat(part[0] != '\0' ? part : "/", &own) < 0 &&
           (slash = strrchr(part, '/')) != NULL) {
        *slash = '\0';
    }
    free(part);
    return stat(other, &status) == 0 && status.st_dev == own.st_dev;
}

bool place_exists(const char *directory, const char *name)
{
    char *path = mem_join(directory, name);
    struct stat status;
    bool result = lstat(path, &status) == 0;

    free(path);
    return result;
}

/* Returns 0 if the copy or its staging exists, else an errno. The final name is
 * checked again last, because the download may be renamed between the
 * checks. */
static int find(const char *path, const char *directory, const char *name,
                const char *staging)
{
    char *plain = staging_plain_name(name);
    struct stat status;
    int number = lstat(path, &status) == 0 ? 0 : errno;

    if (number == ENOENT && staging != NULL &&
        (place_exists(directory, staging) || place_exists(directory, plain) ||
         place_exists(directory, name))) {
        number = 0;
    }
    free(plain);
    return number;
}

char *place_missing_text(const char *directory, const char *name)
{
    return mem_printf(
        _("%s/%s is missing: moved, or on a disk that is not mounted"),
        directory[1] != '\0' ? directory : "", name);
}

enum place_state place_look(struct profiledb *db, const char *directory,
                            const char *name, const char *staging,
                            struct err *e)
{
    char *path =
        mem_printf("%s/%s", directory[1] != '\0' ? directory : "", name);
    int number = find(path, directory, name, staging);
    enum place_state state = number == 0 ? PLACE_HERE : PLACE_MISSING;

    if (place_check_mounted(db, path, e) < 0) {
        state = PLACE_UNMOUNTED;
    } else if (number == ENOENT || number == ENOTDIR) {
        (void)err_set(e, P2P_ENOENT, _("%s is missing"), path);
    } else if (number != 0) {
        (void)err_set_errno(e, number, _("cannot open %s"), path);
        state = number == EACCES ? PLACE_MISSING : PLACE_UNMOUNTED;
    }
    free(path);
    return state;
}

bool place_is_missing(struct profiledb *db, const char *directory,
                      const char *name, const char *staging)
{
    char *path = mem_join(directory, name);
    const bool answers = diskping_answers(path, DISKPING_BRIEF);

    free(path);
    return answers &&
           place_look(db, directory, name, staging, NULL) == PLACE_MISSING;
}

enum place_state place_look_at(struct profiledb *db, const char *directory,
                               const char *name, const char *staging,
                               const struct storage *s, struct err *e)
{
    enum place_state state = place_look(db, directory, name, staging, e);

    if (state == PLACE_HERE && s != NULL && !storage_has_directory(s)) {
        (void)err_set(e, P2P_ENOENT, _("%s was mounted anew"), directory);
        return PLACE_UNMOUNTED;
    }
    return state;
}
