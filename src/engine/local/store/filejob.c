/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/filejob.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/disk.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/journal.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/removal.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_sync.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    FILEJOB_PARALLEL = 4, /* pieces hashed at once by a verification */
};

struct filejob_opening {
    struct item_record *record;
    struct profiledb *db;
    filejob_opener opener;   /* of a download; or NULL */
    filejob_checker checker; /* or NULL */
    struct filejob_wish wish;
    char *leaves_path;
    struct manifest *replaced;
    enum filejob_origin origin;
    struct filejob_opened result;
    filejob_opened_cb cb;
    void *arg;
};

void filejob_wish_close(const struct filejob_wish *w)
{
    struct buf siblings = w->siblings;

    item_record_free(w->previous);
    bitfield_free(w->asked);
    free(w->others);
    buf_close(&siblings);
}

static void opening_free(void *arg)
{
    struct filejob_opening *o = arg;

    item_record_free(o->record);
    filejob_wish_close(&o->wish);
    free(o->leaves_path);
    manifest_free(o->replaced);
    free(o);
}

static void opening_drop(void *arg)
{
    struct filejob_opening *o = arg;

    storage_unref(o->result.storage);
    bitfield_free(o->result.verified);
    opening_free(o);
}

/* A new item is refused when it cannot be stored. Of the many that a served
 * directory or an order would bring again, none waits for a commit. */
static int save_new(struct filejob_opening *o, const struct item_record *r)
{
    struct err *e = &o->result.err;
    const bool waits =
        (!r->is_served && !r->is_ordered) || profiledb_failure(o->db, NULL) < 0;
    struct item_record *stored = waits && o->wish.previous == NULL
                                     ? item_load_at(o->db, r->copy, o->replaced)
                                     : NULL;
    const struct item_record *before =
        stored != NULL ? stored : o->wish.previous;
    int rv = item_begin(o->db, o->wish.previous, r, e);

    if (rv == 0 && waits) {
        rv = profiledb_flush(o->db, e);
        if (rv < 0 && before != NULL) {
            (void)item_begin(o->db, stored != NULL ? NULL : r, before, NULL);
        } else if (rv < 0) {
            item_forget(o->db, item_key(r));
        }
    }
    item_record_free(stored);
    return rv;
}

static int open_shared(struct filejob_opening *o)
{
    struct item_record *r = o->record;
    struct err *e = &o->result.err;
    int rv = storage_open_at(ITEM_SITE(r), &o->result.storage, e);

    if (rv == 0) {
        storage_expect(o->result.storage, r->stamps);
        rv = save_new(o, r);
    }
    if (rv == 0 && o->leaves_path != NULL) {
        leaves_keep(profiledb_dir(o->db), r->manifest, o->leaves_path);
    }
    return rv;
}

/* Hash pieces again. Those that `are_synced` need not be written again. */
static int check_doubtful(struct filejob_opening *o,
                          const struct bitfield *doubtful, bool are_synced)
{
    const struct manifest *m = o->record->manifest;
    uint8_t(*leaves)[32] =
        mem_calloc(m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    uint32_t piece = bitfield_next_set(doubtful, 0);
    bool matches;
    int rv = 0;

    while (rv == 0 && piece != BITFIELD_NONE) {
        rv = storage_hash_piece(o->result.storage, piece, leaves, &matches,
                                &o->result.err);
        if (rv == 0 && matches &&
            (are_synced || storage_rewrite_piece(o->result.storage, piece))) {
            bitfield_set(o->result.verified, piece);
        }
        piece = bitfield_next_set(doubtful, piece + 1);
    }
    free(leaves);
    return rv;
}

/* A download that was forgotten half way has no journal any more. */
static int check_all(struct filejob_opening *o)
{
    const struct bitfield *skipped = storage_skipped(o->result.storage);
    struct bitfield *all = bitfield_new(o->record->manifest->piece_count);
    int rv;

    for (uint32_t i = 0; i < bitfield_size(all); i++) {
        if (!bitfield_test(skipped, i)) {
            (void)bitfield_set(all, i);
        }
    }
    rv = check_doubtful(o, all, false);
    bitfield_free(all);
    return rv;
}

/* A file that was deleted, cut or written to meanwhile: what was verified of it
 * is hashed again. */
static int doubt_damaged(struct filejob_opening *o, int64_t written_ns,
                         struct bitfield *doubtful)
{
    struct bitfield *verified = o->result.verified;
    struct bitfield *damaged = bitfield_new(bitfield_size(verified));
    uint32_t piece;
    int rv = storage_find_damaged(o->result.storage, written_ns, damaged,
                                  &o->result.err);

    piece = bitfield_next_set(damaged, 0);
    while (rv == 0 && piece != BITFIELD_NONE) {
        if (bitfield_test(verified, piece)) {
            bitfield_clear(verified, piece);
            (void)bitfield_set(doubtful, piece);
        }
        piece = bitfield_next_set(damaged, piece + 1);
    }
    bitfield_free(damaged);
    return rv;
}

/* The journal must not vouch at the next start for what proved bad now. */
static int unrecord_bad(struct filejob_opening *o, struct journal *j,
                        const struct bitfield *doubtful)
{
    uint32_t piece = bitfield_next_set(doubtful, 0);
    int rv = 0;

    while (rv == 0 && piece != BITFIELD_NONE) {
        if (!bitfield_test(o->result.verified, piece)) {
            rv = journal_remove(j, piece, &o->result.err);
        }
        piece = bitfield_next_set(doubtful, piece + 1);
    }
    return rv == 0 ? journal_settle(j, &o->result.err) : rv;
}

/* When the journal was written last; 0: never. */
static int64_t time_of(const char *path)
{
    struct storage_stamp stamp;
    struct stat status;

    if (stat(path, &status) < 0) {
        return 0;
    }
    storage_make_stamp(&status, &stamp);
    return stamp.mtime_ns;
}

/* What an earlier run verified, without hashing it again. */
static int read_journal(struct filejob_opening *o)
{
    const struct manifest *m = o->record->manifest;
    struct bitfield *doubtful = bitfield_new(m->piece_count);
    struct bitfield *unsynced = bitfield_new(m->piece_count);
    char *path = item_file(profiledb_dir(o->db), o->record->copy, "journal");
    int64_t written_ns = time_of(path);
    struct journal *j = NULL;
    int rv = 0;

    if (m->piece_count == JOURNAL_NEEDLESS) {
        bitfield_clear_all(o->result.verified);
        bitfield_set_all(unsynced);
    } else if (m->piece_count > JOURNAL_NEEDLESS) {
        rv = journal_open(path, m->hash, m->piece_count, o->result.verified,
                          unsynced, &j, &o->result.err);
    }
    if (rv == 0) {
        rv = doubt_damaged(o, written_ns, doubtful);
    }
    rv = rv == 0 ? check_doubtful(o, doubtful, true) : rv;
    rv = rv == 0 ? check_doubtful(o, unsynced, false) : rv;
    if (rv == 0 && j != NULL) {
        rv = unrecord_bad(o, j, doubtful);
    }
    if (rv == 0) {
        storage_trust(o->result.storage);
    }
    journal_close(j);
    free(path);
    bitfield_free(unsynced);
    bitfield_free(doubtful);
    return rv;
}

/* It must not vouch for another staging, also after a power cut. */
static int drop_journal(struct filejob_opening *o)
{
    char *path = item_file(profiledb_dir(o->db), o->record->copy, "journal");
    int rv = unlink(path) == 0 ? 1
             : errno == ENOENT ? 0
                               : err_from_errno(errno);

    *strrchr(path, '/') = '\0';
    rv = rv > 0 ? fd_sync_dir(path) : rv;
    if (rv < 0) {
        (void)err_set(&o->result.err, rv, _("cannot write %s: %s"), path,
                      _(err_text(rv)));
    }
    free(path);
    return rv;
}

/* A download whose files were all taken away is not begun anew unasked. */
static int check_begun(struct filejob_opening *o)
{
    const struct item_record *r = o->record;
    char *journal = item_file(profiledb_dir(o->db), r->copy, "journal");
    const bool was_begun = access(journal, F_OK) == 0;
    struct err *e = &o->result.err;

    free(journal);
    if ((was_begun || o->wish.needs_staging) &&
        place_look(o->db, r->directory, r->file_name, r->staging, e) !=
            PLACE_HERE) {
        return e->code;
    }
    /* Without a base no other disk is known there: the rename is done. */
    return o->wish.needs_staging && !place_exists(r->directory, r->staging) &&
                   item_base_load(o->db, r->copy, NULL) == 0
               ? err_set(
                     e, P2P_ECANCELED,
                     _("another disk is mounted at its path now; try again"))
               : 0;
}

/* A kill leaves no staging that no row knows of. */
static int begin_download(struct filejob_opening *o, bool overtakes)
{
    int rv = o->wish.previous == NULL ? save_new(o, o->record) : 0;

    return rv < 0 ? rv
                  : storage_begin(o->result.storage,
                                  overtakes ? o->wish.previous : NULL,
                                  &o->result.err);
}

/* Files that an overtaken download has completed wait for no other, or they
 * would wait as long as new versions come. */
static int open_download(struct filejob_opening *o)
{
    const struct item_record *previous = o->wish.previous;
    const bool was_loading = previous != NULL && !previous->complete;
    const bool goes_on =
        was_loading && item_is_one_version(previous, o->record);
    const bool overtakes = was_loading && !goes_on;
    struct filejob_opened *out = &o->result;
    int rv = goes_on ? check_begun(o) : 0;

    rv = rv == 0
             ? o->opener(o->db, o->record, &o->wish, &out->storage, &out->err)
             : rv;
    if (rv < 0) { /* its key may be that of another row */
        return rv;
    }
    if (!(goes_on && storage_was_begun(out->storage)) &&
        (overtakes || o->record->manifest->piece_count > JOURNAL_NEEDLESS)) {
        rv = drop_journal(o);
    }
    rv = rv == 0 ? begin_download(o, overtakes) : rv;
    if (rv == 0 && storage_was_begun(out->storage)) {
        rv = goes_on ? read_journal(o) : check_all(o);
    }
    if (rv < 0) {
        if (previous == NULL) {
            item_forget(o->db, item_key(o->record));
        }
        return rv;
    }
    storage_put_placed(out->storage, out->verified);
    if (goes_on) {
        item_update(o->db, o->record);
    } else if (previous != NULL) {
        rv = save_new(o, o->record);
    }
    if (rv == 0 && overtakes) {
        (void)storage_finish_some(out->storage, out->verified, NULL);
    }
    return rv;
}

/* What did not fit when it was hashed is not hashed again as it is. */
static void drop_bad(const struct item_record *r, struct bitfield *verified)
{
    uint32_t piece =
        r->good == NULL ? BITFIELD_NONE : bitfield_next_clear(r->good, 0);

    while (piece != BITFIELD_NONE) {
        bitfield_clear(verified, piece);
        piece = bitfield_next_clear(r->good, piece + 1);
    }
}

static bool has_chosen_files(const struct item_record *r)
{
    return r->chosen == NULL || bitfield_count(r->chosen) > 0;
}

/* A copy whose files are all missing is gone, unless it should have none. */
static int stamp_files(struct storage *s, const struct manifest *m,
                       bool expects_files, struct storage_stamp *out,
                       struct err *e)
{
    size_t missing;

    return expects_files ? storage_stamp_all(s, m, out, e)
                         : storage_look(s, out, &missing, e);
}

static int open_remembered(struct filejob_opening *o)
{
    struct item_record *r = o->record;
    struct err *e = &o->result.err;
    size_t count = r->manifest->file_count;
    struct bitfield *exact;
    struct storage_stamp *now;
    int rv = storage_open_at(ITEM_SITE(r), &o->result.storage, e);

    if (rv < 0) {
        return rv;
    }
    now = mem_calloc(count + 1, sizeof *now);
    exact = bitfield_new((uint32_t)count);
    if (o->checker != NULL && o->checker(r, exact) && bitfield_is_full(exact)) {
        memcpy(now, r->stamps, count * sizeof *now);
    } else {
        rv = stamp_files(o->result.storage, r->manifest, has_chosen_files(r),
                         now, e);
    }
    bitfield_free(exact);
    if (rv == 0) {
        o->result.has_changed = storage_keep_unchanged(r->manifest, r->stamps,
                                                       now, o->result.verified);
        drop_bad(r, o->result.verified);
        storage_expect(o->result.storage, now);
    }
    free(now);
    return rv;
}

static int open_by_origin(struct filejob_opening *o)
{
    int rv = item_make_directory(profiledb_dir(o->db), o->record->manifest,
                                 &o->result.err);

    return rv < 0                       ? rv
           : o->opener != NULL          ? open_download(o)
           : o->origin == FILEJOB_SHARE ? open_shared(o)
                                        : open_remembered(o);
}

/* Nothing is made in the mount point of a disk that is gone. */
static int open_in_place(struct filejob_opening *o)
{
    const struct item_record *r = o->record;
    struct filejob_opened *out = &o->result;
    char *path = mem_printf("%s/%s", r->directory, r->file_name);
    bool may_write = !r->complete || r->manifest->is_directory;
    struct err why = {0};
    int rv = may_write ? place_check_mounted(o->db, path, &out->err) : 0;

    rv = rv == 0 ? open_by_origin(o) : rv;
    if (rv == 0 && o->origin != FILEJOB_DISK) {
        place_note(o->db, path);
    } else if (rv < 0 && o->origin == FILEJOB_DISK) {
        out->place =
            place_look(o->db, r->directory, r->file_name, r->staging, &why);
        if (out->place != PLACE_HERE) {
            out->err = why;
            rv = why.code;
        }
    }
    free(path);
    return rv;
}

static void opening_work(void *arg)
{
    struct filejob_opening *o = arg;
    const struct item_record *r = o->record;
    int rv;

    o->result.verified = bitfield_new(o->record->manifest->piece_count);
    if (r->complete) {
        choice_put_chosen(r->manifest, r->chosen, o->result.verified);
    }
    rv = open_in_place(o);
    o->result.err.code = rv;
    if (rv < 0) {
        storage_unref(o->result.storage);
        o->result.storage = NULL;
        bitfield_free(o->result.verified);
        o->result.verified = NULL;
    }
}

static void opening_done(void *arg)
{
    struct filejob_opening *o = arg;

    o->result.wish = &o->wish;
    o->cb(o->arg, &o->result);
    opening_free(o);
}

/* The versions of a copy are stored in the order in which they were opened. */
static const void *lane_of(const struct item_record *r)
{
    const void *lane;

    memcpy(&lane, r->copy + sizeof r->copy / 2 - sizeof lane / 2, sizeof lane);
    return lane;
}

static void submit_opening(struct disk_port *port,
                           const struct filejob_opening *o)
{
    disk_submit(port, &(struct disk_job){.work = opening_work,
                                         .done = opening_done,
                                         .drop = opening_drop,
                                         .arg = mem_dup(o, sizeof *o),
                                         .lane = lane_of(o->record),
                                         .class = DISK_NORMAL});
}

void filejob_open(struct disk_port *port, struct profiledb *db,
                  const struct item_record *r, enum filejob_origin origin,
                  const char *leaves_path, const struct manifest *replaced,
                  filejob_checker checker, filejob_opened_cb cb, void *arg)
{
    struct filejob_opening o = {
        .record = item_record_copy(r),
        .db = db,
        .leaves_path = mem_strdup(leaves_path),
        .replaced = replaced != NULL ? manifest_ref(replaced) : NULL,
        .origin = origin,
        .checker = checker,
        .cb = cb,
        .arg = arg};

    submit_opening(port, &o);
}

void filejob_open_download(struct disk_port *port, struct profiledb *db,
                           struct item_record *r, const struct filejob_wish *w,
                           filejob_opener opener, filejob_opened_cb cb,
                           void *arg)
{
    const bool is_new =
        w->previous == NULL || !item_is_one_version(w->previous, r);

    submit_opening(port, &(struct filejob_opening){
                             .record = r,
                             .db = db,
                             .opener = opener,
                             .wish = *w,
                             .origin = is_new ? FILEJOB_DOWNLOAD : FILEJOB_DISK,
                             .result.record = r,
                             .cb = cb,
                             .arg = arg});
}

/* ---- Stamping ---------------------------------------------------------- */

struct stamping {
    struct content *content;
    const struct item_record *record; /* the loop's */
    struct storage_stamp *stamps;
    struct err err;
    enum filejob_stamps which;
    bool expects_files;
    filejob_stamped_cb cb;
    void *arg;
};

static void stamping_free(void *arg)
{
    struct stamping *k = arg;

    free(k->stamps);
    content_unref(k->content);
    free(k);
}

static void stamp_work(void *arg)
{
    struct stamping *k = arg;
    struct storage *s = content_storage(k->content);
    const struct manifest *m = content_manifest(k->content);

    k->stamps = k->which == FILEJOB_STAMPS_HASHED ? storage_expected(s) : NULL;
    if (k->stamps == NULL) {
        k->stamps = mem_calloc(m->file_count + 1, sizeof *k->stamps);
        k->err.code = stamp_files(s, m, k->expects_files, k->stamps, &k->err);
    }
    if (k->err.code == 0 && k->which != FILEJOB_STAMPS_LOOK) {
        storage_expect(s, k->stamps);
    }
}

static void stamp_done(void *arg)
{
    struct stamping *k = arg;
    struct item_record r = *k->record;

    r.stamps = NULL;
    if (k->err.code == 0) {
        r.stamps = k->stamps;
        k->stamps = NULL;
    }
    if (k->err.code == 0 && k->which != FILEJOB_STAMPS_LOOK) {
        item_update(content_db(k->content), &r);
    }
    k->cb(k->arg, k->err.code, k->err.text, r.stamps);
    stamping_free(k);
}

void filejob_stamp(struct disk_port *port, struct content *content,
                   const struct item_record *r, enum filejob_stamps which,
                   filejob_stamped_cb cb, void *arg)
{
    struct stamping k = {.content = content_ref(content),
                         .record = r,
                         .which = which,
                         .expects_files = has_chosen_files(r),
                         .cb = cb,
                         .arg = arg};

    disk_submit(port, &(struct disk_job){.work = stamp_work,
                                         .done = stamp_done,
                                         .drop = stamping_free,
                                         .arg = mem_dup(&k, sizeof k),
                                         .lane = r,
                                         .class = DISK_NORMAL});
}

/* ---- Looking ----------------------------------------------------------- */

struct place_job {
    struct content *content;
    char *name, *staging;
    enum place_state state;
    struct err err;
    filejob_placed_cb cb;
    void *arg;
};

static void place_work(void *arg)
{
    struct place_job *j = arg;
    const struct storage *s = content_storage(j->content);

    j->state = place_look_at(content_db(j->content), storage_directory(s),
                             j->name, j->staging, s, &j->err);
}

static void place_drop(void *arg)
{
    struct place_job *j = arg;

    content_unref(j->content);
    free(j->name);
    free(j->staging);
    free(j);
}

static void place_done(void *arg)
{
    const struct place_job *j = arg;

    j->cb(j->arg, j->state, j->err.text);
    place_drop(arg);
}

void filejob_look(struct disk_port *port, struct content *content,
                  const struct item_record *r, filejob_placed_cb cb, void *arg)
{
    struct place_job j = {.content = content_ref(content),
                          .name = mem_strdup(r->file_name),
                          .staging = mem_strdup(r->staging),
                          .cb = cb,
                          .arg = arg};

    disk_submit(port, &(struct disk_job){.work = place_work,
                                         .done = place_done,
                                         .drop = place_drop,
                                         .arg = mem_dup(&j, sizeof j),
                                         .class = DISK_NORMAL});
}

/* ---- Verifying --------------------------------------------------------- */

/* Pieces are hashed by jobs of their own, so peers' reads get between them and
 * a cancel takes effect after the piece under way. */
struct filejob_verify {
    struct disk_port *port;
    struct content *content;
    struct bitfield *good;
    const struct filejob_verify_ops *ops; /* NULL: cancelled */
    void *arg;
    uint32_t next;    /* piece to submit */
    uint32_t pending; /* jobs under way */
    uint64_t done;    /* bytes */
    struct err err;   /* the first piece that could not be read */
};

struct piece_check {
    struct filejob_verify *verify;
    struct content *content;
    uint32_t piece;
    uint32_t length;
    bool matches;
    struct err err;
};

static void verify_advance(struct filejob_verify *v);

static void check_work(void *arg)
{
    struct piece_check *k = arg;
    const struct manifest *m = content_manifest(k->content);
    uint32_t room = m->piece_length / MANIFEST_BLOCK;
    uint8_t(*leaves)[32] = mem_calloc(room, sizeof *leaves);

    k->err.code = storage_hash_piece(content_storage(k->content), k->piece,
                                     leaves, &k->matches, &k->err);
    if (k->err.code == 0 && k->matches) {
        int fd = leaves_open(content_state_dir(k->content), m);

        /* Without them they are made again when a peer asks. */
        (void)leaves_write(fd, m, k->piece, (const uint8_t(*)[32])leaves,
                           (k->length + MANIFEST_BLOCK - 1) / MANIFEST_BLOCK);
        fd_close(fd);
    }
    free(leaves);
}

static void check_drop(void *arg)
{
    struct piece_check *k = arg;

    content_unref(k->content);
    free(k);
}

static void verify_free(struct filejob_verify *v)
{
    bitfield_free(v->good);
    content_unref(v->content);
    free(v);
}

/* A file that is gone or has another size is changed, and tells enough. */
static bool is_unreadable(const struct err *e)
{
    return e->code < 0 && e->code != P2P_EVERIFY && e->code != P2P_ENOENT;
}

static void check_done(void *arg)
{
    struct piece_check *k = arg;
    struct filejob_verify *v = k->verify;

    v->pending--;
    v->done += k->length;
    if (k->err.code == 0 && k->matches) {
        bitfield_set(v->good, k->piece);
    } else if (is_unreadable(&k->err) && v->err.code == 0) {
        v->err = k->err;
    }
    content_unref(k->content);
    free(k);
    if (v->ops != NULL) {
        v->ops->on_progress(v->arg, v->done);
    }
    verify_advance(v);
}

static void submit_check(struct filejob_verify *v)
{
    struct piece_check *k = mem_calloc(1, sizeof *k);
    struct disk_job job = {
        .work = check_work,
        .done = check_done,
        .drop = check_drop,
        .device = storage_remote_device(content_storage(v->content)),
        .arg = k,
        .class = DISK_BULK,
    };

    k->verify = v;
    k->content = content_ref(v->content);
    k->piece = v->next;
    v->next = bitfield_next_clear(v->good, v->next + 1);
    k->length = manifest_piece_size(content_manifest(v->content), k->piece);
    v->pending++;
    disk_submit(v->port, &job);
}

static void submit_checks(struct filejob_verify *v)
{
    while (v->pending < FILEJOB_PARALLEL && v->next != BITFIELD_NONE) {
        submit_check(v);
    }
}

static void verify_advance(struct filejob_verify *v)
{
    struct bitfield *good;

    if (v->ops != NULL) {
        submit_checks(v);
    }
    if (v->pending > 0) {
        return;
    }
    if (v->ops != NULL) {
        good = v->good;
        v->good = NULL;
        v->ops->on_done(v->arg, v->err.code,
                        v->err.code < 0 ? v->err.text : NULL, good);
    }
    verify_free(v);
}

struct filejob_verify *
filejob_verify_start(struct disk_port *port, struct content *content,
                     const struct bitfield *known,
                     const struct filejob_verify_ops *ops, void *arg)
{
    const struct manifest *m = content_manifest(content);
    struct filejob_verify *v = mem_calloc(1, sizeof *v);

    v->port = port;
    v->content = content_ref(content);
    v->good = bitfield_new(m->piece_count);
    bitfield_copy(v->good, known);
    for (uint32_t i = bitfield_next_set(known, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(known, i + 1)) {
        v->done += manifest_piece_size(m, i);
    }
    v->ops = ops;
    v->arg = arg;
    v->next = bitfield_next_clear(v->good, 0);
    submit_checks(v);
    return v;
}

void filejob_verify_cancel(struct filejob_verify *v)
{
    v->ops = NULL;
}

/* ---- Forgetting -------------------------------------------------------- */

struct forgetting {
    struct content *content;
    const struct item_record *record; /* borrowed */
    enum filejob_removal removal;
    struct filejob_taker taker;
    char *changed; /* what stays for that reason, or NULL */
    struct err err;
    filejob_done_cb cb;
    void *arg;
};

static void forgetting_free(void *arg)
{
    struct forgetting *f = arg;

    content_unref(f->content);
    free(f->changed);
    free(f);
}

/* Of an unfinished download only the staging goes, unless we have made all
 * that is at its place for this version. */
static struct bitfield *find_ours(struct forgetting *f, struct storage *s)
{
    struct item_record r = *f->record;
    struct bitfield *ours;

    if (r.complete) {
        return r.is_original ? choice_copy(r.chosen)
                             : removal_unchanged(&r, r.chosen, &f->changed);
    }
    if (f->removal != FILEJOB_REMOVE_OURS || storage_is_update(s) ||
        r.is_adopted || r.is_original ||
        (!storage_has_base(s) && bitfield_count(storage_placed(s)) == 0)) {
        return bitfield_new((uint32_t)r.manifest->file_count);
    }
    r.stamps = storage_expected(s);
    ours = removal_unchanged(&r, r.chosen, &f->changed);
    free(r.stamps);
    return ours;
}

/* In an empty mount point, all its files would seem deleted already. */
static int check_disk(struct forgetting *f)
{
    char *path = mem_join(f->record->directory, f->record->file_name);
    const int rv = place_check_mounted(content_db(f->content), path, &f->err);

    free(path);
    return rv;
}

static void forget_work(void *arg)
{
    struct forgetting *f = arg;
    struct profiledb *db = content_db(f->content);
    struct storage *s = content_storage(f->content);

    if (f->removal == FILEJOB_REMOVE_UNFINISHED && check_disk(f) == 0 &&
        storage_finish_some(s, content_verified(f->content), &f->err) < 0) {
        return;
    }
    if (f->removal == FILEJOB_REMOVE_NOTHING) {
        item_forget_row(db, item_key(f->record));
    } else if (check_disk(f) == 0 &&
               (f->err.code = storage_rescue_all(s, &f->err)) == 0) {
        struct bitfield *ours = find_ours(f, s);

        if (check_disk(f) == 0) { /* the search may have hashed for long */
            f->err.code =
                f->taker.take(f->taker.arg, db, f->record, ours, &f->err);
        }
        bitfield_free(ours);
    }
}

static void forget_done(void *arg)
{
    struct forgetting *f = arg;

    /* On success the text is the path of what stays, or NULL. */
    f->cb(f->arg, f->err.code, f->err.code < 0 ? f->err.text : f->changed);
    forgetting_free(f);
}

void filejob_forget(struct disk_port *port, struct content *content,
                    const struct item_record *r, enum filejob_removal removal,
                    struct filejob_taker taker, filejob_done_cb cb, void *arg)
{
    struct forgetting *f = mem_calloc(1, sizeof *f);
    struct disk_job job = {
        .work = forget_work,
        .done = forget_done,
        .drop = forgetting_free,
        .arg = f,
        /* `clear` answers behind those that change only the database. */
        .lane = removal == FILEJOB_REMOVE_NOTHING ? content_db(content) : NULL,
        .class = DISK_NORMAL,
    };

    f->content = content_ref(content);
    f->record = r;
    f->removal = removal;
    f->taker = taker;
    f->cb = cb;
    f->arg = arg;
    disk_submit(port, &job);
}
