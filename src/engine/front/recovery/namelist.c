/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/recovery/namelist.h"

#include <stdlib.h>

#include "util/map.h"
#include "util/mem.h"

void namelist_add(struct namelist *l, const char *name)
{
    char *before = l->text;

    if (l->seen == NULL) {
        l->seen = map_new();
    }
    if (map_put_text(l->seen, name, l) == NULL &&
        map_count(l->seen) <= NAMELIST_SHOWN) {
        l->text = before != NULL ? mem_printf("%s, %s", before, name)
                                 : mem_strdup(name);
        free(before);
    }
}

char *namelist_take(struct namelist *l)
{
    size_t count = l->seen != NULL ? map_count(l->seen) : 0;
    char *text = l->text;

    if (count > NAMELIST_SHOWN) {
        text = mem_printf("%s, +%zu", l->text, count - NAMELIST_SHOWN);
        free(l->text);
    }
    map_free(l->seen, NULL);
    *l = (struct namelist){.text = NULL};
    return text;
}
