/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/further.h"

#include <stdlib.h>

#include "engine/local/disk/filecache.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/choice.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/place.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/leftovers.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/storage_update.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* 1, 0 when its source lacks it, or a code. */
static int copy_piece(struct storage *s, uint32_t piece, uint8_t (*leaves)[32],
                      struct err *e)
{
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f =
        manifest_piece(s->m, piece, &offset, &length);
    struct bitfield *blocks = bitfield_new((length - 1) / MANIFEST_BLOCK + 1);
    int rv = storage_has_source(s, (size_t)(f - s->m->files))
                 ? storage_reuse_piece(s, piece, leaves, false, blocks, e)
                 : 0;

    rv = rv < 0 ? rv : bitfield_is_full(blocks);
    bitfield_free(blocks);
    return rv;
}

int further_copy_file(struct storage *s, size_t file,
                      const atomic_bool *is_cancelled, struct err *e)
{
    const struct manifest_file *f = &s->m->files[file];
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    int rv = 1;

    for (uint32_t i = 0; i < f->piece_count && rv > 0; i++) {
        rv = atomic_load(is_cancelled)
                 ? err_set(e, P2P_ECANCELED, "%s", _(err_text(P2P_ECANCELED)))
                 : copy_piece(s, f->first_piece + i, leaves, e);
    }
    free(leaves);
    return rv;
}

static int copy_pieces(struct storage *s, const atomic_bool *is_cancelled,
                       struct err *e)
{
    int rv = 1;

    for (size_t i = 0; i < s->m->file_count && rv > 0; i++) {
        if (!choice_is_whole(&s->m->files[i], s->skipped)) {
            rv = further_copy_file(s, i, is_cancelled, e);
        }
    }
    return rv != 0
               ? rv
               : err_set(e, P2P_EVERIFY,
                         _("%s is no longer what was published; 'verify' it"),
                         s->m->name);
}

/* No row says what it is, should a kill come right after the rename. A base
 * whose place is empty is dropped. */
static int store_intent(struct profiledb *db, const struct item_record *r,
                        struct err *e)
{
    struct item_record intent = *r;

    intent.complete = true;
    intent.staging = NULL;
    item_base_save(db, &intent);
    return profiledb_flush(db, e);
}

/* False when a file that the user has changed stays. */
static bool store_copy(struct profiledb *db, struct item_record *r,
                       struct storage *s)
{
    bool is_whole = true;

    r->complete = r->is_further = true;
    mem_set_string(&r->staging, NULL);
    r->stamps = storage_expected(s);
    r->good = bitfield_new(s->m->piece_count);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        choice_put_pieces(&s->m->files[i], r->good,
                          bitfield_test(s->placed, i));
        is_whole &= bitfield_test(s->placed, i) || !choice_has(r->chosen, i);
    }
    if (!r->is_original) {
        item_base_save(db, r);
    }
    plan_save_done(db, r, NULL);
    return is_whole;
}

int further_update(struct profiledb *db, struct item_record *r,
                   struct filejob_wish *w, const atomic_bool *is_cancelled,
                   struct storage **out, struct err *e)
{
    char *path = mem_join(r->directory, r->file_name);
    int rv = place_check_mounted(db, path, e);
    struct storage *s;

    rv = rv == 0 ? storage_update_open(db, r, w, out, e) : rv;
    if (rv == 0) {
        place_note(db, path);
    }
    free(path);
    s = *out;
    rv = rv == 0 ? storage_begin(s, NULL, e) : rv;
    if (rv < 0) {
        return rv;
    }
    rv = copy_pieces(s, is_cancelled, e);
    if (rv > 0 && !s->has_base) {
        rv = store_intent(db, r, e);
    }
    rv = rv < 0 ? rv : storage_finish(s, e);
    if (rv == 0 && !storage_update_is_done(s)) {
        rv = err_set(e, P2P_EVERIFY, _("%s has changed on disk"), s->path);
    }
    if (rv < 0) {
        int dir = storage_open_directory(s, NULL);

        filecache_forget(s);
        if (plan_resume(db, r, NULL) == 0) { /* else it needs the staging */
            (void)leftovers_clear(db, r, dir, NULL, NULL);
        }
        fd_close(dir);
        return rv;
    }
    return store_copy(db, r, s) || s->is_update
               ? 0
               : err_set(
                     e, P2P_EEXIST,
                     _("%s has changed on disk; --adopt brings it back, and "
                       "keeps your version beside it"),
                     s->path);
}
