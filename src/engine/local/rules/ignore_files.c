/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/ignore_files.h"

#include <errno.h>
#include <fcntl.h>
#include <float.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/rules/rules.h"
#include "msgq/status.h"
#include "util/commalist.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/textfile.h"
#include "wire/ignore.h"

enum { NAMED_MAX = 10 /* files named in the warning */ };

struct ignore_directory {
    const struct ignore_directory *parent; /* NULL for the top */
    size_t prefix;                         /* length of its path with a slash */
    struct ignore *patterns;               /* or NULL */
    bool is_old;                   /* the patterns spare published files */
    bool has_vanished;             /* the patterns came from `recall` */
    enum nested_verdict inherited; /* if this directory is excluded */
};

struct ignore_files {
    char *top;
    double since;            /* `on_since` when the scan began */
    struct map *directories; /* relative path -> struct ignore_directory */
    size_t bytes;
    struct err err;
    char *names; /* for the warning; or NULL */
    unsigned count;
    ignore_files_recall_cb recall; /* or NULL */
    void *recall_arg;
    char *vanished; /* or NULL */
};

/* When the setting was turned on, in seconds; 0 while it is off. */
static _Atomic double on_since;

/* ---- One file ------------------------------------------------------------ */

int ignore_files_read(const char *path, char **text, struct err *e)
{
    struct stat status;

    if (stat(path, &status) < 0) {
        return errno == ENOENT
                   ? 0
                   : err_set_errno(e, errno, _("cannot read %s"), path);
    }
    if (!S_ISREG(status.st_mode)) { /* a pipe would block */
        return err_set(e, P2P_EINVAL, _("%s is not a regular file"), path);
    }
    if (status.st_size > IGNORE_TEXT_MAX) {
        return err_set(e, P2P_ETOOBIG, _("%s is larger than %d bytes"), path,
                       IGNORE_TEXT_MAX);
    }
    return textfile_read(path, IGNORE_TEXT_MAX, text, NULL, e);
}

int ignore_files_check_text(const char *top, const char *name, struct err *e)
{
    char *path = mem_join(top, name), *text = NULL;
    struct stat status;
    bool is_binary = false;

    if (stat(path, &status) == 0 && S_ISREG(status.st_mode)) {
        const int rv = textfile_read(path, IGNORE_TEXT_MAX, &text, NULL, NULL);

        is_binary = rv == P2P_EINVAL || rv == P2P_ETOOBIG ||
                    (rv == 0 && !ignore_is_text(text));
    }
    free(text);
    free(path);
    if (is_binary) {
        return err_set(e, P2P_EINVAL,
                       _("%s is not text, so private files could be published; "
                         "restore .p2pignore, or write it again in UTF-8"),
                       name);
    }
    return 0;
}

char *rules_read_patterns(const char *directory)
{
    char *path = mem_join(directory, IGNORE_FILE), *text = NULL;

    if (ignore_files_read(path, &text, NULL) < 0 ||
        (text != NULL && !ignore_is_text(text))) {
        mem_set_string(&text, NULL);
    }
    free(path);
    return text;
}

/* Ransomware appends a suffix to the files that it encrypts. Editors also do so
 * for their swap and backup files, which must not count. */
bool ignore_files_is_renamed(const char *name)
{
    return strncmp(name, IGNORE_FILE ".", sizeof IGNORE_FILE) == 0 &&
           !ignore_is_litter(name) && name[strlen(name) - 1] != '~';
}

/* ---- The setting --------------------------------------------------------- */

static double to_seconds(struct timespec t)
{
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

/* The time is stored as a file's mtime, since it is compared with the times of
 * other files. If that file cannot be created, every nested .p2pignore counts
 * as older, so nothing published is withdrawn. */
void rules_set_nested(const char *state_dir, bool is_on)
{
    char *path = mem_join(state_dir, "nested-ignore-since");
    struct stat status;

    if (is_on) {
        (void)fd_create_file(path, "", 0, 0600);
        on_since = stat(path, &status) == 0 && status.st_mtime > 0
                       ? to_seconds(status.st_mtim)
                       : DBL_MAX;
    } else {
        (void)unlink(path);
        on_since = 0;
    }
    free(path);
}

bool rules_is_nested_on(void)
{
    return on_since > 0;
}

bool rules_is_nested_file(const char *path)
{
    const char *slash = strrchr(path, '/');

    return on_since > 0 && slash != NULL && strcmp(slash + 1, IGNORE_FILE) == 0;
}

/* ---- Nested files -------------------------------------------------------- */

struct ignore_files *ignore_files_new(const char *top)
{
    const struct ignore_files n = {
        .top = mem_strdup(top), .since = on_since, .directories = map_new()};

    return mem_dup(&n, sizeof n);
}

void ignore_files_set_recall(struct ignore_files *n, ignore_files_recall_cb cb,
                             void *arg)
{
    n->recall = cb;
    n->recall_arg = arg;
}

char *ignore_files_get_vanished(const struct ignore_files *n)
{
    return mem_strdup(n->vanished);
}

static void directory_free(void *directory)
{
    ignore_free(((struct ignore_directory *)directory)->patterns);
    free(directory);
}

void ignore_files_free(struct ignore_files *n)
{
    if (n != NULL) {
        map_free(n->directories, directory_free);
        free(n->vanished);
        free(n->names);
        free(n->top);
        free(n);
    }
}

/* Returns false only if the .p2pignore `name` is certainly absent, or its
 * directory cannot be entered and so has no files to publish either. The lookup
 * is relative because the absolute path may exceed PATH_MAX. */
static bool may_exist(const char *top, const char *name)
{
    const int dir = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    struct stat status;
    const bool may = dir < 0 || beneath_stat(dir, name, &status) == 0 ||
                     (errno != ENOENT && errno != ENOTDIR && errno != ELOOP &&
                      errno != EACCES);

    fd_close(dir);
    return may;
}

static void load_patterns(struct ignore_files *n, struct ignore_directory *d,
                          const char *directory, const char *name)
{
    char *path = mem_join(n->top, name), *text = NULL;
    struct stat status = {0};
    struct err e = {0};

    if (ignore_files_read(path, &text, &e) == 0 && text != NULL &&
        (ignore_is_text(text) ||
         ignore_files_check_text(n->top, name, &e) == 0)) {
        (void)stat(path, &status);
        n->bytes += strlen(text);
        d->patterns = ignore_parse(text);
        if (n->recall != NULL) {
            (void)n->recall(n->recall_arg, n->top, directory, text);
        }
        /* The ctime is checked too, since the mtime may lie in the future. */
        d->is_old = to_seconds(status.st_mtim) <= n->since ||
                    to_seconds(status.st_ctim) <= n->since;
    } else if (e.code == 0 && lstat(path, &status) == 0) { /* a broken link */
        (void)err_set_errno(&e, ENOENT, _("cannot read %s"), path);
    }
    if (n->bytes > IGNORE_FILES_TOTAL_MAX) {
        (void)err_set(&e, P2P_ETOOBIG,
                      _("the .p2pignore files in the subfolders of %s exceed "
                        "%d MiB together; move common patterns to the top"),
                      n->top, IGNORE_FILES_TOTAL_MAX >> 20);
    }
    if (n->err.code == 0) {
        n->err = e;
    }
    free(text);
    free(path);
}

static enum nested_verdict match_in(struct ignore_files *n,
                                    const struct ignore_directory *d,
                                    const char *path, bool is_directory)
{
    enum nested_verdict verdict = d->inherited;

    for (; d != NULL && verdict != NESTED_EXCLUDED; d = d->parent) {
        const enum ignore_verdict own =
            ignore_match(d->patterns, path + d->prefix, is_directory);

        if (own == IGNORE_EXCLUDED) {
            verdict = d->is_old ? NESTED_UNLESS_PUBLISHED : NESTED_EXCLUDED;
            if (d->has_vanished && n->vanished == NULL) {
                n->vanished = name_escape_printable(path, d->prefix - 1);
            }
        } else if (own == IGNORE_INCLUDED && verdict == NESTED_NO_MATCH) {
            verdict = NESTED_INCLUDED;
        } else if (own == IGNORE_TRAVERSED && verdict < NESTED_TRAVERSED) {
            verdict = NESTED_TRAVERSED;
        }
    }
    return verdict;
}

/* Returns the directory that holds `path`, loading it and its ancestors if
 * necessary. */
static const struct ignore_directory *find_parent(struct ignore_files *n,
                                                  const char *path)
{
    static const struct ignore_directory top;
    const char *slash = strrchr(path, '/');
    struct ignore_directory *d;
    char *directory, *name;

    if (slash == NULL) {
        return &top;
    }
    d = map_get(n->directories, path, (size_t)(slash - path));
    if (d != NULL) {
        return d;
    }
    directory = mem_strndup(path, (size_t)(slash - path));
    name = mem_join(directory, IGNORE_FILE);
    d = mem_calloc(1, sizeof *d);
    d->parent = find_parent(n, directory);
    d->prefix = strlen(directory) + 1;
    d->inherited = match_in(n, d->parent, directory, true);
    if (d->inherited <= NESTED_TRAVERSED) {
        d->inherited = NESTED_NO_MATCH;
    }
    if (n->bytes <= IGNORE_FILES_TOTAL_MAX && may_exist(n->top, name)) {
        load_patterns(n, d, directory, name);
    }
    if (d->patterns == NULL && n->recall != NULL) {
        const char *text = n->recall(n->recall_arg, n->top, directory, NULL);

        d->patterns = text != NULL ? ignore_parse(text) : NULL;
        /* Remembered patterns do not withdraw published files. */
        d->has_vanished = d->is_old = text != NULL;
    }
    (void)map_put_text(n->directories, directory, d);
    free(name);
    free(directory);
    return d;
}

enum nested_verdict ignore_files_match(struct ignore_files *n, const char *path,
                                       bool is_directory)
{
    const char *slash = strrchr(path, '/');
    const struct ignore_directory *d;

    if (n == NULL || slash == NULL) {
        return NESTED_NO_MATCH;
    }
    if (n->since <= 0) {
        if (n->names == NULL && strcmp(slash + 1, IGNORE_FILE) == 0) {
            n->names = name_escape_printable(path, strlen(path));
        }
        return NESTED_NO_MATCH;
    }
    d = find_parent(n, path);
    if ((d->patterns == NULL || d->has_vanished) && n->err.code == 0 &&
        ignore_files_is_renamed(slash + 1)) {
        (void)ignore_files_check_text(n->top, path, &n->err);
    }
    return match_in(n, d, path, is_directory);
}

int ignore_files_check(const struct ignore_files *n, struct err *e)
{
    return n == NULL || n->err.code == 0
               ? 0
               : err_set(e, n->err.code, "%s", n->err.text);
}

void ignore_files_note_published(struct ignore_files *n, const char *path)
{
    if (n->count++ < NAMED_MAX) {
        char *name = name_escape_printable(path, strlen(path));

        commalist_add(&n->names, name);
        free(name);
    }
}

char *ignore_files_warning(const struct ignore_files *n)
{
    char *names, *text;

    if (n == NULL || n->names == NULL) {
        return NULL;
    }
    if (n->count == 0) {
        return mem_printf(
            _("%s/%s has no effect, because it is in a subfolder. "
              "To apply it: p2ptui set share.nested-ignore on"),
            n->top, n->names);
    }
    names = status_first_of(
        n->names, n->count > NAMED_MAX ? n->count - NAMED_MAX + 1 : 1);
    text = mem_printf(
        _("These files in %s match a nested .p2pignore, but were already "
          "published: %s. To withdraw them, save that .p2pignore again, "
          "then share the folder."),
        n->top, names);
    free(names);
    return text;
}
