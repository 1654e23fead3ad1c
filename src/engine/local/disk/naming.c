/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/naming.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "engine/local/disk/layout.h"
#include "engine/local/disk/fs_names.h"
#include "engine/local/disk/staging.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/manifest.h"

enum { FORM_TRUE, FORM_STANDIN, FORM_ESCAPED, FORM_HASHED, FORM_SHORT };
enum {
    FORMS = FORM_SHORT + 9,
    SAFE_LENGTH = 128, /* bytes; the strictest, eCryptfs, allows 143 */
    SHORT_STEM = 40,
    SHORT_EXTENSION = 16,
};
#define ALNUM "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"

/* An entry that needs a local name: a file, link or directory, or a name that
 * occurs only in a link's target. */
struct naming_node {
    const char *path;  /* its manifest path is the first `end` bytes */
    size_t start, end; /* of the last component */
    char *standin, *name;
    size_t rank;   /* the lower one wins a contested name */
    size_t number; /* among its siblings, from 1 */
    bool is_own;   /* of the user's own original */
    char *local;
};

struct naming {
    const struct naming_disk *disk;
    struct map *doubtful; /* directories whose names must be tested */
    struct map *seen;     /* paths that have a node */
    struct naming_node *nodes;
    size_t count, capacity;
    bool is_original;
};

/* ---- Forms of a name ---------------------------------------------------- */

static bool is_device(const char *name, size_t length)
{
    static const char *const devices[] = {"con", "prn", "aux",
                                          "nul", "com", "lpt"};

    for (size_t i = 0; i < sizeof devices / sizeof devices[0]; i++) {
        if (length >= 3 && (name[0] | ' ') == devices[i][0] &&
            strncasecmp(name, devices[i], 3) == 0) {
            return strcspn(name, "./ ") <= strlen("CONOUT$");
        }
    }
    return false;
}

static bool has_odd_character(const char *name, size_t length)
{
    static const bool is_odd[128] = {
        ['"'] = true, ['*'] = true, ['/'] = true,  [':'] = true, ['<'] = true,
        ['>'] = true, ['?'] = true, ['\\'] = true, ['`'] = true, ['|'] = true};

    for (size_t i = 0; i < length; i++) {
        const unsigned char c = (unsigned char)name[i];

        if (c < ' ' || c >= '~' || is_odd[c]) {
            return true;
        }
    }
    return false;
}

/* Whether some file system might refuse the name, or confuse it with
 * another. */
static bool is_doubtful(const char *name, size_t length)
{
    return length > SAFE_LENGTH || has_odd_character(name, length) ||
           name[0] == ' ' || strchr(". ", name[length - 1]) != NULL ||
           is_device(name, length);
}

/* Escape as %XX the characters that an escaped name may still contain but that
 * Windows file systems refuse. */
static char *escape(const char *name)
{
    char *escaped = mem_alloc(3 * strlen(name) + 1);
    char *to = escaped;

    for (; *name != '\0'; name++) {
        if (strchr(":?*\"<>|", *name) != NULL) {
            to += snprintf(to, 4, "%%%02X", (unsigned char)*name);
        } else {
            *to++ = *name;
        }
    }
    *to = '\0';
    return escaped;
}

static void keep_alphanumerics(char *text)
{
    for (; *text != '\0'; text++) {
        *text = strchr(ALNUM, *text) != NULL ? *text : '_';
    }
}

static char *shorten(const char *name, size_t number)
{
    char *stem = mem_strdup(name);
    char *dot = strrchr(stem + 1, '.');
    char *result;

    if (dot != NULL && dot[1] != '\0' && strlen(dot) <= SHORT_EXTENSION) {
        *dot = '\0';
        keep_alphanumerics(dot + 1);
    } else {
        dot = NULL;
    }
    keep_alphanumerics(stem + (*stem == '.'));
    result = mem_printf("%.*s~%zu%s%s", SHORT_STEM, stem, number,
                        dot != NULL ? "." : "", dot != NULL ? dot + 1 : "");
    free(stem);
    return result;
}

/* Returns the node's name in this form, or NULL if the form is not allowed;
 * free() it. */
static char *make_form(const struct naming_node *n, int form)
{
    char *hashed, *name;

    switch (form) {
    case FORM_TRUE:
        return n->is_own || name_escape_is_harmless(n->name)
                   ? mem_strdup(n->name)
                   : NULL;
    case FORM_STANDIN:
        return mem_strdup(n->standin);
    case FORM_ESCAPED:
        return escape(n->standin);
    case FORM_HASHED:
        hashed = name_escape_hashed(n->name);
        name = escape(hashed);
        free(hashed);
        return name;
    default:
        return shorten(n->name, n->number + (size_t)(form - FORM_SHORT) *
                                                MANIFEST_FILES_MAX);
    }
}

/* ---- Choosing ----------------------------------------------------------- */

/* Returns 1 if `name` is usable, 0 if not, or a negative error code. For the
 * item's own name, the staging name derived from it must be usable too. */
static int reserve(const struct naming_disk *disk, const struct naming_node *n,
                   const char *name)
{
    int rv = disk->reserve(disk->arg, name);

    if (rv > 0 && n->end == 0) {
        char *part = staging_name(name, "", "", "");

        rv = disk->reserve(disk->arg, part);
        free(part);
    }
    return rv;
}

static int try_form(const struct naming_disk *disk, struct naming_node *n,
                    int form, struct map *tried)
{
    char *name = make_form(n, form);
    int rv = 0;

    if (name != NULL && layout_is_name(name) &&
        map_put_text(tried, name, n) == NULL) {
        rv = reserve(disk, n, name);
    }
    if (rv > 0) {
        n->local = name;
    } else {
        free(name);
    }
    return rv;
}

/* Tries one form for all siblings before the next form, so that no substitute
 * takes the true name of a sibling. */
static int name_siblings(const struct naming_disk *disk,
                         struct naming_node *nodes, size_t count)
{
    struct map *tried = map_new();
    size_t named = 0;
    int rv = 0;

    for (int form = 0; form < FORMS && named < count && rv >= 0; form++) {
        for (size_t i = 0; i < count && rv >= 0; i++) {
            nodes[i].number = i + 1;
            rv = nodes[i].local == NULL ? try_form(disk, &nodes[i], form, tried)
                                        : 0;
            named += rv > 0;
        }
    }
    disk->release(disk->arg);
    map_free(tried, NULL);
    return rv < 0 ? rv : named < count ? P2P_EINVAL : 0;
}

static int compare_parents(const struct naming_node *a,
                           const struct naming_node *b)
{
    if ((a->end == 0) != (b->end == 0)) {
        return a->end == 0 ? -1 : 1;
    }
    return a->start != b->start ? (a->start < b->start ? -1 : 1)
                                : memcmp(a->path, b->path, a->start);
}

static int compare_nodes(const void *left, const void *right)
{
    const struct naming_node *a = left, *b = right;
    int order = compare_parents(a, b);

    return order != 0 ? order : (a->rank > b->rank) - (a->rank < b->rank);
}

static int name_nodes(struct naming *all)
{
    struct naming_node *nodes = all->nodes;
    int rv = 0;

    if (all->count > 0) {
        qsort(nodes, all->count, sizeof *nodes, compare_nodes);
    }
    for (size_t first = 0, end = 0; end < all->count && rv == 0; first = end) {
        while (end < all->count &&
               compare_parents(&nodes[first], &nodes[end]) == 0) {
            end++;
        }
        rv = name_siblings(all->disk, &nodes[first], end - first);
    }
    return rv;
}

/* ---- The nodes of an item ----------------------------------------------- */

/* Of two names that differ only in case, the one that is not escaped in the
 * manifest has priority. Names that occur only in link targets come last. */
static void add_node(struct naming *all, struct naming_node n, bool is_target)
{
    size_t class = is_target ? 2 : strcmp(n.name, n.standin) != 0;

    if (all->count == all->capacity) {
        all->capacity = 2 * all->capacity + 16;
        all->nodes = mem_resize(all->nodes, all->capacity, sizeof n);
    }
    n.is_own = all->is_original;
    n.rank = class * MANIFEST_PATHS_MAX + all->count;
    all->nodes[all->count++] = n;
}

typedef void (*path_visitor)(struct naming *all, const char *path,
                             const char *true_path, bool is_target);

static void find_doubtful(struct naming *all, const char *path,
                          const char *true_path, bool is_target)
{
    (void)is_target;
    for (size_t at = 0, end = 0; path[end] != '\0'; at = end + 1) {
        size_t length = (size_t)(strchrnul(true_path, '/') - true_path);

        end = (size_t)(strchrnul(path + at, '/') - path);
        if (is_doubtful(path + at, end - at) || length != end - at ||
            memcmp(path + at, true_path, length) != 0) {
            map_put(all->doubtful, path, at, all);
        }
        true_path += length + 1;
    }
}

static void add_nodes(struct naming *all, const char *path,
                      const char *true_path, bool is_target)
{
    for (size_t at = 0, end = 0; path[end] != '\0'; at = end + 1) {
        size_t length = strcspn(true_path, "/");

        end = at + strcspn(path + at, "/");
        if (map_get(all->doubtful, path, at) != NULL &&
            map_put(all->seen, path, end, all) == NULL) {
            add_node(all,
                     (struct naming_node){
                         .path = path,
                         .start = at,
                         .end = end,
                         .standin = mem_strndup(path + at, end - at),
                         .name = mem_strndup(true_path, length)},
                     is_target);
        }
        true_path += length + 1;
    }
}

/* Link targets are visited last, since most of them are also entries and should
 * be ranked as such. */
static void visit_paths(struct naming *all, const struct manifest *m,
                        path_visitor visit)
{
    for (size_t i = 0; m->is_directory && i < m->file_count; i++) {
        visit(all, m->files[i].path, m->files[i].true_path, false);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        visit(all, m->extras[i].path, m->extras[i].true_path, false);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        if (m->extras[i].target != NULL) {
            visit(all, m->extras[i].target, m->extras[i].true_target, true);
        }
    }
}

bool naming_is_escaped(const char *local, const char *name)
{
    char *standin = name_escape_name(name), *escaped = escape(standin);
    const bool is = strcmp(local, escaped) == 0;

    free(escaped);
    free(standin);
    return is;
}

const char *naming_usual(const struct manifest *m)
{
    return name_escape_is_harmless(m->true_name) ? m->true_name : m->name;
}

static void add_own_name(struct naming *all, const struct manifest *m)
{
    if (is_doubtful(m->name, strlen(m->name)) ||
        strcmp(m->name, m->true_name) != 0) {
        add_node(all,
                 (struct naming_node){.path = "",
                                      .standin = mem_strdup(m->name),
                                      .name = mem_strdup(m->true_name)},
                 false);
    }
}

/* A served file's own name is the last one of its path. */
static void add_served_name(struct naming *all, const char *path,
                            const char *name)
{
    const char *slash = strrchr(path, '/');

    if (strcmp(name, slash != NULL ? slash + 1 : path) == 0 &&
        is_doubtful(name, strlen(name))) {
        add_node(all,
                 (struct naming_node){.path = "",
                                      .standin = name_escape_name(name),
                                      .name = mem_strdup(name)},
                 false);
    }
}

/* Returns the map for layout_new(), and frees the nodes. */
static struct map *take_names(struct naming *all)
{
    struct map *names = map_new();

    for (size_t i = 0; i < all->count; i++) {
        struct naming_node *n = &all->nodes[i];

        if (n->local != NULL &&
            strcmp(n->local, n->end == 0 ? n->name : n->standin) != 0) {
            map_put(names, n->path, n->end, mem_strdup(n->local));
        }
        free(n->local);
        free(n->name);
        free(n->standin);
    }
    free(all->nodes);
    return names;
}

static int can_link(const struct manifest *m, const struct naming_disk *disk)
{
    for (size_t i = 0; i < m->extra_count; i++) {
        if (m->extras[i].target != NULL) {
            return disk->has_links(disk->arg);
        }
    }
    return 1;
}

int naming_choose(const struct manifest *m, const char *name,
                  const struct naming_disk *disk, struct item_layout **out)
{
    struct naming all = {disk, map_new(), map_new(),
                         .is_original = name == NULL};
    struct map *names;
    int rv;

    if (name != NULL && strcmp(name, naming_usual(m)) == 0) {
        add_own_name(&all, m);
    } else if (name != NULL && m->served_path != NULL) {
        add_served_name(&all, m->served_path, name);
    }
    visit_paths(&all, m, find_doubtful);
    if (map_count(all.doubtful) > 0) {
        visit_paths(&all, m, add_nodes);
    }
    rv = name_nodes(&all);
    rv = rv == 0 ? can_link(m, disk) : rv;
    names = take_names(&all);
    map_free(all.seen, NULL);
    map_free(all.doubtful, NULL);
    if (rv < 0) {
        map_free(names, free);
        return rv;
    }
    *out = layout_new(m, names, rv == 0);
    return 0;
}

/* ---- On a real disk ----------------------------------------------------- */

static int reserve_on_disk(void *arg, const char *name)
{
    return fs_names_reserve(arg, name);
}

static void release_on_disk(void *arg)
{
    fs_names_release(arg);
}

static int disk_has_links(void *arg)
{
    return fs_names_links(arg);
}

int naming_choose_in(const struct manifest *m, const char *directory,
                     const char *name, struct item_layout **out, struct err *e)
{
    struct naming_disk disk = {reserve_on_disk, release_on_disk, disk_has_links,
                               fs_names_new(directory)};
    int rv = naming_choose(m, name, &disk, out);

    fs_names_free(disk.arg);
    if (rv == P2P_EINVAL) {
        return err_set(e, rv,
                       _("the file system of %s refuses every name that was "
                         "tried for a file"),
                       directory);
    }
    return rv < 0 ? err_set(e, rv, _("cannot write to %s: %s"), directory,
                            _(err_file_text(rv)))
                  : 0;
}
