/* SPDX-License-Identifier: MIT */
/* An old row has the group id, `by`, the bin's path, the copy's directory and
 * the time. Then, for each file, come its `kept_ms` and a packed plan step,
 * whose `stays` holds its enum proof_keep. */
#include "config.h"

#include "engine/upgrade/oldtrash.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash_proof.h"
#include "engine/local/update/planfile.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

enum { OLD_PREFIX = 17, OLD_KEY = OLD_PREFIX + SHA256_SIZE };

/* The count of archived files that a setting had deleted. */
static const char loss_key[] = "archive loss";

struct bin_conversion {
    struct profiledb *db;
    bool has_read_error;
};

/* `revert --exact` gave the first root to a file that no version has, and the
 * repair of an original gave the second. */
static bool has_published_root(const struct planfile *f)
{
    static const uint8_t stray[SHA256_SIZE] = "never published";
    static const uint8_t none[SHA256_SIZE];

    return memcmp(f->root, stray, sizeof stray) != 0 &&
           (f->size == 0 || memcmp(f->root, none, sizeof none) != 0);
}

static void add_entry(struct trash_proof *p, const struct plan_step *s,
                      int64_t kept_ms)
{
    struct proof_entry entry = {
        .path = mem_strdup(s->old.path),
        .link = mem_strdup(s->old.link),
        .size = s->old.size,
        .match = s->old.stamp.inode != 0 ? PROOF_MATCHES : PROOF_UNCHECKED,
        .mtime_ns = s->old.stamp.mtime_ns,
        .keep = (enum proof_keep)s->stays,
        .kept_ms = kept_ms};

    memcpy(entry.root, s->old.root, sizeof entry.root);
    trash_proof_add(p, &entry);
    free(entry.path);
    free(entry.link);
}

static struct trash_proof *parse(struct unpack u, const char *home)
{
    struct trash_proof *p = trash_proof_new(&(struct trash_proof){0});
    struct plan_step s;

    p->group_id = mem_strdup(unpack_text(&u));
    p->by = mem_strdup(unpack_text(&u));
    p->place = mem_strdup(unpack_text(&u));
    (void)unpack_text(&u); /* oldpaths.c has resolved only the bin's own row */
    p->home = mem_strdup(home);
    p->time_ms = (int64_t)unpack_number(&u);
    while (!u.has_failed) {
        const int64_t kept_ms = (int64_t)unpack_number(&u);

        if (planfile_unpack(&u, &s) && s.old.path != NULL &&
            !s.old.is_directory && has_published_root(&s.old)) {
            add_entry(p, &s, kept_ms);
        }
    }
    return p;
}

/* Release 0.7 left all files undecided, also in a copy without --keep. */
static void settle_undecided(struct profiledb *db, struct trash_proof *p,
                             const char *name)
{
    uint8_t copy[INDEX_HASH];
    char *file_name = trash_proof_find_copy(p, name, copy);
    const bool keeps = file_name != NULL && kept_choice(db, copy) == KEEP_ON;
    struct proof_entry *entry;

    for (size_t at = 0;
         (entry = map_next(p->entries, &at, NULL, NULL)) != NULL;) {
        if (entry->keep == PROOF_KEEP_UNDECIDED && !keeps) {
            entry->keep = PROOF_KEEP_NO;
        }
    }
    free(file_name);
}

static void make_old_key(const char *group, const char *name,
                         const struct profiledb_row *bin, uint8_t out[OLD_KEY])
{
    char *item = mem_join(group, name);

    out[0] = 't';
    sha256_digest(item, strlen(item), out + 1);
    sha256_digest(bin->key, bin->key_size, out + OLD_PREFIX);
    free(item);
}

static void convert_bin(void *conversion, const struct profiledb_row *bin)
{
    struct bin_conversion *c = conversion;
    struct unpack u = {bin->value, bin->is_damaged ? 0 : bin->size, false};
    const char *home = unpack_text(&u), *group = unpack_text(&u);
    const char *name = unpack_text(&u);
    uint8_t key[OLD_KEY], *value = NULL;
    size_t size = 0;
    int rv;

    if (home == NULL || group == NULL || name == NULL) {
        return;
    }
    make_old_key(group, name, bin, key);
    rv = profiledb_get(c->db, PROFILEDB_COPIES, key, OLD_KEY, &value, &size);
    c->has_read_error |= rv == P2P_EIO;
    if (rv == 0) {
        struct trash_proof *p =
            parse((struct unpack){value, size, false}, home);

        if (map_count(p->entries) > 0) {
            settle_undecided(c->db, p, name);
            trash_proof_save(c->db, group, name, p);
        }
        profiledb_delete(c->db, PROFILEDB_COPIES, key, OLD_KEY);
        trash_proof_free(p);
    }
    free(value);
}

int oldtrash_convert(struct profile *p, struct err *e)
{
    struct bin_conversion c = {.db = profile_db(p)};
    const int rv =
        profiledb_each(c.db, PROFILEDB_TRASH, NULL, 0, convert_bin, &c);

    if (rv < 0 || c.has_read_error) {
        return upgrade_step_unreadable(c.db, e);
    }
    if (profiledb_get(c.db, PROFILEDB_META, loss_key, strlen(loss_key), NULL,
                      NULL) == 0) {
        profiledb_delete(c.db, PROFILEDB_META, loss_key, strlen(loss_key));
    }
    return 0;
}
