/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/prose.h"

#include <ctype.h>
#include <langinfo.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>

#include "tui/command/action.h"
#include "tui/setting/options.h"
#include "tui/terminal/theme.h"
#include "util/buf.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { PROSE_COLUMNS = 80 /* of a terminal that does not tell */ };

static struct {
    bool is_on, is_dumb, has_styles;
    enum glyph_tier tier;
} terminal;

void prose_setup(const struct options *o)
{
    const char *name = getenv("TERM");

    terminal.is_on = !o->json && o->command_count == 0;
    terminal.is_dumb = name == NULL || strcmp(name, "dumb") == 0;
    terminal.has_styles =
        o->mode != OPTIONS_PLAIN &&
        theme_colors_for(settings_value(&o->settings, SETTING_COLOR),
                         getenv("NO_COLOR"),
                         terminal.is_dumb ? 0 : 8) != THEME_MONO;
    terminal.tier =
        glyph_tier_wanted(settings_value(&o->settings, SETTING_CHARS),
                          nl_langinfo(CODESET), name);
}

int prose_columns(int fd)
{
    struct winsize size;

    if (!terminal.is_on || ioctl(fd, TIOCGWINSZ, &size) < 0) {
        return 0;
    }
    /* Some terminals begin a new line when the last column is written. */
    return (size.ws_col > 1 ? size.ws_col : PROSE_COLUMNS) - 1;
}

bool prose_is_dumb(void)
{
    return terminal.is_dumb;
}

enum glyph_tier prose_tier(void)
{
    return terminal.tier;
}

const char *prose_style(int fd, const char *style)
{
    return terminal.has_styles && prose_columns(fd) > 0 ? style : "";
}

char *prose_lead(int fd, const char *style, const char *safe)
{
    const char *colon = strstr(safe, ": ");
    const int length = colon != NULL ? (int)(colon + 1 - safe) : 0;

    return mem_printf("%s%.*s%s%s", prose_style(fd, style), length, safe,
                      prose_style(fd, PROSE_END), safe + length);
}

void prose_add_to_list(char **list, const char *item, bool is_last)
{
    char *before = *list;

    *list = before == NULL ? mem_strdup(item)
                           : mem_printf(is_last ? _("%s and %s") : _("%s, %s"),
                                        before, item);
    free(before);
}

/* ---- Wrapping ----------------------------------------------------------- */

static bool is_style(char c)
{
    return c > 0 && c <= PROSE_END[0];
}

static int width_of(const char *safe, const char *end)
{
    char *part = mem_strndup(safe, (size_t)(end - safe));
    int width = text_width(part);

    mem_free_secret(part);
    for (; safe < end; safe++) {
        width -= is_style(*safe);
    }
    return width;
}

static const char *word_end(const char *word)
{
    return word + strcspn(word, " \n");
}

/* "p2ptui quit" or "p2ptui --background", but not "p2ptui runs". */
static bool is_command(const char *word)
{
    char *next;
    bool is;

    if (strncmp(word, "p2ptui ", strlen("p2ptui ")) != 0) {
        return strncmp(word, "curl -", strlen("curl -")) == 0;
    }
    word += strlen("p2ptui ");
    next = mem_strndup(word, strcspn(word, " ;\n"));
    is = next[0] == '-' || action_find_command(next) != NULL;
    free(next);
    return is;
}

/* A path may have blanks. It is taken to reach the last slash or extension
 * before the clause ends. */
static const char *path_end(const char *path)
{
    const char *last = word_end(path), *end = last;

    while (*end == ' ' && strchr(".,:;)", end[-1]) == NULL &&
           strchr("/~'(", end[1]) == NULL) {
        const char *word = end + 1;

        end = word_end(word);
        last = word + strcspn(word, "/.") + 1 < end ? end : last;
    }
    return last;
}

/* The end of the words from `text` on that must share a line. */
static const char *unit_end(const char *text)
{
    const char *at = text + (*text == '('), *end = word_end(at);

    if (*at == PROSE_BOLD[0] || *at == PROSE_COMMAND[0]) {
        return word_end(at + strcspn(at, PROSE_END "\n"));
    }
    if (*at == '\'') {
        const char *close = at + 1 + strcspn(at + 1, "'\n");

        while (*close == '\'' && (close[-1] == ' ' || close[1] == '\'' ||
                                  isalnum((unsigned char)close[1]))) {
            close += 1 + strcspn(close + 1, "'\n");
        }
        return *close == '\'' ? word_end(close) : end;
    }
    if (*at == '/' || strncmp(at, "~/", 2) == 0) {
        return path_end(at);
    }
    if (is_command(at)) {
        end = at + strcspn(at, ";\n"); /* a description may follow */
        at = memmem(at, (size_t)(end - at), "  ", 2);
        return at != NULL ? at : word_end(end);
    }
    if (*end == ' ' && isdigit((unsigned char)*at) &&
        isdigit((unsigned char)end[-1]) && isalpha((unsigned char)end[1])) {
        return word_end(end + 1); /* a number and its unit */
    }
    return end;
}

/* Texts of the engine have no marks, so their commands are found here. Returns
 * `text` if it is none. */
static const char *code_end(const char *text, const char *end)
{
    const char *close = memrchr(text, '\'', (size_t)(end - text));

    if (is_command(text) ||
        strncmp(text, "https://", strlen("https://")) == 0 ||
        strncmp(text, "http://", strlen("http://")) == 0) {
        return end;
    }
    return *text == '\'' && close > text ? close + 1 : text;
}

static void put_styled(struct buf *out, const char *text, const char *end,
                       bool has_styles)
{
    static const char *const codes[] = {"1",    "36", "1;32", "1;33",
                                        "1;31", "2",  "0"};
    const char *plain = has_styles ? code_end(text, end) : text;

    buf_append_text(out, plain > text ? "\033[36m" : "");
    for (; text < end; text++) {
        if (!is_style(*text)) {
            buf_append(out, text, 1);
        } else if (has_styles) {
            buf_printf(out, "\033[%sm", codes[*text - PROSE_BOLD[0]]);
        }
        buf_append_text(out, text + 1 == plain ? "\033[0m" : "");
    }
}

/* Returns the end of the line. */
static const char *wrap_line(struct buf *out, const char *at, int columns,
                             bool has_styles)
{
    const char *line_end = at + strcspn(at, "\n");
    int indent = (int)strspn(at, " "), column = 0;
    const char *second =
        memmem(at + indent, (size_t)(line_end - at - indent), "  ", 2);
    /* In quotes, two blanks or a semicolon are part of a name. */
    const bool is_whole =
        columns == 0 ||
        (indent == 4 && is_command(at + indent) &&
         (second == NULL || memchr(at, '\'', (size_t)(second - at)) != NULL));
    const bool fits = is_whole || width_of(at, line_end) <= columns;

    while (at < line_end) {
        int gap = (int)strspn(at, " ");
        const char *unit = at + gap,
                   *end = is_whole ? line_end : unit_end(unit);
        const int width = width_of(unit, end);
        bool breaks = column > indent && column + gap + width > columns;

        if (at == second && column + gap > columns / 2 && !fits) {
            indent += 2; /* too little room beside the first column */
            breaks = true;
        } else if (at == second) {
            indent = column + gap;
        }
        if (breaks && width > 0) {
            buf_append_text(out, "\n");
            column = 0;
            gap = indent + width <= columns ? indent : 0;
        }
        buf_printf(out, "%*s", gap, "");
        put_styled(out, unit, end, has_styles);
        column += gap + width;
        at = end;
    }
    return at;
}

/* Closes `b`. Sentences may hold a password. */
static char *take_text(struct buf *b)
{
    char *text;

    buf_append(b, "", 1);
    text = mem_strdup((const char *)buf_head(b));
    mem_wipe(buf_head(b), buf_length(b));
    buf_close(b);
    return text;
}

char *prose_wrap(const char *safe, int columns, bool has_styles)
{
    struct buf out;

    buf_init(&out, INT32_MAX);
    while (*(safe = wrap_line(&out, safe, columns, has_styles)) != '\0') {
        buf_append(&out, safe++, 1);
    }
    return take_text(&out);
}

char *prose_render(int fd, const char *safe)
{
    const int columns = prose_columns(fd);

    return prose_wrap(safe, columns, columns > 0 && terminal.has_styles);
}

/* ---- Marks -------------------------------------------------------------- */

/* Prints with each mark as its style, or if `hides_marks` as a blank. */
static char *expand(const char *format, bool hides_marks, va_list arguments)
{
    static const char marks[] = "*`{<}>\n";
    static const char styles[] =
        PROSE_BOLD PROSE_COMMAND PROSE_GOOD PROSE_WARNING PROSE_END PROSE_END
        "\n";
    char *copy = mem_strdup(format), *text, open = '\0';
    va_list again;

    for (char *at = copy; *(at += strcspn(at, marks)) != '\0'; at++) {
        const char mark = *at;

        if (mark == '*' && at > copy && strchr("%.-", at[-1]) != NULL &&
            open != mark) {
            continue; /* a width or a precision */
        }
        *at = mark == open ? PROSE_END[0] : styles[strchr(marks, mark) - marks];
        open = *at == PROSE_BOLD[0] || *at == PROSE_COMMAND[0] ? mark : '\0';
        *at = hides_marks ? ' ' : *at;
    }
    va_copy(again, arguments);
    /* The compiler has checked the format at the caller of prose_format(). */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    if (vasprintf(&text, copy, again) < 0) {
        text = mem_strdup("");
    }
#pragma GCC diagnostic pop
    va_end(again);
    free(copy);
    return text;
}

/* Formats twice, with styles and with blanks. The results differ exactly at the
 * format's own marks, so all between those is escaped, whatever it holds. */
static char *format_safe(const char *format, va_list arguments)
{
    char *marked = expand(format, false, arguments);
    char *blank = expand(format, true, arguments);
    struct buf out;

    buf_init(&out, INT32_MAX);
    for (size_t at = 0, start = 0; marked[start] != '\0'; at++) {
        if (marked[at] != blank[at] || marked[at] == '\0') {
            char *safe = text_safe(marked + start, at - start);

            buf_printf(&out, "%s%.1s", safe, marked + at);
            mem_free_secret(safe);
            start = at + (marked[at] != '\0');
        }
    }
    mem_free_secret(marked);
    mem_free_secret(blank);
    return take_text(&out);
}

char *prose_format(const char *format, ...)
{
    va_list arguments;
    char *safe;

    va_start(arguments, format);
    safe = format_safe(format, arguments);
    va_end(arguments);
    return safe;
}

void prose_print(int fd, const char *format, ...)
{
    va_list arguments;
    char *safe, *text;

    va_start(arguments, format);
    safe = format_safe(format, arguments);
    va_end(arguments);
    text = prose_render(fd, safe);
    fd_write_all(fd, text, strlen(text));
    mem_free_secret(text);
    mem_free_secret(safe);
}
