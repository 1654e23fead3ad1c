/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/extent.h"

#include <limits.h>
#include <string.h>

#include "engine/local/scan/tree.h"
#include "util/err.h"
#include "util/intl.h"
#include "wire/manifest.h"

enum {
    INFO_FILE = 68, /* "1:", "d0:d6:lengthi1e11:pieces root32:...ee" */
    INFO_EMPTY = 19,
    INFO_DATE = 19, /* "5:mtimei1700000000e" */
};

size_t extent_info_bytes(const struct tree_file *f)
{
    const char *slash = strrchr(f->path, '/');
    size_t name = strlen(slash != NULL ? slash + 1 : f->path);
    size_t digits = (size_t)(name > 9) + (name > 99); /* beyond the first */

    for (uint64_t rest = f->stamp.size / 10; rest > 0; rest /= 10) {
        digits++;
    }
    return name + digits + (f->stamp.size > 0 ? INFO_FILE : INFO_EMPTY);
}

int extent_check(const struct tree *t, const char *path, struct err *e)
{
    const struct manifest_extent *x = &t->extent;
    size_t info = x->info + t->count * INFO_DATE;
    /* Directories and extras take info too, which is not in x->info. */
    size_t paths = manifest_paths_limit(
        info + (x->directories + t->extra_count) * NAME_MAX);

    if (info > MANIFEST_INFO_MAX) {
        return err_set(e, P2P_ETOOBIG,
                       _("%s has too many files: their names take more than "
                         "the limit of %d MiB; share it in parts"),
                       path, MANIFEST_INFO_MAX >> 20);
    }
    if (x->paths > paths) {
        return tree_refuse_paths(t, paths, e);
    }
    return 0;
}
