/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/inflight.h"

#include <stdlib.h>
#include <string.h>

#include "util/map.h"
#include "util/mem.h"

struct inflight_command {
    uint64_t request;
    inflight_cancel_fn cancel; /* NULL: no owner */
    void *owner;
    bool is_canceled, is_abandoned;
    char text[];
};

struct inflight {
    struct map *by_request;
};

struct inflight *inflight_new(void)
{
    struct inflight *all = mem_alloc(sizeof *all);

    all->by_request = map_new();
    return all;
}

void inflight_free(struct inflight *all)
{
    if (all != NULL) {
        map_free(all->by_request, free);
        free(all);
    }
}

static struct inflight_command *find(const struct inflight *all,
                                     uint64_t request)
{
    return map_get(all->by_request, &request, sizeof request);
}

void inflight_begin(struct inflight *all, uint64_t request)
{
    struct inflight_command *k = mem_calloc(1, sizeof *k + 1);

    k->request = request;
    free(map_put(all->by_request, &request, sizeof request, k));
}

void inflight_own(struct inflight *all, uint64_t request,
                  inflight_cancel_fn cancel, void *owner)
{
    struct inflight_command *k = find(all, request);

    if (k != NULL) {
        k->cancel = cancel;
        k->owner = owner;
    }
}

void inflight_disown(struct inflight *all, uint64_t request, const void *owner)
{
    const struct inflight_command *k = find(all, request);

    if (k != NULL && k->owner == owner) {
        inflight_own(all, request, NULL, NULL);
    }
}

void *inflight_owner(const struct inflight *all, uint64_t request,
                     inflight_cancel_fn cancel)
{
    const struct inflight_command *k = find(all, request);

    return k != NULL && k->cancel == cancel ? k->owner : NULL;
}

enum inflight_outcome inflight_cancel(struct inflight *all, uint64_t request)
{
    struct inflight_command *k = find(all, request);

    if (k == NULL || k->is_abandoned) {
        return INFLIGHT_UNKNOWN;
    }
    k->is_canceled = true;
    if (k->cancel == NULL) {
        return INFLIGHT_UNOWNED;
    }
    k->cancel(k->owner);
    return INFLIGHT_STOPPING;
}

void inflight_cancel_each(struct inflight *all, inflight_cancel_fn cancel)
{
    /* One cancellation may end other commands. */
    uint64_t *requests =
        mem_calloc(map_count(all->by_request) + 1, sizeof *requests);
    const struct inflight_command *k;
    size_t cursor = 0, count = 0;

    while ((k = map_next(all->by_request, &cursor, NULL, NULL)) != NULL) {
        if (k->cancel == cancel) {
            requests[count++] = k->request;
        }
    }
    for (size_t i = 0; i < count; i++) {
        (void)inflight_cancel(all, requests[i]);
    }
    free(requests);
}

bool inflight_is_canceled(const struct inflight *all, uint64_t request)
{
    const struct inflight_command *k = find(all, request);

    return k != NULL && k->is_canceled;
}

void inflight_abandon(struct inflight *all, uint64_t request)
{
    struct inflight_command *k = find(all, request);

    if (k != NULL) {
        k->is_abandoned = true;
    }
}

bool inflight_is_abandoned(const struct inflight *all, uint64_t request)
{
    const struct inflight_command *k = find(all, request);

    return k != NULL && k->is_abandoned;
}

void inflight_set_text(struct inflight *all, uint64_t request, const char *text)
{
    struct inflight_command *k = find(all, request);

    if (k != NULL) {
        k = mem_resize(k, 1, sizeof *k + strlen(text) + 1);
        memcpy(k->text, text, strlen(text) + 1);
        (void)map_put(all->by_request, &request, sizeof request, k);
    }
}

const char *inflight_text(const struct inflight *all, uint64_t request)
{
    const struct inflight_command *k = find(all, request);

    return k != NULL && k->text[0] != '\0' ? k->text : NULL;
}

void inflight_end(struct inflight *all, uint64_t request)
{
    free(map_remove(all->by_request, &request, sizeof request));
}
