/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/passform.h"

#include <stdbool.h>
#include <string.h>

#include "crypto/password.h"
#include "util/mem.h"
#include "util/spelling.h"

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* Of a file in UTF-16 come the saved bytes, CR and the text (setting/secret.c).
 * Returns that CR, or NULL. */
static const char *end_of_utf16(const char *given)
{
    return begins_with(given, "\xff\xfe") || begins_with(given, "\xfe\xff")
               ? strchr(given, '\r')
               : NULL;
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

char *passform_usual(const char *given)
{
    const char *end;
    char *usual;

    if (given == NULL) {
        return NULL;
    }
    end = end_of_utf16(given);
    usual = spelling_composed(end != NULL ? end + 1 : given);
    tidy(usual);
    if (strlen(usual) > PASSWORD_MAX) { /* Latin-1 grows */
        mem_free_secret(usual);
        return mem_strdup(given);
    }
    return usual;
}

/* Takes `form`. */
static void add(struct passforms *p, char *form)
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

void passform_list(const char *given, struct passforms *out)
{
    const char *end;
    char *usual;

    out->count = 0;
    if (given == NULL) {
        return;
    }
    end = end_of_utf16(given);
    usual = passform_usual(given);
    add(out, mem_strndup(given,
                         end != NULL ? (size_t)(end - given) : strlen(given)));
    add(out, mem_strdup(usual));
    add(out, spelling_decomposed(usual));
    mem_free_secret(usual);
}

void passform_close(struct passforms *p)
{
    while (p->count > 0) {
        mem_free_secret(p->forms[--p->count]);
    }
}
