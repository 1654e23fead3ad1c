/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/command/action.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

enum { ACTION_NEAR = 3 /* most edits a mistyped command may need */ };

static const struct action_rows *const files[] = {
    &action_account, &action_group, &action_file, &action_version, &action_link,
    &action_news,    &action_speed, &action_view, &action_cluster, &action_help,
};

size_t action_count(void)
{
    size_t count = 0, i;

    for (i = 0; i < sizeof files / sizeof files[0]; i++) {
        count += files[i]->count;
    }
    return count;
}

const struct action *action_at(size_t n)
{
    size_t i = 0;

    while (n >= files[i]->count) {
        n -= files[i++]->count;
    }
    return &files[i]->rows[n];
}

/* Walk words separated by blanks. Returns the next word's start or NULL. */
static const char *next_word(const char **rest, size_t *length)
{
    const char *word;

    if (*rest == NULL) {
        return NULL;
    }
    word = *rest + strspn(*rest, " ");
    *length = strcspn(word, " ");
    *rest = word + *length;
    return *length > 0 ? word : NULL;
}

static bool has_word(const char *words, const char *wanted)
{
    size_t length;
    const char *word = next_word(&words, &length);

    while (word != NULL) {
        if (length == strlen(wanted) && memcmp(word, wanted, length) == 0) {
            return true;
        }
        word = next_word(&words, &length);
    }
    return false;
}

const struct action *action_find_command(const char *word)
{
    const struct action *found = NULL;
    char *lower = mem_strdup(word);

    for (char *at = lower; *at != '\0'; at++) {
        *at = spelling_lower(*at);
    }
    for (size_t i = 0; i < action_count() && found == NULL; i++) {
        const struct action *a = action_at(i);

        if (a->command != NULL &&
            (strcmp(a->command, lower) == 0 || has_word(a->aliases, lower))) {
            found = a;
        }
    }
    mem_free_secret(lower); /* its second word may be a password */
    return found;
}

const struct action *action_find_words(char *const *words, size_t count,
                                       size_t *used)
{
    const struct action *a = NULL;
    char *two;

    *used = 2;
    if (count >= 2) {
        two = mem_printf("%s %s", words[0], words[1]);
        a = action_find_command(two);
        free(two);
    }
    if (a == NULL && count >= 1) {
        *used = 1;
        a = action_find_command(words[0]);
    }
    *used = a != NULL ? *used : 0;
    return a;
}

const struct action *action_find(const char *id)
{
    size_t i;

    for (i = 0; i < action_count(); i++) {
        if (strcmp(action_at(i)->id, id) == 0) {
            return action_at(i);
        }
    }
    return NULL;
}

const struct action *action_for_kind(enum command_kind kind)
{
    size_t i;

    for (i = 0; i < action_count(); i++) {
        if (action_at(i)->kind == kind) {
            return action_at(i);
        }
    }
    return NULL;
}

const struct action *action_for_key(const char *key, unsigned context)
{
    const struct action *anywhere = NULL;

    /* Each frame asks for many keys, so the cheap test comes first. */
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        const struct action *end = files[i]->rows + files[i]->count;

        for (const struct action *a = files[i]->rows; a < end; a++) {
            if (a->contexts == ACTION_ANYWHERE) {
                if (anywhere == NULL && has_word(a->key, key)) {
                    anywhere = a;
                }
            } else if ((a->contexts & context) != 0 && has_word(a->key, key)) {
                return a;
            }
        }
    }
    return anywhere;
}

const char *action_short_name(const struct action *a, char out[ACTION_NAME])
{
    const char *rest = a->aliases, *word;
    size_t length;

    snprintf(out, ACTION_NAME, "%s", a->command);
    while ((word = next_word(&rest, &length)) != NULL) {
        if (length > 1 && length < strlen(out)) { /* "?" is no name */
            snprintf(out, ACTION_NAME, "%.*s", (int)length, word);
        }
    }
    return out;
}

/* The command that other programs call `word`, or NULL. */
static const struct action *find_synonym(const char *word)
{
    /* clang-format off */
    static const char *const synonyms[][2] = {
        {"send", "share"}, {"upload", "share"}, {"put", "share"},
        {"add", "share"}, {"push", "share"}, {"publish", "share"},
        {"receive", "get"}, {"recv", "get"}, {"fetch", "get"}, {"pull", "get"},
        {"list", "ls"}, {"dir", "ls"}, {"transfers", "downloads"},
        {"sync", "follow"}, {"unpause", "resume"}, {"continue", "resume"},
        {"signup", "register"}, {"sign_up", "register"},
        {"adduser", "register"}, {"add_user", "register"},
        {"signin", "login"}, {"sign_in", "login"},
        {"kick", "remove_member"}, {"ban", "remove_member"},
        {"cancel", "remove"}, {"abort", "remove"},
    };
    /* clang-format on */

    for (size_t i = 0; i < sizeof synonyms / sizeof synonyms[0]; i++) {
        if (spelling_is(word, synonyms[i][0])) {
            return action_find_command(synonyms[i][1]);
        }
    }
    return NULL;
}

const struct action *action_nearest(const char *word)
{
    const struct action *nearest = find_synonym(word);
    size_t limit =
        strlen(word) / 2 < ACTION_NEAR ? strlen(word) / 2 : ACTION_NEAR;
    size_t best = nearest != NULL ? 0 : limit + 1, d, i;
    char name[ACTION_NAME];

    for (i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);

        if (a->command == NULL) {
            continue;
        }
        d = MIN(spelling_distance(word, a->command),
                spelling_distance(word, action_short_name(a, name)));
        if (strstr(a->command, word) != NULL && d > limit) {
            d = limit;
        }
        if (d < best) {
            best = d;
            nearest = a;
        }
    }
    return nearest;
}

static bool begins(const char *words, const char *prefix)
{
    size_t length;
    const char *word = next_word(&words, &length);

    while (word != NULL) {
        if (length >= strlen(prefix) &&
            memcmp(word, prefix, strlen(prefix)) == 0) {
            return true;
        }
        word = next_word(&words, &length);
    }
    return false;
}

static bool has_beginning(const struct action *a, const char *typed)
{
    return strncmp(a->command, typed, strlen(typed)) == 0 ||
           begins(a->aliases, typed);
}

/* One letter is in nearly every name. */
static bool has_inside(const struct action *a, const char *typed)
{
    return typed[0] != '\0' && typed[1] != '\0' && !has_beginning(a, typed) &&
           strstr(a->command, typed) != NULL;
}

const struct action *action_complete(const char *typed, size_t n)
{
    size_t i;

    for (i = 0; i < 2 * action_count(); i++) {
        const struct action *a = action_at(i % action_count());

        if (a->command == NULL ||
            !(i < action_count() ? has_beginning(a, typed)
                                 : has_inside(a, typed))) {
            continue;
        }
        if (n == 0) {
            return a;
        }
        n--;
    }
    return NULL;
}

const char *action_menu_title(enum action_menu menu)
{
    static const char *const titles[ACTION_MENU_COUNT] = {
        [ACTION_MENU_ACCOUNT] = NC_("menu", "Account"),
        [ACTION_MENU_GROUP] = NC_("menu", "Group"),
        [ACTION_MENU_FILE] = NC_("menu", "File"),
        [ACTION_MENU_TRANSFER] = NC_("menu", "Transfer"),
        [ACTION_MENU_VIEW] = NC_("menu", "View"),
        [ACTION_MENU_CLUSTER] = NC_("menu", "Network"),
        [ACTION_MENU_HELP] = NC_("menu", "Help"),
    };

    /* TRANSLATORS: where letters do not begin the words, "Account(A)" names the
     * letter of a menu. */
    return menu == ACTION_MENU_NONE ? "" : intl_in_context(titles[menu]);
}
