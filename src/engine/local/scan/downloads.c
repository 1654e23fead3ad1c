/* SPDX-License-Identifier: MIT */
/* Each entry of the list is a NUL-terminated absolute path. For a complete
 * single file, "KEY SIZE MTIME_NS " precedes the path. */
#include "config.h"

#include "engine/local/scan/downloads.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { KEY_DIGITS = 2 * sizeof(struct index_key) };

void downloads_add(struct buf *list, const struct index_row *row)
{
    char key[KEY_DIGITS + 1];

    if (row->stamp.inode != 0 && row->state == INDEX_COMPLETE) {
        hex_encode((const uint8_t *)&row->key, sizeof row->key, key);
        (void)buf_printf(list, "%s %" PRIu64 " %" PRId64 " ", key, row->size,
                         row->stamp.mtime_ns);
    }
    (void)buf_printf(list, "%s/%s", row->directory, row->file_name);
    (void)buf_append(list, "", 1);
}

static bool has_other_content(const struct item_record *r, uint64_t size)
{
    const struct manifest *m = r->manifest;
    uint8_t(*leaves)[32] =
        mem_calloc(m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    struct storage *s = NULL;
    bool matches = size == m->size;
    int rv = storage_open_at(ITEM_SITE(r), &s, &(struct err){0});

    for (uint32_t i = 0; rv == 0 && matches && i < m->piece_count; i++) {
        rv = storage_hash_piece(s, i, leaves, &matches, &(struct err){0});
    }
    storage_unref(s);
    free(leaves);
    return rv == 0 && !matches;
}

/* Whether the user has changed the downloaded file's content. If its record is
 * gone, a newer version has replaced the file, which is not an edit. */
static bool is_edited(struct profiledb *db, const char *entry, const char *path)
{
    char *digits = mem_strndup(entry, KEY_DIGITS), *rest;
    struct item_record *r = NULL;
    struct storage_stamp now;
    struct index_key key;
    struct stat status;
    bool is = lstat(path, &status) == 0 && S_ISREG(status.st_mode);

    if (is) {
        storage_make_stamp(&status, &now);
        is = (strtoull(entry + KEY_DIGITS, &rest, 10) != now.size ||
              strtoll(rest, NULL, 10) != now.mtime_ns) &&
             hex_decode(digits, (uint8_t *)&key, sizeof key) == 0 &&
             item_load(db, key, &r, NULL) == 0 &&
             has_other_content(r, now.size) && item_exists(db, key);
    }
    item_record_free(r);
    free(digits);
    return is;
}

void downloads_exclude(struct exclusion *x, struct profiledb *db,
                       const char *top, const char *list)
{
    struct buf rest;

    buf_init(&rest, SIZE_MAX / 2);
    for (; list != NULL && *list != '\0'; list += strlen(list) + 1) {
        const char *path = strchr(list, '/');

        if (db == NULL || path == list || !mounts_is_below(path, top) ||
            !is_edited(db, list, path)) {
            (void)buf_append(&rest, path, strlen(path) + 1);
        }
    }
    (void)buf_append(&rest, "", 1);
    exclusion_add_downloads(x, top, (const char *)buf_head(&rest));
    buf_close(&rest);
}
