/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/versionfiles.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/trash/trash.h"
#include "util/buf.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct root_place {
    struct root_place *next; /* with the same short root */
    struct versionfile where;
    /* At first only path and root are known, unless it is from a manifest or
     * plan. */
    struct planfile file;
    bool is_examined, fits, is_judged_by_size;
    bool may_move;
};

struct versionfiles {
    struct profiledb *db;
    struct map *places;      /* short root -> struct root_place */
    struct map *directories; /* interned directory names */
    const char *opened;
    int dir;
};

/* Add a location, which takes ownership of the strings of `file`. The one added
 * last is tried first. */
static struct root_place *add(struct versionfiles *v, const char *directory,
                              const struct planfile *file)
{
    struct root_place *p = mem_calloc(1, sizeof *p);
    char *shared = map_get_text(v->directories, directory);

    if (shared == NULL) {
        shared = mem_strdup(directory);
        (void)map_put_text(v->directories, directory, shared);
    }
    p->file = *file;
    p->where = (struct versionfile){shared, file->path};
    p->next = map_put(v->places, file->root, VERSIONFILES_SHORT_ROOT, p);
    return p;
}

static void add_kept(struct versionfiles *v, const struct item_record *r)
{
    char *top = mem_join(r->directory, r->file_name);
    struct map *list = map_new();
    const struct kept_file *f;

    (void)kept_load(v->db, r->copy, list);
    for (size_t at = 0; (f = map_next(list, &at, NULL, NULL)) != NULL;) {
        versionfiles_add(v, f->root, (struct versionfile){top, f->path});
    }
    map_free(list, free);
    free(top);
}

static void add_copy(struct versionfiles *v, const struct item_record *r)
{
    add_kept(v, r);
    for (size_t i = 0; i < r->manifest->file_count; i++) {
        if (r->manifest->files[i].size > 0) {
            struct planfile f = planfile_locate(r, i);

            /* With bad pieces, a stamp does not vouch for the content. */
            f.stamp = r->complete && r->stamps != NULL && r->good == NULL
                          ? r->stamps[i]
                          : (struct storage_stamp){0};
            add(v, r->directory, &f);
        }
    }
}

static void add_base(void *files, struct item_record *base)
{
    add_copy(files, base);
    item_record_free(base);
}

/* Add the files that plans have put at the copy's path since `base` was
 * complete there. */
static void add_placed(struct versionfiles *v, struct profiledb *db,
                       const struct item_record *base)
{
    struct plan_step s;
    struct unpack u;
    struct buf steps;

    buf_init(&steps, PACK_MAX);
    (void)plan_load_done(db, base, &steps, NULL);
    u = (struct unpack){buf_head(&steps), buf_length(&steps), false};
    while (planfile_unpack(&u, &s)) {
        if ((s.action == PLAN_PLACE || s.action == PLAN_MOVE) &&
            s.new.size > 0) {
            s.new.path = s.new.own_path = mem_strdup(s.new.path);
            add(v, base->directory, &s.new);
        }
    }
    buf_close(&steps);
}

static struct root_place *add_root(struct versionfiles *v, const uint8_t *root,
                                   struct versionfile where)
{
    struct planfile f = {.own_path = mem_strdup(where.path)};

    f.path = f.own_path;
    memcpy(f.root, root, sizeof f.root);
    return add(v, where.directory, &f);
}

static void add_trashed(void *files, const uint8_t *root, const char *place,
                        const char *path)
{
    add_root(files, root, (struct versionfile){place, path})->may_move = true;
}

void versionfiles_add(struct versionfiles *v, const uint8_t root[32],
                      struct versionfile where)
{
    (void)add_root(v, root, where);
}

struct versionfiles *versionfiles_open(struct profiledb *db,
                                       const struct item_record *copy)
{
    struct versionfiles *v = mem_alloc(sizeof *v);
    uint8_t key[ITEM_COPY_KEY];
    struct item_record *base;

    *v = (struct versionfiles){db, map_new(), map_new(), NULL, -1};
    item_base_each(db, copy, add_base, v);
    item_each_further(db, copy, add_base, v);
    trash_each_root(db, copy, add_trashed, v);
    if (copy->manifest == NULL) {
        return v;
    }
    add_copy(v, copy);
    item_copy_key(copy, key);
    if (!copy->complete && item_base_load(db, key, &base) == 0) {
        add_placed(v, db, base);
        add_base(v, base);
    }
    return v;
}

void versionfiles_add_inherited(struct versionfiles *v, struct profiledb *db,
                                const struct item_record *copy)
{
    struct item_record former = *copy;

    for (const char *id = copy->manifest->continues; id != NULL && *id != '\0';
         id += MANIFEST_AUTHOR) {
        memcpy(former.listing.by, id, MANIFEST_AUTHOR);
        trash_each_root(db, &former, add_trashed, v);
    }
}

static void free_places(void *first)
{
    for (struct root_place *p = first, *next; p != NULL; p = next) {
        next = p->next;
        planfile_close(&p->file);
        free(p);
    }
}

void versionfiles_free(struct versionfiles *v)
{
    if (v != NULL) {
        map_free(v->places, free_places);
        map_free(v->directories, free);
        fd_close(v->dir);
        free(v);
    }
}

static bool examine(struct versionfiles *v, struct root_place *p)
{
    struct storage_stamp now;
    struct stat status;

    if (v->opened != p->where.directory) {
        v->opened = p->where.directory;
        fd_close(v->dir);
        v->dir = diskping_open(v->opened, p->file.path);
    }
    if (v->dir < 0) {
        return false;
    }
    p->is_judged_by_size = p->file.size == 0;
    if (!p->is_judged_by_size) {
        return planfile_examine(&(struct plan_top){.fd = v->dir}, p->file.path,
                                &p->file, STAMP_CHANGED, &now) == PLANFILE_FITS;
    }
    if (beneath_stat(v->dir, p->file.path, &status) < 0) {
        return false;
    }
    p->file.size = (uint64_t)status.st_size;
    return S_ISREG(status.st_mode);
}

static struct root_place *find(struct versionfiles *v, const uint8_t *root,
                               size_t length, uint64_t size)
{
    struct root_place *p = map_get(v->places, root, VERSIONFILES_SHORT_ROOT);

    for (; p != NULL; p = p->next) {
        if (!p->is_examined) {
            p->is_examined = true;
            p->fits = examine(v, p);
        }
        if (p->fits && p->file.size == size &&
            memcmp(p->file.root, root, length) == 0) {
            break;
        }
    }
    return p;
}

const struct versionfile *versionfiles_find(struct versionfiles *v,
                                            const struct manifest_file *f)
{
    const struct root_place *p = find(v, f->root, sizeof f->root, f->size);

    return p != NULL ? &p->where : NULL;
}

bool versionfiles_verify(struct versionfiles *v, const struct manifest_file *f)
{
    struct root_place *p;

    while ((p = find(v, f->root, sizeof f->root, f->size)) != NULL &&
           p->is_judged_by_size) {
        p->fits = examine(v, p); /* with a size and no stamp, it hashes */
    }
    return p != NULL;
}

static bool is_verified(struct versionfiles *v, struct root_place *p)
{
    while (!p->is_examined || (p->fits && p->is_judged_by_size)) {
        p->is_examined = true;
        p->fits = examine(v, p) && p->file.size > 0;
    }
    return p->fits;
}

char *versionfiles_take_trashed(struct versionfiles *v,
                                const struct manifest_file *f, dev_t disk)
{
    struct root_place *p = map_get(v->places, f->root, VERSIONFILES_SHORT_ROOT);
    char *bin = NULL, *path = NULL;
    struct stat status;

    for (; p != NULL && bin == NULL; p = p->next) {
        if (p->may_move && memcmp(p->file.root, f->root, sizeof f->root) == 0 &&
            diskping_answers(p->where.directory, DISKPING_BRIEF) &&
            stat(p->where.directory, &status) == 0 && status.st_dev == disk &&
            is_verified(v, p)) {
            p->may_move = false;
            bin = realpath(p->where.directory, NULL);
            path = bin != NULL ? mem_join(bin, p->where.path) : NULL;
        }
    }
    free(bin);
    return path;
}

void versionfiles_reject(struct versionfiles *v, const struct manifest_file *f)
{
    struct root_place *p = find(v, f->root, sizeof f->root, f->size);

    if (p != NULL) {
        p->fits = false;
    }
}

bool versionfiles_has(struct versionfiles *v,
                      const uint8_t root[VERSIONFILES_SHORT_ROOT],
                      uint64_t size)
{
    return find(v, root, VERSIONFILES_SHORT_ROOT, size) != NULL;
}
