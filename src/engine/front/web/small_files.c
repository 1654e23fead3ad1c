/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/small_files.h"

#include <stdlib.h>
#include <sys/uio.h>

#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Keeps a job short on a slow disk, where each file costs a seek. */
enum { FILES_MAX = 128 };

struct small_files {
    size_t first, count;
    size_t offsets[FILES_MAX]; /* in `data` */
    uint8_t data[];
};

struct small_files *small_files_read(struct content *content, size_t first,
                                     size_t end, size_t capacity)
{
    const struct manifest *m = content_manifest(content);
    struct small_files *s = mem_alloc(sizeof *s + capacity);
    size_t used = 0, file = first;
    int dir = -1;

    for (; file < end && file - first < FILES_MAX; file++) {
        const struct manifest_file *f = &m->files[file];
        const struct iovec part = {s->data + used, (size_t)f->size};

        if (f->size > capacity - used ||
            !choice_is_whole(f, content_verified(content)) ||
            (f->size > 0 &&
             !storage_read_file(content_storage(content), &dir, file, part))) {
            break;
        }
        s->offsets[file - first] = used;
        used += part.iov_len;
    }
    fd_close(dir);
    if (file == first) {
        free(s);
        return NULL;
    }
    s->first = first;
    s->count = file - first;
    return s;
}

void small_files_free(struct small_files *s)
{
    free(s);
}

const uint8_t *small_files_get(const struct small_files *s, size_t file)
{
    const bool has =
        s != NULL && file >= s->first && file < s->first + s->count;

    return has ? s->data + s->offsets[file - s->first] : NULL;
}
