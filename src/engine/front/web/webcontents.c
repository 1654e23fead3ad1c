/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webcontents.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/thumbchild.h"
#include "engine/front/web/webempty.h"
#include "engine/front/web/webfields.h"
#include "engine/front/web/webform.h"
#include "engine/front/web/webinbox.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/websearch.h"
#include "engine/front/web/webtree.h"
#include "engine/front/web/webviewer.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"

static char *link_title(const struct webroute *r)
{
    const char *slash = strrchr(r->top, '/');
    struct webpath top;

    if (r->is_of_group) {
        return mem_strdup(r->group);
    }
    if (webpath_find(r->items[0]->manifest, r->top, "", &top)) {
        return webpath_name(r->items[0]->manifest, &top);
    }
    /* The folder of an upload link was emptied. */
    return webpath_readable(NULL, r->top,
                            slash != NULL ? (size_t)(slash + 1 - r->top) : 0,
                            strlen(r->top));
}

static char *form_of(const struct webroute *r, const char *language)
{
    return webform_html(
        &(struct webform){.language = language,
                          .guest = webinbox_owner(r->upload.inbox),
                          .quota = webinbox_totals(r->upload.inbox).quota,
                          .is_watched = r->upload.is_watched,
                          .path = r->path + 1});
}

static void fill_from_group(struct webcontents *c, const struct webroute *r,
                            struct websearch *search)
{
    c->page.sharer = r->maker;
    c->page.left_out = r->left_out;
    c->page.has_lost_items = r->has_lost_items;
    if (search != NULL) {
        webtree_search(r, search);
        return;
    }
    c->entries = webtree_list(r, &c->count);
    c->page.entries = c->entries;
    c->page.count = c->count;
}

static void fill_from_item(struct webcontents *c, const struct webroute *r,
                           const struct webpath *folder,
                           struct websearch *search)
{
    const struct manifest *m = r->items[0]->manifest;
    const struct bitfield *changed = r->changed[0];

    c->page.sharer = r->items[0]->publisher;
    if (changed != NULL) {
        c->page.left_out =
            bitfield_count_range(changed, (uint32_t)folder->first,
                                 (uint32_t)(folder->first + folder->count));
    }
    if (search != NULL) {
        websearch_add_folder(search, m, folder, changed);
        return;
    }
    c->entries = webpath_list(m, folder, changed, &c->count);
    webempty_list(r, &c->entries, &c->count);
    c->page.entries = c->entries;
    c->page.count = c->count;
}

struct webcontents *webcontents_new(const struct webroute *r,
                                    const struct httpreq *request,
                                    const struct webpath *folder,
                                    struct websearch *search)
{
    struct webcontents *c = mem_calloc(1, sizeof *c);
    const char *language = webfields_language(request);
    const size_t length = strlen(r->path);

    c->title = link_title(r);
    c->path = mem_strndup(r->path + 1, length > 1 ? length - 2 : 0);
    if (r->upload.inbox != NULL && search == NULL) {
        c->form = form_of(r, language);
    }
    c->page = (struct webpage){
        .language = language,
        .title = c->title,
        .path = c->path,
        .section = c->form,
        .until = r->until,
        .query = request->query,
        .holds_downloads =
            r->is_at_home && strstr(request->user_agent, "Chrome/") != NULL,
        .can_scale = thumbchild_works(),
        .is_for_browser = httpfield_is_browser(request)};
    if (folder != NULL) {
        fill_from_item(c, r, folder, search);
    } else {
        fill_from_group(c, r, search);
    }
    if (search != NULL) {
        websearch_fill_page(search, &c->page);
    }
    return c;
}

void webcontents_free(struct webcontents *c)
{
    if (c == NULL) {
        return;
    }
    webpath_free_list(c->entries, c->count);
    free(c->title);
    free(c->path);
    free(c->form);
    free(c);
}

bool webcontents_write_viewer(const struct webroute *r,
                              const struct httpreq *request, size_t file,
                              struct webviewer *v, struct buf *out)
{
    const struct manifest *m = r->items[0]->manifest;
    struct webpage page = {.language = webfields_language(request)};
    bool is_written;

    v->name = strrchr(request->path, '/') + 1;
    v->mtime = m->files[file].has_mtime ? m->files[file].mtime : 0;
    if (m->is_directory) {
        const struct webpath folder = webpath_parent(m, file);

        page.entries = webpath_list(m, &folder, r->changed[0], &page.count);
    } else {
        page.entries = webtree_list(r, &page.count);
    }
    is_written = webviewer_write(&page, v, out);
    webpath_free_list(page.entries, page.count);
    return is_written;
}
