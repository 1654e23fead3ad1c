/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/groupcmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/state/task.h"
#include "engine/front/command/errand.h"
#include "engine/front/command/trackercmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/chores.h"
#include "engine/group/history/formertracker.h"
#include "engine/group/history/groupnews.h"
#include "engine/group/history/groupplace.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/profile.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "trust/chronicle.h"
#include "trust/root.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

enum {
    REMOVAL_WAIT_MS = 1000 /* that he is served while no tracker answers */
};

/* ---- A new group ------------------------------------------------------- */

int groupcmd_sign_first(struct core *c, const char *pin, const char *name,
                        const char *random, struct history *h, struct err *err)
{
    const struct profile *p = c->profile;
    int64_t now = session_time(c->session, pin);
    char *card = card_pack(profile_card(p));
    char *root = root_make(profile_key(p), random, now);
    struct entry *entry;
    int rv =
        entry_make(profile_key(p), ENTRY_NONE, now, ENTRY_CREATE,
                   (const char *const[]){name, card, profile_card_signature(p),
                                         root, random, NULL},
                   &entry, err);

    free(root);
    free(card);
    return rv < 0 ? rv : history_add(h, entry, err);
}

static int sign_first_entry(struct errand *e, struct err *err)
{
    char random[ROSTER_RANDOM_SIZE];

    random_hex(sizeof random / 2, random);
    e->history = history_new();
    return groupcmd_sign_first(e->task.core, e->pin, e->name, random,
                               e->history, err);
}

/* The user may not know that the group depends on a friend's computer. */
static void tell_host(struct errand *e)
{
    const struct core *c = e->task.core;

    for (size_t n = 0; n < session_count(c->session); n++) {
        const struct uplink *u = session_uplink(c->session, n);

        if (text_equal(uplink_known_pin(u), e->pin) &&
            uplink_owner(u) != NULL &&
            !text_equal(uplink_owner(u), profile_user(c->profile))) {
            errand_end(e, 0, _("%s's computer hosts %s."), uplink_owner(u),
                       e->name);
            return;
        }
    }
    errand_done(e);
}

static void keep_new_group(struct errand *e)
{
    if (!errand_adopt(e)) {
        return;
    }
    if (e->task.command->options & COMMAND_OPTION_HIDDEN) {
        group_set_note(e->group, "group", "hidden", "yes");
    }
    errand_certify(e, tell_host);
}

static void refuse_name(struct errand *e, const struct group *g)
{
    const struct roster_member *me = group_me(g);

    task_end(&e->task, P2P_EEXIST,
             me != NULL && me->role == ROSTER_OWNER
                 ? _("a group of this name is already yours; see 'groups'")
                 : "there is a group of this name");
}

static void create(struct errand *e)
{
    const struct group *namesake = route_group(e->task.core, e->pin, e->name);
    struct err err = {0};
    uint32_t one = 1;
    json_t *params;

    if (profile_card(e->task.core->profile) == NULL) {
        task_end(&e->task, P2P_ENOTLOGIN, NULL);
    } else if (namesake != NULL) {
        refuse_name(e, namesake);
    } else if (sign_first_entry(e, &err) < 0) {
        task_end(&e->task, err.code, err.text);
    } else {
        params = entries_pack(NULL, 0, e->history->entries, &one);
        json_object_set_new(
            params, "hidden",
            json_boolean(e->task.command->options & COMMAND_OPTION_HIDDEN));
        errand_write(e, "group.write", params, keep_new_group);
    }
}

void groupcmd_create(struct core *c, const struct command *command)
{
    struct errand *e = errand_about_group(c, command);

    if (e == NULL) {
        return;
    }
    if (e->pin[0] == '\0' && !trackercmd_is_primary_named(c)) {
        const char *pin = formertracker_find_substitute(c);

        if (pin != NULL) {
            memcpy(e->pin, pin, sizeof e->pin);
        }
    }
    if (group_find(c, command->group) != NULL) { /* it may be gone by now */
        e->next = create;
        group_sync_all(c, errand_go_on, e);
    } else { /* the entry has the tracker's time */
        errand_call(e, "server.ping", NULL, create);
    }
}

/* ---- People ------------------------------------------------------------ */

/* Go on about `whom`; with the password when an owner is touched. */
static void decide(struct errand *e, const struct roster_member *whom,
                   enum roster_role role, errand_step next)
{
    e->person = whom->card;
    if (whom->role != ROSTER_OWNER && role != ROSTER_OWNER) {
        next(e);
    } else if (!errand_may(e, ROSTER_OWNER)) {
        return;
    } else if (role != ROSTER_OWNER &&
               roster_owners(group_roster(e->group)) == 1) {
        errand_end(e, P2P_EACCES,
                   _("you are the only owner of %s: hand it over with "
                     "'transfer_group', or end it with 'delete_group'"),
                   e->task.command->group);
    } else {
        errand_unlock(e, next);
    }
}

static struct errand *begin_parting(struct core *c,
                                    const struct command *command,
                                    const struct invitation *own)
{
    struct errand *e = errand_about_group(c, command);

    if (e != NULL && own != NULL &&
        (command->number == 1 || core_is_of_screen(c, command->request))) {
        e->line = *own;
    }
    return e;
}

/* If the group meets at our own tracker, `outcome` becomes its founder's name.
 * The new owner may have a group of this name too, so only NAME@FOUNDER tells
 * them apart. Leaving forgets the group, so this comes first. */
static void note_founder(struct errand *e)
{
    char own[2 * INVITATION_HALF + 1];

    hex_encode(e->line.pin, sizeof e->line.pin, own);
    if (strncmp(group_pin(e->group), own, strlen(own)) == 0) {
        (void)snprintf(e->outcome, sizeof e->outcome, "%s",
                       chronicle_deed(group_chronicle(e->group), 0)->by->name);
    }
}

static void end_parting(struct errand *e)
{
    char *group, *move;

    if (e->outcome[0] == '\0') {
        errand_done(e);
        return;
    }
    group = mem_printf("%s@%s", e->name, e->outcome);
    move = status_inline(status_command("move_group", group, "TRACKER", NULL));
    errand_end(
        e, 0,
        _("The group still uses the tracker on this computer. To move it, a "
          "member who hosts no other \"%s\" runs 'host start'. Then the owner "
          "runs %s with the tracker address that this shows."),
        e->name, move);
    free(move);
    free(group);
}

/* `round` invitations were open before. */
static void tell_taken_out(struct errand *e)
{
    char name[TUNNEL_NAME_SIZE];

    if (e->round > 0) {
        core_warn(e->task.core, e->task.command->request, "invitations_ended",
                  group_name(e->group),
                  ngettext("Removing %s ends %u open invitation.",
                           "Removing %s ends %u open invitations.", e->round),
                  e->person.name, e->round);
    }
    if (groupplace_name(group_roster(e->group), name)) {
        const struct core *c = e->task.core;

        errand_end(
            e, 0,
            text_equal(route_owner(c, group_pin(e->group)),
                       profile_user(c->profile))
                ? _("%s is removed, but can still see your IP address.")
                : _("%s is removed, but can still see the host's IP address."),
            e->person.name);
    } else {
        errand_done(e);
    }
}

static void take_out(struct errand *e)
{
    bool is_me =
        strcmp(e->person.id, profile_user_id(e->task.core->profile)) == 0;

    e->round = (unsigned)group_roster(e->group)->invite_count;
    e->ending = end_parting;
    errand_act(e,
               &(struct act_order){.act = ENTRY_REMOVE,
                                   .argument = {e->person.id},
                                   .about = e->person.id,
                                   .key = e->master},
               is_me ? end_parting : tell_taken_out);
}

static void suspend(void *errand)
{
    struct errand *e = errand;
    struct group *g = group_find(e->task.core, e->task.command->group);

    if (!e->has_suspended && g != NULL && e->task.command->user != NULL) {
        e->has_suspended = group_suspend(g, e->task.command->user);
    }
}

static void remove_later(struct errand *e)
{
    if (route_must_defer(e->task.core, e->task.command->group,
                         e->trouble.code)) {
        suspend(e);
    }
    if (e->has_suspended) {
        errand_end(e, e->trouble.code,
                   _("%s gets nothing more from this computer. Other members "
                     "keep uploading until the tracker is told, which p2ptui "
                     "keeps trying: %s"),
                   e->task.command->user, e->trouble.text);
    } else {
        task_end(&e->task, e->trouble.code, e->trouble.text);
    }
}

static void remove_member(struct errand *e)
{
    const struct roster_member *whom;

    timer_stop(e->task.timer);
    if (e->trouble.code != 0 && !group_is_parted(e->group)) {
        remove_later(e);
        return;
    }
    if (e->has_suspended && roster_find_name(group_roster(e->group),
                                             e->task.command->user) == NULL) {
        errand_done(e); /* the chores were faster */
        return;
    }
    whom = errand_may(e, ROSTER_ADMIN) ? errand_member(e) : NULL;
    if (whom != NULL) {
        e->defer = remove_later;
        decide(e, whom, ROSTER_NOBODY, take_out);
    }
}

/* A removal is not lost to a slow tracker, also when its sender stops waiting.
 */
static void cancel_removal(struct errand *e)
{
    suspend(e);
    if (e->has_suspended) {
        e->task.note = _("the member gets nothing more from this computer, "
                         "and is removed as soon as the tracker answers");
    }
}

void groupcmd_remove_member(struct core *c, const struct command *command)
{
    struct errand *e = errand_about_group(c, command);

    if (e != NULL) {
        task_set_alarm(&e->task, REMOVAL_WAIT_MS, suspend);
        e->on_stop = cancel_removal;
        errand_view(e, remove_member);
    }
}

static void leave(struct errand *e)
{
    int code = e->trouble.code;

    if (code == 0) {
        e->defer = leave;
        note_founder(e);
        decide(e, group_me(e->group), ROSTER_NOBODY, take_out);
    } else if (code == P2P_EACCES || code == P2P_EEXIST || code == P2P_ENOENT ||
               code == P2P_EVERIFY || code == P2P_ENOTLOGIN) {
        group_set_abandoned(e->group, true);
        errand_end(e, 0,
                   _("You left %s on this computer. The others were not told: "
                     "its tracker does not accept changes."),
                   e->task.command->group);
    } else if (route_must_defer(e->task.core, e->task.command->group, code) &&
               group_me(e->group)->role < ROSTER_OWNER &&
               !group_is_damaged(e->group)) {
        chores_leave_later(e->group); /* an owner's leave needs the password */
        errand_end(e, code,
                   _("You left %s on this computer. The others count you as a "
                     "member until the tracker is told, which p2ptui keeps "
                     "trying: %s"),
                   e->task.command->group, e->trouble.text);
    } else {
        task_end(&e->task, code, e->trouble.text);
    }
}

static void on_group_to_leave(void *arg, int code, const char *text,
                              struct group *g)
{
    struct errand *e = arg;

    if (!task_resume(&e->task, 0, NULL)) {
        return;
    }
    if (code == 0 || (code == P2P_EIO && g != NULL)) { /* or damaged */
        errand_view(e, leave);
    } else if (code == P2P_EACCES) { /* a request is taken back */
        errand_write(e, "group.leave", json_pack("{s:s}", "group", e->name),
                     errand_done);
    } else {
        task_end(&e->task, code, text);
    }
}

void groupcmd_leave(struct core *c, const struct command *command,
                    const struct invitation *own)
{
    struct errand *e = begin_parting(c, command, own);

    if (e != NULL) {
        group_need(c, command->group, on_group_to_leave, e);
    }
}

static void give_role(struct errand *e, const char *id, enum roster_role role,
                      errand_step next)
{
    const struct roster_member *m = roster_find(group_roster(e->group), id);

    if (m != NULL && m->role == role) {
        next(e);
        return;
    }
    errand_act(e,
               &(struct act_order){.act = ENTRY_ROLE,
                                   .argument = {id, roster_role_word(role)},
                                   .about = id,
                                   .key = e->master},
               next);
}

static void give_named_role(struct errand *e)
{
    give_role(e, e->person.id, roster_role_from(e->task.command->text),
              errand_done);
}

static void set_role(struct errand *e)
{
    enum roster_role role = roster_role_from(
        e->task.command->text != NULL ? e->task.command->text : "");
    const struct roster_member *whom =
        errand_may(e, ROSTER_ADMIN) ? errand_member(e) : NULL;

    if (whom != NULL && role == ROSTER_NOBODY) {
        task_end(&e->task, P2P_EINVAL,
                 _("a role is reader, member, admin or owner"));
    } else if (whom != NULL) {
        decide(e, whom, role, give_named_role);
    }
}

void groupcmd_set_role(struct core *c, const struct command *command)
{
    errand_open(errand_about_group(c, command), set_role);
}

static void step_down(struct errand *e)
{
    e->ending = end_parting;
    give_role(e, profile_user_id(e->task.core->profile), ROSTER_ADMIN,
              end_parting);
}

static void make_owner(struct errand *e)
{
    give_role(e, e->person.id, ROSTER_OWNER, step_down);
}

static void transfer(struct errand *e)
{
    const struct roster_member *whom =
        errand_may(e, ROSTER_OWNER) ? errand_member(e) : NULL;

    if (whom != NULL && whom == group_me(e->group)) {
        task_end(&e->task, P2P_EINVAL,
                 _("you own the group already; name somebody else"));
    } else if (whom != NULL) {
        note_founder(e);
        decide(e, whom, ROSTER_OWNER, make_owner);
    }
}

void groupcmd_transfer(struct core *c, const struct command *command,
                       const struct invitation *own)
{
    errand_open(begin_parting(c, command, own), transfer);
}

/* ---- The group itself -------------------------------------------------- */

static void sign_end(struct errand *e)
{
    errand_act(e, &(struct act_order){.act = ENTRY_DELETE, .key = e->master},
               errand_done);
}

static void end_group(struct errand *e)
{
    if (errand_may(e, ROSTER_OWNER)) {
        errand_unlock(e, sign_end);
    }
}

void groupcmd_delete(struct core *c, const struct command *command)
{
    errand_open(errand_about_group(c, command), end_group);
}

/* An entry for each of the other histories. */
static void settle_next(struct errand *e)
{
    const char *other = group_quarrel(e->group);

    if (other == NULL) {
        errand_end(e, 0, _("%sYour history of %s is now the valid one."),
                   e->outcome, e->task.command->group);
        return;
    }
    errand_act(e,
               &(struct act_order){
                   .act = ENTRY_SETTLE, .argument = {other}, .key = e->master},
               settle_next);
}

static void settle_all(struct errand *e)
{
    groupnews_losers(e->group, json_object_get(e->result, "items"), e->outcome,
                     sizeof e->outcome);
    settle_next(e);
}

static void ask_other_files(struct errand *e, const char *cursor);

/* Only the signers are kept. A tracker that refuses its list, or does not end
 * it, must not prevent the settle. */
static void on_other_files(void *errand, int code, const char *text,
                           json_t *page)
{
    struct errand *e = errand;
    const char *next = json_string_value(json_object_get(page, "next"));
    json_t *kept = json_object_get(e->result, "items"), *row;
    size_t i;

    if (code == 0 && json_object_get(page, "removed") == NULL) {
        json_array_clear(kept);
    }
    json_array_foreach(json_object_get(page, "items"), i, row)
    {
        const char *signer = json_string_value(json_object_get(row, "signer"));

        if (signer != NULL && pubkey_is_valid(signer) &&
            json_array_size(kept) < CATALOG_FILES_MAX) {
            json_array_append_new(kept, json_pack("{s:s}", "signer", signer));
        }
    }
    if (next != NULL && ++e->round < CATALOG_FILES_MAX / JSONRPC_PAGE_MAX) {
        ask_other_files(e, next);
    } else {
        e->round = 0;
        errand_resume(e, 0, text);
    }
}

static void ask_other_files(struct errand *e, const char *cursor)
{
    route_call(e->task.core, e->task.command->group, "item.list",
               json_pack("{s:s,s:i,s:s*}", "group", e->task.command->group,
                         "limit", JSONRPC_PAGE_MAX, "cursor", cursor),
               on_other_files, e);
}

/* Afterwards the tracker does not list the files of who is out. */
static void list_other_files(struct errand *e)
{
    if (e->trouble.code != P2P_EVERIFY) {
        settle_all(e); /* it is silent, or has our history */
        return;
    }
    json_decref(e->result);
    e->result = json_pack("{s:[]}", "items");
    e->next = settle_all;
    ask_other_files(e, NULL);
}

static void settle(struct errand *e)
{
    if (!errand_may(e, ROSTER_OWNER)) {
        return;
    }
    if (group_quarrel(e->group) != NULL) {
        errand_unlock(e, list_other_files);
    } else if (group_is_parted(e->group)) {
        errand_end(e, P2P_EACCES,
                   _("only somebody who is an owner in both histories of %s "
                     "can settle this"),
                   e->task.command->group);
    } else if (e->trouble.code != 0) {
        task_end(&e->task, e->trouble.code, e->trouble.text);
    } else {
        errand_end(
            e, P2P_EINVAL,
            _("nobody shows another history of %s; there is nothing to settle"),
            e->task.command->group);
    }
}

void groupcmd_settle(struct core *c, const struct command *command)
{
    errand_view(errand_about_group(c, command), settle);
}

static void list_history(struct errand *e)
{
    rows_init(&e->rows, ROWS_HISTORY);
    for (uint32_t i = 0; i < group_roster(e->group)->count; i++) {
        const struct deed *d = chronicle_deed(group_chronicle(e->group), i);
        struct row_history *row = rows_add(&e->rows);

        row->number = i + 1;
        row->time = d->entry->time;
        row->by = mem_strdup(d->by->name);
        row->act = mem_strdup(entry_act_word(d->entry->act));
        row->text = groupnews_sentence(d);
    }
    errand_done(e);
}

void groupcmd_history(struct core *c, const struct command *command)
{
    errand_view(errand_about_group(c, command), list_history);
}
