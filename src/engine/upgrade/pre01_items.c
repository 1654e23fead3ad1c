/* SPDX-License-Identifier: MIT */
/* The steps, each of which can be repeated after a kill:
 *
 *   1. the journal is written for the new hash, and the leaves are kept
 *   2. the files in NAME.part get the guard's sign
 *   3. the rows are committed: first items, then served directories
 *   4. each is marked as carried, so that what is removed later stays so
 */
#include "config.h"

#include "engine/upgrade/pre01_items.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/hasher.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/journal.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirrorlist.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/share/upkeep.h"
#include "engine/upgrade/olditem.h"
#include "engine/upgrade/oldrecords.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/bencode.h"
#include "wire/manifest.h"

#define DONE "carried-done"
#define TOLD "carried-told" /* it is tried again, but without a word */
#define FAILURES OLDITEM_KEPT "/before-0.1.txt"

enum {
    COPY_MAX = 256 << 20, /* bytes of a journal, or of leaves */
    LATE_WRITE_S = 2,     /* a kill may come between a write and its record */
};

struct carried_item {
    char *mark;
    struct index_key key;
    uint8_t *row; /* encoded; NULL: the profile had it */
    size_t row_size;
    char *why;  /* NULL, or it is not carried */
    char *told; /* the mark of an earlier failure, which holds its line */
};

struct carrying {
    struct core *core;
    struct profiledb *db;
    char *old_dir, *old_user_id, *old_group_id;
    char *group, *root_pem;
    char old_name[CARD_NAME_SIZE], group_id[ENTRY_HASH_SIZE];
    char user_id[CARD_ID_SIZE], user[CARD_NAME_SIZE];
    struct carried_item *items;
    size_t count;
    bool has_served;
    struct err err;
};

static bool exists(const char *path)
{
    return access(path, F_OK) == 0;
}

/* ---- The manifest ------------------------------------------------------- */

/* An old root names the id of its group. Another group may have had its name.
 */
static bool is_of_group(const struct manifest *m, const char *id)
{
    struct cert *root = NULL;
    uint8_t *der = NULL;
    size_t size = 0;
    char *text =
        m->root_pem != NULL && cert_from_pem(m->root_pem, &root, NULL) == 0
            ? cert_to_base64(root)
            : NULL;
    bool result =
        text != NULL &&
        base64_decode(text, MANIFEST_ROOT_PEM_MAX, &der, &size) == 0 &&
        memmem(der, size, id, strlen(id)) != NULL;

    free(der);
    free(text);
    cert_free(root);
    return result;
}

int pre01_items_replace_root(const struct manifest *m, const char *root_pem,
                             struct manifest **out, struct err *e)
{
    struct bencode info, root;
    const uint8_t *rest;
    struct buf b;
    int rv;

    if (bencode_parse(m->info, m->info_size, &info) < 0 ||
        !bencode_find(&info, "ssl-cert", &root)) {
        return err_set(e, P2P_EINVAL, _("%s is damaged"), "info");
    }
    rest = root.start + root.size;
    buf_init(&b, m->info_size + 2 * (size_t)MANIFEST_ROOT_PEM_MAX);
    (void)buf_append(&b, m->info, (size_t)(root.start - m->info));
    bencode_put_text(&b, root_pem);
    (void)buf_append(&b, rest, (size_t)(m->info + m->info_size - rest));
    rv = manifest_parse(buf_head(&b), buf_length(&b), m->layers, m->layers_size,
                        &engine_hasher, out, e);
    buf_close(&b);
    return rv;
}

/* ---- An unfinished download --------------------------------------------- */

/* Reading may repair a journal, so a copy is read. */
static int read_journal(const char *path, const char *copy,
                        const struct manifest *old, struct bitfield *verified,
                        struct bitfield *doubtful, struct err *e)
{
    struct journal *j = NULL;
    uint8_t *data = NULL;
    size_t size = 0;
    int rv = fd_read_file(path, COPY_MAX, &data, &size);

    rv = rv == 0 ? fd_replace_file(copy, data, size, 0600) : rv;
    rv = rv == 0 ? journal_open(copy, old->hash, old->piece_count, verified,
                                doubtful, &j, e)
                 : err_set(e, rv, "%s: %s", path, _(err_file_text(rv)));
    journal_close(j);
    (void)unlink(copy);
    free(data);
    return rv;
}

static int add_pieces(struct journal *j, const struct bitfield *pieces,
                      struct err *e)
{
    int rv = 0;

    for (uint32_t i = bitfield_next_set(pieces, 0);
         i != BITFIELD_NONE && rv == 0; i = bitfield_next_set(pieces, i + 1)) {
        rv = journal_add(j, i, e);
    }
    return rv;
}

/* One of its files below `top`; -1 with errno. */
static int open_file(const struct manifest *m, size_t file, int dir,
                     const char *top, struct stat *status)
{
    char *path = m->is_directory ? mem_printf("%s/%s", top, m->files[file].path)
                                 : mem_strdup(top);
    int fd = beneath_open_file(dir, path, O_RDONLY, status);

    free(path);
    return fd;
}

/* That release left no sign of its own writes (guard.h): a file that is newer
 * than the journal was written by somebody else. */
static void doubt_newer(const struct manifest *m, int dir, const char *top,
                        const char *journal, struct bitfield *verified,
                        struct bitfield *doubtful)
{
    struct stat written = {0}, status;

    (void)stat(journal, &written);
    for (size_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];
        int fd = open_file(m, i, dir, top, &status);
        bool is_newer =
            fd < 0 || status.st_mtime > written.st_mtime + LATE_WRITE_S;

        for (uint32_t k = 0; is_newer && k < f->piece_count; k++) {
            if (bitfield_test(verified, f->first_piece + k)) {
                bitfield_clear(verified, f->first_piece + k);
                (void)bitfield_set(doubtful, f->first_piece + k);
            }
        }
        fd_close(fd);
    }
}

static int write_journal(const char *from, const char *to,
                         const struct manifest *old, const struct manifest *m,
                         int dir, const char *top, struct err *e)
{
    char *draft = mem_printf("%s.new", to);
    struct bitfield *verified = bitfield_new(m->piece_count);
    struct bitfield *doubtful = bitfield_new(m->piece_count);
    struct bitfield *none = bitfield_new(m->piece_count);
    struct journal *j = NULL;
    int rv = read_journal(from, draft, old, verified, doubtful, e);

    doubt_newer(m, dir, top, from, verified, doubtful);
    rv = rv == 0
             ? journal_open(draft, m->hash, m->piece_count, none, none, &j, e)
             : rv;
    rv = rv == 0 ? add_pieces(j, verified, e) : rv;
    rv = rv == 0 ? journal_mark(j, e) : rv;
    rv = rv == 0 ? add_pieces(j, doubtful, e) : rv;
    if (rv == 0 && rename(draft, to) < 0) {
        rv = err_set_errno(e, errno, _("cannot make %s"), to);
    }
    journal_close(j);
    bitfield_free(none);
    bitfield_free(doubtful);
    bitfield_free(verified);
    free(draft);
    return rv;
}

static void sign_files(const struct manifest *m, int dir, const char *top)
{
    struct stat status;

    for (size_t i = 0; i < m->file_count; i++) {
        int fd = open_file(m, i, dir, top, &status);

        if (fd >= 0) {
            guard_put(fd, GUARD_OURS);
            close(fd);
        }
    }
}

/* Signing changes the times that the journal is judged by, so one that an
 * earlier attempt wrote stays. */
static int carry_part(const struct carrying *k, const char *journal,
                      const struct manifest *old, struct item_record *r,
                      struct err *e)
{
    const struct manifest *m = r->manifest;
    char *to = item_file(profiledb_dir(k->db), r->copy, "journal");
    int dir = open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    struct stat status;
    struct xattr_tag mark;
    int rv = 0;

    free(r->staging);
    r->staging = staging_plain_name(r->file_name);
    if (beneath_stat(dir, r->staging, &status) < 0) {
        /* Or it was killed right after the rename. */
        if (beneath_stat(dir, r->file_name, &status) < 0) {
            rv =
                err_set_errno(e, dir < 0 ? ENOENT : errno,
                              _("cannot open %s/%s"), r->directory, r->staging);
        }
    } else if (xattr_tag_read(dir, r->staging, &mark) &&
               memcmp(mark.version, old->hash, XATTR_TAG_VERSION) != 0 &&
               memcmp(mark.version, m->hash, XATTR_TAG_VERSION) != 0) {
        rv = err_set(e, P2P_EEXIST, _("%s/%s exists already"), r->directory,
                     r->staging);
    } else {
        if (m->piece_count > JOURNAL_NEEDLESS && !exists(to)) {
            rv = write_journal(journal, to, old, m, dir, r->staging, e);
        }
        if (rv == 0) {
            sign_files(m, dir, r->staging);
        }
    }
    fd_close(dir);
    free(to);
    return rv;
}

/* ---- Items -------------------------------------------------------------- */

/* Who holds a copy does not know whose it was, and must not claim it. */
static void fill_listing(const struct carrying *k, struct item_record *r)
{
    struct listing *l = &r->listing;

    memcpy(l->group, k->group_id, sizeof l->group);
    hex_encode(r->manifest->hash, MANIFEST_HASH, l->hash);
    l->serial = 1;
    memcpy(l->by, LISTING_NOBODY, sizeof l->by);
    if (r->is_original) {
        memcpy(l->by, k->user_id, sizeof l->by);
        memcpy(r->publisher, k->user, sizeof r->publisher);
    }
    mem_set_string(&r->group, k->group);
}

/* Those of a download grow, so they are copied. Leaves are checked when they
 * are read, and made again if they are missing. */
static void keep_leaves(const struct carrying *k, const char *path,
                        const struct item_record *r)
{
    char *from = mem_printf("%s/leaves", path);
    char *to = item_file(profiledb_dir(k->db), r->manifest->hash, "leaves");
    uint8_t *data = NULL;
    size_t size = 0;

    if (r->manifest->piece_count > JOURNAL_NEEDLESS && !exists(to) &&
        (!r->complete || link(from, to) < 0) &&
        fd_read_file(from, COPY_MAX, &data, &size) == 0) {
        (void)fd_replace_file(to, data, size, 0600);
    }
    free(data);
    free(to);
    free(from);
}

static int store(const struct carrying *k, const char *path,
                 const struct manifest *old, struct item_record *r,
                 struct carried_item *out, struct err *e)
{
    char *journal = mem_printf("%s/journal", path);
    int rv = item_make_directory(profiledb_dir(k->db), r->manifest, e);
    struct index_row row;

    r->is_original = r->complete && !exists(journal);
    fill_listing(k, r);
    item_set_key(r);
    out->key = item_key(r);
    if (item_find_version(k->db, &out->key)) {
        free(journal);
        return 0;
    }
    if (rv == 0 && !r->complete && exists(journal)) {
        rv = carry_part(k, journal, old, r, e);
    }
    free(journal);
    if (rv == 0) {
        keep_leaves(k, path, r);
        rv = item_save(k->db, r, e);
    }
    if (rv == 0) {
        olditem_infer_mount(k->db, r);
        itemrow_of(r, &row);
        out->row = indexrow_encode(&row, &out->row_size);
    }
    return rv;
}

static int convert(const struct carrying *k, const char *path,
                   struct item_record *r, struct carried_item *out,
                   struct err *e)
{
    struct manifest *old = r->manifest, *new = NULL;
    int rv;

    if (!is_of_group(old, k->old_group_id)) {
        return err_set(e, P2P_EACCES, "%s",
                       _("it belongs to another group of this name"));
    }
    rv = pre01_items_replace_root(old, k->root_pem, &new, e);
    if (new == NULL) {
        return rv;
    }
    r->manifest = new;
    rv = store(k, path, old, r, out, e);
    manifest_free(old);
    return rv;
}

static void note(struct carrying *k, const struct carried_item *one)
{
    if ((k->count & (k->count + 1)) == 0) { /* the room doubles */
        k->items = mem_resize(k->items, 2 * k->count + 1, sizeof *k->items);
    }
    k->items[k->count++] = *one;
}

/* Takes `mark`, and says nothing if that is there. */
static void note_failure(struct carrying *k, char *mark, const char *name,
                         const char *why)
{
    if (exists(mark)) {
        free(mark);
        return;
    }
    note(k, &(struct carried_item){.mark = mark,
                                   .why = mem_printf("%s: %s", name, why)});
}

static void carry_item(struct carrying *k, const char *path,
                       const uint8_t hash[MANIFEST_HASH])
{
    struct carried_item one = {.mark = mem_printf("%s/" DONE, path)};
    struct item_record *r = mem_calloc(1, sizeof *r);
    bool is_due = !exists(one.mark);
    struct err e = {0};
    int rv = is_due ? olditem_read(path, hash, r, &e) : 0;

    if (is_due && (r->group == NULL || strcmp(r->group, k->old_name) == 0)) {
        rv = rv == 0 ? convert(k, path, r, &one, &e) : rv;
        if (rv == 0) {
            one.told = mem_printf("%s/" TOLD, path);
            note(k, &one);
            one.mark = NULL;
        } else {
            note_failure(k, mem_printf("%s/" TOLD, path),
                         r->name != NULL ? r->name : path, e.text);
        }
    }
    free(one.mark);
    item_record_free(r);
}

static void carry_items(struct carrying *k)
{
    char *top = mem_printf("%s/items", k->old_dir);
    DIR *dir = opendir(top);
    const struct dirent *entry;
    uint8_t hash[MANIFEST_HASH];

    if (dir == NULL && errno != ENOENT) {
        (void)err_set_errno(&k->err, errno, _("cannot read %s"), top);
    }
    while (dir != NULL && !disk_is_ending() && (entry = readdir(dir)) != NULL) {
        char *path = mem_printf("%s/%s", top, entry->d_name);

        if (hex_decode(entry->d_name, hash, sizeof hash) == 0) {
            carry_item(k, path, hash);
        }
        free(path);
    }
    if (dir != NULL) {
        closedir(dir);
    }
    free(top);
}

/* ---- Served directories ------------------------------------------------- */

static void carry_served(struct carrying *k)
{
    char *path = mem_printf("%s/served", k->old_dir);
    char *mark = mem_printf("%s/carried-served-%s-%s", k->old_dir,
                            k->old_user_id, k->old_group_id);
    bool is_due = exists(path) && !exists(mark);
    json_t *all = is_due ? json_load_file(path, 0, NULL) : NULL, *one;
    size_t i;

    json_array_foreach(all, i, one)
    {
        struct mirrorlist_entry entry = {
            .user_id = k->user_id, .group = k->group, .keeps_litter = true};
        const char *user_id, *group;

        if (json_unpack(one, "{s:s,s:s,s:s}", "user_id", &user_id, "group",
                        &group, "directory", &entry.directory) == 0 &&
            strcmp(user_id, k->old_user_id) == 0 &&
            strcmp(group, k->old_name) == 0 && entry.directory[0] == '/') {
            oldrecords_add_served(k->db, &entry);
            k->has_served = true;
        }
    }
    if (json_is_array(all)) {
        note(k, &(struct carried_item){.mark = mark});
    } else if (is_due) {
        note_failure(k, mark, path, _("it is damaged"));
    } else {
        free(mark);
    }
    json_decref(all);
    free(path);
}

/* ---- The job ------------------------------------------------------------ */

static void write_failure(const struct carrying *k,
                          const struct carried_item *one)
{
    char *dir = mem_printf("%s/" OLDITEM_KEPT, profiledb_dir(k->db));
    char *path = mem_printf("%s/" FAILURES, profiledb_dir(k->db));
    char *line = mem_printf("%s: %s\n", k->group, one->why);
    FILE *file = fd_make_dirs(dir) == 0 ? fopen(path, "ae") : NULL;

    if (file != NULL) {
        (void)fputs(line, file);
        (void)fclose(file);
    }
    (void)fd_replace_file(one->mark, line, strlen(line), 0600);
    free(line);
    free(path);
    free(dir);
}

/* Every start warns while that directory is there. */
static void erase_failure(const struct carrying *k, const char *told)
{
    char *path = mem_printf("%s/" FAILURES, profiledb_dir(k->db)), *at;
    uint8_t *line = NULL, *all = NULL;
    size_t length = 0, size = 0;

    if (fd_read_file(told, COPY_MAX, &line, &length) == 0 &&
        fd_read_file(path, COPY_MAX, &all, &size) == 0 &&
        (at = memmem(all, size, line, length)) != NULL) {
        memmove(at, at + length, size - length - (size_t)(at - (char *)all));
        if (size > length) {
            (void)fd_replace_file(path, all, size - length, 0600);
        } else {
            (void)unlink(path);
            *strrchr(path, '/') = '\0';
            (void)rmdir(path);
        }
    }
    free(all);
    free(line);
    free(path);
}

/* A served directory would hash again the files whose items are not there. */
static void carry(void *arg)
{
    struct carrying *k = arg;
    char *pieces = mem_printf("%s/pieces", profiledb_dir(k->db));

    carry_items(k);
    if (k->err.code == 0 && !disk_is_ending()) {
        carry_served(k);
    }
    if (k->err.code == 0 && k->count > 0) {
        (void)fd_sync_dir(pieces);
        (void)profiledb_flush(k->db, &k->err);
    }
    for (size_t i = 0; i < k->count && k->err.code == 0; i++) {
        const struct carried_item *one = &k->items[i];

        if (one->why != NULL) {
            write_failure(k, one);
        } else if (one->told != NULL) {
            erase_failure(k, one->told);
        }
        fd_close(open(one->mark, O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
    }
    free(pieces);
}

static void carrying_free(void *arg)
{
    struct carrying *k = arg;

    for (size_t i = 0; i < k->count; i++) {
        free(k->items[i].mark);
        free(k->items[i].row);
        free(k->items[i].why);
        free(k->items[i].told);
    }
    free(k->items);
    free(k->old_dir);
    free(k->old_user_id);
    free(k->old_group_id);
    free(k->group);
    free(k->root_pem);
    free(k);
}

static void start_item(struct core *c, const struct carried_item *one)
{
    struct index_row row;

    if (one->row != NULL && index_get(c->index, one->key.hash) == NULL &&
        indexrow_decode(one->key.copy, one->row, one->row_size, &row)) {
        local_copies_add_stored(c, &row);
    }
}

static void on_carried(void *arg)
{
    struct carrying *k = arg;
    struct core *c = k->core;

    for (size_t i = 0; i < k->count && !c->is_stopping; i++) {
        start_item(c, &k->items[i]);
        if (k->items[i].why != NULL) {
            core_notice(c, NOTICE_WARNING, k->group, NULL,
                        _("Not carried over from the older version into %s: "
                          "%s. It is tried again at each start."),
                        k->group, k->items[i].why);
        }
    }
    if (k->err.code < 0) {
        core_notice(c, NOTICE_WARNING, k->group, NULL,
                    _("cannot upgrade the profile: %s. Nothing is lost; "
                      "remove the cause and start again"),
                    k->err.text);
    }
    if (k->count > 0 && !c->is_stopping) {
        transfer_pool_offer(c, k->group);
        upkeep_look(c->upkeep, k->group);
    }
    if (k->has_served && !c->is_stopping) {
        mirrors_load_new(c->mirrors);
    }
    carrying_free(k);
}

void pre01_items_carry(struct core *c, const char *old_dir,
                       const char *old_user_id, const char *old_group_id,
                       struct group *g)
{
    static const char lane;
    const struct roster *r = group_roster(g);
    struct carrying *k = mem_calloc(1, sizeof *k);

    k->core = c;
    k->db = profile_db(c->profile);
    k->old_dir = mem_strdup(old_dir);
    k->old_user_id = mem_strdup(old_user_id);
    k->old_group_id = mem_strdup(old_group_id);
    k->group = mem_strdup(group_name(g));
    k->root_pem = mem_strdup(group_root_pem(g));
    memcpy(k->old_name, r->name, sizeof k->old_name);
    memcpy(k->group_id, r->group, sizeof k->group_id);
    snprintf(k->user_id, sizeof k->user_id, "%s", profile_user_id(c->profile));
    snprintf(k->user, sizeof k->user, "%s", profile_user(c->profile));
    disk_submit(c->port, &(struct disk_job){.work = carry,
                                            .done = on_carried,
                                            .drop = carrying_free,
                                            .arg = k,
                                            .lane = &lane,
                                            .class = DISK_NORMAL});
}
