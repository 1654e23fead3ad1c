/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/fill.h"

#include <stdlib.h>

#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/journal.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* fill_some() copies about STEP_BYTES between two syncs. Each piece counts as
 * PIECE_COST more than its length. */
enum { STEP_BYTES = 64 << 20, PIECE_COST = 32 << 10 };

/* Returns 1 if the piece was copied, 0 if its source lacks it, or a negative
 * error code. */
static int copy_piece(struct storage *s, uint32_t piece, uint8_t (*leaves)[32],
                      struct err *e)
{
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f =
        manifest_piece(s->m, piece, &offset, &length);
    struct bitfield *blocks = bitfield_new((length - 1) / MANIFEST_BLOCK + 1);
    int rv = storage_has_source(s, (size_t)(f - s->m->files))
                 ? storage_reuse_piece(s, piece, NULL, leaves, false, blocks, e)
                 : 0;

    rv = rv < 0 ? rv : bitfield_is_full(blocks);
    bitfield_free(blocks);
    return rv;
}

int fill_file(struct storage *s, size_t file, const atomic_bool *is_cancelled,
              struct err *e)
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

static int record(struct content *c, const struct bitfield *filled,
                  struct err *e)
{
    const struct manifest *m = content_manifest(c);
    struct bitfield *trusted = bitfield_new(m->piece_count);
    struct bitfield *doubtful = bitfield_new(m->piece_count);
    char *path = item_file(content_state_dir(c), content_copy(c), "journal");
    struct journal *j = NULL;
    int rv =
        journal_open(path, m->hash, m->piece_count, trusted, doubtful, &j, e);

    for (uint32_t i = bitfield_next_set(filled, 0);
         i != BITFIELD_NONE && rv == 0; i = bitfield_next_set(filled, i + 1)) {
        rv = journal_add(j, i, e);
    }
    rv = rv == 0 ? storage_sync(content_storage(c), e) : rv;
    rv = rv == 0 ? journal_mark(j, e) : rv;
    journal_close(j);
    free(path);
    bitfield_free(doubtful);
    bitfield_free(trusted);
    return rv;
}

int fill_some(struct content *c, uint32_t *next, struct bitfield *filled,
              struct err *e)
{
    struct storage *s = content_storage(c);
    struct bitfield *missing = bitfield_new(s->m->piece_count);
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    uint64_t bytes = 0;
    int rv = 0;

    bitfield_set_all(missing);
    bitfield_subtract(missing, content_verified(c));
    bitfield_subtract(missing, storage_skipped(s));
    for (*next = bitfield_next_set(missing, *next);
         *next != BITFIELD_NONE && rv >= 0 && bytes < STEP_BYTES &&
         !disk_is_ending();
         *next = bitfield_next_set(missing, *next + 1)) {
        rv = copy_piece(s, *next, leaves, e);
        if (rv > 0) {
            (void)bitfield_set(filled, *next);
            bytes += manifest_piece_size(s->m, *next) + PIECE_COST;
        }
    }
    if (rv >= 0 && bitfield_count(filled) == bitfield_count(missing)) {
        rv = storage_finish(s, e);
        rv = rv == 0 ? 1 : rv;
    } else if (rv >= 0) {
        rv = bytes > 0 ? record(c, filled, e) : 0;
    }
    free(leaves);
    bitfield_free(missing);
    return rv;
}
