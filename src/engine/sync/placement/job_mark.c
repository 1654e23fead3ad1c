/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "job GROUP_KEY BY PATH"   the --into directory that the copy at PATH was
 *                             made for; if `get` has made it, a NUL and "get"
 */
#include "config.h"

#include "engine/sync/placement/job_mark.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/profiledb.h"
#include "util/mem.h"

static char *make_key(struct job_copy copy)
{
    return mem_printf("job %s %s %s/%s", copy.group_key, copy.by,
                      copy.directory, copy.file_name);
}

void job_mark_store(struct profiledb *db, struct job_copy copy,
                    const char *into, bool is_of_get)
{
    char *key = make_key(copy), *value = mem_printf("%s%cget", into, '\0');

    profiledb_put(db, PROFILEDB_FOLLOWS, key, strlen(key), value,
                  strlen(into) + (is_of_get ? sizeof "get" : 0));
    free(value);
    free(key);
}

char *job_mark_find_into(struct profiledb *db, struct job_copy copy)
{
    char *key = make_key(copy), *into = NULL;
    uint8_t *stored = NULL;
    size_t size = 0;

    if (profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key), &stored,
                      &size) == 0 &&
        strlen((char *)stored) == size) {
        into = mem_strdup((char *)stored);
    }
    free(stored);
    free(key);
    return into;
}

bool job_mark_is_of_once(struct profiledb *db, struct job_copy copy)
{
    char *into = job_mark_find_into(db, copy);
    const bool is = into != NULL;

    free(into);
    return is;
}

bool job_mark_is_for_other(struct profiledb *db, struct job_copy copy,
                           const char *into)
{
    char *key = make_key(copy);
    uint8_t *stored = NULL;
    const bool is = profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key),
                                  &stored, NULL) == 0 &&
                    strcmp((char *)stored, into) != 0;

    free(stored);
    free(key);
    return is;
}
