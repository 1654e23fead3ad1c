/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/update_patterns.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/pack.h"
#include "engine/local/rules/rules.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

/* Paths are relative to the folder, unless noted. */
struct pattern_update {
    struct profiledb *db;
    const struct item_record *wanted;
    const struct manifest *previous; /* NULL for a new download */
    char *top;
    char *staging; /* where a new download lies; NULL for an update */
    /* A .p2pignore may be a link, as to .gitignore. Maps each one of the new
     * version to its target, and each target to itself. */
    struct map *links;
    /* Maps each .p2pignore or target that changes to the absolute path of its
     * new content, or to "" if it is deleted. */
    struct map *sources;
    /* The user's entries that are in the way: "NAME/..." -> its struct stat. */
    struct map *displaced;
};

static bool is_ignore_file(const char *path)
{
    const char *slash = strrchr(path, '/');

    return strcmp(slash != NULL ? slash + 1 : path, IGNORE_FILE) == 0;
}

static struct pattern_update begin(struct profiledb *db,
                                   const struct item_record *r)
{
    const struct pattern_update u = {.db = db,
                                     .wanted = r,
                                     .top =
                                         mem_join(r->directory, r->file_name),
                                     .links = map_new(),
                                     .sources = map_new(),
                                     .displaced = map_new()};

    for (size_t i = 0; i < r->manifest->extra_count; i++) {
        const char *path = layout_extra(r->layout, r->manifest, i);

        if (r->manifest->extras[i].target != NULL && is_ignore_file(path)) {
            const char *target = layout_target(r->layout, r->manifest, i);

            free(map_put_text(u.links, path, mem_strdup(target)));
            if (map_get_text(u.links, target) == NULL) {
                (void)map_put_text(u.links, target, mem_strdup(target));
            }
        }
    }
    return u;
}

static bool has_patterns(const struct pattern_update *u, const char *path)
{
    return is_ignore_file(path) || map_get_text(u->links, path) != NULL;
}

/* Takes `source`. */
static void set_source(struct pattern_update *u, const char *path, char *source)
{
    free(map_put_text(u->sources, path, source));
}

/* A link changes if its target does. */
static void resolve_links(struct pattern_update *u)
{
    const char *target;
    const void *key;
    size_t cursor = 0, size;

    while ((target = map_next(u->links, &cursor, &key, &size)) != NULL) {
        const char *source = map_get_text(u->sources, target);
        char *link = mem_strndup(key, size);

        if (source != NULL) {
            set_source(u, link, mem_strdup(source));
        }
        free(link);
    }
}

/* Returns the part of "NAME/..." behind the slash, or "". */
static const char *inside_of(const char *path)
{
    const char *slash = path != NULL ? strchr(path, '/') : NULL;

    return slash != NULL ? slash + 1 : "";
}

static bool is_private(struct rules *rules, const char *path, bool is_directory)
{
    return rules_is_private(
        rules_ask_private(rules, inside_of(path), is_directory, false));
}

/* A private entry that is set aside as "my changes" may escape its pattern.
 * Returns lines that match the new names, with any date; free(). */
static char *hide_displaced(const struct pattern_update *u, struct rules *rules)
{
    static const char mark[] = "@date@";
    char *lines = mem_strdup("");
    const struct stat *status;
    const void *key;
    size_t cursor = 0, size;

    while ((status = map_next(u->displaced, &cursor, &key, &size)) != NULL) {
        const bool is_directory = S_ISDIR(status->st_mode);
        char *path = mem_strndup(key, size);
        char *kept = plan_kept_path(path, is_directory, mark, 0);
        char *line = ignore_line_for(inside_of(kept));
        const char *date = strstr(line, mark);

        if (date != NULL && is_private(rules, path, is_directory) &&
            !is_private(rules, kept, is_directory)) {
            char *longer = mem_printf("%s%.*s*%s\n", lines, (int)(date - line),
                                      line, date + strlen(mark));

            free(lines);
            lines = longer;
        }
        free(line);
        free(kept);
        free(path);
    }
    return lines;
}

static void tell_rules(struct pattern_update *u, struct rules *rules)
{
    char *hidden = hide_displaced(u, rules);
    const char *source;
    const void *key;
    size_t cursor = 0, size;

    if (*hidden != '\0' && map_get_text(u->sources, IGNORE_FILE) == NULL) {
        set_source(u, IGNORE_FILE, mem_join(u->top, IGNORE_FILE));
    }
    while ((source = map_next(u->sources, &cursor, &key, &size)) != NULL) {
        char *path = mem_strndup(key, size), *slash = strrchr(path, '/');
        const struct rules_replacement replacement = {
            .copy = u->wanted,
            .directory = path,
            .source = *source != '\0' ? source : NULL,
            .extra_lines = slash == NULL ? hidden : NULL};

        if (is_ignore_file(path)) {
            *(slash != NULL ? slash : path) = '\0';
            rules_replace_patterns(rules, &replacement);
        }
        free(path);
    }
    free(hidden);
}

static bool replaces_any(const struct pattern_update *u)
{
    bool replaces = false;
    const void *key;
    size_t cursor = 0, size;

    while (!replaces && map_next(u->sources, &cursor, &key, &size) != NULL) {
        char *path = mem_strndup(key, size);

        replaces = fd_exists_in(u->top, path);
        free(path);
    }
    return replaces;
}

static enum leftout_cause cancel_if_ending(void *is_canceled,
                                           struct rules *rules,
                                           const char *path,
                                           const struct storage_stamp *stamp)
{
    (void)rules;
    (void)path;
    (void)stamp;
    atomic_store((atomic_bool *)is_canceled, disk_is_ending());
    return LEFTOUT_NONE;
}

/* A download may never have been scanned. Without a .p2pignore that moves
 * along, only a scan lets the rules follow a private file whose directory
 * moves. A folder that cannot be shared must still get its updates, so most
 * errors of the scan do not count. */
static int remember_private_files(const struct pattern_update *u, struct err *e)
{
    atomic_bool is_canceled = false;
    const struct tree_setup setup = {
        .path = u->top,
        .rules = {.db = u->db, .previous = u->previous},
        .cancel = &is_canceled,
        .filter = cancel_if_ending,
        .arg = &is_canceled};
    struct err why = {0};
    struct tree tree;
    const int rv = tree_scan(&tree, &setup, &why);

    if (rv == 0) {
        if (tree.rules != NULL) {
            rules_store_patterns(tree.rules, true);
        }
        tree_close(&tree);
    }
    return rv == P2P_ECANCELED || rv == P2P_EIO ? err_set(e, rv, "%s", why.text)
                                                : 0;
}

static int end(struct pattern_update *u, struct err *e)
{
    int rv = 0;

    resolve_links(u);
    if (u->previous != NULL && !u->wanted->is_original && replaces_any(u)) {
        rv = remember_private_files(u, e);
    }
    if (rv == 0 && map_count(u->sources) + map_count(u->displaced) > 0) {
        struct rules *rules = rules_load_to_replace(u->db, u->top);

        if (rules_check(rules, NULL) == P2P_EIO && u->staging == NULL) {
            rv = rules_check(rules, e);
        } else {
            tell_rules(u, rules);
        }
        rules_free(rules);
    }
    map_free(u->displaced, free);
    map_free(u->sources, free);
    map_free(u->links, free);
    free(u->staging);
    free(u->top);
    return rv;
}

static void note_departure(struct pattern_update *u,
                           const struct plan_top *home,
                           const struct plan_step *s)
{
    const char *path =
        inside_of(s->action == PLAN_MOVE ? s->from : s->old.path);
    const bool leaves = s->action == PLAN_MOVE || s->action == PLAN_REMOVE ||
                        s->action == PLAN_KEEP;
    struct storage_stamp now;

    if (!leaves || !has_patterns(u, path) ||
        map_get_text(u->sources, path) != NULL) {
        return;
    }
    /* A file that the user has edited is not removed. */
    if (s->action != PLAN_REMOVE ||
        planfile_examine(home, s->old.path, &s->old, STAMP_ASSUMED, &now) !=
            PLANFILE_OTHER) {
        set_source(u, path, mem_strdup(""));
    }
}

static void note_arrival(struct pattern_update *u, const struct plan_step *s)
{
    const char *path = inside_of(s->new.path);
    const char *target = map_get_text(u->links, path);

    if (s->action == PLAN_MAKE && target != NULL) {
        set_source(u, path, mem_join(u->top, target));
    } else if ((s->action == PLAN_PLACE || s->action == PLAN_MOVE) &&
               has_patterns(u, path)) {
        set_source(u, path,
                   *s->from == '/' ? mem_strdup(s->from)
                                   : mem_join(u->wanted->directory, s->from));
    }
}

/* What is in the way may also be a file in the place of a parent directory. */
static void note_displaced(struct pattern_update *u,
                           const struct plan_top *home,
                           const struct plan_step *s)
{
    const bool is_new = s->action != PLAN_ADJUST && s->old.path == NULL;
    char *path = is_new ? mem_strdup(s->new.path) : NULL;
    struct stat status;

    while (*inside_of(path) != '\0') {
        if (beneath_stat_next(home->cache, home->fd, path, &status) == 0) {
            free(map_put_text(u->displaced, path,
                              mem_dup(&status, sizeof status)));
            break;
        }
        if (errno != ENOTDIR) {
            break;
        }
        *strrchr(path, '/') = '\0';
    }
    free(path);
}

int update_patterns_note_plan(const struct update_patterns_task *task,
                              const struct plan_top *home,
                              const struct buf *steps, struct err *e)
{
    struct unpack rest = {buf_head(steps), buf_length(steps), false};
    struct pattern_update u;
    struct plan_step s;

    if (!task->wanted->manifest->is_directory) {
        return 0;
    }
    u = begin(task->db, task->wanted);
    u.previous = task->previous;
    rules_sample_replaced(task->db, u.top);
    while (planfile_unpack(&rest, &s)) {
        note_departure(&u, home, &s);
        note_arrival(&u, &s);
        note_displaced(&u, home, &s);
    }
    return end(&u, e);
}

void update_patterns_end_plan(struct profiledb *db,
                              const struct item_record *wanted)
{
    char *top = mem_join(wanted->directory, wanted->file_name);

    if (wanted->manifest->is_directory) {
        rules_sample_replaced(db, top);
    }
    free(top);
}

bool update_patterns_note_download(struct profiledb *db,
                                   const struct item_record *wanted)
{
    const struct manifest *m = wanted->manifest;
    struct pattern_update u;
    bool has_any;

    if (!m->is_directory || wanted->staging == NULL) {
        return false;
    }
    u = begin(db, wanted);
    u.staging = mem_join(wanted->directory, wanted->staging);
    for (size_t i = 0; i < m->file_count; i++) {
        const char *path = layout_file(wanted->layout, m, i);

        if (has_patterns(&u, path)) {
            set_source(&u, path, mem_join(u.staging, path));
        }
    }
    has_any = map_count(u.sources) > 0;
    (void)end(&u, NULL);
    return has_any;
}
