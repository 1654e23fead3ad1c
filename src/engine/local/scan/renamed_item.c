/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/renamed_item.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "crypto/sha256.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage_stamp.h"
#include "util/mem.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

/* Whether `name` is `file` with the ending that exiftool or Blender adds. The
 * ending alone says nothing, since "film.mp4" also has a digit there. */
static bool has_backup_ending(const char *name, const char *file)
{
    const size_t length = strlen(file);
    const char *ending;

    if (strncmp(name, file, length) != 0 || name[length] == '\0') {
        return false;
    }
    ending = name + length;
    return strcmp(ending, "_original") == 0 ||
           (strchr(file, '.') != NULL &&
            ending[strspn(ending, "0123456789")] == '\0');
}

bool renamed_item_is_backup(const char *path, const char *file)
{
    const char *slash = strrchr(file, '/');
    const size_t directory = slash != NULL ? (size_t)(slash + 1 - file) : 0;
    const char *name, *extension;

    if (strncmp(path, file, directory) != 0 ||
        strchr(path + directory, '/') != NULL) {
        return false;
    }
    name = path + directory;
    if (exclusion_is_temporary(name) || ignore_is_litter(name) ||
        has_backup_ending(name, file + directory)) {
        return true;
    }
    extension = strrchr(name, '.');
    return extension != NULL && (strcasecmp(extension, ".bak") == 0 ||
                                 strcasecmp(extension, ".orig") == 0);
}

/* Whether the entry `name` of `dir` is a link or a mount point. A rename gives
 * neither, and the disk behind one may not answer, so it is not asked. */
static bool leads_elsewhere(int dir, const char *name)
{
    const int flags =
        AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT | AT_STATX_DONT_SYNC;
    const uint64_t mounts = STATX_ATTR_MOUNT_ROOT | STATX_ATTR_AUTOMOUNT;
    struct statx entry;

    return statx(dir, name, flags, STATX_TYPE, &entry) == 0 &&
           (S_ISLNK(entry.stx_mode) || (entry.stx_attributes & mounts) != 0);
}

/* Returns the present metadata of number `file` of the item, if the item is the
 * entry `name` of `dir`. It is all zero for a missing file. */
static struct storage_stamp stamp_at(int dir, const char *name,
                                     const struct manifest *m, size_t file)
{
    char *path = m->is_directory ? mem_join(name, m->files[file].true_path)
                                 : mem_strdup(name);
    struct storage_stamp now = {0};
    struct stat status;

    if (fstatat(dir, path, &status, AT_SYMLINK_NOFOLLOW) == 0) {
        storage_make_stamp(&status, &now);
    }
    free(path);
    return now;
}

/* Whether the entry `name` of `dir` has the very file that was hashed as number
 * `file` of the item. */
static bool has_file(int dir, const char *name, const struct item_record *r,
                     size_t file)
{
    const struct storage_stamp *hashed = &r->stamps[file];
    const struct storage_stamp now = stamp_at(dir, name, r->manifest, file);

    return now.inode != 0 && now.inode == hashed->inode &&
           now.size == hashed->size && now.mtime_ns == hashed->mtime_ns;
}

/* One file stands for the item. The largest is the least likely to have been
 * edited along with the rename. */
static size_t find_largest(const struct manifest *m)
{
    size_t largest = 0;

    for (size_t i = 1; i < m->file_count; i++) {
        if (m->files[i].size > m->files[largest].size) {
            largest = i;
        }
    }
    return largest;
}

bool renamed_item_is_found(const struct item_record *r)
{
    const size_t file = find_largest(r->manifest);
    DIR *dir = r->stamps != NULL ? opendir(r->directory) : NULL;
    const struct dirent *entry;
    bool is_found = false;

    if (dir == NULL) {
        return false;
    }
    if (!has_file(dirfd(dir), r->file_name, r, file)) {
        while (!is_found && (entry = readdir(dir)) != NULL) {
            const bool is_backup =
                !r->manifest->is_directory &&
                renamed_item_is_backup(entry->d_name, r->file_name);

            is_found = !is_backup &&
                       !leads_elsewhere(dirfd(dir), entry->d_name) &&
                       has_file(dirfd(dir), entry->d_name, r, file);
        }
    }
    closedir(dir);
    return is_found;
}

static uint64_t identify(const struct storage_stamp *stamp)
{
    const uint64_t facts[] = {stamp->inode, stamp->size,
                              (uint64_t)stamp->mtime_ns};
    uint8_t hash[SHA256_SIZE];
    uint64_t id;

    sha256_digest(facts, sizeof facts, hash);
    memcpy(&id, hash, sizeof id);
    return stamp->inode != 0 ? id : 0;
}

struct renamed_item_sample renamed_item_take_sample(const struct item_record *r,
                                                    const char *inside)
{
    struct renamed_item_sample sample = {{0}};
    size_t first = 0, count = 0;

    if (inside != NULL) {
        count = choice_find(r->manifest, inside, strlen(inside), &first);
    }
    if (count == 0) {
        first = 0;
        count = r->manifest->file_count;
    }
    if (r->stamps == NULL || count == 0) {
        return sample;
    }
    for (size_t i = 0; i < RENAMED_ITEM_SAMPLE; i++) {
        sample.files[i] =
            identify(&r->stamps[first + i * count / RENAMED_ITEM_SAMPLE]);
    }
    return sample;
}

bool renamed_item_is_back(const struct item_record *r,
                          const struct renamed_item_sample *sample)
{
    DIR *dir = opendir(r->directory);
    bool is_back = false;

    if (dir == NULL) {
        return false;
    }
    for (size_t i = 0; !is_back && i < r->manifest->file_count; i++) {
        const struct storage_stamp now =
            stamp_at(dirfd(dir), r->file_name, r->manifest, i);
        const uint64_t id = identify(&now);

        for (size_t k = 0; id != 0 && k < RENAMED_ITEM_SAMPLE; k++) {
            is_back |= sample->files[k] == id;
        }
    }
    closedir(dir);
    return is_back;
}
