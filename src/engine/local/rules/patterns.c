/* SPDX-License-Identifier: MIT */
/* patterns: reads the .p2pignore files of a folder. A nested file is read when
 * a path below it is first matched. */
#include "config.h"

#include "engine/local/rules/patterns.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/index/metarow.h"
#include "engine/local/rules/absolute.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/ignorefile.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/misnamed.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/state.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"

/* The value is the text of a .p2pignore that a watch does not publish. */
#define HELD_KEY "held patterns %s" /* directory */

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
        const int rv = ignorefile_read(path, &text, NULL);

        if (rv == P2P_EINVAL || rv == P2P_ETOOBIG) {
            (void)ignorefile_refuse_binary(inside, &r->err);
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
            patterns_load(r, directories_parent(r, path));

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

    if (ignorefile_read(path, &d->text, &r->err) == 0 && d->text == NULL &&
        s->is_automatic) {
        check_renamed_at_top(r);
    }
    if (r->err.code == 0 && d->text == NULL) {
        (void)misnamed_check(r->top, &r->err);
    }
    if (r->err.code == 0 && d->text == NULL && s->may_be_reused) {
        lastignore_release(s->db, r->top);
    }
    if (d->text != NULL && s->db != NULL) {
        char *before = rules_recall_patterns(s->db, r->top);

        ignorefile_complete(d, before);
        free(before);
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

static void recall_nested(struct rules *r, struct rules_directory *d)
{
    char *last = lastnested_recall(r, d);

    if (!text_equal(last, ROW_UNKNOWN)) {
        d->text = mem_strdup(last);
        d->is_remembered = last != NULL;
    } else if (d->problem == NULL) {
        struct err e = {0};

        (void)lastignore_refuse(d->absolute, &e);
        d->problem = mem_strdup(e.text);
    }
    free(last);
}

static void read_nested(struct rules *r, struct rules_directory *d)
{
    char *inside = mem_join(d->path, IGNORE_FILE);
    char *path = mem_join(r->top, inside);
    const bool may_read =
        r->fd >= 0 && r->nested_bytes <= IGNORE_FILES_TOTAL_MAX;
    struct err e = {0};
    const int rv = may_read && may_exist(r, inside)
                       ? ignorefile_read(path, &d->text, &e)
                       : misnamed_check(d->absolute, &e);

    if (rv < 0) {
        d->problem = mem_strdup(e.text);
    }
    r->nested_bytes += d->text != NULL ? strlen(d->text) : 0;
    free(path);
    free(inside);
}

static void load_nested(struct rules *r, struct rules_directory *d)
{
    /* Most directories have no such file, and their listing alone shows it. */
    if (!misnamed_finds_no_spelling(d->absolute)) {
        read_nested(r, d);
    }
    if (r->nested_bytes > IGNORE_FILES_TOTAL_MAX && r->err.code != P2P_EIO) {
        (void)err_set(&r->err, P2P_ETOOBIG,
                      _("the .p2pignore files in the subfolders of %s exceed "
                        "%d MiB together; move common patterns to the top"),
                      r->top, IGNORE_FILES_TOTAL_MAX >> 20);
    }
    if (d->text == NULL) {
        recall_nested(r, d);
    } else {
        ignorefile_complete(d, lastnested_text_at(r, d->absolute));
    }
}

/* A directory that was moved or copied takes its replaced lines along. */
static void load_replaced(struct rules *r, struct rules_directory *d)
{
    const struct map *rows = r->replaced.values;
    char *origin = NULL;

    if (map_get_text(rows, d->absolute) != NULL) {
        replaced_lines_load(r, d, d->absolute);
    } else if (map_count(rows) > 0 &&
               (directories_is_new(r, d) || !rules_were_stored(r))) {
        origin = lastnested_find_origin(r, d, rows);
    }
    if (origin != NULL) {
        replaced_lines_load(r, d, origin);
        r->needs_previous = true;
    }
    free(origin);
}

struct rules_directory *patterns_load(struct rules *r,
                                      struct rules_directory *d)
{
    if (d->is_loaded) {
        return d;
    }
    d->is_loaded = true;
    if (r->setup.emptied != NULL &&
        map_get_text(r->setup.emptied, d->path) != NULL) {
        d->text = mem_strdup("");
    } else if (d->parent == NULL && r->setup.patterns != NULL) {
        d->text = mem_strdup(r->setup.patterns);
    } else if (d->parent == NULL) {
        load_top(r, d);
    } else if (r->obeys_nested) {
        load_nested(r, d);
    }
    if (d->parent == NULL || r->obeys_nested) {
        load_replaced(r, d);
    }
    d->patterns = d->text != NULL ? absolute_parse(r, d, d->text) : NULL;
    return d;
}

void patterns_open(struct rules *r)
{
    r->obeys_nested = is_nested_on;
    (void)patterns_load(r, r->root);
}

bool patterns_are_frozen(struct rules *r, struct rules_directory *d)
{
    while (d != NULL && patterns_load(r, d)->problem == NULL) {
        d = d->parent;
    }
    return d != NULL;
}

/* Watches of releases up to 0.10 held back a new .p2pignore. An upgrade must
 * publish nothing, so the first scan notes such a file, and it waits for an
 * edit or a `share`. */
bool patterns_are_for_watch(struct rules *r, const char *path)
{
    const struct rules_directory *d;
    char *held;
    bool is_held;

    if (r->setup.hidden != HIDDEN_KNOWN || !r->setup.remembers ||
        strcmp(plain_last_name(path), IGNORE_FILE) != 0) {
        return false;
    }
    d = patterns_load(r, directories_parent(r, path));
    if (!r->has_checked_keys && !state_is_published(r, path)) {
        metarow_set(r->setup.db, mem_printf(HELD_KEY, d->absolute), d->text);
        return false;
    }
    held = metarow_get(r->setup.db, mem_printf(HELD_KEY, d->absolute));
    is_held = d->text == NULL || text_equal(held, d->text);
    free(held);
    return !is_held;
}

void patterns_check_last_texts(struct rules *r, const struct rules_directory *d)
{
    for (; d != NULL; d = d->parent) {
        char *last = d->problem != NULL ? lastnested_recall(r, d) : NULL;

        if (text_equal(last, ROW_UNKNOWN)) {
            (void)err_set(&r->err, P2P_EIO, "%s", d->problem);
        }
        free(last);
    }
}

/* The patterns of `d` whose '!' lines may include a private entry. */
static const struct ignore *own_patterns(const struct rules_directory *d)
{
    return d->replaced != NULL ? d->replaced->own : d->patterns;
}

bool patterns_name(struct rules *r, const char *path, bool is_directory)
{
    struct rules_directory *d = directories_parent(r, path);

    while (d != NULL && !ignore_names(own_patterns(patterns_load(r, d)),
                                      path + d->prefix, is_directory)) {
        d = d->parent;
    }
    return d != NULL;
}

bool patterns_exclude(struct rules *r, const char *path, bool is_directory)
{
    struct rules_directory *d = directories_parent(r, path);

    while (d != NULL &&
           ignore_match(patterns_load(r, d)->patterns, path + d->prefix,
                        is_directory) != IGNORE_EXCLUDED) {
        d = d->parent;
    }
    return d != NULL;
}

static bool is_inclusion(enum ignore_verdict verdict)
{
    return verdict == IGNORE_INCLUDED || verdict == IGNORE_TRAVERSED;
}

bool patterns_include_only(struct rules *r, const char *path, const char *other,
                           bool is_directory)
{
    for (struct rules_directory *d = directories_parent(r, path); d != NULL;
         d = d->parent) {
        const struct ignore *own = own_patterns(patterns_load(r, d));

        if (strncmp(path, other, d->prefix) == 0 &&
            is_inclusion(ignore_match(own, path + d->prefix, is_directory)) &&
            !ignore_has_inclusion(own, other + d->prefix, is_directory)) {
            return true;
        }
    }
    return false;
}
