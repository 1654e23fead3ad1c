/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainout.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/leftout.h"
#include "msgq/rowfield.h"
#include "msgq/status.h"
#include "tui/plain/prose.h"
#include "tui/ui/main_state.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "tui/widget/qr.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    PLAINOUT_COLUMNS = 11, /* most columns of a table */
    PLAINOUT_WIDE = 70, /* a narrower terminal gets blocks, not wide tables */
    PLAINOUT_ALL_PEERS = 110, /* columns that the whole table of peers needs */
};

/* ---- Tables ------------------------------------------------------------ */

/* The columns of each kind that is an answer, by their names in rows.c. */
static const char *const tables[ROWS_FIELDS][PLAINOUT_COLUMNS + 1] = {
    [ROWS_GROUPS] = {"name", "owner", "role", "members", "items", "requests"},
    [ROWS_REQUESTS] = {"group", "user", "time", "message"},
    [ROWS_MEMBERS] = {"user", "role", "online", "since", "numbers",
                      "is_compared"},
    [ROWS_FILES] = {"name", "size", "have", "seeders", "publisher", "time",
                    "state", "copies"},
    [ROWS_CONTENTS] = {"name", "files", "size", "have", "state", "modified",
                       "is_updated"},
    [ROWS_TRANSFERS] = {"group", "name", "size", "have", "rate_down", "rate_up",
                        "peers", "state"},
    [ROWS_PEERS] = {"user", "address", "rate_down", "rate_up", "total_down",
                    "total_up", "client", "way", "load"},
    [ROWS_TRACKERS] = {"address", "connected", "delay_ms", "version", "pin"},
    [ROWS_NEWS] = {"group", "name", "size", "have", "publisher", "time"},
    [ROWS_FOUND] = {"group", "name", "size", "have", "publisher", "time"},
    [ROWS_LATELY] = {"time", "text"},
    [ROWS_TRAFFIC] = {"span", "user", "total_down", "total_up"},
    [ROWS_PIECES] = {"piece", "is_here", "giver"},
    [ROWS_LIMITS] = {"direction", "rate", "group", "name", "user", "hours",
                     "holds"},
    [ROWS_SESSIONS] = {"address", "since", "is_own", "id", "computer_name",
                       "is_online", "is_revoked"},
    [ROWS_INVITES] = {"id", "by", "role", "uses", "made", "until"},
    [ROWS_HISTORY] = {"time", "text"},
    [ROWS_CHANGES] = {"path", "kind", "source", "size", "from"},
    [ROWS_FOLLOWS] = {"group", "name", "path", "used", "max", "copies",
                      "pending", "reason"},
    [ROWS_COPIES] = {"name", "user", "is_own", "is_online", "heard",
                     "computer_name"},
    [ROWS_LINKS] = {"id", "group", "name", "is_local", "until", "sent"},
    [ROWS_VERSIONS] = {"id", "date", "added", "changed", "renamed", "removed",
                       "size", "here"},
    [ROWS_TRASH] = {"path", "size", "time", "until"},
};

static bool is_narrow(void)
{
    return prose_columns(1) > 0 && prose_columns(1) < PLAINOUT_WIDE;
}

/* Also with -c, unlike prose_columns(). INT_MAX for a pipe. */
static int terminal_columns(void)
{
    struct winsize size;

    return ioctl(1, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col
                                                               : INT_MAX;
}

/* A terminal gets the load that the screen's meter shows. */
static const char *const *peer_columns(void)
{
    static const char *const all[] = {
        "user",     "address", "rate_down", "rate_up", "total_down",
        "total_up", "client",  "way",       "use",     NULL};
    static const char *const few[] = {"user", "address", "rate_down", "rate_up",
                                      "way",  "use",     NULL};

    return is_narrow() || prose_columns(1) >= PLAINOUT_ALL_PEERS ? all : few;
}

static bool is_follows_on_terminal(const struct rows *r)
{
    return r->kind == ROWS_FOLLOWS && r->count > 0 && prose_columns(1) > 0;
}

static const char *const *columns_of(const struct rows *r)
{
    static const char *const copies[] = {"group", "name",    "size", "have",
                                         "state", "is_main", "path", NULL};
    static const char *const links[] = {"id",    "group", "name",
                                        "until", "sent",  NULL};
    static const char *const follows[] = {
        "group",         "name", "path",    "used",    "max",    "copies",
        "keeps_deleted", "only", "exclude", "pending", "reason", NULL};
    static const char *const holders[] = {"name",  "user",          "is_online",
                                          "heard", "computer_name", NULL};
    bool has_local = false;

    if (r->kind == ROWS_PEERS && prose_columns(1) > 0) {
        return peer_columns();
    }
    if (r->kind == ROWS_COPIES && terminal_columns() < INT_MAX) {
        return holders;
    }
    /* A person takes "LOCAL no" to mean that a link works everywhere. */
    for (size_t i = 0; r->kind == ROWS_LINKS && i < r->count; i++) {
        has_local |= r->links[i].is_local;
    }
    if (r->kind == ROWS_LINKS && !has_local && prose_columns(1) > 0) {
        return links;
    }
    for (size_t i = 0; r->kind == ROWS_TRANSFERS && i < r->count; i++) {
        if (!r->transfers[i].is_main) {
            return copies;
        }
    }
    return is_follows_on_terminal(r) ? follows : tables[r->kind];
}

static void pad(struct buf *out, int columns)
{
    for (; columns > 0; columns--) {
        buf_append(out, " ", 1);
    }
}

/* Without a column of labels, which would take half of a narrow terminal. */
static void put_labelled(struct buf *out, const char *label, const char *safe)
{
    buf_printf(out, "%s%s:%s  %s\n", prose_style(1, PROSE_FAINT), label,
               prose_style(1, PROSE_END), safe);
}

/* A block of lines for each row. Takes the cells, of which the first `count`
 * are the header. */
static void put_blocks(struct buf *out, const struct rowfield **columns,
                       size_t count, char **cells, size_t rows)
{
    for (size_t i = 0; i < (rows + 1) * count; i++) {
        const struct rowfield *f = columns[i % count];

        buf_append_text(out, i > count && i % count == 0 ? "\n" : "");
        if (i >= count && !text_equal(cells[i], "-")) {
            put_labelled(out,
                         f->title != NULL ? intl_in_context(f->title)
                                          : _(f->heading),
                         cells[i]);
        }
        free(cells[i]);
    }
    free(cells);
}

/* In a follow rule 0 is no limit. */
static bool is_unlimited(const struct rows *r, const struct rowfield *f,
                         size_t i)
{
    return r->kind == ROWS_FOLLOWS &&
           (text_equal(f->key, "max") || text_equal(f->key, "copies")) &&
           rows_number(f, rows_at(r, i)) == 0;
}

/* On a terminal, `follows` omits the options that no rule uses. */
static bool is_unused(const struct rows *r, const struct rowfield *f)
{
    bool is_empty = is_follows_on_terminal(r);

    for (size_t i = 0; is_empty && i < r->count; i++) {
        const char *row = rows_at(r, i);

        is_empty = f->type == ROWFIELD_TEXT
                       ? *(char *const *)(row + f->offset) == NULL
                       : rows_number(f, row) == 0;
    }
    return is_empty;
}

/* Scripts read the publisher where a person reads the author. free(). */
static char *cell_text(const struct rows *r, const struct rowfield *f, size_t i)
{
    if (is_unlimited(r, f, i)) {
        return mem_strdup("-");
    }
    if (text_equal(f->key, "publisher") && r->files[i].credit != NULL &&
        terminal_columns() < INT_MAX) {
        return text_safe_string(r->files[i].credit);
    }
    return rowtext_full(f, rows_at(r, i));
}

/* Cells are made first, so that columns get the width of their widest. The
 * first row is the header. */
static void rows_table(struct buf *out, const struct rows *r)
{
    const char *const *names = columns_of(r);
    const struct rowfield *columns[PLAINOUT_COLUMNS];
    int widths[PLAINOUT_COLUMNS] = {0}, width, total = -2;
    size_t i, k, count;
    char **cells;

    for (count = 0; *names != NULL; names++) {
        columns[count] = rows_field(r->kind, *names);
        count += !is_unused(r, columns[count]);
    }
    cells = mem_calloc((r->count + 1) * count, sizeof(*cells));
    for (i = 0; i <= r->count; i++) {
        for (k = 0; k < count; k++) {
            cells[i * count + k] = i == 0 ? mem_strdup(_(columns[k]->heading))
                                          : cell_text(r, columns[k], i - 1);
            width = text_width(cells[i * count + k]);
            widths[k] = width > widths[k] ? width : widths[k];
        }
    }
    for (k = 0; k < count; k++) {
        total += widths[k] + 2;
    }
    /* The second of two columns wraps well. */
    if ((((is_narrow() || is_follows_on_terminal(r)) &&
          total > prose_columns(1)) ||
         (r->kind == ROWS_COPIES && total >= terminal_columns())) &&
        count > 2 && r->count > 0) {
        put_blocks(out, columns, count, cells, r->count);
        return;
    }
    for (i = 0; i < (r->count + 1) * count; i++) {
        bool right = columns[i % count]->unit >= UNIT_COUNT;
        bool last = i % count + 1 == count;

        width = widths[i % count] - text_width(cells[i]);
        buf_append_text(out, i == 0 ? prose_style(1, PROSE_FAINT) : "");
        pad(out, right ? width : 0);
        buf_append_text(out, cells[i]);
        pad(out, last ? 0 : right ? 2 : width + 2);
        if (last) {
            buf_append_text(out, i < count ? prose_style(1, PROSE_END) : "");
            buf_append(out, "\n", 1);
        }
        free(cells[i]);
    }
    free(cells);
}

/* A line for each entry, with its text from the column `width` on. */
static void put_left_out(struct buf *out, const char *list, int width)
{
    struct leftout_entry entry;

    for (; leftout_next(&list, &entry); free(entry.path)) {
        char *safe = text_safe_string(entry.path);

        buf_append_text(out, _("Left out"));
        pad(out, width - text_width(_("Left out")));
        buf_printf(out, "%s (%s)\n", safe, leftout_reason(entry.cause));
        free(safe);
    }
}

/* Below the row that answers the sharing of a folder. */
static void put_report(struct buf *out, const struct row_transfer *row)
{
    if (row->left_out == NULL) {
        return;
    }
    put_left_out(out, row->left_out, text_width(_("Left out")) + 2);
    if (row->left_out_count > 0 && row->litter == 0 && prose_columns(1) > 0) {
        buf_printf(out, _("Left out in all: %u\n"),
                   (unsigned)row->left_out_count);
    } else if (row->left_out_count > 0) {
        buf_printf(out, _("Left out in all: %u (junk: %u)\n"),
                   (unsigned)row->left_out_count, (unsigned)row->litter);
    }
    if (row->first_hidden != NULL && prose_columns(1) > 0) {
        char *safe = text_safe_string(row->first_hidden);

        buf_printf(out, _("Hidden names included: %u (%s)\n"),
                   (unsigned)row->hidden, safe);
        free(safe);
    } else if (row->hidden > 0) {
        buf_printf(out, _("Hidden names included: %u\n"),
                   (unsigned)row->hidden);
    }
}

static bool is_among(const char *key, const char *const *keys)
{
    while (*keys != NULL && !text_equal(key, *keys)) {
        keys++;
    }
    return *keys != NULL;
}

/* NULL if the field is left out. On a terminal, `host`, `whoami` and `info`
 * show no raw states or counters, and the last two nothing that is empty. */
static const char *label_of(const struct rows *r, const struct row_field *f)
{
    static const char *const raw_of_host[] = {
        "tracker",     "reach",        "router",     "router_kind",
        "dht",         "dht_answered", "dht_stored", "relay_rate",
        "relay_links", "confined",     NULL};
    static const char *const raw[] = {
        "handshakes",   "meetings", "relays",      "cause",
        "piece_length", "pieces",   "pieces_have", NULL};
    static const char *const names[] = {"name", "group", "user", NULL};
    const bool is_empty = f->value == NULL || (text_equal(f->value, "0") &&
                                               !is_among(f->key, names));
    const bool is_whoami_or_info = rows_value(r, "handshakes") != NULL ||
                                   rows_value(r, "pieces_have") != NULL;

    if (prose_columns(1) == 0) {
        return f->label;
    }
    if (is_whoami_or_info ? is_among(f->key, raw) || is_empty
                          : rows_value(r, "confined") != NULL &&
                                is_among(f->key, raw_of_host)) {
        return NULL;
    }
    return rowtext_label(f);
}

static void fields_table(struct buf *out, const struct rows *r)
{
    int widest = 0;

    for (size_t i = 0; i < r->count; i++) {
        const char *label = label_of(r, &r->fields[i]);

        if (label != NULL && text_width(label) > widest) {
            widest = text_width(label);
        }
    }
    for (size_t i = 0; i < r->count; i++) {
        const char *label = label_of(r, &r->fields[i]);
        char *safe = rowtext_value(&r->fields[i]);

        if (text_equal(r->fields[i].key, LEFTOUT_KEY)) {
            put_left_out(out, r->fields[i].value, widest + 2);
        } else if (label != NULL && is_narrow() &&
                   widest >= prose_columns(1) / 3) {
            put_labelled(out, label, safe);
        } else if (label != NULL && strchr(safe, ' ') == NULL &&
                   text_width(safe) + 2 <= prose_columns(1) &&
                   widest + 2 + text_width(safe) > prose_columns(1)) {
            buf_printf(out, "%s\n  %s\n", label, safe); /* a hash or a path */
        } else if (label != NULL) {
            buf_append_text(out, label);
            pad(out, widest - text_width(label) + 2);
            buf_printf(out, "%s\n", safe);
        }
        free(safe);
    }
}

/* What is handed on through a pipe stands alone; NULL: nothing is. */
static const char *lone_value(const struct rows *r)
{
    const char *line = rows_value(r, "line");

    if (rows_value(r, "curl") != NULL) {
        return rows_value(r, "url");
    }
    if (rows_value(r, "cause") != NULL &&
        rows_value(r, "pieces_have") == NULL) {
        return rows_value(r, "reason"); /* of `why`, not of `info` */
    }
    if (rows_value(r, "news") != NULL) { /* more than the line is to be read */
        return NULL;
    }
    return line == NULL && r->count == 1 ? rows_value(r, "numbers") : line;
}

static void put_lines(struct buf *out, const char *lines)
{
    while (lines != NULL && *lines != '\0') {
        size_t length = strcspn(lines, "\n");
        char *safe = text_safe(lines, length);

        buf_printf(out, "%s\n", safe);
        free(safe);
        lines += length + (lines[length] == '\n');
    }
}

static void put_note(struct buf *out, const struct row_file *f,
                     const char *text)
{
    char *name = rowtext_full(rows_field(ROWS_FILES, "name"), f);
    char *safe = text_safe_string(text);

    buf_printf(out, "%s: %s\n", name, safe);
    free(safe);
    free(name);
}

/* Below the table: "photos: 20 new, 1 changed". */
static void put_versions(struct buf *out, const struct rows *r)
{
    for (size_t i = 0; r->kind == ROWS_FILES && i < r->count; i++) {
        const struct main_item item = {.file = &r->files[i]};
        char text[WORDING_SENTENCE];

        if (item.file->reason != NULL) {
            put_note(out, item.file, item.file->reason);
        }
        if (version_counts(&item, false, text, sizeof(text))[0] != '\0') {
            put_note(out, item.file, text);
        }
    }
}

/* Below the table: who fetched how much, and when. */
static void put_guests(struct buf *out, const struct rows *r)
{
    for (size_t i = 0; r->kind == ROWS_LINKS && i < r->count; i++) {
        const struct row_link *l = &r->links[i];
        char *all = text_safe_string(l->reason), *rest, size[UNITS_TEXT];

        if (l->reason != NULL) {
            buf_printf(out, "%s: %s\n", l->id, all);
        }
        if (l->quota > 0) {
            free(all);
            all = wording_link_uploads(l);
            buf_printf(out, "%s: %s\n", l->id, all);
        }
        mem_set_string(&all, l->guests);
        for (rest = all; rest != NULL;) {
            char *line = strsep(&rest, "\n");
            char *address = text_safe_string(strsep(&line, "\t"));
            uint64_t bytes = line != NULL ? strtoull(line, &line, 10) : 0;
            int64_t when = line != NULL ? strtoll(line, NULL, 10) : 0;

            buf_printf(out, "%s: %s  %s  %s\n", l->id, address,
                       units_size(bytes, size),
                       moment_of(when, clock_wall()).brief);
            free(address);
        }
        free(all);
    }
}

void plainout_table(struct buf *out, const struct rows *rows)
{
    if (rows_value(rows, "message") != NULL &&
        rows_value(rows, "next") != NULL) {
        put_lines(out, rows_value(rows, "message"));
    } else if (lone_value(rows) != NULL) {
        char *safe = text_safe_string(lone_value(rows));

        buf_printf(out, "%s\n", safe);
        mem_free_secret(safe);
    } else if (rows->kind == ROWS_LOOKS && rows->count == 1) {
        put_lines(out, rows->looks[0].text);
    } else if (rows->kind == ROWS_FIELDS) {
        fields_table(out, rows);
    } else if (rows->kind == ROWS_FOUND && rows->count == 0) {
        put_lines(out, _("No file of your groups has such a name."));
    } else if (rows->kind == ROWS_NEWS && rows->count == 0) {
        put_lines(out, _("Nothing is new."));
    } else if (rows->kind == ROWS_CHANGES && rows->count == 0 &&
               prose_columns(1) > 0) {
        put_lines(out, _("There are no changes."));
    } else if (tables[rows->kind][0] != NULL) {
        rows_table(out, rows);
    }
    plainout_notes(out, rows);
}

void plainout_notes(struct buf *out, const struct rows *rows)
{
    put_guests(out, rows);
    put_versions(out, rows);
    if (rows->kind == ROWS_TRANSFERS && rows->count == 1) {
        put_report(out, &rows->transfers[0]);
    }
}

/* ---- Settings and warnings ---------------------------------------------- */

static void add_setting(struct event *e, const struct settings *s,
                        enum setting_id id)
{
    struct row_field *f = rows_add(&e->rows);

    f->key = mem_strdup(setting_at(id)->key);
    f->value = mem_strdup(settings_value(s, id));
}

void plainout_add_settings(struct event *e, const struct settings *s,
                           enum setting_id only)
{
    rows_init(&e->rows, ROWS_FIELDS);
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        if (only == SETTING_COUNT || id == only) {
            add_setting(e, s, id);
        }
    }
}

/* Each word once, so they stay few however long no command comes. */
void plainout_add_warning(char **warnings, const char *word)
{
    char *before = *warnings;

    if (before == NULL || strstr(before, word) == NULL) {
        *warnings = mem_printf("%s%s\n", before == NULL ? "" : before, word);
        free(before);
    }
}

void plainout_take_warning(struct plainout_warnings *w, const struct event *e)
{
    if (e->warning != NULL) {
        plainout_add_warning(&w->words, e->warning);
    }
    if (rows_value(&e->rows, LEFTOUT_KEY) != NULL) {
        mem_set_string(&w->left_out, rows_value(&e->rows, LEFTOUT_KEY));
    }
}

void plainout_clear_warnings(struct plainout_warnings *w)
{
    mem_set_string(&w->words, NULL);
    mem_set_string(&w->left_out, NULL);
}

/* ---- Status and progress ------------------------------------------------ */

int plainout_status(int code)
{
    switch (code) {
    case 0:
        return 0;
    case P2P_EUSAGE:
        return 2;
    case P2P_ENOTRACKER:
    case P2P_EPIN:
        return 3;
    case P2P_EACCES:
    case P2P_EAUTH:
    case P2P_EPASSWORD:
    case P2P_ENOTLOGIN:
        return 4;
    case P2P_ENOENT:
        return 5;
    case P2P_EVERIFY:
    case P2P_EIO:
    case P2P_ENOSPC:
    case P2P_EDQUOT:
    case P2P_EROFS:
    case P2P_EMFILE:
        return 6;
    case P2P_ETIMEDOUT:
        return 7;
    default:
        return 1;
    }
}

/* What helps against an error, when its text does not say so; or NULL. */
static const char *plainout_hint(int code)
{
    switch (code) {
    case P2P_ENOTRACKER:
        return _("try again later");
    case P2P_ENOMAJORITY:
        return _("try again when more trackers are back");
    case P2P_EAUTH:
        return _("try again, or make an account with 'register'");
    case P2P_ETIMEDOUT:
        return _("try again");
    case P2P_EEXIST:
    case P2P_EOCCUPIED:
        return _("choose another name or path");
    case P2P_EROFS:
        return _("choose another path, or mount it writable");
    default:
        return NULL;
    }
}

void plainout_progress(struct buf *out, const struct event *e)
{
    const struct event_progress *p = &e->progress;
    char done[UNITS_TEXT], total[UNITS_TEXT], rate[UNITS_TEXT];
    char left[UNITS_TEXT];
    unsigned percent = 0;

    if (p->total > 0) {
        percent = (unsigned)((double)p->done * 100.0 / (double)p->total);
    }
    buf_printf(out, _("%s %u%%, %s of %s"),
               wording_word(transfer_state_word(p->phase)), percent,
               units_size(p->done, done), units_size(p->total, total));
    if (p->rate > 0) {
        buf_printf(out, ", %s", units_rate(p->rate, rate));
    }
    if (p->eta > 0) {
        buf_printf(out, _(", %s left"), units_duration(p->eta, left));
    }
    if (p->peers > 0) {
        buf_printf(out, ngettext(", %u peer", ", %u peers", p->peers),
                   (unsigned)p->peers);
    }
}

static char *take_text(struct buf *b)
{
    char *text;

    buf_append(b, "", 1);
    text = mem_strdup((const char *)buf_head(b));
    buf_close(b);
    return text;
}

char *plainout_code(const char *line, bool is_terminal)
{
    const char *terminal = is_terminal ? getenv("TERM") : NULL;
    struct qr *q = qr_new(line, glyph_tier_wanted("auto", "UTF-8", terminal));
    struct buf b;

    buf_init(&b, (size_t)1 << 20);
    if (q != NULL) {
        qr_print(q, &b, is_terminal ? "\033[30;107m" : "",
                 is_terminal ? "\033[m" : "");
    }
    qr_free(q);
    return take_text(&b);
}

static char *plainout_link(const struct rows *link)
{
    struct buf b;

    if (text_equal(rows_value(link, "certificate"), "none") &&
        text_equal(rows_value(link, "reach"), "computer")) {
        return mem_strdup(""); /* a local one is for no friend */
    }
    buf_init(&b, (size_t)1 << 20);
    buf_printf(&b, "\n%s\n\n", _("For your friend:"));
    put_lines(&b, rows_value(link, "message"));
    if (rows_value(link, "home_url") != NULL) {
        buf_printf(&b, "\n%s\n", _("In your own network:"));
        put_lines(&b, rows_value(link, "home_url"));
    }
    buf_printf(&b, "\n%s\n", _("In a terminal:"));
    put_lines(&b, rows_value(link, "curl"));
    if (rows_value(link, "upload") != NULL) {
        put_lines(&b, rows_value(link, "curl_upload"));
        buf_append_text(&b, "\n");
        put_lines(&b, rows_value(link, "upload"));
    }
    return take_text(&b);
}

static char *plainout_next(const struct rows *r)
{
    struct buf b;

    buf_init(&b, (size_t)1 << 20);
    buf_append_text(&b, "\n");
    put_lines(&b, rows_value(r, "next"));
    return take_text(&b);
}

static char *plainout_saved(const struct rows *r)
{
    char *path, *text;

    if (r->kind != ROWS_TRANSFERS || r->count != 1 ||
        r->transfers->path == NULL) {
        return mem_strdup("");
    }
    path = text_safe_string(r->transfers->path);
    text = mem_printf(_("Saved as %s\n"), path);
    free(path);
    return text;
}

char *plainout_remark(const struct command *c, const struct rows *r,
                      bool names_place)
{
    if (c->kind == COMMAND_LINK) {
        return plainout_link(r);
    }
    if (c->kind == COMMAND_HOST_ASK || c->kind == COMMAND_HOST_FOR) {
        return plainout_next(r);
    }
    return c->kind == COMMAND_DOWNLOAD_FILE && names_place ? plainout_saved(r)
                                                           : mem_strdup("");
}

static void put_warning(struct buf *out, char **warnings, const char *word,
                        const char *text)
{
    char *safe = text_safe_string(text);

    plainout_add_warning(warnings, word);
    buf_printf(out, _("warning: %s%s\n"), safe, "");
    free(safe);
}

/* On a terminal only the cause and the way out: the message for the friend,
 * which follows, says that the link works at home only. */
static const char *link_note(const struct rows *r)
{
    const char *note = rows_value(r, "note"), *cause = strstr(note, ": ");

    return cause != NULL && prose_columns(2) > 0 &&
                   text_equal(rows_value(r, "reach"), "home")
               ? cause + strlen(": ")
               : note;
}

char *plainout_reach(const struct rows *r, bool runs_on, char **warnings)
{
    struct buf b;

    buf_init(&b, (size_t)1 << 20);
    if (rows_value(r, "advice") != NULL) {
        char *text = mem_printf("%s %s", rows_value(r, "limit"),
                                rows_value(r, "advice"));

        put_warning(&b, warnings, "local_invitation", text);
        free(text);
    }
    if (rows_value(r, "note") != NULL) {
        put_warning(&b, warnings, "home_link", link_note(r));
    }
    if (rows_value(r, "url") != NULL && rows_value(r, "trouble") != NULL) {
        put_warning(&b, warnings, "link_trouble", rows_value(r, "trouble"));
    }
    if (rows_value(r, "no_thumbnails") != NULL) {
        put_warning(&b, warnings, "no_thumbnails",
                    rows_value(r, "no_thumbnails"));
    }
    if (rows_value(r, "url") != NULL && !runs_on) {
        put_warning(&b, warnings, "not_running",
                    _("The link works only while p2ptui runs. 'p2ptui "
                      "--background' keeps it running."));
    }
    return take_text(&b);
}

char *plainout_unserved(void)
{
    return mem_printf(_("warning: %s%s\n"),
                      _("Members get this from you only while p2ptui "
                        "runs. 'p2ptui --background' keeps it running."),
                      "");
}

/* What to type after the warning with this word; "" if its text says all. */
static const char *plainout_advice(const char *warning)
{
    static const char *const advice[][2] = {
        {"two_histories",
         N_(" Only an owner can resolve this, with 'settle'.")},
        {"invitations_ended",
         N_(" The removed member may know these invitations. 'invite' makes "
            "new ones for friends who have not joined yet.")},
        {"relay_wanted",
         N_(" 'set net.relay 1024' says yes, for all your groups; 'set "
            "net.relay 0' says no.")},
        {"tracker_gone",
         N_(" If the tracker is gone for good, 'move_group GROUP TRACKER' "
            "moves the group; 'host start' prints a tracker address, on your "
            "computer or a member's.")},
        {"better_host",
         N_(" With your own name instead, it stays where it is.")},
        {"password_changed",
         N_(" Was it not you? Then somebody knows it: 'login' with the five "
            "words on your recovery note, then 'replace_account'. If they "
            "fail, tell the owners of your groups.")},
    };

    for (size_t i = 0; i < sizeof advice / sizeof advice[0]; i++) {
        if (strcmp(advice[i][0], warning) == 0) {
            return _(advice[i][1]);
        }
    }
    return "";
}

char *plainout_warning(const struct event *e)
{
    const char *list = rows_value(&e->rows, LEFTOUT_KEY);
    char *safe = text_safe_string(e->text);
    struct leftout_entry entry;
    struct buf b;

    buf_init(&b, (size_t)4 << 20);
    buf_printf(&b, _("warning: %s%s\n"), safe, plainout_advice(e->warning));
    for (bool is_first = true; leftout_next(&list, &entry); is_first = false) {
        free(safe);
        safe = text_safe_string(entry.path);
        if (!is_first) { /* that one is in the sentence */
            buf_printf(&b, "  %s (%s)\n", safe, leftout_reason(entry.cause));
        }
        free(entry.path);
    }
    free(safe);
    return take_text(&b);
}

void plainout_add_hint(struct event *e)
{
    const char *hint = plainout_hint(e->code), *gap = _("; ");
    char *clause;

    if (hint == NULL || e->text == NULL) {
        return;
    }
    /* A text of several clauses or sentences has its own advice. */
    clause = wording_clause(e->text);
    if (strstr(clause, gap) == NULL && strstr(clause, ". ") == NULL &&
        strstr(clause, "。") == NULL) {
        free(e->text);
        e->text = mem_printf("%s%s%s", clause, gap, hint);
    }
    free(clause);
}
