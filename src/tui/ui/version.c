/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/version.h"

#include <stdio.h>
#include <string.h>

#include "tui/ui/main_state.h"
#include "tui/ui/model.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

bool version_has_changes(const struct main_item *item)
{
    const struct row_file *f = item != NULL ? item->file : NULL;

    return f != NULL &&
           (f->files_new > 0 || f->files_changed > 0 || f->files_removed > 0);
}

bool version_has_own(const struct main_item *item)
{
    return item != NULL && item->file != NULL && item->file->files_own > 0;
}

bool version_can_take(const struct main_item *item)
{
    return item != NULL && item->file != NULL && item->file->can_take;
}

bool version_has_update(const struct main_item *item)
{
    return item != NULL && item->file != NULL && item->file->has_update &&
           (item->transfer == NULL ||
            !text_equal(item->transfer->hash, item->file->hash));
}

bool version_is_behind(const struct row_file *f)
{
    return f != NULL && text_equal(f->cause, "newer_version");
}

bool version_is_damaged(const struct main_item *item)
{
    return item != NULL && item->transfer != NULL &&
           (item->transfer->has_decayed ||
            (item->transfer->changed != NULL && !item->transfer->is_original));
}

const char *version_list_changes(struct version_changes n, bool is_brief,
                                 char *out, size_t size)
{
    const uint32_t counts[] = {n.added, n.changed, n.renamed, n.removed};
    const char *gap = is_brief ? " " : ", ";
    char words[4][WORDING_MAX];

    snprintf(words[0], WORDING_MAX,
             is_brief ? "+%u" : ngettext("%u new", "%u new", n.added), n.added);
    snprintf(words[1], WORDING_MAX,
             is_brief ? "~%u" : ngettext("%u changed", "%u changed", n.changed),
             n.changed);
    snprintf(words[2], WORDING_MAX,
             is_brief ? ">%u" : ngettext("%u renamed", "%u renamed", n.renamed),
             n.renamed);
    snprintf(words[3], WORDING_MAX,
             is_brief ? "-%u" : ngettext("%u removed", "%u removed", n.removed),
             n.removed);
    out[0] = '\0';
    for (int i = 0; i < 4; i++) {
        size_t used = strlen(out);

        if (counts[i] > 0) {
            snprintf(out + used, size - used, "%s%s", used > 0 ? gap : "",
                     words[i]);
        }
    }
    return out;
}

static const char *list_update(const struct row_file *f, bool is_brief,
                               char out[WORDING_SENTENCE])
{
    return version_list_changes(
        (struct version_changes){f->update_adds, f->update_changes,
                                 f->update_renames, f->update_removes},
        is_brief, out, WORDING_SENTENCE);
}

const char *version_counts(const struct main_item *item, bool is_brief,
                           char *out, size_t size)
{
    char bytes[UNITS_TEXT], changes[WORDING_SENTENCE];

    out[0] = '\0';
    if (version_has_changes(item) && item->file->is_directory) {
        version_list_changes(
            (struct version_changes){.added = item->file->files_new,
                                     .changed = item->file->files_changed,
                                     .removed = item->file->files_removed},
            is_brief, out, size);
    } else if (version_has_changes(item)) {
        snprintf(out, size, "%s", _("changed"));
    } else if (version_has_update(item) && item->file->update_removes > 0) {
        snprintf(out, size, _("update: %s"),
                 list_update(item->file, is_brief, changes));
    } else if (version_has_update(item)) {
        snprintf(out, size,
                 is_brief || item->file->update_bytes == 0 ? _("update")
                                                           : _("update: %s"),
                 units_size(item->file->update_bytes, bytes));
    } else if (version_has_own(item)) {
        snprintf(out, size, is_brief ? "+%u" : _("%u of yours, not shared"),
                 item->file->files_own);
    } else if (version_can_take(item)) {
        snprintf(out, size, "%s", _("additions"));
    }
    return out;
}

char *version_describe_update(const struct row_file *f)
{
    char bytes[UNITS_TEXT], changes[WORDING_SENTENCE];
    const bool is_counted =
        f->is_directory && list_update(f, false, changes)[0] != '\0';

    if (f->update_bytes == 0) {
        return is_counted ? mem_printf(_("update: %s"), changes) : NULL;
    }
    units_size(f->update_bytes, bytes);
    return is_counted ? mem_printf(_("update: %s, %s"), bytes, changes)
                      : mem_printf(_("update: %s"), bytes);
}

const char *version_summary(const struct main_item *item, bool is_brief,
                            char *out, size_t size)
{
    const struct row_file *f = item != NULL ? item->file : NULL;

    if (item != NULL && item->transfer != NULL && item->transfer->has_decayed) {
        snprintf(out, size, "%s", _("bit rot"));
        return out;
    }
    if (f == NULL || (f->cause == NULL && f->held_back == NULL)) {
        return version_counts(item, is_brief, out, size);
    }
    snprintf(out, size, "%s",
             version_is_behind(f) ? _("behind")
             : f->cause != NULL   ? _("stalled")
                                  : _("postponed"));
    return out;
}

const char *version_reason(const struct main_item *item)
{
    if (version_is_behind(item->file)) { /* its reason names commands */
        return _("Another computer of yours has a newer version. d gets it; F "
                 "gets later ones too.");
    }
    if (item->file != NULL && item->file->reason != NULL) {
        return item->file->reason;
    }
    if (item->transfer != NULL && item->transfer->reason != NULL) {
        return item->transfer->reason;
    }
    return item->file != NULL ? item->file->rule_reason : NULL;
}

const char *version_skipped(const struct main_item *item)
{
    static const struct {
        const char *cause, *text;
    } words[] = {
        /* TRANSLATORS: why a file is not auto-downloaded; 10 columns. */
        {"max", N_("too large")},
        /* TRANSLATORS: it has hidden files; 10 columns. */
        {"hidden", N_("dotfiles")},
        {"removed", N_("removed")},
        {"failed", N_("failed")},
        {"damaged", N_("damaged")},
        {"away", N_("missing")},
        {"queue", N_("queued")},
        {"no_holder", N_("waiting")},
    };
    const char *cause = item->file != NULL ? item->file->rule_cause : NULL;

    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (text_equal(cause, words[i].cause)) {
            return _(words[i].text);
        }
    }
    return cause != NULL ? _("skipped") : NULL;
}

bool version_advice(const struct main_item *item, bool is_brief, char *out,
                    size_t size)
{
    char summary[WORDING_SENTENCE];

    version_counts(item, false, summary, sizeof(summary));
    if (version_is_damaged(item)) {
        snprintf(
            out, size, "%s",
            is_brief ? _("This copy differs.  v Restore")
            : item->transfer->has_decayed
                ? _("This copy differs from what was shared.  v Restore")
                : _("Changes in this copy do not reach the group.  v Restore"));
    } else if (summary[0] != '\0' && is_brief) {
        snprintf(out, size, "%s", summary);
    } else if (version_has_changes(item)) {
        snprintf(out, size, "%s",
                 _("The group lacks your changes.  Enter List them"));
    } else if (version_has_update(item)) {
        snprintf(out, size, "%s",
                 _("There is a newer version.  Enter List the changes"));
    } else if (version_has_own(item)) {
        snprintf(
            out, size, "%s",
            _("What you have added is only on this computer.  s Share it"));
    } else if (version_can_take(item)) {
        snprintf(out, size,
                 _("%s has added these to your folder.  S Take them in"),
                 item->file->publisher);
    } else {
        return false;
    }
    return true;
}

unsigned version_group_files(const struct row_group *g)
{
    return g == NULL ? 0 : g->files > g->items ? g->files : g->items;
}

char *version_only_here(const struct model *m, const char *group)
{
    const struct rows *all = model_rows(m, ROWS_GROUPS);
    unsigned count = 0;

    for (size_t i = 0; i < all->count; i++) {
        if (group == NULL || text_equal(all->groups[i].name, group)) {
            count += all->groups[i].only_here;
        }
    }
    return count == 0
               ? NULL
               : mem_printf(
                     ngettext("%u file is available only from this computer.",
                              "%u files are available only from this computer.",
                              count),
                     count);
}
