/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tests/fuzz/rpc_old.h"

#include <sqlite3.h>
#include <string.h>
#include <unistd.h>

#include "tests/fuzz/fuzz.h"
#include "tracker/upgrade/olddb.h"
#include "util/mem.h"

/* The columns of 81ff322 that are read. */
static const char tables[] =
    "PRAGMA user_version = 2; BEGIN;"
    "CREATE TABLE users (id, name, password);"
    "CREATE TABLE groups (id, name, owner_id);"
    "CREATE TABLE members (group_id, user_id, role);"
    "CREATE TABLE requests (group_id, user_id, message);"
    "CREATE TABLE items (group_id, name, hash);"
    "INSERT INTO users VALUES ('u0', '" OLD_AWAITED "', 'secret'),"
    "('u1', 'user1', 'one'), ('u2', 'user2', 'two'), ('u3', 'user3', '');"
    "INSERT INTO groups VALUES ('g1', 'lab', 'u3'), ('g2', 'den', 'u3');"
    "INSERT INTO members VALUES ('g1', 'u3', 6), ('g1', 'u2', 5),"
    "('g1', 'u0', 4), ('g2', 'u3', 6), ('g2', 'u0', 3);"
    "INSERT INTO requests VALUES ('g1', 'u1', 'hello');"
    "INSERT INTO items VALUES ('g2', 'i', 'bb'); COMMIT";

static sqlite3 *last_opened;
static bool has_seen_password;

// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
bool __wrap_password_fits(const char *password, const char *hash);
bool __wrap_password_fits(const char *password, const char *hash)
{
    bool fits = strcmp(password, hash) == 0;

    has_seen_password |= fits;
    return fits;
}

static int on_open(sqlite3 *db, char **error, const sqlite3_api_routines *api)
{
    (void)error;
    (void)api;
    last_opened = db;
    return SQLITE_OK;
}

static void run(const char *sql)
{
    REQUIRE(sqlite3_exec(last_opened, sql, NULL, NULL, NULL) == SQLITE_OK);
}

/* Each input runs in a transaction that is rolled back, so the files are not
 * written again, and need no names. */
struct olddb *old_open(const char *user3, const char *user2, const char *user1,
                       const char *lab)
{
    static const char *const files[] = {OLDDB_FILE, "before-0.1.db", "lock"};
    const char *top = getenv("TMPDIR");
    char *dir = mem_printf("%s/p2p-fuzz.XXXXXX", top != NULL ? top : "/tmp");
    struct olddb *o = NULL;
    sqlite3 *db = NULL;
    char *path;

    REQUIRE(mkdtemp(dir) != NULL);
    path = mem_printf("%s/tracker.db", dir);
    sqlite3_auto_extension((void (*)(void))on_open);
    REQUIRE(sqlite3_open(path, &db) == SQLITE_OK);
    run(tables);
    sqlite3_close(db);
    free(path);
    REQUIRE(olddb_open(dir, &o, NULL) == 0 && o != NULL);
    run("PRAGMA journal_mode = MEMORY; PRAGMA locking_mode = EXCLUSIVE");
    REQUIRE(olddb_claim(o, "u3", user3, NULL) == 0);
    REQUIRE(olddb_claim(o, "u2", user2, NULL) == 0);
    REQUIRE(olddb_claim(o, "u1", user1, NULL) == 0);
    REQUIRE(olddb_claim(o, "g1", lab, NULL) == 0);
    run("BEGIN");
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        path = mem_printf("%s/%s", dir, files[i]);
        REQUIRE(unlink(path) == 0);
        free(path);
    }
    REQUIRE(rmdir(dir) == 0);
    free(dir);
    return o;
}

bool old_has_seen_password(void)
{
    return has_seen_password;
}

void old_undo(void)
{
    static int changes;

    has_seen_password = false;
    if (sqlite3_total_changes(last_opened) != changes) {
        run("ROLLBACK; BEGIN");
        changes = sqlite3_total_changes(last_opened);
    }
}
