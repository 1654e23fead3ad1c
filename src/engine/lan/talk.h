/* SPDX-License-Identifier: MIT */
/* talk: a connection between two members that shows nobody who they are.
 *
 * Both make a key for this one TLS handshake. Inside, first the caller and then
 * the other proves the secret of their pair for these two keys, so nobody can
 * stand in between. Lines of JSON-RPC follow, in both directions.
 */
#ifndef P2P_ENGINE_TALK_H
#define P2P_ENGINE_TALK_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct keyring;
struct loop;
struct talk;

enum {
    TALK_SILENCE_MS = 60000,  /* ends it */
    TALK_MS_PER_SECOND = 100, /* of the loop's time for what one says, */
    TALK_MS_BURST = 2000,     /* after so many */
    TALK_QUEUE_MAX = 4 * 1024 * 1024, /* bytes that he does not read */
};

/* They come from the loop. Only on_close() may free the talk, and has to. */
struct talk_ops {
    void (*on_open)(void *arg, const char *key); /* his member key */
    /* False ends the talk. */
    bool (*on_notice)(void *arg, const char *method, json_t *params);
    /* The result, which is taken; NULL: there is no such thing; json_null():
     * not yet, it is called again soon. */
    json_t *(*on_request)(void *arg, const char *method, json_t *params);
    void (*on_room)(void *arg);
    void (*on_close)(void *arg);
};

struct talk *talk_new(struct loop *l, const struct keyring *ring,
                      const struct talk_ops *ops, void *arg);

/* One of these two follows: take `fd` of who called us, or call the holder of
 * `key`, as dial_start() does. */
void talk_accept(struct talk *t, int fd);
void talk_dial(struct talk *t, const char *key, const char *host, uint16_t port,
               const char *from);

/* Calls under way end with P2P_ECLOSED. */
void talk_free(struct talk *t);

/* After on_open(). Both take `params`; the answer comes later. */
typedef void (*talk_answer_cb)(void *arg, int code, const char *text,
                               json_t *result);
void talk_notify(struct talk *t, const char *method, json_t *params);
void talk_call(struct talk *t, const char *method, json_t *params,
               talk_answer_cb cb, void *arg);

/* When not, on_room() follows. */
bool talk_has_room(const struct talk *t);

#endif /* P2P_ENGINE_TALK_H */
