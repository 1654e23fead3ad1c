/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainout.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "msgq/event.h"
#include "msgq/rowfield.h"
#include "tui/ui/wording.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/jsonout.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum { PLAINOUT_COLUMNS = 8 /* most columns of a table */ };

/* ---- Tables ------------------------------------------------------------ */

/* How a field is written; numbers stand at the right. */
enum look {
    LOOK_TEXT,
    LOOK_TIME,
    LOOK_YES,
    LOOK_ROLE,
    LOOK_STATE,
    LOOK_REASON,  /* the state of a transfer, with why it is so */
    LOOK_TRACKER, /* the state of one */
    LOOK_NUMBER,  /* the first at the right */
    LOOK_SIZE,
    LOOK_RATE,
    LOOK_DELAY,
    LOOK_SHARE,      /* of a transfer that is here */
    LOOK_FILE_SHARE, /* the same of a file, which may not be */
};

struct plain_column {
    const char *title;
    enum look look;
    size_t offset; /* of the field */
};

#define COLUMN(title, look, kind, field)                       \
    {                                                          \
        title, LOOK_##look, offsetof(struct row_##kind, field) \
    }

static const struct plain_column group_columns[] = {
    COLUMN(N_("GROUP"), TEXT, group, name),
    COLUMN(N_("OWNER"), TEXT, group, owner),
    COLUMN(N_("YOU ARE"), ROLE, group, role),
    COLUMN(N_("MEMBERS"), NUMBER, group, members),
    COLUMN(N_("FILES"), NUMBER, group, items),
    COLUMN(N_("WAITING"), NUMBER, group, requests),
};

static const struct plain_column request_columns[] = {
    COLUMN(N_("GROUP"), TEXT, request, group),
    COLUMN(N_("USER"), TEXT, request, user),
    COLUMN(N_("SINCE"), TIME, request, time),
    COLUMN(N_("MESSAGE"), TEXT, request, message),
};

static const struct plain_column member_columns[] = {
    COLUMN(N_("USER"), TEXT, member, user),
    COLUMN(N_("ROLE"), ROLE, member, role),
    COLUMN(N_("ONLINE"), YES, member, online),
    COLUMN(N_("SINCE"), TIME, member, since),
    COLUMN(N_("NUMBERS"), TEXT, member, numbers),
    COLUMN(N_("COMPARED"), YES, member, is_compared),
};

static const struct plain_column session_columns[] = {
    COLUMN(N_("ADDRESS"), TEXT, session, address),
    COLUMN(N_("SINCE"), TIME, session, since),
    COLUMN(N_("THIS COMPUTER"), YES, session, is_own),
};

static const struct plain_column invite_columns[] = {
    COLUMN(N_("ID"), TEXT, invite, id),
    COLUMN(N_("FROM"), TEXT, invite, by),
    COLUMN(N_("ROLE"), ROLE, invite, role),
    COLUMN(N_("PEOPLE"), NUMBER, invite, uses),
    COLUMN(N_("SINCE"), TIME, invite, made),
    COLUMN(N_("UNTIL"), TIME, invite, until),
};

static const struct plain_column history_columns[] = {
    COLUMN(N_("WHEN"), TIME, history, time),
    COLUMN(N_("WHAT"), TEXT, history, text),
};

static const struct plain_column file_columns[] = {
    COLUMN(N_("NAME"), TEXT, file, name),
    COLUMN(N_("SIZE"), SIZE, file, size),
    COLUMN(N_("HAVE"), FILE_SHARE, file, have),
    COLUMN(N_("SEEDERS"), NUMBER, file, seeders),
    COLUMN(N_("FROM"), TEXT, file, publisher),
    COLUMN(N_("SHARED"), TIME, file, time),
    COLUMN(N_("STATE"), STATE, file, state),
};

static const struct plain_column transfer_columns[] = {
    COLUMN(N_("GROUP"), TEXT, transfer, group),
    COLUMN(N_("NAME"), TEXT, transfer, name),
    COLUMN(N_("SIZE"), SIZE, transfer, size),
    COLUMN(N_("HAVE"), SHARE, transfer, have),
    COLUMN(N_("DOWN"), RATE, transfer, rate_down),
    COLUMN(N_("UP"), RATE, transfer, rate_up),
    COLUMN(N_("PEERS"), NUMBER, transfer, peers),
    COLUMN(N_("STATE"), REASON, transfer, state),
};

static const struct plain_column peer_columns[] = {
    COLUMN(N_("USER"), TEXT, peer, user),
    COLUMN(N_("ADDRESS"), TEXT, peer, address),
    COLUMN(N_("DOWN"), RATE, peer, rate_down),
    COLUMN(N_("UP"), RATE, peer, rate_up),
    COLUMN(N_("GAVE"), SIZE, peer, total_down),
    COLUMN(N_("TOOK"), SIZE, peer, total_up),
    COLUMN(N_("CLIENT"), TEXT, peer, client),
};

static const struct plain_column tracker_columns[] = {
    COLUMN(N_("TRACKER"), TEXT, tracker, address),
    COLUMN(N_("STATE"), TRACKER, tracker, connected),
    COLUMN(N_("DELAY"), DELAY, tracker, delay_ms),
    COLUMN(N_("VERSION"), TEXT, tracker, version),
    COLUMN(N_("PIN"), TEXT, tracker, pin),
};

#define TABLE(kind)                                                        \
    {                                                                      \
        kind##_columns, sizeof(kind##_columns) / sizeof(kind##_columns[0]) \
    }

/* Of each kind that is an answer; fields are written without a header. */
static const struct {
    const struct plain_column *columns;
    size_t count;
} tables[] = {
    [ROWS_GROUPS] = TABLE(group),       [ROWS_REQUESTS] = TABLE(request),
    [ROWS_MEMBERS] = TABLE(member),     [ROWS_FILES] = TABLE(file),
    [ROWS_TRANSFERS] = TABLE(transfer), [ROWS_PEERS] = TABLE(peer),
    [ROWS_TRACKERS] = TABLE(tracker),   [ROWS_SESSIONS] = TABLE(session),
    [ROWS_INVITES] = TABLE(invite),     [ROWS_HISTORY] = TABLE(history),
    [ROWS_FIELDS] = {NULL, 0},
};

static char *share_text(uint64_t part, uint64_t whole)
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
    char text[32];

    if (localtime_r(&when, &tm) == NULL ||
        strftime(text, sizeof text, "%Y-%m-%d %H:%M", &tm) == 0) {
        text[0] = '\0';
    }
    return mem_strdup(text);
}

static char *state_text(enum transfer_state state, const char *reason)
{
    const char *word = wording_word(transfer_state_word(state));

    return reason == NULL ? mem_strdup(word)
                          : mem_printf("%s (%s)", word, reason);
}

/* Safe text, to be freed. */
static char *cell_text(const struct plain_column *c, const void *row)
{
    const void *at = (const char *)row + c->offset;
    const struct row_transfer *t = row;
    const struct row_file *f = row;
    char text[UNITS_TEXT];

    switch (c->look) {
    case LOOK_TEXT:
        return text_safe_string(*(char *const *)at != NULL ? *(char *const *)at
                                                           : "-");
    case LOOK_TIME:
        return time_text(*(const int64_t *)at);
    case LOOK_YES:
        return mem_strdup(*(const bool *)at ? _("yes") : _("no"));
    case LOOK_ROLE:
        return mem_strdup(
            wording_word(group_role_word(*(const enum group_role *)at)));
    case LOOK_STATE:
        return state_text(f->state, NULL);
    case LOOK_REASON:
        return state_text(t->state, t->reason);
    case LOOK_TRACKER:
        return text_safe_string(wording_tracker(row));
    case LOOK_NUMBER:
        return mem_printf("%u", *(const uint32_t *)at);
    case LOOK_SIZE:
        return mem_strdup(units_size(*(const uint64_t *)at, text));
    case LOOK_RATE:
        return mem_strdup(*(const uint64_t *)at == 0
                              ? "-"
                              : units_rate(*(const uint64_t *)at, text));
    case LOOK_DELAY:
        return *(const int32_t *)at < 0
                   ? mem_strdup("-")
                   : mem_printf("%d ms", (int)*(const int32_t *)at);
    case LOOK_SHARE:
        return share_text(t->have, t->size);
    case LOOK_FILE_SHARE:
        break;
    }
    return f->state == TRANSFER_NONE ? mem_strdup("-")
                                     : share_text(f->have, f->size);
}

static void pad(struct buf *out, int columns)
{
    for (; columns > 0; columns--) {
        buf_append(out, " ", 1);
    }
}

/* Cells are made first, so that columns get the width of their widest. The
 * first row is the header. */
static void rows_table(struct buf *out, const struct rows *r)
{
    const struct plain_column *columns = tables[r->kind].columns;
    size_t i, k, count = tables[r->kind].count;
    char **cells = mem_calloc((r->count + 1) * count, sizeof(*cells));
    int widths[PLAINOUT_COLUMNS] = {0}, width;

    for (i = 0; i <= r->count; i++) {
        for (k = 0; k < count; k++) {
            cells[i * count + k] =
                i == 0 ? mem_strdup(_(columns[k].title))
                       : cell_text(&columns[k], rows_at(r, i - 1));
            width = text_width(cells[i * count + k]);
            widths[k] = width > widths[k] ? width : widths[k];
        }
    }
    for (i = 0; i < (r->count + 1) * count; i++) {
        bool right = columns[i % count].look >= LOOK_NUMBER;
        bool last = i % count + 1 == count;

        width = widths[i % count] - text_width(cells[i]);
        pad(out, right ? width : 0);
        buf_append_text(out, cells[i]);
        pad(out, last ? 0 : right ? 2 : width + 2);
        if (last) {
            buf_append(out, "\n", 1);
        }
        free(cells[i]);
    }
    free(cells);
}

static void fields_table(struct buf *out, const struct rows *r)
{
    int widest = 0, width;
    char *safe;
    size_t i;

    for (i = 0; i < r->count; i++) {
        width = text_width(r->fields[i].label);
        widest = width > widest ? width : widest;
    }
    for (i = 0; i < r->count; i++) {
        safe = text_safe_string(wording_value(&r->fields[i]));
        buf_append_text(out, r->fields[i].label);
        pad(out, widest - text_width(r->fields[i].label) + 2);
        buf_append_text(out, safe);
        buf_append(out, "\n", 1);
        free(safe);
    }
}

/* What is handed on through a pipe stands alone; NULL: nothing is. */
static const char *lone_value(const struct rows *r)
{
    const char *line = rows_value(r, "line");

    return line == NULL && r->count == 1 ? rows_value(r, "numbers") : line;
}

void plainout_table(struct buf *out, const struct rows *rows)
{
    if (lone_value(rows) != NULL) {
        char *safe = text_safe_string(lone_value(rows));

        buf_printf(out, "%s\n", safe);
        mem_free_secret(safe);
    } else if (rows->kind == ROWS_FIELDS) {
        fields_table(out, rows);
    } else if (tables[rows->kind].count > 0) {
        rows_table(out, rows);
    }
}

/* ---- JSON -------------------------------------------------------------- */

static void member_text(struct jsonout *j, const char *key, const char *text)
{
    jsonout_key(j, key);
    jsonout_string(j, text);
}

static void member_bool(struct jsonout *j, const char *key, bool value)
{
    jsonout_key(j, key);
    jsonout_bool(j, value);
}

/* Lines as an array of strings. */
static void lines_json(struct jsonout *j, const char *lines)
{
    jsonout_begin_array(j);
    while (lines != NULL && *lines != '\0') {
        size_t length = strcspn(lines, "\n");
        char *line = mem_strndup(lines, length);

        jsonout_string(j, line);
        free(line);
        lines += length + (lines[length] == '\n' ? 1 : 0);
    }
    jsonout_end_array(j);
}

static void field_json(struct jsonout *j, const struct rowfield *f,
                       const void *row)
{
    const void *at = (const char *)row + f->offset;
    size_t i;

    if (f->type == ROWFIELD_TEXT && f->lines) {
        lines_json(j, *(char *const *)at);
    } else if (f->type == ROWFIELD_TEXT) {
        jsonout_string(j, *(char *const *)at);
    } else if (f->type == ROWFIELD_BOOL) {
        jsonout_bool(j, *(const bool *)at);
    } else if (f->type == ROWFIELD_ENUM) {
        jsonout_string(j, f->words[*(const int *)at]);
    } else if (f->type == ROWFIELD_U32S) {
        jsonout_begin_array(j);
        for (i = 0; i < f->count; i++) {
            jsonout_int(j, ((const int32_t *)at)[i]);
        }
        jsonout_end_array(j);
    } else {
        jsonout_int(j, rows_number(f, row));
    }
}

static void row_json(struct jsonout *j, enum rows_kind kind, const void *row)
{
    const struct rowfield *f;

    jsonout_begin_object(j);
    for (f = rows_fields(kind); f->type != ROWFIELD_END; f++) {
        if (f->json != NULL) {
            jsonout_key(j, f->json);
            field_json(j, f, row);
        }
    }
    jsonout_end_object(j);
}

static void result_json(struct jsonout *j, const struct rows *r)
{
    size_t i;

    if (r->kind == ROWS_NONE) {
        jsonout_null(j);
        return;
    }
    if (r->kind == ROWS_FIELDS) {
        jsonout_begin_object(j);
        for (i = 0; i < r->count; i++) {
            member_text(j, r->fields[i].key, r->fields[i].value);
        }
        jsonout_end_object(j);
        return;
    }
    jsonout_begin_array(j);
    for (i = 0; i < r->count; i++) {
        row_json(j, r->kind, rows_at(r, i));
    }
    jsonout_end_array(j);
}

void plainout_json(struct buf *out, const char *command,
                   const struct event *reply, const char *warnings)
{
    struct jsonout j;

    jsonout_init(&j, out);
    jsonout_begin_object(&j);
    member_text(&j, "command", command);
    member_bool(&j, "ok", reply->code == 0);
    if (reply->code == 0) {
        jsonout_key(&j, "result");
        result_json(&j, &reply->rows);
    } else {
        jsonout_key(&j, "error");
        jsonout_begin_object(&j);
        member_text(&j, "code", err_word(reply->code));
        member_text(&j, "message",
                    reply->text != NULL ? reply->text : err_text(reply->code));
        jsonout_end_object(&j);
    }
    if (warnings != NULL) {
        jsonout_key(&j, "warnings");
        lines_json(&j, warnings);
    }
    jsonout_end_object(&j);
    buf_append(out, "\n", 1);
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
    case P2P_EROFS:
    case P2P_EMFILE:
        return 6;
    case P2P_ETIMEDOUT:
        return 7;
    default:
        return 1;
    }
}

const char *plainout_hint(int code)
{
    switch (code) {
    case P2P_ENOTRACKER:
        return _("look at your network and at the address");
    case P2P_EAUTH:
        return _("try again, or make an account with 'create_user'");
    case P2P_ETIMEDOUT:
        return _("try again");
    case P2P_EEXIST:
        return _("choose another name or place");
    case P2P_EROFS:
        return _("choose another place, or mount it writable");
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
