/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/upgrade_private.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/rules/private_records.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/rules.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* "TOP//PATH" -> "TYPE WILDCARD PARENT_ID OWNER_ID OWNER_PREFIX ORIGIN",
 * without a blank between the first two. */
#define OLD_ENTRY "ignored entry "
/* "TOP//ID" -> "PATH//TEXT". PATH is empty if the directory had left. */
#define OLD_NESTED "nested patterns "
/* "ID OWNER_ID" -> "TOP_ID OWNER_PREFIX TOP//PATH" */
#define OLD_DIRECTORY "ignoring directory "
/* "GROUP\nTOP//moved_private PATH". These rows stay. */
#define FINDING "finding "
#define MOVED_FINDING "//moved_private "

struct private_conversion {
    struct profiledb *db;
    struct private_records *records;
    struct map *places;  /* directory id -> struct ignoring_directory */
    struct map *holding; /* the folders that held moved entries back */
};

/* A directory in which a pattern hid something. */
struct ignoring_directory {
    struct ignoring_directory *next;
    char *top, *path;
    size_t owner_prefix;
};

static char *join(const char *top, const char *path, size_t length)
{
    return length > 0 ? mem_printf("%s/%.*s", top, (int)length, path)
                      : mem_strdup(top);
}

/* Record the entry at the absolute `path`, which a pattern matched at `origin`
 * below `top`. Takes `path`. */
static void add_entry(struct private_conversion *v, char *path,
                      struct private_entry h, const char *top,
                      const char *origin, size_t owner_prefix)
{
    char *first = mem_join(top, origin);
    char *owner = join(top, origin, owner_prefix > 0 ? owner_prefix - 1 : 0);
    char *slash = strrchr(path, '/');

    h.ties = &(struct private_tie){.owner = owner,
                                   .inside = origin + owner_prefix,
                                   .origin =
                                       strcmp(first, path) != 0 ? first : NULL};
    h.name = slash + 1;
    *slash = '\0';
    (void)private_records_add(v->records, path, &h);
    free(owner);
    free(first);
    free(path);
}

/* The same for an entry whose pattern is unknown. */
static void add_unknown(struct private_conversion *v, char *path)
{
    struct private_tie unknown = {.origin = ""};
    char *slash = strrchr(path, '/');

    *slash = '\0';
    (void)private_records_add(v->records, path,
                              &(struct private_entry){.name = slash + 1,
                                                      .type = PRIVATE_EITHER,
                                                      .ties = &unknown});
    free(path);
}

/* ---- The old rows -------------------------------------------------------- */

static void convert_entry(void *conversion, const struct profiledb_row *row)
{
    const char *key = (const char *)row->key + strlen(OLD_ENTRY);
    const char *value = row->is_damaged ? "" : (const char *)row->value;
    const char *end = strstr(key, "//");
    char *top, *rest = NULL;
    size_t prefix = 0;

    if (end == NULL) {
        return;
    }
    top = mem_strndup(key, (size_t)(end - key));
    if (strlen(value) >= 2) {
        (void)strtoull(value + 2, &rest, 16);
        (void)strtoull(rest, &rest, 16);
        prefix = strtoul(rest, &rest, 10);
    }
    if (rest != NULL && *rest == ' ' && prefix < strlen(rest + 1)) {
        struct private_entry h = {.type = PRIVATE_EITHER,
                                  .is_wildcard = value[1] == 'w'};

        if (value[0] != 'a') {
            h.type = value[0] == 'd' ? PRIVATE_DIRECTORY : PRIVATE_FILE;
        }
        add_entry(conversion, mem_join(top, end + 2), h, top, rest + 1, prefix);
    } else {
        add_unknown(conversion, mem_join(top, end + 2));
    }
    free(top);
}

static void convert_nested(void *db, const struct profiledb_row *row)
{
    const char *key = (const char *)row->key + strlen(OLD_NESTED);
    const char *value = row->is_damaged ? "" : (const char *)row->value;
    const char *key_end = strstr(key, "//"), *end = strstr(value, "//");

    if (key_end != NULL && end != NULL && end > value) {
        char *path = mem_printf("%.*s/%.*s", (int)(key_end - key), key,
                                (int)(end - value), value);

        lastnested_store_text_of(db, path, end + 2,
                                 diskping_answers(path, DISKPING_SPIN_UP) ? path
                                                                          : "");
        free(path);
    }
}

static void read_place(void *conversion, const struct profiledb_row *row)
{
    struct private_conversion *v = conversion;
    const uint64_t id =
        strtoull((const char *)row->key + strlen(OLD_DIRECTORY), NULL, 16);
    const char *value = row->is_damaged ? "" : (const char *)row->value;
    char *rest;
    struct ignoring_directory place = {.next =
                                           map_get(v->places, &id, sizeof id)};
    const char *end;

    (void)strtoull(value, &rest, 16);
    place.owner_prefix = strtoul(rest, &rest, 10);
    end = *rest == ' ' ? strstr(rest, "//") : NULL;
    if (end != NULL && place.owner_prefix < strlen(end + 2)) {
        place.top = mem_strndup(rest + 1, (size_t)(end - rest - 1));
        place.path = mem_strdup(end + 2);
        (void)map_put(v->places, &id, sizeof id, mem_dup(&place, sizeof place));
    }
}

static void free_places(void *first)
{
    for (struct ignoring_directory *p = first, *next; p != NULL; p = next) {
        next = p->next;
        free(p->path);
        free(p->top);
        free(p);
    }
}

/* Returns the finding's folder, and sets `*path`; or NULL for another kind of
 * finding. free(). */
static char *read_finding(const struct profiledb_row *row, const char **path)
{
    const char *top = strchr((const char *)row->key, '\n');
    const char *end = top != NULL ? strstr(top, MOVED_FINDING) : NULL;

    if (end == NULL) {
        return NULL;
    }
    *path = end + strlen(MOVED_FINDING);
    return mem_strndup(top + 1, (size_t)(end - top - 1));
}

static void note_holding(void *folders, const struct profiledb_row *row)
{
    char *top = read_finding(row, &(const char *){NULL});

    if (top != NULL) {
        free(map_put_text(folders, top, top));
    }
}

/* If a folder's disk was missing, only its findings tell what it held back, and
 * there are at most ten. A damaged record holds back all that is unpublished in
 * its directory. */
static void convert_finding(void *conversion, const struct profiledb_row *row)
{
    const struct private_conversion *v = conversion;
    const char *path;
    char *top = read_finding(row, &path), *full, *slash;
    struct private_record *record;

    if (top == NULL) {
        return;
    }
    full = mem_join(top, path);
    slash = strrchr(full, '/');
    *slash = '\0';
    record = private_record_get(v->records->present, full);
    record->is_damaged |= map_get_text(record->entries, slash + 1) == NULL;
    free(full);
    free(top);
}

/* ---- The disks ----------------------------------------------------------- */

static DIR *open_directory(const char *path)
{
    return diskping_answers(path, DISKPING_SPIN_UP) ? opendir(path) : NULL;
}

static bool is_dots(const char *name)
{
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

static bool is_directory(DIR *list, const char *name)
{
    const int fd = openat(dirfd(list), name,
                          O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);

    fd_close(fd);
    return fd >= 0;
}

static bool is_always_published(void *arg, const char *path)
{
    (void)arg;
    (void)path;
    return true;
}

/* Record the entries of `directory` that were private at `place`. */
static void add_private(struct private_conversion *v, const char *directory,
                        const struct ignoring_directory *place,
                        struct rules *rules)
{
    DIR *list = open_directory(directory);
    const struct dirent *entry;

    while (list != NULL && (entry = readdir(list)) != NULL) {
        const bool is_folder = is_directory(list, entry->d_name);
        char *origin = mem_join(place->path, entry->d_name);

        if (!is_dots(entry->d_name) &&
            rules_ask_private(rules, origin, is_folder, false) ==
                LEFTOUT_IGNORED) {
            const struct private_entry h = {
                .type = is_folder ? PRIVATE_DIRECTORY : PRIVATE_FILE,
                .is_wildcard = true};

            add_entry(v, mem_join(directory, entry->d_name), h, place->top,
                      origin, place->owner_prefix);
        }
        free(origin);
    }
    if (list != NULL) {
        closedir(list);
    }
}

/* Convert the places of one directory, which is at `directory` now, or else
 * where it was. `folders` keeps the rules by their top. */
static void convert_places(struct private_conversion *v,
                           const struct ignoring_directory *p,
                           const char *directory, struct map *folders)
{
    for (; p != NULL; p = p->next) {
        char *former = mem_join(p->top, p->path);
        struct rules *rules = map_get_text(folders, p->top);

        if (rules == NULL && diskping_answers(p->top, DISKPING_SPIN_UP)) {
            rules = rules_load(
                p->top,
                &(struct rules_setup){.db = v->db,
                                      .keeps_kept = true,
                                      .is_published = is_always_published});
            (void)map_put_text(folders, p->top, rules);
        }
        if (rules != NULL) {
            add_private(v, directory != NULL ? directory : former, p, rules);
        }
        free(former);
    }
}

/* An entry that came from another folder had no row of its own. */
static void find_moved_in(struct private_conversion *v, const char *directory,
                          unsigned depth, struct map *folders)
{
    DIR *list = depth <= MANIFEST_DEPTH_MAX ? open_directory(directory) : NULL;
    const struct dirent *entry;
    uint64_t id;

    if (list == NULL) {
        return;
    }
    id = mounts_directory_id(dirfd(list), "");
    convert_places(v, map_get(v->places, &id, sizeof id), directory, folders);
    while ((entry = readdir(list)) != NULL) {
        if (!is_dots(entry->d_name) && is_directory(list, entry->d_name)) {
            char *below = mem_join(directory, entry->d_name);

            find_moved_in(v, below, depth + 1, folders);
            free(below);
        }
    }
    closedir(list);
}

static void free_rules(void *rules)
{
    rules_free(rules);
}

static void convert_directories(struct private_conversion *v)
{
    struct map *folders = map_new();
    const struct ignoring_directory *place;
    const char *top;
    size_t cursor = 0;

    while ((place = map_next(v->places, &cursor, NULL, NULL)) != NULL) {
        convert_places(v, place, NULL, folders);
    }
    for (cursor = 0;
         (top = map_next(v->holding, &cursor, NULL, NULL)) != NULL;) {
        find_moved_in(v, top, 0, folders);
    }
    map_free(folders, free_rules);
}

/* The next scan may be months away, and a move before it needs samples. */
static void store_records(const struct private_conversion *v)
{
    struct profiledb_batch *batch = profiledb_batch_new();
    struct private_record *record;
    size_t cursor = 0;

    while ((record = map_next(v->records->present, &cursor, NULL, NULL)) !=
           NULL) {
        DIR *list = open_directory(record->path);

        if (list != NULL) {
            private_record_sample(record, dirfd(list), true);
            closedir(list);
        }
        private_record_store(batch, v->records, record, record);
    }
    profiledb_submit(v->db, batch);
}

/* ---- The step ------------------------------------------------------------ */

static int visit(struct profiledb *db, const char *prefix,
                 profiledb_visit_cb cb, void *arg)
{
    return profiledb_each(db, PROFILEDB_META, prefix, strlen(prefix), cb, arg);
}

static int convert(struct private_conversion *v)
{
    if (visit(v->db, OLD_NESTED, convert_nested, v->db) < 0 ||
        private_records_load(v->db, NULL, &v->records) < 0 ||
        visit(v->db, OLD_ENTRY, convert_entry, v) < 0 ||
        visit(v->db, OLD_DIRECTORY, read_place, v) < 0 ||
        visit(v->db, FINDING, note_holding, v->holding) < 0) {
        return P2P_EIO;
    }
    convert_directories(v);
    if (visit(v->db, FINDING, convert_finding, v) < 0) {
        return P2P_EIO;
    }
    store_records(v);
    return 0;
}

int upgrade_private_convert(struct profile *p, struct err *e)
{
    static const char *const old_rows[] = {OLD_ENTRY, OLD_NESTED, OLD_DIRECTORY,
                                           "folder sample "};
    struct private_conversion v = {
        .db = profile_db(p), .places = map_new(), .holding = map_new()};
    const int rv = convert(&v);

    for (size_t i = 0; rv == 0 && i < sizeof old_rows / sizeof *old_rows; i++) {
        profiledb_delete_prefix(v.db, PROFILEDB_META, old_rows[i],
                                strlen(old_rows[i]));
    }
    map_free(v.holding, free);
    map_free(v.places, free_places);
    private_records_free(v.records);
    return rv < 0 ? upgrade_step_unreadable(v.db, e) : 0;
}
