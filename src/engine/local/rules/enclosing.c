/* SPDX-License-Identifier: MIT */
/* enclosing: the folders that lie around this one, and have a .p2pignore, or
 * are or were shared or served. Their patterns hold back its new files and its
 * changes too. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/metarow.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/ignore.h"

/* A row with an empty value. It outlasts the share, so that ending a share
 * publishes nothing in a folder inside it. */
#define FOLDER_KEY "shared folder %s" /* top */
/* The same by mounts_directory_id(), for a folder that has been moved. */
#define FOLDER_ID_KEY "shared folder %" PRIx64
/* The value is the symbolic link through which this folder was shared. */
#define LINK_KEY "shared through link %s" /* top */

static void note(struct profiledb *db, char *key)
{
    if (!metarow_has(db, mem_strdup(key))) {
        metarow_set(db, mem_strdup(key), "");
    }
    free(key);
}

/* A row that cannot be read counts too. Takes `key`. */
static bool may_be_noted(struct profiledb *db, char *key)
{
    const int rv =
        profiledb_get(db, PROFILEDB_META, key, strlen(key), NULL, NULL);

    free(key);
    return rv != P2P_ENOENT;
}

void rules_note_folder(struct profiledb *db, const char *top)
{
    note(db, mem_printf(FOLDER_KEY, top));
}

bool enclosing_was_shared(struct profiledb *db, const char *top)
{
    return may_be_noted(db, mem_printf(FOLDER_KEY, top));
}

void rules_note_link(struct profiledb *db, const char *link, const char *top)
{
    metarow_set(db, mem_printf(LINK_KEY, top), link);
}

/* Whether `top` is a folder that was shared from another path. */
static bool has_moved(struct profiledb *db, const char *top)
{
    const uint64_t id = mounts_directory_id(AT_FDCWD, top);

    return id != 0 && may_be_noted(db, mem_printf(FOLDER_ID_KEY, id));
}

static void add_outer(struct profiledb *db, const char *top, const char *inside,
                      bool is_moved, struct rules_outer **list)
{
    *list = mem_dup(&(struct rules_outer){*list,
                                          load_outer_rules(db, top, is_moved),
                                          mem_strdup(inside)},
                    sizeof **list);
}

/* In a directory such as /tmp, any user could have put one there. */
static bool has_patterns(const char *directory)
{
    char *path = mem_join(directory, IGNORE_FILE);
    struct stat status;
    const bool has =
        (lstat(path, &status) == 0 || misnamed_check(directory, NULL) < 0) &&
        stat(directory, &status) == 0 && (status.st_mode & S_ISVTX) == 0;

    free(path);
    return has;
}

static void add_above(struct profiledb *db, const char *path,
                      struct rules_outer **list)
{
    for (const char *at = path;
         (at = strchr(at + 1, '/')) != NULL && at[1] != '\0';) {
        char *top = mem_strndup(path, (size_t)(at - path));

        if (enclosing_was_shared(db, top)) {
            add_outer(db, top, at + 1, false, list);
        } else if (has_moved(db, top)) {
            add_outer(db, top, at + 1, true, list);
        } else if (has_patterns(top)) {
            add_outer(db, top, at + 1, false, list);
        }
        free(top);
    }
}

/* The folders around `path`: as it is written, with its links resolved, and at
 * the link through which it was shared. */
static struct rules_outer *find_outers(struct profiledb *db, const char *path,
                                       const char *real)
{
    char *link = metarow_get(db, mem_printf(LINK_KEY, path));
    struct rules_outer *list = NULL;

    if (link != NULL && *link == '/') {
        add_above(db, link, &list);
    }
    free(link);
    add_above(db, path, &list);
    if (real != NULL && strcmp(real, path) != 0) {
        add_above(db, real, &list);
    }
    return list;
}

/* Frees the first of the list, and returns the rest. */
static struct rules_outer *drop(struct rules_outer *o)
{
    struct rules_outer *next = o->next;

    rules_free(o->rules);
    free(o->inside);
    free(o);
    return next;
}

/* An unusable .p2pignore freezes the folders below it too. */
static int check(const struct rules_outer *o, struct err *e)
{
    const struct rules_directory *d = patterns_parent(o->rules, o->inside);

    while (d != NULL && d->problem == NULL) {
        d = d->parent;
    }
    return d != NULL ? err_set(e, P2P_EINVAL, "%s", d->problem)
                     : rules_check(o->rules, e);
}

void enclosing_open(struct rules *r)
{
    char *real = realpath(r->top, NULL);

    if (r->setup.remembers) {
        rules_note_folder(r->setup.db, r->top);
        rules_note_folder(r->setup.db, real != NULL ? real : r->top);
        note(r->setup.db,
             mem_printf(FOLDER_ID_KEY, mounts_directory_id(r->fd, "")));
    }
    r->outers = find_outers(r->setup.db, r->top, real);
    for (struct rules_outer **o = &r->outers; *o != NULL;) {
        /* The user has named a directory that these patterns ignore. */
        if (rules_ask_private((*o)->rules, (*o)->inside, true, false) ==
            LEFTOUT_IGNORED) {
            *o = drop(*o);
            continue;
        }
        if (r->err.code == 0) {
            (void)check(*o, &r->err);
        }
        o = &(*o)->next;
    }
    free(real);
}

void enclosing_close(struct rules *r)
{
    while (r->outers != NULL) {
        r->outers = drop(r->outers);
    }
}

struct rules_match enclosing_match(const struct rules *r, const char *path,
                                   bool is_directory)
{
    struct rules_match all = {0};

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        char *outer_path = mem_join(o->inside, path);
        const struct rules_match m =
            patterns_match(o->rules, outer_path, is_directory);

        if (m.ignored != PRIVACY_NONE) {
            all.ignored = PRIVACY_SPARING;
            all.length = strlen(path);
        }
        all.is_listed |= m.is_listed;
        all.is_traversed |= m.is_traversed;
        free(outer_path);
    }
    return all;
}

bool enclosing_match_moved(const struct rules *r, const char *path,
                           bool is_directory, struct rules_match *m)
{
    bool is_moved = false;

    for (const struct rules_outer *o = r->outers; o != NULL && !is_moved;
         o = o->next) {
        char *outer_path = mem_join(o->inside, path);

        is_moved = moved_match(o->rules, outer_path, is_directory, m);
        free(outer_path);
    }
    return is_moved;
}

/* Without directory ids, only the name tells after this folder has moved. */
static bool may_have_moved(struct rules *r)
{
    return patterns_id(r, r->root) == 0 && !rules_were_stored(r);
}

bool enclosing_hid_published(struct rules *r, const char *path,
                             bool is_directory)
{
    bool is_hidden = false;

    for (const struct rules_outer *o = r->outers; o != NULL && !is_hidden;
         o = o->next) {
        char *outer_path;

        if (!moved_knows_name(o->rules, path) || !ask_is_published(r, path)) {
            continue;
        }
        outer_path = mem_join(o->inside, path);
        is_hidden =
            (moved_knows_place(o->rules, outer_path) || may_have_moved(r)) &&
            moved_match(o->rules, outer_path, is_directory,
                        &(struct rules_match){0});
        free(outer_path);
    }
    return is_hidden;
}

int rules_check_swept(struct profiledb *db, const char *path, struct err *e)
{
    char *parent = mem_strndup(path, (size_t)(strrchr(path, '/') - path));
    char *real = realpath(path, NULL);
    struct stat status;
    const bool is_directory =
        stat(path, &status) == 0 && S_ISDIR(status.st_mode);
    enum leftout_cause cause;
    int rv = 0;

    /* The user has in effect shared the parent, so its patterns go on applying
     * to the directories that are swept in. */
    rules_note_folder(db, parent);
    cause = rules_lies_in_secret(parent) ? LEFTOUT_SECRET : LEFTOUT_NONE;
    for (struct rules_outer *o = find_outers(db, path, real); o != NULL;
         o = drop(o)) {
        if (cause == LEFTOUT_NONE && rv == 0) {
            cause = rules_ask_private(o->rules, o->inside, is_directory, false);
            rv = rules_is_private(cause) ? 0 : check(o, e);
        }
    }
    free(real);
    free(parent);
    if (!rules_is_private(cause)) {
        return rv;
    }
    return err_set(
        e, RULES_EPRIVATE,
        _("Left out: %s (%s). It is shared only if you name it alone."), path,
        leftout_reason(cause));
}
