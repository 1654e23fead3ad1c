/* SPDX-License-Identifier: MIT */
/* tracker_load: many clients of trackers on 127.0.0.1, for little of the CPU.
 *
 * It obeys lines on its standard input and answers each with "ok". Whatever
 * goes wrong ends it, also a call that is refused.
 *
 *     open PORT PEM     one more TLS session, logged in with the key in PEM
 *     play ROUNDS FILE  deals the file's lines out to the sessions like cards;
 *                       each sends its next when the last is answered, and
 *                       a "@" and the 15 bytes behind it become a new number
 *     get PORT FILE     asks for each line by HTTP, as BitTorrent programs do
 */
#include "config.h"

#include <err.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/ssl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

enum { SESSIONS = 65536, LINES = 1 << 20, AT_ONCE = 64, PATIENCE_MS = 120000 };

struct player {
    SSL *ssl;
    size_t line;
    char head[160]; /* of the line that is coming in */
    size_t head_length;
};

static struct player players[SESSIONS];
static char *lines[LINES];
static size_t player_count, line_count;
static size_t rounds_left; /* of all together, so that all play until the end */
static int poller;

static int dial(size_t port)
{
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_port = htons((uint16_t)port),
                             .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int fd = socket(AF_INET, SOCK_STREAM, 0), on = 1;

    if (fd < 0 || connect(fd, (struct sockaddr *)&to, sizeof(to)) < 0) {
        err(1, "port %zu", port);
    }
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    return fd;
}

static void read_lines(const char *path)
{
    FILE *f = fopen(path, "r");
    char *line = NULL;
    size_t size = 0;

    if (f == NULL) {
        err(1, "%s", path);
    }
    while (line_count > 0) {
        free(lines[--line_count]);
    }
    while (line_count < LINES && getline(&line, &size, f) > 0) {
        lines[line_count++] = strdup(line);
    }
    free(line);
    fclose(f);
}

static void say(struct player *p, const char *line)
{
    if (SSL_write(p->ssl, line, (int)strlen(line)) <= 0) {
        errx(1, "cannot send");
    }
}

/* Read one record. Has an answer ended in it? Notices are passed over. */
static bool hear(struct player *p)
{
    static char data[16384 + 1];
    int n = SSL_read(p->ssl, data, sizeof(data) - 1);
    bool is_answered = false;

    if (n <= 0 && SSL_get_error(p->ssl, n) != SSL_ERROR_WANT_READ) {
        errx(1, "a session has ended");
    }
    for (int i = 0; i < n; i++) {
        if (data[i] == '\n') {
            p->head[p->head_length] = '\0';
            p->head_length = 0;
            if (strstr(p->head, "\"error\":") != NULL) {
                errx(1, "%s", p->head);
            }
            is_answered |= strstr(p->head, "\"result\":") != NULL;
        } else if (p->head_length < sizeof(p->head) - 1) {
            p->head[p->head_length++] = data[i];
        }
    }
    return is_answered;
}

static SSL_CTX *context_for(const char *pem)
{
    static SSL_CTX *context;
    static char *last;

    if (last == NULL || strcmp(last, pem) != 0) {
        free(last);
        last = strdup(pem);
        SSL_CTX_free(context);
        context = SSL_CTX_new(TLS_client_method());
        SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
        if (SSL_CTX_use_certificate_file(context, pem, SSL_FILETYPE_PEM) != 1 ||
            SSL_CTX_use_PrivateKey_file(context, pem, SSL_FILETYPE_PEM) != 1) {
            errx(1, "%s: no key", pem);
        }
    }
    return context;
}

static void open_session(size_t port, const char *pem)
{
    struct player *p = &players[player_count++];
    int fd = dial(port);

    p->ssl = SSL_new(context_for(pem));
    SSL_set_fd(p->ssl, fd);
    SSL_set_connect_state(p->ssl);
    say(p, "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"server.hello\"}\n");
    while (!hear(p)) {
    }
    fcntl(fd, F_SETFL, O_NONBLOCK);
    epoll_ctl(poller, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLIN, {p}});
}

/* False when it has sent all. */
static bool send_next(struct player *p)
{
    static unsigned serial;
    char number[17], *mark;

    if (p->line >= line_count) {
        p->line = (size_t)(p - players);
        if (rounds_left == 0 || p->line >= line_count) {
            return false;
        }
        rounds_left--;
    }
    mark = strchr(lines[p->line], '@');
    if (mark != NULL) { /* scattered, as real operation ids are */
        snprintf(number, sizeof(number), "%08x%08x", ++serial * 2654435761U,
                 (unsigned)getpid());
        memcpy(mark, number, strnlen(mark, 16));
    }
    say(p, lines[p->line]);
    if (mark != NULL) {
        *mark = '@';
    }
    p->line += player_count;
    return true;
}

static void play(size_t rounds)
{
    size_t busy = 0;

    rounds_left = (rounds - 1) * player_count;
    for (size_t i = 0; i < player_count; i++) {
        players[i].line = i;
        busy += send_next(&players[i]);
    }
    while (busy > 0) {
        struct epoll_event events[AT_ONCE];
        int n = epoll_wait(poller, events, AT_ONCE, PATIENCE_MS);

        if (n == 0) {
            errx(1, "%zu sessions get no answer", busy);
        }
        for (int i = 0; i < n; i++) {
            busy -= hear(events[i].data.ptr) && !send_next(events[i].data.ptr);
        }
    }
}

static void get(size_t port)
{
    int fds[AT_ONCE];

    for (size_t i = 0; i < line_count + AT_ONCE; i++) {
        int *fd = &fds[i % AT_ONCE];
        char answer[2048] = "";

        if (i >= AT_ONCE) {
            if (read(*fd, answer, sizeof(answer) - 1) <= 0 ||
                strstr(answer, "8:interval") == NULL) {
                errx(1, "refused: %s", answer);
            }
            close(*fd);
        }
        if (i < line_count) {
            *fd = dial(port);
            dprintf(*fd, "GET %.*s HTTP/1.0\r\n\r\n", (int)strlen(lines[i]) - 1,
                    lines[i]);
        }
    }
}

int main(void)
{
    char order[8], digits[16], path[4096];

    poller = epoll_create1(0);
    while (scanf("%7s %15s %4095[^\n]", order, digits, path) == 3) {
        size_t number = strtoul(digits, NULL, 10);

        if (strcmp(order, "open") == 0 && player_count < SESSIONS) {
            open_session(number, path);
        } else if (strcmp(order, "play") == 0 && number > 0) {
            read_lines(path);
            play(number);
        } else if (strcmp(order, "get") == 0) {
            read_lines(path);
            get(number);
        } else {
            errx(1, "cannot %s", order);
        }
        puts("ok");
        fflush(stdout);
    }
    return 0;
}
