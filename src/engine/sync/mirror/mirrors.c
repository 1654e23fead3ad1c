/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirrors.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/rules/rules.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/first_scan.h"
#include "engine/sync/mirror/mirror.h"
#include "engine/sync/mirror/mirrorlist.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/share_resume.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/mirror/watches.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"

/* ---- The list ---------------------------------------------------------- */

static struct mirrorlist_entry entry_of(const struct mirror *s)
{
    return (struct mirrorlist_entry){.user_id = mirror_user_id(s),
                                     .group = mirror_group(s),
                                     .directory = mirror_directory(s),
                                     .keeps_litter = mirror_keeps_litter(s)};
}

static void save(const struct mirrors *v, const struct mirror *s)
{
    const struct mirrorlist_entry entry = entry_of(s);

    mirrorlist_put(profile_db(v->core->profile), &entry);
}

struct mirrors *mirrors_new(struct core *c)
{
    struct mirrors *v = mem_calloc(1, sizeof *v);

    v->core = c;
    v->hub = treewatch_hub_new();
    v->watches = watches_new(c);
    v->recovered = map_new();
    return v;
}

/* Only those behind it move: who walks from the end misses none. */
static void drop(struct mirrors *v, struct mirror *s)
{
    size_t i = 0;

    while (v->all[i] != s) {
        i++;
    }
    v->count--;
    memmove(v->all + i, v->all + i + 1, (v->count - i) * sizeof *v->all);
    mirror_free(s);
}

static void forget(struct mirrors *v, struct mirror *s)
{
    const struct mirrorlist_entry entry = entry_of(s);

    mirrorlist_delete(profile_db(v->core->profile), &entry);
    mirror_forget(s);
    drop(v, s);
}

void mirrors_free(struct mirrors *v)
{
    if (v == NULL) {
        return;
    }
    while (v->count > 0) {
        drop(v, v->all[v->count - 1]);
    }
    watches_free(v->watches);
    treewatch_hub_free(v->hub);
    map_free(v->recovered, NULL);
    free(v->all);
    free(v);
}

static void on_refused(void *arg, struct mirror *s)
{
    log_info("mirror", "%s is not served to %s any more", mirror_directory(s),
             mirror_group(s));
    forget(arg, s);
}

static struct mirror *add(struct mirrors *v, const char *user_id,
                          const char *group, const char *directory)
{
    struct mirror_setup setup = {.core = v->core,
                                 .user_id = user_id,
                                 .group = group,
                                 .directory = directory,
                                 .on_refused = on_refused,
                                 .arg = v};

    v->all = mem_resize(v->all, v->count + 1, sizeof *v->all);
    v->all[v->count] = mirror_new(&setup);
    v->count++;
    return v->all[v->count - 1];
}

/* The one of this user and group (NULL: any), or NULL. */
static struct mirror *find(struct mirrors *v, const char *user_id,
                           const char *group, const char *directory)
{
    for (size_t i = 0; i < v->count; i++) {
        struct mirror *s = v->all[i];

        if (strcmp(mirror_directory(s), directory) == 0 &&
            (group == NULL || strcmp(mirror_group(s), group) == 0) &&
            (user_id == NULL || strcmp(mirror_user_id(s), user_id) == 0)) {
            return s;
        }
    }
    return NULL;
}

bool mirrors_is_served(struct mirrors *v, const char *group,
                       const char *directory)
{
    return find(v, profile_user_id(v->core->profile), group, directory) != NULL;
}

/* Others take it from here last. */
static void mark_served(struct core *c, struct index_row *row)
{
    (void)c;
    local_copies_set_served(row, true);
}

static void on_stored(void *arg, const struct mirrorlist_entry *entry)
{
    struct mirror *s;

    if (find(arg, entry->user_id, entry->group, entry->directory) != NULL) {
        return;
    }
    s = add(arg, entry->user_id, entry->group, entry->directory);
    mirror_set_keeps_litter(s, entry->keeps_litter);
    mirror_each_item(s, mark_served);
    mirror_wake(s);
}

static void on_damaged(void *arg, const struct mirrorlist_entry *entry)
{
    const struct mirrors *v = arg;
    char *group = name_escape_printable(entry->group, strlen(entry->group));
    char *path =
        name_escape_printable(entry->directory, strlen(entry->directory));

    updatenews_end_sharing(v->core, group, path,
                           _("its record is damaged; serve it again"));
    free(path);
    free(group);
}

void mirrors_load_new(struct mirrors *v)
{
    mirrorlist_load(profile_db(v->core->profile), on_stored, on_damaged, v);
}

void mirrors_load(struct mirrors *v)
{
    share_resume_run(v);
    mirrors_load_new(v);
    watches_load(v->watches);
    first_scan_start(v->core);
}

/* ---- Commands ---------------------------------------------------------- */

/* The one name of a directory, or a code. */
static int resolve(const char *path, char **out, struct err *e)
{
    *out = realpath(path, NULL);
    if (*out == NULL) {
        return err_set_errno(e, errno, _("cannot serve %s"), path);
    }
    return 0;
}

static bool holds_secrets(const struct core *c, const char *directory)
{
    char *state = realpath(c->state_dir, NULL);
    bool holds = state != NULL && mirrorplan_holds_secrets(state, directory);

    free(state);
    return holds;
}

/* Everything of a directory that was stopped goes on, too. */
static void resume(struct core *c, struct index_row *row)
{
    local_copies_set_served(row, true);
    local_copies_set_running(c, row, true);
}

static void start_serving(struct core *c, const struct command *command,
                          const char *directory)
{
    struct mirrors *v = c->mirrors;
    const char *user_id = profile_user_id(c->profile);
    struct mirror *s = find(v, user_id, command->group, directory);
    bool keeps_litter = command_has(command, COMMAND_OPTION_ALL);
    bool is_new = s == NULL;

    s = is_new ? add(v, user_id, command->group, directory) : s;
    if (is_new || keeps_litter != mirror_keeps_litter(s)) {
        mirror_set_keeps_litter(s, keeps_litter);
        save(v, s);
    }
    mirror_wait(s, command->request);
    mirror_each_item(s, resume);
    mirror_wake(s);
}

void mirrors_command(struct core *c, const struct command *command)
{
    struct err e = {0};
    char *directory;

    if (command->path == NULL || command->group == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("serve needs a directory and a group"));
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    if (profile_user_id(c->profile) == NULL) {
        core_reply(c, command->request, P2P_ENOTLOGIN,
                   _("log in first: 'login USER'"));
        return;
    }
    if (resolve(command->path, &directory, &e) < 0) {
        core_reply(c, command->request, e.code, e.text);
        return;
    }
    if (holds_secrets(c, directory)) {
        core_reply(c, command->request, P2P_EINVAL,
                   _("that directory holds the keys of p2ptui; serve another "
                     "one"));
    } else if (exclusion_check_place(directory, &e) < 0) {
        core_reply(c, command->request, e.code, e.text);
    } else {
        start_serving(c, command, directory);
    }
    free(directory);
}

static void stop_item(struct core *c, struct index_row *row)
{
    local_copies_set_served(row, false);
    local_copies_set_running(c, row, false);
}

/* With an item's name, the path is that of its file, at any depth in the served
 * directory. NULL when there is none; for free(). */
static char *meant_directory(struct core *c, const struct command *command)
{
    char *path, *slash;

    if (command->path == NULL || command->name == NULL) {
        return command->path != NULL &&
                       diskping_answers(command->path, DISKPING_SPIN_UP)
                   ? realpath(command->path, NULL)
                   : NULL;
    }
    path = mem_strdup(command->path);
    while ((slash = strrchr(path, '/')) != NULL) {
        *slash = '\0';
        if (find(c->mirrors, NULL, command->group, path) != NULL) {
            return path;
        }
    }
    free(path);
    return NULL;
}

void mirrors_end_command(struct core *c, const struct command *command)
{
    char *directory = meant_directory(c, command);
    const char *path = directory != NULL ? directory : command->path;
    struct mirror *s =
        path != NULL ? find(c->mirrors, NULL, command->group, path) : NULL;
    char text[ERR_TEXT_MAX];

    if (s == NULL) {
        (void)snprintf(text, sizeof text, _("%s is not served"),
                       path != NULL ? path : "?");
        core_reply(c, command->request, P2P_ENOENT, text);
    }
    while (s != NULL) {
        mirror_stop(s, _("stopped"));
        mirror_each_item(s, stop_item);
        forget(c->mirrors, s);
        s = find(c->mirrors, NULL, command->group, path);
        if (s == NULL) {
            core_reply(c, command->request, 0, NULL);
        }
    }
    free(directory);
}

/* ---- Events ------------------------------------------------------------ */

void mirrors_setting(struct mirrors *v, const struct command *command)
{
    if (text_equal(command->name, "share.nested-ignore") &&
        command->text != NULL) {
        rules_set_nested(spelling_switch(command->text) == 1);
        treewatch_hub_scan(v->hub);
    }
}

void mirrors_session_ready(struct mirrors *v)
{
    watches_wake(v->watches);
    share_resume_run(v);
    for (size_t i = v->count; i > 0; i--) {
        mirror_wake(v->all[i - 1]); /* it may be gone afterwards */
    }
}

void mirrors_user_changed(struct mirrors *v)
{
    for (size_t i = 0; i < v->count; i++) {
        mirror_stop(v->all[i], _("nobody is logged in"));
    }
}

void mirrors_group_joined(struct mirrors *v)
{
    watches_wake(v->watches);
}

void mirrors_group_lost(struct mirrors *v, const char *group)
{
    for (size_t i = v->count; i > 0; i--) {
        struct mirror *s = v->all[i - 1];

        if (strcmp(mirror_group(s), group) == 0) {
            core_notice(v->core, NOTICE_WARNING, group, NULL,
                        _("%s is not served any more: you are not in %s"),
                        mirror_directory(s), group);
            updatenews_end_sharing(v->core, group, mirror_directory(s),
                                   _("you are not in its group"));
            forget(v, s);
        }
    }
    watches_group_lost(v->watches, group);
}

bool mirrors_unpublished(struct mirrors *v, const uint8_t hash[32],
                         bool is_replaced)
{
    const struct index_row *row = index_get(v->core->index, hash);
    bool by_us = false;

    for (size_t i = 0; row != NULL && i < v->count; i++) {
        if (mirror_unpublished(v->all[i], row, is_replaced, &by_us)) {
            return by_us;
        }
    }
    return false;
}

void mirrors_stop(struct mirrors *v)
{
    for (size_t i = 0; i < v->count; i++) {
        mirror_stop(v->all[i], _("p2ptui is stopping"));
    }
}
