/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/compression.h"

#include <sys/param.h>

#include "wire/peermsg_zstd.h"

enum {
    SAMPLE_MS = 80,  /* at least; timers of 100 ms can be early */
    QUEUE_MS = 10,   /* a longer wait for the network makes it the bottleneck */
    CREDIT_MS = 500, /* of the link's rate are granted at once */
};

/* Rates. One thread compresses some 200 MB/s at the fast level and 60 MB/s at
 * the strong one; these leave a margin for small computers. */
enum {
    FAST_LINK_MAX = 50000000,   /* wire bytes to one computer */
    FAST_TOTAL_MAX = 100000000, /* file bytes to all */
    STRONG_LINK_MAX = 1500000,
    STRONG_TOTAL_MAX = 8000000,
};

enum {
    /* Padding often undoes the gain of a shorter block, even of text. */
    TELLING_LENGTH = 4 * PEERMSG_ZSTD_STEP,
    /* So many misses in a row skip one more block. Text that follows a picture
     * then loses at most this fraction of the picture's size. */
    MISSES_PER_SKIP = 4,
    HISTORY_BYTES = 512 * 1024,
};

/* ---- The link ---------------------------------------------------------- */

static bool is_bottleneck(const struct compression_link *l,
                          const struct compression_facts *f, double rate)
{
    if (rate > FAST_LINK_MAX || f->total_rate > FAST_TOTAL_MAX) {
        return false;
    }
    /* A relay acknowledges at once, and so hides the queue behind it. */
    if (l->was_paced || f->is_relayed) {
        return true;
    }
    return (double)f->backlog > rate * (f->least_rtt_ms + QUEUE_MS) / 1000;
}

static void renew_credit(struct compression_link *l,
                         const struct compression_facts *f, double rate)
{
    const bool has_time =
        rate < STRONG_LINK_MAX && f->total_rate < STRONG_TOTAL_MAX;

    l->credit = MAX((uint64_t)(rate * CREDIT_MS / 1000), COMPRESSION_CREDIT);
    l->level = has_time ? COMPRESSION_STRONG : COMPRESSION_FAST;
}

void compression_observe(struct compression_link *l,
                         const struct compression_facts *f, int64_t now_ms)
{
    const int64_t span_ms = now_ms - l->sample_ms;
    const uint64_t delivered =
        l->sample_bytes - MIN(l->sample_bytes, f->backlog);
    double rate;
    bool is_slow;

    l->was_paced = l->was_paced || f->is_paced || f->is_limited;
    if (span_ms < SAMPLE_MS) {
        return;
    }
    rate = (double)delivered * 1000 / (double)span_ms;
    is_slow = is_bottleneck(l, f, rate);
    /* It takes two samples to start again, since a fast link may stall once. */
    if (is_slow && (l->was_bottleneck || l->credit > 0)) {
        renew_credit(l, f, rate);
    }
    l->was_bottleneck = is_slow;
    l->was_paced = false;
    l->sample_ms = now_ms;
    l->sample_bytes = f->backlog;
}

enum compression_level compression_choose(struct compression_link *l,
                                          int64_t now_ms)
{
    if (l->used_ms == 0 || now_ms - l->used_ms >= COMPRESSION_REST_MS) {
        *l = (struct compression_link){.credit = COMPRESSION_CREDIT,
                                       .level = COMPRESSION_FAST,
                                       .sample_ms = now_ms};
    }
    l->used_ms = now_ms;
    return l->credit > 0 ? l->level : COMPRESSION_OFF;
}

void compression_spend(struct compression_link *l, uint64_t wire_bytes)
{
    l->credit -= MIN(l->credit, wire_bytes);
    l->sample_bytes += wire_bytes;
}

/* ---- The data ---------------------------------------------------------- */

bool compression_should_try(struct compression_history *h, size_t length)
{
    if (length < PEERMSG_ZSTD_STEP) {
        return false;
    }
    if (h->skip > 0) {
        h->skip--;
        return false;
    }
    return true;
}

void compression_note_result(struct compression_history *h, size_t length,
                             bool has_shrunk)
{
    if (has_shrunk) {
        h->misses = 0;
    } else if (length >= TELLING_LENGTH) {
        h->skip = (h->misses + 1) / MISSES_PER_SKIP;
        h->misses = MIN(h->misses + 1 + h->skip,
                        MISSES_PER_SKIP * COMPRESSION_SKIP_MAX);
    }
}

void compression_note_sent(struct compression_history *h, uint64_t file_bytes,
                           uint64_t wire_bytes)
{
    if (h->file_bytes > HISTORY_BYTES) {
        h->file_bytes /= 2;
        h->wire_bytes /= 2;
    }
    h->file_bytes += file_bytes;
    h->wire_bytes += wire_bytes;
}

uint64_t compression_file_bytes(const struct compression_history *h,
                                uint64_t wire_bytes)
{
    return h->wire_bytes > 0 ? wire_bytes * h->file_bytes / h->wire_bytes
                             : wire_bytes;
}
