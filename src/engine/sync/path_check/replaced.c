/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/replaced.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/rules/rules.h"
#include "engine/local/scan/hidden_names.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/provenance.h"
#include "engine/local/update/masschange.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/filetype.h"
#include "wire/manifest.h"

enum {
    PAUSE_FACTOR = 10, /* pause after a scan, in multiples of its duration */
    /* The first READ_ALL new files are all read; later ones are sampled ever
     * more sparsely. */
    READ_ALL = 256,
};

/* Identifies a file by its size and the hash of its first piece. */
struct start {
    uint64_t size;
    uint8_t hash[MANIFEST_HASH];
};

struct replaced {
    struct core *core;
    struct profiledb *db;
    struct map *due; /* rows to examine: index_key -> a copy of that key */
    struct timer *timer;
    bool is_looking;

    /* Owned by the worker while `is_looking`. */
    struct index_key row;
    int64_t began_ms;
    struct map *names;    /* set of the base names of the item's files */
    struct map *contents; /* set of their sizes, and of their struct start */
    struct map *kept;     /* the copy's kept files (kept.h) */
    uint32_t piece_length;
    uint32_t unknown, new_files, next_read;
    bool result;
};

static bool may_be_replaced(const struct index_row *row)
{
    return row->is_directory && !row->is_original &&
           row->state != INDEX_INCOMPLETE &&
           (row->is_away ? !row->is_unmounted : row->state == INDEX_DAMAGED);
}

bool replaced_has(const struct index_row *row)
{
    return row->is_replaced && may_be_replaced(row);
}

/* ---- On a worker --------------------------------------------------------- */

static enum leftout_cause judge(void *arg, const struct treewalk_entry *x)
{
    (void)arg;
    return x->parent->depth > MANIFEST_DEPTH_MAX ? LEFTOUT_REFUSED
                                                 : rules_ask_plain(x);
}

static void add_content(struct replaced *r, const struct manifest_file *f)
{
    struct start start = {.size = f->size};

    memcpy(start.hash, f->layer != NULL ? f->layer : f->root,
           sizeof start.hash);
    (void)map_put(r->contents, &f->size, sizeof f->size, r);
    (void)map_put(r->contents, &start, sizeof start, r);
}

static bool is_published(const struct replaced *r, int fd, uint64_t size)
{
    struct start start = {.size = size};

    return map_get(r->contents, &size, sizeof size) != NULL &&
           leaves_hash_file(fd, size < r->piece_length ? size : r->piece_length,
                            start.hash) &&
           map_get(r->contents, &start, sizeof start) != NULL;
}

static bool is_encrypted(int fd, const uint8_t *head, off_t size)
{
    uint8_t tail[FILETYPE_SAMPLE];
    const ssize_t got =
        pread(fd, tail, sizeof tail,
              size > FILETYPE_SAMPLE ? size - FILETYPE_SAMPLE : 0);

    return got > 0 && filetype_is_encrypted_7z(head, tail, (size_t)got);
}

static bool has_known_content(const struct replaced *r,
                              const struct treewalk_entry *x)
{
    uint8_t head[FILETYPE_SAMPLE] = {0};
    struct stat status;
    const int fd =
        S_ISREG(x->status.st_mode)
            ? beneath_open_file(x->parent->fd, x->name, O_RDONLY, &status)
            : -1;
    const ssize_t size = fd >= 0 ? pread(fd, head, sizeof head, 0) : -1;
    const bool has =
        size > 0 && ((filetype_is_known(head, (size_t)size) &&
                      !is_encrypted(fd, head, status.st_size)) ||
                     filetype_is_text(head, (size_t)size) ||
                     is_published(r, fd, (uint64_t)status.st_size));

    fd_close(fd);
    return has;
}

static int on_file(void *arg, const struct treewalk_entry *x)
{
    struct replaced *r = arg;

    if (map_get_text(r->names, x->name) == NULL &&
        provenance_find_owner(map_get_text(r->kept, x->path), x->parent->fd,
                              x->name, HASH_TOUCHED) == OWNER_USER &&
        r->new_files++ == r->next_read) {
        const uint32_t stands_for = r->next_read / READ_ALL + 1;

        r->next_read += stands_for;
        r->unknown += has_known_content(r, x) ? 0 : stands_for;
    }
    return disk_is_ending();
}

static int on_directory(void *arg, struct treewalk_dir *d);

static struct treewalk walk_of(struct replaced *r)
{
    static const atomic_bool never; /* on_file() cancels the walk instead */

    return (struct treewalk){.cancel = &never,
                             .judge = judge,
                             .on_file = on_file,
                             .on_directory = on_directory,
                             .arg = r};
}

static int on_directory(void *arg, struct treewalk_dir *d)
{
    const struct treewalk w = walk_of(arg);

    return treewalk_read(&w, d);
}

static struct mass_loss count_gone(struct replaced *r,
                                   const struct item_record *item, int top)
{
    struct beneath_cache cache = {0};
    struct mass_loss gone = {0};
    struct stat status;

    for (size_t i = 0; i < item->manifest->file_count; i++) {
        const char *path = layout_file(item->layout, item->manifest, i),
                   *slash = strrchr(path, '/');
        const char *name = slash != NULL ? slash + 1 : path,
                   *suffix = strrchr(name, '.');

        (void)map_put_text(r->names, name, r);
        /* The name without its suffix is known too: the output of gunzip or gpg
         * may have any content. */
        if (suffix != NULL) {
            (void)map_put(r->names, name, (size_t)(suffix - name), r);
        }
        if (choice_has(item->chosen, i) && !hidden_names_is_tool_data(path)) {
            const bool is_there =
                beneath_stat_next(&cache, top, path, &status) == 0;
            const bool is_overwritten =
                is_there && item->good != NULL &&
                !choice_is_whole(&item->manifest->files[i], item->good);

            gone.all++;
            gone.lost += !is_there || is_overwritten;
            r->unknown += is_overwritten;
        }
    }
    beneath_cache_close(&cache);
    return gone;
}

static void look(void *arg)
{
    struct replaced *r = arg;
    const struct treewalk w = walk_of(r);
    struct mass_loss gone;
    struct item_record *item;
    char *path;
    int top;

    r->result = false;
    if (item_load(r->db, r->row, &item, NULL) < 0) {
        return;
    }
    path = mem_join(item->directory, item->file_name);
    top = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    r->names = map_new();
    r->contents = map_new();
    r->piece_length = item->manifest->piece_length;
    r->unknown = r->new_files = r->next_read = 0;
    gone = top >= 0 ? count_gone(r, item, top) : (struct mass_loss){0};
    if (masschange_is_most(gone)) {
        for (size_t i = 0; i < item->manifest->file_count; i++) {
            add_content(r, &item->manifest->files[i]);
        }
        r->kept = map_new();
        (void)kept_load(r->db, r->row.copy, r->kept);
        (void)treewalk_run(&w, top);
        map_free(r->kept, free);
        r->result = r->unknown > gone.lost / 2;
    } else {
        fd_close(top);
    }
    map_free(r->names, NULL);
    map_free(r->contents, NULL);
    item_record_free(item);
    free(path);
}

/* ---- On the loop --------------------------------------------------------- */

static void on_looked(void *arg)
{
    struct replaced *r = arg;
    struct index_row *row = index_find(r->core->index, &r->row);
    const char *user = profile_user_id(r->core->profile);

    r->is_looking = false;
    /* A user who shares the folder as an item of their own may change it
     * freely. */
    r->result &= row != NULL && user != NULL &&
                 !additions_is_continued(r->core->index, row, user);
    if (row != NULL && row->is_replaced != r->result) {
        row->is_replaced = r->result;
        index_changed(r->core->index, row);
    }
    timer_start(r->timer,
                clock_backoff_ms(loop_now_ms(r->core->loop) - r->began_ms,
                                 PAUSE_FACTOR));
}

static void on_timer(void *arg)
{
    struct replaced *r = arg;
    size_t cursor = 0;
    const struct index_key *next = map_next(r->due, &cursor, NULL, NULL);

    if (next == NULL || r->core->is_stopping) {
        return;
    }
    r->row = *next;
    free(map_remove(r->due, &r->row, sizeof r->row));
    r->is_looking = true;
    r->began_ms = loop_now_ms(r->core->loop);
    disk_submit(r->core->port, &(struct disk_job){.work = look,
                                                  .done = on_looked,
                                                  .arg = r,
                                                  .class = DISK_NORMAL});
}

static void on_row(void *arg, const struct index_row *row, bool is_removed)
{
    struct replaced *r = arg;

    if (!is_removed &&
        (may_be_replaced(row) ||
         (row->is_replaced && row->state == INDEX_COMPLETE && !row->is_away))) {
        free(map_put(r->due, &row->key, sizeof row->key,
                     mem_dup(&row->key, sizeof row->key)));
        if (!r->is_looking && !timer_is_running(r->timer)) {
            timer_start(r->timer, 0);
        }
    }
}

bool replaced_is_busy(const struct replaced *r)
{
    return r->is_looking || map_count(r->due) > 0;
}

struct replaced *replaced_open(struct core *c)
{
    struct replaced *r = mem_alloc(sizeof *r);

    *r = (struct replaced){.core = c,
                           .db = profile_db(c->profile),
                           .due = map_new(),
                           .timer = timer_new(c->loop, on_timer, r)};
    index_observe_copies(c->index, on_row, r);
    return r;
}

void replaced_close(struct replaced *r)
{
    index_unobserve(r->core->index, r);
    map_free(r->due, free);
    timer_free(r->timer);
    free(r);
}
