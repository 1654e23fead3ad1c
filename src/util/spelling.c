/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/spelling.h"

#include <dirent.h>
#include <pwd.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utf8proc.h>

#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

/* One character, and its length; 0 at the end. File names and arguments need
 * not be UTF-8, so a stray byte stands for its character in Windows-1252. */
static size_t decode(const char *text, uint32_t *character)
{
    static const uint16_t windows[32] = {
        0x20ac, 0x81,   0x201a, 0x192,  0x201e, 0x2026, 0x2020, 0x2021,
        0x2c6,  0x2030, 0x160,  0x2039, 0x152,  0x8d,   0x17d,  0x8f,
        0x90,   0x2018, 0x2019, 0x201c, 0x201d, 0x2022, 0x2013, 0x2014,
        0x2dc,  0x2122, 0x161,  0x203a, 0x153,  0x9d,   0x17e,  0x178};
    uint8_t byte = (uint8_t)text[0];
    size_t size;

    *character = byte;
    if (byte < 0x80) {
        return byte != 0;
    }
    size = text_decode(text, strnlen(text, 4), character);
    if (size == 0) {
        *character = byte < 0xa0 ? windows[byte - 0x80] : byte;
    }
    return size > 0 ? size : 1;
}

/* In UTF-8, with each character put through `change`; it drops one by 0. */
static char *recode(const char *text,
                    uint32_t (*change)(uint32_t character, uint32_t previous))
{
    char *out = mem_calloc(strlen(text) + 1, 3);
    char *to = out;
    uint32_t c, previous = 0;

    for (size_t size; (size = decode(text, &c)) > 0; text += size) {
        uint32_t changed = change != NULL ? change(c, previous) : c;

        to += changed != 0 ? text_encode(changed, to) : 0;
        previous = c;
    }
    return out;
}

static bool is_ascii(const char *text)
{
    while (*text >= ' ' && *text <= '~') {
        text++;
    }
    return *text == '\0';
}

/* ---- Words -------------------------------------------------------------- */

size_t spelling_blank(const char *text)
{
    uint32_t c;
    size_t size = decode(text, &c);

    return text_is_blank(c) ? size : 0;
}

/* Languages pair the signs of a family in every way. 0: no quote. */
static int quote_family(uint32_t c)
{
    if (c == '\'' || (c >= 0x2018 && c <= 0x201b)) {
        return 1;
    }
    if (c == '"' || (c >= 0x201c && c <= 0x201f)) {
        return 2;
    }
    return c == 0xab || c == 0xbb ? 3 : 0;
}

struct spelling_quotation spelling_quotation(const char *text, const char *ends)
{
    uint32_t c;
    size_t opening = decode(text, &c), size;
    int family = quote_family(c);

    for (size_t at = opening; family != 0 && (size = decode(text + at, &c)) > 0;
         at += size) {
        const char *next = text + at + size;

        if (quote_family(c) == family &&
            (strchr(ends, *next) != NULL || spelling_blank(next) > 0)) {
            return (struct spelling_quotation){at + size, opening, size};
        }
    }
    return (struct spelling_quotation){0, 0, 0};
}

/* `text` without the two signs of a quotation that begins at `at`. */
static char *unquote(const char *text, size_t at, struct spelling_quotation q)
{
    return mem_printf("%.*s%.*s%s", (int)at, text,
                      (int)(q.length - q.opening - q.closing),
                      text + at + q.opening, text + at + q.length);
}

static uint32_t plain_blank(uint32_t c, uint32_t previous)
{
    (void)previous;
    return c == 0xfeff || c == 0x200b ? 0 : text_is_blank(c) ? ' ' : c;
}

static char *trim(char *text)
{
    size_t start = strspn(text, " "), end = strlen(text);

    while (end > start && text[end - 1] == ' ') {
        end--;
    }
    memmove(text, text + start, end - start);
    text[end - start] = '\0';
    return text;
}

char *spelling_value(const char *text)
{
    char *value = trim(recode(text, plain_blank));
    struct spelling_quotation q = spelling_quotation(value, "");

    if (value[q.length] == '\0') {
        memset(value, ' ', q.opening);
        value[q.length - q.closing] = '\0';
    }
    return trim(value);
}

char spelling_lower(char c)
{
    return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

bool spelling_is(const char *text, const char *word)
{
    while (*word != '\0' && spelling_lower(*text) == spelling_lower(*word)) {
        text++;
        word++;
    }
    return *text == '\0' && *word == '\0';
}

static bool is_same_letter(char a, char b)
{
    return spelling_lower(a) == spelling_lower(b);
}

size_t spelling_distance(const char *a, const char *b)
{
    enum { LONGEST = 32 };
    size_t d[LONGEST + 1][LONGEST + 1], la, lb;

    while (*a != '\0' && is_same_letter(*a, *b)) {
        a++;
        b++;
    }
    la = strlen(a);
    lb = strlen(b);
    while (la > 0 && lb > 0 && is_same_letter(a[la - 1], b[lb - 1])) {
        la--;
        lb--;
    }
    if (la > LONGEST || lb > LONGEST) {
        return LONGEST;
    }
    for (size_t i = 0; i <= la; i++) {
        for (size_t j = 0; j <= lb; j++) {
            size_t best = i + j;

            if (i > 0 && j > 0) {
                best = d[i - 1][j - 1] + !is_same_letter(a[i - 1], b[j - 1]);
                best = MIN(best, MIN(d[i - 1][j], d[i][j - 1]) + 1);
            }
            if (i > 1 && j > 1 && is_same_letter(a[i - 1], b[j - 2]) &&
                is_same_letter(a[i - 2], b[j - 1])) {
                best = MIN(best, d[i - 2][j - 2] + 1);
            }
            d[i][j] = best;
        }
    }
    return d[la][lb];
}

int spelling_switch(const char *text)
{
    static const char *const words[] = {"off",   "on",   "no", "yes",
                                        "false", "true", "0",  "1"};

    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (spelling_is(text, words[i])) {
            return (int)(i % 2);
        }
    }
    return -1;
}

/* ---- Paths -------------------------------------------------------------- */

static bool exists(const char *path)
{
    struct stat st;

    return lstat(path, &st) == 0;
}

/* A service may have no HOME. Without any, writing fails instead of making a
 * directory called "~". */
static const char *own_home(void)
{
    const char *home = getenv("HOME");
    const struct passwd *user;

    if (home != NULL && home[0] != '\0') {
        return home;
    }
    user = getpwuid(getuid());
    return user != NULL ? user->pw_dir : "/dev/null";
}

/* The directory that the first part of a path stands for, or NULL. */
static const char *directory_of(char *first)
{
    size_t length = strlen(first);
    const char *value;

    if (first[0] == '~') {
        const struct passwd *user = length > 1 ? getpwnam(first + 1) : NULL;

        return length == 1 ? own_home() : user != NULL ? user->pw_dir : NULL;
    }
    if (first[0] != '$') {
        return NULL;
    }
    if (first[1] == '{' && first[length - 1] == '}') {
        first[length - 1] = '\0';
        first++;
    }
    value = strcmp(first + 1, "HOME") == 0 ? own_home() : getenv(first + 1);
    return value != NULL && value[0] == '/' ? value : NULL;
}

/* The parts of a path that fill `size` bytes, the first of them expanded. */
static char *expand(const char *path, size_t size)
{
    size_t length = strcspn(path, "/");
    char *first = mem_strndup(path, length);
    const char *directory = directory_of(first);

    free(first);
    return directory != NULL ? mem_printf("%s%.*s", directory,
                                          (int)(size - length), path + length)
                             : mem_strndup(path, size);
}

/* As in 'a b', '~'/x and ~/'a b'; and a first quote that is never closed. */
static char *unquote_path(const char *text)
{
    size_t at = text[0] == '~' || text[0] == '$' ? strcspn(text, "/") : 0;
    struct spelling_quotation q;
    uint32_t c;

    at += at > 0 && text[at] == '/';
    q = spelling_quotation(text + at, "/");
    if (q.length > 0 && spelling_blank(text + at + q.length) == 0) {
        char *quoted = expand(text, at + q.length);
        bool is_name = exists(quoted);

        free(quoted);
        return is_name ? mem_strdup(text) : unquote(text, at, q);
    }
    at = decode(text, &c);
    if (quote_family(c) == 0 || text[at] == '\0' ||
        strchr("/~$", text[at]) == NULL) {
        return mem_strdup(text);
    }
    q = (struct spelling_quotation){strlen(text), at, 0};
    if (spelling_quotation(text, "").length > 0) { /* 'the boys' room' */
        q.closing = (uint8_t)text[q.length - 1] < 0x80 ? 1 : at;
    }
    return unquote(text, 0, q);
}

char *spelling_path(const char *text)
{
    char *path, *whole;
    size_t length;

    if (exists(text)) {
        return mem_strdup(text);
    }
    while ((length = spelling_blank(text)) > 1) {
        text += length; /* a pasted no-break space */
    }
    path = unquote_path(text);
    whole = expand(path, strlen(path));
    free(path);
    return whole;
}

/* The only entry of `parent` that is `name` in another composition, or NULL. */
static char *find_equivalent(const char *parent, const char *name)
{
    DIR *dir = opendir(parent);
    const struct dirent *entry;
    char *found = NULL;
    int count = 0;

    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        if (spelling_is_equivalent(entry->d_name, name)) {
            mem_set_string(&found, count++ == 0 ? entry->d_name : NULL);
        }
    }
    if (dir != NULL) {
        closedir(dir);
    }
    return found;
}

char *spelling_on_disk(const char *typed)
{
    char *parts, *path;

    if (typed[0] != '/' || is_ascii(typed) || exists(typed)) {
        return mem_strdup(typed);
    }
    parts = mem_strdup(typed + 1);
    path = mem_strdup("/");
    for (char *rest = parts; rest != NULL;) {
        const char *name = strsep(&rest, "/");
        char *parent = path, *whole = mem_printf("%s%s", parent, name);
        char *other = exists(whole) ? NULL : find_equivalent(parent, name);

        path = mem_printf("%s%s%s", parent, other != NULL ? other : name,
                          rest != NULL ? "/" : "");
        free(other);
        free(whole);
        free(parent);
    }
    free(parts);
    return path;
}

bool spelling_is_utf8_or_path(const char *text)
{
    char *path;
    size_t end = 0;
    bool is_path;

    if (text_is_utf8(text, strlen(text))) {
        return true;
    }
    path = spelling_path(text);
    while (path[end] != '\0' && text_is_utf8(path, end)) {
        end += 1 + strcspn(path + end + 1, "/");
    }
    path[end] = '\0';
    is_path = exists(path);
    free(path);
    return is_path;
}

char *spelling_saved_path(const char *text)
{
    char *value = mem_strdup(text);
    char *path = spelling_path(value), *found = spelling_on_disk(path);

    if (strcmp(path, found) != 0) {
        mem_set_string(&value, found);
    }
    free(found);
    free(path);
    return value;
}

/* ---- Names -------------------------------------------------------------- */

char *spelling_utf8(const char *text)
{
    return recode(text, NULL);
}

/* utf8proc_map() would leave a password in freed memory. */
static char *normalize(const char *text, utf8proc_option_t options)
{
    char *valid = spelling_utf8(text), *out;
    const utf8proc_uint8_t *bytes = (const utf8proc_uint8_t *)valid;
    utf8proc_ssize_t count;
    utf8proc_int32_t *buffer;

    options |= UTF8PROC_NULLTERM | UTF8PROC_STABLE;
    count = utf8proc_decompose(bytes, 0, NULL, 0, options);
    if (count < 0) {
        return valid;
    }
    buffer = mem_calloc((size_t)count + 1, sizeof *buffer);
    utf8proc_decompose(bytes, 0, buffer, count, options);
    utf8proc_reencode(buffer, count, options);
    out = mem_strdup((const char *)buffer);
    mem_wipe(buffer, (size_t)count * sizeof *buffer);
    free(buffer);
    mem_free_secret(valid);
    return out;
}

char *spelling_composed(const char *text)
{
    return normalize(text, UTF8PROC_COMPOSE);
}

char *spelling_decomposed(const char *text)
{
    return normalize(text, UTF8PROC_DECOMPOSE);
}

bool spelling_is_equivalent(const char *a, const char *b)
{
    char *one = spelling_composed(a), *other = spelling_composed(b);
    bool is_same = strcmp(one, other) == 0;

    free(one);
    free(other);
    return is_same;
}

/* The Turkish capital I with a dot folds to an i with a second dot. A name as
 * text_safe() shows it has the key of the name itself. */
static uint32_t key_character(uint32_t c, uint32_t previous)
{
    if (c == '\t' || c == '\n' || c == '\r') {
        return ' ';
    }
    if ((c == 0x307 && previous == 'i') || text_is_hostile(c) || c == 0xfffd ||
        c == 0xfe0f) {
        return 0;
    }
    return c == 0x2019 ? '\'' : plain_blank(c, previous);
}

char *spelling_key(const char *text)
{
    char *folded, *key;

    if (is_ascii(text)) {
        key = mem_strdup(text);
        for (char *at = key; *at != '\0'; at++) {
            *at = spelling_lower(*at);
        }
        return key;
    }
    folded = normalize(text, UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD);
    key = recode(folded, key_character);
    free(folded);
    return key;
}

/* The plain form of a lower-case letter that does not decompose, or NULL. Each
 * takes two bytes in UTF-8, so its plain form is never longer. */
static const char *plain_letters(uint32_t c)
{
    static const struct {
        uint32_t letter;
        char plain[3];
    } table[] = {{0xe6, "ae"},  {0xf0, "d"},  {0xf8, "o"},  {0xfe, "th"},
                 {0x111, "d"},  {0x127, "h"}, {0x131, "i"}, {0x142, "l"},
                 {0x153, "oe"}, {0x167, "t"}};
    const size_t count = sizeof table / sizeof *table;

    for (size_t i = 0; c <= table[count - 1].letter && i < count; i++) {
        if (table[i].letter == c) {
            return table[i].plain;
        }
    }
    return NULL;
}

static void flatten_letters(char *key)
{
    const char *from = key;
    uint32_t c;

    for (size_t size; (size = decode(from, &c)) > 0; from += size) {
        const char *plain = c >= 0x80 ? plain_letters(c) : NULL;
        const size_t length = plain != NULL ? strlen(plain) : size;

        memmove(key, plain != NULL ? plain : from, length);
        key += length;
    }
    *key = '\0';
}

static uint32_t loose_character(uint32_t c, uint32_t previous)
{
    const bool is_accent = c >= 0x300 && c <= 0x36f;

    return is_accent ? 0 : key_character(c, previous);
}

char *spelling_loose_key(const char *text)
{
    char *folded, *key;

    if (is_ascii(text)) {
        return spelling_key(text);
    }
    folded = normalize(text, UTF8PROC_DECOMPOSE | UTF8PROC_CASEFOLD);
    key = recode(folded, loose_character);
    flatten_letters(key);
    free(folded);
    return key;
}

/* Append what the outline keeps of `c`; at most 4 bytes. */
static char *put_outline(char *to, uint32_t c)
{
    if (c < 0x80) {
        const char lower = spelling_lower((char)c);

        *to = lower;
        return to + ((lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9'));
    }
    if (key_character(c, 0) != c ||
        utf8proc_get_property((utf8proc_int32_t)c)->combining_class != 0) {
        return to;
    }
    return plain_letters(c) != NULL ? stpcpy(to, plain_letters(c))
                                    : to + text_encode(c, to);
}

bool spelling_outline(const char *text, char *out, size_t size)
{
    enum { PARTS = 8 /* more than any character decomposes into */ };
    const char *end = text + strlen(text), *full = out + size - 4 * PARTS;

    while (text < end && out < full) {
        utf8proc_int32_t parts[PARTS];
        utf8proc_ssize_t count;
        uint32_t c = (unsigned char)*text;
        size_t length;

        if (c < 0x80) {
            out = put_outline(out, c);
            text++;
            continue;
        }
        length = text_decode(text, (size_t)(end - text), &c);
        if (length == 0) {
            return false;
        }
        count = utf8proc_decompose_char((utf8proc_int32_t)c, parts, PARTS,
                                        UTF8PROC_DECOMPOSE | UTF8PROC_CASEFOLD,
                                        NULL);
        for (utf8proc_ssize_t i = 0; i < count && i < PARTS; i++) {
            out = put_outline(out, (uint32_t)parts[i]);
        }
        text += length;
    }
    *out = '\0';
    return text == end;
}

char *spelling_name_key(const char *standin)
{
    char *name = name_escape_decode(standin);
    char *key = spelling_key(name);

    free(name);
    return key;
}

char *spelling_shown(const char *standin)
{
    char *parts = mem_strdup(standin), *rest = parts;
    char *name = mem_calloc(strlen(standin) + 1, 1), *to = name, *shown;
    bool is_on_disk = standin[0] == '/' || strncmp(standin, "~/", 2) == 0;

    while (rest != NULL) {
        const char *part = strsep(&rest, "/");
        char *decoded =
            is_on_disk ? mem_strdup(part) : name_escape_decode(part);

        to = stpcpy(stpcpy(to, decoded), rest != NULL ? "/" : "");
        free(decoded);
    }
    shown = spelling_utf8(name);
    free(name);
    free(parts);
    return shown;
}

char *spelling_shown_in(const char *text, const char *standin)
{
    char *out = mem_strdup(text), *shown;
    const char *at;

    if (text == NULL || standin == NULL || strchr(standin, '%') == NULL) {
        return out;
    }
    shown = spelling_shown(standin);
    for (size_t from = 0; (at = strstr(out + from, standin)) != NULL;) {
        const char *name = at > out && at[-1] == '/' ? standin : shown;
        char *before = out;

        from = (size_t)(at - before);
        out = mem_printf("%.*s%s%s", (int)from, before, name,
                         at + strlen(standin));
        from += strlen(name);
        free(before);
    }
    free(shown);
    return out;
}

/* ---- Searching ---------------------------------------------------------- */

void spelling_search_init(struct spelling_search *s, const char *typed)
{
    char *decomposed = spelling_decomposed(typed);
    char *composed = spelling_composed(typed);
    char *unquoted = spelling_value(typed);
    const char *const forms[] = {typed, composed, decomposed};

    *s = (struct spelling_search){
        .typed = mem_strdup(typed),
        .composed = composed,
        .keys = {spelling_name_key(typed), spelling_key(unquoted)}};
    for (size_t i = 0; i < 3 && name_escape_is_file_name(typed, strlen(typed));
         i++) {
        s->hashed[i] = name_escape_hashed(forms[i]);
    }
    free(decomposed);
    free(unquoted);
}

void spelling_search_close(struct spelling_search *s)
{
    for (size_t i = 0; i < 3; i++) {
        free(s->hashed[i]);
    }
    free(s->typed);
    free(s->composed);
    free(s->keys[0]);
    free(s->keys[1]);
    free(s->best);
    free(s->rivals);
}

static enum spelling_fit fit_of_true(const struct spelling_search *s,
                                     const char *true_name)
{
    char *key = spelling_key(true_name);
    bool is_alike =
        strcmp(key, s->keys[0]) == 0 || strcmp(key, s->keys[1]) == 0;

    free(key);
    if (strcmp(s->typed, true_name) == 0) {
        return SPELLING_TRUE_NAME;
    }
    if (!is_alike) {
        return SPELLING_OTHER;
    }
    return spelling_is_equivalent(true_name, s->composed) ? SPELLING_SAME_NFC
                                                          : SPELLING_SAME_KEY;
}

/* A hashed stand-in cannot be decoded, but it can be made again. */
static enum spelling_fit fit_of_standin(const struct spelling_search *s,
                                        const char *name)
{
    enum spelling_fit fit;
    char *decoded;

    for (size_t i = 0; i < 3; i++) {
        if (text_equal(s->hashed[i], name)) {
            return i == 0 ? SPELLING_TRUE_NAME : SPELLING_SAME_NFC;
        }
    }
    decoded = name_escape_decode(name);
    fit = fit_of_true(s, decoded);
    free(decoded);
    return fit;
}

static void add_rival(struct spelling_search *s, const char *name)
{
    char *before = s->rivals, *entry = mem_printf(", %s, ", name);

    if (before == NULL) {
        s->rivals = mem_strdup(entry);
    } else if (strstr(before, entry) == NULL && strlen(before) < ERR_TEXT_MAX) {
        s->rivals = mem_printf("%s%s", before, entry + 2);
        free(before);
    }
    free(entry);
}

bool spelling_search_offer(struct spelling_search *s, const char *name,
                           const char *true_name)
{
    enum spelling_fit fit = strcmp(s->typed, name) == 0 ? SPELLING_EXACT
                            : true_name != NULL ? fit_of_true(s, true_name)
                                                : fit_of_standin(s, name);

    if (fit > s->fit) {
        s->fit = fit;
        mem_set_string(&s->best, name);
        mem_set_string(&s->rivals, NULL);
        return true;
    }
    if (fit == s->fit && s->best != NULL && strcmp(name, s->best) != 0) {
        add_rival(s, name);
    }
    return false;
}

const char *spelling_search_result(const struct spelling_search *s,
                                   struct err *e)
{
    char *others;

    if (s->rivals == NULL) {
        return s->best;
    }
    others = mem_strndup(s->rivals + 2, strlen(s->rivals) - 4);
    err_set(e, P2P_EINVAL,
            _("several files have this name; say which, as in %s or %s"),
            others, s->best);
    free(others);
    return NULL;
}

char *spelling_escaped(const char *text)
{
    static const char plain[] = "%+,-./0123456789:=@_"
                                "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                "abcdefghijklmnopqrstuvwxyz";
    char *word, *end;

    if (text[0] != '\0' && text[0] != '=' &&
        text[strspn(text, plain)] == '\0') {
        return mem_strdup(text);
    }
    word = end = mem_calloc(4 * strlen(text) + 3, 1);
    *end++ = '\'';
    for (; *text != '\0'; text++) {
        /* fish reads a backslash also inside the quotes. */
        end = *text == '\''   ? stpcpy(end, "'\\''")
              : *text == '\\' ? stpcpy(end, "'\\\\'")
                              : mempcpy(end, text, 1);
    }
    *end = '\'';
    return word;
}
