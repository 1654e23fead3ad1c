/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/server/letter.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/store/content.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/ferry.h"
#include "net/conn.h"
#include "util/fd.h"
#include "util/mem.h"

void letter_free(void *message)
{
    struct letter *t = message;

    content_unref(t->content);
    membership_unref(t->membership);
    conn_free(t->parcel);
    fd_close(t->fd);
    ferry_drop(t->cargo);
    free(t->why);
    free(t->user);
    free(t->history);
    free(t->items);
    free(t->stats);
    rows_close(&t->peers);
    free(t);
}

struct letter *letter_new(enum letter_kind kind, const uint8_t *hash)
{
    struct letter *t = mem_calloc(1, sizeof *t);

    t->kind = kind;
    t->fd = -1;
    if (hash != NULL) {
        memcpy(t->hash, hash, sizeof t->hash);
    }
    rows_init(&t->peers, ROWS_PEERS);
    return t;
}

struct letter *letter_of_history(const uint8_t *hash, uint64_t ticket,
                                 const struct peermsg_history *h)
{
    struct letter *t = letter_new(LETTER_HISTORY, hash);

    t->ticket = ticket;
    t->history = mem_dup(h, sizeof *h);
    return t;
}
