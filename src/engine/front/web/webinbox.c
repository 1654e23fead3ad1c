/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webinbox.h"

#include <inttypes.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "crypto/sha256.h"
#include "engine/front/web/webfolder.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/storage_room.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum { SYNC_BYTES = 32 * 1024 * 1024 /* that a crash may lose of a part */ };

/* Keys go on with USER/LINK. */
#define LINK_ROW "link/"              /* weblink.c's */
#define PLACE_ROW "link-parts/"       /* the folder that may have parts */
#define UPLOAD_ROW "link-upload/"     /* and /ID */
#define GUEST_ROW "link-guest/"       /* and /KEY: the guest's directory */
#define METADATA_ROW "link-metadata/" /* and /ID; tus wants it repeated */

#define UPLOAD_FORM "{s:s,s:s,s:o,s:s,s:I,s:I,s:I,s:I,s:b,s:b}"

struct guest_file {
    char id[UPLOADREQ_ID_SIZE];
    char hash[2 * SHA256_SIZE + 1]; /* "" until it is whole */
    char *folder; /* that gets the guest's directory; NULL: the link's */
    char *guest, *name;
    char *path; /* that it has or is about to get; or "" */
    uint64_t length, offset, synced;
    uint64_t stamp;     /* of the file at `path`; 0: not finished */
    int64_t touched;    /* seconds since 1970 */
    struct sha256 *sum; /* up to `offset`, or NULL */
    bool can_resume, is_skipped;
};

struct webinbox {
    atomic_uint refs;
    struct profiledb *db;
    char *key; /* USER/LINK */
    char *inside, *owner;
    uint64_t quota, reserve;
    _Atomic uint64_t added_files, added_bytes;
    atomic_bool has_ended;
    char *last_top; /* for the job that ends it */

    struct map *files;             /* by id */
    struct map *by_hash, *by_path; /* the added ones; by spelling_key() */
    _Atomic uint64_t booked;       /* lengths of all that are not skipped */
    bool is_recovered;
    struct webfolder folder; /* during a job */
};

/* ---- Rows --------------------------------------------------------------- */

static char *key_of(const struct webinbox *b, const char *kind,
                    const char *rest)
{
    return mem_printf("%s%s/%s", kind, b->key, rest);
}

/* NULL deletes the row. */
static void put_text(const struct webinbox *b, const char *kind,
                     const char *rest, const char *text)
{
    char *key = key_of(b, kind, rest);

    if (text != NULL) {
        profiledb_put(b->db, PROFILEDB_NOTES, key, strlen(key), text,
                      strlen(text));
    } else {
        profiledb_delete(b->db, PROFILEDB_NOTES, key, strlen(key));
    }
    free(key);
}

static char *get_text(const struct webinbox *b, const char *kind,
                      const char *rest)
{
    char *key = key_of(b, kind, rest);
    uint8_t *value = NULL;
    int rv =
        profiledb_get(b->db, PROFILEDB_NOTES, key, strlen(key), &value, NULL);

    free(key);
    return rv == 0 ? (char *)value : NULL;
}

/* A folder's name need not be UTF-8; the path is then [BASE64]. */
static json_t *pack_path(const char *path)
{
    char *encoded = base64_encode(path, strlen(path));
    json_t *j = text_is_utf8(path, strlen(path)) ? json_string(path)
                                                 : json_pack("[s]", encoded);

    free(encoded);
    return j;
}

/* NULL if it is none. */
static char *unpack_path(const json_t *j)
{
    const char *encoded = json_string_value(json_array_get(j, 0));
    uint8_t *data = NULL;
    size_t size;
    char *path =
        encoded != NULL && base64_decode(encoded, PATH_MAX, &data, &size) == 0
            ? mem_strndup((const char *)data, size)
            : mem_strdup(json_string_value(j));

    free(data);
    return path;
}

static void store(const struct webinbox *b, const struct guest_file *f)
{
    char *key = key_of(b, UPLOAD_ROW, f->id);
    json_t *row = json_pack(
        UPLOAD_FORM, "guest", f->guest, "name", f->name, "path",
        pack_path(f->path), "hash", f->hash, "length", (json_int_t)f->length,
        "offset", (json_int_t)f->synced, "stamp", (json_int_t)f->stamp,
        "touched", (json_int_t)f->touched, "resumable", f->can_resume,
        "skipped", f->is_skipped);

    if (f->folder != NULL) {
        json_object_set_new(row, "folder", pack_path(f->folder));
    }
    jsonrow_put(b->db, PROFILEDB_NOTES, key, row);
    free(key);
}

static int commit(const struct webinbox *b, const struct guest_file *f)
{
    struct err e = {0};
    int rv;

    store(b, f);
    rv = profiledb_flush(b->db, &e);
    return rv == 0 || err_is_no_room(rv) ? rv : P2P_EIO;
}

static void note_finished(struct webinbox *b, struct guest_file *f)
{
    if (f->is_skipped) {
        b->booked -= f->length;
    } else {
        const struct guest_file *other = map_get_text(b->by_hash, f->hash);
        char *key = spelling_key(f->path);

        if (other == NULL || other->touched <= f->touched) {
            (void)map_put_text(b->by_hash, f->hash, f);
        }
        (void)map_put_text(b->by_path, key, f);
        atomic_fetch_add(&b->added_files, 1);
        atomic_fetch_add(&b->added_bytes, f->length);
        free(key);
    }
}

static struct guest_file *add_file(struct webinbox *b, const char *id,
                                   const char *guest, const char *name,
                                   uint64_t length)
{
    struct guest_file *f = mem_alloc(sizeof *f);

    *f = (struct guest_file){.guest = mem_strdup(guest),
                             .name = mem_strdup(name),
                             .path = mem_strdup(""),
                             .length = length};
    memcpy(f->id, id, sizeof f->id - 1);
    (void)map_put_text(b->files, f->id, f);
    b->booked += length;
    return f;
}

/* The guest of a damaged row is told that there is no such upload. */
static void on_row(void *arg, const struct profiledb_row *row)
{
    struct webinbox *b = arg;
    json_t *j = json_loadb((const char *)row->value, row->size, 0, NULL);
    const char *guest, *name, *hash;
    json_t *stored;
    char *path = NULL;
    json_int_t length, offset, stamp, touched;
    int can_resume, is_skipped;

    if (!row->is_damaged && row->key_size > UPLOADREQ_ID_SIZE &&
        json_unpack(j, UPLOAD_FORM, "guest", &guest, "name", &name, "path",
                    &stored, "hash", &hash, "length", &length, "offset",
                    &offset, "stamp", &stamp, "touched", &touched, "resumable",
                    &can_resume, "skipped", &is_skipped) == 0 &&
        (path = unpack_path(stored)) != NULL) {
        struct guest_file *f = add_file(
            b, (const char *)row->key + row->key_size + 1 - UPLOADREQ_ID_SIZE,
            guest, name, (uint64_t)length);

        mem_set_string(&f->path, path);
        f->folder = unpack_path(json_object_get(j, "folder"));
        snprintf(f->hash, sizeof f->hash, "%s", hash);
        f->offset = f->synced = (uint64_t)offset;
        f->stamp = (uint64_t)stamp;
        f->touched = touched;
        f->can_resume = can_resume;
        f->is_skipped = is_skipped;
        if (f->stamp != 0) {
            note_finished(b, f);
        }
    }
    free(path);
    json_decref(j);
}

static void free_file(void *file)
{
    struct guest_file *f = file;

    sha256_free(f->sum);
    free(f->folder);
    free(f->guest);
    free(f->name);
    free(f->path);
    free(f);
}

/* One that is unfinished or skipped. */
static void discard(struct webinbox *b, struct guest_file *f)
{
    webfolder_remove(&b->folder, f->id);
    put_text(b, UPLOAD_ROW, f->id, NULL);
    put_text(b, METADATA_ROW, f->id, NULL);
    b->booked -= f->is_skipped ? 0 : f->length;
    free_file(map_remove_text(b->files, f->id));
}

/* ---- Finishing ---------------------------------------------------------- */

static char *below(const char *folder, const char *name)
{
    return folder != NULL ? mem_join(folder, name) : mem_strdup(name);
}

static char *guest_key(const char *folder, const char *guest)
{
    char *path = below(folder, guest), *key = spelling_key(path);

    free(path);
    return key;
}

static void store_directory(const struct webinbox *b, const char *key,
                            const char *name, uint64_t stamp)
{
    char *row = mem_printf("%" PRIu64 " %s", stamp, name);

    put_text(b, GUEST_ROW, key, row);
    free(row);
}

/* It is stored before it has its name, so that no crash disowns it; and again
 * afterwards, for file systems that derive the inode from the name. */
static int make_directory(const struct webinbox *b, const struct guest_file *f,
                          const char *key, const char *name)
{
    uint64_t stamp;
    int rv = webfolder_make_directory(&b->folder, &stamp);

    store_directory(b, key, name, stamp);
    rv = rv < 0 ? rv : commit(b, f);
    rv = rv < 0 ? rv : webfolder_rename(&b->folder, WEBFOLDER_NEW, name);
    if (rv == 0) {
        store_directory(b, key, name, webfolder_stamp(&b->folder, name));
    }
    return rv == P2P_EEXIST ? P2P_EIO : rv;
}

static bool is_intact(const struct webinbox *b, const struct guest_file *f)
{
    return webfolder_stamp(&b->folder, f->path) == f->stamp;
}

static bool holds_upload(const struct webinbox *b, const char *directory)
{
    const struct guest_file *f;
    size_t cursor = 0, length = strlen(directory);

    while ((f = map_next(b->by_path, &cursor, NULL, NULL)) != NULL) {
        if (strncmp(f->path, directory, length) == 0 &&
            f->path[length] == '/' && is_intact(b, f)) {
            return true;
        }
    }
    return false;
}

/* The directory that this link made under `key`, while it is still that one; or
 * NULL. FAT has new inode numbers at each mount, but the files prove it too. */
static char *known_directory(const struct webinbox *b, const char *key)
{
    char *row = get_text(b, GUEST_ROW, key), *rest = NULL, *path = NULL;
    uint64_t stamp = row != NULL ? strtoull(row, &rest, 10) : 0;

    if (stamp != 0 && *rest == ' ') {
        uint64_t now = webfolder_stamp(&b->folder, rest + 1);

        if (now != stamp && holds_upload(b, rest + 1)) {
            store_directory(b, key, rest + 1, stamp = now);
        }
        path = now == stamp ? mem_strdup(rest + 1) : NULL;
    }
    free(row);
    return path;
}

/* The guest's directory in `folder`, if there is one. The user's own phone
 * fills the one of his name, whichever link has made it. */
static char *directory_in(const struct webinbox *b, const char *folder,
                          const char *guest)
{
    char *key = guest_key(folder, guest), *path = known_directory(b, key);

    if (path == NULL && b->owner != NULL) {
        char *own = below(folder, b->owner), *own_key = spelling_key(own);

        if (strcmp(own_key, key) == 0 &&
            webfolder_is_directory(&b->folder, own)) {
            path = mem_strdup(own);
        }
        free(own_key);
        free(own);
    }
    free(key);
    return path;
}

/* Anna gets no Anna/Anna for adding files on the page of her directory. */
static bool is_in_own_directory(const struct webinbox *b,
                                const struct guest_file *f)
{
    const char *slash = strrchr(f->folder, '/');
    char *parent = slash != NULL
                       ? mem_strndup(f->folder, (size_t)(slash - f->folder))
                       : NULL;
    char *own = directory_in(b, parent, f->guest);
    bool is_it = text_equal(own, f->folder);

    free(own);
    free(parent);
    return is_it;
}

static int find_directory(const struct webinbox *b, const struct guest_file *f,
                          char **path)
{
    int rv = 0;

    *path = f->folder != NULL && is_in_own_directory(b, f)
                ? mem_strdup(f->folder)
                : directory_in(b, f->folder, f->guest);
    if (*path == NULL) {
        char *name = webfolder_free_name(&b->folder, f->folder, f->guest);
        char *key = guest_key(f->folder, f->guest);

        *path = below(f->folder, name);
        rv = make_directory(b, f, key, *path);
        free(key);
        free(name);
    }
    return rv;
}

/* P2P_EEXIST also for a twin in another case. */
static int try_name(const struct webinbox *b, struct guest_file *f,
                    const char *directory, const char *name)
{
    char *path = mem_join(directory, name), *key = spelling_key(path);
    const struct guest_file *twin = map_get_text(b->by_path, key);
    int rv =
        webfolder_stamp(&b->folder, path) != 0 ||
                (twin != NULL && webfolder_stamp(&b->folder, twin->path) != 0)
            ? P2P_EEXIST
            : webfolder_check_names(&b->folder, b->db, directory, name);

    if (rv == 0) {
        mem_set_string(&f->path, path);
        rv = commit(b, f);
    }
    rv = rv < 0 ? rv : webfolder_rename(&b->folder, f->id, path);
    free(key);
    free(path);
    return rv;
}

static int give_name(const struct webinbox *b, struct guest_file *f,
                     struct webinbox_call *call)
{
    char *directory;
    int rv;

    if (f->folder != NULL && !webfolder_takes_files(&b->folder, f->folder)) {
        mem_set_string(&f->folder, NULL);
    }
    rv = find_directory(b, f, &directory);
    call->is_guest_refused = rv < 0;
    rv = rv < 0 ? rv : P2P_EEXIST;
    for (unsigned number = 1; rv == P2P_EEXIST; number++) {
        char *name = webfolder_numbered(f->name, number, true);

        rv = try_name(b, f, directory, name);
        free(name);
    }
    free(directory);
    /* So FAT refuses a name, in the kernel or through FUSE. */
    return rv == P2P_ENAMETOOLONG || rv == P2P_ENOENT ? P2P_EINVAL : rv;
}

static void drop_sum(struct guest_file *f)
{
    sha256_free(f->sum);
    f->sum = NULL;
}

/* After a failure the kernel may have dropped what was not synced. */
static void roll_back(struct guest_file *f)
{
    f->offset = f->synced;
    drop_sum(f);
}

static int sync_part(const struct webinbox *b, struct guest_file *f)
{
    int rv = webfolder_sync(&b->folder, f->id, f->offset);

    if (rv < 0) {
        roll_back(f);
    }
    f->synced = f->offset;
    return rv;
}

static int hash_part(const struct webinbox *b, struct guest_file *f)
{
    uint8_t hash[SHA256_SIZE];
    int rv = 0;

    if (f->sum == NULL) {
        f->sum = sha256_new();
        rv = webfolder_hash(&b->folder, f->id, f->length, f->sum);
    }
    sha256_finish(f->sum, hash);
    hex_encode(hash, sizeof hash, f->hash);
    drop_sum(f);
    return rv;
}

/* It lies at its path. */
static int confirm(struct webinbox *b, struct guest_file *f)
{
    int rv = webfolder_sync_name(&b->folder, f->path);

    if (rv < 0 || (f->stamp = webfolder_stamp(&b->folder, f->path)) == 0) {
        return rv < 0 ? rv : P2P_ENOENT;
    }
    note_finished(b, f);
    store(b, f);
    webfolder_remove(&b->folder, f->id);
    return 0;
}

static int finish(struct webinbox *b, struct guest_file *f,
                  struct webinbox_call *call)
{
    int rv = hash_part(b, f);
    const struct guest_file *equal = map_get_text(b->by_hash, f->hash);

    if (rv == 0 && equal != NULL && is_intact(b, equal)) {
        mem_set_string(&f->path, equal->path);
        f->stamp = equal->stamp;
        f->synced = f->length;
        f->is_skipped = true;
        note_finished(b, f);
        store(b, f);
        webfolder_remove(&b->folder, f->id);
        return 0;
    }
    rv = rv < 0 ? rv : sync_part(b, f);
    rv = rv < 0 ? rv : give_name(b, f, call);
    rv = rv < 0 ? rv : confirm(b, f);
    if (rv == 0) {
        mem_set_string(&call->added, f->path);
    }
    return rv;
}

static bool was_renamed(const struct webinbox *b, const struct guest_file *f)
{
    return *f->path != '\0' &&
           webfolder_check(&b->folder, f->id, 0) == P2P_ENOENT;
}

/* What the last run has left. */
static void recover(struct webinbox *b)
{
    struct guest_file *f;
    size_t cursor = 0;

    while ((f = map_next(b->files, &cursor, NULL, NULL)) != NULL) {
        if (f->stamp == 0 && was_renamed(b, f)) {
            (void)confirm(b, f);
        } else if (f->stamp == 0 && !f->can_resume) {
            discard(b, f);
        }
    }
    b->is_recovered = true;
}

/* Compare it with the disk, and finish it if it is whole. */
static int settle(struct webinbox *b, struct guest_file *f,
                  struct webinbox_call *call)
{
    int rv;

    if (f->stamp != 0) {
        return is_intact(b, f) ? 0 : P2P_ENOENT;
    }
    if (was_renamed(b, f)) {
        return confirm(b, f);
    }
    rv = webfolder_check(&b->folder, f->id, f->offset);
    return rv == 0 && f->offset == f->length ? finish(b, f, call) : rv;
}

/* ---- Requests ----------------------------------------------------------- */

static int check_room(const struct webinbox *b, uint64_t bytes)
{
    uint64_t reserve = b->reserve;
    uint64_t room = storage_free_space(b->folder.path, &reserve);

    return room < reserve || room - reserve < bytes ? P2P_ENOSPC : 0;
}

static bool fits_quota(const struct webinbox *b, uint64_t length)
{
    return map_count(b->files) < WEBINBOX_FILES && b->booked <= b->quota &&
           length <= b->quota - b->booked;
}

static int check_quota(struct webinbox *b, uint64_t length)
{
    int64_t now = clock_wall();
    struct guest_file *f;
    size_t cursor = 0;

    while (length <= b->quota - atomic_load(&b->added_bytes) &&
           !fits_quota(b, length) &&
           (f = map_next(b->files, &cursor, NULL, NULL)) != NULL) {
        if ((f->stamp == 0 || f->is_skipped) &&
            now - f->touched >= WEBINBOX_IDLE_S) {
            discard(b, f);
        }
    }
    return fits_quota(b, length) ? 0 : P2P_EFULL;
}

static int check_names(const struct webinbox *b,
                       const struct webinbox_call *call, const char *guest)
{
    char *directory = below(call->folder, guest);
    const int rv =
        webfolder_check_names(&b->folder, b->db, directory, call->upload.name);

    free(directory);
    return rv;
}

static int create(struct webinbox *b, struct webinbox_call *call)
{
    struct uploadreq *u = &call->upload;
    struct guest_file *f;
    int rv = check_names(b, call, u->guest);

    /* The guest's name is at fault if another one would be accepted. */
    call->is_guest_refused = rv == P2P_EINVAL && check_names(b, call, "g") == 0;
    rv = rv < 0 ? rv : check_quota(b, u->length);
    rv = rv < 0 ? rv : check_room(b, u->length);
    if (rv < 0) {
        return rv;
    }
    random_hex(UPLOADREQ_ID_BYTES, u->id);
    f = add_file(b, u->id, u->guest, u->name, u->length);
    f->folder = mem_strdup(call->folder);
    f->can_resume = u->kind == UPLOADREQ_CREATE;
    f->touched = clock_wall();
    f->sum = sha256_new();
    put_text(b, PLACE_ROW, "", b->folder.base);
    put_text(b, METADATA_ROW, f->id, call->metadata);
    rv = commit(b, f);
    rv = rv < 0 ? rv : webfolder_create(&b->folder, f->id);
    if (rv < 0) {
        discard(b, f);
    }
    return rv;
}

/* Of two requests for one upload, as after a cut, the slower fails here. */
static int check_range(const struct guest_file *f, uint64_t offset,
                       uint64_t size)
{
    return offset != f->offset         ? P2P_EEXIST
           : size > f->length - offset ? P2P_ERANGE
                                       : 0;
}

static int begin(struct webinbox *b, struct guest_file *f,
                 struct webinbox_call *call)
{
    const struct uploadreq *u = &call->upload;
    int rv = settle(b, f, call);

    if (u->kind == UPLOADREQ_HEAD) {
        free(call->metadata);
        call->metadata = get_text(b, METADATA_ROW, f->id);
    }
    if (rv < 0 || u->kind != UPLOADREQ_PATCH) {
        return rv;
    }
    rv = check_range(f, u->offset, u->length);
    return rv < 0 || f->stamp != 0 ? rv : check_room(b, f->length - f->offset);
}

static int checkpoint(const struct webinbox *b, struct guest_file *f)
{
    int rv;

    if (f->synced == f->offset) {
        return 0;
    }
    rv = sync_part(b, f);
    return rv < 0 ? rv : commit(b, f);
}

static int append(struct webinbox *b, struct guest_file *f,
                  struct webinbox_call *call)
{
    int rv = check_range(f, call->upload.offset, call->size);

    rv = rv < 0 ? rv : check_room(b, call->size);
    if (rv < 0) {
        return rv;
    }
    rv = webfolder_write(&b->folder, f->id, f->offset, call->data, call->size);
    if (rv < 0) {
        roll_back(f);
        return rv;
    }
    if (f->sum != NULL) {
        sha256_add(f->sum, call->data, call->size);
    }
    f->offset += call->size;
    f->touched = clock_wall();
    return f->offset == f->length                ? finish(b, f, call)
           : f->offset - f->synced >= SYNC_BYTES ? checkpoint(b, f)
                                                 : 0;
}

static int run_step(struct webinbox *b, struct webinbox_call *call)
{
    struct uploadreq *u = &call->upload;
    bool is_new = call->step == WEBINBOX_BEGIN &&
                  (u->kind == UPLOADREQ_PUT || u->kind == UPLOADREQ_CREATE);
    int rv = is_new ? create(b, call) : 0;
    struct guest_file *f = map_get_text(b->files, u->id);
    bool is_over;

    if (f == NULL) {
        return rv < 0 ? rv : P2P_ENOENT;
    }
    rv = call->step == WEBINBOX_BEGIN   ? begin(b, f, call)
         : call->step == WEBINBOX_WRITE ? append(b, f, call)
         : f->can_resume                ? checkpoint(b, f)
                                        : 0;
    u->length = f->length;
    if (call->step != WEBINBOX_END) {
        u->offset = f->offset;
    }
    call->is_skipped = f->is_skipped;
    if (f->stamp != 0 && !f->is_skipped && call->directory == NULL) {
        const char *slash = strrchr(f->path, '/');

        call->directory =
            mem_strndup(f->path, slash != NULL ? (size_t)(slash - f->path) : 0);
    }
    is_over = rv == P2P_ENOENT || rv == P2P_EINVAL || rv == P2P_ETOOBIG ||
              (!f->can_resume && (rv < 0 || call->step == WEBINBOX_END));
    if (is_over && (f->stamp == 0 || f->is_skipped)) {
        discard(b, f);
    }
    return rv;
}

static const char *link_id(const struct webinbox *b)
{
    return strrchr(b->key, '/') + 1;
}

void webinbox_run(struct webinbox *b, struct webinbox_call *call)
{
    int rv = webfolder_open(&b->folder, call->top, b->inside, link_id(b));

    if (rv == 0 && !b->is_recovered && !atomic_load(&b->has_ended)) {
        recover(b);
    }
    call->code = atomic_load(&b->has_ended) ? P2P_ENOENT
                 : rv < 0                   ? P2P_EBUSY
                                            : run_step(b, call);
    webfolder_close(&b->folder);
}

/* ---- Life --------------------------------------------------------------- */

/* Takes `key`. */
static struct webinbox *new_inbox(struct profiledb *db, char *key)
{
    struct webinbox *b = mem_calloc(1, sizeof *b);

    atomic_init(&b->refs, 1);
    b->db = db;
    b->key = key;
    b->files = map_new();
    b->by_hash = map_new();
    b->by_path = map_new();
    return b;
}

struct webinbox *webinbox_open(const struct webinbox_setup *setup)
{
    struct webinbox *b =
        new_inbox(setup->db, mem_join(setup->user_id, setup->link_id));
    char *prefix = key_of(b, UPLOAD_ROW, "");

    b->inside = mem_strdup(setup->inside);
    b->owner = mem_strdup(setup->owner);
    b->quota = setup->quota;
    b->reserve = setup->reserve;
    (void)profiledb_each(b->db, PROFILEDB_NOTES, prefix, strlen(prefix), on_row,
                         b);
    free(prefix);
    return b;
}

struct webinbox *webinbox_ref(struct webinbox *b)
{
    if (b != NULL) {
        atomic_fetch_add(&b->refs, 1);
    }
    return b;
}

void webinbox_unref(struct webinbox *b)
{
    if (b != NULL && atomic_fetch_sub(&b->refs, 1) == 1) {
        map_free(b->files, free_file);
        map_free(b->by_hash, NULL);
        map_free(b->by_path, NULL);
        free(b->key);
        free(b->inside);
        free(b->owner);
        free(b->last_top);
        free(b);
    }
}

struct webinbox_totals webinbox_totals(const struct webinbox *b)
{
    uint64_t added = atomic_load(&b->added_bytes); /* first: it only grows */

    return (struct webinbox_totals){b->quota, atomic_load(&b->added_files),
                                    added, atomic_load(&b->booked) - added};
}

const char *webinbox_owner(const struct webinbox *b)
{
    return b->owner;
}

static bool remove_parts(struct webinbox *b, const char *top,
                         const char *inside)
{
    bool is_done = webfolder_open(&b->folder, top, inside, link_id(b)) == 0 &&
                   webfolder_remove_all(&b->folder) == 0;

    webfolder_close(&b->folder);
    return is_done;
}

static void end_work(void *inbox)
{
    static const char *const kinds[] = {UPLOAD_ROW, METADATA_ROW, GUEST_ROW};
    struct webinbox *b = inbox;
    char *place = get_text(b, PLACE_ROW, "");
    bool is_done = place != NULL && remove_parts(b, place, NULL);

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        char *prefix = key_of(b, kinds[i], "");

        profiledb_delete_prefix(b->db, PROFILEDB_NOTES, prefix, strlen(prefix));
        free(prefix);
    }
    /* The item may have moved since the last upload began. */
    if (b->last_top != NULL && b->inside != NULL) {
        (void)remove_parts(b, b->last_top, NULL);
    }
    if ((b->last_top != NULL && remove_parts(b, b->last_top, b->inside)) ||
        is_done) {
        put_text(b, PLACE_ROW, "", NULL);
    }
    free(place);
}

static void on_ended(void *inbox)
{
    webinbox_unref(inbox);
}

void webinbox_end(struct webinbox *b, const char *top, struct disk_port *port)
{
    atomic_store(&b->has_ended, true);
    b->last_top = mem_strdup(top);
    disk_submit(port, &(struct disk_job){.work = end_work,
                                         .done = on_ended,
                                         .drop = on_ended,
                                         .arg = webinbox_ref(b),
                                         .lane = b,
                                         .class = DISK_NORMAL});
}

struct inbox_sweep {
    struct profiledb *db;
    struct disk_port *port;
};

static void on_place(void *arg, const struct profiledb_row *row)
{
    const struct inbox_sweep *s = arg;
    struct webinbox *b =
        new_inbox(s->db, mem_strndup((const char *)row->key + strlen(PLACE_ROW),
                                     row->key_size - strlen(PLACE_ROW "/")));
    char *link = mem_printf(LINK_ROW "%s", b->key);

    if (!row->is_damaged &&
        profiledb_get(s->db, PROFILEDB_NOTES, link, strlen(link), NULL, NULL) ==
            P2P_ENOENT) {
        webinbox_end(b, NULL, s->port);
    }
    webinbox_unref(b);
    free(link);
}

void webinbox_sweep(struct profiledb *db, const char *user_id,
                    struct disk_port *port)
{
    char *prefix = mem_printf(PLACE_ROW "%s/", user_id);

    (void)profiledb_each(db, PROFILEDB_NOTES, prefix, strlen(prefix), on_place,
                         &(struct inbox_sweep){db, port});
    free(prefix);
}
