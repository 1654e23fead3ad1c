/* SPDX-License-Identifier: MIT */
/* The files of an older profile: of an item (olditem.h) and of its trackers.
 * An item that is read has a safe place, and gets a new root without another
 * change. A journal says the same after its repair. A tracker is known only if
 * a file has its pin.
 *
 * Input: files, each after a line "\n==> NAME\n". Hashes and checksums are made
 * to fit, since they would stop every run at its first change.
 */
#include "config.h"

#include <endian.h>
#include <string.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "engine/local/disk/crc32c.h"
#include "engine/local/disk/layout.h"
#include "engine/local/store/item.h"
#include "engine/local/store/journal.h"
#include "engine/upgrade/pre01_items.h"
#include "engine/upgrade/pre01_profile.h"
#include "engine/upgrade/olditem.h"
#include "tests/fuzz/fuzz.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"

#define MARK "\n==> "
#define PIN "f197eff88590af9a2b05867957aaa773f52694135c9820baaec7ff7586327bc4"

enum { JOURNAL_HEADER = 64, JOURNAL_RECORD = 16, CRC = 4 };

static const char *const names[] = {
    "item",    "info",    "layers",   "stamps",         "chosen",
    "journal", "session", "trackers", "added-trackers", "known-trackers"};
enum { NAMES = sizeof names / sizeof names[0] };

static char *dir;
static const uint8_t *input;
static size_t input_size;

// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
int __wrap_fsync(int fd);
int __wrap_fsync(int fd)
{
    (void)fd;
    return 0;
}

static void remove_file(const char *name)
{
    char *path = mem_printf("%s/%s", dir, name);

    (void)unlink(path);
    free(path);
}

static void remove_all(void)
{
    for (size_t i = 0; i < NAMES; i++) {
        remove_file(names[i]);
    }
    (void)rmdir(dir);
}

/* A copy, with room for a hash behind it; NULL when the input has none. */
static uint8_t *find_file(const char *name, size_t *size)
{
    char *head = mem_printf(MARK "%s\n", name);
    const uint8_t *at = memmem(input, input_size, head, strlen(head)), *end;
    uint8_t *copy = NULL;

    if (at != NULL) {
        at += strlen(head);
        *size = (size_t)(input + input_size - at);
        end = memmem(at, *size, MARK, strlen(MARK));
        *size = end != NULL ? (size_t)(end - at) : *size;
        copy = memcpy(mem_alloc(*size + SHA256_SIZE), at, *size);
    }
    free(head);
    return copy;
}

static void write_file(const char *name, const uint8_t *data, size_t size)
{
    char *path = mem_printf("%s/%s", dir, name);

    REQUIRE(fd_replace_file(path, data, size, 0600) == 0);
    free(path);
}

/* `hash` becomes that of the info. */
static void write_files(uint8_t hash[SHA256_SIZE])
{
    for (size_t i = 0; i < NAMES; i++) {
        size_t size = 0;
        uint8_t *data = find_file(names[i], &size);

        remove_file(names[i]);
        if (data == NULL || strcmp(names[i], "journal") == 0) {
            free(data);
            continue;
        }
        if (strcmp(names[i], "info") == 0) {
            sha256_digest(data, size, hash);
        } else if (strcmp(names[i], "stamps") == 0) {
            sha256_digest(data, size, data + size);
            size += SHA256_SIZE;
        }
        write_file(names[i], data, size);
        free(data);
    }
}

static void put_crc(uint8_t *part, size_t size, uint32_t start)
{
    uint32_t crc = htole32(crc32c(start, part, size - CRC));

    memcpy(part + size - CRC, &crc, CRC);
}

static void seal_journal(uint8_t *data, size_t size, const struct manifest *m)
{
    uint32_t salt = crc32c(0, m->hash, MANIFEST_HASH);
    uint64_t number = 0;

    if (size >= JOURNAL_HEADER) {
        memcpy(data + 8, m->hash, MANIFEST_HASH);
        put_crc(data, JOURNAL_HEADER, 0);
    }
    for (size_t at = JOURNAL_HEADER; at + JOURNAL_RECORD <= size;
         at += JOURNAL_RECORD) {
        uint64_t place = htole64(number++);

        if (data[at] != 0) { /* else it may be a hole */
            put_crc(data + at, JOURNAL_RECORD,
                    crc32c(salt, &place, sizeof place));
        }
    }
}

/* The verified pieces; NULL when it is refused. */
static struct bitfield *read_journal(const struct manifest *m)
{
    char *path = mem_printf("%s/journal", dir);
    struct bitfield *verified = bitfield_new(m->piece_count);
    struct bitfield *doubtful = bitfield_new(m->piece_count);
    struct journal *j = NULL;
    int rv = journal_open(path, m->hash, m->piece_count, verified, doubtful, &j,
                          NULL);
    uint32_t count = bitfield_count(doubtful);

    bitfield_subtract(doubtful, verified);
    REQUIRE(bitfield_count(doubtful) == count);
    if (rv < 0) {
        bitfield_free(verified);
        verified = NULL;
    }
    journal_close(j);
    bitfield_free(doubtful);
    free(path);
    return verified;
}

static void try_journal(const struct manifest *m)
{
    size_t size = 0;
    uint8_t *data = find_file("journal", &size);
    struct bitfield *first, *again;

    if (data == NULL) {
        return;
    }
    seal_journal(data, size, m);
    write_file("journal", data, size);
    first = read_journal(m);
    again = read_journal(m);
    REQUIRE((first == NULL) == (again == NULL));
    if (first != NULL) {
        REQUIRE(bitfield_count(first) == bitfield_count(again));
        bitfield_subtract(again, first);
        REQUIRE(bitfield_count(again) == 0);
    }
    bitfield_free(again);
    bitfield_free(first);
    free(data);
}

static void try_root(const struct manifest *old)
{
    struct manifest *m = NULL, *back = NULL;

    if (old->root_pem == NULL) {
        REQUIRE(pre01_items_replace_root(old, "root", &m, NULL) < 0);
        return;
    }
    REQUIRE(pre01_items_replace_root(old, "root", &m, NULL) == 0);
    REQUIRE(strcmp(m->root_pem, "root") == 0);
    REQUIRE(pre01_items_replace_root(m, old->root_pem, &back, NULL) == 0);
    REQUIRE(memcmp(back->hash, old->hash, MANIFEST_HASH) == 0);
    manifest_free(back);
    manifest_free(m);
}

static void try_item(const uint8_t hash[SHA256_SIZE])
{
    struct item_record *r = mem_calloc(1, sizeof *r);
    struct err e = {0};

    if (olditem_read(dir, hash, r, &e) == 0) {
        REQUIRE(r->directory[0] == '/' && layout_is_name(r->file_name));
        REQUIRE(r->good == NULL || r->stamps != NULL);
        try_root(r->manifest);
        try_journal(r->manifest);
    } else {
        REQUIRE(e.text[0] != '\0'); /* the user is told why */
    }
    item_record_free(r);
}

/* Contacts may spell a pin in capitals. */
static bool has_pin(void)
{
    for (size_t at = 0; at + strlen(PIN) <= input_size; at++) {
        if (strncasecmp((const char *)input + at, PIN, strlen(PIN)) == 0) {
            return true;
        }
    }
    return false;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    uint8_t hash[SHA256_SIZE] = {0};

    if (dir == NULL) {
        const char *top = getenv("TMPDIR");

        dir = mem_printf("%s/p2p-fuzz.XXXXXX", top != NULL ? top : "/tmp");
        REQUIRE(mkdtemp(dir) != NULL && atexit(remove_all) == 0);
        log_set_level(LOG_LEVEL_ERROR); /* a repair is told */
    }
    input = data;
    input_size = size;
    write_files(hash);
    try_item(hash);
    free(pre01_profile_user(dir));
    REQUIRE(!pre01_profile_has_tracker(dir, PIN) || has_pin());
    return 0;
}
