/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/share/sharing_version.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/disk/disk.h"
#include "engine/group/group.h"
#include "engine/index/index.h"
#include "engine/index/profiledb.h"
#include "engine/share/sharing.h"
#include "engine/tracker/profile.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_view.h"
#include "engine/update/diff.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/standin.h"
#include "util/text.h"

#define NOTE_KEY "sent %s/%s/%s" /* group id, name, hash; in the table meta */
#define ALIAS_KEY "as %s %s"     /* group, path; likewise */

static bool lies_at(const struct index_row *row, const char *path)
{
    const char *slash = strrchr(path, '/');
    size_t length = slash > path ? (size_t)(slash - path) : 1;

    return strcmp(row->file_name, slash + 1) == 0 &&
           strlen(row->directory) == length &&
           memcmp(row->directory, path, length) == 0;
}

static bool is_own(const struct core *c, const struct index_row *row,
                   const char *group)
{
    return strcmp(row->group, group) == 0 &&
           text_equal(row->by, profile_user_id(c->profile)) &&
           row->state >= INDEX_COMPLETE && !transfer_is_going(row->transfer);
}

bool sharing_is_of_group(struct core *c, const struct index_row *row)
{
    const struct group *g = group_find(c, row->group);

    return g != NULL && strcmp(row->group_id, group_roster(g)->group) == 0;
}

struct index_row *sharing_find_own(struct core *c, const char *group,
                                   const char *name, const char *path)
{
    char *listed = standin_name(name);
    struct index_row *row = NULL, *best = NULL;

    while ((row = index_named(c->index, listed, row)) != NULL) {
        if (is_own(c, row, group) && !row->is_origin &&
            sharing_is_of_group(c, row) &&
            (path == NULL || (lies_at(row, path) && !row->is_partial)) &&
            (best == NULL || row->serial > best->serial)) {
            best = row;
        }
    }
    free(listed);
    return best;
}

const struct manifest *sharing_base(const struct sharecmd *s)
{
    return s->parent != NULL ? s->parent : s->base;
}

bool sharing_is_unchanged(const struct sharecmd *s)
{
    const struct manifest *base = sharing_base(s);
    bool is_same = base != NULL && manifest_same_content(base, s->manifest);

    for (size_t i = 0; is_same && i < base->file_count; i++) {
        is_same =
            base->files[i].is_executable == s->manifest->files[i].is_executable;
    }
    return is_same;
}

static void add_part(char **text, char *part, uint32_t count)
{
    if (count > 0) {
        char *longer = *text != NULL ? mem_printf("%s, %s", *text, part)
                                     : mem_strdup(part);

        free(*text);
        *text = longer;
    }
    free(part);
}

char *sharing_describe_changes(const struct sharecmd *s)
{
    struct diff *d = diff_new(sharing_base(s), s->manifest);
    unsigned n[DIFF_KINDS];
    char *text = NULL;

    for (size_t i = 0; i < DIFF_KINDS; i++) {
        n[i] = d->files[i] + d->extras[i];
    }
    add_part(&text,
             mem_printf(ngettext("%u new", "%u new", n[DIFF_NEW]), n[DIFF_NEW]),
             n[DIFF_NEW]);
    add_part(&text,
             mem_printf(ngettext("%u changed", "%u changed", n[DIFF_CHANGED]),
                        n[DIFF_CHANGED]),
             n[DIFF_CHANGED]);
    add_part(&text,
             mem_printf(ngettext("%u renamed", "%u renamed", n[DIFF_MOVED]),
                        n[DIFF_MOVED]),
             n[DIFF_MOVED]);
    add_part(&text,
             mem_printf(ngettext("%u removed", "%u removed", n[DIFF_REMOVED]),
                        n[DIFF_REMOVED]),
             n[DIFF_REMOVED]);
    diff_free(d);
    return text != NULL ? text : mem_strdup(_("the same content"));
}

/* ---- Notes --------------------------------------------------------------- */

static char *note_key(const struct sharecmd *s, const char *hash)
{
    return mem_printf(NOTE_KEY, s->listing.group, s->listing.name, hash);
}

/* A profile that cannot be written refuses the item later. */
static void flush_work(void *arg)
{
    const struct sharecmd *s = arg;

    (void)profiledb_flush(profile_db(s->core->profile), &(struct err){0});
}

static void flush_done(void *arg)
{
    struct sharecmd *s = arg;

    if (sharing_go_on(s)) {
        s->after_note(s);
    }
}

void sharing_note(struct sharecmd *s, void (*then)(struct sharecmd *s))
{
    char *key = note_key(s, s->listing.hash);

    profiledb_put(profile_db(s->core->profile), PROFILEDB_META, key,
                  strlen(key), s->path, strlen(s->path));
    free(key);
    s->after_note = then;
    s->is_looking = true;
    disk_submit(s->core->port, &(struct disk_job){.work = flush_work,
                                                  .done = flush_done,
                                                  .arg = s,
                                                  .class = DISK_NORMAL});
}

bool sharing_is_noted(const struct sharecmd *s, const char *hash)
{
    char *key = note_key(s, hash);
    uint8_t *path = NULL;
    bool is_noted = profiledb_get(profile_db(s->core->profile), PROFILEDB_META,
                                  key, strlen(key), &path, NULL) == 0 &&
                    strcmp((const char *)path, s->path) == 0;

    free(path);
    free(key);
    return is_noted;
}

static void on_note(void *has_any, const struct profiledb_row *row)
{
    (void)row;
    *(bool *)has_any = true;
}

bool sharing_has_notes(struct core *c, const struct index_row *row)
{
    char *key = mem_printf(NOTE_KEY, row->group_id, row->name, "");
    bool has_any = false;

    (void)profiledb_each(profile_db(c->profile), PROFILEDB_META, key,
                         strlen(key), on_note, &has_any);
    free(key);
    return has_any;
}

static void forget_notes(const struct sharecmd *s, const char *hash)
{
    char *key = note_key(s, hash);

    profiledb_delete_prefix(profile_db(s->core->profile), PROFILEDB_META, key,
                            strlen(key));
    free(key);
}

void sharing_forget_note(const struct sharecmd *s)
{
    forget_notes(s, s->listing.hash);
}

/* ---- Names --------------------------------------------------------------- */

char *sharing_find_alias(const struct sharecmd *s, const char *path)
{
    char *key = mem_printf(ALIAS_KEY, s->group, path);
    uint8_t *name = NULL;

    if (profiledb_get(profile_db(s->core->profile), PROFILEDB_META, key,
                      strlen(key), &name, NULL) == 0 &&
        (sharing_find_own(s->core, s->group, (char *)name, path) == NULL ||
         sharing_find_own(s->core, s->group, strrchr(path, '/') + 1, path) !=
             NULL)) {
        free(name);
        name = NULL;
    }
    free(key);
    return (char *)name;
}

void sharing_save_alias(const struct sharecmd *s)
{
    char *key = mem_printf(ALIAS_KEY, s->group, s->path);

    if (s->on_end == NULL && s->model == NULL && s->item_name != NULL) {
        profiledb_put(profile_db(s->core->profile), PROFILEDB_META, key,
                      strlen(key), s->item_name, strlen(s->item_name));
    }
    free(key);
}

/* ---- Older versions ------------------------------------------------------ */

static bool is_base(const struct sharecmd *s, const struct index_row *row)
{
    return s->has_old && memcmp(row->hash, s->replaces, INDEX_HASH) == 0;
}

struct index_row *sharing_find_later(const struct sharecmd *s)
{
    struct index_row *row =
        s->is_served || s->model != NULL
            ? NULL
            : sharing_find_own(s->core, s->group, sharing_name(s), s->path);

    if (row == NULL || is_base(s, row) || strcmp(row->by, s->listing.by) != 0) {
        return NULL;
    }
    /* After a wait, `s` already has the listing of that row. */
    return row->serial > s->listing.serial ||
                   row == index_listed(s->core->index, &s->listing)
               ? row
               : NULL;
}

/* A later version may have been stored first. */
static bool is_superseded(const struct sharecmd *s, const struct index_row *row,
                          const struct index_row *shared)
{
    bool is_old = is_base(s, row);
    bool is_earlier = lies_at(row, s->path) && row->serial <= shared->serial;

    return row != shared && !transfer_is_going(row->transfer) &&
           ((is_old && s->is_served) ||
            (is_own(s->core, row, s->group) &&
             strcmp(row->by, s->listing.by) == 0 && (is_old || is_earlier)));
}

void sharing_retire(const struct sharecmd *s)
{
    struct index *x = s->core->index;
    const struct index_row *shared = index_listed(x, &s->listing);
    struct index_row *row = NULL;

    if (shared == NULL) {
        return;
    }
    while ((row = index_named(x, s->listing.name, row)) != NULL) {
        if (is_superseded(s, row, shared)) {
            transfer_pass_waiters(row->transfer, shared->transfer);
            transfer_pool_forget(s->core, row, 0);
            row = NULL;
        }
    }
    if (!s->is_served) {
        forget_notes(s, "");
    }
}

bool sharing_is_replaced(const struct core *c, const uint8_t hash[32])
{
    const struct sharecmd *s;
    size_t cursor = 0;

    while ((s = map_next(c->shares, &cursor, NULL, NULL)) != NULL) {
        if (s->has_old && s->listing.hash[0] != '\0' &&
            memcmp(s->replaces, hash, sizeof s->replaces) == 0) {
            return true;
        }
    }
    return false;
}
