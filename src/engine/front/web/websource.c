/* SPDX-License-Identifier: MIT */
/* A source reads verified pieces by itself, from a content that p2p-dl has lent
 * it. It asks p2p-dl, and waits, when the loan is older than LEASE_MS, when a
 * piece is missing, and when a read has failed. Of a piece that is still being
 * downloaded it gets the leaves of good blocks, and hashes what it reads.
 */
#include "config.h"

#include "engine/front/web/websource.h"

#include <assert.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>

#include "crypto/sha256.h"
#include "engine/core/state/core.h"
#include "engine/front/web/playback.h"
#include "engine/front/web/small_files.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webpause.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/server/mailbox.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "engine/sync/lookup/original.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum { LEASE_MS = 1000 };

struct websources {
    struct core *core;
    struct disk_port *port; /* of p2p-web */
    struct mailbox *asks, *closes, *answers;
    LIST_HEAD(, websource) known; /* by p2p-dl */
    struct timer *timer;          /* looks at those that wait */
    struct transfer_watcher *watcher;
};

/* p2p-web's, but while `is_busy` they belong to p2p-dl or to a worker. */
struct websource_turn {
    const struct manifest_file *file;
    uint64_t offset, end;
    int64_t wanted_ms; /* no byte has come since; 0: one has */
    int64_t lent_ms;
    struct content *content;
    bool is_complete;    /* when it was lent */
    uint32_t leaf_count; /* from the block at `offset` on */
    uint8_t leaves[SWARM_LEAVES][32];
    uint8_t *data; /* that a worker has read */
    size_t skip, size;
    struct small_files *batch; /* or that, from `file` on */
    struct err failure;        /* of that read */
    int code;                  /* final */
    bool is_patient;
    /* The progress of websource_look(). */
    enum look_step {
        LOOK_NONE,
        LOOK_FOR_GAP,  /* p2p-dl is to choose a missing byte, if there is one */
        LOOK_AT_BYTE,  /* the chosen byte is being read */
        LOOK_AT_STAMPS /* a worker has looked for changed files */
    } look;
};

struct websource {
    atomic_uint refs; /* the reader, p2p-dl, and each message or job */
    struct websources *all;
    char *group, *publisher, *path;
    struct listing listing;
    struct manifest *m;
    struct bitfield *left_out; /* of a look */
    uint32_t end_piece;        /* of the files below `path` */
    size_t end_file;
    bool is_background, is_local_only, is_played;
    struct websource_turn turn;

    /* p2p-web */
    void (*on_ready)(void *arg); /* NULL: it is closed */
    void *arg;
    bool is_busy;

    /* p2p-dl */
    LIST_ENTRY(websource) link;
    struct playback playback;
    bool is_known, is_closed, is_waiting, has_ordered, was_held, saw_complete;
};

static struct websource *ref(struct websource *s)
{
    atomic_fetch_add(&s->refs, 1);
    return s;
}

static void unref(void *source)
{
    struct websource *s = source;

    if (atomic_fetch_sub(&s->refs, 1) > 1) {
        return;
    }
    content_unref(s->turn.content);
    manifest_free(s->m);
    bitfield_free(s->left_out);
    free(s->turn.data);
    small_files_free(s->turn.batch);
    free(s->group);
    free(s->publisher);
    free(s->path);
    free(s);
}

static uint32_t piece_at(const struct websource *s)
{
    return s->turn.file->first_piece +
           (uint32_t)(s->turn.offset / s->m->piece_length);
}

static uint32_t offset_in_piece(const struct websource *s)
{
    return (uint32_t)(s->turn.offset % s->m->piece_length);
}

static size_t file_at(const struct websource *s)
{
    return (size_t)(s->turn.file - s->m->files);
}

static size_t least(uint64_t a, size_t b)
{
    return a < b ? (size_t)a : b;
}

static bool is_looked_at(const struct websource *s, size_t file)
{
    return s->m->files[file].size > 0 &&
           !webpath_is_hidden(s->m->files[file].path) &&
           (s->left_out == NULL || !bitfield_test(s->left_out, (uint32_t)file));
}

/* ---- On p2p-dl ---------------------------------------------------------- */

struct bitfield *websource_changes(const struct index_row *row)
{
    const struct transfer *t =
        row != NULL && row->state == INDEX_DAMAGED && !row->is_away
            ? row->transfer
            : NULL;
    const struct content *content = t != NULL ? transfer_content(t) : NULL;
    struct bitfield *changes;
    const struct manifest *m;

    if (content == NULL || !row->is_directory ||
        bitfield_count(content_offered(content)) == 0) {
        return NULL;
    }
    m = content_manifest(content);
    changes = bitfield_new((uint32_t)m->file_count);
    for (uint32_t i = 0; i < m->file_count; i++) {
        if (choice_has(transfer_chosen(t), i) &&
            !choice_is_whole(&m->files[i], content_offered(content))) {
            (void)bitfield_set(changes, i);
        }
    }
    return changes;
}

/* The copy that this version replaces, wherever it lies; or NULL. */
static const struct index_row *find_older(const struct websource *s)
{
    const struct listing *l = &s->listing;
    const struct index_row *row = NULL, *best = NULL;

    while ((row = index_version(s->all->core->index, l->group, l->by, l->name,
                                row)) != NULL) {
        if (!row->is_original && row->serial < l->serial &&
            (best == NULL || row->serial > best->serial)) {
            best = row;
        }
    }
    return best;
}

/* Once: what the user removes meanwhile stays removed. */
static int order(struct websource *s)
{
    struct core *c = s->all->core;
    const struct index_row *older = s->has_ordered ? NULL : find_older(s);
    const struct copy_request w = {
        .group = s->group,
        .words = s->listing.name,
        .directory = older != NULL ? older->directory : c->download_dir,
        .file_name = older != NULL ? older->file_name : NULL,
        .only = *s->path != '\0' ? s->path : NULL,
        .source = SOURCE_LINK,
        .target = TARGET_ANYWHERE};

    if (s->is_local_only) {
        return P2P_ENOENT;
    }
    if (older != NULL && older->is_paused && !older->is_retired) {
        return P2P_EBUSY;
    }
    if (!s->has_ordered && older == NULL &&
        original_behind(c, &s->listing) != NULL) {
        return P2P_EBUSY; /* or the user has his own folder twice */
    }
    if (!s->has_ordered) {
        s->has_ordered = true;
        local_copies_start_known(c, &w, &s->listing, s->publisher,
                                 manifest_ref(s->m), 0);
    }
    return P2P_EAGAIN;
}

static int refusal_of(enum transfer_state state)
{
    return state == TRANSFER_PAUSED || state == TRANSFER_STOPPED ? P2P_EBUSY
           : state == TRANSFER_FAILED                            ? P2P_EIO
                                                                 : 0;
}

/* Who reads a file to its end goes on with the next one below `path`. */
static void prefer_range(struct websource *s, struct transfer *t)
{
    const struct websource_turn *n = &s->turn;
    uint64_t base = (uint64_t)n->file->first_piece * s->m->piece_length;

    transfer_queue_read(t, s, base + n->offset,
                        n->end < n->file->size
                            ? base + n->end
                            : (uint64_t)s->end_piece * s->m->piece_length);
}

static int await_piece(struct websource *s, const struct transfer *t)
{
    int refusal = refusal_of(transfer_state(t));

    if (refusal != 0 || s->is_local_only) {
        return refusal != 0 ? refusal : P2P_ENOENT;
    }
    if (!choice_has(transfer_chosen(t), file_at(s))) {
        /* An update may have kept the choice of the version before. */
        if (transfer_was_complete(t) && !s->saw_complete) {
            s->saw_complete = true;
            s->has_ordered = false;
        }
        return order(s);
    }
    return transfer_was_complete(t) ? P2P_EVERIFY : P2P_EAGAIN;
}

/* Go to the first byte of a look that is missing here, and with `is_anywhere`
 * also at all connected peers. Returns false if there is none. */
static bool seek_missing(struct websource *s, const struct transfer *t,
                         bool is_anywhere)
{
    const struct bitfield *good = content_verified(transfer_content(t));
    size_t first, count = choice_find(s->m, s->path, strlen(s->path), &first);

    for (size_t i = first; i < first + count; i++) {
        const struct manifest_file *f = &s->m->files[i];

        for (uint32_t k = 0; k < f->piece_count; k++) {
            const uint32_t piece = f->first_piece + k;

            if (bitfield_test(good, piece) ||
                (is_anywhere && transfer_queue_is_available(t, piece))) {
                continue;
            }
            if (!is_looked_at(s, i)) {
                break;
            }
            s->turn.file = f;
            s->turn.offset = (uint64_t)k * s->m->piece_length;
            s->turn.end = s->turn.offset + 1;
            return true;
        }
    }
    return false;
}

static int lend(struct websource *s, struct transfer *t)
{
    struct websource_turn *n = &s->turn;
    struct content *content = transfer_content(t);

    if (n->look == LOOK_FOR_GAP) {
        if (seek_missing(s, t, true)) {
            return await_piece(s, t);
        }
        (void)seek_missing(s, t, false);
        n->look = LOOK_AT_BYTE;
    }
    if (!s->is_background) {
        prefer_range(s, t);
    }
    if (!bitfield_test(content_verified(content), piece_at(s))) {
        n->leaf_count = transfer_queue_leaves(
            t, piece_at(s), offset_in_piece(s) / MANIFEST_BLOCK, n->leaves);
        if (n->leaf_count == 0) {
            return await_piece(s, t);
        }
    }
    content_unref(n->content);
    n->content = content_ref(content);
    n->is_complete = transfer_was_complete(t);
    return 0;
}

/* A download moves its files, so its reads are tried again at the next look. */
static int judge_failure(struct websource *s, const struct transfer *t)
{
    struct err e = s->turn.failure;

    s->turn.failure.code = 0;
    if (transfer_content(t) != s->turn.content) {
        return 0;
    }
    if (!transfer_was_complete(t)) {
        return P2P_EAGAIN;
    }
    transfer_changed_on_disk(s->all->core, s->m->hash, e.text);
    return e.code;
}

static int examine(struct websource *s)
{
    struct core *c = s->all->core;
    struct index_row *row = index_wanted(c->index, s->m->hash);
    struct transfer *t;
    int rv;

    if (c->is_stopping || (row == NULL && s->was_held)) {
        return P2P_ECANCELED;
    }
    if (row == NULL || row->pending != NULL) {
        rv = row != NULL ? refusal_of(copy_state(c, row)) : 0;
        return rv < 0 ? rv : order(s);
    }
    if (transfer_must_wait(c, row)) {
        return P2P_EAGAIN;
    }
    t = transfer_of(c, row);
    if (t == NULL || transfer_is_going(t)) {
        return P2P_ECANCELED;
    }
    s->was_held = true;
    if (transfer_is_opening(t) || transfer_state(t) == TRANSFER_CHECKING) {
        return P2P_EAGAIN;
    }
    if (transfer_is_lost(t) || transfer_content(t) == NULL) {
        return P2P_ENOENT;
    }
    if (transfer_state(t) == TRANSFER_STOPPED) {
        return P2P_EBUSY;
    }
    rv = s->turn.failure.code != 0 ? judge_failure(s, t) : 0;
    return rv < 0 ? rv : lend(s, t);
}

static bool lacks_seeder(const struct websource *s, enum transfer_state state)
{
    return s->turn.look == LOOK_FOR_GAP &&
           (state == TRANSFER_LOADING || state == TRANSFER_WAITING);
}

/* P2P_EAGAIN while waiting may help. It is futile if the order has failed or is
 * held up here, or if nobody online has the item. */
static int judge_wait(const struct websource *s, int64_t waited_ms)
{
    const int futile =
        waited_ms >= WEBSOURCE_FUTILE_MS ? P2P_ETIMEDOUT : P2P_EAGAIN;
    struct core *c = s->all->core;
    const struct index_row *held = index_wanted(c->index, s->m->hash);
    const struct catalog *k = filelist_loaded(c->files, s->group);
    const struct catalog_file *f =
        k != NULL ? catalog_get(k, s->listing.hash) : NULL;
    const bool has_seeder = f != NULL && f->seeders + f->near_seeders > 0;
    enum obstacle obstacle;

    if (held == NULL) {
        return s->has_ordered ? futile : P2P_EAGAIN;
    }
    if (webpause_stops_download(c, held)) {
        return WEBSOURCE_EPAUSED;
    }
    obstacle = copy_obstacle(c, held);
    if (obstacle_has(obstacle, OBSTACLE_IS_FUTILE) ||
        (obstacle == OBSTACLE_NO_HOLDER && !has_seeder)) {
        return futile;
    }
    if (lacks_seeder(s, copy_shown_state(c, held)) &&
        waited_ms >= WEBSOURCE_SEEDER_MS) {
        return P2P_ETIMEDOUT;
    }
    return P2P_EAGAIN;
}

static enum playback_need need_of(const struct websource *s, int64_t waited_ms)
{
    if (!s->is_waiting) {
        return PLAYBACK_FED;
    }
    return waited_ms < PLAYBACK_WAITING_MS ? PLAYBACK_BUFFERING
                                           : PLAYBACK_WAITING;
}

static void try_answer(struct websource *s)
{
    int rv = examine(s);
    int64_t waited_ms = clock_now_ms() - s->turn.wanted_ms;

    if (rv == P2P_EAGAIN && waited_ms >= WEBSOURCE_STALL_MS) {
        rv = P2P_ETIMEDOUT;
    } else if (rv == P2P_EAGAIN && !s->turn.is_patient) {
        rv = judge_wait(s, waited_ms);
    }
    s->is_waiting = rv == P2P_EAGAIN;
    if (s->is_played) {
        playback_move(s->all->core, &s->playback,
                      &(struct playback_position){s->m, s->turn.file,
                                                  s->turn.offset,
                                                  need_of(s, waited_ms)});
    }
    if (!s->is_waiting) {
        s->turn.code = rv;
        mailbox_send(s->all->answers, ref(s));
    } else if (!timer_is_running(s->all->timer)) {
        timer_start(s->all->timer, LEASE_MS);
    }
}

static void on_timer(void *arg)
{
    struct websources *all = arg;
    struct websource *s;

    LIST_FOREACH(s, &all->known, link)
    {
        if (s->is_waiting) {
            try_answer(s);
        }
    }
}

static void on_ask(void *arg, void *source)
{
    struct websources *all = arg;
    struct websource *s = source;

    if (!s->is_closed) {
        if (!s->is_known) {
            s->is_known = true;
            ref(s);
            LIST_INSERT_HEAD(&all->known, s, link);
        }
        try_answer(s);
    }
    unref(s);
}

static void forget(struct websource *s)
{
    struct transfer *t = transfer_live(s->all->core, s->m->hash);

    if (t != NULL) {
        transfer_queue_read(t, s, 0, 0);
    }
    playback_end(s->all->core, &s->playback);
    LIST_REMOVE(s, link);
    unref(s);
}

static void on_close(void *arg, void *source)
{
    struct websource *s = source;

    (void)arg;
    s->is_closed = true;
    if (s->is_known) {
        forget(s);
    }
    unref(s);
}

/* ---- On a worker -------------------------------------------------------- */

/* Nobody hashes after us, so the stamp must hold after the read as well. */
static int read_verified(struct websource *s)
{
    struct websource_turn *n = &s->turn;
    struct storage *from = content_storage(n->content);
    uint8_t byte;
    struct iovec parts[] = {{n->data, n->size}, {&byte, 1}};
    int rv = 0;

    for (int i = 0; i < 2 && rv == 0; i++) {
        rv = storage_read(from, piece_at(s), offset_in_piece(s), &parts[i], 1,
                          &n->failure);
    }
    return rv;
}

static int read_proved(struct websource *s)
{
    struct websource_turn *n = &s->turn;
    struct iovec part = {n->data, n->size};
    uint8_t leaves[SWARM_LEAVES][32];
    int rv = storage_read_unchecked(content_storage(n->content), piece_at(s),
                                    offset_in_piece(s) - (uint32_t)n->skip,
                                    &part, 1, &n->failure);

    if (rv < 0) {
        return rv;
    }
    sha256_leaves(n->data, n->size, leaves);
    return memcmp(leaves, n->leaves, n->leaf_count * sizeof leaves[0]) == 0
               ? 0
               : P2P_EVERIFY;
}

static void read_work(void *source)
{
    struct websource *s = source;
    struct websource_turn *n = &s->turn;

    n->data = mem_alloc(n->size);
    n->failure.code = n->leaf_count > 0 ? read_proved(s) : read_verified(s);
    n->leaf_count = 0;
    if (n->failure.code != 0) {
        free(n->data);
        n->data = NULL;
    }
}

static void read_batch_work(void *source)
{
    struct websource *s = source;
    struct websource_turn *n = &s->turn;

    small_files_free(n->batch);
    n->batch = small_files_read(n->content, file_at(s), s->end_file,
                                WEBSOURCE_READ_MAX);
    if (n->batch == NULL) {
        read_work(s);
    }
}

/* Go to the first byte that is in doubt; reading it settles that. */
static void look_work(void *source)
{
    struct websource *s = source;
    struct websource_turn *n = &s->turn;
    struct storage *from = content_storage(n->content);
    struct storage_stamp *hashed =
        storage_is_complete(from) ? storage_expected(from) : NULL;
    struct storage_stamp *now = mem_calloc(s->m->file_count, sizeof *now);
    const struct bitfield *good = content_verified(n->content);
    size_t first, missing,
        count = choice_find(s->m, s->path, strlen(s->path), &first);
    struct err e = {0};

    if (hashed == NULL || storage_look(from, now, &missing, &e) < 0) {
        count = 0;
    }
    for (size_t i = first; i < first + count && n->offset == n->end; i++) {
        const struct manifest_file *f = &s->m->files[i];
        uint32_t piece = 0;

        while (piece < f->piece_count &&
               bitfield_test(good, f->first_piece + piece)) {
            piece++;
        }
        if (is_looked_at(s, i) &&
            (piece < f->piece_count ||
             storage_stamp_compare(&hashed[i], &now[i]) == STAMP_CHANGED)) {
            n->file = f;
            n->offset = piece < f->piece_count
                            ? (uint64_t)piece * s->m->piece_length
                            : 0;
            n->end = n->offset + 1;
        }
    }
    free(hashed);
    free(now);
}

/* ---- On p2p-web --------------------------------------------------------- */

static void on_turn(void *source)
{
    struct websource *s = source;

    s->is_busy = false;
    if (s->on_ready != NULL) {
        s->on_ready(s->arg);
    }
    unref(s);
}

static void on_answer(void *arg, void *source)
{
    struct websource *s = source;

    (void)arg;
    s->turn.lent_ms = clock_now_ms();
    on_turn(s);
}

static int submit(struct websource *s, void (*work)(void *source), size_t skip,
                  size_t size)
{
    s->turn.skip = skip;
    s->turn.size = size;
    s->is_busy = true;
    disk_submit(s->all->port, &(struct disk_job){.work = work,
                                                 .done = on_turn,
                                                 .drop = unref,
                                                 .arg = ref(s),
                                                 .class = DISK_NORMAL});
    return P2P_EAGAIN;
}

static int take_data(struct websource_turn *n, void *data, size_t size)
{
    size = least(n->size - n->skip, size);
    memcpy(data, n->data + n->skip, size);
    n->skip += size;
    if (n->skip == n->size) {
        free(n->data);
        n->data = NULL;
    }
    return (int)size;
}

/* A request for a whole small file is usually followed by one for the next. */
static bool begins_batch(const struct websource *s)
{
    const struct websource_turn *n = &s->turn;

    return n->offset == 0 && n->end == n->file->size &&
           n->end <= WEBSOURCE_READ_MAX && file_at(s) + 1 < s->end_file;
}

static int read_next(struct websource *s, void *data, size_t size)
{
    struct websource_turn *n = &s->turn;
    const uint8_t *batched = small_files_get(n->batch, file_at(s));
    size_t skip = n->offset % MANIFEST_BLOCK;
    struct iovec part = {data,
                         least(s->m->piece_length - offset_in_piece(s), size)};

    if (n->data != NULL) {
        return take_data(n, data, size);
    }
    if (n->leaf_count > 0) {
        return submit(s, read_work, skip,
                      least(n->file->size - (n->offset - skip),
                            (size_t)n->leaf_count * MANIFEST_BLOCK));
    }
    if (n->content == NULL || n->failure.code != 0 ||
        clock_now_ms() - n->lent_ms >= LEASE_MS ||
        !bitfield_test(content_verified(n->content), piece_at(s))) {
        n->wanted_ms = n->wanted_ms != 0 ? n->wanted_ms : clock_now_ms();
        s->is_busy = true;
        mailbox_send(s->all->asks, ref(s));
        return P2P_EAGAIN;
    }
    if (batched != NULL) {
        memcpy(data, batched + n->offset, part.iov_len);
        return (int)part.iov_len;
    }
    if (begins_batch(s)) {
        return submit(s, read_batch_work, 0, part.iov_len);
    }
    return storage_read_cached(content_storage(n->content), piece_at(s),
                               offset_in_piece(s), &part, 1) == 0
               ? (int)part.iov_len
               : submit(s, read_work, 0, part.iov_len);
}

int websource_read(struct websource *s, void *data, size_t size)
{
    struct websource_turn *n = &s->turn;
    int rv;

    if (s->is_busy) {
        return P2P_EAGAIN;
    }
    if (n->code != 0 || n->offset == n->end) {
        return n->code;
    }
    assert(size > 0);
    rv = read_next(s, data,
                   least(n->end - n->offset, least(size, WEBSOURCE_READ_MAX)));
    if (rv > 0) {
        n->offset += (unsigned)rv;
        n->wanted_ms = 0;
        n->is_patient = true;
    }
    return rv;
}

bool websource_is_complete(const struct websource *s)
{
    return !s->is_busy && s->turn.is_complete;
}

void websource_seek(struct websource *s, size_t file, uint64_t offset,
                    uint64_t length)
{
    struct websource_turn *n = &s->turn;

    assert(!s->is_busy && file < s->m->file_count);
    assert(offset + length <= s->m->files[file].size);
    free(n->data);
    n->data = NULL;
    n->leaf_count = 0;
    n->file = &s->m->files[file];
    n->offset = offset;
    n->end = offset + length;
}

int websource_look(struct websource *s, const struct bitfield *left_out)
{
    uint8_t byte;
    int rv;

    if (!s->is_busy && s->turn.file == NULL) {
        size_t file, count = choice_find(s->m, s->path, strlen(s->path), &file);

        s->left_out = choice_copy(left_out);
        for (; count > 0 && !is_looked_at(s, file); count--) {
            file++;
        }
        if (count == 0) {
            return 0;
        }
        websource_seek(s, file, 0, 1);
        s->turn.look = LOOK_FOR_GAP;
    }
    rv = websource_read(s, &byte, 1);
    if (rv < 0 || s->turn.look == LOOK_AT_STAMPS) {
        return rv < 0 ? rv : 0;
    }
    websource_seek(s, file_at(s), 0, 0);
    s->turn.look = LOOK_AT_STAMPS;
    return submit(s, look_work, 0, 0);
}

struct websource *websource_open(struct websources *all,
                                 const struct websource_setup *setup)
{
    struct websource *s = mem_calloc(1, sizeof *s);
    size_t first, count;

    atomic_init(&s->refs, 1);
    s->all = all;
    s->group = mem_strdup(setup->group);
    s->publisher = mem_strdup(setup->publisher);
    s->listing = *setup->listing;
    s->m = manifest_ref(setup->manifest);
    s->path = mem_strdup(setup->path != NULL && s->m->is_directory ? setup->path
                                                                   : "");
    s->on_ready = setup->on_ready;
    s->arg = setup->arg;
    s->is_background = setup->is_background;
    s->is_played = setup->is_played;
    s->is_local_only = setup->is_local_only;
    s->turn.is_patient = setup->is_patient;
    count = choice_find(s->m, s->path, strlen(s->path), &first);
    s->end_file = first + count;
    for (const struct manifest_file *f = &s->m->files[first]; count > 0;
         count--, f++) {
        if (f->size > 0) {
            s->end_piece = f->first_piece + f->piece_count;
        }
    }
    return s;
}

void websource_close(struct websource *s)
{
    if (s != NULL) {
        s->on_ready = NULL;
        mailbox_send(s->all->closes, s);
    }
}

/* ---- All of them -------------------------------------------------------- */

struct websources *websources_new(struct core *c, struct loop *web)
{
    struct websources *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->port = disk_port_new(c->disk, web);
    all->asks = mailbox_new(web, c->loop, on_ask, all);
    all->closes = mailbox_new(web, c->loop, on_close, all);
    all->answers = mailbox_new(c->loop, web, on_answer, all);
    all->timer = timer_new(c->loop, on_timer, all);
    all->watcher = transfer_queue_watch(c, all->timer);
    return all;
}

void websources_free(struct websources *all)
{
    struct websource *next;

    if (all == NULL) {
        return;
    }
    transfer_queue_unwatch(all->watcher);
    for (struct websource *s = LIST_FIRST(&all->known); s != NULL; s = next) {
        next = LIST_NEXT(s, link);
        forget(s);
    }
    timer_free(all->timer);
    disk_port_free(all->port);
    mailbox_free(all->asks, unref);
    mailbox_free(all->closes, unref);
    mailbox_free(all->answers, unref);
    free(all);
}
