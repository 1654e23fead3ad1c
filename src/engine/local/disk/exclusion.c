/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/exclusion.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/disk/staging.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/ignore.h"

int exclusion_open(struct exclusion *x, const char *top, bool keeps_litter,
                   struct err *e)
{
    char *path = mem_printf("%s/" EXCLUSION_FILE, top);
    int rv;

    *x = (struct exclusion){.keeps_litter = keeps_litter,
                            .nested = ignore_files_new(top)};
    rv = ignore_files_read(path, &x->text, e);
    if (x->text != NULL) {
        x->patterns = ignore_parse(x->text);
    }
    free(path);
    return rv;
}

int exclusion_check_damage(const struct exclusion *x, const char *top,
                           struct err *e)
{
    const struct dirent *entry;
    DIR *directory;
    int rv = 0;

    if (x->patterns != NULL) {
        return ignore_files_check_text(top, EXCLUSION_FILE, e);
    }
    directory = opendir(top);
    if (directory == NULL) {
        return err_set_errno(e, errno, _("cannot read %s"), top);
    }
    while (rv == 0 && (entry = readdir(directory)) != NULL) {
        if (ignore_files_is_renamed(entry->d_name)) {
            rv = ignore_files_check_text(top, entry->d_name, e);
        }
    }
    closedir(directory);
    return rv;
}

/* The directory of a download whose disk did not respond. It may still lead
 * into the scanned tree through a symbolic link. The scan resolves it, and so
 * waits for that disk, only if it meets an entry with the download's name. */
struct unresolved {
    struct unresolved *next; /* next download with the same name */
    char *directory;
};

/* Returns the realpath() of the first `length` bytes of `path`, "" if that
 * fails, or NULL if the disk does not respond. The cache `known` owns the
 * result. */
static const char *real_directory(struct map *known, const char *path,
                                  size_t length)
{
    char *real = map_get(known, path, length);

    if (real == NULL) {
        char *typed = mem_strndup(path, length + 1);

        if (diskping_answers(typed, DISKPING_BRIEF)) {
            real = realpath(typed, NULL);
            real = real != NULL ? real : mem_strdup("");
            (void)map_put(known, path, length, real);
        }
        free(typed);
    }
    return real;
}

static void add_download(const struct exclusion *x, const char *directory,
                         const char *name)
{
    const char *below = directory + strlen(x->real_top);
    char *path = *below != '\0' ? mem_join(below + 1, name) : mem_strdup(name);

    (void)map_put_text(x->downloads, path, x->downloads);
    free(path);
}

static void add_unresolved(const struct exclusion *x, const char *path,
                           const char *name)
{
    struct unresolved *u = mem_alloc(sizeof *u);

    u->directory = mem_strndup(path, (size_t)(strrchr(path, '/') - path) + 1);
    u->next = map_put_text(x->unresolved, name, u);
}

static void free_unresolved(void *first)
{
    for (struct unresolved *u = first, *next; u != NULL; u = next) {
        next = u->next;
        free(u->directory);
        free(u);
    }
}

static bool is_scanned(const struct exclusion *x, const char *directory)
{
    const size_t length = strlen(x->real_top);

    return strncmp(directory, x->real_top, length) == 0 &&
           (directory[length] == '/' || directory[length] == '\0');
}

void exclusion_add_downloads(struct exclusion *x, const char *top,
                             const char *paths)
{
    struct map *known;

    x->real_top = paths != NULL && *paths != '\0' ? realpath(top, NULL) : NULL;
    if (x->real_top == NULL) {
        return;
    }
    known = map_new();
    x->downloads = map_new();
    x->unresolved = map_new();
    for (; *paths != '\0'; paths += strlen(paths) + 1) {
        const char *slash = strrchr(paths, '/');
        const char *directory =
            real_directory(known, paths, (size_t)(slash - paths));
        char *part = NULL;

        if (directory == NULL) {
            part = staging_plain_name(slash + 1);
            add_unresolved(x, paths, slash + 1);
            add_unresolved(x, paths, part);
        } else if (is_scanned(x, directory)) {
            part = staging_plain_name(slash + 1);
            add_download(x, directory, slash + 1);
            add_download(x, directory, part);
        }
        free(part);
    }
    map_free(known, free);
}

static bool is_download(const struct exclusion *x, const char *path,
                        const char *name)
{
    struct unresolved *first = map_remove_text(x->unresolved, name);

    for (const struct unresolved *u = first; u != NULL; u = u->next) {
        char *real = realpath(u->directory, NULL);

        if (real != NULL && is_scanned(x, real)) {
            add_download(x, real, name);
        }
        free(real);
    }
    free_unresolved(first);
    return map_get_text(x->downloads, path) != NULL;
}

void exclusion_close(struct exclusion *x)
{
    map_free(x->downloads, NULL);
    map_free(x->unresolved, free_unresolved);
    x->downloads = x->unresolved = NULL;
    mem_set_string(&x->real_top, NULL);
    ignore_free(x->patterns);
    x->patterns = NULL;
    ignore_files_free(x->nested);
    x->nested = NULL;
    mem_set_string(&x->text, NULL);
}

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

static bool is_scratch(const char *name)
{
    return is_named(name, EXCLUSION_TRASH) || is_named(name, EXCLUSION_MOVE) ||
           strncmp(name, EXCLUSION_REPAIR, strlen(EXCLUSION_REPAIR)) == 0;
}

bool exclusion_is_own_name(const char *name)
{
    return is_scratch(name) || staging_is_name(name);
}

enum leftout_cause exclusion_cause(const struct exclusion *x, const char *path,
                                   bool is_directory)
{
    enum ignore_verdict verdict = ignore_match(x->patterns, path, is_directory);
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    const enum nested_verdict nested =
        ignore_files_match(x->nested, path, is_directory);

    if (verdict != IGNORE_EXCLUDED && nested != NESTED_NO_MATCH) {
        verdict =
            nested <= NESTED_TRAVERSED ? IGNORE_INCLUDED : IGNORE_EXCLUDED;
    }
    if (is_scratch(name)) {
        return LEFTOUT_LITTER; /* whatever the patterns say */
    }
    if (verdict != IGNORE_EXCLUDED &&
        (staging_is_name(name) ||
         (x->downloads != NULL && is_download(x, path, name)))) {
        return LEFTOUT_DOWNLOAD;
    }
    if (verdict != IGNORE_NO_MATCH) {
        return verdict == IGNORE_EXCLUDED ? LEFTOUT_IGNORED : LEFTOUT_NONE;
    }
    return !x->keeps_litter && ignore_is_litter_path(path) ? LEFTOUT_LITTER
                                                           : LEFTOUT_NONE;
}

bool exclusion_is_ignored(const struct exclusion *x, const char *path,
                          bool is_directory)
{
    char *above = mem_strdup(path), *slash;
    bool is = exclusion_cause(x, path, is_directory) == LEFTOUT_IGNORED;

    while (!is && (slash = strrchr(above, '/')) != NULL) {
        *slash = '\0';
        is = exclusion_cause(x, above, true) == LEFTOUT_IGNORED;
    }
    free(above);
    return is;
}

bool exclusion_is_traversed(const struct exclusion *x, const char *directory)
{
    return ignore_match(x->patterns, directory, true) == IGNORE_TRAVERSED ||
           ignore_files_match(x->nested, directory, true) == NESTED_TRAVERSED;
}

bool exclusion_spares_published(const struct exclusion *x, const char *path,
                                bool is_directory)
{
    return ignore_files_match(x->nested, path, is_directory) ==
               NESTED_UNLESS_PUBLISHED &&
           !exclusion_is_ignored(&(struct exclusion){.patterns = x->patterns},
                                 path, is_directory);
}

static bool has_file(int directory, const char *name)
{
    struct stat status;

    return fstatat(directory, name, &status, 0) == 0 && S_ISREG(status.st_mode);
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

bool exclusion_holds_keys(int directory)
{
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (has_file(directory, signs[i][0]) &&
            (has_file(directory, signs[i][1]) ||
             has_file(directory, signs[i][2]) ||
             has_file(directory, signs[i][3]))) {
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

        if (fd >= 0 && exclusion_holds_keys(fd)) {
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
bool exclusion_is_temporary(const char *name)
{
    const char *end = name + strlen(name), *extension = strrchr(name, '.');

    for (size_t i = 0; i < sizeof ignored / sizeof ignored[0]; i++) {
        if (extension != NULL && strcmp(ignored[i], extension) == 0) {
            return true;
        }
    }
    return *name == '.' || (end > name && end[-1] == '~') ||
           (*name == '#' && end > name + 1 && end[-1] == '#');
}
