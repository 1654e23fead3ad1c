/* SPDX-License-Identifier: MIT */
/* secrets: recognizes the usual places of keys and passwords. */
#include "config.h"

#include "engine/local/rules/secrets.h"

#include <fcntl.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "engine/local/rules/state.h"
#include "util/mem.h"
#include "wire/ignore.h"

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static const char *const names[] = {".ssh",
                                    ".gnupg",
                                    ".aws",
                                    ".kube",
                                    ".netrc",
                                    ".pgpass",
                                    ".git-credentials",
                                    ".password-store",
                                    ".env",
                                    ".mozilla",
                                    "p2ptui-password"};

static const char *const example_suffixes[] = {".example", ".sample",
                                               ".template", ".dist"};

/* Browsers' profiles in .config. */
static const char *const browsers[] = {
    "google-chrome", "chromium", "BraveSoftware", "microsoft-edge",
    "vivaldi",       "opera",    "mozilla"};

/* A directory with both files of a row is a browser's profile, wherever it
 * lies. The rows are for Firefox and for Chromium. */
static const char *const profile_files[][2] = {{"key4.db", "cert9.db"},
                                               {"key4.db", "logins.json"},
                                               {"Login Data", "Preferences"},
                                               {"Login Data", "Cookies"}};

static bool is_among(const char *const *list, size_t count, const char *name,
                     size_t length)
{
    for (size_t i = 0; i < count; i++) {
        if (strlen(list[i]) == length &&
            strncasecmp(list[i], name, length) == 0) {
            return true;
        }
    }
    return false;
}

/* Editors append "~" to their backups, and updates " (my changes DATE)". */
static bool is_secret_name(const char *name, size_t length)
{
    const char *copy = memmem(name, length, " (", 2),
               *suffix = memrchr(name, '.', length);
    size_t stem = copy != NULL ? (size_t)(copy - name) : length;

    if (stem == 0) {
        return false;
    }
    stem -= name[stem - 1] == '~';
    if (is_among(names, COUNT(names), name, stem)) {
        return true;
    }
    return length > strlen(".env.") &&
           strncasecmp(name, ".env.", strlen(".env.")) == 0 &&
           !is_among(example_suffixes, COUNT(example_suffixes), suffix,
                     length - (size_t)(suffix - name));
}

/* Whether the component of `path` that begins at `name` is a secret. */
static bool is_secret_at(const char *path, const char *name)
{
    const size_t length = strcspn(name, "/"), config = strlen(".config/");
    const char *parent = (size_t)(name - path) >= config ? name - config : NULL;

    if (parent != NULL && (parent == path || parent[-1] == '/') &&
        strncmp(parent, ".config/", config) == 0 &&
        is_among(browsers, COUNT(browsers), name, length)) {
        return true;
    }
    return is_secret_name(name, length);
}

bool rules_lies_in_secret(const char *path)
{
    const char *name = path;

    while (name != NULL && !is_secret_at(path, name)) {
        name = strchr(name, '/');
        name = name != NULL ? name + 1 : NULL;
    }
    return name != NULL;
}

static bool has_file(const struct rules *r, const char *directory,
                     const char *name)
{
    char *path = mem_join(directory, name);
    struct stat status;
    const bool has = fstatat(r->fd, path, &status, AT_SYMLINK_NOFOLLOW) == 0;

    free(path);
    return has;
}

static bool is_browser_profile(const struct rules *r, const char *directory)
{
    bool has_first = false;

    for (size_t i = 0; i < COUNT(profile_files); i++) {
        if (i == 0 ||
            strcmp(profile_files[i][0], profile_files[i - 1][0]) != 0) {
            has_first = has_file(r, directory, profile_files[i][0]);
        }
        if (has_first && has_file(r, directory, profile_files[i][1])) {
            return true;
        }
    }
    return false;
}

static bool is_at(const struct stat *directory, const char *path)
{
    struct stat status;

    return path != NULL && stat(path, &status) == 0 &&
           status.st_dev == directory->st_dev &&
           status.st_ino == directory->st_ino;
}

bool secrets_is_home(int fd)
{
    struct passwd entry, *owner = NULL;
    struct stat status;
    char strings[4096];

    if (fstat(fd, &status) < 0) {
        return false;
    }
    (void)getpwuid_r(status.st_uid, &entry, strings, sizeof strings, &owner);
    return is_at(&status, getenv("HOME")) ||
           (owner != NULL && is_at(&status, owner->pw_dir));
}

bool secrets_match(const struct rules *r, const char *path, bool is_directory)
{
    const char *slash = strrchr(path, '/');

    if (r->is_home && slash == NULL && *path == '.' &&
        strcmp(path, IGNORE_FILE) != 0 && !state_is_published(r, path)) {
        return true;
    }
    return is_secret_at(path, slash != NULL ? slash + 1 : path) ||
           (is_directory && is_browser_profile(r, path));
}
