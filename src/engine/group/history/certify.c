/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/certify.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "trust/history.h"
#include "trust/root.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

/* A tracker cannot keep us signing. */
enum { ROUNDS_MAX = ROSTER_MEMBERS_MAX / ROOT_SIGNS_AT_ONCE };

struct certifying {
    struct core *core;
    char group_id[CARD_ID_SIZE];
    unsigned rounds;
    void (*cb)(void *arg);
    void *arg;
};

/* ---- My own ------------------------------------------------------------ */

struct cert *certify_own(const struct core *c, const struct group *g)
{
    return cert_for_key(profile_key(c->profile),
                        group_note(g, "group", "certificate"));
}

static int64_t own_end(const struct core *c, const struct group *g)
{
    struct cert *own = certify_own(c, g);
    int64_t end = own != NULL ? cert_not_after(own) : 0;

    cert_free(own);
    return end;
}

static void take_own(const struct core *c, struct group *g,
                     const struct cert *root, const char *pem)
{
    struct cert *own = cert_for_key(profile_key(c->profile), pem);

    if (own != NULL && cert_not_after(own) > own_end(c, g) &&
        cert_is_issued(own, root)) {
        group_set_certificate(g, own);
    }
    cert_free(own);
}

/* ---- Signing ----------------------------------------------------------- */

/* The creator's, as it was then. */
static struct card first_card(const struct group *g)
{
    struct card card = {0};

    (void)card_unpack_known(group_history(g)->entries[0]->argument[1], &card,
                            NULL);
    return card;
}

const char *certify_signer(const struct group *g)
{
    struct card first = first_card(g);
    const struct roster_member *m = roster_find(group_roster(g), first.id);

    return m != NULL ? m->card.name : NULL;
}

/* The key that made the group, if it was mine. */
static const struct key *first_key(const struct core *c, const struct group *g)
{
    struct card first = first_card(g);

    return strcmp(first.id, profile_user_id(c->profile)) == 0
               ? profile_earlier_key(c->profile, first.number)
               : NULL;
}

/* The earlier of two clocks: a tracker must not get certificates for a time
 * when their holders may be gone. */
static int64_t signing_time(const struct core *c, const struct group *g)
{
    int64_t ours = clock_wall(), theirs = route_time(c, group_name(g));

    return ours < theirs ? ours : theirs;
}

static void sign_one(const struct key *signer, const struct cert *root,
                     const char *key, int64_t now, json_t *out)
{
    struct key *member = pubkey_read(key);
    struct cert *made =
        member != NULL ? cert_issue(signer, root, member, now, ROOT_SIGNS_FOR)
                       : NULL;
    char *pem = made != NULL ? cert_to_pem(made) : NULL;

    if (pem != NULL) {
        json_object_set_new(out, key, json_string(pem));
    }
    free(pem);
    cert_free(made);
    key_free(member);
}

/* The tracker says who is due; who is a member it does not say. */
static void sign_due(const struct core *c, const struct group *g,
                     const struct cert *root, json_t *due, json_t *out)
{
    const struct key *first = first_key(c, g);
    struct key *signer;

    if (first == NULL || json_array_size(due) == 0 || group_is_parted(g)) {
        return;
    }
    signer = root_key(first, group_roster(g)->random);
    for (size_t i = 0; i < ROOT_SIGNS_AT_ONCE; i++) {
        const char *key = json_string_value(json_array_get(due, i));

        if (key != NULL && membership_find(group_membership(g), key) != NULL) {
            sign_one(signer, root, key, signing_time(c, g), out);
        }
    }
    key_free(signer);
}

/* ---- With the tracker -------------------------------------------------- */

static void ask(struct certifying *j, const struct group *g);

static void finish(struct certifying *j)
{
    if (j->cb != NULL) {
        j->cb(j->arg);
    }
    free(j);
}

/* The group to go on with after an answer; NULL when the job has ended. */
static struct group *go_on(struct certifying *j, int code, const char *text)
{
    struct group *g = code == 0 ? group_find_id(j->core, j->group_id) : NULL;

    if (code != 0 && code != P2P_ECANCELED) {
        log_info("certify", "%s", text);
    }
    if (g == NULL) {
        finish(j);
    }
    return g;
}

static void on_left(void *arg, int code, const char *text, json_t *result)
{
    const struct group *g = go_on(arg, code, text);

    (void)result;
    if (g != NULL) {
        ask(arg, g);
    }
}

static void on_told(void *arg, int code, const char *text, json_t *result)
{
    struct certifying *j = arg;
    struct group *g = go_on(j, code, text);
    struct cert *root;
    json_t *made;

    if (g == NULL) {
        return;
    }
    made = json_object();
    root = root_cert(group_roster(g));
    if (root != NULL) {
        take_own(j->core, g, root,
                 json_string_value(json_object_get(result, "certificate")));
        sign_due(j->core, g, root, json_object_get(result, "due"), made);
    }
    if (json_object_size(made) > 0 && j->rounds++ < ROUNDS_MAX) {
        route_write(j->core, group_name(g), "group.certify",
                    json_pack("{s:s,s:O}", "group", group_name(g),
                              "certificates", made),
                    on_left, j);
    } else {
        finish(j);
    }
    json_decref(made);
    cert_free(root);
}

static void ask(struct certifying *j, const struct group *g)
{
    route_call(j->core, group_name(g), "group.certificate",
               json_pack("{s:s}", "group", group_name(g)), on_told, j);
}

static bool is_worth_asking(const struct core *c, const struct group *g)
{
    return c->session != NULL && !c->is_stopping && group_me(g) != NULL &&
           !group_is_damaged(g) &&
           (first_key(c, g) != NULL ||
            own_end(c, g) - ROOT_SIGNS_FOR + ROOT_SIGNS_AGAIN <= clock_wall());
}

void certify_members(struct core *c, struct group *g, void (*cb)(void *arg),
                     void *arg)
{
    struct certifying *j = mem_alloc(sizeof *j);

    *j = (struct certifying){.core = c, .cb = cb, .arg = arg};
    memcpy(j->group_id, group_id(g), sizeof j->group_id);
    if (is_worth_asking(c, g)) {
        ask(j, g);
    } else {
        finish(j);
    }
}

void certify_all(struct core *c)
{
    size_t cursor = 0;
    struct group *g;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        certify_members(c, g, NULL, NULL);
    }
}
