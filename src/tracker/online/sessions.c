/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/sessions.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/address.h"
#include "util/map.h"
#include "util/mem.h"

LIST_HEAD(session_list, client_session);

/* The sessions of one user, or of one address. */
struct bunch {
    struct session_list list;
    size_t count;
};

struct sessions {
    const struct sessions_ops *ops;
    void *arg;
    uint64_t last_id;
    struct map *by_id; /* id, 8 bytes */
    struct map *users; /* user id -> struct bunch */
    struct map *hosts; /* address -> struct bunch */
    struct map *seen;  /* user id -> int64_t of who went offline */
    size_t anonymous;
    TAILQ_HEAD(, client_session) by_use;
};

struct sessions *sessions_new(const struct sessions_ops *ops, void *arg)
{
    struct sessions *t = mem_calloc(1, sizeof(*t));

    t->ops = ops;
    t->arg = arg;
    t->by_id = map_new();
    t->users = map_new();
    t->hosts = map_new();
    t->seen = map_new();
    TAILQ_INIT(&t->by_use);
    return t;
}

void sessions_free(struct sessions *t)
{
    if (t == NULL) {
        return;
    }
    assert(map_count(t->by_id) == 0);
    map_free(t->by_id, NULL);
    map_free(t->users, free);
    map_free(t->hosts, free);
    map_free(t->seen, free);
    free(t);
}

static struct bunch *bunch_of(struct map *m, const char *key)
{
    struct bunch *b = map_get_text(m, key);

    if (b == NULL) {
        b = mem_calloc(1, sizeof(*b));
        LIST_INIT(&b->list);
        map_put_text(m, key, b);
    }
    b->count++;
    return b;
}

/* Returns whether the bunch is gone with this session. */
static bool bunch_leave(struct map *m, const char *key)
{
    struct bunch *b = map_get_text(m, key);

    assert(b != NULL);
    b->count--;
    if (b->count > 0) {
        return false;
    }
    map_remove_text(m, key);
    free(b);
    return true;
}

static void join_host(struct sessions *t, struct client_session *s)
{
    char block[ADDRESS_TEXT_MAX];
    struct bunch *b;

    address_block(s->host, 32, 64, block);
    b = bunch_of(t->hosts, block);
    LIST_INSERT_HEAD(&b->list, s, of_host);
}

static void leave_host(struct sessions *t, struct client_session *s)
{
    char block[ADDRESS_TEXT_MAX];

    address_block(s->host, 32, 64, block);
    LIST_REMOVE(s, of_host);
    bunch_leave(t->hosts, block);
}

struct client_session *sessions_add(struct sessions *t, const char *host,
                                    const char *address, int64_t now_ms)
{
    struct client_session *s = mem_calloc(1, sizeof(*s));

    s->id = ++t->last_id;
    snprintf(s->host, sizeof(s->host), "%s", host);
    snprintf(s->address, sizeof(s->address), "%s", address);
    place_reader_init(&s->reader, host);
    s->opened_ms = now_ms;
    s->last_ms = now_ms;
    ratelimit_init(&s->meets, SESSIONS_MEETS / 60.0, SESSIONS_MEETS, now_ms);
    map_put(t->by_id, &s->id, sizeof(s->id), s);
    TAILQ_INSERT_TAIL(&t->by_use, s, by_use);
    t->anonymous++;
    join_host(t, s);
    return s;
}

void sessions_remove(struct sessions *t, struct client_session *s)
{
    sessions_log_out(t, s);
    t->anonymous--;
    leave_host(t, s);
    TAILQ_REMOVE(&t->by_use, s, by_use);
    map_remove(t->by_id, &s->id, sizeof(s->id));
    mem_wipe(s, sizeof(*s));
    free(s);
}

struct client_session *sessions_get(const struct sessions *t, uint64_t id)
{
    return map_get(t->by_id, &id, sizeof(id));
}

static void tell_login(struct sessions *t, struct client_session *s)
{
    if (t->ops->on_login != NULL) {
        t->ops->on_login(t->arg, s);
    }
}

bool sessions_log_in(struct sessions *t, struct client_session *s,
                     const char *user_id, const char *user)
{
    struct bunch *b;

    sessions_log_out(t, s);
    t->anonymous--;
    s->is_logged_in = true;
    snprintf(s->user_id, sizeof(s->user_id), "%s", user_id);
    snprintf(s->user, sizeof(s->user), "%s", user);
    b = bunch_of(t->users, s->user_id);
    LIST_INSERT_HEAD(&b->list, s, of_user);
    tell_login(t, s);
    return b->count == 1;
}

bool sessions_log_out(struct sessions *t, struct client_session *s)
{
    bool was_last;

    if (!s->is_logged_in) {
        return false;
    }
    LIST_REMOVE(s, of_user);
    was_last = bunch_leave(t->users, s->user_id);
    s->is_logged_in = false;
    s->user_id[0] = '\0';
    s->user[0] = '\0';
    mem_set_string(&s->offer, NULL);
    s->could_host = false;
    t->anonymous++;
    tell_login(t, s);
    return was_last;
}

void sessions_set_seen(struct sessions *t, const char *user_id, int64_t when)
{
    int64_t *at = map_get_text(t->seen, user_id);

    if (at == NULL) {
        at = mem_alloc(sizeof(*at));
        map_put_text(t->seen, user_id, at);
    }
    *at = when;
}

int64_t sessions_seen(const struct sessions *t, const char *user_id)
{
    const int64_t *at = map_get_text(t->seen, user_id);

    return at == NULL ? 0 : *at;
}

void sessions_watch(struct client_session *s, const char group_id[RECORD_ID],
                    bool on)
{
    char next[SESSIONS_WATCHES][RECORD_ID] = {""};
    size_t count = 0;

    if (on) {
        memcpy(next[count++], group_id, RECORD_ID);
    }
    for (size_t i = 0; i < SESSIONS_WATCHES && count < SESSIONS_WATCHES; i++) {
        if (strcmp(s->watched[i], group_id) != 0) {
            memcpy(next[count++], s->watched[i], RECORD_ID);
        }
    }
    memcpy(s->watched, next, sizeof(next));
}

bool sessions_watches(const struct client_session *s, const char *group_id)
{
    for (size_t i = 0; i < SESSIONS_WATCHES; i++) {
        if (strcmp(s->watched[i], group_id) == 0) {
            return true;
        }
    }
    return false;
}

void sessions_touch(struct sessions *t, struct client_session *s,
                    int64_t now_ms)
{
    s->last_ms = now_ms;
    TAILQ_REMOVE(&t->by_use, s, by_use);
    TAILQ_INSERT_TAIL(&t->by_use, s, by_use);
}

struct client_session *sessions_first(const struct sessions *t)
{
    return TAILQ_FIRST(&t->by_use);
}

struct client_session *sessions_next(const struct client_session *s)
{
    return TAILQ_NEXT(s, by_use);
}

struct client_session *sessions_of_user(const struct sessions *t,
                                        const char *user_id)
{
    const struct bunch *b = map_get_text(t->users, user_id);

    return b == NULL ? NULL : LIST_FIRST(&b->list);
}

struct client_session *sessions_next_of_user(const struct client_session *s)
{
    return LIST_NEXT(s, of_user);
}

size_t sessions_count(const struct sessions *t)
{
    return map_count(t->by_id);
}

size_t sessions_anonymous(const struct sessions *t)
{
    return t->anonymous;
}

size_t sessions_users(const struct sessions *t)
{
    return map_count(t->users);
}

/* ---- Too many ----------------------------------------------------------- */

static size_t sessions_of(const struct sessions *t,
                          const struct client_session *s)
{
    const struct bunch *b =
        s->is_logged_in ? map_get_text(t->users, s->user_id) : NULL;

    return b == NULL ? 0 : b->count;
}

struct client_session *sessions_surplus(const struct sessions *t,
                                        const char *host, size_t max)
{
    char block[ADDRESS_TEXT_MAX];
    struct client_session *found = NULL;
    struct bunch *b;
    struct client_session *s;
    size_t most = 1; /* an account with one session keeps it */

    address_block(host, 32, 64, block);
    b = map_get_text(t->hosts, block);
    if (b == NULL || b->count < max) {
        return NULL;
    }
    LIST_FOREACH(s, &b->list, of_host)
    {
        if (!s->is_logged_in && s->pending == 0 &&
            (found == NULL || s->last_ms < found->last_ms)) {
            found = s;
        }
    }
    if (found != NULL) {
        return found;
    }
    LIST_FOREACH(s, &b->list, of_host)
    {
        size_t count = sessions_of(t, s);

        if (count > most ||
            (found != NULL && count == most && s->last_ms < found->last_ms)) {
            found = s;
            most = count;
        }
    }
    return found;
}

void sessions_trim(struct sessions *t, struct client_session *s, size_t max)
{
    const struct bunch *b = map_get_text(t->users, s->user_id);
    struct client_session *idlest = NULL;
    struct client_session *other;

    if (max == 0 || b == NULL || b->count <= max) {
        return;
    }
    LIST_FOREACH(other, &b->list, of_user)
    {
        if (other != s && !other->is_ending &&
            (idlest == NULL || other->last_ms < idlest->last_ms)) {
            idlest = other;
        }
    }
    if (idlest != NULL) {
        idlest->is_ending = true;
        t->ops->end(t->arg, idlest, "the account has newer sessions");
    }
}

void sessions_dismiss(struct sessions *t, const char *user_id, const char *why)
{
    struct client_session *s = sessions_of_user(t, user_id);

    for (; s != NULL; s = sessions_next_of_user(s)) {
        t->ops->end(t->arg, s, why);
    }
}

void sessions_dismiss_others(struct sessions *t, const char *user_id,
                             const char *key, const char *why)
{
    struct client_session *s = sessions_of_user(t, user_id);

    for (; s != NULL; s = sessions_next_of_user(s)) {
        if (strcmp(s->key, key) != 0) {
            t->ops->end(t->arg, s, why);
        }
    }
}

void sessions_send_take(struct sessions *t, struct client_session *s,
                        char *line, size_t length)
{
    t->ops->send(t->arg, s, line, length);
}

void sessions_send(struct sessions *t, struct client_session *s,
                   const char *line, size_t length)
{
    sessions_send_take(t, s, mem_dup(line, length), length);
}

void sessions_send_user(struct sessions *t, const char *user_id,
                        const char *line, size_t length)
{
    struct client_session *s = sessions_of_user(t, user_id);

    while (s != NULL) {
        struct client_session *next = sessions_next_of_user(s);

        sessions_send(t, s, line, length);
        s = next;
    }
}

void sessions_begin(struct client_session *s)
{
    s->pending++;
}

void sessions_end(struct sessions *t, struct client_session *s)
{
    assert(s->pending > 0);
    s->pending--;
    if (s->pending == 0) {
        t->ops->on_idle(t->arg, s);
    }
}
