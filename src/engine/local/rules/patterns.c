/* SPDX-License-Identifier: MIT */
/* patterns: reads the .p2pignore files of a folder, and matches paths against
 * them. A nested file is read when a path below it is first matched. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/rules/lastignore.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/textfile.h"
#include "wire/ignore.h"

static atomic_bool is_nested_on = true;

void rules_set_nested(bool is_on)
{
    is_nested_on = is_on;
}

bool rules_is_nested_on(void)
{
    return is_nested_on;
}

bool rules_is_nested_file(const char *path)
{
    const char *slash = strrchr(path, '/');

    return is_nested_on && slash != NULL && strcmp(slash + 1, IGNORE_FILE) == 0;
}

/* ---- One file ------------------------------------------------------------ */

static int refuse_binary(const char *name, struct err *e)
{
    return err_set(e, P2P_EINVAL,
                   _("%s is not text, so private files could be published; "
                     "restore .p2pignore, or write it again in UTF-8"),
                   name);
}

/* Returns 0 or a negative error code. `*text` stays NULL unless there is a
 * usable file; free() it. A missing file is no error, but a broken link is. */
static int read_file(const char *path, char **text, struct err *e)
{
    struct stat status;
    int rv;

    if (lstat(path, &status) < 0 && errno == ENOENT) {
        return 0;
    }
    if (stat(path, &status) < 0) {
        /* Callers take P2P_ENOENT to mean that the folder is gone. */
        return errno == ENOENT
                   ? err_set(e, P2P_EINVAL, _("%s is a broken link"), path)
                   : err_set_errno(e, errno, _("cannot read %s"), path);
    }
    if (!S_ISREG(status.st_mode)) { /* a pipe would block */
        return err_set(e, P2P_EINVAL, _("%s is not a regular file"), path);
    }
    if (status.st_size > IGNORE_TEXT_MAX) {
        return err_set(e, P2P_ETOOBIG, _("%s is larger than %d bytes"), path,
                       IGNORE_TEXT_MAX);
    }
    rv = textfile_read(path, IGNORE_TEXT_MAX, text, NULL, e);
    if (rv == 0 && !ignore_is_text(*text)) {
        mem_set_string(text, NULL);
        return refuse_binary(path, e);
    }
    return rv;
}

char *rules_read_patterns(const char *directory)
{
    char *path = mem_join(directory, IGNORE_FILE), *text = NULL;

    (void)read_file(path, &text, NULL);
    free(path);
    return text;
}

/* Ciphertext has control characters, and no byte-order mark of UTF-16. */
static bool is_encoded_text(const char *path)
{
    uint8_t *data = NULL;
    char *text = NULL;
    size_t size = 0;
    bool is_text =
        textfile_read_bytes(path, IGNORE_TEXT_MAX, &text, NULL, NULL) == 0 &&
        ignore_is_text(text);

    if (!is_text && fd_read_file(path, IGNORE_TEXT_MAX, &data, &size) == 0 &&
        size >= 2) {
        is_text = memcmp(data, "\xff\xfe", 2) == 0 ||
                  memcmp(data, "\xfe\xff", 2) == 0;
    }
    free(data);
    free(text);
    return is_text;
}

int rules_check_encoding(const char *directory, struct err *e)
{
    char *path = mem_join(directory, IGNORE_FILE), *text = NULL;
    struct stat status;
    int rv = 0;

    if (stat(path, &status) == 0 && S_ISREG(status.st_mode) &&
        is_encoded_text(path)) {
        rv = textfile_read(path, IGNORE_TEXT_MAX, &text, NULL, e);
    }
    free(text);
    free(path);
    return rv;
}

/* ---- Ransomware ---------------------------------------------------------- */

/* Ransomware appends a suffix to the files that it encrypts. Editors also do so
 * for their swap and backup files, which must not count. */
static bool is_renamed(const char *name)
{
    return strncmp(name, IGNORE_FILE ".", sizeof IGNORE_FILE) == 0 &&
           !ignore_is_litter(name) && name[strlen(name) - 1] != '~';
}

static void check_ciphertext(struct rules *r, const char *inside)
{
    char *path = mem_join(r->top, inside);
    struct stat status;

    if (r->err.code == 0 && stat(path, &status) == 0 &&
        S_ISREG(status.st_mode)) {
        char *text = NULL;
        const int rv = read_file(path, &text, NULL);

        if (rv == P2P_EINVAL || rv == P2P_ETOOBIG) {
            (void)refuse_binary(inside, &r->err);
        }
        free(text);
    }
    free(path);
}

static void check_renamed_at_top(struct rules *r)
{
    DIR *directory = opendir(r->top);
    const struct dirent *entry;

    if (directory == NULL) {
        (void)err_set_errno(&r->err, errno, _("cannot read %s"), r->top);
        return;
    }
    while ((entry = readdir(directory)) != NULL) {
        if (is_renamed(entry->d_name)) {
            check_ciphertext(r, entry->d_name);
        }
    }
    closedir(directory);
}

void patterns_check_renamed(struct rules *r, const char *path)
{
    const char *slash = strrchr(path, '/');

    if (r->obeys_nested && slash != NULL && is_renamed(slash + 1)) {
        const struct rules_directory *d =
            patterns_load(r, patterns_parent(r, path));

        if (d->text == NULL || d->is_remembered) {
            check_ciphertext(r, path);
        }
    }
}

/* ---- Directories --------------------------------------------------------- */

static void load_top(struct rules *r, struct rules_directory *d)
{
    const struct rules_setup *s = &r->setup;
    char *path = mem_join(r->top, IGNORE_FILE), *last = NULL;

    if (read_file(path, &d->text, &r->err) == 0 && d->text == NULL &&
        s->is_automatic) {
        check_renamed_at_top(r);
    }
    if (r->err.code == 0 && d->text == NULL) {
        (void)misnamed_check(r->top, &r->err);
    }
    if (r->err.code == 0 && d->text == NULL && s->may_be_reused) {
        lastignore_release(s->db, r->top);
    }
    r->state = lastignore_apply(s->forgets_patterns ? NULL : s->db, r->top,
                                s->remembers && r->err.code == 0, d->text,
                                &last, &r->err);
    if (last != NULL) {
        d->text = last;
        d->is_remembered = true;
    }
    free(path);
}

/* Returns false only if the file is certainly absent, or its directory cannot
 * be entered and so has no files to publish either. The lookup is relative
 * because the absolute path may exceed PATH_MAX. */
static bool may_exist(const struct rules *r, const char *inside)
{
    struct stat status;

    return fstatat(r->fd, inside, &status, AT_SYMLINK_NOFOLLOW) == 0 ||
           (errno != ENOENT && errno != ENOTDIR && errno != ELOOP &&
            errno != EACCES);
}

static void recall_nested(const struct rules *r, struct rules_directory *d)
{
    const char *last = lastnested_recall(r, d);

    if (!text_equal(last, ROW_UNKNOWN)) {
        d->text = mem_strdup(last);
        d->is_remembered = last != NULL;
    } else if (d->problem == NULL) {
        struct err e = {0};
        char *path = mem_join(r->top, d->path);

        (void)lastignore_refuse(path, &e);
        d->problem = mem_strdup(e.text);
        free(path);
    }
}

static void check_misnamed(const struct rules *r, struct rules_directory *d)
{
    char *path = mem_join(r->top, d->path);
    struct err e = {0};

    if (misnamed_check(path, &e) < 0) {
        d->problem = mem_strdup(e.text);
    }
    free(path);
}

static void load_nested(struct rules *r, struct rules_directory *d)
{
    char *inside = mem_join(d->path, IGNORE_FILE);

    if (r->fd >= 0 && r->nested_bytes <= IGNORE_FILES_TOTAL_MAX &&
        may_exist(r, inside)) {
        char *path = mem_join(r->top, inside);
        struct err e = {0};

        if (read_file(path, &d->text, &e) < 0) {
            d->problem = mem_strdup(e.text);
        }
        r->nested_bytes += d->text != NULL ? strlen(d->text) : 0;
        free(path);
    } else {
        check_misnamed(r, d);
    }
    if (r->nested_bytes > IGNORE_FILES_TOTAL_MAX) {
        (void)err_set(&r->err, P2P_ETOOBIG,
                      _("the .p2pignore files in the subfolders of %s exceed "
                        "%d MiB together; move common patterns to the top"),
                      r->top, IGNORE_FILES_TOTAL_MAX >> 20);
    }
    if (d->text == NULL) {
        recall_nested(r, d);
    }
    free(inside);
}

struct rules_directory *patterns_load(struct rules *r,
                                      struct rules_directory *d)
{
    if (d->is_loaded) {
        return d;
    }
    d->is_loaded = true;
    if (d->parent == NULL && r->setup.patterns != NULL) {
        d->text = mem_strdup(r->setup.patterns);
    } else if (d->parent == NULL) {
        load_top(r, d);
    } else if (r->obeys_nested) {
        load_nested(r, d);
    }
    d->patterns = d->text != NULL ? absolute_parse(r, d, d->text) : NULL;
    return d;
}

struct rules_directory *patterns_directory(struct rules *r, const char *path,
                                           size_t length)
{
    struct rules_directory *d = r->last_used;

    if (length == 0) {
        return r->root;
    }
    if (d->prefix == length + 1 && memcmp(d->path, path, length) == 0) {
        return d;
    }
    d = map_get(r->directories, path, length);
    if (d == NULL) {
        d = mem_calloc(1, sizeof *d);
        d->path = mem_strndup(path, length);
        d->prefix = length + 1;
        d->parent = patterns_parent(r, d->path);
        (void)map_put_text(r->directories, d->path, d);
    }
    r->last_used = d;
    return d;
}

struct rules_directory *patterns_parent(struct rules *r, const char *path)
{
    const char *slash = strrchr(path, '/');

    return patterns_directory(r, path,
                              slash != NULL ? (size_t)(slash - path) : 0);
}

uint64_t patterns_id(const struct rules *r, struct rules_directory *d)
{
    if (!d->has_id) {
        d->id = mounts_directory_id(r->fd, d->path);
        d->has_id = true;
    }
    return d->id;
}

void patterns_open(struct rules *r)
{
    r->obeys_nested = is_nested_on;
    r->directories = map_new();
    r->root = r->last_used = mem_calloc(1, sizeof *r->root);
    r->root->path = mem_strdup("");
    r->root->has_match = true;
    (void)map_put_text(r->directories, "", r->root);
    (void)patterns_load(r, r->root);
}

static void directory_free(void *directory)
{
    struct rules_directory *d = directory;

    ignore_free(d->new_patterns);
    ignore_free(d->patterns);
    free(d->old_lines);
    free(d->problem);
    free(d->text);
    free(d->path);
    free(d);
}

void patterns_close(struct rules *r)
{
    map_free(r->directories, directory_free);
}

bool patterns_are_frozen(struct rules *r, struct rules_directory *d)
{
    while (d != NULL && patterns_load(r, d)->problem == NULL) {
        d = d->parent;
    }
    return d != NULL;
}

/* ---- Matching ------------------------------------------------------------ */

/* How firmly the patterns of `d` exclude the entry at `inside` below it. No
 * release has published a file that the top's patterns match exactly, so such
 * a line is new if the file is published. */
static enum rules_privacy weigh(struct rules *r, struct rules_directory *d,
                                const char *inside, bool is_directory)
{
    if (d->parent == NULL &&
        ignore_match(d->patterns, inside, is_directory) == IGNORE_EXCLUDED) {
        return PRIVACY_FIRM;
    }
    return ignore_find(oldlines_new_patterns(r, d), inside, is_directory)
                       .verdict == IGNORE_EXCLUDED
               ? PRIVACY_FIRM
               : PRIVACY_SPARING;
}

/* A '!' never undoes the exclusion of another file. */
struct rules_match patterns_match(struct rules *r, const char *path,
                                  bool is_directory)
{
    struct rules_match m = {0};

    for (struct rules_directory *d = patterns_parent(r, path); d != NULL;
         d = d->parent) {
        const char *inside = path + d->prefix;
        const struct ignore_hit hit =
            ignore_find(patterns_load(r, d)->patterns, inside, is_directory);
        const enum rules_privacy privacy =
            hit.verdict == IGNORE_EXCLUDED ? weigh(r, d, inside, is_directory)
                                           : PRIVACY_NONE;

        if (privacy != PRIVACY_NONE && m.ignored == PRIVACY_NONE) {
            moved_remember(r, d, path, is_directory, &hit);
            carried_remember(r, d, path);
        }
        m.is_listed |= privacy != PRIVACY_NONE && !d->is_remembered;
        if (privacy > m.ignored) {
            m.ignored = privacy;
            m.by = d;
            m.length = strlen(path);
        }
        m.is_included |=
            hit.verdict == IGNORE_INCLUDED || hit.verdict == IGNORE_TRAVERSED;
        m.is_traversed |= hit.verdict == IGNORE_TRAVERSED;
    }
    return m;
}

bool patterns_name(struct rules *r, const char *path, bool is_directory)
{
    struct rules_directory *d = patterns_parent(r, path);

    while (d != NULL && !ignore_names(patterns_load(r, d)->patterns,
                                      path + d->prefix, is_directory)) {
        d = d->parent;
    }
    return d != NULL;
}
