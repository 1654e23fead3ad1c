/* SPDX-License-Identifier: MIT */
/* findings: words the verdicts that need the user's attention, and stores them
 * for `status`. */
#include "config.h"

#include "engine/local/rules/findings.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/index/profiledb.h"
#include "engine/local/rules/key_files.h"
#include "engine/local/rules/oldlines.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/published_content.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/state.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/ignore.h"

/* A key continues with "GROUP\nTOP//WORD PATH". The value is the message. */
#define FINDING_PREFIX "finding "

enum { FINDINGS_MAX = 10 /* of one kind, from one scan */ };

static const struct {
    const char *word;
    bool is_problem;
    bool is_warning; /* the answer to a command has it too */
} kinds[FINDING_KINDS] = {
    [FINDING_FROZEN] = {"bad_patterns", true, true},
    [FINDING_STILL_PUBLISHED] = {"still_published", true, true},
    [FINDING_REPLACED_BY_LINK] = {"replaced_by_link", true, true},
    [FINDING_MOVED] = {"moved_private", false, true},
    [FINDING_LOST_PATTERNS] = {"lost_patterns", false, true},
    [FINDING_NOT_SEEDED] = {"not_seeded", true, false},
    [FINDING_REPLACED_PATTERNS] = {"replaced_patterns", false, true},
};

_Static_assert((int)FINDING_KINDS <= (int)LEFTOUT_ADVICE_MAX,
               "one advice of each kind");

/* Returns the kind of a key "WORD PATH", or FINDING_KINDS. */
static enum finding_kind kind_of(const char *key)
{
    enum finding_kind kind = 0;

    while (kind < FINDING_KINDS) {
        const size_t length = strlen(kinds[kind].word);

        if (strncmp(key, kinds[kind].word, length) == 0 && key[length] == ' ') {
            break;
        }
        kind++;
    }
    return kind;
}

/* ---- Words --------------------------------------------------------------- */

/* The parts of a message about an entry; all printable. */
struct finding_words {
    char *path;          /* absolute */
    char *file;          /* the .p2pignore to edit */
    char *line;          /* the pattern in it that matches exactly this entry */
    bool may_be_exposed; /* if it is a secret, members may have that */
};

static char *printable_path(const struct rules *r, const char *path)
{
    char *full = *path != '\0' ? mem_join(r->top, path) : mem_strdup(r->top);
    char *printable = name_escape_printable(full, strlen(full));

    free(full);
    return printable;
}

static struct finding_words words_of(const struct rules *r, const char *path,
                                     const struct rules_directory *by)
{
    char *directory = printable_path(r, by->path);
    const struct finding_words w = {printable_path(r, path),
                                    mem_join(directory, IGNORE_FILE),
                                    ignore_line_for(path + by->prefix),
                                    !key_files_is_withheld(r, path) &&
                                        !published_content_is_empty(r, path)};

    free(directory);
    return w;
}

/* Removing the pattern is no advice, since that publishes the original too. */
static char *describe_moved(const struct finding_words *w,
                            const struct rules_match *m)
{
    char *origin = name_escape_printable(m->origin, strlen(m->origin));
    char *text = mem_printf(_("%s stays private, since it may be the ignored "
                              "%s. To publish it, add the line '!%s' to %s."),
                            w->path, origin, w->line, w->file);

    free(origin);
    return text;
}

static char *describe_still_published(const struct finding_words *w,
                                      const struct rules_match *m)
{
    const bool is_not_utf8 = m->is_uncertain && !m->is_listed;

    if (m->bin != NULL) {
        return mem_printf(
            _("%s belongs to the bin of a photo program, but was published "
              "before. In %s, the line '%s' withdraws such files, and '!%s' "
              "keeps publishing them; add one, and share again."),
            w->path, w->file, m->bin, m->bin);
    }
    if (m->is_secret && w->may_be_exposed) {
        return mem_printf(
            _("%s was published before, and may hold keys or passwords. "
              "Change those keys and passwords. It stays published, "
              "without its changes. In %s, the line '%s' withdraws it, and "
              "'!%s' publishes its changes; add one, and share again."),
            w->path, w->file, w->line, w->line);
    }
    if (m->is_secret || is_not_utf8) {
        return mem_printf(
            _("%s is private now (%s). It stays published, without its "
              "changes. In %s, the line '%s' withdraws it, and '!%s' publishes "
              "its changes; add one, and share again."),
            w->path,
            leftout_reason(m->is_secret ? LEFTOUT_SECRET : LEFTOUT_NOT_UTF8),
            w->file, w->line, w->line);
    }
    return mem_printf(
        _("%s is ignored, but was published before. It stays published, "
          "without its changes. In %s, the line '%s' withdraws it, and '!%s' "
          "publishes its changes; add one, and share again."),
        w->path, w->file, w->line, w->line);
}

static char *describe(enum finding_kind kind, const struct finding_words *w,
                      const struct rules_match *m)
{
    switch (kind) {
    case FINDING_FROZEN:
        return mem_printf(_("Nothing in %s is published or withdrawn: %s"),
                          w->path, m->by->problem);
    case FINDING_STILL_PUBLISHED:
        return describe_still_published(w, m);
    case FINDING_REPLACED_BY_LINK:
        return mem_printf(_("%s is now a link out of the folder. Its files "
                            "stay published, but this "
                            "computer cannot send them. Move them back; or to "
                            "withdraw them, add the "
                            "line '%s' to %s and share again."),
                          w->path, w->line, w->file);
    case FINDING_MOVED:
        if (m->is_unpublished) {
            return mem_printf(_("%s stays private, since it may be a file that "
                                "was unpublished. To publish it, add the line "
                                "'!%s' to %s."),
                              w->path, w->line, w->file);
        }
        if (*m->origin == '\0') {
            return mem_printf(_("%s stays private, since the patterns of its "
                                "directory's former place cannot be read. To "
                                "publish it, add the line '!%s' to %s."),
                              w->path, w->line, w->file);
        }
        return describe_moved(w, m);
    case FINDING_LOST_PATTERNS:
        if (m->by->save == IGNOREFILE_MAY_BE_CUT) {
            return mem_printf(
                _("The .p2pignore of %s may be only half saved, so the last "
                  "patterns still keep files private. To end them, add a "
                  "comment line to it."),
                w->path);
        }
        return mem_printf(
            _("%s has lost its .p2pignore, so the last patterns still "
              "keep files private. An empty .p2pignore ends them."),
            w->path);
    case FINDING_REPLACED_PATTERNS:
        return mem_printf(
            _("What you have put at %s stays private, since the .p2pignore "
              "that allows it was not edited here. To publish it, add the line "
              "'!%s' to %s."),
            w->path, w->line, w->file);
    case FINDING_NOT_SEEDED:
    case FINDING_KINDS:
    default:
        return mem_printf(
            _("%s stays published, but this computer cannot send it. Make it "
              "readable again; or to withdraw it, add the line '%s' to %s and "
              "share again."),
            w->path, w->line, w->file);
    }
}

/* A new .p2pignore with only the advised line would end the last patterns.
 * Takes `message`. */
static char *warn_of_lost_file(char *message)
{
    char *longer = mem_printf(
        _("%s That file is missing, so write its former patterns into it too."),
        message);

    free(message);
    return longer;
}

/* The finding is about the first `length` bytes of `path`. */
static void add(struct rules *r, enum finding_kind kind, const char *path,
                size_t length, const struct rules_match *m)
{
    char *key;

    if (r->finding_counts[kind] == FINDINGS_MAX) {
        return;
    }
    key = mem_printf("%s %.*s", kinds[kind].word, (int)length, path);
    if (map_get_text(r->findings, key) == NULL) {
        const bool is_about_line =
            m->by != NULL && (kind == FINDING_STILL_PUBLISHED ||
                              kind == FINDING_REPLACED_PATTERNS);
        const bool gives_line =
            kind != FINDING_FROZEN && kind != FINDING_LOST_PATTERNS;
        const struct rules_directory *to_edit = is_about_line ? m->by : r->root;
        const struct finding_words w =
            words_of(r, strchr(key, ' ') + 1, to_edit);
        char *message = describe(kind, &w, m);

        if (gives_line && to_edit->is_remembered && *to_edit->text != '\0') {
            message = warn_of_lost_file(message);
        }
        r->finding_counts[kind]++;
        (void)map_put_text(r->findings, key, message);
        free(w.line);
        free(w.file);
        free(w.path);
    }
    free(key);
}

void findings_add(struct rules *r, const char *path, enum leftout_cause cause,
                  const struct rules_match *m)
{
    if (cause == LEFTOUT_FROZEN) {
        const struct rules_directory *d = map_get_text(r->directories, path);

        if (d != NULL && d->problem != NULL) {
            add(r, FINDING_FROZEN, path, strlen(path),
                &(struct rules_match){.by = d});
        }
    } else if (cause == LEFTOUT_STILL_PUBLISHED) {
        add(r, FINDING_STILL_PUBLISHED, path, m->length, m);
    } else if (cause == LEFTOUT_REPLACED_BY_LINK) {
        add(r, FINDING_REPLACED_BY_LINK, path, strlen(path), m);
    } else if (cause == LEFTOUT_MOVED_PRIVATE) {
        add(r, FINDING_MOVED, path, m->length, m);
    } else if (rules_is_private(cause) && m->replaced != NULL &&
               m->ignored != PRIVACY_FIRM) {
        add(r, FINDING_REPLACED_PATTERNS, path, m->length, m);
    } else if (cause == LEFTOUT_IGNORED && m->by != NULL &&
               (m->by->is_remembered || m->by->save == IGNOREFILE_MAY_BE_CUT)) {
        add(r, FINDING_LOST_PATTERNS, m->by->path, strlen(m->by->path), m);
    }
}

/* Releases up to 0.10 published deleted photos like other files. */
void findings_add_junk(struct rules *r, const char *path)
{
    const char *bin = ignore_find_photo_bin(plain_last_name(path));

    if (bin != NULL && state_is_published(r, path)) {
        add(r, FINDING_STILL_PUBLISHED, path, strlen(path),
            &(struct rules_match){.bin = bin});
    }
}

void rules_note(struct rules *r, const char *path, enum leftout_cause cause)
{
    const bool is_unreadable = cause == LEFTOUT_PERMISSION ||
                               cause == LEFTOUT_UNREADABLE ||
                               cause == LEFTOUT_TOO_BIG;

    r->has_arrivals |= cause == LEFTOUT_ARRIVING;
    r->has_gaps |=
        is_unreadable || cause == LEFTOUT_FROZEN || cause == LEFTOUT_ARRIVING;
    if (is_unreadable && state_is_published(r, path)) {
        add(r, FINDING_NOT_SEEDED, path, strlen(path),
            &(struct rules_match){0});
    }
}

void rules_report(const struct rules *r, struct leftout *out)
{
    const char *first[FINDING_KINDS] = {0}, *message;
    size_t cursor = 0;
    char *key = NULL;

    while (out->advice_count > 0) {
        free(out->advice[--out->advice_count].text);
    }
    while ((message = rules_rows_next(r->findings, &cursor, &key)) != NULL) {
        const enum finding_kind kind = kind_of(key);

        if (first[kind] == NULL || strcmp(message, first[kind]) < 0) {
            first[kind] = message;
        }
    }
    for (enum finding_kind kind = 0; kind < FINDING_KINDS; kind++) {
        if (first[kind] != NULL && kinds[kind].is_warning) {
            out->advice[out->advice_count++] = (struct leftout_advice){
                kinds[kind].word, mem_strdup(first[kind])};
        }
    }
}

/* ---- Storing ------------------------------------------------------------- */

/* Whether a stored finding that a partial walk did not make again is over. The
 * edit of a .p2pignore causes a whole walk, so only the entry can have
 * changed. */
static bool has_ended(const struct rules *r, const char *key)
{
    const char *path = key + strcspn(key, " ") + 1;
    const enum finding_kind kind = kind_of(key);
    struct stat status;

    if (kind == FINDING_KINDS ||
        fstatat(r->fd, path, &status, AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH) <
            0) {
        return true;
    }
    if (kind == FINDING_REPLACED_BY_LINK) {
        return !S_ISLNK(status.st_mode);
    }
    return kind == FINDING_NOT_SEEDED && faccessat(r->fd, path, R_OK, 0) == 0;
}

bool rules_store_verdicts(struct rules *r, bool is_whole)
{
    struct rules_rows stored;
    bool has_changed = false;
    const char *message;
    size_t cursor = 0;
    char *key = NULL;

    if (r->setup.group == NULL) {
        return false;
    }
    oldlines_store(r, is_whole);
    if (is_whole) {
        rules_store_key_check(r);
    }
    (void)rules_rows_load(
        &stored, r->setup.db,
        mem_printf(FINDING_PREFIX "%s\n%s//", r->setup.group, r->top));
    while ((message = rules_rows_next(r->findings, &cursor, &key)) != NULL) {
        has_changed |= rules_rows_set(&stored, key, message);
    }
    for (cursor = 0; rules_rows_next(stored.values, &cursor, &key) != NULL;) {
        if (map_get_text(r->findings, key) == NULL &&
            (is_whole || has_ended(r, key))) {
            has_changed |= rules_rows_set(&stored, key, NULL);
        }
    }
    rules_rows_close(&stored);
    return has_changed;
}

struct finding_visit {
    void (*visit)(void *arg, const struct rules_finding *f);
    void *arg;
};

static void on_row(void *arg, const struct profiledb_row *row)
{
    const struct finding_visit *v = arg;
    char *group = mem_strdup((const char *)row->key + strlen(FINDING_PREFIX));
    char *top = strchr(group, '\n'),
         *key = top != NULL ? strstr(top, "//") : NULL;
    const enum finding_kind kind =
        key != NULL ? kind_of(key + 2) : FINDING_KINDS;

    if (!row->is_damaged && kind != FINDING_KINDS) {
        *top = *key = '\0';
        v->visit(v->arg,
                 &(struct rules_finding){.group = group,
                                         .top = top + 1,
                                         .path = strchr(key + 2, ' ') + 1,
                                         .word = kinds[kind].word,
                                         .message = (const char *)row->value,
                                         .is_problem = kinds[kind].is_problem});
    }
    free(group);
}

void rules_each_finding(struct profiledb *db,
                        void (*visit)(void *arg, const struct rules_finding *f),
                        void *arg)
{
    (void)profiledb_each(db, PROFILEDB_META, FINDING_PREFIX,
                         strlen(FINDING_PREFIX), on_row,
                         &(struct finding_visit){visit, arg});
}
