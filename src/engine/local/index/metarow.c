/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/index/metarow.h"

#include <stdlib.h>
#include <string.h>

char *metarow_get(struct profiledb *db, char *key)
{
    uint8_t *value = NULL;

    (void)profiledb_get(db, PROFILEDB_META, key, strlen(key), &value, NULL);
    free(key);
    return (char *)value;
}

bool metarow_has(struct profiledb *db, char *key)
{
    int rv = profiledb_get(db, PROFILEDB_META, key, strlen(key), NULL, NULL);

    free(key);
    return rv == 0;
}

void metarow_set(struct profiledb *db, char *key, const char *value)
{
    if (value != NULL) {
        profiledb_put(db, PROFILEDB_META, key, strlen(key), value,
                      strlen(value));
    } else {
        profiledb_delete(db, PROFILEDB_META, key, strlen(key));
    }
    free(key);
}
