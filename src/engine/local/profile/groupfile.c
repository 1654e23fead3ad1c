/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/profile/groupfile.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/crc32c.h"
#include "engine/local/disk/disk.h"
#include "trust/history.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    GROUPFILE_LINE_MAX = ENTRY_MAX + 2, /* bytes, as the next three */
    GROUPFILE_LINE_MIN = 200,
    GROUPFILE_MAX = HISTORY_ENTRIES_MAX * GROUPFILE_LINE_MAX,
    /* In a line that is still recognized. Two entries differ in far more: each
     * has its own signature and names another predecessor. */
    GROUPFILE_WRONG_MAX = 16,
    /* The layout of "end". */
    END_HEAD = 11,
    END_SIGNATURES = END_HEAD + ENTRY_HASH_SIZE,
    END_CRC = END_SIGNATURES + 9,
    END_SIZE = END_CRC + 9,
};

/* ---- Lines ------------------------------------------------------------- */

static void exchange(char *text, size_t length, char from, char to)
{
    for (size_t i = 0; i < length; i++) {
        if (text[i] == from) {
            text[i] = to;
        }
    }
}

static size_t line_length(const struct entry *entry)
{
    return strlen(entry->signature) + 1 + strlen(entry->text);
}

static size_t format_line(const struct entry *entry,
                          char out[GROUPFILE_LINE_MAX + 1])
{
    size_t length = line_length(entry);

    snprintf(out, GROUPFILE_LINE_MAX + 1, "%s\t%s", entry->signature,
             entry->text);
    exchange(out, length - 1, '\n', '\t');
    return length;
}

/* `length` is without the newline. The signature is not checked. */
static struct entry *parse_line(const char *data, size_t length)
{
    char line[GROUPFILE_LINE_MAX + 1], *text;
    struct entry *entry;

    if (length >= GROUPFILE_LINE_MAX || memchr(data, '\0', length) != NULL) {
        return NULL;
    }
    snprintf(line, sizeof line, "%.*s\n", (int)length, data);
    text = strchr(line, '\t');
    if (text == NULL) {
        return NULL;
    }
    *text++ = '\0';
    exchange(text, strlen(text), '\t', '\n');
    return entry_read_known(text, line, &entry, NULL) < 0 ? NULL : entry;
}

static bool is_signed(const struct entry *entry)
{
    return pubkey_check(entry->signer, entry->text, strlen(entry->text),
                        entry->signature);
}

/* The hash of a line that is a signed entry by itself, else "". */
static bool identify(const char *data, size_t length, char out[ENTRY_HASH_SIZE])
{
    struct entry *entry = parse_line(data, length);
    bool is_good = entry != NULL && is_signed(entry);

    snprintf(out, ENTRY_HASH_SIZE, "%s", is_good ? entry->hash : "");
    entry_free(entry);
    return is_good;
}

static size_t line_start(const char *data, size_t at)
{
    while (at > 0 && data[at - 1] != '\n') {
        at--;
    }
    return at;
}

/* ---- The end ----------------------------------------------------------- */

static void add_crc(char end[END_SIZE + 1])
{
    snprintf(end + END_CRC, END_SIZE - END_CRC + 1, "%08" PRIx32 "\n",
             crc32c(0, end, END_CRC));
}

/* The hashes chain the texts, but not the signatures. */
static void format_end(const struct history *h, uint32_t count,
                       char out[END_SIZE + 1])
{
    uint32_t crc = 0;

    for (uint32_t i = 0; i < count; i++) {
        const char *signature = h->entries[i]->signature;

        crc = crc32c(crc, signature, strlen(signature) + 1);
    }
    snprintf(out, END_CRC + 1, "%010" PRIu32 " %.64s %08" PRIx32 " ", count,
             h->entries[count - 1]->hash, crc);
    add_crc(out);
}

/* Its number of entries; 0 when it is missing or damaged itself. */
static uint32_t read_end(const char *dir, char out[END_SIZE + 1],
                         bool *is_damaged)
{
    char *path = mem_printf("%s/end", dir);
    uint8_t *data = NULL;
    uint32_t count = 0;
    size_t size = 0;

    if (fd_read_file(path, END_SIZE, &data, &size) == 0 && size == END_SIZE) {
        memcpy(out, data, END_CRC);
        add_crc(out);
        count =
            memcmp(out, data, size) == 0 ? (uint32_t)strtoul(out, NULL, 10) : 0;
    }
    *is_damaged = data != NULL && count == 0;
    free(data);
    free(path);
    return count;
}

/* ---- Reading ----------------------------------------------------------- */

/* Up to `most` entries; `used` gets their bytes. */
static struct history *take_lines(const char *data, size_t size, uint32_t most,
                                  size_t *used)
{
    struct history *h = history_new();
    const char *end;

    *used = 0;
    while (h->roster->count < most &&
           (end = memchr(data + *used, '\n', size - *used)) != NULL) {
        size_t length = (size_t)(end - data) - *used;
        struct entry *entry = parse_line(data + *used, length);

        if (entry == NULL || history_add(h, entry, NULL) < 0) {
            break;
        }
        *used += length + 1;
    }
    return h;
}

/* Signatures are slow, so those that "end" vouches for are not checked. */
static struct history *take_signed(const char *dir, const char *data,
                                   size_t size, struct groupfile_check *k,
                                   size_t *used)
{
    struct history *h = take_lines(data, size, HISTORY_ENTRIES_MAX, used);
    char stored[END_SIZE + 1] = "", ours[END_SIZE + 1];
    uint32_t count = read_end(dir, stored, &k->has_bad_end), good = 0;

    if (count > 0 && count <= h->roster->count) {
        format_end(h, count, ours);
        good = strcmp(ours, stored) == 0 ? count : 0;
    }
    k->has_end = count > 0;
    k->is_sealed = good > 0 && good == h->roster->count;
    while (good < h->roster->count && is_signed(h->entries[good])) {
        good++;
    }
    if (good < h->roster->count) {
        history_free(h);
        h = take_lines(data, size, good, used);
    }
    memcpy(k->head, stored + END_HEAD, sizeof k->head - 1);
    k->count = history_has(h, count - 1, k->head) ? 0 : count;
    return h;
}

/* The size without a torn end. A whole entry with one byte more is not torn:
 * that byte was its newline. */
static size_t without_torn_end(const char *data, size_t size)
{
    size_t start = line_start(data, size);
    char hash[ENTRY_HASH_SIZE];

    return start < size && data[size - 1] != '\0' &&
                   identify(data + start, size - start - 1, hash)
               ? size
               : start;
}

static void keep_evidence(const char *data, size_t size,
                          struct groupfile_check *k)
{
    size_t start = line_start(data, size - 1);

    (void)identify(data + start, size - start - 1, k->last);
    k->size = size;
    k->tail_size = size < sizeof k->tail ? size : sizeof k->tail;
    memcpy(k->tail, data + size - k->tail_size, k->tail_size);
}

struct history *groupfile_load_history(const char *dir, bool must_exist,
                                       struct groupfile_check *out)
{
    char *path = mem_printf("%s/history", dir);
    uint8_t *bytes = NULL;
    size_t size = 0, used;
    int rv = fd_read_file(path, GROUPFILE_MAX, &bytes, &size);
    const char *data = rv == 0 ? (const char *)bytes : "";
    struct history *h;

    *out = (struct groupfile_check){0};
    size = rv == 0 ? without_torn_end(data, size) : 0;
    h = take_signed(dir, data, size, out, &used);
    out->intact = h->roster->count;
    if (rv < 0 && (rv != P2P_ENOENT || must_exist || out->count > 0)) {
        err_set(&out->damage, P2P_EIO, "%s: %s", path, _(err_file_text(rv)));
    } else if (used < size) {
        keep_evidence(data, size, out);
        err_set(&out->damage, P2P_EIO, _("%s: line %u is wrong"), path,
                (unsigned)out->intact + 1);
    } else if (out->count > 0 || (must_exist && size == 0)) {
        err_set(&out->damage, P2P_EIO, _("%s: its end is missing"), path);
    }
    free(bytes);
    free(path);
    return h;
}

/* Damage can raise the version too: then the line is signed with a 1 there. */
static bool is_newer_line(char *line)
{
    static const char title[] = "\tp2p entry ";
    char *version = line + strcspn(line, "\t"), *end = NULL;
    char hash[ENTRY_HASH_SIZE];

    if (strncmp(version, title, strlen(title)) != 0) {
        return false;
    }
    version += strlen(title);
    if (strtol(version, &end, 10) <= 1 || *end != '\t') {
        return false;
    }
    *version = '1';
    return !identify(line, strlen(line), hash);
}

bool groupfile_is_newer(const char *dir)
{
    char *path = mem_printf("%s/history", dir);
    uint8_t *bytes = NULL;
    bool is_newer = false;

    if (fd_read_file(path, GROUPFILE_MAX, &bytes, NULL) == 0) {
        for (char *rest = (char *)bytes; rest != NULL && !is_newer;) {
            is_newer = is_newer_line(strsep(&rest, "\n"));
        }
    }
    free(bytes);
    free(path);
    return is_newer;
}

/* ---- Is it whole again? ------------------------------------------------ */

static bool was_last(const struct groupfile_check *k, const struct entry *entry)
{
    char line[GROUPFILE_LINE_MAX + 1];
    size_t length, wrong = 0;

    if (k->last[0] != '\0') {
        return strcmp(k->last, entry->hash) == 0;
    }
    length = format_line(entry, line);
    if (length > k->tail_size) {
        return false;
    }
    for (size_t i = 0; i < length && wrong <= GROUPFILE_WRONG_MAX; i++) {
        wrong += line[i] != k->tail[k->tail_size - length + i];
    }
    return wrong <= GROUPFILE_WRONG_MAX;
}

/* An owner has given up a history, perhaps the lost one. */
static bool was_settled(const struct groupfile_check *k,
                        const struct history *h)
{
    for (uint32_t i = k->intact; i < h->roster->count; i++) {
        if (h->entries[i]->act == ENTRY_SETTLE) {
            return true;
        }
    }
    return false;
}

/* Is there room in the damaged file for an entry more than `h` has? */
static bool was_longer(const struct groupfile_check *k, const struct history *h)
{
    size_t size = 0;

    for (uint32_t i = 0; i < h->roster->count; i++) {
        size += line_length(h->entries[i]);
    }
    return size + GROUPFILE_LINE_MIN <= k->size;
}

uint32_t groupfile_covered(const struct groupfile_check *k,
                           const struct history *h, bool is_of_tracker)
{
    uint32_t count = h->roster->count, last = count;

    if (is_of_tracker && was_settled(k, h)) {
        return count;
    }
    if (k->count > 0 && !history_has(h, k->count - 1, k->head)) {
        return 0;
    }
    while (last > 0 && !was_last(k, h->entries[last - 1])) {
        last--;
    }
    if (last == 0 && k->last[0] != '\0') {
        return 0;
    }
    if (k->count > 0 || last > k->intact) {
        return last > k->count ? last : k->count;
    }
    return is_of_tracker && (last > 0 || k->has_end || !was_longer(k, h))
               ? count
               : 0;
}

/* ---- Writing ----------------------------------------------------------- */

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

static int sync_file(const char *path)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    int rv = fd < 0 || fsync(fd) < 0 ? err_from_errno(errno) : 0;

    fd_close(fd);
    return rv == P2P_ENOENT ? 0 : rv;
}

/* A power cut must not put an empty file in the place of a history. That is
 * rare enough for a sync on the loop. */
static int replace_all(const char *path, const void *data, size_t size)
{
    char *fresh = mem_printf("%s.new", path);
    int rv = replace_end(fresh, 0, data, size);

    if (rv == 0 && access(path, F_OK) == 0) {
        rv = sync_file(fresh);
    }
    if (rv == 0 && rename(fresh, path) < 0) {
        rv = err_from_errno(errno);
    }
    if (rv < 0) {
        (void)unlink(fresh);
    }
    free(fresh);
    return rv;
}

/* Takes `path`, which was written with the result `rv`. */
static int finish(char *path, int rv, struct err *e)
{
    if (rv < 0) {
        err_set(e, rv, _("cannot write %s: %s"), path, _(err_file_text(rv)));
    }
    free(path);
    return rv;
}

static int save_lines(const char *dir, const struct history *h, uint32_t from,
                      struct err *e)
{
    char *path = mem_printf("%s/history", dir);
    char line[GROUPFILE_LINE_MAX + 1];
    uint64_t offset = 0;
    struct buf lines;
    int rv = fd_make_dirs(dir);

    buf_init(&lines, GROUPFILE_MAX);
    for (uint32_t i = 0; rv == 0 && i < h->roster->count; i++) {
        if (i < from) {
            offset += line_length(h->entries[i]);
        } else {
            rv = buf_append(&lines, line, format_line(h->entries[i], line));
        }
    }
    if (rv == 0 && from == 0) {
        rv = replace_all(path, buf_head(&lines), buf_length(&lines));
    } else if (rv == 0) {
        rv = replace_end(path, offset, buf_head(&lines), buf_length(&lines));
    }
    buf_close(&lines);
    return finish(path, rv, e);
}

/* "end" is overwritten in place, which a full disk allows, and also when the
 * lines failed: the next start then knows that entries are missing. */
int groupfile_save_history(const char *dir, const struct history *h,
                           uint32_t from, struct err *e)
{
    char *path = mem_printf("%s/end", dir), end[END_SIZE + 1];
    int rv = save_lines(dir, h, from, e), ended;

    format_end(h, h->roster->count, end);
    ended =
        finish(path, replace_end(path, 0, end, END_SIZE), rv < 0 ? NULL : e);
    return rv < 0 ? rv : ended;
}

/* ---- Syncing ----------------------------------------------------------- */

struct flushing {
    char *dir;
    struct err err;
    void (*cb)(void *arg, int code, const char *why);
    void *arg;
};

static void flush_work(void *arg)
{
    static const char *const names[] = {"history", "end", ".", ".."};
    struct flushing *f = arg;

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char *path = mem_printf("%s/%s", f->dir, names[i]);
        int rv = names[i][0] == '.' ? fd_sync_dir(path) : sync_file(path);

        (void)finish(path, rv, f->err.code < 0 ? NULL : &f->err);
    }
}

static void flush_free(void *arg)
{
    struct flushing *f = arg;

    free(f->dir);
    free(f);
}

static void flush_done(void *arg)
{
    struct flushing *f = arg;

    if (f->cb != NULL) {
        f->cb(f->arg, f->err.code, f->err.text);
    }
    flush_free(f);
}

void groupfile_flush(struct disk_port *port, const char *dir,
                     const struct err *earlier,
                     void (*cb)(void *arg, int code, const char *why),
                     void *arg)
{
    struct flushing *f = mem_alloc(sizeof *f);

    *f = (struct flushing){mem_strdup(dir), *earlier, cb, arg};
    disk_submit(port, &(struct disk_job){.work = flush_work,
                                         .done = flush_done,
                                         .drop = flush_free,
                                         .arg = f,
                                         .class = DISK_NORMAL});
}
