/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/hidden_names.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "util/commalist.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"

struct hidden_list {
    struct map *seen; /* a set of names */
    char *text;
    unsigned room; /* how many more non-secret names may be listed */
};

static bool is_secret(const char *name)
{
    return strcmp(name, ".ssh") == 0 || strcmp(name, ".gnupg") == 0 ||
           strcmp(name, ".env") == 0 || strcmp(name, ".aws") == 0 ||
           strcmp(name, ".netrc") == 0;
}

static void add_name(struct hidden_list *l, const char *start, size_t length)
{
    char *name = name_escape_printable(start, length);
    const bool is_first = is_secret(name);

    if ((is_first || l->room > 0) && map_put_text(l->seen, name, l) == NULL) {
        l->room -= !is_first;
        if (is_first && l->text != NULL) {
            commalist_add(&name, l->text);
            mem_set_string(&l->text, name);
        } else {
            commalist_add(&l->text, name);
        }
    }
    free(name);
}

static void add_path(struct hidden_list *l, const char *path)
{
    for (; path != NULL; path = strstr(path, "/.")) {
        path += *path == '/';
        if (*path == '.') {
            add_name(l, path, strcspn(path, "/"));
        }
    }
}

bool hidden_names_is_secret(const char *path)
{
    struct hidden_list l = {.seen = map_new()};
    bool is_found;

    add_path(&l, path);
    is_found = l.text != NULL;
    map_free(l.seen, NULL);
    free(l.text);
    return is_found;
}

char *hidden_names_list(const struct manifest *m, unsigned others)
{
    struct hidden_list l = {.seen = map_new(), .room = others};

    for (size_t i = 0; m->is_directory && i < m->file_count; i++) {
        add_path(&l, m->files[i].true_path);
    }
    map_free(l.seen, NULL);
    return l.text;
}

char *hidden_names_new_secrets(const struct tree *t,
                               const struct hash_reuse *base)
{
    struct hidden_list l = {.seen = map_new()};

    for (size_t i = 0; t->hidden > 0 && i < t->count; i++) {
        if (base == NULL || !hash_reuse_has(base, t->files[i].path)) {
            add_path(&l, t->files[i].path);
        }
    }
    map_free(l.seen, NULL);
    return l.text;
}

int hidden_names_check(const struct tree *t, const struct hash_reuse *base,
                       struct err *e)
{
    char *names = hidden_names_new_secrets(t, base);
    int rv = 0;

    if (base == NULL && hidden_names_is_secret(t->path)) {
        rv = err_set(e, HIDDEN_NAMES_ESECRETS,
                     _("%s may hold keys or passwords."), t->name);
    } else if (names != NULL) {
        char *reason =
            mem_printf(_("%s contains %s, which may hold keys or passwords"),
                       t->name, names);

        rv = err_set(e, HIDDEN_NAMES_ESECRETS,
                     _("%s. To leave them out, cancel and list these "
                       "names in a file .p2pignore in that folder."),
                     reason);
        free(reason);
    }
    free(names);
    return rv;
}
