/* SPDX-License-Identifier: MIT */
/* named_path: judges a path that a command names. Such a path belongs to no
 * folder, so the directories above it are asked. Declared in rules.h. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/enclosing.h"
#include "engine/local/rules/lines.h"
#include "engine/local/rules/noted.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/ruleset.h"
#include "util/mem.h"

/* One spelling of the named path, and the folders around it. */
struct named_entry {
    const char *path;
    bool is_directory;
    /* Nearest first. The first is always the entry's own directory. */
    struct rules_outer *outers;
};

/* Returns "" for an entry of the root directory; free(). */
static char *parent_of(const char *path)
{
    return mem_strndup(path, (size_t)(strrchr(path, '/') - path));
}

/* The entry's own directory may have no patterns that count, but it is still
 * needed to recognize a secret. */
static struct rules_outer *load_outers(struct profiledb *db, const char *path)
{
    struct rules_outer *list = NULL;

    enclosing_add_above(db, path, &list);
    if (list == NULL || strchr(list->inside, '/') != NULL) {
        char *parent = parent_of(path);
        const struct rules_outer own = {
            .next = list,
            .rules = ruleset_load(
                *parent != '\0' ? parent : "/",
                &(struct rules_setup){.patterns = "", .keeps_kept = true}),
            .inside = mem_strdup(strrchr(path, '/') + 1)};

        list = mem_dup(&own, sizeof own);
        free(parent);
    }
    return list;
}

static enum leftout_cause ask(const struct named_entry *x,
                              const struct rules_outer *o)
{
    if (x->is_directory && rules_is_private_here(o->rules, o->inside)) {
        return LEFTOUT_IGNORED;
    }
    return rules_ask_private(o->rules, o->inside, x->is_directory, false);
}

static enum leftout_cause ask_about_parent(const struct rules_outer *o)
{
    char *parent = parent_of(o->inside);
    const enum leftout_cause cause =
        rules_ask_private(o->rules, parent, true, false);

    free(parent);
    return cause;
}

/* Only the outermost folder sees all '!' lines above the entry, and all
 * directories in which it lies. */
static bool is_secret(const struct named_entry *x)
{
    const struct rules_outer *o = x->outers;

    while (o->next != NULL) {
        o = o->next;
    }
    return ask(x, o) == LEFTOUT_SECRET ||
           (rules_lies_in_secret(x->path) &&
            !patterns_name(o->rules, o->inside, x->is_directory));
}

/* As in a shared folder, a '!' line in the entry's own directory overrides the
 * patterns above it. If that directory is private as a whole, the line must
 * spell out the name. */
static enum leftout_cause judge(const struct named_entry *x)
{
    const struct rules_outer *own = x->outers;
    const struct rules_match m =
        lines_match(own->rules, own->inside, x->is_directory);
    const bool is_included = m.is_included && !m.is_traversed;
    enum leftout_cause cause = ask(x, own);

    if (cause == LEFTOUT_NONE &&
        patterns_name(own->rules, own->inside, x->is_directory)) {
        return LEFTOUT_NONE;
    }
    for (const struct rules_outer *o = own;;) {
        if (rules_is_private(cause) && cause != LEFTOUT_SECRET) {
            return cause;
        }
        o = o->next;
        if (o == NULL) {
            return is_secret(x) ? LEFTOUT_SECRET : LEFTOUT_NONE;
        }
        cause = is_included ? ask_about_parent(o) : ask(x, o);
    }
}

/* A .p2pignore does not count in a directory such as /tmp. And where the file
 * is lost, a new one with a single line would end its last patterns. */
static bool may_advise_line(const struct named_entry *x)
{
    struct stat status;

    for (const struct rules_outer *o = x->outers; o != NULL; o = o->next) {
        struct rules_directory *d = directories_parent(o->rules, o->inside);

        if (patterns_load(o->rules, d)->is_remembered) {
            return false;
        }
    }
    return strrchr(x->path, '/') != x->path &&
           stat(x->outers->rules->top, &status) == 0 &&
           (status.st_mode & S_ISVTX) == 0;
}

/* Does nothing if an earlier spelling has settled the verdict. */
static void judge_spelling(struct profiledb *db, const char *path,
                           bool is_directory, struct rules_named *out)
{
    struct named_entry x = {path, is_directory, NULL};

    if (out->cause != LEFTOUT_NONE || out->err.code != 0) {
        return;
    }
    x.outers = load_outers(db, path);
    out->cause = judge(&x);
    if (out->cause != LEFTOUT_NONE) {
        out->path = mem_strdup(path);
        out->accepts_line = may_advise_line(&x);
    }
    for (; x.outers != NULL; x.outers = ruleset_drop_outer(x.outers)) {
        if (out->cause == LEFTOUT_NONE && out->err.code == 0) {
            (void)enclosing_check(x.outers, &out->err);
        }
    }
}

/* Whether an absolute path has no empty component, and no "." or "..". */
static bool is_normal(const char *path)
{
    char *closed = mem_printf("%s/", path);
    const bool is = strstr(closed, "//") == NULL &&
                    strstr(closed, "/./") == NULL &&
                    strstr(closed, "/../") == NULL;

    free(closed);
    return is;
}

void rules_ask_named(struct profiledb *db, const char *path,
                     struct rules_named *out)
{
    char *real = realpath(path, NULL), *link = NULL;
    struct stat status;

    *out = (struct rules_named){0};
    if (real != NULL && is_normal(real) && stat(real, &status) == 0) {
        const bool is_directory = S_ISDIR(status.st_mode);

        judge_spelling(db, real, is_directory, out);
        if (strcmp(path, real) != 0 && is_normal(path)) {
            judge_spelling(db, path, is_directory, out);
        }
        if (noted_link(db, path, &link, &out->err) == 0 && link != NULL &&
            *link == '/' && is_normal(link)) {
            judge_spelling(db, link, is_directory, out);
        }
    }
    free(link);
    free(real);
}

bool rules_is_asked_for(struct rules *r, const char *path, bool is_directory)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    bool is_asked_for = patterns_name(r, path, is_directory);

    if (!lines_match(r, path, is_directory).is_included ||
        rules_ask_private(r, path, is_directory, false) != LEFTOUT_NONE) {
        return false;
    }
    /* "!.z*" asks for hidden names, while "!*.jpg" only happens to match one,
     * and would match it without its dot too. */
    if (!is_asked_for && name[0] == '.') {
        char *visible =
            mem_printf("%.*s_%s", (int)(name - path), path, name + 1);

        is_asked_for = !lines_match(r, visible, is_directory).is_included;
        free(visible);
    }
    return is_asked_for;
}
