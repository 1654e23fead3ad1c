/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/conf.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/textfile.h"

struct conf {
    char *path;
    char *text;              /* the file; keys and values lie in it */
    struct conf_line *lines; /* one per setting, in the order of the file */
    size_t count;
};

/* Bytes of the blanks that `at` begins with. */
static size_t blanks(const char *at)
{
    size_t length = 0, size;

    while ((size = spelling_blank(at + length)) > 0) {
        length += size;
    }
    return length;
}

static bool is_key_character(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.';
}

/* Without a comment ("#" after a blank) and the blanks before it. Single and
 * typographic quotes only protect a "#": the reader of the value knows whether
 * they belong to it. */
static size_t plain_length(const char *value)
{
    size_t end = spelling_quotation(value, "").length;

    for (;;) {
        size_t gap = blanks(value + end);
        const char *next = value + end + gap;
        uint32_t character;
        size_t size;

        if (*next == '\0' || (*next == '#' && (gap > 0 || end == 0))) {
            return end;
        }
        size = text_decode(next, strnlen(next, 4), &character);
        end += gap + (size > 0 ? size : 1);
    }
}

/* Take the quotes off, and the backslash before a quote or a backslash.
 * Returns a reason, or NULL. */
static const char *end_quoted_value(char *value)
{
    char *from = value + 1;
    char *to = value;

    while (*from != '"') {
        if (*from == '\\' && (from[1] == '"' || from[1] == '\\')) {
            from++;
        }
        if (*from == '\0') {
            return _("the closing quote is missing");
        }
        *to++ = *from++;
    }
    from += 1 + blanks(from + 1);
    *to = '\0';
    if (*from != '\0' && *from != '#') {
        return _("there is text behind the closing quote");
    }
    return NULL;
}

static void add_line(struct conf *c, const char *key, const char *value,
                     int line)
{
    /* There is always room for the next power of two. */
    if ((c->count & (c->count - 1)) == 0) {
        c->lines = mem_resize(c->lines, c->count == 0 ? 1 : 2 * c->count,
                              sizeof(*c->lines));
    }
    c->lines[c->count++] =
        (struct conf_line){.key = key, .value = value, .line = line};
}

/* Take one line apart in place. Returns a reason, or NULL. */
static const char *parse_line(struct conf *c, char *text, int line)
{
    char *key = text + blanks(text);
    char *key_end = key;
    const char *reason = NULL;
    char *value;

    for (const char *at = text; *at != '\0'; at++) {
        unsigned char byte = (unsigned char)*at;

        if ((byte < ' ' && byte != '\t') || byte == 0x7f) {
            return _("there is a control character in this line");
        }
    }
    if (*key == '\0' || *key == '#') {
        return NULL;
    }
    while (is_key_character(*key_end)) {
        key_end++;
    }
    value = key_end + blanks(key_end);
    if (key_end == key || *value != '=') {
        return _("expected \"key = value\"");
    }
    value += 1 + blanks(value + 1);
    *key_end = '\0';
    if (*value == '"') {
        reason = end_quoted_value(value);
    } else {
        value[plain_length(value)] = '\0';
    }
    if (reason == NULL) {
        add_line(c, key, value, line);
    }
    return reason;
}

static int parse_text(struct conf *c, struct err *e)
{
    char *at = c->text;

    for (int line = 1; *at != '\0'; line++) {
        size_t length = strcspn(at, "\n");
        char *next = at + length + (at[length] == '\n' ? 1 : 0);
        const char *reason;

        at[length] = '\0';
        if (length > 0 && at[length - 1] == '\r') {
            at[length - 1] = '\0';
        }
        reason = parse_line(c, at, line);
        if (reason != NULL) {
            return err_set(e, P2P_EINVAL, "%s:%d: %s", c->path, line, reason);
        }
        at = next;
    }
    return 0;
}

/* Takes `text`. */
static int take_text(const char *path, char *text, struct conf **out,
                     struct err *e)
{
    struct conf *c = mem_calloc(1, sizeof(*c));
    int rv;

    c->path = mem_strdup(path);
    c->text = text;
    rv = parse_text(c, e);
    if (rv < 0) {
        conf_free(c);
        return rv;
    }
    *out = c;
    return 0;
}

int conf_parse(const char *path, const char *text, struct conf **out,
               struct err *e)
{
    return take_text(path, mem_strdup(text), out, e);
}

bool conf_is_valid_line(const char *line)
{
    struct conf *c;
    bool is_path;

    if (text_is_utf8(line, strlen(line))) {
        return true;
    }
    if (conf_parse("", line, &c, NULL) < 0) {
        return false;
    }
    is_path = c->count == 1 &&
              !text_is_utf8(c->lines[0].value, strlen(c->lines[0].value)) &&
              spelling_is_utf8_or_path(c->lines[0].value);
    conf_free(c);
    return is_path;
}

int conf_check_encoding(const char *path, const char *text, struct err *e)
{
    char *copy = mem_strdup(text), *rest = copy;
    int rv = 0;

    for (int line = 1; rv == 0 && rest != NULL; line++) {
        if (!conf_is_valid_line(strsep(&rest, "\n"))) {
            rv = textfile_refuse(path, line, e);
        }
    }
    free(copy);
    return rv;
}

int conf_read(const char *path, char **text, struct textfile_form *form,
              struct err *e)
{
    int rv = textfile_read_bytes(path, CONF_FILE_MAX, text, form, e);

    if (rv == 0 && (rv = conf_check_encoding(path, *text, e)) < 0) {
        mem_set_string(text, NULL);
    }
    return rv;
}

int conf_load(const char *path, struct conf **out, struct err *e)
{
    char *text;
    int rv = conf_read(path, &text, NULL, e);

    return rv < 0 ? rv : take_text(path, text, out, e);
}

int conf_load_stored(const char *path, struct conf **out, struct err *e)
{
    char *text;
    int rv = textfile_read_bytes(path, CONF_FILE_MAX, &text, NULL, e);

    return rv < 0 ? rv : take_text(path, text, out, e);
}

void conf_free(struct conf *c)
{
    if (c == NULL) {
        return;
    }
    free(c->lines);
    free(c->text);
    free(c->path);
    free(c);
}

const char *conf_get(const struct conf *c, const char *key)
{
    for (size_t n = c->count; n > 0; n--) {
        if (strcmp(c->lines[n - 1].key, key) == 0) {
            return c->lines[n - 1].value;
        }
    }
    return NULL;
}

int conf_line_at(const struct conf *c, size_t n, struct conf_line *out)
{
    if (n >= c->count) {
        return false;
    }
    *out = c->lines[n];
    return true;
}

const char *conf_path(const struct conf *c)
{
    return c->path;
}

/* ---- Changing --------------------------------------------------------- */

/* One line of a text that is edited. */
struct edit_line {
    const char *start; /* with its end of line */
    size_t length;
    size_t content;          /* bytes without the end of line */
    bool matches;            /* a line of the setting */
    bool is_comment;         /* "#key = value" of the setting */
    const char *key, *value; /* where they start */
    size_t value_length;     /* without blanks and comment behind it */
    const char *new_value;   /* NULL: stays */
    bool drops;              /* becomes a comment */
};

char *conf_quote(const char *value)
{
    size_t length = strlen(value);
    char *out, *to;

    if (length == 0 ||
        (blanks(value) == 0 && value[0] != '"' && value[0] != '\'' &&
         (uint8_t)value[0] < 0x80 && plain_length(value) == length)) {
        return mem_strdup(value);
    }
    out = mem_alloc(2 * length + 3);
    to = out;
    *to++ = '"';
    for (; *value != '\0'; value++) {
        if (*value == '"' || *value == '\\') {
            *to++ = '\\';
        }
        *to++ = *value;
    }
    *to++ = '"';
    *to = '\0';
    return out;
}

static bool is_one_of(const char *const *keys, const char *key, size_t length)
{
    char *word = mem_strndup(key, length);

    while (*keys != NULL && !spelling_is(word, *keys)) {
        keys++;
    }
    free(word);
    return *keys != NULL;
}

/* How long the value at the start of a line's rest is, in quotes or not. */
static size_t value_length(const char *at)
{
    const char *to = at + 1, *behind;

    if (*at != '"') {
        return plain_length(at);
    }
    for (; *to != '\0' && *to != '"'; to++) {
        to += *to == '\\' && to[1] != '\0';
    }
    to += *to != '\0';
    behind = to + blanks(to);
    /* Other text behind it was a mistake. */
    return *behind == '\0' || *behind == '#' ? (size_t)(to - at) : strlen(at);
}

/* Find out whether the line belongs to the setting, and where its value is. */
static void look_at_line(struct edit_line *l, const char *const *keys)
{
    char *line = mem_strndup(l->start, l->content);
    size_t key = blanks(line), end, at;
    bool is_comment = line[key] == '#'; /* "# key" with a blank is a sentence */

    key += is_comment;
    for (end = key; is_key_character(line[end]); end++) {
    }
    at = end + blanks(line + end);
    if (line[at] == '=' && is_one_of(keys, line + key, end - key)) {
        at += 1 + blanks(line + at + 1);
        l->key = l->start + key;
        l->matches = !is_comment;
        l->is_comment = is_comment;
        l->value = l->start + at;
        l->value_length = value_length(line + at);
    }
    free(line);
}

static struct edit_line *cut_lines(const char *text, const char *const *keys,
                                   size_t *count)
{
    struct edit_line *lines = NULL;
    size_t n = 0;

    while (*text != '\0') {
        struct edit_line l = {.start = text};
        size_t content = strcspn(text, "\n");

        l.length = content + (text[content] == '\n' ? 1 : 0);
        l.content =
            content > 0 && text[content - 1] == '\r' ? content - 1 : content;
        look_at_line(&l, keys);
        if ((n & (n - 1)) == 0) {
            lines = mem_resize(lines, n == 0 ? 1 : 2 * n, sizeof(*lines));
        }
        lines[n++] = l;
        text += l.length;
    }
    *count = n;
    return lines;
}

/* Lines give their places to the values. Returns how many values have one. */
static size_t place_values(struct edit_line *lines, size_t count,
                           const char *const *values, size_t value_count)
{
    struct edit_line *last = NULL, *comment = NULL;
    size_t used = 0;

    for (size_t i = 0; i < count; i++) {
        last = lines[i].matches ? &lines[i] : last;
        comment = lines[i].is_comment ? &lines[i] : comment;
    }
    if (value_count == 1 && last != NULL) {
        last->new_value = values[0]; /* those before do not count anyway */
        return 1;
    }
    for (size_t i = 0; i < count; i++) {
        if (lines[i].matches && used < value_count) {
            lines[i].new_value = values[used++];
        } else if (lines[i].matches) {
            lines[i].drops = true;
        }
    }
    if (used == 0 && value_count > 0 && comment != NULL) {
        comment->new_value = values[used++];
    }
    return used;
}

static void write_value(struct buf *out, const char *value)
{
    char *quoted = conf_quote(value);

    buf_append_text(out, quoted);
    free(quoted);
}

static void write_line(struct buf *out, const struct edit_line *l)
{
    const char *from = l->start;

    if (l->drops && !text_is_utf8(l->start, l->length)) {
        return; /* a comment must be UTF-8 */
    }
    if (l->drops) {
        buf_append(out, from, (size_t)(l->key - from));
        buf_append_text(out, "#");
        from = l->key;
    }
    if (l->new_value == NULL) {
        buf_append(out, from, (size_t)(l->start + l->length - from));
        return;
    }
    if (l->is_comment) { /* without its sign */
        buf_append(out, from, (size_t)(l->key - 1 - from));
        from = l->key;
    }
    buf_append(out, from, (size_t)(l->value - from));
    write_value(out, l->new_value);
    from = l->value + l->value_length;
    if (l->new_value[0] != '\0' && from < l->start + l->content &&
        blanks(from) == 0) {
        buf_append_text(out, " "); /* a comment begins behind a blank */
    }
    buf_append(out, from, (size_t)(l->start + l->length - from));
}

static void write_new_lines(struct buf *out, const char *key,
                            const char *ending, const char *const *values,
                            size_t count)
{
    for (size_t i = 0; i < count; i++) {
        buf_printf(out, "%s = ", key);
        write_value(out, values[i]);
        buf_append_text(out, ending);
    }
}

/* The last line may lack its end, or have half of it. */
static void end_line(struct buf *out, const struct edit_line *l,
                     const char *ending)
{
    if (l->length == 0 || l->start[l->length - 1] != '\n') {
        buf_append_text(out, l->content < l->length ? "\n" : ending);
    }
}

char *conf_edit(const char *text, const char *const *keys,
                const char *const *values, size_t count)
{
    size_t line_count, i, used, last = 0;
    struct edit_line *lines = cut_lines(text, keys, &line_count);
    const char *ending = strstr(text, "\r\n") != NULL ? "\r\n" : "\n";
    struct buf out;
    char *result;

    used = place_values(lines, line_count, values, count);
    for (i = 0; i < line_count; i++) {
        last = lines[i].new_value != NULL ? i + 1 : last;
    }
    last = used > 0 ? last : line_count; /* more values follow this line */
    buf_init(&out, (size_t)4 * CONF_FILE_MAX);
    for (i = 0; i < line_count; i++) {
        write_line(&out, &lines[i]);
        if (i + 1 == last && used < count) {
            end_line(&out, &lines[i], ending);
            write_new_lines(&out, keys[0], ending, values + used, count - used);
        }
    }
    if (line_count == 0) {
        write_new_lines(&out, keys[0], ending, values, count);
    }
    result = mem_strndup((const char *)buf_head(&out), buf_length(&out));
    buf_close(&out);
    free(lines);
    return result;
}
