/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/diary/updatenews.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/diary/lately.h"
#include "engine/core/state/core.h"
#include "engine/local/profile/profile.h"
#include "msgq/status.h"
#include "trust/listing.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

char *updatenews_way_back(const char *group, const char *operand,
                          const uint8_t version[32], bool is_author)
{
    char hash[LISTING_HASH_SHORT + 1];

    hex_encode(version, LISTING_HASH_SHORT / 2, hash);
    return is_author
               ? status_command("revert", group, operand, hash, "--exact", NULL)
               : status_command("get", group, operand, "--version", hash, NULL);
}

/* The command comes last, so that it is easy to copy. */
static char *describe(const struct updatenews *n, struct mass_loss loss,
                      const char *back)
{
    if (n->stage == UPDATE_PUBLISHED && loss.added > 0) {
        return mem_printf(_("The new version of %s changes or removes most of "
                            "its files (%u of %u). Undoing that moves the "
                            "newer files (%u) to the trash. To undo it: %s"),
                          n->listing->name, (unsigned)loss.lost,
                          (unsigned)loss.all, (unsigned)loss.added, back);
    }
    return mem_printf(_("The new version of %s changes or removes most of its "
                        "files (%u of %u). To undo it: %s"),
                      n->listing->name, (unsigned)loss.lost, (unsigned)loss.all,
                      back);
}

static void warn_if_most(struct core *c, const struct updatenews *n)
{
    struct mass_verdict verdict = n->preview;
    struct masschange_row row;
    struct event *e;
    char *name, *back;

    masschange_store_load(profile_db(c->profile), n->listing, &row);
    if (row.item.serial == n->listing->serial) {
        verdict = row.verdict;
    }
    if (!verdict.is_mass) {
        return;
    }
    name = status_operand(n->label != NULL ? n->label : n->listing->name,
                          n->listing->hash);
    back = updatenews_way_back(n->group, name, verdict.way_back.hash,
                               n->stage == UPDATE_PUBLISHED);
    e = event_notice(NOTICE_WARNING);
    e->warning = mem_strdup("most_changed");
    e->group = mem_strdup(n->group);
    e->name = mem_strdup(n->listing->name);
    e->text = describe(n, verdict.way_back, back);
    core_post(c, e);
    free(back);
    free(name);
}

void updatenews_tell(struct core *c, const struct updatenews *n)
{
    const struct listing *l = n->listing;
    const bool is_news =
        n->stage != UPDATE_PUBLISHED &&
        diary_add(c->diary, (struct lately_news){.kind = LATELY_UPDATED,
                                                 .time = (int64_t)l->serial,
                                                 .user = n->publisher,
                                                 .group = n->group,
                                                 .name = l->name,
                                                 .serial = l->serial,
                                                 .changes = n->changes});

    if (is_news) {
        char *text = lately_version_text(n->publisher, l->name, &n->changes);

        core_notice(c, NOTICE_INFO, n->group, l->name, "%s", text);
        free(text);
    }
    if (is_news || n->stage != UPDATE_LISTED) {
        warn_if_most(c, n);
    }
}

void updatenews_check_backup(struct core *c, uint64_t request,
                             const char *group, const struct listing *l)
{
    struct profiledb *db = profile_db(c->profile);
    const struct mass_loss *loss;
    struct version good;
    struct masschange_row row;

    masschange_store_load(db, l, &row);
    loss = row.is_open ? &row.held : &row.noted;
    if ((row.is_open ||
         (row.noted_until > clock_wall() && masschange_is_most(*loss))) &&
        versions_get(db, l, loss->hash, &good) == 0 &&
        good.listing.serial < l->serial) {
        core_warn(c, request, "most_changed", group,
                  _("This backup has a version of %s in which %u of %u files "
                    "were changed or removed within a day; see 'status'. What "
                    "it has replaced is in the trash."),
                  l->name, (unsigned)loss->lost, (unsigned)loss->all);
    }
}

/* `e` has the kind, the group, the name and the message. */
static void note_end(struct core *c, struct status_entry e)
{
    char *key = mem_join(UPDATENEWS_ENDED, e.name);

    e.key = key;
    e.cause = UPDATENEWS_ENDED;
    diary_keep_note(c->diary, e);
    free(key);
}

void updatenews_end_sharing(struct core *c, const char *group, const char *name,
                            const char *why)
{
    char *shown = spelling_shown(name);

    note_end(
        c, (struct status_entry){
               .kind = STATUS_UNPUBLISHED,
               .group = group,
               .name = name,
               .message = mem_printf(
                   _("Changes to %s no longer go to %s: %s. Your files stay."),
                   shown, group, why)});
    free(shown);
}

void updatenews_end_download(struct core *c, const char *group,
                             const char *name, const char *why)
{
    char *shown = spelling_shown(name);

    note_end(c, (struct status_entry){
                    .kind = STATUS_BEHIND,
                    .group = group,
                    .name = name,
                    .message = mem_printf(
                        _("The download of %s has stopped: %s"), shown, why)});
    free(shown);
}
