/* SPDX-License-Identifier: MIT */
/* noted: the record of the folders that this profile has shared or served. */
#include "config.h"

#include "engine/local/rules/noted.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/lastignore.h"
#include "util/intl.h"
#include "util/mem.h"

/* A row with an empty value. It outlasts the share, so that ending a share
 * publishes nothing in a folder inside it. */
#define FOLDER_KEY "shared folder %s" /* top */
/* The value is the symbolic link through which this folder was shared. */
#define LINK_KEY "shared through link %s" /* top */

static void note(struct profiledb *db, char *key)
{
    if (!metarow_has(db, mem_strdup(key))) {
        metarow_set(db, mem_strdup(key), "");
    }
    free(key);
}

/* A row that cannot be read counts too. Takes `key`. */
static bool may_be_noted(struct profiledb *db, char *key)
{
    const int rv =
        profiledb_get(db, PROFILEDB_META, key, strlen(key), NULL, NULL);

    free(key);
    return rv != P2P_ENOENT;
}

void rules_note_folder(struct profiledb *db, const char *top)
{
    note(db, mem_printf(FOLDER_KEY, top));
}

bool noted_was_shared(struct profiledb *db, const char *top)
{
    return may_be_noted(db, mem_printf(FOLDER_KEY, top));
}

void rules_note_link(struct profiledb *db, const char *link, const char *top)
{
    metarow_set(db, mem_printf(LINK_KEY, top), link);
}

int noted_link(struct profiledb *db, const char *top, char **link,
               struct err *e)
{
    char *key = mem_printf(LINK_KEY, top);
    uint8_t *value = NULL;
    const int rv =
        profiledb_get(db, PROFILEDB_META, key, strlen(key), &value, NULL);

    free(key);
    *link = (char *)value;
    if (rv == P2P_EVERIFY) {
        return err_set(e, P2P_EIO,
                       _("%s was shared through a symbolic link whose path "
                         "cannot be read from profile.db; share it through "
                         "that link again, or through a new one"),
                       top);
    }
    return rv == 0 || rv == P2P_ENOENT ? 0 : lastignore_fail_read(e);
}
