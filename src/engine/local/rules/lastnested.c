/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/lastnested.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* Key prefix in PROFILEDB_META, with the group and the item's name. The
 * directory's id follows it. */
#define NESTED_PREFIX "nested patterns %s/%s/"

static void on_row(void *arg, const struct profiledb_row *row)
{
    struct lastnested *n = arg;

    if (!row->is_damaged && strstr((const char *)row->value, "//") != NULL) {
        char *value = mem_strdup((const char *)row->value);

        (void)map_put_text(n->stored, strrchr((const char *)row->key, '/') + 1,
                           value);
        (void)map_put(n->paths, value, (size_t)(strstr(value, "//") - value),
                      value);
    }
}

void lastnested_load(struct lastnested *n, struct profiledb *db,
                     const char *group, const char *name)
{
    char *prefix = mem_printf(NESTED_PREFIX, group, name);

    n->stored = map_new();
    n->paths = map_new();
    (void)profiledb_each(db, PROFILEDB_META, prefix, strlen(prefix), on_row, n);
    free(prefix);
}

void lastnested_close(struct lastnested *n)
{
    map_free(n->stored, free);
    map_free(n->seen, free);
    map_free(n->paths, NULL);
}

const char *lastnested_recall(void *arg, const char *top, const char *directory,
                              const char *text)
{
    struct lastnested *n = arg;
    struct stat status = {0};
    char *path, *id;
    uint64_t number;

    if (text == NULL && (n->stored == NULL || map_count(n->stored) == 0)) {
        return NULL;
    }
    path = mem_join(top, directory);
    number = mounts_directory_id(AT_FDCWD, path);
    if (number == 0 && lstat(path, &status) == 0) { /* no birth time */
        number = status.st_ino;
    }
    id = mem_printf("%" PRIx64, number);
    if (text == NULL) {
        text = map_get_text(n->stored, id);
        text = text != NULL ? text : map_get_text(n->paths, directory);
        text = text != NULL ? strstr(text, "//") + 2 : NULL;
    }
    if (text != NULL && number != 0) {
        n->seen = n->seen != NULL ? n->seen : map_new();
        free(map_put_text(n->seen, id, mem_printf("%s//%s", directory, text)));
    }
    free(id);
    free(path);
    return text;
}

static void put(struct profiledb *db, const char *prefix, const char *id,
                const char *value)
{
    metarow_set(db, mem_printf("%s%s", prefix, id), value);
}

/* If the directory is gone, remove the path from its row, so that a new
 * directory of the same name does not get its patterns. They stay stored under
 * its id, since it may come back. */
static void detach_if_gone(struct profiledb *db, const char *prefix,
                           const char *id, const char *top, const char *value)
{
    const char *rest = strstr(value, "//");
    char *path = mem_printf("%s/%.*s", top, (int)(rest - value), value);

    if (rest > value && access(path, F_OK) < 0 && access(top, F_OK) == 0) {
        put(db, prefix, id, rest);
    }
    free(path);
}

void lastnested_store(const struct lastnested *n, struct profiledb *db,
                      const char *group, const char *name, const char *top,
                      bool forgets)
{
    const struct map *maps[] = {n->stored, n->seen};
    char *prefix = mem_printf(NESTED_PREFIX, group, name);

    if (forgets) {
        profiledb_delete_prefix(db, PROFILEDB_META, prefix, strlen(prefix));
    }
    for (size_t i = 0; i < 2; i++) {
        size_t cursor = 0, size;
        const char *value;
        const void *key;

        while (maps[i] != NULL &&
               (value = map_next(maps[i], &cursor, &key, &size)) != NULL) {
            char *id = mem_strndup(key, size);

            if (maps[i] == n->stored) {
                detach_if_gone(db, prefix, id, top, value);
            } else if (n->stored == NULL ||
                       !text_equal(value, map_get_text(n->stored, id))) {
                put(db, prefix, id, value);
            }
            free(id);
        }
    }
    free(prefix);
}
