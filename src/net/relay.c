/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/relay.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/socket.h>
#include <unistd.h>
#include <uv.h>

#include "net/address.h"
#include "net/conn.h"
#include "net/gate.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "net/watch.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/ratelimit.h"

/* Bytes are only looked at in the kernel, and taken from there as far as the
 * other side took them: a link has no buffer. An end with something to read
 * gets one portion; while the rate is used up, ends stand in line for theirs.
 */
enum {
    PORTION_MIN = 1024,
    PORTION_MAX = 256 * 1024,
    PORTIONS_A_SECOND = 100,
    BURSTS_A_SECOND = 10, /* makes up for a loop that was late */
};

struct relay_end {
    TAILQ_ENTRY(relay_end) in_line;
    struct relay_link *link;
    int fd; /* -1 until it has come */
    struct watch *watch;
    size_t credit; /* what it left of its last portion: windows cut them */
    struct gate_sender *pacing; /* of what is sent to it; or NULL */
    struct gate_facts facts;
    uint64_t written;
    bool is_in_line;
    bool is_full;   /* it takes no more now */
    bool is_held;   /* the gate lets nothing go to it now */
    bool has_ended; /* it sends no more */
};

struct relay_link {
    TAILQ_ENTRY(relay_link) next;
    struct relay *relay;
    struct relay_list *list;
    struct relay_ticket ticket;
    struct relay_end ends[2];
    struct timer *timer;
    int64_t moved_ms;
};

struct relay_list {
    TAILQ_HEAD(, relay_link) links; /* the oldest first */
    unsigned count;
};

struct relay {
    struct loop *loop;
    struct relay_list early; /* one end each, with what it showed */
    struct relay_list expected, joined;
    unsigned links_max;
    TAILQ_HEAD(, relay_end) line;
    struct timer *turn;
    uint64_t rate, bytes;
    bool is_paused;
    struct ratelimit budget;
    size_t portion;
    uint8_t *buffer;         /* of two portions */
    const struct gate *gate; /* or NULL */
    void (*on_links)(void *arg);
    void *arg;
};

/* ---- Links -------------------------------------------------------------- */

static void move_to(struct relay_link *k, struct relay_list *list)
{
    struct relay *r = k->relay;
    bool is_news = k->list == &r->joined || list == &r->joined;

    if (k->list != NULL) {
        TAILQ_REMOVE(&k->list->links, k, next);
        k->list->count--;
    }
    k->list = list;
    if (list != NULL) {
        TAILQ_INSERT_TAIL(&list->links, k, next);
        list->count++;
    }
    if (is_news && r->on_links != NULL) {
        r->on_links(r->arg);
    }
}

static void link_free(struct relay_link *k)
{
    for (struct relay_end *e = k->ends; e < k->ends + 2; e++) {
        if (e->is_in_line) {
            TAILQ_REMOVE(&k->relay->line, e, in_line);
        }
        if (e->pacing != NULL) {
            k->relay->gate->close(e->pacing);
        }
        watch_free(e->watch);
        fd_close(e->fd);
    }
    move_to(k, NULL);
    timer_free(k->timer);
    free(k);
}

static int64_t silence_ms(const struct relay_link *k)
{
    return loop_now_ms(k->relay->loop) - k->moved_ms;
}

static void on_late(void *arg)
{
    struct relay_link *k = arg;

    if (k->list == &k->relay->joined && silence_ms(k) < RELAY_SILENT_MS) {
        timer_start(k->timer, RELAY_SILENT_MS - silence_ms(k));
    } else {
        link_free(k);
    }
}

static bool is_of(const struct relay_link *k, const char *asker)
{
    return strcmp(k->ticket.asker, asker) == 0;
}

static unsigned count_of(const struct relay_list *l, const char *asker)
{
    const struct relay_link *k;
    unsigned count = 0;

    TAILQ_FOREACH(k, &l->links, next)
    {
        count += is_of(k, asker);
    }
    return count;
}

/* The oldest link of who has most, if that is two more than `asker` has. */
static struct relay_link *find_greedy(const struct relay_list *l,
                                      const char *asker)
{
    struct relay_link *k, *found = NULL;
    unsigned most = count_of(l, asker) + 1;

    TAILQ_FOREACH(k, &l->links, next)
    {
        unsigned count = count_of(l, k->ticket.asker);

        if (count > most) {
            most = count;
            found = k;
        }
    }
    return found;
}

static struct relay_link *link_new(struct relay *r, struct relay_list *list)
{
    struct relay_link *k = mem_calloc(1, sizeof *k);

    if (list->count == RELAY_WAITING) {
        struct relay_link *greedy =
            list == &r->expected ? find_greedy(list, "") : NULL;

        link_free(greedy != NULL ? greedy : TAILQ_FIRST(&list->links));
    }
    k->relay = r;
    k->ends[0] = k->ends[1] = (struct relay_end){.link = k, .fd = -1};
    k->timer = timer_new(r->loop, on_late, k);
    timer_start(k->timer, timeout_ms(TIMEOUT_CONNECT));
    move_to(k, list);
    return k;
}

/* ---- Carrying ----------------------------------------------------------- */

static struct relay_end *opposite(const struct relay_end *e)
{
    return &e->link->ends[e == e->link->ends];
}

static void watch_ends(struct relay_link *k)
{
    for (struct relay_end *e = k->ends; e < k->ends + 2; e++) {
        bool reads = !e->has_ended && !e->is_in_line && !opposite(e)->is_full &&
                     !opposite(e)->is_held;

        watch_set(e->watch,
                  (reads ? UV_READABLE : 0) | (e->is_full ? UV_WRITABLE : 0));
    }
}

/* One portion. False when the link is over. */
static bool carry(struct relay_end *from)
{
    struct relay *r = from->link->relay;
    struct relay_end *to = opposite(from);
    size_t most =
        r->portion + (from->credit < r->portion ? from->credit : r->portion);
    size_t paced = to->pacing != NULL ? r->gate->allow(to->pacing) : most;
    ssize_t seen, sent;

    to->is_held = paced == 0;
    if (to->is_held) {
        return true;
    }
    seen = recv(from->fd, r->buffer, paced < most ? paced : most, MSG_PEEK);
    if (seen < 0) {
        return errno == EAGAIN;
    }
    if (seen == 0) {
        from->has_ended = true;
        return !to->has_ended && shutdown(to->fd, SHUT_WR) == 0;
    }
    sent = send(to->fd, r->buffer, (size_t)seen, MSG_NOSIGNAL);
    to->is_full = sent < seen;
    if (sent < 0) {
        return errno == EAGAIN;
    }
    to->written += (size_t)sent;
    if (to->pacing != NULL) {
        r->gate->spend(to->pacing, (size_t)sent);
    }
    from->link->moved_ms = loop_now_ms(r->loop);
    from->credit = most - (size_t)sent;
    r->bytes += (uint64_t)sent;
    ratelimit_spend(&r->budget, (double)sent, from->link->moved_ms);
    return recv(from->fd, r->buffer, (size_t)sent, MSG_TRUNC) == sent;
}

static int64_t wait_ms(struct relay *r)
{
    return ratelimit_wait_ms(&r->budget, 1, loop_now_ms(r->loop));
}

static void line_up(struct relay_end *e)
{
    e->is_in_line = true;
    TAILQ_INSERT_TAIL(&e->link->relay->line, e, in_line);
}

/* More links get nobody more turns: his others go to the end of the line. */
static void send_back(const struct relay_link *served)
{
    struct relay *r = served->relay;
    struct relay_end *e = TAILQ_FIRST(&r->line), *next, *first = NULL;

    for (; e != NULL && e != first; e = next) {
        next = TAILQ_NEXT(e, in_line);
        if (e->link != served && is_of(e->link, served->ticket.asker)) {
            TAILQ_REMOVE(&r->line, e, in_line);
            line_up(e);
            first = first != NULL ? first : e;
        }
    }
}

/* While others wait, who has used a whole portion lines up again at once: it
 * would miss the turns that a late loop makes up for. */
static void serve(struct relay_end *e)
{
    struct relay *r = e->link->relay;
    uint64_t before = r->bytes;

    if (!carry(e)) {
        link_free(e->link);
        return;
    }
    if (r->bytes > before && !TAILQ_EMPTY(&r->line)) {
        send_back(e->link);
        if (e->credit == 0) {
            line_up(e);
        }
    }
    watch_ends(e->link);
}

static void on_turn(void *arg)
{
    struct relay *r = arg;
    struct relay_end *e;

    while ((e = TAILQ_FIRST(&r->line)) != NULL && wait_ms(r) == 0) {
        TAILQ_REMOVE(&r->line, e, in_line);
        e->is_in_line = false;
        serve(e);
    }
    if (e != NULL) {
        timer_start(r->turn, wait_ms(r));
    }
}

static void on_end(void *arg, int events)
{
    struct relay_end *e = arg;
    struct relay *r = e->link->relay;

    if (events == WATCH_BROKEN) {
        link_free(e->link);
        return;
    }
    if ((events & UV_WRITABLE) != 0) {
        e->is_full = false;
    }
    if ((events & UV_READABLE) != 0 && !e->is_in_line) {
        if (TAILQ_EMPTY(&r->line) && wait_ms(r) == 0) {
            serve(e);
            return;
        }
        line_up(e);
        timer_start(r->turn, wait_ms(r));
    }
    watch_ends(e->link);
}

/* ---- Joining ------------------------------------------------------------ */

/* Have fewer than `most` links, of the pair of `t` or of all. One that rests
 * gives way, else one of who has more than his share. */
static bool make_room(struct relay *r, const struct relay_ticket *t,
                      bool of_all, unsigned most)
{
    struct relay_link *k, *spare = NULL;
    unsigned count = 0;

    TAILQ_FOREACH(k, &r->joined.links, next)
    {
        if (of_all ||
            (is_of(k, t->asker) && strcmp(k->ticket.giver, t->giver) == 0)) {
            count++;
            spare = silence_ms(k) >= RELAY_RESTING_MS ? k : spare;
        }
    }
    if (count < most) {
        return true;
    }
    if (spare == NULL && of_all) {
        spare = find_greedy(&r->joined, t->asker);
    }
    if (spare == NULL) {
        return false;
    }
    link_free(spare);
    return true;
}

static struct gate_facts measure(void *arg)
{
    struct relay_end *e = arg;

    return gate_note(&e->facts, carried_rtt_us(e->fd),
                     carried_unacked(e->fd, e->written));
}

static void on_paced_turn(void *arg)
{
    struct relay_end *e = arg;

    e->is_held = false;
    watch_ends(e->link);
}

static void begin_pacing(struct relay *r, struct relay_end *e)
{
    struct sockaddr_storage far;
    char address[ADDRESS_TEXT_MAX];

    (void)carried_get_peer(e->fd, &far);
    address_format((struct sockaddr *)&far, address);
    e->pacing = r->gate->open(
        &(struct gate_setup){r->loop, address, measure, on_paced_turn, e});
}

static void join(struct relay_link *k)
{
    struct relay *r = k->relay;
    bool ok = make_room(r, &k->ticket, false, RELAY_OF_PAIR) &&
              make_room(r, &k->ticket, true, r->links_max);

    for (struct relay_end *e = k->ends; ok && e < k->ends + 2; e++) {
        ok = watch_new(r->loop, e->fd, on_end, e, &e->watch) == 0;
        if (ok && r->gate != NULL) {
            begin_pacing(r, e);
        }
    }
    log_trace("reach", "relay %s peer %.8s", ok ? "joins" : "has no room for",
              k->ticket.asker);
    if (!ok) {
        link_free(k);
        return;
    }
    k->moved_ms = loop_now_ms(r->loop);
    move_to(k, &r->joined);
    watch_ends(k);
}

static struct relay_link *find(const struct relay_list *l, const char *ticket)
{
    struct relay_link *k = TAILQ_FIRST(&l->links);

    while (k != NULL && !opening_is_same(k->ticket.ticket, ticket)) {
        k = TAILQ_NEXT(k, next);
    }
    return k;
}

/* A wrong proof, or a right one for the second time, spoils nothing. */
static void admit(struct relay_link *k, int fd, const char *proof)
{
    for (int i = 0; i < 2; i++) {
        if (k->ends[i].fd < 0 && opening_is_same(k->ticket.proofs[i], proof)) {
            k->ends[i].fd = fd;
            return;
        }
    }
    close(fd);
}

static void join_when_whole(struct relay_link *k)
{
    if (k->ends[0].fd >= 0 && k->ends[1].fd >= 0) {
        join(k);
    }
}

void relay_expect(struct relay *r, const struct relay_ticket *t)
{
    struct relay_link *k, *early;

    if (r->rate == 0 || r->is_paused || find(&r->expected, t->ticket) != NULL) {
        return;
    }
    k = link_new(r, &r->expected);
    k->ticket = *t;
    while ((early = find(&r->early, t->ticket)) != NULL) {
        admit(k, early->ends[0].fd, early->ticket.proofs[0]);
        early->ends[0].fd = -1;
        link_free(early);
    }
    join_when_whole(k);
}

void relay_take(struct relay *r, int fd, const struct opening *o)
{
    struct relay_link *k = find(&r->expected, o->ticket);

    if (k != NULL) {
        admit(k, fd, o->proof);
        join_when_whole(k);
    } else if (r->rate > 0 && find(&r->joined, o->ticket) == NULL) {
        k = link_new(r, &r->early);
        memcpy(k->ticket.ticket, o->ticket, OPENING_TOKEN);
        memcpy(k->ticket.proofs[0], o->proof, OPENING_TOKEN);
        k->ends[0].fd = fd;
    } else {
        close(fd);
    }
}

/* ---- Life --------------------------------------------------------------- */

struct relay *relay_new(struct loop *l, unsigned links_max,
                        void (*on_links)(void *arg), void *arg)
{
    struct relay *r = mem_calloc(1, sizeof *r);

    r->loop = l;
    r->links_max = links_max;
    r->on_links = on_links;
    r->arg = arg;
    TAILQ_INIT(&r->early.links);
    TAILQ_INIT(&r->expected.links);
    TAILQ_INIT(&r->joined.links);
    TAILQ_INIT(&r->line);
    r->turn = timer_new(l, on_turn, r);
    return r;
}

static void clear(struct relay_list *l, relay_keeps_cb keeps, void *arg)
{
    struct relay_link *k = TAILQ_FIRST(&l->links), *next;

    for (; k != NULL; k = next) {
        next = TAILQ_NEXT(k, next);
        if (keeps == NULL || !keeps(arg, &k->ticket)) {
            link_free(k);
        }
    }
}

void relay_keep_only(struct relay *r, relay_keeps_cb keeps, void *arg)
{
    clear(&r->expected, keeps, arg);
    clear(&r->joined, keeps, arg);
}

void relay_set_rate(struct relay *r, uint64_t rate)
{
    uint64_t portion = rate / PORTIONS_A_SECOND;

    r->rate = rate;
    portion = portion < PORTION_MIN ? PORTION_MIN : portion;
    r->portion = portion > PORTION_MAX ? PORTION_MAX : (size_t)portion;
    r->buffer = mem_resize(r->buffer, r->portion, 2);
    ratelimit_init(&r->budget, (double)rate, (double)rate / BURSTS_A_SECOND + 1,
                   loop_now_ms(r->loop));
    if (rate == 0 || r->is_paused) {
        clear(&r->early, NULL, NULL);
        clear(&r->expected, NULL, NULL);
        clear(&r->joined, NULL, NULL);
    }
}

void relay_set_paused(struct relay *r, bool is_paused)
{
    r->is_paused = is_paused;
    relay_set_rate(r, r->rate);
}

void relay_set_gate(struct relay *r, const struct gate *gate)
{
    r->gate = gate;
}

struct relay_stats relay_stats(const struct relay *r)
{
    unsigned links = r->joined.count;

    return (struct relay_stats){
        r->rate, r->is_paused ? 0 : (r->rate + links) / (links + 1), r->bytes,
        links};
}

void relay_free(struct relay *r)
{
    if (r == NULL) {
        return;
    }
    r->on_links = NULL;
    relay_set_rate(r, 0);
    timer_free(r->turn);
    free(r->buffer);
    free(r);
}
