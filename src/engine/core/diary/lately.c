/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/diary/lately.h"

#include <stdlib.h>
#include <string.h>

#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

struct lately_line {
    enum lately_kind kind;
    int64_t time, took_ms;
    char *user, *group, *name, *detail; /* never NULL */
    uint32_t files;
    uint64_t bytes;
    bool is_part;
    uint64_t serial;
    struct diff_counts changes;
};

struct lately {
    size_t count;
    struct lately_line lines[LATELY_MAX + 1]; /* the newest first */
};

static void drop(struct lately *l, size_t i)
{
    struct lately_line *o = &l->lines[i];

    free(o->user);
    free(o->group);
    free(o->name);
    free(o->detail);
    memmove(o, o + 1, (--l->count - i) * sizeof *o);
}

static void insert(struct lately *l, const struct lately_line *n)
{
    size_t at = 0, alike = 0;

    /* That a file was shared may be noted only after it has arrived. */
    while (at < l->count &&
           l->lines[at].time +
                   ((n->kind == LATELY_SHARED || n->kind == LATELY_UPDATED) &&
                    l->lines[at].kind == LATELY_DONE) >
               n->time) {
        at++;
    }
    memmove(&l->lines[at + 1], &l->lines[at], (l->count++ - at) * sizeof *n);
    l->lines[at] = *n;
    for (size_t i = 0; i < l->count; i++) {
        alike += l->lines[i].kind == n->kind;
        if (alike > LATELY_OF_KIND || i == LATELY_MAX) {
            drop(l, i);
            return;
        }
    }
}

static char *copy_of(const char *text)
{
    return mem_strdup(text != NULL && strlen(text) < LATELY_TEXT ? text : "");
}

static struct lately_line line_of(const struct lately_news *n)
{
    return (struct lately_line){
        .kind = n->kind,
        .time = n->time,
        .took_ms = n->took_ms,
        .user = copy_of(n->user),
        .group = copy_of(n->group),
        .name = copy_of(n->name),
        .detail = copy_of(n->detail),
        .files = n->kind == LATELY_UPDATED ? n->added : n->name != NULL,
        .bytes = n->bytes,
        .is_part = n->is_part,
        .serial = n->serial,
        .changes = n->changes,
    };
}

static bool is_alike(const struct lately_line *a, const struct lately_line *b)
{
    if (a->kind != b->kind || strcmp(a->user, b->user) != 0 ||
        strcmp(a->group, b->group) != 0) {
        return false;
    }
    if (a->kind == LATELY_UPDATED) {
        return ((a->serial != 0 && a->serial == b->serial) ||
                llabs(a->time - b->time) <= LATELY_CLOSE_S) &&
               strcmp(a->name, b->name) == 0;
    }
    if (a->files == 0) {
        return true; /* only the last time is of interest */
    }
    return llabs(a->time - b->time) <= LATELY_CLOSE_S &&
           a->took_ms < LATELY_LONG_MS && b->took_ms < LATELY_LONG_MS &&
           strcmp(a->detail, b->detail) == 0 &&
           (strcmp(a->name, b->name) == 0 || !(a->is_part || b->is_part));
}

static bool is_counted(const struct diff_counts *changes)
{
    static const struct diff_counts none;

    return changes != NULL && memcmp(changes, &none, sizeof none) != 0;
}

/* The line of an item's updates has the changes of the last. Guests' files
 * belong to no version, and add up. */
bool lately_add(struct lately *l, const struct lately_news *n)
{
    struct lately_line line = line_of(n);
    bool is_news = true;

    for (size_t i = 0; i < l->count; i++) {
        const struct lately_line *o = &l->lines[i];

        if (is_alike(o, &line)) {
            line.files = o->files + (n->kind == LATELY_UPDATED
                                         ? n->added
                                         : strcmp(o->name, line.name) != 0);
            line.bytes += o->bytes;
            line.time = o->time > line.time ? o->time : line.time;
            is_news = o->serial < line.serial || !is_counted(&o->changes);
            if (o->serial == 0 && line.serial == 0) {
                line.changes.of[DIFF_NEW] += o->changes.of[DIFF_NEW];
            } else if (o->serial > line.serial || !is_news) {
                line.serial = o->serial;
                line.changes = o->changes;
            }
            drop(l, i);
            break;
        }
    }
    if (is_counted(&line.changes)) {
        line.files = line.changes.of[DIFF_NEW];
    }
    insert(l, &line);
    return is_news;
}

/* ---- In words ----------------------------------------------------------- */

static char *done_text(const struct lately_line *o, const char *size)
{
    char took[UNITS_TEXT];

    if (o->files > 1) {
        return mem_printf(ngettext("%u item of %s is downloaded, %s",
                                   "%u items of %s are downloaded, %s",
                                   o->files),
                          o->files, o->group, size);
    }
    if (o->is_part) {
        return mem_printf(_("A part of %s is downloaded"), o->name);
    }
    if (o->detail[0] == '\0') {
        return mem_printf(_("%s is downloaded"), o->name);
    }
    return o->took_ms < LATELY_LONG_MS
               ? mem_printf(_("%s is downloaded, from %s"), o->name, o->detail)
               : mem_printf(_("%s is downloaded: %s in %s, from %s"), o->name,
                            size, units_duration(o->took_ms / 1000, took),
                            o->detail);
}

static char *took_text(const struct lately_line *o, const char *size)
{
    if (o->files > 1) {
        return mem_printf(ngettext("%s downloaded %u item from you, %s",
                                   "%s downloaded %u items from you, %s",
                                   o->files),
                          o->user, o->files, size);
    }
    return mem_printf(o->is_part ? _("%s downloaded a part of %s from you, %s")
                                 : _("%s downloaded %s from you, %s"),
                      o->user, o->name, size);
}

char *lately_version_text(const char *user, const char *name,
                          const struct diff_counts *changes)
{
    char *counts, *text;

    if (!is_counted(changes)) {
        return mem_printf(_("%s updated %s"), user, name);
    }
    counts = diff_describe(changes);
    text = mem_printf(_("%s updated %s: %s"), user, name, counts);
    free(counts);
    return text;
}

static char *text_of(const struct lately_line *o)
{
    char size[UNITS_TEXT];

    switch (o->kind) {
    case LATELY_SHARED:
        return o->files > 1 ? mem_printf(ngettext("%s shared %u item with %s",
                                                  "%s shared %u items with %s",
                                                  o->files),
                                         o->user, o->files, o->group)
                            : mem_printf(_("%s shared %s with %s"), o->user,
                                         o->name, o->group);
    case LATELY_UPDATED:
        return lately_version_text(o->user, o->name, &o->changes);
    case LATELY_DONE:
        return done_text(o, units_size(o->bytes, size));
    case LATELY_TOOK:
        return took_text(o, units_size(o->bytes, size));
    case LATELY_ASKS:
        return o->detail[0] == '\0'
                   ? mem_printf(_("%s asked to join %s"), o->user, o->group)
                   : mem_printf(_("%s asked to join %s: \"%s\""), o->user,
                                o->group, o->detail);
    case LATELY_ONLINE:
        return mem_printf(_("%s came online"), o->user);
    case LATELY_JOINED:
        break;
    }
    return mem_printf(_("you are in %s now, %s let you in"), o->group, o->user);
}

static char *unless_empty(const char *text)
{
    return text[0] != '\0' ? mem_strdup(text) : NULL;
}

void lately_fill(const struct lately *l, struct rows *rows)
{
    rows_init(rows, ROWS_LATELY);
    for (size_t i = 0; i < l->count; i++) {
        const struct lately_line *o = &l->lines[i];
        struct row_lately *row = rows_add(rows);
        char *text = text_of(o);

        row->time = o->time;
        row->kind = o->kind;
        row->user = unless_empty(o->user);
        row->group = unless_empty(o->group);
        row->name = unless_empty(o->name);
        row->files = o->files;
        row->added = o->changes.of[DIFF_NEW];
        row->changed = o->changes.of[DIFF_CHANGED];
        row->renamed = o->changes.of[DIFF_MOVED];
        row->removed = o->changes.of[DIFF_REMOVED];
        row->bytes = o->bytes;
        row->text = spelling_shown_in(text, o->name);
        free(text);
    }
}

/* ---- Keeping it: facts, since the language may be another next time -------
 */

#define LINE_FORM "[i,I,s,s,s,s,i,I,I,b]"
enum { LINE_FIELDS = 10 /* an update has its serial and its changes behind */ };

static void append_changes(json_t *kept, const struct lately_line *o)
{
    json_array_append_new(kept, json_integer((json_int_t)o->serial));
    for (size_t i = 0; i < DIFF_KINDS; i++) {
        json_array_append_new(kept, json_integer(o->changes.of[i]));
    }
}

json_t *lately_to_json(const struct lately *l)
{
    json_t *all = json_array();

    for (size_t i = l->count; i > 0; i--) {
        const struct lately_line *o = &l->lines[i - 1];
        json_t *kept =
            json_pack(LINE_FORM, (int)o->kind, (json_int_t)o->time, o->user,
                      o->group, o->name, o->detail, (int)o->files,
                      (json_int_t)o->bytes, (json_int_t)o->took_ms, o->is_part);

        if (o->kind == LATELY_UPDATED) {
            append_changes(kept, o);
        }
        json_array_append_new(all, kept);
    }
    return all;
}

static void read_line(struct lately *l, json_t *kept)
{
    struct lately_news n = {0};
    struct lately_line line;
    json_int_t time, bytes, took_ms;
    int kind, files, is_part;

    if (json_unpack(kept, LINE_FORM, &kind, &time, &n.user, &n.group, &n.name,
                    &n.detail, &files, &bytes, &took_ms, &is_part) != 0 ||
        kind < 0 || kind > LATELY_UPDATED || time < 0) {
        return;
    }
    line = line_of(&n);
    line.kind = (enum lately_kind)kind;
    line.time = time;
    line.files = (uint32_t)files;
    line.bytes = (uint64_t)bytes;
    line.took_ms = took_ms;
    line.is_part = is_part != 0;
    line.serial =
        (uint64_t)json_integer_value(json_array_get(kept, LINE_FIELDS));
    for (size_t i = 0; i < DIFF_KINDS; i++) {
        line.changes.of[i] = (uint32_t)json_integer_value(
            json_array_get(kept, LINE_FIELDS + 1 + i));
    }
    insert(l, &line);
}

struct lately *lately_new(const json_t *kept)
{
    struct lately *l = mem_calloc(1, sizeof *l);

    for (size_t i = 0; i < json_array_size(kept); i++) {
        read_line(l, json_array_get(kept, i));
    }
    return l;
}

void lately_free(struct lately *l)
{
    while (l != NULL && l->count > 0) {
        drop(l, l->count - 1);
    }
    free(l);
}
