/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/invitecmd.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/random.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/login.h"
#include "engine/front/command/errand.h"
#include "engine/front/command/trackercmd.h"
#include "engine/group/history/groupplace.h"
#include "engine/local/profile/profile.h"
#include "trust/chronicle.h"
#include "trust/invitation.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    INVITE_USUAL = 7 * 24 * 3600, /* seconds that one is good for */
    INVITE_LONGEST = 3650 * 24 * 3600,
    INVITE_ID = 8,      /* digits of its hash that people see */
    INVITE_NUMBER = 24, /* bytes of a number as text */
};

static void public_half(const struct invitation *line, char out[PUBKEY_SIZE])
{
    struct key *k = invitation_key(line->secret);

    pubkey_of(k, out);
    key_free(k);
}

/* ---- Making ------------------------------------------------------------ */

const char *invitecmd_ways_out(void)
{
    return _("You can also let a friend start a tracker for the group ('host "
             "ask'), or move it to one elsewhere with 'move_group'.");
}

const char *invitecmd_dht_news(void)
{
    return _("Friends find you via BitTorrent's public DHT, which sees your "
             "address.");
}

/* Add those addresses of the roster that reach at least this far. */
static void add_known_places(struct errand *e, const struct roster *r,
                             enum ipscope least)
{
    char *const *known = r->place.addresses;
    struct invitation *line = &e->line;

    for (int i = 0; i < ROSTER_ADDRESSES_MAX && known[i] != NULL &&
                    line->tracker_count < INVITATION_HOSTS;
         i++) {
        struct contact *next = &line->trackers[line->tracker_count];

        line->tracker_count += contact_parse(known[i], next, NULL) == 0 &&
                               invitation_scope(next->host) >= least &&
                               !tunnel_is_name(next->host);
    }
}

static bool has_address(const struct invitation *line, const struct contact *at)
{
    for (int i = 0; i < line->tracker_count; i++) {
        if (contact_same_place(&line->trackers[i], at)) {
            return true;
        }
    }
    return false;
}

/* The session uses the address that answers first, usually a private one.
 * Add a public one from the tracker list if the invitation has none. */
static void add_public_address(struct errand *e)
{
    const struct session *s = e->task.core->session;
    struct invitation *line = &e->line;

    for (size_t i = 0;
         i < session_count(s) && line->tracker_count < INVITATION_HOSTS &&
         invitation_reach(line) != IPSCOPE_FAR;
         i++) {
        const struct uplink *u = session_uplink(s, i);
        const struct contact *at = uplink_contact(u);

        if (text_equal(uplink_known_pin(u), e->pin) &&
            uplink_problem(u) == NULL && !session_is_guess(s, i) &&
            invitation_scope(at->host) == IPSCOPE_FAR &&
            !tunnel_is_name(at->host) && !has_address(line, at)) {
            line->trackers[line->tracker_count++] = *at;
        }
    }
}

/* Take the names in the DHT out of the line. `last` gets the last one. */
static void drop_names(struct invitation *line, char last[TUNNEL_NAME_SIZE])
{
    int count = 0;

    for (int i = 0; i < line->tracker_count; i++) {
        if (tunnel_is_name(line->trackers[i].host)) {
            memcpy(last, line->trackers[i].host, TUNNEL_NAME_SIZE);
        } else {
            line->trackers[count++] = line->trackers[i];
        }
    }
    line->tracker_count = count;
}

/* We may reach the tracker at a private address or by an earlier name, while
 * a group's history has what everybody needs. */
static void complete_line(struct errand *e)
{
    const struct roster *r = groupplace_source(e->task.core, e->group);
    const bool meets_there = r != NULL && text_equal(r->place.pin, e->pin);
    const char *dialed = session_dht_name(e->task.core->session, e->pin);
    char name[TUNNEL_NAME_SIZE] = "";

    drop_names(&e->line, name);
    if (dialed != NULL) {
        snprintf(name, sizeof name, "%s", dialed);
    }
    if (meets_there && e->line.tracker_count == 0) {
        add_known_places(e, r, IPSCOPE_LINK);
    } else if (meets_there && invitation_reach(&e->line) != IPSCOPE_FAR) {
        add_known_places(e, r, IPSCOPE_FAR);
    }
    add_public_address(e);
    if ((meets_there && groupplace_name(r, name)) || name[0] != '\0') {
        invitation_add_name(&e->line, name);
        core_add_field(&e->rows, "dht", "DHT", "published");
        core_add_field(&e->rows, "dht_news", _("Note"), invitecmd_dht_news());
    }
}

/* Of another computer's tracker only the addresses are known. */
static void add_reach(struct errand *e)
{
    enum ipscope scope = invitation_reach(&e->line);
    char *text;

    core_add_field(&e->rows, "reach", _("Reach"),
                   scope == IPSCOPE_FAR    ? "everywhere"
                   : scope == IPSCOPE_SELF ? "computer"
                                           : "home");
    if (scope == IPSCOPE_FAR) {
        return;
    }
    core_add_field(
        &e->rows, "limit", _("Limit"),
        scope == IPSCOPE_SELF
            ? _("Only people at this computer can join yet.")
            : _("This invitation works only in the tracker's own network."));
    text = mem_printf(
        _("%s is a private address. If the tracker has a public "
          "one, switch to it with 'tracker add' and 'tracker use'. %s"),
        e->line.trackers[0].host, invitecmd_ways_out());
    core_add_field(&e->rows, "advice", _("What to do"), text);
    free(text);
}

static void name_tracker(struct errand *e)
{
    const struct session *s = e->task.core->session;
    uint8_t pin[CONTACT_PIN_SIZE] = {0};

    (void)hex_decode(e->pin, pin, sizeof pin);
    if (e->line.tracker_count > 0 &&
        memcmp(e->line.pin, pin, sizeof e->line.pin) == 0) {
        return; /* it is at this computer */
    }
    memcpy(e->line.pin, pin, sizeof e->line.pin);
    (void)contact_parse(session_address_at(s, e->pin), &e->line.trackers[0],
                        NULL);
    e->line.tracker_count = 1 + session_others(s, e->pin, e->line.trackers + 1,
                                               INVITATION_HOSTS - 1);
    rows_close(&e->rows);
    rows_init(&e->rows, ROWS_FIELDS);
    complete_line(e);
    add_reach(e);
}

static void tell_line(struct errand *e)
{
    char key[PUBKEY_SIZE], text[INVITATION_MAX], id[INVITE_ID + 1] = "";
    uint8_t hash[ENTRY_HASH_SIZE / 2];
    const struct deed *d;

    public_half(&e->line, key);
    d = chronicle_invitation(group_chronicle(e->group), key);
    if (d == NULL) {
        task_end(&e->task, P2P_EAGAIN, _("the group has changed"));
        return;
    }
    (void)hex_decode(d->entry->hash, hash, sizeof hash);
    memcpy(e->line.entry, hash, sizeof e->line.entry);
    memcpy(id, d->entry->hash, INVITE_ID);
    invitation_write(&e->line, text);
    core_add_field(&e->rows, "line", _("Invitation"), text);
    core_add_field(&e->rows, "id", _("Id"), id);
    core_add_field(&e->rows, "group", _("Group"), e->task.command->group);
    core_add_field(&e->rows, "role", _("Role"), d->entry->argument[1]);
    core_add_field(&e->rows, "uses", _("Good for"), d->entry->argument[2]);
    core_add_field(&e->rows, "until", _("Until"), d->entry->argument[3]);
    mem_wipe(text, sizeof text);
    e->answer(e);
}

static void make(struct errand *e)
{
    const struct command *c = e->task.command;
    const char *role = c->text != NULL ? c->text : "member";
    char key[PUBKEY_SIZE], uses[INVITE_NUMBER], end[INVITE_NUMBER];

    if (!errand_may(e, ROSTER_ADMIN)) {
        return;
    }
    if (c->number < 0 || c->number > ROSTER_USES_MAX || c->seconds < 0 ||
        c->seconds > INVITE_LONGEST ||
        (strcmp(role, "member") != 0 && strcmp(role, "reader") != 0)) {
        errand_end(e, P2P_EINVAL,
                   _("an invitation is for 1 to %d members or readers, and for "
                     "ten years at most; make another one for more"),
                   ROSTER_USES_MAX);
        return;
    }
    name_tracker(e);
    random_fill(e->line.secret, sizeof e->line.secret);
    public_half(&e->line, key);
    snprintf(uses, sizeof uses, "%" PRId64, c->number > 0 ? c->number : 1);
    snprintf(end, sizeof end, "%" PRId64,
             session_time(e->task.core->session, e->pin) +
                 (c->seconds > 0 ? c->seconds : INVITE_USUAL));
    errand_act(e,
               &(struct act_order){.act = ENTRY_INVITE,
                                   .argument = {key, role, uses, end}},
               tell_line);
}

void invitecmd_make(struct core *c, const struct command *command,
                    const struct invitation *own, const struct rows *reach,
                    void (*answer)(struct errand *e))
{
    struct errand *e = errand_about_group(c, command);

    if (e == NULL) {
        return;
    }
    e->answer = answer;
    if (own != NULL) {
        e->line = *own;
        e->line.is_tracker = false;
        rows_copy(&e->rows, reach);
    }
    errand_open(e, make);
}

/* ---- Those that are open ----------------------------------------------- */

static const struct deed *making_of(const struct group *g, int n)
{
    return chronicle_invitation(group_chronicle(g),
                                group_roster(g)->invites[n].key);
}

static void list(struct errand *e)
{
    const struct roster *r = group_roster(e->group);

    rows_init(&e->rows, ROWS_INVITES);
    for (int i = 0; i < r->invite_count; i++) {
        const struct deed *d = making_of(e->group, i);
        struct row_invite *row = rows_add(&e->rows);

        row->id = mem_strndup(d->entry->hash, INVITE_ID);
        row->by = mem_strdup(d->by->name);
        row->role =
            r->invites[i].role == ROSTER_READER ? GROUP_READER : GROUP_MEMBER;
        row->uses = r->invites[i].uses;
        row->made = d->entry->time;
        row->until = r->invites[i].end;
    }
    errand_done(e);
}

void invitecmd_list(struct core *c, const struct command *command)
{
    errand_view(errand_about_group(c, command), list);
}

static void end_next(struct errand *e)
{
    const struct roster *r = group_roster(e->group);
    const char *id = e->task.command->text;

    if (!errand_may(e, ROSTER_ADMIN)) {
        return;
    }
    for (int i = 0; i < r->invite_count && e->round < ROSTER_INVITES_MAX; i++) {
        if (id == NULL ||
            strncmp(making_of(e->group, i)->entry->hash, id, INVITE_ID) == 0) {
            e->round++;
            errand_act(e,
                       &(struct act_order){.act = ENTRY_UNINVITE,
                                           .argument = {r->invites[i].key}},
                       end_next);
            return;
        }
    }
    if (e->round == 0) {
        task_end(
            &e->task, P2P_ENOENT,
            _("there is no such open invitation; 'invites GROUP' shows all"));
    } else {
        errand_done(e);
    }
}

void invitecmd_end(struct core *c, const struct command *command)
{
    errand_open(errand_about_group(c, command), end_next);
}

/* ---- Coming in --------------------------------------------------------- */

static const char *over(void)
{
    return _("This invitation is no longer valid. Ask the friend who sent it "
             "for a new one.");
}

static void tell_joined(struct errand *e)
{
    mem_set_string(&e->task.command->group, group_name(e->group));
    core_add_field(&e->rows, "group", _("Group"), e->task.command->group);
    errand_end(e, 0, _("You are in \"%s\" as %s."),
               group_roster(e->group)->name,
               profile_user(e->task.core->profile));
}

static void sign_myself_in(struct errand *e, enum roster_role role)
{
    const struct profile *p = e->task.core->profile;
    char consent[PUBKEY_SIGNATURE_MAX], named[CARD_ID_SIZE];
    struct key *k = invitation_key(e->line.secret);
    char *card = card_pack(profile_card(p));
    struct act_order order = {
        .act = ENTRY_ADD,
        .argument = {card, profile_card_signature(p), consent,
                     roster_role_word(role)},
        .about = profile_user_id(p),
        .key = k,
        .invitation = named,
    };

    hex_encode(e->line.entry, sizeof e->line.entry, named);
    entry_sign_consent(profile_key(p), group_roster(e->group)->group,
                       order.about, consent);
    errand_act(e, &order, tell_joined);
    key_free(k);
    free(card);
}

/* What this computer knows of the group counts, when it is more. */
static void come_in(struct errand *e)
{
    const struct roster_invite *open;
    const struct group *namesake;
    char key[PUBKEY_SIZE];

    if (!errand_adopt(e)) {
        return;
    }
    namesake = route_group(e->task.core, e->pin, e->name);
    if (namesake != NULL && namesake != e->group) {
        errand_end(e, P2P_EEXIST,
                   _("you are in another group called %s; leave that first"),
                   e->task.command->group);
        return;
    }
    group_set_abandoned(e->group, false);
    public_half(&e->line, key);
    open = roster_find_invite(group_roster(e->group), key);
    if (group_me(e->group) != NULL) {
        tell_joined(e);
    } else if (open == NULL) {
        task_end(&e->task, P2P_EACCES, over());
    } else {
        /* The group may have moved since the line was made. */
        groupplace_follow(e->task.core, group_roster(e->group), e->name);
        sign_myself_in(e, open->role);
    }
}

static void on_account(void *arg, int code, const char *text, struct rows *note)
{
    struct errand *e = arg;

    if (code == 0 && note != NULL && note->kind == ROWS_FIELDS) {
        rows_copy(&e->rows, note);
    } else {
        rows_init(&e->rows, ROWS_FIELDS);
    }
    errand_resume(e, code, text);
}

static void add_people(struct rows *rows, const struct roster *r)
{
    struct buf names;

    buf_init(&names, (size_t)ROSTER_MEMBERS_MAX * (CARD_NAME_SIZE + 1));
    for (uint32_t i = 0; i < r->member_count; i++) {
        buf_printf(&names, "%s%s", i > 0 ? "\n" : "", r->members[i].card.name);
    }
    buf_append(&names, "", 1);
    core_add_field(rows, "people", _("Members"),
                   (const char *)buf_head(&names));
    buf_close(&names);
}

static void describe(struct errand *e, const struct deed *d)
{
    json_t *newest = json_object_get(e->result, "newest");
    const char *name = json_string_value(json_object_get(newest, "name"));

    rows_init(&e->rows, ROWS_FIELDS);
    core_add_field(&e->rows, "tracker", _("Tracker"),
                   session_address_at(e->task.core->session, e->pin));
    core_add_field(&e->rows, "group", _("Group"), e->history->roster->name);
    core_add_field(&e->rows, "by", _("By"), d->by->name);
    core_add_field(&e->rows, "role", _("Role"), d->entry->argument[1]);
    add_people(&e->rows, e->history->roster);
    core_add_number(&e->rows, "files", _("Files"),
                    (uint64_t)core_json_integer(e->result, "files"));
    if (name != NULL) {
        core_add_field(&e->rows, "newest", _("Newest file"), name);
        core_add_number(&e->rows, "newest_size", _("Size"),
                        (uint64_t)core_json_integer(newest, "size"));
    }
    errand_done(e);
}

/* The line names its entry, so this is no older and no other history. */
static void check_line(struct errand *e)
{
    const struct roster *r = e->history->roster;
    const char *me = profile_user_id(e->task.core->profile);
    struct chronicle *chronicle = chronicle_new(e->history);
    char key[PUBKEY_SIZE], named[CARD_ID_SIZE];
    const struct deed *d;

    public_half(&e->line, key);
    hex_encode(e->line.entry, sizeof e->line.entry, named);
    d = chronicle_invitation(chronicle, key);
    if (d == NULL || strncmp(d->entry->hash, named, sizeof named - 1) != 0) {
        errand_end(e, P2P_EVERIFY,
                   _("The tracker at %s is not the one that your invitation "
                     "names. Nothing was sent. Tell the friend who sent it."),
                   session_address_at(e->task.core->session, e->pin));
    } else if (r->is_deleted || (roster_find_invite(r, key) == NULL &&
                                 (me == NULL || roster_find(r, me) == NULL))) {
        task_end(&e->task, P2P_EACCES, over());
    } else if (e->task.command->kind == COMMAND_INVITATION) {
        describe(e, d);
    } else {
        e->next = come_in;
        login_ensure(e->task.core, e->pin, e->task.command, on_account, e);
    }
    chronicle_free(chronicle);
}

static void read_group(struct errand *e)
{
    char named[CARD_ID_SIZE];

    hex_encode(e->line.entry, sizeof e->line.entry, named);
    errand_read(e, json_pack("{s:s}", "invite", named), check_line);
}

int invitecmd_read(const char *text, struct invitation *out, struct err *e)
{
    if (text == NULL || invitation_find(text, out, NULL) < 0) {
        return err_set(e, P2P_EINVAL, "%s",
                       _("This invitation is incomplete or mistyped. Copy the "
                         "whole message again."));
    }
    if (out->is_tracker) {
        return err_set(e, P2P_EINVAL, "%s",
                       _("This address names a tracker, not a group. Ask a "
                         "member for an invitation."));
    }
    return 0;
}

/* ---- A tracker's address in place of an invitation ----------------------- */

/* Without `pin` the tracker becomes the primary. */
static void visit_tracker(struct errand *e, char *pin, errand_step next)
{
    const struct command *command = e->task.command;
    struct contact at;

    e->next = next;
    if (e->line.is_tracker) {
        trackercmd_visit(e->task.core, &e->line, command->request, pin,
                         errand_resume, e);
    } else {
        (void)contact_parse(command->text, &at, NULL);
        trackercmd_visit_address(e->task.core, &at, pin, errand_resume, e);
    }
}

static void tell_account(struct errand *e)
{
    struct core *c = e->task.core;
    struct err err = {0};

    if (trackercmd_keep_primary(c, &err) < 0) {
        task_end(&e->task, err.code, err.text);
        return;
    }
    errand_end(e, 0,
               _("You are %s at the tracker %s. Now ask to join a group: "
                 "'p2ptui join_group GROUP'."),
               profile_user(c->profile), session_tracker(c->session));
}

/* `join_group` asks at the primary. That changes only after the login, which
 * may fail. */
static void use_tracker(struct errand *e)
{
    visit_tracker(e, NULL, tell_account);
}

static void enter_tracker(struct errand *e)
{
    e->next = use_tracker;
    login_ensure(e->task.core, e->pin, e->task.command, on_account, e);
}

static bool names_tracker(const struct errand *e)
{
    const char *text = e->task.command->text;

    return e->line.is_tracker ||
           (text != NULL &&
            contact_parse(text, &(struct contact){0}, NULL) == 0);
}

void invitecmd_follow(struct core *c, const struct command *command)
{
    struct errand *e = errand_new(c, command);
    struct err err = {0};

    if (invitecmd_read(command->text, &e->line, &err) == 0) {
        e->next = read_group;
        trackercmd_visit(c, &e->line, command->request, e->pin, errand_resume,
                         e);
    } else if (names_tracker(e) && command->kind == COMMAND_JOIN) {
        visit_tracker(e, e->pin, enter_tracker);
    } else {
        core_refuse(c, command->request, err.code, err.text,
                    names_tracker(e) ? "sign_up" : NULL);
        task_free(&e->task);
    }
}
