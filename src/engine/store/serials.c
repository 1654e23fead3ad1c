/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/store/serials.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/disk/disk.h"
#include "trust/lines.h"
#include "trust/listing.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    KEY_SIZE = CARD_ID_SIZE + LISTING_NAME_SIZE,
    FILE_MAX = 3 * SERIALS_MAX * (KEY_SIZE + 24),
    SPARE_LINES = 1000, /* that are out of date, before it is written anew */
};

struct serial {
    uint64_t number;
    bool is_withdrawn;
    bool is_gone;
};

struct serials {
    char *path;
    struct map *newest; /* "BY NAME" -> struct serial */
    bool has_withdrawn;
    struct buf unsaved;
    size_t lines; /* of the file, with those */
};

struct serials_job {
    char *path;
    struct buf lines;
    bool is_whole;
};

static const char *key_of(const struct listing *l, char key[KEY_SIZE])
{
    snprintf(key, KEY_SIZE, "%s %s", l->by, l->name);
    return key;
}

/* False when that is nothing new. */
static bool put(struct serials *s, const char *key, struct serial next)
{
    const struct serial *known = map_get_text(s->newest, key);

    if (known == NULL ? map_count(s->newest) >= SERIALS_MAX
                      : next.number < known->number ||
                            (next.number == known->number &&
                             (known->is_withdrawn || !next.is_withdrawn))) {
        return false;
    }
    s->has_withdrawn = s->has_withdrawn || next.is_withdrawn;
    free(map_put_text(s->newest, key, mem_dup(&next, sizeof next)));
    return true;
}

/* NULL when that is nothing new. */
static const struct serial *mark(struct serials *s, const char *key,
                                 uint64_t number, bool is_gone)
{
    struct serial *known = map_get_text(s->newest, key);

    if (known == NULL || known->number != number || known->is_withdrawn ||
        known->is_gone == is_gone) {
        return NULL;
    }
    known->is_gone = is_gone;
    return known;
}

/* "+SERIAL BY NAME", with "-" when it was withdrawn, "!" when it is gone. */
static void read_line(struct serials *s, char *line)
{
    struct serial next = {.is_withdrawn = line[0] == '-'};
    char *blank = strchr(line, ' ');

    s->lines++;
    if (blank != NULL && strchr("+-!", line[0]) != NULL) {
        *blank = '\0';
        if (lines_number(line + 1, INT64_MAX, &next.number)) {
            (void)put(s, blank + 1, next);
            (void)mark(s, blank + 1, next.number, line[0] == '!');
        }
    }
}

static void add_line(struct serials *s, const char *key, size_t length,
                     const struct serial *n)
{
    s->lines++;
    (void)buf_printf(&s->unsaved, "%c%" PRIu64 " %.*s\n",
                     n->is_withdrawn ? '-'
                     : n->is_gone    ? '!'
                                     : '+',
                     n->number, (int)length, key);
}

struct serials *serials_open(const char *directory)
{
    struct serials *s = mem_calloc(1, sizeof *s);
    uint8_t *data = NULL, *end;
    size_t size = 0, at = 0;

    s->path = mem_printf("%s/serials", directory);
    s->newest = map_new();
    buf_init(&s->unsaved, FILE_MAX);
    if (fd_read_file(s->path, FILE_MAX, &data, &size) < 0) {
        return s;
    }
    while (at < size && (end = memchr(data + at, '\n', size - at)) != NULL) {
        *end = '\0';
        read_line(s, (char *)data + at);
        at = (size_t)(end - data) + 1;
    }
    if (at < size) {
        s->lines = FILE_MAX; /* nothing is appended to half a line */
    }
    free(data);
    return s;
}

void serials_free(struct serials *s)
{
    if (s != NULL) {
        map_free(s->newest, free);
        buf_close(&s->unsaved);
        free(s->path);
        free(s);
    }
}

uint64_t serials_newest(const struct serials *s, const struct listing *l)
{
    char key[KEY_SIZE];
    const struct serial *known = map_get_text(s->newest, key_of(l, key));

    return known != NULL ? known->number : 0;
}

bool serials_is_withdrawn(const struct serials *s, const struct listing *l)
{
    char key[KEY_SIZE];
    const struct serial *known = map_get_text(s->newest, key_of(l, key));

    return known != NULL && known->is_withdrawn && known->number == l->serial;
}

bool serials_has_withdrawn(const struct serials *s)
{
    return s->has_withdrawn;
}

void serials_note(struct serials *s, const struct listing *l, bool is_withdrawn)
{
    const struct serial next = {l->serial, is_withdrawn, false};
    char key[KEY_SIZE];

    if (put(s, key_of(l, key), next)) {
        add_line(s, key, strlen(key), &next);
    }
}

bool serials_is_gone(const struct serials *s, const struct listing *l)
{
    char key[KEY_SIZE];
    const struct serial *known = map_get_text(s->newest, key_of(l, key));

    return known != NULL && known->is_gone && known->number == l->serial;
}

void serials_set_gone(struct serials *s, const struct listing *l, bool is_gone)
{
    char key[KEY_SIZE];
    const struct serial *changed = mark(s, key_of(l, key), l->serial, is_gone);

    if (changed != NULL) {
        add_line(s, key, strlen(key), changed);
    }
}

void serials_sweep(struct serials *s,
                   bool (*is_listed)(void *arg, const struct listing *l),
                   void *arg)
{
    const struct serial *n;
    const void *key;
    size_t cursor = 0, length;

    while ((n = map_next(s->newest, &cursor, &key, &length)) != NULL) {
        if (!n->is_gone && length > CARD_ID_SIZE && length < KEY_SIZE) {
            struct listing l = {.serial = n->number};

            memcpy(l.by, key, CARD_ID_SIZE - 1);
            memcpy(l.name, (const char *)key + CARD_ID_SIZE,
                   length - CARD_ID_SIZE);
            if (!is_listed(arg, &l)) {
                serials_set_gone(s, &l, true);
            }
        }
    }
}

static int append(const char *path, const struct buf *lines)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    int rv;

    if (fd < 0) {
        return err_from_errno(errno);
    }
    rv = fd_write_all(fd, buf_head(lines), buf_length(lines));
    fd_close(fd);
    return rv;
}

static void save_work(void *arg)
{
    struct serials_job *j = arg;
    int rv = j->is_whole ? fd_replace_file(j->path, buf_head(&j->lines),
                                           buf_length(&j->lines), 0600)
                         : append(j->path, &j->lines);

    if (rv < 0 && rv != P2P_ENOENT) { /* the group may be gone */
        log_warn("serials", "cannot write %s: %s", j->path, err_text(rv));
    }
}

static void save_free(void *arg)
{
    struct serials_job *j = arg;

    buf_close(&j->lines);
    free(j->path);
    free(j);
}

static void add_all_lines(struct serials *s)
{
    const struct serial *n;
    const void *key;
    size_t cursor = 0, length;

    buf_clear(&s->unsaved);
    s->lines = 0;
    while ((n = map_next(s->newest, &cursor, &key, &length)) != NULL) {
        add_line(s, key, length, n);
    }
}

void serials_save(struct serials *s, struct disk_port *port)
{
    struct serials_job *j;

    if (buf_length(&s->unsaved) == 0) {
        return;
    }
    j = mem_calloc(1, sizeof *j);
    j->is_whole = s->lines > 2 * map_count(s->newest) + SPARE_LINES;
    if (j->is_whole) {
        add_all_lines(s);
    }
    j->path = mem_strdup(s->path);
    j->lines = s->unsaved;
    buf_init(&s->unsaved, FILE_MAX);
    disk_submit(port, &(struct disk_job){.work = save_work,
                                         .done = save_free,
                                         .drop = save_free,
                                         .arg = j,
                                         .lane = s,
                                         .class = DISK_NORMAL});
}
