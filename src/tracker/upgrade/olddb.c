/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/upgrade/olddb.h"

#include <errno.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "tracker/state/registry.h"
#include "tracker/store/dbformat.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/twin.h"

#define KEPT_FILE "before-0.1.db"

enum { OLD_VERSION = 2 /* the last schema before release 0.1 */ };

struct olddb {
    sqlite3 *db;
    struct map *told; /* old ids of groups */
    bool is_new;
};

/* Runs in the old database. Keys, tokens and certificates stay behind. */
static const char extract[] =
    "PRAGMA journal_mode = DELETE; ATTACH %Q AS new;"
    "PRAGMA new.journal_mode = MEMORY; PRAGMA new.synchronous = FULL; BEGIN;"
    "CREATE TABLE new.users AS SELECT id, name, twin(name) AS twin, password "
    "FROM main.users;"
    "CREATE TABLE new.groups AS SELECT id, name, twin(name) AS twin, owner_id "
    "FROM main.groups;"
    "CREATE TABLE new.places AS SELECT group_id, user_id, CASE role WHEN 3 "
    "THEN 'reader' WHEN 4 THEN 'member' WHEN 5 THEN 'admin' ELSE 'owner' END "
    "AS role, '' AS message FROM members WHERE role BETWEEN 3 AND 6 UNION ALL "
    "SELECT group_id, user_id, 'pending', message FROM requests;"
    "CREATE TABLE new.items AS SELECT group_id, name, hash FROM main.items;"
    "CREATE INDEX new.group_items ON items (group_id);"
    "CREATE TABLE new.claims (old_id TEXT, new_id TEXT, "
    "UNIQUE (old_id, new_id));"
    "CREATE INDEX new.user_ids ON users (id);"
    "CREATE INDEX new.user_twins ON users (twin);"
    "CREATE INDEX new.group_ids ON groups (id);"
    "CREATE INDEX new.group_twins ON groups (twin);"
    "CREATE INDEX new.user_places ON places (user_id);"
    "CREATE INDEX new.group_places ON places (group_id); COMMIT";

static void sql_twin(sqlite3_context *context, int count, sqlite3_value **value)
{
    const char *name = (const char *)sqlite3_value_text(value[0]);

    (void)count;
    sqlite3_result_text(context, twin_of(name != NULL ? name : ""), -1, free);
}

/* SQLite calls a full disk an I/O error, unless a plain write finds it. */
static int explain_failure(sqlite3 *db, const char *path, struct err *e)
{
    if (err_is_no_room(err_from_errno(sqlite3_system_errno(db)))) {
        return err_set(e, P2P_ENOSPC, "%s: the disk is full", path);
    }
    return err_set(e, P2P_EIO, "%s: %s", path, sqlite3_errmsg(db));
}

static int open_file(const char *path, const char *sql, sqlite3 **db,
                     struct err *e)
{
    if (sqlite3_open(path, db) != SQLITE_OK ||
        sqlite3_busy_timeout(*db, 1000) != SQLITE_OK ||
        sqlite3_create_function(*db, "twin", 1,
                                SQLITE_UTF8 | SQLITE_DETERMINISTIC, NULL,
                                sql_twin, NULL, NULL) != SQLITE_OK ||
        sqlite3_exec(*db, sql, NULL, NULL, NULL) != SQLITE_OK) {
        return explain_failure(*db, path, e);
    }
    return 0;
}

/* Until the rename, which comes last, each start begins anew. */
static int set_aside(const char *dir, const char *old, const char *path,
                     struct err *e)
{
    char *kept = mem_printf("%s/" KEPT_FILE, dir);
    char *sql = sqlite3_mprintf(extract, path);
    sqlite3 *db = NULL;
    int rv = fd_replace_file(path, "", 0, 0600);

    rv = rv < 0 ? err_set(e, rv, "cannot write %s: %s", path, err_text(rv))
                : open_file(old, sql, &db, e);
    sqlite3_close(db);
    if (rv == 0 && (rename(old, kept) != 0 || fd_sync_dir(dir) < 0)) {
        rv = err_set_errno(e, errno, "cannot write %s", kept);
    }
    if (rv == 0) {
        log_info("upgrade",
                 "the database of the version before 0.1 is kept as %s. Its "
                 "accounts and groups return as their people log in",
                 kept);
    }
    sqlite3_free(sql);
    free(kept);
    return rv;
}

static bool is_old(const char *path)
{
    int64_t version = dbformat_peek(path);

    return version > 0 && version <= OLD_VERSION;
}

int olddb_open(const char *dir, struct olddb **out, struct err *e)
{
    char *old = mem_printf("%s/tracker.db", dir);
    char *path = mem_printf("%s/" OLDDB_FILE, dir);
    char *lock_path = mem_printf("%s/lock", dir);
    int lock = fd_lock_file(lock_path); /* store_open() reports a failure */
    bool is_new = lock >= 0 && is_old(old);
    int rv = is_new ? set_aside(dir, old, path, e) : 0;

    *out = NULL;
    if (rv == 0 && lock >= 0 && access(path, F_OK) == 0) {
        *out = mem_calloc(1, sizeof **out);
        (*out)->told = map_new();
        (*out)->is_new = is_new;
        rv = open_file(path,
                       "PRAGMA synchronous = EXTRA; PRAGMA secure_delete = ON;"
                       "SELECT count(*) FROM claims",
                       &(*out)->db, e);
    }
    fd_close(lock);
    free(lock_path);
    free(path);
    free(old);
    return rv;
}

bool olddb_is_new(const struct olddb *o)
{
    return o != NULL && o->is_new;
}

void olddb_close(struct olddb *o)
{
    if (o != NULL) {
        sqlite3_close(o->db);
        map_free(o->told, NULL);
        free(o);
    }
}

/* ---- Queries ------------------------------------------------------------- */

/* `a` and `b` are ?1 and ?2, or NULL. */
static json_t *query(struct olddb *o, const char *sql, const char *a,
                     const char *b)
{
    json_t *rows = json_array();
    sqlite3_stmt *q = NULL;
    int rv = SQLITE_DONE;

    if (o != NULL &&
        (rv = sqlite3_prepare_v2(o->db, sql, -1, &q, NULL)) == SQLITE_OK) {
        sqlite3_bind_text(q, 1, a, -1, SQLITE_STATIC);
        if (b != NULL) {
            sqlite3_bind_text(q, 2, b, -1, SQLITE_STATIC);
        }
        while ((rv = sqlite3_step(q)) == SQLITE_ROW) {
            json_t *row = json_object();

            for (int i = 0; i < sqlite3_column_count(q); i++) {
                json_object_set_new(
                    row, sqlite3_column_name(q, i),
                    json_string((const char *)sqlite3_column_text(q, i)));
            }
            json_array_append_new(rows, row);
        }
    }
    if (rv != SQLITE_DONE) {
        log_error("upgrade", OLDDB_FILE ": %s", sqlite3_errmsg(o->db));
        json_decref(rows);
        rows = NULL;
    }
    sqlite3_finalize(q);
    return rows;
}

/* "" for what is not there. */
static const char *cell(const json_t *rows, size_t n, const char *column)
{
    const char *text =
        json_string_value(json_object_get(json_array_get(rows, n), column));

    return text != NULL ? text : "";
}

static int fail(struct err *e)
{
    return err_set(e, P2P_EIO, "the tracker cannot use its " OLDDB_FILE);
}

static json_t *claims_of(struct olddb *o, const char *old_id)
{
    return query(o, "SELECT new_id FROM claims WHERE old_id = ?1", old_id,
                 NULL);
}

/* Is `id` among its claims? Or one that the operator has deleted since? */
static bool is_released(struct olddb *o, const struct registry *r,
                        const char *old_id, const char *id)
{
    json_t *claims = claims_of(o, old_id);
    bool is_found = false;

    for (size_t n = 0; n < json_array_size(claims); n++) {
        is_found |= text_equal(cell(claims, n, "new_id"), id) ||
                    registry_ban(r, cell(claims, n, "new_id")) != NULL;
    }
    json_decref(claims);
    return is_found;
}

/* Attempts that came to nothing do not pile up. */
int olddb_claim(struct olddb *o, const char *old_id, const char *new_id,
                struct err *e)
{
    json_t *done = query(o, "INSERT OR REPLACE INTO claims VALUES (?1, ?2)",
                         old_id, new_id);

    if (done == NULL) {
        return fail(e);
    }
    json_decref(done);
    json_decref(query(o,
                      "DELETE FROM claims WHERE rowid IN (SELECT rowid FROM "
                      "claims WHERE old_id = ?1 ORDER BY rowid DESC LIMIT -1 "
                      "OFFSET 16)",
                      old_id, NULL));
    return 0;
}

/* ---- Accounts ------------------------------------------------------------ */

json_t *olddb_awaited(struct olddb *o, const struct registry *r,
                      const char *name)
{
    json_t *rows = query(o,
                         "SELECT id, password FROM users WHERE twin = twin(?1) "
                         "ORDER BY name = ?1 DESC LIMIT 1",
                         name, NULL);

    if (registry_user_twin(r, name) != NULL ||
        is_released(o, r, cell(rows, 0, "id"), "")) {
        json_array_clear(rows);
    }
    return rows;
}

bool olddb_is_awaited(struct olddb *o, const struct registry *r,
                      const char *name)
{
    json_t *rows = olddb_awaited(o, r, name);
    bool is_awaited = *cell(rows, 0, "password") != '\0';

    json_decref(rows);
    return is_awaited;
}

int olddb_admit_user(struct olddb *o, const struct registry *r,
                     const char *name, const char *id, struct err *e)
{
    json_t *rows = olddb_awaited(o, r, name);
    int rv = rows == NULL ? fail(e) : 0;

    if (json_array_size(rows) > 0 &&
        !is_released(o, r, cell(rows, 0, "id"), id)) {
        rv = err_set(e, P2P_EEXIST, "the name is taken");
    }
    json_decref(rows);
    return rv;
}

/* The name counts too: a claim may give the id of anybody. */
bool olddb_predecessor(struct olddb *o, const struct record_user *u,
                       char old_id[RECORD_ID])
{
    json_t *rows = query(o,
                         "SELECT id FROM users JOIN claims ON old_id = id "
                         "WHERE twin = twin(?1) AND new_id = ?2",
                         u->name, u->id);

    snprintf(old_id, RECORD_ID, "%s", cell(rows, 0, "id"));
    json_decref(rows);
    return old_id[0] != '\0';
}

void olddb_drop_password(struct olddb *o, const char *old_user_id)
{
    json_decref(query(
        o, "UPDATE users SET password = '' WHERE id = ?1 AND password != ''",
        old_user_id, NULL));
}

/* ---- Groups -------------------------------------------------------------- */

const struct record_group *olddb_successor(struct olddb *o,
                                           const struct registry *r,
                                           const char *old_group_id)
{
    json_t *claims = claims_of(o, old_group_id);
    const struct record_group *g = NULL;

    for (size_t n = 0; g == NULL && n < json_array_size(claims); n++) {
        g = registry_group(r, cell(claims, n, "new_id"));
    }
    json_decref(claims);
    return g;
}

int olddb_admit_group(struct olddb *o, const struct registry *r,
                      const char *name, const char *id, const char *actor_id,
                      struct err *e)
{
    json_t *rows = query(o,
                         "SELECT id, owner_id FROM groups WHERE twin = "
                         "twin(?1) ORDER BY name = ?1 DESC LIMIT 1",
                         name, NULL);
    const char *old_id = cell(rows, 0, "id");
    char old_actor[RECORD_ID];
    int rv = rows == NULL ? fail(e) : 0;

    if (old_id[0] != '\0' && olddb_successor(o, r, old_id) == NULL &&
        !is_released(o, r, old_id, id)) {
        rv = olddb_predecessor(o, registry_user(r, actor_id), old_actor) &&
                     text_equal(old_actor, cell(rows, 0, "owner_id"))
                 ? olddb_claim(o, old_id, id, e)
                 : err_set(e, P2P_EEXIST, "there is a group of this name");
    }
    json_decref(rows);
    return rv;
}

json_t *olddb_groups(struct olddb *o, const char *old_user_id)
{
    return query(o,
                 "SELECT g.id AS old_group_id, g.name AS \"group\", u.name AS "
                 "owner, role, message FROM places JOIN groups g ON g.id = "
                 "group_id JOIN users u ON u.id = owner_id WHERE user_id = ?1 "
                 "ORDER BY g.name",
                 old_user_id, NULL);
}

json_t *olddb_members(struct olddb *o, const char *old_group_id)
{
    return query(o,
                 "SELECT name AS user, id AS old_user_id, role FROM places "
                 "JOIN users ON id = user_id WHERE group_id = ?1 ORDER BY name",
                 old_group_id, NULL);
}

json_t *olddb_items(struct olddb *o, const char *old_group_id)
{
    return query(o,
                 "SELECT name, hash FROM items WHERE group_id = ?1 ORDER BY "
                 "name LIMIT 100",
                 old_group_id, NULL);
}

bool olddb_is_news(struct olddb *o, const char *old_group_id)
{
    return o != NULL && map_put_text(o->told, old_group_id, o) == NULL;
}
