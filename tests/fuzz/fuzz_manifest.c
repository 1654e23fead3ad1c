/* SPDX-License-Identifier: MIT */
/* A manifest that is taken is safe and consistent, and can be built again with
 * the same files. The hash functions are toys, so that the fuzzer can meet
 * them. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/filetree.h"
#include "wire/manifest.h"

enum { REBUILD_PIECES_MAX = 4096 /* bounds the work for one input */ };

static void toy_digest(const void *data, size_t size, uint8_t out[32])
{
    const uint8_t *at = data;
    uint64_t sum = UINT64_C(0xcbf29ce484222325); /* FNV-1a */

    for (size_t i = 0; i < size; i++) {
        sum = (sum ^ at[i]) * UINT64_C(0x100000001b3);
    }
    memset(out, 0, 32);
    memcpy(out, &sum, sizeof(sum));
}

/* The root is the first piece hash. */
static void toy_file_root(const uint8_t (*pieces)[32], uint64_t count,
                          uint64_t file_size, uint32_t piece_length,
                          uint8_t out[32])
{
    REQUIRE(count > 1 && file_size > piece_length);
    REQUIRE((file_size - 1) / piece_length + 1 == count);
    memcpy(out, pieces[0], 32);
}

static const struct manifest_hasher hasher = {toy_digest, toy_file_root};

/* No path leaves its directory. */
static void check_path(const char *path)
{
    const char *part = path;

    REQUIRE(strlen(path) <= MANIFEST_PATH_MAX);
    for (;;) {
        size_t length = strcspn(part, "/");

        REQUIRE(text_is_component(part, length));
        REQUIRE(memchr(part, '\\', length) == NULL);
        REQUIRE(part[length - 1] != '.' && part[length - 1] != ' ');
        if (part[length] == '\0') {
            return;
        }
        part += length + 1;
    }
}

/* Each true name is that of a file, and leads to the name in the tree. */
static void check_true_path(const char *path, const char *true_path)
{
    REQUIRE(strlen(true_path) <= MANIFEST_PATH_MAX);
    for (;;) {
        char *name = mem_strndup(path, strcspn(path, "/"));
        char *true_name = mem_strndup(true_path, strcspn(true_path, "/"));

        REQUIRE(name_escape_is_file_name(true_name, strlen(true_name)));
        REQUIRE(strcmp(name, true_name) == 0 ||
                name_escape_matches(name, true_name));
        path += strlen(name);
        true_path += strlen(true_name);
        free(name);
        free(true_name);
        REQUIRE(*path == *true_path);
        if (*path++ == '\0') {
            return;
        }
        true_path++;
    }
}

static void check_true_paths(const struct manifest *m)
{
    struct map *seen = map_new();

    check_true_path(m->name, m->true_name);
    for (size_t i = 0; i < m->file_count; i++) {
        check_true_path(m->files[i].path, m->files[i].true_path);
        REQUIRE(map_put_text(seen, m->files[i].true_path, seen) == NULL);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        const struct manifest_extra *x = &m->extras[i];

        check_true_path(x->path, x->true_path);
        REQUIRE(map_put_text(seen, x->true_path, seen) == NULL);
        if (x->target != NULL) {
            check_true_path(x->target, x->true_target);
        }
    }
    map_free(seen, NULL);
}

/* Every piece can be asked for its hash, and its bytes are there. */
static void check_hashes(const struct manifest *m,
                         const struct manifest_file *f)
{
    for (uint32_t i = 0; i < f->piece_count; i++) {
        const uint8_t *hash = manifest_piece_hash(m, f->first_piece + i);

        REQUIRE(hash != NULL);
        REQUIRE(f->piece_count == 1 ? hash == f->root
                                    : hash == f->layer + (size_t)i * 32);
        (void)*(const volatile uint8_t *)(hash + 31);
    }
}

/* The pieces cover the files without gaps. */
static void check_pieces(const struct manifest *m)
{
    uint64_t size = 0;
    uint64_t next = 0;

    for (size_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];
        uint64_t offset;
        uint32_t length;

        REQUIRE(f->size <= MANIFEST_FILE_SIZE_MAX);
        REQUIRE(f->first_piece == next);
        REQUIRE(f->piece_count ==
                f->size / m->piece_length + (f->size % m->piece_length != 0));
        next += f->piece_count;
        size += f->size;
        if (f->piece_count == 0) {
            continue;
        }
        REQUIRE(manifest_piece(m, f->first_piece, &offset, &length) == f);
        REQUIRE(offset == 0 && length > 0 && length <= m->piece_length);
        REQUIRE(manifest_piece(m, (uint32_t)next - 1, &offset, &length) == f);
        REQUIRE(offset + length == f->size);
        check_hashes(m, f);
    }
    REQUIRE(next == m->piece_count && next <= MANIFEST_PIECES_MAX);
    REQUIRE(size == m->size);
}

static void check_equal(const struct manifest *a, const struct manifest *b)
{
    REQUIRE(strcmp(a->name, b->name) == 0);
    REQUIRE(strcmp(a->true_name, b->true_name) == 0);
    REQUIRE(manifest_same_content(a, b));
    REQUIRE(a->is_directory == b->is_directory);
    REQUIRE(a->has_hidden == b->has_hidden);
    REQUIRE(a->piece_length == b->piece_length);
    REQUIRE(a->piece_count == b->piece_count);
    REQUIRE(a->size == b->size);
    REQUIRE(a->file_count == b->file_count);
    for (size_t i = 0; i < a->file_count; i++) {
        REQUIRE(strcmp(a->files[i].path, b->files[i].path) == 0);
        REQUIRE(a->files[i].has_mtime == b->files[i].has_mtime);
        REQUIRE(!a->files[i].has_mtime ||
                a->files[i].mtime == b->files[i].mtime);
        REQUIRE(a->files[i].size == b->files[i].size);
        REQUIRE(a->files[i].is_executable == b->files[i].is_executable);
        REQUIRE(a->files[i].size == 0 ||
                memcmp(a->files[i].root, b->files[i].root, 32) == 0);
    }
    REQUIRE(a->extra_count == b->extra_count);
    for (size_t i = 0; i < a->extra_count; i++) {
        const struct manifest_extra *x = &a->extras[i], *y = &b->extras[i];

        REQUIRE(strcmp(x->path, y->path) == 0);
        REQUIRE(strcmp(x->true_path, y->true_path) == 0);
        REQUIRE(text_equal(x->true_target, y->true_target));
        REQUIRE((x->target == NULL) == (y->target == NULL));
        REQUIRE(x->target == NULL || strcmp(x->target, y->target) == 0);
    }
}

/* The tracker's way of reading takes exactly what the clients' does. */
static void check_summary(const uint8_t *data, size_t size)
{
    struct manifest *m = NULL, *summary = NULL;

    REQUIRE(manifest_parse_bytes(data, size, &hasher, &m, NULL) ==
            manifest_check_bytes(data, size, &hasher, &summary, NULL));
    if (m != NULL) {
        REQUIRE(m->is_directory == summary->is_directory);
        REQUIRE(m->file_count == summary->file_count &&
                m->size == summary->size);
        REQUIRE(memcmp(&m->extent, &summary->extent, sizeof m->extent) == 0);
        REQUIRE(m->extent.files == m->file_count + m->extra_count);
    }
    manifest_free(summary);
    manifest_free(m);
}

/* Build the item again, its files in reverse order. */
static struct manifest *rebuild(const struct manifest *m)
{
    struct manifest_source source = {
        .name = m->name,
        .true_name = m->true_name,
        .is_directory = m->is_directory,
        .piece_length = m->piece_length,
        .root_pem = m->root_pem,
        .files =
            mem_calloc(m->file_count + m->extra_count, sizeof(*source.files)),
        .file_count = m->file_count + m->extra_count,
    };
    struct manifest *again = NULL;
    struct err e;

    for (size_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[m->file_count - 1 - i];
        struct manifest_source_file *to = &source.files[i];

        to->path = f->path;
        to->true_path = f->true_path;
        to->has_mtime = f->has_mtime;
        to->mtime = f->mtime;
        to->size = f->size;
        to->piece_count = f->piece_count;
        memcpy(to->root, f->root, 32);
        to->layer = f->layer;
        to->is_executable = f->is_executable;
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        struct manifest_source_file *to = &source.files[m->file_count + i];

        to->path = m->extras[i].path;
        to->link = m->extras[i].target;
        to->true_path = m->extras[i].true_path;
        to->true_link = m->extras[i].true_target;
        to->is_directory = to->link == NULL;
    }
    REQUIRE(manifest_build(&source, &hasher, &again, &e) == 0);
    free(source.files);
    return again;
}

/* Written as .torrent it is the same item. */
static void check_torrent(const struct manifest *m)
{
    static const char *const words[] = {"a", "b"};
    const struct manifest_places places = {.announce = words,
                                           .announce_count = m->info_size % 3,
                                           .trackers = words,
                                           .tracker_count = m->layers_size % 3};
    struct manifest *again = NULL;
    struct err e;
    struct buf b;

    buf_init(&b, m->info_size + m->layers_size + 1000);
    REQUIRE(manifest_write_torrent(m, &places, &b) == 0);
    REQUIRE(manifest_parse_torrent(buf_head(&b), buf_length(&b), &hasher,
                                   &again, &e) == 0);
    check_equal(m, again);
    REQUIRE(memcmp(m->hash, again->hash, 32) == 0);
    REQUIRE(m->layers_size == again->layers_size);
    manifest_free(again);
    buf_close(&b);
}

/* Joined from parts it is the same item. */
static void check_bytes(const struct manifest *m)
{
    size_t size = manifest_size(m);
    size_t cut = size / 3;
    uint8_t *data = mem_alloc(size);
    struct manifest *again = NULL;
    struct err e;

    manifest_copy(m, 0, cut, data);
    manifest_copy(m, cut, size - cut, data + cut);
    REQUIRE(manifest_parse_bytes(data, size, &hasher, &again, &e) == 0);
    check_equal(m, again);
    manifest_free(again);
    free(data);
}

/* The quick walk meets the same files. */
static void check_filetree(const struct manifest *m)
{
    struct filetree *t =
        filetree_new(m->info, m->info_size, m->name, m->piece_length);
    const struct filetree_entry *e;
    size_t count = 0;

    REQUIRE(t != NULL);
    while ((e = filetree_next(t)) != NULL) {
        const struct manifest_file *f = &m->files[count];

        check_true_path(e->file.path, e->file.true_path);
        if (e->is_directory) {
            continue;
        }
        REQUIRE(count < m->file_count && e->index == count);
        REQUIRE(strcmp(e->file.path, f->path) == 0);
        REQUIRE(!m->is_directory ||
                strcmp(e->file.true_path, f->true_path) == 0);
        REQUIRE(e->file.size == f->size && e->file.mtime == f->mtime);
        REQUIRE(e->file.first_piece == f->first_piece &&
                e->file.piece_count == f->piece_count);
        REQUIRE(memcmp(e->file.root, f->root, 32) == 0);
        count++;
    }
    REQUIRE(count == m->file_count);
    filetree_free(t);
}

static void read_listing(const uint8_t *data, size_t size)
{
    char *part[MANIFEST_LISTING];

    if (manifest_read_listing(data, size, part)) {
        for (size_t i = 0; i < MANIFEST_LISTING; i++) {
            free(part[i]);
        }
    }
}

static void read_foreign(const uint8_t *data, size_t size)
{
    struct manifest *m = NULL;
    struct err e = {0};

    if (manifest_parse_foreign(data, size, &m, &e) == 0) {
        REQUIRE(m->root_pem == NULL);
        check_true_paths(m);
        manifest_free(m);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct manifest *m = NULL;
    struct manifest *again;
    struct err e = {0};
    int rv;

    read_listing(data, size);
    read_foreign(data, size);
    check_summary(data, size);
    rv = manifest_parse_torrent(data, size, &hasher, &m, &e);
    if (rv < 0) {
        REQUIRE(m == NULL && e.code == rv && e.text[0] != '\0');
        rv = manifest_parse(data, size, NULL, 0, &hasher, &m, &e);
    }
    if (rv < 0) {
        REQUIRE(m == NULL && e.code == rv && e.text[0] != '\0');
        REQUIRE(text_is_utf8(e.text, strlen(e.text)));
        return 0;
    }
    check_path(m->name);
    REQUIRE(strchr(m->name, '/') == NULL);
    REQUIRE(m->file_count > 0 && m->file_count <= MANIFEST_FILES_MAX);
    for (size_t i = 0; i < m->file_count; i++) {
        check_path(m->files[i].path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        check_path(m->extras[i].path);
        if (m->extras[i].target != NULL) {
            check_path(m->extras[i].target);
        }
    }
    check_true_paths(m);
    check_pieces(m);
    check_filetree(m);
    check_torrent(m);
    check_bytes(m);
    if (m->piece_count <= REBUILD_PIECES_MAX) {
        again = rebuild(m);
        check_equal(m, again);
        manifest_free(again);
    }
    manifest_free(m);
    return 0;
}
