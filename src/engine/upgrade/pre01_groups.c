/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/pre01_groups.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/front/command/groupcmd.h"
#include "engine/front/command/grouplist.h"
#include "engine/group/history/act.h"
#include "engine/group/history/certify.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/profile.h"
#include "engine/upgrade/pre01_items.h"
#include "engine/upgrade/pre01_profile.h"
#include "trust/chronicle.h"
#include "trust/history.h"
#include "trust/lines.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/twin.h"

#define CLAIM "claim" /* carried-claim: it has the pin */
#define LOGIN "login" /* carried-login: empty; it outlasts a logout */

enum {
    OLD_ID_DIGITS = 32,
    SHOWN_MAX = 300, /* bytes of a list in a notice */
};

/* One pass over the old groups. Those of a core run one after the other. */
struct pre01_round {
    struct pre01_round *later;
    struct core *core;
    char pin[SESSION_PIN_SIZE], user_id[CARD_ID_SIZE];
    json_t *kept;         /* the first answer to upgrade.groups */
    json_t *now;          /* the last one */
    bool is_first;        /* this round has fetched `kept` */
    size_t group, member; /* the next ones in `kept` */
    struct history *made; /* while the tracker takes a first entry */
    void (*cb)(void *arg);
    void *arg;
};

static void go_on(void *arg);
static void fetch(struct pre01_round *r);

static const char *field(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text != NULL ? text : "";
}

/* The element of a list in `object` that has the same `key` as `like`. */
static json_t *find_like(const json_t *object, const char *list,
                         const json_t *like, const char *key)
{
    json_t *one;
    size_t i;

    json_array_foreach(json_object_get(object, list), i, one)
    {
        if (strcmp(field(one, key), field(like, key)) == 0) {
            return one;
        }
    }
    return NULL;
}

/* ---- Files --------------------------------------------------------------- */

static char *path_of(const struct core *c, const char *name)
{
    return name == NULL ? mem_printf("%s/" PRE01_PROFILE_DIR, c->state_dir)
                        : mem_printf("%s/" PRE01_PROFILE_DIR "/carried-%s",
                                     c->state_dir, name);
}

static json_t *load(const struct core *c, const char *name)
{
    char *path = path_of(c, name);
    json_t *value = json_load_file(path, 0, NULL);

    free(path);
    return value;
}

static int save(const struct core *c, const char *name, const json_t *value,
                struct err *e)
{
    char *dir = path_of(c, NULL), *path = path_of(c, name);
    char *text = json_dumps(value, JSON_INDENT(1));
    int rv;

    (void)fd_make_dirs(dir); /* the write reports it */
    rv = profile_write_private(path, text, e);
    free(text);
    free(path);
    free(dir);
    return rv;
}

int pre01_groups_note_claim(struct core *c, const char *pin, struct err *e)
{
    json_t *claim = json_pack("{s:s}", "pin", pin);
    json_t *before = load(c, CLAIM);
    int rv = save(c, CLAIM, claim, e);

    rv = rv < 0 ? rv : before == NULL;
    json_decref(before);
    json_decref(claim);
    return rv;
}

void pre01_groups_drop_claim(const struct core *c)
{
    char *dir = path_of(c, NULL), *path = path_of(c, CLAIM);

    (void)unlink(path);
    (void)rmdir(dir); /* unless an old profile is in it */
    free(path);
    free(dir);
}

bool pre01_groups_has_had_account(const struct core *c)
{
    char *path = path_of(c, LOGIN);
    bool has = profile_identity(c->profile) != NULL || access(path, F_OK) == 0;

    free(path);
    return has;
}

/* It fails without an old profile, and when the mark is there. */
static void note_login(const struct core *c)
{
    char *path = path_of(c, LOGIN);

    if (profile_user(c->profile) != NULL) {
        (void)fd_create_file(path, "", 0, 0600);
    }
    free(path);
}

static bool has_pin(const struct core *c, const char *name, const char *pin)
{
    json_t *value = load(c, name);
    bool is_same = strcmp(field(value, "pin"), pin) == 0;

    json_decref(value);
    return is_same;
}

/* ---- Successors ---------------------------------------------------------- */

static void random_of(const json_t *old, char out[ROSTER_RANDOM_SIZE])
{
    char *text = mem_printf("successor of %s", field(old, "old_group_id"));
    char hash[ENTRY_HASH_SIZE];

    lines_hash(text, hash);
    snprintf(out, ROSTER_RANDOM_SIZE, "%.*s", ROSTER_RANDOM_SIZE - 1, hash);
    free(text);
}

/* Anybody who knows the old id can put its hash into a group of his own. But
 * the old tracker keeps the old name for the owner. */
static bool is_successor(const struct group *g, const json_t *kept,
                         const json_t *old)
{
    char random[ROSTER_RANDOM_SIZE];

    random_of(old, random);
    return g != NULL && group_me(g) != NULL &&
           text_equal(group_pin(g), field(kept, "pin")) &&
           strcmp(group_roster(g)->name, field(old, "group")) == 0 &&
           strcmp(group_roster(g)->random, random) == 0;
}

void pre01_groups_carry(struct core *c, struct group *g)
{
    const char *user_id = profile_user_id(c->profile);
    json_t *kept = user_id != NULL ? load(c, user_id) : NULL, *old;
    char *dir = path_of(c, NULL);
    size_t i;

    json_array_foreach(json_object_get(kept, "groups"), i, old)
    {
        /* The ids become names of files. */
        if (is_successor(g, kept, old) &&
            lines_is_hex(field(kept, "old_user_id"), OLD_ID_DIGITS) &&
            lines_is_hex(field(old, "old_group_id"), OLD_ID_DIGITS)) {
            pre01_items_carry(c, dir, field(kept, "old_user_id"),
                              field(old, "old_group_id"), g);
        }
    }
    free(dir);
    json_decref(kept);
}

/* ---- Steps: each returns true when it calls go_on() ---------------------- */

static json_t *old_group(const struct pre01_round *r)
{
    return json_array_get(json_object_get(r->kept, "groups"), r->group);
}

static bool is_over(const struct pre01_round *r)
{
    return r->core->is_stopping || r->core->session == NULL ||
           r->core->known == NULL ||
           !text_equal(profile_user_id(r->core->profile), r->user_id);
}

static void report(const struct pre01_round *r, int code, const char *text)
{
    const char *name = field(old_group(r), "group");

    if (code != 0 && code != P2P_ECANCELED) {
        core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                    _("The upgrade of %s is not finished, and is tried again "
                      "at the next start: %s"),
                    name[0] != '\0' ? name : _("your groups"),
                    text != NULL ? text : _(err_text(code)));
    }
}

/* Takes `word`. A list that is full ends with dots. */
static void append(char **list, char *word)
{
    char *before = *list;

    if (before == NULL) {
        *list = mem_strdup(word);
    } else if (strlen(before) < SHOWN_MAX) {
        *list = mem_printf(
            "%s, %s%s", before, word,
            strlen(before) + strlen(word) + 2 < SHOWN_MAX ? "" : " ...");
        free(before);
    }
    free(word);
}

static void show_members(const struct pre01_round *r)
{
    char *list = NULL;
    json_t *member;
    size_t i;

    json_array_foreach(json_object_get(old_group(r), "members"), i, member)
    {
        if (roster_role_from(field(member, "role")) != ROSTER_NOBODY) {
            append(&list, mem_printf("%.64s (%s)", field(member, "user"),
                                     field(member, "role")));
        }
    }
    core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                _("%s is back. Its old members are added as they log in, "
                  "unchecked until you 'compare'. The tracker names: %s"),
                field(old_group(r), "group"), list != NULL ? list : "-");
    free(list);
}

static void show_items_of_others(const struct pre01_round *r)
{
    char *dir = path_of(r->core, NULL), *list = NULL;
    json_t *item;
    size_t i;

    json_array_foreach(json_object_get(old_group(r), "items"), i, item)
    {
        if (!pre01_profile_has_item(dir, field(item, "hash"))) {
            append(&list, mem_printf("%.240s", field(item, "name")));
        }
    }
    if (list != NULL) {
        core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                    _("These items of %s come back only if a member who holds "
                      "them logs in: %s"),
                    field(old_group(r), "group"), list);
    }
    free(list);
    free(dir);
}

static void show_lost_groups(const struct pre01_round *r)
{
    char *dir = path_of(r->core, NULL);
    json_t *lost = pre01_profile_groups(dir), *one;
    const char *name;
    size_t i;

    json_array_foreach(json_object_get(r->kept, "groups"), i, one)
    {
        json_object_del(lost, field(one, "group"));
    }
    json_object_foreach(lost, name, one)
    {
        core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                    _("Your items of %s are not carried over: you were no "
                      "longer a member. The files stay where they are."),
                    name);
    }
    json_decref(lost);
    free(dir);
}

static void on_created(void *arg, int code, const char *text, json_t *result)
{
    struct pre01_round *r = arg;

    (void)result;
    report(r, code, text);
    if (code != 0 || is_over(r)) {
        r->group++;
        go_on(r);
        return;
    }
    group_adopt(r->core, r->pin, r->made);
    r->made = NULL;
    show_members(r);
    show_items_of_others(r);
    r->group++;
    fetch(r); /* the tracker tells those who wait */
}

static bool create(struct pre01_round *r)
{
    char random[ROSTER_RANDOM_SIZE];
    struct err e = {0};
    uint32_t one = 1;

    random_of(old_group(r), random);
    history_free(r->made);
    r->made = history_new();
    if (groupcmd_sign_first(r->core, r->pin, field(old_group(r), "group"),
                            random, r->made, &e) < 0) {
        report(r, e.code, e.text);
        return false;
    }
    session_write(r->core->session, r->pin, "group.write",
                  entries_pack(NULL, 0, r->made->entries, &one), on_created, r);
    return true;
}

/* A request that is withdrawn or rejected is not made again. */
static void on_asked(void *arg, int code, const char *text, json_t *result)
{
    struct pre01_round *r = arg;
    struct err e = {0};

    (void)result;
    if (code == 0 || code == P2P_EEXIST) {
        json_object_set_new(old_group(r), "has_asked", json_true());
        report(r, save(r->core, r->user_id, r->kept, &e), e.text);
    } else {
        report(r, code, text);
    }
    if (!is_over(r)) {
        grouplist_refresh(r->core->lists);
    }
    r->group++;
    go_on(r);
}

static void ask(struct pre01_round *r, const char *first_entry)
{
    const json_t *old = old_group(r);
    char consent[PUBKEY_SIGNATURE_MAX];

    entry_sign_consent(profile_key(r->core->profile), first_entry, r->user_id,
                       consent);
    session_write(r->core->session, r->pin, "group.join",
                  json_pack("{s:s,s:s,s:s}", "group", field(old, "group"),
                            "consent", consent, "message",
                            field(old, "message")),
                  on_asked, r);
}

static bool enter(struct pre01_round *r, const json_t *now)
{
    const json_t *old = old_group(r);
    const char *first_entry = field(now, "first_entry");

    if (first_entry[0] == '\0' && text_equal(field(old, "role"), "owner")) {
        return create(r);
    }
    if (first_entry[0] == '\0' && r->cb != NULL) {
        core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                    _("%s and its files come back after its owner %s has "
                      "logged in with this version."),
                    field(old, "group"), field(old, "owner"));
    }
    if (json_is_true(json_object_get(now, "may_ask")) &&
        json_object_get(old, "has_asked") == NULL) {
        if (r->is_first &&
            roster_role_from(field(old, "role")) != ROSTER_NOBODY) {
            core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                        _("%s and its files come back as soon as its owner %s "
                          "or an admin is online."),
                        field(old, "group"), field(old, "owner"));
        }
        ask(r, first_entry);
        return true;
    }
    return false;
}

/* After an addition the same member is looked at again, for his role. */
static void on_acted(void *arg, int code, const char *text, struct group *g)
{
    struct pre01_round *r = arg;

    if (code != 0) {
        report(r, code, text);
        r->member++;
    }
    if (!is_over(r) && code == 0) {
        certify_members(r->core, g, go_on, r);
    } else {
        go_on(r);
    }
}

/* Has the history a deed of this kind about somebody of this name? */
static bool has_deed(const struct group *g, enum entry_act act,
                     const char *name)
{
    for (uint32_t i = 0; i < group_roster(g)->count; i++) {
        const struct deed *d = chronicle_deed(group_chronicle(g), i);

        if (d->entry->act == act && d->about != NULL &&
            twin_equal(d->about->name, name)) {
            return true;
        }
    }
    return false;
}

static bool add(struct pre01_round *r, struct group *g, const json_t *old,
                json_t *request)
{
    const char *text, *signature, *consent;
    bool is_reader = text_equal(field(old, "role"), "reader");
    struct card card;
    char *packed;

    if (json_unpack(request, "[s,s,s]", &text, &signature, &consent) < 0 ||
        card_read(text, signature, &card, NULL) < 0 ||
        !twin_equal(card.name, field(old, "user"))) {
        return false;
    }
    group_set_note(g, "unchecked", card.id, card.name);
    packed = card_pack(&card);
    act_start(g,
              &(struct act_order){.act = ENTRY_ADD,
                                  .argument = {packed, signature, consent,
                                               is_reader ? "reader" : "member"},
                                  .about = card.id},
              on_acted, r);
    free(packed);
    return true;
}

/* Each old place is given once: what was decided since then stands. */
static bool restore(struct pre01_round *r, struct group *g, const json_t *old,
                    const json_t *now)
{
    const char *name = field(old, "user");
    enum roster_role role = roster_role_from(field(old, "role"));
    const struct roster_member *m = roster_find_name(group_roster(g), name);

    if (m == NULL) {
        return role != ROSTER_NOBODY && json_object_get(now, "request") &&
               !has_deed(g, ENTRY_REMOVE, name) &&
               add(r, g, old, json_object_get(now, "request"));
    }
    if (role != ROSTER_ADMIN || m->role != ROSTER_MEMBER ||
        group_me(g)->role != ROSTER_OWNER ||
        !text_equal(m->card.id, field(now, "user_id")) ||
        has_deed(g, ENTRY_ROLE, name) || has_deed(g, ENTRY_REMOVE, name)) {
        return false;
    }
    act_start(g,
              &(struct act_order){.act = ENTRY_ROLE,
                                  .argument = {m->card.id, "admin"},
                                  .about = m->card.id},
              on_acted, r);
    return true;
}

static bool visit(struct pre01_round *r)
{
    const json_t *old = old_group(r);
    const json_t *now = find_like(r->now, "groups", old, "old_group_id");
    const json_t *members = json_object_get(old, "members");
    struct group *g = route_group(r->core, r->pin, field(old, "group"));

    if (g == NULL) {
        return now != NULL && enter(r, now);
    }
    if (!is_successor(g, r->kept, old) || group_me(g)->role < ROSTER_ADMIN ||
        !has_pin(r->core, CLAIM, r->pin)) {
        members = NULL;
    }
    for (; r->member < json_array_size(members); r->member++) {
        const json_t *member = json_array_get(members, r->member);

        if (restore(r, g, member, find_like(now, "members", member, "user"))) {
            return true;
        }
    }
    pre01_groups_carry(r->core, g);
    return false;
}

/* ---- Rounds -------------------------------------------------------------- */

static void end(struct pre01_round *r)
{
    struct core *c = r->core;

    c->first_rounds = r->later;
    if (r->later != NULL) {
        fetch(r->later);
    }
    if (r->cb != NULL) {
        r->cb(r->arg);
    }
    history_free(r->made);
    json_decref(r->kept);
    json_decref(r->now);
    free(r);
}

static void go_on(void *arg)
{
    struct pre01_round *r = arg;

    for (; !is_over(r) && old_group(r) != NULL; r->group++, r->member = 0) {
        if (visit(r)) {
            return;
        }
    }
    end(r);
}

static void on_fetched(void *arg, int code, const char *text, json_t *result)
{
    struct pre01_round *r = arg;
    struct err e = {0};

    if (code != 0 || is_over(r) || !json_is_object(result)) {
        report(r, code == P2P_ENOENT || r->cb == NULL ? 0 : code, text);
        end(r);
        return;
    }
    json_decref(r->now);
    r->now = json_incref(result);
    if (r->kept == NULL && (r->kept = load(r->core, r->user_id)) == NULL) {
        r->kept = json_deep_copy(result);
        r->is_first = true;
        json_object_set_new(r->kept, "pin", json_string(r->pin));
        report(r, save(r->core, r->user_id, r->kept, &e), e.text);
        show_lost_groups(r);
    }
    if (e.code < 0 || strcmp(field(r->kept, "pin"), r->pin) != 0) {
        end(r);
    } else {
        group_sync_all(r->core, go_on, r);
    }
}

static void fetch(struct pre01_round *r)
{
    if (is_over(r)) {
        end(r);
    } else {
        session_call_to(r->core->session, r->pin, "upgrade.groups", NULL,
                        on_fetched, r);
    }
}

static bool is_old_tracker(const struct core *c, const char *pin)
{
    char *dir = path_of(c, NULL);
    bool is_old = has_pin(c, CLAIM, pin) || pre01_profile_has_tracker(dir, pin);

    free(dir);
    return is_old;
}

void pre01_groups_run(struct core *c, const char *pin, void (*cb)(void *arg),
                      void *arg)
{
    struct pre01_round **at = &c->first_rounds, *r;
    bool is_due = pin != NULL && profile_deposit(c->profile, pin) != NULL &&
                  is_old_tracker(c, pin);

    note_login(c);
    for (; *at != NULL; at = &(*at)->later) {
        /* One that has not begun will see all that is new. */
        is_due &= cb != NULL || at == &c->first_rounds ||
                  strcmp((*at)->pin, pin != NULL ? pin : "") != 0;
    }
    if (!is_due) {
        if (cb != NULL) {
            cb(arg);
        }
        return;
    }
    r = *at = mem_calloc(1, sizeof *r);
    r->core = c;
    r->cb = cb;
    r->arg = arg;
    snprintf(r->pin, sizeof r->pin, "%s", pin);
    snprintf(r->user_id, sizeof r->user_id, "%s", profile_user_id(c->profile));
    if (c->first_rounds == r) {
        fetch(r);
    }
}
