/* SPDX-License-Identifier: MIT */
/* trash_measure: the sizes of a bin, by what the rule says of its files. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

#include "engine/local/trash/trash_internal.h"
#include "util/mem.h"
#include "util/text.h"

struct bin_sizes {
    struct open_bin *open;
    uint64_t bytes, archived, spared;
    char *top;
};

static void count_file(void *sizes, const char *path, uint64_t size)
{
    struct bin_sizes *s = sizes;
    const struct trash_verdict verdict =
        trash_judge(s->open, path, PROOF_BY_MTIME);

    s->bytes += s->open->bin->is_confirmed && verdict.may_delete ? 0 : size;
    s->spared += trash_is_spared(verdict) ? size : 0;
    s->archived += verdict.retention == TRASH_ARCHIVED ? size : 0;
    if (s->top == NULL) {
        s->top = mem_strndup(path, strcspn(path, "/"));
    }
}

static bool is_as_stored(const struct bin_sizes *s, const struct bin *b)
{
    return s->bytes == b->bytes && s->archived == b->archived &&
           s->spared == b->spared &&
           (s->top == NULL || text_equal(s->top, b->top));
}

void trash_measure(struct open_bin *o)
{
    struct bin *b = o->bin;
    struct bin_sizes s = {.open = o};
    struct statvfs disk;

    trash_walk(b, count_file, &s);
    if (o->fd < 0) { /* what it spares is needed to tell when to forget it */
        s.spared = b->spared;
    }
    if (!is_as_stored(&s, b)) {
        b->bytes = s.bytes;
        b->archived = s.archived;
        b->spared = s.spared;
        b->disk_size = s.archived > 0 && statvfs(b->place, &disk) == 0
                           ? (uint64_t)disk.f_blocks * disk.f_frsize
                           : 0;
        mem_set_string(&b->top, s.top);
        trash_save_bin(o->db, b);
    }
    free(s.top);
    if (o->has_deleted) {
        trash_prune(o->db, b);
    }
}
