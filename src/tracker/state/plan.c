/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/plan.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "tracker/state/mutation.h"
#include "tracker/state/plan_card.h"
#include "tracker/state/plan_certificate.h"
#include "tracker/state/plan_history.h"
#include "tracker/state/plan_listing.h"
#include "tracker/state/quota.h"
#include "tracker/state/registry.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* One decision in the making. */
struct plan {
    const struct registry *r;
    const struct mutation *c;
    uint64_t index;
    struct effects *out;
    struct err *e;
    const struct record_group *group; /* of c->group_id, or NULL */
    enum role role;                   /* of the actor in that group */
};

static const char *text_or_empty(const char *text)
{
    return text == NULL ? "" : text;
}

static void copy_id(char to[RECORD_ID], const char from[RECORD_ID])
{
    memcpy(to, from, RECORD_ID);
}

static void set_outcome(struct plan *p, const char *text)
{
    snprintf(p->out->outcome, sizeof(p->out->outcome), "%s", text);
}

/* ---- Accounts ----------------------------------------------------------- */

static int plan_card(struct plan *p)
{
    return plan_card_put(p->r, p->c, p->out, p->e);
}

/* ---- Groups ------------------------------------------------------------- */

static const char *actor_key(const struct plan *p)
{
    return registry_user(p->r, p->c->actor_id)->key;
}

/* A consent is no good any more when its maker has another key by now. */
static bool is_asked(const struct plan *p)
{
    const struct record_request *q =
        registry_request(p->r, p->c->group_id, p->c->actor_id);

    return strcmp(q->key, actor_key(p)) == 0;
}

static int plan_join(struct plan *p)
{
    const struct mutation *c = p->c;
    const struct record_rejection *no =
        registry_rejection(p->r, c->group_id, c->actor_id);
    struct record_request *q;

    if (p->role >= ROLE_READER) {
        return err_set(p->e, P2P_EEXIST, "you are a member already");
    }
    if (p->role == ROLE_PENDING && is_asked(p)) {
        return err_set(p->e, P2P_EEXIST, "your request is waiting already");
    }
    if (no != NULL && no->until > c->time) {
        return err_set(p->e, P2P_EACCES,
                       "your request was rejected; ask again in %d minutes",
                       (int)((no->until - c->time + 59) / 60));
    }
    if (strlen(text_or_empty(c->text)) > PLAN_MESSAGE_MAX) {
        return err_set(p->e, P2P_ETOOBIG, "the message is too long");
    }
    if (registry_user_count(p->r, c->actor_id, RECORD_REQUEST) >=
            PLAN_PENDING_PER_USER ||
        registry_group_count(p->r, c->group_id, RECORD_REQUEST) >=
            PLAN_REQUESTS_PER_GROUP) {
        return err_set(p->e, P2P_EFULL, "too many requests are waiting");
    }
    if (c->signature == NULL) {
        return err_set(p->e, P2P_EVERIFY, "%s", err_text(P2P_EVERIFY));
    }
    if (no != NULL) {
        effects_drop(p->out, RECORD_REJECTION, no);
    }
    q = record_new(RECORD_REQUEST);
    copy_id(q->group_id, c->group_id);
    copy_id(q->user_id, c->actor_id);
    record_set_text(&q->message, c->text);
    record_set_text(&q->consent, c->signature);
    record_set_text(&q->key, actor_key(p));
    q->time = c->time;
    effects_put(p->out, RECORD_REQUEST, q);
    return 0;
}

static int plan_reject(struct plan *p)
{
    const struct mutation *c = p->c;
    const struct record_request *q =
        registry_request(p->r, c->group_id, c->user_id);
    struct record_rejection *no;

    if (q == NULL) {
        return err_set(p->e, P2P_ENOENT, "there is no such request");
    }
    if (strlen(text_or_empty(c->text)) > PLAN_MESSAGE_MAX) {
        return err_set(p->e, P2P_ETOOBIG, "the reason is too long");
    }
    effects_drop(p->out, RECORD_REQUEST, q);
    no = record_new(RECORD_REJECTION);
    copy_id(no->group_id, c->group_id);
    copy_id(no->user_id, c->user_id);
    record_set_text(&no->reason, c->text);
    no->until = c->time + PLAN_COOL_DOWN;
    effects_put(p->out, RECORD_REJECTION, no);
    return 0;
}

/* Only a request is taken back here: a member leaves by an entry. */
static int plan_leave(struct plan *p)
{
    const struct record_request *q =
        registry_request(p->r, p->c->group_id, p->c->actor_id);

    if (q == NULL) {
        return err_set(p->e, P2P_ENOENT, "there is no such request");
    }
    effects_drop(p->out, RECORD_REQUEST, q);
    return 0;
}

static int plan_group_delete(struct plan *p)
{
    plan_history_drop_contents(p->r, p->c->group_id, p->out);
    plan_history_drop(p->r, p->group, p->c->time, p->out);
    effects_drop(p->out, RECORD_GROUP, p->group);
    return 0;
}

static int plan_write(struct plan *p)
{
    return plan_history_write(p->r, p->c, p->out, p->e);
}

static int plan_certify(struct plan *p)
{
    return plan_certificate_put(p->r, p->c, p->out, p->e);
}

/* ---- Items -------------------------------------------------------------- */

static int plan_put_part(struct plan *p)
{
    const struct mutation *c = p->c;
    struct record_part *part;
    int rv;

    if (c->hash[0] == '\0' || c->blob.size == 0) {
        return err_set(p->e, P2P_EINVAL, "the item is not valid");
    }
    rv = quota_for_part(p->r, c, p->e);
    if (rv < 0) {
        return rv;
    }
    part = record_new(RECORD_PART);
    memcpy(part->hash, c->hash, RECORD_HASH);
    copy_id(part->user_id, c->actor_id);
    part->time = c->time;
    record_lend_blob(&part->data, &c->blob);
    effects_put(p->out, RECORD_PART, part);
    set_outcome(p, c->hash);
    return 0;
}

/* All parts of a manifest are here still. */
static bool has_parts(const struct plan *p)
{
    const struct record_blob *parts = &p->c->parts;
    char hex[RECORD_HASH];

    for (size_t i = 0; i < parts->size; i += SHA256_SIZE) {
        hex_encode(parts->data + i, SHA256_SIZE, hex);
        if (registry_part(p->r, hex) == NULL) {
            return false;
        }
    }
    return true;
}

static void note_parts(struct map *set, const struct record_blob *parts)
{
    for (size_t i = 0; i < parts->size; i += SHA256_SIZE) {
        char hex[RECORD_HASH];

        hex_encode(parts->data + i, SHA256_SIZE, hex);
        map_put_text(set, hex, set);
    }
}

/* The hashes of all parts that belong to an item other than `except`. */
static struct map *used_parts(const struct plan *p,
                              const struct record_item *except)
{
    struct map *used = map_new();
    const struct record_item *item;
    size_t cursor = 0;

    while ((item = registry_next_long(p->r, &cursor))) {
        if (item != except) {
            note_parts(used, &item->parts);
        }
    }
    return used;
}

/* They would count for the quota for another hour. One that somebody else has
 * brought since may be waiting for his item. */
static void free_parts(struct plan *p, const struct record_item *base)
{
    struct map *used = used_parts(p, base);

    note_parts(used, &p->c->parts);
    for (size_t i = 0; i < base->parts.size; i += SHA256_SIZE) {
        const struct record_part *part;
        char hex[RECORD_HASH];

        hex_encode(base->parts.data + i, SHA256_SIZE, hex);
        part = registry_part(p->r, hex);
        if (map_put_text(used, hex, used) == NULL && part != NULL &&
            strcmp(part->user_id, base->publisher_id) == 0) {
            effects_drop(p->out, RECORD_PART, part);
        }
    }
    map_free(used, NULL);
}

int plan_check_item_count(int64_t count, bool is_raised, struct err *e)
{
    const int most = is_raised ? PLAN_ITEMS_MAX : PLAN_OLD_ITEMS_MAX;

    if (count > most) {
        return err_set(e, P2P_EFULL, "a group holds at most %d items", most);
    }
    return 0;
}

static int plan_publish(struct plan *p)
{
    const struct mutation *c = p->c;
    struct record_item *i;
    const struct record_item *base;

    if (plan_listing_base(p->r, c, &base, p->e) < 0 ||
        quota_for_item(p->r, c, base, p->e) < 0) {
        return p->e->code;
    }
    if (c->name == NULL || !text_is_component(c->name, strlen(c->name)) ||
        c->hash[0] == '\0' || (c->blob.size == 0) == (c->parts.size == 0) ||
        c->parts.size % SHA256_SIZE != 0) {
        return err_set(p->e, P2P_EINVAL, "the item is not valid");
    }
    if (!has_parts(p)) {
        return err_set(p->e, P2P_ENOENT, "a part of the manifest is missing");
    }
    if (base == NULL &&
        plan_check_item_count(
            (int64_t)registry_group_count(p->r, c->group_id, RECORD_ITEM) + 1,
            c->has_raised_limits, p->e) < 0) {
        return p->e->code;
    }
    i = record_new(RECORD_ITEM);
    copy_id(i->group_id, c->group_id);
    record_set_text(&i->name, c->name);
    memcpy(i->hash, c->hash, RECORD_HASH);
    i->size = c->size;
    copy_id(i->publisher_id, c->actor_id);
    i->time = c->time;
    i->is_directory = c->is_directory;
    i->files = c->files;
    i->piece_length = c->piece_length;
    i->pieces = c->pieces;
    record_lend_blob(&i->info, c->parts.size > 0 ? &c->patches : &c->blob);
    record_lend_blob(&i->layers, &c->layers);
    record_set_blob(&i->parts, c->parts.data, c->parts.size);
    record_set_served_path(i, i->info.data, i->info.size);
    effects_put(p->out, RECORD_ITEM, i);
    set_outcome(p, c->hash);
    if (base != NULL && base->parts.size > 0) {
        free_parts(p, base);
    }
    return plan_listing_put(p->r, i, c, p->out, p->e);
}

static int plan_sign(struct plan *p)
{
    const struct record_item *i = registry_item_hashed(p->r, p->c->hash);

    set_outcome(p, p->c->hash);
    return i == NULL || strcmp(i->group_id, p->c->group_id) != 0
               ? err_set(p->e, P2P_ENOENT, "no such item")
               : plan_listing_renew(p->r, i, p->c, p->out, p->e);
}

static int plan_unpublish(struct plan *p)
{
    const struct mutation *c = p->c;
    const struct record_item *i =
        c->hash[0] != '\0'
            ? registry_item_hashed(p->r, c->hash)
            : registry_item(p->r, c->group_id, text_or_empty(c->name));

    if (i == NULL || strcmp(i->group_id, c->group_id) != 0 ||
        strcmp(i->name, text_or_empty(c->name)) != 0) {
        return err_set(p->e, P2P_ENOENT, "no such item");
    }
    if (p->role < ROLE_ADMIN && !plan_listing_is_by(p->r, i, c->actor_id)) {
        return err_set(p->e, P2P_EACCES,
                       "only the publisher, an admin or the owner may do this");
    }
    plan_listing_withdraw(p->r, i, c, p->out);
    return 0;
}

/* ---- Operators ---------------------------------------------------------- */

static int no_such_user(const struct plan *p)
{
    return err_set(p->e, P2P_ENOENT, "no such user");
}

static void drop_all_of_user(struct plan *p, enum record_kind kind)
{
    const void *record;
    size_t cursor = 0;

    while ((record = registry_user_next(p->r, p->c->user_id, kind, &cursor))) {
        effects_drop(p->out, kind, record);
    }
}

static int plan_lock(struct plan *p)
{
    const struct record_user *u = registry_user(p->r, p->c->user_id);
    struct record_user *changed;

    if (u == NULL) {
        return no_such_user(p);
    }
    changed = record_copy(RECORD_USER, u);
    changed->locked = p->c->type == MUTATION_LOCK;
    effects_put(p->out, RECORD_USER, changed);
    return 0;
}

/* What he has published stays, and only members decide who is one. */
static int plan_user_delete(struct plan *p)
{
    const struct record_user *u = registry_user(p->r, p->c->user_id);

    if (u == NULL) {
        return no_such_user(p);
    }
    drop_all_of_user(p, RECORD_REQUEST);
    plan_card_drop(u, p->c->time, p->out);
    return 0;
}

static int plan_quota(struct plan *p)
{
    const struct mutation *c = p->c;
    const struct record_user *u = registry_user(p->r, c->user_id);

    if (p->group != NULL) {
        struct record_group *g = record_copy(RECORD_GROUP, p->group);

        g->quota_bytes = c->quota_bytes;
        g->quota_items = c->quota_items;
        effects_put(p->out, RECORD_GROUP, g);
    } else if (u != NULL) {
        struct record_user *changed = record_copy(RECORD_USER, u);

        changed->quota_bytes = c->quota_bytes;
        changed->quota_items = c->quota_items;
        effects_put(p->out, RECORD_USER, changed);
    } else {
        return no_such_user(p);
    }
    return 0;
}

/* ---- Housekeeping ------------------------------------------------------- */

static void expire_parts(struct plan *p)
{
    struct map *used;
    const struct record_part *part;
    size_t cursor = 0;

    if (registry_count(p->r, RECORD_PART) == 0) {
        return;
    }
    used = used_parts(p, NULL);
    while ((part = registry_next(p->r, RECORD_PART, &cursor))) {
        if (part->time + PLAN_PART_KEEP <= p->c->time &&
            map_get_text(used, part->hash) == NULL) {
            effects_drop(p->out, RECORD_PART, part);
        }
    }
    map_free(used, NULL);
}

/* Operation ids go by their number only: a member's clock may be wrong. */
static int plan_expire(struct plan *p)
{
    const struct record_rejection *no;
    size_t cursor = 0;

    while ((no = registry_next(p->r, RECORD_REJECTION, &cursor))) {
        if (no->until <= p->c->time) {
            effects_drop(p->out, RECORD_REJECTION, no);
        }
    }
    expire_parts(p);
    return 0;
}

bool plan_has_expired(const struct registry *r, int64_t time)
{
    const struct mutation c = {.type = MUTATION_EXPIRE, .time = time};
    struct effects effects;
    bool has_any;

    effects_init(&effects);
    plan_expire(&(struct plan){.r = r, .c = &c, .out = &effects});
    has_any = effects.count > 0;
    effects_close(&effects);
    return has_any;
}

/* ---- The table ---------------------------------------------------------- */

struct rule {
    int (*plan)(struct plan *p);
    bool needs_actor;
    bool needs_group;
    enum role least; /* what the actor must be in the group */
};

static const struct rule rules[MUTATION_TYPES] = {
    [MUTATION_CARD] = {plan_card, false, false, ROLE_NONE},
    [MUTATION_JOIN] = {plan_join, true, true, ROLE_NONE},
    [MUTATION_REJECT] = {plan_reject, true, true, ROLE_ADMIN},
    [MUTATION_LEAVE] = {plan_leave, true, true, ROLE_NONE},
    [MUTATION_PUBLISH] = {plan_publish, true, true, ROLE_MEMBER},
    [MUTATION_SIGN] = {plan_sign, true, true, ROLE_MEMBER},
    [MUTATION_UNPUBLISH] = {plan_unpublish, true, true, ROLE_READER},
    [MUTATION_PUT_PART] = {plan_put_part, true, true, ROLE_MEMBER},
    [MUTATION_CERTIFY] = {plan_certify, true, true, ROLE_READER},
    [MUTATION_WRITE] = {plan_write, true, false, ROLE_NONE},
    [MUTATION_EXPIRE] = {plan_expire, false, false, ROLE_NONE},
    [MUTATION_LOCK] = {plan_lock, false, false, ROLE_NONE},
    [MUTATION_UNLOCK] = {plan_lock, false, false, ROLE_NONE},
    [MUTATION_USER_DELETE] = {plan_user_delete, false, false, ROLE_NONE},
    [MUTATION_GROUP_DROP] = {plan_group_delete, false, true, ROLE_NONE},
    [MUTATION_QUOTA] = {plan_quota, false, false, ROLE_NONE},
};

static int check_repeat(const struct plan *p)
{
    const struct record_op *done;

    if (p->c->op[0] == '\0') {
        return 0;
    }
    done = registry_op(p->r, p->c->actor_id, p->c->op);
    if (done == NULL) {
        return 0;
    }
    if (done->type != (int64_t)p->c->type) {
        return err_set(p->e, P2P_EINVAL,
                       "the operation id was used for something else");
    }
    snprintf(p->out->outcome, sizeof(p->out->outcome), "%s", done->outcome);
    return PLAN_REPEATED;
}

static void remember_op(struct plan *p)
{
    struct record_op *op;

    if (p->c->op[0] == '\0') {
        return;
    }
    if (registry_count(p->r, RECORD_OP) >= PLAN_OPS) {
        effects_drop(p->out, RECORD_OP, registry_oldest_op(p->r));
    }
    op = record_new(RECORD_OP);
    op->subject = mem_strdup(p->c->actor_id);
    copy_id(op->op, p->c->op);
    op->type = p->c->type;
    record_set_text(&op->outcome, p->out->outcome);
    op->time = p->c->time;
    op->seq = (int64_t)p->index;
    effects_put(p->out, RECORD_OP, op);
}

static int check_rule(struct plan *p, const struct rule *rule)
{
    const struct mutation *c = p->c;

    if (rule->needs_actor && registry_user(p->r, c->actor_id) == NULL) {
        return err_set(p->e, P2P_ENOTLOGIN, "%s", err_text(P2P_ENOTLOGIN));
    }
    p->group = registry_group(p->r, c->group_id);
    if (rule->needs_group &&
        (p->group == NULL || !registry_is_shown(p->group, ROLE_OWNER))) {
        return err_set(p->e, P2P_ENOENT, "no such group");
    }
    if (p->group != NULL) {
        p->role = registry_role(p->r, c->group_id, c->actor_id);
    }
    if (p->role < rule->least) {
        return err_set(p->e, P2P_EACCES, "%s", err_text(P2P_EACCES));
    }
    return 0;
}

int plan_mutation(const struct registry *r, const struct mutation *c,
                  uint64_t index, struct effects *out, struct err *e)
{
    struct plan p = {r, c, index, out, e, NULL, ROLE_NONE};
    const struct rule *rule;
    int rv;

    effects_init(out);
    if (c->type >= MUTATION_TYPES || rules[c->type].plan == NULL) {
        return err_set(e, P2P_EINVAL, "unknown command");
    }
    rule = &rules[c->type];
    rv = check_repeat(&p);
    if (rv != 0) {
        return rv;
    }
    rv = check_rule(&p, rule);
    if (rv == 0) {
        rv = rule->plan(&p);
    }
    if (rv < 0) {
        effects_close(out);
        return rv;
    }
    remember_op(&p);
    return 0;
}
