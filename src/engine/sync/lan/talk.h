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
struct opening;
struct talk;

enum {
    TALK_SILENCE_MS = 60000,  /* ends it */
    TALK_UNACKED_MS = 20000,  /* so does data that his computer does not take */
    TALK_MS_PER_SECOND = 100, /* of the loop's time for what one says, */
    TALK_MS_BURST = 2000,     /* after so many */
    TALK_QUEUE_MAX = 4 * 1024 * 1024, /* bytes that he does not read */
};

/* They come from the loop. Only on_close() may free the talk, and has to. */
struct talk_ops {
    void (*on_open)(void *arg, const char *key); /* his member key */
    /* False ends the talk. */
    bool (*on_notice)(void *arg, const char *method, json_t *params);
    /* talk_reply() follows, now or later. False: it is called again soon. */
    bool (*on_request)(void *arg, const char *method, json_t *params);
    void (*on_room)(void *arg);
    void (*on_close)(void *arg);
};

struct talk *talk_new(struct loop *l, const struct keyring *ring,
                      const struct talk_ops *ops, void *arg);

/* One of these two follows: take `fd` of who called us, or call the holder of
 * `key`, as dial_start() does. `is_shared`: the port is that for pieces. */
void talk_accept(struct talk *t, int fd);
void talk_dial(struct talk *t, const char *key, const char *host, uint16_t port,
               const char *from, bool is_shared);

/* In place of talk_dial(): `fd` is connected already, and is taken. */
void talk_begin(struct talk *t, const char *key, int fd);

/* Is this OPENING_TALK a member's? Nobody else gets a handshake. */
bool talk_is_proven(const struct keyring *ring, const struct opening *o);

/* Has TCP got through? Is `host` the address of our end? */
bool talk_is_connected(const struct talk *t);
bool talk_is_from(const struct talk *t, const char *host);

/* Instead of TALK_SILENCE_MS; 0: for ever. */
void talk_allow_silence(struct talk *t, int64_t ms);

/* Calls under way end with P2P_ECLOSED. */
void talk_free(struct talk *t);

/* After on_open(). Both take `params`; the answer comes later. */
typedef void (*talk_answer_cb)(void *arg, int code, const char *text,
                               json_t *result);
void talk_notify(struct talk *t, const char *method, json_t *params);
void talk_call(struct talk *t, const char *method, json_t *params,
               talk_answer_cb cb, void *arg);
void talk_forget(struct talk *t, const void *arg);

/* Answer the request: code 0 and a `result`, which is taken. */
void talk_reply(struct talk *t, int code, json_t *result);

/* When not, on_room() follows. */
bool talk_has_room(const struct talk *t);

#endif /* P2P_ENGINE_TALK_H */
