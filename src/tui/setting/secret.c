/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/secret.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

#include "msgq/command.h"
#include "tui/terminal/stopsignal.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/textfile.h"

enum {
    SECRET_MIN = 8,    /* bytes; the shortest password an account may have */
    SECRET_MAX = 1024, /* and the longest */
    SECRET_WORD_LETTERS = 25, /* of the five words */
};

static size_t count_letters(const char *text)
{
    size_t count = 0;

    for (; *text != '\0'; text++) {
        count += (*text | 0x20) >= 'a' && (*text | 0x20) <= 'z';
    }
    return count;
}

/* `secret` is the first line of `text`. The engine gets the others only if they
 * may complete the five words. */
static void add_lines(char **secret, const char *text)
{
    char *line = *secret;

    if (*line != '\0' && count_letters(text) == SECRET_WORD_LETTERS &&
        count_letters(text + strcspn(text, "\n")) > 0) {
        *secret = mem_printf("%s" COMMAND_ALL_LINES "%s", line, text);
        mem_free_secret(line);
    }
}

/* The password is the bytes before the first zero, CR or LF. Accounts of
 * release 0.1 need a byte-order mark among them, so only the engine drops it.
 */
static int take_first_line(const char *path, const char *data, size_t size,
                           char **out, struct err *e)
{
    const size_t length = strcspn(data, "\r\n");
    char *text = NULL;
    int rv = textfile_decode(path, (const uint8_t *)data, size, &text, NULL, e);

    if (rv < 0 && length >= SECRET_MIN) {
        *out = mem_strndup(data, length);
        rv = SECRET_NOT_UTF8;
    } else if (rv == 0 && strcspn(text, "\n") == 0) {
        rv = err_set(e, P2P_EUSAGE,
                     _("the first line of %s is empty; write "
                       "the password there"),
                     path);
    } else if (rv == 0) {
        *out = mem_strndup(data, length);
        add_lines(out, text);
    }
    mem_free_secret(text);
    return rv;
}

int secret_from_file(const char *path, char **out, struct err *e)
{
    uint8_t *text = NULL;
    size_t size = 0;
    struct stat st;
    int rv;

    if (stat(path, &st) == 0 && S_ISREG(st.st_mode) &&
        (st.st_mode & 077) != 0) {
        return err_set(e, P2P_EACCES,
                       _("%s can be read by others; run: chmod 600 %s"), path,
                       path);
    }
    rv = fd_read_file(path, 2 * SECRET_MAX + 6, &text, &size);
    if (rv < 0) {
        return err_set(e, rv, _("cannot read the password from %s: %s"), path,
                       rv == P2P_ENOENT ? _("there is no such file")
                                        : _(err_text(rv)));
    }
    rv = take_first_line(path, (char *)text, size, out, e);
    mem_wipe(text, size);
    free(text);
    return rv;
}

int secret_to_file(const char *path, const char *secret, struct err *e)
{
    char *line = mem_printf("%s\n", secret);
    int rv = fd_create_file(path, line, strlen(line), 0600);

    if (rv == 0) { /* the name is ours; this way it outlasts a power cut */
        rv = fd_replace_file(path, line, strlen(line), 0600);
    }
    mem_free_secret(line);
    if (rv < 0) {
        return err_set(e, rv, _("cannot write the password to %s: %s"), path,
                       _(err_file_text(rv)));
    }
    return 0;
}

/* Read a line byte by byte, so that nothing behind it is lost. 1 on a line, 0
 * at the end of input. */
static int read_line(int fd, int signals, char *line)
{
    struct pollfd fds[] = {{fd, POLLIN, 0}, {signals, POLLIN, 0}};
    size_t n = 0;
    ssize_t got;
    char c;

    for (;;) {
        if (poll(fds, 2, -1) > 0 && fds[1].revents != 0) {
            return 0;
        }
        got = read(fd, &c, 1);
        if (got < 0 && errno == EINTR) {
            continue;
        }
        if (got <= 0 || c == 3 || (c == 4 && n == 0)) {
            return 0;
        }
        if (c == '\n' || c == '\r') {
            line[n] = '\0';
            return 1;
        }
        if (n < SECRET_MAX) {
            line[n++] = c;
        }
    }
}

/* Further lines of a paste have arrived with the first, so nothing waits. */
static void add_pasted(int fd, struct termios mode, char **secret)
{
    char rest[SECRET_MAX + 1] = "";

    mode.c_lflag &= ~(tcflag_t)ICANON;
    mode.c_cc[VMIN] = mode.c_cc[VTIME] = 0;
    if (tcsetattr(fd, TCSANOW, &mode) == 0 && read(fd, rest, SECRET_MAX) > 0) {
        char *text = mem_printf("%s\n%s", *secret, rest);

        add_lines(secret, text);
        mem_free_secret(text);
    }
    mem_wipe(rest, sizeof rest);
}

static int ask(const char *prompt, bool echoes, char **out, struct err *e)
{
    int fd = open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
    struct termios before, silent;
    char line[SECRET_MAX + 1];
    int signals, rv = 0;

    if (fd < 0 || tcgetattr(fd, &before) != 0) {
        fd_close(fd);
        return err_set(e, P2P_EUSAGE,
                       _("a password is needed and there is no terminal to "
                         "ask on; use --password-file FILE or the "
                         "environment's P2PTUI_PASSWORD"));
    }
    signals = stopsignal_open();
    silent = before;
    if (!echoes) {
        silent.c_lflag &= ~(tcflag_t)ECHO;
    }
    /* These two keys would leave the terminal without its echo. */
    silent.c_cc[VSUSP] = silent.c_cc[VQUIT] = _POSIX_VDISABLE;
    tcsetattr(fd, TCSAFLUSH, &silent);
    fd_write_all(fd, prompt, strlen(prompt));
    if (read_line(fd, signals, line) == 0) {
        rv = err_set(e, P2P_ECANCELED, _("canceled"));
    } else {
        *out = mem_strdup(line);
        add_pasted(fd, silent, out);
    }
    tcsetattr(fd, TCSAFLUSH, &before);
    fd_write_all(fd, "\n", echoes && rv == 0 ? 0 : 1);
    fd_close(signals);
    close(fd);
    mem_wipe(line, sizeof line);
    return rv;
}

int secret_ask(const char *prompt, char **out, struct err *e)
{
    return ask(prompt, false, out, e);
}

int secret_ask_echoed(const char *prompt, char **out, struct err *e)
{
    return ask(prompt, true, out, e);
}
