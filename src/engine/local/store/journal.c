/* SPDX-License-Identifier: MIT */
/* The file: a header, then records of 16 bytes. Each record's checksum covers
 * the item's hash and the record's number too, so that a record of another
 * item, or one that lay elsewhere, is not taken for ours.
 *
 *   header  "p2pjrnl1" hash[32] pieces[4] zero[16] crc[4]
 *   record  type[1] zero[3] value[8] crc[4]           numbers little endian
 *
 *   ADD     value = piece: verified and written
 *   REMOVE  value = piece: went bad
 *   MARK    all data of the ADDs since the last SESSION is on disk
 *   SESSION the journal was opened again; value = the record's number
 *
 * Reading: an ADD is pending until a MARK makes it trusted; a SESSION, and the
 * end, make what is pending doubtful. Release 0.1 wrote a SESSION only after a
 * reboot, with a value that stood for the boot.
 */
#include "config.h"

#include "engine/local/store/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/crc32c.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"

#define MAGIC "p2pjrnl1"

enum {
    HEADER = 64,
    RECORD = 16,
    CHUNK = 4096 * RECORD, /* bytes read at once */
};

enum journal_record { TYPE_ADD = 1, TYPE_REMOVE, TYPE_MARK, TYPE_SESSION };

struct journal {
    int fd;
    char *path;
    uint8_t hash[32];
    uint32_t salt; /* checksum of the hash, where that of records starts */
    uint32_t piece_count;
    uint64_t records;
    bool has_news;      /* records since the last mark */
    bool has_removed;   /* not synced yet */
    bool needs_session; /* an earlier run left pending records */
    bool sync_failed;
    struct buf unsynced; /* the last records, for the sync after a failed one */
};

/* What reading has found so far. */
struct replay {
    struct bitfield *verified, *doubtful;
    struct bitfield *pending;
    uint32_t *list; /* pieces that became pending, also some no longer */
    size_t list_count, list_room;
};

static void put32(uint8_t *out, uint32_t value)
{
    int i;

    for (i = 0; i < 4; i++) {
        out[i] = (uint8_t)(value >> (8 * i));
    }
}

static uint32_t get32(const uint8_t *from)
{
    return (uint32_t)from[0] | (uint32_t)from[1] << 8 |
           (uint32_t)from[2] << 16 | (uint32_t)from[3] << 24;
}

static uint32_t record_crc(const struct journal *j, uint64_t number,
                           const uint8_t *record)
{
    uint8_t place[8];

    put32(place, (uint32_t)number);
    put32(place + 4, (uint32_t)(number >> 32));
    return crc32c(crc32c(j->salt, place, sizeof place), record, RECORD - 4);
}

static uint64_t offset_of(uint64_t record)
{
    return HEADER + record * RECORD;
}

/* ---- Writing ------------------------------------------------------------ */

/* A record that could only be written in part is overwritten by the next. */
static int write_record(struct journal *j, enum journal_record type,
                        uint64_t value, struct err *e)
{
    uint8_t record[RECORD] = {(uint8_t)type};
    int rv;

    put32(record + 4, (uint32_t)value);
    put32(record + 8, (uint32_t)(value >> 32));
    put32(record + 12, record_crc(j, j->records, record));
    rv = fd_pwrite_all(j->fd, record, RECORD, offset_of(j->records));
    if (rv < 0) {
        return err_set(e, rv, "cannot write %s: %s", j->path, err_text(rv));
    }
    j->records++;
    (void)buf_append(&j->unsynced, record, RECORD);
    return 0;
}

static int append(struct journal *j, enum journal_record type, uint64_t value,
                  struct err *e)
{
    int rv =
        j->needs_session ? write_record(j, TYPE_SESSION, j->records, e) : 0;

    j->needs_session = rv < 0;
    return rv < 0 ? rv : write_record(j, type, value, e);
}

/* A failed sync may have dropped the records, and says so only once. */
static int sync_journal(struct journal *j, struct err *e)
{
    size_t size = buf_length(&j->unsynced);
    int rv = j->sync_failed ? fd_pwrite_all(j->fd, buf_head(&j->unsynced), size,
                                            offset_of(j->records) - size)
                            : 0;

    if (rv == 0 && fdatasync(j->fd) < 0) {
        rv = err_from_errno(errno);
    }
    j->sync_failed = rv < 0;
    if (rv < 0) {
        return err_set(e, rv, "cannot sync %s: %s", j->path, err_text(rv));
    }
    buf_clear(&j->unsynced);
    return 0;
}

int journal_add(struct journal *j, uint32_t piece, struct err *e)
{
    int rv;

    if (piece >= j->piece_count) {
        return err_set(e, P2P_ERANGE, "no such piece");
    }
    rv = append(j, TYPE_ADD, piece, e);
    j->has_news = j->has_news || rv == 0;
    return rv;
}

int journal_remove(struct journal *j, uint32_t piece, struct err *e)
{
    int rv;

    if (piece >= j->piece_count) {
        return err_set(e, P2P_ERANGE, "no such piece");
    }
    rv = append(j, TYPE_REMOVE, piece, e);
    j->has_removed = j->has_removed || rv == 0;
    return rv;
}

int journal_settle(struct journal *j, struct err *e)
{
    int rv = j->has_removed ? sync_journal(j, e) : 0;

    j->has_removed = j->has_removed && rv < 0;
    return rv;
}

int journal_mark(struct journal *j, struct err *e)
{
    int rv;

    if (!j->has_news) {
        return j->sync_failed ? sync_journal(j, e) : 0;
    }
    rv = append(j, TYPE_MARK, 0, e);
    if (rv < 0) {
        return rv;
    }
    j->has_news = false;
    return sync_journal(j, e);
}

/* ---- Reading ------------------------------------------------------------ */

static void replay_add(struct replay *r, uint32_t piece)
{
    bitfield_clear(r->doubtful, piece);
    if (!bitfield_set(r->pending, piece)) {
        return;
    }
    if (r->list_count == r->list_room) {
        r->list_room = r->list_room * 2 + 64;
        r->list = mem_resize(r->list, r->list_room, sizeof *r->list);
    }
    r->list[r->list_count++] = piece;
}

static void replay_remove(struct replay *r, uint32_t piece)
{
    bitfield_clear(r->verified, piece);
    bitfield_clear(r->pending, piece);
    bitfield_clear(r->doubtful, piece);
}

/* Everything pending goes to `to`. A piece that was synced once stays
 * trusted whatever was added later: its bytes were on disk then. */
static void replay_settle(struct replay *r, struct bitfield *to)
{
    size_t i;

    for (i = 0; i < r->list_count; i++) {
        uint32_t piece = r->list[i];

        if (bitfield_test(r->pending, piece)) {
            bitfield_clear(r->pending, piece);
            if (!bitfield_test(r->verified, piece)) {
                bitfield_set(to, piece);
            }
        }
    }
    r->list_count = 0;
}

/* False for a record that is not understood: reading ends before it. */
static bool replay_record(struct replay *r, const struct journal *j,
                          const uint8_t *record, uint64_t number)
{
    uint64_t value = get32(record + 4) | (uint64_t)get32(record + 8) << 32;

    if (get32(record + 12) != record_crc(j, number, record)) {
        return false;
    }
    switch (record[0]) {
    case TYPE_ADD:
    case TYPE_REMOVE:
        if (value >= j->piece_count) {
            return false;
        }
        if (record[0] == TYPE_ADD) {
            replay_add(r, (uint32_t)value);
        } else {
            replay_remove(r, (uint32_t)value);
        }
        return true;
    case TYPE_MARK:
        replay_settle(r, r->verified);
        return true;
    case TYPE_SESSION:
        replay_settle(r, r->doubtful);
        return true;
    default:
        return false;
    }
}

/* Read records up to the first that a crash has left out. P2P_EVERIFY for one
 * that is damaged. */
static int replay_all(struct journal *j, struct replay *r, uint64_t size)
{
    static const uint8_t hole[RECORD];
    uint8_t *chunk = mem_alloc(CHUNK);
    uint64_t count = (size - HEADER) / RECORD;
    int rv = 0;

    while (j->records < count) {
        uint64_t rest = (count - j->records) * RECORD;
        size_t now = rest < CHUNK ? (size_t)rest : CHUNK;
        size_t i;

        rv = fd_pread_all(j->fd, chunk, now, offset_of(j->records));
        if (rv < 0) {
            break;
        }
        for (i = 0; i < now; i += RECORD) {
            if (!replay_record(r, j, chunk + i, j->records)) {
                count = j->records; /* the end */
                rv = memcmp(chunk + i, hole, RECORD) == 0 ? 0 : P2P_EVERIFY;
                break;
            }
            j->records++;
        }
    }
    free(chunk);
    return rv;
}

/* ---- Opening ------------------------------------------------------------ */

static void make_header(const struct journal *j, uint8_t out[HEADER])
{
    memset(out, 0, HEADER);
    memcpy(out, MAGIC, 8);
    memcpy(out + 8, j->hash, 32);
    put32(out + 40, j->piece_count);
    put32(out + 60, crc32c(0, out, HEADER - 4));
}

/* Begin with an empty journal that is sure to be there after a crash. */
static int write_header(struct journal *j, struct err *e)
{
    uint8_t header[HEADER];
    const char *slash = strrchr(j->path, '/');
    char *parent = slash == NULL
                       ? mem_strdup(".")
                       : mem_strndup(j->path, (size_t)(slash - j->path) + 1);
    int rv;

    make_header(j, header);
    rv = ftruncate(j->fd, 0) < 0 ? err_from_errno(errno) : 0;
    if (rv == 0) {
        rv = fd_pwrite_all(j->fd, header, HEADER, 0);
    }
    if (rv == 0 && fsync(j->fd) < 0) {
        rv = err_from_errno(errno);
    }
    if (rv == 0) {
        rv = fd_sync_dir(parent);
    }
    free(parent);
    return rv < 0 ? err_set(e, rv, "cannot write %s: %s", j->path, err_text(rv))
                  : 0;
}

/* It says nothing about what is on disk: all is doubtful. */
static int start_anew(struct journal *j, struct replay *r, struct err *e)
{
    bitfield_clear_all(r->verified);
    bitfield_set_all(r->doubtful);
    r->list_count = 0;
    j->records = 0;
    return write_header(j, e);
}

static int rebuild(struct journal *j, struct replay *r, struct err *e)
{
    log_warn("profile", _("%s was empty or corrupt, and is rebuilt"), j->path);
    return start_anew(j, r, e);
}

static int load(struct journal *j, struct replay *r, struct err *e)
{
    uint8_t header[HEADER];
    uint8_t expected[HEADER];
    struct stat status;
    uint64_t size;
    int rv;

    if (fstat(j->fd, &status) < 0) {
        return err_set_errno(e, errno, "cannot read %s", j->path);
    }
    size = (uint64_t)status.st_size;
    if (size < HEADER) {
        return rebuild(j, r, e);
    }
    rv = fd_pread_all(j->fd, header, HEADER, 0);
    if (rv < 0) {
        return err_set(e, rv, "cannot read %s: %s", j->path, err_text(rv));
    }
    if (get32(header + 60) != crc32c(0, header, HEADER - 4)) {
        return rebuild(j, r, e);
    }
    make_header(j, expected);
    if (memcmp(header, expected, HEADER) != 0) {
        return start_anew(j, r, e); /* a kill came between two versions */
    }
    rv = replay_all(j, r, size);
    if (rv == P2P_EVERIFY) {
        return rebuild(j, r, e);
    }
    if (rv < 0) {
        return err_set(e, rv, "cannot read %s: %s", j->path, err_text(rv));
    }
    if (size != offset_of(j->records) &&
        ftruncate(j->fd, (off_t)offset_of(j->records)) < 0) {
        return err_set_errno(e, errno, "cannot repair %s", j->path);
    }
    return 0;
}

int journal_open(const char *path, const uint8_t hash[32], uint32_t piece_count,
                 struct bitfield *verified, struct bitfield *doubtful,
                 struct journal **out, struct err *e)
{
    struct replay r = {.verified = verified, .doubtful = doubtful};
    struct journal *j = mem_calloc(1, sizeof *j);
    bool is_new = access(path, F_OK) != 0 && errno == ENOENT;
    int rv;

    bitfield_clear_all(verified);
    bitfield_clear_all(doubtful);
    r.pending = bitfield_new(piece_count);
    memcpy(j->hash, hash, sizeof j->hash);
    j->salt = crc32c(0, hash, sizeof j->hash);
    j->piece_count = piece_count;
    j->path = mem_strdup(path);
    buf_init(&j->unsynced, SIZE_MAX / 2);
    j->fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (j->fd < 0) {
        rv = err_set_errno(e, errno, "cannot open %s", path);
        goto out;
    }
    rv = is_new ? write_header(j, e) : load(j, &r, e);
    if (rv == 0) {
        j->needs_session = r.list_count > 0;
        replay_settle(&r, doubtful);
        *out = j; /* handed over */
        j = NULL;
    }

out:
    if (rv < 0) { /* nothing is known */
        bitfield_clear_all(verified);
        bitfield_clear_all(doubtful);
    }
    free(r.list);
    bitfield_free(r.pending);
    journal_close(j);
    return rv;
}

void journal_close(struct journal *j)
{
    if (j == NULL) {
        return;
    }
    fd_close(j->fd);
    buf_close(&j->unsynced);
    free(j->path);
    free(j);
}
