/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/requestcmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/front/command/errand.h"
#include "engine/front/command/grouplist.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "trust/chronicle.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/twin.h"

enum { ALL_RIGHT = (1 << NUMBERS_COUNT) - 1 };

static json_t *name_group(const struct errand *e)
{
    return json_pack("{s:s}", "group", e->name);
}

static void tell_numbers(struct errand *e)
{
    if (e->rows.kind == ROWS_NONE) {
        rows_init(&e->rows, ROWS_FIELDS);
    }
    core_add_field(&e->rows, "numbers", _("Numbers"), e->numbers);
    errand_done(e);
}

/* ---- Asking ------------------------------------------------------------ */

/* The numbers that I read out must be of the group that I consented to, not of
 * one that the tracker shows later. */
static json_t *load_asked(const struct errand *e)
{
    return group_load_notes(e->task.core->profile, e->person.id, NULL);
}

static void remember_asked(struct errand *e)
{
    json_t *asked = load_asked(e);

    json_object_set_new(asked, e->task.command->group, json_string(e->numbers));
    jsonrow_put(profile_db(e->task.core->profile), PROFILEDB_NOTES,
                e->person.id, asked);
    tell_numbers(e);
}

static void on_asked(struct errand *e)
{
    const struct roster *r = e->history->roster;

    rows_init(&e->rows, ROWS_FIELDS);
    core_add_field(&e->rows, "group", _("Group"), r->name);
    core_add_field(&e->rows, "owner", _("Owner"),
                   roster_first_owner(r)->card.name);
    errand_numbers(e, r->group, remember_asked);
}

static void ask(struct errand *e)
{
    const struct profile *p = e->task.core->profile;
    const struct roster *r = e->history->roster;
    const struct group *mine = route_group(e->task.core, e->pin, e->name);
    char consent[PUBKEY_SIGNATURE_MAX];

    if (profile_card(p) == NULL) {
        task_end(&e->task, P2P_ENOTLOGIN, NULL);
    } else if (!twin_equal(r->name, e->name)) {
        task_end(&e->task, P2P_EVERIFY,
                 _("the tracker shows another group than you asked for"));
    } else if (mine != NULL) {
        errand_end(e, P2P_EEXIST, _("you are in %s already"), group_name(mine));
    } else if (roster_find(r, profile_user_id(p)) != NULL) {
        if (errand_adopt(e)) { /* it was left on this computer alone */
            group_set_abandoned(e->group, false);
            errand_end(e, P2P_EEXIST, _("you are in %s already"),
                       e->task.command->group);
        }
    } else {
        e->person = *profile_card(p);
        entry_sign_consent(profile_key(p), r->group, e->person.id, consent);
        errand_write(e, "group.join",
                     json_pack("{s:s,s:s,s:s*}", "group", r->name, "consent",
                               consent, "message", e->task.command->text),
                     on_asked);
    }
}

static void read_history(struct errand *e)
{
    errand_read(e, name_group(e), ask);
}

/* The group's name in NFC, or in NFD if it is that already; free(). */
static char *other_form(const struct errand *e)
{
    char *name = spelling_composed(e->name);

    if (strcmp(name, e->name) == 0) {
        free(name);
        name = spelling_decomposed(e->name);
    }
    return name;
}

static void on_probed(void *arg, int code, const char *text, json_t *result)
{
    struct errand *e = arg;
    char *name = other_form(e);

    (void)result;
    if (code == P2P_ENOENT && strlen(name) < sizeof e->name) {
        snprintf(e->name, sizeof e->name, "%s", name);
        mem_set_string(&e->task.command->group, name);
    }
    free(name);
    errand_resume(e, code == P2P_ENOENT ? 0 : code, text);
}

/* A tracker knows a group by its bytes. A name with accents is tried as it was
 * typed, and then in the other composition. */
static void read_group(struct errand *e)
{
    char *name = other_form(e);
    bool has_one_form = strcmp(name, e->name) == 0;

    free(name);
    if (has_one_form) {
        read_history(e);
        return;
    }
    e->next = read_history;
    session_call_to(e->task.core->session, e->pin, "group.entries",
                    json_pack("{s:s,s:i}", "group", e->name, "from", 0),
                    on_probed, e);
}

void requestcmd_join(struct core *c, const struct command *command)
{
    struct errand *e = errand_about_group(c, command);

    if (e == NULL) {
        return;
    }
    if (group_find(c, command->group) != NULL) { /* I may be out by now */
        e->next = read_group;
        group_sync_all(c, errand_go_on, e);
    } else {
        read_group(e);
    }
}

/* ---- Deciding ---------------------------------------------------------- */

/* Keep in `result` only what the entry that adds `person` needs. */
static void keep_proof(struct errand *e, const char *signature,
                       const char *consent)
{
    json_t *proof = json_pack("[s,s]", signature, consent);

    json_decref(e->result);
    e->result = proof;
}

/* The last that happened to somebody of this name, if he was taken out with a
 * key that its owner has given up since; or NULL. */
static const struct deed *find_theft(const struct group *g, const char *name)
{
    const struct roster *r = group_roster(g);

    for (uint32_t i = r->count; i-- > 0;) {
        const struct deed *d = chronicle_deed(group_chronicle(g), i);

        if (d->about != NULL && twin_equal(d->about->name, name)) {
            const struct roster_member *by = roster_find(r, d->by->id);

            return d->entry->act == ENTRY_REMOVE && by != NULL &&
                           by->card.number > d->by->number
                       ? d
                       : NULL;
        }
    }
    return NULL;
}

/* Whom a thief took out need not ask again, if the history has the consent of
 * his last key. False: it has ended. */
static bool find_victim(struct errand *e)
{
    const struct deed *theft = find_theft(e->group, e->task.command->user),
                      *came;

    if (theft == NULL) {
        task_end(&e->task, P2P_ENOENT, "there is no such request");
        return false;
    }
    came = chronicle_arrival(group_chronicle(e->group), theft->about->id);
    if (came->entry->act != ENTRY_ADD ||
        came->about->number != theft->about->number) {
        errand_end(e, P2P_ENOENT,
                   _("%s has to ask again, or needs an invitation"),
                   theft->about->name);
        return false;
    }
    e->person = *came->about;
    keep_proof(e, came->entry->argument[1], came->entry->argument[2]);
    return true;
}

/* The command's user, in an answer to group.requests. False: it has ended. */
static bool find_request(struct errand *e)
{
    const char *user, *card, *signature, *consent;
    json_t *one;
    size_t i;

    json_array_foreach(json_object_get(e->result, "requests"), i, one)
    {
        if (json_unpack(one, "{s:s,s:s,s:s,s:s}", "user", &user, "card", &card,
                        "signature", &signature, "consent", &consent) < 0 ||
            !(twin_equal(user, e->task.command->user) ||
              spelling_is_equivalent(user, e->task.command->user))) {
            continue;
        }
        if (card_read(card, signature, &e->person, NULL) < 0 ||
            !twin_equal(e->person.name, user)) {
            errand_end(e, P2P_EVERIFY,
                       _("this request is not from %s. Nobody was let in."),
                       e->task.command->user);
            return false;
        }
        keep_proof(e, signature, consent);
        return true;
    }
    return find_victim(e);
}

/* Are the command's numbers those of `person`? Else it has ended with `wrong`.
 */
static bool check_numbers(struct errand *e, const char *wrong)
{
    int typed = 0;
    int right = numbers_compare(
        e->numbers, e->task.command->text != NULL ? e->task.command->text : "",
        &typed);

    if (right < 0 || typed < NUMBERS_COUNT) {
        task_end(
            &e->task, right < 0 ? P2P_EUSAGE : P2P_EVERIFY,
            _("These are not safety numbers (five groups of five digits). "
              "Words are passwords: never tell them, and never ask for them."));
    } else if (right != ALL_RIGHT) {
        task_end(&e->task, P2P_EVERIFY, wrong);
    }
    return right == ALL_RIGHT;
}

static void tell_added(struct errand *e)
{
    errand_end(e, 0,
               e->task.command->text != NULL
                   ? _("%s joined %s. The safety numbers match.")
                   : _("%s joined %s. You have not compared safety numbers."),
               e->person.name, e->task.command->group);
}

static void on_added(struct errand *e)
{
    group_set_note(e->group,
                   e->task.command->text != NULL ? "compared" : "unchecked",
                   e->person.id, e->person.name);
    grouplist_show(e->task.core->lists);
    errand_certify(e, tell_added);
}

static void add(struct errand *e)
{
    char *card = card_pack(&e->person);
    struct act_order order = {
        .act = ENTRY_ADD,
        .argument = {card, json_string_value(json_array_get(e->result, 0)),
                     json_string_value(json_array_get(e->result, 1)),
                     (e->task.command->options & COMMAND_OPTION_AS_READER)
                         ? "reader"
                         : "member"},
        .about = e->person.id,
    };

    errand_act(e, &order, on_added);
    free(card);
}

static void add_if_right(struct errand *e)
{
    if (check_numbers(e, _("The numbers are wrong. Nobody was let in."))) {
        add(e);
    }
}

/* The tracker may have shown the request of a friend, and now give another. */
static void add_unless_namesake(struct errand *e)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(e->task.core->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster_member *m =
            roster_find_name(group_roster(g), e->person.name);

        if (g != e->group && m != NULL &&
            strcmp(m->card.id, e->person.id) != 0) {
            errand_end(e, P2P_EVERIFY,
                       _("This is not the %s you know from %s. Nobody was let "
                         "in; ask for the safety numbers."),
                       m->card.name, group_name(g));
            return;
        }
    }
    add(e);
}

static void accept_found(struct errand *e)
{
    if (!find_request(e)) {
        return;
    }
    if (e->task.command->text != NULL) {
        errand_numbers(e, group_roster(e->group)->group, add_if_right);
    } else {
        add_unless_namesake(e);
    }
}

static bool may_decide(struct errand *e)
{
    if (e->task.command->user == NULL || e->task.command->user[0] == '\0') {
        task_end(&e->task, P2P_EUSAGE, _("name a user"));
        return false;
    }
    return errand_may(e, ROSTER_ADMIN);
}

static void accept_request(struct errand *e)
{
    if (may_decide(e)) {
        errand_call(e, "group.requests", name_group(e), accept_found);
    }
}

void requestcmd_accept(struct core *c, const struct command *command)
{
    errand_open(errand_about_group(c, command), accept_request);
}

static void reject_request(struct errand *e)
{
    if (may_decide(e)) {
        errand_write(e, "group.reject",
                     json_pack("{s:s,s:s,s:s*}", "group", e->name, "user",
                               e->task.command->user, "reason",
                               e->task.command->text),
                     errand_done);
    }
}

void requestcmd_reject(struct core *c, const struct command *command)
{
    errand_open(errand_about_group(c, command), reject_request);
}

/* ---- Numbers ----------------------------------------------------------- */

static void numbers_of_request(struct errand *e)
{
    if (find_request(e)) {
        errand_numbers(e, group_roster(e->group)->group, tell_numbers);
    }
}

static void numbers_in_group(struct errand *e)
{
    const struct roster *r = group_roster(e->group);
    const struct roster_member *me = group_me(e->group);
    const struct roster_member *m =
        e->task.command->user != NULL
            ? roster_find_name(r, e->task.command->user)
            : me;

    if (m != NULL) {
        e->person = m->card;
        errand_numbers(e, r->group, tell_numbers);
    } else if (me != NULL && me->role >= ROSTER_ADMIN) {
        errand_call(e, "group.requests", name_group(e), numbers_of_request);
    } else {
        task_end(&e->task, P2P_ENOENT, "no such member");
    }
}

static bool recall_asked(struct errand *e)
{
    json_t *asked = load_asked(e);
    const char *numbers =
        json_string_value(json_object_get(asked, e->task.command->group));

    snprintf(e->numbers, sizeof e->numbers, "%s",
             numbers != NULL ? numbers : "");
    json_decref(asked);
    return e->numbers[0] != '\0';
}

void requestcmd_numbers(struct core *c, const struct command *command)
{
    struct errand *e = errand_about_group(c, command);

    if (e != NULL && command->user == NULL &&
        profile_card(c->profile) != NULL &&
        group_find(c, command->group) == NULL) {
        e->person = *profile_card(c->profile);
        if (recall_asked(e)) {
            tell_numbers(e);
            return;
        }
    }
    errand_view(e, numbers_in_group);
}

static void mark_if_right(struct errand *e)
{
    if (check_numbers(e, _("The numbers are wrong. Ask for them again; if they "
                           "stay wrong, this is somebody else."))) {
        group_set_note(e->group, "compared", e->person.id, e->person.name);
        grouplist_show(e->task.core->lists);
        errand_end(e, 0, _("The numbers are right: this is the %s you know."),
                   e->person.name);
    }
}

static void compare(struct errand *e)
{
    const struct roster_member *m = errand_member(e);

    if (m != NULL) {
        e->person = m->card;
        errand_numbers(e, group_roster(e->group)->group, mark_if_right);
    }
}

void requestcmd_compare(struct core *c, const struct command *command)
{
    errand_view(errand_about_group(c, command), compare);
}
