/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/shelltab.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "msgq/event.h"
#include "msgq/link.h"
#include "msgq/rows_tree.h"
#include "msgq/rows_version.h"
#include "tui/command/action.h"
#include "tui/command/subcommand.h"
#include "tui/setting/options.h"
#include "tui/ui/argument.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

enum { SHELLTAB_S = 3 /* a silent tracker costs the engine 2 */ };

/* The process ends right afterwards, so nothing is freed. */
struct shelltab {
    struct subcommand sub;
    const char *typed;
    int kept;           /* its bytes up to the value, in "--option=value" */
    bool takes_options; /* no "--" stands before it */
    shelltab_connect *connect;
    shelltab_read *read_stored;
    const char *state_dir; /* NULL until it is needed */
    struct link *link;     /* NULL when no engine runs */
};

static void offer(const struct shelltab *t, const char *word, const char *end)
{
    if (word != NULL && text_equal(word, text_safe_string(word)) &&
        strncmp(word, t->typed + t->kept, strlen(t->typed + t->kept)) == 0) {
        printf("%.*s%s%s\n", t->kept, t->typed, word, end);
    }
}

/* A member's file may be called "--command=leave family". */
static void offer_operand(const struct shelltab *t, const char *name)
{
    if (name[0] != '-' || !t->takes_options) {
        offer(t, name, "");
    }
}

/* The rows of the engine's answer, or the stored ones. */
static const struct rows *ask(struct shelltab *t, struct command c)
{
    struct event *e = NULL;
    struct options o;

    fflush(stdout);
    if (t->state_dir == NULL && options_read(t->sub.argc, t->sub.argv, true, &o,
                                             &(struct err){0}) == 0) {
        t->state_dir = o.state_dir;
        t->link = t->connect(o.state_dir);
    }
    if (t->state_dir != NULL && t->link == NULL && c.kind != COMMAND_VERSIONS) {
        e = event_new(EVENT_REPLY);
        t->read_stored(t->state_dir, c.group, &e->rows);
        return &e->rows;
    }
    c.request = t->link != NULL ? link_next_request(t->link) : 0;
    if (t->link == NULL || !link_send(t->link, command_copy(&c))) {
        _exit(0);
    }
    while (e == NULL || e->request != c.request || e->kind != EVENT_REPLY) {
        if ((e = link_receive(t->link)) == NULL) {
            poll(&(struct pollfd){link_fd(t->link), POLLIN, 0}, 1, -1);
        }
    }
    return &e->rows;
}

/* Its first word or, after `first`, its second. */
static char *word_of(const char *name, const char *first)
{
    char *rest = mem_strdup(name), *word = strsep(&rest, " ");

    if (first == NULL) {
        return word;
    }
    return text_equal(first, word) ? rest : NULL;
}

/* The commands of the short help come first, in its order. */
static size_t rank_of(const char *word)
{
    static const char *const first[] = {
        "share",     "invite", "join",     "ls",     "search",
        "get",       "follow", "link",     "status", "pause",
        "limit",     "copies", "versions", "trash",  "restore",
        "unpublish", "leave",  "quit",     NULL};
    size_t rank = 0;

    while (first[rank] != NULL && !text_equal(first[rank], word)) {
        rank++;
    }
    return rank;
}

static int compare_commands(const void *one, const void *other)
{
    const char *a = *(char *const *)one, *b = *(char *const *)other;
    const int order = (int)rank_of(a) - (int)rank_of(b);

    return order != 0 ? order : text_compare(a, b);
}

static void offer_commands(const struct shelltab *t, const char *first)
{
    char **words = mem_calloc(2 * action_count(), sizeof *words);
    size_t count = 0;

    for (size_t i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);
        char name[ACTION_NAME];

        if (a->command != NULL) {
            words[count++] = word_of(action_short_name(a, name), first);
        }
        if (a->command != NULL && t->typed[0] != '\0') {
            words[count++] = word_of(a->command, first);
        }
    }
    qsort(words, count, sizeof *words, compare_commands);
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || !text_equal(words[i - 1], words[i])) {
            offer(t, words[i], "");
        }
    }
}

/* Offer the entries of the directory `prefix`. A shell would put a space after
 * a single offer, so a directory that is the only match is entered. */
static void offer_directory(const struct shelltab *t, const struct rows *files,
                            const char *prefix)
{
    const char *typed = t->typed + t->kept;
    bool has_directory = false;
    struct path_tree tree;
    size_t count = 0;
    char **words;

    rows_tree(&tree, files, prefix);
    words = mem_calloc(tree.count, sizeof *words);
    for (size_t i = 0; i < tree.count; i++) {
        const struct path_tree_entry *e = &tree.entries[i];
        const struct row_file *f = &files->files[e->members[0]];
        const char *word = f->served_path != NULL ? f->served_path : f->name;

        if (strncmp(word, typed, strlen(typed)) == 0) {
            words[count++] =
                mem_strndup(word, e->end != 0 ? e->end : strlen(word));
            has_directory |= e->end != 0;
        }
    }
    if (count == 1 && has_directory) {
        offer_directory(t, files, words[0]);
        return;
    }
    for (size_t i = 0; i < count; i++) {
        offer_operand(t, words[i]);
    }
}

/* A served file is offered by its name only to a user who has begun to type
 * AUTHOR/NAME or a flat name. */
static void offer_files(const struct shelltab *t, const struct rows *files)
{
    const char *typed = t->typed + t->kept, *slash = strrchr(typed, '/');
    const bool may_be_name =
        slash != NULL || strstr(typed, NAME_ESCAPE_SLASH) != NULL;

    offer_directory(
        t, files,
        mem_strndup(typed, slash != NULL ? (size_t)(slash + 1 - typed) : 0));
    for (size_t i = 0; may_be_name && i < files->count; i++) {
        if (slash != NULL || files->files[i].served_path != NULL) {
            offer_operand(t, files->files[i].name);
        }
    }
}

/* `at` has the group and the file that the line names so far. */
static void offer_values(struct shelltab *t, const char *name,
                         struct command at)
{
    static const char *const fixed[][7] = {
        {"WHEN", "auto", "always", "never", "8", "16", "256"},
        {"SET", "auto", "full", "basic", "ascii"},
        {"ROLE", "reader", "member", "admin", "owner"},
    };
    const struct rows *r;

    for (size_t i = 0; i < sizeof fixed / sizeof fixed[0]; i++) {
        for (size_t n = 1; n < 7 && text_equal(name, fixed[i][0]); n++) {
            offer(t, fixed[i][n], "");
        }
    }
    for (enum setting_id id = 0;
         id < SETTING_COUNT && strncmp(name, "KEY", 3) == 0; id++) {
        offer(t, setting_at(id)->key, strchr(name, '=') != NULL ? "=" : "");
    }
    if (text_equal(name, "COMMAND")) {
        offer_commands(t, NULL);
    } else if (argument_is_path(name) || text_equal(name, "DIR")) {
        puts("/");
    } else if (text_equal(name, "GROUP")) {
        r = ask(t, (struct command){.kind = COMMAND_LIST_MY_GROUPS});
        for (size_t i = 0; r->kind == ROWS_GROUPS && i < r->count; i++) {
            offer_operand(t, rows_group_title(&r->groups[i]));
        }
    } else if (text_equal(name, "FILE") && at.group != NULL) {
        r = ask(t, (struct command){COMMAND_LIST_FILES, .group = at.group});
        if (r->kind == ROWS_FILES) {
            offer_files(t, r);
        }
    } else if (text_equal(name, "VERSION") && at.name != NULL) {
        at.kind = COMMAND_VERSIONS;
        r = ask(t, at);
        for (size_t i = 0; r->kind == ROWS_VERSIONS && i < r->count; i++) {
            offer(t, ((const struct row_version *)rows_at(r, i))->id, "");
        }
    }
}

/* For the place after the operands, or for the `value` of an option. */
static void offer_arguments(struct shelltab *t, char **operands, size_t count,
                            const char *value)
{
    const struct action *a = t->sub.action;
    struct command at = {0};
    struct argument g;
    size_t place = 0;

    for (size_t n = 0;
         argument_at(a->arguments, place++, &g) && g.name[0] != '-';) {
        char *word = n < count ? operands[n] : NULL;

        if (word == NULL && value == NULL) {
            offer_values(t, g.name, at);
        }
        if (place == 1 && text_equal(g.name, "GROUP")) {
            at.group = mem_strdup(subcommand_only_group(
                ask(t, (struct command){.kind = COMMAND_LIST_MY_GROUPS}),
                word));
            if (at.group != NULL) {
                continue;
            }
        }
        if (word == NULL) {
            break;
        }
        at.group = text_equal(g.name, "GROUP") ? word : at.group;
        at.name = text_equal(g.name, "FILE") ? word : at.name;
        n++;
    }
    if (value != NULL) {
        offer_values(t, value, at);
    }
}

static void offer_options(const struct shelltab *t)
{
    const struct action *a = t->sub.action;
    struct argument g;

    for (size_t n = 0; a != NULL && argument_at(a->arguments, n, &g); n++) {
        offer(t, g.name, "");
    }
    for (size_t n = 0; options_name(n) != NULL; n++) {
        offer(t, mem_printf("--%s", options_name(n)), "");
    }
}

static void offer_after_command(struct shelltab *t)
{
    const struct subcommand *s = &t->sub;
    char **operands = mem_calloc(s->count, sizeof *operands);
    size_t count = 0, i = strchr(s->action->command, ' ') != NULL ? 2 : 1;
    const char *value = NULL;
    struct argument g;

    for (; i < s->count; i++) {
        if (t->takes_options &&
            argument_find_option(s->action->arguments, s->words[i], &g)) {
            bool has_next = g.value[0] != '\0' && !g.value_is_optional &&
                            strchr(s->words[i], '=') == NULL;

            value = has_next && ++i == s->count ? g.value : NULL;
        } else if (t->takes_options && text_equal(s->words[i], "--")) {
            t->takes_options = false;
        } else {
            operands[count++] = s->words[i];
        }
    }
    if (value == NULL && t->takes_options && t->typed[0] == '-') {
        offer_options(t);
    } else if (value != NULL && !text_equal(value, "VERSION")) {
        offer_values(t, value, (struct command){0});
    } else if (s->action->kind == COMMAND_UPLOAD_FILE && count > 0) {
        puts("/");
        offer_values(t, "GROUP", (struct command){0});
    } else {
        offer_arguments(t, operands, count, value);
    }
}

/* A mark keeps an empty last word, and its quote may be open. */
static char **split_line(const char *line, size_t *count)
{
    static const char *const ends[] = {"x", "x'", "x\""};
    char **words;

    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        if (lineparse_split(mem_printf("%s%s", line, ends[i]), &words, count,
                            NULL) == 0 &&
            *count > 1) {
            words[*count - 1][strlen(words[*count - 1]) - 1] = '\0';
            return words;
        }
    }
    _exit(write(1, "\n/\n", 3) < 0);
}

static void give_up(int number)
{
    (void)number;
    _exit(0);
}

void shelltab_run(const char *line, shelltab_connect *connect,
                  shelltab_read *read_stored)
{
    size_t count;
    char **words = split_line(line, &count), *typed = words[count - 1];
    struct shelltab t = {.typed = typed,
                         .takes_options = true,
                         .connect = connect,
                         .read_stored = read_stored};
    const char *value = NULL;

    signal(SIGALRM, give_up);
    alarm(SHELLTAB_S);
    puts(typed);
    words = mem_resize(words, count + 1, sizeof *words);
    if (strncmp(typed, "--", 2) == 0 && strchr(typed, '=') != NULL) {
        t.kept = (int)strcspn(typed, "=") + 1;
        words[count++ - 1] = mem_strndup(typed, (size_t)t.kept - 1);
    }
    words[count - 1] = NULL;
    subcommand_take(&t.sub, (int)count - 1, words);
    if (options_know(t.sub.argv[t.sub.argc - 1], &value) && value != NULL) {
        offer_values(&t, text_equal(value, "FILE") ? "PATH" : value,
                     (struct command){0});
    } else if (t.sub.action == NULL && typed[0] == '-') {
        offer_options(&t);
    } else if (t.sub.count <= 1) {
        offer_commands(&t, t.sub.words[0]);
    }
    if (value == NULL && t.sub.action != NULL) {
        offer_after_command(&t);
    }
    fflush(stdout);
    _exit(0);
}
