/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statusarchive.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

struct archive_sum {
    const struct index_row *row;
    uint64_t bytes, disk_size;
};

struct archive_sums {
    struct index *index;
    struct map *by_copy;
};

static void add_bin(void *sums, const struct trash_archive *a)
{
    const struct archive_sums *s = sums;
    const struct index_row *row = NULL;
    struct archive_sum *sum;

    do {
        row = index_named_copy(s->index, a->name, row);
    } while (row != NULL && !(text_equal(row->group, a->group) &&
                              text_equal(row->directory, a->home)));
    if (row == NULL) {
        return;
    }
    sum = map_get(s->by_copy, row->copy, INDEX_HASH);
    if (sum == NULL) {
        sum = mem_calloc(1, sizeof *sum);
        (void)map_put(s->by_copy, row->copy, INDEX_HASH, sum);
    }
    *sum = (struct archive_sum){row, sum->bytes + a->bytes, a->disk_size};
}

static void add_note(struct rows *list, const struct archive_sum *sum)
{
    const struct index_row *row = sum->row;
    char *path = mem_join(row->directory, row->file_name), size[UNITS_TEXT];
    char *name = spelling_shown(row->name);
    char *remedy =
        status_inline(status_command("trash", "--empty", path, "--all", NULL));

    status_add(list,
               (struct status_entry){
                   .kind = STATUS_LARGE_ARCHIVE,
                   .key = path,
                   .group = row->group,
                   .name = row->name,
                   .message = mem_printf(
                       _("Replaced files of %s take %s in the trash. Because "
                         "of --keep they do not expire; %s deletes them."),
                       name, units_size(sum->bytes, size), remedy),
                   .command = mem_strdup("trash")});
    free(remedy);
    free(name);
    free(path);
}

void statusarchive_add(struct core *c, struct rows *list)
{
    struct profiledb *db = profile_db(c->profile);
    struct archive_sums sums = {c->index, map_new()};
    const struct archive_sum *sum;

    trash_each_archive(db, add_bin, &sums);
    for (size_t at = 0;
         (sum = map_next(sums.by_copy, &at, NULL, NULL)) != NULL;) {
        if ((sum->bytes > sum->row->chosen_size +
                              kept_totals(db, sum->row->copy).bytes ||
             (sum->disk_size > 0 && sum->bytes > sum->disk_size / 10)) &&
            kept_choice(db, sum->row->copy) == KEEP_ON) {
            add_note(list, sum);
        }
    }
    map_free(sums.by_copy, free);
}
