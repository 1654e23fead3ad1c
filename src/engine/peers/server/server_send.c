/* SPDX-License-Identifier: MIT */
/* server_send: the calls of server.h that are letters to p2p-serve. */
#include "config.h"

#include "engine/local/store/content.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/letter.h"
#include "engine/peers/server/mailbox.h"
#include "engine/peers/server/server.h"
#include "engine/peers/server/server_parts.h"
#include "net/loop.h"
#include "util/mem.h"
#include "wire/manifest.h"

static void post(struct server *s, struct letter *t)
{
    loop_assert_owner(s->loop);
    mailbox_send(s->to_serve, t);
}

void server_take(struct server *s, int fd, bool is_relayed)
{
    struct letter *t = letter_new(LETTER_TAKE, NULL);

    t->fd = fd;
    t->is_relayed = is_relayed;
    post(s, t);
}

void server_serve(struct server *s, struct content *c, struct membership *m)
{
    struct letter *t = letter_new(LETTER_SERVE, content_manifest(c)->hash);

    t->content = content_ref(c);
    t->membership = membership_ref(m);
    post(s, t);
}

void server_expect(struct server *s, const uint8_t hash[32],
                   struct membership *m)
{
    struct letter *t = letter_new(LETTER_EXPECT, hash);

    t->membership = membership_ref(m);
    post(s, t);
}

void server_withdraw(struct server *s, const uint8_t hash[32])
{
    post(s, letter_new(LETTER_WITHDRAW, hash));
}

void server_rest(struct server *s, const uint8_t hash[32])
{
    post(s, letter_new(LETTER_REST, hash));
}

void server_close_group(struct server *s, const char *group)
{
    struct letter *t = letter_new(LETTER_CLOSE_GROUP, NULL);

    t->why = mem_strdup(group);
    post(s, t);
}

void server_moved(struct server *s)
{
    post(s, letter_new(LETTER_MOVED, NULL));
}

void server_set_membership(struct server *s, struct membership *m)
{
    struct letter *t = letter_new(LETTER_MEMBERSHIP, NULL);

    t->membership = membership_ref(m);
    post(s, t);
}

void server_answer_history(struct server *s, const uint8_t hash[32],
                           uint64_t ticket, const struct peermsg_history *h)
{
    post(s, letter_of_history(hash, ticket, h));
}

void server_ask_stats(struct server *s, const uint8_t *detail,
                      server_stats_cb cb, void *arg)
{
    struct letter *t = letter_new(LETTER_ASK, detail);

    t->has_detail = detail != NULL;
    t->cb = cb;
    t->arg = arg;
    post(s, t);
}

void server_ask_takers(struct server *s, server_takers_cb cb, void *arg)
{
    struct letter *t = letter_new(LETTER_ASK_TAKERS, NULL);

    t->takers_cb = cb;
    t->arg = arg;
    post(s, t);
}

void server_drop_user(struct server *s, const uint8_t hash[32],
                      const char *user)
{
    struct letter *t = letter_new(LETTER_DROP, hash);

    t->user = mem_strdup(user);
    post(s, t);
}
