/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/subcommand_retry.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/command/subcommand.h"
#include "tui/plain/plainwrite.h"
#include "tui/plain/prose.h"
#include "tui/setting/yesno.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { ANSWER_MAX = 4096 /* a terminal's longest line */ };

/* prose_columns() is 0 with -c and --json. */
static bool has_person(void)
{
    return prose_columns(1) > 0 && prose_columns(2) > 0 &&
           tcgetpgrp(0) == getpgrp();
}

static bool ask_about_hidden(const char *item, const char *names, int signals)
{
    struct pollfd fds[] = {{0, POLLIN, 0}, {signals, POLLIN, 0}};
    char answer[ANSWER_MAX + 1] = "";

    prose_print(2,
                _("*%s* has hidden files, which programs may obey: %s\n"
                  "Download it all the same? [y/N]: "),
                item, names);
    if (poll(fds, 2, -1) < 0 || fds[1].revents != 0 ||
        read(0, answer, ANSWER_MAX) <= 0) {
        prose_print(2, "\n");
    }
    return yesno_answer(answer) == 1;
}

/* "photos (gus)" or "a (gus 2).jpg", whichever is free in `directory`. */
static char *free_place(const char *directory, const char *item,
                        const char *author)
{
    char *path = mem_join(directory, item);
    struct stat st;
    const bool is_file = stat(path, &st) == 0 && S_ISREG(st.st_mode);
    const char *dot = is_file ? strrchr(item + 1, '.') : NULL;
    const int stem = (int)(dot != NULL ? (size_t)(dot - item) : strlen(item));

    for (unsigned n = 1; lstat(path, &st) == 0; n++) {
        char *tag = n > 1 ? mem_printf("%s %u", author, n) : mem_strdup(author);

        free(path);
        path = mem_printf("%s/%.*s (%s)%s", directory, stem, item, tag,
                          item + stem);
        free(tag);
    }
    return path;
}

/* AUTHOR/ITEM is what p2ptui prints for a friend, who may have files of that
 * name. The refusal of FOLDER/FILE names the folder's place, not the file's. */
static bool choose_place_beside(struct command *c, const struct event *reply,
                                const char *directory)
{
    const char *slash = c->name != NULL ? strchr(c->name, '/') : NULL;
    char *author;

    if ((reply->code != P2P_EEXIST && reply->code != P2P_EOCCUPIED) ||
        c->path != NULL || c->version != NULL || slash == NULL ||
        strchr(slash + 1, '/') != NULL || reply->text == NULL ||
        strstr(reply->text, slash) == NULL) {
        return false;
    }
    author = mem_strndup(c->name, (size_t)(slash - c->name));
    c->path = free_place(directory, slash + 1, author);
    c->options |= COMMAND_OPTION_USUAL_PLACE; /* no consent to hidden names */
    free(author);
    return true;
}

static bool reread_get(struct lineparse *line, struct event *reply,
                       const char *directory, int signals)
{
    struct command *c = line->command;
    const char *hidden = rows_value(&reply->rows, "hidden");

    if (hidden != NULL && has_person()) {
        mem_set_string(&reply->text, _("nothing was downloaded"));
        if (ask_about_hidden(c->name, hidden, signals)) {
            c->options |= COMMAND_OPTION_HIDDEN;
            return true;
        }
    }
    if (rows_value(&reply->rows, "items") != NULL && line->path_count > 0) {
        mem_set_string(&c->group, NULL);
        line->next_path = 0;
        return lineparse_next_path(line);
    }
    return prose_columns(1) > 0 && choose_place_beside(c, reply, directory);
}

/* "ls FOLDER" and "copies FILE": the only word is no group. */
static bool reread_as_item(struct subcommand *s, const struct event *reply)
{
    struct command *c = s->line.command;

    if ((reply->code != P2P_ENOENT && reply->code != P2P_ENOTRACKER &&
         reply->code != P2P_EPIN) ||
        command_has(c, COMMAND_OPTION_FRESH) || c->name != NULL ||
        s->may_lack_group) {
        return false;
    }
    err_set(&s->no_group, reply->code, "%s",
            reply->text != NULL ? reply->text : _(err_text(reply->code)));
    if (c->kind == COMMAND_LIST_FILES) {
        c->kind = COMMAND_CONTENTS;
    }
    c->name = mem_strdup(c->group);
    s->no_group_word = c->group;
    c->group = NULL;
    command_trim_name(c);
    return true;
}

/* That word is no item either. */
static void refuse_as_item(struct subcommand *s, struct event *reply)
{
    char *text = reply->text;

    if (reply->code == P2P_ENOENT && s->no_group.code == P2P_ENOENT) {
        reply->text = mem_printf(_("there is no group %s, and %s"),
                                 s->no_group_word, text);
        free(text);
    } else if (s->no_group.code != P2P_ENOENT) {
        reply->code = s->no_group.code;
        mem_set_string(&reply->text, s->no_group.text);
    }
}

/* With one group, the only word of `follow` is taken for an item of it. */
static void refuse_as_group(const struct subcommand *s, struct event *reply)
{
    const struct command *c = s->line.command;
    char *text = reply->text;

    if (reply->code != P2P_ENOENT || c->name == NULL || text == NULL ||
        strstr(text, _("there is no such file")) == NULL) {
        return;
    }
    for (size_t i = 1; i < s->count; i++) {
        if (text_equal(s->words[i], c->group)) {
            return;
        }
    }
    reply->text = mem_printf(_("there is no group %s, and %s"), c->name, text);
    free(text);
}

bool subcommand_retry_refused(struct subcommand *s, struct event *reply,
                              struct plainwrite *out, const char *directory,
                              int signals)
{
    const enum command_kind kind = s->line.command->kind;

    plainwrite_clear(out);
    if (s->no_group.code != 0 && reply->code != P2P_ECANCELED) {
        refuse_as_item(s, reply);
    }
    if (kind == COMMAND_FOLLOW && prose_columns(2) > 0) {
        refuse_as_group(s, reply);
    }
    return (kind == COMMAND_DOWNLOAD_FILE &&
            reread_get(&s->line, reply, directory, signals)) ||
           ((kind == COMMAND_LIST_FILES || kind == COMMAND_COPIES) &&
            reread_as_item(s, reply));
}
