/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/namesake.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/filelist.h"
#include "util/mem.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

struct namesake {
    struct namesake_setup setup; /* its pointers are invalid after a cancel */
    struct namesake **handle;    /* NULL: canceled */
    struct listing *candidates;
    size_t count, next;
    struct manifest *equal, *similar;
};

static void namesake_free(struct namesake *n)
{
    manifest_free(n->equal);
    manifest_free(n->similar);
    free(n->candidates);
    free(n);
}

static void finish(struct namesake *n)
{
    struct namesake_setup setup = n->setup;
    struct manifest *best = n->equal != NULL ? n->equal : n->similar;

    best = best != NULL ? manifest_ref(best) : NULL;
    *n->handle = NULL;
    namesake_free(n);
    setup.on_done(setup.arg, best);
}

static bool allows_more(const struct namesake_setup *s)
{
    return s->allows_litter || s->allows_private;
}

/* Whether `other` has all our files, and differs only as the setup allows. Both
 * manifests list their files in the same order. */
static bool is_similar(const struct namesake_setup *s,
                       const struct manifest *other)
{
    const struct manifest *own = s->own;
    size_t matched = 0;

    for (size_t i = 0; i < other->file_count; i++) {
        const struct manifest_file *f = &other->files[i];
        const struct manifest_file *mine = &own->files[matched];

        if (matched < own->file_count && strcmp(f->path, mine->path) == 0 &&
            f->size == mine->size &&
            (f->size == 0 ||
             memcmp(f->root, mine->root, sizeof f->root) == 0)) {
            matched++;
        } else if (!s->allows_private &&
                   (!s->allows_litter ||
                    !ignore_lies_in_litter(f->true_path))) {
            return false;
        }
    }
    return matched == own->file_count &&
           (other->piece_length == own->piece_length ? allows_more(s)
                                                     : s->allows_other_pieces);
}

static void compare(struct namesake *n, const struct manifest *m)
{
    const struct manifest *own = n->setup.own;

    if (own->root_pem == NULL || !manifest_is_for(m, own->root_pem) ||
        strcmp(m->name, own->name) != 0) {
        return;
    }
    if (manifest_same_content(m, own)) {
        n->equal = manifest_ref(m);
    } else if (n->similar == NULL && is_similar(&n->setup, m)) {
        n->similar = manifest_ref(m);
    }
}

static void fetch_next(struct namesake *n);

/* A manifest that cannot be fetched is skipped, so that it does not block
 * publishing. */
static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct namesake *n = arg;

    (void)text;
    if (n->handle == NULL) {
        namesake_free(n);
    } else {
        if (code == 0) {
            compare(n, m);
        }
        fetch_next(n);
    }
    manifest_free(m);
}

static void fetch_next(struct namesake *n)
{
    if (n->equal != NULL || n->next == n->count || n->setup.core->is_stopping) {
        finish(n);
    } else {
        inquiry_start(n->setup.core, &n->candidates[n->next++], on_manifest, n);
    }
}

static void on_catalog(void *arg, int code, const char *text,
                       const struct catalog *k)
{
    struct namesake *n = arg;
    const struct manifest *own = n->setup.own;
    const struct catalog_file *f;

    (void)text;
    if (n->handle == NULL) {
        namesake_free(n);
        return;
    }
    n->candidates = mem_calloc(NAMESAKE_FETCHES_MAX, sizeof *n->candidates);
    for (f = code == 0 ? catalog_named(k, own->name) : NULL; f != NULL;
         f = catalog_next_named(f)) {
        const struct listing l = catalog_listing(f);

        if (f->publisher != NULL && inquiry_fits(&l, own)) {
            n->equal = manifest_ref(own);
        } else if (f->publisher != NULL && n->count < NAMESAKE_FETCHES_MAX &&
                   (f->size == own->size ||
                    (f->size > own->size && allows_more(&n->setup)))) {
            n->candidates[n->count++] = l;
        }
    }
    fetch_next(n);
}

void namesake_start(const struct namesake_setup *setup,
                    struct namesake **handle)
{
    struct filelist *files = setup->core->files;
    const struct catalog *k = filelist_catalog(files, setup->group);
    struct namesake *n = mem_calloc(1, sizeof *n);

    n->setup = *setup;
    n->handle = handle;
    *handle = n;
    if (setup->held != NULL) {
        compare(n, setup->held);
    }
    if (n->equal != NULL || k == NULL ||
        (setup->is_catalog_fresh &&
         catalog_named(k, setup->own->name) == NULL)) {
        finish(n);
    } else {
        filelist_ask_known(files, setup->group, setup->own->name, on_catalog,
                           n);
    }
}

/* The pending callback still comes, and frees the search. */
void namesake_cancel(struct namesake *n)
{
    if (n != NULL) {
        *n->handle = NULL;
        n->handle = NULL;
    }
}
