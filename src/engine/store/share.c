/* SPDX-License-Identifier: MIT */
/* The happy path:
 *
 *   share_start --scan job--> start_hashing --chunk jobs, a few at a time-->
 *   all hashed --finish job: check the files again, make the manifest-->
 *   on_done
 *
 * A failure or share_cancel() stops new jobs; on_done follows when the last
 * one under way came back. When the port goes away the jobs are dropped, the
 * last one releases everything, and on_done is not called.
 *
 * Chunks write to disjoint parts of `hashes` and of the leaves file, so that
 * workers need no lock; the pool orders them before the finish job.
 */
#include "config.h"

#include "engine/store/share.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/disk/disk.h"
#include "engine/disk/guard.h"
#include "engine/store/choice.h"
#include "engine/store/hasher.h"
#include "engine/store/item.h"
#include "engine/store/leaves.h"
#include "engine/store/tree.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/standin.h"
#include "wire/manifest.h"

enum {
    CHUNK_BYTES = 4 * 1024 * 1024, /* a job: long enough to cost nothing to
                                      hand over, short enough to stop soon */
    CHUNK_PIECES = 64,             /* of small files, each opened */
    PROGRESS_MS = 250,
    INFO_FILE = 68, /* "1:", "d0:d6:lengthi1e11:pieces root32:...ee" */
    INFO_EMPTY = 19,
    INFO_DATE = 19, /* "5:mtimei1700000000e" */
};

struct share {
    atomic_uint refs; /* jobs under way */
    atomic_bool is_cancelled;
    struct disk_port *port;
    char *path, *top, *name;
    char *root_pem;
    char *leaves_path;
    uint32_t piece_length;
    bool keeps_litter, is_for_old_tracker;
    struct manifest *model;
    const struct share_ops *ops;
    void *arg;

    struct profiledb *db;
    uint8_t known_item[MANIFEST_HASH];
    struct bitfield *known; /* files that have their hashes from it; or NULL */
    bool is_all_known;

    struct tree tree;
    uint32_t piece_count;
    uint8_t (*hashes)[32]; /* of pieces */
    int leaves_fd;
    struct manifest *manifest;

    /* The loop's. */
    uint32_t next_piece;
    unsigned under_way;
    uint64_t done;
    int64_t told_ms; /* last on_progress */
    struct err err;  /* the first failure */
};

/* One job: the whole scan, some pieces, or the end. */
struct chunk {
    struct share *s;
    uint32_t first, end; /* pieces */
    uint64_t bytes;
    struct err err;
};

static void share_unref(struct share *s)
{
    if (atomic_fetch_sub(&s->refs, 1) != 1) {
        return;
    }
    if (s->leaves_fd >= 0) { /* not handed over */
        close(s->leaves_fd);
        (void)unlink(s->leaves_path);
    }
    tree_close(&s->tree);
    manifest_free(s->manifest);
    manifest_free(s->model);
    bitfield_free(s->known);
    free(s->hashes);
    free(s->leaves_path);
    free(s->root_pem);
    free(s->path);
    free(s->top);
    free(s->name);
    free(s);
}

static void drop(void *arg)
{
    struct chunk *c = arg;

    share_unref(c->s);
    free(c);
}

static void submit(struct share *s, struct chunk *c, void (*work)(void *),
                   void (*done)(void *))
{
    c->s = s;
    atomic_fetch_add(&s->refs, 1);
    s->under_way++;
    disk_submit(s->port, &(struct disk_job){.work = work,
                                            .done = done,
                                            .drop = drop,
                                            .arg = c,
                                            .class = DISK_BULK});
}

/* ---- On workers: scanning ----------------------------------------------- */

/* Bytes that a file takes in the info dictionary, at least. */
static size_t info_bytes(const struct tree_file *f)
{
    const char *slash = strrchr(f->path, '/');
    size_t name = strlen(slash != NULL ? slash + 1 : f->path);
    size_t digits = (size_t)(name > 9) + (name > 99); /* beyond the first */

    for (uint64_t rest = f->stamp.size / 10; rest > 0; rest /= 10) {
        digits++;
    }
    return name + digits + (f->stamp.size > 0 ? INFO_FILE : INFO_EMPTY);
}

/* Said now, not after hours of hashing. */
static int check_extent(const struct share *s, struct err *e)
{
    const struct manifest_extent *x = &s->tree.extent;
    size_t info = x->info + s->tree.count * INFO_DATE;
    /* Directories and extras take info too, which is not in x->info. */
    size_t paths = manifest_paths_limit(
        info + (x->directories + s->tree.extra_count) * NAME_MAX);

    if (info > MANIFEST_INFO_MAX) {
        return err_set(e, P2P_ETOOBIG,
                       _("%s has too many files: their names take more than "
                         "the limit of %d MiB; share it in parts"),
                       s->path, MANIFEST_INFO_MAX >> 20);
    }
    if (x->paths > paths) {
        return tree_refuse_paths(&s->tree, paths, e);
    }
    return s->is_for_old_tracker ? tree_check_old(x, s->tree.name, e) : 0;
}

static int number_pieces(struct share *s, struct err *e)
{
    uint64_t pieces = 0;
    size_t i;

    for (i = 0; i < s->tree.count; i++) {
        struct tree_file *f = &s->tree.files[i];
        uint64_t count =
            (f->stamp.size + s->piece_length - 1) / s->piece_length;

        if (count > MANIFEST_PIECES_MAX - pieces) {
            return err_set(e, P2P_ETOOBIG,
                           _("%s has more than the limit of %d pieces; give a "
                             "larger piece size, up to %dM"),
                           s->path, MANIFEST_PIECES_MAX,
                           MANIFEST_PIECE_MAX >> 20);
        }
        f->first_piece = (uint32_t)pieces;
        f->piece_count = (uint32_t)count;
        pieces += count;
        s->tree.extent.info += info_bytes(f);
    }
    s->piece_count = (uint32_t)pieces;
    return check_extent(s, e);
}

static bool is_piece_length(uint32_t length)
{
    return length >= MANIFEST_PIECE_MIN && length <= MANIFEST_PIECE_MAX &&
           (length & (length - 1)) == 0;
}

static void scan_work(void *arg)
{
    struct chunk *c = arg;
    struct share *s = c->s;
    struct tree_setup setup = {.path = s->path,
                               .top = s->top,
                               .keeps_litter = s->keeps_litter,
                               .model = s->model,
                               .cancel = &s->is_cancelled};

    if (tree_scan(&s->tree, &setup, &c->err) < 0) {
        return;
    }
    if (s->piece_length == 0) {
        s->piece_length = manifest_choose_piece_length(s->tree.size);
    }
    if (!is_piece_length(s->piece_length)) {
        (void)err_set(&c->err, P2P_EINVAL,
                      "the piece length must be a power of two from 16 KiB to "
                      "16 MiB");
        return;
    }
    if (number_pieces(s, &c->err) < 0) {
        return;
    }
    s->hashes = mem_calloc((size_t)s->piece_count + 1, sizeof *s->hashes);
    (void)unlink(s->leaves_path);
    s->leaves_fd =
        open(s->leaves_path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW,
             0600);
    if (s->leaves_fd < 0) {
        (void)err_set_errno(&c->err, errno, _("cannot make %s"),
                            s->leaves_path);
    }
}

/* ---- On workers: hashing ------------------------------------------------ */

/* The file that holds a piece. */
static size_t find_file(const struct tree *t, uint32_t piece)
{
    size_t low = 0;
    size_t high = t->count;

    while (high - low > 1) { /* the last one that starts at or before it */
        size_t middle = low + (high - low) / 2;

        if (t->files[middle].first_piece <= piece) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return low;
}

/* Leaves of one piece; `length` bytes at `offset` of the open file. */
static int hash_piece(struct share *s, int fd, uint64_t offset, uint32_t length,
                      uint8_t (*leaves)[32])
{
    uint8_t *buffer = disk_scratch();
    uint32_t done;

    for (done = 0; done < length; done += DISK_BUFFER) {
        uint32_t now =
            length - done < DISK_BUFFER ? length - done : DISK_BUFFER;
        int rv;

        if (atomic_load_explicit(&s->is_cancelled, memory_order_relaxed)) {
            return P2P_ECANCELED;
        }
        rv = fd_pread_all(fd, buffer, now, offset + done);
        if (rv < 0) {
            return rv == P2P_ERANGE ? P2P_EVERIFY : rv; /* shorter now */
        }
        sha256_leaves(buffer, now, leaves + done / MERKLE_BLOCK);
    }
    return 0;
}

static uint64_t leaves_place(const struct share *s, uint32_t piece)
{
    return (uint64_t)piece * (s->piece_length / MERKLE_BLOCK) * SHA256_SIZE;
}

/* A file keeps its inode and its ctime when a directory above it is moved. */
static bool take_known(struct share *s, const struct item_record *r,
                       size_t file)
{
    const struct tree_file *f = &s->tree.files[file];
    const struct manifest_file *old = &r->manifest->files[file];

    if (!choice_has(r->chosen, file) || old->size != f->stamp.size ||
        r->stamps[file].device != f->stamp.device ||
        storage_stamp_compare(&r->stamps[file], &f->stamp) != STAMP_PROVEN) {
        return false;
    }
    for (uint32_t i = 0; i < f->piece_count; i++) {
        memcpy(s->hashes[f->first_piece + i],
               manifest_piece_hash(r->manifest, old->first_piece + i),
               SHA256_SIZE);
    }
    (void)bitfield_set(s->known, (uint32_t)file);
    return true;
}

/* The leaves of these files are left as holes, and made when a peer asks. */
static void known_work(void *arg)
{
    struct chunk *c = arg;
    struct share *s = c->s;
    struct item_record *r = NULL;
    struct err e = {0};

    if (guard_works(s->tree.path) &&
        item_load(s->db, s->known_item, &r, &e) == 0 && r->stamps != NULL &&
        r->good == NULL && r->manifest->file_count == s->tree.count &&
        r->manifest->piece_length == s->piece_length &&
        ftruncate(s->leaves_fd, (off_t)leaves_place(s, s->piece_count)) == 0) {
        s->known = bitfield_new((uint32_t)s->tree.count);
        s->is_all_known = r->manifest->is_directory == s->tree.is_directory;
        for (size_t i = 0; i < s->tree.count; i++) {
            bool is_known = take_known(s, r, i);

            c->bytes += is_known ? s->tree.files[i].stamp.size : 0;
            s->is_all_known &=
                is_known && (!s->tree.is_directory ||
                             strcmp(r->manifest->files[i].true_path,
                                    s->tree.files[i].path) == 0);
        }
    }
    item_record_free(r);
}

static int keep_leaves(const struct share *s, uint32_t piece, uint32_t count,
                       const uint8_t (*leaves)[32], struct err *e)
{
    int rv = fd_pwrite_all(s->leaves_fd, leaves, (size_t)count * SHA256_SIZE,
                           leaves_place(s, piece));

    return rv < 0 ? err_set(e, rv, _("cannot write %s: %s"), s->leaves_path,
                            _(err_text(rv)))
                  : 0;
}

static int fail_reading(struct share *s, size_t file, int code, struct err *e)
{
    const char *path = s->tree.files[file].path;

    if (code == P2P_EVERIFY) {
        (void)err_set(e, code, _("%s changed while it was hashed"), path);
        return tree_fail(&s->tree, file, LEFTOUT_CHANGED, code, e);
    }
    (void)err_set(e, code, _("cannot read %s: %s"), path, _(err_text(code)));
    return tree_fail(&s->tree, file,
                     code == P2P_ECANCELED ? LEFTOUT_NONE : LEFTOUT_UNREADABLE,
                     code, e);
}

static int hash_one(struct share *s, size_t file, int fd, uint32_t piece,
                    struct chunk *c)
{
    const struct tree_file *f = &s->tree.files[file];
    uint64_t offset = (uint64_t)(piece - f->first_piece) * s->piece_length;
    uint64_t rest = f->stamp.size - offset;
    uint32_t length = rest < s->piece_length ? (uint32_t)rest : s->piece_length;
    uint32_t count = (length - 1) / MERKLE_BLOCK + 1;
    uint8_t(*leaves)[32] = mem_calloc(count, sizeof *leaves);
    int rv = hash_piece(s, fd, offset, length, leaves);

    if (rv < 0) {
        rv = fail_reading(s, file, rv, &c->err);
    } else {
        merkle_piece_root((const merkle_hash *)leaves, count, f->stamp.size,
                          s->piece_length, s->hashes[piece]);
        c->bytes += length;
    }
    if (rv == 0 && leaves_are_kept(f->stamp.size) &&
        atomic_load(&f->failure) == LEFTOUT_NONE) {
        rv =
            keep_leaves(s, piece, count, (const uint8_t(*)[32])leaves, &c->err);
    }
    free(leaves);
    return rv;
}

/* The pieces of one file that belong to the chunk; *piece moves behind them. */
static int hash_file(struct share *s, size_t file, uint32_t *piece,
                     struct chunk *c)
{
    struct tree_file *f = &s->tree.files[file];
    uint32_t at = *piece, end = f->first_piece + f->piece_count;
    int fd = -1;
    bool is_known = s->known != NULL && bitfield_test(s->known, (uint32_t)file);
    int rv = f->piece_count > 0 && !is_known
                 ? tree_open(&s->tree, file, &fd, &c->err)
                 : 0;

    *piece = end = end < c->end ? end : c->end;
    if (fd < 0) {
        return rv;
    }
    if (f->piece_count > 1) {
        (void)posix_fadvise(fd, 0, 0, POSIX_FADV_SEQUENTIAL);
    }
    while (at < end && rv == 0 && atomic_load(&f->failure) == LEFTOUT_NONE) {
        rv = hash_one(s, file, fd, at++, c);
    }
    close(fd);
    return rv;
}

static void chunk_work(void *arg)
{
    struct chunk *c = arg;
    struct share *s = c->s;
    size_t file = find_file(&s->tree, c->first);
    uint32_t piece = c->first;

    while (piece < c->end) {
        if (atomic_load(&s->is_cancelled)) {
            return;
        }
        if (hash_file(s, file, &piece, c) < 0) {
            return;
        }
        file++;
    }
}

/* ---- On workers: the end ------------------------------------------------ */

/* What the only file of an item that is no directory is called in it. */
static const char *item_name(const struct share *s)
{
    return s->name != NULL && !s->tree.is_directory ? s->name : s->tree.name;
}

/* Move the hashes of a file to the pieces from `first` on, further ahead. */
static int move_pieces(struct share *s, struct tree_file *f, uint32_t first,
                       struct err *e)
{
    uint64_t from = leaves_place(s, f->first_piece);
    uint64_t to = leaves_place(s, first);
    uint64_t size =
        (f->stamp.size + MERKLE_BLOCK - 1) / MERKLE_BLOCK * SHA256_SIZE;
    int rv = 0;

    memmove(s->hashes + first, s->hashes + f->first_piece,
            f->piece_count * sizeof *s->hashes);
    f->first_piece = first;
    size = leaves_are_kept(f->stamp.size) ? size : 0;
    for (uint64_t at = 0; at < size && rv == 0; at += DISK_BUFFER) {
        size_t now = size - at < DISK_BUFFER ? size - at : DISK_BUFFER;

        rv = fd_pread_all(s->leaves_fd, disk_scratch(), now, from + at);
        if (rv == 0) {
            rv = fd_pwrite_all(s->leaves_fd, disk_scratch(), now, to + at);
        }
    }
    return rv < 0 ? err_set(e, rv, _("cannot write %s: %s"), s->leaves_path,
                            _(err_text(rv)))
                  : 0;
}

/* Files that failed while they were hashed have left gaps in the pieces. */
static int close_gaps(struct share *s, struct err *e)
{
    uint32_t first = 0;
    int rv = 0;

    for (size_t i = 0; i < s->tree.count && rv == 0; i++) {
        struct tree_file *f = &s->tree.files[i];

        rv = f->first_piece != first ? move_pieces(s, f, first, e) : 0;
        first += f->piece_count;
    }
    if (rv == 0 && first < s->piece_count &&
        ftruncate(s->leaves_fd, (off_t)leaves_place(s, first)) < 0) {
        rv = err_set_errno(e, errno, _("cannot write %s"), s->leaves_path);
    }
    return rv;
}

static const char *or_else(const char *standin, const char *path)
{
    return standin != NULL ? standin : path;
}

/* A directory with only a file of its own name would be read as that file. */
static void tell_apart(struct tree *t, const char *name)
{
    struct tree_file *f = &t->files[0];

    if (t->is_directory && t->count == 1 && t->extra_count == 0 &&
        strcmp(or_else(f->standin, f->path), name) == 0) {
        free(f->standin);
        f->standin = standin_hashed(f->path);
    }
}

static void fill_source(const struct share *s, const char *name,
                        struct manifest_source_file *files)
{
    size_t i;

    for (i = 0; i < s->tree.count; i++) {
        const struct tree_file *f = &s->tree.files[i];
        uint8_t(*hashes)[32] = s->hashes + f->first_piece;

        files[i].path =
            s->tree.is_directory ? or_else(f->standin, f->path) : name;
        files[i].true_path = f->standin != NULL ? f->path : NULL;
        files[i].has_mtime = true;
        files[i].mtime = f->mtime;
        files[i].is_executable = f->is_executable;
        files[i].size = f->stamp.size;
        files[i].piece_count = f->piece_count;
        if (f->piece_count > 0) {
            merkle_file_root((const merkle_hash *)hashes, f->piece_count,
                             f->stamp.size, s->piece_length, files[i].root);
        }
        files[i].layer = f->piece_count > 1 ? hashes[0] : NULL;
    }
    for (i = 0; i < s->tree.extra_count; i++) {
        struct manifest_source_file *to = &files[s->tree.count + i];
        const struct tree_extra *x = &s->tree.extras[i];

        to->path = or_else(x->standin, x->path);
        to->true_path = x->standin != NULL ? x->path : NULL;
        to->link = or_else(x->target_standin, x->target);
        to->true_link = x->target_standin != NULL ? x->target : NULL;
        to->is_directory = to->link == NULL;
    }
}

static void build_manifest(struct share *s, struct err *e)
{
    char *name = standin_name(item_name(s));
    struct manifest_source source = {
        .name = name,
        .true_name = item_name(s),
        .is_directory = s->tree.is_directory,
        .piece_length = s->piece_length,
        .root_pem = s->root_pem,
        .file_count = s->tree.count + s->tree.extra_count,
    };

    tell_apart(&s->tree, name);
    source.files = mem_calloc(source.file_count, sizeof *source.files);
    fill_source(s, name, source.files);
    if (manifest_build(&source, &engine_hasher, &s->manifest, e) == 0 &&
        s->is_for_old_tracker) {
        (void)tree_check_old(&s->manifest->extent, name, e);
    }
    free(source.files);
    free(name);
}

static void finish_work(void *arg)
{
    struct chunk *c = arg;

    if (tree_finish(&c->s->tree, &c->err) == 0 &&
        close_gaps(c->s, &c->err) == 0) {
        build_manifest(c->s, &c->err);
    }
}

/* ---- On the loop -------------------------------------------------------- */

static void hand_over(struct share *s)
{
    const struct manifest *m = s->manifest;
    struct storage_stamp *stamps = mem_calloc(m->file_count, sizeof *stamps);
    struct manifest *given = s->manifest;
    size_t i;

    assert(m->file_count == s->tree.count);
    for (i = 0; i < m->file_count; i++) {
        assert(!m->is_directory ||
               strcmp(m->files[i].true_path, s->tree.files[i].path) == 0);
        stamps[i] = s->tree.files[i].stamp;
    }
    close(s->leaves_fd);
    s->leaves_fd = -1;
    s->manifest = NULL;
    if (s->is_all_known && bitfield_size(s->known) == m->file_count) {
        s->ops->on_all_known(s->arg);
    }
    if (s->ops->on_report != NULL) {
        s->ops->on_report(s->arg, s->tree.path, &s->tree.left_out,
                          s->tree.hidden);
    }
    s->ops->on_done(s->arg, 0, "", given, stamps);
}

/* on_done is due when the last job came back. */
static void end_if_idle(struct share *s)
{
    if (s->under_way > 0) {
        return;
    }
    if (atomic_load(&s->is_cancelled)) {
        s->ops->on_done(s->arg, P2P_ECANCELED, "canceled", NULL, NULL);
    } else if (s->err.code < 0) {
        s->ops->on_done(s->arg, s->err.code, s->err.text, NULL, NULL);
    } else {
        hand_over(s);
    }
}

static bool has_ended(const struct share *s)
{
    return s->err.code < 0 || atomic_load(&s->is_cancelled);
}

/* A job came back: note its failure. The caller releases its reference. */
static struct share *take_result(struct chunk *c)
{
    struct share *s = c->s;

    s->under_way--;
    s->done += c->bytes;
    if (s->err.code == 0 && c->err.code < 0) {
        s->err = c->err;
    }
    free(c);
    return s;
}

static void finish_done(void *arg)
{
    struct share *s = take_result(arg);

    end_if_idle(s);
    share_unref(s);
}

static void tell_progress(struct share *s)
{
    int64_t now = clock_now_ms();

    if (now - s->told_ms >= PROGRESS_MS) {
        s->told_ms = now;
        s->ops->on_progress(s->arg, s->done, s->tree.size);
    }
}

/* Cut the next chunk: some megabytes, also across files. */
static struct chunk *next_chunk(struct share *s)
{
    struct chunk *c = mem_calloc(1, sizeof *c);
    uint32_t count = CHUNK_BYTES / s->piece_length;

    count = count < 1 ? 1 : count > CHUNK_PIECES ? CHUNK_PIECES : count;
    c->first = s->next_piece;
    c->end =
        s->piece_count - c->first > count ? c->first + count : s->piece_count;
    s->next_piece = c->end;
    return c;
}

static void chunk_done(void *arg);

/* Keep all workers busy with one more waiting for each. */
static void go_on(struct share *s)
{
    unsigned most = 2 * disk_threads(disk_of(s->port));

    while (!has_ended(s) && s->next_piece < s->piece_count &&
           s->under_way < most) {
        submit(s, next_chunk(s), chunk_work, chunk_done);
    }
    if (has_ended(s)) {
        end_if_idle(s);
    } else if (s->under_way == 0) {
        submit(s, mem_calloc(1, sizeof(struct chunk)), finish_work,
               finish_done);
    }
}

static void chunk_done(void *arg)
{
    struct share *s = take_result(arg);

    if (!has_ended(s)) {
        tell_progress(s);
    }
    go_on(s);
    share_unref(s);
}

static void scan_done(void *arg)
{
    struct share *s = take_result(arg);
    const uint8_t *known =
        !has_ended(s) && s->ops->find_known != NULL && s->tree.count > 0
            ? s->ops->find_known(s->arg, s->tree.size, s->tree.count,
                                 &s->tree.files->stamp)
            : NULL;

    if (known != NULL) {
        memcpy(s->known_item, known, sizeof s->known_item);
        submit(s, mem_calloc(1, sizeof(struct chunk)), known_work, chunk_done);
    } else {
        if (!has_ended(s)) {
            tell_progress(s);
        }
        go_on(s);
    }
    share_unref(s);
}

struct share *share_start(const struct share_setup *setup)
{
    struct share *s = mem_calloc(1, sizeof *s);

    s->port = setup->port;
    s->db = setup->db;
    s->path = mem_strdup(setup->path);
    s->top = mem_strdup(setup->top);
    s->name = mem_strdup(setup->name);
    s->root_pem = mem_strdup(setup->root_pem);
    s->leaves_path = mem_strdup(setup->leaves_path);
    s->piece_length = setup->piece_length;
    s->keeps_litter = setup->keeps_litter;
    s->is_for_old_tracker = setup->is_for_old_tracker;
    s->model = setup->model != NULL ? manifest_ref(setup->model) : NULL;
    s->ops = setup->ops;
    s->arg = setup->arg;
    s->leaves_fd = -1;
    s->tree.dir = -1;
    s->told_ms = INT64_MIN / 2;
    submit(s, mem_calloc(1, sizeof(struct chunk)), scan_work, scan_done);
    return s;
}

void share_cancel(struct share *s)
{
    atomic_store(&s->is_cancelled, true);
}
