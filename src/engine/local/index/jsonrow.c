/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/index/jsonrow.h"

#include <stdlib.h>
#include <string.h>

#include "util/err.h"
#include "util/log.h"

json_t *jsonrow_get(struct profiledb *db, enum profiledb_table table,
                    const char *key, int *code)
{
    uint8_t *text = NULL;
    size_t size = 0;
    int rv = profiledb_get(db, table, key, strlen(key), &text, &size);
    json_t *value = rv == 0 ? json_loadb((char *)text, size, 0, NULL) : NULL;

    if (code != NULL) {
        *code = rv == 0 && value == NULL ? P2P_EVERIFY : rv;
    }
    free(text);
    return value;
}

void jsonrow_put(struct profiledb *db, enum profiledb_table table,
                 const char *key, json_t *value)
{
    char *text = json_dumps(value, JSON_COMPACT);

    if (text != NULL) {
        profiledb_put(db, table, key, strlen(key), text, strlen(text));
    } else {
        log_warn("profile", "the record %s cannot be stored", key);
    }
    free(text);
    json_decref(value);
}
