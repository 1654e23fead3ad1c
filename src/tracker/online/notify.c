/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/notify.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "tracker/online/itemlog.h"
#include "tracker/online/itemrow.h"
#include "tracker/online/patches.h"
#include "tracker/online/peercard.h"
#include "tracker/online/sessions.h"
#include "tracker/online/swarmdb.h"
#include "tracker/state/mutation.h"
#include "tracker/state/registry.h"
#include "trust/roster.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

/* Who of a group has come or left since the last flush. */
struct presence {
    char group_id[RECORD_ID];
    struct map *users; /* user id -> itself */
};

/* A session that has missed changes of a group's list. */
struct laggard {
    uint64_t session;
    char group_id[RECORD_ID];
};

struct notify {
    struct registry *registry;
    struct sessions *sessions;
    struct swarmdb *swarmdb;
    struct itemlog *items;
    struct patches *patches;
    struct map *changed;  /* group id -> struct presence */
    struct map *laggards; /* session and group -> struct laggard */
};

enum {
    NOTICE_MAX = 4 * 1024 * 1024, /* more goes into the next one */
    UNREAD_MAX = 1024 * 1024,     /* above, a session misses changes of lists */
    COUNTS_MAX = 2 * (RECORD_HASH + 40) /* bytes of one, with its copies */
};

struct notify *notify_new(struct registry *r, struct sessions *sessions,
                          struct swarmdb *swarmdb)
{
    struct notify *n = mem_calloc(1, sizeof(*n));

    n->registry = r;
    n->sessions = sessions;
    n->swarmdb = swarmdb;
    n->changed = map_new();
    n->laggards = map_new();
    n->patches = patches_new();
    /* A client brings revisions from earlier starts, and from other members of
     * a cluster: they must lie far apart, and below 2^53 for JSON. */
    n->items = itemlog_new((uint64_t)(1 + random_below(INT32_MAX)) << 21);
    return n;
}

static void presence_free(void *value)
{
    struct presence *p = value;

    map_free(p->users, free);
    free(p);
}

void notify_free(struct notify *n)
{
    if (n != NULL) {
        map_free(n->changed, presence_free);
        map_free(n->laggards, free);
        itemlog_free(n->items);
        patches_free(n->patches);
        free(n);
    }
}

struct itemlog *notify_items(struct notify *n, const char *group_id)
{
    const struct record_item *i;
    size_t cursor = 0;

    if (itemlog_add_group(n->items, group_id)) {
        while ((i = registry_group_next(n->registry, group_id, RECORD_ITEM,
                                        &cursor))) {
            itemlog_note(n->items, group_id, i->hash, ITEMLOG_ROW);
        }
    }
    return n->items;
}

const struct patches *notify_patches(const struct notify *n)
{
    return n->patches;
}

static uint64_t revision_of(struct notify *n, const char *group_id)
{
    return itemlog_revision(notify_items(n, group_id), group_id);
}

void notify_user(struct notify *n, const char *user_id, const char *method,
                 json_t *params)
{
    size_t length;
    char *line = jsonrpc_write_notification(method, params, &length);

    sessions_send_user(n->sessions, user_id, line, length);
    free(line);
}

/* Tell all members with at least this role; `params` is taken. */
static void tell_group(struct notify *n, const char *group_id, enum role least,
                       const char *method, json_t *params)
{
    const struct record_member *m;
    size_t cursor = 0, length;
    char *line = jsonrpc_write_notification(method, params, &length);

    while ((m = registry_group_next(n->registry, group_id, RECORD_MEMBER,
                                    &cursor))) {
        if ((enum role)m->role >= least) {
            sessions_send_user(n->sessions, m->user_id, line, length);
        }
    }
    free(line);
}

json_t *notify_member(const struct notify *n, const struct record_member *m)
{
    bool online = sessions_of_user(n->sessions, m->user_id) != NULL;
    int64_t seen = online ? 0 : sessions_seen(n->sessions, m->user_id);
    json_t *one =
        json_pack("{s:s, s:s, s:s, s:I, s:b}", "user",
                  registry_member_name(n->registry, m->group_id, m->user_id),
                  "user_id", m->user_id, "role", role_word((enum role)m->role),
                  "since", (json_int_t)m->since, "online", (int)online);

    if (seen > 0) {
        json_object_set_new(one, "seen", json_integer(seen));
    }
    return one;
}

size_t notify_online(const struct notify *n, const char *group_id)
{
    const struct record_member *m;
    size_t cursor = 0;
    size_t count = 0;

    while ((m = registry_group_next(n->registry, group_id, RECORD_MEMBER,
                                    &cursor))) {
        count += sessions_of_user(n->sessions, m->user_id) != NULL;
    }
    return count;
}

/* ---- Leaving ------------------------------------------------------------ */

/* Take a user's sessions out of all swarms of a group. */
static void leave_swarms(struct notify *n, const char *group_id,
                         const char *user_id)
{
    const struct record_item *i;
    uint8_t hash[SWARMDB_HASH];
    size_t cursor = 0;

    while ((i = registry_group_next(n->registry, group_id, RECORD_ITEM,
                                    &cursor)) &&
           hex_decode(i->hash, hash, sizeof(hash)) == 0 &&
           swarmdb_leave_user(n->swarmdb, user_id, hash)) {
        /* until the user is in no swarm */
    }
}

static void drop_swarm(struct notify *n, const struct record_item *i)
{
    uint8_t hash[SWARMDB_HASH];

    if (hex_decode(i->hash, hash, sizeof(hash)) == 0) {
        swarmdb_drop_swarm(n->swarmdb, hash);
    }
}

/* Tell those who were in the group, or wanted to be; they stand in the effects.
 */
static void tell_deleted(struct notify *n, const struct record_group *g,
                         const struct effects *effects)
{
    size_t i;

    for (i = 0; i < effects->count; i++) {
        const struct effect *f = &effects->list[i];
        const struct record_member *m = f->previous;

        if ((f->kind == RECORD_MEMBER || f->kind == RECORD_REQUEST) &&
            m != NULL && strcmp(m->group_id, g->id) == 0) {
            notify_user(n, m->user_id, "group.deleted",
                        json_pack("{s:s}", "group", g->name));
        }
    }
}

/* Groups are gone, with all that was in them. */
static void on_delete(struct notify *n, const struct effects *effects)
{
    size_t i;

    for (i = 0; i < effects->count; i++) {
        const struct effect *f = &effects->list[i];

        if (f->next != NULL || f->previous == NULL) {
            continue;
        }
        if (f->kind == RECORD_GROUP) {
            tell_deleted(n, f->previous, effects);
            itemlog_drop_group(n->items,
                               ((const struct record_group *)f->previous)->id);
        } else if (f->kind == RECORD_ITEM) {
            drop_swarm(n, f->previous);
        }
    }
}

/* ---- Mutations ----------------------------------------------------------- */

/* A request does not wait any more. */
static void tell_decided(struct notify *n, const struct record_group *g,
                         const char *user_id)
{
    json_t *notice = json_pack("{s:s}", "group", g->roster->name);

    notify_user(n, user_id, "group.changed", json_incref(notice));
    tell_group(n, g->id, ROLE_ADMIN, "group.changed", notice);
}

static void on_request(struct notify *n, const struct mutation *c,
                       const struct record_group *g)
{
    switch ((int)c->type) {
    case MUTATION_JOIN:
        tell_group(n, g->id, ROLE_ADMIN, "group.requested",
                   json_pack("{s:s, s:s, s:s, s:I}", "group", g->name, "user",
                             registry_user_name(n->registry, c->actor_id),
                             "message", c->text == NULL ? "" : c->text, "time",
                             (json_int_t)c->time));
        break;
    case MUTATION_REJECT:
        notify_user(n, c->user_id, "group.rejected",
                    json_pack("{s:s, s:s}", "group", g->name, "reason",
                              c->text == NULL ? "" : c->text));
        tell_group(n, g->id, ROLE_ADMIN, "group.changed",
                   json_pack("{s:s}", "group", g->name));
        break;
    case MUTATION_LEAVE:
        tell_decided(n, g, c->actor_id);
        break;
    default:
        break;
    }
}

/* ---- Histories ----------------------------------------------------------- */

/* The notice of the mutation's entry with this number, else of its last one. */
static json_t *entry_json(const struct mutation *c, int64_t number)
{
    struct mutation_entry n = {0}, found = {0};

    while (mutation_next_entry(c, &n)) {
        found = n;
        if (n.number == number) {
            break;
        }
    }
    return json_pack("{s:s, s:I, s:s, s:s}", "group_id", c->group_id, "number",
                     (json_int_t)found.number, "text", found.text, "signature",
                     found.signature);
}

static void note_presence(struct notify *n, const struct record_member *m)
{
    struct presence *p = map_get_text(n->changed, m->group_id);

    if (p == NULL) {
        p = mem_calloc(1, sizeof(*p));
        memcpy(p->group_id, m->group_id, sizeof(p->group_id));
        p->users = map_new();
        map_put_text(n->changed, p->group_id, p);
    }
    free(map_put_text(p->users, m->user_id, mem_strdup(m->user_id)));
}

/* Who is no member any more gets the entry that says so, and no later one. */
static void on_member(struct notify *n, const struct mutation *c,
                      const struct record_group *g, const struct effect *f)
{
    const struct record_member *m = f->next != NULL ? f->next : f->previous;

    if (f->next == NULL) {
        leave_swarms(n, g->id, m->user_id);
        notify_user(
            n, m->user_id, "group.entry",
            entry_json(c, (int64_t)roster_left(g->roster, m->user_id) - 1));
    } else if (f->previous == NULL &&
               sessions_of_user(n->sessions, m->user_id) != NULL) {
        note_presence(n, m); /* his other groups have no news */
    }
}

/* Members get the last entry, and ask for what they lack before it. */
static void on_write(struct notify *n, const struct mutation *c,
                     const struct effects *effects)
{
    const struct record_group *g = registry_group(n->registry, c->group_id);

    on_delete(n, effects);
    if (g == NULL || effects->count == 0 ||
        effects->list[0].kind != RECORD_ENTRY) {
        return; /* deleted in the same transaction, or nothing was new */
    }
    tell_group(n, g->id, ROLE_READER, "group.entry", entry_json(c, -1));
    for (size_t i = 0; i < effects->count; i++) {
        const struct effect *f = &effects->list[i];

        if (f->kind == RECORD_MEMBER) {
            on_member(n, c, g, f);
        } else if (f->kind == RECORD_REQUEST) {
            tell_decided(n, g,
                         ((const struct record_request *)f->previous)->user_id);
        }
    }
    if (g->roster->is_deleted) {
        itemlog_drop_group(n->items, g->id);
    }
}

/* Most members of a cluster have nobody to write a notice for. */
static bool has_audience(const struct notify *n, const char *group_id)
{
    const struct record_member *m;
    size_t cursor = 0;

    do {
        m = registry_group_next(n->registry, group_id, RECORD_MEMBER, &cursor);
    } while (m != NULL && sessions_of_user(n->sessions, m->user_id) == NULL);
    return m != NULL;
}

/* A slow reader would have the whole list of a large group queued here. */
static void send_change(struct notify *n, struct client_session *s,
                        const char *group_id, const char *line, size_t length)
{
    struct laggard l = {.session = s->id};
    size_t key = offsetof(struct laggard, group_id) + sizeof(l.group_id);

    if (s->unread <= UNREAD_MAX) {
        sessions_send(n->sessions, s, line, length);
        return;
    }
    memcpy(l.group_id, group_id, sizeof(l.group_id));
    free(map_put(n->laggards, &l, key, mem_dup(&l, sizeof(l))));
}

/* To all members, or to those who watch the list; `line` is taken. */
static void tell_change(struct notify *n, const char *group_id,
                        bool needs_watch, char *line, size_t length)
{
    const struct record_member *m;
    size_t cursor = 0;

    while ((m = registry_group_next(n->registry, group_id, RECORD_MEMBER,
                                    &cursor))) {
        struct client_session *s = sessions_of_user(n->sessions, m->user_id);

        for (; s != NULL; s = sessions_next_of_user(s)) {
            if (!needs_watch || sessions_watches(s, group_id)) {
                send_change(n, s, group_id, line, length);
            }
        }
    }
    free(line);
}

/* Begin a notice of a change in a list, from revision to revision. */
static void begin_change(const struct record_group *g, uint64_t since,
                         uint64_t revision, struct buf *out)
{
    buf_append_text(out, "{\"group\":");
    itemrow_write_text(g->name, out);
    buf_printf(out, ",\"since\":%" PRIu64 ",\"revision\":%" PRIu64 ",", since,
               revision);
}

static void on_publish(struct notify *n, const struct mutation *c,
                       const struct record_group *g)
{
    const struct record_item *i = registry_item_hashed(n->registry, c->hash);
    uint64_t since = revision_of(n, g->id);
    struct buf text;
    size_t length;
    char *line;

    itemlog_note(n->items, g->id, c->hash, ITEMLOG_ROW);
    patches_add(n->patches, c);
    /* A later mutation, whose notice comes, may have taken it away. */
    if (i == NULL || !has_audience(n, g->id)) {
        return;
    }
    buf_init(&text, NOTICE_MAX);
    begin_change(g, since, itemlog_revision(n->items, g->id), &text);
    if (c->type == MUTATION_SIGN || c->is_restored) {
        buf_append_text(&text, "\"again\":true,");
    }
    itemrow_write(n->registry, n->swarmdb, i, true, &text);
    buf_append_text(&text, "}");
    line = jsonrpc_write_notification_text("item.published", &text, &length);
    tell_change(n, g->id, false, line, length);
    buf_close(&text);
}

static void on_unpublish(struct notify *n, const struct mutation *c,
                         const struct record_group *g,
                         const struct record_item *i)
{
    uint64_t since = revision_of(n, g->id);
    uint64_t revision = itemlog_note(n->items, g->id, i->hash, ITEMLOG_GONE);
    size_t length;
    char *line;

    drop_swarm(n, i);
    if (!has_audience(n, g->id)) {
        return;
    }
    line = jsonrpc_write_notification(
        "item.unpublished",
        json_pack("{s:s, s:I, s:I, s:s, s:s, s:s, s:s*}", "group", g->name,
                  "since", (json_int_t)since, "revision", (json_int_t)revision,
                  "name", i->name, "hash", i->hash, "by",
                  registry_user_name(n->registry, c->actor_id), "replaced_by",
                  c->type == MUTATION_PUBLISH ? c->hash : NULL),
        &length);
    tell_change(n, g->id, false, line, length);
}

/* A new item may replace one. */
static void on_items(struct notify *n, const struct mutation *c,
                     const struct record_group *g,
                     const struct effects *effects)
{
    for (size_t i = 0; i < effects->count; i++) {
        const struct effect *f = &effects->list[i];
        const struct record_item *old = f->previous;

        if (f->kind == RECORD_ITEM && old != NULL &&
            (c->type == MUTATION_UNPUBLISH ||
             strcmp(old->hash, c->hash) != 0)) {
            on_unpublish(n, c, g, old);
        }
    }
    if (c->type != MUTATION_UNPUBLISH) {
        on_publish(n, c, g);
    }
}

/* Who has the old key is out. */
static void on_card(struct notify *n, const struct effects *effects)
{
    const struct record_user *u =
        effects->count == 0 ? NULL : effects->list[0].next;

    if (u != NULL) {
        sessions_dismiss_others(n->sessions, u->id, u->key,
                                "the password was changed");
    }
}

static void on_certify(struct notify *n, const struct record_group *g,
                       const struct effects *effects)
{
    for (size_t i = 0; i < effects->count; i++) {
        const struct record_member *m = effects->list[i].previous;

        if (effects->list[i].kind == RECORD_MEMBER) {
            notify_user(n, m->user_id, "group.certified",
                        json_pack("{s:s}", "group", g->name));
        }
    }
}

void notify_applied(struct notify *n, const struct mutation *c,
                    const struct effects *effects)
{
    const struct record_group *g = registry_group(n->registry, c->group_id);

    switch ((int)c->type) {
    case MUTATION_GROUP_DROP:
        on_delete(n, effects);
        return;
    case MUTATION_CARD:
        on_card(n, effects);
        return;
    case MUTATION_WRITE:
        on_write(n, c, effects);
        return;
    case MUTATION_LOCK:
        sessions_dismiss(n->sessions, c->user_id, "the account was locked");
        return;
    case MUTATION_USER_DELETE:
        sessions_dismiss(n->sessions, c->user_id, "the account was deleted");
        return;
    default:
        break;
    }
    if (g == NULL) { /* deleted by a later mutation of the same transaction */
        return;
    }
    if (c->type == MUTATION_PUBLISH || c->type == MUTATION_SIGN ||
        c->type == MUTATION_UNPUBLISH) {
        on_items(n, c, g, effects);
    } else if (c->type == MUTATION_CERTIFY) {
        on_certify(n, g, effects);
    } else {
        on_request(n, c, g);
    }
}

/* ---- Presence ----------------------------------------------------------- */

void notify_presence(struct notify *n, const char *user_id)
{
    const struct record_member *m;
    size_t cursor = 0;

    while ((
        m = registry_user_next(n->registry, user_id, RECORD_MEMBER, &cursor))) {
        note_presence(n, m);
    }
}

static json_t *presence_json(const struct notify *n,
                             const struct record_group *g,
                             const struct map *users)
{
    json_t *came = json_array();
    json_t *left = json_array();
    size_t cursor = 0;
    const char *id;

    while ((id = map_next(users, &cursor, NULL, NULL)) != NULL) {
        json_array_append_new(sessions_of_user(n->sessions, id) != NULL ? came
                                                                        : left,
                              json_string(registry_user_name(n->registry, id)));
    }
    return json_pack("{s:s, s:I, s:o, s:o, s:I}", "group", g->name, "online",
                     (json_int_t)notify_online(n, g->id), "came", came, "left",
                     left, "time", (json_int_t)clock_wall());
}

/* ---- Who holds what ------------------------------------------------------ */

/* New counts of a group's items, for those who look at its list. */
struct recount {
    uint64_t since;
    struct buf text, copies;
};

/* Counts that changed, by group. */
struct recounts {
    struct notify *notify;
    struct map *groups; /* id -> struct recount */
};

static void tell_counts(struct notify *n, const char *group_id,
                        struct recount *r)
{
    const struct record_group *g = registry_group(n->registry, group_id);
    struct buf text;
    size_t length;
    char *line;

    buf_init(&text, 2 * NOTICE_MAX);
    begin_change(g, r->since, itemlog_revision(n->items, g->id), &text);
    buf_append_text(&text, "\"counts\":{");
    buf_append(&text, buf_head(&r->text), buf_length(&r->text));
    buf_append_text(&text, "}");
    itemrow_write_copies(&r->copies, &text);
    buf_append_text(&text, "}");
    line = jsonrpc_write_notification_text("item.counts", &text, &length);
    tell_change(n, g->id, true, line, length);
    buf_close(&text);
    buf_clear(&r->text);
    buf_clear(&r->copies);
}

static void add_counts(void *arg, const uint8_t hash[SWARMDB_HASH])
{
    struct recounts *all = arg;
    struct notify *n = all->notify;
    const struct record_item *i;
    char hex[2 * SWARMDB_HASH + 1];
    struct recount *r;

    hex_encode(hash, SWARMDB_HASH, hex);
    i = registry_item_hashed(n->registry, hex);
    if (i == NULL) {
        return;
    }
    r = map_get_text(all->groups, i->group_id);
    if (r == NULL) {
        r = mem_calloc(1, sizeof(*r));
        buf_init(&r->text, NOTICE_MAX);
        buf_init(&r->copies, NOTICE_MAX);
        map_put_text(all->groups, i->group_id, r);
    } else if (buf_length(&r->text) + buf_length(&r->copies) >
               NOTICE_MAX - COUNTS_MAX) {
        tell_counts(n, i->group_id, r);
    }
    if (buf_length(&r->text) == 0) {
        r->since = revision_of(n, i->group_id);
    }
    itemlog_note(n->items, i->group_id, i->hash, ITEMLOG_COUNTS);
    itemrow_write_counts(n->swarmdb, i, &r->text, &r->copies);
}

static void flush_counts(struct notify *n)
{
    struct recounts all = {n, map_new()};
    struct recount *r;
    const void *id;
    size_t cursor = 0;

    swarmdb_recounted(n->swarmdb, add_counts, &all);
    while ((r = map_next(all.groups, &cursor, &id, NULL)) != NULL) {
        char group_id[RECORD_ID] = "";

        memcpy(group_id, id, sizeof(group_id) - 1);
        tell_counts(n, group_id, r);
        buf_close(&r->text);
        buf_close(&r->copies);
    }
    map_free(all.groups, free);
}

/* A notice that follows no revision the client has makes it ask for the rest.
 */
static void tell_gap(struct notify *n, struct client_session *s,
                     const struct record_group *g)
{
    json_int_t revision = (json_int_t)revision_of(n, g->id);
    size_t length;
    char *line = jsonrpc_write_notification(
        "item.counts",
        json_pack("{s:s, s:I, s:I, s:{}}", "group", g->name, "since", revision,
                  "revision", revision, "counts"),
        &length);

    sessions_send_take(n->sessions, s, line, length);
}

static void flush_laggards(struct notify *n)
{
    struct laggard *l;
    const void *key;
    size_t cursor = 0, length;

    while ((l = map_next(n->laggards, &cursor, &key, &length)) != NULL) {
        struct client_session *s = sessions_get(n->sessions, l->session);

        if (s != NULL && s->unread > UNREAD_MAX) {
            continue;
        }
        if (s != NULL &&
            registry_member(n->registry, l->group_id, s->user_id)) {
            tell_gap(n, s, registry_group(n->registry, l->group_id));
        }
        free(map_remove(n->laggards, key, length));
    }
}

void notify_flush(struct notify *n)
{
    const struct presence *p;
    size_t cursor = 0;

    flush_counts(n);
    flush_laggards(n);
    if (map_count(n->changed) == 0) {
        return;
    }
    while ((p = map_next(n->changed, &cursor, NULL, NULL)) != NULL) {
        const struct record_group *g = registry_group(n->registry, p->group_id);

        if (g != NULL) {
            tell_group(n, g->id, ROLE_READER, "group.presence",
                       presence_json(n, g, p->users));
        }
    }
    map_free(n->changed, presence_free);
    n->changed = map_new();
}

void notify_log_out(struct notify *n, struct client_session *s)
{
    char user_id[RECORD_ID];

    if (!s->is_logged_in) {
        return;
    }
    memcpy(user_id, s->user_id, sizeof(user_id));
    swarmdb_drop_session(n->swarmdb, s->id);
    s->has_announced = false;
    if (sessions_log_out(n->sessions, s)) {
        sessions_set_seen(n->sessions, user_id, clock_wall());
        notify_presence(n, user_id);
    }
}

/* ---- Swarms ------------------------------------------------------------- */

/* The line for one receiver: without himself, with the addresses that he may
 * know. */
static void write_swarm(const struct swarmdb_notice *notice,
                        const struct client_session *to, struct buf *out)
{
    char hash[2 * SWARMDB_HASH + 1];
    const char *comma = "";

    hex_encode(notice->hash, SWARMDB_HASH, hash);
    buf_printf(out, "{\"hash\":\"%s\",\"joined\":[", hash);
    for (size_t i = 0; i < notice->joined_count; i++) {
        const struct swarmdb_peer *p = &notice->joined[i];

        if (p->session != to->id) {
            buf_append_text(out, comma);
            peercard_write(p->card, &to->reader, p->have, p->is_seed, out);
            comma = ",";
        }
    }
    buf_append_text(out, "],\"left\":[");
    for (size_t i = 0; i < notice->left_count; i++) {
        buf_append_text(out, i == 0 ? "" : ",");
        peercard_write_left(notice->left[i].user_id, notice->left[i].id, out);
    }
    buf_append_text(out, "]}");
}

void notify_swarm(void *arg, const struct swarmdb_notice *notice)
{
    struct notify *n = arg;
    struct buf text;

    buf_init(&text, SWARMDB_PUSH_CHANGES * PEERCARD_TEXT_MAX);
    for (size_t i = 0; i < notice->session_count; i++) {
        struct client_session *s =
            sessions_get(n->sessions, notice->sessions[i]);
        size_t length;
        char *line;

        if (s != NULL) {
            buf_clear(&text);
            write_swarm(notice, s, &text);
            line = jsonrpc_write_notification_text("swarm.changed", &text,
                                                   &length);
            sessions_send_take(n->sessions, s, line, length);
        }
    }
    buf_close(&text);
}
