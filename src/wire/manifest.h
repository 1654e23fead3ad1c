/* SPDX-License-Identifier: MIT */
/* manifest: what an item is: a BitTorrent v2 info dictionary and its piece
 * layers (BEP 52), with the group's root certificate in "ssl-cert". No I/O.
 *
 * The info bytes are kept and hashed exactly as published. The file tree holds
 * only portable names, no two of which differ only in case. Any other name has
 * a stand-in there (util/name_escape.h), and "p2p names" maps its stand-in path
 * to the true name; the key of the item's own name is empty. Hybrid (v1) items
 * are refused.
 *
 * "p2p base" is the hash of the version before. "p2p path" is where a served
 * file lies below its directory; it must lead to the item's name.
 * "p2p ancestors" has the first bytes of the hashes before the base, newest
 * first, and "p2p computer" names the author's computer that made the version.
 * "p2p continues" has the ids of the former authors, the last one first.
 * "p2p related" counts the versions since unrelated files took the item's name.
 *
 * Links (BEP 47) name a place below the item's own directory, so they cannot
 * lead out of it. An empty directory is an empty dictionary in the file tree.
 */
#ifndef P2P_WIRE_MANIFEST_H
#define P2P_WIRE_MANIFEST_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct err;
struct buf;

enum {
    MANIFEST_HASH = 32, /* bytes: SHA-256 of the info bytes */
    MANIFEST_ID = 20,   /* bytes: the hash cut for SNI and handshake */
    MANIFEST_INFO_MAX = 160 * 1024 * 1024,
    MANIFEST_LAYERS_MAX = 104 * 1024 * 1024, /* all pieces, and the roots of
                                               many files */
    MANIFEST_PART = 1024 * 1024, /* bytes: longer ones travel in parts */
    MANIFEST_DEPTH_MAX = 64,
    MANIFEST_FILES_MAX = 1000000, /* and as many directories */
    MANIFEST_PATH_MAX = 3840,     /* bytes; with the name and ".part" it
                                     stays below PATH_MAX */
    MANIFEST_PATHS_MAX = 256 * 1024 * 1024, /* bytes of all paths: a deep tree
                                              repeats its directories in each */
    MANIFEST_PATHS_BASE = 32 * 1024 * 1024, /* allowed with any size of info */
    MANIFEST_PATHS_PER_BYTE = 8,  /* of info, beyond MANIFEST_PATHS_BASE */
    MANIFEST_ROOT_PEM_MAX = 8192, /* bytes; one certificate */
    MANIFEST_TORRENT_EXTRA = 64 * 1024, /* bytes of a .torrent beside info and
                                           layers: announce URLs, comments */
    MANIFEST_PIECES_MAX = 2097152,      /* libtorrent's limit too */
    MANIFEST_PIECE_MIN = 16 * 1024,
    MANIFEST_PIECE_MAX = 16 * 1024 * 1024,
    MANIFEST_BLOCK = 16384,
};
#define MANIFEST_FILE_SIZE_MAX (UINT64_C(1) << 44) /* 16 TiB */

/* What the limits are about. */
struct manifest_extent {
    size_t files;       /* with links and empty directories */
    size_t directories; /* with the top */
    size_t paths, info; /* bytes */
};

/* Bytes that all paths may take: memory stays in proportion to the info. */
size_t manifest_paths_limit(size_t info_size);

struct manifest_file {
    char *path;       /* "dir/name", components joined with '/'; for a single
                         file item just the name. UTF-8, safe components. */
    char *true_path;  /* as on the sharer's disk, any bytes; `path` itself
                         unless it has a stand-in */
    int64_t mtime;    /* seconds since 1970, with has_mtime */
    uint64_t size;    /* bytes */
    uint8_t root[32]; /* merkle root; unused for empty files */
    uint32_t first_piece; /* index of its first piece in the item */
    uint32_t piece_count; /* 0 for an empty file */
    bool is_executable;
    bool has_mtime;
    const uint8_t *layer; /* piece_count hashes of 32 bytes, or NULL when the
                             file has at most one piece (the root is the hash)
                           */
};

/* What a directory holds beside files. */
struct manifest_extra {
    char *path;   /* as those of files */
    char *target; /* of a symbolic link: a path in the item, which need not
                     exist; NULL for an empty directory */
    char *true_path, *true_target; /* as those of files */
};

struct manifest {
    uint8_t *info; /* exact bytes */
    size_t info_size;
    uint8_t hash[MANIFEST_HASH];
    char *name;        /* the item's name, one safe component */
    char *true_name;   /* `name` itself unless that is a stand-in */
    bool has_standins; /* some true name or path differs */
    bool is_directory; /* false: one file, in place, named `name` */
    bool is_private;   /* "private" is 1 */
    bool has_hidden;   /* a dot name other than our IGNORE_FILE: ask first */
    uint32_t piece_length;       /* bytes, a power of two */
    uint32_t piece_count;        /* of all files */
    uint64_t size;               /* bytes of all files */
    struct manifest_file *files; /* in bencode key order */
    size_t file_count;
    struct manifest_extra *extras; /* in the same order */
    size_t extra_count;
    bool has_base;
    uint8_t base[MANIFEST_HASH];
    uint8_t *ancestors; /* "p2p ancestors" or NULL */
    size_t ancestors_size;
    bool has_related;
    size_t related;    /* "p2p related" */
    char *computer;    /* "p2p computer" or NULL */
    char *continues;   /* "p2p continues" or NULL */
    char *served_path; /* "p2p path" or NULL: true names joined with '/', none
                          of which begins with '.' */
    char *root_pem;    /* "ssl-cert" or NULL */
    uint8_t *layers;   /* the bencoded "piece layers" dictionary or NULL */
    size_t layers_size;
    struct manifest_extent extent;
    uint32_t *piece_files; /* for manifest_piece(); NULL with few files */
    bool is_summary;       /* of manifest_check_bytes() */
    bool is_foreign;       /* of manifest_parse_foreign() */
    atomic_uint others;    /* owners beside the first */
};

/* The hash functions, given by the caller because wire knows no crypto:
 * {sha256_digest, merkle_file_root}. Only used during the call. */
struct manifest_hasher {
    void (*digest)(const void *data, size_t size, uint8_t out[32]);
    void (*file_root)(const uint8_t (*pieces)[32], uint64_t count,
                      uint64_t file_size, uint32_t piece_length,
                      uint8_t out[32]);
};

/* Parse info bytes and piece layers (NULL when no file has several pieces).
 * Layers are checked against the roots; one that is missing and one of a file
 * that is not in the item are refused, so that the hash of every piece is
 * known. On 0 free *out with manifest_free(). Otherwise `e` names what was
 * wrong:
 *   P2P_EINVAL   not a v2 manifest, or not a safe one
 *   P2P_ETOOBIG  past one of the limits above
 *   P2P_EVERIFY  a piece layer does not lead to the file's root */
int manifest_parse(const uint8_t *info, size_t info_size, const uint8_t *layers,
                   size_t layers_size, const struct manifest_hasher *hasher,
                   struct manifest **out, struct err *e);

/* On its way to and from trackers a manifest is one string of bytes: the info
 * bytes, and the layers right behind. manifest_copy() gives `size` bytes of it
 * from `offset` on, which must be there. */
int manifest_parse_bytes(const uint8_t *data, size_t size,
                         const struct manifest_hasher *hasher,
                         struct manifest **out, struct err *e);
/* The same checks in little memory. The result borrows `data`, and has no
 * paths or extras. */
int manifest_check_bytes(const uint8_t *data, size_t size,
                         const struct manifest_hasher *hasher,
                         struct manifest **out, struct err *e);
size_t manifest_size(const struct manifest *m);
void manifest_copy(const struct manifest *m, size_t offset, size_t size,
                   uint8_t *out);

/* Parse a .torrent file: {"announce"?, "info", "p2p listing"?,
 * "p2p trackers"?, "piece layers"}. */
int manifest_parse_torrent(const uint8_t *data, size_t size,
                           const struct manifest_hasher *hasher,
                           struct manifest **out, struct err *e);

/* The names, sizes and roots in any .torrent of version 2, also a hybrid one or
 * one with other names or pieces than ours. The result is only for comparing
 * with data: its paths need not be portable, and it has no hash or layers. */
int manifest_parse_foreign(const uint8_t *data, size_t size,
                           struct manifest **out, struct err *e);

/* Its "p2p listing": the signed text, its signer and the signature, unchecked.
 * False when it has none; otherwise free() each. */
enum { MANIFEST_LISTING = 3 };
bool manifest_read_listing(const uint8_t *data, size_t size,
                           char *out[MANIFEST_LISTING]);

/* The same names, links and contents in the same pieces, whatever the dates,
 * modes, base and served path? */
bool manifest_same_content(const struct manifest *a, const struct manifest *b);

enum {
    MANIFEST_ANCESTOR = 4, /* bytes of a hash */
    MANIFEST_ANCESTORS_MAX = 1024,
    MANIFEST_AUTHOR = 32, /* hex digits of an id */
    MANIFEST_AUTHORS_MAX = 8,
};

/* How many versions lie between that one and `m`: 0 for itself, 1 for its base.
 * SIZE_MAX when `m` does not name it. */
size_t manifest_distance(const struct manifest *m,
                         const uint8_t hash[MANIFEST_HASH]);

/* Whether `m` names that version as an ancestor, but unrelated files have
 * replaced the item's content since. */
bool manifest_is_unrelated(const struct manifest *m,
                           const uint8_t hash[MANIFEST_HASH]);

/* The true name of the item for a served file: "--" stands for each '/'. Two
 * paths may lead to one name; the second gets a hash. New memory. */
char *manifest_served_name(const char *path, bool is_second);

/* File lists give a served file's path in the form of name_escape_path(). This
 * returns it from the `info` of a checked manifest; free(). NULL if there is
 * none, or if that form is longer than MANIFEST_PATH_MAX. */
char *manifest_listed_path(const uint8_t *info, size_t size);

/* Whether such a path is valid, and leads to the item name `name`. Several
 * paths lead to one name, and only the manifest tells them apart. */
bool manifest_listed_path_fits(const char *path, const char *name);

/* The order of a manifest's paths: by components, raw bytes. */
int manifest_compare_paths(const char *a, const char *b);

/* Is it private to the group with this root? */
bool manifest_is_for(const struct manifest *m, const char *root_pem);
void manifest_free(struct manifest *m); /* NULL is allowed. */

/* One more owner, on any thread; each calls manifest_free(). */
struct manifest *manifest_ref(const struct manifest *m);

/* What is needed to make one. `files` are in any order; roots and layers are
 * those of hashed files. Names, paths and links are portable ones, and their
 * true forms NULL unless they differ. */
struct manifest_source {
    const char *name; /* a directory with one file of its own name cannot be
                         told from the file and is refused (BEP 52) */
    const char *true_name;
    bool is_directory;
    uint32_t piece_length;
    const char *root_pem;
    const uint8_t *base;           /* MANIFEST_HASH bytes, or NULL */
    const char *served_path;       /* or NULL */
    const struct manifest *parent; /* of `base`, for its ancestors; or NULL */
    const char *computer;          /* or NULL; only written with `parent` */
    const char *continues;         /* an id before those of `parent`; or NULL */
    /* These are other files than those of `parent`, not edits of them. They are
     * unrelated to it, unless some content is the same. */
    bool is_substitute;
    struct manifest_source_file {
        const char *path; /* relative, '/'-joined; ignored for a single file */
        const char *link; /* target of a symbolic link, in the item; or NULL */
        const char *true_path, *true_link;
        bool is_directory; /* an empty one */
        bool is_executable;
        bool has_mtime;
        int64_t mtime;
        uint64_t size;
        uint8_t root[32];
        const uint8_t *layer; /* piece hashes; NULL for at most one piece */
        uint32_t piece_count;
    } * files;
    size_t file_count;
};
int manifest_build(const struct manifest_source *source,
                   const struct manifest_hasher *hasher, struct manifest **out,
                   struct err *e);

/* Append a .torrent to `out`: info verbatim, piece layers, announce URLs (may
 * be 0), one tier each, and the trackers of its holders ("HOST:PORT" or
 * "HOST:PORT,sha256:HEX"; may be 0) as a key of our own beside info, so that
 * the hash stays the same. 0, or P2P_ETOOBIG with `out` unchanged. */
struct manifest_places {
    const char *const *announce;
    size_t announce_count;
    const char *const *trackers;
    size_t tracker_count;
    const char *const *listing; /* as manifest_read_listing() gives; or NULL */
};
int manifest_write_torrent(const struct manifest *m,
                           const struct manifest_places *places,
                           struct buf *out);

/* The piece length for an item of `size` bytes: a power of two that keeps the
 * number of pieces near 2048, from 64 KiB to 16 MiB, 512 KiB for usual sizes.
 */
uint32_t manifest_choose_piece_length(uint64_t size);

/* The file that holds a piece, and the bytes of that piece: offset in the file
 * and length (the last piece of a file is short). `piece` < piece_count. */
const struct manifest_file *manifest_piece(const struct manifest *m,
                                           uint32_t piece, uint64_t *offset,
                                           uint32_t *length);

/* Returns only the length that manifest_piece() gives. */
uint32_t manifest_piece_size(const struct manifest *m, uint32_t piece);

/* Expected hash of a piece (from layer or root). Never NULL. */
const uint8_t *manifest_piece_hash(const struct manifest *m, uint32_t piece);

#endif /* P2P_WIRE_MANIFEST_H */
