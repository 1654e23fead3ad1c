/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/registry.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "tracker/state/roll.h"
#include "trust/entry.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/twin.h"

/* What belongs to one group or one user, by kind; the maps are made when the
 * first record comes and point to the records of registry.all. */
struct shelf {
    struct map *of[RECORD_KINDS];
    int64_t bytes, files;             /* of the items */
    int64_t stored;                   /* bytes of their manifests */
    const struct record_item *newest; /* NULL: to be looked for */
};

/* The items of one name in a group. Only a single one is ever asked for, so the
 * XOR of their addresses does what a list would. */
struct namesakes {
    int64_t count;
    uintptr_t items;
};

struct registry {
    struct map *all[RECORD_KINDS];    /* record_key() -> record; owns them */
    struct map *groups;               /* group id -> struct shelf */
    struct map *users;                /* user id -> struct shelf */
    struct roll *rolls[RECORD_KINDS]; /* of users and groups */
    struct map *user_names;           /* folded name -> record_user */
    struct map *user_keys;            /* member key -> record_user */
    struct map *group_names;          /* folded name -> record_group */
    struct map *item_hashes;          /* hash -> record_item */
    struct map *item_shorts;          /* start of the hash -> record_item */
    struct map *long_items;           /* hash -> record_item that has parts */
    struct map *withdrawn;   /* group id -> struct shelf, of listings */
    struct map *item_names;  /* group/name -> struct namesakes */
    struct map *invitations; /* half a hash, or group/key of one that is used up
                                -> record_entry */
    struct map *op_order;    /* seq, 8 bytes -> record_op */
    uint64_t item_bytes;     /* content of all items together */
    int64_t stored;          /* bytes of all manifests, parts included */
    int64_t op_floor;        /* no remembered op has a lower seq */
    int64_t op_ceiling;      /* no remembered op has a higher seq */
};

void effects_init(struct effects *e)
{
    memset(e, 0, sizeof(*e));
}

void effects_close(struct effects *e)
{
    size_t i;

    for (i = 0; i < e->count; i++) {
        struct effect *f = &e->list[i];

        record_free(f->kind, e->performed ? f->previous : f->next);
        free(f->key);
    }
    free(e->list);
    effects_init(e);
}

static void effects_add(struct effects *e, enum record_kind kind,
                        const void *keyed, void *next, void *previous)
{
    char key[RECORD_KEY_MAX];
    struct effect *f;

    assert(!e->performed);
    if (e->count == e->capacity) {
        e->capacity = e->capacity == 0 ? 4 : e->capacity * 2;
        e->list = mem_resize(e->list, e->capacity, sizeof(*e->list));
    }
    record_key(kind, keyed, key);
    f = &e->list[e->count++];
    f->kind = kind;
    f->key = mem_strdup(key);
    f->next = next;
    f->previous = previous;
}

void effects_put(struct effects *e, enum record_kind kind, void *record)
{
    effects_add(e, kind, record, record, NULL);
}

void effects_drop(struct effects *e, enum record_kind kind, const void *record)
{
    effects_add(e, kind, record, NULL, (void *)(uintptr_t)record);
}

struct registry *registry_new(void)
{
    struct registry *r = mem_calloc(1, sizeof(*r));
    int kind;

    for (kind = 0; kind < RECORD_KINDS; kind++) {
        r->all[kind] = map_new();
    }
    r->groups = map_new();
    r->users = map_new();
    r->rolls[RECORD_USER] = roll_new();
    r->rolls[RECORD_GROUP] = roll_new();
    r->user_names = map_new();
    r->user_keys = map_new();
    r->group_names = map_new();
    r->item_hashes = map_new();
    r->item_shorts = map_new();
    r->long_items = map_new();
    r->withdrawn = map_new();
    r->item_names = map_new();
    r->invitations = map_new();
    r->op_order = map_new();
    r->op_floor = INT64_MAX;
    return r;
}

static void shelf_free(void *value)
{
    struct shelf *s = value;
    int kind;

    for (kind = 0; kind < RECORD_KINDS; kind++) {
        map_free(s->of[kind], NULL);
    }
    free(s);
}

void registry_free(struct registry *r)
{
    int kind;

    if (r == NULL) {
        return;
    }
    for (kind = 0; kind < RECORD_KINDS; kind++) {
        size_t cursor = 0;
        void *record;

        while ((record = map_next(r->all[kind], &cursor, NULL, NULL))) {
            record_free(kind, record);
        }
        map_free(r->all[kind], NULL);
    }
    map_free(r->groups, shelf_free);
    map_free(r->users, shelf_free);
    roll_free(r->rolls[RECORD_USER]);
    roll_free(r->rolls[RECORD_GROUP]);
    map_free(r->user_names, NULL);
    map_free(r->user_keys, NULL);
    map_free(r->group_names, NULL);
    map_free(r->item_hashes, NULL);
    map_free(r->item_shorts, NULL);
    map_free(r->long_items, NULL);
    map_free(r->withdrawn, shelf_free);
    map_free(r->item_names, free);
    map_free(r->invitations, NULL);
    map_free(r->op_order, NULL);
    free(r);
}

void registry_swap(struct registry *a, struct registry *b)
{
    struct registry kept = *a;

    *a = *b;
    *b = kept;
}

/* ---- Indexes ------------------------------------------------------------ */

static struct shelf *shelf_of(struct map *m, const char *id)
{
    struct shelf *s = map_get_text(m, id);

    if (s == NULL) {
        s = mem_calloc(1, sizeof(*s));
        map_put_text(m, id, s);
    }
    return s;
}

static void shelf_put(struct map *m, const char *id, enum record_kind kind,
                      const char *key, void *record)
{
    struct shelf *s = shelf_of(m, id);

    if (s->of[kind] == NULL) {
        s->of[kind] = map_new();
    }
    map_put_text(s->of[kind], key, record);
}

static void shelf_remove(struct map *m, const char *id, enum record_kind kind,
                         const char *key)
{
    struct shelf *s = map_get_text(m, id);
    int i;

    assert(s != NULL && s->of[kind] != NULL);
    map_remove_text(s->of[kind], key);
    if (map_count(s->of[kind]) > 0) {
        return;
    }
    map_free(s->of[kind], NULL);
    s->of[kind] = NULL;
    for (i = 0; i < RECORD_KINDS; i++) {
        if (s->of[i] != NULL) {
            return;
        }
    }
    map_remove_text(m, id);
    free(s);
}

/* Where a record of a kind is found besides its key: the group and the user
 * it belongs to, and the key within each. NULL: not filed there. */
struct record_place {
    const char *group_id;
    const char *key_in_group;
    const char *user_id;
    const char *key_of_user;
};

static struct record_place place_of(enum record_kind kind, const void *record,
                                    char key[RECORD_KEY_MAX])
{
    struct record_place p = {NULL, NULL, NULL, NULL};

    switch (kind) {
    case RECORD_MEMBER:
    case RECORD_REQUEST:
    case RECORD_REJECTION: {
        /* These three begin with the same two columns. */
        const struct record_member *m = record;

        p.group_id = m->group_id;
        p.key_in_group = m->user_id;
        if (kind == RECORD_MEMBER || kind == RECORD_REQUEST) {
            p.user_id = m->user_id;
            p.key_of_user = m->group_id;
        }
        break;
    }
    case RECORD_PART: {
        const struct record_part *part = record;

        p.user_id = part->user_id;
        p.key_of_user = part->hash;
        break;
    }
    case RECORD_ITEM: {
        const struct record_item *i = record;

        p.group_id = i->group_id;
        p.key_in_group = i->hash;
        p.user_id = i->publisher_id;
        p.key_of_user = i->hash;
        break;
    }
    case RECORD_GROUP: {
        const struct record_group *g = record;

        if (g->brought_by[0] != '\0') {
            p.user_id = g->brought_by;
            p.key_of_user = g->id;
        }
        break;
    }
    case RECORD_LISTING: {
        const struct record_listing *l = record;

        p.group_id = l->group_id;
        record_key(kind, l, key);
        p.key_in_group = key;
        break;
    }
    case RECORD_USER:
    case RECORD_BAN:
    case RECORD_ENTRY:
    case RECORD_OP:
    case RECORD_KINDS:
    default:
        break;
    }
    return p;
}

/* Extra index of a kind: by folded name, by hash, by order. */
static struct map *extra_index(struct registry *r, enum record_kind kind,
                               const void *record, char **text, void *number)
{
    *text = NULL;
    if (kind == RECORD_USER) {
        *text = twin_of(((const struct record_user *)record)->name);
        return r->user_names;
    }
    if (kind == RECORD_GROUP &&
        !((const struct record_group *)record)->is_namesake) {
        *text = twin_of(((const struct record_group *)record)->name);
        return r->group_names;
    }
    if (kind == RECORD_ITEM) {
        *text = mem_strdup(((const struct record_item *)record)->hash);
        return r->item_hashes;
    }
    if (kind == RECORD_ENTRY) {
        const struct record_entry *n = record;

        if (n->used_up[0] != '\0') {
            *text = mem_printf("%s/%s", n->group_id, n->used_up);
            return r->invitations;
        }
        if (n->invitation[0] == '\0') {
            return NULL;
        }
        *text = mem_strndup(n->hash, RECORD_ID - 1);
        return r->invitations;
    }
    if (kind == RECORD_OP) {
        memcpy(number, &((const struct record_op *)record)->seq, 8);
        return r->op_order;
    }
    return NULL;
}

static void count_name(struct registry *r, const struct record_item *i,
                       int64_t sign)
{
    char *key = mem_printf("%s/%s", i->group_id, i->name);
    struct namesakes *n = map_get_text(r->item_names, key);

    if (n == NULL) {
        n = mem_calloc(1, sizeof(*n));
        map_put_text(r->item_names, key, n);
    }
    n->count += sign;
    n->items ^= (uintptr_t)i;
    if (n->count == 0) {
        free(map_remove_text(r->item_names, key));
    }
    free(key);
}

/* Add an item to the sums (sign 1), or take it out (-1). */
static void count_item(struct registry *r, const struct record_item *i,
                       int64_t sign)
{
    struct shelf *group = shelf_of(r->groups, i->group_id);
    struct shelf *user = shelf_of(r->users, i->publisher_id);
    int64_t stored =
        (int64_t)(i->parts.size > 0
                      ? i->parts.size / SHA256_SIZE * RECORD_PART_MAX
                      : i->info.size + i->layers.size);

    group->bytes += sign * i->size;
    group->files += sign * (i->files > 0 ? i->files : 1);
    group->stored += sign * stored;
    user->stored += sign * stored;
    r->stored += sign * (int64_t)(i->info.size + i->layers.size);
    r->item_bytes += (uint64_t)(sign * i->size);
    count_name(r, i, sign);
    if (sign < 0) {
        map_remove(r->item_shorts, i->hash, REGISTRY_SHORT_HASH);
        map_remove_text(r->long_items, i->hash);
        group->newest = group->newest == i ? NULL : group->newest;
        return;
    }
    if (i->parts.size > 0) {
        map_put_text(r->long_items, i->hash, (void *)(uintptr_t)i);
    }
    map_put(r->item_shorts, i->hash, REGISTRY_SHORT_HASH, (void *)(uintptr_t)i);
    if (group->newest != NULL && i->time >= group->newest->time) {
        group->newest = i;
    }
}

static bool is_withdrawn(enum record_kind kind, const void *record)
{
    return kind == RECORD_LISTING &&
           ((const struct record_listing *)record)->withdrawn != 0;
}

/* The member key of a user who has one, or "". */
static const char *key_of(enum record_kind kind, const void *record)
{
    const char *key =
        kind == RECORD_USER ? ((const struct record_user *)record)->key : NULL;

    return key == NULL ? "" : key;
}

static void index_add(struct registry *r, enum record_kind kind, void *record)
{
    char key[RECORD_KEY_MAX];
    struct record_place p = place_of(kind, record, key);
    uint8_t number[8] = {0};
    char *text;
    struct map *extra = extra_index(r, kind, record, &text, number);

    if (p.group_id != NULL) {
        shelf_put(r->groups, p.group_id, kind, p.key_in_group, record);
    }
    if (is_withdrawn(kind, record)) {
        shelf_put(r->withdrawn, p.group_id, kind, p.key_in_group, record);
    }
    if (p.user_id != NULL) {
        shelf_put(r->users, p.user_id, kind, p.key_of_user, record);
    }
    if (extra != NULL && text != NULL) {
        map_put_text(extra, text, record);
    } else if (extra != NULL) {
        const struct record_op *op = record;

        map_put(extra, number, sizeof(number), record);
        r->op_floor = op->seq < r->op_floor ? op->seq : r->op_floor;
        r->op_ceiling = op->seq > r->op_ceiling ? op->seq : r->op_ceiling;
    }
    if (key_of(kind, record)[0] != '\0') {
        map_put_text(r->user_keys, key_of(kind, record), record);
    }
    if (r->rolls[kind] != NULL) { /* the id comes first */
        roll_put(r->rolls[kind], record, record);
    }
    if (kind == RECORD_ITEM) {
        count_item(r, record, 1);
    } else if (kind == RECORD_PART) {
        r->stored += (int64_t)((const struct record_part *)record)->data.size;
    }
    free(text);
}

static void index_remove(struct registry *r, enum record_kind kind,
                         const void *record)
{
    char key[RECORD_KEY_MAX];
    struct record_place p = place_of(kind, record, key);
    uint8_t number[8] = {0};
    char *text;
    struct map *extra = extra_index(r, kind, record, &text, number);

    if (key_of(kind, record)[0] != '\0') {
        map_remove_text(r->user_keys, key_of(kind, record));
    }
    if (r->rolls[kind] != NULL) {
        roll_remove(r->rolls[kind], record, record);
    }
    if (kind == RECORD_ITEM) {
        count_item(r, record, -1);
    } else if (kind == RECORD_PART) {
        r->stored -= (int64_t)((const struct record_part *)record)->data.size;
    }
    if (p.group_id != NULL) {
        shelf_remove(r->groups, p.group_id, kind, p.key_in_group);
    }
    if (is_withdrawn(kind, record)) {
        shelf_remove(r->withdrawn, p.group_id, kind, p.key_in_group);
    }
    if (p.user_id != NULL) {
        shelf_remove(r->users, p.user_id, kind, p.key_of_user);
    }
    if (extra != NULL && text != NULL) {
        map_remove_text(extra, text);
    } else if (extra != NULL) {
        map_remove(extra, number, sizeof(number));
        while (r->op_floor <= r->op_ceiling &&
               map_get(r->op_order, &r->op_floor, 8) == NULL) {
            r->op_floor++;
        }
        if (map_count(r->op_order) == 0) {
            r->op_floor = INT64_MAX;
            r->op_ceiling = 0;
        }
    }
    free(text);
}

/* ---- Changes ------------------------------------------------------------ */

/* Put `record` (NULL: nothing) where `key` is; what was there is returned and
 * now belongs to the caller. */
static void *exchange(struct registry *r, enum record_kind kind,
                      const char *key, void *record)
{
    void *old = record != NULL ? map_put_text(r->all[kind], key, record)
                               : map_remove_text(r->all[kind], key);

    if (old != NULL) {
        index_remove(r, kind, old);
    }
    if (record != NULL) {
        index_add(r, kind, record);
    }
    return old;
}

void registry_perform(struct registry *r, struct effects *e)
{
    size_t i;

    assert(!e->performed);
    for (i = 0; i < e->count; i++) {
        struct effect *f = &e->list[i];

        f->previous = exchange(r, f->kind, f->key, f->next);
    }
    e->performed = 1;
}

void registry_undo(struct registry *r, struct effects *e)
{
    size_t i;

    assert(e->performed);
    for (i = e->count; i-- > 0;) {
        struct effect *f = &e->list[i];
        void *made = exchange(r, f->kind, f->key, f->previous);

        assert(made == f->next);
        (void)made;
    }
    e->performed = 0;
}

void effects_shrink(const struct effects *e)
{
    for (size_t i = 0; i < e->count; i++) {
        if (e->list[i].next != NULL) {
            record_drop_stored(e->list[i].kind, e->list[i].next);
        }
    }
}

void registry_load(struct registry *r, enum record_kind kind, void *record)
{
    char key[RECORD_KEY_MAX];

    record_key(kind, record, key);
    record_free(kind, exchange(r, kind, key, record));
}

int registry_replay(struct registry *r, const char *group_id, const char *text,
                    const char *signature, struct err *e)
{
    struct record_group *g = map_get_text(r->all[RECORD_GROUP], group_id);
    struct entry *entry = NULL;
    int rv;

    if (g == NULL) {
        return err_set(e, P2P_ENOENT, "no such group");
    }
    rv = entry_read_known(text, signature, &entry, e);
    if (rv == 0) {
        g->roster = g->roster != NULL ? g->roster : roster_new();
        rv = roster_apply(g->roster, entry, e);
        entry_free(entry);
    }
    return rv == 0 ? 0
                   : err_set(e, P2P_EVERIFY,
                             "the database is damaged: the history of group %s "
                             "cannot be read",
                             group_id);
}

static int compare_digests(const void *a, const void *b)
{
    return memcmp(a, b, SHA256_SIZE);
}

void registry_hash(const struct registry *r, uint8_t out[32])
{
    uint8_t(*digests)[SHA256_SIZE];
    size_t total = 0;
    size_t n = 0;
    int kind;

    for (kind = 0; kind < RECORD_KINDS; kind++) {
        total += map_count(r->all[kind]);
    }
    digests = mem_calloc(total + 1, sizeof(*digests));
    for (kind = 0; kind < RECORD_KINDS; kind++) {
        size_t cursor = 0;
        const void *record;

        while ((record = map_next(r->all[kind], &cursor, NULL, NULL))) {
            record_digest(kind, record, digests[n++]);
        }
    }
    qsort(digests, n, sizeof(*digests), compare_digests);
    sha256_digest(digests, n * sizeof(*digests), out);
    free(digests);
}

/* ---- Look-ups ----------------------------------------------------------- */

static const void *get(const struct registry *r, enum record_kind kind,
                       const char *first, const char *second)
{
    char key[RECORD_KEY_MAX];

    if (second == NULL) {
        return map_get_text(r->all[kind], first);
    }
    key[0] = '\0';
    record_key_add(key, first);
    record_key_add(key, second);
    return map_get_text(r->all[kind], key);
}

const struct record_user *registry_user(const struct registry *r,
                                        const char *id)
{
    return get(r, RECORD_USER, id, NULL);
}

const char *registry_user_name(const struct registry *r, const char *id)
{
    const struct record_user *u = registry_user(r, id);

    return u == NULL ? "" : u->name;
}

static const void *by_folded(const struct map *m, const char *name)
{
    char *folded = twin_of(name);
    const void *found = map_get_text(m, folded);

    free(folded);
    return found;
}

const struct record_user *registry_user_twin(const struct registry *r,
                                             const char *name)
{
    return by_folded(r->user_names, name);
}

const struct record_user *registry_user_named(const struct registry *r,
                                              const char *name)
{
    const struct record_user *u = registry_user_twin(r, name);

    return u != NULL && strcmp(u->name, name) == 0 ? u : NULL;
}

const struct record_user *registry_user_keyed(const struct registry *r,
                                              const char *key)
{
    return map_get_text(r->user_keys, key);
}

const struct record_group *registry_group(const struct registry *r,
                                          const char *id)
{
    return get(r, RECORD_GROUP, id, NULL);
}

const struct record_group *registry_group_twin(const struct registry *r,
                                               const char *name)
{
    return by_folded(r->group_names, name);
}

const struct record_group *registry_group_named(const struct registry *r,
                                                const char *name)
{
    const struct record_group *g = registry_group_twin(r, name);

    return g != NULL && strcmp(g->name, name) == 0 ? g : NULL;
}

const struct record_group *registry_group_meant(const struct registry *r,
                                                const char *name,
                                                const char *user_id)
{
    const struct record_group *named = registry_group_named(r, name);
    const struct record_member *m;
    size_t cursor = 0;

    if (named != NULL && registry_member(r, named->id, user_id) != NULL) {
        return named;
    }
    while ((m = registry_user_next(r, user_id, RECORD_MEMBER, &cursor))) {
        const struct record_group *own = registry_group(r, m->group_id);

        if (strcmp(own->name, name) == 0) {
            return own;
        }
    }
    return named;
}

const struct record_member *registry_member(const struct registry *r,
                                            const char *group_id,
                                            const char *user_id)
{
    return get(r, RECORD_MEMBER, group_id, user_id);
}

const struct record_request *registry_request(const struct registry *r,
                                              const char *group_id,
                                              const char *user_id)
{
    return get(r, RECORD_REQUEST, group_id, user_id);
}

const struct record_rejection *registry_rejection(const struct registry *r,
                                                  const char *group_id,
                                                  const char *user_id)
{
    return get(r, RECORD_REJECTION, group_id, user_id);
}

static struct namesakes namesakes_of(const struct registry *r,
                                     const char *group_id, const char *name)
{
    char *key = mem_printf("%s/%s", group_id, name);
    const struct namesakes *n = map_get_text(r->item_names, key);

    free(key);
    return n != NULL ? *n : (struct namesakes){0};
}

int64_t registry_name_count(const struct registry *r, const char *group_id,
                            const char *name)
{
    return namesakes_of(r, group_id, name).count;
}

const struct record_item *registry_item(const struct registry *r,
                                        const char *group_id, const char *name)
{
    struct namesakes n = namesakes_of(r, group_id, name);

    return n.count == 1 ? (const void *)n.items : NULL;
}

const struct record_item *registry_item_hashed(const struct registry *r,
                                               const char *hash)
{
    return map_get_text(r->item_hashes, hash);
}

const struct record_item *registry_item_short(const struct registry *r,
                                              const char *digits)
{
    return map_get(r->item_shorts, digits, REGISTRY_SHORT_HASH);
}

const struct record_item *registry_newest_item(const struct registry *r,
                                               const char *group_id)
{
    struct shelf *s = map_get_text(r->groups, group_id);
    const struct record_item *i;
    size_t cursor = 0;

    if (s == NULL || s->newest != NULL) {
        return s == NULL ? NULL : s->newest;
    }
    while ((i = registry_group_next(r, group_id, RECORD_ITEM, &cursor))) {
        if (s->newest == NULL || i->time > s->newest->time) {
            s->newest = i;
        }
    }
    return s->newest;
}

const struct record_listing *registry_listing(const struct registry *r,
                                              const char *group_id,
                                              const char *by_id,
                                              const char *name)
{
    char key[RECORD_KEY_MAX];

    snprintf(key, sizeof(key), "%s/%s/%s", group_id, name, by_id);
    return map_get_text(r->all[RECORD_LISTING], key);
}

const struct record_ban *registry_ban(const struct registry *r, const char *id)
{
    return get(r, RECORD_BAN, id, NULL);
}

const struct record_part *registry_part(const struct registry *r,
                                        const char *hash)
{
    return get(r, RECORD_PART, hash, NULL);
}

const struct record_item *registry_next_long(const struct registry *r,
                                             size_t *cursor)
{
    return map_next(r->long_items, cursor, NULL, NULL);
}

const struct record_entry *registry_entry(const struct registry *r,
                                          const char *group_id, int64_t number)
{
    char text[24];

    snprintf(text, sizeof(text), "%" PRId64, number);
    return get(r, RECORD_ENTRY, group_id, text);
}

const struct record_entry *registry_invitation(const struct registry *r,
                                               const char *half)
{
    return map_get_text(r->invitations, half);
}

const struct record_entry *registry_last_use(const struct registry *r,
                                             const struct record_entry *made)
{
    char key[RECORD_KEY_MAX];

    snprintf(key, sizeof(key), "%s/%s", made->group_id, made->invitation);
    return map_get_text(r->invitations, key);
}

const struct record_op *registry_op(const struct registry *r,
                                    const char *subject, const char *op)
{
    return get(r, RECORD_OP, subject, op);
}

const struct record_op *registry_oldest_op(const struct registry *r)
{
    return map_get(r->op_order, &r->op_floor, sizeof(r->op_floor));
}

enum role registry_role(const struct registry *r, const char *group_id,
                        const char *user_id)
{
    const struct record_member *m = registry_member(r, group_id, user_id);

    if (m != NULL) {
        return (enum role)m->role;
    }
    if (registry_request(r, group_id, user_id) != NULL) {
        return ROLE_PENDING;
    }
    if (registry_rejection(r, group_id, user_id) != NULL) {
        return ROLE_REJECTED;
    }
    return ROLE_NONE;
}

bool registry_is_shown(const struct record_group *g, enum role role)
{
    return !g->roster->is_deleted &&
           (role >= ROLE_READER || !(g->is_hidden || g->is_namesake));
}

static const struct map *on_shelf(const struct map *m, const char *id,
                                  enum record_kind kind)
{
    const struct shelf *s = map_get_text(m, id);

    return s == NULL ? NULL : s->of[kind];
}

size_t registry_count(const struct registry *r, enum record_kind kind)
{
    return map_count(r->all[kind]);
}

uint64_t registry_item_bytes(const struct registry *r)
{
    return r->item_bytes;
}

size_t registry_group_count(const struct registry *r, const char *group_id,
                            enum record_kind kind)
{
    const struct map *m = on_shelf(r->groups, group_id, kind);

    return m == NULL ? 0 : map_count(m);
}

int64_t registry_stored(const struct registry *r)
{
    return r->stored;
}

int64_t registry_group_bytes(const struct registry *r, const char *group_id)
{
    const struct shelf *s = map_get_text(r->groups, group_id);

    return s == NULL ? 0 : s->bytes;
}

int64_t registry_group_files(const struct registry *r, const char *group_id)
{
    const struct shelf *s = map_get_text(r->groups, group_id);

    return s == NULL ? 0 : s->files;
}

int64_t registry_group_stored(const struct registry *r, const char *group_id)
{
    const struct shelf *s = map_get_text(r->groups, group_id);

    return s == NULL ? 0 : s->stored;
}

int64_t registry_user_stored(const struct registry *r, const char *user_id)
{
    const struct shelf *s = map_get_text(r->users, user_id);

    return s == NULL ? 0 : s->stored;
}

const char *registry_member_name(const struct registry *r, const char *group_id,
                                 const char *user_id)
{
    const struct record_user *u = registry_user(r, user_id);
    const struct record_group *g = registry_group(r, group_id);
    const struct roster_member *m = NULL;

    if (u == NULL && g != NULL) {
        m = roster_find(g->roster, user_id);
    }
    return u != NULL ? u->name : m != NULL ? m->card.name : "";
}

size_t registry_user_count(const struct registry *r, const char *user_id,
                           enum record_kind kind)
{
    const struct map *m = on_shelf(r->users, user_id, kind);

    return m == NULL ? 0 : map_count(m);
}

const void *registry_next(const struct registry *r, enum record_kind kind,
                          size_t *cursor)
{
    return map_next(r->all[kind], cursor, NULL, NULL);
}

unsigned registry_page(const struct registry *r, enum record_kind kind,
                       unsigned from, void (*cb)(void *arg, const void *record),
                       void *arg)
{
    return roll_page(r->rolls[kind], from, REGISTRY_PAGE, cb, arg);
}

const void *registry_group_next(const struct registry *r, const char *group_id,
                                enum record_kind kind, size_t *cursor)
{
    const struct map *m = on_shelf(r->groups, group_id, kind);

    return m == NULL ? NULL : map_next(m, cursor, NULL, NULL);
}

const void *registry_user_next(const struct registry *r, const char *user_id,
                               enum record_kind kind, size_t *cursor)
{
    const struct map *m = on_shelf(r->users, user_id, kind);

    return m == NULL ? NULL : map_next(m, cursor, NULL, NULL);
}

size_t registry_withdrawn_count(const struct registry *r, const char *group_id)
{
    const struct map *m = on_shelf(r->withdrawn, group_id, RECORD_LISTING);

    return m == NULL ? 0 : map_count(m);
}

const struct record_listing *registry_withdrawn_next(const struct registry *r,
                                                     const char *group_id,
                                                     size_t *cursor)
{
    const struct map *m = on_shelf(r->withdrawn, group_id, RECORD_LISTING);

    return m == NULL ? NULL : map_next(m, cursor, NULL, NULL);
}
