/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/word_check.h"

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

enum widening { ANY_DEPTH = 1, ANY_CASE = 2 };

struct word_check {
    size_t count;
    struct checked_word {
        char *text;
        bool is_only, matches;
        char *missed, *wider; /* a near miss, and a pattern that matches it */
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

/* Returns `word` as a pattern that ignores case, depth or both, as `how` says.
 * The caller frees it. */
static char *widen(const char *word, unsigned how)
{
    const bool is_path = !choice_has_wildcard(word);
    char *wide = mem_calloc(4, strlen(word) + 1), *to = wide;
    bool is_in_set = false;

    /* A plain path needs a wildcard to count as a pattern. A leading slash
     * anchors the word at the item's top, so such a word gets no prefix. */
    if ((is_path || (how & ANY_DEPTH) != 0) && *word != '/') {
        to = stpcpy(to, "**/");
    }
    for (; *word != '\0'; word++) {
        const char lower = spelling_lower(*word);

        is_in_set = !is_path && (*word == '[' || (is_in_set && *word != ']'));
        if ((how & ANY_CASE) != 0 && !is_in_set && lower >= 'a' &&
            lower <= 'z') {
            to = stpcpy(
                to, (char[]){'[', lower, (char)(lower - 'a' + 'A'), ']', '\0'});
        } else {
            to =
                stpcpy(to, is_path && strchr("[\\", *word) != NULL ? "\\" : "");
            *to++ = *word;
        }
    }
    return wide;
}

/* Returns the files that one word matches. */
static struct bitfield *match(const struct manifest *m, const char *word,
                              enum selection_kind kind)
{
    struct file_selection *s = NULL;
    struct bitfield *files;

    selection_add(&s, kind, word);
    files = selection_files(s, m);
    selection_clear(&s);
    return files;
}

/* Looks for near misses: files that `w` would match if it ignored case or
 * depth. Records one, and the narrowest pattern that matches them all. `known`
 * has the files that the words of the same option already match. */
static void find_missed(struct checked_word *w, const struct manifest *m,
                        const struct bitfield *known)
{
    uint32_t most = 1;

    for (unsigned how = ANY_CASE | ANY_DEPTH; how > 0; how--) {
        char *wider = widen(w->text, how);
        struct bitfield *files = match(m, wider, SELECT_PATTERN);

        bitfield_subtract(files, known);
        if (bitfield_count(files) >= most) {
            const struct manifest_file *f =
                &m->files[bitfield_next_set(files, 0)];

            most = bitfield_count(files);
            free(w->missed);
            w->missed = choice_shown(f, 0, strlen(f->path));
            mem_set_string(&w->wider, wider);
        }
        bitfield_free(files);
        free(wider);
        if (w->missed == NULL) {
            break;
        }
    }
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
        struct bitfield *files = match(m, w->text, SELECT_ONLY);

        w->matches |= bitfield_count(files) > 0;
        choice_add(known[w->is_only], files);
        bitfield_free(files);
    }
    for (size_t i = 0; i < check->count; i++) {
        if (check->words[i].missed == NULL) {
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
                    "%s '%s'."),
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
