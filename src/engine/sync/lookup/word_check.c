/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lookup/word_check.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/selection/selection.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

/* Each word costs a few passes over the file list, on the engine's thread. */
enum { CHECKED_WORDS_MAX = 32 };

struct word_check {
    size_t count;
    struct checked_word {
        char *text;
        bool is_only, matches;
        char *missed; /* a near miss */
        char *wider;  /* a pattern that matches it, quoted for a command */
    } words[2 * CHECKED_WORDS_MAX];
};

static void add_words(struct word_check *check, const char *lines, bool is_only)
{
    char *copy = mem_strdup(lines), *rest = copy;

    for (size_t n = 0; rest != NULL && n < CHECKED_WORDS_MAX; n++) {
        const char *text = strsep(&rest, "\n");

        if (*text != '\0') {
            check->words[check->count++] = (struct checked_word){
                .text = mem_strdup(text), .is_only = is_only};
        }
    }
    free(copy);
}

struct word_check *word_check_new(const char *only, const char *exclude)
{
    struct word_check *check = mem_calloc(1, sizeof *check);

    add_words(check, only, true);
    add_words(check, exclude, false);
    return check;
}

/* Returns `word` as a pattern that matches at any depth; free(). */
static char *widen(const char *word)
{
    const bool is_path = !choice_has_wildcard(word);
    char *wide = mem_calloc(2, strlen(word) + sizeof "**/");
    char *to = stpcpy(wide, "**/");

    for (; *word != '\0'; word++) {
        if (is_path && strchr("[\\", *word) != NULL) {
            *to++ = '\\';
        }
        *to++ = *word;
    }
    return wide;
}

/* Returns the files that one word matches. */
static struct bitfield *match(const struct manifest *m, const char *word)
{
    struct file_selection *s = NULL;
    struct bitfield *files;

    selection_add(&s, SELECT_ONLY, word);
    files = selection_files(s, m);
    selection_clear(&s);
    return files;
}

/* Looks for a near miss: a file that `w` would match at another depth. `known`
 * has the files that the words of the same option already match. */
static void find_missed(struct checked_word *w, const struct manifest *m,
                        const struct bitfield *known)
{
    char *wider = widen(w->text);
    struct bitfield *files = match(m, wider);
    const uint32_t missed = bitfield_next_missing(known, files, 0);

    if (missed != BITFIELD_NONE) {
        const struct manifest_file *f = &m->files[missed];

        w->missed = choice_shown(f, 0, strlen(f->path));
        w->wider = spelling_escaped(wider);
    }
    bitfield_free(files);
    free(wider);
}

void word_check_add_item(struct word_check *check, const struct manifest *m)
{
    struct bitfield *known[2]; /* indexed by `is_only` */

    if (check == NULL || m == NULL) {
        return;
    }
    known[0] = bitfield_new((uint32_t)m->file_count);
    known[1] = bitfield_new((uint32_t)m->file_count);
    for (size_t i = 0; i < check->count; i++) {
        struct checked_word *w = &check->words[i];
        struct bitfield *files = match(m, w->text);

        w->matches = w->matches || selection_word_matches(m, w->text);
        choice_add(known[w->is_only], files);
        bitfield_free(files);
    }
    for (size_t i = 0; i < check->count; i++) {
        /* A leading slash says that only the item's top is meant. */
        if (check->words[i].missed == NULL && *check->words[i].text != '/') {
            find_missed(&check->words[i], m, known[check->words[i].is_only]);
        }
    }
    bitfield_free(known[0]);
    bitfield_free(known[1]);
}

static void warn(const struct checked_word *w, struct core *c,
                 const struct word_report *to)
{
    const char *option = w->is_only ? "--only" : "--exclude";
    char *top = mem_strndup(w->text, strcspn(w->text, "/"));
    const struct catalog_file *item =
        to->items != NULL ? catalog_named(to->items, top) : NULL;

    if (item != NULL && item->is_directory) {
        core_warn(c, to->request, "item_name", to->group,
                  _("%s is the name of an item, but %s '%s' is a path inside "
                    "each item. To choose items, follow them one by one."),
                  top, option, w->text);
    }
    if (!w->matches && !to->lacks_lists && !(w->is_only && to->refuses_only)) {
        core_warn(c, to->request,
                  w->is_only ? "nothing_selected" : "nothing_excluded",
                  to->group, _("No file matches %s '%s' now."), option,
                  w->text);
    }
    if (w->missed != NULL) {
        core_warn(c, to->request, "near_match", to->group,
                  _("%s '%s' does not match %s. To match such files too, use "
                    "%s %s."),
                  option, w->text, w->missed, option, w->wider);
    }
    free(top);
}

void word_check_end(struct word_check **check, struct core *c,
                    struct word_report to)
{
    for (size_t i = 0; *check != NULL && i < (*check)->count; i++) {
        struct checked_word *w = &(*check)->words[i];

        if (to.request != 0) {
            warn(w, c, &to);
        }
        free(w->text);
        free(w->missed);
        free(w->wider);
    }
    free(*check);
    *check = NULL;
}

void word_check_get(struct core *c, uint64_t request, const char *group,
                    const char *only, const char *exclude,
                    const struct manifest *m)
{
    if (m != NULL && request != 0 && (only != NULL || exclude != NULL)) {
        /* In the TUI, plain paths were picked from a list and not typed. */
        const bool is_picked =
            core_is_of_screen(c, request) && !choice_has_wildcard(only);
        struct word_check *check =
            word_check_new(is_picked ? NULL : only, exclude);

        word_check_add_item(check, m);
        word_check_end(&check, c,
                       (struct word_report){.request = request,
                                            .group = group,
                                            .refuses_only = true});
    }
}
