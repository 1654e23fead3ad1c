/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/spared.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/scan/tree.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/leaves.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"

/* The stamp shows that the content is also the one that the share has hashed.
 */
static bool is_published_as(const struct tree *t, const struct tree_file *f,
                            const struct manifest *parent)
{
    uint8_t root[MANIFEST_HASH];
    struct storage_stamp now;
    struct stat status;
    bool is_same;
    size_t i;
    int fd;

    if (choice_find(parent, f->path, strlen(f->path), &i) != 1 ||
        parent->files[i].size != f->stamp.size) {
        return false;
    }
    if (f->stamp.size == 0) {
        return true;
    }
    fd = beneath_open_file(t->dir, f->path, O_RDONLY, &status);
    if (fd < 0) {
        return false;
    }
    storage_make_stamp(&status, &now);
    is_same = storage_stamp_equal(&now, &f->stamp) &&
              leaves_hash_file(fd, f->stamp.size, root) &&
              memcmp(root, parent->files[i].root, sizeof root) == 0;
    fd_close(fd);
    return is_same;
}

int spared_check(const struct tree *t, const struct manifest *parent,
                 struct err *e)
{
    if (!t->is_directory || !parent->is_directory) {
        return 0;
    }
    if (t->left_out.totals[LEFTOUT_FROZEN] > 0) {
        return err_set(e, P2P_EINVAL, "%s", t->left_out.advice[0].text);
    }
    for (const struct tree_file *f = t->files; f < t->files + t->count; f++) {
        if (rules_ask_private(t->rules, f->path, false, true) ==
                LEFTOUT_STILL_PUBLISHED &&
            !is_published_as(t, f, parent)) {
            return err_set(
                e, P2P_EINVAL,
                _("%s is private, and differs from what is published; "
                  "to withdraw it, list it in %s/.p2pignore"),
                f->path, t->path);
        }
    }
    return 0;
}
