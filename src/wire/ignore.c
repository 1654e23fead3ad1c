/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/ignore.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

/* A path or pattern with a NUL in place of each '/'. */
struct ignore_parts {
    const char *first, *end; /* `end` is behind the last NUL */
};

struct ignore_pattern {
    char *text; /* holds the parts */
    struct ignore_parts parts;
    char *line;   /* as it was written */
    char *folded; /* holds the parts as spelling_key() has them */
    struct ignore_parts folded_parts;
    bool is_tidied; /* it comes from tidy(), so only ignore_find() uses it */
    bool has_upper_case, has_wildcard_name;
    bool is_negated, is_for_directories, has_wildcard;
    bool is_anchored; /* else it is one part, for a name at any depth */
};

struct ignore {
    struct ignore_pattern *patterns;
    size_t count;
    struct ignore *normalized; /* in NFC and without "./"; NULL: the same */
};

static bool is_ascii(const char *text)
{
    while (*text != '\0' && (uint8_t)*text < 0x80) {
        text++;
    }
    return *text == '\0';
}

static bool has_wildcard_name(const char *pattern)
{
    const char *slash = strrchr(pattern, '/');

    for (const char *c = slash != NULL ? slash + 1 : pattern; *c != '\0'; c++) {
        if (strchr("*?[", *c) != NULL) {
            return true;
        }
        c += c[0] == '\\' && c[1] != '\0';
    }
    return false;
}

static struct ignore_parts split(char *text)
{
    struct ignore_parts parts = {text, text + strlen(text) + 1};

    for (char *at = text; (at = strchr(at, '/')) != NULL; at++) {
        *at = '\0';
    }
    return parts;
}

static const char *next_part(const char *part)
{
    return part + strlen(part) + 1;
}

/* Cut the blanks at the end, but not one behind a backslash. */
static size_t trim(char *line)
{
    size_t length = 0;

    for (size_t at = 0; line[at] != '\0'; at++) {
        if (line[at] == '\\' && line[at + 1] != '\0') {
            length = ++at + 1;
        } else if (line[at] != ' ') {
            length = at + 1;
        }
    }
    line[length] = '\0';
    return length;
}

/* False for a comment or an empty line. */
static bool parse_line(char *line, struct ignore_pattern *p)
{
    size_t length = strlen(line);

    if (length > 0 && line[length - 1] == '\r') {
        line[length - 1] = '\0';
    }
    length = trim(line);
    if (length == 0 || *line == '#') {
        return false;
    }
    p->is_for_directories = line[length - 1] == '/';
    line[length - p->is_for_directories] = '\0';
    p->is_negated = *line == '!';
    line += p->is_negated;
    p->has_wildcard = strpbrk(line, "*?[") != NULL;
    p->has_wildcard_name = has_wildcard_name(line);
    p->is_anchored = strchr(line, '/') != NULL;
    line += *line == '/';
    p->folded = spelling_key(line);
    p->has_upper_case = strcmp(p->folded, line) != 0;
    p->folded_parts = split(p->folded);
    p->parts = split(line);
    return true;
}

static void add_pattern(struct ignore *g, const char *line, bool is_tidied)
{
    struct ignore_pattern p = {.text = mem_strdup(line),
                               .is_tidied = is_tidied};

    if (parse_line(p.text, &p)) {
        p.line = mem_strdup(line);
        g->patterns[g->count++] = p;
    } else {
        free(p.text);
    }
}

/* Whether the backslash at `at` is surely an escape, and no path separator. */
static bool is_escape(const char *line, const char *at)
{
    if (at[1] == '*') {
        return at == line || strchr("*/", at[-1]) != NULL;
    }
    return at[1] != '\0' && strchr("\\ ?[]", at[1]) != NULL;
}

/* What the line means if it was written on Windows: backslashes separate
 * directories. free(). */
static char *from_windows(const char *line)
{
    char *text = mem_strdup(line);

    for (char *at = text; (at = strchr(at, '\\')) != NULL; at++) {
        if (is_escape(text, at)) {
            at++;
        } else {
            *at = '/';
        }
    }
    if (line[0] == '.' && line[1] == '\\' && text[1] == '/') {
        memmove(text, text + 1, strlen(text));
    }
    return text;
}

static size_t blank_length(const char *text)
{
    return *text == '\t' ? 1 : spelling_blank(text);
}

/* A number, as in "track #1", is part of a name. */
static bool is_comment(const char *text)
{
    return text[0] == '#' && (text[1] < '0' || text[1] > '9');
}

/* The rest of a line behind "." or the absolute path of its directory. */
static const char *skip_place(const char *line,
                              const struct ignore_place *place)
{
    if (place != NULL && (*line == '/' || *line == '~')) {
        return line + place->measure(place, line);
    }
    return line + (strncmp(line, "./", 2) == 0);
}

/* The line without the blanks around it and a comment behind it, and with an
 * absolute path made relative. free(). */
static char *tidy(const char *line, const struct ignore_place *place)
{
    const char *end;

    while (blank_length(line) > 0) {
        line += blank_length(line);
    }
    end = line = skip_place(line, place);
    for (const char *at = line; *at != '\0';) {
        const size_t blank = blank_length(at);

        if (blank > 0 && is_comment(at + blank)) {
            break;
        }
        if (blank > 0) {
            at += blank;
            continue;
        }
        at += at[0] == '\\' && at[1] != '\0';
        do {
            end = ++at;
        } while (((uint8_t)*at & 0xc0) == 0x80); /* the rest of a character */
    }
    return mem_strndup(line, (size_t)(end - line));
}

/* A guess may keep a file private, but must never expose one. */
static void add_line(struct ignore *g, const char *line, bool is_tidied)
{
    char *windows = from_windows(line);

    if (*line != '!' || !is_tidied) {
        add_pattern(g, line, is_tidied);
    }
    if (*line != '!' && strcmp(windows, line) != 0) {
        add_pattern(g, windows, is_tidied);
    }
    free(windows);
}

static struct ignore *parse_lines(const char *text,
                                  const struct ignore_place *place)
{
    enum { FORMS = 4 }; /* as written and tidied, each also from Windows */
    struct ignore *g = mem_calloc(1, sizeof *g);
    size_t lines = 1;
    char *copy = mem_strdup(text), *rest = copy;
    const char *line;

    for (const char *at = text; *at != '\0'; at++) {
        lines += *at == '\n';
    }
    g->patterns = mem_calloc(FORMS * lines, sizeof *g->patterns);
    while ((line = strsep(&rest, "\n")) != NULL) {
        char *tidied = tidy(line, place);

        /* The line as written comes last, so that it is the one reported. */
        if (strcmp(tidied, line) != 0) {
            add_line(g, tidied, true);
        }
        add_line(g, line, false);
        free(tidied);
    }
    free(copy);
    return g;
}

/* The text in NFC, with "/" for "./" at the start of a pattern. free(). */
static char *normalize(const char *text)
{
    char *result = spelling_composed(text), *to = result;

    for (const char *line = result; *line != '\0';) {
        size_t length;

        if (*line == '!') {
            *to++ = *line++;
        }
        line += strncmp(line, "./", 2) == 0;
        length = strcspn(line, "\n");
        length += line[length] == '\n';
        memmove(to, line, length);
        to += length;
        line += length;
    }
    *to = '\0';
    return result;
}

struct ignore *ignore_parse(const char *text)
{
    return ignore_parse_at(text, NULL);
}

struct ignore *ignore_parse_at(const char *text,
                               const struct ignore_place *place)
{
    struct ignore *g = parse_lines(text, place);
    char *normalized = normalize(text);

    if (strcmp(normalized, text) != 0) {
        g->normalized = parse_lines(normalized, place);
    }
    free(normalized);
    return g;
}

void ignore_free(struct ignore *g)
{
    if (g != NULL) {
        ignore_free(g->normalized);
        for (size_t i = 0; i < g->count; i++) {
            free(g->patterns[i].text);
            free(g->patterns[i].line);
            free(g->patterns[i].folded);
        }
        free(g->patterns);
        free(g);
    }
}

bool ignore_is_text(const char *text)
{
    for (const char *c = text; *c != '\0'; c++) {
        if ((uint8_t)*c < ' ' && strchr("\t\n\f\x1a", *c) == NULL) {
            return false;
        }
    }
    return true;
}

/* Most patterns are a name or "*.ext", and fnmatch() is slow in UTF-8. */
static bool name_matches(const char *pattern, const char *name)
{
    const char *literal = pattern + (*pattern == '*');
    size_t length = strcspn(literal, "*?[\\"), name_length = strlen(name);

    if (literal[length] != '\0') {
        return fnmatch(pattern, name, 0) == 0;
    }
    return literal == pattern
               ? strcmp(pattern, name) == 0
               : name_length >= length &&
                     strcmp(name + name_length - length, literal) == 0;
}

static bool is_any_depth(const char *part)
{
    size_t stars = strspn(part, "*");

    return stars >= 2 && part[stars] == '\0';
}

/* After a mismatch only the last "**" takes one more name, which keeps the cost
 * at parts times names. */
static bool path_matches(struct ignore_parts pattern, struct ignore_parts path)
{
    const char *part = pattern.first, *name = path.first;
    const char *retry_part = NULL, *retry_name = NULL;

    while (name != path.end) {
        if (part != pattern.end && is_any_depth(part)) {
            retry_part = part = next_part(part);
            retry_name = name;
        } else if (part != pattern.end && name_matches(part, name)) {
            part = next_part(part);
            name = next_part(name);
        } else if (retry_part != NULL) {
            part = retry_part;
            name = retry_name = next_part(retry_name);
        } else {
            return false;
        }
    }
    return part == pattern.end;
}

/* A path, split for matching. */
struct ignore_path {
    char *text;
    struct ignore_parts names;
    const char *last;
};

static struct ignore_path split_path(char *text)
{
    const char *slash = strrchr(text, '/');
    const char *last = slash != NULL ? slash + 1 : text;

    return (struct ignore_path){text, split(text), last};
}

/* `parts` is p->parts or p->folded_parts. */
static bool pattern_matches(const struct ignore_pattern *p,
                            struct ignore_parts parts,
                            const struct ignore_path *path)
{
    return p->is_anchored ? path_matches(parts, path->names)
                          : name_matches(parts.first, path->last);
}

/* What is asked about each spelling of a path. */
struct ignore_query {
    bool is_directory;
    bool is_tolerant; /* of other case, and of untidy lines */
};

/* A path as it is spelled, and as spelling_key() has it. */
struct ignore_cases {
    struct ignore_path exact, folded;
    bool differ;
};

static bool applies(const struct ignore_pattern *p,
                    const struct ignore_cases *path, struct ignore_query q)
{
    const bool folds =
        q.is_tolerant && !p->is_negated && (path->differ || p->has_upper_case);

    if ((p->is_for_directories && !q.is_directory) ||
        (p->is_tidied && !q.is_tolerant)) {
        return false;
    }
    return pattern_matches(p, p->parts, &path->exact) ||
           (folds && pattern_matches(p, p->folded_parts, &path->folded));
}

/* The ways to spell a name at any depth have the same checksum. It is stored,
 * so its key is fixed. */
static uint64_t line_sum(const char *line)
{
    static const uint64_t key[2];
    const size_t end = strlen(line) - (line[strlen(line) - 1] == '/');
    const bool is_name = strncmp(line, "**/", 3) == 0 && end > 3 &&
                         memchr(line + 3, '/', end - 3) == NULL;
    const size_t start = is_name ? 3 : 0;

    return siphash(key, (const uint8_t *)line + start, end - start);
}

/* Set the fields of `hit` that depend on all matching exclusions. */
static void add_exclusions(const struct ignore *g,
                           const struct ignore_cases *path,
                           struct ignore_query q, struct ignore_hit *hit)
{
    hit->has_wildcard_name = true;
    for (size_t i = 0; i < g->count; i++) {
        const struct ignore_pattern *p = &g->patterns[i];

        if (!p->is_negated && applies(p, path, q)) {
            hit->has_wildcard_name &= p->has_wildcard_name;
            hit->lines_sum += line_sum(p->line);
        }
    }
}

static struct ignore_hit match_bytes(const struct ignore *g, const char *path,
                                     struct ignore_query q)
{
    char *lower = q.is_tolerant ? spelling_key(path) : mem_strdup(path);
    const bool differ = strcmp(lower, path) != 0;
    const struct ignore_cases cases = {split_path(mem_strdup(path)),
                                       split_path(lower), differ};
    struct ignore_hit hit = {0};
    bool is_reached = false; /* by a '!' pattern with a wildcard */

    for (size_t i = g->count; i > 0 && hit.verdict == IGNORE_NO_MATCH; i--) {
        const struct ignore_pattern *p = &g->patterns[i - 1];

        if (!applies(p, &cases, q)) {
            continue;
        }
        if (q.is_directory && p->is_negated && p->has_wildcard) {
            is_reached = true;
            continue;
        }
        hit.verdict = p->is_negated ? IGNORE_INCLUDED : IGNORE_EXCLUDED;
        hit.line = p->line;
    }
    if (hit.verdict == IGNORE_EXCLUDED && q.is_tolerant) {
        add_exclusions(g, &cases, q, &hit);
    }
    free(cases.exact.text);
    free(cases.folded.text);
    if (is_reached) {
        hit.verdict =
            hit.verdict == IGNORE_EXCLUDED ? IGNORE_TRAVERSED : IGNORE_INCLUDED;
    }
    return hit;
}

static struct ignore_hit match_composed(const struct ignore *g,
                                        const char *path, struct ignore_query q)
{
    char *composed =
        is_ascii(path) ? mem_strdup(path) : spelling_composed(path);
    const struct ignore_hit hit =
        match_bytes(g->normalized != NULL ? g->normalized : g, composed, q);

    free(composed);
    return hit;
}

/* Other spellings only add exclusions, so that they never expose a file. */
static struct ignore_hit match(const struct ignore *g, const char *path,
                               struct ignore_query q)
{
    struct ignore_hit hit, other;

    if (g == NULL) {
        return (struct ignore_hit){0};
    }
    hit = match_bytes(g, path, q);
    if (hit.verdict == IGNORE_EXCLUDED ||
        (is_ascii(path) && g->normalized == NULL)) {
        return hit;
    }
    other = match_composed(g, path, q);
    return other.verdict == IGNORE_EXCLUDED ? other : hit;
}

enum ignore_verdict ignore_match(const struct ignore *g, const char *path,
                                 bool is_directory)
{
    return match(g, path, (struct ignore_query){is_directory, false}).verdict;
}

static const char *last_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

/* Nothing records the encoding of a name that is not UTF-8, so any exclusion
 * that is not ASCII may mean it. Only a later '!' pattern settles that. */
static const struct ignore_pattern *
find_uncertain(const struct ignore *g, const char *path, bool is_directory)
{
    const struct ignore_path exact = split_path(mem_strdup(path));
    const struct ignore_pattern *found = NULL;

    for (size_t i = 0; i < g->count; i++) {
        const struct ignore_pattern *p = &g->patterns[i];

        if (p->is_for_directories && !is_directory) {
            continue;
        }
        if (!p->is_negated && !is_ascii(p->line)) {
            found = p;
        } else if (p->is_negated && pattern_matches(p, p->parts, &exact)) {
            found = NULL;
        }
    }
    free(exact.text);
    return found;
}

struct ignore_hit ignore_find(const struct ignore *g, const char *path,
                              bool is_directory)
{
    const struct ignore_hit hit =
        match(g, path, (struct ignore_query){is_directory, true});
    const char *name = last_name(path);
    const struct ignore_pattern *p;

    if (g == NULL || hit.verdict == IGNORE_EXCLUDED ||
        text_is_utf8(name, strlen(name))) {
        return hit;
    }
    p = find_uncertain(g, path, is_directory);
    if (p == NULL) {
        return hit;
    }
    return (struct ignore_hit){IGNORE_EXCLUDED, p->line, line_sum(p->line),
                               p->has_wildcard_name, .is_uncertain = true};
}

static bool has_inclusion(const struct ignore *g, const char *path,
                          bool is_directory, bool needs_name)
{
    const struct ignore_path exact = split_path(mem_strdup(path));
    bool names = false;

    for (size_t i = 0; g != NULL && !names && i < g->count; i++) {
        const struct ignore_pattern *p = &g->patterns[i];

        names = p->is_negated && !(needs_name && p->has_wildcard_name) &&
                (is_directory || !p->is_for_directories) &&
                pattern_matches(p, p->parts, &exact);
    }
    free(exact.text);
    return names;
}

bool ignore_names(const struct ignore *g, const char *path, bool is_directory)
{
    return has_inclusion(g, path, is_directory, true);
}

bool ignore_has_inclusion(const struct ignore *g, const char *path,
                          bool is_directory)
{
    return has_inclusion(g, path, is_directory, false);
}

char *ignore_line_for(const char *path)
{
    /* A '?' in its place would match every name of the same length. */
    static const char other_byte[] = "[![:print:]]";
    const bool is_utf8 = text_is_utf8(path, strlen(path));
    char *line = mem_alloc(sizeof other_byte * strlen(path) + 2), *to = line;

    *to++ = '/';
    for (const char *c = path; *c != '\0'; c++) {
        if (strchr("*?[\\", *c) != NULL ||
            (*c == ' ' && (c[1] == '\0' || is_comment(c + 1)))) {
            *to++ = '\\';
        }
        if ((uint8_t)*c >= 0x80 && !is_utf8) {
            to = stpcpy(to, other_byte);
        } else if ((uint8_t)*c < ' ') {
            *to++ = '?';
        } else {
            *to++ = *c;
        }
    }
    *to = '\0';
    return line;
}

static bool is_nas_litter(const char *name)
{
    return strcmp(name, "@eaDir") == 0 || strcmp(name, "#recycle") == 0 ||
           strcmp(name, ".@__thumb") == 0 || strcmp(name, "@Recycle") == 0 ||
           strcasecmp(name, "$RECYCLE.BIN") == 0;
}

const char *ignore_find_photo_bin(const char *name)
{
    static const char *const patterns[] = {".trashed-*", ".pending-*",
                                           ".dtrash", ".trash"};

    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++) {
        if (*name == '.' && name_matches(patterns[i], name)) {
            return patterns[i];
        }
    }
    return NULL;
}

bool ignore_is_litter(const char *name)
{
    static const char *const patterns[] = {
        ".DS_Store",
        "._*",
        "Icon\r",
        "lost+found",
        ".Trash-*",
        ".Trashes",
        "~$*",
        ".~lock.*",
        ".*.sw[m-p]",
        ".sw[m-p]",
        ".*.kate-swp",
        ".#*",
        "#*#",
        /* Deleted, but still open, perhaps by us. */
        ".fuse_hidden*",
        ".nfs0*",
    };

    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++) {
        if (*patterns[i] == *name && name_matches(patterns[i], name)) {
            return true;
        }
    }
    /* Windows writes these in either case. */
    return strcasecmp(name, "Thumbs.db") == 0 ||
           strcasecmp(name, "desktop.ini") == 0 || is_nas_litter(name) ||
           ignore_find_photo_bin(name) != NULL;
}

static bool is_sync_litter(const char *path)
{
    const char *name = last_name(path);

    return strcmp(name, ".stversions") == 0 || strcmp(name, ".stfolder") == 0 ||
           strcmp(path, ".sync/Archive") == 0 ||
           name_matches("*/.sync/Archive", path);
}

bool ignore_is_litter_path(const char *path)
{
    return ignore_is_litter(last_name(path)) || is_sync_litter(path);
}

bool ignore_lies_in_litter(const char *path)
{
    char *copy = mem_strdup(path), *slash;
    bool lies = ignore_is_litter_path(copy);

    while (!lies && (slash = strrchr(copy, '/')) != NULL) {
        *slash = '\0';
        lies = ignore_is_litter_path(copy);
    }
    free(copy);
    return lies;
}
