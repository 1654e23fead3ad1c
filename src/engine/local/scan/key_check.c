/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/key_check.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/layout.h"
#include "engine/local/index/metarow.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrecord.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/ignore.h"

/* A row with an empty value: the user has shared this key by its own path. */
#define SHARED_KEY "shared key %s\n%s" /* group, path */

/* ---- Folders ------------------------------------------------------------- */

/* Reused hashes mean that nobody has read the file in this scan. If they come
 * from another item, its content is new to the group. */
static bool holds_key(const struct key_check *k, const struct tree *t,
                      const struct tree_file *f)
{
    const struct item_record *base = k->base;

    if (f->source == 0 || f->stamp.size > RULES_KEY_FILE_MAX) {
        return f->is_key;
    }
    if (base != NULL && !rules_may_have_published_key(
                            t->rules, layout_file(base->layout, base->manifest,
                                                  f->source - 1))) {
        return false;
    }
    return rules_holds_key(t->dir, f->path);
}

/* The walk publishes a directory with only private files as an empty one, and
 * the next version must not differ in that. tree_rearrange() drops the entry
 * if the directory has other files. */
static void add_directory_of(struct tree *t, const char *path)
{
    char *directory = mem_strdup(path), *slash;

    while ((slash = strrchr(directory, '/')) != NULL) {
        *slash = '\0';
        if (rules_ask_empty(t->rules, directory) == LEFTOUT_NONE) {
            tree_add_extra(t, directory, NULL);
            break;
        }
    }
    free(directory);
}

int key_check_folder(const struct key_check *k, struct tree *t, struct err *e)
{
    int count = 0, rv;

    for (size_t i = 0; i < t->count; i++) {
        const struct tree_file *f = &t->files[i];
        enum leftout_cause cause;

        if (!holds_key(k, t, f)) {
            continue;
        }
        cause = rules_ask_key(t->rules, f->path);
        /* Without a base, spared_check() compares it with what is published. */
        if (cause == LEFTOUT_NONE ||
            (cause == LEFTOUT_STILL_PUBLISHED && k->base == NULL)) {
            rules_report(t->rules, &t->left_out);
        } else {
            (void)tree_fail(t, i, cause, 0, e);
            add_directory_of(t, f->path);
            count++;
        }
    }
    if (count == 0) {
        return 0;
    }
    rules_report(t->rules, &t->left_out);
    rv = tree_rearrange(t, e);
    return rv < 0 ? rv : count;
}

/* ---- Single files -------------------------------------------------------- */

/* Ask the rules of the directory `top` about the key at `t`. They remember it
 * only if `group` is not NULL. */
static bool is_included(struct profiledb *db, const char *group,
                        const char *top, const struct tree *t)
{
    const char *path = t->path + strlen(top);
    struct rules *rules =
        rules_load(top, &(struct rules_setup){.db = db, .group = group});
    const enum leftout_cause cause =
        rules_ask_key(rules, path + strspn(path, "/"));

    rules_free(rules);
    return cause == LEFTOUT_NONE;
}

static int refuse(const struct tree *t, const char *top, int code,
                  struct err *e)
{
    const char *path = t->path + strlen(top);
    char *line = ignore_line_for(path + strspn(path, "/"));
    char *file = mem_join(top, IGNORE_FILE);

    (void)err_set(e, code,
                  _("%s now holds a private key. To publish it, add the line "
                    "'!%s' to %s and share again."),
                  t->path, line, file);
    free(file);
    free(line);
    return code;
}

/* The user chose to share this path while it held something else. */
static int check_overwritten(const struct key_check *k, const struct tree *t,
                             struct err *e)
{
    char *top = mem_strndup(t->path, (size_t)(t->name - t->path));
    int rv = 0;

    if (top[1] != '\0') {
        top[strlen(top) - 1] = '\0';
    }
    if (!metarow_has(k->db, mem_printf(SHARED_KEY, k->group, t->path)) &&
        !is_included(k->db, NULL, top, t)) {
        rv = refuse(t, top, P2P_EINVAL, e);
    }
    free(top);
    return rv;
}

static int check_served(const struct key_check *k, const struct tree *t,
                        const unsigned char root[32], struct err *e)
{
    const char *path = t->path + strlen(k->served);

    if (!t->files[0].is_key ||
        rules_have_moved_key(k->db, k->group, k->served,
                             path + strspn(path, "/"), root) ||
        is_included(k->db, k->group, k->served, t)) {
        return 0;
    }
    return refuse(t, k->served, P2P_EVERIFY, e);
}

int key_check_file(const struct key_check *k, const struct tree *t,
                   const unsigned char root[32], struct err *e)
{
    const struct tree_file *f = &t->files[0];
    const struct manifest *base = k->base != NULL ? k->base->manifest : NULL;
    const bool is_changed =
        base != NULL && memcmp(base->files[0].root, root, MANIFEST_HASH) != 0;
    bool is_key;

    if (k->db == NULL || k->group == NULL) {
        return 0;
    }
    if (k->served != NULL) {
        return check_served(k, t, root, e);
    }
    is_key = f->source == 0 ? f->is_key : rules_holds_key(t->dir, f->path);
    if (is_key && is_changed && check_overwritten(k, t, e) < 0) {
        return e->code;
    }
    if (is_key !=
        metarow_has(k->db, mem_printf(SHARED_KEY, k->group, t->path))) {
        metarow_set(k->db, mem_printf(SHARED_KEY, k->group, t->path),
                    is_key ? "" : NULL);
    }
    return 0;
}
