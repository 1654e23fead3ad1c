/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/command/subcommand.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "msgq/event.h"
#include "msgq/rows.h"
#include "tui/command/action.h"
#include "tui/setting/options.h"
#include "tui/ui/argument.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

/* Addresses, ports and invitations get the messages of the options. */
static bool is_meant_as_command(char *const *operands)
{
    struct contact listen;

    return action_find_command(operands[0]) != NULL ||
           (strpbrk(operands[0], ".:") == NULL &&
            !isdigit((unsigned char)operands[0][0]) &&
            contact_parse_listen(operands[0], &listen, NULL) < 0 &&
            (operands[1] == NULL || operands[1][0] == '\0' ||
             operands[1][strspn(operands[1], "0123456789")] != '\0'));
}

static void take_word(struct subcommand *s, char *word)
{
    size_t used;

    s->words[s->count++] = mem_strdup(word);
    s->action = action_find_words(s->words, s->count, &used);
    if (s->count > used) {
        mem_wipe(word, strlen(word));
    }
}

/* The command's own options win over the program's. */
static void take_words(struct subcommand *s, char **at, bool takes_options)
{
    for (; *at != NULL; at++) {
        struct argument own;
        const char *value;

        takes_options = takes_options && strcmp(*at, "--") != 0;
        if (takes_options && s->action != NULL &&
            argument_find_option(s->action->arguments, *at, &own)) {
            if (own.value[0] != '\0' && !own.value_is_optional &&
                strchr(*at, '=') == NULL && at[1] != NULL) {
                take_word(s, *at++);
            }
            take_word(s, *at);
        } else if (takes_options && options_know(*at, &value)) {
            s->argv[s->argc++] = *at;
            if (value != NULL && at[1] != NULL) {
                s->argv[s->argc++] = *++at;
            }
        } else {
            take_word(s, *at);
        }
    }
}

void subcommand_take(struct subcommand *s, int argc, char **argv)
{
    int first = options_first_operand(argc, argv);

    *s = (struct subcommand){
        .argc = argc,
        .argv = mem_dup(argv, ((size_t)argc + 1) * sizeof *argv),
        .words = mem_calloc((size_t)argc + 1, sizeof *argv),
    };
    if (first >= argc || !is_meant_as_command(argv + first)) {
        return;
    }
    if (action_find_command(argv[first]) == NULL &&
        options_name_tracker(argc, argv)) {
        return;
    }
    s->argc = first;
    take_words(s, argv + first, strcmp(argv[first - 1], "--") != 0);
    s->argv[s->argc] = NULL;
}

void subcommand_close(struct subcommand *s)
{
    lineparse_close(&s->line);
    lineparse_free_words(s->words, s->count);
    rows_close(&s->all_groups);
    free(s->no_group_word);
    free(s->argv);
}

/* A group is never made, joined or ended by leaving a word out. */
static bool takes_only_group(const struct action *a)
{
    return a != NULL && strncmp(a->arguments, "GROUP", strlen("GROUP")) == 0 &&
           a->kind != COMMAND_CREATE_GROUP && a->kind != COMMAND_JOIN_GROUP &&
           a->kind != COMMAND_LEAVE_GROUP && a->kind != COMMAND_DELETE_GROUP;
}

static bool has_group_second(const struct command *c)
{
    return c->kind == COMMAND_UPLOAD_FILE || c->kind == COMMAND_SERVE;
}

/* What the word in the place of share's GROUP looks like. */
enum last_word {
    LAST_GROUP,
    LAST_PATH,   /* as in "share *.jpg" */
    LAST_FOLDER, /* which a group may well be named after */
    LAST_SIZE,
};

static enum last_word last_word_of(const struct command *c)
{
    struct stat status;

    if (c == NULL || c->kind != COMMAND_UPLOAD_FILE || c->group == NULL) {
        return LAST_GROUP;
    }
    if (strchr(c->group, '/') != NULL) {
        return LAST_PATH;
    }
    if (stat(c->group, &status) == 0) {
        return S_ISREG(status.st_mode) ? LAST_PATH : LAST_FOLDER;
    }
    return units_read_size(c->group, &(uint64_t){0}, NULL) == 0 ? LAST_SIZE
                                                                : LAST_GROUP;
}

/* The last word of `share` is no group. It becomes a path, if that can be
 * meant. */
static int move_last_word(struct lineparse *line, bool is_path, struct err *e)
{
    struct command *c = line->command;
    int rv;

    if (!is_path || c->number != 0) {
        return err_set(e, P2P_EUSAGE,
                       _("the last word must be the group, but '%s' is a "
                         "path; add the name of a group"),
                       c->group);
    }
    rv = lineparse_add_path(line, c->group, e);
    if (rv == 0) {
        mem_set_string(&c->group, NULL);
    }
    return rv;
}

int subcommand_check_new_group(struct subcommand *s, struct err *e)
{
    return last_word_of(s->line.command) == LAST_PATH
               ? move_last_word(&s->line, true, e)
               : 0;
}

/* "ls GROUP FOLDER" is `contents`. */
static void read_as_contents(struct subcommand *s)
{
    char *typed = s->words[0];

    s->words[0] = mem_strdup("contents");
    if (lineparse_words(s->words, s->count, NULL, &s->line, NULL) == 0) {
        s->action = s->line.action;
        lineparse_close(&s->line);
    } else {
        mem_set_string(&s->words[0], typed);
    }
    free(typed);
}

static bool needs_engine(const struct command *c)
{
    return c->kind == COMMAND_UPLOAD_FILE || c->kind == COMMAND_SERVE ||
           c->kind == COMMAND_LINK ||
           (c->kind == COMMAND_FOLLOW &&
            (c->options & COMMAND_OPTION_ONCE) == 0);
}

int subcommand_parse(struct subcommand *s, struct err *e)
{
    struct lineparse other;
    int rv;

    if (s->action != NULL && s->action->kind == COMMAND_LIST_FILES) {
        read_as_contents(s);
    }
    rv = lineparse_words(s->words, s->count, NULL, &s->line, e);
    if (takes_only_group(s->action) &&
        lineparse_words(s->words, s->count, "GROUP", &other, NULL) == 0) {
        s->may_lack_group = true;
        s->needs_engine = needs_engine(other.command);
        lineparse_close(&other);
        *e = (struct err){0};
        return 0;
    }
    if (rv == 0) {
        const struct command *c = s->line.command;

        s->may_lack_group = (has_group_second(c) && c->group == NULL) ||
                            last_word_of(c) != LAST_GROUP;
        s->needs_engine = needs_engine(c);
    }
    return rv;
}

/* Either may be written GROUP@HOST. */
static bool is_same_group(const char *a, const char *b)
{
    char *first = mem_strndup(a, strcspn(a, "@"));
    char *second = mem_strndup(b, strcspn(b, "@"));
    bool is_same = spelling_is_equivalent(first, second);

    free(first);
    free(second);
    return is_same;
}

bool subcommand_is_listed(const struct rows *groups, const char *word)
{
    for (size_t i = 0; groups->kind == ROWS_GROUPS && i < groups->count; i++) {
        if (word != NULL && is_same_group(groups->groups[i].name, word)) {
            return true;
        }
    }
    return false;
}

static bool is_mine(const struct row_group *g)
{
    return g->role >= GROUP_READER || g->is_damaged;
}

const char *subcommand_only_group(const struct rows *groups, const char *word)
{
    const char *only = NULL;

    for (size_t i = 0; groups->kind == ROWS_GROUPS && i < groups->count; i++) {
        const struct row_group *g = &groups->groups[i];

        if (is_mine(g) && only != NULL) {
            return NULL;
        }
        only = is_mine(g) ? g->name : only;
    }
    return subcommand_is_listed(groups, word) ? NULL : only;
}

/* P2P_EUSAGE if there are several. What `e` has said so far comes last. */
static int ask_for_group(const struct rows *groups, struct err *e)
{
    char *names = NULL, *said;
    size_t count = 0;

    for (size_t i = 0; groups->kind == ROWS_GROUPS && i < groups->count; i++) {
        const struct row_group *g = &groups->groups[i];
        char *before = names;

        if (is_mine(g)) {
            names = count++ > 0
                        ? mem_printf("%s, %s", before, rows_group_title(g))
                        : mem_strdup(rows_group_title(g));
            free(before);
        }
    }
    said = mem_printf("%s%s", e->code != 0 ? "; " : "", e->text);
    if (count > 1) {
        err_set(e, P2P_EUSAGE, _("name one of your groups (%s)%s"), names,
                said);
    }
    free(said);
    free(names);
    return e->code;
}

/* Whether the directory in the place of GROUP is one more path. If the word
 * may have been meant as a group, that would publish the directory by mistake,
 * and to other people. */
static bool is_folder_meant(const struct command *share,
                            const struct rows *groups, subcommand_call *call,
                            void *arg)
{
    const char *only = subcommand_only_group(groups, NULL);
    struct command *query;
    struct event *reply;
    bool was_no_group;

    if (only == NULL || spelling_is(share->group, only)) {
        return false;
    }
    query = command_new(COMMAND_LIST_MY_GROUPS, 0);
    query->name_as_path = mem_strdup(share->path);
    query->text = mem_strdup(share->group);
    reply = call(arg, query);
    was_no_group = reply->code == P2P_ENOENT;
    event_free(reply);
    return was_no_group;
}

/* The last word of `share` is none of the user's groups. */
static int settle_last_word(struct lineparse *line, const struct rows *groups,
                            subcommand_call *call, void *arg, struct err *e)
{
    const char *word = line->command->group;
    const enum last_word kind = last_word_of(line->command);

    if (kind == LAST_SIZE) {
        return err_set(e, P2P_ENOENT,
                       _("'%s' is none of your groups; a piece size follows "
                         "PATH GROUP, and is a power of two from 16K to 16M"),
                       word);
    }
    if (kind == LAST_FOLDER) {
        return move_last_word(
            line, is_folder_meant(line->command, groups, call, arg), e);
    }
    return move_last_word(line, kind == LAST_PATH, e);
}

/* The query of engine/groupfinder.h. free() *group, which may be NULL. */
static int find_group(subcommand_call *call, void *arg, const char *name,
                      const char *path, char **group)
{
    struct command *c = command_new(COMMAND_LIST_MY_GROUPS, 0);
    struct event *reply;
    int rv;

    c->name = mem_strdup(name);
    c->name_as_path = mem_strdup(path);
    reply = call(arg, c);
    rv = reply->code;
    *group = mem_strdup(rows_value(&reply->rows, "group"));
    event_free(reply);
    return rv;
}

/* The only group in which all paths of `share` are shared, or NULL; free(). */
static char *group_of_paths(const struct lineparse *line, subcommand_call *call,
                            void *arg)
{
    char *group, *other;

    (void)find_group(call, arg, NULL, line->command->path, &group);
    for (size_t i = 0; group != NULL && i < line->path_count; i++) {
        (void)find_group(call, arg, NULL, line->paths[i], &other);
        if (!text_equal(group, other)) {
            mem_set_string(&group, NULL);
        }
        free(other);
    }
    return group;
}

/* For `share` and `serve`, whose GROUP follows the paths. */
static int settle_paths(struct lineparse *line, const struct rows *groups,
                        subcommand_call *call, void *arg, struct err *e)
{
    struct command *c = line->command;

    if (groups->kind != ROWS_GROUPS || subcommand_is_listed(groups, c->group)) {
        return 0;
    }
    if (c->group != NULL && settle_last_word(line, groups, call, arg, e) < 0) {
        return e->code;
    }
    c->group = mem_strdup(subcommand_only_group(groups, NULL));
    if (c->group == NULL && c->kind == COMMAND_UPLOAD_FILE) {
        c->group = group_of_paths(line, call, arg);
    }
    return c->group == NULL ? ask_for_group(groups, e) : 0;
}

/* Commands that withdraw or delete need the group; `copies` has
 * subcommand_retry.h. */
static bool may_find_group(const struct subcommand *s,
                           const struct rows *groups)
{
    const enum command_kind kind = s->action->kind;
    const struct command *c = s->line.command;

    return groups->kind == ROWS_GROUPS && kind != COMMAND_UNPUBLISH &&
           kind != COMMAND_REVERT && kind != COMMAND_COPIES &&
           (c == NULL || !subcommand_is_listed(groups, c->group));
}

/* Read the first word as an item. Returns 1 if that has completed `line`. */
static int settle_item(struct subcommand *s, const struct rows *groups,
                       subcommand_call *call, void *arg, struct err *e)
{
    struct lineparse line;
    struct command *c;

    if (lineparse_words(s->words, s->count, "GROUP", &line, NULL) < 0) {
        return 0;
    }
    c = line.command;
    mem_set_string(&c->group, NULL);
    if (c->name_as_path != NULL &&
        find_group(call, arg, c->name, c->name_as_path, &c->group) ==
            P2P_EINVAL) {
        err_set(e, P2P_EUSAGE, _("%s is in more than one"), c->name);
        (void)ask_for_group(groups, e);
        if (s->line.command != NULL) { /* the status of an unknown group */
            e->code = P2P_ENOENT;
        }
    }
    /* A group's name never means an item of another group. */
    if (c->group == NULL || (subcommand_is_listed(groups, c->name) &&
                             !is_same_group(c->name, c->group))) {
        lineparse_close(&line);
        return e->code;
    }
    lineparse_close(&s->line);
    s->line = line;
    return 1;
}

bool subcommand_next_group(struct subcommand *s)
{
    while (s->next_group < s->all_groups.count) {
        const struct row_group *g = &s->all_groups.groups[s->next_group++];

        if (is_mine(g)) {
            lineparse_close(&s->line);
            return lineparse_words(s->words, s->count, rows_group_title(g),
                                   &s->line, NULL) == 0;
        }
    }
    return false;
}

/* `ls` and `copies` without a group run once for each of the user's groups. */
static bool begin_all_groups(struct subcommand *s, const struct rows *groups)
{
    if (groups->kind != ROWS_GROUPS || (s->action->kind != COMMAND_LIST_FILES &&
                                        s->action->kind != COMMAND_COPIES)) {
        return false;
    }
    rows_copy(&s->all_groups, groups);
    return subcommand_next_group(s);
}

int subcommand_settle(struct subcommand *s, const struct rows *groups,
                      subcommand_call *call, void *arg, struct err *e)
{
    struct command *c = s->line.command;
    const char *only =
        subcommand_only_group(groups, c != NULL ? c->group : NULL);

    if (c != NULL && has_group_second(c)) {
        return settle_paths(&s->line, groups, call, arg, e);
    }
    if (only == NULL && may_find_group(s, groups) &&
        settle_item(s, groups, call, arg, e) != 0) {
        return e->code;
    }
    if (c == NULL && only == NULL && begin_all_groups(s, groups)) {
        return 0;
    }
    if (c != NULL && only == NULL && groups->kind == ROWS_GROUPS &&
        !subcommand_is_listed(groups, c->group)) {
        s->may_lack_group =
            false; /* subcommand_retry.h may take the word for an item */
    }
    lineparse_close(&s->line);
    return lineparse_words(s->words, s->count, only, &s->line, e) < 0
               ? ask_for_group(groups, e)
               : 0;
}
