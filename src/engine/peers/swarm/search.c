/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/search.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/shiftmap.h"
#include "engine/local/store/shiftsearch.h"
#include "engine/local/store/storage.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/swarm/sum_requests.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg_sums.h"

enum {
    READY_MOST = 32, /* files that wait for the worker with their sums */
    /* How long a download waits, once, for a peer that could give sums, while
     * another could give the data. */
    PATIENCE_MS = 1000,
};

/* The scan of one old file. Each step is a job, which holds a reference. */
struct search_scan {
    atomic_uint refs;
    struct swarm *swarm; /* NULL: it has been freed */
    uint32_t file;
    struct storage_source source; /* a copy */
    struct shiftmap *map;         /* NULL: there is nothing to find */
    struct shiftsearch *search;
    bool is_everywhere, is_busy, is_over;
};

struct swarm_search {
    struct swarm *swarm;
    struct sum_requests *requests;
    struct bitfield *waiting; /* the wanted pieces of files that lack sums */
    struct bitfield *scratch;
    struct bitfield *ready; /* files that wait for the worker */
    struct shiftmap **maps; /* by file, from its first sums until its scan */
    struct search_scan *scan;
    int64_t patient_until_ms; /* 0: the download has not waited yet */
};

struct swarm_search *search_new(struct swarm *s)
{
    struct swarm_search *k = mem_calloc(1, sizeof *k);

    k->swarm = s;
    k->requests = sum_requests_new(s);
    k->waiting = bitfield_new(s->m->piece_count);
    k->scratch = bitfield_new(s->m->piece_count);
    k->ready = bitfield_new((uint32_t)s->m->file_count);
    k->maps = (struct shiftmap **)mem_calloc(s->m->file_count, sizeof *k->maps);
    return k;
}

static void scan_unref(void *arg)
{
    struct search_scan *scan = arg;

    if (atomic_fetch_sub(&scan->refs, 1) == 1) {
        shiftsearch_free(scan->search);
        free(scan->map);
        free(scan->source.directory);
        free(scan->source.path);
        free(scan);
    }
}

void search_free(struct swarm_search *k)
{
    if (k == NULL) {
        return;
    }
    if (k->scan != NULL) {
        k->scan->swarm = NULL;
        scan_unref(k->scan);
    }
    for (size_t i = 0; i < k->swarm->m->file_count; i++) {
        free(k->maps[i]);
    }
    free((void *)k->maps);
    bitfield_free(k->waiting);
    bitfield_free(k->scratch);
    bitfield_free(k->ready);
    sum_requests_free(k->requests);
    free(k);
}

/* ---- Sums -------------------------------------------------------------- */

static void stop_waiting(struct swarm_search *k, const struct manifest_file *f)
{
    for (uint32_t i = 0; i < f->piece_count; i++) {
        sum_requests_drop(k->requests, f->first_piece + i);
        bitfield_clear(k->waiting, f->first_piece + i);
    }
    (void)bitfield_set(k->ready, (uint32_t)(f - k->swarm->m->files));
}

static void check_ready(struct swarm_search *k, const struct manifest_file *f)
{
    if (bitfield_count_range(sum_requests_lacking(k->requests), f->first_piece,
                             f->first_piece + f->piece_count) == 0) {
        stop_waiting(k, f);
    }
}

void search_want(struct swarm_search *k, uint32_t piece)
{
    (void)bitfield_set(k->waiting, piece);
    sum_requests_want(k->requests, piece);
}

void search_begin(struct swarm_search *k, uint32_t file)
{
    check_ready(k, &k->swarm->m->files[file]);
}

void search_take_sums(struct swarm_search *k, struct member *m,
                      const struct peermsg_sums *answer)
{
    const struct manifest_file *f;
    struct shiftmap **map;
    uint64_t offset;
    uint32_t first;

    if (!sum_requests_take(k->requests, m, answer)) {
        return;
    }
    f = manifest_piece(k->swarm->m, answer->range.piece, &offset,
                       &(uint32_t){0});
    map = &k->maps[f - k->swarm->m->files];
    if (*map == NULL) {
        *map = shiftmap_new(f->size);
    }
    first = shiftmap_count_before(f->size, (*map)->stride, offset);
    for (uint32_t i = 0; i < answer->range.count; i++) {
        shiftmap_set_sum(*map, first + i, answer->sums[i]);
    }
    check_ready(k, f);
    k->swarm->above->fill_all(k->swarm);
}

void search_forget(struct swarm_search *k, struct member *m)
{
    sum_requests_forget(k->requests, m);
}

/* Whether a peer may soon connect, or get the pieces, that gives sums. */
static bool has_hope(const struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && (!m->in_picker || sum_requests_is_able(m))) {
            return true;
        }
    }
    return book_count_state(s->book, BOOK_DIALING) > 0;
}

static bool is_patient(struct swarm_search *k)
{
    const int64_t now = loop_now_ms(k->swarm->loop);

    if (!has_hope(k->swarm)) {
        return false;
    }
    if (k->patient_until_ms == 0) {
        k->patient_until_ms = now + PATIENCE_MS;
    }
    return now < k->patient_until_ms;
}

/* No sums are to be expected soon, so do not hold back what `m` could send. */
static void give_up_for(struct swarm_search *k, const struct member *m)
{
    const struct bitfield *have = peer_have(m->peer);
    uint32_t piece;

    bitfield_copy(k->scratch, have);
    bitfield_subtract(k->scratch, k->waiting);
    piece = bitfield_next_missing(k->scratch, have, 0);
    while (piece != BITFIELD_NONE && !is_patient(k)) {
        const struct manifest_file *f =
            manifest_piece(k->swarm->m, piece, &(uint64_t){0}, &(uint32_t){0});

        stop_waiting(k, f);
        piece = bitfield_next_missing(k->scratch, have,
                                      f->first_piece + f->piece_count);
    }
}

void search_ask(struct swarm_search *k)
{
    const struct swarm *s = k->swarm;
    bool is_asking;

    if (bitfield_count(k->waiting) == 0 ||
        bitfield_count(k->ready) >= READY_MOST) {
        return;
    }
    is_asking = sum_requests_send(k->requests);
    if (is_asking && !sum_requests_are_slow(k->requests)) {
        return;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (!sum_requests_is_usable(m)) {
            continue;
        }
        /* The slow peer's data would come no sooner than its sums. */
        if (!is_asking || !sum_requests_is_able(m)) {
            give_up_for(k, m);
        }
    }
}

/* ---- Scans ------------------------------------------------------------- */

static bool read_old(void *fd, uint8_t *out, size_t size, uint64_t offset)
{
    return fd_pread_all(*(const int *)fd, out, size, offset) == 0;
}

static void scan_work(void *arg)
{
    struct search_scan *scan = arg;
    struct stat status;
    int fd = storage_open_source(&scan->source, &status);

    if (fd < 0) {
        scan->is_over = true;
        return;
    }
    if (scan->search == NULL) {
        scan->search = shiftsearch_new(scan->map, (uint64_t)status.st_size,
                                       scan->is_everywhere);
    }
    scan->is_over = shiftsearch_step(scan->search, read_old, &fd);
    fd_close(fd);
}

static void scan_done(void *arg)
{
    struct search_scan *scan = arg;
    struct swarm *s = scan->swarm;

    scan->is_busy = false;
    scan_unref(scan);
    if (s != NULL) {
        s->above->fill_all(s);
    }
}

static void submit_step(const struct swarm *s, struct search_scan *scan)
{
    struct disk_job job = {
        .work = scan_work,
        .done = scan_done,
        .drop = scan_unref,
        .arg = scan,
        .class = DISK_BULK,
        .device = storage_remote_device(content_storage(s->content))};

    scan->is_busy = true;
    atomic_fetch_add(&scan->refs, 1);
    disk_submit(s->port, &job);
}

static struct search_scan *scan_new(struct swarm_search *k, uint32_t file)
{
    const struct content *content = k->swarm->content;
    const struct storage_source *source =
        storage_source_of(content_storage(content), file);
    struct search_scan *scan = mem_calloc(1, sizeof *scan);

    atomic_init(&scan->refs, 1);
    scan->swarm = k->swarm;
    scan->file = file;
    scan->source.directory = mem_strdup(source->directory);
    scan->source.path = mem_strdup(source->path);
    /* The pieces of an earlier run may have come from anywhere. */
    scan->is_everywhere = content_is_resumed(content);
    scan->map = k->maps[file];
    scan->is_over = scan->map == NULL;
    k->maps[file] = NULL;
    bitfield_clear(k->ready, file);
    return scan;
}

bool search_take_result(struct swarm_search *k, uint32_t *file,
                        struct shiftmap **shifts)
{
    struct search_scan *scan;

    if (k->scan == NULL && bitfield_count(k->ready) > 0) {
        k->scan = scan_new(k, bitfield_next_set(k->ready, 0));
    }
    scan = k->scan;
    if (scan == NULL || scan->is_busy) {
        return false;
    }
    if (!scan->is_over) {
        submit_step(k->swarm, scan);
        return false;
    }
    *file = scan->file;
    *shifts = NULL;
    if (scan->search != NULL && shiftsearch_has_moved(scan->search)) {
        *shifts = scan->map;
        scan->map = NULL;
    }
    k->scan = NULL;
    scan_unref(scan);
    return true;
}
