/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/itemword.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/lookup/group_search.h"
#include "engine/sync/transfer/filelist.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct itemword {
    struct core *core;
    char *group, *word;
    const char *inside; /* points into `word`, once that is cut after FOLDER */
    itemword_cb *cb;
    void *arg;
};

static void end(struct itemword *w, bool is_item)
{
    w->cb(w->arg, is_item);
    free(w->group);
    free(w->word);
    free(w);
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct itemword *w = arg;
    struct bitfield *files = NULL;

    (void)text;
    /* A folder whose list cannot be read may well have the entry. */
    end(w, code != 0 ||
               selection_choose(m, w->inside, &files, &(struct err){0}) == 0);
    bitfield_free(files);
    manifest_free(m);
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct itemword *w = arg;
    const struct catalog_file *f;
    struct err e = {0};
    size_t length;

    (void)text;
    if (code != 0) {
        end(w, false);
        return;
    }
    f = catalog_find(k, w->word, &e);
    length = w->inside == NULL ? catalog_folder_length(k, w->word) : 0;
    if (e.code == P2P_EINVAL) { /* several items have that name */
        end(w, true);
    } else if (f == NULL && length > 0) {
        w->word[length] = '\0';
        w->inside = w->word + length + 1;
        filelist_ask_known(w->core->files, w->group, w->word, on_list, w);
    } else if (f != NULL && f->is_directory && w->inside != NULL) {
        const struct listing l = catalog_listing(f);

        inquiry_start(w->core, &l, on_manifest, w);
    } else {
        end(w, f != NULL && w->inside == NULL);
    }
}

static void on_group(void *arg, int code, const char *text, const char *group)
{
    struct itemword *w = arg;

    (void)text;
    if (code != 0) {
        end(w, code == P2P_EINVAL); /* it is in several groups */
        return;
    }
    w->group = mem_strdup(group);
    filelist_ask_known(w->core->files, w->group, w->word, on_list, w);
}

void itemword_check(struct core *c, const char *group, const char *word,
                    itemword_cb *cb, void *arg)
{
    struct itemword *w = mem_alloc(sizeof *w);

    *w = (struct itemword){
        .core = c, .word = mem_strdup(word), .cb = cb, .arg = arg};
    if (c->session == NULL) {
        end(w, false);
    } else if (group == NULL) {
        group_search_items(c, word, on_group, w);
    } else {
        on_group(w, 0, NULL, group);
    }
}
