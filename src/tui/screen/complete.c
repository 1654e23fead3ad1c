/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/complete.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/widget/list.h"
#include "tui/setting/pathname.h"
#include "tui/setting/setting.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/view/views.h"
#include "util/mem.h"
#include "util/spelling.h"

static void add(struct complete *k, const char *word, const char *prefix)
{
    size_t i;

    if (word == NULL || k->count == COMPLETE_MAX ||
        !(k->inside ? list_matches(word, prefix)
                    : strncmp(word, prefix, strlen(prefix)) == 0)) {
        return;
    }
    for (i = 0; i < k->count; i++) {
        if (strcmp(k->words[i], word) == 0) {
            return;
        }
    }
    k->words[k->count++] = mem_strdup(word);
    if (k->common == NULL) {
        k->common = mem_strdup(word);
    } else {
        pathname_keep_common(k->common, word);
    }
}

/* Could the command do anything with this group? */
static bool fits_group(const struct action *a, const struct row_group *g)
{
    return a->roles != 0 ? (a->roles & 1U << g->role) != 0
                         : g->role >= GROUP_READER;
}

static void add_groups(struct complete *k, const struct ui *ui,
                       const char *prefix)
{
    const struct rows *r = model_rows(&ui->model, ROWS_GROUPS);
    size_t i;

    for (i = 0; i < r->count; i++) {
        if (fits_group(k->action, &r->groups[i])) {
            add(k, rows_group_title(&r->groups[i]), prefix);
        }
    }
}

/* Who asks, who is in, or both: what the command is about. `group` is the word
 * before, if that names one. */
static void add_users(struct complete *k, const struct ui *ui,
                      const char *group, const char *prefix)
{
    const struct rows *r = model_rows(&ui->model, ROWS_REQUESTS);
    bool known = model_group(&ui->model, group) != NULL;
    bool asks = (k->action->contexts & ACTION_IN_REQUESTS) != 0;
    bool is_in = (k->action->contexts & ACTION_IN_MEMBERS) != 0;
    size_t i;

    for (i = 0; i < r->count && (asks || !is_in); i++) {
        if (!known || (r->requests[i].group != NULL &&
                       strcmp(r->requests[i].group, group) == 0)) {
            add(k, r->requests[i].user, prefix);
        }
    }
    r = model_rows_of(&ui->model, ROWS_MEMBERS, known ? group : NULL, NULL);
    for (i = 0; i < r->count && (is_in || !asks); i++) {
        add(k, r->members[i].user, prefix);
    }
}

static void add_trackers(struct complete *k, const struct ui *ui,
                         const char *prefix)
{
    const struct rows *r = model_rows(&ui->model, ROWS_TRACKERS);
    size_t i;

    for (i = 0; i < r->count; i++) {
        add(k, r->trackers[i].address, prefix);
    }
}

static void add_files(struct complete *k, const struct ui *ui,
                      const char *prefix)
{
    size_t i;

    for (i = 0; i < ui->main->items.count; i++) {
        if (!main_item_is_directory(&ui->main->items.slots[i])) {
            add(k, ui->main->items.slots[i].name, prefix);
        }
    }
}

static void add_path(struct complete *k, const char *prefix)
{
    struct pathname_list l;
    size_t i;

    pathname_complete(prefix, &l);
    for (i = 0; i < l.count && k->count < COMPLETE_MAX; i++) {
        k->words[k->count++] = l.names[i];
        l.names[i] = NULL;
    }
    if (k->common == NULL) {
        k->common = mem_strdup(l.common);
    } else if (l.common != NULL) {
        pathname_keep_common(k->common, l.common);
    }
    pathname_list_close(&l);
}

static void add_commands(struct complete *k, const char *prefix)
{
    size_t i;

    for (i = 0; i < action_count(); i++) {
        if (action_at(i)->command != NULL) {
            add(k, action_at(i)->command, prefix);
        }
    }
}

static void add_views(struct complete *k, const char *prefix)
{
    const char *name;
    int n = 0;

    for (name = views_name(n); name != NULL; name = views_name(++n)) {
        add(k, name, prefix);
    }
}

static void add_pictures(struct complete *k, const char *prefix)
{
    int n;

    for (n = 0; piecemap_word(n) != NULL; n++) {
        add(k, piecemap_word(n), prefix);
    }
}

static void add_settings(struct complete *k, const char *prefix)
{
    enum setting_id id;

    for (id = 0; id < SETTING_COUNT; id++) {
        add(k, setting_at(id)->key, prefix);
    }
}

static void add_choices(struct complete *k, enum setting_id id,
                        const char *prefix)
{
    const struct setting_choice *c;

    for (c = setting_at(id)->choices; c != NULL && c->word != NULL; c++) {
        add(k, c->word, prefix);
    }
}

/* Values of the setting that the word before names. */
static void add_values(struct complete *k, const char *key, const char *prefix)
{
    enum setting_id id = setting_find(key);

    if (id == SETTING_COUNT) {
        return;
    }
    add_choices(k, id, prefix);
    if (setting_at(id)->type == SETTING_BOOL) {
        add(k, "on", prefix);
        add(k, "off", prefix);
    } else if (setting_at(id)->type == SETTING_PATH) {
        add_path(k, prefix);
    }
}

/* Proposals for one place of the argument text, "GROUP" or "TO"; `before` is
 * the word before. */
static void add_kind(struct complete *k, const struct ui *ui, const char *name,
                     const char *before, const char *prefix)
{
    /* "join" takes a group as well. */
    if (strcmp(name, "GROUP") == 0 || strcmp(name, "INVITATION") == 0) {
        add_groups(k, ui, prefix);
    } else if (strcmp(name, "USER") == 0) {
        add_users(k, ui, before, prefix);
    } else if (strcmp(name, "FILE") == 0) {
        add_files(k, ui, prefix);
    } else if (strcmp(name, "HOST:PORT") == 0) {
        add_trackers(k, ui, prefix);
    } else if (strcmp(name, "ROLE") == 0) {
        if (k->action->kind == COMMAND_SET_ROLE) {
            add(k, "admin", prefix);
            add(k, "owner", prefix);
        }
        add(k, "member", prefix);
        add(k, "reader", prefix);
    } else if (strcmp(name, "VIEW") == 0) {
        add_views(k, prefix);
    } else if (strcmp(name, "PICTURE") == 0) {
        add_pictures(k, prefix);
    } else if (strcmp(name, "KEY") == 0) {
        add_settings(k, prefix);
    } else if (strcmp(name, "VALUE") == 0) {
        add_values(k, before, prefix);
    } else if (strcmp(name, "THEME") == 0) {
        add_choices(k, SETTING_THEME, prefix);
    } else if (strcmp(name, "COMMAND") == 0) {
        add_commands(k, prefix);
    } else if (name[0] == '-' && prefix[0] == '-') {
        add(k, name, prefix);
    } else if (strcmp(name, "PATH") == 0 || strcmp(name, "TO") == 0 ||
               strcmp(name, "DIRECTORY") == 0 || strcmp(name, "DATA") == 0) {
        add_path(k, prefix);
    }
}

/* Word number `index` of the arguments may stand for that place or, where
 * places before may be left out, for a later one. */
static void add_arguments(struct complete *k, const struct ui *ui, size_t index,
                          const char *before, const char *prefix)
{
    struct argument g;
    size_t place, skipped = 0;

    for (place = 0; argument_at(k->action->arguments, place, &g); place++) {
        if (g.value[0] != '\0' && strcmp(before, g.name) == 0) {
            add_kind(k, ui, g.value, before, prefix);
        } else if (g.name[0] == '-' ||
                   (place >= index && place <= index + skipped)) {
            size_t count = k->count;

            add_kind(k, ui, g.name, before, prefix);
            if (count == 0 && k->count > 0) {
                memcpy(k->place, g.name, sizeof(k->place));
            }
        }
        skipped += g.optional && place <= index + skipped ? 1 : 0;
    }
}

bool complete_place(const struct ui *ui, const struct action *a, size_t n,
                    struct complete *out)
{
    struct argument g;

    if (!argument_at(a->arguments, n, &g)) {
        return false;
    }
    memset(out, 0, sizeof(*out));
    out->action = a;
    add_kind(out, ui, g.name, "", "");
    memcpy(out->place, g.name, sizeof(out->place));
    return true;
}

/* The same, where every proposal keeps its help text. */
static void add_command_names(struct complete *k, const char *typed)
{
    char *prefix = mem_strdup(typed);
    const struct action *a;
    size_t n;

    for (char *at = prefix; *at != '\0'; at++) {
        *at = spelling_lower(*at);
    }
    for (n = 0; n < COMPLETE_MAX; n++) {
        a = action_complete(prefix, n);
        if (a == NULL) {
            break;
        }
        k->commands[n] = a;
        k->count++;
        if (strncmp(a->command, prefix, strlen(prefix)) != 0) {
            continue; /* found by an alias: only shown */
        }
        if (k->common == NULL) {
            k->common = mem_strdup(a->command);
        } else {
            pathname_keep_common(k->common, a->command);
        }
    }
    /* What is the only one is meant, wherever the letters are in it. */
    if (k->common == NULL && k->count == 1) {
        k->common = mem_strdup(k->commands[0]->command);
    }
    free(prefix);
}

/* "tracker a": the second word belongs to the name of a command. */
static bool is_part_of_name(const char *line)
{
    size_t i, length = strlen(line);

    for (i = 0; strchr(line, ' ') != NULL && i < action_count(); i++) {
        const char *command = action_at(i)->command;

        if (command != NULL && strncasecmp(command, line, length) == 0 &&
            strlen(command) > length) {
            return true;
        }
    }
    return false;
}

void complete_line(const struct ui *ui, const char *line, struct complete *out)
{
    char **words = NULL;
    size_t count = 0, used, length = strlen(line);
    bool fresh = length == 0 || line[length - 1] == ' ';
    const char *prefix;

    memset(out, 0, sizeof(*out));
    if (lineparse_split(line, &words, &count, NULL) < 0) {
        return; /* an open quote: what was meant is not clear */
    }
    prefix = fresh || count == 0 ? "" : words[count - 1];
    out->kept = fresh ? length : length - strlen(prefix);
    if (is_part_of_name(line)) {
        out->kept = 0;
        add_command_names(out, line);
    } else if (count == 0 || (count == 1 && !fresh)) {
        add_command_names(out, prefix);
    } else {
        out->action = action_find_words(words, count, &used);
        /* A quoted word is as long as it looks only without its quotes. */
        if (out->action != NULL && strcmp(line + out->kept, prefix) == 0) {
            size_t index = count - (fresh ? 0 : 1);

            add_arguments(out, ui, index - used, words[index - 1], prefix);
            if (out->count == 0 && prefix[0] != '\0') {
                out->inside = true;
                add_arguments(out, ui, index - used, words[index - 1], prefix);
            }
        }
    }
    lineparse_free_words(words, count);
}

void complete_close(struct complete *k)
{
    size_t i;

    for (i = 0; i < k->count; i++) {
        free(k->words[i]);
    }
    free(k->common);
    memset(k, 0, sizeof(*k));
}

char *complete_apply(const struct complete *k, const char *line)
{
    const char *typed = line + k->kept;
    size_t length;
    char *quoted, *result;
    bool whole, folder;

    if (k->common == NULL) {
        return NULL;
    }
    whole = k->count == 1;
    if (k->inside && !whole) {
        return NULL; /* what they have in common need not have the word */
    }
    length = strlen(k->common);
    folder = length > 0 && k->common[length - 1] == '/';
    quoted = k->action == NULL ? mem_strdup(k->common) /* may have a blank */
                               : pathname_quote(k->common);
    if (!whole && strcmp(quoted, k->common) != 0) {
        free(quoted);
        return NULL; /* half a quoted name would be hard to go on with */
    }
    result = mem_printf("%.*s%s%s", (int)k->kept, line, quoted,
                        whole && !folder ? " " : "");
    if (strcmp(k->common, typed) == 0 && !whole) {
        free(result);
        result = NULL;
    }
    free(quoted);
    return result;
}

char *complete_choose(const struct complete *k, const char *line, size_t n)
{
    char *quoted, *result;

    if (n >= k->count) {
        return NULL;
    }
    if (k->action == NULL) {
        return mem_printf("%s ", k->commands[n]->command);
    }
    quoted = pathname_quote(k->words[n]);
    result = mem_printf("%.*s%s ", (int)k->kept, line, quoted);
    free(quoted);
    return result;
}
