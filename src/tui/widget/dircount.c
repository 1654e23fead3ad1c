/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/dircount.h"

#include <stdlib.h>

#include "tui/widget/dirlist.h"
#include "util/err.h"
#include "util/mem.h"

enum { DIRCOUNT_SLICE = 256 /* entries read at once */ };

/* Takes `path`. */
static void enqueue(struct dircount *d, char *path)
{
    d->queue = mem_resize(d->queue, d->queued + 1, sizeof(*d->queue));
    d->queue[d->queued++] = path;
}

struct dircount *dircount_new(const struct browser_source *source,
                              const char *path)
{
    struct dircount *d = mem_calloc(1, sizeof(*d));

    d->source = source;
    enqueue(d, mem_strdup(path));
    return d;
}

void dircount_free(struct dircount *d)
{
    if (d == NULL) {
        return;
    }
    if (d->listing != NULL) {
        d->source->close(d->listing);
    }
    while (d->queued > 0) {
        free(d->queue[--d->queued]);
    }
    free(d->queue);
    free(d->path);
    free(d);
}

bool dircount_is_running(const struct dircount *d)
{
    return d != NULL && (d->listing != NULL || d->queued > 0);
}

bool dircount_step(struct dircount *d)
{
    struct browser_entry slice[DIRCOUNT_SLICE];
    struct err e = {0};
    int count;

    if (!dircount_is_running(d)) {
        return false;
    }
    if (d->listing == NULL) {
        free(d->path);
        d->path = d->queue[--d->queued];
        d->listing = d->source->open(d->path, &e);
        return true;
    }
    count = d->source->read(d->listing, slice, DIRCOUNT_SLICE, &e);
    for (int i = 0; i < count; i++) {
        if (slice[i].is_directory && !slice[i].is_link) {
            enqueue(d, mem_join(d->path, slice[i].name));
        } else if (!slice[i].is_link && !slice[i].is_other) {
            d->files++;
            d->bytes += slice[i].size;
        }
        free(slice[i].name);
    }
    if (count <= 0) {
        d->source->close(d->listing);
        d->listing = NULL;
    }
    return true;
}
