/* SPDX-License-Identifier: MIT */
/* ask: loads a folder's rules, and gathers the facts about its entries;
 * declared in rules.h. */
#include "config.h"

#include "engine/local/rules/rules.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/staging.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/index/kept.h"
#include "engine/local/rules/downloads.h"
#include "engine/local/rules/ignore_files.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/store/provenance.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"

struct rules {
    struct rules_setup setup;
    char *top;
    struct ignore *patterns; /* of the top; or NULL */
    enum lastignore_state state;
    struct ignore_files *nested;
    struct lastnested last_nested;
    struct downloads downloads;
    struct kept_scan kept;
    struct err err;
};

/* ---- Loading ------------------------------------------------------------- */

/* Fail if the .p2pignore looks encrypted by ransomware, in place or under a
 * name like .p2pignore.locked. */
static int check_damage(bool is_present, const char *top, struct err *e)
{
    const struct dirent *entry;
    DIR *directory;
    int rv = 0;

    if (is_present) {
        return ignore_files_check_text(top, IGNORE_FILE, e);
    }
    directory = opendir(top);
    if (directory == NULL) {
        return err_set_errno(e, errno, _("cannot read %s"), top);
    }
    while (rv == 0 && (entry = readdir(directory)) != NULL) {
        if (ignore_files_is_renamed(entry->d_name)) {
            rv = ignore_files_check_text(top, entry->d_name, e);
        }
    }
    closedir(directory);
    return rv;
}

static void load_top(struct rules *r)
{
    const struct rules_setup *s = &r->setup;
    char *path = mem_join(r->top, IGNORE_FILE), *text = NULL, *last = NULL;
    int rv = ignore_files_read(path, &text, &r->err);

    if (rv == 0 && s->is_automatic) {
        rv = check_damage(text != NULL, r->top, &r->err);
    }
    if (rv == 0 && s->may_be_reused && text == NULL) {
        lastignore_release(s->db, r->top);
    }
    if (rv == 0) {
        r->state = lastignore_apply(s->forgets_patterns ? NULL : s->db, r->top,
                                    s->remembers, text, &last);
    }
    if (text != NULL) {
        r->state = LASTIGNORE_PRESENT;
    }
    if (text != NULL || last != NULL) {
        r->patterns = ignore_parse(text != NULL ? text : last);
    }
    free(last);
    free(text);
    free(path);
}

struct rules *rules_load(const char *top, const struct rules_setup *setup)
{
    struct rules *r = mem_calloc(1, sizeof *r);

    r->setup = *setup;
    r->top = mem_strdup(top);
    r->nested = ignore_files_new(top);
    r->kept = (struct kept_scan){.db = setup->keeps_kept ? NULL : setup->db,
                                 .top = r->top};
    if (setup->patterns != NULL) {
        r->patterns = ignore_parse(setup->patterns);
    } else {
        load_top(r);
    }
    if (setup->watched_name != NULL) {
        lastnested_load(&r->last_nested, setup->db, setup->group,
                        setup->watched_name);
    }
    ignore_files_set_recall(r->nested, lastnested_recall, &r->last_nested);
    downloads_open(&r->downloads, setup->detects_edits ? setup->db : NULL, top,
                   setup->downloads);
    return r;
}

void rules_free(struct rules *r)
{
    if (r != NULL) {
        kept_scan_close(&r->kept);
        downloads_close(&r->downloads);
        lastnested_close(&r->last_nested);
        ignore_files_free(r->nested);
        ignore_free(r->patterns);
        free(r->top);
        free(r);
    }
}

int rules_check(const struct rules *r, struct err *e)
{
    return r->err.code != 0 ? err_set(e, r->err.code, "%s", r->err.text)
                            : ignore_files_check(r->nested, e);
}

enum lastignore_state rules_patterns_state(const struct rules *r)
{
    return r->state;
}

int rules_enter(struct rules *r, int fd, const char *path, struct err *e)
{
    if (*path != '\0' && rules_is_nested_on()) { /* read its patterns */
        char *name = mem_join(path, IGNORE_FILE);

        (void)ignore_files_match(r->nested, name, false);
        free(name);
    }
    return kept_scan_enter(&r->kept, fd, path, e);
}

void rules_report(const struct rules *r, struct leftout *out)
{
    out->warning = ignore_files_warning(r->nested);
    out->vanished = ignore_files_get_vanished(r->nested);
}

void rules_store(struct rules *r, const char *group, const char *name,
                 bool forgets)
{
    if (!forgets && r->last_nested.stored == NULL) {
        lastnested_load(&r->last_nested, r->setup.db, group, name);
    }
    lastnested_store(&r->last_nested, r->setup.db, group, name, r->top,
                     forgets);
}

/* ---- Gathering facts ----------------------------------------------------- */

static const char *last_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

static bool is_required(const struct rules *r, const char *path)
{
    return r->setup.required != NULL &&
           map_get_text(r->setup.required, path) != NULL;
}

/* The facts that the name alone gives. */
static struct rules_facts examine_name(const char *path)
{
    return (struct rules_facts){.is_scratch =
                                    exclusion_is_scratch(last_name(path)),
                                .is_staging = staging_is_name(last_name(path)),
                                .is_junk = ignore_is_litter_path(path)};
}

static struct rules_facts examine(struct rules *r, const char *path,
                                  bool is_directory)
{
    const enum ignore_verdict top =
        ignore_match(r->patterns, path, is_directory);
    const enum nested_verdict nested =
        ignore_files_match(r->nested, path, is_directory);
    struct rules_facts f = examine_name(path);

    if (top == IGNORE_EXCLUDED || nested == NESTED_EXCLUDED) {
        f.ignored = PRIVACY_FIRM;
    } else if (nested == NESTED_UNLESS_PUBLISHED) {
        f.ignored = PRIVACY_IF_NEW;
    }
    if (r->setup.keeps_litter || top != IGNORE_NO_MATCH ||
        nested != NESTED_NO_MATCH) {
        f.is_junk = false;
    }
    f.is_required = is_required(r, path);
    f.is_download = downloads_has(&r->downloads, path, last_name(path));
    f.is_hidden = r->setup.hidden != HIDDEN_ALL &&
                  exclusion_is_temporary(last_name(path));
    return f;
}

/* The previous version is consulted only if it can change the verdict. */
static enum leftout_cause decide(const struct rules *r, const char *path,
                                 struct rules_facts *f)
{
    const struct rules_setup *s = &r->setup;
    const enum leftout_cause if_new = rules_judge(f);

    if (f->is_hidden && s->hidden == HIDDEN_NONE) {
        return rules_judge(&(struct rules_facts){.is_hidden = true});
    }
    f->is_published = true;
    if (rules_judge(f) == if_new) {
        f->is_published = false;
        return if_new;
    }
    f->is_published = s->is_published != NULL && s->is_published(s->arg, path);
    if (f->is_hidden && !f->is_published && s->has_moved != NULL) {
        f->is_hidden = !s->has_moved(s->arg, path);
    }
    return rules_judge(f);
}

enum leftout_cause rules_ask(struct rules *r, const struct treewalk_entry *x)
{
    const bool is_directory = S_ISDIR(x->status.st_mode);
    struct rules_facts f = examine(r, x->path, is_directory);
    enum leftout_cause cause;

    f.holds_keys = is_directory && exclusion_holds_keys(x->parent->fd, x->name);
    f.is_kept =
        S_ISREG(x->status.st_mode) &&
        provenance_find_owner(kept_scan_find(&r->kept, x->path), x->parent->fd,
                              x->name, HASH_TOUCHED) != OWNER_USER;
    cause = decide(r, x->path, &f);
    if (f.ignored == PRIVACY_IF_NEW && f.is_published && !is_directory) {
        ignore_files_note_published(r->nested, x->path);
    }
    return cause;
}

enum leftout_cause rules_ask_plain(const struct treewalk_entry *x)
{
    struct rules_facts f = examine_name(x->path);

    f.holds_keys = S_ISDIR(x->status.st_mode) &&
                   exclusion_holds_keys(x->parent->fd, x->name);
    return rules_judge(&f);
}

enum leftout_cause rules_ask_empty(struct rules *r, const char *directory)
{
    return rules_judge(&(struct rules_facts){
        .is_required = is_required(r, directory),
        .is_bare =
            ignore_match(r->patterns, directory, true) == IGNORE_TRAVERSED ||
            ignore_files_match(r->nested, directory, true) ==
                NESTED_TRAVERSED});
}

enum leftout_cause rules_ask_path(struct rules *r, const char *path)
{
    enum leftout_cause cause = LEFTOUT_NONE;

    for (size_t end = 0; cause == LEFTOUT_NONE && path[end] != '\0';) {
        struct rules_facts f;
        char *part;

        end += 1 + strcspn(path + end + 1, "/");
        part = mem_strndup(path, end);
        f = examine(r, part, path[end] != '\0');
        cause = decide(r, part, &f);
        free(part);
    }
    return cause;
}

enum leftout_cause rules_ask_private(struct rules *r, const char *path,
                                     bool is_directory, bool is_published)
{
    struct rules_facts f = {.is_published = is_published};
    char *above = mem_strdup(path), *slash;

    f.ignored = examine(r, path, is_directory).ignored;
    while ((slash = strrchr(above, '/')) != NULL) {
        *slash = '\0';
        if (ignore_match(r->patterns, above, true) == IGNORE_EXCLUDED) {
            f.ignored = PRIVACY_FIRM;
        }
    }
    free(above);
    return rules_judge(&f);
}
