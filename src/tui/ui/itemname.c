/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/itemname.h"

#include <stdlib.h>
#include <string.h>

#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/spelling.h"

const char *itemname_path(const struct ui *ui, const char *group,
                          const char *name)
{
    struct main_item item;

    return main_item_find(ui, group, name, &item) ? main_item_path(&item)
                                                  : NULL;
}

char *itemname_shown(const struct ui *ui, const char *group, const char *name)
{
    const char *path = itemname_path(ui, group, name);

    return spelling_shown(path != NULL ? path : name);
}

char *itemname_in(const struct ui *ui, const char *text, const char *group,
                  const char *name)
{
    char *flat, *shown, *out;
    const char *at;

    if (text == NULL || itemname_path(ui, group, name) == NULL) {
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
