/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/thumbwarm.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webbody.h"
#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/websource.h"
#include "engine/front/web/webthumb.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct thumbwarm {
    struct webbodies_setup setup;
    TAILQ_HEAD(, webroute) queue; /* by their `link`, until they are sent */
    struct webroute *route;       /* whose turn it is, or NULL */
    struct websource *source;
    struct webthumb *thumb;
};

/* The page itself for "". */
static struct webroute *new_route(struct thumbwarm *w, const char *token,
                                  const char *name)
{
    struct webroute *r = mem_calloc(1, sizeof *r);

    snprintf(r->token, sizeof r->token, "%s", token);
    r->path = mem_printf("/%s", name);
    r->omits_changed = true;
    r->response = w;
    return r;
}

static void start_next(struct thumbwarm *w)
{
    if (w->route == NULL && (w->route = TAILQ_FIRST(&w->queue)) != NULL) {
        TAILQ_REMOVE(&w->queue, w->route, link);
        w->setup.send(w->setup.arg, w->route);
    }
}

static void finish(struct thumbwarm *w)
{
    webthumb_free(w->thumb);
    websource_close(w->source);
    w->setup.send(w->setup.arg, w->route);
    w->thumb = NULL;
    w->source = NULL;
    w->route = NULL;
    start_next(w);
}

/* A tile that fails is tried again when a guest asks for it. */
static void pump(void *arg)
{
    struct thumbwarm *w = arg;
    struct buf jpeg = {0};
    uint32_t taken;

    if (webthumb_read(w->thumb, &jpeg, &taken) != P2P_EAGAIN) {
        buf_close(&jpeg);
        finish(w);
    }
}

static void start_tile(struct thumbwarm *w, size_t file)
{
    const struct webroute_item *item = w->route->items[0];
    const struct manifest_file *f = &item->manifest->files[file];

    w->source =
        websource_open(w->setup.sources,
                       &(struct websource_setup){.group = w->route->group,
                                                 .listing = &item->listing,
                                                 .publisher = item->publisher,
                                                 .manifest = item->manifest,
                                                 .path = f->path,
                                                 .is_background = true,
                                                 .is_local_only = true,
                                                 .on_ready = pump,
                                                 .arg = w});
    websource_seek(w->source, file, 0, f->size);
    w->thumb = webthumb_new(w->setup.thumbs,
                            &(struct webthumb_setup){.group = w->route->group,
                                                     .file = f,
                                                     .source = w->source,
                                                     .is_tile = true,
                                                     .on_ready = pump,
                                                     .arg = w});
    pump(w);
}

/* Ahead of other links, so that only one page waits in memory. */
static void queue_page(struct thumbwarm *w, struct webpage_entry *entries,
                       size_t count)
{
    webpage_sort(&(struct webpage){.entries = entries, .count = count});
    for (size_t i = count < WEBPAGE_ROWS ? count : WEBPAGE_ROWS; i-- > 0;) {
        if (entries[i].is_folder || webpage_kind(&entries[i]) == WEBPAGE_JPEG) {
            struct webroute *r = new_route(w, w->route->token, entries[i].name);

            TAILQ_INSERT_HEAD(&w->queue, r, link);
        }
    }
}

void thumbwarm_answer(struct thumbwarm *w)
{
    const struct webroute *r = w->route;
    const struct manifest *m =
        r->outcome == WEBROUTE_ITEM ? r->items[0]->manifest : NULL;
    struct webpath p;
    bool is_found = m != NULL && webpath_find(m, r->top, r->rest, &p);

    if (r->outcome == WEBROUTE_GROUP) {
        queue_page(w, r->entries, r->entry_count);
    } else if (is_found && p.is_folder && strcmp(r->path, "/") == 0) {
        size_t count;
        struct webpage_entry *entries =
            webpath_list(m, &p, r->changed[0], &count);

        queue_page(w, entries, count);
        webpath_free_list(entries, count);
    } else if (is_found && webpath_find_cover(m, r->changed[0], &p)) {
        start_tile(w, p.first); /* a photo is its own cover */
        return;
    }
    finish(w);
}

void thumbwarm_add(struct thumbwarm *w, const char *token)
{
    struct webroute *r = new_route(w, token, "");

    TAILQ_INSERT_TAIL(&w->queue, r, link);
    start_next(w);
}

struct thumbwarm *thumbwarm_new(const struct webbodies_setup *setup)
{
    struct thumbwarm *w = mem_calloc(1, sizeof *w);

    w->setup = *setup;
    TAILQ_INIT(&w->queue);
    return w;
}

/* p2p-dl ends the route that it was sent. */
void thumbwarm_free(struct thumbwarm *w)
{
    for (struct webroute *r = TAILQ_FIRST(&w->queue), *next; r != NULL;
         r = next) {
        next = TAILQ_NEXT(r, link);
        webroute_end(r);
    }
    webthumb_free(w->thumb);
    websource_close(w->source);
    free(w);
}
