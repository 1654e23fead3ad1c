/* SPDX-License-Identifier: MIT */
/* trash_restore: files go from the trash back to a place; declared in trash.h.
 */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/move.h"
#include "engine/local/store/place.h"
#include "engine/local/update/trash.h"
#include "engine/local/update/trash_internal.h"
#include "msgq/rows.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

/* Those above `place` have the attributes that they had in the copy. */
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
static int bring_back(const char *place, const char *top, const char *path,
                      struct err *e)
{
    int dir = fd_make_dirs(top) < 0 ? -1 : open(top, O_PATH | O_CLOEXEC);
    int rv = dir < 0 ? -1 : move_back(place, dir, path);
    rv = rv == 0 ? beneath_sync_parents(dir, path, "") : rv;
    if (rv < 0 && errno == EEXIST) {
        rv = err_set(e, P2P_EEXIST,
                     _("%s/%s exists already; name another place behind it"),
                     top, path);
    } else if (rv < 0) {
        rv = err_set_errno(e, errno, _("cannot put %s/%s back"), top, path);
    } else {
        rv = fd_sync_dir(top);
    }
    fd_close(dir);
    return rv;
}

/* Rows come newest first, so the search goes on where the last one ended. */
static size_t home_length(struct bins *list, const struct row_trash *row)
{
    for (size_t n = 0; n < list->count; n++) {
        if (trash_below(row->place, list->all[list->last].place) != NULL) {
            return strlen(list->all[list->last].home);
        }
        list->last = (list->last > 0 ? list->last : list->count) - 1;
    }
    return 0;
}

static int restore_row(struct bins *list, const struct row_trash *row,
                       const char *to, const char *rest, struct err *e)
{
    char *path =
        to != NULL ? mem_printf("%s%s", to, rest) : mem_strdup(row->path);
    size_t cut =
        to != NULL ? (size_t)(strrchr(to, '/') - to) : home_length(list, row);
    int rv;

    path[cut] = '\0';
    rv = bring_back(row->place, cut > 0 ? path : "/", path + cut + 1, e);
    free(path);
    return rv;
}

/* As with mv, a directory that exists takes it under its old name. */
static char *destination(const char *path, const char *to)
{
    struct stat status;

    return to[strlen(to) - 1] == '/' ||
                   (stat(to, &status) == 0 && S_ISDIR(status.st_mode))
               ? mem_printf("%.*s%s", (int)(trash_below(to, to) - to), to,
                            strrchr(path, '/'))
               : mem_strdup(to);
}

/* Could `typed` be `path` as a terminal shows it, or as a keyboard gives it? */
static bool is_spelled(const char *path, const char *typed)
{
    char *shown = text_safe_string(path);
    bool result =
        strcmp(shown, typed) == 0 || spelling_is_equivalent(path, typed);

    free(shown);
    return result;
}

/* The only file that is meant, else `typed`, which is taken over. */
static char *respell(const struct rows *rows, char *typed)
{
    const char *found = NULL;

    for (size_t i = 0; i < rows->count; i++) {
        const struct row_trash *row = rows_at(rows, i);

        if (trash_below(row->path, typed) != NULL) {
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

/* A relative path starts at the current directory, not at the item. */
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

int trash_restore(struct profiledb *db, const char *path, const char *to,
                  char **where, unsigned *older, struct err *e)
{
    char *typed = mem_strndup(path, (size_t)(trash_below(path, path) - path));
    char *target;
    struct map *seen = map_new();
    struct bins list;
    struct rows rows;
    int rv = 0;

    *older = 0;
    trash_list(db, &rows);
    list = trash_load(db, "");
    typed = respell(&rows, typed);
    target = to != NULL && *typed != '\0' ? destination(typed, to) : NULL;
    *where = mem_strdup(target);
    trash_lock();
    for (size_t i = 0; i < rows.count && *typed != '\0'; i++) {
        struct row_trash *row = rows_at(&rows, i);
        const char *rest = trash_below(row->path, typed);
        char *place = mem_strdup(row->place);
        int one;

        (void)place_resolve_parents(&place);
        rest = strcmp(place, typed) == 0 ? "" : rest;
        free(place);
        if (rest == NULL || map_put_text(seen, row->path, row) != NULL) {
            *older += rest != NULL;
            continue;
        }
        if (*where == NULL) {
            *where = mem_strdup(*rest == '\0' ? row->path : typed);
        }
        one = restore_row(&list, row, target, rest, rv == 0 ? e : NULL);
        rv = rv == 0 ? one : rv;
    }
    for (size_t i = 0; i < list.count; i++) {
        trash_count(db, &list.all[i]);
    }
    trash_unlock();
    if (map_count(seen) == 0) {
        rv = refuse_unknown(&rows, path, e);
    }
    rows_close(&rows);
    trash_free_bins(list);
    map_free(seen, NULL);
    free(target);
    free(typed);
    return rv;
}
