/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/roster.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "trust/lines.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/twin.h"

/* A number never falls, also when somebody leaves and comes back: an old card
 * may be in the hands of a thief. */
struct roster_past {
    char id[CARD_ID_SIZE];
    uint32_t number;
    uint32_t left; /* entries there were when he left; 0: he is in the group */
};

/* An entry on its way, and what its signer is here. */
struct roster_act {
    struct roster *r;
    const struct entry *entry;
    struct roster_member *by; /* NULL: no member */
    enum roster_role rank;
    bool is_strong; /* signed with the master key: a password was typed */
    struct err *e;
};

static const char *const roles[] = {
    [ROSTER_NOBODY] = "",       [ROSTER_READER] = "reader",
    [ROSTER_MEMBER] = "member", [ROSTER_ADMIN] = "admin",
    [ROSTER_OWNER] = "owner",
};

const char *roster_role_word(enum roster_role role)
{
    return roles[role];
}

enum roster_role roster_role_from(const char *word)
{
    int role;

    for (role = ROSTER_READER; role <= ROSTER_OWNER; role++) {
        if (strcmp(roles[role], word) == 0) {
            return (enum roster_role)role;
        }
    }
    return ROSTER_NOBODY;
}

struct roster *roster_new(void)
{
    struct roster *r = mem_calloc(1, sizeof *r);

    memcpy(r->head, ENTRY_NONE, sizeof r->head);
    return r;
}

static void clear_place(struct roster_place *p)
{
    int i;

    for (i = 0; i < ROSTER_ADDRESSES_MAX; i++) {
        free(p->addresses[i]);
    }
    memset(p, 0, sizeof *p);
}

struct roster *roster_share(struct roster *r)
{
    atomic_fetch_add_explicit(&r->holders, 1, memory_order_relaxed);
    return r;
}

struct roster *roster_copy(const struct roster *r)
{
    struct roster *copy = mem_alloc(sizeof *r);
    size_t skip = offsetof(struct roster, group);

    /* Not the number of holders, which another thread may change meanwhile. */
    memcpy((char *)copy + skip, (const char *)r + skip, sizeof *r - skip);
    atomic_init(&copy->holders, 0);
    copy->members = mem_dup(r->members, r->member_count * sizeof *r->members);
    copy->past = mem_dup(r->past, r->past_count * sizeof *r->past);
    for (int i = 0; i < ROSTER_ADDRESSES_MAX; i++) {
        copy->place.addresses[i] = mem_strdup(r->place.addresses[i]);
    }
    return copy;
}

void roster_free(struct roster *r)
{
    if (r == NULL ||
        atomic_fetch_sub_explicit(&r->holders, 1, memory_order_acq_rel) > 0) {
        return;
    }
    clear_place(&r->place);
    free(r->members);
    free(r->past);
    free(r);
}

/* ---- Looking for people ------------------------------------------------ */

static struct roster_member *find(const struct roster *r, const char *id)
{
    uint32_t i;

    for (i = 0; i < r->member_count; i++) {
        if (strcmp(r->members[i].card.id, id) == 0) {
            return &r->members[i];
        }
    }
    return NULL;
}

const struct roster_member *roster_find(const struct roster *r, const char *id)
{
    return find(r, id);
}

/* FNV-1a of a folded name. */
static uint32_t sound_of(const char *folded)
{
    uint32_t sound = 2166136261U;

    for (; *folded != '\0'; folded++) {
        sound = (sound ^ (uint8_t)*folded) * 16777619U;
    }
    return sound;
}

const struct roster_member *roster_find_name(const struct roster *r,
                                             const char *name)
{
    char *folded = twin_of(name);
    uint32_t sound = sound_of(folded);
    const struct roster_member *found = NULL;
    uint32_t i;

    for (i = 0; i < r->member_count && found == NULL; i++) {
        if (r->members[i].sound == sound &&
            twin_equal(r->members[i].card.name, name)) {
            found = &r->members[i];
        }
    }
    free(folded);
    return found;
}

const struct roster_member *roster_find_key(const struct roster *r,
                                            const char *key)
{
    uint32_t i;

    for (i = 0; i < r->member_count; i++) {
        if (strcmp(r->members[i].card.key, key) == 0) {
            return &r->members[i];
        }
    }
    return NULL;
}

const struct roster_member *roster_find_signer(const struct roster *r,
                                               const char *signer)
{
    uint32_t i;

    for (i = 0; i < r->member_count; i++) {
        const struct roster_member *m = &r->members[i];

        if (strcmp(m->card.key, signer) == 0 ||
            strcmp(m->card.master, signer) == 0) {
            return m;
        }
    }
    return NULL;
}

static int invite_at(const struct roster *r, const char *key)
{
    int i;

    for (i = 0; i < r->invite_count; i++) {
        if (strcmp(r->invites[i].key, key) == 0) {
            return i;
        }
    }
    return -1;
}

const struct roster_invite *roster_find_invite(const struct roster *r,
                                               const char *key)
{
    int i = invite_at(r, key);

    return i < 0 ? NULL : &r->invites[i];
}

unsigned roster_owners(const struct roster *r)
{
    unsigned owners = 0;
    uint32_t i;

    for (i = 0; i < r->member_count; i++) {
        owners += r->members[i].role == ROSTER_OWNER;
    }
    return owners;
}

const struct roster_member *roster_first_owner(const struct roster *r)
{
    const struct roster_member *m = r->members;

    while (m->role != ROSTER_OWNER) { /* the last one cannot go */
        m++;
    }
    return m;
}

/* Whoever signs is found by a key, so no key may stand for two. */
static bool is_key_taken(const struct roster *r, const char *key)
{
    return roster_find_signer(r, key) != NULL || invite_at(r, key) >= 0;
}

static void find_signer(struct roster_act *a)
{
    const char *signer = a->entry->signer;
    uint32_t i;

    for (i = 0; i < a->r->member_count; i++) {
        struct roster_member *m = &a->r->members[i];

        a->is_strong = strcmp(m->card.master, signer) == 0;
        if (a->is_strong || strcmp(m->card.key, signer) == 0) {
            a->by = m;
            a->rank = m->role;
            return;
        }
    }
}

/* Whoever fills the history must not keep others from taking him out. So the
 * last entries are for owners with their password, and more for admins. */
static int check_room(struct roster_act *a, enum roster_role rank,
                      bool is_strong)
{
    uint32_t kept = rank < ROSTER_ADMIN ? ROSTER_ENTRIES_MAX / 10
                    : rank < ROSTER_OWNER || !is_strong
                        ? ROSTER_ENTRIES_MAX / 20
                        : 0;

    return a->r->count < ROSTER_ENTRIES_MAX - kept
               ? 0
               : err_set(a->e, P2P_EFULL,
                         "the group has the most entries that it can have");
}

/* ---- People come and go ------------------------------------------------ */

static struct roster_past *past_of(const struct roster *r, const char *id)
{
    uint32_t i;

    for (i = 0; i < r->past_count; i++) {
        if (strcmp(r->past[i].id, id) == 0) {
            return &r->past[i];
        }
    }
    return NULL;
}

uint32_t roster_left(const struct roster *r, const char *id)
{
    const struct roster_past *p = past_of(r, id);

    return p != NULL ? p->left : 0;
}

static void remember_number(struct roster *r, const struct card *c)
{
    struct roster_past *p = past_of(r, c->id);

    if (p == NULL) {
        r->past = mem_resize(r->past, r->past_count + 1, sizeof *r->past);
        p = &r->past[r->past_count++];
        memcpy(p->id, c->id, sizeof p->id);
    }
    p->number = c->number;
    p->left = 0;
}

static void put_member(struct roster *r, const struct card *c,
                       enum roster_role role)
{
    char *folded = twin_of(c->name);

    r->members =
        mem_resize(r->members, r->member_count + 1, sizeof *r->members);
    r->members[r->member_count++] =
        (struct roster_member){.card = *c,
                               .role = role,
                               .sound = sound_of(folded),
                               .joined = r->count};
    free(folded);
    remember_number(r, c);
}

static int take_card(struct roster_act *a, const char *base64,
                     const char *signature, struct card *out)
{
    return a->entry->is_known ? card_unpack_known(base64, out, a->e)
                              : card_unpack(base64, signature, out, a->e);
}

static int check_newcomer(struct roster_act *a, const struct card *c)
{
    const struct roster_past *past = past_of(a->r, c->id);

    if (find(a->r, c->id) != NULL) {
        return err_set(a->e, P2P_EEXIST, "%s is in the group already", c->name);
    }
    if (roster_find_name(a->r, c->name) != NULL) {
        return err_set(a->e, P2P_EEXIST, "somebody else is called %s here",
                       c->name);
    }
    if (is_key_taken(a->r, c->key) || is_key_taken(a->r, c->master)) {
        return err_set(a->e, P2P_EEXIST, "the key of %s is taken", c->name);
    }
    if (past != NULL && c->number < past->number) {
        return err_set(a->e, P2P_EACCES, "%s has a newer password by now",
                       c->name);
    }
    if (a->r->member_count >= ROSTER_MEMBERS_MAX) {
        return err_set(a->e, P2P_EFULL, "a group has at most %d members",
                       ROSTER_MEMBERS_MAX);
    }
    return 0;
}

/* Nobody is put into a group that he did not ask for. */
static int check_consent(struct roster_act *a, const struct card *c,
                         const char *consent)
{
    char *text = entry_consent(a->r->group, c->id);
    bool ok =
        a->entry->is_known || pubkey_check(c->key, text, strlen(text), consent);

    free(text);
    return ok ? 0
              : err_set(a->e, P2P_EVERIFY, "%s did not ask for this group",
                        c->name);
}

static int add(struct roster_act *a)
{
    const char *const *arg = a->entry->argument;
    enum roster_role role = roster_role_from(arg[3]);
    int invite = invite_at(a->r, a->entry->signer);
    bool is_invited = invite >= 0 && a->r->invites[invite].role == role;
    struct card c;
    int rv;

    if (!is_invited && (a->rank < ROSTER_ADMIN || role < ROSTER_READER ||
                        role > ROSTER_MEMBER)) {
        return err_set(a->e, P2P_EACCES,
                       "only admins and open invitations let people in");
    }
    rv = take_card(a, arg[0], arg[1], &c);
    if (rv == 0) {
        rv = check_newcomer(a, &c);
    }
    if (rv == 0) {
        rv = check_consent(a, &c, arg[2]);
    }
    if (rv < 0) {
        return rv;
    }
    if (is_invited && --a->r->invites[invite].uses == 0) {
        a->r->invites[invite] = a->r->invites[--a->r->invite_count];
    }
    put_member(a->r, &c, role);
    return 0;
}

/* Those who knew the secrets of the invitations are not trusted any more. */
static void end_invites(struct roster *r)
{
    r->invite_count = 0;
}

static int check_last_owner(struct roster_act *a,
                            const struct roster_member *whom)
{
    if (whom->role == ROSTER_OWNER && roster_owners(a->r) == 1) {
        return err_set(a->e, P2P_EACCES,
                       "%s is the last owner; make somebody else an owner "
                       "first",
                       whom->card.name);
    }
    return 0;
}

static int find_member(struct roster_act *a, struct roster_member **out)
{
    *out = find(a->r, a->entry->argument[0]);
    return *out != NULL ? 0
                        : err_set(a->e, P2P_ENOENT, "there is no such member");
}

/* Owners are touched only by owners who have just typed their password. */
static int check_owner_touched(struct roster_act *a, enum roster_role role)
{
    return role < ROSTER_OWNER || (a->rank == ROSTER_OWNER && a->is_strong)
               ? 0
               : err_set(a->e, P2P_EACCES,
                         "only an owner with the password decides about "
                         "owners");
}

static int take_out(struct roster_act *a)
{
    struct roster_member *whom;
    int rv = find_member(a, &whom);

    if (rv == 0 && whom != a->by && a->rank < ROSTER_OWNER &&
        (a->rank < ROSTER_ADMIN || whom->role >= ROSTER_ADMIN)) {
        rv = err_set(a->e, P2P_EACCES, "you may not take %s out",
                     whom->card.name);
    }
    if (rv == 0) {
        rv = check_owner_touched(a, whom->role);
    }
    if (rv == 0) {
        rv = check_last_owner(a, whom);
    }
    if (rv < 0) {
        return rv;
    }
    if (whom != a->by || whom->role >= ROSTER_ADMIN) {
        end_invites(a->r);
    }
    past_of(a->r, whom->card.id)->left = a->r->count + 1;
    memmove(whom, whom + 1,
            (size_t)(a->r->members + --a->r->member_count - whom) *
                sizeof *whom);
    return 0;
}

static int change_role(struct roster_act *a)
{
    enum roster_role role = roster_role_from(a->entry->argument[1]);
    struct roster_member *whom;
    enum roster_role top;
    int rv = find_member(a, &whom);

    if (rv < 0) {
        return rv;
    }
    if (role == ROSTER_NOBODY) {
        return err_set(a->e, P2P_EINVAL, "there is no such role");
    }
    if (role == whom->role) {
        return err_set(a->e, P2P_EEXIST, "%s is %s already", whom->card.name,
                       roles[role]);
    }
    top = role > whom->role ? role : whom->role;
    if (a->rank < ROSTER_ADMIN ||
        (a->rank == ROSTER_ADMIN && top >= ROSTER_ADMIN)) {
        return err_set(a->e, P2P_EACCES, "you may not decide that");
    }
    rv = check_owner_touched(a, top);
    if (rv == 0) {
        rv = check_last_owner(a, whom);
    }
    if (rv < 0) {
        return rv;
    }
    if (whom->role >= ROSTER_ADMIN && role < ROSTER_ADMIN) {
        end_invites(a->r);
    }
    whom->role = role;
    return 0;
}

/* A new password: the new member key speaks for itself, so an entry that was
 * missed can follow later without the password. */
static int renew_card(struct roster_act *a)
{
    struct roster_member *whom;
    struct card c;
    int invite;
    int rv = take_card(a, a->entry->argument[0], a->entry->argument[1], &c);

    if (rv < 0) {
        return rv;
    }
    whom = find(a->r, c.id);
    if (whom == NULL) {
        return err_set(a->e, P2P_ENOENT, "%s is not in the group", c.name);
    }
    if (c.number <= whom->card.number || strcmp(c.name, whom->card.name) != 0) {
        return err_set(a->e, P2P_EEXIST, "%s has a newer card", c.name);
    }
    if (c.number > CARD_NUMBER_MAX) { /* or a reader could fill the history */
        return err_set(a->e, P2P_EFULL, "%s has had too many passwords",
                       c.name);
    }
    /* A thief who has seen the new key must not occupy it with an invitation.
     */
    invite = invite_at(a->r, c.key);
    if (strcmp(a->entry->signer, c.key) != 0 ||
        (invite < 0 && is_key_taken(a->r, c.key))) {
        return err_set(a->e, P2P_EACCES, "a card is renewed by its new key");
    }
    rv = check_room(a, whom->role, true); /* the master key signed the card */
    if (rv < 0) {
        return rv;
    }
    if (whom->role >= ROSTER_ADMIN || invite >= 0) {
        end_invites(a->r);
    }
    whom->card = c;
    remember_number(a->r, &c);
    return 0;
}

/* ---- The group itself -------------------------------------------------- */

/* The root certificate is only measured: two versions of a parser that
 * disagree about one must not make two histories. */
static int create(struct roster_act *a)
{
    const char *const *arg = a->entry->argument;
    struct card c;
    int rv = take_card(a, arg[1], arg[2], &c);

    if (rv < 0) {
        return rv;
    }
    if (strcmp(a->entry->signer, c.key) != 0 || !text_is_name(arg[0]) ||
        strlen(arg[3]) > ROSTER_ROOT_MAX ||
        !lines_is_hex(arg[4], ROSTER_RANDOM_SIZE - 1)) {
        return err_set(a->e, P2P_EINVAL, "this entry makes no group");
    }
    memcpy(a->r->group, a->entry->hash, sizeof a->r->group);
    memcpy(a->r->name, arg[0], strlen(arg[0]) + 1);
    memcpy(a->r->root, arg[3], strlen(arg[3]) + 1);
    memcpy(a->r->random, arg[4], ROSTER_RANDOM_SIZE);
    put_member(a->r, &c, ROSTER_OWNER);
    return 0;
}

static int invite(struct roster_act *a)
{
    const char *const *arg = a->entry->argument;
    enum roster_role role = roster_role_from(arg[1]);
    uint64_t uses, end;

    if (!pubkey_is_valid(arg[0]) || role < ROSTER_READER ||
        role > ROSTER_MEMBER || !lines_number(arg[2], ROSTER_USES_MAX, &uses) ||
        uses == 0 || !lines_number(arg[3], INT64_MAX, &end)) {
        return err_set(a->e, P2P_EINVAL, "this is no invitation");
    }
    if (is_key_taken(a->r, arg[0])) {
        return err_set(a->e, P2P_EEXIST, "the key of the invitation is taken");
    }
    if (a->r->invite_count == ROSTER_INVITES_MAX) {
        return err_set(a->e, P2P_EFULL,
                       "a group has at most %d open invitations",
                       ROSTER_INVITES_MAX);
    }
    a->r->invites[a->r->invite_count] = (struct roster_invite){
        .role = role, .uses = (unsigned)uses, .end = (int64_t)end};
    memcpy(a->r->invites[a->r->invite_count++].key, arg[0], PUBKEY_SIZE);
    return 0;
}

static int uninvite(struct roster_act *a)
{
    int i = invite_at(a->r, a->entry->argument[0]);

    if (i < 0) {
        return err_set(a->e, P2P_ENOENT, "this invitation is over");
    }
    a->r->invites[i] = a->r->invites[--a->r->invite_count];
    return 0;
}

static int meet(struct roster_act *a)
{
    const char *const *arg = a->entry->argument;
    struct roster_place *p = &a->r->place;
    int i;

    for (i = 1; i < ENTRY_ARGUMENTS && arg[i] != NULL; i++) {
        if (strlen(arg[i]) >= ROSTER_ADDRESS_MAX || arg[i][0] == '\0') {
            return err_set(a->e, P2P_EINVAL, "this is no address");
        }
    }
    if (!lines_is_hex(arg[0], CARD_HASH_SIZE - 1)) {
        return err_set(a->e, P2P_EINVAL, "this is no tracker");
    }
    clear_place(p);
    memcpy(p->pin, arg[0], sizeof p->pin);
    for (i = 1; i < ENTRY_ARGUMENTS && arg[i] != NULL; i++) {
        p->addresses[i - 1] = mem_strdup(arg[i]);
    }
    return 0;
}

/* The entry that it names is the first of another history; see history.h. */
static int settle(struct roster_act *a)
{
    return lines_is_hex(a->entry->argument[0], ENTRY_HASH_SIZE - 1)
               ? 0
               : err_set(a->e, P2P_EINVAL, "this is no entry");
}

static int end_group(struct roster_act *a)
{
    a->r->is_deleted = true;
    return 0;
}

/* ---- Which may be done ------------------------------------------------- */

/* `least`: what the signer must be; the functions decide about the rest. */
static const struct {
    enum roster_role least;
    bool is_strong; /* and must have typed the password */
    int (*run)(struct roster_act *a);
} acts[ENTRY_ACTS] = {
    [ENTRY_CREATE] = {ROSTER_NOBODY, false, create},
    [ENTRY_ADD] = {ROSTER_NOBODY, false, add},
    [ENTRY_CARD] = {ROSTER_NOBODY, false, renew_card},
    [ENTRY_ROLE] = {ROSTER_READER, false, change_role},
    [ENTRY_REMOVE] = {ROSTER_READER, false, take_out},
    [ENTRY_INVITE] = {ROSTER_ADMIN, false, invite},
    [ENTRY_UNINVITE] = {ROSTER_ADMIN, false, uninvite},
    [ENTRY_MEET] = {ROSTER_ADMIN, false, meet},
    [ENTRY_SETTLE] = {ROSTER_OWNER, true, settle},
    [ENTRY_DELETE] = {ROSTER_OWNER, true, end_group},
};

int roster_apply(struct roster *r, const struct entry *entry, struct err *e)
{
    struct roster_act a = {.r = r, .entry = entry, .e = e};
    int rv;

    if (r->is_deleted) {
        return err_set(e, P2P_ENOENT, "the group is deleted");
    }
    if (strcmp(entry->previous, r->head) != 0) {
        return err_set(e, P2P_EAGAIN, "the group has changed");
    }
    if ((entry->act == ENTRY_CREATE) != (r->count == 0)) {
        return err_set(e, P2P_EINVAL, "a group is made by its first entry");
    }
    find_signer(&a);
    if (a.rank < acts[entry->act].least ||
        (acts[entry->act].is_strong && !a.is_strong)) {
        return err_set(e, P2P_EACCES,
                       acts[entry->act].is_strong
                           ? "only an owner with the password may do that"
                           : "only admins may do that");
    }
    /* Removals ask for no password, and there are no more than members. */
    rv =
        entry->act == ENTRY_CARD
            ? 0
            : check_room(&a, a.rank, a.is_strong || entry->act == ENTRY_REMOVE);
    if (rv == 0) {
        rv = acts[entry->act].run(&a);
    }
    if (rv == 0) {
        memcpy(r->head, entry->hash, sizeof r->head);
        r->count++;
    }
    return rv;
}
