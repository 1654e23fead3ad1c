/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statuscause.h"

#include <stdlib.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/session/session.h"
#include "engine/core/session/trackertext.h"
#include "engine/core/session/uplink.h"
#include "engine/core/state/core.h"
#include "engine/front/command/fetches.h"
#include "engine/front/host/hostcmd.h"
#include "engine/front/recovery/rescue.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/groupnote.h"
#include "engine/group/history/groupstate.h"
#include "engine/group/history/route.h"
#include "engine/group/history/suspension.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "engine/local/update/masschange.h"
#include "engine/local/update/versions.h"
#include "engine/sync/mirror/mirrorstatus.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/status.h"
#include "trust/roster.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

static void add_profile(struct core *c, struct rows *list)
{
    const struct identity *account = profile_identity(c->profile);
    struct err e = {0};

    if (account != NULL && account->count > 0 &&
        profile_user(c->profile) == NULL) {
        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_LOGGED_OUT,
                .is_problem = true,
                .message = mem_printf(_("%s is logged out on this computer, so "
                                        "nothing is shared or updated here."),
                                      account->deposits->card.name),
                .command = status_command("login", account->deposits->card.name,
                                          NULL)});
    }
    if (profiledb_failure(profile_db(c->profile), &e) < 0) {
        status_add(list, (struct status_entry){
                             .kind = STATUS_NOT_STORED,
                             .is_problem = true,
                             .message = mem_printf(
                                 _("The profile cannot be written, so a "
                                   "restart would lose the latest changes: %s"),
                                 e.text)});
    }
    if (profile_user(c->profile) != NULL && profile_note(c->profile) != NULL) {
        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_RECOVERY_NOTE,
                .count = (uint32_t)profile_identity(c->profile)->count - 1,
                .message = mem_strdup(
                    _("Write down your recovery note: p2ptui note"))});
    }
}

static void add_slow_disk(struct core *c, struct rows *list)
{
    if (disk_is_slow(c->port)) {
        char *text = mem_printf(
            _("A disk operation has been running for over %d seconds. If you "
              "use a network disk, check that it responds."),
            DISK_SLOW_MS / 1000);

        status_add(list, (struct status_entry){.kind = STATUS_SLOW_DISK,
                                               .message = text});
    }
}

/* A cluster that still takes changes, although member `n` is silent. */
static void add_cluster_member(const struct session *s, size_t n,
                               struct rows *list)
{
    const struct uplink *u = session_uplink(s, n);
    const char *pin = uplink_known_pin(u);
    struct contact other;

    if (pin != NULL &&
        (uplink_problem(u) != NULL ||
         vigil_health(uplink_vigil(u)) == VIGIL_SILENT) &&
        session_is_writable_at(s, pin) &&
        session_others(s, pin, &other, 1) > 0) {
        status_add(list, (struct status_entry){
                             .kind = STATUS_TRACKER_DOWN,
                             .key = uplink_address(u),
                             .name = uplink_address(u),
                             .message = mem_printf(
                                 _("The tracker at %s does not answer. The "
                                   "others of its cluster do its work."),
                                 uplink_address(u))});
    }
}

/* One of the two programs is too old for the other. That is only a note while
 * other members of its cluster take changes. */
static void add_version_mismatch(const struct session *s,
                                 const struct uplink *u, struct rows *list)
{
    const char *pin = uplink_known_pin(u);
    const bool has_others = pin != NULL && session_is_writable_at(s, pin);

    status_add(list,
               (struct status_entry){.kind = has_others ? STATUS_TRACKER_DOWN
                                                        : STATUS_NO_TRACKER,
                                     .key = uplink_address(u),
                                     .name = uplink_address(u),
                                     .cause = err_word(P2P_ENOTSUP),
                                     .is_problem = !has_others,
                                     .message = mem_strdup(uplink_problem(u))});
}

static void add_trackers(struct core *c, struct rows *list)
{
    if (hostcmd_is_down(c->host)) {
        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_NO_TRACKER,
                .cause = "hosting",
                .is_problem = true,
                .message = mem_strdup(
                    _("The tracker that this computer hosts is not running.")),
                .command = mem_strdup("host start")});
    } else if (hostcmd_is_cut_off(c->host)) {
        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_NO_TRACKER,
                .key = "unreachable",
                .cause = "unreachable",
                .message = mem_strdup(
                    _("Friends in other networks cannot reach your tracker. Is "
                      "this computer online? 'host' says more."))});
    } else if (hostcmd_duplicate(c->host) != NULL) {
        status_add(list, (struct status_entry){
                             .kind = STATUS_NO_TRACKER,
                             .key = "duplicate",
                             .cause = "duplicate",
                             .message = mem_printf(
                                 _("%s If you copied your profile, run 'host "
                                   "stop' on the old computer."),
                                 hostcmd_duplicate(c->host))});
    }
    for (size_t n = 0; c->session != NULL && n < session_count(c->session);
         n++) {
        const struct uplink *u = session_uplink(c->session, n);

        if (session_is_guess(c->session, n)) {
            continue;
        }
        if (uplink_problem_code(u) == P2P_ENOTSUP) {
            add_version_mismatch(c->session, u, list);
            continue;
        }
        add_cluster_member(c->session, n, list);
        if (uplink_problem_code(u) != P2P_EPIN || uplink_known_pin(u) == NULL) {
            continue;
        }
        status_add(list,
                   (struct status_entry){
                       .kind = STATUS_OTHER_TRACKER,
                       .key = uplink_address(u),
                       .name = uplink_address(u),
                       .is_problem = true,
                       .message = mem_printf(
                           _("The tracker at %s is not the one you know. It "
                             "was reinstalled, or somebody is impersonating "
                             "it. It learned nothing about you. Downloads from "
                             "friends continue. A network's login page looks "
                             "the same. If there is none, ask the operator for "
                             "the new address, for 'tracker add TRACKER'."),
                           uplink_address(u))});
    }
}

/* Whether every address of the tracker has failed. Right after a start none
 * has, and a version mismatch has an entry of its own. */
static bool is_unreachable(const struct session *s, const char *pin)
{
    for (size_t n = 0; n < session_count(s); n++) {
        const struct uplink *u = session_uplink(s, n);

        if (!text_equal(uplink_known_pin(u), pin) || session_is_guess(s, n)) {
            continue;
        }
        if (uplink_problem(u) == NULL ||
            uplink_problem_code(u) == P2P_ENOTSUP) {
            return false;
        }
    }
    return true;
}

static void add_no_tracker(struct core *c, const struct group *g,
                           struct rows *list)
{
    const char *name = group_name(g);
    const bool has_address =
        !text_equal(session_address_at(c->session, group_pin(g)), group_pin(g));
    const bool may_move =
        group_me(g) != NULL && group_me(g)->role >= ROSTER_ADMIN;
    const bool needs_move = has_address ? rescue_is_due(c, g) : may_move;

    status_add(list,
               (struct status_entry){
                   .kind = STATUS_NO_TRACKER,
                   .group = name,
                   .cause = needs_move ? STATUS_TRACKER_GONE : "silent",
                   .is_temporary = true,
                   .command = session_is_stopped_at(c->session, group_pin(g))
                                  ? mem_strdup("host start")
                                  : NULL,
                   .message = has_address || may_move
                                  ? mem_printf(_("%s has no tracker: %s"), name,
                                               route_absence(c, name))
                                  : mem_printf(_("%s has lost its tracker; ask "
                                                 "for a new invitation"),
                                               name)});
}

/* What has taken effect here, and waits for the tracker. */
static void add_pending(const struct group *g, struct rows *list)
{
    const struct suspension s = groupstate_suspension(g);
    const struct roster *r = group_roster(g);
    const struct roster_member *me =
        group_count_notes(g, "suspended") > 0 ? group_me(g) : NULL;

    for (uint32_t i = 0; me != NULL && i < r->member_count; i++) {
        const struct card *card = &r->members[i].card;

        if (suspension_is_by(&s, me, card)) {
            status_add(
                list,
                (struct status_entry){
                    .kind = STATUS_PENDING,
                    .key = card->id,
                    .group = group_name(g),
                    .name = card->name,
                    .cause = "removal",
                    .message = mem_printf(
                        _("The removal of %s from %s waits for the tracker. "
                          "Until then other members keep uploading."),
                        card->name, group_name(g))});
        }
    }
    if (group_count_notes(g, "withdrawing") > 0) {
        status_add(list, (struct status_entry){
                             .kind = STATUS_PENDING,
                             .group = group_name(g),
                             .cause = "withdrawal",
                             .message = mem_printf(
                                 _("What you have withdrawn from %s stays "
                                   "listed until the tracker is told."),
                                 group_name(g))});
    }
}

static void add_group(struct core *c, const struct group *g, struct rows *list)
{
    const char *name = group_name(g);
    const char *refusal = c->session != NULL
                              ? session_refusal_at(c->session, group_pin(g))
                              : NULL;
    char text[ERR_TEXT_MAX];

    if (group_is_parted(g) || group_quarrel(g) != NULL) {
        const bool owns =
            group_me(g) != NULL && group_me(g)->role == ROSTER_OWNER;

        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_TWO_HISTORIES,
                .group = name,
                .is_problem = true,
                .message =
                    mem_printf(_("%s has two histories, as after a break-in or "
                                 "a tracker's restore from an old backup. Only "
                                 "an owner can resolve this."),
                               name),
                .command = owns ? status_command("settle", name, NULL) : NULL});
    }
    if (refusal != NULL) {
        status_add(list, (struct status_entry){
                             .kind = STATUS_LOGGED_OUT,
                             .group = name,
                             .key = "refused",
                             .cause = "refused",
                             .is_problem = true,
                             .message = mem_printf(
                                 _("%s does not let you in. It says: %s"),
                                 session_address_at(c->session, group_pin(g)),
                                 trackertext(refusal, text, sizeof text))});
    } else if (c->session != NULL && !route_is_open(c, name) &&
               !hostcmd_is_down(c->host) &&
               is_unreachable(c->session, group_pin(g))) {
        add_no_tracker(c, g, list);
    } else if (route_is_read_only(c, name)) {
        status_add(list, (struct status_entry){
                             .kind = STATUS_NO_TRACKER,
                             .group = name,
                             .key = err_word(P2P_ENOMAJORITY),
                             .cause = err_word(P2P_ENOMAJORITY),
                             .message = mem_printf(
                                 _("The trackers of %s have no majority. "
                                   "Transfers continue; changes to the group "
                                   "need more of them to run."),
                                 name)});
    }
}

/* ---- Mass changes -------------------------------------------------------- */

struct mass_search {
    struct core *core;
    struct rows *list;
    const char *dismissed; /* an id, or NULL */
};

/* A member's additions are emptied whenever they are taken in. */
static bool is_additions(const struct index_row *row)
{
    char *folder = additions_folder(row->name, row->publisher);

    free(folder);
    return folder != NULL;
}

/* Until an update has replaced the restored files again. */
static bool is_restored(const struct index_row *row,
                        const struct masschange_row *mass)
{
    return row->state == INDEX_INCOMPLETE && row->serial == mass->restored;
}

static bool has_no_way_back(struct core *c, const struct index_row *row)
{
    return original_is_mine(c, row) && original_has_no_copy(c, row);
}

static char *advise_on_mass_change(struct core *c, const struct index_row *row,
                                   const struct masschange_row *mass)
{
    char date[UNITS_TEXT] = "?";
    struct version good;

    if (has_no_way_back(c, row)) {
        return mem_strdup(_("If you did not mean that, it may be ransomware. "
                            "No other computer has the old files: restore them "
                            "from a backup, then share the folder."));
    }
    if (versions_get(profile_db(c->profile), &mass->item, mass->held.hash,
                     &good) == 0) {
        (void)units_timestamp((int64_t)good.listing.serial, date);
    }
    return mem_printf(
        original_is_mine(c, row)
            ? _("If you did not mean that, it may be ransomware: clean the "
                "computer on which it "
                "happened. Your login may be stolen: replace it with 'passwd "
                "--stolen' or Account > A computer is gone. Then restore the "
                "version of %s for the whole group.")
            : _("If nobody meant that, it may be ransomware: restore your copy "
                "to the version of %s. "
                "Its author can do that for the whole group."),
        date);
}

/* NULL if it cannot work. */
static char *way_back(struct core *c, const struct index_row *row,
                      const uint8_t hash[INDEX_HASH])
{
    char version[LISTING_HASH_SHORT + 1], *operand, *command;

    if (has_no_way_back(c, row)) {
        return NULL;
    }
    operand =
        transfer_row_operand(c, filelist_loaded(c->files, row->group), row);
    hex_encode(hash, LISTING_HASH_SHORT / 2, version);
    command = row->is_original ? updatenews_way_back(row->group, operand, hash,
                                                     original_is_mine(c, row))
                               : status_command("revert", row->group, operand,
                                                version, "--local", NULL);
    free(operand);
    return command;
}

/* The mass change of recent files may be everyday work. */
static char *advise_on_note(struct core *c, const struct index_row *row,
                            const struct masschange_row *mass)
{
    struct profiledb *db = profile_db(c->profile);
    char date[UNITS_TEXT];

    /* A --keep that came after the loss has kept nothing. */
    if (!row->is_original && kept_choice(db, row->copy) == KEEP_ON &&
        kept_totals(db, row->copy).files > 0) {
        return mem_strdup(_("With --keep, removed files stay in your copy, and "
                            "replaced ones are in its trash."));
    }
    return has_no_way_back(c, row)
               ? mem_strdup(_("No other computer has the earlier version."))
               : mem_printf(
                     _("If nobody meant that, restore the earlier version; the "
                       "trash of a computer that had it keeps it until about "
                       "%s."),
                     units_date(mass->is_open ? mass->since + MASSCHANGE_NOTE_S
                                              : mass->noted_until,
                                date));
}

/* A few changed files may be work, which shows when they have been read. */
static bool is_alarming(const struct index_row *row,
                        const struct masschange_row *mass)
{
    return mass->is_open &&
           !(mass->may_be_work &&
             (row->is_original || row->state == INDEX_INCOMPLETE ||
              row->serial < mass->item.serial));
}

static char *describe_mass_change(struct core *c, const struct index_row *row,
                                  const struct masschange_row *mass)
{
    const struct mass_loss *loss = mass->is_open ? &mass->held : &mass->noted;
    const bool is_exact = row->is_original && original_is_mine(c, row) &&
                          !has_no_way_back(c, row);
    const unsigned newer = loss->added + row->files_new;
    char *name = spelling_shown(row->name);
    char *advice = is_alarming(row, mass) ? advise_on_mass_change(c, row, mass)
                                          : advise_on_note(c, row, mass);
    char *what =
        mem_printf(_("%u of the %u files of %s were changed or "
                     "removed within a day. %s"),
                   (unsigned)loss->lost, (unsigned)loss->all, name, advice);
    char *text;

    if (is_restored(row, mass)) {
        text = mem_printf(
            _("Your copy of %s is restored, but its newest version is "
              "still damaged. Until its author has fixed that, a "
              "download, a repair or a backup brings the damaged files."),
            name);
    } else if (is_exact && mirrorstatus_has_hidden(c->mirrors, row)) {
        text = mem_printf(_("%s That moves the newer files (%u) to the trash, "
                            "and also the hidden ones that are not published."),
                          what, newer);
    } else if (is_exact && newer > 0) {
        text = mem_printf(ngettext("%s That moves %u newer file to the trash.",
                                   "%s That moves %u newer files to the trash.",
                                   newer),
                          what, newer);
    } else if (is_exact) {
        text = mem_printf(_("%s That moves newer files to the trash."), what);
    } else {
        text = mem_strdup(what);
    }
    free(advice);
    free(what);
    free(name);
    return text;
}

static void add_changed_items(const struct mass_search *w,
                              const struct masschange_row *mass)
{
    const struct group *g = group_find_id(w->core, mass->item.group);
    const struct roster_member *author =
        g != NULL ? roster_find(group_roster(g), mass->item.by) : NULL;

    if (g != NULL) {
        status_add(w->list, (struct status_entry){
                                .kind = STATUS_FILES_LOST,
                                .key = mass->item.by,
                                .group = group_name(g),
                                .cause = STATUSCAUSE_SOME,
                                .message = mem_printf(
                                    _("%u old files that %s shares with %s "
                                      "were overwritten within a day. "
                                      "Members who had them find the earlier "
                                      "contents with 'trash'."),
                                    (unsigned)mass->noted.lost,
                                    author != NULL ? author->card.name : "?",
                                    group_name(g))});
    }
}

/* One that is open is a problem, and any other a note. */
static void add_changed_folder(const struct mass_search *w,
                               const struct masschange_row *mass)
{
    struct core *c = w->core;
    const struct index_row *row =
        index_main(c->index, &mass->item, INDEX_ANY_KIND);
    const struct mass_loss *loss = mass->is_open ? &mass->held : &mass->noted;
    bool is_back, is_open;
    char *key;

    if (row == NULL || is_additions(row)) {
        return;
    }
    is_back = is_restored(row, mass);
    is_open = is_alarming(row, mass);
    key = mem_printf("%s/%s/%lld", row->by, row->name,
                     (long long)(is_open ? mass->since : 0));
    status_add(
        w->list,
        (struct status_entry){
            .kind = is_open || is_back ? STATUS_MASS_CHANGE : STATUS_FILES_LOST,
            .key = key,
            .group = row->group,
            .name = row->name,
            .cause = mass->is_open || masschange_is_most(*loss)
                         ? NULL
                         : STATUSCAUSE_SOME,
            .is_problem = is_open && !is_back,
            .message = describe_mass_change(c, row, mass),
            .command = is_back ? NULL : way_back(c, row, loss->hash)});
    free(key);
}

static void add_mass_change(void *walk, const struct masschange_row *mass)
{
    const struct mass_search *w = walk;

    if (!mass->is_open && mass->noted_until <= clock_wall()) {
        return;
    }
    if (mass->item.name[0] == '\0') {
        add_changed_items(w, mass);
    } else {
        add_changed_folder(w, mass);
    }
    if (w->dismissed != NULL && status_find(w->list, w->dismissed) != NULL) {
        masschange_store_answer(profile_db(w->core->profile), &mass->item);
        rows_close(w->list);
        rows_init(w->list, ROWS_STATUS);
    }
}

static void add_mass_changes(struct mass_search w)
{
    masschange_store_each_open(profile_db(w.core->profile), add_mass_change,
                               &w);
    masschange_store_each_noted(profile_db(w.core->profile), add_mass_change,
                                &w);
}

void statuscause_dismiss(struct core *c, const char *id)
{
    struct rows list;

    rows_init(&list, ROWS_STATUS);
    add_mass_changes((struct mass_search){c, &list, id});
    rows_close(&list);
}

static void add_ended_reverts(struct core *c, struct rows *list)
{
    const struct listing *l;
    size_t cursor = 0;

    while ((l = map_next(c->ended_reverts, &cursor, NULL, NULL)) != NULL) {
        const struct group *g = group_find_id(c, l->group);
        char *name = spelling_shown(l->name);

        if (g != NULL) {
            status_add(list, (struct status_entry){
                                 .kind = STATUS_REVERT_ENDED,
                                 .key = l->name,
                                 .group = group_name(g),
                                 .name = l->name,
                                 .message = mem_printf(
                                     _("%s was not reverted, since it was "
                                       "shared again meanwhile."),
                                     name)});
        }
        free(name);
    }
}

void statuscause_add(struct core *c, struct rows *list)
{
    const struct groupdamage *damage;
    const struct group *g;
    size_t cursor = 0;

    add_profile(c, list);
    add_slow_disk(c, list);
    add_trackers(c, list);
    add_ended_reverts(c, list);
    fetches_add_status(c, list);
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        add_group(c, g, list);
        add_pending(g, list);
    }
    for (cursor = 0; (damage = groupdamage_next(c, &cursor)) != NULL;) {
        if (damage->label[0] != '\0') {
            status_add(list, (struct status_entry){
                                 .kind = STATUS_DAMAGED,
                                 .group = damage->label,
                                 .cause = "history",
                                 .is_temporary = true,
                                 .message = mem_strdup(damage->text)});
        }
    }
    add_mass_changes((struct mass_search){c, list, NULL});
}
