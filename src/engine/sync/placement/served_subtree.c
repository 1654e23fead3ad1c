/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/placement/served_subtree.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/sync/transfer/filelist.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/path_tree.h"
#include "util/spelling.h"
#include "wire/manifest.h"

struct served_subtree {
    char *prefix;
    char *path;         /* with a last slash; or NULL */
    struct map *chosen; /* a set of "BY/NAME"; NULL: all */
    struct map *lost;   /* "BY/NAME" -> NAME */
    char *misplaced;    /* the first item whose listed path is false; or NULL */
};

struct served_subtree *served_subtree_new(const char *prefix, const char *path)
{
    const struct served_subtree s = {
        .prefix = mem_strdup(prefix),
        .path = path != NULL ? mem_printf("%s/", path) : NULL,
        .lost = map_new()};

    return mem_dup(&s, sizeof s);
}

void served_subtree_free(struct served_subtree *s)
{
    if (s != NULL) {
        free(s->prefix);
        free(s->path);
        free(s->misplaced);
        map_free(s->chosen, NULL);
        map_free(s->lost, free);
        free(s);
    }
}

char *served_subtree_name(const struct served_subtree *s)
{
    const char *prefix = s->path != NULL ? s->path : s->prefix;

    return path_tree_label(prefix, 0,
                           strchr(prefix, '/') != NULL ? strlen(prefix) : 0);
}

bool served_subtree_has_path(const struct served_subtree *s)
{
    return s->path != NULL;
}

const char *served_subtree_prefix(const struct served_subtree *s)
{
    return s->prefix;
}

void served_subtree_add(struct served_subtree *s, const char *by,
                        const char *name)
{
    char *key = mem_join(by, name);

    if (s->chosen == NULL) {
        s->chosen = map_new();
    }
    (void)map_put_text(s->chosen, key, s);
    free(key);
}

static int choose_named(struct served_subtree *s, const struct catalog *k,
                        const char *names, struct err *e)
{
    char *lines = mem_strdup(names);

    for (char *rest = lines; rest != NULL && e->code == 0;) {
        const struct catalog_file *f =
            catalog_choose(k, strsep(&rest, "\n"), e);

        if (f != NULL) {
            served_subtree_add(s, f->by, f->name);
        }
    }
    free(lines);
    return e->code;
}

static bool is_listed_below(const struct catalog_file *f, const char *prefix)
{
    return f != NULL && f->path != NULL && path_tree_is_below(f->path, prefix);
}

int served_subtree_choose(struct served_subtree *s, const struct catalog *k,
                          const char *names, struct err *e)
{
    const struct catalog_file *f;

    if (names != NULL) {
        return choose_named(s, k, names, e);
    }
    if (strchr(s->prefix, '/') != NULL) {
        for (size_t at = 0; (f = catalog_next(k, &at)) != NULL;) {
            if (f->publisher != NULL && is_listed_below(f, s->prefix)) {
                served_subtree_add(s, f->by, f->name);
            }
        }
    }
    for (size_t at = 0; (f = catalog_next(k, &at)) != NULL;) {
        if (f->publisher != NULL && served_subtree_covers(s, f->by, f->name)) {
            return 0;
        }
    }
    return err_set(e, P2P_ENOENT, "%s",
                   _("there is no such file; 'ls GROUP' shows all"));
}

static bool is_chosen(const struct served_subtree *s, const char *by,
                      const char *name)
{
    char *key = mem_join(by, name);
    const bool is = map_get_text(s->chosen, key) != NULL;

    free(key);
    return is;
}

bool served_subtree_covers(const struct served_subtree *s, const char *by,
                           const char *name)
{
    if (s == NULL) {
        return true;
    }
    if (s->path != NULL) {
        return catalog_paths_may_be_below(name, s->prefix);
    }
    return s->chosen != NULL ? is_chosen(s, by, name)
                             : path_tree_is_below(name, s->prefix);
}

bool served_subtree_contains(const struct served_subtree *s,
                             const struct manifest *m)
{
    char *listed;
    bool contains;

    if (s == NULL || s->path == NULL) {
        return true;
    }
    listed = name_escape_path(m->served_path != NULL ? m->served_path : "");
    contains = path_tree_is_below(listed, s->path);
    free(listed);
    return contains;
}

bool served_subtree_admits(struct served_subtree *s, struct core *c,
                           const char *group, const struct manifest *m)
{
    const struct catalog *k;
    char hash[CARD_HASH_SIZE];

    if (served_subtree_contains(s, m)) {
        return true;
    }
    k = filelist_loaded(c->files, group);
    hex_encode(m->hash, MANIFEST_HASH, hash);
    if (s->misplaced == NULL && k != NULL &&
        is_listed_below(catalog_get(k, hash), s->path)) {
        s->misplaced = mem_strdup(m->name);
    }
    return false;
}

void served_subtree_set_lost(struct served_subtree *s, const char *by,
                             const char *name, bool is_lost)
{
    if (s != NULL) {
        char *key = mem_join(by, name);

        free(is_lost ? map_put_text(s->lost, key, spelling_shown(name))
                     : map_remove_text(s->lost, key));
        free(key);
    }
}

char *served_subtree_describe_lost(const struct served_subtree *s)
{
    const unsigned count = s != NULL ? (unsigned)map_count(s->lost) : 0;
    const char *name;
    char *first, *text;

    if (s != NULL && s->misplaced != NULL) {
        return mem_printf(_("%s is left out: it is not really in %s"),
                          s->misplaced, s->path);
    }
    if (count == 0) {
        return NULL;
    }
    name = map_next(s->lost, &(size_t){0}, NULL, NULL);
    first = mem_printf("%s: %s", name, _("it was withdrawn from its group"));
    text = mem_printf(ngettext("%u file is not downloaded: %s",
                               "%u files are not downloaded; the first: %s",
                               count),
                      count, first);
    free(first);
    return text;
}
