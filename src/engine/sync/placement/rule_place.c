/* SPDX-License-Identifier: MIT */
/* Keys in the table "follows":
 *
 *   "top PATH"   the id of the member who owns this top-level name
 *   "dir PATH"   the same for a directory of ours on a file system that cannot
 *                store our extended attribute (the "mark", xattr_tag.h)
 */
#include "config.h"

#include "engine/sync/placement/rule_place.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/naming.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/place.h"
#include "engine/local/store/provenance.h"
#include "engine/local/update/plan.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/placement/listed_files.h"
#include "engine/sync/path_check/path_root.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

const char rule_place_lane[] = "rules";

char *rule_place_component(const char *name)
{
    char *out = mem_strdup(name);

    for (char *at = out; *at != '\0'; at++) {
        if (*at == '/' || (at == out && *at == '.')) {
            *at = '_';
        }
    }
    return out;
}

/* Whether `key` has this value. With `may_take`, a missing key is stored with
 * the value, and the result is true. Frees `key`. */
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

static int check_disk(struct profiledb *db, const struct rule_place *p,
                      struct err *e)
{
    return mounts_is_below(p->directory, p->top)
               ? path_root_check_disk(db, p->top, e)
               : 0;
}

/* ---- The directories of served files ------------------------------------ */

static int refuse(const char *path, struct err *e)
{
    return err_set(e, P2P_EOCCUPIED,
                   _("%s exists already, with other content; --adopt uses "
                     "what matches, and keeps the rest"),
                   path);
}

/* Mark the directory at `path` as ours, if it is empty, has only files that are
 * served below `served`, or is adopted. A directory with an item's mark belongs
 * to that item. */
static int claim(struct profiledb *db, const struct rule_place *p,
                 const char *path, const char *served, struct err *e)
{
    static const struct xattr_tag own = {.version = "follow"};
    const char *name = strrchr(path, '/') + 1;
    char *parent = mem_strndup(path, (size_t)(name - path));
    const int dir = open(parent, O_PATH | O_CLOEXEC);
    struct xattr_tag found;
    const bool is_marked = xattr_tag_read(dir, name, &found);
    const bool takes_row = !is_marked && !xattr_tag_is_possible(dir, name);
    const bool is_ours =
        takes_row ? has_value(db, mem_printf("dir %s", path), p->by, false)
                  : memcmp(&found, &own, sizeof own) == 0;
    int rv = 0;

    if (!is_ours && !p->adopts && place_has_entries(path)) {
        rv = p->known == NULL ? P2P_EAGAIN
             : is_marked || !listed_files_has_only_served(p->known, path,
                                                          p->author, served)
                 ? refuse(path, e)
                 : 0;
    }
    if (!is_ours && rv == 0 && takes_row) {
        (void)has_value(db, mem_printf("dir %s", path), p->by, true);
    } else if (!is_ours && rv == 0) {
        xattr_tag_write(dir, name, &own);
    }
    fd_close(dir);
    free(parent);
    return rv;
}

/* The directory is claimed only if a rule has put the file there. `get` may put
 * a served file anywhere, but names it after its item, not after the last
 * component of its served path. */
int rule_place_check(struct profiledb *db, const struct manifest *m,
                     struct rule_place *p, struct err *e)
{
    const char *slash =
        m->served_path != NULL ? strrchr(m->served_path, '/') : NULL;
    int rv = check_disk(db, p, e);

    if (rv == 0 && slash != NULL && text_equal(slash + 1, p->file_name) &&
        mounts_is_below(p->directory, p->top) &&
        strcmp(p->directory, p->top) != 0) {
        char *served =
            mem_strndup(m->served_path, (size_t)(slash - m->served_path));

        rv = claim(db, p, p->directory, served, e);
        free(served);
    }
    return rv;
}

static int move_aside(struct rule_place *p, const char *name, bool is_directory,
                      const char *word, struct err *e)
{
    const int dir = open(p->directory, O_PATH | O_CLOEXEC);
    const time_t now = (time_t)(clock_wall_ms() / 1000);
    char date[TRASH_DATE_MAX] = "";
    struct tm local;
    int rv = 0;

    if (clock_localtime(&now, &local) != NULL) {
        (void)strftime(date, sizeof date, "%Y-%m-%d", &local);
    }
    p->aside = plan_move_aside(dir, name, is_directory, word, date);
    if (p->aside != NULL) {
        p->cleared = mem_join(p->directory, name);
    } else {
        rv = err_set_errno(e, errno, _("cannot update %s/%s"), p->directory,
                           name);
    }
    fd_close(dir);
    return rv;
}

/* Make room for the path component `name`: rename withdrawn downloads that are
 * there. Anything else at the last component is left for the download to
 * judge. */
static int clear_way(struct rule_place *p, const char *name, bool is_last,
                     struct err *e)
{
    char *path = mem_join(p->directory, name);
    struct stat st;
    int rv = 0;

    if (lstat(path, &st) < 0 || (!is_last && S_ISDIR(st.st_mode))) {
        rv = 0;
    } else if (p->known == NULL) {
        rv = P2P_EAGAIN;
    } else if (listed_files_has_only_withdrawn(p->known, path)) {
        rv = move_aside(p, name, S_ISDIR(st.st_mode), "withdrawn", e);
    } else if (!is_last) {
        rv = p->adopts ? move_aside(p, name, false, "my changes", e)
                       : refuse(path, e);
    }
    free(path);
    return rv;
}

static int enter(struct profiledb *db, struct rule_place *p, const char *name,
                 const char *served, struct err *e)
{
    char *path = mem_join(p->directory, name);
    int rv;

    (void)fd_make_dirs(p->directory);
    rv = mkdir(path, 0777) < 0 && errno != EEXIST
             ? err_set_errno(e, errno, _("cannot make %s/%s"), p->directory,
                             name)
             : claim(db, p, path, served, e);
    free(p->directory);
    p->directory = path;
    return rv;
}

/* ---- A new item --------------------------------------------------------- */

static bool owns(struct profiledb *db, const char *name,
                 const struct rule_place *p, bool may_take)
{
    return has_value(db, mem_printf("top %s/%s", p->directory, name), p->by,
                     may_take);
}

/* Whether the item at `relative` would replace a withdrawn original of the
 * user's, or lie inside one. An original that contains the rule's directory
 * counts only if the path exists, so it may still get new files. */
static bool overlaps_original(struct profiledb *db, const struct rule_place *p,
                              const char *relative)
{
    const size_t end =
        place_exists(p->directory, relative) ? 0 : strlen(p->directory);
    char *path = mem_join(p->directory, relative);
    bool overlaps = false;

    while (!overlaps && strlen(path) > end) {
        overlaps = provenance_is_original(db, path, p->by);
        *strrchr(path, '/') = '\0';
    }
    free(path);
    return overlaps;
}

/* Claim the top-level `*name`, or replace it by "NAME (bob).EXT" if it belongs
 * to another member. If the profile with the owners was lost, only an existing
 * "NAME (bob)" on the disk shows that bob came second. */
static int claim_top(struct profiledb *db, const struct rule_place *p,
                     const char *relative, char **name, bool is_file,
                     struct err *e)
{
    const char *dot = is_file ? strrchr(*name + 1, '.') : NULL;
    size_t stem = dot != NULL ? (size_t)(dot - *name) : strlen(*name);
    char *user = rule_place_component(p->user);
    char *second =
        mem_printf("%.*s (%s)%s", (int)stem, *name, user, *name + stem);

    free(user);
    if ((p->adopts || !overlaps_original(db, p, relative)) &&
        owns(db, *name, p,
             !place_exists(p->directory, *name) ||
                 (!p->has_namesake && !place_exists(p->directory, second)))) {
        free(second);
        return 0;
    }
    free(*name);
    *name = second;
    return owns(db, second, p, true)
               ? 0
               : err_set(e, P2P_EEXIST, _("%s/%s belongs to another member"),
                         p->directory, second);
}

bool rule_place_has_given(struct profiledb *db, const char *directory,
                          const char *name)
{
    char *key = mem_printf("top %s/%s", directory, name);
    const int rv =
        profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key), NULL, NULL);

    free(key);
    return rv == 0;
}

static const char *path_of(const struct manifest *m)
{
    return m->served_path != NULL ? m->served_path : naming_usual(m);
}

static char *first_component(const char *path)
{
    char *name = mem_strndup(path, strcspn(path, "/")), *safe;

    if (name_escape_is_harmless(name)) {
        return name;
    }
    safe = name_escape_name(name);
    free(name);
    return safe;
}

char *rule_place_top_name(const struct manifest *m)
{
    return first_component(path_of(m));
}

bool rule_place_is_at(const struct manifest *m, const char *relative)
{
    const char *path = path_of(m);

    for (const char *at = path;; at += strcspn(at, "/") + 1) {
        char *name = first_component(at);
        const size_t length = strlen(name), end = strcspn(relative, "/");
        const bool is_same =
            strncmp(relative, name, length) == 0 &&
            (end == length ||
             (at == path && strncmp(relative + length, " (", 2) == 0));
        const bool is_last = strchr(at, '/') == NULL;

        free(name);
        if (is_last && at != path && naming_is_escaped(relative, at)) {
            return true;
        }
        if (!is_same || is_last || relative[end] == '\0') {
            return is_same && is_last && relative[end] == '\0';
        }
        relative += end + 1;
    }
}

int rule_place_prepare(struct profiledb *db, const struct manifest *m,
                       struct rule_place *p, struct err *e)
{
    const char *path = path_of(m);
    int rv = check_disk(db, p, e);

    for (const char *at = path; rv == 0; at += strcspn(at, "/") + 1) {
        size_t length = strcspn(at, "/");
        char *name = first_component(at), *served;
        bool is_last = at[length] == '\0';

        if (at == path) {
            rv = claim_top(db, p, path, &name, is_last && !m->is_directory, e);
        }
        rv = rv == 0 ? clear_way(p, name, is_last, e) : rv;
        if (is_last) {
            free(p->file_name);
            p->file_name = name;
            break;
        }
        served = mem_strndup(path, (size_t)(at - path) + length);
        rv = rv == 0 ? enter(db, p, name, served, e) : rv;
        free(served);
        free(name);
    }
    if (rv == P2P_EAGAIN) {
        mem_set_string(&p->directory, p->top);
    }
    return rv;
}
