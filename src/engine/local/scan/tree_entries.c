/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/tree_entries.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrecord.h"
#include "util/name_escape.h"
#include "util/piece.h"
#include "wire/manifest.h"

static const struct manifest_file *known_file(const struct hash_reuse *known,
                                              const struct tree_file *f)
{
    return f->source > 0 ? &known->record->manifest->files[f->source - 1]
                         : NULL;
}

static const char *or_else(const char *standin, const char *path)
{
    return standin != NULL ? standin : path;
}

/* A directory with only a file of its own name would be read as that file. */
static void tell_apart(struct tree *t, const char *name)
{
    struct tree_file *f = &t->files[0];

    if (t->is_directory && t->count == 1 && t->extra_count == 0 &&
        strcmp(or_else(f->standin, f->path), name) == 0) {
        free(f->standin);
        f->standin = name_escape_hashed(f->path);
    }
}

void tree_entries_fill(struct tree *t, const struct hash_reuse *known,
                       uint8_t (*pieces)[32], struct manifest_source *source,
                       uint8_t **layers)
{
    struct manifest_source_file *files = source->files;
    size_t i;

    tell_apart(t, source->name);
    for (i = 0; i < t->count; i++) {
        const struct tree_file *f = &t->files[i];
        const struct manifest_file *old = known_file(known, f);
        uint8_t(*hashes)[32] = pieces + f->first_piece;
        uint32_t count =
            (uint32_t)piece_count_for(f->stamp.size, source->piece_length);

        files[i].path =
            t->is_directory ? or_else(f->standin, f->path) : source->name;
        files[i].true_path = f->standin != NULL ? f->path : NULL;
        files[i].has_mtime = true;
        files[i].mtime = f->mtime;
        files[i].is_executable = f->is_executable;
        files[i].size = f->stamp.size;
        files[i].piece_count = count;
        if (f->piece_count > 0) {
            merkle_file_root((const merkle_hash *)hashes, f->piece_count,
                             f->stamp.size, source->piece_length,
                             files[i].root);
        }
        files[i].layer = f->piece_count > 1 ? hashes[0] : NULL;
        if (old != NULL) {
            files[i].layer = count > 1 ? old->layer : NULL;
            memcpy(files[i].root, old->root, sizeof old->root);
        }
        if (old != NULL && count > 1 && count < old->piece_count) {
            layers[i] = hash_reuse_layer(known, old, source->piece_length);
            files[i].layer = layers[i];
        }
    }
    for (i = 0; i < t->extra_count; i++) {
        struct manifest_source_file *to = &files[t->count + i];
        const struct tree_extra *x = &t->extras[i];

        to->path = or_else(x->standin, x->path);
        to->true_path = x->standin != NULL ? x->path : NULL;
        to->link = or_else(x->target_standin, x->target);
        to->true_link = x->target_standin != NULL ? x->target : NULL;
        to->is_directory = to->link == NULL;
    }
}
