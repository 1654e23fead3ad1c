/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/sum_requests.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/store/shiftmap.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg_sums.h"

enum {
    REQUESTS_MOST = 64,
    MEMBER_REQUESTS = 24, /* under way at one peer */
    MEMBER_SUMS = 2048,   /* in those */
    /* In a request of several pieces; a hard disk needs 3 seconds for them. */
    REQUEST_SUMS = 256,
    /* Connections of one user that left requests open. Reconnecting must not
     * hold up a download for ever. */
    USER_FAILURES = 3,
};

struct sum_request {
    struct member *member;
    struct peermsg_sums_range range;
    uint32_t end; /* the piece after its last one */
    int64_t sent_ms, until_ms;
    bool is_overdue; /* other peers are asked too */
};

struct sum_requests {
    struct swarm *swarm;
    struct bitfield *lacking;
    struct bitfield *unasked; /* of those */
    struct bitfield *scratch;
    struct sum_request open[REQUESTS_MOST];
    size_t count;
    int64_t overdue_ms; /* for how long, in all, any request has been overdue */
    int64_t counted_ms; /* when that was last updated */
};

struct sum_requests *sum_requests_new(struct swarm *s)
{
    struct sum_requests *q = mem_calloc(1, sizeof *q);

    q->swarm = s;
    q->lacking = bitfield_new(s->m->piece_count);
    q->unasked = bitfield_new(s->m->piece_count);
    q->scratch = bitfield_new(s->m->piece_count);
    return q;
}

void sum_requests_free(struct sum_requests *q)
{
    bitfield_free(q->lacking);
    bitfield_free(q->unasked);
    bitfield_free(q->scratch);
    free(q);
}

/* The samples in one piece; `count` may be 0. */
static struct peermsg_sums_range range_of(const struct manifest *m,
                                          uint32_t piece)
{
    uint64_t offset;
    uint32_t length;
    const uint64_t size = manifest_piece(m, piece, &offset, &length)->size;
    const uint32_t stride = shiftmap_stride(size);
    const uint32_t first = shiftmap_count_before(size, stride, offset);

    return (struct peermsg_sums_range){
        .piece = piece,
        .block = (uint32_t)((uint64_t)first * stride - offset / MANIFEST_BLOCK),
        .stride = stride,
        .count = shiftmap_count_before(size, stride, offset + length) - first};
}

void sum_requests_want(struct sum_requests *q, uint32_t piece)
{
    if (range_of(q->swarm->m, piece).count > 0) {
        (void)bitfield_set(q->lacking, piece);
        (void)bitfield_set(q->unasked, piece);
    }
}

void sum_requests_drop(struct sum_requests *q, uint32_t piece)
{
    bitfield_clear(q->lacking, piece);
    bitfield_clear(q->unasked, piece);
}

const struct bitfield *sum_requests_lacking(const struct sum_requests *q)
{
    return q->lacking;
}

bool sum_requests_is_usable(const struct member *m)
{
    return m != NULL && m->in_picker && !m->throttle.is_paused[SPEED_DOWN] &&
           !m->load.is_paused;
}

bool sum_requests_is_able(const struct member *m)
{
    return peer_extensions(m->peer)->ids[PEERMSG_EXT_SUMS] != 0 &&
           !m->refuses_sums &&
           m->swarm->parties[m->party].sum_failures < USER_FAILURES;
}

static void ask_others(struct sum_requests *q, const struct sum_request *a)
{
    for (uint32_t piece = a->range.piece; piece < a->end; piece++) {
        if (bitfield_test(q->lacking, piece)) {
            (void)bitfield_set(q->unasked, piece);
        }
    }
}

static void close_request(struct sum_requests *q, size_t i)
{
    ask_others(q, &q->open[i]);
    q->count--;
    q->open[i] = q->open[q->count];
}

void sum_requests_forget(struct sum_requests *q, struct member *m)
{
    const size_t before = q->count;

    for (size_t i = q->count; i > 0; i--) {
        if (q->open[i - 1].member == m) {
            close_request(q, i - 1);
        }
    }
    if (q->count < before) {
        m->refuses_sums = true;
        q->swarm->parties[m->party].sum_failures++;
    }
}

static void expire(struct sum_requests *q, int64_t now_ms)
{
    size_t i = 0;

    while (i < q->count) {
        struct sum_request *a = &q->open[i];

        if (now_ms >= a->until_ms) {
            sum_requests_forget(q, a->member);
            i = 0;
            continue;
        }
        if (!a->is_overdue && now_ms - a->sent_ms >= LEAF_FRESH_MS) {
            a->is_overdue = true;
            ask_others(q, a);
        }
        i++;
    }
}

static bool has_overdue(const struct sum_requests *q)
{
    for (size_t i = 0; i < q->count; i++) {
        if (q->open[i].is_overdue) {
            return true;
        }
    }
    return false;
}

bool sum_requests_are_slow(const struct sum_requests *q)
{
    return q->overdue_ms >= LEAF_WAIT_MS && has_overdue(q);
}

static bool has_room(const struct sum_requests *q, const struct member *m)
{
    uint32_t requests = 0, sums = 0;

    for (size_t i = 0; i < q->count; i++) {
        if (q->open[i].member != m) {
            continue;
        }
        if (q->open[i].is_overdue) {
            return false;
        }
        requests++;
        sums += q->open[i].range.count;
    }
    return q->count < REQUESTS_MOST && requests < MEMBER_REQUESTS &&
           sums < MEMBER_SUMS;
}

/* Ask `m` for the sums of `piece`, and of the pieces after it that fit in. */
static void send_request(struct sum_requests *q, struct member *m,
                         uint32_t piece, int64_t now_ms)
{
    const struct manifest *manifest = q->swarm->m;
    const struct manifest_file *f =
        manifest_piece(manifest, piece, &(uint64_t){0}, &(uint32_t){0});
    struct sum_request *a = &q->open[q->count++];

    *a = (struct sum_request){.member = m,
                              .range = range_of(manifest, piece),
                              .end = piece + 1,
                              .sent_ms = now_ms,
                              .until_ms = now_ms + LEAF_WAIT_MS};
    bitfield_clear(q->unasked, piece);
    for (; a->end < f->first_piece + f->piece_count; a->end++) {
        const uint32_t more = range_of(manifest, a->end).count;
        const bool is_askable = bitfield_test(q->unasked, a->end) &&
                                bitfield_test(peer_have(m->peer), a->end);

        if (more > 0 && (!is_askable || a->range.count + more > REQUEST_SUMS)) {
            break;
        }
        a->range.count += more;
        bitfield_clear(q->unasked, a->end);
    }
    peer_ask_sums(m->peer, &a->range);
}

static void ask_member(struct sum_requests *q, struct member *m, int64_t now_ms)
{
    const struct bitfield *have = peer_have(m->peer);

    bitfield_copy(q->scratch, have);
    bitfield_subtract(q->scratch, q->unasked);
    for (uint32_t i = bitfield_next_missing(q->scratch, have, 0);
         i != BITFIELD_NONE && has_room(q, m);
         i = bitfield_next_missing(q->scratch, have, i + 1)) {
        if (bitfield_test(q->unasked, i)) {
            send_request(q, m, i, now_ms);
        }
    }
}

bool sum_requests_send(struct sum_requests *q)
{
    const struct swarm *s = q->swarm;
    const int64_t now = loop_now_ms(s->loop);

    expire(q, now);
    if (has_overdue(q)) {
        q->overdue_ms += now - q->counted_ms;
    }
    q->counted_ms = now;
    for (uint32_t i = 0; i < s->slots && bitfield_count(q->unasked) > 0; i++) {
        struct member *m = s->members[i];

        if (sum_requests_is_usable(m) && sum_requests_is_able(m) &&
            has_room(q, m)) {
            ask_member(q, m, now);
        }
    }
    return q->count > 0;
}

/* A peer answers in order, so each request has its time from the last answer.
 */
static void extend_deadlines(struct sum_requests *q, const struct member *m)
{
    for (size_t i = 0; i < q->count; i++) {
        if (q->open[i].member == m) {
            q->open[i].until_ms = loop_now_ms(q->swarm->loop) + LEAF_WAIT_MS;
        }
    }
}

bool sum_requests_take(struct sum_requests *q, struct member *m,
                       const struct peermsg_sums *answer)
{
    const struct peermsg_sums_range *r = &answer->range;
    const uint32_t before = bitfield_count(q->lacking);
    size_t i = 0;

    while (i < q->count && (q->open[i].member != m ||
                            memcmp(&q->open[i].range, r, sizeof *r) != 0)) {
        i++;
    }
    if (i == q->count) {
        return false; /* too late, or never requested */
    }
    if (answer->kind == PEERMSG_SUMS_REJECT) {
        sum_requests_forget(q, m);
        return false;
    }
    for (uint32_t piece = r->piece; piece < q->open[i].end; piece++) {
        sum_requests_drop(q, piece);
    }
    close_request(q, i);
    extend_deadlines(q, m);
    return bitfield_count(q->lacking) < before;
}
