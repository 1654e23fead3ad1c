/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldrecords.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/state/limits.h"
#include "engine/group/catalog/visit.h"
#include "engine/group/history/groupnote.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/store/place.h"
#include "engine/local/store/serials.h"
#include "engine/sync/mirror/mirrorlist.h"
#include "trust/lines.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { OLD_FILE_MAX = 128 << 20 /* three lines for each of 100,000 serials */ };

struct old_reader {
    struct profiledb *db;
    oldrecords_done_cb done;
    void *arg;
};

struct old_file {
    struct profiledb *db;
    const char *key; /* its directory below groups/ */
    char *text;      /* "" if it is unreadable */
    json_t *json;    /* or NULL */
};

/* ---- Of the profile: each returns whether all was understood ------------ */

static bool has_element(const json_t *array, const json_t *element)
{
    for (size_t i = 0; i < json_array_size(array); i++) {
        if (json_equal(json_array_get(array, i), element)) {
            return true;
        }
    }
    return false;
}

/* Of two rules about the same the later one counts. */
static bool import_limits(const struct old_file *f)
{
    json_t *kept = jsonrow_get(f->db, PROFILEDB_LIMITS, LIMITS_KEY, NULL);
    json_t *rule;
    size_t i;

    json_array_foreach(kept, i, rule)
    {
        if (has_element(f->json, rule)) {
            continue; /* an interrupted upgrade has imported it */
        }
        if (json_integer_value(json_object_get(rule, "priority")) > 0 ||
            !text_equal(json_string_value(json_object_get(rule, "limit")),
                        "none")) {
            json_array_append(f->json, rule);
        }
    }
    json_decref(kept);
    if (json_is_array(f->json)) {
        jsonrow_put(f->db, PROFILEDB_LIMITS, LIMITS_KEY, json_incref(f->json));
    }
    return json_is_array(f->json);
}

void oldrecords_add_served(struct profiledb *db,
                           const struct mirrorlist_entry *entry)
{
    if (!mirrorlist_has(db, entry)) {
        char *prefix = place_served_prefix(entry->group, entry->directory);

        mirrorlist_put(db, entry);
        place_served_store(db, prefix, "", PLACE_UNSEEN);
        free(prefix);
    }
}

static bool import_served(const struct old_file *f)
{
    bool is_whole = json_is_array(f->json);
    json_t *one;
    size_t i;

    json_array_foreach(f->json, i, one)
    {
        struct mirrorlist_entry entry = {.keeps_litter = true}; /* as 0.1 did */

        if (json_unpack(one, "{s:s,s:s,s:s}", "user_id", &entry.user_id,
                        "group", &entry.group, "directory",
                        &entry.directory) < 0 ||
            entry.directory[0] != '/') {
            is_whole = false;
        } else {
            oldrecords_add_served(f->db, &entry);
        }
    }
    return is_whole;
}

/* It was never synced, so a broken one is no news. */
static bool import_diary(const struct old_file *f)
{
    json_t *kept = jsonrow_get(f->db, PROFILEDB_META, DIARY_KEY, NULL);

    if (kept == NULL && f->json != NULL) {
        jsonrow_put(f->db, PROFILEDB_META, DIARY_KEY, json_incref(f->json));
    }
    json_decref(kept);
    return true;
}

/* ---- Of a group, or of a user ------------------------------------------- */

static bool import_notes(const struct old_file *f)
{
    int rv;
    json_t *kept = jsonrow_get(f->db, PROFILEDB_NOTES, f->key, &rv);
    json_t *notes = json_object();
    bool is_whole = json_is_object(f->json);

    json_object_update(notes, f->json);
    json_object_update_recursive(notes, kept);
    if (strchr(f->key, '/') != NULL && /* else its keys are names of groups */
        (!is_whole || (rv < 0 && rv != P2P_ENOENT))) {
        json_object_set_new(notes, GROUPNOTE_DAMAGED, json_true());
    }
    jsonrow_put(f->db, PROFILEDB_NOTES, f->key, notes);
    json_decref(kept);
    return is_whole;
}

/* "+SERIAL BY NAME", with "-" when it was withdrawn, "!" when it is gone. */
static bool import_serial(struct serials *s, char *line)
{
    struct listing l = {.serial = 0};
    const char *number = strsep(&line, " "), *by = strsep(&line, " ");

    if (line == NULL || number[0] == '\0' || strchr("+-!", number[0]) == NULL ||
        !lines_number(number + 1, INT64_MAX, &l.serial)) {
        return false;
    }
    snprintf(l.by, sizeof l.by, "%s", by);
    snprintf(l.name, sizeof l.name, "%s", line);
    serials_note(s, &l, number[0] == '-');
    serials_set_gone(s, &l, number[0] == '!');
    return true;
}

/* A last line without its end is left by a crash. */
static bool import_serials(const struct old_file *f)
{
    struct serials *s = serials_open(f->db, f->key);
    char *rest = f->text, *line;
    bool is_whole = true;

    while ((line = strsep(&rest, "\n")) != NULL && rest != NULL) {
        is_whole = import_serial(s, line) && is_whole;
    }
    serials_free(s);
    return is_whole;
}

static bool import_visit(const struct old_file *f)
{
    struct visit *v = visit_open(f->db, f->key);
    int64_t time = json_integer_value(json_object_get(f->json, "time"));
    const char *hash;
    json_t *is_seen;

    json_object_foreach(json_object_get(f->json, "files"), hash, is_seen)
    {
        if (visit_mark(v, hash) != VISIT_SEEN) {
            visit_set_mark(v, hash,
                           json_is_true(is_seen) ? VISIT_SEEN : VISIT_NOTED);
        }
    }
    if (time > visit_time(v)) {
        visit_set_time(v, time);
    }
    visit_save(v, NULL);
    visit_free(v);
    return json_is_object(f->json) || f->text[0] == '\0'; /* 0.1 did not sync */
}

/* ---- Finding them ------------------------------------------------------- */

static void import(const struct old_reader *r, const char *key,
                   const char *name, bool (*take)(const struct old_file *f))
{
    const char *top = profiledb_dir(r->db);
    char *path = key[0] == '\0' ? mem_printf("%s/%s", top, name)
                                : mem_printf("%s/groups/%s/%s", top, key, name);
    uint8_t *data = NULL;
    int rv = fd_read_file(path, OLD_FILE_MAX, &data, NULL);

    if (rv != P2P_ENOENT) {
        struct old_file f = {r->db, key,
                             rv == 0 ? (char *)data : mem_strdup(""), NULL};
        bool is_whole;

        f.json = json_loads(f.text, 0, NULL);
        is_whole = take(&f);
        r->done(r->arg, path,
                rv < 0     ? _(err_file_text(rv))
                : is_whole ? NULL
                           : _("it is damaged"));
        json_decref(f.json);
        free(f.text);
    }
    free(path);
}

/* `prefix` is "" or "USER_ID/". */
static void each_id(const struct old_reader *r, const char *prefix,
                    void (*visit)(const struct old_reader *r, const char *key))
{
    char *path = mem_printf("%s/groups/%s", profiledb_dir(r->db), prefix);
    DIR *dir = opendir(path);
    const struct dirent *entry;

    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        char *key = mem_printf("%s%s", prefix, entry->d_name);

        if (lines_is_hex(entry->d_name, CARD_ID_SIZE - 1)) {
            visit(r, key);
        }
        free(key);
    }
    if (dir != NULL) {
        closedir(dir);
    }
    free(path);
}

static void import_group(const struct old_reader *r, const char *key)
{
    import(r, key, "notes", import_notes);
    import(r, key, "serials", import_serials);
    import(r, key, "visit", import_visit);
}

static void import_user(const struct old_reader *r, const char *key)
{
    char *prefix = mem_printf("%s/", key);

    import(r, key, "notes", import_notes);
    each_id(r, prefix, import_group);
    free(prefix);
}

void oldrecords_import(struct profiledb *db, oldrecords_done_cb done, void *arg)
{
    const struct old_reader r = {db, done, arg};

    import(&r, "", "limits", import_limits);
    import(&r, "", "served", import_served);
    import(&r, "", "diary", import_diary);
    each_id(&r, "", import_user);
}
