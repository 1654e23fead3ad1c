/* SPDX-License-Identifier: MIT */
/* ask: gathers the facts about an entry, and hands them to the judge. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/downloads.h"
#include "engine/local/rules/findings.h"
#include "engine/local/rules/key_files.h"
#include "engine/local/rules/lines.h"
#include "engine/local/rules/moved.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/published_content.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/secrets.h"
#include "engine/local/rules/state.h"
#include "engine/local/rules/unpublished_files.h"
#include "engine/local/store/provenance.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

static bool is_required(const struct rules *r, const char *path)
{
    return r->setup.required != NULL &&
           map_get_text(r->setup.required, path) != NULL;
}

/* ---- Privacy ------------------------------------------------------------- */

static bool is_private(const struct rules_match *m)
{
    return m->ignored != PRIVACY_NONE || m->is_secret || m->is_moved;
}

/* Whether an entry that is private only on this computer came from another. */
static bool has_arrived(struct rules *r, const char *path,
                        const struct rules_match *m)
{
    return m->replaced != NULL && m->ignored != PRIVACY_FIRM &&
           arrived_files_has(r, &m->replaced->item, path);
}

static struct rules_match match_directory(struct rules *r,
                                          struct rules_directory *d);
static struct rules_match match_entry(struct rules *r, const char *path,
                                      bool is_directory);

/* A backup or a journal has the content of its main file, and so its privacy.
 * If it is published, it is withdrawn only together with that file. */
static void match_main_file(struct rules *r, const char *path,
                            struct rules_match *m)
{
    char *main_path = sidecar_main_file(r->fd, path);

    if (main_path != NULL && !patterns_name(r, path, false)) {
        const struct rules_match own = *m;

        *m = match_entry(r, main_path, false);
        m->is_wanted = own.is_wanted;
        m->is_included = own.is_included;
        m->replaced = m->replaced != NULL ? m->replaced : own.replaced;
        if (m->ignored == PRIVACY_FIRM && !state_is_published(r, main_path)) {
            m->ignored = PRIVACY_SPARING;
        }
    }
    free(main_path);
}

/* A suspect directory may be a public one, so it holds back no content that is
 * published already. */
static void match_moved(struct rules *r, const char *path, bool is_directory,
                        struct rules_match *m)
{
    if (m->is_moved && m->is_suspect && !is_directory) {
        m->is_moved = !published_content_has(r, path);
    }
    if (is_private(m)) {
        moved_trace(r, path, is_directory);
        return;
    }
    m->origin = NULL;
    m->is_moved = moved_match(r, path, is_directory, m);
    if (!m->is_moved && !is_directory) {
        match_main_file(r, path, m);
    }
    m->length = strlen(path);
    /* At a published path, only its changes can be held back. */
    if (m->is_moved && state_is_published(r, path)) {
        m->is_moved = false;
        m->ignored = PRIVACY_SPARING;
    }
}

static struct rules_match match_entry(struct rules *r, const char *path,
                                      bool is_directory)
{
    struct rules_match m = match_directory(r, directories_parent(r, path));
    struct rules_match own = {0};
    /* No file is read below a directory that is withdrawn. */
    const bool may_read = m.ignored != PRIVACY_FIRM;

    if (may_read) {
        own = lines_match(r, path, is_directory);
    }
    m.is_wanted = own.is_wanted;
    if (r->outers != NULL && own.ignored == PRIVACY_NONE && !own.is_included) {
        const struct rules_match inner = own;

        own = lines_match_outers(r, path, is_directory);
        own.is_traversed = inner.is_traversed ||
                           (own.is_traversed && !state_is_published(r, path));
        own.replaced = inner.replaced != NULL ? inner.replaced : own.replaced;
    }
    if (!is_private(&m)) {
        m.replaced = own.replaced;
    }
    m.is_listed |= own.is_listed;
    m.is_uncertain |= own.is_uncertain;
    m.is_included = own.is_included;
    m.is_traversed = own.is_traversed;
    if (own.ignored > m.ignored) {
        m.by = own.by;
        m.length = own.length;
    }
    m.ignored = own.ignored > m.ignored ? own.ignored : m.ignored;
    if (m.ignored != PRIVACY_FIRM && !m.is_secret &&
        secrets_match(r, path, is_directory) &&
        !patterns_name(r, path, is_directory)) {
        m.is_secret = true;
        m.length = m.ignored != PRIVACY_NONE ? m.length : strlen(path);
    }
    if (may_read) {
        match_moved(r, path, is_directory, &m);
    }
    return m;
}

static struct rules_match match_directory(struct rules *r,
                                          struct rules_directory *d)
{
    if (!d->has_match) {
        d->match = match_entry(r, d->path, true);
        d->match.is_in_junk |= ignore_is_litter_path(d->path);
        d->match.is_in_junk &= !d->match.is_wanted;
        d->has_match = true;
    }
    return d->match;
}

static struct rules_match match(struct rules *r, const char *path,
                                bool is_directory)
{
    return is_directory
               ? match_directory(r, directories_get(r, path, strlen(path)))
               : match_entry(r, path, false);
}

static struct rules_facts examine_privacy(struct rules *r, const char *path,
                                          bool is_directory,
                                          const struct rules_match *m)
{
    struct rules_directory *parent = directories_parent(r, path);
    struct rules_facts f = {.is_directory = is_directory,
                            .is_secret = m->is_secret,
                            .ignored = m->ignored,
                            .is_uncertain = m->is_uncertain && !m->is_listed,
                            .is_moved = m->is_moved};

    if (is_private(m) && has_arrived(r, path, m)) {
        f = (struct rules_facts){.is_directory = is_directory};
    }
    if (r->setup.never_freezes) {
        patterns_check_last_texts(r, parent);
    }
    if (!r->setup.never_freezes && parent->match.ignored != PRIVACY_FIRM &&
        patterns_are_frozen(r, parent)) {
        return (struct rules_facts){.is_frozen = true};
    }
    return f;
}

/* ---- All facts ----------------------------------------------------------- */

static struct rules_facts examine(struct rules *r, const char *path,
                                  bool is_directory,
                                  const struct rules_match *m)
{
    struct rules_facts f = examine_privacy(r, path, is_directory, m);

    plain_examine_name(path, &f);
    f.is_junk |= m->is_in_junk;
    f.is_junk &= !r->setup.keeps_litter && !m->is_wanted;
    f.is_required = is_required(r, path);
    f.is_download = downloads_has(&r->downloads, path, plain_last_name(path));
    f.is_hidden = r->setup.hidden != HIDDEN_ALL &&
                  exclusion_is_temporary(plain_last_name(path)) &&
                  !patterns_are_for_watch(r, path);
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
    if (if_new == LEFTOUT_NONE) {
        return LEFTOUT_NONE;
    }
    if (s->is_provisional) {
        (void)map_put_text(r->doubts, path, r->doubts);
    }
    f->is_published = state_is_published(r, path);
    if (if_new == LEFTOUT_TEMPORARY && !f->is_published) {
        f->is_hidden = !state_has_moved(r, path);
    }
    return rules_judge(f);
}

/* Whether a move can exempt an entry that a walk has left out. */
static bool may_pass_if_moved(const struct rules *r, const char *path)
{
    const struct rules_directory *d = map_get_text(r->directories, path);

    return r->has_replaced ||
           (d != NULL ? d->match.is_secret : secrets_match(r, path, false));
}

bool rules_need_previous(const struct rules *r)
{
    bool needs = r->needs_previous;
    size_t cursor = 0;
    char *path = NULL;

    while (!needs && rules_rows_next(r->doubts, &cursor, &path) != NULL) {
        needs = state_is_published(r, path) ||
                (may_pass_if_moved(r, path) && state_has_moved(r, path));
    }
    free(path);
    return needs;
}

/* A directory is looked into only if it would be published. */
static enum leftout_cause look_into(struct rules *r,
                                    const struct treewalk_entry *x,
                                    struct rules_facts *f)
{
    f->holds_keys = exclusion_holds_keys(x->parent->fd, x->name);
    f->is_frozen |=
        patterns_are_frozen(r, directories_get(r, x->path, strlen(x->path)));
    return rules_judge(f);
}

/* A file that was unpublished from a served directory stays private when a
 * folder that holds it is shared. If the folder has published it already, only
 * its changes are held back. The served directory itself must list the file. */
static void examine_unpublished(struct rules *r, const struct treewalk_entry *x,
                                struct rules_facts *f, struct rules_match *m)
{
    const enum unpublished_match found =
        unpublished_files_match(r, x, rules_judge(f) != LEFTOUT_NONE);
    bool is_published;

    if (found == UNPUBLISHED_NONE || r->setup.hidden == HIDDEN_NONE) {
        return;
    }
    is_published = state_is_published(r, x->path);
    if (!is_published && found == UNPUBLISHED_NAMED) {
        f->is_unpublished = true;
    } else if (f->ignored == PRIVACY_NONE && !f->is_moved &&
               !patterns_name(r, x->path, false)) {
        f->ignored = is_published ? PRIVACY_SPARING : PRIVACY_NONE;
        f->is_moved = m->is_unpublished = !is_published;
        m->length = strlen(x->path);
    }
}

/* The items of a served directory are single files, known only by content. */
static bool has_moved(const struct rules *r, const char *path)
{
    uint8_t root[MANIFEST_HASH];

    return r->setup.served != NULL ? published_content_has_moved(r, path, root)
                                   : state_has_moved(r, path);
}

enum leftout_cause rules_ask(struct rules *r, const struct treewalk_entry *x)
{
    const bool is_directory = S_ISDIR(x->status.st_mode);
    struct rules_match m = match(r, x->path, is_directory);
    struct rules_facts f = examine(r, x->path, is_directory, &m);
    enum leftout_cause cause;

    patterns_check_renamed(r, x->path);
    examine_unpublished(r, x, &f, &m);
    f.is_moved &= !(is_directory && m.is_suspect); /* its files are judged */
    f.is_kept =
        S_ISREG(x->status.st_mode) &&
        provenance_find_owner(kept_scan_find(&r->kept, x->path), x->parent->fd,
                              x->name, HASH_TOUCHED) != OWNER_USER;
    cause = decide(r, x->path, &f);
    /* Leaving out a published secret that has moved would withdraw it. */
    if (cause == LEFTOUT_SECRET && has_moved(r, x->path)) {
        findings_add(r, x->path, LEFTOUT_STILL_PUBLISHED, &m);
        return LEFTOUT_NONE;
    }
    if (cause == LEFTOUT_NONE && S_ISREG(x->status.st_mode) &&
        x->status.st_size <= RULES_KEY_FILE_MAX &&
        key_files_match(r, x->path)) {
        return rules_ask_key(r, x->path);
    }
    if (cause == LEFTOUT_NONE && is_directory) {
        cause = look_into(r, x, &f);
    }
    if (f.is_published && f.ignored == PRIVACY_SPARING) {
        for (struct rules_directory *d = directories_parent(r, x->path);
             d != NULL; d = d->parent) {
            d->may_spare = true;
        }
    }
    if (f.is_junk && cause == LEFTOUT_NONE) {
        findings_add_junk(r, x->path);
    }
    findings_add(r, x->path, cause, &m);
    return cause;
}

enum leftout_cause rules_ask_empty(struct rules *r, const char *directory)
{
    const struct rules_match m = match(r, directory, true);

    return rules_judge(
        &(struct rules_facts){.is_required = is_required(r, directory),
                              .is_bare = m.is_traversed || m.is_moved});
}

enum leftout_cause rules_ask_outward(struct rules *r, const char *path)
{
    const enum leftout_cause cause =
        decide(r, path, &(struct rules_facts){.is_outward_link = true});

    findings_add(r, path, cause, &(struct rules_match){0});
    return cause;
}

/* Source trees have keys for their tests, so unlike other secrets, a key is
 * included by a wildcard too. */
static struct rules_match match_key(struct rules *r, const char *path)
{
    struct rules_match m = lines_match(r, path, false);

    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        char *outer_path = mem_join(o->inside, path);
        const struct rules_match outer =
            lines_match(o->rules, outer_path, false);

        m.is_wanted |= outer.is_wanted;
        m.is_included |= outer.is_included;
        m.replaced = m.replaced != NULL ? m.replaced : outer.replaced;
        free(outer_path);
    }
    return (struct rules_match){.is_secret =
                                    !m.is_included &&
                                    !(m.is_wanted && has_arrived(r, path, &m)),
                                .length = strlen(path),
                                .replaced = m.replaced};
}

enum leftout_cause rules_ask_key(struct rules *r, const char *path)
{
    const struct rules_match m = match_key(r, path);
    struct rules_facts f = {.is_secret = m.is_secret,
                            .is_required = is_required(r, path)};
    const enum leftout_cause cause = decide(r, path, &f);

    if (cause == LEFTOUT_SECRET && key_files_accept_move(r, path)) {
        findings_add(r, path, LEFTOUT_STILL_PUBLISHED, &m);
        return LEFTOUT_NONE;
    }
    key_files_add(r, path, !m.is_secret);
    findings_add(r, path, cause, &m);
    return cause;
}

enum leftout_cause rules_ask_path(struct rules *r, const char *path)
{
    enum leftout_cause cause = LEFTOUT_NONE;

    for (size_t end = 0; cause == LEFTOUT_NONE && path[end] != '\0';) {
        struct rules_match m;
        struct rules_facts f;
        char *part;

        end += 1 + strcspn(path + end + 1, "/");
        part = mem_strndup(path, end);
        m = match(r, part, path[end] != '\0');
        f = examine(r, part, path[end] != '\0', &m);
        cause = decide(r, part, &f);
        free(part);
    }
    return cause;
}

enum leftout_cause rules_ask_private(struct rules *r, const char *path,
                                     bool is_directory, bool is_published)
{
    const struct rules_match m = match(r, path, is_directory);
    struct rules_facts f = examine_privacy(r, path, is_directory, &m);
    const bool may_be_key =
        !is_directory && (!is_published || key_files_has(r, path));

    f.is_published = is_published;
    if (may_be_key && rules_judge(&f) == LEFTOUT_NONE) {
        f.is_secret = key_files_match(r, path) && match_key(r, path).is_secret;
    }
    return rules_judge(&f);
}

bool rules_is_private_here(struct rules *r, const char *directory)
{
    const struct rules_match m = match(r, directory, true);

    return is_private(&m) && has_arrived(r, directory, &m);
}

bool rules_is_listed(struct rules *r, const char *path, bool is_directory)
{
    return match(r, path, is_directory).is_listed;
}
