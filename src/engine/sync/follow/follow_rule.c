/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "rule GROUP_KEY [BY NAME]"   a rule, encoded with pack.h
 */
#include "config.h"

#include "engine/sync/follow/follow_rule.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/diary/updatenews.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/listed_files.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/word_check.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct group *follow_rule_group(struct follow_rule *r)
{
    struct core *c = r->all->core;
    struct group *g = group_find(c, r->terms.group);
    size_t cursor = 0;

    while (g == NULL || strcmp(group_key(g), r->terms.key) != 0) {
        if ((g = map_next(c->groups, &cursor, NULL, NULL)) == NULL) {
            return NULL;
        }
    }
    if (cursor > 0) {
        mem_set_string(&r->terms.group, group_name(g));
    }
    return g;
}

int64_t follow_rule_now_ms(const struct follow_rule *r)
{
    return loop_now_ms(r->all->core->loop);
}

bool follow_rule_is_mine(const struct follow_rule *r)
{
    const char *user = profile_user_id(r->all->core->profile);

    return user != NULL &&
           strncmp(r->terms.key, user, strcspn(r->terms.key, "/")) == 0;
}

struct follow_rule *follow_rule_next_stored(const struct follows *all,
                                            const struct follow_rule *after)
{
    struct follow_rule *r;

    if (all == NULL) {
        return NULL;
    }
    r = after != NULL ? TAILQ_NEXT(after, link) : TAILQ_FIRST(&all->rules);
    while (r != NULL && !r->terms.traits->is_standing) {
        r = TAILQ_NEXT(r, link);
    }
    return r;
}

struct follow_rule *follow_rule_find(const struct core *c,
                                     const struct group *g, const char *by,
                                     const char *name)
{
    struct follow_rule *r = NULL;

    while (g != NULL && (r = follow_rule_next_stored(c->follows, r)) != NULL) {
        if (strcmp(r->terms.key, group_key(g)) == 0 &&
            text_equal(r->terms.by, by) && text_equal(r->terms.name, name)) {
            return r;
        }
    }
    return NULL;
}

/* ---- Items -------------------------------------------------------------- */

struct follow_item *follow_rule_item(struct follow_rule *r, const char *by,
                                     const char *name, bool may_add)
{
    struct follow_item *i =
        (struct follow_item *)local_copies_find_request(&r->terms, by, name);

    if (i == NULL && may_add) {
        i = mem_calloc(1, sizeof *i + strlen(name) + 1);
        i->rule = r;
        memcpy(i->name, name, strlen(name) + 1);
        local_copies_open_request(&r->terms, &i->request, by, i->name);
        i->wait = follow_waits_acquire(
            &r->all->waits, rule_terms_group_id(&r->terms), by, name);
        i->request.absence = i->wait->absence;
    }
    return i;
}

void follow_rule_touch(struct follow_item *i)
{
    if (i != NULL) {
        local_copies_notify(&i->request);
    }
}

void follow_rule_drop_item(struct follow_item *i)
{
    local_copies_close_request(&i->request);
    follow_waits_release(&i->rule->all->waits, i->wait);
    free(i);
}

/* ---- Wanted files ------------------------------------------------------- */

struct wanted_file *follow_rule_wanted(const struct follow_rule *r,
                                       const char *by, const char *name)
{
    struct wanted_file *file;
    char *key;

    if (r->wanted == NULL) {
        return NULL;
    }
    key = mem_printf("%s/%s", by, name);
    file = map_get_text(r->wanted, key);
    free(key);
    return file;
}

struct wanted_file *follow_rule_wanted_row(const struct follow_rule *r,
                                           const struct index_row *row)
{
    if (r->wanted == NULL ||
        !mounts_is_below(row->directory, r->terms.directory) ||
        !rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
        return NULL;
    }
    return follow_rule_wanted(r, row->by, row->name);
}

void follow_rule_want(struct follow_rule *r, const char *by, const char *name,
                      bool is_paused)
{
    const struct wanted_file file = {.is_paused = is_paused};
    char *key = mem_printf("%s/%s", by, name);

    free(map_put_text(r->wanted, key, mem_dup(&file, sizeof file)));
    free(key);
}

void follow_rule_drop_wanted(struct follow_rule *r, const char *by,
                             const char *name)
{
    char *key = mem_printf("%s/%s", by, name);
    struct wanted_file *file = map_remove_text(r->wanted, key);

    r->was_canceled |= file != NULL && file->is_removed;
    r->events->on_file(r, by, name);
    free(file);
    free(key);
}

/* ---- Rules -------------------------------------------------------------- */

struct follow_rule *follow_rule_new(struct follows *all, const char *key,
                                    const char *group, const char *by,
                                    const char *name)
{
    struct follow_rule *r = mem_calloc(1, sizeof *r);

    r->all = all;
    r->terms.key = mem_strdup(key);
    r->terms.group = mem_strdup(group);
    r->terms.by = mem_strdup(by);
    r->terms.name = mem_strdup(name);
    r->terms.traits = request_source_traits(SOURCE_RULE);
    r->terms.wake = all->soon;
    TAILQ_INSERT_TAIL(&all->rules, r, link);
    local_copies_add_rule(all->core, &r->terms);
    timer_start(all->soon, 0);
    return r;
}

void follow_rule_drop_items(struct follow_rule *r)
{
    struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        follow_rule_drop_item(i);
    }
    r->is_walked = false;
}

void follow_rule_free(struct follow_rule *r)
{
    TAILQ_REMOVE(&r->all->rules, r, link);
    follow_rule_drop_items(r);
    local_copies_remove_rule(r->all->core, &r->terms);
    if (r->wanted != NULL) {
        map_free(r->wanted, free);
    }
    path_survey_free(r->terms.survey);
    served_subtree_free(r->terms.subtree);
    free(r->terms.key);
    free(r->terms.group);
    free(r->terms.by);
    free(r->terms.name);
    free(r->terms.directory);
    free(r->terms.typed_only);
    free(r->terms.typed_exclude);
    word_check_end(&r->terms.check, r->all->core, (struct word_report){0});
    selection_clear(&r->terms.words);
    free(r);
}

void follow_rule_select(struct follow_rule *r, const struct follow_rule *model,
                        const struct file_selection *inherited,
                        const char *only, const char *exclude)
{
    struct file_selection *changes = selection_copy(inherited);

    selection_add(&changes, SELECT_ONLY, only);
    selection_add(&changes, SELECT_EXCLUDE, exclude);
    r->terms.words =
        selection_merge(model != NULL ? model->terms.words : NULL, changes);
    r->has_new_selection = changes != NULL || r->terms.words != NULL ||
                           (model != NULL && model->has_new_selection);
    selection_clear(&changes);
}

/* ---- In the profile ----------------------------------------------------- */

/* Store `value`, or delete the row if it is NULL. Frees `key`. */
static void set(struct core *c, char *key, const void *value, size_t size)
{
    if (value != NULL) {
        profiledb_put(profile_db(c->profile), PROFILEDB_FOLLOWS, key,
                      strlen(key), value, size);
    } else {
        profiledb_delete(profile_db(c->profile), PROFILEDB_FOLLOWS, key,
                         strlen(key));
    }
    free(key);
}

static char *rule_key(const struct follow_rule *r)
{
    return r->terms.name != NULL ? mem_printf("rule %s %s %s", r->terms.key,
                                              r->terms.by, r->terms.name)
                                 : mem_printf("rule %s", r->terms.key);
}

void follow_rule_store(const struct follow_rule *r)
{
    const char *const texts[] = {r->terms.key, r->terms.group, r->terms.by,
                                 r->terms.name, r->terms.directory};
    struct buf value;

    buf_init(&value, PACK_MAX);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        pack_text(&value, texts[i]);
    }
    pack_number(&value, r->terms.budget.max);
    pack_number(&value, r->terms.goal);
    pack_number(&value, r->terms.takes_hidden);
    pack_number(&value, r->terms.updates_original);
    pack_number(&value, r->terms.keeps_deleted);
    selection_pack(&value, r->terms.words);
    pack_number(&value, r->has_new_selection);
    set(r->all->core, rule_key(r), buf_head(&value), buf_length(&value));
    buf_close(&value);
}

/* Also resets the clocks. Otherwise a rule made months later would report its
 * items as overdue at once. */
void follow_rule_delete(const struct follow_rule *r)
{
    struct follow_item *i;

    for (size_t n = 0;
         (i = map_next(r->terms.requests, &n, NULL, NULL)) != NULL;) {
        follow_waits_end(&r->all->waits, i->wait);
    }
    set(r->all->core, rule_key(r), NULL, 0);
}

static void report_damage(struct core *c)
{
    const char *text = _("A rule of 'follow' is lost: its record was damaged. "
                         "'follows' lists the others.");

    core_notice(c, NOTICE_ERROR, NULL, NULL, "%s", text);
    diary_keep_note(c->diary,
                    (struct status_entry){.kind = STATUS_BEHIND,
                                          .key = UPDATENEWS_ENDED,
                                          .cause = UPDATENEWS_ENDED,
                                          .message = mem_strdup(text)});
}

static void on_stored(void *arg, const struct profiledb_row *row)
{
    struct follows *all = arg;
    struct unpack u = {.at = row->value, .left = row->size};
    const char *key = unpack_text(&u), *group = unpack_text(&u);
    const char *by = unpack_text(&u), *name = unpack_text(&u);
    const char *directory = unpack_text(&u);
    uint64_t max = unpack_number(&u), goal = unpack_number(&u);
    bool takes_hidden = unpack_number(&u) != 0;
    bool updates_original = unpack_number(&u) != 0;
    bool keeps_deleted = unpack_number(&u) != 0;
    const char *words = unpack_text(&u);
    bool has_new_selection = unpack_number(&u) != 0;
    struct follow_rule *r;

    if (row->is_damaged || u.has_failed || key == NULL || group == NULL ||
        directory == NULL || strchr(key, '/') == NULL ||
        (by == NULL) != (name == NULL)) {
        report_damage(all->core);
        set(all->core, mem_strndup((const char *)row->key, row->key_size), NULL,
            0);
        return;
    }
    r = follow_rule_new(all, key, group, by, name);
    r->terms.directory = mem_strdup(directory);
    r->terms.budget.max = max;
    r->terms.goal = (uint32_t)goal;
    r->terms.takes_hidden = takes_hidden;
    r->terms.updates_original = updates_original;
    r->terms.keeps_deleted = keeps_deleted;
    r->terms.words = selection_parse(words);
    r->has_new_selection = has_new_selection;
}

void follow_rule_load_all(struct follows *all)
{
    struct profiledb *db = profile_db(all->core->profile);

    (void)profiledb_each(db, PROFILEDB_FOLLOWS, "rule ", strlen("rule "),
                         on_stored, all);
}

void follow_rule_show(const struct follow_rule *r)
{
    if (!r->all->core->is_stopping) {
        core_touch_file(r->all->core, r->terms.group, NULL);
        r->all->on_rules(r->all->core);
    }
}
