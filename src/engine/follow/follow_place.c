/* SPDX-License-Identifier: MIT */
/* Keys in the table "follows", each with a `by` as its value: "top PATH", the
 * owner of a top-level name, and "dir PATH", a directory that was made for it.
 * "disk PATH" has the identity of the disk of a rule's directory.
 */
#include "config.h"

#include "engine/follow/follow_place.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/disk/beneath.h"
#include "engine/disk/mark.h"
#include "engine/disk/mounts.h"
#include "engine/disk/naming.h"
#include "engine/index/profiledb.h"
#include "engine/store/place.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/standin.h"
#include "util/text.h"
#include "wire/manifest.h"

char *follow_place_component(const char *name)
{
    char *out = mem_strdup(name);

    for (char *at = out; *at != '\0'; at++) {
        if (*at == '/' || (at == out && *at == '.')) {
            *at = '_';
        }
    }
    return out;
}

/* Has `key`, which is taken, this value? With `may_take`, a new one gets it. */
static bool has_value(struct profiledb *db, char *key, const char *value,
                      bool may_take)
{
    uint8_t *found = NULL;
    bool result = may_take;

    if (profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key), &found, NULL) ==
        0) {
        result = strcmp((char *)found, value) == 0;
    } else if (may_take) {
        profiledb_put(db, PROFILEDB_FOLLOWS, key, strlen(key), value,
                      strlen(value));
    }
    free(found);
    free(key);
    return result;
}

static bool owns(struct profiledb *db, const char *kind, const char *name,
                 const struct follow_place *p, bool may_take)
{
    return has_value(db, mem_printf("%s %s/%s", kind, p->directory, name),
                     p->by, may_take);
}

/* The nearest directory that exists counts. The profile's own disk is never
 * another, though some file systems get a new identity at each boot. */
static uint64_t disk_of(struct profiledb *db, const char *directory)
{
    char *path = mem_printf("/.%s", directory);
    uint64_t disk;
    int fd;

    while ((fd = open(path, O_PATH | O_CLOEXEC)) < 0 && strlen(path) > 2) {
        *strrchr(path, '/') = '\0';
    }
    disk = mounts_id(fd, "") == mounts_id(AT_FDCWD, profiledb_dir(db))
               ? 0
               : mounts_identity(fd);
    fd_close(fd);
    free(path);
    return disk;
}

static bool is_on_its_disk(struct profiledb *db, const char *directory)
{
    const uint64_t disk = disk_of(db, directory);
    char *key = mem_printf("disk %s", directory);
    char *value = mem_printf("%" PRIx64, disk);
    uint8_t *stored = NULL;
    const bool is_same =
        profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key), &stored, NULL) <
            0 ||
        mounts_is_same(strtoull((char *)stored, NULL, 16), disk);

    if (is_same && !text_equal((char *)stored, value)) {
        profiledb_put(db, PROFILEDB_FOLLOWS, key, strlen(key), value,
                      strlen(value));
    }
    free(stored);
    free(value);
    free(key);
    return is_same;
}

/* A directory that holds nothing is taken; with `takes_any`, each. */
static bool has_mark(const char *path, bool takes_any)
{
    static const struct mark own = {.version = "follow"};
    const char *name = strrchr(path, '/') + 1;
    char *parent = mem_strndup(path, (size_t)(name - path));
    int dir = open(parent, O_PATH | O_CLOEXEC);
    int top = beneath_open(dir, name, O_PATH | O_DIRECTORY, 0);
    struct mark found;
    bool result = top >= 0 && (mark_read(dir, name, &found)
                                   ? memcmp(&found, &own, sizeof own) == 0
                                   : !mark_is_possible(dir, name));

    if (top >= 0 && !result && (takes_any || !place_has_entries(path))) {
        mark_write(dir, name, &own);
        result = true;
    }
    fd_close(top);
    fd_close(dir);
    free(parent);
    return result;
}

static void mark_again(void *unused, const struct profiledb_row *row)
{
    (void)unused;
    (void)has_mark((const char *)row->key + strlen("dir "), true);
}

bool follow_place_begin(struct profiledb *db, const char *directory)
{
    place_note(db, directory);
    return place_check_mounted(db, directory, &(struct err){0}) == 0 &&
           !is_on_its_disk(db, directory);
}

void follow_place_accept(struct profiledb *db, const char *directory)
{
    char *disk = mem_printf("disk %s", directory);
    char *made = mem_printf("dir %s/", directory);

    profiledb_delete(db, PROFILEDB_FOLLOWS, disk, strlen(disk));
    (void)is_on_its_disk(db, directory);
    (void)profiledb_each(db, PROFILEDB_FOLLOWS, made, strlen(made), mark_again,
                         NULL); /* a copy may lack the marks */
    free(made);
    free(disk);
}

static int refuse_foreign(const char *path, struct err *e)
{
    return err_set(e, P2P_EEXIST,
                   _("%s exists already, and was not made by 'follow'"), path);
}

int follow_place_check_top(struct profiledb *db, const char *directory,
                           struct err *e)
{
    if (place_check_mounted(db, directory, e) < 0) {
        return P2P_ENOENT;
    }
    if (!is_on_its_disk(db, directory)) {
        return err_set(e, P2P_ENOENT,
                       _("%s is on another disk than before; 'follow' without "
                         "--once accepts that"),
                       directory);
    }
    return access(directory, W_OK | X_OK) < 0 && errno != ENOENT
               ? err_set_errno(e, errno, _("cannot write %s"), directory)
               : 0;
}

int follow_place_check(struct profiledb *db, const struct follow_place *p,
                       struct err *e)
{
    struct err top = {0};

    if (mounts_is_below(p->directory, p->top) &&
        follow_place_check_top(db, p->top, &top) == P2P_ENOENT) {
        *e = top;
        return P2P_ENOENT;
    }
    return strcmp(p->directory, p->top) != 0 &&
                   has_value(db, mem_printf("dir %s", p->directory), p->by,
                             false) &&
                   !has_mark(p->directory, false)
               ? refuse_foreign(p->directory, e)
               : 0;
}

/* Replaces `*name` by "NAME (bob).EXT" if it is another member's. */
static int claim_top(struct profiledb *db, const struct follow_place *p,
                     char **name, bool is_file, struct err *e)
{
    const char *dot = is_file ? strrchr(*name + 1, '.') : NULL;
    size_t stem = dot != NULL ? (size_t)(dot - *name) : strlen(*name);
    char *user, *second;

    if (owns(db, "top", *name, p, true)) {
        return 0;
    }
    user = follow_place_component(p->user);
    second = mem_printf("%.*s (%s)%s", (int)stem, *name, user, *name + stem);
    free(user);
    free(*name);
    *name = second;
    return owns(db, "top", second, p, true)
               ? 0
               : err_set(e, P2P_EEXIST, _("%s/%s belongs to another member"),
                         p->directory, second);
}

/* It is noted before it is made: a crash leaves none that looks foreign. */
static int enter(struct profiledb *db, struct follow_place *p, const char *name,
                 struct err *e)
{
    char *path = mem_printf("%s/%s", p->directory, name);
    struct stat st;
    bool is_new = lstat(path, &st) < 0;
    int rv = 0;

    if (!owns(db, "dir", name, p, is_new) ||
        (!is_new && !has_mark(path, false))) {
        rv = refuse_foreign(path, e);
    } else if (is_new && (rv = profiledb_flush(db, e)) == 0) {
        (void)fd_make_dirs(p->directory);
        if (mkdir(path, 0777) < 0) {
            rv = err_set_errno(e, errno, _("cannot make %s/%s"), p->directory,
                               name);
        }
        (void)has_mark(path, false);
    }
    free(p->directory);
    p->directory = path;
    return rv;
}

int follow_place_prepare(struct profiledb *db, const struct manifest *m,
                         struct follow_place *p, struct err *e)
{
    const char *at = m->served_path != NULL ? m->served_path : naming_usual(m);
    int rv = 0;

    for (bool is_top = true; rv == 0; is_top = false) {
        size_t length = strcspn(at, "/");
        char *name = mem_strndup(at, length);
        bool is_last = at[length] == '\0';

        if (!standin_is_harmless(name)) {
            char *safe = standin_name(name);

            free(name);
            name = safe;
        }
        if (is_top) {
            rv = claim_top(db, p, &name, is_last && !m->is_directory, e);
        }
        if (is_last) {
            p->file_name = name;
            break;
        }
        rv = rv == 0 ? enter(db, p, name, e) : rv;
        free(name);
        at += length + 1;
    }
    return rv;
}
