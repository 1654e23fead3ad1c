/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/watches_arrivals.h"

#include <stdlib.h>

#include "engine/local/scan/tree.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/watches_parts.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"

/* If watches_flush() is not called for this long, `wait` has been canceled. */
enum { FLUSH_GAP_MS = 1000 };

void watches_arrivals_open(struct item_watch *w)
{
    w->arrivals = map_new();
    w->urgent = map_new();
    w->renamed = map_new();
}

void watches_arrivals_close(struct item_watch *w)
{
    map_free(w->arrivals, free);
    map_free(w->urgent, NULL);
    map_free(w->renamed, NULL);
}

void watches_arrivals_note_directory(void *watch, const char *path,
                                     bool is_renamed)
{
    struct item_watch *w = watch;

    if (is_renamed) {
        (void)map_put_text(w->renamed, path, w);
    } else {
        (void)map_remove_text(w->renamed, path);
    }
}

void watches_arrivals_note(struct item_watch *w, const struct leftout *l)
{
    const int64_t now = loop_now_ms(w->core->loop);
    struct map *arrivals = map_new();
    size_t cursor = 0, size;
    const void *key;

    /* Clear the urgent set only when all paths are quiet: a recent change may
     * be a browser upload that this scan has missed. */
    while (map_count(w->recent) == 0 &&
           map_next(w->urgent, &cursor, &key, &size) != NULL) {
        (void)map_remove(w->urgent, key, size);
    }
    for (size_t i = 0; i < l->count; i++) {
        const char *path = l->entries[i].path;
        const int64_t *since = map_get_text(w->arrivals, path);

        if (l->entries[i].cause == LEFTOUT_ARRIVING) {
            since = since != NULL ? since : &now;
            free(map_put_text(arrivals, path, mem_dup(since, sizeof *since)));
            if (now - *since >= ARRIVAL_MAX_MS) {
                (void)map_put_text(w->urgent, path, w);
            }
        }
    }
    map_free(w->arrivals, free);
    w->arrivals = arrivals;
    for (cursor = 0; map_count(arrivals) == 0 &&
                     map_next(w->renamed, &cursor, &key, &size) != NULL;) {
        if (map_get(w->recent, key, size) == NULL) {
            (void)map_remove(w->renamed, key, size);
        }
    }
}

const struct map *watches_arrivals_get_urgent(struct item_watch *w)
{
    (void)map_remove_text(w->urgent, "");
    if (w->flush_ms != 0 &&
        loop_now_ms(w->core->loop) - w->flush_ms < FLUSH_GAP_MS) {
        (void)map_put_text(w->urgent, "", w);
    }
    return w->urgent;
}

void watches_arrivals_add_upload(struct core *c, const char *group,
                                 const char *name, const char *inside,
                                 const char *path)
{
    char *full = inside != NULL ? mem_join(inside, path) : mem_strdup(path);
    char *shown = name_escape_printable(full, strlen(full));
    struct item_watch *w;
    size_t cursor = 0;

    while ((w = map_next(c->mirrors->watches->by_key, &cursor, NULL, NULL)) !=
           NULL) {
        if (strcmp(w->group, group) == 0 &&
            mirrorplan_is_named(name_of(w), false, name)) {
            tree_collect_directories(w->urgent, shown);
        }
    }
    free(shown);
    free(full);
}
