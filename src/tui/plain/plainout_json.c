/* SPDX-License-Identifier: MIT */
/* plainout_json: a command's answer as one line of JSON, as p2ptui-json(5)
 * describes it. Declared in plainout.h. */
#include "config.h"

#include "tui/plain/plainout.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "msgq/leftout.h"
#include "msgq/rowfield.h"
#include "msgq/status.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/jsonout.h"
#include "util/mem.h"
#include "util/text.h"

static void member_bool(struct jsonout *j, const char *key, bool value)
{
    jsonout_key(j, key);
    jsonout_bool(j, value);
}

/* A line with tabs between its columns. */
static void columns_json(struct jsonout *j, char *line, const char *const *keys)
{
    jsonout_begin_object(j);
    for (; *keys != NULL; keys++) {
        jsonout_member(j, *keys, strsep(&line, "\t"));
    }
    jsonout_end_object(j);
}

/* Lines as an array of strings, or with `keys` of objects. */
static void lines_json(struct jsonout *j, const char *lines,
                       const char *const *keys)
{
    jsonout_begin_array(j);
    while (lines != NULL && *lines != '\0') {
        size_t length = strcspn(lines, "\n");
        char *line = mem_strndup(lines, length);

        if (keys != NULL) {
            columns_json(j, line, keys);
        } else {
            jsonout_string(j, line);
        }
        free(line);
        lines += length + (lines[length] == '\n' ? 1 : 0);
    }
    jsonout_end_array(j);
}

/* `lines` is as in event.without_copy. */
static void without_copy_json(struct jsonout *j, const char *lines)
{
    char *all = mem_strdup(lines), *rest = all, *line;

    jsonout_begin_array(j);
    while ((line = strsep(&rest, "\n")) != NULL && rest != NULL) {
        jsonout_begin_object(j);
        jsonout_member(j, "name", strsep(&line, "\t"));
        jsonout_key(j, "users");
        jsonout_begin_array(j);
        while (line != NULL) {
            jsonout_string(j, strsep(&line, "\t"));
        }
        jsonout_end_array(j);
        jsonout_end_object(j);
    }
    jsonout_end_array(j);
    free(all);
}

static void left_out_json(struct jsonout *j, const char *list)
{
    struct leftout_entry entry;

    jsonout_begin_array(j);
    for (; leftout_next(&list, &entry); free(entry.path)) {
        jsonout_begin_object(j);
        jsonout_member(j, "path", entry.path);
        jsonout_member(j, "cause", leftout_word(entry.cause));
        jsonout_member(j, "reason", leftout_reason(entry.cause));
        jsonout_end_object(j);
    }
    jsonout_end_array(j);
}

/* A text of rows under the name `key`. */
static void text_json(struct jsonout *j, const char *key, const char *text)
{
    if (text != NULL && strcmp(key, LEFTOUT_KEY) == 0) {
        left_out_json(j, text);
    } else {
        jsonout_string(j, text);
    }
}

static void field_json(struct jsonout *j, const struct rowfield *f,
                       const void *row)
{
    const void *at = (const char *)row + f->offset;
    size_t i;

    if (f->type == ROWFIELD_TEXT && f->lines) {
        lines_json(j, *(char *const *)at, f->words);
    } else if (f->type == ROWFIELD_TEXT) {
        text_json(j, f->json, *(char *const *)at);
    } else if (f->type == ROWFIELD_BOOL) {
        jsonout_bool(j, *(const bool *)at);
    } else if (f->type == ROWFIELD_ENUM) {
        jsonout_string(j, f->words[*(const int *)at]);
    } else if (f->type == ROWFIELD_U32S || f->type == ROWFIELD_U64S) {
        jsonout_begin_array(j);
        for (i = 0; i < f->count; i++) {
            jsonout_int(j, f->type == ROWFIELD_U32S ? ((const int32_t *)at)[i]
                                                    : ((const int64_t *)at)[i]);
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
            jsonout_key(j, r->fields[i].key);
            text_json(j, r->fields[i].key, r->fields[i].value);
        }
        jsonout_end_object(j);
        return;
    }
    jsonout_begin_array(j);
    for (i = 0; i < r->count; i++) {
        if (r->kind == ROWS_STATUS) {
            status_json(j, &r->status[i]);
        } else {
            row_json(j, r->kind, rows_at(r, i));
        }
    }
    jsonout_end_array(j);
}

void plainout_json(struct buf *out, const char *command,
                   const struct event *reply,
                   const struct plainout_warnings *warnings)
{
    struct jsonout j;

    jsonout_init(&j, out);
    jsonout_begin_object(&j);
    jsonout_member(&j, "command", command);
    member_bool(&j, "ok", reply->code == 0);
    if (reply->code == 0 || reply->rows.kind == ROWS_COPIES) {
        jsonout_key(&j, "result");
        result_json(&j, &reply->rows);
    }
    if (reply->without_copy != NULL) {
        jsonout_key(&j, "without_copy");
        without_copy_json(&j, reply->without_copy);
    }
    if (reply->code != 0) {
        jsonout_key(&j, "error");
        jsonout_begin_object(&j);
        jsonout_member(&j, "code", err_word(reply->code));
        jsonout_member(&j, "message",
                       reply->text != NULL ? reply->text
                                           : err_text(reply->code));
        if (rows_value(&reply->rows, "missing") != NULL) {
            jsonout_key(&j, "missing");
            lines_json(&j, rows_value(&reply->rows, "missing"), NULL);
        }
        jsonout_end_object(&j);
    }
    if (warnings != NULL && warnings->words != NULL) {
        jsonout_key(&j, "warnings");
        lines_json(&j, warnings->words, NULL);
    }
    if (warnings != NULL && warnings->left_out != NULL) {
        jsonout_key(&j, LEFTOUT_KEY);
        left_out_json(&j, warnings->left_out);
    }
    jsonout_end_object(&j);
    buf_append(out, "\n", 1);
}
