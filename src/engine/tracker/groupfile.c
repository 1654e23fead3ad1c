/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/tracker/groupfile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/disk/disk.h"
#include "trust/history.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum { GROUPFILE_MAX = HISTORY_ENTRIES_MAX * (ENTRY_MAX + 2) /* bytes */ };

static void exchange(char *text, size_t length, char from, char to)
{
    for (size_t i = 0; i < length; i++) {
        if (text[i] == from) {
            text[i] = to;
        }
    }
}

/* Each entry vouches for the one before by its hash, so only the signature of
 * the last one is checked. False when that is wrong. */
static bool take_lines(struct history *h, FILE *file, uint32_t most)
{
    char line[ENTRY_MAX + 3], *text;
    struct entry *entry;

    while (h->roster->count < most && fgets(line, sizeof line, file) != NULL &&
           strchr(line, '\n') != NULL && (text = strchr(line, '\t')) != NULL) {
        *text++ = '\0';
        exchange(text, strlen(text), '\t', '\n');
        if (entry_read_known(text, line, &entry, NULL) < 0 ||
            history_add(h, entry, NULL) < 0) {
            break;
        }
    }
    if (h->roster->count == 0) {
        return true;
    }
    entry = h->entries[h->roster->count - 1];
    return pubkey_check(entry->signer, entry->text, strlen(entry->text),
                        entry->signature);
}

struct history *groupfile_load_history(const char *dir)
{
    char *path = mem_printf("%s/history", dir);
    FILE *file = fopen(path, "re");
    uint32_t most = HISTORY_ENTRIES_MAX;
    struct history *h;

    free(path);
    if (file == NULL) {
        return NULL;
    }
    for (h = history_new(); !take_lines(h, file, most); h = history_new()) {
        most = h->roster->count - 1;
        history_free(h);
        rewind(file);
    }
    fclose(file);
    if (h->roster->count == 0) {
        history_free(h);
        return NULL;
    }
    return h;
}

/* On a worker: the file and the directory that names it. */
static void flush(void *arg)
{
    char *path = arg;
    int fd = open(path, O_RDONLY | O_CLOEXEC);

    if (fd >= 0 && fsync(fd) == 0) {
        *strrchr(path, '/') = '\0';
        (void)fd_sync_dir(path);
    }
    fd_close(fd);
}

/* Takes `path`, which was written with the result `rv`. */
static int finish(struct disk_port *port, char *path, int rv, struct err *e)
{
    if (rv < 0) {
        err_set(e, rv, _("cannot write %s: %s"), path, _(err_file_text(rv)));
        free(path);
        return rv;
    }
    disk_submit(port, &(struct disk_job){.work = flush,
                                         .done = free,
                                         .drop = free,
                                         .arg = path,
                                         .class = DISK_NORMAL});
    return 0;
}

static int replace_end(const char *path, uint64_t offset, const void *data,
                       size_t size)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    int rv =
        fd < 0 ? err_from_errno(errno) : fd_pwrite_all(fd, data, size, offset);

    if (rv == 0 && ftruncate(fd, (off_t)(offset + size)) < 0) {
        rv = err_from_errno(errno);
    }
    fd_close(fd);
    return rv;
}

int groupfile_save_history(struct disk_port *port, const char *dir,
                           const struct history *h, uint32_t from,
                           struct err *e)
{
    char *path = mem_printf("%s/history", dir);
    uint64_t offset = 0;
    struct buf lines;
    int rv = fd_make_dirs(dir);

    buf_init(&lines, GROUPFILE_MAX);
    for (uint32_t i = 0; rv == 0 && i < h->roster->count; i++) {
        const struct entry *entry = h->entries[i];
        size_t length = strlen(entry->signature) + 1 + strlen(entry->text);
        size_t at = buf_length(&lines);

        if (i < from) {
            offset += length;
        } else if (buf_printf(&lines, "%s\t%s", entry->signature,
                              entry->text) == 0) {
            exchange((char *)buf_head(&lines) + at, length - 1, '\n', '\t');
        }
    }
    if (rv == 0) {
        rv = replace_end(path, offset, buf_head(&lines), buf_length(&lines));
    }
    buf_close(&lines);
    return finish(port, path, rv, e);
}

json_t *groupfile_load_notes(const char *dir)
{
    char *path = mem_printf("%s/notes", dir);
    json_t *notes = json_load_file(path, 0, NULL);

    free(path);
    if (!json_is_object(notes)) {
        json_decref(notes);
        return json_object();
    }
    return notes;
}

int groupfile_save_notes(struct disk_port *port, const char *dir,
                         const json_t *notes, struct err *e)
{
    char *path = mem_printf("%s/notes", dir);
    char *fresh = mem_printf("%s.new", path);
    char *text = json_dumps(notes, JSON_INDENT(1));
    int rv = text != NULL ? fd_make_dirs(dir) : P2P_EINTERNAL;

    if (rv == 0) {
        rv = replace_end(fresh, 0, text, strlen(text));
    }
    if (rv == 0 && rename(fresh, path) < 0) {
        rv = err_from_errno(errno);
    }
    free(text);
    free(fresh);
    return finish(port, path, rv, e);
}
