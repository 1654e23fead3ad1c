/* SPDX-License-Identifier: MIT */
/* Damaged rows are left to follow_rule.c, which reports them. */
#include "config.h"

#include "engine/upgrade/oldrules.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/place.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/buf.h"
#include "util/mem.h"

#define RULE_PREFIX "rule "

enum {
    NAME_TEXTS = 4,    /* the texts before the directory */
    FIRST_NUMBERS = 3, /* after it; every release stored them */
};

/* Such a pattern ignores case now, so the rule must apply it again. */
static bool has_only_pattern(const char *words)
{
    struct file_selection *s = selection_parse(words);
    char *only = selection_words(s, SELECT_ONLY);
    const bool has = choice_has_wildcard(only);

    free(only);
    selection_clear(&s);
    return has;
}

static void convert(void *db, const struct profiledb_row *old)
{
    struct unpack u = {.at = old->value, .left = old->size};
    struct buf value;
    char *directory;
    const char *words;
    bool is_whole, has_new_selection;

    buf_init(&value, PACK_MAX);
    for (int i = 0; i < NAME_TEXTS; i++) {
        pack_text(&value, unpack_text(&u));
    }
    directory = mem_strdup(unpack_text(&u));
    (void)place_resolve_parents(&directory);
    pack_text(&value, directory);
    for (int i = 0; i < FIRST_NUMBERS; i++) {
        pack_number(&value, unpack_number(&u));
    }
    is_whole = !old->is_damaged && !u.has_failed;
    /* A field that is missing reads as 0 or NULL. */
    pack_number(&value, unpack_number(&u)); /* updates_original, since 0.3 */
    pack_number(&value, unpack_number(&u)); /* keeps_deleted, since 0.7 */
    words = unpack_text(&u);                /* the selection, since 0.8 */
    has_new_selection = unpack_number(&u) != 0;
    pack_text(&value, words);
    pack_number(&value, has_new_selection || has_only_pattern(words));
    if (is_whole) {
        profiledb_put(db, PROFILEDB_FOLLOWS, old->key, old->key_size,
                      buf_head(&value), buf_length(&value));
    }
    buf_close(&value);
    free(directory);
}

int oldrules_convert(struct profile *p, struct err *e)
{
    struct profiledb *db = profile_db(p);
    const int rv = profiledb_each(db, PROFILEDB_FOLLOWS, RULE_PREFIX,
                                  strlen(RULE_PREFIX), convert, db);

    return rv < 0 ? upgrade_step_unreadable(db, e) : 0;
}
