/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion_job.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/versionfiles.h"
#include "engine/local/update/versions.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/patch.h"

static bool is_archived(const struct version *v)
{
    return v->has_own_here && versions_is_old(v);
}

/* Answer with the newest versions. If not all fit, up to three quarters of the
 * entries go to older versions that have archived files here. */
static void list_versions(struct oldversion_job *j,
                          const struct item_record *copy)
{
    const struct versions list = versions_list(j->db, &copy->listing);
    json_t *rows = json_array();
    size_t newest = OLDVERSION_MSG_VERSIONS;

    if (list.count > OLDVERSION_MSG_VERSIONS) {
        struct versionfiles *files = versionfiles_open(j->db, copy);

        versions_count_here(j->db, list, copy->manifest, files);
        versionfiles_free(files);
    }
    for (size_t i = list.count;
         i-- > newest && newest > OLDVERSION_MSG_VERSIONS / 4;) {
        newest -= is_archived(&list.all[i]);
    }
    for (size_t i = 0;
         i < list.count && json_array_size(rows) < OLDVERSION_MSG_VERSIONS;
         i++) {
        if ((i < newest || is_archived(&list.all[i])) &&
            !versions_is_inherited(&list.all[i].listing)) {
            json_array_append_new(rows,
                                  oldversion_msg_write_version(&list.all[i]));
        }
    }
    oldversion_msg_put_json(&j->answer, json_pack("{s:o}", "versions", rows));
    free(list.all);
}

static struct manifest *load(const struct oldversion_job *j,
                             const struct item_record *copy,
                             const uint8_t *hash)
{
    struct manifest *m = NULL;
    struct version v;

    if (memcmp(hash, copy->manifest->hash, MANIFEST_HASH) == 0) {
        return versions_is_inherited(&copy->listing)
                   ? NULL
                   : manifest_ref(copy->manifest);
    }
    /* Check the item's history first: versions_load() would also return any
     * other item that has a row. */
    if (versions_get(j->db, &copy->listing, hash, &v) == 0 &&
        !versions_is_inherited(&v.listing)) {
        (void)versions_load(j->db, &copy->listing, hash, copy->manifest, &m,
                            NULL);
    }
    return m;
}

static void give_manifest(struct oldversion_job *j,
                          const struct item_record *copy,
                          const struct manifest *m)
{
    struct manifest *base = load(j, copy, j->query.base);
    struct patch_bytes body = patch_bytes_of(m), patch = {0};

    if (base != NULL) {
        patch = patch_between(base, m);
    }
    if (patch.size > 0) {
        free(body.data);
        body = patch;
    } else {
        free(patch.data);
    }
    body.data = mem_resize(body.data, body.size + 1, 1);
    memmove(body.data + 1, body.data, body.size);
    body.data[0] = patch.size > 0 ? OLDVERSION_MSG_PATCH : OLDVERSION_MSG_WHOLE;
    oldversion_msg_put_frame(&j->answer, body.data, body.size + 1);
    free(body.data);
    manifest_free(base);
}

/* Build a content that reads the files of version `m` wherever they lie on this
 * computer, and set those found in `here`. No piece counts as verified, so each
 * block is hashed before it is sent. */
static struct content *map_files(const struct oldversion_job *j,
                                 const struct item_record *copy,
                                 const struct manifest *m,
                                 struct versionfiles *files,
                                 struct bitfield *here)
{
    struct storage *s = storage_new(
        &(struct storage_site){.m = m, .directory = copy->directory});
    struct bitfield *pieces = bitfield_new(m->piece_count);
    struct content *content;

    s->is_mapped = true;
    atomic_store(&s->is_complete, true);
    s->sources = mem_calloc(m->file_count + 1, sizeof *s->sources);
    for (uint32_t i = 0; i < m->file_count; i++) {
        const struct versionfile *f =
            m->files[i].size > 0 ? versionfiles_find(files, &m->files[i])
                                 : NULL;

        if (f != NULL) {
            s->sources[i] =
                (struct storage_source){.directory = mem_strdup(f->directory),
                                        .path = mem_strdup(f->path)};
            (void)bitfield_set(here, i);
        }
    }
    content = content_new(
        &(struct content_setup){.manifest = manifest_ref(m),
                                .storage = s,
                                .verified = bitfield_new(m->piece_count),
                                .state_dir = j->scratch,
                                .group = copy->group});
    choice_put_chosen(m, here, pieces);
    content_doubt(content, pieces);
    bitfield_free(pieces);
    return content;
}

static json_t *last_whole(const struct oldversion_job *j,
                          const struct item_record *copy,
                          struct versionfiles *files)
{
    const struct versions list = versions_list(j->db, &copy->listing);
    json_t *row = NULL;

    versions_count_here(j->db, list, copy->manifest, files);
    for (size_t i = 0; i < list.count && row == NULL; i++) {
        if (list.all[i].here >= list.all[i].contents &&
            !versions_is_inherited(&list.all[i].listing)) {
            row = oldversion_msg_write_version(
                &(struct version){.listing = list.all[i].listing});
        }
    }
    free(list.all);
    return row;
}

static void open_version(struct oldversion_job *j,
                         const struct item_record *copy,
                         const struct manifest *m)
{
    struct versionfiles *files = versionfiles_open(j->db, copy);
    struct bitfield *here = bitfield_new((uint32_t)m->file_count);
    struct content *content = map_files(j, copy, m, files, here);

    if (bitfield_count(here) > 0) {
        j->content = content_ref(content);
        (void)item_make_directory(j->scratch, m, NULL);
    }
    oldversion_msg_put_json(&j->answer,
                            json_pack("{s:o,s:o*}", "files",
                                      oldversion_msg_write_files(here), "whole",
                                      last_whole(j, copy, files)));
    content_unref(content);
    bitfield_free(here);
    versionfiles_free(files);
}

void oldversion_job_run(struct oldversion_job *j)
{
    struct item_record *copy = item_load_at(j->db, j->held.copy, NULL);
    struct manifest *m = NULL;

    buf_clear(&j->answer);
    content_unref(j->content);
    j->content = NULL;
    if (copy == NULL) {
        return;
    }
    if (j->query.kind == OLDVERSION_MSG_LIST) {
        list_versions(j, copy);
    } else {
        m = j->newest != NULL ? manifest_ref(j->newest)
                              : load(j, copy, j->query.version);
    }
    if (m != NULL) {
        (j->query.kind == OLDVERSION_MSG_OPEN ? open_version
                                              : give_manifest)(j, copy, m);
    }
    manifest_free(m);
    item_record_free(copy);
}

void oldversion_job_close(struct oldversion_job *j)
{
    manifest_free(j->newest);
    content_unref(j->content);
    buf_close(&j->answer);
    free(j->scratch);
}
