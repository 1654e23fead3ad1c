/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/tree.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/store/removal.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "util/units.h"
#include "wire/manifest.h"

enum { NOTE_ENTRIES = 256 /* fewer need no memory to speak of */ };

/* One walk. The data of a directory is the set of its names so far, folded. */
struct tree_scan {
    struct tree *t;
    const char *top; /* for messages */
    const struct tree_setup *setup;
    struct treewalk walk;
    bool needs_standins;
    struct err *err;
};

static char present; /* the value in a map that is a set */

void tree_hold(struct tree *t, const char *path)
{
    t->held = t->held != NULL ? t->held : map_new();
    (void)map_put_text(t->held, path, &present);
}

void tree_leave_out(struct tree *t, const char *path, enum leftout_cause cause)
{
    leftout_add(&t->left_out, path, cause);
    if (t->rules != NULL) {
        rules_note(t->rules, path, cause);
    }
    if (t->on_left_out != NULL) {
        t->on_left_out(t->arg, t->rules, path, cause);
    }
    if (rules_keeps_content(cause)) {
        tree_hold(t, path);
    }
    if (cause == LEFTOUT_TEMPORARY || cause == LEFTOUT_ARRIVING ||
        cause == LEFTOUT_FROZEN) {
        t->temporary = t->temporary != NULL ? t->temporary : map_new();
        (void)map_put_text(t->temporary, path, &present);
    }
}

/* Leave out an entry that was counted. */
static void retract(struct tree *t, const char *path, enum leftout_cause cause)
{
    const char *slash = strrchr(path, '/');

    t->hidden -= *(slash != NULL ? slash + 1 : path) == '.';
    tree_leave_out(t, path, cause);
}

static bool is_outside(const struct tree_scan *s, const char *path)
{
    return s->setup->only != NULL && *path != '\0' &&
           map_get_text(s->setup->only, path) == NULL;
}

/* With LEFTOUT_NONE a call for the entry at `path` has failed with errno. */
static int leave_out(void *arg, const char *path, enum leftout_cause cause)
{
    struct tree_scan *s = arg;

    cause = cause != LEFTOUT_NONE ? cause : leftout_from_errno(errno);
    if (cause == LEFTOUT_NONE || *path == '\0') {
        return err_set_errno(s->err, errno, _("cannot read %s/%s"), s->top,
                             path);
    }
    if (s->setup->explain != NULL &&
        (cause == LEFTOUT_TEMPORARY || cause == LEFTOUT_ARRIVING)) {
        cause = s->setup->explain(s->t->rules, s->top, path, cause);
    }
    if (!is_outside(s, path)) {
        tree_leave_out(s->t, path, cause);
    }
    return 0;
}

static void note_size(const struct tree_scan *s, bool is_whole)
{
    char size[UNITS_TEXT], *words;

    if (s->setup->is_shared) {
        words = mem_printf(
            is_whole
                ? _("%s has %zu files (%s); share its subfolders separately")
                : _("%s has at least %zu files (%s); share its subfolders "
                    "separately"),
            s->top, s->t->count, units_size(s->t->size, size));
        mem_set_blame(words);
        free(words);
    }
}

/* Refuses during the walk, which bounds its time and memory. */
static int count_entry(struct tree_scan *s, size_t path_bytes, struct err *e)
{
    struct manifest_extent *x = &s->t->extent;

    if (++x->files > MANIFEST_FILES_MAX) {
        return err_set(
            e, P2P_ETOOBIG,
            _("%s holds more than %d files; share its subfolders separately"),
            s->top, MANIFEST_FILES_MAX);
    }
    if (x->files % NOTE_ENTRIES == 0) {
        note_size(s, false);
    }
    x->paths += path_bytes;
    return x->paths <= MANIFEST_PATHS_MAX
               ? 0
               : tree_refuse_paths(s->t, MANIFEST_PATHS_MAX, e);
}

int tree_refuse_paths(const struct tree *t, size_t limit, struct err *e)
{
    return err_set(e, P2P_ETOOBIG,
                   _("the paths in %s take more than the limit of %d MiB "
                     "together; share its subfolders separately"),
                   t->path, (int)(limit >> 20));
}

struct tree_file *tree_add_file(struct tree *t, const char *path)
{
    struct tree_file *f;

    if (t->count == t->room) {
        t->room = t->room * 2 + 16;
        t->files = mem_resize(t->files, t->room, sizeof *t->files);
    }
    f = &t->files[t->count++];
    memset(f, 0, sizeof *f);
    f->path = mem_strdup(path);
    return f;
}

void tree_add_extra(struct tree *t, const char *path, char *target)
{
    if (t->extra_count == t->extra_room) {
        t->extra_room = t->extra_room * 2 + 16;
        t->extras = mem_resize(t->extras, t->extra_room, sizeof *t->extras);
    }
    t->extras[t->extra_count++] =
        (struct tree_extra){.path = mem_strdup(path), .target = target};
}

static int add_file(struct tree_scan *s, const char *path,
                    const struct stat *status, struct err *e)
{
    struct tree *t = s->t;
    struct tree_file *f;

    if ((uint64_t)status->st_size > MANIFEST_FILE_SIZE_MAX) {
        return t->is_directory ? leave_out(s, path, LEFTOUT_TOO_BIG)
                               : err_set(e, P2P_ETOOBIG, "%s: %s", s->top,
                                         leftout_reason(LEFTOUT_TOO_BIG));
    }
    if (count_entry(s, strlen(path), e) < 0) {
        return P2P_ETOOBIG;
    }
    f = tree_add_file(t, path);
    f->mtime = status->st_mtim.tv_sec;
    storage_make_stamp(status, &f->stamp);
    f->is_executable = (status->st_mode & S_IXUSR) != 0;
    t->size += f->stamp.size;
    return 0;
}

/* `target` is taken. */
static int add_extra(struct tree_scan *s, const char *path, char *target,
                     struct err *e)
{
    if (count_entry(s, strlen(path) + (target != NULL ? strlen(target) : 0),
                    e) < 0) {
        free(target);
        return P2P_ETOOBIG;
    }
    tree_add_extra(s->t, path, target);
    return 0;
}

/* Go from `at` (of `length` bytes, with room for all of `text`) where the text
 * of a link leads, by names alone. False when that is not below the top. */
static bool walk_link(const char *text, char *at, size_t length)
{
    bool went_down = false;

    while (*text != '\0') {
        size_t part = strcspn(text, "/");

        if (part == 2 && memcmp(text, "..", 2) == 0) {
            if (went_down || length == 0) {
                return false; /* what we went into may be a link itself */
            }
            while (length > 0 && at[--length] != '/') {
            }
        } else if (part > 0 && !(part == 1 && *text == '.')) {
            if (length > 0) {
                at[length++] = '/';
            }
            memcpy(at + length, text, part);
            length += part;
            went_down = true;
        }
        text += part + (text[part] == '/');
    }
    at[length] = '\0';
    return length > 0 && length < MANIFEST_PATH_MAX;
}

/* The path in the tree that the link at `path` leads to, or NULL. */
static char *find_target(const struct tree_scan *s, const char *path,
                         const char *text)
{
    const char *slash = strrchr(path, '/');
    size_t length = slash != NULL ? (size_t)(slash - path) : 0;
    size_t top = strlen(s->top);
    char *target = mem_alloc(strlen(path) + strlen(text) + 2);

    memcpy(target, path, length);
    if (*text == '/') {
        if (strncmp(text, s->top, top) != 0 || text[top] != '/') {
            free(target);
            return NULL;
        }
        text += top;
        length = 0;
    }
    if (!walk_link(text, target, length)) {
        free(target);
        return NULL;
    }
    return target;
}

static int scan_link(struct tree_scan *s, int parent, const char *name,
                     const char *path, struct err *e)
{
    char text[PATH_MAX];
    ssize_t length = readlinkat(parent, name, text, sizeof text - 1);
    char *target;

    if (length < 0) {
        return leave_out(s, path, LEFTOUT_NONE);
    }
    text[length] = '\0';
    target = find_target(s, path, text);
    if (target == NULL) {
        return leave_out(s, path, rules_ask_outward(s->t->rules, path));
    }
    for (const char *at = target; *at != '\0'; at += *at == '/') {
        size_t part = strcspn(at, "/");

        s->needs_standins |= !name_escape_is_portable(at, part);
        at += part;
    }
    return add_extra(s, path, target, e);
}

static bool is_published(const struct tree_scan *s, const char *path)
{
    const struct rules_setup *r = &s->setup->rules;

    return r->is_published != NULL && r->is_published(r->arg, path);
}

static bool recall(void *arg, struct treewalk_entry *x)
{
    const struct tree_setup *setup = ((struct tree_scan *)arg)->setup;

    return setup->rescan != NULL &&
           setup->recall(setup->rescan, x->path, &x->status);
}

static enum leftout_cause judge(void *arg, const struct treewalk_entry *x)
{
    const struct tree_scan *s = arg;
    const struct tree_setup *setup = s->setup;
    struct storage_stamp stamp;
    enum leftout_cause cause;

    if (is_outside(s, x->path)) {
        return LEFTOUT_IGNORED;
    }
    cause = rules_ask(s->t->rules, x);
    if (cause == LEFTOUT_IGNORED && s->t->left_out.withdrawn == NULL &&
        is_published(s, x->path)) {
        s->t->left_out.withdrawn =
            name_escape_printable(x->path, strlen(x->path));
    }
    if (cause != LEFTOUT_NONE &&
        !(cause == LEFTOUT_STILL_PUBLISHED && setup->takes_spared)) {
        return cause;
    }
    if (strlen(x->path) >= MANIFEST_PATH_MAX) {
        return LEFTOUT_TOO_LONG;
    }
    if (x->parent->depth > MANIFEST_DEPTH_MAX) {
        return LEFTOUT_TOO_DEEP;
    }
    storage_make_stamp(&x->status, &stamp);
    return setup->filter != NULL
               ? setup->filter(setup->arg, s->t->rules, x->path,
                               S_ISREG(x->status.st_mode) ? &stamp : NULL)
               : LEFTOUT_NONE;
}

/* Names that differ only in case are one name on some systems, so no manifest
 * may hold both. */
static void note_name(struct tree_scan *s, struct map *names, const char *name)
{
    s->t->hidden += *name == '.';
    if (!s->needs_standins) {
        char *folded = text_fold(name);

        s->needs_standins = !name_escape_is_portable(name, strlen(name)) ||
                            map_put_text(names, folded, &present) != NULL;
        free(folded);
    }
}

static int on_file(void *arg, const struct treewalk_entry *x)
{
    struct tree_scan *s = arg;
    size_t before = s->t->extent.files;
    int parent = x->parent->fd, rv;

    if (S_ISREG(x->status.st_mode)) { /* an empty one is never opened */
        rv = x->status.st_size == 0 && faccessat(parent, x->name, R_OK, 0) < 0
                 ? leave_out(s, x->path, LEFTOUT_NONE)
                 : add_file(s, x->path, &x->status, s->err);
    } else {
        rv = S_ISLNK(x->status.st_mode)
                 ? scan_link(s, parent, x->name, x->path, s->err)
                 : leave_out(s, x->path, LEFTOUT_SPECIAL);
    }
    if (s->t->extent.files > before) {
        note_name(s, x->parent->data, x->name);
    }
    return rv;
}

static int count_directory(struct tree_scan *s, struct err *e)
{
    struct manifest_extent *x = &s->t->extent;

    return ++x->directories <= MANIFEST_FILES_MAX
               ? 0
               : err_set(e, P2P_ETOOBIG,
                         _("%s holds more than %d folders; share its "
                           "subfolders separately"),
                         s->top, MANIFEST_FILES_MAX);
}

static int on_directory(void *arg, struct treewalk_dir *d)
{
    struct tree_scan *s = arg;
    const char *slash = strrchr(d->path, '/');
    const uint32_t litter = s->t->left_out.totals[LEFTOUT_LITTER];
    const uint32_t kept = s->t->left_out.totals[LEFTOUT_KEPT];
    size_t before = s->t->extent.files;
    int rv;

    if (d->depth > 1) {
        note_name(s, d->data, slash != NULL ? slash + 1 : d->path);
    }
    if (d->depth > 1 && d->is_mount && s->setup->on_mount != NULL) {
        s->setup->on_mount(s->setup->arg, d->path);
    }
    if (d->depth > 1 && s->setup->rescan != NULL) {
        s->t->extent.files += s->setup->skip(s->setup->rescan, d->path);
        if (s->t->extent.files > before) {
            return 0;
        }
    }
    d->data = map_new();
    rv = rules_enter(s->t->rules, d->fd, d->path, s->err);
    rv = rv == 0 ? treewalk_read(&s->walk, d) : rv;
    map_free(d->data, NULL);
    /* Its author has deleted a directory that has only kept files. */
    if (s->t->extent.files == before &&
        s->t->left_out.totals[LEFTOUT_KEPT] > kept &&
        !is_published(s, d->path)) {
        return rv;
    }
    if (rv == 0 && d->depth > 1 && s->t->extent.files == before) {
        if (rules_ask_empty(s->t->rules, d->path) != LEFTOUT_NONE) {
            retract(s->t, d->path, LEFTOUT_IGNORED);
            return 0;
        }
        rv = add_extra(s, d->path, NULL, s->err);
        if (rv == 0) {
            s->t->extras[s->t->extra_count - 1].has_litter =
                s->t->left_out.totals[LEFTOUT_LITTER] > litter;
        }
        return rv;
    }
    return rv == 0 ? count_directory(s, s->err) : rv;
}

static bool is_removal(const struct dirent *entry)
{
    return strncmp(entry->d_name, REMOVAL_PLACE, strlen(REMOVAL_PLACE)) == 0;
}

/* ---- Stand-ins, and what remains ---------------------------------------- */

static void give_standins(struct tree *t)
{
    size_t entries = t->count + t->extra_count, count = 0;
    const char **paths = mem_calloc(entries + t->extra_count, sizeof *paths);
    char **standins = mem_calloc(entries + t->extra_count, sizeof *standins);

    for (size_t i = 0; i < entries; i++) {
        paths[count++] =
            i < t->count ? t->files[i].path : t->extras[i - t->count].path;
    }
    for (size_t i = 0; i < t->extra_count; i++) {
        if (t->extras[i].target != NULL) {
            paths[count++] = t->extras[i].target;
        }
    }
    name_escape_paths(paths, entries, count, standins);
    for (size_t i = 0; i < t->count; i++) {
        free(t->files[i].standin);
        t->files[i].standin = standins[i];
    }
    for (size_t i = 0, target = entries; i < t->extra_count; i++) {
        free(t->extras[i].standin);
        free(t->extras[i].target_standin);
        t->extras[i].standin = standins[t->count + i];
        if (t->extras[i].target != NULL) {
            t->extras[i].target_standin = standins[target++];
        }
    }
    free(standins);
    free(paths);
}

static bool is_too_long(const char *standin)
{
    return standin != NULL && strlen(standin) >= MANIFEST_PATH_MAX;
}

static void free_extra(struct tree_extra *x)
{
    free(x->path);
    free(x->target);
    free(x->standin);
    free(x->target_standin);
}

static void drop_long_extras(struct tree *t)
{
    size_t kept = 0;

    for (size_t i = 0; i < t->extra_count; i++) {
        struct tree_extra *x = &t->extras[i];

        if (is_too_long(x->standin) || is_too_long(x->target_standin)) {
            retract(t, x->path, LEFTOUT_TOO_LONG);
            free_extra(x);
        } else {
            t->extras[kept++] = *x;
        }
    }
    t->extra_count = kept;
}

static int refuse_empty(struct tree *t, struct err *e)
{
    char *list = leftout_text(&t->left_out), *first;
    const char *at = list;
    struct leftout_entry entry;
    int rv;

    if (t->left_out.totals[LEFTOUT_FROZEN] > 0 &&
        t->left_out.advice_count > 0) {
        free(list);
        return err_set(e, P2P_EINVAL, "%s", t->left_out.advice[0].text);
    }
    if (!leftout_next(&at, &entry)) {
        free(list);
        return err_set(e, P2P_EINVAL,
                       _("there is no file in %s; put one file in first"),
                       t->path);
    }
    first = leftout_describe(&entry);
    rv = err_set(e,
                 entry.cause == LEFTOUT_PERMISSION   ? P2P_EACCES
                 : entry.cause == LEFTOUT_UNREADABLE ? P2P_EIO
                 : entry.cause == LEFTOUT_CHANGED ||
                         entry.cause == LEFTOUT_ARRIVING
                     ? P2P_EVERIFY
                     : P2P_EINVAL,
                 _("no file of %s can be shared; %u left out, such as %s"),
                 t->name, (unsigned)t->left_out.total, first);
    free(first);
    free(entry.path);
    free(list);
    return rv;
}

static int drop_failed_files(struct tree *t, struct err *e)
{
    size_t kept = 0;

    for (size_t i = 0; i < t->count; i++) {
        struct tree_file *f = &t->files[i];
        enum leftout_cause cause =
            is_too_long(f->standin)
                ? LEFTOUT_TOO_LONG
                : (enum leftout_cause)atomic_load(&f->failure);

        if (cause == LEFTOUT_NONE) {
            memmove(&t->files[kept++], f, sizeof *f);
            continue;
        }
        retract(t, f->path, cause);
        t->size -= f->stamp.size;
        free(f->path);
        free(f->standin);
    }
    t->count = kept;
    return kept > 0 ? 0 : refuse_empty(t, e);
}

static const char *listed_path(const struct tree_file *f)
{
    return f->standin != NULL ? f->standin : f->path;
}

static int compare_paths(const void *a, const void *b)
{
    return manifest_compare_paths(listed_path(a), listed_path(b));
}

/* Those from the last version come last, and are in order already. */
static void sort_files(struct tree *t)
{
    struct tree_file *files = t->files, *head;
    size_t count = t->count - 1;

    while (count > 0 && compare_paths(&files[count - 1], &files[count]) < 0) {
        count--;
    }
    if (count > t->count / 2) {
        qsort(files, t->count, sizeof *files, compare_paths);
        return;
    }
    head = mem_dup(files, count * sizeof *files);
    qsort(head, count, sizeof *head, compare_paths);
    for (size_t to = 0, i = 0, k = count; i < count; to++) {
        bool is_next = k == t->count || compare_paths(&head[i], &files[k]) < 0;

        memcpy(&files[to], is_next ? &head[i++] : &files[k++], sizeof *files);
    }
    free(head);
}

static int arrange(struct tree *t, bool needs_standins, struct err *e)
{
    int rv;

    if (needs_standins) {
        give_standins(t);
        drop_long_extras(t);
    }
    rv = drop_failed_files(t, e);
    if (rv == 0) {
        sort_files(t);
    }
    return rv;
}

/* False when an entry is there or below it, or a file or link above it. */
static bool take_path(struct map *taken, struct map *directories,
                      const char *path, bool is_directory)
{
    if (tree_is_below(taken, path) || map_get_text(directories, path) != NULL) {
        return false;
    }
    tree_collect_directories(directories, path);
    (void)map_put_text(is_directory ? directories : taken, path, &present);
    return true;
}

static int compare_depth(const void *a, const void *b)
{
    const struct tree_extra *x = a, *y = b;

    return strcmp(y->path, x->path); /* what lies in a directory comes first */
}

int tree_rearrange(struct tree *t, struct err *e)
{
    struct map *taken = map_new(), *directories = map_new();
    size_t kept = 0;

    for (size_t i = 0; i < t->count; i++) {
        if (atomic_load(&t->files[i].failure) == LEFTOUT_NONE &&
            !take_path(taken, directories, t->files[i].path, false)) {
            atomic_store(&t->files[i].failure, LEFTOUT_VANISHED);
        }
    }
    if (t->extra_count > 0) {
        qsort(t->extras, t->extra_count, sizeof *t->extras, compare_depth);
    }
    for (size_t i = 0; i < t->extra_count; i++) {
        struct tree_extra *x = &t->extras[i];

        if (take_path(taken, directories, x->path, x->target == NULL)) {
            t->extras[kept++] = *x;
        } else {
            free_extra(x);
        }
    }
    t->extra_count = kept;
    map_free(taken, NULL);
    map_free(directories, NULL);
    return arrange(t, true, e);
}

/* ---- The top ------------------------------------------------------------ */

/* Open a directory (with a slash at its end), without leaving `beneath`. */
static int open_directory(const char *path, const char *beneath)
{
    size_t length = beneath != NULL ? strlen(beneath) : 0;
    char *below;
    int top, fd;

    if (beneath == NULL || strncmp(path, beneath, length) != 0 ||
        path[length] != '/' || path[length + 1] == '\0') {
        return open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    }
    top = open(beneath, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (top < 0) {
        return -1;
    }
    below = mem_strndup(path + length + 1, strlen(path) - length - 2);
    fd = beneath_open(top, below, O_RDONLY | O_DIRECTORY, 0);
    free(below);
    close(top);
    return fd;
}

/* Open the top and the directory it lies in. */
static int open_top(struct tree_scan *s, const char *path, const char *beneath,
                    struct err *e)
{
    struct tree *t = s->t;
    const char *slash = strrchr(path, '/');
    char *parent;
    struct stat status;
    int fd;
    int rv;

    t->name = slash + 1;
    if (*t->name == '\0') {
        return err_set(e, P2P_EINVAL, _("the root directory cannot be shared"));
    }
    parent = mem_strndup(path, (size_t)(slash - path) + 1);
    fd = open_directory(parent, beneath);
    free(parent);
    if (fd < 0 || fstatat(fd, t->name, &status, AT_SYMLINK_NOFOLLOW) < 0) {
        rv = err_set_errno(e, errno, _("cannot share %s"), path);
    } else if (S_ISREG(status.st_mode)) {
        t->dir = fd;
        return add_file(s, t->name, &status, e);
    } else if (S_ISDIR(status.st_mode)) {
        t->is_directory = true;
        t->dir = openat(fd, t->name,
                        O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        rv = t->dir >= 0 ? 0
                         : err_set_errno(e, errno, _("cannot open %s"), path);
    } else {
        rv = err_set(e, P2P_EINVAL,
                     S_ISLNK(status.st_mode)
                         ? _("%s is a symbolic link")
                         : _("%s is neither a file nor a directory"),
                     path);
    }
    fd_close(fd);
    return rv;
}

static int scan_top(struct tree_scan *s, const struct tree_setup *setup,
                    struct err *e)
{
    struct tree *t = s->t;
    struct rules_setup rules = setup->rules;
    const int fd = openat(t->dir, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    int rv;

    if (fd < 0) {
        return err_set_errno(e, errno, _("cannot open %s"), s->top);
    }
    t->required =
        setup->model != NULL ? tree_collect_paths(setup->model) : NULL;
    rules.required = t->required;
    t->rules = rules_load(s->top, &rules);
    if (rules_check(t->rules, e) < 0) {
        close(fd);
        return e->code;
    }
    rv = treewalk_run(&s->walk, fd);
    rv = rv == P2P_ECANCELED ? err_set(e, rv, _("canceled")) : rv;
    rv = rv == 0 ? rules_check(t->rules, e) : rv;
    if (rv == 0 && setup->rescan != NULL) {
        s->needs_standins |= setup->fill(setup->rescan, t);
    }
    if (t->extent.files >= NOTE_ENTRIES) {
        note_size(s, rv == 0);
    }
    t->is_whole = setup->rescan == NULL && setup->only == NULL;
    rules_report(t->rules, &t->left_out);
    return rv == 0 ? arrange(t, s->needs_standins, e) : rv;
}

static bool has_dots(const char *path)
{
    for (const char *at = path; (at = strstr(at, "/.")) != NULL; at++) {
        const char *end = at + 2 + (at[2] == '.');

        if (*end == '/' || *end == '\0') {
            return true;
        }
    }
    return false;
}

int tree_resolve(char **path, struct err *e)
{
    struct stat own, target;
    bool is_link = lstat(*path, &own) == 0 && S_ISLNK(own.st_mode);
    char *real;

    if (is_link ? stat(*path, &target) < 0 || !S_ISDIR(target.st_mode)
                : !has_dots(*path)) {
        return 0;
    }
    real = realpath(*path, NULL);
    if (real == NULL) {
        return err_set_errno(e, errno, _("cannot share %s"), *path);
    }
    free(*path);
    *path = real;
    return 0;
}

/* A subfolder that has moved away and left a link still belongs to the folder
 * around that link. */
static int resolve_top(struct tree *t, const struct rules_setup *rules,
                       struct err *e)
{
    char *named = mem_strdup(t->path);
    const int rv = tree_resolve(&t->path, e);

    if (rules->db != NULL && !has_dots(named) && strcmp(named, t->path) != 0) {
        rules_note_link(rules->db, named, t->path);
    }
    free(named);
    return rv;
}

/* Where the type does not tell, only files that differ show that the disk has
 * modes. */
static bool has_modes(const struct tree *t)
{
    const enum mounts_modes modes = mounts_find_modes(t->dir);
    bool has = modes == MODES_STORED;

    for (size_t i = 1; !has && modes == MODES_UNKNOWN && i < t->count; i++) {
        has = t->files[i].is_executable != t->files[0].is_executable;
    }
    return has;
}

int tree_scan(struct tree *t, const struct tree_setup *setup, struct err *e)
{
    size_t length = strlen(setup->path);
    struct tree_scan s = {.t = t,
                          .setup = setup,
                          .err = e,
                          .walk = {.cancel = setup->cancel,
                                   .passes_over = is_removal,
                                   .recall = recall,
                                   .judge = judge,
                                   .on_left_out = leave_out,
                                   .on_file = on_file,
                                   .on_directory = on_directory,
                                   .arg = &s}};
    int rv = 0;

    memset(t, 0, sizeof *t);
    t->dir = -1;
    t->on_left_out = setup->on_left_out;
    t->arg = setup->arg;
    while (length > 1 && setup->path[length - 1] == '/') {
        length--;
    }
    t->path = mem_strndup(setup->path, length);
    if (t->path[0] != '/') {
        rv = err_set(e, P2P_EINVAL, _("%s is not an absolute path"), t->path);
    } else if (setup->top == NULL) { /* else the scan of `top` has checked */
        rv = resolve_top(t, &setup->rules, e);
    }
    s.top = t->path;
    rv = rv == 0 ? open_top(&s, t->path, setup->top, e) : rv;
    if (rv == 0 && setup->top == NULL) {
        rv = exclusion_check_place(t->path, e);
    }
    if (rv == 0 && t->is_directory) {
        rv = scan_top(&s, setup, e);
    }
    if (rv < 0) {
        tree_close(t);
    } else {
        t->has_modes = has_modes(t);
    }
    return rv;
}

void tree_close(struct tree *t)
{
    size_t i;

    for (i = 0; i < t->count; i++) {
        free(t->files[i].path);
        free(t->files[i].standin);
    }
    free(t->files);
    for (i = 0; i < t->extra_count; i++) {
        free_extra(&t->extras[i]);
    }
    free(t->extras);
    rules_free(t->rules);
    map_free(t->required, NULL);
    map_free(t->held, NULL);
    map_free(t->temporary, NULL);
    leftout_close(&t->left_out);
    free(t->path);
    fd_close(t->dir);
    memset(t, 0, sizeof *t);
    t->dir = -1;
}

/* ---- While it is hashed ------------------------------------------------- */

int tree_fail(struct tree *t, size_t file, enum leftout_cause cause, int code,
              struct err *e)
{
    if (!t->is_directory || cause == LEFTOUT_NONE) {
        return code;
    }
    atomic_store(&t->files[file].failure, (int)cause);
    memset(e, 0, sizeof *e);
    return 0;
}

/* The same after a call that failed with errno. */
static int fail_call(struct tree *t, size_t file, struct err *e)
{
    enum leftout_cause cause = leftout_from_errno(errno);
    int rv = err_set_errno(e, errno, _("cannot open %s"), t->files[file].path);

    return tree_fail(t, file, cause, rv, e);
}

static int compare_stamp(struct tree *t, size_t file, const struct stat *status,
                         struct err *e)
{
    struct storage_stamp now;
    int rv;

    storage_make_stamp(status, &now);
    if (storage_stamp_equal(&now, &t->files[file].stamp)) {
        return 0;
    }
    rv = err_set(e, P2P_EVERIFY, _("%s changed while it was hashed"),
                 t->files[file].path);
    return tree_fail(t, file, LEFTOUT_CHANGED, rv, e);
}

static bool has_failed(struct tree *t, size_t file)
{
    return atomic_load(&t->files[file].failure) != LEFTOUT_NONE;
}

int tree_open(struct tree *t, size_t file, int *fd, struct err *e)
{
    struct stat status;
    int rv;

    *fd = -1;
    if (has_failed(t, file)) {
        return 0;
    }
    *fd = beneath_open_file(t->dir, t->files[file].path, O_RDONLY, &status);
    if (*fd < 0) {
        return fail_call(t, file, e);
    }
    if (sidecar_is_mapped(t->files[file].path)) {
        (void)fdatasync(*fd); /* so that the next write shows */
    }
    rv = compare_stamp(t, file, &status, e);
    if (rv < 0 || has_failed(t, file)) {
        close(*fd);
        *fd = -1;
    }
    return rv;
}

int tree_finish(struct tree *t, struct err *e)
{
    struct beneath_cache cache = {0};
    int rv = 0;

    for (size_t i = 0; i < t->count && rv == 0; i++) {
        struct stat status;

        if (!has_failed(t, i) && t->files[i].source == 0) {
            rv =
                beneath_stat_next(&cache, t->dir, t->files[i].path, &status) < 0
                    ? fail_call(t, i, e)
                    : compare_stamp(t, i, &status, e);
        }
    }
    beneath_cache_close(&cache);
    return rv == 0 ? drop_failed_files(t, e) : rv;
}
