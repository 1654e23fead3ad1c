/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/rowtext.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "msgq/leftout.h"
#include "msgq/rowfield.h"
#include "msgq/rows.h"
#include "tui/setting/pathname.h"
#include "tui/terminal/cell.h"
#include "tui/ui/main_state.h"
#include "tui/ui/model.h"
#include "util/clock.h"
#include "util/commalist.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

const char *rowtext_role(int role)
{
    switch ((enum group_role)role) {
    case GROUP_PENDING:
        return _("asked");
    case GROUP_REJECTED:
        return _("refused");
    case GROUP_READER:
        return _("reader");
    case GROUP_MEMBER:
        return _("member");
    case GROUP_ADMIN:
        return _("admin");
    case GROUP_OWNER:
        return _("owner");
    case GROUP_NONE:
        break;
    }
    return "-";
}

enum theme_role rowtext_relation(const struct model *m,
                                 const struct row_group *g, bool chosen,
                                 char *out, size_t size)
{
    if (g->is_damaged) {
        snprintf(out, size, "! %s", _("damaged"));
        return ROLE_ERROR;
    }
    if (g->has_two_histories) {
        snprintf(out, size, "! %s", rowtext_role(g->role));
        return ROLE_ERROR;
    }
    if (g->is_away && model_offline_host(m) == NULL) {
        snprintf(out, size, "%s", _("no tracker"));
        return ROLE_WARNING;
    }
    if (g->requests > 0 && !chosen) {
        snprintf(out, size, ngettext("%u request", "%u requests", g->requests),
                 g->requests);
        return ROLE_WARNING;
    }
    snprintf(out, size, "%s", rowtext_role(g->role));
    return g->role == GROUP_REJECTED ? ROLE_ERROR
           : g->role >= GROUP_READER ? ROLE_TEXT
                                     : ROLE_FRAME;
}

/* ---- A field ------------------------------------------------------------ */

static const char *text_of(const struct rowfield *f, const void *row)
{
    const char *text = *(char *const *)((const char *)row + f->offset);

    /* A caller that has not named its computer is shown by its address. */
    return text == NULL && f == rows_field(ROWS_SESSIONS, "computer_name")
               ? ((const struct row_session *)row)->address
               : text;
}

const char *rowtext_brief(const struct rowfield *f, const void *row,
                          int64_t now, char out[WORDING_MAX])
{
    const struct row_file *file = row;
    int64_t n;

    if (f->type == ROWFIELD_TEXT) {
        return text_of(f, row) != NULL ? text_of(f, row) : "";
    }
    n = rows_number(f, row);
    switch (f->unit) {
    case UNIT_TIME:
        return wording_day(n, now, out);
    case UNIT_TIMESTAMP:
        return units_timestamp(n, out);
    case UNIT_YES:
        return n != 0 ? _("yes") : _("no");
    case UNIT_ROLE:
        return rowtext_role((int)n);
    case UNIT_HERE:
        return ((const struct row_version *)row)->is_recoverable
                   ? _("recoverable")
                   : wording_word(f->words[n]);
    case UNIT_STATE:
    case UNIT_REASON:
        return wording_word(f->words[n]);
    case UNIT_TRACKER:
        return wording_tracker(row);
    case UNIT_WAY:
        return wording_way(row, out);
    case UNIT_FIGURE:
        return n < 0 ? "?" : units_count((uint64_t)n, out);
    case UNIT_BYTES:
        return units_size((uint64_t)n, out);
    case UNIT_RATE:
        return units_short((uint64_t)n, out);
    case UNIT_LIMIT:
        return n == 0 ? _("paused") : units_short((uint64_t)n, out);
    case UNIT_SECONDS:
        return wording_time_left(n, out);
    case UNIT_PART:
        if (main_transfer_has_all(row)) {
            return wording_percent(1, 1, out); /* nothing of it is missing */
        }
        return wording_percent((uint64_t)n,
                               ((const struct row_transfer *)row)->size, out);
    case UNIT_FILE_PART:
        return file->size == 0 && file->state != TRANSFER_NONE
                   ? wording_percent(1, 1, out)
                   : wording_percent((uint64_t)n, file->size, out);
    case UNIT_LETTER:
        snprintf(out, WORDING_MAX, "%c", (int)n);
        return out;
    case UNIT_MS:
        snprintf(out, WORDING_MAX, _("%dms"), (int)n);
        return n < 0 ? "" : out;
    case UNIT_PERCENT:
        if (n < 0 && f == rows_field(ROWS_PEERS, "use") &&
            ((const struct row_peer *)row)->load >= 0) {
            return wording_low_load();
        }
        snprintf(out, WORDING_MAX, "%d%%", (int)n);
        return n < 0 ? "-" : out;
    default:
        snprintf(out, WORDING_MAX, "%lld", (long long)n);
        return f->words != NULL ? wording_word(f->words[n]) : out;
    }
}

static char *part_text(uint64_t part, uint64_t whole)
{
    unsigned percent = 100;

    if (whole > 0) {
        percent = (unsigned)((double)part * 100.0 / (double)whole);
        percent = percent > 99 && part < whole ? 99 : percent;
    }
    return mem_printf("%u%%", percent);
}

static char *time_text(int64_t seconds)
{
    time_t when = (time_t)seconds;
    struct tm tm;
    char text[UNITS_TEXT];

    if (when != seconds || clock_localtime(&when, &tm) == NULL ||
        strftime(text, sizeof text, "%Y-%m-%d %H:%M", &tm) == 0) {
        units_date(seconds, text);
    }
    return mem_strdup(text);
}

static char *reason_text(const struct row_transfer *t)
{
    const char *word = wording_word(transfer_state_word(t->state));

    return t->reason == NULL ? mem_strdup(word)
                             : mem_printf("%s (%s)", word, t->reason);
}

static char *way_text(const struct row_peer *p)
{
    char text[WORDING_MAX];

    return text_safe_string(p->way == WAY_NONE && p->reason != NULL
                                ? p->reason
                                : wording_way(p, text));
}

static char *name_text(const char *standin)
{
    char *name = spelling_shown(standin);
    char *safe = text_safe_string(name);

    free(name);
    return safe;
}

char *rowtext_patterns(const char *lines)
{
    char *copy = mem_strdup(lines), *rest = copy, *list = NULL, *safe;
    const char *line;

    while ((line = strsep(&rest, "\n")) != NULL) {
        commalist_add(&list, line);
    }
    safe = text_safe_string(list != NULL ? list : "");
    free(list);
    free(copy);
    return safe;
}

static bool has_patterns(const char *key)
{
    return text_equal(key, "only") || text_equal(key, "exclude") ||
           text_equal(key, "exceptions");
}

char *rowtext_full(const struct rowfield *f, const void *row)
{
    const struct row_transfer *t = row;
    const struct row_file *file = row;
    char text[WORDING_MAX];
    int64_t n;

    if (f->type == ROWFIELD_TEXT && text_equal(f->json, "name") &&
        text_of(f, row) != NULL) {
        return name_text(text_of(f, row));
    }
    if (f->type == ROWFIELD_TEXT && has_patterns(f->key) &&
        text_of(f, row) != NULL) {
        return rowtext_patterns(text_of(f, row));
    }
    if (f->type == ROWFIELD_TEXT) {
        return text_safe_string(text_of(f, row) != NULL ? text_of(f, row)
                                                        : "-");
    }
    n = rows_number(f, row);
    switch (f->unit) {
    case UNIT_TIME:
        return n == 0 ? mem_strdup("-") : time_text(n);
    case UNIT_ROLE:
        return mem_strdup(wording_word(f->words[n]));
    case UNIT_REASON:
        return reason_text(t);
    case UNIT_WAY:
        return way_text(row);
    case UNIT_RATE:
        return mem_strdup(n == 0 ? "-" : units_rate((uint64_t)n, text));
    case UNIT_LIMIT:
        return mem_strdup(n == 0 ? _("paused") : units_rate((uint64_t)n, text));
    case UNIT_MS:
        return n < 0 ? mem_strdup("-") : mem_printf("%d ms", (int)n);
    case UNIT_PART:
        return t->size == 0 && !main_transfer_has_all(t)
                   ? part_text(0, 1)
                   : part_text(t->have, t->size);
    case UNIT_FILE_PART:
        return file->state == TRANSFER_NONE ? mem_strdup("-")
                                            : part_text(file->have, file->size);
    default:
        return text_safe_string(rowtext_brief(f, row, 0, text));
    }
}

/* ---- Lines of dialogs --------------------------------------------------- */

/* Other kinds have a view. */
static const struct line_column {
    const char *key;
    int width; /* 0: all of it */
} lines[ROWS_FIELDS + 1][8] = {
    [ROWS_GROUPS] = {{"name", 20}, {"owner", 14}, {"members", 10}, {"role", 9}},
    [ROWS_PEERS] = {{"letter", 2},
                    {"user", 14},
                    {"address", 22},
                    {"use", 5},
                    {"rate_down", 9},
                    {"rate_up", 9}},
    [ROWS_LATELY] = {{"time", ROWTEXT_VALUE - 2}, {"text", 0}},
    [ROWS_TRAFFIC] = {{"span", 10},
                      {"user", 14},
                      {"total_down", 10},
                      {"total_up", 10}},
    [ROWS_PIECES] = {{"piece", 8}, {"is_here", 6}, {"giver", 20}},
    [ROWS_LIMITS] = {{"direction", 5},
                     {"rate", 9},
                     {"group", 12},
                     {"name", 16},
                     {"user", 10},
                     {"hours", 11}},
    [ROWS_SESSIONS] = {{"computer_name", 21},
                       {"is_online", 8},
                       {"since", 16},
                       {"is_own", 8},
                       {"is_revoked", 10}},
    [ROWS_INVITES] =
        {{"by", 13}, {"role", 10}, {"uses", 8}, {"made", 16}, {"until", 16}},
    [ROWS_CHANGES] = {{"kind", 9}, {"path", 30}, {"source", 17}, {"size", 9}},
    [ROWS_FOLLOWS] = {{"group", 14}, {"name", 14}, {"path", 28}, {"used", 9}},
    [ROWS_COPIES] = {{"name", 26},
                     {"user", 10},
                     {"computer_name", 13},
                     {"heard", 16}},
    [ROWS_VERSIONS] = {{"date", 19},
                       {"added", 6},
                       {"changed", 8},
                       {"removed", 8},
                       {"renamed", 9},
                       {"here", 11}},
    [ROWS_CONTENTS] = {{"name", 34},
                       {"size", 9},
                       {"modified", 16},
                       {"have", 6}},
    [ROWS_TRANSFERS] = {{"name", 14},
                        {"path", 32},
                        {"is_main", 9},
                        {"state", 10}},
    [ROWS_TRASH] = {{"path", 42}, {"size", 9}, {"time", 16}},
    [ROWS_LINKS] = {{"name", 24}, {"until", 16}, {"sent", 9}, {"fetched", 16}},
    [ROWS_HISTORY] = {{"time", ROWTEXT_VALUE - 2}, {"text", 0}},
};

/* `line` (taken), `gap`, and a text filled up or cut to `width` columns. */
static char *add_column(char *line, const char *gap, const char *text,
                        int width)
{
    char *safe = text_safe_string(text), *longer;
    size_t length = strlen(safe), used = width == 0 ? length : 0;

    while (used < length) {
        uint32_t character;
        int w;
        size_t bytes = cell_next(safe + used, length - used, &character, &w);

        if (w > width) {
            break;
        }
        width -= w;
        used += bytes;
    }
    longer = mem_printf("%s%s%.*s%*s", line, gap, (int)used, safe, width, "");
    free(safe);
    free(line);
    return longer;
}

char *rowtext_path(const char *path, int width)
{
    char *home = wording_path(path), *utf8 = spelling_utf8(home);
    char *safe = text_safe_string(utf8), *cut;
    const char *tail = safe;

    while (cell_width(tail) > (tail == safe ? width : width - 2) ||
           ((unsigned char)*tail & 0xc0) == 0x80) {
        tail++;
    }
    cut = mem_printf("%s%s", tail == safe ? "" : "..", tail);
    free(safe);
    free(utf8);
    free(home);
    return cut;
}

const char *rowtext_retention(const struct row_trash *file)
{
    switch (file->retention) {
    case TRASH_ARCHIVED:
        return _("archived");
    case TRASH_LAST_GOOD:
        return _("last good version");
    case TRASH_LAST_COPY:
        return _("last copy");
    default:
        return _("own work");
    }
}

/* What a dialog writes otherwise than a narrow column, or NULL; for free(). */
static char *own_text(enum rows_kind kind, const struct rowfield *f,
                      const void *row, int width)
{
    const struct row_trash *trash = row;
    const struct row_link *link = row;

    if (kind == ROWS_LINKS && text_equal(f->key, "name") &&
        link->name == NULL) {
        return mem_printf(_("group %s"), link->group);
    }
    if (kind == ROWS_CONTENTS && text_equal(f->key, "name")) {
        const struct row_file *file = row;
        char *name = spelling_shown(file->name);
        char *text = mem_printf("%c %s%s", file->is_updated ? '*' : ' ', name,
                                file->is_directory ? "/" : "");

        free(name);
        return text;
    }
    if (kind == ROWS_CHANGES && text_equal(f->key, "source")) {
        return mem_strdup(((const struct row_change *)row)->source ==
                                  CHANGE_ON_DISK
                              ? _("on your disk")
                              : _("in the update"));
    }
    if (kind == ROWS_COPIES && text_equal(f->key, "heard") &&
        ((const struct row_copy *)row)->is_online) {
        return mem_strdup(_("now"));
    }
    if (kind == ROWS_TRASH && text_equal(f->key, "path")) {
        char *name = spelling_utf8(pathname_base(trash->path));
        char *text = mem_printf(
            trash->retention == TRASH_EXPIRES ? "%s  (%s)" : "%s  (%s, %s)",
            name, trash->name ? trash->name : "-", rowtext_retention(trash));

        free(name);
        return text;
    }
    if (text_equal(f->key, "path") && text_of(f, row) != NULL) {
        return rowtext_path(text_of(f, row), width);
    }
    return f->unit == UNIT_TIME || text_equal(f->key, "name")
               ? rowtext_full(f, row)
               : NULL;
}

/* The changes of one version need no column that says where they are. */
static const struct line_column *columns_of(const struct rows *r)
{
    static const struct line_column of_version[] = {
        {"kind", 9}, {"path", 49}, {"size", 9}, {NULL, 0}};

    return r->kind == ROWS_CHANGES && r->count > 0 &&
                   r->changes->source == CHANGE_IN_VERSION
               ? of_version
               : lines[r->kind];
}

/* Without a row: the titles, which leave room for the mark of the list. */
static char *line_of(const struct rows *r, const void *row)
{
    const struct line_column *columns = columns_of(r);
    const enum rows_kind kind = r->kind;
    char *line = mem_strdup(row == NULL ? " " : ""), text[WORDING_MAX];

    for (const struct line_column *c = columns; c->key != NULL; c++) {
        const struct rowfield *f = rows_field(kind, c->key);
        char *own = row != NULL ? own_text(kind, f, row, c->width) : NULL;
        const bool is_whole = row != NULL && f->unit == UNIT_TIMESTAMP;

        line = add_column(line, c == columns ? "" : "  ",
                          own != NULL        ? own
                          : row != NULL      ? rowtext_brief(f, row, 0, text)
                          : f->title != NULL ? intl_in_context(f->title)
                                             : "",
                          is_whole ? 0 : c->width);
        free(own);
    }
    return line;
}

char *rowtext_header(const struct rows *r)
{
    return lines[r->kind][0].key == NULL ? NULL : line_of(r, NULL);
}

/* Is the value of this field a number of bytes? */
static bool is_size(const struct row_field *f)
{
    static const char *const keys[] = {
        "size",          "have",     "piece_length", "downloaded",
        "excluded_size", "uploaded", "excluded_size"};
    size_t i;

    for (i = 0; f->key != NULL && i < sizeof(keys) / sizeof(keys[0]); i++) {
        if (strcmp(f->key, keys[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* The first entry stands for all in a dialog's one line. */
static char *left_out_value(const char *list)
{
    struct leftout_entry entry;
    char *words, *safe;

    if (!leftout_next(&list, &entry)) {
        return mem_strdup("-");
    }
    words = leftout_describe(&entry);
    safe = text_safe_string(words);
    free(words);
    free(entry.path);
    return safe;
}

char *rowtext_value(const struct row_field *f)
{
    uint64_t n =
        is_size(f) && f->value != NULL ? strtoull(f->value, NULL, 10) : 0;
    char size[UNITS_TEXT], bytes[UNITS_TEXT];

    if (text_equal(f->key, "name") && f->value != NULL) {
        return name_text(f->value);
    }
    if (text_equal(f->key, LEFTOUT_KEY)) {
        return left_out_value(f->value);
    }
    if (has_patterns(f->key)) {
        return rowtext_patterns(f->value);
    }
    if (text_equal(f->key, "relay_rate") && f->value != NULL) {
        return mem_strdup(units_rate(strtoull(f->value, NULL, 10), size));
    }
    return n >= 1024 ? mem_printf(_("%s (%s bytes)"), units_size(n, size),
                                  units_count(n, bytes))
                     : text_safe_string(wording_value(f));
}

const char *rowtext_label(const struct row_field *f)
{
    return f->label != NULL ? f->label : f->key;
}

static char *field_line(const struct row_field *f)
{
    char *label =
        add_column(mem_strdup(""), "", rowtext_label(f), ROWTEXT_VALUE - 2);
    char *value = rowtext_value(f);
    char *line = mem_printf("%s  %s", label, value);

    free(label);
    free(value);
    return line;
}

char *rowtext_line(const struct rows *r, size_t i)
{
    return r->kind == ROWS_FIELDS ? field_line(&r->fields[i])
                                  : line_of(r, rows_at(r, i));
}
