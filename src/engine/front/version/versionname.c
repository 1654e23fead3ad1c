/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionname.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "util/err.h"
#include "util/intl.h"

enum { HASH_LEAST = 4, AGE_DIGITS = 6, TIME_DIGITS = 10, DAY_S = 86400 };

static bool read_time(const char *word, int64_t now, int64_t *out)
{
    static const char units[] = "smhdw";
    static const int seconds[] = {1, 60, 3600, DAY_S, 7 * DAY_S};
    const size_t digits = strspn(word, "0123456789");
    const char *unit =
        strlen(word) == digits + 1 ? strchr(units, word[digits]) : NULL;

    if (unit != NULL && digits > 0 && digits <= AGE_DIGITS) {
        *out = now - strtoll(word, NULL, 10) * seconds[unit - units];
        return true;
    }
    if (digits == TIME_DIGITS && word[digits] == '\0') {
        *out = strtoll(word, NULL, 10);
        return *out <= now + DAY_S; /* else rather an unknown hash */
    }
    return false;
}

const struct version *versionname_find(struct versions list, const char *word,
                                       int64_t date, int64_t now, struct err *e)
{
    const size_t length = strspn(word, "0123456789abcdefABCDEF");
    const bool is_hash = length >= HASH_LEAST && word[length] == '\0';
    const struct version *found = NULL;
    int64_t then = date;
    const bool is_time = read_time(word, now, &then) || (!is_hash && date != 0);

    for (size_t i = 0; is_hash && i < list.count; i++) {
        if (strncasecmp(list.all[i].listing.hash, word, length) != 0) {
            continue;
        }
        if (found != NULL) {
            (void)err_set(e, P2P_EINVAL,
                          _("several versions begin with %s; type more digits"),
                          word);
            return NULL;
        }
        found = &list.all[i];
    }
    for (size_t i = 0; is_time && found == NULL && i < list.count; i++) {
        found =
            (int64_t)list.all[i].listing.serial <= then ? &list.all[i] : NULL;
    }
    if (!is_hash && !is_time) {
        (void)err_set(e, P2P_EUSAGE,
                      _("a version is the start of its hash, or a time like "
                        "2026-12-24, 2026-12-24T18:30 or 3d"));
    } else if (found == NULL) {
        (void)err_set(e, P2P_ENOENT,
                      _("version %s has expired, or was never on this "
                        "computer; 'versions' lists those that are known"),
                      word);
    }
    return found;
}
