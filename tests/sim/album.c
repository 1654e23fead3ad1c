/* SPDX-License-Identifier: MIT */
/* album: the item that is published, a folder or one file, and its versions. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "crypto/merkle.h"
#include "sim/sim.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    PIECE = 2 * MERKLE_BLOCK,
    PIECES_MAX = 3,
    EXTRAS_MAX = 3,
    SHORT_TAIL = 512, /* bytes */
    FAMILY = 16, /* contents that differ only in their first block and size */
};

/* Some are a file in one version, and a directory in another. */
const char *album_paths[SIM_PATHS_MAX] = {"a",   "b",   "c",     "a/k", "d",
                                          "d/x", "d/y", "e/f/z", "e/f"};

unsigned album_path_count(void)
{
    return world->is_folder ? SIM_PATHS : 1;
}

static const uint32_t sizes[] = {
    [ALBUM_SMALL] = 100, [ALBUM_MEDIUM] = 20000, [ALBUM_LARGE] = 2 * PIECE + 5};

int album_new_shaped(enum album_size size, bool is_similar, bool is_padded)
{
    const int content = ++world->last_content;

    if (content == SIM_CONTENTS) {
        sim_fail("too many contents");
    }
    /* Otherwise no later block is that of a recent content. */
    world->shapes[content] = (struct shape){
        .size = sizes[size],
        .first_byte = is_similar ? content / FAMILY : 5 * content,
        .is_padded = is_padded};
    return content;
}

int album_new_content(void)
{
    static const enum album_size cycle[] = {
        ALBUM_SMALL, ALBUM_SMALL, ALBUM_MEDIUM, ALBUM_LARGE, ALBUM_SMALL};

    return album_new_shaped(cycle[(world->last_content + 1) % 5], true, false);
}

static int fill_byte(int content, uint32_t at)
{
    return 1 +
           (world->shapes[content].first_byte + (int)at / MERKLE_BLOCK) % 255;
}

/* Otherwise all blocks but the first are uniform, as padding is. */
static bool has_data_blocks(int content)
{
    return world->plays_months && !world->shapes[content].is_padded;
}

uint32_t album_size(int content)
{
    return world->shapes[content].size;
}

void album_fill(int content, uint8_t *out)
{
    const uint32_t size = album_size(content);

    for (uint32_t at = 0; at < size; at += MERKLE_BLOCK) {
        memset(out + at, fill_byte(content, at), MIN(size - at, MERKLE_BLOCK));
        if (has_data_blocks(content)) {
            out[at] = 0;
        }
    }
    if (size > 0) {
        memcpy(out, &content, sizeof content);
    }
}

/* Without padding, and without a short last block. */
static uint32_t comparable_size(int content)
{
    const uint32_t size = content > CONTENT_EMPTY && has_data_blocks(content)
                              ? album_size(content)
                              : 0;

    return size % MERKLE_BLOCK < SHORT_TAIL ? size - size % MERKLE_BLOCK : size;
}

bool album_shares_block(int a, int b)
{
    const uint32_t size_a = comparable_size(a), size_b = comparable_size(b);
    bool shares = false;

    for (uint32_t x = MERKLE_BLOCK; x < size_a; x += MERKLE_BLOCK) {
        for (uint32_t y = MERKLE_BLOCK; y < size_b; y += MERKLE_BLOCK) {
            shares |=
                fill_byte(a, x) == fill_byte(b, y) &&
                MIN(size_a - x, MERKLE_BLOCK) == MIN(size_b - y, MERKLE_BLOCK);
        }
    }
    return shares;
}

int album_new_revision(int content)
{
    const int revision = album_new_content();

    if (content != CONTENT_EMPTY) {
        world->shapes[revision] = world->shapes[content];
    }
    return revision;
}

/* ---- Manifests ---------------------------------------------------------- */

static void hash_file(int content, struct manifest_source_file *f,
                      merkle_hash *pieces)
{
    static uint8_t data[PIECES_MAX * PIECE];
    merkle_hash leaves[PIECE / MERKLE_BLOCK];

    f->size = album_size(content);
    f->piece_count = (uint32_t)((f->size + PIECE - 1) / PIECE);
    f->has_mtime = true;
    f->mtime = 1600000000 + content;
    album_fill(content, data);
    for (uint32_t i = 0; i < f->piece_count; i++) {
        const size_t at = (size_t)i * PIECE;
        const uint32_t length =
            f->size - at < PIECE ? (uint32_t)(f->size - at) : PIECE;

        sha256_leaves(data + at, length, leaves);
        merkle_piece_root((const merkle_hash *)leaves,
                          (length - 1) / MERKLE_BLOCK + 1, f->size, PIECE,
                          pieces[i]);
    }
    if (f->piece_count > 0) {
        merkle_file_root((const merkle_hash *)pieces, f->piece_count, f->size,
                         PIECE, f->root);
        f->layer = f->piece_count > 1 ? pieces[0] : NULL;
    }
}

/* "current" leads to another file in each version. "stable" changes less often,
 * and some versions lack it. Neither uses the random streams. */
static void add_links(struct manifest_source *source, unsigned version)
{
    struct manifest_source_file *files = source->files;
    const size_t count = source->file_count;

    files[source->file_count++] = (struct manifest_source_file){
        .path = "current", .link = files[version % count].path};
    if (version % 5 != 4) {
        files[source->file_count++] = (struct manifest_source_file){
            .path = "stable", .link = files[version / 3 % count].path};
    }
}

/* `version` is NULL for additions. */
static struct manifest *build(struct manifest_source source, unsigned count,
                              const char *const *paths, const int *contents,
                              const unsigned *version)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    struct manifest_source_file files[SIM_PATHS_MAX + EXTRAS_MAX] = {0};
    merkle_hash pieces[SIM_PATHS_MAX][PIECES_MAX];
    struct manifest *m = NULL;
    struct err e = {0};

    source.is_directory = world->is_folder;
    source.piece_length = PIECE;
    source.root_pem = SIM_ROOT_PEM;
    source.files = files;
    for (unsigned i = 0; i < count; i++) {
        if (contents[i] != CONTENT_NONE) {
            files[source.file_count].path = paths[i];
            hash_file(contents[i], &files[source.file_count++], pieces[i]);
        }
    }
    if (world->setup.has_links && world->is_folder && version != NULL &&
        source.file_count > 0) {
        add_links(&source, *version);
    }
    if (world->empty_directory != NULL) {
        files[source.file_count].path = world->empty_directory;
        files[source.file_count++].is_directory = true;
    }
    if (manifest_build(&source, &hasher, &m, &e) < 0) {
        sim_fail("%s", e.text);
    }
    return m;
}

struct manifest *album_manifest(unsigned version)
{
    struct manifest_source source = {.name = SIM_ITEM};
    uint8_t base[MANIFEST_HASH];
    /* An original finds itself among the ancestors of a newer version. */
    struct manifest *parent = world->sends_all && version > 0
                                  ? played_tracker_manifest(version - 1)
                                  : NULL;
    struct manifest *m;

    if (version > 0) {
        (void)hex_decode(world->versions[version - 1].listing.hash, base,
                         sizeof base);
        source.base = base;
    }
    if (world->orphan_versions > 0 && version == world->orphan_versions) {
        source.continues = played_group_first_author();
    }
    source.parent = parent;
    m = build(source, SIM_PATHS_MAX, album_paths,
              world->versions[version].contents, &version);
    manifest_free(parent);
    return m;
}

/* The folder may have the first path too. */
struct manifest *album_additions(void)
{
    static const char *const paths[SIM_ADDED_FILES] = {"b", "g/h", "n"};

    return build((struct manifest_source){.name = SIM_ADDITIONS},
                 SIM_ADDED_FILES, paths, world->added, NULL);
}

int album_content_of(const struct manifest_file *f)
{
    static struct manifest_source_file known[SIM_CONTENTS];
    merkle_hash pieces[PIECES_MAX];

    if (f->size == 0) {
        return CONTENT_EMPTY;
    }
    for (int content = world->last_content; content > CONTENT_EMPTY;
         content--) {
        if (known[content].size == 0) {
            hash_file(content, &known[content], pieces);
            known[content].layer = NULL;
        }
        if (memcmp(known[content].root, f->root, MANIFEST_HASH) == 0) {
            return content;
        }
    }
    sim_fail("nobody has written the content of %s", f->path);
}

bool album_is_listed(const struct manifest *m)
{
    const struct sim_version *all = world->versions;
    char hex[2 * MANIFEST_HASH + 1];

    hex_encode(m->hash, MANIFEST_HASH, hex);
    return strcmp(hex, all[world->version_count - 1].listing.hash) == 0 ||
           (world->orphan_versions > 0 &&
            strcmp(hex, all[world->orphan_versions - 1].listing.hash) == 0) ||
           strcmp(m->name, SIM_ADDITIONS) == 0;
}

bool album_piece(const struct manifest *m, uint32_t piece, uint8_t *out)
{
    static uint8_t data[PIECES_MAX * PIECE];
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f = manifest_piece(m, piece, &offset, &length);

    if (!album_is_listed(m) || played_group_is_away()) {
        return false;
    }
    album_fill(album_content_of(f), data);
    memcpy(out, data + offset, length);
    return true;
}

/* ---- Versions ----------------------------------------------------------- */

static bool is_above(const char *above, const char *path)
{
    const size_t length = strlen(above);

    return strncmp(above, path, length) == 0 && path[length] == '/';
}

void album_put(int *contents, unsigned path, int content)
{
    for (unsigned i = 0; i < SIM_PATHS; i++) {
        if (is_above(album_paths[i], album_paths[path]) ||
            is_above(album_paths[path], album_paths[i])) {
            contents[i] = CONTENT_NONE;
        }
    }
    contents[path] = content;
}

/* What the group has is no longer only the user's. */
void album_take(struct sim_version *v, const struct manifest *m)
{
    for (size_t n = 0; n < m->file_count; n++) {
        const int content = album_content_of(&m->files[n]);

        world->is_own[content] = false;
        for (unsigned i = 0; i < album_path_count(); i++) {
            if (!world->is_folder ||
                strcmp(m->files[n].true_path, album_paths[i]) == 0) {
                v->contents[i] = content;
            }
        }
    }
}

uint64_t album_newest_serial(void)
{
    const unsigned count = world->version_count;

    return count > 0 ? world->versions[count - 1].listing.serial : 0;
}

void album_copy_newest(int contents[SIM_PATHS_MAX])
{
    const unsigned count = world->version_count;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        contents[i] =
            count > 0 ? world->versions[count - 1].contents[i] : CONTENT_NONE;
    }
}

void album_publish(const int contents[SIM_PATHS_MAX])
{
    const unsigned number = world->version_count;
    struct sim_version *v = &world->versions[number];
    struct manifest *m;

    if (number == SIM_VERSIONS) {
        sim_fail("too many versions");
    }
    memcpy(v->contents, contents, sizeof v->contents);
    m = album_manifest(number);
    hex_encode(m->hash, MANIFEST_HASH, v->listing.hash);
    v->listing.size = m->size;
    v->listing.serial = album_newest_serial() + 1;
    played_group_sign(&v->listing);
    if (world->sends_all) {
        played_tracker_store(number, m);
    }
    manifest_free(m);
    world->version_count++;
    sim_trace("version %u is published, %.8s:", number, v->listing.hash);
    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        if (v->contents[i] != CONTENT_NONE) {
            sim_trace("    %s = %d", album_paths[i], v->contents[i]);
        }
    }
}
