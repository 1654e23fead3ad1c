/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/link_label.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webpath.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/path_tree.h"

static bool is_covered(const struct link_items *items,
                       const struct catalog_file *f)
{
    return items->covers(items->arg, f);
}

struct label_search {
    const struct link_items *items;
    const char *wanted;
    const struct catalog_file *file;
    bool has_any, has_own; /* by the same publisher */
    bool ignores_slashes;  /* `wanted` is compared with flat labels */
};

/* Also those in another case, which many disks take for the same file. */
static void visit_namesakes(struct label_search *n, const char *name,
                            catalog_visitor *visit)
{
    char *key = spelling_name_key(name);

    catalog_visit_alike(n->items->catalog,
                        &(struct spelling_search){.keys = {key, key}}, visit,
                        n);
    free(key);
}

static bool has_same_path(const struct catalog_file *a,
                          const struct catalog_file *b)
{
    char *one = spelling_name_key(catalog_path(a));
    char *other = spelling_name_key(catalog_path(b));
    const bool has = strcmp(one, other) == 0;

    free(one);
    free(other);
    return has;
}

static void note_namesake(void *arg, struct catalog_file *o)
{
    struct label_search *n = arg;

    if (o != n->file && is_covered(n->items, o) && has_same_path(o, n->file)) {
        n->has_any = true;
        n->has_own |= strcmp(o->publisher, n->file->publisher) == 0;
    }
}

/* The only item that the link covers with the first or second name of the
 * served `path`, or NULL. */
static const struct catalog_file *find_served(const struct link_items *items,
                                              const char *path, bool is_second)
{
    char *name = catalog_paths_name(path, is_second);
    const struct catalog_file *found = NULL;
    size_t count = 0;

    for (const struct catalog_file *f = catalog_named(items->catalog, name);
         f != NULL; f = catalog_next_named(f)) {
        if (!f->is_directory && is_covered(items, f)) {
            found = f;
            count++;
        }
    }
    free(name);
    return count == 1 ? found : NULL;
}

/* Whether a folder has the name of the top directory of `f`, and so its URL. */
static bool has_taken_directory(const struct link_items *items,
                                const struct catalog_file *f)
{
    const size_t end = f->path != NULL ? path_tree_cut(f->path, 0) : 0;
    char *top = end > 0 ? mem_strndup(f->path, end - 1) : NULL;
    const struct catalog_file *o =
        top != NULL ? catalog_named(items->catalog, top) : NULL;

    while (o != NULL && !(o->is_directory && is_covered(items, o))) {
        o = catalog_next_named(o);
    }
    free(top);
    return o != NULL;
}

/* Where a tag goes in `name`: before a file's extension, or at the end. */
static size_t tag_offset(const char *name, const struct catalog_file *f)
{
    const char *last = name + path_tree_parent(name), *dot = strrchr(last, '.');
    const bool has_extension = dot != NULL && dot != last && !f->is_directory &&
                               strchr(dot, '(') == NULL;

    return has_extension ? (size_t)(dot - name) : strlen(name);
}

char *link_label(const struct link_items *items, const struct catalog_file *f)
{
    struct label_search n = {items, .file = f};
    char *name =
        webpath_readable(NULL, catalog_path(f), 0, strlen(catalog_path(f)));
    const bool is_taken = has_taken_directory(items, f);
    const int at = (int)(is_taken ? strcspn(name, "/") : tag_offset(name, f));
    char *out;

    visit_namesakes(&n, f->name, note_namesake);
    if (f->path != NULL && !name_escape_is_flat(f->path, f->name)) {
        char *first = catalog_paths_name(f->path, false);

        visit_namesakes(&n, first, note_namesake);
        free(first);
    }
    if (!n.has_any && !is_taken) {
        return name;
    }
    out = mem_printf("%.*s (%s)%s", at, name, f->publisher, name + at);
    if (n.has_own || catalog_named(items->catalog, out) != NULL) {
        free(out);
        out = mem_printf("%.*s (%s %.8s)%s", at, name, f->publisher, f->hash,
                         name + at);
    }
    free(name);
    return out;
}

static void note_labelled(void *arg, struct catalog_file *f)
{
    struct label_search *n = arg;

    if (n->file == NULL && is_covered(n->items, f)) {
        char *name = link_label(n->items, f);

        if (n->ignores_slashes ? name_escape_is_flat(name, n->wanted)
                               : strcmp(name, n->wanted) == 0) {
            n->file = f;
        }
        free(name);
    }
}

/* The item with the label `wanted`, if its name follows from that; or NULL. */
static const struct catalog_file *find_labelled(const struct link_items *items,
                                                const char *wanted,
                                                bool ignores_slashes)
{
    char *flat = name_escape_flat(wanted);
    const char *open = strrchr(flat, '(');
    struct label_search n = {items, .wanted = ignores_slashes ? flat : wanted,
                             .ignores_slashes = ignores_slashes};

    visit_namesakes(&n, flat, note_labelled);
    if (open != NULL && open > flat && strchr(open, ')') != NULL) {
        char *name = mem_printf("%.*s%s", (int)(open - 1 - flat), flat,
                                strchr(open, ')') + 1);

        visit_namesakes(&n, name, note_labelled);
        free(name);
    }
    free(flat);
    return n.file;
}

/* A label differs from the path
 * only by escapes, or from a " (" on. */
bool link_label_may_begin_with(const struct catalog_file *f, const char *text)
{
    return strncmp(catalog_path(f), text, strcspn(text, " ")) == 0 ||
           strchr(catalog_path(f), '%') != NULL;
}

/* The served file with the label `wanted`, by a pass over the catalog. */
static const struct catalog_file *
search_labelled(const struct link_items *items, const char *wanted)
{
    const struct catalog_file *f;

    for (size_t at = 0; (f = catalog_next(items->catalog, &at)) != NULL;) {
        if (f->path != NULL && link_label_may_begin_with(f, wanted) &&
            is_covered(items, f)) {
            char *name = link_label(items, f);
            const bool is_wanted = strcmp(name, wanted) == 0;

            free(name);
            if (is_wanted) {
                break;
            }
        }
    }
    return f;
}

/* A second name has the hash of its path, so it is a better match than a flat
 * label. */
const struct catalog_file *link_label_find(const struct link_items *items,
                                           const char *path)
{
    const struct catalog_file *f = find_labelled(items, path, false);

    f = f != NULL ? f : find_served(items, path, true);
    f = f != NULL ? f : find_labelled(items, path, true);
    f = f != NULL ? f : find_served(items, path, false);
    return f != NULL ? f : search_labelled(items, path);
}

const struct catalog_file *link_label_find_flat(const struct link_items *items,
                                                const char *name)
{
    return find_labelled(items, name, true);
}
