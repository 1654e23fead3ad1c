/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/inflight.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/carry.h"
#include "engine/local/store/content.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/peers/server/server.h"
#include "engine/sync/transfer/transfer_decay.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    RECHECK_MS = 2000,
    RECHECK_IDLE_DOUBLINGS = 5,   /* of the pause, while no peer is connected */
    RECHECK_CHECK_DOUBLINGS = 11, /* and after checks that were in vain */
};

/* ---- Words ------------------------------------------------------------- */

static bool is_own_original(const struct transfer *t)
{
    return t->record->is_original && !t->is_origin &&
           text_equal(t->row->by, profile_user_id(t->core->profile));
}

void transfer_describe_damage(const struct transfer *t, char *out, size_t size)
{
    struct choice_sum sum = transfer_sum(t);
    char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);
    char *decay = transfer_decay_text(t, false);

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

void transfer_refuse_damaged(struct transfer *t, uint64_t request)
{
    int code = t->unreadable != NULL ? t->unreadable_code : P2P_EVERIFY;
    char *decay = transfer_decay_text(t, false);
    const char *why = t->unreadable != NULL ? t->unreadable
                      : decay != NULL
                          ? decay
                          : _("its files on this computer have changed; move "
                              "them away to download it again");

    if (request != 0) {
        core_reply(t->core, request, code, why);
    } else if (t->more == NULL) { /* or what is missing comes again */
        transfer_answer_waiters(t, code, why);
    }
    free(decay);
}

/* Say to the user how it ended: `bad` pieces do not fit. */
static void tell_checked(struct transfer *t, uint32_t bad)
{
    const struct item_record *r = t->record;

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
    if (t->row->is_up_to_date && t->verify_request == 0) {
        return; /* its watch publishes the changes */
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
        carry_note_gone(t->record, now);
        storage_expect(s, now);
    }
    free(now);
}

void transfer_refuse_unfit(struct transfer *t, uint64_t request)
{
    char *decay = transfer_decay_text(t, false);
    char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);
    char *text = mem_printf(
        "%s%s%s", names != NULL ? names : "", names != NULL ? ": " : "",
        t->record->is_original
            ? _("some pieces on disk no longer match; put the file "
                "back, share it again, or move it away and download it")
            : _("some pieces on disk no longer match; 'verify "
                "--repair' downloads them again"));

    if (t->unreadable != NULL) {
        core_reply(t->core, request, t->unreadable_code, t->unreadable);
    } else {
        core_reply(t->core, request, P2P_EVERIFY, decay != NULL ? decay : text);
    }
    free(text);
    free(names);
    free(decay);
}

static void answer(struct transfer *t, uint32_t bad)
{
    if (bad == 0) { /* when it is offered again */
        transfer_answer_later(t, t->verify_request, NULL);
    } else if (t->unreadable != NULL) {
        transfer_refuse_damaged(t, t->verify_request);
    } else {
        transfer_refuse_unfit(t, t->verify_request);
    }
    t->verify_request = 0;
}

/* Has the last check found all of this, and does nobody ask? */
static bool is_told(const struct transfer *t, const struct bitfield *good)
{
    return t->verify_request == 0 && t->is_damaged && t->unreadable == NULL &&
           t->record->good != NULL && !bitfield_is_full(good) &&
           bitfield_next_missing(good, t->record->good, 0) == BITFIELD_NONE;
}

static bool is_verified_next(const struct transfer *t)
{
    const uint64_t *request =
        map_get(t->core->pool->verifying, t->hash, INDEX_HASH);

    return t->verify_request == 0 && request != NULL &&
           !inflight_is_canceled(t->core->inflight, *request);
}

static void conclude(struct transfer *t, int code, const char *why,
                     struct bitfield *good)
{
    bool repairs =
        t->verify_request != 0 && t->verify_request == t->repair_request;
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
    if (code == 0 || (repairs && !t->record->is_original)) {
        keep_verdict(t->record, good);
    }
    bitfield_free(good);
    note_damage(t, bad, code, why);
    /* A folder may lack links and empty files, which have no pieces. */
    if (repairs && (t->record->is_original
                        ? bad > 0 && code == 0
                        : bad > 0 || t->record->manifest->is_directory)) {
        transfer_postpone(t, t->verify_request, t->core->pool->heal);
        t->verify_request = 0;
    } else {
        if (is_news) {
            tell_checked(t, bad);
        }
        if (is_news && code == 0 && transfer_decay_has_any(t)) {
            transfer_postpone(t, 0, t->core->pool->heal);
        }
        answer(t, bad);
    }
    transfer_move(t, STAGE_QUEUED, NULL);
    t->on_checked(t);
}

static void on_decay_recorded(struct transfer *t, int code, const char *why,
                              struct bitfield *good)
{
    if (transfer_is_in(t, STAGE_HASHING) && !t->core->is_stopping) {
        conclude(t, code, why, good);
    } else {
        bitfield_free(good);
        t->on_checked(t);
    }
}

static void on_hashed(void *arg, int code, const char *why,
                      struct bitfield *good)
{
    struct transfer *t = arg;

    t->verify = NULL;
    if (!bitfield_is_full(good)) {
        transfer_decay_record(t, code, why, good, on_decay_recorded);
    } else {
        conclude(t, code, why, good);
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
    /* A file that is gone has no device; see carry_note_gone(). */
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
        t->on_checked(t);
    } else if (code != 0) {
        t->failure = code;
        transfer_move(t, STAGE_FAILED, why);
        core_reply(t->core, t->verify_request, code, why);
        t->verify_request = 0;
        transfer_answer_waiters(t, code, why);
        t->on_checked(t);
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
    if (t->row->is_offered && g != NULL && group_membership(g) != NULL) {
        server_serve(t->core->server, t->content, group_membership(g));
    }
    t->told_ms = loop_now_ms(t->core->loop); /* the result is announced */
}

/* Nothing counts as verified until what may have changed is hashed. */
static void suspend(struct transfer *t, enum transfer_stage stage,
                    void (*on_checked)(struct transfer *t))
{
    struct bitfield *have = content_verified(t->content);

    t->on_checked = on_checked;
    bitfield_free(t->known);
    t->known = bitfield_new(bitfield_size(have));
    if (t->verify_request == 0) { /* who asks for it wants all to be hashed */
        bitfield_copy(t->known, have);
    }
    offer_doubted(t);
    bitfield_clear_all(have);
    transfer_end_swarm(t);
    transfer_move(t, stage, NULL);
}

/* Only what looks as expected can be read, so first they are looked at anew; a
 * block must not slip out meanwhile, so the bits go before that. */
void transfer_check(struct transfer *t, uint64_t request,
                    void (*on_checked)(struct transfer *t))
{
    t->verify_request = request;
    suspend(t, STAGE_LOOKING, on_checked);
    t->jobs++;
    filejob_stamp(t->core->port, t->content, t->record, FILEJOB_STAMPS_LOOK,
                  on_looked, t);
}

void transfer_check_opened(struct transfer *t,
                           void (*on_checked)(struct transfer *t))
{
    suspend(t, STAGE_HASHING, on_checked);
    hash(t);
}

bool transfer_check_is_due(const struct transfer *t)
{
    return t->known != NULL;
}

bool transfer_check_joined(struct transfer *t, uint64_t request)
{
    if (!transfer_is_checking(t) || t->verify_request != 0 ||
        bitfield_count(t->known) > 0) {
        return false;
    }
    t->verify_request = request;
    return true;
}

void transfer_check_end(struct transfer *t, const char *why)
{
    if (t->verify != NULL) {
        filejob_verify_cancel(t->verify);
        t->verify = NULL;
    }
    core_reply(t->core, t->verify_request, P2P_ECANCELED, why);
    t->verify_request = 0;
}

/* ---- Files that are put back ------------------------------------------- */

/* A served directory follows its files itself, and a disk with read errors is
 * left alone. */
static bool is_watched(const struct transfer *t)
{
    return !t->is_origin && t->unreadable == NULL && !t->core->is_stopping &&
           (transfer_is_in(t, STAGE_SHARING)
                ? t->is_damaged
                : transfer_is_in(t, STAGE_FAILED) && transfer_check_is_due(t));
}

/* Has a damaged file its old size, and is not the one that was hashed? */
static bool may_be_back(const struct transfer *t,
                        const struct storage_stamp *now)
{
    const struct manifest *m = t->record->manifest;
    struct storage_stamp *hashed =
        transfer_check_is_due(t)
            ? NULL
            : storage_expected(content_storage(t->content));
    bool result = false;

    for (size_t i = 0; i < m->file_count && !result; i++) {
        result =
            now[i].size == m->files[i].size &&
            choice_has(t->record->chosen, i) &&
            (!choice_is_whole(&m->files[i], content_verified(t->content)) ||
             (hashed != NULL && hashed[i].size != now[i].size)) &&
            (hashed == NULL ||
             storage_stamp_compare(&hashed[i], &now[i]) == STAMP_CHANGED);
    }
    free(hashed);
    return result;
}

/* A check reads the whole file, so a file that keeps changing gets few. */
static void schedule_look(struct transfer *t)
{
    struct transfer_recheck *r = &t->recheck;
    unsigned idle = t->served.peers > 0 ? 0 : r->looks;
    int64_t pause = RECHECK_MS + (int64_t)t->record->manifest->file_count / 2;

    timer_start(r->timer, pause << (idle > r->checks ? idle : r->checks));
}

static void on_relooked(void *arg, int code, const char *why,
                        struct storage_stamp *stamps)
{
    struct transfer *t = arg;
    struct transfer_recheck *r = &t->recheck;
    bool needs_check = code == 0 && is_watched(t) && may_be_back(t, stamps);

    (void)why;
    free(stamps);
    t->jobs--;
    r->looks += r->looks < RECHECK_IDLE_DOUBLINGS;
    r->checks += needs_check && r->checks < RECHECK_CHECK_DOUBLINGS;
    schedule_look(t);
    r->on_looked(t, needs_check);
}

static void on_recheck_timer(void *arg)
{
    struct transfer *t = arg;

    if (is_watched(t)) {
        t->jobs++;
        filejob_stamp(t->core->port, t->content, t->record, FILEJOB_STAMPS_LOOK,
                      on_relooked, t);
    }
}

void transfer_check_watch(struct transfer *t,
                          void (*on_look)(struct transfer *t, bool needs_check))
{
    struct transfer_recheck *r = &t->recheck;

    if (is_watched(t)) {
        if (r->timer == NULL) {
            r->timer = timer_new(t->core->loop, on_recheck_timer, t);
        }
        r->on_looked = on_look;
        r->looks = 0;
        schedule_look(t);
    }
}
