/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/command/lineparse.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "msgq/command.h"
#include "tui/command/action.h"
#include "tui/setting/pathname.h"
#include "tui/ui/argument.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/speed.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "util/units.h"

enum {
    FIELDS_MAX = 6, /* names in the longest argument text, and some */
    COUNT_DIGITS = 9,
    PIECE_SIZE_MIN = 16384,
};

/* ---- Words ------------------------------------------------------------- */

/* Bytes of the separator that `at` begins with. Names may have wide blanks, so
 * those separate only in a line that is not understood otherwise. */
static size_t separator(const char *at, bool is_wide)
{
    return is_wide ? spelling_blank(at) : *at == ' ' || *at == '\t';
}

static const char *skip_separators(const char *at, bool is_wide)
{
    while (separator(at, is_wide) > 0) {
        at += separator(at, is_wide);
    }
    return at;
}

/* A word in typographic quotes, if it needs quotes or is a path. Otherwise they
 * may be part of a name. */
static bool take_quotation(const char **at, char *out)
{
    struct spelling_quotation q = spelling_quotation(*at, "");
    size_t length = q.length - q.opening - q.closing;
    const char *inner = *at + q.opening;

    if (q.opening < 2 ||
        (memchr(inner, ' ', length) == NULL && strchr("/~$", *inner) == NULL)) {
        return false;
    }
    memcpy(out, inner, length);
    out[length] = '\0';
    *at += q.length;
    return true;
}

/* One word from *at into `out`; false for a quote that is not closed. */
static bool take_word(const char **at, bool is_wide, char *out)
{
    const char *p = *at;
    char quote = '\0';

    while (*p != '\0' && (quote != '\0' || separator(p, is_wide) == 0)) {
        if (*p == '\\' && quote != '\'' && p[1] != '\0') {
            p++;
            *out++ = *p++;
        } else if (quote == '\0' && (*p == '"' || *p == '\'')) {
            quote = *p++;
        } else if (quote != '\0' && *p == quote) {
            quote = '\0';
            p++;
        } else {
            *out++ = *p++;
        }
    }
    *out = '\0';
    *at = p;
    return quote == '\0';
}

static int split(const char *line, bool is_wide, char ***words, size_t *count,
                 struct err *e)
{
    char **list = mem_calloc(LINEPARSE_WORDS_MAX, sizeof *list);
    size_t room = strlen(line) + 1;
    char *word = mem_calloc(room, 1);
    size_t n = 0;
    int rv = 0;

    if (strlen(line) > LINEPARSE_LINE_MAX) {
        rv = err_set(
            e, P2P_ETOOBIG,
            _("the line is too long: a command has at most %d bytes; split it"),
            LINEPARSE_LINE_MAX);
    }
    line = skip_separators(line, is_wide);
    while (rv == 0 && *line != '\0') {
        if (n == LINEPARSE_WORDS_MAX) {
            rv =
                err_set(e, P2P_ETOOBIG,
                        _("too many words: a command has at most %d; split it"),
                        LINEPARSE_WORDS_MAX);
        } else if (!take_quotation(&line, word) &&
                   !take_word(&line, is_wide, word)) {
            rv = err_set(e, P2P_EUSAGE, _("a quote is not closed"));
        } else {
            list[n++] = mem_strdup(word);
            line = skip_separators(line, is_wide);
        }
    }
    mem_wipe(word, room); /* every word was in it, passwords too */
    free(word);
    if (rv != 0) {
        lineparse_free_words(list, n);
        return rv;
    }
    *words = list;
    *count = n;
    return 0;
}

int lineparse_split(const char *line, char ***words, size_t *count,
                    struct err *e)
{
    return split(line, false, words, count, e);
}

void lineparse_free_words(char **words, size_t count)
{
    size_t i;

    for (i = 0; i < count; i++) {
        mem_free_secret(words[i]); /* it may have been a password */
    }
    free(words);
}

/* ---- Fields ------------------------------------------------------------ */

static int usage(const struct lineparse *p, struct err *e)
{
    const struct action *a = p->action;
    char name[ACTION_NAME];

    return err_set(e, P2P_EUSAGE, _("usage: %s%s%s"),
                   p->is_literal ? action_short_name(a, name) : a->command,
                   a->arguments[0] != '\0' ? " " : "", a->arguments);
}

static int set_number(struct command *c, const char *name, const char *word,
                      struct err *e)
{
    uint64_t value;
    int rv = units_read_size(word, &value, e);

    if (units_is_ambiguous(word)) {
        return P2P_EUSAGE;
    }
    if (rv < 0 && strcmp(name, "PIECE_SIZE") == 0) {
        return err_set(
            e, P2P_EUSAGE,
            _("'%s' is no piece size; put a name with spaces in quotes"), word);
    }
    if (rv < 0 || value > INT64_MAX) {
        return err_set(e, P2P_EUSAGE, _("%s must be a number, not '%s'"), name,
                       word);
    }
    *(strcmp(name, "SIZE") == 0 ? &c->bytes : &c->number) = (int64_t)value;
    if (c->kind == COMMAND_FOLLOW && value == 0) {
        c->options |= COMMAND_OPTION_OFF;
    }
    return 0;
}

/* The number that `word` begins with, and what follows; 0: none that counts. */
static int64_t read_count(const char *word, const char **rest)
{
    size_t digits = strspn(word, "0123456789");

    *rest = word + digits;
    return digits > COUNT_DIGITS || digits == 0 ? 0 : strtoll(word, NULL, 10);
}

static int set_count(struct command *c, const char *word, struct err *e)
{
    const char *rest;

    c->number = read_count(word, &rest);
    if (c->number == 0 || *rest != '\0') {
        return err_set(e, P2P_EUSAGE,
                       _("N must be a number from 1 on, not '%s'"), word);
    }
    return 0;
}

static int set_time(struct command *c, const char *word, struct err *e)
{
    static const char units[] = "smhdw";
    static const int seconds[] = {1, 60, 3600, 86400, 7 * 86400};
    const char *rest;
    int64_t count = read_count(word, &rest);
    const char *unit = strlen(rest) == 1 ? strchr(units, *rest) : NULL;

    if (count == 0 || unit == NULL) {
        return err_set(e, P2P_EUSAGE,
                       _("TIME must be like 30m, 12h or 7d, not '%s'"), word);
    }
    c->seconds = count * seconds[unit - units];
    return 0;
}

static int set_rate(struct command *c, const char *word, struct err *e)
{
    struct speed speed = {0};
    int rv = speed_parse_rate(word, &speed, e);

    c->number = (int64_t)speed.rate;
    return rv;
}

/* Where numbers take the text, the role is a bit. */
static bool is_role_bit(const struct action *a, const char *name)
{
    return a->kind == COMMAND_ACCEPT_REQUEST && strcmp(name, "ROLE") == 0;
}

static int set_role_bit(struct command *c, const char *word, struct err *e)
{
    int role = group_role_from_word(word);

    if (role != GROUP_READER && role != GROUP_MEMBER) {
        return err_set(e, P2P_EUSAGE, _("ROLE must be member or reader"));
    }
    c->options = role == GROUP_READER ? COMMAND_OPTION_AS_READER : 0;
    return 0;
}

/* Words in place of numbers are most likely a password. */
static bool is_secret(const char *name, const char *word)
{
    return strstr(name, "PASSWORD") != NULL || strcmp(name, "WORD") == 0 ||
           (strcmp(name, "NUMBERS") == 0 &&
            word[strspn(word, "0123456789 ")] != '\0') ||
           argument_is_invitation(word);
}

/* The line is not repeated: errors are logged. */
static int misplaced(struct err *e)
{
    return err_set(e, P2P_EUSAGE,
                   _("this is an invitation; type 'join' in front of it"));
}

/* "--only" and "--exclude" may be given many times, and travel as lines. */
static void add_line(char **lines, const char *word, bool is_literal)
{
    char *before = *lines, *standin = NULL;

    if (strchr(word, '\n') != NULL && is_literal) {
        name_escape_paths(&word, 1, 1, &standin);
        word = standin != NULL ? standin : word;
    }
    *lines =
        before != NULL ? mem_printf("%s\n%s", before, word) : mem_strdup(word);
    free(standin);
    free(before);
}

static int set_field(struct lineparse *p, const char *name, const char *word,
                     struct err *e)
{
    struct command *c = p->command;
    char **field = argument_field(c, name);

    if (!text_is_utf8(word, strlen(word)) && !argument_is_path(name) &&
        strcmp(name, "FILE") != 0 && strcmp(name, "INSIDE") != 0 &&
        field != &c->exclude) {
        return err_set(e, P2P_EUSAGE, _("%s is not valid UTF-8"), name);
    }
    /* An unset "$path" must not mean the whole directory. */
    if (p->is_literal && word[0] == '\0' && argument_is_path(name)) {
        return err_set(e, P2P_EUSAGE, _("%s is empty"), name);
    }
    if ((field == &c->group || field == &c->user) &&
        c->kind != COMMAND_UNLINK && argument_is_invitation(word)) {
        return misplaced(e); /* names go to the tracker */
    }
    if (field == &c->group && strncmp(word, "--", 2) == 0 &&
        c->kind == COMMAND_CREATE_GROUP) {
        return usage(p, e);
    }
    if (field == NULL) {
        return strcmp(name, "N") == 0      ? set_count(c, word, e)
               : strcmp(name, "RATE") == 0 ? set_rate(c, word, e)
               : strcmp(name, "TIME") == 0 ? set_time(c, word, e)
                                           : set_number(c, name, word, e);
    }
    if (field == &c->only || field == &c->exclude) {
        add_line(field, word, p->is_literal);
        return 0;
    }
    if (is_role_bit(p->action, name)) {
        return set_role_bit(c, word, e);
    }
    p->had_secret |= is_secret(name, word);
    (p->is_literal ? argument_set_literal : argument_set)(c, name, word);
    return 0;
}

char *lineparse_join(char *const *words, size_t count)
{
    char *text = mem_strdup("");

    for (size_t i = 0; i < count; i++) {
        char *longer = mem_printf("%s%s%s", text, i > 0 ? " " : "", words[i]);

        mem_free_secret(text);
        text = longer;
    }
    return text;
}

/* ".hidden" and "~x" may be names of items: a place has a slash, or is one of
 * the words that can be nothing else. */
static bool is_place(const struct lineparse *p, const char *word)
{
    return strchr(word, '/') != NULL || strcmp(word, ".") == 0 ||
           strcmp(word, "..") == 0 ||
           (!p->is_literal &&
            (strcmp(word, "~") == 0 || strcmp(word, "$HOME") == 0 ||
             strcmp(word, "${HOME}") == 0));
}

/* "alice/IMG_0001.JPG" may be a file, too. */
static bool is_surely_place(const struct lineparse *p, const char *word)
{
    const char *slash = strchr(word, '/');

    return is_place(p, word) &&
           (slash == NULL || strchr("/.~$", word[0]) != NULL ||
            slash[1] == '\0' || strchr(slash + 1, '/') != NULL);
}

/* "download FILE ./there/" and "import PATH ./there/" leave the group out. */
static bool skips_group(const struct lineparse *p,
                        const struct argument *fields, size_t field_count,
                        char **words, size_t count)
{
    return field_count == 3 && count == 2 &&
           ((strcmp(fields[2].name, "TO") == 0 &&
             is_surely_place(p, words[1])) ||
            (strcmp(fields[2].name, "DATA") == 0 && is_place(p, words[1])));
}

static char *as_path(const struct lineparse *p, const char *word)
{
    return p->is_literal ? pathname_literal(word) : pathname_absolute(word);
}

/* Only the engine knows if two words of `get` are GROUP FILE or FILE TO. */
static void note_other_meaning(struct lineparse *p, char **words, size_t count)
{
    if (!argument_has(p->action->arguments, "TO") || count != 2) {
        return;
    }
    if (is_surely_place(p, words[1])) {
        p->command->path_as_name = mem_strdup(words[1]);
    } else {
        p->command->group_as_path = as_path(p, words[0]);
    }
}

/* "get a.jpg b.jpg" may have been meant to download both. */
static void note_last_word(struct lineparse *p, char **words, size_t count)
{
    const char *word;
    bool is_only_path;

    if (p->command->kind != COMMAND_DOWNLOAD_FILE || count < 2 || count > 3 ||
        words[count - 1][0] == '\0') {
        return;
    }
    word = words[count - 1];
    is_only_path = is_place(p, word) && (strchr("/.~$", word[0]) != NULL ||
                                         word[strlen(word) - 1] == '/');
    if (!is_only_path) {
        p->command->last_word = mem_strdup(word);
    }
}

static size_t count_required(const struct argument *fields, size_t count)
{
    size_t n = 0, i;

    for (i = 0; i < count; i++) {
        n += fields[i].optional ? 0 : 1;
    }
    return n;
}

static size_t read_arguments(const struct action *a, struct argument *out)
{
    size_t n = 0;

    /* Options have no place of their own. */
    while (n < FIELDS_MAX && argument_at(a->arguments, n, &out[n]) &&
           out[n].name[0] != '-') {
        n++;
    }
    return n;
}

static int fill(struct lineparse *p, char **words, size_t count, struct err *e)
{
    struct argument fields[FIELDS_MAX];
    size_t field_count = read_arguments(p->action, fields);
    size_t required = count_required(fields, field_count);
    size_t spare, i, used = 0;
    char *rest;
    int rv = 0;

    if (count < required) {
        return usage(p, e);
    }
    spare = count - required;
    for (i = 0; i < field_count && rv == 0; i++) {
        if (strcmp(fields[i].name, "GROUP") == 0 &&
            skips_group(p, fields, field_count, words, count)) {
            continue;
        }
        if (fields[i].optional && spare == 0) {
            continue;
        }
        if (is_role_bit(p->action, fields[i].name) &&
            group_role_from_word(words[used]) < 0) {
            continue;
        }
        spare -= fields[i].optional ? 1 : 0;
        assert(used < count);
        if (fields[i].rest) {
            rest = lineparse_join(words + used, count - used);
            rv = set_field(p, fields[i].name, rest, e);
            free(rest);
            used = count;
        } else {
            rv = set_field(p, fields[i].name, words[used++], e);
        }
    }
    return rv == 0 && used < count ? usage(p, e) : rv;
}

/* ---- Options ----------------------------------------------------------- */

/* The command has 0 for the usual one. */
static int set_quota(struct command *c, const char *word, struct err *e)
{
    int rv = set_number(c, "SIZE", word, e);

    return rv == 0 && c->bytes == 0
               ? err_set(e, P2P_EUSAGE, _("SIZE must be more than 0"))
               : rv;
}

/* `*at` moves to the option's value, if that is the next word. */
static int take_option(struct lineparse *p, const struct argument *option,
                       char **words, size_t count, size_t *at, struct err *e)
{
    const char *equals = strchr(words[*at], '=');

    if (option->value[0] == '\0' || option->value_is_optional) {
        argument_set_flag(p->command, option->name);
        p->command->with_code |= strcmp(option->name, "--qr") == 0;
        return equals != NULL ? set_quota(p->command, equals + 1, e) : 0;
    }
    if (equals == NULL && *at + 1 == count) {
        return usage(p, e);
    }
    return set_field(p, option->value,
                     equals != NULL ? equals + 1 : words[++*at], e);
}

/* The word is not repeated where it may be a password. */
static int refuse_option(const struct lineparse *p, const char *word,
                         struct err *e)
{
    char *safe = text_safe_string(
        strstr(p->action->arguments, "PASSWORD") != NULL ? "-..." : word);
    char name[ACTION_NAME];

    err_set(e, P2P_EUSAGE,
            _("%s has no option %s; put '--' before a word that begins with "
              "a dash"),
            action_short_name(p->action, name), safe);
    free(safe);
    return P2P_EUSAGE;
}

/* A group may be called "2026". */
static bool is_piece_size(const char *word)
{
    uint64_t size;

    return units_read_size(word, &size, NULL) == 0 && size >= PIECE_SIZE_MIN &&
           (size & (size - 1)) == 0;
}

int lineparse_add_path(struct lineparse *p, const char *word, struct err *e)
{
    char *first = p->command->path;
    int rv;

    if (p->command->as != NULL) {
        return err_set(e, P2P_EUSAGE, _("--as takes only one PATH"));
    }
    p->command->path = NULL;
    rv = set_field(p, "PATH", word, e);
    p->paths = mem_resize(p->paths, p->path_count + 1, sizeof *p->paths);
    p->paths[p->path_count++] = p->command->path;
    p->command->path = first;
    p->command->options |= COMMAND_OPTION_SEVERAL;
    return rv;
}

static void read_name_as_path(struct lineparse *p)
{
    free(p->command->name_as_path);
    p->command->name_as_path = as_path(p, p->command->name);
    command_trim_name(p->command);
}

bool lineparse_next_path(struct lineparse *p)
{
    if (p->next_path >= p->path_count) {
        return false;
    }
    if (p->command->kind == COMMAND_UPLOAD_FILE) {
        mem_set_string(&p->command->path, p->paths[p->next_path++]);
    } else {
        mem_set_string(&p->command->group_as_path, NULL);
        mem_set_string(&p->command->last_word, NULL);
        mem_set_string(&p->command->name, p->paths[p->next_path++]);
        read_name_as_path(p);
    }
    return true;
}

static bool may_be_group(const char *word)
{
    return text_is_utf8(word, strlen(word));
}

/* "share PATH... [GROUP]", as for cp. */
static int fill_paths(struct lineparse *p, char **words, size_t count,
                      struct err *e)
{
    char *ends[] = {words[0], words[count - 1]};
    const bool has_group = may_be_group(ends[1]);
    int rv = fill(p, ends, 1 + has_group, e);

    for (size_t i = 1; i < count - has_group && rv == 0; i++) {
        rv = lineparse_add_path(p, words[i], e);
    }
    return rv;
}

/* "get [GROUP] FILE FILE... DIRECTORY/". The first word counts as the group
 * until the engine knows better. */
static int fill_items(struct lineparse *p, char **words, size_t count,
                      struct err *e)
{
    const char *to = words[count - 1];
    struct stat status;
    int rv = 0;

    if (may_be_group(words[0])) {
        rv = set_field(p, "GROUP", words[p->next_path++], e);
        p->command->group_as_path = as_path(p, words[0]);
    }
    p->command->name = mem_strdup(words[p->next_path++]);
    if (rv == 0) {
        rv = set_field(p, "TO", to, e);
    }
    if (rv == 0 && (to[strlen(to) - 1] == '/' ||
                    (stat(to, &status) == 0 && S_ISDIR(status.st_mode)))) {
        p->paths = mem_calloc(count, sizeof *p->paths);
        for (; p->path_count < count - 1; p->path_count++) {
            p->paths[p->path_count] = mem_strdup(words[p->path_count]);
        }
    } else if (rv == 0 && p->next_path < count - 1) {
        rv = err_set(e, P2P_EUSAGE,
                     _("to download several items, end with a directory and "
                       "a slash, such as ./"));
    }
    return rv;
}

static int fill_places(struct lineparse *p, char **words, size_t count,
                       struct err *e)
{
    note_last_word(p, words, count);
    if (p->is_literal && p->command->kind == COMMAND_UPLOAD_FILE &&
        (count > 3 || (count == 3 && !is_piece_size(words[2])) ||
         (count == 2 && !may_be_group(words[1])))) {
        return fill_paths(p, words, count, e);
    }
    if (p->is_literal && p->command->kind == COMMAND_DOWNLOAD_FILE &&
        count > 2) {
        return fill_items(p, words, count, e);
    }
    note_other_meaning(p, words, count);
    return fill(p, words, count, e);
}

/* The options are taken, and `group` and the other words fill the places. */
static int fill_with_options(struct lineparse *p, char **words, size_t count,
                             const char *group, struct err *e)
{
    char **others = mem_calloc(count + 1, sizeof *others);
    char *first = mem_strdup(group);
    size_t left = group != NULL;
    struct argument option;
    bool takes_options = true;
    int rv = 0;

    others[0] = first;
    for (size_t i = 0; i < count && rv == 0; i++) {
        if (takes_options &&
            argument_find_option(p->action->arguments, words[i], &option)) {
            rv = take_option(p, &option, words, count, &i, e);
        } else if (!takes_options || !p->is_literal || words[i][0] != '-') {
            others[left++] = words[i];
        } else if (strcmp(words[i], "--") == 0) {
            takes_options = false;
        } else {
            rv = refuse_option(p, words[i], e);
        }
    }
    rv = rv < 0 ? rv : fill_places(p, others, left, e);
    free(first);
    free(others);
    return rv;
}

/* The version that words[i] may give, or NULL. */
static const char *version_in(const struct action *a, char **words, size_t i)
{
    static const char option[] = "--version=";
    const char *before = i > 0 ? words[i - 1] : NULL;

    if (!argument_has(a->arguments, "--version")) {
        return argument_has(a->arguments, "VERSION") && before != NULL &&
                       strcmp(before, "--only") != 0
                   ? words[i]
                   : NULL;
    }
    if (strncmp(words[i], option, strlen(option)) == 0) {
        return words[i] + strlen(option);
    }
    return text_equal(before, "--version") ? words[i] : NULL;
}

/* Appends words[1] to words[0], if that is a time from `offset` on. */
static bool join_next(char **words, size_t count, size_t offset)
{
    char *both = count > 1 ? lineparse_join(words, 2) : NULL;

    if (both == NULL || !units_parse_timestamp(both + offset, &(int64_t){0})) {
        free(both);
        return false;
    }
    free(words[0]);
    free(words[1]);
    words[0] = both;
    memmove(words + 1, words + 2, (count - 2) * sizeof *words);
    return true;
}

/* A version's date, hour and zone are one word, also without quotes. Returns
 * the new count. */
static size_t join_timestamp(const struct action *a, char **words, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const char *date = version_in(a, words, i);

        if (date != NULL && strchr(date, ':') == NULL) {
            const size_t offset = (size_t)(date - words[i]);

            while (join_next(words + i, count - i, offset)) {
                count--;
            }
        }
    }
    return count;
}

/* ---- Lines ------------------------------------------------------------- */

/* Such a word may mean any of the ways to stop. By its spelling it would lead
 * to delete_group. */
static bool means_delete(const char *word)
{
    return spelling_is(word, "delete") || spelling_is(word, "del") ||
           spelling_is(word, "rm") || spelling_is(word, "erase");
}

/* For everyday words that no single command stands for; else NULL. */
static const char *advice_for(const char *word, bool is_literal)
{
    if (means_delete(word)) {
        return _("'unpublish' takes an item off the group's list, 'remove' "
                 "deletes your download, and 'unshare' stops uploading it. "
                 "'help all' has more ways to stop");
    }
    if (spelling_is(word, "stop")) {
        return _("'pause --all' stops all transfers, 'unshare' one item, and "
                 "'quit' the program");
    }
    if (spelling_is(word, "update") || spelling_is(word, "refresh")) {
        return _("'get' updates your copy, 'follow' keeps it up to date, and "
                 "'share' publishes your changes");
    }
    return is_literal && spelling_is(word, "start")
               ? _("to start sharing again, run: p2ptui --background")
               : NULL;
}

int lineparse_unknown(const char *word, bool is_literal, struct err *e)
{
    const struct action *near = action_nearest(word);
    const char *advice = advice_for(word, is_literal);
    char *safe = text_safe_string(word);
    char name[ACTION_NAME];
    int rv;

    if (argument_is_invitation(word)) {
        rv = misplaced(e);
    } else if (advice != NULL) {
        rv = err_set(e, P2P_EUSAGE, _("there is no command '%s'; %s"), safe,
                     advice);
    } else if (near != NULL) {
        rv = err_set(
            e, P2P_EUSAGE,
            _("there is no command '%s'; did you mean '%s'? 'help' "
              "lists all"),
            safe, is_literal ? action_short_name(near, name) : near->command);
    } else {
        rv = err_set(e, P2P_EUSAGE,
                     _("there is no command '%s'; 'help' lists all"), safe);
    }
    free(safe);
    return rv;
}

/* A single word for "[GROUP] [FILE]" is a file when a group is in use. */
static void settle_group(struct command *c, const char *arguments,
                         const char *group)
{
    if (argument_has(arguments, "RATE")) {
        return; /* a group has a limit of its own */
    }
    if (strstr(arguments, "[GROUP] [FILE]") != NULL && c->group != NULL &&
        c->name == NULL) {
        c->name = c->group;
        c->group = NULL;
    }
    if (c->group == NULL && group != NULL &&
        strstr(arguments, "[GROUP]") != NULL &&
        c->kind != COMMAND_IMPORT && /* its file names the group */
        (c->name != NULL || c->path != NULL)) {
        c->group = mem_strdup(group);
    }
}

/* A required GROUP may be left out while one is in use. */
static int fill_with_group(struct lineparse *p, char **words, size_t count,
                           const char *group, struct err *e)
{
    int rv =
        fill_with_options(p, words, count, p->is_literal ? group : NULL, e);

    if (rv != P2P_EUSAGE || p->is_literal || group == NULL ||
        !p->action->group_in_use) {
        return rv;
    }
    command_free(p->command);
    p->command = command_new(p->action->kind, 0);
    return fill_with_options(p, words, count, group, e);
}

/* The parts of a wrapped invitation are one word. So is the "&& p2ptui get"
 * that is printed behind it. Returns the new count. */
static size_t join_invitation(char **words, size_t count)
{
    size_t first = 0, end;
    const struct action *a = action_find_words(words, count, &first);
    char *text = NULL;

    if (a == NULL || (a->kind != COMMAND_JOIN && a->kind != COMMAND_HOST_FOR)) {
        return count;
    }
    for (end = first; end < count && !argument_has_whole_code(text); end++) {
        mem_free_secret(text);
        text = lineparse_join(words + first, end - first + 1);
    }
    if (!argument_has_whole_code(text) || !argument_begins_invitation(text)) {
        mem_free_secret(text);
        return count;
    }
    for (size_t i = end; i < count; i++) {
        if (strcmp(words[i], "&&") == 0) {
            end = count;
        }
    }
    for (size_t i = first; i < end; i++) {
        mem_free_secret(words[i]);
    }
    words[first++] = text;
    memmove(words + first, words + end, (count - end) * sizeof *words);
    return first + count - end;
}

/* "HOST:PORT". A group may be called "lab.org" or "room:101". */
static bool is_host_and_port(const char *word)
{
    struct contact at;

    return contact_parse(word, &at, NULL) == 0 &&
           (strpbrk(at.host, ".:") != NULL ||
            strcmp(at.host, "localhost") == 0);
}

/* What is joined tells how: so an invitation never goes to a tracker as the
 * name of a group, or as a message. */
static const struct action *find_action(char **words, size_t count,
                                        size_t *used)
{
    const struct action *a = action_find_words(words, count, used);

    if (a == NULL || count == *used ||
        (a->kind != COMMAND_JOIN && a->kind != COMMAND_JOIN_GROUP)) {
        return a;
    }
    if (a->kind == COMMAND_JOIN && is_host_and_port(words[*used])) {
        return a;
    }
    for (size_t i = *used; i < count; i++) {
        if (argument_is_invitation(words[i])) {
            return action_for_kind(COMMAND_JOIN);
        }
    }
    return action_for_kind(COMMAND_JOIN_GROUP);
}

/* In a line "--help" may be the name of a file or a person, and stays that. */
static bool asks_for_help(const struct lineparse *p, char **words, size_t count,
                          int rv)
{
    const struct command *c = p->command;

    return !p->is_literal && count == 1 && strcmp(words[0], "--help") == 0 &&
           (rv < 0 || text_equal(c->group, words[0]) ||
            (argument_is_read(c) && access(c->path, F_OK) != 0));
}

static void turn_to_help(struct lineparse *p)
{
    command_free(p->command);
    p->command = command_new(ACTION_LOCAL, 0);
    p->command->text = mem_strdup(p->action->command);
    p->action = action_find("help.commands");
}

/* "host strat" is a mistyped "host start", not "host" with a word too many. */
static void suggest_two_words(const struct lineparse *p, char **words,
                              struct err *e)
{
    char *both = lineparse_join(words, 2);
    const struct action *near = action_nearest(both);

    if (p->action->kind == COMMAND_LIMITS &&
        speed_parse_rate(words[1], &(struct speed){0}, NULL) == 0) {
        err_set(e, P2P_EUSAGE,
                _("did you mean 'limit up %s' or 'limit down %s'?"), words[1],
                words[1]);
    } else if (near != NULL && strchr(near->command, ' ') != NULL) {
        lineparse_unknown(both, p->is_literal, e);
    }
    mem_free_secret(both);
}

/* Takes `words`. */
static int parse_words(struct lineparse p, char **words, size_t count,
                       const char *group, struct lineparse *out, struct err *e)
{
    size_t used = 0;
    int rv = 0;

    if (count > 0) {
        count = join_invitation(words, count);
        p.action = find_action(words, count, &used);
        rv =
            p.action == NULL ? lineparse_unknown(words[0], p.is_literal, e) : 0;
        if (count > 1 && means_delete(words[0]) &&
            spelling_is(words[1], "group")) {
            rv = err_set(
                e, P2P_EUSAGE,
                _("there is no command '%s %s'; did you mean 'delete_group'?"),
                words[0], words[1]);
        }
    }
    if (p.action != NULL) {
        count = used + join_timestamp(p.action, words + used, count - used);
        p.command = command_new(p.action->kind, 0);
        rv = fill_with_group(&p, words + used, count - used, group, e);
        settle_group(p.command, p.action->arguments, group);
        if (p.command->name != NULL &&
            argument_has(p.action->arguments, "FILE")) {
            read_name_as_path(&p);
        }
        if (asks_for_help(&p, words + used, count - used, rv)) {
            turn_to_help(&p);
            rv = 0;
        } else if (rv < 0 && used == 1 && count > 1) {
            suggest_two_words(&p, words, e);
        }
    }
    lineparse_free_words(words, count);
    if (rv < 0) {
        lineparse_close(&p);
        return rv;
    }
    *out = p;
    return 0;
}

static int parse_line(const char *line, bool is_wide, const char *group,
                      struct lineparse *out, struct err *e)
{
    struct lineparse p = {0};
    char **words = NULL;
    size_t count = 0;
    int rv;

    line = skip_separators(line, true);
    line += strspn(line, " \t:");
    if (*line == '#') {
        p.had_secret = argument_is_invitation(line);
        *out = p;
        return 0;
    }
    rv = split(line, is_wide, &words, &count, e);
    return rv < 0 ? rv : parse_words(p, words, count, group, out, e);
}

int lineparse_line(const char *line, const char *group, struct lineparse *out,
                   struct err *e)
{
    int rv = parse_line(line, false, group, out, e);

    return rv < 0 && parse_line(line, true, group, out, NULL) == 0 ? 0 : rv;
}

int lineparse_words(char *const *words, size_t count, const char *group,
                    struct lineparse *out, struct err *e)
{
    char **copy = mem_calloc(count, sizeof *copy);

    for (size_t i = 0; i < count; i++) {
        copy[i] = mem_strdup(words[i]);
    }
    return parse_words((struct lineparse){.is_literal = true}, copy, count,
                       group, out, e);
}

void lineparse_close(struct lineparse *p)
{
    lineparse_free_words(p->paths, p->path_count);
    p->paths = NULL;
    p->path_count = 0;
    command_free(p->command);
    p->command = NULL;
    p->action = NULL;
}

bool lineparse_lacks(const struct action *a, struct command *c)
{
    struct argument g;
    size_t n;

    for (n = 0; argument_at(a->arguments, n, &g); n++) {
        char **field = argument_field(c, g.name);

        if (!g.optional && (field == NULL || *field == NULL)) {
            return true;
        }
    }
    return false;
}

int lineparse_missing_secret(const struct lineparse *p)
{
    if (argument_has(p->action->arguments, "PASSWORD") &&
        p->command->secret == NULL) {
        return 1;
    }
    return argument_has(p->action->arguments, "NEW_PASSWORD") &&
                   p->command->secret2 == NULL
               ? 2
               : 0;
}
