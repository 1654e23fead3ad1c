/* SPDX-License-Identifier: MIT */
/* played_group: a small group whose tracker answers a little later.
 * Nobody takes anything from this computer. */
#include "config.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/front/copies/copywait.h"
#include "engine/front/host/hostcmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/server.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/oldversion/oldversion_poll.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "lib/people.h"
#include "msgq/rows.h"
#include "sim/story/play.h"
#include "trust/chronicle.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct group {
    struct person *owner, *author, *first_author;
    struct history *history;
    struct chronicle *chronicle;
    struct core *core;
    struct catalog *catalog;
    char *key;
    unsigned listed; /* the version in it */
};
static struct group family;

void played_group_init(void)
{
    struct person *user = family.owner = person_new("anna");

    family.author = person_new("bob");
    family.first_author = person_new("carl");
    family.history = history_new();
    family.chronicle = chronicle_new(family.history);
    if (people_create(family.history, user) < 0 ||
        people_add(family.history, user->key, family.author, "member") < 0 ||
        (!world->takes_turns &&
         people_add(family.history, user->key, family.first_author, "member") <
             0)) {
        sim_fail("%s", people_error.text);
    }
}

const char *played_group_first_author(void)
{
    return family.first_author->card.id;
}

static void sign(struct listing *l, const struct person *by, const char *name)
{
    memcpy(l->group, family.history->roster->group, sizeof l->group);
    memcpy(l->by, by->card.id, sizeof l->by);
    memcpy(l->name, name, strlen(name) + 1);
    l->entries = family.history->roster->count;
    listing_sign(l, by->key);
}

void played_group_sign(struct listing *l)
{
    const bool is_first =
        world->role == ROLE_SURVIVOR && world->orphan_versions == 0;

    sign(l, is_first ? family.first_author : family.author, SIM_ITEM);
}

/* ---- The list ----------------------------------------------------------- */

static void list(const struct listing *l)
{
    if (!catalog_restore(
            family.catalog,
            &(struct catalog_row){
                .file = {.listing = *l, .is_directory = world->is_folder},
                .number = l->serial,
                .seeders = 1,
                .check = CATALOG_SIGNED})) {
        sim_fail("the catalog does not take %s", l->hash);
    }
    catalog_note(family.catalog, l, false);
}

static void list_version(unsigned version)
{
    family.listed = version;
    if (!world->sends_all) {
        list(&world->versions[version].listing);
    }
}

static void list_additions(void)
{
    struct manifest *m = album_additions();
    struct listing l = {.size = m->size, .serial = 1};

    hex_encode(m->hash, MANIFEST_HASH, l.hash);
    sign(&l, family.owner, SIM_ADDITIONS);
    listing_add(&l, false);
    manifest_free(m);
}

void played_group_open(struct core *c)
{
    if (world->orphan_versions > 0 &&
        people_act(family.history, family.owner->key, ENTRY_REMOVE,
                   played_group_first_author(), NULL) < 0) {
        sim_fail("%s", people_error.text);
    }
    family.core = c;
    family.catalog =
        catalog_new(family.history->roster,
                    serials_open(profile_db(c->profile), SIM_GROUP));
    map_put_text(c->groups, SIM_GROUP, &family);
    family.key = mem_printf("%s/%.32s", profile_user_id(c->profile),
                            family.history->roster->group);
    family.listed = UINT_MAX;
    if (world->sends_all) {
        listing_open(c);
    }
    if (world->role == ROLE_AUTHOR && world->is_folder) {
        list_additions();
    }
    if (world->orphan_versions > 0) {
        listing_add(&world->versions[world->orphan_versions - 1].listing,
                    false);
    }
    played_group_catch_up(false);
}

/* As push.c does it. */
static void on_version(void *arg)
{
    const char *replaced = world->versions[family.listed].listing.hash;
    uint8_t hash[MANIFEST_HASH];

    (void)arg;
    if (family.listed + 1 == world->version_count) {
        return; /* a publication from here has brought the list up to date */
    }
    if (world->sends_all) {
        listing_tell_version(++family.listed);
        return;
    }
    (void)hex_decode(replaced, hash, sizeof hash);
    local_copies_end_requests(family.core, hash, true);
    if (!sharing_is_replaced(family.core, hash)) {
        local_copies_retire(family.core, hash, "bob", true);
    }
    catalog_drop(family.catalog, replaced);
    list_version(family.listed + 1);
    follows_wake(family.core);
}

static void send_notice(void *arg)
{
    if (!holds_defer(HOLD_NOTICES, &family, send_notice, arg)) {
        on_version(arg);
    }
}

void played_group_tell_version(void)
{
    sim_later(&family, send_notice, NULL);
}

bool played_group_is_away(void)
{
    return world->is_cut_off[world->computer];
}

void played_group_catch_up(bool is_told)
{
    while (!played_group_is_away() &&
           family.listed + 1 != world->version_count) {
        if (family.listed == UINT_MAX) {
            list_version(world->version_count - 1);
        } else if (is_told) {
            on_version(NULL);
        } else {
            catalog_drop(family.catalog,
                         world->versions[family.listed].listing.hash);
            list_version(world->version_count - 1);
        }
    }
}

struct question {
    LIST_ENTRY(question) link;
    filelist_cb on_list;
    inquiry_cb on_manifest;
    session_answer_cb on_call;
    bool seeks_holders, seeks_list;
    json_t *confirmation; /* for copy.ask, or NULL */
    json_int_t since;
    void *arg;
    struct listing item;
};
static LIST_HEAD(, question) questions;

/* NULL if the tracker does not list it. */
static struct manifest *find_manifest(const struct listing *l)
{
    const struct sim_version *v = &world->versions[family.listed];

    if (strcmp(l->name, SIM_ADDITIONS) == 0) {
        return album_additions();
    }
    if (world->orphan_versions > 0 && strcmp(l->by, v->listing.by) != 0) {
        v = &world->versions[world->orphan_versions - 1];
    }
    if (l->serial != v->listing.serial || strcmp(l->by, v->listing.by) != 0) {
        return NULL;
    }
    return (v->is_stored ? played_tracker_manifest
                         : album_manifest)((unsigned)(v - world->versions));
}

static void name_holders(const struct question *q)
{
    json_t *result = world->is_holder_off
                         ? json_pack("{s:[]}", "peers")
                         : json_pack("{s:[{s:s}]}", "peers", "user", "bob");

    q->on_call(q->arg, 0, NULL, result);
    json_decref(result);
}

static void answer(void *arg)
{
    struct question q = *(struct question *)arg;
    struct manifest *m;

    if ((q.seeks_list && holds_defer(HOLD_LIST, &family, answer, arg)) ||
        (q.on_manifest != NULL &&
         holds_defer(HOLD_MANIFESTS, &family, answer, arg))) {
        return;
    }
    LIST_REMOVE((struct question *)arg, link);
    free(arg);
    if (q.confirmation != NULL) {
        copywait_confirmed(family.core, q.confirmation);
        json_decref(q.confirmation);
    } else if (q.on_list != NULL && played_group_is_away()) {
        q.on_list(q.arg, P2P_ENOTRACKER, "away", NULL);
    } else if (q.on_manifest != NULL && played_group_is_away()) {
        q.on_manifest(q.arg, P2P_ENOTRACKER, "away", NULL);
    } else if (q.seeks_list && played_group_is_away()) {
        q.on_call(q.arg, P2P_ENOTRACKER, "away", NULL);
    } else if (q.on_list != NULL) {
        q.on_list(q.arg, 0, NULL, family.catalog);
    } else if (q.on_call != NULL && q.seeks_list) {
        json_t *page = listing_page(family.listed, q.since);

        q.on_call(q.arg, 0, NULL, page);
        json_decref(page);
    } else if (q.on_call != NULL && q.seeks_holders) {
        name_holders(&q);
    } else if (q.on_call != NULL) {
        q.on_call(q.arg, P2P_ENOTSUP, "not played", NULL);
    } else if (q.on_manifest != NULL && (m = find_manifest(&q.item)) != NULL) {
        q.on_manifest(q.arg, 0, NULL, m);
    } else if (q.on_manifest != NULL) {
        q.on_manifest(q.arg, P2P_ENOENT, "no such item", NULL);
    }
}

static void ask(struct question q)
{
    struct question *kept = mem_dup(&q, sizeof q);

    LIST_INSERT_HEAD(&questions, kept, link);
    sim_later(&family, answer, kept);
}

static void forget_lists(const void *arg)
{
    struct question *q;

    LIST_FOREACH(q, &questions, link)
    {
        q->on_list = q->arg == arg ? NULL : q->on_list;
    }
}

bool inquiry_is_running(const struct core *c, const char *hash)
{
    const struct question *q = LIST_FIRST(&questions);

    (void)c;
    while (q != NULL && strcmp(q->item.hash, hash) != 0) {
        q = LIST_NEXT(q, link);
    }
    return q != NULL && world->sends_all;
}

void inquiry_add(struct core *c, const struct listing *l, inquiry_cb cb,
                 void *arg)
{
    (void)c;
    ask((struct question){.on_manifest = cb, .arg = arg, .item = *l});
}

void inquiry_start(struct core *c, const struct listing *l, inquiry_cb cb,
                   void *arg)
{
    inquiry_add(c, l, cb, arg);
}

/* The time decides whether another computer confirms a removed version. */
static json_t *play_confirmation(const struct core *c, const char *method,
                                 json_t *params)
{
    if (strcmp(method, "copy.ask") != 0 || world->now_ms % 2 != 0) {
        return NULL;
    }
    return json_pack(
        "{s:O,s:O,s:s,s:s}", "hash", json_object_get(params, "hash"), "ticket",
        json_object_get(params, "ticket"), "user_id",
        profile_user_id(c->profile), "computer", "00000000000000ff");
}

void route_call(const struct core *c, const char *label, const char *method,
                json_t *params, session_answer_cb cb, void *arg)
{
    const bool seeks_holders = strcmp(method, "swarm.locate") == 0 ||
                               strcmp(method, "swarm.peers") == 0;

    (void)label;
    ask((struct question){.on_call = cb,
                          .confirmation = play_confirmation(c, method, params),
                          .seeks_holders = seeks_holders && world->sends_all,
                          .seeks_list = strcmp(method, "item.list") == 0,
                          .since = core_json_integer(params, "since"),
                          .arg = arg});
    json_decref(params);
}

void session_forget(struct session *s, const void *arg)
{
    struct question *q;

    (void)s;
    LIST_FOREACH(q, &questions, link)
    {
        q->on_call = q->arg == arg ? NULL : q->on_call;
    }
}

/* ---- Earlier versions, which no other computer keeps -------------------- */

struct oldversion_poll {
    void (*on_done)(void *arg); /* NULL once it is called or unwanted */
    void *arg;
    void (*on_list)(void *arg,
                    const struct oldversion_poll_answer *a); /* or NULL */
};

static void list_first_version(const struct oldversion_poll *p)
{
    static const struct endpoint holder;
    json_t *list = json_pack("{s:[o]}", "versions",
                             oldversion_msg_write_version(&(struct version){
                                 .listing = world->versions[0].listing}));
    char *text = json_dumps(list, 0);

    p->on_list(p->arg, &(struct oldversion_poll_answer){.from = &holder,
                                                        .user = "anna",
                                                        .data = (uint8_t *)text,
                                                        .size = strlen(text)});
    free(text);
    json_decref(list);
}

static void end_poll(void *poll)
{
    struct oldversion_poll *p = poll;
    const struct oldversion_poll ended = *p;

    p->on_done = NULL;
    if (ended.on_done != NULL) {
        if (ended.on_list != NULL) {
            list_first_version(&ended);
        }
        ended.on_done(ended.arg);
    } else {
        free(p);
    }
}

struct oldversion_poll *
oldversion_poll_start(const struct oldversion_poll_setup *setup)
{
    struct oldversion_poll *p = mem_alloc(sizeof *p);

    *p = (struct oldversion_poll){setup->on_done, setup->arg, NULL};
    if (world->has_past_holder && setup->query.kind == OLDVERSION_MSG_LIST) {
        p->on_list = setup->on_answer;
    }
    sim_later(NULL, end_poll, p);
    return p;
}

void oldversion_poll_free(struct oldversion_poll *p)
{
    if (p != NULL && p->on_done != NULL) {
        p->on_done = NULL; /* end_poll() is still to come */
    } else {
        free(p);
    }
}

/* ---- The group ---------------------------------------------------------- */

void group_need(struct core *c, const char *name, group_ready_cb cb, void *arg)
{
    cb(arg, 0, NULL, group_find(c, name));
}

/* No screen is told. */
void core_set_session_flag(struct core *c, bool *flag, bool value)
{
    (void)c;
    *flag = value;
}

void group_sync(struct group *g, group_ready_cb cb, void *arg)
{
    cb(arg, 0, NULL, g);
}

const struct roster *group_roster(const struct group *g)
{
    return g->history->roster;
}

static void on_rested(void *hash)
{
    transfer_pool_rested(family.core, hash, false, 0);
    free(hash);
}

void server_rest(struct server *s, const uint8_t hash[32])
{
    (void)s;
    sim_later(NULL, on_rested, mem_dup(hash, MANIFEST_HASH));
}

struct stats_question {
    server_stats_cb cb;
    void *arg;
};

static void tell_stats(void *question)
{
    struct stats_question *q = question;
    struct rows peers;

    rows_init(&peers, ROWS_PEERS);
    q->cb(q->arg, NULL, 0, &peers);
    rows_close(&peers);
    free(q);
}

void server_ask_stats(struct server *s, const uint8_t *detail,
                      server_stats_cb cb, void *arg)
{
    const struct stats_question q = {cb, arg};

    (void)s, (void)detail;
    sim_later(NULL, tell_stats, mem_dup(&q, sizeof q));
}

/* ---- What never changes ------------------------------------------------- */

#pragma GCC diagnostic ignored "-Wunused-parameter"
/* NOLINTBEGIN(misc-unused-parameters,bugprone-macro-parentheses) */
#define ALWAYS(declaration, value) \
    declaration                    \
    {                              \
        return value;              \
    }
#define NOTHING(declaration) \
    void declaration         \
    {                        \
    }

ALWAYS(struct group *group_find(struct core *c, const char *name), &family)
ALWAYS(struct group *group_find_id(struct core *c, const char *id), &family)
ALWAYS(const char *group_name(const struct group *g), SIM_GROUP)
ALWAYS(const char *group_key(const struct group *g), g->key)
ALWAYS(const char *group_root_pem(const struct group *g), SIM_ROOT_PEM)
ALWAYS(const struct history *group_history(const struct group *g), g->history)
ALWAYS(struct chronicle *group_chronicle(const struct group *g), g->chronicle)
/* Only tested against NULL. */
ALWAYS(struct membership *group_membership(const struct group *g),
       world->sends_all ? (struct membership *)(void *)&family : NULL)
ALWAYS(const char *membership_own_user_id(const struct membership *m),
       profile_user_id(family.core->profile))
ALWAYS(struct oldversion_poll *oldversion_poll_relist(
           struct core *c, const char *group, const char *name,
           void (*on_done)(void *arg), void *arg),
       NULL)
ALWAYS(bool announce_is_busy(const struct announce *a), false)
ALWAYS(bool announce_read_peer(const struct announce *a, json_t *o,
                               struct endpoint *out),
       false)
ALWAYS(bool route_is_open(const struct core *c, const char *label),
       !played_group_is_away())
ALWAYS(bool filelist_is_only_here(struct filelist *f,
                                  const struct index_row *row),
       false)
ALWAYS(bool group_is_damaged(const struct group *g), false)
ALWAYS(const char *group_pin(const struct group *g), "")
ALWAYS(const char *group_quarrel(const struct group *g), NULL)
ALWAYS(const char *group_note(const struct group *g, const char *subject,
                              const char *key),
       NULL)
ALWAYS(size_t group_count_notes(const struct group *g, const char *subject), 0)
ALWAYS(const struct roster_member *group_me(const struct group *g),
       roster_find(group_roster(g), profile_user_id(g->core->profile)))
ALWAYS(bool hostcmd_is_down(const struct hostcmd *h), false)
ALWAYS(bool hostcmd_is_cut_off(const struct hostcmd *h), false)
ALWAYS(const char *hostcmd_duplicate(const struct hostcmd *h), NULL)
ALWAYS(size_t session_count(const struct session *s), 0)
ALWAYS(size_t session_logins(const struct session *s), 1)
ALWAYS(const char *session_refusal_at(const struct session *s, const char *pin),
       NULL)
ALWAYS(bool route_is_connecting(const struct core *c, const char *label), false)
ALWAYS(bool route_is_read_only(const struct core *c, const char *label), false)
ALWAYS(bool route_is_writable(const struct core *c, const char *label),
       !played_group_is_away())
ALWAYS(const char *route_owner(const struct core *c, const char *pin), NULL)
ALWAYS(int64_t route_heard_ms(const struct core *c, const char *label),
       holds_is_on(HOLD_LIST) ? 0 : world->now_ms)
ALWAYS(bool group_is_parted(const struct group *g), false)
ALWAYS(const char *route_absence(const struct core *c, const char *label),
       "away")
ALWAYS(struct route route_of(const struct core *c, const char *label),
       (struct route){.pin = ""})
/* Slow, so that computers which are apart often choose one serial. */
ALWAYS(int64_t route_time(const struct core *c, const char *label),
       world->now_ms / 60000)
ALWAYS(struct disk *disk_of(const struct disk_port *p), NULL)
ALWAYS(bool disk_is_slow(const struct disk_port *p), false)
ALWAYS(unsigned disk_threads(const struct disk *d), 2)
ALWAYS(uint16_t server_port(const struct server *s), 1)
ALWAYS(bool announce_is_unanswered(const struct announce *a,
                                   const uint8_t hash[32]),
       false)
ALWAYS(const char *announce_refusal(const struct announce *a,
                                    const struct index_row *row),
       NULL)

NOTHING(core_post_session(struct core *c))
NOTHING(core_warn_if_old(struct core *c, uint64_t request, enum rows_kind kind))
NOTHING(server_drop_user(struct server *s, const uint8_t hash[32],
                         const char *user))
NOTHING(inquiry_flush(struct core *c))
NOTHING(server_set_budget(struct server *s, struct budget *b))
NOTHING(server_set_membership(struct server *s, struct membership *m))
NOTHING(server_serve(struct server *s, struct content *c, struct membership *m))
NOTHING(server_expect(struct server *s, const uint8_t hash[32],
                      struct membership *m))
NOTHING(server_withdraw(struct server *s, const uint8_t hash[32]))
NOTHING(announce_hungry(struct announce *a, const uint8_t hash[32]))
NOTHING(group_doubt(struct group *g))
NOTHING(group_set_note(struct group *g, const char *subject, const char *key,
                       const char *text))
NOTHING(route_relabel(const struct core *c, const char *pin, json_t *params))

/* Without --all the engine has no filelist, and the last argument plays it. */
#define LIST_CALL(name, parameters, arguments, played) \
    WRAP(name);                                        \
    void wrap_##name parameters                        \
    {                                                  \
        f != NULL ? real_##name arguments : played;    \
    }
#define LIST_VALUE(type, name, parameters, arguments, played) \
    WRAP(name);                                               \
    ALWAYS(type wrap_##name parameters,                       \
           f != NULL ? real_##name arguments : played)

LIST_CALL(filelist_ask,
          (struct filelist * f, const char *group, const char *name,
           filelist_cb cb, void *arg),
          (f, group, name, cb, arg),
          ask((struct question){.on_list = cb, .arg = arg}))
LIST_CALL(filelist_ask_known,
          (struct filelist * f, const char *group, const char *name,
           filelist_cb cb, void *arg),
          (f, group, name, cb, arg),
          ask((struct question){.on_list = cb, .arg = arg}))
LIST_CALL(filelist_ask_stored,
          (struct filelist * f, const char *group, const char *name,
           filelist_cb cb, void *arg),
          (f, group, name, cb, arg), cb(arg, 0, NULL, family.catalog))
LIST_CALL(filelist_forget, (struct filelist * f, const void *arg), (f, arg),
          forget_lists(arg))
LIST_CALL(filelist_warn_if_old,
          (struct filelist * f, const char *group, uint64_t request),
          (f, group, request), (void)0)
LIST_CALL(filelist_set_followed,
          (struct filelist * f, filelist_followed_cb cb, void *arg),
          (f, cb, arg), (void)0)
LIST_VALUE(struct catalog *, filelist_catalog,
           (struct filelist * f, const char *group), (f, group), family.catalog)
LIST_VALUE(struct catalog *, filelist_loaded,
           (struct filelist * f, const char *group), (f, group), family.catalog)
LIST_VALUE(const struct serials *, filelist_seen,
           (struct filelist * f, const char *group), (f, group),
           catalog_seen(family.catalog))
LIST_VALUE(bool, filelist_is_current, (struct filelist * f, const char *group),
           (f, group), !played_group_is_away())
LIST_VALUE(bool, filelist_seek,
           (struct filelist * f, const char *group, int code), (f, group, code),
           code == P2P_ENOTRACKER)
LIST_VALUE(bool, filelist_is_withdrawing,
           (struct filelist * f, const char *group, const char *hash),
           (f, group, hash), false)
LIST_VALUE(bool, filelist_is_old, (struct filelist * f, const char *group),
           (f, group), false)
LIST_VALUE(bool, filelist_must_wait, (struct filelist * f, const char *group),
           (f, group), false)
LIST_VALUE(bool, filelist_has_neighbours,
           (struct filelist * f, const char *group), (f, group), false)
LIST_VALUE(bool, filelist_has_offer,
           (struct filelist * f, const char *group, const char *hash),
           (f, group, hash), false)
/* NOLINTEND(misc-unused-parameters,bugprone-macro-parentheses) */
