/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/list/storedlist.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_store.h"
#include "engine/local/index/dbfile.h"
#include "engine/local/profile/groupfile.h"
#include "engine/local/profile/identity.h"
#include "msgq/rows.h"
#include "trust/history.h"
#include "util/fd.h"
#include "util/mem.h"

enum { ACCOUNT_MAX = 1024 * 1024 /* bytes of the file */ };

struct storedlist {
    const char *state_dir, *group;
    char user[CARD_ID_SIZE];
    uint8_t prefix[CATALOG_STORE_PREFIX];
    struct rows *rows;
};

/* Returns false when nobody is logged in. */
static bool read_user(struct storedlist *s)
{
    char *path = mem_join(s->state_dir, "account");
    struct identity *i = NULL;
    uint8_t *text = NULL;

    if (fd_read_file(path, ACCOUNT_MAX, &text, NULL) == 0) {
        i = identity_read((char *)text);
    }
    if (i != NULL && i->key_count > 0 && i->count > 0) {
        memcpy(s->user, i->deposits->card.id, sizeof s->user);
    }
    identity_free(i);
    mem_free_secret((char *)text);
    free(path);
    return s->user[0] != '\0';
}

static bool add_file(void *arg, const struct profiledb_row *stored)
{
    struct storedlist *s = arg;
    struct catalog_row row;

    if (stored->key_size < sizeof s->prefix ||
        memcmp(stored->key, s->prefix, sizeof s->prefix) != 0) {
        return false;
    }
    if (!stored->is_damaged &&
        catalog_store_decode(stored->value, stored->size, &row) &&
        row.check != CATALOG_FORGED) {
        ((struct row_file *)rows_add(s->rows))->name =
            mem_strdup(row.file.listing.name);
    }
    return true;
}

static void add_files(struct storedlist *s, const char *group_id)
{
    char *path = mem_join(s->state_dir, "profile.db");
    char *key = mem_join(s->user, group_id);
    struct dbfile *db = NULL;

    catalog_store_prefix(key, s->prefix);
    if (dbfile_open_snapshot(path, &db) == 0) {
        (void)dbfile_read(db, PROFILEDB_CATALOGS, s->prefix, sizeof s->prefix,
                          false, add_file, s);
    }
    dbfile_close(db);
    free(key);
    free(path);
}

static void read_group(struct storedlist *s, const char *dir)
{
    struct history *h =
        groupfile_load_history(dir, false, &(struct groupfile_check){0});
    const struct roster *r = h->roster;
    const struct roster_member *me = roster_find(r, s->user);

    if (me != NULL && !r->is_deleted && s->group == NULL) {
        *(struct row_group *)rows_add(s->rows) = (struct row_group){
            .name = mem_strdup(r->name), .role = GROUP_READER};
    } else if (me != NULL && !r->is_deleted && strcmp(r->name, s->group) == 0) {
        add_files(s, strrchr(dir, '/') + 1);
    }
    history_free(h);
}

void storedlist_read(const char *state_dir, const char *group, struct rows *out)
{
    struct storedlist s = {.state_dir = state_dir, .group = group, .rows = out};
    const struct dirent *entry;
    char *top;
    DIR *groups;

    rows_init(out, group != NULL ? ROWS_FILES : ROWS_GROUPS);
    if (!read_user(&s)) {
        return;
    }
    top = mem_printf("%s/groups/%s", state_dir, s.user);
    groups = opendir(top);
    while (groups != NULL && (entry = readdir(groups)) != NULL) {
        char *dir = mem_join(top, entry->d_name);

        if (entry->d_name[0] != '.') {
            read_group(&s, dir);
        }
        free(dir);
    }
    if (groups != NULL) {
        closedir(groups);
    }
    free(top);
}
