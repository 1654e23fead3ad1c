/* SPDX-License-Identifier: MIT */
/* enclosing: the folders that lie around this one, and have a .p2pignore, or
 * are or were shared or served. Their patterns hold back its new files and its
 * changes too. */
#include "config.h"

#include "engine/local/rules/enclosing.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/misnamed.h"
#include "engine/local/rules/noted.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/ruleset.h"
#include "util/mem.h"
#include "wire/ignore.h"

static void add_outer(struct profiledb *db, const char *top, const char *inside,
                      struct rules_outer **list)
{
    *list = mem_dup(&(struct rules_outer){*list, ruleset_load_outer(db, top),
                                          mem_strdup(inside)},
                    sizeof **list);
}

/* In a directory such as /tmp, any user could have put one there. A failed read
 * does not show that there is none. */
static bool has_patterns(const char *directory)
{
    char *path = mem_join(directory, IGNORE_FILE);
    struct stat status;
    const bool may_exist = lstat(path, &status) == 0 || errno == EIO;
    const bool has = (may_exist || misnamed_check(directory, NULL) < 0) &&
                     stat(directory, &status) == 0 &&
                     (status.st_mode & S_ISVTX) == 0;

    free(path);
    return has;
}

void enclosing_add_above(struct profiledb *db, const char *path,
                         struct rules_outer **list)
{
    for (const char *at = path;
         (at = strchr(at + 1, '/')) != NULL && at[1] != '\0';) {
        char *top = mem_strndup(path, (size_t)(at - path));

        if (noted_was_shared(db, top) || has_patterns(top) ||
            rules_get_patterns_state(db, top) != LASTIGNORE_NONE) {
            add_outer(db, top, at + 1, list);
        }
        free(top);
    }
}

/* Add the folders around `path`: as it is written, with its links resolved, and
 * at the link through which it was shared. Returns 0, or P2P_EIO if some may be
 * missing. */
static int find_outers(struct profiledb *db, const char *path, const char *real,
                       struct rules_outer **list, struct err *e)
{
    char *link;
    const int rv = noted_link(db, path, &link, e);

    if (link != NULL && *link == '/') {
        enclosing_add_above(db, link, list);
    }
    free(link);
    enclosing_add_above(db, path, list);
    if (real != NULL && strcmp(real, path) != 0) {
        enclosing_add_above(db, real, list);
    }
    return rv;
}

int enclosing_check(const struct rules_outer *o, struct err *e)
{
    const struct rules_directory *d = directories_parent(o->rules, o->inside);

    while (d != NULL && d->problem == NULL) {
        d = d->parent;
    }
    return d != NULL ? err_set(e, P2P_EINVAL, "%s", d->problem)
                     : rules_check(o->rules, e);
}

/* A directory that is not shared has no scan that would store its last text. */
static void remember_text(const struct rules *outer)
{
    char *last = rules_recall_patterns(outer->setup.db, outer->top);
    const char *text = outer->root->text;

    if (outer->state == LASTIGNORE_PRESENT &&
        strcmp(text, last != NULL ? last : "") != 0) {
        rules_remember_patterns(outer->setup.db, outer->top, text);
    }
    free(last);
}

void enclosing_open(struct rules *r)
{
    char *real = realpath(r->top, NULL);

    if (r->setup.remembers) {
        rules_note_folder(r->setup.db, r->top);
        rules_note_folder(r->setup.db, real != NULL ? real : r->top);
    }
    (void)find_outers(r->setup.db, r->top, real, &r->outers, &r->err);
    for (struct rules_outer **o = &r->outers; *o != NULL;) {
        /* The user has named a directory that these patterns ignore. */
        if (rules_ask_private((*o)->rules, (*o)->inside, true, false) ==
            LEFTOUT_IGNORED) {
            *o = ruleset_drop_outer(*o);
            continue;
        }
        patterns_check_last_texts(
            (*o)->rules, directories_parent((*o)->rules, (*o)->inside));
        if (r->err.code == 0) {
            (void)enclosing_check(*o, &r->err);
        }
        if (r->setup.remembers) {
            remember_text((*o)->rules);
        }
        (*o)->rules->inner = r;
        o = &(*o)->next;
    }
    free(real);
}
