/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/itemname.h"

#include <stdlib.h>
#include <string.h>

#include "tui/ui/dirtree.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/name_fold.h"
#include "util/spelling.h"

/* The end of `path` that has directories and whose flat form is `name`, or
 * NULL. The engine took it from the manifest, so it is the real path. */
static const char *find_served_path(const char *path, const char *name)
{
    const char *last = strrchr(path, '/');

    for (const char *at = strchr(path, '/'); at != last;
         at = strchr(at + 1, '/')) {
        char *flat = name_fold_flat(at + 1);
        const bool is_same = strcmp(flat, name) == 0;

        free(flat);
        if (is_same) {
            return at + 1;
        }
    }
    return NULL;
}

/* The path of a served file, still with its escapes; NULL for other items. */
static char *path_of(const struct ui *ui, const char *group, const char *name)
{
    const struct row_transfer *t;
    const struct dirtree_node *parent = NULL;
    const char *path = NULL;

    if (group == NULL || !dirtree_can_fold(name)) {
        return NULL;
    }
    t = model_transfer(&ui->model, group, name);
    if (t != NULL && t->path != NULL) {
        path = find_served_path(t->path, name);
    }
    if (path != NULL) {
        return mem_strdup(path);
    }
    if (ui->main != NULL && ui->main->items.tree != NULL) {
        parent = dirtree_find(ui->main->items.tree, group, name);
    }
    return parent != NULL
               ? mem_printf("%s%s", parent->row->path, name + parent->length)
               : NULL;
}

char *itemname_shown(const struct ui *ui, const char *group, const char *name)
{
    char *path = path_of(ui, group, name);
    char *shown = spelling_shown(path != NULL ? path : name);

    free(path);
    return shown;
}

char *itemname_in(const struct ui *ui, const char *text, const char *group,
                  const char *name)
{
    char *flat, *shown, *out;
    const char *at;

    if (text == NULL || name == NULL || !dirtree_can_fold(name)) {
        return mem_strdup(text);
    }
    flat = spelling_shown(name);
    at = strstr(text, flat);
    if (at == NULL || (at > text && at[-1] == '/') ||
        memchr(text, '\'', (size_t)(at - text)) != NULL) {
        free(flat);
        return mem_strdup(text);
    }
    shown = itemname_shown(ui, group, name);
    out = mem_printf("%.*s%s%s", (int)(at - text), text, shown,
                     at + strlen(flat));
    free(shown);
    free(flat);
    return out;
}
