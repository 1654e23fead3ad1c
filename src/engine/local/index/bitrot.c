/* SPDX-License-Identifier: MIT */
/* Findings are keys with empty values in the table `meta`: "decay GOOD BAD",
 * "decay GOOD INODE/CTIME/MTIME" and "decay bad BAD". */
#include "config.h"

#include "engine/local/index/bitrot.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/metarow.h"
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

void bitrot_note_root(struct profiledb *db, const uint8_t good[32],
                      const uint8_t bad[32])
{
    metarow_set(db, root_key(good, bad), "");
    metarow_set(db, bad_key(bad), "");
}

bool bitrot_is_bad(struct profiledb *db, const uint8_t root[32])
{
    return metarow_has(db, bad_key(root));
}

void bitrot_accept(struct profiledb *db, const uint8_t root[32])
{
    metarow_set(db, bad_key(root), NULL);
}

bool bitrot_has_root(struct profiledb *db, const uint8_t good[32],
                     const uint8_t bad[32])
{
    return metarow_has(db, root_key(good, bad));
}

void bitrot_note_file(struct profiledb *db, const uint8_t good[32],
                      const struct index_stamp *file, bool is_decayed)
{
    metarow_set(db, file_key(good, file), is_decayed ? "" : NULL);
}

bool bitrot_has_file(struct profiledb *db, const uint8_t good[32],
                     const struct index_stamp *file)
{
    return metarow_has(db, file_key(good, file));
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
