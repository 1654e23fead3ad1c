/* SPDX-License-Identifier: MIT */
/* plain: the facts about an entry that hold in any folder, whatever its
 * patterns are. */
#include "config.h"

#include "engine/local/rules/plain.h"

#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/staging.h"
#include "engine/local/disk/treewalk.h"
#include "wire/ignore.h"

const char *plain_last_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

void plain_examine_name(const char *path, struct rules_facts *f)
{
    f->is_scratch = exclusion_is_scratch(plain_last_name(path));
    f->is_staging = staging_is_name(plain_last_name(path));
    f->is_junk = ignore_is_litter_path(path);
}

enum leftout_cause rules_ask_plain(const struct treewalk_entry *x)
{
    struct rules_facts f = {.holds_keys =
                                S_ISDIR(x->status.st_mode) &&
                                exclusion_holds_keys(x->parent->fd, x->name)};

    plain_examine_name(x->path, &f);
    return rules_judge(&f);
}
