/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/sidecar.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "util/fd.h"
#include "util/mem.h"

size_t sidecar_stem(const char *path)
{
    const char *dash = strrchr(path, '-');

    if (dash != NULL && dash > path && dash[-1] != '/' &&
        (strcmp(dash, "-wal") == 0 || strcmp(dash, "-shm") == 0 ||
         strcmp(dash, "-journal") == 0)) {
        return (size_t)(dash - path);
    }
    return strlen(path);
}

bool sidecar_is_mapped(const char *path)
{
    return strcmp(path + sidecar_stem(path), "-shm") == 0;
}

/* Read up to `size` bytes from the start of the file named by the stem of
 * `name` plus `suffix`. Returns the number read; 0 on failure. */
static size_t read_head(int dir, const char *name, const char *suffix,
                        void *head, size_t size)
{
    char *path = mem_printf("%.*s%s", (int)sidecar_stem(name), name, suffix);
    struct stat status;
    int fd = beneath_open_file(dir, path, O_RDONLY, &status);
    ssize_t got = fd >= 0 ? pread(fd, head, size, 0) : 0;

    fd_close(fd);
    free(path);
    return got > 0 ? (size_t)got : 0;
}

bool sidecar_has_database(int dir, const char *name)
{
    static const char magic[] = "SQLite format 3";
    char head[sizeof magic];

    return read_head(dir, name, "", head, sizeof head) == sizeof head &&
           memcmp(head, magic, sizeof magic) == 0;
}

/* A journal that SQLite keeps only for reuse is empty, or begins with zeros. */
bool sidecar_is_needed(int dir, const char *name)
{
    char first;

    return ((read_head(dir, name, "-wal", &first, 1) == 1 && first != 0) ||
            (read_head(dir, name, "-journal", &first, 1) == 1 && first != 0)) &&
           sidecar_has_database(dir, name);
}

/* The length of `name` without a final "~", or a numbered one like ".~2~". */
static size_t backup_stem(const char *name)
{
    const char *dot = strrchr(name, '.');
    const size_t length = strlen(name);

    if (dot != NULL && dot[1] == '~' &&
        strcmp(dot + 2 + strspn(dot + 2, "0123456789"), "~") == 0) {
        return (size_t)(dot - name);
    }
    return length - (length > 0 && name[length - 1] == '~');
}

/* A name such as "travel-journal" may be an ordinary file, so it needs its
 * database. With an extension, that may also be encrypted or deleted. */
char *sidecar_main_file(int dir, const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    size_t stem = sidecar_stem(name);

    if (name[stem] == '\0') {
        stem = backup_stem(name);
    } else if (strchr(name, '.') == NULL && !sidecar_has_database(dir, path)) {
        return NULL;
    }
    if (name[stem] == '\0' || stem <= strspn(name, ".")) {
        return NULL;
    }
    return mem_strndup(path, (size_t)(name - path) + stem);
}

bool sidecar_is_standalone(int dir, const char *path)
{
    enum { WRITE_VERSION = 18, ROLLBACK_MODE = 1 }; /* in SQLite's header */
    char *wal = mem_printf("%s-wal", path), *shm = mem_printf("%s-shm", path);
    char head[WRITE_VERSION + 1];
    struct stat status;
    const bool is =
        sidecar_has_database(dir, path) &&
        read_head(dir, path, "", head, sizeof head) == sizeof head &&
        head[WRITE_VERSION] == ROLLBACK_MODE &&
        read_head(dir, path, "-journal", head, 1) == 0 &&
        beneath_stat(dir, wal, &status) < 0 &&
        beneath_stat(dir, shm, &status) < 0;

    free(shm);
    free(wal);
    return is;
}
