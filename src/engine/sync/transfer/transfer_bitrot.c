/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_bitrot.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

struct bitrot_job {
    struct transfer *transfer; /* used only on the loop */
    struct content *content;
    struct storage_stamp *stamps; /* the files' stamps during this check */
    struct bitfield *good;
    /* The files that were intact before, under the same stamp. */
    struct bitfield *untouched;
    struct err err; /* the check's error, if any */
    transfer_bitrot_cb then;
};

/* ---- On a worker -------------------------------------------------------- */

/* Compute the Merkle root of the file's current content. Only the bad pieces
 * are read. After a read error, `root` is the manifest's root. */
static void find_root(const struct bitrot_job *j, const struct manifest_file *f,
                      merkle_hash root)
{
    const struct manifest *m = content_manifest(j->content);
    merkle_hash *pieces = mem_calloc(f->piece_count, sizeof *pieces);
    merkle_hash *leaves =
        mem_calloc(m->piece_length / MERKLE_BLOCK, sizeof *leaves);
    int rv = 0;

    for (uint32_t i = 0; i < f->piece_count && rv == 0; i++) {
        uint32_t piece = f->first_piece + i;
        bool matches = bitfield_test(j->good, piece);

        if (!matches) {
            rv = storage_hash_piece(content_storage(j->content), piece, leaves,
                                    &matches, NULL);
        }
        if (matches) {
            memcpy(pieces[i], manifest_piece_hash(m, piece), sizeof pieces[i]);
        } else {
            const uint32_t length = manifest_piece_size(m, piece);

            merkle_piece_root(leaves, (length - 1) / MERKLE_BLOCK + 1, f->size,
                              m->piece_length, pieces[i]);
        }
    }
    if (rv == 0) {
        merkle_file_root(pieces, f->piece_count, f->size, m->piece_length,
                         root);
    } else {
        memcpy(root, f->root, sizeof f->root);
    }
    free(leaves);
    free(pieces);
}

static bool is_suspect(const struct bitrot_job *j, uint32_t file)
{
    const struct manifest_file *f = &content_manifest(j->content)->files[file];

    return j->stamps[file].size == f->size && !choice_is_whole(f, j->good) &&
           !sidecar_is_mapped(f->path) &&
           (bitfield_test(j->untouched, file) ||
            bitrot_has_any(content_db(j->content), f->root));
}

static void judge(const struct bitrot_job *j, uint32_t file,
                  const merkle_hash root)
{
    const uint8_t *good = content_manifest(j->content)->files[file].root;
    const struct index_stamp *stamp = INDEX_STAMP_OF(&j->stamps[file]);
    struct profiledb *db = content_db(j->content);
    bool is_decayed =
        bitfield_test(j->untouched, file) || bitrot_has_root(db, good, root) ||
        (stamp->ctime_ns != 0 && bitrot_has_file(db, good, stamp));
    bool has_root = memcmp(root, good, sizeof(merkle_hash)) != 0;

    /* Record nothing if the check had an error and no different content was
     * read: the file may only be unreadable. */
    if (has_root || j->err.code == 0) {
        bitrot_note_file(db, good, stamp, is_decayed);
    }
    if (is_decayed && has_root) {
        bitrot_note_root(db, good, root);
    }
}

/* The stamps are taken again after hashing, because a file that was written to
 * meanwhile was edited and has no bit rot. */
static void record_work(void *arg)
{
    const struct bitrot_job *j = arg;
    const struct manifest *m = content_manifest(j->content);
    struct bitfield *suspects = bitfield_new((uint32_t)m->file_count);
    merkle_hash *roots = mem_calloc(m->file_count, sizeof *roots);
    struct storage_stamp *now = mem_calloc(m->file_count, sizeof *now);

    for (uint32_t i = 0; j->stamps != NULL && i < m->file_count; i++) {
        if (is_suspect(j, i)) {
            (void)bitfield_set(suspects, i);
            find_root(j, &m->files[i], roots[i]);
        }
    }
    if (j->stamps != NULL && bitfield_count(suspects) > 0 &&
        storage_stamp_all(content_storage(j->content), m, now, NULL) == 0) {
        for (uint32_t i = 0; i < m->file_count; i++) {
            if (bitfield_test(suspects, i) &&
                storage_stamp_compare(&j->stamps[i], &now[i]) !=
                    STAMP_CHANGED) {
                judge(j, i, roots[i]);
            }
        }
    }
    free(now);
    free(roots);
    bitfield_free(suspects);
}

/* ---- On the loop -------------------------------------------------------- */

static void job_free(void *arg)
{
    struct bitrot_job *j = arg;

    content_unref(j->content);
    bitfield_free(j->untouched);
    bitfield_free(j->good);
    free(j->stamps);
    free(j);
}

static void record_done(void *arg)
{
    struct bitrot_job *j = arg;
    struct bitfield *good = j->good;

    j->good = NULL;
    j->transfer->jobs--;
    j->then(j->transfer, j->err.code, j->err.text, good);
    job_free(j);
}

void transfer_bitrot_record(struct transfer *t, int code, const char *why,
                            struct bitfield *good, transfer_bitrot_cb then)
{
    const struct item_record *r = t->record;
    /* Without a ctime, an edit can look like bit rot. That is acceptable for an
     * original, which is only kept from being published, but the automatic
     * repair of a download would overwrite the edit. */
    enum storage_likeness enough =
        r->is_original ? STAMP_ASSUMED : STAMP_PROVEN;
    struct bitrot_job *j = mem_alloc(sizeof *j);

    *j = (struct bitrot_job){
        .transfer = t,
        .content = content_ref(t->content),
        .stamps = storage_expected(content_storage(t->content)),
        .good = good,
        .untouched = bitfield_new((uint32_t)r->manifest->file_count),
        .then = then};
    if (code != 0) {
        (void)err_set(&j->err, code, "%s", why);
    }
    for (uint32_t i = 0;
         r->stamps != NULL && j->stamps != NULL && i < r->manifest->file_count;
         i++) {
        if (choice_has(r->chosen, i) &&
            (r->good == NULL ||
             choice_is_whole(&r->manifest->files[i], r->good)) &&
            storage_stamp_compare(&r->stamps[i], &j->stamps[i]) >= enough) {
            (void)bitfield_set(j->untouched, i);
        }
    }
    t->jobs++;
    disk_submit(t->core->port, &(struct disk_job){.work = record_work,
                                                  .done = record_done,
                                                  .drop = job_free,
                                                  .arg = j,
                                                  .class = DISK_BULK});
}

bool transfer_bitrot_has(const struct transfer *t, uint32_t file,
                         const struct storage_stamp *stamp)
{
    const struct item_record *r = t->record;
    const struct manifest_file *f = &r->manifest->files[file];

    return r->good != NULL && stamp->size == f->size &&
           !choice_is_whole(f, r->good) &&
           bitrot_has_file(content_db(t->content), f->root,
                           INDEX_STAMP_OF(stamp));
}

static uint32_t count_decayed(const struct transfer *t, uint32_t *first)
{
    struct storage_stamp *stamps =
        t->record->good != NULL ? storage_expected(content_storage(t->content))
                                : NULL;
    uint32_t count = 0;

    for (uint32_t i = 0; stamps != NULL && i < t->record->manifest->file_count;
         i++) {
        if (transfer_bitrot_has(t, i, &stamps[i]) && count++ == 0) {
            *first = i;
        }
    }
    free(stamps);
    return count;
}

bool transfer_bitrot_has_any(const struct transfer *t)
{
    uint32_t first;

    return count_decayed(t, &first) > 0;
}

char *transfer_bitrot_text(const struct transfer *t, bool is_repaired)
{
    const struct item_record *r = t->record;
    uint32_t first = 0, count = count_decayed(t, &first);
    const char *advice =
        r->is_original
            ? _("'verify --repair' fetches the published content from a "
                "member, and 'share --replace' publishes this one")
            : _("'verify --repair' fetches the good content from a member");

    if (count == 0) {
        return NULL;
    }
    return transfer_advise(
        t,
        mem_printf(
            ngettext("%u file has bit rot (other content, same date): %s; %s",
                     "%u files have bit rot (other content, same date), the "
                     "first is %s; %s",
                     count),
            (unsigned)count,
            r->manifest->is_directory
                ? layout_file(r->layout, r->manifest, first)
                : r->file_name,
            is_repaired ? _("it is being restored") : advice));
}
