/* SPDX-License-Identifier: MIT */
/* Keys in the table "follows", each with a `by` as its value: "top PATH", the
 * owner of a top-level name, and "dir PATH", a directory that was made for it.
 */
#include "config.h"

#include "engine/follow/follow_place.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/disk/naming.h"
#include "engine/index/profiledb.h"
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

/* Is the key `by`'s? With `may_take`, one that nobody has becomes so. */
static bool owns(struct profiledb *db, const char *kind, const char *name,
                 const struct follow_place *p, bool may_take)
{
    char *key = mem_printf("%s %s/%s", kind, p->directory, name);
    uint8_t *by = NULL;
    bool is_own = may_take;

    if (profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key), &by, NULL) ==
        0) {
        is_own = strcmp((char *)by, p->by) == 0;
    } else if (may_take) {
        profiledb_put(db, PROFILEDB_FOLLOWS, key, strlen(key), p->by,
                      strlen(p->by));
    }
    free(by);
    free(key);
    return is_own;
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
        (!is_new && !S_ISDIR(st.st_mode))) {
        rv =
            err_set(e, P2P_EEXIST,
                    _("%s exists already, and was not made by 'follow'"), path);
    } else if (is_new && (rv = profiledb_flush(db, e)) == 0) {
        (void)fd_make_dirs(p->directory);
        if (mkdir(path, 0777) < 0) {
            rv = err_set_errno(e, errno, _("cannot make %s/%s"), p->directory,
                               name);
        }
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
