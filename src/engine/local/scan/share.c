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

#include "engine/local/scan/share.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/scan/extent.h"
#include "engine/local/scan/hash_checkpoint.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/key_check.h"
#include "engine/local/scan/sidecar_set.h"
#include "engine/local/scan/published.h"
#include "engine/local/scan/read_ahead.h"
#include "engine/local/scan/renamed_item.h"
#include "engine/local/scan/spared.h"
#include "engine/local/scan/watch_filter.h"
#include "engine/local/scan/tree.h"
#include "engine/local/scan/tree_entries.h"
#include "engine/local/store/hasher.h"
#include "engine/local/store/item.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/place.h"
#include "engine/local/store/zeros.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/piece.h"
#include "util/name_escape.h"
#include "engine/local/scan/lost_content.h"
#include "engine/local/scan/rescan.h"
#include "wire/manifest.h"

enum {
    CHUNK_BYTES = 4 * 1024 * 1024, /* a job: long enough to cost nothing to
                                      hand over, short enough to stop soon */
    CHUNK_PIECES = 64,             /* of small files, each opened */
    PROGRESS_MS = 250,
};

_Static_assert((int)RULES_KEY_FILE_MAX <= (int)DISK_BUFFER,
               "hash_one() looks for a key in the buffer of a single read");

struct share {
    atomic_uint refs; /* jobs under way */
    atomic_bool is_cancelled;
    struct disk_port *port;
    char *path, *top, *name, *group, *downloads;
    char *root_pem, *leaves_path;
    const struct map *only;
    uint32_t piece_length;
    bool remembers;
    bool keeps_litter, accepts_decay;
    bool has_scanned, is_watch;
    struct manifest *model, *parsed;
    const struct share_ops *ops;
    void *arg;

    struct profiledb *db;
    struct index_key known_item;
    bool has_known, is_base, is_all_known;
    bool is_next;             /* the result has the name of the known item */
    bool has_findings;        /* of decay, anywhere in the profile */
    struct hash_reuse *known; /* or NULL */
    struct manifest *parent;
    struct map *parent_paths; /* set, if there is a parent directory */
    char *computer, *continues;
    bool is_substitute;
    struct watch_filter watch;
    struct rescan *rescan;

    struct tree tree;
    struct leftout lost; /* lost_content.h */
    struct map *local;   /* of published_restore() */
    uint32_t piece_count;
    uint8_t (*hashes)[32];              /* of pieces */
    struct hash_checkpoint *checkpoint; /* until all is hashed; or NULL */
    bool reuses_hashes; /* so the leaves of some files may be missing */
    struct read_ahead *read_ahead;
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
    hash_checkpoint_save(s->checkpoint);
    hash_checkpoint_free(s->checkpoint);
    read_ahead_free(s->read_ahead);
    tree_close(&s->tree);
    leftout_close(&s->lost);
    manifest_free(s->manifest);
    manifest_free(s->model);
    manifest_free(s->parsed);
    hash_reuse_free(s->known);
    map_free(s->local, free);
    watch_filter_close(&s->watch);
    rescan_free(s->rescan);
    manifest_free(s->parent);
    map_free(s->parent_paths, NULL);
    free(s->computer);
    free(s->continues);
    free(s->hashes);
    free(s->leaves_path);
    free(s->root_pem);
    free(s->path);
    free(s->top);
    free(s->name);
    free(s->group);
    free(s->downloads);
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

static int number_pieces(struct share *s, struct err *e)
{
    uint64_t pieces = 0, all = 0; /* to hash; with those that are known */

    for (size_t i = 0; i < s->tree.count; i++) {
        struct tree_file *f = &s->tree.files[i];
        uint64_t count = piece_count_for(f->stamp.size, s->piece_length);

        if (count > MANIFEST_PIECES_MAX - all) {
            return err_set(e, P2P_ETOOBIG,
                           _("%s has more than the limit of %d pieces; give a "
                             "larger piece size, up to %dM"),
                           s->path, MANIFEST_PIECES_MAX,
                           MANIFEST_PIECE_MAX >> 20);
        }
        f->first_piece = (uint32_t)pieces;
        f->piece_count = f->source == 0 ? (uint32_t)count : 0;
        pieces += f->piece_count;
        all += count;
        s->tree.extent.info += extent_info_bytes(f);
    }
    s->piece_count = (uint32_t)pieces;
    return extent_check(&s->tree, s->path, e);
}

static bool is_piece_length(uint32_t length)
{
    return length >= MANIFEST_PIECE_MIN && length <= MANIFEST_PIECE_MAX &&
           (length & (length - 1)) == 0;
}

static enum leftout_cause filter(void *arg, struct rules *rules,
                                 const char *path,
                                 const struct storage_stamp *stamp)
{
    struct share *s = arg;

    return watch_filter_judge(&s->watch, s->known, rules, s->path, path, stamp);
}

static void on_mount(void *arg, const char *point)
{
    const struct share *s = arg;
    char *path = mem_printf("%s/%s", s->tree.path, point);

    place_note(s->db, path);
    free(path);
}

static bool has_base(const struct share *s)
{
    return s->is_base && s->known != NULL;
}

/* The version that this one follows: the base, or else the listed parent. */
static const struct manifest *previous_of(const struct share *s)
{
    return has_base(s) ? s->known->record->manifest : s->parent;
}

static bool is_published(void *arg, const char *path)
{
    const struct share *s = arg;

    if (has_base(s)) {
        return hash_reuse_has(s->known, path);
    }
    return s->parent_paths != NULL &&
           map_get_text(s->parent_paths, path) != NULL;
}

static bool has_moved(void *arg, const char *path)
{
    const struct share *s = arg;

    return has_base(s) && hash_reuse_has_moved(s->known, s->path, path);
}

static const struct manifest *get_base(void *arg)
{
    const struct share *s = arg;

    return has_base(s) ? s->known->record->manifest : NULL;
}

/* Hashing looks for private keys, so that no file is opened twice. */
static bool must_read(void *arg, const char *path)
{
    (void)arg;
    (void)path;
    return false;
}

static struct rules_setup choose_rules(struct share *s)
{
    const bool is_automatic = s->watch.recent != NULL;

    return (struct rules_setup){
        .db = s->db,
        .remembers = s->remembers,
        .may_be_reused = !s->has_scanned && !s->is_watch && s->remembers,
        .group = s->group,
        .previous = previous_of(s),
        .is_provisional = s->known == NULL,
        .is_automatic = is_automatic,
        .keeps_litter = s->keeps_litter,
        .keeps_kept = s->keeps_litter && !is_automatic,
        .hidden = is_automatic ? HIDDEN_KNOWN : HIDDEN_ALL,
        .downloads = s->downloads,
        .detects_edits = true,
        .is_published = is_published,
        .get_base = get_base,
        .must_read = must_read,
        .has_moved = has_moved,
        .arg = s};
}

static void scan_work(void *arg)
{
    struct chunk *c = arg;
    struct share *s = c->s;
    const bool is_again = s->known != NULL;
    struct tree_setup setup = {
        .path = s->path,
        .top = s->top,
        .is_shared = true,
        .only = s->only,
        .model = s->model,
        .cancel = &s->is_cancelled,
        .filter = s->watch.recent != NULL ? filter : NULL,
        .explain = s->watch.recent != NULL ? watch_filter_explain : NULL,
        .on_mount = s->db != NULL && s->top == NULL ? on_mount : NULL,
        .arg = s};

    if (s->parent != NULL && s->parent->is_directory &&
        s->parent_paths == NULL) {
        s->parent_paths = tree_collect_paths(s->parent);
    }
    if (s->watch.recent != NULL && !is_again &&
        (!s->is_base || (s->known = hash_reuse_load(s->db, s->known_item,
                                                    s->parsed)) == NULL)) {
        (void)err_set(&c->err, P2P_ENOENT,
                      _("its last version is not stored; share it again"));
        return;
    }
    setup.rules = choose_rules(s);
    setup.takes_spared = !has_base(s);
    s->has_scanned = true;
    if (is_again || s->watch.recent == NULL || s->rescan == NULL ||
        !rescan_run(s->rescan, s->known, &s->tree, &setup)) {
        (void)tree_scan(&s->tree, &setup, &c->err);
    }
}

/* The hashes of longer pieces follow from those of shorter ones. */
static bool has_known_pieces(const struct share *s)
{
    return s->known != NULL &&
           s->known->record->manifest->piece_length <= s->piece_length;
}

static const char *item_name(const struct share *s)
{
    return s->name != NULL ? s->name : s->tree.name;
}

/* Taking an item over from another path is not meant to accept decay too. */
static void plan_decay(struct share *s)
{
    const struct item_record *r = s->known != NULL ? s->known->record : NULL;

    s->has_findings = s->db != NULL && bitrot_has_any(s->db, NULL);
    s->is_next = r != NULL && strcmp(item_name(s), r->manifest->true_name) == 0;
    if (s->is_next && s->accepts_decay) {
        char *place =
            mem_join(r->directory[1] != '\0' ? r->directory : "", r->file_name);

        s->accepts_decay = strcmp(place, s->tree.path) == 0;
        free(place);
    }
}

static int make_leaves(struct share *s, struct err *e)
{
    (void)unlink(s->leaves_path);
    s->leaves_fd =
        open(s->leaves_path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW,
             0600);
    return s->leaves_fd < 0
               ? err_set_errno(e, errno, _("cannot make %s"), s->leaves_path)
               : 0;
}

static void prepare_hashing(struct share *s, struct chunk *c)
{
    s->hashes = mem_calloc((size_t)s->piece_count + 1, sizeof *s->hashes);
    if (s->db != NULL) {
        s->checkpoint = hash_checkpoint_open(profiledb_dir(s->db), &s->tree,
                                             s->piece_length, s->hashes);
    }
    s->reuses_hashes = s->known != NULL;
    for (size_t i = 0; i < s->tree.count; i++) {
        const struct tree_file *f = &s->tree.files[i];

        c->bytes += f->source > 0 || f->is_restored ? f->stamp.size : 0;
        s->reuses_hashes |= f->is_restored;
    }
    s->read_ahead = read_ahead_new(&s->tree, s->piece_length);
    (void)make_leaves(s, &c->err);
}

static void plan_work(void *arg)
{
    struct chunk *c = arg;
    struct share *s = c->s;
    bool is_stale = false;

    if (s->has_known && s->known == NULL) {
        s->known = hash_reuse_load(s->db, s->known_item, s->parsed);
        is_stale = has_base(s) && s->tree.is_directory &&
                   (s->parent != NULL || rules_need_previous(s->tree.rules));
    }
    if (s->remembers) {
        const struct share_scan scan = {s->db,
                                        &s->tree,
                                        s->group,
                                        item_name(s),
                                        has_base(s) ? s->known->record : NULL,
                                        s->parent};
        const int rv = s->ops->recover_patterns(&scan, &c->err);

        if (rv < 0) {
            return;
        }
        is_stale |= rv == 1;
    }
    if (is_stale) { /* the first scan lacked the base, or the patterns */
        tree_close(&s->tree);
        scan_work(c);
    }
    if (c->err.code == 0 && s->remembers && s->tree.is_directory) {
        rules_store_patterns(s->tree.rules, s->tree.is_whole);
    }
    if (c->err.code != 0) {
        return;
    }
    if (s->piece_length == 0) {
        s->piece_length =
            has_base(s) && !hash_reuse_is_outgrown(s->known, s->tree.size)
                ? s->known->record->manifest->piece_length
                : manifest_choose_piece_length(s->tree.size);
    }
    if (!is_piece_length(s->piece_length)) {
        (void)err_set(&c->err, P2P_EINVAL,
                      "the piece length must be a power of two from 16 KiB to "
                      "16 MiB");
        return;
    }
    s->is_all_known =
        has_known_pieces(s) && hash_reuse_match(s->known, &s->tree) &&
        s->known->record->manifest->piece_length == s->piece_length;
    plan_decay(s);
    for (size_t i = 0; i < s->tree.count; i++) {
        if (s->tree.files[i].source == 0 && s->has_findings && s->is_next &&
            !s->accepts_decay) {
            hash_reuse_skip_decayed(s->known, &s->tree, i);
        }
    }
    if (number_pieces(s, &c->err) == 0) {
        prepare_hashing(s, c);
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
        rv = zeros_hash_range(fd, buffer, now, offset + done,
                              leaves + done / MERKLE_BLOCK);
        if (rv < 0) {
            return rv == P2P_ERANGE ? P2P_EVERIFY : rv; /* shorter now */
        }
    }
    return 0;
}

static int keep_leaves(const struct share *s, uint32_t piece, uint32_t count,
                       const uint8_t (*leaves)[32], struct err *e)
{
    int rv = fd_pwrite_all(s->leaves_fd, leaves, (size_t)count * SHA256_SIZE,
                           leaves_place(s->piece_length, piece));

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
    struct tree_file *f = &s->tree.files[file];
    uint64_t offset = (uint64_t)(piece - f->first_piece) * s->piece_length;
    uint64_t rest = f->stamp.size - offset;
    uint32_t length = rest < s->piece_length ? (uint32_t)rest : s->piece_length;
    uint32_t count = (length - 1) / MERKLE_BLOCK + 1;
    uint8_t(*leaves)[32] = mem_calloc(count, sizeof *leaves);
    uint8_t *content = disk_scratch();
    int rv;

    content[0] = '\0'; /* a hole is hashed without being read */
    rv = hash_piece(s, fd, offset, length, leaves);
    if (rv == 0 && offset == 0 && f->stamp.size <= RULES_KEY_FILE_MAX) {
        f->is_key = rules_is_key(content, length);
    }
    if (rv < 0) {
        rv = fail_reading(s, file, rv, &c->err);
    } else {
        merkle_piece_root((const merkle_hash *)leaves, count, f->stamp.size,
                          s->piece_length, s->hashes[piece]);
        c->bytes += length;
        hash_checkpoint_add_piece(s->checkpoint, file);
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
    const bool needs_reading = f->piece_count > 0 && !f->is_restored;
    int rv = needs_reading ? tree_open(&s->tree, file, &fd, &c->err) : 0;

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

    if (!atomic_load(&s->is_cancelled)) {
        read_ahead_until(s->read_ahead, c->end);
    }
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

/* The new leaves move to the pieces that they have in the manifest. Those of
 * known files stay holes: a copy would write 2 MB for each GB of the folder. */
static int gather_leaves(struct share *s, struct err *e)
{
    const struct manifest *m = s->manifest;
    int hashed = s->leaves_fd, rv = make_leaves(s, e);

    for (size_t i = 0; i < m->file_count && rv == 0; i++) {
        const struct tree_file *f = &s->tree.files[i];

        if (f->source == 0 && !f->is_restored) {
            rv = leaves_copy(
                hashed, s->leaves_fd, f->stamp.size,
                leaves_place(m->piece_length, f->first_piece),
                leaves_place(m->piece_length, m->files[i].first_piece));
        }
    }
    if (rv == 0 && s->reuses_hashes &&
        ftruncate(s->leaves_fd,
                  (off_t)leaves_place(m->piece_length, m->piece_count)) < 0) {
        rv = err_from_errno(errno);
    }
    fd_close(hashed);
    return rv < 0 ? err_set(e, rv, _("cannot write %s: %s"), s->leaves_path,
                            _(err_text(rv)))
                  : 0;
}

/* Of a served file that is not simply called by it: one in a subdirectory, or
 * one whose own name was taken by such a file. */
static const char *served_path(const struct share *s)
{
    const char *path = s->top != NULL ? s->path + strlen(s->top) : "";

    path += strspn(path, "/");
    return path[0] != '\0' && strcmp(path, item_name(s)) != 0 ? path : NULL;
}

/* A served directory finds its renamed files itself. */
static bool is_substitute(const struct share *s)
{
    if (s->is_substitute) {
        return true;
    }
    return s->top == NULL && has_base(s) &&
           renamed_item_is_found(s->known->record);
}

static void build_manifest(struct share *s, struct err *e)
{
    char *name = name_escape_name(item_name(s));
    uint8_t **layers = mem_calloc(s->tree.count, sizeof *layers);
    const struct manifest *parent = s->parent != NULL ? s->parent
                                    : has_base(s) ? s->known->record->manifest
                                                  : NULL;
    struct manifest_source source = {
        .name = name,
        .true_name = item_name(s),
        .is_directory = s->tree.is_directory,
        .piece_length = s->piece_length,
        .root_pem = s->root_pem,
        .served_path = served_path(s),
        .base = parent != NULL ? parent->hash : NULL,
        .parent = parent,
        .computer = s->computer,
        .continues = s->continues,
        .is_substitute = is_substitute(s),
        .file_count = s->tree.count + s->tree.extra_count,
    };

    source.files = mem_calloc(source.file_count, sizeof *source.files);
    tree_entries_fill(&s->tree, s->known, s->hashes, &source, layers);
    (void)manifest_build(&source, &engine_hasher, &s->manifest, e);
    for (size_t i = 0; i < s->tree.count; i++) {
        free(layers[i]);
    }
    free(layers);
    free(source.files);
    free(name);
}

/* Without an old entry it is left out; the caller refuses a single file. */
static void hold_decayed(struct share *s)
{
    struct tree *t = &s->tree;

    for (size_t i = 0; s->has_findings && i < t->count; i++) {
        struct tree_file *f = &t->files[i];
        merkle_hash root;

        if (f->piece_count == 0 || atomic_load(&f->failure) != LEFTOUT_NONE) {
            continue;
        }
        merkle_file_root((const merkle_hash *)s->hashes + f->first_piece,
                         f->piece_count, f->stamp.size, s->piece_length, root);
        if (!bitrot_is_bad(s->db, root)) {
            continue;
        }
        if (s->accepts_decay) {
            bitrot_accept(s->db, root);
        } else if (!(s->is_next &&
                     hash_reuse_keep_decayed(s->known, t, i, root)) &&
                   tree_fail(t, i, LEFTOUT_DECAYED, -1, &(struct err){0}) < 0) {
            tree_leave_out(t, f->path, LEFTOUT_DECAYED);
        }
    }
}

static int keep_entries(struct share *s, struct err *e)
{
    int rv = sidecar_set_hold(&s->tree,
                              has_base(s) ? s->known->record->manifest : NULL,
                              s->watch.recent, e);

    if (rv == 0 && !has_base(s) && s->parent != NULL) {
        rv = spared_check(&s->tree, s->parent, e);
    }
    if (rv == 0 && has_base(s)) {
        rv = hash_reuse_keep(s->known, &s->tree,
                             s->only ? NULL : s->watch.recent, e);
    }
    for (size_t i = 0; i < s->tree.count && rv == 0; i++) {
        if (s->tree.files[i].source > 0 && !has_known_pieces(s)) {
            rv = err_set(e, P2P_EIO,
                         _("%s cannot be read now, and another piece size "
                           "needs every file"),
                         s->tree.files[i].path);
        }
    }
    return rv == 0 && has_base(s)
               ? published_restore(s->known, &s->tree, s->local, e)
               : rv;
}

static struct key_check plan_key_check(const struct share *s)
{
    return (struct key_check){.db = s->db,
                              .group = s->group,
                              .base = has_base(s) ? s->known->record : NULL,
                              .served = s->top};
}

static int drop_keys(struct share *s, struct err *e)
{
    const struct key_check k = plan_key_check(s);
    const int rv = s->tree.is_directory ? key_check_folder(&k, &s->tree, e) : 0;

    s->is_all_known &= rv == 0;
    return rv < 0 ? rv : 0;
}

static void finish_work(void *arg)
{
    struct chunk *c = arg;
    struct share *s = c->s;

    if (atomic_load(&s->is_cancelled)) {
        return;
    }
    hash_checkpoint_free(s->checkpoint);
    s->checkpoint = NULL;
    hold_decayed(s);
    if (tree_finish(&s->tree, &c->err) == 0 && drop_keys(s, &c->err) == 0 &&
        keep_entries(s, &c->err) == 0) {
        if (has_base(s) && s->is_all_known && s->parent == NULL &&
            hash_reuse_is_same(s->known, &s->tree)) {
            s->manifest = manifest_ref(s->known->record->manifest);
        } else {
            build_manifest(s, &c->err);
        }
    }
    if (c->err.code == 0 && !s->tree.is_directory) {
        const struct key_check k = plan_key_check(s);

        (void)key_check_file(&k, &s->tree, s->manifest->files[0].root, &c->err);
    }
    if (c->err.code == 0 && s->watch.recent == NULL) { /* a watch goes on */
        lost_content_find(&s->tree, s->manifest, &s->lost);
    }
    if (s->remembers && s->tree.is_directory) {
        (void)rules_store_verdicts(s->tree.rules, s->tree.is_whole);
    }
    if (c->err.code == 0 &&
        (s->reuses_hashes || s->manifest->piece_count != s->piece_count)) {
        (void)gather_leaves(s, &c->err);
    }
}

/* ---- On the loop -------------------------------------------------------- */

static void hand_over(struct share *s)
{
    const struct manifest *m = s->manifest;
    struct storage_stamp *stamps = mem_calloc(m->file_count, sizeof *stamps);
    struct manifest *given = s->manifest;

    assert(m->file_count == s->tree.count);
    for (size_t i = 0; i < m->file_count; i++) {
        assert(!m->is_directory ||
               strcmp(m->files[i].true_path, s->tree.files[i].path) == 0);
        stamps[i] = s->tree.files[i].stamp;
    }
    close(s->leaves_fd);
    s->leaves_fd = -1;
    s->manifest = NULL;
    if (has_base(s)) {
        s->ops->on_base(s->arg, s->known->record->manifest,
                        published_layout(s->known, &s->tree, m, s->local));
    }
    if (s->tree.left_out.totals[LEFTOUT_DECAYED] > 0 && s->is_next) {
        s->ops->on_decay(s->arg, hash_reuse_find_good(s->known, &s->tree, m));
    }
    if (s->is_all_known) {
        s->ops->on_all_known(s->arg);
    }
    if (s->ops->on_report != NULL) {
        s->ops->on_report(s->arg, s->tree.path, &s->tree.left_out, &s->lost,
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

static void set_known(struct share *s, const struct index_key *key)
{
    s->has_known = key != NULL;
    if (key != NULL) {
        s->known_item = *key;
    }
}

static void find_base(struct share *s, const char *path)
{
    if (s->ops->find_name != NULL) {
        mem_set_string(&s->name, s->ops->find_name(s->arg, path));
    }
    set_known(s, s->ops->find_base != NULL ? s->ops->find_base(s->arg, path)
                                           : NULL);
    s->is_base = s->has_known;
    s->is_substitute =
        s->ops->is_substitute != NULL && s->ops->is_substitute(s->arg);
}

static void scan_done(void *arg)
{
    struct share *s = take_result(arg);

    if (has_ended(s)) {
        end_if_idle(s);
        share_unref(s);
        return;
    }
    if (!s->has_known) {
        find_base(s, s->tree.path);
    }
    if (!s->has_known && s->ops->find_known != NULL) {
        set_known(s, s->ops->find_known(s->arg, s->tree.size, s->tree.count,
                                        &s->tree.files->stamp));
    }
    submit(s, mem_calloc(1, sizeof(struct chunk)), plan_work, chunk_done);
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
    s->group = mem_strdup(setup->group);
    s->remembers = setup->remembers;
    s->downloads = setup->downloads;
    s->is_watch = setup->is_watch;
    s->only = setup->only;
    s->rescan = setup->rescan;
    s->root_pem = mem_strdup(setup->root_pem);
    s->leaves_path = mem_strdup(setup->leaves_path);
    s->piece_length = setup->piece_length;
    s->keeps_litter = setup->keeps_litter;
    s->accepts_decay = setup->accepts_decay;
    s->model = setup->model != NULL ? manifest_ref(setup->model) : NULL;
    s->parsed = setup->parsed != NULL ? manifest_ref(setup->parsed) : NULL;
    s->ops = setup->ops;
    s->arg = setup->arg;
    s->local = map_new();
    s->leaves_fd = -1;
    s->tree.dir = -1;
    s->told_ms = INT64_MIN / 2;
    s->parent = setup->parent != NULL ? manifest_ref(setup->parent) : NULL;
    s->computer = mem_strdup(setup->computer);
    s->continues = mem_strdup(setup->continues);
    if (setup->recent != NULL) {
        watch_filter_open(&s->watch, setup->recent, setup->urgent,
                          setup->renamed);
        s->watch.quiet_ms = SHARE_QUIET_MS;
        find_base(s, s->path);
    }
    submit(s, mem_calloc(1, sizeof(struct chunk)), scan_work, scan_done);
    return s;
}

void share_cancel(struct share *s)
{
    atomic_store(&s->is_cancelled, true);
}
