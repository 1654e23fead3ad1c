/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_missing.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/sync/transfer/transfer_decide.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_why.h"
#include "msgq/status.h"
#include "trust/listing.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Whether the file is selected and waited for. An unfinished download skips a
 * selected file that the user has changed. */
static bool is_wanted(const struct transfer *t, size_t file)
{
    const struct bitfield *skipped =
        storage_skipped(content_storage(t->content));

    return choice_has(t->record->chosen, file) &&
           (t->record->complete || skipped == NULL ||
            t->record->manifest->files[file].size == 0 ||
            !choice_is_whole(&t->record->manifest->files[file], skipped));
}

/* Whether a wanted file that should be empty has content. `stamps` may be
 * NULL. */
static bool has_grown(const struct transfer *t,
                      const struct storage_stamp *stamps, size_t file)
{
    return stamps != NULL && t->record->manifest->files[file].size == 0 &&
           stamps[file].size > 0 && is_wanted(t, file);
}

uint32_t transfer_missing_count_grown(const struct transfer *t)
{
    struct storage_stamp *stamps = NULL;
    uint32_t count = 0;

    for (size_t file = 0; file < t->record->manifest->file_count; file++) {
        if (stamps == NULL && t->record->manifest->files[file].size == 0) {
            stamps = storage_expected(content_storage(t->content));
        }
        count += has_grown(t, stamps, file);
    }
    free(stamps);
    return count;
}

/* Append the names of the first `most` missing files to `out`. Returns the
 * total number of missing files. */
static uint32_t list_missing(const struct transfer *t, const char *separator,
                             uint32_t most, bool with_deleted, struct buf *out)
{
    const struct manifest *m = t->record->manifest;
    const struct item_layout *layout =
        storage_layout(content_storage(t->content));
    const struct bitfield *have = content_verified(t->content);
    struct storage_stamp *stamps =
        t->is_damaged ? storage_expected(content_storage(t->content)) : NULL;
    uint32_t count = 0;

    for (uint32_t file = 0; file < m->file_count; file++) {
        bool is_missing =
            is_wanted(t, file) && (!choice_is_whole(&m->files[file], have) ||
                                   has_grown(t, stamps, file));
        bool is_deleted =
            stamps != NULL && stamps[file].inode == 0 && is_wanted(t, file);

        if (is_missing && (with_deleted || !is_deleted) && ++count <= most) {
            char *name =
                text_safe_string(m->is_directory ? layout_file(layout, m, file)
                                                 : t->record->file_name);

            (void)buf_printf(out, "%s%s", count > 1 ? separator : "", name);
            free(name);
        }
    }
    free(stamps);
    return count;
}

static char *join_missing(const struct transfer *t, const char *separator,
                          uint32_t most, bool with_deleted, uint32_t *count)
{
    struct buf names;
    char *text = NULL;

    *count = 0;
    if (t->content == NULL ||
        (with_deleted && !t->record->manifest->is_directory)) {
        return NULL;
    }
    buf_init(&names, SIZE_MAX / 2);
    *count = list_missing(t, separator, most, with_deleted, &names);
    if (*count > 0) {
        text = mem_strndup((const char *)buf_head(&names), buf_length(&names));
    }
    buf_close(&names);
    return text;
}

char *transfer_missing_lines(const struct transfer *t)
{
    uint32_t count;

    return join_missing(t, "\n", MISSING_IN_LIST, true, &count);
}

static char *name_some(const struct transfer *t, uint32_t most,
                       bool with_deleted)
{
    uint32_t count;
    char *names = join_missing(t, ", ", most, with_deleted, &count);
    char *text;

    if (count <= most) {
        return names;
    }
    text =
        mem_printf(ngettext("%s and %u more", "%s and %u more", count - most),
                   names, (unsigned)(count - most));
    free(names);
    return text;
}

char *transfer_missing_text(const struct transfer *t, uint32_t most)
{
    return name_some(t, most, true);
}

static bool is_continued(const struct transfer *t)
{
    return additions_is_continued(t->core->index, t->row,
                                  profile_user_id(t->core->profile));
}

bool transfer_is_at_original(const struct transfer *t)
{
    return t->record->is_original || is_continued(t);
}

char *transfer_missing_advise_revert(const struct transfer *t, char *text)
{
    const struct index_row *row = t->row;
    char version[2 * INDEX_HASH + 1], *operand, *command, *longer;

    if (!row->is_original || row->is_withdrawn ||
        !text_equal(row->by, profile_user_id(t->core->profile))) {
        return text;
    }
    hex_encode(row->hash, INDEX_HASH, version);
    operand = status_operand(row->name, version);
    version[LISTING_HASH_SHORT] = '\0';
    command = status_inline(
        status_command("revert", row->group, operand, version, NULL));
    longer = mem_printf(
        _("%s; if a member has a copy, %s brings back what you published"),
        text, command);
    free(command);
    free(operand);
    free(text);
    return longer;
}

char *transfer_missing_changes(const struct transfer *t)
{
    char *names =
        t->record->complete ? name_some(t, MISSING_IN_SENTENCE, false) : NULL;
    const bool advises_repair = names != NULL || transfer_why_can_repair(t);
    char *text = mem_printf(
        transfer_is_at_original(t) || !advises_repair
            ? _("changed on disk: %s; move your version away, "
                "then repeat 'get'")
        : text_equal(t->row->by, profile_user_id(t->core->profile)) &&
                t->row->role == INDEX_MAIN
            ? _("changed on disk: %s; 'share' publishes your change, and "
                "'verify --repair' moves it to the trash")
            : _("changed on disk: %s; 'verify --repair' downloads "
                "it again, and moves yours to the trash"),
        names != NULL ? names : t->record->file_name);

    free(names);
    return advises_repair ? transfer_advise(t, text) : text;
}

char *transfer_missing_damage(const struct transfer *t)
{
    char *names;
    bool has_changes;

    if (transfer_is_in(t, STAGE_LOST)) {
        return t->failure != P2P_ENOENT ? mem_strdup(t->reason) : NULL;
    }
    if (t->unreadable != NULL) {
        return mem_strdup(t->unreadable);
    }
    /* The changes belong to the user's own item, and need no repair. */
    if (is_continued(t)) {
        return NULL;
    }
    names = t->is_damaged ? name_some(t, 1, false) : NULL;
    has_changes = names != NULL;
    free(names);
    return has_changes ? transfer_missing_changes(t) : NULL;
}
