/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/torrentdiff.h"

#include <stdbool.h>
#include <string.h>

#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "wire/manifest.h"

/* The path by which files are matched. Our own .torrent matches its data under
 * both true and escaped names; one from another program has no escaped
 * names. */
static const char *key_of(const struct manifest *torrent,
                          const struct manifest_file *f)
{
    return torrent->is_foreign ? f->true_path : f->path;
}

static int compare(const struct manifest_file *wanted,
                   const struct manifest_file *found, struct err *e)
{
    if (found == NULL) {
        return err_set(e, P2P_EVERIFY,
                       _("%s is in the .torrent, but is missing or unreadable"),
                       wanted->path);
    }
    if (found->size != wanted->size ||
        (found->size > 0 &&
         memcmp(found->root, wanted->root, sizeof found->root) != 0)) {
        return err_set(e, P2P_EVERIFY,
                       _("%s differs from the file in the .torrent"),
                       found->path);
    }
    return 0;
}

int torrentdiff_check(const struct manifest *torrent,
                      const struct manifest *data, struct err *e)
{
    struct map *unmatched = map_new();
    int rv = 0;

    for (size_t i = 0; i < data->file_count; i++) {
        map_put_text(unmatched, key_of(torrent, &data->files[i]),
                     &data->files[i]);
    }
    for (size_t i = 0; i < torrent->file_count && rv == 0; i++) {
        const struct manifest_file *f = &torrent->files[i];

        rv = compare(f, map_remove_text(unmatched, key_of(torrent, f)), e);
    }
    for (size_t i = 0; i < data->file_count && rv == 0; i++) {
        if (map_get_text(unmatched, key_of(torrent, &data->files[i])) != NULL) {
            rv = err_set(e, P2P_EVERIFY,
                         _("%s is not in the .torrent; move it away, or share "
                           "the folder with 'share'"),
                         data->files[i].path);
        }
    }
    map_free(unmatched, NULL);
    return rv;
}
