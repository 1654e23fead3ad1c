/* SPDX-License-Identifier: MIT */
/* Keys in the table "follows":
 *
 *   "get ID"            the rule (pack.h): group key, group, directory, prefix,
 *                       the number of files, and --hidden and --adopt
 *   "file ID BY/NAME"   a file that has not arrived; "p" if it is paused
 */
#include "config.h"

#include "engine/sync/get/follow_accepted.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/diary/updatenews.h"
#include "engine/group/catalog/catalog.h"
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

struct follow_accepted {
    char id[2 * ID_BYTES + 1];
    unsigned count; /* the files that were asked for */
    bool adopts;
};

static struct profiledb *db_of(const struct follows *all)
{
    return profile_db(all->core->profile);
}

void follow_accepted_store_file(const struct follow_rule *r, const char *by,
                                const char *name)
{
    const struct wanted_file *file = follow_rule_wanted(r, by, name);
    char *key = mem_printf("file %s %s/%s", r->accepted->id, by, name);

    if (file != NULL) {
        profiledb_put(db_of(r->all), PROFILEDB_FOLLOWS, key, strlen(key), "p",
                      file->is_paused ? 1 : 0);
    } else {
        profiledb_delete(db_of(r->all), PROFILEDB_FOLLOWS, key, strlen(key));
    }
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

static void add_record(struct follow_rule *r, bool adopts)
{
    r->accepted = mem_calloc(1, sizeof *r->accepted);
    r->accepted->adopts = adopts;
    r->wanted = map_new();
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
               follow_rule_wanted_row(r, row) != NULL));
    if (row != NULL) {
        local_copies_resume(c, row);
    }
}

void follow_accepted_store(struct follow_rule *r, const struct catalog *k,
                           bool adopts)
{
    const struct catalog_file *f;

    add_record(r, adopts);
    random_hex(ID_BYTES, r->accepted->id);
    for (size_t at = 0; (f = catalog_next(k, &at)) != NULL;) {
        if (f->publisher != NULL &&
            served_subtree_covers(r->terms.subtree, f->by, f->name)) {
            follow_rule_want(r, f->by, f->name, false);
            follow_accepted_store_file(r, f->by, f->name);
            resume(r, f->name);
        }
    }
    r->accepted->count = (unsigned)map_count(r->wanted);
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

        *slash = '\0';
        follow_rule_want(r, by, slash + 1, row->size > 0);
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
    add_record(r, adopts);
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

const char *follow_accepted_directory(const struct core *c,
                                      const struct index_row *row)
{
    const struct follow_rule *r = TAILQ_FIRST(&c->follows->rules);

    for (; r != NULL && row != NULL; r = TAILQ_NEXT(r, link)) {
        if (follow_rule_wanted_row(r, row) != NULL) {
            return r->terms.directory;
        }
    }
    return NULL;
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
