/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plaininput.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tui/command/lineparse.h"
#include "tui/ui/argument.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

void plaininput_read(struct plaininput *p)
{
    uint8_t *room = buf_reserve(&p->in, LINEPARSE_LINE_MAX);
    uint8_t data[(LINEPARSE_LINE_MAX - TEXTFILE_ROOM(0)) / 2];
    ssize_t got;

    if (room == NULL) { /* its end must not be taken for a command */
        p->skips_line = true;
        buf_clear(&p->in);
        return;
    }
    got = read(0, data, sizeof data);
    if (got < 0 && errno == EINTR) {
        return;
    }
    p->has_ended = got <= 0;
    buf_commit(&p->in, textfile_feed(&p->decoder, data,
                                     got > 0 ? (size_t)got : 0, (char *)room));
    mem_wipe(data, sizeof data); /* it may hold a password */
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
    line = mem_strndup((const char *)head, length);
    mem_wipe(head, length); /* it may hold a password */
    buf_consume(&p->in, length + (end != NULL ? 1 : 0));
    return line;
}

int plaininput_check_line(struct plaininput *p, struct err *e)
{
    if (p->skips_line) {
        p->skips_line = false;
        return err_set(
            e, P2P_EUSAGE,
            _("the line is too long: a command has at most %d bytes; split it"),
            LINEPARSE_LINE_MAX);
    }
    if (p->holds_zero) { /* half of it may mean something else */
        return err_set(e, P2P_EUSAGE, "%s",
                       _("the line is not text: it has a zero byte"));
    }
    return 0;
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
