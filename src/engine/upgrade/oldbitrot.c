/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldbitrot.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/layout.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    CLOCK_SLACK_S = 60, /* between a ctime and a serial, the tracker's time */
    NS_PER_S = 1000000000,
};

struct bitrot_search {
    struct profiledb *db;
    bool has_read_error;
};

/* Whether the file fails verification, although nobody has written to it since
 * its version was published. */
static bool is_decayed(const struct item_record *r, size_t file)
{
    const struct manifest_file *f = &r->manifest->files[file];
    const struct storage_stamp *s = &r->stamps[file];

    if (choice_is_whole(f, r->good) || s->size != f->size) {
        return false;
    }
    if (f->has_mtime && f->mtime != s->mtime_ns / NS_PER_S) {
        return false;
    }
    return s->ctime_ns != 0 &&
           s->ctime_ns / NS_PER_S + CLOCK_SLACK_S < (int64_t)r->listing.serial;
}

/* Returns the path of a file of the copy; free(). */
static char *path_of(const struct item_record *r, size_t file)
{
    char *top = mem_join(r->directory, r->file_name), *below, *path;

    if (!r->manifest->is_directory) {
        return top;
    }
    below = layout_path(r->layout, r->manifest->files[file].path);
    path = mem_join(top, below);
    free(below);
    free(top);
    return path;
}

/* Record the corrupt content too, so that the finding outlasts a rename. For a
 * file that is away, the next check of the copy does that. */
static void record_content(struct profiledb *db, const struct item_record *r,
                           size_t file)
{
    const struct manifest_file *f = &r->manifest->files[file];
    char *path = path_of(r, file);
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    uint8_t root[MANIFEST_HASH];
    struct stat status;

    if (fd >= 0 && fstat(fd, &status) == 0) {
        const int64_t ctime_ns =
            (int64_t)status.st_ctim.tv_sec * NS_PER_S + status.st_ctim.tv_nsec;

        if (ctime_ns == r->stamps[file].ctime_ns &&
            leaves_hash_file(fd, f->size, root) &&
            memcmp(root, f->root, sizeof root) != 0) {
            bitrot_note_root(db, f->root, root);
        }
    }
    fd_close(fd);
    free(path);
}

static void examine(void *search, const struct index_row *row)
{
    struct bitrot_search *s = search;
    struct item_record *r = NULL;

    if (!row->is_original || (!row->is_directory && !row->needs_details)) {
        return;
    }
    s->has_read_error |= item_load(s->db, row->key, &r, NULL) == P2P_EIO;
    if (r != NULL && r->stamps != NULL && r->good != NULL) {
        for (size_t i = 0; i < r->manifest->file_count; i++) {
            if (is_decayed(r, i)) {
                bitrot_note_file(s->db, r->manifest->files[i].root,
                                 INDEX_STAMP_OF(&r->stamps[i]), true);
                record_content(s->db, r, i);
            }
        }
    }
    item_record_free(r);
}

int oldbitrot_record(struct profile *p, struct err *e)
{
    struct bitrot_search s = {.db = profile_db(p)};
    const int rv = item_each_row(s.db, examine, &s, e);

    return s.has_read_error ? upgrade_step_unreadable(s.db, e) : rv;
}
