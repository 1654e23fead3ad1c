/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/store/content.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/planfile.h"
#include "engine/peers/server/server.h"
#include "engine/sync/transfer/transfer_bitrot.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "engine/sync/transfer/transfer_why.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/text.h"

/* ---- Words ------------------------------------------------------------- */

static bool is_own_original(const struct transfer *t)
{
    return t->record->is_original && !t->is_served &&
           text_equal(t->row->by, profile_user_id(t->core->profile));
}

void transfer_describe_damage(const struct transfer *t, char *out, size_t size)
{
    struct choice_sum sum = transfer_sum(t);
    char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);
    char *decay = transfer_bitrot_text(t, false);

    if (t->unreadable != NULL || decay != NULL) {
        snprintf(out, size, "%s",
                 t->unreadable != NULL ? t->unreadable : decay);
    } else if (names != NULL) {
        snprintf(out, size,
                 _("changed on disk: %s; the other files are still offered"),
                 names);
    } else {
        snprintf(out, size,
                 _("the file changed on disk: %u of %u pieces still match and "
                   "are offered"),
                 (unsigned)sum.pieces_here, (unsigned)sum.pieces);
    }
    if (t->unreadable == NULL && decay == NULL && is_own_original(t) &&
        !t->row->is_up_to_date) {
        size_t length = strlen(out);

        snprintf(out + length, size - length, "; %s",
                 _("share it again to publish the changes"));
    }
    free(decay);
    free(names);
}

void transfer_refuse_damaged(struct transfer *t, struct waiting *w)
{
    int code = t->unreadable != NULL        ? t->unreadable_code
               : t->row->role == INDEX_MAIN ? P2P_EVERIFY
                                            : P2P_EEXIST;
    char *why = t->unreadable != NULL ? mem_strdup(t->unreadable)
                                      : transfer_bitrot_text(t, false);

    if (why == NULL) {
        why = transfer_why_mismatch(t);
    }
    if (w != NULL) {
        transfer_waiter_refuse(w, code, why);
    } else if (t->more == NULL) { /* or what is missing comes again */
        transfer_refuse_waiters(t, GOAL_COMPLETE, code, why);
    }
    free(why);
}

/* Has a user asked for the running check? */
static bool is_asked(const struct transfer *t)
{
    const struct waiting *w;

    STAILQ_FOREACH(w, &t->waiters[GOAL_VERDICT], link)
    {
        if (w->scope >= SCOPE_ALL) {
            return true;
        }
    }
    return false;
}

/* Say to the user how it ended: `bad` pieces do not fit. */
static void tell_checked(struct transfer *t, uint32_t bad)
{
    const struct item_record *r = t->record;

    if (bad == 0 && t->row->role == INDEX_FURTHER && !is_asked(t)) {
        return;
    }
    if (bad == 0) {
        core_notice(t->core, NOTICE_DONE, r->group, r->name,
                    _("%s is verified: every piece matches"), r->name);
        return;
    }
    if (t->unreadable != NULL) {
        core_notice(t->core, NOTICE_ERROR, r->group, r->name, "%s: %s", r->name,
                    t->unreadable);
        return;
    }
    if ((t->row->is_up_to_date || t->row->role == INDEX_FURTHER) &&
        !is_asked(t)) {
        return; /* its watch publishes the changes, or only decay matters */
    }
    core_notice(
        t->core, NOTICE_WARNING, r->group, r->name,
        ngettext("%s: %u piece on disk no longer matches and is not offered",
                 "%s: %u pieces on disk no longer match and are not offered",
                 bad),
        r->name, (unsigned)bad);
}

/* ---- Hashing ----------------------------------------------------------- */

static void on_progress(void *arg, uint64_t done)
{
    struct transfer *t = arg;

    t->verify_done = done;
    core_stir(t->core);
}

/* What could not be read may be as good as ever: nobody should throw it away.
 */
static void note_damage(struct transfer *t, uint32_t bad, int code,
                        const char *why)
{
    t->is_damaged = bad > 0;
    t->recheck.checks = bad > 0 ? t->recheck.checks : 0;
    free(t->unreadable);
    t->unreadable = NULL;
    t->unreadable_code = code;
    if (code < 0) {
        t->unreadable = mem_printf(
            _("%s; nothing is deleted: check the disk, then 'verify' it again"),
            why);
    }
}

/* Kept with the new stamps, so that the next start need not hash it again. */
static void keep_verdict(struct item_record *r, const struct bitfield *good)
{
    bitfield_free(r->good);
    r->good = NULL;
    if (!bitfield_is_full(good)) {
        r->good = bitfield_new(bitfield_size(good));
        bitfield_copy(r->good, good);
    }
}

static void note_gone(struct transfer *t)
{
    struct storage *s = content_storage(t->content);
    struct storage_stamp *now = storage_expected(s);

    if (now != NULL) {
        hash_reuse_note_gone(t->record, now);
        storage_expect(s, now);
    }
    free(now);
}

/* A folder may lack links and empty files, which have no pieces. */
static bool needs_repair(const struct transfer *t)
{
    return transfer_is_at_original(t)
               ? t->is_damaged && t->unreadable == NULL
               : t->is_damaged || t->record->manifest->is_directory;
}

static void pass_to_repair(struct transfer *t)
{
    struct waiting *w, *next = STAILQ_FIRST(&t->waiters[GOAL_VERDICT]);

    while ((w = next) != NULL) {
        next = STAILQ_NEXT(w, link);
        if (w->scope == SCOPE_REPAIR) {
            w->scope = SCOPE_ALL; /* one repair is all that it gets */
            if (needs_repair(t)) {
                transfer_waiter_move(w, GOAL_REPAIR);
            }
        }
    }
}

/* A success is told when it is offered again. */
static void answer(struct transfer *t, const char *absent)
{
    struct waiting *w;

    while ((w = STAILQ_FIRST(&t->waiters[GOAL_VERDICT])) != NULL) {
        if (w->request == 0) {
            (void)transfer_waiter_take(w);
        } else if (t->is_damaged) {
            transfer_refuse_unfit(t, transfer_waiter_take(w));
        } else if (absent != NULL) {
            core_reply(t->core, transfer_waiter_take(w), P2P_EVERIFY, absent);
        } else {
            transfer_waiter_move(w, GOAL_COMPLETE);
        }
    }
    if (t->is_damaged || t->unreadable != NULL) {
        transfer_refuse_damaged(t, NULL);
    }
}

/* Has the last check found all of this, also in an earlier run, and does nobody
 * ask? */
static bool is_told(const struct transfer *t, const struct bitfield *good)
{
    return !is_asked(t) &&
           (t->is_damaged || transfer_missing_count_grown(t) == 0) &&
           t->unreadable == NULL && t->record->good != NULL &&
           !bitfield_is_full(good) &&
           bitfield_next_missing(good, t->record->good, 0) == BITFIELD_NONE;
}

static bool is_verified_next(const struct transfer *t)
{
    return !is_asked(t) &&
           map_get(t->core->pool->verifying, t->row->copy, INDEX_HASH) != NULL;
}

/* `absent` is the error for missing files without pieces, or NULL. */
static void conclude(struct transfer *t, int code, const char *why,
                     struct bitfield *good, const char *absent)
{
    const bool is_news =
        (code != 0 || !is_told(t, good)) && !is_verified_next(t);
    uint32_t bad;

    bitfield_free(t->known);
    t->known = NULL;
    if (bitfield_next_missing(content_offered(t->content), good, 0) !=
        BITFIELD_NONE) {
        transfer_withdraw(t); /* peers hear of more when they connect again */
    }
    bitfield_copy(content_verified(t->content), good);
    content_doubt(t->content, NULL);
    bad = transfer_sum(t).pieces - transfer_sum(t).pieces_here +
          transfer_missing_count_grown(t);
    if (code == 0 && bad > 0) {
        note_gone(t);
    }
    note_damage(t, bad, code, why);
    pass_to_repair(t);
    if (code == 0 || transfer_is_awaited(t, GOAL_REPAIR)) {
        keep_verdict(t->record, good);
    }
    bitfield_free(good);
    if (is_news && !transfer_is_awaited(t, GOAL_REPAIR)) {
        if (absent != NULL && bad > 0) { /* the answer names the others */
            core_notice(t->core, NOTICE_WARNING, t->record->group,
                        t->record->name, "%s", absent);
        }
        if (absent == NULL || bad > 0) {
            tell_checked(t, bad);
        }
        if (code == 0 && transfer_bitrot_has_any(t)) {
            (void)transfer_waiter_add(t, GOAL_REPAIR, 0);
        }
    }
    answer(t, absent);
    transfer_move(t, STAGE_QUEUED, NULL);
    if (code == 0 && !t->core->is_stopping) {
        transfer_store_stamps(t);
    }
    transfer_touch(t);
}

/* `verify` ends with a look for the files that have no pieces to hash. */
struct absence_job {
    struct transfer *transfer; /* only used on the loop */
    struct item_record *record;
    struct bitfield *good;
    bool is_at_original; /* so no repair writes there */
    char *error;
};

static void absence_work(void *job)
{
    struct absence_job *j = job;
    char *first = NULL;
    const unsigned count = planfile_count_absent(j->record, &first);

    if (count > 0) {
        j->error = mem_printf(
            ngettext("%u empty file or link is missing: %s; %s",
                     "%u empty files or links are missing, the first is %s; %s",
                     count),
            count, first,
            j->is_at_original ? _("share it again to publish the changes")
                              : _("'verify --repair' restores the copy"));
    }
    free(first);
}

static void absence_free(void *job)
{
    struct absence_job *j = job;

    item_record_free(j->record);
    bitfield_free(j->good);
    free(j->error);
    free(j);
}

static void absence_done(void *job)
{
    struct absence_job *j = job;
    struct transfer *t = j->transfer;

    t->jobs--;
    if (transfer_is_in(t, STAGE_HASHING) && !t->core->is_stopping) {
        if (j->error != NULL) {
            j->error =
                transfer_missing_advise_revert(t, transfer_advise(t, j->error));
        }
        conclude(t, 0, NULL, choice_copy(j->good), j->error);
    } else {
        transfer_touch(t);
    }
    absence_free(j);
}

static void finish_check(struct transfer *t, int code, const char *why,
                         struct bitfield *good)
{
    struct absence_job j = {.transfer = t, .good = good};

    if (code != 0 || !is_asked(t) || !t->record->manifest->is_directory) {
        conclude(t, code, why, good, NULL);
        return;
    }
    j.is_at_original = transfer_is_at_original(t);
    j.record = item_record_copy(t->record);
    t->jobs++;
    disk_submit(t->core->port, &(struct disk_job){.work = absence_work,
                                                  .done = absence_done,
                                                  .drop = absence_free,
                                                  .arg = mem_dup(&j, sizeof j),
                                                  .class = DISK_NORMAL});
}

static void on_decay_recorded(struct transfer *t, int code, const char *why,
                              struct bitfield *good)
{
    if (transfer_is_in(t, STAGE_HASHING) && !t->core->is_stopping) {
        finish_check(t, code, why, good);
    } else {
        bitfield_free(good);
        transfer_touch(t);
    }
}

static void on_hashed(void *arg, int code, const char *why,
                      struct bitfield *good)
{
    struct transfer *t = arg;

    t->verify = NULL;
    if (!bitfield_is_full(good)) {
        transfer_bitrot_record(t, code, why, good, on_decay_recorded);
    } else {
        finish_check(t, code, why, good);
    }
}

static void hash(struct transfer *t)
{
    static const struct filejob_verify_ops ops = {.on_progress = on_progress,
                                                  .on_done = on_hashed};

    t->verify_done = 0;
    /* Only an empty file may have changed, and that has no piece. */
    if (bitfield_next_clear(t->known, 0) == BITFIELD_NONE) {
        on_hashed(t, 0, NULL, choice_copy(t->known));
        return;
    }
    t->verify =
        filejob_verify_start(t->core->port, t->content, t->known, &ops, t);
}

/* ---- Looking ----------------------------------------------------------- */

/* Files that are as they were are not hashed again, so that what is intact is
 * soon offered again; unless nothing else explains what was found. */
static void take_stamps(struct transfer *t, struct storage_stamp *stamps)
{
    struct storage *s = content_storage(t->content);
    struct storage_stamp *before = storage_expected(s);
    /* A file that is gone has no device; see hash_reuse_note_gone(). */
    bool is_remounted =
        before != NULL &&
        (before->inode != stamps->inode ||
         (stamps->inode != 0 && before->device != stamps->device));

    if (!storage_keep_unchanged(t->record->manifest, before, stamps,
                                t->known) &&
        !is_remounted) {
        bitfield_clear_all(t->known);
    }
    storage_expect(s, stamps);
    free(before);
}

/* The new stamps allow reading again; hashing sorts out what is not what it
 * was. The record keeps the old ones until that is done. */
static void on_looked(void *arg, int code, const char *why,
                      struct storage_stamp *stamps)
{
    struct transfer *t = arg;

    t->jobs--;
    if (!transfer_is_in(t, STAGE_LOOKING) || t->core->is_stopping) {
        transfer_touch(t);
    } else if (code != 0) {
        t->failure = code;
        transfer_move(t, STAGE_FAILED, why);
        transfer_refuse_waiters(t, GOAL_VERDICT, code, why);
        transfer_refuse_waiters(t, GOAL_COMPLETE, code, why);
        transfer_unavailable_look(t);
    } else {
        take_stamps(t, stamps);
        transfer_move(t, STAGE_HASHING, NULL);
        hash(t);
    }
    free(stamps);
}

/* What was good when it was last hashed may still be. */
static void offer_doubted(struct transfer *t)
{
    const struct item_record *r = t->record;
    const struct group *g = group_find(t->core, r->group);
    struct bitfield *pieces = bitfield_new(r->manifest->piece_count);

    choice_put_chosen(r->manifest, r->chosen, pieces);
    for (uint32_t i = 0; r->good != NULL && i < bitfield_size(pieces); i++) {
        if (!bitfield_test(r->good, i)) {
            bitfield_clear(pieces, i);
        }
    }
    content_doubt(t->content, pieces);
    bitfield_free(pieces);
    if (t->row->is_offered && !t->row->is_standby && g != NULL &&
        group_membership(g) != NULL) {
        server_serve(t->core->server, t->content, group_membership(g));
    }
    t->told_ms = loop_now_ms(t->core->loop); /* the result is announced */
}

/* Nothing counts as verified until what may have changed is hashed. */
static void suspend(struct transfer *t, enum transfer_stage stage)
{
    struct bitfield *have = content_verified(t->content);
    struct waiting *w;

    while ((w = STAILQ_FIRST(&t->waiters[GOAL_CHECK])) != NULL) {
        transfer_waiter_move(w, GOAL_VERDICT);
    }
    bitfield_free(t->known);
    t->known = bitfield_new(bitfield_size(have));
    if (!is_asked(t)) { /* who asks for it wants all to be hashed */
        bitfield_copy(t->known, have);
    }
    offer_doubted(t);
    bitfield_clear_all(have);
    transfer_end_swarm(t);
    transfer_move(t, stage, NULL);
}

/* Only what looks as expected can be read, so first they are looked at anew; a
 * block must not slip out meanwhile, so the bits go before that. */
void transfer_check(struct transfer *t)
{
    suspend(t, STAGE_LOOKING);
    t->jobs++;
    filejob_stamp(t->core->port, t->content, t->record, FILEJOB_STAMPS_LOOK,
                  on_looked, t);
}

void transfer_check_opened(struct transfer *t)
{
    suspend(t, STAGE_HASHING);
    hash(t);
}

/* A running check of all files that nobody has asked for serves, too. */
struct waiting *transfer_check_enqueue(struct transfer *t,
                                       enum transfer_scope scope,
                                       uint64_t request)
{
    const bool joins = scope >= SCOPE_ALL && transfer_is_checking(t) &&
                       !is_asked(t) && bitfield_count(t->known) == 0;
    struct waiting *w;

    if (transfer_is_going(t)) {
        core_reply(t->core, request, P2P_EBUSY, _("it is being removed"));
        return NULL;
    }
    w = transfer_waiter_add(t, joins ? GOAL_VERDICT : GOAL_CHECK, request);
    w->scope = scope;
    return w;
}

void transfer_check_ask(struct transfer *t, enum transfer_scope scope,
                        uint64_t request)
{
    if (transfer_check_enqueue(t, scope, request) != NULL) {
        transfer_touch(t);
    }
}
