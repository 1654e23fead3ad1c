/* SPDX-License-Identifier: MIT */
/* Findings are keys with empty values in the table `meta`: "decay GOOD BAD",
 * "decay GOOD INODE/CTIME/MTIME" and "decay bad BAD". */
#include "config.h"

#include "engine/local/index/bitrot.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/profiledb.h"
#include "util/hex.h"
#include "util/mem.h"

enum { ROOT = 32 };

static char *key_of(const uint8_t good[ROOT], const char *evidence)
{
    char hex[2 * ROOT + 1];

    hex_encode(good, ROOT, hex);
    return mem_printf("decay %s %s", hex, evidence);
}

static char *root_key(const uint8_t good[ROOT], const uint8_t bad[ROOT])
{
    char hex[2 * ROOT + 1];

    hex_encode(bad, ROOT, hex);
    return key_of(good, hex);
}

static char *file_key(const uint8_t good[ROOT], const struct index_stamp *file)
{
    char *evidence = mem_printf("%" PRIu64 "/%" PRId64 "/%" PRId64,
                                file->ctime_ns != 0 ? file->inode : 0,
                                file->ctime_ns, file->mtime_ns);
    char *key = key_of(good, evidence);

    free(evidence);
    return key;
}

static char *bad_key(const uint8_t bad[ROOT])
{
    char hex[2 * ROOT + 1];

    hex_encode(bad, ROOT, hex);
    return mem_printf("decay bad %s", hex);
}

/* put() and has() free `key`. */
static void put(struct profiledb *db, char *key, bool is_true)
{
    if (is_true) {
        profiledb_put(db, PROFILEDB_META, key, strlen(key), "", 0);
    } else {
        profiledb_delete(db, PROFILEDB_META, key, strlen(key));
    }
    free(key);
}

static bool has(struct profiledb *db, char *key)
{
    int rv = profiledb_get(db, PROFILEDB_META, key, strlen(key), NULL, NULL);

    free(key);
    return rv == 0;
}

void bitrot_note_root(struct profiledb *db, const uint8_t good[32],
                      const uint8_t bad[32])
{
    put(db, root_key(good, bad), true);
    put(db, bad_key(bad), true);
}

bool bitrot_is_bad(struct profiledb *db, const uint8_t root[32])
{
    return has(db, bad_key(root));
}

void bitrot_accept(struct profiledb *db, const uint8_t root[32])
{
    put(db, bad_key(root), false);
}

bool bitrot_has_root(struct profiledb *db, const uint8_t good[32],
                     const uint8_t bad[32])
{
    return has(db, root_key(good, bad));
}

void bitrot_note_file(struct profiledb *db, const uint8_t good[32],
                      const struct index_stamp *file, bool is_decayed)
{
    put(db, file_key(good, file), is_decayed);
}

bool bitrot_has_file(struct profiledb *db, const uint8_t good[32],
                     const struct index_stamp *file)
{
    return has(db, file_key(good, file));
}

static void on_finding(void *has_any, const struct profiledb_row *row)
{
    (void)row;
    *(bool *)has_any = true;
}

bool bitrot_has_any(struct profiledb *db, const uint8_t good[32])
{
    char *prefix = good != NULL ? key_of(good, "") : mem_strdup("decay ");
    bool has_any = false;

    (void)profiledb_each(db, PROFILEDB_META, prefix, strlen(prefix), on_finding,
                         &has_any);
    free(prefix);
    return has_any;
}
