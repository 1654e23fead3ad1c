/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/itemrow.h"

#include <string.h>

#include "engine/local/disk/layout.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/storage_stamp.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

static void add_content(const struct item_record *r, struct index_row *out)
{
    const struct manifest *m = r->manifest;
    const struct storage_stamp *s = r->stamps;
    bool is_intact = r->good == NULL || bitfield_is_full(r->good);

    memcpy(out->hash, m->hash, sizeof out->hash);
    memcpy(out->copy, r->copy, sizeof out->copy);
    out->state = r->complete ? INDEX_COMPLETE : INDEX_INCOMPLETE;
    out->size = m->size;
    out->chosen_size = m->size;
    out->piece_count = m->piece_count;
    out->piece_length = m->piece_length;
    out->is_directory = m->is_directory;
    out->files = m->is_directory ? (uint32_t)m->file_count : 0;
    if (r->complete && s != NULL && !m->is_directory) {
        out->stamp =
            (struct index_stamp){s->mtime_ns, s->ctime_ns, s->inode, s->device};
        out->have = m->size;
        out->pieces_have = m->piece_count;
        out->needs_details = !r->is_original || !is_intact;
    }
}

void itemrow_of(const struct item_record *r, struct index_row *out)
{
    const bool lacks_hidden = selection_lacks_hidden(r->filter, r->manifest);

    *out = (struct index_row){
        .group = r->group,
        .group_id = r->listing.group,
        .by = r->listing.by,
        .name = r->name,
        .publisher = r->publisher,
        .directory = r->directory,
        .file_name = r->file_name,
        .serial = r->listing.serial,
        .signature = indexrow_signature(&r->listing),
        .rank = r->rank,
        .role = (uint8_t)r->role,
        .is_paused = r->is_paused,
        .has_own_name = layout_own_name(r->layout) != NULL ||
                        strcmp(r->file_name, r->manifest->name) == 0 ||
                        strcmp(r->file_name, r->manifest->true_name) == 0,
        .is_partial =
            lacks_hidden || (r->chosen != NULL && !bitfield_is_full(r->chosen)),
        .has_selection = r->filter != NULL,
        .has_marks = selection_has_marks(r->filter),
        .is_original = r->is_original,
        .is_adopted = r->is_adopted,
        .is_shared = r->is_shared,
        .is_sequential = r->is_sequential,
        .is_withdrawn = r->is_withdrawn,
        .lacks_consent = r->lacks_consent,
        .lacks_hidden = lacks_hidden,
        .needs_details = true,
    };
    add_content(r, out);
}

struct storage_stamp itemrow_stamp(const struct index_row *row)
{
    return (struct storage_stamp){.size = row->size,
                                  .mtime_ns = row->stamp.mtime_ns,
                                  .ctime_ns = row->stamp.ctime_ns,
                                  .inode = row->stamp.inode,
                                  .device = row->stamp.device};
}
