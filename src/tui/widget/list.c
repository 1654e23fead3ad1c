/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/list.h"

#include <stdlib.h>
#include <string.h>

#include "tui/terminal/cell.h"
#include "tui/terminal/key.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

void list_clamp(struct list *l, int count)
{
    if (l->row >= count) {
        l->row = count - 1;
    }
    if (l->row < 0 && count > 0) {
        l->row = 0;
    }
}

void list_scroll(struct list *l, int count, int room)
{
    list_clamp(l, count);
    l->page = room;
    if (l->top > l->row) {
        l->top = l->row;
    }
    if (l->row >= l->top + room) {
        l->top = l->row - room + 1;
    }
    if (l->top > count - room) {
        l->top = count - room;
    }
    if (l->top < 0) {
        l->top = 0;
    }
}

bool list_key(struct list *l, int key, int count)
{
    int step = l->page > 1 ? l->page - 1 : 1;

    switch (key) {
    case KEY_ARROW_UP:
    case 'k':
        l->row--;
        break;
    case KEY_ARROW_DOWN:
    case 'j':
        l->row++;
        break;
    case KEY_PAGE_UP:
        l->row -= step;
        break;
    case KEY_PAGE_DOWN:
        l->row += step;
        break;
    case KEY_GO_HOME:
    case 'g':
        l->row = 0;
        break;
    case KEY_GO_END:
    case 'G':
        l->row = count - 1;
        break;
    default:
        return false;
    }
    list_clamp(l, count);
    return true;
}

/* Bytes of the key of `text` before `needle`, which is a key; -1: no match. */
static long find_key(const char *text, const char *needle)
{
    char *key = spelling_loose_key(text);
    const char *found = strstr(key, needle);
    long at = found != NULL ? found - key : -1;

    free(key);
    return at;
}

int list_match_column(const char *text, const char *wanted)
{
    char *shown = spelling_shown(text), *needle = spelling_loose_key(wanted);
    char *composed = spelling_composed(shown);
    long at = find_key(composed, needle);
    int column = at < 0 ? -1 : 0;

    /* A character and its key may differ in length. */
    for (const char *from = composed; at > 0 && *from != '\0';) {
        uint32_t character;
        size_t size = text_decode(from, strnlen(from, 4), &character);
        char *one = mem_strndup(from, size), *key = spelling_loose_key(one);

        at -= (long)strlen(key);
        column += cell_text_width(from, size);
        from += size;
        free(key);
        free(one);
    }
    free(composed);
    free(needle);
    free(shown);
    return column;
}

/* Most names are, and a filter goes through 200,000 for each key. */
static bool is_plain(const char *text)
{
    while (*text != '\0' && *text != '%' && (unsigned char)*text < 0x80) {
        text++;
    }
    return *text == '\0';
}

/* `word` ends at a space. Only ASCII case is ignored. */
static bool has_word(const char *text, const char *word)
{
    size_t n = 0;

    while (word[n] != '\0' && word[n] != ' ') {
        if (text[n] == '\0') {
            return false;
        }
        if (spelling_lower(text[n]) == spelling_lower(word[n])) {
            n++;
        } else {
            n = 0;
            text++;
        }
    }
    return true;
}

static bool has_words(const char *text, const char *words)
{
    while (has_word(text, words)) {
        words = strchr(words, ' ');
        if (words++ == NULL) {
            return true;
        }
    }
    return false;
}

static bool key_has_words(const char *text, const char *wanted)
{
    char *key = spelling_loose_key(text), *words = spelling_loose_key(wanted);
    const bool has = has_words(key, words);

    free(words);
    free(key);
    return has;
}

bool list_matches(const char *text, const char *wanted)
{
    char *shown;
    bool matches;

    if (text == NULL) {
        return false;
    }
    if (is_plain(wanted) && is_plain(text)) {
        return has_words(text, wanted);
    }
    shown = strchr(text, '%') != NULL ? spelling_shown(text) : NULL;
    matches = key_has_words(text, wanted) ||
              (shown != NULL && key_has_words(shown, wanted));
    free(shown);
    return matches;
}

static int take_letter(const char **text)
{
    uint32_t letter = (unsigned char)**text;
    size_t used =
        letter < 0x80 ? 1 : text_decode(*text, strnlen(*text, 4), &letter);

    *text += used > 0 ? used : 1;
    return (int)text_fold_character(letter);
}

/* Go behind a number; returns how many digits it has, without zeros in front.
 */
static int take_number(const char **text)
{
    const char *first = *text;

    while (*first == '0') {
        first++;
    }
    for (*text = first; **text >= '0' && **text <= '9'; ++*text) {
    }
    return (int)(*text - first);
}

int list_compare_names(const char *a, const char *b)
{
    const char *x = a, *y = b;
    int order = 0;

    while (order == 0 && *x != '\0' && *y != '\0') {
        if (*x >= '0' && *x <= '9' && *y >= '0' && *y <= '9') {
            int m = take_number(&x), n = take_number(&y);

            order = m != n ? m - n : memcmp(x - m, y - n, (size_t)n);
        } else if (*x == *y && (unsigned char)*x < 0x80) {
            x++; /* folding is what takes the time in a large directory */
            y++;
        } else {
            order = take_letter(&x) - take_letter(&y);
        }
    }
    order = order != 0 ? order : (*x != '\0') - (*y != '\0');
    return order != 0 ? order : strcmp(a, b);
}
