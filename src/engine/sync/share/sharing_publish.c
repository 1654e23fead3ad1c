/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/sharing_publish.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/share/publish_decide.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_adopt.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/log.h"

/* Limit of attempts while others keep publishing under the same name. */
enum { ROUNDS_MAX = 4 };

static void refuse_twin(struct sharecmd *s)
{
    char sentence[ERR_TEXT_MAX];

    snprintf(
        sentence, sizeof sentence,
        s->is_served ? _("%s already holds another item called %s; rename "
                         "yours, or unpublish the other one first")
        : s->has_old
            ? _("%s has a newer version of %s, from another computer or "
                "path of yours; 'share --replace' publishes this one "
                "over it")
            : _("%s already holds another item called %s; share yours with "
                "'share --as NAME', or as its next version with "
                "'--replace'"),
        s->group, s->manifest->name);
    s->remedy = "other_name";
    sharing_forget_note(s);
    sharing_end(s, P2P_EEXIST, sentence);
}

static void refuse_part(struct sharecmd *s)
{
    char *sentence = mem_printf(
        _("this copy of %s has only some of the files; complete it with 'get' "
          "and no --only, then share it"),
        s->manifest->name);

    sharing_forget_note(s);
    sharing_end(s, P2P_EEXIST, sentence);
    free(sentence);
}

static void send_item(struct sharecmd *s);
static void carry_out(struct sharecmd *s, enum publish_verdict verdict);
static void share_nearby(struct sharecmd *s);
static void compare(struct sharecmd *s);

static bool is_manifest(const struct manifest *m, const char *hash)
{
    uint8_t bytes[MANIFEST_HASH];

    return m != NULL && hex_decode(hash, bytes, sizeof bytes) == 0 &&
           memcmp(m->hash, bytes, sizeof bytes) == 0;
}

/* The listed version's manifest has arrived. Our manifest must name it as its
 * base, so the files are hashed again. */
static void on_parent(void *arg, int code, const char *text, struct manifest *m)
{
    struct sharecmd *s = arg;

    if (m != NULL) {
        manifest_free(s->parent);
        s->parent = m;
    }
    if (!sharing_go_on(s)) {
        return;
    }
    if (code == P2P_ENOENT && s->rounds < ROUNDS_MAX) {
        compare(s); /* a later version has replaced that one */
    } else if (code != 0) {
        sharing_end(s, code, text);
    } else {
        s->hash_again(s);
    }
}

/* Name a conflicting version in a message; free(). If we have no version at
 * this path, this computer may have published it from another path, so the text
 * does not blame another computer. */
static char *name_version(const struct sharecmd *s, const char *hash,
                          const char *computer)
{
    return s->has_old || computer != NULL
               ? original_name_version(hash, computer)
               : mem_printf("%.8s", hash);
}

/* Describe the conflicting version and its changes; free(). `newer` is its
 * manifest, or NULL. */
static char *describe_newer(const struct sharecmd *s,
                            const struct manifest *newer)
{
    struct diff_counts counts;
    char hex[CARD_HASH_SIZE], *version, *changes, *text;
    struct diff *d;

    if (newer == NULL) {
        return name_version(s, s->in_the_way.hash, NULL);
    }
    d = diff_new(s->base != NULL ? s->base : s->manifest, newer);
    counts = diff_count(d);
    hex_encode(newer->hash, MANIFEST_HASH, hex);
    version = name_version(s, hex, newer->computer);
    changes = diff_describe(&counts);
    text = mem_printf("%s: %s", version, changes);
    free(changes);
    free(version);
    diff_free(d);
    return text;
}

/* End the share with the error `sentence`. Frees `sentence` and `m`. */
static void refuse_version(struct sharecmd *s, char *sentence,
                           struct manifest *m)
{
    sharing_forget_note(s);
    if (sharing_go_on(s)) {
        s->remedy = "other_name";
        sharing_end(s, P2P_EEXIST, sentence);
    }
    manifest_free(m);
    free(sentence);
}

static void refuse_behind(void *arg, int code, const char *text,
                          struct manifest *m)
{
    struct sharecmd *s = arg;
    char *newer = describe_newer(s, m);

    (void)code;
    (void)text;
    refuse_version(
        s,
        mem_printf(_("%s has a newer version of %s (%s); 'get' takes "
                     "it and keeps your changes, 'share --replace' "
                     "undoes it for everybody"),
                   s->group, s->manifest->name, newer),
        m);
    free(newer);
}

static void refuse_unknown(void *arg, int code, const char *text,
                           struct manifest *m)
{
    struct sharecmd *s = arg;
    char *listed = describe_newer(s, m);

    (void)code;
    (void)text;
    refuse_version(
        s,
        mem_printf(_("%s already holds an item of yours called %s, which "
                     "differs from this one (%s); 'get --adopt' into %s/ takes "
                     "it and keeps your files, 'share --as NAME' shares a "
                     "second item, 'share --replace' undoes it for everybody"),
                   s->group, s->manifest->name, listed, s->directory),
        m);
    free(listed);
}

static void fetch_obstacle(struct sharecmd *s, inquiry_cb then)
{
    s->is_looking = true;
    inquiry_start(s->core, &s->in_the_way, then, s);
}

/* Refuse if another of the user's computers offers the conflicting version.
 * Otherwise build on that version. */
static void on_holders(void *arg, int code, const char *text, json_t *result)
{
    struct sharecmd *s = arg;
    const char *own = profile_user(s->core->profile);
    const char *user;
    json_t *peer;
    size_t i;

    if (code != 0) {
        sharing_end(s, code, text);
        return;
    }
    json_array_foreach(json_object_get(result, "peers"), i, peer)
    {
        user = json_string_value(json_object_get(peer, "user"));
        if (own == NULL || user == NULL || strcmp(user, own) == 0) {
            refuse_twin(s);
            return;
        }
    }
    fetch_obstacle(s, on_parent);
}

/* The user's item of this name in the tracker's list, or NULL. */
static const struct catalog_file *find_own(const struct sharecmd *s,
                                           const struct catalog *k)
{
    const struct catalog_file *f = catalog_named(k, s->listing.name);

    while (f != NULL && (f->is_nearby || strcmp(f->by, s->listing.by) != 0)) {
        f = catalog_next_named(f);
    }
    return f;
}

/* Show `text` as a notice and in the command's answer, and free it. */
static void tell(const struct sharecmd *s, char *text)
{
    if (s->on_end == NULL && s->only == NULL && s->item_name != NULL &&
        strcmp(s->item_name, s->name) != 0) {
        char *both = mem_printf(_("The group knows \"%s\" as \"%s\". %s"),
                                s->name, s->item_name, text);

        free(text);
        text = both;
    }
    core_notice(s->core, NOTICE_DONE, s->group, s->manifest->name, "%s", text);
    task_set_text(s->core, s->request, text);
    free(text);
}

/* The row of the previous version, if the user is its author and signer; else
 * NULL. */
static const struct index_row *own_old(const struct sharecmd *s)
{
    const struct index_row *old =
        s->has_old ? index_get(s->core->index, s->replaces) : NULL;

    return old != NULL && strcmp(old->by, s->listing.by) == 0 &&
                   strcmp(old->group_id, s->listing.group) == 0 &&
                   strcmp(old->publisher, profile_user(s->core->profile)) == 0
               ? old
               : NULL;
}

/* Whether our previous version is at least as new as `f`, as when it was shared
 * without the tracker. */
static bool is_ahead_of(const struct sharecmd *s, const struct catalog_file *f)
{
    const struct index_row *old = own_old(s);

    return old != NULL && s->parent == NULL && old->serial >= f->serial;
}

/* If a plain upload_file names the path of a complete download that is stopped
 * or was shared this way before, return its row; else NULL. */
static const struct index_row *find_stopped(const struct sharecmd *s)
{
    const struct index_row *row = index_get(s->core->index, s->manifest->hash);
    const bool is_plain = s->on_end == NULL && s->model == NULL &&
                          s->item_name == NULL && !s->watches && !s->takes_over;

    return is_plain && row != NULL && !row->is_original &&
                   (indexrow_is_stopped(row) || row->is_shared) &&
                   row->state == INDEX_COMPLETE && !row->is_partial &&
                   strcmp(row->group, s->group) == 0 &&
                   index_is_at(row, s->directory, s->name)
               ? row
               : NULL;
}

static void keep_listing(struct sharecmd *s, const struct listing *l,
                         const char *publisher)
{
    const struct index_row *stopped = find_stopped(s);

    /* A revert has changed files, and has its own answer. */
    if (s->on_end == NULL && is_manifest(s->base, l->hash) &&
        task_text(s->core, s->request) == NULL) {
        tell(s, mem_printf(_("%s is up to date in %s: nothing has changed"),
                           s->manifest->name, s->group));
    }
    s->resumes = stopped != NULL && strcmp(stopped->by, l->by) == 0;
    s->listing = *l;
    snprintf(s->publisher, sizeof s->publisher, "%s", publisher);
    sharing_sign_again(s, sharing_adopt);
}

/* Whether a watch or a served directory, and no command, publishes the next
 * version of an item. That must not undo a withdrawal. */
static bool is_automatic_update(const struct sharecmd *s)
{
    const struct index_row *old = index_get(s->core->index, s->replaces);

    if (!s->is_served) {
        return s->recent != NULL;
    }
    /* The row may be from a deleted group of the same name. */
    return s->has_old && s->is_wanted != NULL &&
           (old == NULL || sharing_is_of_group(s->core, old));
}

/* Whether a served file is new, or a command shares it. */
static bool is_served_anew(const struct sharecmd *s)
{
    return s->is_served && !is_automatic_update(s);
}

static enum publish_held find_held(const struct sharecmd *s)
{
    const struct index_row *here =
        index_copy_at(s->core->index, &s->listing, s->directory, s->name);

    if (s->has_old || sharing_find_behind(s->core, s->group, sharing_name(s),
                                          s->path) != NULL) {
        return HELD_HERE;
    }
    if (here != NULL && here->is_partial) {
        return HELD_PART;
    }
    return original_of(s->core, &s->listing) != NULL ? HELD_ELSEWHERE
                                                     : HELD_NOTHING;
}

/* Gather the facts about the conflicting listing `f`. It may be a version that
 * this computer sent just before a crash, or has published since the scan. */
static void examine_obstacle(struct sharecmd *s, const struct catalog_file *f,
                             struct publish_facts *facts)
{
    const struct index_row *here =
        sharing_find_own(s->core, s->group, sharing_name(s), s->path);
    const struct index_row *row;

    s->in_the_way = catalog_listing(f);
    row = index_listed(s->core->index, &s->in_the_way);
    facts->listed = LISTED_OTHER;
    facts->held = find_held(s);
    facts->is_held_as_other =
        row != NULL &&
        !(s->has_old && row == index_get(s->core->index, s->replaces));
    facts->is_base_stale = here != NULL && s->parent == NULL &&
                           memcmp(here->hash, s->replaces, INDEX_HASH) != 0;
    facts->was_sent_from_here = sharing_is_noted(s, f->hash) ||
                                (here != NULL && here->serial >= f->serial);
}

static struct publish_facts begin_facts(const struct sharecmd *s)
{
    return (struct publish_facts){.origin = s->is_served ? FROM_SERVED_DIRECTORY
                                            : s->model != NULL  ? FROM_IMPORT
                                            : s->on_end != NULL ? FROM_WATCH
                                                                : FROM_COMMAND,
                                  .replaces = s->takes_over,
                                  .is_exhausted = s->rounds >= ROUNDS_MAX};
}

static enum publish_verdict decide_and_trace(const struct sharecmd *s,
                                             const struct publish_facts *facts)
{
    static const char *const verdicts[] = {
        [PUBLISH_KEEP_LISTING] = "it is published already",
        [PUBLISH_FIRST] = "publish the first version",
        [PUBLISH_NEXT] = "publish the next version",
        [PUBLISH_SKIPPING] = "publish, skipping a version",
        [PUBLISH_NEARBY] = "publish without the tracker",
        [PUBLISH_LATER] = "wait, it may have been withdrawn",
        [PUBLISH_REHASH] = "hash it again",
        [PUBLISH_REBASE] = "build on the listed version",
        [PUBLISH_ASK_HOLDERS] = "ask who serves the listed version",
        [PUBLISH_REFUSE_BEHIND] = "refuse, this copy is outdated",
        [PUBLISH_REFUSE_UNKNOWN] = "refuse, this copy may be outdated",
        [PUBLISH_REFUSE_PART] = "refuse, this copy is partial",
        [PUBLISH_REFUSE_NAME] = "refuse, the name is taken",
        [PUBLISH_REFUSE_RIGHTS] = "refuse, no permission",
        [PUBLISH_REFUSE_WITHDRAWING] = "refuse, it is being withdrawn",
    };
    const enum publish_verdict verdict = publish_decide(facts);

    log_trace("decide", "sharing %s: %s", s->manifest->name, verdicts[verdict]);
    return verdict;
}

static void compare_with(struct sharecmd *s, const struct catalog *k)
{
    const struct catalog_file *same = catalog_get(k, s->listing.hash);
    const struct catalog_file *own = find_own(s, k);
    struct publish_facts facts = begin_facts(s);
    enum publish_verdict verdict;

    facts.has_tracker = true;
    facts.is_published =
        same != NULL && same->publisher != NULL &&
        inquiry_fits((struct listing[]){catalog_listing(same)}, s->manifest);
    facts.may_be_withdrawn = own == NULL && !is_served_anew(s);
    if (own == NULL || own == same) {
        facts.listed = LISTED_NOTHING;
    } else if (s->manifest->has_base &&
               is_manifest(sharing_base(s), own->hash)) {
        facts.listed = LISTED_BASE;
    } else if (s->base != NULL && is_ahead_of(s, own)) {
        facts.listed = LISTED_EARLIER;
    } else {
        examine_obstacle(s, own, &facts);
    }
    verdict = decide_and_trace(s, &facts);
    if (verdict == PUBLISH_KEEP_LISTING && same != NULL) {
        keep_listing(s, (struct listing[]){catalog_listing(same)},
                     same->publisher);
    } else {
        carry_out(s, verdict);
    }
}

static void on_compared(void *arg, int code, const char *text,
                        const struct catalog *k)
{
    struct sharecmd *s = arg;

    if (code == 0) {
        compare_with(s, k);
    } else if (filelist_seek(s->core->files, s->group, code)) {
        share_nearby(s);
    } else {
        sharing_end(s, code, text);
    }
}

static void compare(struct sharecmd *s)
{
    filelist_ask(s->core->files, s->group, s->listing.name, on_compared, s);
}

/* The user's newest item of this name, whether the tracker lists it or a member
 * offers it; or NULL. */
static const struct catalog_file *find_newest(const struct sharecmd *s,
                                              const struct catalog *k)
{
    const struct catalog_file *f = catalog_named(k, s->listing.name),
                              *best = NULL;

    for (; f != NULL; f = catalog_next_named(f)) {
        if (strcmp(f->by, s->listing.by) == 0 &&
            (!f->is_nearby || strcmp(f->signer, s->listing.signer) == 0) &&
            (best == NULL || f->serial > best->serial)) {
            best = f;
        }
    }
    return best;
}

/* Whether this computer has another item that the user shares under this
 * name. */
static bool has_twin(const struct sharecmd *s)
{
    char *words = mem_printf("%s/%s", s->publisher, s->listing.name);
    const struct index_row *row = transfer_row_named(s->core, s->group, words);
    const struct transfer *t = row != NULL ? row->transfer : NULL;

    free(words);
    return row != NULL && row != index_listed(s->core->index, &s->listing) &&
           (t != NULL ? !transfer_is_going(t) && !transfer_is_withdrawn(t)
                      : row->pending == NULL && !row->is_withdrawn &&
                            !copy_is_unreadable(row));
}

static void tell_published(const struct sharecmd *s);

/* Make our serial higher than `serial`. Serials count seconds, and two versions
 * may be shared within one. */
static void sign_after(struct sharecmd *s, uint64_t serial)
{
    if (s->listing.serial <= serial) {
        s->listing.serial = serial + 1;
        listing_sign(&s->listing, profile_key(s->core->profile));
    }
}

/* Store our claim to continue an orphan first. Without it, `status` would
 * recommend another member's continuation. */
static void adopt_published(struct sharecmd *s)
{
    if (s->manifest->continues != NULL) {
        continuation_save_claim(s->core, s->group, &s->listing,
                                s->manifest->continues);
    }
    sharing_adopt(s);
}

static void adopt_nearby(struct sharecmd *s)
{
    s->is_nearby = true;
    if (s->on_end == NULL && sharing_base(s) != NULL) {
        s->is_first = false;
        tell_published(s);
    }
    if (s->on_end == NULL) {
        core_notice(
            s->core, NOTICE_WARNING, s->group, s->manifest->name,
            _("%s is shared with the members you can reach; the rest of %s "
              "sees it when the tracker is back"),
            s->manifest->name, s->group);
    }
    adopt_published(s);
}

/* The row that already has this version, as after the user has moved its files;
 * or NULL. */
static const struct index_row *find_same(const struct sharecmd *s)
{
    const struct index_row *row = index_listed(s->core->index, &s->listing);

    return row != NULL && strcmp(row->by, s->listing.by) == 0 &&
                   strcmp(row->group_id, s->listing.group) == 0
               ? row
               : find_stopped(s);
}

/* Publish without the tracker. Connected members hear of every item that we
 * seed, and upkeep.c sends it to the tracker later. So all that is left to do
 * here is to refuse what the tracker would. */
static void share_nearby(struct sharecmd *s)
{
    const struct roster *r = group_roster(group_find(s->core, s->group));
    const struct catalog *k = filelist_catalog(s->core->files, s->group);
    const struct catalog_file *f = find_newest(s, k);
    const struct index_row *old =
        s->has_old ? index_get(s->core->index, s->replaces) : find_same(s);
    struct listing before;
    const bool is_shared = old != NULL && !old->is_withdrawn &&
                           transfer_row_listing(s->core, old, &before) &&
                           !catalog_is_gone(k, &before);
    struct publish_facts facts = begin_facts(s);
    enum publish_verdict verdict;

    facts.is_forbidden = listing_state(&s->listing, r) != LISTING_COUNTS;
    facts.may_be_withdrawn = !is_shared && !is_served_anew(s);
    facts.is_withdrawing =
        filelist_is_withdrawing(s->core->files, s->group, s->listing.hash);
    facts.is_published = is_shared && is_manifest(s->manifest, before.hash) &&
                         listing_state(&before, r) == LISTING_COUNTS;
    facts.has_twin = old == NULL && s->parent == NULL && has_twin(s);
    if (f != NULL && strcmp(f->hash, s->listing.hash) != 0 &&
        !is_manifest(sharing_base(s), f->hash) && !is_ahead_of(s, f)) {
        examine_obstacle(s, f, &facts);
    }
    verdict = decide_and_trace(s, &facts);
    if (verdict == PUBLISH_KEEP_LISTING && is_shared) {
        keep_listing(s, &before, old->publisher);
    } else if (verdict == PUBLISH_NEARBY) {
        sign_after(s, f != NULL && f->is_nearby ? f->serial : 0);
        if (!is_shared) {
            publication_note_anew(s->core, &s->listing);
        }
        adopt_nearby(s);
    } else {
        carry_out(s, verdict);
    }
}

/* Act on a verdict. The callers handle PUBLISH_KEEP_LISTING and PUBLISH_NEARBY
 * themselves. */
static void carry_out(struct sharecmd *s, enum publish_verdict verdict)
{
    s->rounds++;
    switch (verdict) {
    case PUBLISH_FIRST:
    case PUBLISH_NEXT:
    case PUBLISH_SKIPPING:
        s->is_first = verdict == PUBLISH_FIRST;
        s->skips_versions = verdict == PUBLISH_SKIPPING;
        send_item(s);
        break;
    case PUBLISH_LATER:
        sharing_end(s, P2P_EAGAIN, NULL);
        break;
    case PUBLISH_REHASH:
        s->hash_again(s);
        break;
    case PUBLISH_REBASE:
        fetch_obstacle(s, on_parent);
        break;
    case PUBLISH_ASK_HOLDERS:
        route_call(s->core, s->group, "swarm.peers",
                   json_pack("{s:s}", "hash", s->in_the_way.hash), on_holders,
                   s);
        break;
    case PUBLISH_REFUSE_BEHIND:
        fetch_obstacle(s, refuse_behind);
        break;
    case PUBLISH_REFUSE_UNKNOWN:
        fetch_obstacle(s, refuse_unknown);
        break;
    case PUBLISH_REFUSE_PART:
        refuse_part(s);
        break;
    case PUBLISH_REFUSE_RIGHTS:
        sharing_end(s, P2P_EACCES, _(err_text(P2P_EACCES)));
        break;
    case PUBLISH_REFUSE_WITHDRAWING:
        sharing_end(s, P2P_ENOTRACKER,
                    _("its withdrawal still waits for the tracker; share it "
                      "again when the tracker is back"));
        break;
    default:
        refuse_twin(s);
    }
}

static void tell_published(const struct sharecmd *s)
{
    const char *name = s->manifest->name;

    if (s->takes_over && s->parent != NULL &&
        (!s->has_old || original_behind(s->core, &s->in_the_way) != NULL)) {
        char *newer = describe_newer(s, s->parent);

        core_warn(s->core, s->request, "undone", s->group,
                  s->has_old ? _("This undoes a newer version of %s (%s); "
                                 "'revert' brings it back")
                             : _("This replaces the listed version of %s (%s); "
                                 "'revert' brings it back"),
                  name, newer);
        free(newer);
    }
    if (s->takes_over && own_old(s) != NULL && own_old(s)->is_partial) {
        core_warn(s->core, s->request, "undone", s->group,
                  _("This removes the files of %s that --only left out; "
                    "'revert' brings them back"),
                  name);
    }
    if (s->is_first) {
        core_notice(s->core, NOTICE_DONE, s->group, name,
                    _("%s is shared with %s"), name, s->group);
    } else {
        const struct diff_counts counts = sharing_count_changes(s);
        char *changes = diff_describe(&counts);

        tell(s,
             mem_printf(_("%s is updated in %s: %s"), name, s->group, changes));
        free(changes);
    }
}

static void on_published(void *arg, int code, const char *text)
{
    struct sharecmd *s = arg;

    s->publication = NULL;
    /* A cancel came after the request was sent. Unless publishing has succeeded
     * and may go on, end here: nothing else would stop the share. */
    if (s->task != NULL && s->task->is_committed &&
        (code != 0 ||
         publication_check(s->core, s->group, &(struct err){0}) < 0)) {
        sharing_end(s, P2P_ECANCELED, NULL);
        return;
    }
    /* An abandoned order must not try again: a scan would use its watch, which
     * may have been freed. */
    if (s->is_canceled && code != 0) {
        sharing_end(s, P2P_ECANCELED, NULL);
        return;
    }
    if (code == 0 && !s->is_served) {
        tell_published(s);
    }
    if (code == 0) {
        adopt_published(s);
    } else if (code == P2P_EEXIST || (code == P2P_ENOENT && !s->is_first) ||
               (code == P2P_EVERIFY && s->skips_versions)) {
        compare(s);
    } else if (filelist_seek(s->core->files, s->group, code)) {
        share_nearby(s);
    } else {
        sharing_end(s, code, text);
    }
}

static const struct manifest *manifest_of(void *arg)
{
    const struct sharecmd *s = arg;

    return s->manifest;
}

static void on_sent(void *arg, uint64_t done, uint64_t total)
{
    sharing_tell_progress(arg, TRANSFER_PUBLISHING, done, total);
}

static void start_sending(struct sharecmd *s)
{
    static const struct publication_ops ops = {.manifest = manifest_of,
                                               .on_progress = on_sent,
                                               .on_done = on_published};
    struct err e = {0};

    s->publication =
        s->is_first || s->skips_versions
            ? publication_start(
                  s->core, s->is_first ? PUBLICATION_NEW : PUBLICATION_RESTORE,
                  s->group, &s->listing, &ops, s, &e)
            : publication_start_version(s->core, s->group, &s->listing,
                                        sharing_base(s), &ops, s, &e);
    if (s->publication == NULL) {
        sharing_end(s, e.code, e.text);
    }
}

/* Sign the listing. On failure, ends `s` and returns false. */
static bool sign(struct sharecmd *s)
{
    struct err e = {0};

    if (publication_sign(s->core, s->group, s->manifest, &s->listing, &e) < 0) {
        sharing_end(s, e.code, e.text);
        return false;
    }
    snprintf(s->publisher, sizeof s->publisher, "%s",
             profile_user(s->core->profile));
    sign_after(s, own_old(s) != NULL ? own_old(s)->serial : 0);
    return true;
}

/* Send the item to the tracker. After a look at the file list it is signed
 * again, because the list may have raised the serial. A served directory has
 * many files, so these do not wait for a send note to reach the disk. */
static void send_item(struct sharecmd *s)
{
    if (s->rounds > 0 && !sign(s)) {
        return;
    }
    if (s->is_served) {
        start_sending(s);
    } else {
        sharing_note(s, start_sending);
    }
}

void sharing_publish(struct sharecmd *s)
{
    const struct index_row *old =
        s->has_old ? index_get(s->core->index, s->replaces) : NULL;
    bool is_same = s->has_old &&
                   memcmp(s->manifest->hash, s->replaces, MANIFEST_HASH) == 0;

    /* A served file that was only touched needs no new listing. */
    if (is_same && s->is_served && s->base != NULL) {
        sharing_adopt(s);
    } else if (!sign(s)) {
        return;
    } else if (filelist_has_neighbours(s->core->files, s->group)) {
        session_retry(s->core->session);
        share_nearby(s);
    } else if (!s->is_served && (s->has_old || is_automatic_update(s))) {
        compare(s);
    } else if (old != NULL && strcmp(old->by, s->listing.by) != 0) {
        s->is_first = true;
        send_item(s);
    } else if (is_automatic_update(s) && sharing_base(s) == NULL) {
        compare(s);
    } else {
        s->is_first = sharing_base(s) == NULL || is_same;
        send_item(s);
    }
}
