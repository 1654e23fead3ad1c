/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/plan_trash.h"

#include <fcntl.h>
#include <string.h>

#include "engine/local/disk/keylock.h"
#include "engine/local/disk/move.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/planfile.h"
#include "util/buf.h"
#include "util/fd.h"

/* Whether the file that a step may move to the trash is one of a version.
 * `revert --exact` removes others, and the repair of an original gives no root,
 * since it may be the published hash that is wrong. */
static bool trashes_revision(const struct plan_step *s)
{
    static const uint8_t no_root[sizeof s->old.root];

    if (s->old.path == NULL || s->old.is_directory || s->follows_move ||
        (s->replaces_any && s->action == PLAN_REMOVE)) {
        return false;
    }
    return s->old.size == 0 ||
           memcmp(s->old.root, no_root, sizeof no_root) != 0;
}

void plan_trash_record(struct profiledb *db, const struct item_record *old,
                       const char *trash, const struct buf *steps)
{
    struct trash_arrivals *all = trash_arrivals_new(db, old, trash, 0);
    struct unpack u = {buf_head(steps), buf_length(steps), false};
    struct plan_step s;

    while (planfile_unpack(&u, &s)) {
        if (trashes_revision(&s)) {
            trash_arrivals_add(
                all, &(struct trash_arrival){
                         .path = s.old.path,
                         .link = s.old.link,
                         .size = s.old.size,
                         .root = s.old.root,
                         .stamp = s.replaces_any ? NULL : &s.old.stamp,
                         .is_replaced = s.action == PLAN_PLACE});
        }
    }
    trash_arrivals_save(all);
}

static bool copy_exchanged(struct profiledb *db, const char *home,
                           const char *trash, const struct plan_step *s)
{
    const int dir = open(home, O_PATH | O_DIRECTORY | O_CLOEXEC);
    struct storage_stamp now;
    struct keylock lock;
    bool is_copied;
    int bin;

    trash_lock_place(&lock, db, trash);
    bin = trash_open(trash, home);
    is_copied =
        dir >= 0 && bin >= 0 &&
        planfile_examine(&(struct plan_top){dir, false, NULL}, s->from, &s->old,
                         STAMP_PROVEN, &now) == PLANFILE_FITS &&
        move_copy((struct move_path){dir, s->from},
                  (struct move_path){bin, s->old.path}) == 0;
    keylock_release(&lock);
    fd_close(bin);
    fd_close(dir);
    return is_copied;
}

bool plan_trash_rescue(struct profiledb *db, const char *home,
                       const char *trash, struct unpack steps, const char *path)
{
    bool is_copied = false;
    struct plan_step s;

    while (!is_copied && planfile_unpack(&steps, &s)) {
        if (s.action == PLAN_PLACE && trashes_revision(&s) &&
            strcmp(s.from, path) == 0) {
            is_copied = copy_exchanged(db, home, trash, &s);
        }
    }
    return is_copied;
}
