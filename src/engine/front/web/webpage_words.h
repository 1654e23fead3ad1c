/* SPDX-License-Identifier: MIT */
/* webpage_words: the text of the pages, in each language.
 *
 * gettext cannot choose a language for one request, least of all one whose
 * locale this computer lacks. The text is HTML; '%' stands for a value.
 */
#ifndef P2P_ENGINE_WEB_WEBPAGE_WORDS_H
#define P2P_ENGINE_WEB_WEBPAGE_WORDS_H

#include <stdint.h>

enum { WEBPAGE_LANGUAGES = 5 };

/* Primary tags for Accept-Language; the first is the default. */
extern const char *const webpage_languages[WEBPAGE_LANGUAGES];

struct webpage_words {
    const char *tag; /* for <html lang> */
    char point;      /* of decimals */
    const char *thousands;
    const char *date; /* with %d, %m, %Y */
    const char *months[12];
    const char *files[3]; /* one, few, many */
    const char *download, *zip, *see_photos, *see_list;
    const char *previous, *next, *empty, *until, *origin;
    struct {
        const char *title, *text;
    } problems[5]; /* by enum webpage_problem */
    const char *left_out, *cannot_play;
    const char *shared_by, *original, *all_photos, *no_preview, *keep;
};

/* English for NULL and for other languages than ours. */
const struct webpage_words *webpage_words_of(const char *language);

const char *webpage_words_files(const struct webpage_words *w, uint64_t count);

#endif /* P2P_ENGINE_WEB_WEBPAGE_WORDS_H */
