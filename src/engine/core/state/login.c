/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/login.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/random.h"
#include "engine/core/session/password_normalize.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/login_seed.h"
#include "engine/core/state/task.h"
#include "engine/local/disk/disk.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/twin.h"

/* A helper may have shown an old card, while a thief has the key of a later
 * one.
 */
enum { LOGIN_KEYS_SKIPPED = 16 };

static void login_free(void *arg)
{
    struct login *l = arg;

    identity_free(l->next);
    json_decref(l->salts);
    free(l->user);
    password_forms_close(&l->typed);
    password_forms_close(&l->names);
    mem_free_secret(l->fresh);
    mem_wipe(l, sizeof *l);
    free(l);
}

static void tell(struct login *l, int code, const char *text)
{
    struct key *master;
    struct rows fields;

    task_disown(l->core, l->request, l);
    if (l->unlock_cb != NULL) {
        master = code == 0 ? account_master_key(l->seed) : NULL;
        l->unlock_cb(l->arg, code, text, master);
        key_free(master);
        return;
    }
    rows_init(&fields, ROWS_FIELDS);
    if (code == 0) {
        login_add_note(l->core, l->words, l->words_are_spare, &fields);
    }
    if (l->came_with_spare || l->salts != NULL) {
        core_add_field(&fields, "opened_by", _("Opened by"),
                       l->salts != NULL ? "escrow" : "spare");
    }
    l->cb(l->arg, code, text, &fields);
    rows_close(&fields);
}

/* Take the next step; after the last one, or a failure, the first one of who
 * waits. While the engine stops, only a login that has changed the profile goes
 * on, since its answer may hold the only copy of new words. */
static void proceed(struct login *l, int code, const char *text)
{
    struct core *c = l->core;

    for (; l != NULL; l = c->logins, code = 0, text = NULL) {
        if (code == 0 && c->is_stopping && !l->is_committed) {
            code = P2P_ECANCELED;
        }
        if (code == 0 && *l->step != NULL) {
            (*l->step++)(l);
            return;
        }
        tell(l, code, code != 0 && text == NULL ? _(err_text(code)) : text);
        c->logins = l->later;
        login_free(l);
    }
}

static void go_on(struct login *l)
{
    proceed(l, 0, NULL);
}

static void turn_to(struct login *l, const login_step *steps)
{
    l->step = steps;
    go_on(l);
}

static void on_worked(void *arg)
{
    struct login *l = arg;

    l->is_working = false;
    if (l->core == NULL) {
        login_free(l); /* it was canceled meanwhile */
    } else {
        proceed(l, l->code, NULL);
    }
}

static void in_worker(struct login *l, void (*work)(void *arg))
{
    struct disk_job job = {.work = work,
                           .done = on_worked,
                           .drop = login_free,
                           .arg = l,
                           .class = DISK_NORMAL};

    l->is_working = true;
    disk_submit(l->core->port, &job);
}

/* ---- Which tracker ------------------------------------------------------- */

static void on_reached(void *arg, int code, const char *text, json_t *result)
{
    struct login *l = arg;
    const char *pin = session_pin(l->core->session);

    (void)result;
    if (l->target[0] == '\0' && pin != NULL) {
        snprintf(l->target, sizeof l->target, "%s", pin);
    }
    memcpy(l->source, l->target, sizeof l->source);
    proceed(l, code, text);
}

static void reach(struct login *l)
{
    if (l->core->session == NULL) {
        proceed(l, P2P_ENOTRACKER,
                _("no tracker is known; name one with --tracker HOST:PORT"));
    } else {
        session_call_to(l->core->session, l->target, "server.ping", NULL,
                        on_reached, l);
    }
}

static void on_gathered(void *arg, int code, const char *text, json_t *result)
{
    struct login *l = arg;

    if (code == 0 && session_logins(l->core->session) == 0) {
        reach(l);
    } else {
        on_reached(l, code, text, result);
    }
}

static void reach_any(struct login *l)
{
    if (l->core->session == NULL) {
        reach(l);
    } else {
        session_probe(l->core->session);
        session_gather(l->core->session, on_gathered, l);
    }
}

/* Five words open what is kept here; anything else needs a tracker. */
static int rank_source(const struct login *l, const struct deposit *d)
{
    bool is_here =
        d->spare.is_there && login_seed_words_form(l) < l->typed.count;

    if (d->is_bare || (!is_here && !deposit_has_password(d))) {
        return -1;
    }
    return 4 * is_here + 2 * session_is_in_at(l->core->session, d->pin) +
           (strcmp(d->pin, l->target) == 0);
}

static void choose_source(struct login *l)
{
    const struct identity *own = profile_identity(l->core->profile);
    const struct deposit *best;

    if (profile_user(l->core->profile) == NULL) {
        proceed(l, P2P_ENOTLOGIN, NULL);
        return;
    }
    if (l->typed.count == 0) {
        proceed(l, P2P_EPASSWORD, NULL);
        return;
    }
    best = own->deposits;
    for (size_t n = 1; n < own->count; n++) {
        if (rank_source(l, &own->deposits[n]) > rank_source(l, best)) {
            best = &own->deposits[n];
        }
    }
    memcpy(l->source, best->pin, sizeof l->source);
    mem_set_string(&l->user, best->card.name);
    password_forms_close(&l->names);
    l->found = *best;
    go_on(l);
}

/* ---- From the password to the seed --------------------------------------- */

static void stretch(struct login *l)
{
    in_worker(l, login_seed_stretch);
}

/* No address leads to it any more, as when it was set up anew. */
static bool is_source_gone(const struct login *l)
{
    return strcmp(session_address_at(l->core->session, l->source), l->source) ==
           0;
}

static bool has_outer_blank(const char *password)
{
    size_t length = strlen(password);

    return length > 0 && (strchr(" \t", password[0]) != NULL ||
                          strchr(" \t", password[length - 1]) != NULL);
}

/* A tracker that a group has moved to knows an ordinary member's key, but can
 * check neither the password nor the five words. */
static void refuse_words(struct login *l, const char *cause)
{
    struct err e = {0};

    err_set(&e, P2P_EAUTH,
            _("%s If your group has moved, first run 'passwd' on a logged-in "
              "computer."),
            cause);
    proceed(l, e.code, e.text);
}

static void recover(struct login *l);

static void on_fetched(void *arg, int code, const char *text, json_t *result)
{
    struct login *l = arg;

    if ((code == P2P_EAUTH ||
         (code == P2P_ENOTRACKER && l->found.spare.is_there)) &&
        login_seed_next_form(l)) {
        turn_to(l, l->step - 2); /* stretch() and fetch() again */
    } else if (code == P2P_EAUTH && l->may_recover &&
               login_seed_words_form(l) < l->typed.count) {
        recover(l);
    } else if (code == P2P_EAUTH && l->may_enter &&
               profile_user(l->core->profile) != NULL) {
        proceed(l, P2P_EACCES,
                _("Somebody else has your name at this tracker. Use another "
                  "account for it, with --profile."));
    } else if (code == P2P_EAUTH && l->may_enter) {
        proceed(l, P2P_EEXIST, _("this name is taken; choose another one"));
    } else if (code == P2P_EAUTH && has_outer_blank(l->typed.forms[0])) {
        proceed(l, code,
                _("Name or password is wrong. The password begins or ends "
                  "with a blank, which counts."));
    } else if (code == P2P_EAUTH) {
        proceed(
            l, code,
            _("Name or password is wrong. Try the five words on your recovery "
              "note; their capitals, spaces and punctuation do not matter."));
    } else if (code == P2P_ENOTRACKER && l->found.spare.is_there &&
               is_source_gone(l)) {
        proceed(l, P2P_EAUTH,
                _("The tracker that knew your password is gone. Type the five "
                  "words on your recovery note."));
    } else if (code == P2P_ENOTRACKER && l->found.spare.is_there) {
        struct err e = {0};

        err_set(&e, code,
                _("%s; the five words on your recovery note work without it"),
                text != NULL ? text : _(err_text(code)));
        proceed(l, code, e.text);
    } else if (code == 0 && (!deposit_read(result, &l->found) ||
                             !login_seed_open(l, l->found.password) ||
                             l->found.card.number > IDENTITY_KEYS_MAX)) {
        proceed(l, P2P_EVERIFY,
                _("The tracker sent something that is not your account. Tell "
                  "its operator."));
    } else {
        proceed(l, code, text);
    }
}

static void fetch(struct login *l)
{
    if (login_seed_open(l, l->found.spare)) {
        go_on(l);
        return;
    }
    session_call_to(
        l->core->session, l->source, "account.get",
        json_pack("{s:s,s:s}", "user", l->user, "login", l->secret.login),
        on_fetched, l);
}

static void check_own(struct login *l)
{
    const struct card *own = profile_card(l->core->profile);

    if (own == NULL) {
        proceed(l, P2P_ENOTLOGIN, NULL);
    } else {
        proceed(l, strcmp(own->key, l->found.card.key) == 0 ? 0 : P2P_EAUTH,
                NULL);
    }
}

/* ---- The account as it will be ------------------------------------------- */

static void check_fresh(struct login *l)
{
    const char *fresh = l->fresh != NULL ? l->fresh : "";
    char *longest = spelling_decomposed(fresh);
    bool is_short = strlen(longest) < LOGIN_PASSWORD_MIN;

    mem_free_secret(longest);
    if (is_short || strlen(fresh) > LOGIN_PASSWORD_MAX) {
        proceed(l, P2P_EINVAL, _("a password has 8 to 1024 bytes"));
    } else {
        go_on(l);
    }
}

static void check_name(struct login *l)
{
    if (l->user == NULL || !text_is_name(l->user)) {
        proceed(
            l, P2P_EINVAL,
            _("a user name is 1 to 64 bytes of text, without control or "
              "invisible characters and without leading or trailing spaces"));
    } else {
        go_on(l);
    }
}

/* Another account takes the place of the one that is here. */
static bool begin_anew(struct login *l)
{
    struct err e = {0};

    if (profile_may_log_out(l->core->profile, &e) < 0) {
        proceed(l, e.code, e.text);
        return false;
    }
    l->next = identity_new();
    return true;
}

static struct deposit *place(struct login *l, const char *pin)
{
    struct deposit *d = identity_place(l->next, pin);

    if (d == NULL) {
        struct err e = {0};

        err_set(&e, P2P_EFULL,
                _("an account can be at %d trackers at most; use another "
                  "account, with --profile"),
                IDENTITY_TRACKERS_MAX);
        proceed(l, e.code, e.text);
    }
    return d;
}

static void plan_new(struct login *l)
{
    if (begin_anew(l) && place(l, l->target) != NULL) {
        random_fill(l->seed, sizeof l->seed);
        l->number = 1;
        login_seed_make_words(l);
        go_on(l);
    }
}

static void plan_spread(struct login *l)
{
    struct deposit *d;

    if (!l->found.password.is_there && is_source_gone(l)) {
        core_notice(l->core, NOTICE_WARNING, NULL, NULL, "%s",
                    _("The five words are your password there; 'passwd' sets "
                      "another."));
    } else if (!l->found.password.is_there) {
        proceed(l, P2P_EAUTH,
                _("Those are your five words. Another tracker needs the "
                  "password that you chose; 'passwd' sets a new one."));
        return;
    }
    if (l->form == login_seed_words_form(l)) { /* without their punctuation */
        mem_free_secret(l->fresh);
        l->fresh = mem_strdup(l->typed.forms[l->form]);
    }
    l->next = identity_copy(profile_identity(l->core->profile));
    l->number = l->next->key_count;
    d = place(l, l->target);
    if (d != NULL) {
        d->card.number = 0; /* a bare card is made anew, too */
        d->is_distrusted = false;
        go_on(l);
    }
}

static void plan_passwd(struct login *l)
{
    size_t distrusted = 0;
    struct deposit *d;

    l->next = identity_copy(profile_identity(l->core->profile));
    l->number = l->next->key_count + 1;
    memcpy(l->target, l->source, sizeof l->target);
    d = identity_find(l->next, l->source);
    deposit_settle(d, &l->found);
    if (l->found.spare.login[0] != '\0') {
        d->spare = l->found.spare;
    }
    for (size_t n = 0; n < l->next->count; n++) {
        l->keeps_spare |= (l->bits & COMMAND_OPTION_STOLEN) == 0 &&
                          deposit_has_spare(&l->next->deposits[n]);
        distrusted += l->next->deposits[n].is_distrusted;
    }
    if (distrusted > 0 && (l->bits & COMMAND_OPTION_STOLEN) != 0 &&
        l->number + LOGIN_KEYS_SKIPPED <= IDENTITY_KEYS_MAX) {
        l->number += LOGIN_KEYS_SKIPPED;
    }
    login_seed_make_words(l);
    if (distrusted == l->next->count && l->words_are_spare) {
        proceed(l, P2P_EINVAL,
                _("Move your group first, or take five generated words: a "
                  "password of your own goes neither to the lost tracker nor "
                  "to the helper's."));
    } else if (l->number > IDENTITY_KEYS_MAX) {
        struct err e = {0};

        err_set(&e, P2P_EFULL,
                _("an account can have at most %d passwords in its life; "
                  "create a new account"),
                IDENTITY_KEYS_MAX);
        proceed(l, e.code, e.text);
    } else {
        go_on(l);
    }
}

/* A tracker that has missed a new password gets the present key at least. */
static void take_found(struct login *l, struct deposit *d)
{
    if (d->card.number > l->found.card.number) {
        proceed(l, P2P_EAUTH,
                _("That is an earlier password. Log in with the new one."));
        return;
    }
    deposit_settle(d, &l->found);
    if (d->spare.login[0] == '\0') {
        d->spare = l->found.spare;
    }
    if (d->card.number < l->number) {
        d->password = l->found.password;
        deposit_sign(d, l->seed, l->number);
        core_notice(l->core, NOTICE_WARNING, NULL, NULL,
                    _("%s still has an earlier password of yours; 'passwd' "
                      "sets one for all your trackers."),
                    session_address_at(l->core->session, l->target));
    } else {
        deposit_settle(d, d);
    }
    if (!l->found.password.is_there && l->salts == NULL) {
        l->came_with_spare = true;
        core_notice(l->core, NOTICE_INFO, NULL, NULL,
                    _("You used your five words. Choose a new password with "
                      "'passwd', or keep the old one."));
    }
    go_on(l);
}

static void plan_enter(struct login *l)
{
    const struct identity *own = profile_identity(l->core->profile);
    struct deposit *d;

    l->number = l->found.card.number;
    mem_set_string(&l->user, l->found.card.name);
    if (own != NULL && strcmp(own->deposits->card.id, l->found.card.id) == 0) {
        l->next = identity_copy(own);
    } else if (!begin_anew(l)) {
        return;
    }
    for (size_t n = 0; n < l->next->count; n++) {
        if (l->next->deposits[n].card.number > l->number) {
            l->number = l->next->deposits[n].card.number;
        }
    }
    d = place(l, l->source);
    if (d != NULL) {
        take_found(l, d);
    }
}

static void seal(struct login *l)
{
    in_worker(l, login_seed_seal);
}

/* ---- Making it so -------------------------------------------------------- */

static void commit(struct login *l)
{
    struct core *c = l->core;
    const struct card *before = profile_card(c->profile);
    const struct card *card = &identity_find(l->next, l->target)->card;
    bool is_other = before == NULL || strcmp(before->key, card->key) != 0;
    struct err e = {0};

    memcpy(l->proof, card->password, sizeof l->proof);
    if (profile_set_identity(c->profile, l->next, &e) < 0) {
        proceed(l, e.code, e.text);
        return;
    }
    l->next = NULL;
    l->is_committed = true;
    session_renew(c->session);
    if (session_save_trackers(c->session, &e) < 0) {
        log_warn("login", "%s", e.text);
    }
    if (is_other) {
        c->on_user_change(c);
    }
    go_on(l);
}

static void on_greeted(void *arg, int code, const char *text, json_t *result)
{
    struct login *l = arg;

    (void)code; /* who does not answer now is told later */
    (void)text;
    (void)result;
    if (--l->pings == 0) {
        core_post_session(l->core);
        go_on(l);
    }
}

static void greet_at(struct login *l, const char *pin)
{
    l->pings++;
    session_call_to(l->core->session, pin, "server.ping", NULL, on_greeted, l);
}

static void greet(struct login *l)
{
    greet_at(l, l->target);
}

static void greet_all(struct login *l)
{
    const struct identity *own = profile_identity(l->core->profile);

    for (size_t n = 0; n < own->count; n++) {
        greet_at(l, own->deposits[n].pin);
    }
}

static void check_let_in(struct login *l)
{
    const char *why = session_refusal_at(l->core->session, l->target);

    if (profile_user(l->core->profile) == NULL) {
        proceed(l, P2P_ENOTLOGIN, NULL);
    } else {
        proceed(l, why != NULL ? P2P_EACCES : 0, why);
    }
}

static void check_taken(struct login *l)
{
    struct core *c = l->core;
    const struct identity *own = profile_identity(c->profile);

    if (own->key_count == 0 ||
        strcmp(identity_find(own, l->target)->card.password, l->proof) != 0) {
        proceed(l, P2P_EEXIST,
                _("The password was changed on another computer at the same "
                  "time. That password is the valid one."));
        return;
    }
    for (size_t n = 0; n < own->count; n++) {
        const char *address =
            session_address_at(c->session, own->deposits[n].pin);

        /* Not of one that was forgotten, which has no address. */
        if (strcmp(address, own->deposits[n].pin) == 0) {
            continue;
        }
        if (own->deposits[n].is_distrusted &&
            !deposit_has_password(&own->deposits[n])) {
            core_warn(
                c, 0, "old_password", NULL,
                own->deposits[n].is_due
                    ? _("%s does not get the new password. The old one may "
                        "work there until this computer reaches it.")
                    : _("%s does not get the new password: you have moved no "
                        "group there since your recovery."),
                address);
        } else if (own->deposits[n].is_due) {
            core_warn(c, 0, "old_password", NULL,
                      _("The old password works at the tracker %s until this "
                        "computer reaches it."),
                      address);
        }
    }
    go_on(l);
}

static void warn_if_weak(struct login *l)
{
    unsigned count = 0;

    for (const char *at = l->fresh; *at != '\0'; at++) {
        count += ((unsigned char)*at & 0xc0) != 0x80;
    }
    if (count < LOGIN_PASSWORD_GOOD) {
        core_warn(l->core, l->request, "weak_password", NULL,
                  _("Your password has %u characters. Whoever runs %s could "
                    "guess it, and then read your files. Use five generated "
                    "words, or 15 characters."),
                  count, session_address_at(l->core->session, l->target));
    }
    go_on(l);
}

static const login_step enter_steps[] = {
    reach, stretch, fetch, plan_enter, seal, commit, greet, check_let_in, NULL};

static bool is_registered(const struct login *l)
{
    const struct profile *p = l->core->profile;

    return profile_deposit(p, l->target) != NULL &&
           twin_equal(profile_user(p), l->user);
}

/* The name may be taken by oneself, from another computer. */
static void on_applied(void *arg, int code, const char *text, json_t *result)
{
    struct login *l = arg;
    struct deposit *d = identity_find(l->next, l->target);

    (void)result;
    if (code != P2P_EEXIST || !l->may_enter) {
        deposit_settle(d, d);
        if (code == P2P_EEXIST && is_registered(l)) {
            text = _("this name is already yours; you are logged in with it");
        }
        proceed(l, code, text);
        return;
    }
    identity_free(l->next);
    l->next = NULL;
    mem_wipe(l->words, sizeof l->words);
    mem_wipe(&l->found, sizeof l->found);
    turn_to(l, enter_steps);
}

static void apply(struct login *l)
{
    session_call_as(l->core->session, l->target, l->next->keys[l->number - 1],
                    "account.put",
                    deposit_json(identity_find(l->next, l->target)), on_applied,
                    l);
}

static void allow_entering(struct login *l)
{
    l->may_enter = true;
    go_on(l);
}

/* ---- From an escrow ------------------------------------------------------ */

static void on_escrow(void *arg, int code, const char *text, json_t *result);

static void ask_for_escrow(struct login *l, const char *proof)
{
    session_call_to(l->core->session, l->target, "recovery.escrow",
                    json_pack("{s:s,s:s*}", "user", l->user, "proof", proof),
                    on_escrow, l);
}

static void recover(struct login *l)
{
    ask_for_escrow(l, NULL);
}

/* The secret itself would be a login at the tracker of that salt. */
static void prove_words(struct login *l)
{
    char proof[CARD_HASH_SIZE];

    account_login_hash(l->secret.login, proof);
    ask_for_escrow(l, proof);
}

static void plan_bare(struct login *l)
{
    bool is_new = identity_find(l->next, l->target) == NULL;
    struct deposit *d = place(l, l->target);

    if (d == NULL) {
        return;
    }
    if (is_new || (d->card.number < l->number && d->is_bare)) {
        deposit_make_bare(d, identity_find(l->next, l->source));
    }
    d->is_distrusted |= is_new;
    identity_find(l->next, l->source)->is_distrusted = true;
    go_on(l);
}

/* The helper may have missed a new password of which this computer knows. */
static void check_newest(struct login *l)
{
    const struct identity *own = profile_identity(l->core->profile);

    for (size_t n = 0; own != NULL && n < own->count; n++) {
        const struct card *card = &own->deposits[n].card;

        if (strcmp(card->id, l->found.card.id) == 0 &&
            card->number > l->found.card.number) {
            proceed(l, P2P_EAUTH,
                    _("That is an earlier password. Log in with the new one."));
            return;
        }
    }
    go_on(l);
}

static void on_escrow(void *arg, int code, const char *text, json_t *result)
{
    static const login_step steps[] = {
        stretch, prove_words, check_newest, plan_enter,   plan_bare,
        seal,    commit,      greet,        check_let_in, NULL};
    struct login *l = arg;
    bool has_tried = l->salts != NULL;

    if (!has_tried) {
        l->salts = json_copy(json_object_get(result, "salts"));
    }
    if (code == P2P_ENOENT) {
        refuse_words(l, _("Name or password is wrong."));
    } else if (code != 0) {
        proceed(l, code, text);
    } else if (has_tried &&
               login_seed_open_escrow(
                   l, json_string_value(json_object_get(result, "escrow")))) {
        go_on(l);
    } else if (login_seed_next_salt(l)) {
        turn_to(l, steps);
    } else if (has_tried) {
        proceed(l, P2P_EAUTH,
                _("Name or password is wrong. These are not the five words of "
                  "your newest recovery note."));
    } else {
        refuse_words(
            l, _("No account here has this name and these words. If your own "
                 "tracker is still on, log in there. Else a member can help, "
                 "if p2ptui runs there and 'host' names you."));
    }
}

/* ---- The kinds ----------------------------------------------------------- */

static const login_step new_steps[] = {check_name, check_fresh,  plan_new,
                                       seal,       apply,        commit,
                                       greet,      warn_if_weak, NULL};

/* The account that is here goes to one more tracker. */
static const login_step spread_steps[] = {
    choose_source,  stretch, fetch,  check_own, plan_spread,  seal,
    allow_entering, apply,   commit, greet,     warn_if_weak, NULL};

static void decide_create(struct login *l)
{
    const struct profile *p = l->core->profile;
    const struct deposit *d = profile_deposit(p, l->target);
    bool is_own = profile_user(p) != NULL &&
                  twin_equal(profile_user(p), l->user) &&
                  (d == NULL || d->is_bare);

    turn_to(l, is_own ? spread_steps : new_steps);
}

static void decide_ensure(struct login *l)
{
    const struct profile *p = l->core->profile;

    if (profile_deposit(p, l->target) != NULL) {
        check_let_in(l);
    } else if (profile_user(p) != NULL) {
        turn_to(l, spread_steps);
    } else if (l->typed.count == 0) {
        proceed(l, P2P_EPASSWORD, NULL);
    } else {
        l->may_enter = true;
        turn_to(l, new_steps);
    }
}

static void drop(struct login *l)
{
    tell(l, P2P_ECANCELED, _(err_text(P2P_ECANCELED)));
    l->core = NULL;
    if (!l->is_working) {
        login_free(l);
    }
}

/* After the commit only the trackers' greetings are awaited. That wait ends,
 * and the answer is given, since it may hold the only copy of new words. */
static void cancel(void *login)
{
    struct login *l = login, **at = &l->core->logins;
    struct core *c = l->core;
    bool is_first = *at == l;

    if (c->session != NULL) {
        session_forget(c->session, l);
    }
    if (l->is_committed) {
        core_post_session(c);
        go_on(l);
        return;
    }
    while (*at != l) {
        at = &(*at)->later;
    }
    *at = l->later;
    is_first = is_first && c->logins != NULL;
    drop(l);
    if (is_first) {
        go_on(c->logins);
    }
}

static void enqueue(struct core *c, struct login *l, const login_step *steps)
{
    struct login **end = &c->logins;

    l->core = c;
    l->step = steps;
    task_own(c, l->request, cancel, l);
    while (*end != NULL) {
        end = &(*end)->later;
    }
    *end = l;
    if (c->logins == l) {
        go_on(l);
    }
}

static struct login *login_new(const struct command *command, const char *fresh,
                               login_cb cb, void *arg)
{
    struct login *l = mem_calloc(1, sizeof *l);

    l->user = mem_strdup(command->user);
    password_forms_list(command->secret, &l->typed);
    password_forms_list(command->user, &l->names);
    l->fresh = password_normalize(fresh);
    l->request = command->request;
    l->bits = command->options;
    l->cb = cb;
    l->arg = arg;
    return l;
}

void login_create(struct core *c, const struct command *command, login_cb cb,
                  void *arg)
{
    static const login_step steps[] = {check_name, check_fresh, reach,
                                       decide_create, NULL};

    enqueue(c, login_new(command, command->secret, cb, arg), steps);
}

void login_enter(struct core *c, const struct command *command, login_cb cb,
                 void *arg)
{
    struct login *l = login_new(command, command->secret, cb, arg);

    l->may_recover = true;
    enqueue(c, l, enter_steps);
}

void login_ensure(struct core *c, const char *pin,
                  const struct command *command, login_cb cb, void *arg)
{
    static const login_step steps[] = {reach, decide_ensure, NULL};
    struct login *l = login_new(command, command->secret, cb, arg);

    snprintf(l->target, sizeof l->target, "%s", pin);
    enqueue(c, l, steps);
}

void login_spread(struct core *c, const char *pin,
                  const struct command *command, login_cb cb, void *arg)
{
    struct login *l = login_new(command, command->secret, cb, arg);

    snprintf(l->target, sizeof l->target, "%s", pin);
    enqueue(c, l, spread_steps);
}

int login_with_card(struct core *c, const char *pin, struct err *e)
{
    int rv = 0;

    if (profile_user(c->profile) != NULL &&
        profile_deposit(c->profile, pin) == NULL) {
        rv = profile_add_tracker(c->profile, pin, e);
        session_renew(c->session);
    }
    return rv;
}

static void on_claimed(void *arg, int code, const char *text, json_t *result)
{
    (void)result;
    proceed(arg, code, text);
}

static void claim(struct login *l)
{
    session_call_to(l->core->session, l->target, "upgrade.claim",
                    json_pack("{s:s,s:s,s:s}", "user", l->user, "password",
                              l->typed.forms[0], "user_id",
                              identity_find(l->next, l->target)->card.id),
                    on_claimed, l);
}

void login_claim(struct core *c, const char *pin, const struct command *command,
                 login_cb cb, void *arg)
{
    static const login_step steps[] = {check_name, check_fresh, plan_new,
                                       seal,       claim,       apply,
                                       commit,     greet,       NULL};
    struct login *l = login_new(command, command->secret, cb, arg);

    snprintf(l->target, sizeof l->target, "%s", pin);
    l->keeps_spare = true; /* a login shows none; the next passwd makes one */
    enqueue(c, l, steps);
}

void login_passwd(struct core *c, const struct command *command, login_cb cb,
                  void *arg)
{
    static const login_step steps[] = {
        check_fresh, reach_any,    choose_source, stretch, fetch,
        check_own,   plan_passwd,  seal,          commit,  greet_all,
        check_taken, warn_if_weak, NULL};

    enqueue(c, login_new(command, command->secret2, cb, arg), steps);
}

void login_unlock(struct core *c, const char *password, login_unlock_cb cb,
                  void *arg)
{
    static const login_step steps[] = {reach_any, choose_source, stretch,
                                       fetch,     check_own,     NULL};
    struct login *l = mem_calloc(1, sizeof *l);

    password_forms_list(password, &l->typed);
    l->unlock_cb = cb;
    l->arg = arg;
    enqueue(c, l, steps);
}
