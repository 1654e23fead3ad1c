/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirrorloss.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/update/masschange.h"
#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/clock.h"
#include "util/map.h"
#include "util/mem.h"

struct lost_file {
    uint8_t hash[INDEX_HASH];
    struct mass_identity stamp;
};

static uint32_t count_served(const struct mirrorloss *l)
{
    const struct index_row *row;
    size_t cursor = 0;
    uint32_t count = 0;

    while ((row = index_next(l->index, l->group, &cursor)) != NULL) {
        count +=
            row->is_served && mounts_is_below(row->directory, l->directory);
    }
    return count;
}

void mirrorloss_note(struct mirrorloss *l, const char *path,
                     const struct dirscan_file *file,
                     const struct index_row *row)
{
    if (clock_wall() >
        l->since + (l->most > 0 ? MASSCHANGE_NOTE_S : MASSCHANGE_DAY_S)) {
        mirrorloss_close(l);
    }
    if (row != NULL && l->lost == NULL) {
        l->lost = map_new();
        l->arrived = map_new();
        l->since = clock_wall();
        l->all = count_served(l);
    }
    l->replaced += row != NULL;
    if (row != NULL && map_get_text(l->lost, path) == NULL) {
        struct lost_file f = {.stamp = {row->size, row->stamp.mtime_ns}};

        memcpy(f.hash, row->hash, sizeof f.hash);
        (void)map_put_text(l->lost, path, mem_dup(&f, sizeof f));
    } else if (row == NULL && file != NULL && l->lost != NULL) {
        const struct mass_identity stamp = {file->stamp.size,
                                            file->stamp.mtime_ns};

        (void)map_put(l->arrived, &stamp, sizeof stamp, l);
    }
}

/* Drop the entries of files that were only moved or have their old content
 * again, and return how many remain. Those that were already old
 * at the first loss are also added to *old. */
static uint32_t count_lost(struct mirrorloss *l, uint32_t *old)
{
    const struct lost_file *f;
    size_t cursor = 0, size;
    const void *path;

    while ((f = map_next(l->lost, &cursor, &path, &size)) != NULL) {
        const struct index_row *row = index_get(l->index, f->hash);

        if ((row != NULL && !transfer_is_going(row->transfer)) ||
            map_get(l->arrived, &f->stamp, sizeof f->stamp) != NULL) {
            free(map_remove(l->lost, path, size));
        } else if (masschange_is_old(f->stamp.mtime_ns / 1000000000,
                                     l->since)) {
            ++*old;
        }
    }
    map_free(l->arrived, NULL);
    l->arrived = map_new();
    return (uint32_t)map_count(l->lost);
}

void mirrorloss_judge(struct mirrorloss *l)
{
    uint32_t old = 0;
    struct mass_loss loss = {.lost = l->lost != NULL ? count_lost(l, &old) : 0,
                             .all = l->all};
    const bool is_many = old >= MASSCHANGE_MANY;

    if (2 * loss.lost < l->most) {
        mirrorloss_close(l);
    } else if ((is_many || masschange_is_most(loss)) && loss.lost > l->most) {
        const uint32_t now = count_served(l); /* files may be new */

        l->all = loss.all = MAX(MAX(now, l->all), loss.lost);
        l->most = is_many || masschange_is_most(loss) ? loss.lost : l->most;
    }
}

void mirrorloss_close(struct mirrorloss *l)
{
    map_free(l->lost, free);
    map_free(l->arrived, NULL);
    *l = (struct mirrorloss){
        .index = l->index, .group = l->group, .directory = l->directory};
}
