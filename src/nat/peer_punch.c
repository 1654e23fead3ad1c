/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/peer_punch.h"

#include <stdlib.h>

#include "nat/helper.h"
#include "net/loop.h"
#include "util/log.h"
#include "util/mem.h"

enum { LOCATES_MAX = 3 };

struct peer_punch {
    LIST_ENTRY(peer_punch) entry;
    struct helper *helper;
    struct tunnel_message request;
    struct dht_job *locate;
    unsigned locates;
    bool is_located;
    struct path_addresses own; /* as the other side is told */
    struct helper_path *path;  /* NULL until both places are known */
};

static void end_meeting(struct peer_punch *m)
{
    m->helper->busy_until = loop_now_ms(m->helper->loop) + HELPER_LINGER_MS;
    helper_wake(m->helper);
    if (m->path == NULL) {
        helper_release_address(m->helper);
    }
    dht_cancel(m->locate);
    LIST_REMOVE(m, entry);
    mem_wipe(m, sizeof *m);
    free(m);
}

static void fail(struct peer_punch *m, enum tunnel_failure failure)
{
    log_trace("meet", "hole punching to a member failed (%s)",
              tunnel_failure_word(failure));
    helper_tell(&(struct tunnel_message){.type = TUNNEL_MSG_FAILED,
                                         .id = m->request.id,
                                         .failure = (uint8_t)failure},
                -1);
    end_meeting(m);
}

/* ---- The path ---- */

static void on_stream(void *arg, struct helper_path *p, int fd)
{
    struct peer_punch *m = arg;

    helper_path_release(p);
    if (fd < 0) {
        fail(m, TUNNEL_NO_ANSWER);
        return;
    }
    helper_path_hand_over(p, TUNNEL_MSG_OPENED, m->request.id, fd);
    end_meeting(m);
}

static void on_open(void *arg, struct helper_path *p)
{
    struct peer_punch *m = arg;

    if (m->request.type == TUNNEL_MSG_OFFER) {
        on_stream(m, p, path_open_stream(p->path));
    }
}

static void on_end(void *arg, struct helper_path *p, enum path_end why)
{
    (void)p;
    fail(arg, why == PATH_BOTH_STRICT ? TUNNEL_BOTH_STRICT : TUNNEL_NO_ANSWER);
}

static void punch(struct peer_punch *m, enum path_role role,
                  const uint8_t *place)
{
    static const struct helper_path_hooks hooks = {
        .on_open = on_open, .on_stream = on_stream, .on_end = on_end};
    static const uint8_t nonce[PATH_NONCE_SIZE]; /* the secret is used once */
    struct path_addresses other;
    struct path_plan plan;

    record_read_place(place, &other);
    record_plan(m->request.secret, role, nonce, &m->own, &other, &plan);
    m->path = helper_path_new(m->helper, &plan, &hooks, m);
    mem_wipe(&plan, sizeof plan);
    helper_release_address(m->helper); /* a path keeps its socket */
}

/* ---- Our own place ---- */

static void on_located(void *user, const struct dht_result *result)
{
    struct peer_punch *m = user;

    m->locate = NULL;
    if (result->answered == 0) {
        m->locates = LOCATES_MAX;
    }
    helper_wake(m->helper);
}

static void tell_place(struct peer_punch *m, const struct path_addresses *own)
{
    struct tunnel_message message = {.type = TUNNEL_MSG_PLACE,
                                     .id = m->request.id};

    m->is_located = true;
    m->own = *own;
    if (m->request.type == TUNNEL_MSG_ANSWER) {
        punch(m, PATH_CALLER, m->request.place);
    }
    record_write_place(own, message.place);
    helper_tell(&message, -1);
    helper_tell_nodes(m->helper);
}

static void locate(struct peer_punch *m)
{
    const struct meet_now now = helper_now(m->helper);

    if (now.knows_own) {
        tell_place(m, &now.own);
    } else if (m->locate == NULL && m->locates == LOCATES_MAX) {
        fail(m, TUNNEL_DHT_SILENT);
    } else if (m->locate == NULL) {
        m->locates++;
        m->locate = dht_locate(m->helper->dht, on_located, m);
    }
}

void peer_punch_run(struct helper *h)
{
    struct peer_punch *next;

    for (struct peer_punch *m = LIST_FIRST(&h->meetings); m != NULL; m = next) {
        next = LIST_NEXT(m, entry);
        if (!m->is_located) {
            locate(m);
        }
    }
}

/* ---- The parent's messages ---- */

static void begin_meeting(struct helper *h,
                          const struct tunnel_message *message)
{
    struct peer_punch *m = mem_calloc(1, sizeof *m);

    helper_hold_address(h);
    m->helper = h;
    m->request = *message;
    LIST_INSERT_HEAD(&h->meetings, m, entry);
}

/* Once it punches, a meeting is not canceled: the other side's search would
 * find nobody, and only a few such searches are allowed in an hour. */
void peer_punch_take(struct helper *h, const struct tunnel_message *message)
{
    struct peer_punch *m = LIST_FIRST(&h->meetings);

    if (message->type == TUNNEL_MSG_OFFER ||
        message->type == TUNNEL_MSG_ANSWER) {
        begin_meeting(h, message);
        return;
    }
    while (m != NULL && m->request.id != message->id) {
        m = LIST_NEXT(m, entry);
    }
    if (m == NULL || m->path != NULL) {
        return;
    }
    if (message->type == TUNNEL_MSG_PUNCH && m->is_located) {
        punch(m, PATH_CALLEE, message->place);
    } else if (message->type == TUNNEL_MSG_CANCEL) {
        end_meeting(m);
    }
}
