/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/askinvitation.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "tui/command/action.h"
#include "tui/command/subcommand.h"
#include "tui/plain/prose.h"
#include "tui/ui/argument.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    MESSAGE_MAX = 16384, /* bytes of a message that are searched */
    PASTE_GAP_MS = 200,  /* between the lines of one paste, at most */
};

static bool has_input(int signals, int timeout_ms)
{
    struct pollfd fds[] = {{0, POLLIN, 0}, {signals, POLLIN, 0}};

    return poll(fds, 2, timeout_ms) > 0 && fds[1].revents == 0;
}

/* Append the lines that arrive together. False if they are all blank. */
static bool read_paste(char text[MESSAGE_MAX], int signals, int timeout_ms)
{
    const size_t start = strlen(text);
    size_t length = start;

    while (length < MESSAGE_MAX - 1 && has_input(signals, timeout_ms)) {
        const ssize_t got = read(0, text + length, MESSAGE_MAX - 1 - length);

        if (got <= 0) {
            break;
        }
        length += (size_t)got;
        timeout_ms = PASTE_GAP_MS;
    }
    text[length] = '\0';
    return text[start + strspn(text + start, " \t\r\n")] != '\0';
}

char *askinvitation_read(const char *start, askinvitation_parser *parse,
                         int signals)
{
    char text[MESSAGE_MAX] = "";
    char *line = parse(start);
    bool goes_on = true;

    if (line != NULL) {
        return line;
    }
    snprintf(text, MESSAGE_MAX / 2, "%s", start);
    /* The shell may have left the other lines of the paste unread. */
    (void)read_paste(text, signals, 0);
    while (goes_on && (line = parse(text)) == NULL) {
        prose_print(1, "%s\n",
                    text[0] == '\0'
                        ? _("Paste the invitation, and press Enter.")
                        : _("The invitation is incomplete or mistyped. Paste "
                            "the whole message, and press Enter."));
        goes_on = read_paste(text, signals, -1);
    }
    tcflush(0, TCIFLUSH); /* an unfinished last line is no answer or command */
    mem_wipe(text, sizeof text);
    return line;
}

void askinvitation_for_join(struct subcommand *s, askinvitation_parser *parse)
{
    char *operands, *line;

    if (s->action == NULL || s->action->kind != COMMAND_JOIN ||
        (s->count > 1 && !argument_begins_invitation(s->words[1]))) {
        return;
    }
    operands = lineparse_join(s->words + 1, s->count - 1);
    line = parse(operands);
    if (line != NULL) {
        mem_free_secret(line);
    } else if ((line = askinvitation_read(operands, parse, -1)) != NULL) {
        while (s->count > 1) {
            mem_free_secret(s->words[--s->count]);
        }
        s->words[s->count++] = line;
    }
    mem_free_secret(operands);
}
