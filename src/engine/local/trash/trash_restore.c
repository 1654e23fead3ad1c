/* SPDX-License-Identifier: MIT */
/* trash_restore: moves files back out of the trash; declared in trash.h. */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/move.h"
#include "engine/local/rules/rules.h"
#include "engine/local/store/place.h"
#include "engine/local/store/provenance.h"
#include "engine/local/trash/trash.h"
#include "engine/local/trash/trash_internal.h"
#include "msgq/rows.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

/* Create the directories above `path`. They get the attributes of those above
 * `place` in the trash, which are the ones that they had in the copy. */
static void restore_parents(const char *place, int dir, const char *path)
{
    size_t cut = strlen(place);
    char *top;
    int bin;

    for (const char *at = path; at != NULL; at = strchr(at + 1, '/')) {
        while (cut > 0 && place[--cut] != '/') {
        }
    }
    top = mem_strndup(place, cut);
    bin = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    attributes_make_parents(bin, place + cut + 1, dir, path);
    fd_close(bin);
    free(top);
}

static int move_back(const char *place, int dir, const char *path)
{
    const char *slash = strrchr(place, '/');
    char *parent = mem_strndup(place, (size_t)(slash - place));
    const int from = open(parent, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int rv;

    free(parent);
    restore_parents(place, dir, path);
    rv = from < 0 ? -1
                  : move_file((struct move_path){from, slash + 1},
                              (struct move_path){dir, path});
    fd_close(from);
    return rv;
}

/* Links are followed only in `top`, the part of the path that was typed or is
 * the item's directory. */
static int bring_back(struct profiledb *db, const char *place, const char *top,
                      const char *path, struct err *e)
{
    int dir = fd_make_dirs(top) < 0 ? -1 : open(top, O_PATH | O_CLOEXEC);
    int rv = dir < 0 ? -1 : move_back(place, dir, path);
    rv = rv == 0 ? beneath_sync_parents(dir, path, "") : rv;
    if (rv < 0 && errno == EEXIST) {
        rv = err_set(e, P2P_EEXIST,
                     _("%s/%s exists already; add another path to the command"),
                     top, path);
    } else if (rv < 0) {
        rv = err_set_errno(e, errno, _("cannot put %s/%s back"), top, path);
    } else {
        provenance_note_own(db, dir, path);
        rv = fd_sync_dir(top);
    }
    fd_close(dir);
    return rv;
}

int trash_restore(struct profiledb *db, const struct trash_return *files,
                  size_t count, struct err *e)
{
    int rv = 0;

    for (size_t i = 0; i < count;) {
        const char *bin = files[i].bin;
        struct keylock lock;

        trash_lock_place(&lock, db, bin);
        for (; i < count && strcmp(files[i].bin, bin) == 0; i++) {
            const struct trash_return *f = &files[i];
            char *top =
                mem_strndup(f->path, f->top_length > 0 ? f->top_length : 1);
            struct err *first = rv == 0 ? e : NULL;
            int one = rules_restore_patterns(
                db, f->path, (struct rules_replacement){.source = f->place},
                first);

            if (one == 0) {
                one = bring_back(db, f->place, top, f->path + f->top_length + 1,
                                 first);
            }
            rv = rv == 0 ? one : rv;
            free(top);
        }
        trash_measure_place(db, bin);
        keylock_release(&lock);
    }
    return rv;
}

/* Find the bin of a row. Rows come newest first, so the search continues where
 * the last one ended. */
static const struct bin *find_bin(struct bins *list,
                                  const struct row_trash *row)
{
    for (size_t n = 0; n < list->count; n++) {
        if (trash_below(row->place, list->all[list->last].place) != NULL) {
            return &list->all[list->last];
        }
        list->last = (list->last > 0 ? list->last : list->count) - 1;
    }
    return NULL;
}

static void add_file(struct trash_choice *c, const struct bin *b,
                     const struct row_trash *row, const char *to,
                     const char *rest)
{
    c->files[c->count++] = (struct trash_return){
        .place = mem_strdup(row->place),
        .path =
            to != NULL ? mem_printf("%s%s", to, rest) : mem_strdup(row->path),
        .top_length =
            to != NULL ? (size_t)(strrchr(to, '/') - to) : strlen(b->home),
        .bin = mem_strdup(b->place)};
}

/* As with mv, if `to` is a directory, the file goes into it under its old
 * name. */
static char *destination(const char *path, const char *to)
{
    struct stat status;

    return to[strlen(to) - 1] == '/' ||
                   (stat(to, &status) == 0 && S_ISDIR(status.st_mode))
               ? mem_printf("%.*s%s", (int)(trash_below(to, to) - to), to,
                            strrchr(path, '/'))
               : mem_strdup(to);
}

/* Whether `typed` could be `path` as a terminal shows it, or in an equivalent
 * spelling, as a keyboard may produce it. */
static bool is_spelled(const char *path, const char *typed)
{
    char *shown = text_safe_string(path);
    bool result =
        strcmp(shown, typed) == 0 || spelling_is_equivalent(path, typed);

    free(shown);
    return result;
}

/* Skip the components "" and "." at the start of an absolute path. */
static const char *skip_dots(const char *path)
{
    while (strncmp(path, "//", 2) == 0 || strncmp(path, "/./", 3) == 0) {
        path = strchr(path + 1, '/');
    }
    return strcmp(path, "/.") == 0 ? "" : path;
}

/* Like trash_below(), but `path` may have the components "" and ".", as it does
 * after `follow --into .`. */
static const char *find_rest(const char *path, const char *typed)
{
    path = skip_dots(path);
    typed = skip_dots(typed);
    while (*typed != '\0') {
        if (*path != *typed) {
            return NULL;
        }
        path = skip_dots(path + 1);
        typed = skip_dots(typed + 1);
    }
    return *path == '/' || *path == '\0' ? path : NULL;
}

/* If `typed` matches nothing exactly, but is another spelling of just one path
 * in the trash, returns that path; otherwise `typed`. Takes over `typed`, and
 * the caller frees the result. */
static char *respell(const struct rows *rows, char *typed)
{
    const char *found = NULL;

    for (size_t i = 0; i < rows->count; i++) {
        const struct row_trash *row = rows_at(rows, i);

        if (find_rest(row->path, typed) != NULL) {
            return typed;
        }
        if (is_spelled(row->path, typed)) {
            if (found != NULL && strcmp(found, row->path) != 0) {
                return typed;
            }
            found = row->path;
        }
    }
    if (found != NULL) {
        mem_set_string(&typed, found);
    }
    return typed;
}

/* Suggest a file of the same name, since the user may not expect that a
 * relative path starts at the current directory and not at the item. */
static int refuse_unknown(const struct rows *rows, const char *path,
                          struct err *e)
{
    const char *name = strrchr(path, '/');

    for (size_t i = 0; name != NULL && i < rows->count; i++) {
        const struct row_trash *row = rows_at(rows, i);

        if (is_spelled(strrchr(row->path, '/'), name)) {
            return err_set(e, P2P_ENOENT,
                           _("%s is not in the trash, but %s is"), path,
                           row->path);
        }
    }
    return err_set(e, P2P_ENOENT, _("%s is not in the trash"), path);
}

static void choose_among(struct profiledb *db, const struct rows *rows,
                         const char *path, const char *to,
                         struct trash_choice *out)
{
    char *typed = respell(
        rows, mem_strndup(path, (size_t)(trash_below(path, path) - path)));
    char *target = to != NULL && *typed != '\0' ? destination(typed, to) : NULL;
    struct map *seen = map_new();
    struct bins list = trash_load(db, "");

    *out = (struct trash_choice){
        .files = mem_calloc(rows->count + 1, sizeof *out->files),
        .where = mem_strdup(target)};
    for (size_t i = 0; i < rows->count && *typed != '\0'; i++) {
        struct row_trash *row = rows_at(rows, i);
        const struct bin *b = find_bin(&list, row);
        const char *rest = find_rest(row->path, typed);
        char *place = mem_strdup(row->place);

        (void)place_resolve_parents(&place);
        rest = strcmp(place, typed) == 0 ? "" : rest;
        free(place);
        if (rest == NULL || b == NULL) {
            continue;
        }
        if (map_put_text(seen, row->path, row) != NULL) {
            out->older++;
            continue;
        }
        if (out->where == NULL) {
            out->where = mem_strdup(*rest == '\0' ? row->path : typed);
        }
        add_file(out, b, row, target, rest);
    }
    trash_free_bins(list);
    map_free(seen, NULL);
    free(target);
    free(typed);
}

int trash_choose(struct profiledb *db, const char *path, const char *to,
                 struct trash_choice *out, struct err *e)
{
    struct rows rows;
    int rv;

    trash_list_near(db, path, &rows);
    choose_among(db, &rows, path, to, out);
    /* Try all bins, since the copy's own path may be spelled differently. */
    if (out->count == 0) {
        trash_choice_close(out);
        rows_close(&rows);
        trash_list(db, &rows);
        choose_among(db, &rows, path, to, out);
    }
    rv = out->count == 0 ? refuse_unknown(&rows, path, e) : 0;
    rows_close(&rows);
    return rv;
}

void trash_choice_close(struct trash_choice *c)
{
    for (size_t i = 0; i < c->count; i++) {
        free(c->files[i].place);
        free(c->files[i].path);
        free(c->files[i].bin);
    }
    free(c->files);
    free(c->where);
}
