/* SPDX-License-Identifier: MIT */
/* Keys in the table "follows":
 *
 *   "get ID"            the rule (pack.h): group key, group, directory, prefix,
 *                       the number of files, and --hidden and --adopt
 *   "file ID BY/NAME"   a file that has not arrived; "p" if it is paused
 */
#include "config.h"

#include "engine/sync/follow/follow_accepted.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/diary/updatenews.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/served_subtree.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum { ID_BYTES = 8 };

struct accepted_file {
    bool is_paused, is_removed;
};

struct follow_accepted {
    char id[2 * ID_BYTES + 1];
    struct map *files; /* key in profile.db -> struct accepted_file */
    unsigned count;    /* the files that were asked for */
    bool adopts;
    bool is_canceled;
};

static struct profiledb *db_of(const struct follows *all)
{
    return profile_db(all->core->profile);
}

static char *file_key(const struct follow_accepted *a, const char *by,
                      const char *name)
{
    return mem_printf("file %s %s/%s", a->id, by, name);
}

static struct accepted_file *find(const struct follow_rule *r, const char *by,
                                  const char *name)
{
    char *key = r->accepted != NULL ? file_key(r->accepted, by, name) : NULL;
    struct accepted_file *f =
        key != NULL ? map_get_text(r->accepted->files, key) : NULL;

    free(key);
    return f;
}

static struct accepted_file *find_row(const struct follow_rule *r,
                                      const struct index_row *row)
{
    return r->accepted != NULL &&
                   mounts_is_below(row->directory, r->terms.directory) &&
                   rule_terms_cover(&r->terms, row->group_id, row->by,
                                    row->name)
               ? find(r, row->by, row->name)
               : NULL;
}

static void set_file(struct follow_rule *r, const char *key, bool is_paused)
{
    const struct accepted_file f = {.is_paused = is_paused};

    free(map_put_text(r->accepted->files, key, mem_dup(&f, sizeof f)));
}

static void store_file(struct follow_rule *r, const char *by, const char *name,
                       bool is_paused)
{
    char *key = file_key(r->accepted, by, name);

    set_file(r, key, is_paused);
    profiledb_put(db_of(r->all), PROFILEDB_FOLLOWS, key, strlen(key), "p",
                  is_paused ? 1 : 0);
    free(key);
}

static void each_file(struct follows *all, const char *id,
                      profiledb_visit_cb visit, void *arg)
{
    char *prefix = mem_printf("file %s ", id);

    (void)profiledb_each(db_of(all), PROFILEDB_FOLLOWS, prefix, strlen(prefix),
                         visit, arg);
    free(prefix);
}

/* ---- Life --------------------------------------------------------------- */

static struct follow_accepted *make(bool adopts)
{
    const struct follow_accepted a = {.files = map_new(), .adopts = adopts};

    return mem_dup(&a, sizeof a);
}

void follow_accepted_free(struct follow_accepted *a)
{
    if (a != NULL) {
        map_free(a->files, free);
        free(a);
    }
}

static void store_rule(const struct follow_rule *r)
{
    char *key = mem_printf("get %s", r->accepted->id);
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, r->terms.key);
    pack_text(&value, r->terms.group);
    pack_text(&value, r->terms.directory);
    pack_text(&value, served_subtree_prefix(r->terms.subtree));
    pack_number(&value, r->accepted->count);
    pack_number(&value, r->terms.takes_hidden);
    pack_number(&value, r->accepted->adopts);
    profiledb_put(db_of(r->all), PROFILEDB_FOLLOWS, key, strlen(key),
                  buf_head(&value), buf_length(&value));
    buf_close(&value);
    free(key);
}

/* As with any download, asking for a paused file resumes it. */
static void resume(const struct follow_rule *r, const char *name)
{
    struct core *c = r->all->core;
    struct index_row *row = NULL;

    do {
        row = index_named_copy(c->index, name, row);
    } while (row != NULL &&
             !(row->is_paused && row->state == INDEX_INCOMPLETE &&
               follow_accepted_awaits(r, row)));
    if (row != NULL) {
        local_copies_resume(c, row);
    }
}

void follow_accepted_store(struct follow_rule *r, const struct catalog *k,
                           bool adopts)
{
    const struct catalog_file *f;

    r->accepted = make(adopts);
    random_hex(ID_BYTES, r->accepted->id);
    for (size_t at = 0; (f = catalog_next(k, &at)) != NULL;) {
        if (f->publisher != NULL &&
            served_subtree_covers(r->terms.subtree, f->by, f->name)) {
            store_file(r, f->by, f->name, false);
            resume(r, f->name);
        }
    }
    r->accepted->count = (unsigned)map_count(r->accepted->files);
    store_rule(r);
}

static void delete_row(void *all, const struct profiledb_row *row)
{
    profiledb_delete(db_of(all), PROFILEDB_FOLLOWS, row->key, row->key_size);
}

static void delete_rows(struct follows *all, const char *id)
{
    char *key = mem_printf("get %s", id);

    each_file(all, id, delete_row, all);
    profiledb_delete(db_of(all), PROFILEDB_FOLLOWS, key, strlen(key));
    free(key);
}

void follow_accepted_delete(struct follow_rule *r)
{
    delete_rows(r->all, r->accepted->id);
}

/* The item exists at once, so that it is missed if its list lacks it. */
static void load_file(void *rule, const struct profiledb_row *row)
{
    struct follow_rule *r = rule;
    char *key = mem_strndup((const char *)row->key, row->key_size);
    char *by = key + strlen("file  ") + strlen(r->accepted->id);
    char *slash = strchr(by, '/');

    if (slash != NULL && slash - by < CARD_ID_SIZE) {
        struct follow_item *i;

        set_file(r, key, row->size > 0);
        *slash = '\0';
        served_subtree_add(r->terms.subtree, by, slash + 1);
        i = follow_rule_item(r, by, slash + 1, true);
        local_copies_postpone(&i->request);
        i->request.may_adopt = r->accepted->adopts;
    }
    free(key);
}

static bool read_rule(struct follows *all, const char *id,
                      const struct profiledb_row *row)
{
    struct unpack u = {.at = row->value, .left = row->size};
    const char *key = unpack_text(&u), *group = unpack_text(&u);
    const char *directory = unpack_text(&u), *prefix = unpack_text(&u);
    const uint64_t count = unpack_number(&u);
    const bool takes_hidden = unpack_number(&u) != 0;
    const bool adopts = unpack_number(&u) != 0;
    struct follow_rule *r;

    if (row->is_damaged || u.has_failed || key == NULL || group == NULL ||
        directory == NULL || prefix == NULL || strchr(key, '/') == NULL ||
        strlen(id) != sizeof r->accepted->id - 1) {
        return false;
    }
    r = follow_rule_new(all, key, group, NULL, NULL);
    r->terms.traits = request_source_traits(SOURCE_TREE);
    r->terms.directory = mem_strdup(directory);
    r->terms.takes_hidden = takes_hidden;
    r->terms.survey = path_survey_new(directory);
    r->terms.subtree = served_subtree_new(prefix, NULL);
    r->progress_ms = follow_rule_now_ms(r);
    r->needs_stored_list = true;
    r->accepted = make(adopts);
    r->accepted->count = (unsigned)count;
    memcpy(r->accepted->id, id, sizeof r->accepted->id);
    each_file(all, id, load_file, r);
    return true;
}

static void load_rule(void *follows, const struct profiledb_row *row)
{
    struct follows *all = follows;
    char *key = mem_strndup((const char *)row->key, row->key_size);
    const char *id = key + strlen("get ");

    if (!read_rule(all, id, row)) {
        core_notice(all->core, NOTICE_ERROR, NULL, NULL, "%s",
                    _("A download that had not begun is lost: its record was "
                      "damaged. Ask for the file again."));
        delete_rows(all, id);
    }
    free(key);
}

void follow_accepted_load_all(struct follows *all)
{
    (void)profiledb_each(db_of(all), PROFILEDB_FOLLOWS, "get ", strlen("get "),
                         load_rule, all);
}

/* ---- One file ----------------------------------------------------------- */

bool follow_accepted_excludes(const struct follow_item *i)
{
    return i->rule->accepted != NULL &&
           find(i->rule, i->request.by, i->name) == NULL;
}

void follow_accepted_finish(const struct follow_item *i)
{
    struct follow_accepted *a = i->rule->accepted;

    if (a != NULL) {
        char *key = file_key(a, i->request.by, i->name);

        a->is_canceled |= follow_accepted_is_removed(i);
        free(map_remove_text(a->files, key));
        profiledb_delete(db_of(i->rule->all), PROFILEDB_FOLLOWS, key,
                         strlen(key));
        free(key);
    }
}

bool follow_accepted_awaits(const struct follow_rule *r,
                            const struct index_row *row)
{
    return find_row(r, row) != NULL;
}

void follow_accepted_note_removal(struct follow_rule *r,
                                  const struct index_row *row)
{
    struct accepted_file *f = find_row(r, row);

    if (f != NULL) {
        f->is_removed = true;
    }
}

void follow_accepted_note_pause(struct follow_rule *r,
                                const struct index_row *row)
{
    const struct accepted_file *f = find_row(r, row);
    /* A download that has begun stores its own pause. */
    const bool is_paused = row->pending != NULL && row->is_paused;

    if (f != NULL && !f->is_removed && f->is_paused != is_paused) {
        store_file(r, row->by, row->name, is_paused);
    }
}

bool follow_accepted_is_removed(const struct follow_item *i)
{
    const struct accepted_file *f = find(i->rule, i->request.by, i->name);

    return f != NULL && f->is_removed;
}

bool follow_accepted_is_paused(const struct follow_item *i)
{
    const struct accepted_file *f = find(i->rule, i->request.by, i->name);

    return f != NULL && f->is_paused;
}

/* ---- The result --------------------------------------------------------- */

bool follow_accepted_is_canceled(const struct follow_rule *r)
{
    return r->accepted != NULL && r->accepted->is_canceled;
}

void follow_accepted_tell(const struct follow_rule *r, const char *why)
{
    struct core *c = r->all->core;
    const unsigned count = r->accepted->count;
    char *name;

    if (why == NULL) {
        core_notice(
            c, NOTICE_DONE, r->terms.group, NULL,
            ngettext("%u file is downloaded", "%u files are downloaded", count),
            count);
        return;
    }
    name = served_subtree_name(r->terms.subtree);
    core_notice(c, NOTICE_ERROR, r->terms.group, NULL, "%s", why);
    updatenews_end_download(c, r->terms.group,
                            name[0] != '\0' ? name : r->terms.directory, why);
    free(name);
}
