/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plaininput.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tui/command/lineparse.h"
#include "tui/ui/argument.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/textfile.h"

void plaininput_read(struct plaininput *p)
{
    uint8_t *room = buf_reserve(&p->in, LINEPARSE_LINE_MAX);
    size_t kept = 0;
    ssize_t got;

    if (room == NULL) { /* its end must not be taken for a command */
        p->skips_line = true;
        buf_clear(&p->in);
        return;
    }
    got = read(0, room, LINEPARSE_LINE_MAX / 2);
    if (got < 0 && errno == EINTR) {
        return;
    }
    p->has_ended = got <= 0;
    for (ssize_t i = 0; i < got; i++) {
        const uint8_t byte = room[i];

        if (byte != '\n' || !p->follows_cr) {
            room[kept++] = byte == '\r' ? '\n' : byte;
        }
        p->follows_cr = byte == '\r';
    }
    if (got > 0) { /* it may hold a password */
        mem_wipe(room + kept, (size_t)got - kept);
    }
    buf_commit(&p->in, kept);
}

char *plaininput_take_line(struct plaininput *p)
{
    size_t length = buf_length(&p->in);
    uint8_t *head = buf_head(&p->in);
    uint8_t *end = length > 0 ? memchr(head, '\n', length) : NULL;
    char *line;

    if (end == NULL && !(p->has_ended && length > 0)) {
        return NULL;
    }
    if (end != NULL) {
        length = (size_t)(end - head);
    }
    p->holds_zero = memchr(head, '\0', length) != NULL;
    line = mem_strndup((const char *)head,
                       textfile_normalize((char *)head, length, NULL));
    p->lines += p->lines < INT_MAX;
    mem_wipe(head, length); /* it may hold a password */
    buf_consume(&p->in, length + (end != NULL ? 1 : 0));
    return line;
}

/* The path of the file on standard input (free()); NULL for a pipe or terminal.
 */
static char *script_path(void)
{
    char *path = realpath("/dev/stdin", NULL);
    struct stat status;

    if (fstat(0, &status) < 0 || !S_ISREG(status.st_mode)) {
        free(path);
        return NULL;
    }
    return path != NULL ? path : mem_strdup("FILE");
}

/* Whether the bytes that are not UTF-8 belong to paths that exist. */
static bool names_paths(const char *line)
{
    char **words;
    size_t count;
    bool names = true;

    if (lineparse_split(line, &words, &count, NULL) < 0) {
        return false;
    }
    for (size_t i = 0; names && i < count; i++) {
        names = spelling_is_utf8_or_path(words[i]);
    }
    lineparse_free_words(words, count);
    return names;
}

/* A script is a text file. From a pipe or a terminal, words are bytes, as
 * arguments are, since they may name any file. */
static int check_encoding(const struct plaininput *p, const char *line,
                          struct err *e)
{
    char *script;
    int rv = 0;

    if (!p->holds_zero && text_is_utf8(line, strlen(line))) {
        return 0;
    }
    script = script_path();
    if (script != NULL && (p->holds_zero || !names_paths(line))) {
        (void)textfile_refuse(script, p->lines, e);
        rv = e->code = P2P_EUSAGE;
    } else if (p->holds_zero) { /* half of it may mean something else */
        rv = err_set(e, P2P_EUSAGE, "%s",
                     _("the line has a zero byte; convert UTF-16 with: iconv "
                       "-f UTF-16 -t UTF-8"));
    }
    free(script);
    return rv;
}

int plaininput_check_line(struct plaininput *p, const char *line, struct err *e)
{
    if (p->skips_line) {
        p->skips_line = false;
        return err_set(
            e, P2P_EUSAGE,
            _("the line is too long: a command has at most %d bytes; split it"),
            LINEPARSE_LINE_MAX);
    }
    return check_encoding(p, line, e);
}

char *plaininput_command_name(const char *line)
{
    const char *start = line + strspn(line, " \t:");
    char *word = mem_strndup(start, strcspn(start, " \t"));
    char *name = argument_is_invitation(word) ? NULL : text_safe_string(word);

    free(word);
    return name;
}

char *plaininput_prompt(bool is_new, const char *group)
{
    char *safe = text_safe_string(group);
    char *text =
        is_new
            ? mem_strdup(_(
                  "Paste an invitation, or type start, login, demo or help: "))
        : group != NULL ? mem_printf("p2ptui %s> ", safe)
                        : mem_strdup("p2ptui> ");

    free(safe);
    return text;
}
