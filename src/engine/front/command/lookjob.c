/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/lookjob.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "engine/core/state/core.h"
#include "engine/front/command/lookphoto.h"
#include "engine/local/disk/layout.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/diff.h"
#include "engine/local/update/versionfiles.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/filetype.h"
#include "wire/manifest.h"
#include "wire/preview.h"

int lookjob_find(struct lookjob *j, const char *typed)
{
    const size_t length = typed != NULL ? strlen(typed) : 0;

    if (length == 0) {
        j->path = mem_strdup("");
    } else if (choice_resolve(j->m, typed, length, &j->path, &j->err) < 0) {
        return j->err.code;
    }
    j->count = choice_find(j->m, j->path, strlen(j->path), &j->first);
    j->is_folder =
        j->m->is_directory &&
        (length == 0 || strcmp(j->m->files[j->first].path, j->path) != 0);
    return 0;
}

/* Whether the older version has all of this file, unchanged. */
static bool is_in_older(const struct lookjob *j, const struct manifest_file *f)
{
    const struct manifest *m =
        j->older != NULL ? content_manifest(j->older) : NULL;
    const struct manifest_file *old;
    size_t at;

    if (m == NULL || choice_find(m, f->path, strlen(f->path), &at) != 1) {
        return false;
    }
    old = &m->files[at];
    return strcmp(old->path, f->path) == 0 && old->size == f->size &&
           memcmp(old->root, f->root, sizeof f->root) == 0 &&
           choice_is_whole(old, content_verified(j->older));
}

void lookjob_use_older(struct lookjob *j)
{
    if (j->older == NULL ||
        (!j->is_folder && !is_in_older(j, &j->m->files[j->first]))) {
        return;
    }
    manifest_free(j->m);
    j->m = manifest_ref(content_manifest(j->older));
    j->content = content_ref(j->older);
    j->count = choice_find(j->m, j->path, strlen(j->path), &j->first);
}

/* ---- A folder ----------------------------------------------------------- */

static void sum_up(const struct lookjob *j, size_t first, size_t count,
                   struct row_file *row)
{
    const struct bitfield *have =
        j->content != NULL ? content_verified(j->content) : NULL;
    bool is_complete =
        have != NULL && storage_is_complete(content_storage(j->content));
    struct choice_sum sum = {0};
    uint32_t wanted = 0;

    for (size_t i = first; i < first + count; i++) {
        wanted += choice_has(j->chosen, i);
        choice_sum_file(&sum, j->m, i, have,
                        is_complete && choice_has(j->chosen, i));
    }
    row->size = sum.bytes;
    row->have = sum.bytes_here;
    row->piece_count = sum.pieces;
    row->piece_length = j->m->piece_length;
    row->files = row->is_directory ? sum.files : 0;
    row->files_here = row->is_directory ? sum.files_here : 0;
    if (wanted == 0 || (is_complete && sum.files_here == 0)) {
        row->state = TRANSFER_NONE;
    } else if (!is_complete && sum.files_here >= wanted) {
        row->state =
            row->state == TRANSFER_PAUSED ? TRANSFER_STOPPED : TRANSFER_SHARING;
    }
}

static void add_history(const struct lookjob *j, const struct diff *d,
                        size_t file, struct row_file *row)
{
    const struct manifest_file *f = &j->m->files[file];

    if (f->has_mtime && (row->modified == 0 || f->mtime > row->modified)) {
        row->modified = f->mtime;
    }
    row->is_updated |= d != NULL && d->new_files[file].kind != DIFF_SAME;
    if (j->kept != NULL &&
        (f->size == 0 || versionfiles_find(j->kept, f) != NULL)) {
        row->have += f->size;
        row->files_here += row->is_directory;
        row->state = TRANSFER_STOPPED;
    } else if (is_in_older(j, f)) {
        row->have += f->size;
        row->files_here += row->is_directory;
        row->state = TRANSFER_SHARING;
    }
}

void lookjob_list(struct lookjob *j)
{
    struct diff *d = j->previous != NULL ? diff_new(j->previous, j->m) : NULL;
    size_t skip = j->is_folder && j->path[0] != '\0' ? strlen(j->path) + 1 : 0;
    size_t first, count;

    rows_init(&j->rows, ROWS_CONTENTS);
    for (size_t i = j->first; i < j->first + j->count; i += count) {
        const char *path = j->m->files[i].path;
        size_t length = strcspn(path + skip, j->is_folder ? "/" : "");
        struct row_file *row = rows_add(&j->rows);

        count = choice_find(j->m, path, skip + length, &first);
        *row = j->item;
        row->group = mem_strdup(j->item.group);
        row->publisher = mem_strdup(j->item.publisher);
        row->credit = mem_strdup(j->item.credit);
        row->name = choice_shown(&j->m->files[i], skip, skip + length);
        row->item_name = mem_strdup(j->m->name);
        row->is_directory = path[skip + length] == '/';
        if (j->most_rows > 0 && row->is_directory) {
            row->files = (uint32_t)count; /* a preview reads none of them */
        } else {
            sum_up(j, first, count, row);
            for (size_t k = first; k < first + count; k++) {
                add_history(j, d, k, row);
            }
        }
        if (j->rows.count == j->most_rows) {
            break;
        }
    }
    diff_free(d);
}

/* ---- A file ------------------------------------------------------------- */

/* The storage gives nothing of a file that has changed since it was verified.
 */
static bool read_verified(void *arg, uint64_t offset, void *out, size_t size)
{
    struct lookjob *j = arg;
    uint32_t length = j->m->piece_length;

    for (size_t done = 0; done < size;) {
        uint32_t piece = j->m->files[j->first].first_piece +
                         (uint32_t)((offset + done) / length);
        uint32_t at = (uint32_t)((offset + done) % length);
        struct iovec part = {(char *)out + done, size - done < length - at
                                                     ? size - done
                                                     : length - at};

        if (!bitfield_test(content_verified(j->content), piece) ||
            storage_read(content_storage(j->content), piece, at, &part, 1,
                         &j->err) < 0) {
            return false;
        }
        done += part.iov_len;
    }
    return true;
}

/* An error of reading is the job's, and replaces the row. */
static void add_picture(struct lookjob *j, const struct preview_file *file,
                        struct row_look *row)
{
    int rv =
        choice_is_whole(&j->m->files[j->first], content_verified(j->content))
            ? lookphoto_decode(file, j->is_canceled, row)
            : P2P_ENOENT;

    if (rv == P2P_ECANCELED) {
        err_set(&j->err, rv, _("canceled"));
    } else if (rv < 0) {
        row->reason = mem_strdup(
            rv == P2P_ENOENT   ? _("It is shown once it is downloaded.")
            : rv == P2P_EINVAL ? _("It is damaged, or too large to be shown.")
                               : _("The decoder for photos did not work."));
    }
}

static void describe_binary(struct lookjob *j, const struct preview_file *file,
                            struct row_look *row)
{
    uint8_t head[FILETYPE_BYTES] = {0};

    if (!read_verified(j, 0, head,
                       file->size < sizeof head ? (size_t)file->size
                                                : sizeof head)) {
        return;
    }
    row->type = filetype_describe(head);
    if (j->wants_picture && filetype_is_jpeg(head)) {
        add_picture(j, file, row);
    }
}

void lookjob_read(struct lookjob *j)
{
    static const enum look_kind kinds[] = {[PREVIEW_TEXT] = LOOK_TEXT,
                                           [PREVIEW_ARCHIVE] = LOOK_ARCHIVE,
                                           [PREVIEW_HEX] = LOOK_HEX};
    const struct manifest_file *f = &j->m->files[j->first];
    const struct preview_file file = {f->size, read_verified, j};
    enum preview_kind kind;
    char *text = preview_make(&file, &kind);

    if (text != NULL) {
        rows_init(&j->rows, ROWS_LOOKS);
        *(struct row_look *)rows_add(&j->rows) = (struct row_look){
            .name = choice_shown(f, 0, strlen(f->path)),
            .size = f->size,
            .bytes =
                f->size < PREVIEW_BYTES ? (uint32_t)f->size : PREVIEW_BYTES,
            .kind = kinds[kind],
            .text = text};
        if (kind == PREVIEW_HEX) {
            describe_binary(j, &file, j->rows.looks);
        }
    } else if (j->err.code == 0) {
        err_set(&j->err, P2P_EBUSY,
                _("its files are being checked; try again after that"));
    }
}

static bool is_harmless(struct lookjob *j, const char *path, mode_t mode)
{
    const struct manifest_file *f = &j->m->files[j->first];

    return j->is_folder
               ? S_ISDIR(mode)
               : S_ISREG(mode) &&
                     preview_is_document(
                         &(struct preview_file){f->size, read_verified, j},
                         path);
}

static char *local_path(const struct lookjob *j)
{
    const struct storage *s = content_storage(j->content);
    char *inside =
        layout_path(storage_layout(s), j->m->is_directory ? j->path : "");
    char *path = mem_printf("%s%s%s", storage_path(s),
                            *inside != '\0' ? "/" : "", inside);

    free(inside);
    return path;
}

void lookjob_open(struct lookjob *j)
{
    char *path = j->content != NULL ? local_path(j) : NULL;
    struct stat status;

    if (path == NULL || lstat(path, &status) < 0 ||
        (!j->is_folder && !choice_is_whole(&j->m->files[j->first],
                                           content_verified(j->content)))) {
        err_set(&j->err, P2P_ENOENT,
                _("it is not downloaded yet; download it first"));
    } else if (is_harmless(j, path, status.st_mode)) {
        rows_init(&j->rows, ROWS_FIELDS);
        core_add_field(&j->rows, "path", _("Path"), path);
    } else if (j->err.code == 0) {
        err_set(&j->err, P2P_EACCES,
                _("it might run as a program; if you trust it, open it "
                  "yourself: %s"),
                path);
    }
    free(path);
}

void lookjob_close(struct lookjob *j)
{
    content_unref(j->content);
    content_unref(j->older);
    manifest_free(j->m);
    manifest_free(j->previous);
    bitfield_free(j->chosen);
    rows_close(&j->rows);
    free(j->item.group);
    free(j->item.publisher);
    free(j->item.credit);
    free(j->path);
}
