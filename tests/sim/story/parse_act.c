/* SPDX-License-Identifier: MIT */
/* parse_act: one line of a story. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "sim/story/story.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/ui/argument.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    DIGITS_MAX = 18,        /* so that a number fits int64_t */
    COUNT_MAX = 1000000000, /* of steps, days or versions */
};

/* ---- Words -------------------------------------------------------------- */

const char *story_read_number(const char *word, int64_t *out)
{
    const size_t digits = strspn(word, "0123456789");

    if (digits == 0 || digits > DIGITS_MAX) {
        return NULL;
    }
    *out = strtoll(word, NULL, 10);
    return word + digits;
}

static bool read_count(const char *word, const char *unit, int64_t *out)
{
    return text_equal(story_read_number(word, out), unit) && *out <= COUNT_MAX;
}

static bool read_time(const char *word, int64_t *ms)
{
    static const struct {
        const char *name;
        int64_t ms;
    } units[] = {{"s", 1000}, {"m", 60000}, {"h", 3600000}, {"d", 86400000}};

    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (read_count(word, units[i].name, ms)) {
            *ms *= units[i].ms;
            return true;
        }
    }
    return false;
}

/* A story must not reach files outside its own directory. */
static bool leaves_directory(const char *word)
{
    return word[0] == '/' || strpbrk(word, "~$%") != NULL ||
           strstr(word, "..") != NULL;
}

static bool read_alternative(const char *list, const char *word, int64_t *index)
{
    for (*index = 0; *list != '\0'; ++*index) {
        const size_t length = strcspn(list, "|");

        if (strlen(word) == length && strncmp(list, word, length) == 0) {
            return true;
        }
        list += length + (list[length] == '|');
    }
    return false;
}

static bool read_word(const char *token, const char *word, int64_t *value)
{
    if (strcmp(token, "NUMBER") == 0) {
        return read_count(word, "", value) && *value > 0;
    }
    if (strcmp(token, "TIME") == 0) {
        return read_time(word, value);
    }
    if (strcmp(token, "VERSION") == 0) {
        return word[0] == 'v' && read_count(word + 1, "", value);
    }
    if (strcmp(token, "PATH") == 0) {
        return word[0] != '\0' && !leaves_directory(word);
    }
    return strcmp(token, "WORD") == 0 || read_alternative(token, word, value);
}

/* ---- Phrases ------------------------------------------------------------ */

void phrase_close(struct phrase *p)
{
    while (p->count > 0) {
        free(p->words[--p->count]);
    }
}

/* Take the words from `*used` on that fit one token of a pattern. */
static bool match_token(const char *token, char *const *words, size_t count,
                        size_t *used, struct phrase *out)
{
    const bool is_optional = token[0] == '[';
    const bool repeats = strstr(token, "...") != NULL;
    char *bare =
        mem_strndup(token + is_optional, strcspn(token + is_optional, "]."));
    const bool is_stored = is_optional || strpbrk(bare, "|AEIOU") != NULL;
    const size_t first = *used;
    int64_t value = 0;

    while (*used < count && (repeats || *used == first) &&
           out->count < STORY_WORDS_MAX &&
           read_word(bare, words[*used], &value)) {
        if (is_stored) {
            out->values[out->count] = value;
            out->words[out->count++] = mem_strdup(words[*used]);
        }
        ++*used;
    }
    if (is_optional && *used == first) {
        out->values[out->count] = 0;
        out->words[out->count++] = NULL;
    }
    free(bare);
    return is_optional || *used > first;
}

/* `*used` tells how far the words fit, also if the result is false. */
static bool match(const struct form *form, char *const *words, size_t count,
                  size_t *used, struct phrase *out)
{
    const char *at = form->pattern;
    bool fits = true;

    *used = 0;
    out->kind = form->kind;
    out->count = 0;
    while (fits && *at != '\0') {
        const size_t length = strcspn(at, " ");
        char *token = mem_strndup(at, length);

        fits = match_token(token, words, count, used, out);
        free(token);
        at += length + (at[length] == ' ');
    }
    if (!fits || *used < count) {
        phrase_close(out);
        return false;
    }
    return true;
}

int phrase_parse(const struct form *forms, const char *text, struct phrase *out,
                 struct err *e)
{
    const struct form *nearest = NULL;
    size_t count, used, most = 0;
    char **words;

    if (lineparse_split(text, &words, &count, e) < 0) {
        return e->code = P2P_EINVAL;
    }
    for (; forms->pattern != NULL && !match(forms, words, count, &used, out);
         forms++) {
        if (used > most) {
            nearest = forms;
            most = used;
        }
    }
    lineparse_free_words(words, count);
    if (forms->pattern != NULL) {
        return 0;
    }
    if (nearest == NULL) {
        return err_set(e, P2P_EINVAL, "'%s' is unknown", text);
    }
    return err_set(e, P2P_EINVAL, "'%s' does not fit '%s'", text,
                   nearest->pattern);
}

/* ---- Commands ----------------------------------------------------------- */

static bool is_outcome(const char *word)
{
    return strcmp(word, "ok") == 0 || strcmp(word, "fails") == 0 ||
           strcmp(word, "any") == 0 ||
           strcmp(err_word(err_from_word(word)), word) == 0;
}

static int parse_outcome(const char *text, struct story_act *a, struct err *e)
{
    static const struct form forms[] = {{0, "WORD [WORD]"}, {0, NULL}};
    struct phrase p;
    char *rest;
    int rv = 0;

    if (phrase_parse(forms, text, &p, e) < 0) {
        return err_set(e, P2P_EINVAL, "'=>' needs OUTCOME [\"TEXT\"]");
    }
    a->outcome = mem_strdup(p.words[0]);
    a->message = mem_strdup(p.words[1]);
    for (rest = p.words[0]; rest != NULL && rv == 0;) {
        const char *word = strsep(&rest, "|");

        if (!is_outcome(word)) {
            rv = err_set(e, P2P_EINVAL, "'%s' is no outcome", word);
        }
    }
    phrase_close(&p);
    return rv;
}

/* Cut "=> OUTCOME" or "&LABEL" off `text`. */
static int parse_ending(char *text, struct story_act *a, struct err *e)
{
    char *arrow = strstr(text, " =>"), *ampersand = strstr(text, " &");

    if (ampersand == NULL || (arrow != NULL && arrow < ampersand)) {
        if (arrow != NULL) {
            *arrow = '\0';
        }
        return parse_outcome(arrow != NULL ? arrow + strlen(" =>") : "ok", a,
                             e);
    }
    *ampersand = '\0';
    a->is_background = true;
    a->label = mem_strdup(ampersand + strlen(" &"));
    if (strchr(a->label, ' ') != NULL || strlen(a->label) >= STORY_LABEL_SIZE) {
        return err_set(e, P2P_EINVAL, "a label is one word of under %d bytes",
                       STORY_LABEL_SIZE);
    }
    return 0;
}

/* On the ":" line an unknown option would pass for a name. */
static int check_words(const struct action *action, const char *text,
                       struct err *e)
{
    struct argument option;
    char **words;
    size_t count;
    int rv = 0;

    if (lineparse_split(text, &words, &count, e) < 0) {
        return e->code = P2P_EINVAL;
    }
    for (size_t i = 0; i < count && rv == 0; i++) {
        if (words[i][0] == '-' &&
            !argument_find_option(action->arguments, words[i], &option)) {
            rv = err_set(e, P2P_EINVAL, "%s has no option %s", words[0],
                         words[i]);
        } else if (leaves_directory(words[i]) ||
                   strstr(words[i], "=/") != NULL) {
            rv = err_set(e, P2P_EINVAL, "'%s' is outside the story's directory",
                         words[i]);
        }
    }
    lineparse_free_words(words, count);
    return rv;
}

/* A story's words have one meaning, so the engine gets no other reading. */
static void drop_other_readings(struct command *c)
{
    mem_set_string(&c->name_as_path, NULL);
    mem_set_string(&c->group_as_path, NULL);
    mem_set_string(&c->path_as_name, NULL);
    mem_set_string(&c->last_word, NULL);
}

static int parse_command(const char *text, struct story_act *a, struct err *e)
{
    struct lineparse p;
    int rv = 0;

    if (lineparse_line(text, STORY_GROUP, &p, e) < 0) {
        return e->code = P2P_EINVAL;
    }
    if (p.action == NULL || p.command->kind >= COMMAND_KIND_COUNT) {
        rv = err_set(e, P2P_EINVAL, "'%s' is no command of the engine", text);
    } else if (check_words(p.action, text, e) < 0) {
        rv = e->code;
    } else if (p.command->group != NULL &&
               strcmp(p.command->group, STORY_GROUP) != 0) {
        rv = err_set(e, P2P_EINVAL, "the group is " STORY_GROUP ", not '%s'",
                     p.command->group);
    } else {
        a->command = command_copy(p.command);
        drop_other_readings(a->command);
    }
    lineparse_close(&p);
    return rv;
}

/* ---- Acts --------------------------------------------------------------- */

static char *after(char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix)
                                                      : NULL;
}

static int add_part(const struct form *forms, const char *text,
                    struct story_act *a, struct err *e)
{
    int rv;

    a->parts = mem_resize(a->parts, a->part_count + 1, sizeof *a->parts);
    rv = phrase_parse(forms, text + strspn(text, " "), &a->parts[a->part_count],
                      e);
    a->part_count += rv == 0;
    return rv;
}

static int parse_changes(char *text, struct story_act *a, struct err *e)
{
    int rv = 0;

    while (text != NULL && rv == 0) {
        rv = add_part(change_forms, strsep(&text, ","), a, e);
    }
    return rv;
}

static int parse_condition(char *text, struct story_act *a, struct err *e)
{
    const char *rest = after(text, "not ");

    a->is_negated = rest != NULL;
    return add_part(condition_forms, rest != NULL ? rest : text, a, e);
}

/* The acts whose words are followed by other phrases. */
static const struct {
    enum act_kind kind;
    const char *prefix;
    int (*parse)(char *text, struct story_act *a, struct err *e);
} compounds[] = {
    {ACT_PUBLISH, "publish ", parse_changes},
    {ACT_KILL_WHEN, "kill when ", parse_condition},
    {ACT_UNTIL, "until ", parse_condition},
    {ACT_EXPECT, "expect ", parse_condition},
};
enum { COMPOUNDS = sizeof compounds / sizeof *compounds };

static int parse_simple(char *text, struct story_act *a, struct err *e)
{
    if (after(text, "await ") != NULL && parse_ending(text, a, e) < 0) {
        return e->code;
    }
    if (a->is_background) {
        return err_set(e, P2P_EINVAL, "only a command may end with '&'");
    }
    if (phrase_parse(act_forms, text, &a->phrase, e) < 0) {
        return e->code;
    }
    if (a->phrase.kind == ACT_AWAIT && a->outcome == NULL) {
        a->outcome = mem_strdup("ok");
    }
    for (size_t i = 0; i < COMPOUNDS; i++) {
        if (compounds[i].kind == a->phrase.kind) {
            return err_set(e, P2P_EINVAL, "'%s' is incomplete", text);
        }
    }
    return 0;
}

/* "alone $ COMMAND" also checks that no other place changes. */
static int parse(char *text, struct story_act *a, struct err *e)
{
    char *command = after(text, "alone $ ");

    a->is_alone = command != NULL;
    command = a->is_alone ? command : after(text, "$ ");
    if (command != NULL) {
        a->phrase.kind = ACT_COMMAND;
        if (parse_ending(command, a, e) < 0) {
            return e->code;
        }
        if (a->is_alone && a->is_background) {
            return err_set(e, P2P_EINVAL, "'alone' must wait for its command");
        }
        return parse_command(command, a, e);
    }
    for (size_t i = 0; i < COMPOUNDS; i++) {
        char *rest = after(text, compounds[i].prefix);

        if (rest != NULL) {
            a->phrase.kind = compounds[i].kind;
            return compounds[i].parse(rest, a, e);
        }
    }
    return parse_simple(text, a, e);
}

int story_act_parse(const char *text, struct story_act *out, struct err *e)
{
    char *copy = mem_strdup(text);
    int rv;

    *out = (struct story_act){0};
    rv = parse(copy, out, e);
    free(copy);
    if (rv < 0) {
        story_act_close(out);
    }
    return rv;
}

void story_act_close(struct story_act *a)
{
    phrase_close(&a->phrase);
    for (size_t i = 0; i < a->part_count; i++) {
        phrase_close(&a->parts[i]);
    }
    free(a->parts);
    command_free(a->command);
    free(a->label);
    free(a->outcome);
    free(a->message);
}
