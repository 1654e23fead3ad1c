/* SPDX-License-Identifier: MIT */
/* apply_database: treats an SQLite database and its journals as one file in an
 * update. A journal is valid only for one state of its database, so a change to
 * one of these files counts as a change to all. A program that has them open
 * finds them by their names, so renaming them under it is not safe. */
#include "config.h"

#include "engine/local/update/apply_internal.h"

#include <stdlib.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/open_writers.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/plan.h"
#include "engine/local/trash/trash.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* The -shm file holds no data, only an index that SQLite rebuilds. */
static const char *const suffixes[] = {"", "-wal", "-journal", "-shm"};
enum {
    MEMBERS = sizeof suffixes / sizeof suffixes[0],
    WITH_DATA = MEMBERS - 1
};

/* A database consists of pages, whose size is a multiple of this. */
enum { PAGE_SIZE_MIN = 512 };

struct database_file {
    char *path;
    struct node *held, *wanted; /* or NULL */
    bool has_data;              /* on disk */
};

void apply_find_databases(struct planner *p, const struct item_record *r)
{
    for (size_t i = 0; i < r->manifest->file_count; i++) {
        const char *local = layout_file(r->layout, r->manifest, i);
        const size_t stem = sidecar_stem(local);

        if (local[stem] != '\0') {
            (void)map_put(p->databases, local, stem, p);
        }
    }
}

static bool fits(struct planner *p, const struct database_file *m,
                 const struct node *n)
{
    struct storage_stamp now;

    return n != NULL
               ? apply_examine(p, &n->f, STAMP_ASSUMED, &now) == PLANFILE_FITS
               : !m->has_data;
}

static bool is_in_version(struct planner *p, const struct database_file *all,
                          bool is_new)
{
    bool is = true;

    for (const struct database_file *m = all; is && m < all + WITH_DATA; m++) {
        is = fits(p, m, is_new ? m->wanted : m->held);
    }
    return is;
}

static bool differs(const struct database_file *m)
{
    return m->held != NULL && m->wanted != NULL
               ? !apply_is_same(&m->held->f, &m->wanted->f)
               : m->held != m->wanted;
}

/* Treat a database and its journals as changed by the user. They are renamed if
 * the new version has a file with one of their names, and stay otherwise. */
static void count_as_changed(struct planner *p, const struct database_file *all)
{
    bool is_wanted = false;

    for (const struct database_file *m = all; m < all + MEMBERS; m++) {
        if (m->held != NULL) {
            m->held->fate = FATE_STAYS;
        }
        if (m->wanted != NULL) {
            m->wanted->displaces = is_wanted = true;
        }
    }
    p->stay += !is_wanted && all->has_data;
}

static void settle_members(struct planner *p, struct database_file *all)
{
    bool is_touched = false, has_journal = false, gets_journal = false;
    struct stat status;

    for (struct database_file *m = all; m < all + WITH_DATA; m++) {
        is_touched |= differs(m);
    }
    if (!is_touched && p->t->new->mode != ITEM_REPAIR) {
        return;
    }
    all->has_data = beneath_stat(p->home.fd, all->path, &status) == 0;
    for (struct database_file *m = all + 1; m < all + WITH_DATA; m++) {
        m->has_data = beneath_stat(p->home.fd, m->path, &status) == 0 &&
                      status.st_size > 0;
        has_journal |= m->has_data || m->held != NULL || m->wanted != NULL;
        gets_journal |= m->wanted != NULL && m->wanted->f.size > 0;
    }
    if (is_in_version(p, all, true)) {
        return;
    }
    /* A reader would apply the new version's journal to the old database. */
    if (open_writers_find(p->home.fd, all->path) == OPEN_WRITERS_EXISTS &&
        (gets_journal || !sidecar_is_standalone(p->home.fd, all->path) ||
         !fits(p, all, all->held))) {
        mem_set_string(&p->busy, all->path);
    }
    if (has_journal && !is_in_version(p, all, false)) {
        count_as_changed(p, all);
    }
}

/* Only its header shows that a file is a database, but its size rules out most
 * files. A deleted file has no header to read, and matters only if the update
 * restores it. */
static bool may_be_database(const struct planner *p, const char *path)
{
    struct stat status;

    if (beneath_stat_next(p->home.cache, p->home.fd, path, &status) == 0) {
        return status.st_size % PAGE_SIZE_MIN == 0 &&
               sidecar_has_database(p->home.fd, path);
    }
    return (p->brings_back || apply_updates_original(p)) &&
           map_get_text(p->paths, path) != NULL;
}

/* `path` is that of the database or of one of its journals. */
static void settle(struct planner *p, const struct map *wanted,
                   struct map *seen, const char *path)
{
    char *stem = mem_strndup(path, sidecar_stem(path));
    struct database_file all[MEMBERS];

    if (may_be_database(p, stem) && map_put_text(seen, stem, seen) == NULL) {
        for (size_t i = 0; i < MEMBERS; i++) {
            char *member = mem_printf("%s%s", stem, suffixes[i]);

            all[i] =
                (struct database_file){member, map_get_text(p->paths, member),
                                       map_get_text(wanted, member), false};
        }
        settle_members(p, all);
        for (size_t i = 0; i < MEMBERS; i++) {
            free(all[i].path);
        }
    }
    free(stem);
}

static bool is_considered(const struct planner *p, size_t i)
{
    return !p->wanted[i].is_settled &&
           (choice_has(p->t->new->chosen, i) || p->wanted[i].old != NULL);
}

static bool is_touched(const struct planner *p, const struct node *w)
{
    return p->t->new->mode == ITEM_REPAIR || w->old == NULL ||
           !apply_is_same(&w->old->f, &w->f);
}

/* The files are taken in their order, so that each directory is opened once. */
void apply_settle_databases(struct planner *p)
{
    const size_t files = p->t->new->manifest->file_count;
    struct map *wanted = map_new(), *seen = map_new();

    for (size_t i = 0; (i = apply_next_node(p, i)) < files; i++) {
        if (is_considered(p, i)) {
            (void)map_put_text(wanted, p->wanted[i].f.path, &p->wanted[i]);
        }
    }
    for (size_t i = 0; (i = apply_next_node(p, i)) < files; i++) {
        if (is_considered(p, i) && is_touched(p, &p->wanted[i])) {
            settle(p, wanted, seen, p->wanted[i].f.path);
        }
    }
    for (const struct node *h = p->held; h < p->held + p->held_count; h++) {
        if (h->fate == FATE_OPEN && map_get_text(wanted, h->f.path) == NULL) {
            settle(p, wanted, seen, h->f.path);
        }
    }
    map_free(seen, NULL);
    map_free(wanted, NULL);
}

/* ---- Steps -------------------------------------------------------------- */

static void add_stem(struct map *stems, const struct node *n)
{
    map_put(stems, n->f.path, sidecar_stem(n->f.path), stems);
}

static bool has_stem(const struct map *stems, const struct node *n)
{
    return n != NULL &&
           map_get(stems, n->f.path, sidecar_stem(n->f.path)) != NULL;
}

/* Old journals are removed only by the last plan, so a database that has one
 * waits for that plan too. */
void apply_hold_back_databases(struct planner *p)
{
    struct map *stems = map_new();

    for (const struct node *h = p->held; h < p->held + p->held_count; h++) {
        if (h->f.path[sidecar_stem(h->f.path)] != '\0') {
            add_stem(stems, h);
        }
    }
    for (uint32_t i = 0; i < p->t->new->manifest->file_count; i++) {
        if (bitfield_test(p->out->missing, i)) {
            add_stem(stems, &p->wanted[i]);
        }
    }
    for (uint32_t i = 0; i < p->t->new->manifest->file_count; i++) {
        struct node *w = &p->wanted[i];

        if (w->f.path == NULL || w->is_settled ||
            !(has_stem(stems, w) || has_stem(stems, w->from))) {
            continue;
        }
        w->is_settled = true;
        (void)bitfield_set(p->out->missing, i);
        if (w->from != NULL) {
            w->from->fate = FATE_OPEN;
            w->from->to = NULL;
        }
    }
    map_free(stems, NULL);
}

static bool is_taken(const struct planner *p, const char *stem)
{
    struct stat status;
    bool is = false;

    for (size_t i = 0; !is && i < MEMBERS; i++) {
        char *path = mem_printf("%s%s", stem, suffixes[i]);

        is = beneath_stat(p->home.fd, path, &status) == 0;
        free(path);
    }
    return is;
}

/* Plan to rename a database and its journals to "my changes". The new names are
 * stored in the plan, so that a crash cannot separate the files. A journal may
 * still appear, so each suffix gets a step. The database is renamed last. */
static void keep(const struct planner *p, const char *stem, struct buf *steps)
{
    char date[TRASH_DATE_MAX], *kept = NULL;

    trash_today(date);
    for (int number = 1; kept == NULL || is_taken(p, kept); number++) {
        free(kept);
        kept = plan_kept_path(stem, false, date, number);
    }
    for (size_t i = MEMBERS; i-- > 0;) {
        char *from = mem_printf("%s%s", stem, suffixes[i]);
        char *to = mem_printf("%s%s", kept, suffixes[i]);

        planfile_pack(steps, &(struct plan_step){.action = PLAN_KEEP,
                                                 .old.path = from,
                                                 .from = to});
        free(to);
        free(from);
    }
    free(kept);
}

void apply_keep_databases(struct planner *p, struct buf *steps)
{
    struct map *seen = map_new();

    for (size_t i = 0; (i = apply_next_node(p, i)) < p->wanted_count; i++) {
        const struct node *w = &p->wanted[i];
        char *stem = w->displaces && !w->is_settled
                         ? mem_strndup(w->f.path, sidecar_stem(w->f.path))
                         : NULL;

        if (stem != NULL && map_put_text(seen, stem, seen) == NULL) {
            keep(p, stem, steps);
        }
        free(stem);
    }
    map_free(seen, NULL);
}
