/* SPDX-License-Identifier: MIT */
/* blocking: only a worker may examine a user's path, since a disk that hangs
 * would stop the whole event loop. */
#include "config.h"

#include "engine/local/disk/guard.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/store/place.h"
#include "sim/sim.h"

WRAP(place_exists);
WRAP(place_is_missing);
WRAP(place_is_on_disk_of);
WRAP(place_check_mounted);
WRAP(guard_works_at);
WRAP(xattr_tag_read);

static void require_worker(const char *function, const char *path)
{
    if (!sim_is_on_worker()) {
        sim_fail("the loop calls %s() for %s", function, path);
    }
}

bool wrap_place_exists(const char *directory, const char *name)
{
    require_worker("place_exists", directory);
    return real_place_exists(directory, name);
}

bool wrap_place_is_missing(struct profiledb *db, const char *directory,
                           const char *name, const char *staging)
{
    require_worker("place_is_missing", directory);
    return real_place_is_missing(db, directory, name, staging);
}

bool wrap_place_is_on_disk_of(const char *path, const char *other)
{
    require_worker("place_is_on_disk_of", path);
    return real_place_is_on_disk_of(path, other);
}

int wrap_place_check_mounted(struct profiledb *db, const char *path,
                             struct err *e)
{
    require_worker("place_check_mounted", path);
    return real_place_check_mounted(db, path, e);
}

bool wrap_guard_works_at(const char *directory, const char *name)
{
    require_worker("guard_works_at", directory);
    return real_guard_works_at(directory, name);
}

bool wrap_xattr_tag_read(int dir, const char *name, struct xattr_tag *out)
{
    require_worker("xattr_tag_read", name);
    return real_xattr_tag_read(dir, name, out);
}
