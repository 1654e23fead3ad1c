/* SPDX-License-Identifier: MIT */
/* webpage_words: the translated text of the pages that guests see.
 *
 * gettext is not used, because it cannot choose a language for each request,
 * least of all one whose locale is not installed. The strings are HTML, in
 * which '%' is the placeholder for a value.
 */
#ifndef P2P_ENGINE_WEB_WEBPAGE_WORDS_H
#define P2P_ENGINE_WEB_WEBPAGE_WORDS_H

#include <stdint.h>

enum { WEBPAGE_LANGUAGES = 5 };

/* The supported languages, as primary tags of Accept-Language. The first is the
 * default. */
extern const char *const webpage_languages[WEBPAGE_LANGUAGES];

enum webpage_problem {
    WEBPAGE_NO_LINK,     /* the link is wrong or has ended */
    WEBPAGE_NO_FILE,     /* the link is valid, but the path is not */
    WEBPAGE_UNAVAILABLE, /* for now, e.g. no seeder is online */
    WEBPAGE_PAUSED,      /* the sender or the seeders have paused transfers */
    WEBPAGE_TOO_MANY,    /* too many items for one ZIP */
    WEBPAGE_ZIP_LACKS,   /* a file of the ZIP cannot be fetched now */
    WEBPAGE_ZIP_CHANGED, /* a file of the ZIP has changed on the disk */
    WEBPAGE_SEARCH_TOO_LONG,
    WEBPAGE_SEARCH_TOO_WIDE, /* too many items for one search */
    WEBPAGE_PROBLEMS
};

struct webpage_problem_words {
    const char *title, *text;
};

struct webpage_words {
    const char *tag; /* for <html lang> */
    char point;      /* decimal separator */
    const char *thousands;
    const char *date; /* format with %d (day), %m (from `months`) and %Y */
    const char *months[12];
    const char *files[3]; /* plural forms of "% files": one, few, many */
    const char *download, *zip, *see_photos, *see_list;
    const char *previous, *next, *empty, *until, *origin;
    struct webpage_problem_words problems[WEBPAGE_PROBLEMS];
    const char *left_out, *lost_items, *cannot_play;
    const char *shared_by, *original, *all_photos, *no_preview, *keep;
    const char *back, *retry, *zip_others;
    const char *search, *found, *not_found, *first_only;
};

/* Returns the text for `language`; English if that is NULL or not supported. */
const struct webpage_words *webpage_words_of(const char *language);

/* Returns the plural form of "% files" that fits `count`. */
const char *webpage_words_files(const struct webpage_words *w, uint64_t count);

#endif /* P2P_ENGINE_WEB_WEBPAGE_WORDS_H */
