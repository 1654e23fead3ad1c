/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/password_normalize.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/password.h"
#include "msgq/command.h"
#include "trust/words.h"
#include "util/mem.h"
#include "util/spelling.h"

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static void tidy(char *text)
{
    static const char mark[] = "\xef\xbb\xbf";
    const char *from = text + (begins_with(text, mark) ? strlen(mark) : 0);
    size_t size = strlen(text), length = 0;

    while (*from != '\0') {
        size_t blank = spelling_blank(from);

        text[length++] = (char)(blank > 1 ? ' ' : *from);
        from += blank > 1 ? blank : 1;
    }
    while (length > 0 && strchr("\r\n", text[length - 1]) != NULL) {
        length--;
    }
    mem_wipe(text + length, size - length);
}

/* Without what COMMAND_ALL_LINES adds; mem_free_secret(). */
static char *first_line(const char *given)
{
    const char *more = strstr(given, COMMAND_ALL_LINES);

    return mem_strndup(given,
                       more != NULL ? (size_t)(more - given) : strlen(given));
}

char *password_normalize(const char *given)
{
    char *line, *usual;

    if (given == NULL) {
        return NULL;
    }
    line = first_line(given);
    usual = spelling_composed(line);
    tidy(usual);
    if (strlen(usual) > PASSWORD_MAX) { /* Latin-1 grows */
        mem_free_secret(usual);
        return line;
    }
    mem_free_secret(line);
    return usual;
}

/* Bytes of the blank or punctuation mark that `text` begins with. */
static size_t separator_length(const char *text)
{
    /* U+2000 to U+203F, U+3000 to U+303F, and the full-width comma */
    if (strncmp(text, "\xe2\x80", 2) == 0 ||
        strncmp(text, "\xe3\x80", 2) == 0 ||
        strncmp(text, "\xef\xbc\x8c", 3) == 0) {
        return strnlen(text, 3);
    }
    return ispunct((unsigned char)*text) || isspace((unsigned char)*text);
}

char *password_unpunctuated(const char *given)
{
    const char *more = strstr(given, COMMAND_ALL_LINES);
    char *text = password_normalize(
        more != NULL ? more + strlen(COMMAND_ALL_LINES) : given);

    for (char *at = text; *at != '\0'; at++) {
        memset(at, ' ', separator_length(at));
    }
    return text;
}

bool password_has_words(const char *given)
{
    char *text = password_unpunctuated(given), *rest = NULL;
    char probe[WORDS_SIZE + 1], words[WORDS_SIZE];
    const size_t size = strlen(text);
    int count = words_read(text, words) ? WORDS_COUNT : 0;

    for (const char *word = strtok_r(text, " ", &rest); word != NULL;
         word = strtok_r(NULL, " ", &rest)) {
        (void)snprintf(probe, sizeof probe, "babad babad babad babad %.6s",
                       word);
        count += words_read(probe, words);
    }
    mem_wipe(probe, sizeof probe);
    mem_wipe(words, sizeof words);
    mem_wipe(text, size);
    free(text);
    return count >= WORDS_COUNT - 1;
}

/* Takes `form`. */
static void add(struct password_forms *p, char *form)
{
    bool is_new = p->count == 0 || strlen(form) <= PASSWORD_MAX;

    for (size_t i = 0; i < p->count; i++) {
        is_new = is_new && strcmp(p->forms[i], form) != 0;
    }
    if (is_new) {
        p->forms[p->count++] = form;
    } else {
        mem_free_secret(form);
    }
}

/* The five words, if only punctuation or line breaks hide them. */
static void add_words(struct password_forms *p, const char *given,
                      const char *usual)
{
    char *text = password_unpunctuated(given), words[WORDS_SIZE];

    if (!words_read(usual, words) && words_read(text, words)) {
        add(p, mem_strdup(words));
    }
    mem_wipe(words, sizeof words);
    mem_free_secret(text);
}

void password_forms_list(const char *given, struct password_forms *out)
{
    char *line, *usual;

    out->count = 0;
    if (given == NULL) {
        return;
    }
    line = first_line(given);
    usual = password_normalize(line);
    if (strcmp(line, given) != 0) { /* a tracker could guess a few of them */
        add_words(out, given, usual);
    }
    add(out, mem_strdup(line));
    add(out, mem_strdup(usual));
    add(out, spelling_decomposed(usual));
    add_words(out, given, usual);
    mem_free_secret(usual);
    mem_free_secret(line);
}

void password_forms_close(struct password_forms *p)
{
    while (p->count > 0) {
        mem_free_secret(p->forms[--p->count]);
    }
}
