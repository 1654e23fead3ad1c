/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/link_query.h"

#include <string.h>

#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "wire/httpfield.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"

/* A folder's plain ?zip is whole or refused: a script sees no page that could
 * tell it what is missing. Its lists are whole too, or a mirror would delete
 * its copy of a changed file. Only excluded files are always left out. */
void link_query_read(const struct httpreq *r, struct webroute *route)
{
    const bool is_folder = strrchr(r->path, '/')[1] == '\0';
    const bool is_for_browser =
        httpfield_is_browser(r) || strcmp(r->query, "thumb") == 0;

    if (strcmp(r->query, "zip") == 0) {
        route->wants_zip = true;
    } else if (strcmp(r->query, "zip=available") == 0) {
        route->wants_zip = route->omits_changed = true;
    } else {
        route->wants_view = strcmp(r->query, "view") == 0;
        route->omits_changed =
            route->wants_view || (is_folder && is_for_browser);
    }
}

bool link_query_is_for_gallery(const struct httpreq *r,
                               const struct webroute *route,
                               const struct webpath *file)
{
    const struct manifest *m = route->items[0]->manifest;
    const char *path = m->files[file->first].path;
    const struct webpage_entry e = {.name = path, .type = webpath_type(path)};
    /* A link to one file must not name its neighbours. */
    const bool covers_folder = m->is_directory
                                   ? file->length > strlen(route->top)
                                   : route->is_of_group;

    if (route->wants_view) {
        return covers_folder && webpage_has_tile(&e);
    }
    return strcmp(r->query, "thumb") == 0 || strcmp(r->query, "screen") == 0;
}
