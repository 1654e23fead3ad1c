/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/yesno.h"

#include <stdlib.h>
#include <string.h>

#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

static const char blanks[] = " \t\r\n";

/* `words` have a blank before and after each. */
static bool is_among(const char *key, const char *words)
{
    char *word = mem_printf(" %s ", key);
    const bool is_found = strstr(words, word) != NULL;

    free(word);
    return is_found;
}

/* Whether `key` is the first letter of `word`. */
static bool is_initial(const char *key, const char *word)
{
    const size_t length = text_decode(word, strlen(word), &(uint32_t){0});

    return strlen(key) == length && strncmp(key, word, length) == 0;
}

int yesno_word(const char *typed)
{
    const char *start = typed + strspn(typed, blanks);
    char *word = mem_strndup(start, strcspn(start, " \t\r\n,.!"));
    char *key = spelling_key(word);
    char *yes = spelling_key(" y yes ja si sí da да 是 是的 好 ");
    char *no = spelling_key(" n no nope nein nö ne н не 否 不 不是 不要 ");
    int answer = -1;

    if (is_among(key, no) || is_initial(key, _("no"))) {
        answer = 0;
    } else if (is_among(key, yes) || is_initial(key, _("yes"))) {
        answer = 1;
    }
    free(word);
    free(key);
    free(yes);
    free(no);
    return answer;
}

int yesno_answer(const char *typed)
{
    const int answer = yesno_word(typed);

    return answer >= 0 ? answer : rpmatch(typed + strspn(typed, blanks));
}
