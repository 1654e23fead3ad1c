/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_names.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/layout.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "msgq/rows.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Size limit of a list, in bytes. Further entries are only counted. */
enum { LIST_MAX = 8 * 1024 * 1024 };

struct name_list {
    struct buf lines;
    uint32_t count;
};

struct differences {
    struct name_list renamed, links;
    struct map *seen; /* a set: the paths already in `renamed` */
};

/* ---- The lists ---------------------------------------------------------- */

static void put_path(struct buf *out, const char *path, size_t length)
{
    char *text = name_escape_printable(path, length);

    (void)buf_append_text(out, text);
    free(text);
}

/* Append "PATH\n", or "PATH\tLOCAL\n" if `local` is not NULL. */
static void add_line(struct name_list *list, const char *path, size_t length,
                     const char *local, size_t local_length)
{
    list->count++;
    if (buf_length(&list->lines) > LIST_MAX) {
        return;
    }
    put_path(&list->lines, path, length);
    if (local != NULL) {
        (void)buf_append_text(&list->lines, "\t");
        put_path(&list->lines, local, local_length);
    }
    (void)buf_append_text(&list->lines, "\n");
}

/* List each component of `path` that differs in `local`. A renamed directory is
 * listed once, not with every file in it. */
static void compare_paths(struct differences *d, const char *path,
                          const char *local)
{
    for (const char *name = path, *other = local;;) {
        size_t length = strcspn(name, "/"), other_length = strcspn(other, "/");
        size_t end = (size_t)(name - path) + length;

        if ((length != other_length || memcmp(name, other, length) != 0) &&
            map_put(d->seen, path, end, d) == NULL) {
            add_line(&d->renamed, path, end, local,
                     (size_t)(other - local) + other_length);
        }
        if (name[length] == '\0') {
            return;
        }
        name += length + 1;
        other += other_length + 1;
    }
}

static void compare_entries(struct differences *d, const struct manifest *m,
                            const struct item_layout *l,
                            const struct bitfield *chosen)
{
    bool has_extras = chosen == NULL || bitfield_is_full(chosen);

    for (size_t i = 0; i < m->file_count; i++) {
        if (choice_has(chosen, i)) {
            compare_paths(d, m->files[i].true_path, layout_file(l, m, i));
        }
    }
    for (size_t i = 0; has_extras && i < m->extra_count; i++) {
        const char *path = m->extras[i].true_path;

        if (m->extras[i].target == NULL || !layout_omits_links(l)) {
            compare_paths(d, path, layout_extra(l, m, i));
        } else {
            add_line(&d->links, path, strlen(path), NULL, 0);
        }
    }
}

static char *take_text(struct buf *b)
{
    char *text = buf_length(b) > 0
                     ? mem_strndup((char *)buf_head(b), buf_length(b))
                     : NULL;

    buf_close(b);
    return text;
}

static void fill_lists(const struct manifest *m, const struct item_layout *l,
                       const struct bitfield *chosen, struct row_transfer *row)
{
    struct differences d = {.seen = map_new()};

    buf_init(&d.renamed.lines, (size_t)2 * LIST_MAX);
    buf_init(&d.links.lines, (size_t)2 * LIST_MAX);
    if (m->is_directory && (m->has_standins || l != NULL)) {
        compare_entries(&d, m, l, chosen);
    }
    row->renamed = take_text(&d.renamed.lines);
    row->renamed_count = d.renamed.count;
    row->skipped_links = take_text(&d.links.lines);
    row->skipped_link_count = d.links.count;
    map_free(d.seen, NULL);
}

/* Release 0.1 stored no layout, and saved an item under its escaped name
 * (m->name). */
static bool is_renamed(const struct manifest *m, const struct item_layout *l,
                       const char *name)
{
    return layout_own_name(l) != NULL ||
           (strcmp(name, m->name) == 0 && strcmp(name, m->true_name) != 0);
}

bool transfer_names_is_renamed(const struct transfer *t)
{
    return is_renamed(t->record->manifest, t->record->layout,
                      t->record->file_name);
}

/* ---- For people --------------------------------------------------------- */

/* The original `name`, safe to print; free() it. With %XX escapes it may read
 * exactly like its replacement `local`, and is then spelled differently. */
static char *distinct_name(const char *name, const char *local)
{
    char *shown =
        strcmp(name, local) == 0 ? spelling_shown(name) : mem_strdup(name);
    char *safe = text_safe_string(shown);

    free(shown);
    return safe;
}

static void describe_renamed(const struct row_transfer *row, struct buf *out)
{
    const char *line = row->renamed;
    size_t length = strcspn(line, "\t");
    char *path = mem_strndup(line, length);
    char *local =
        mem_strndup(line + length + 1, strcspn(line + length + 1, "\n"));
    char *shown = distinct_name(path, local);

    (void)buf_printf(out,
                     ngettext("%u name is unsafe or not possible on this disk: "
                              "%.*s is saved as %.*s",
                              "%u names are unsafe or not possible on this "
                              "disk, for example: %.*s is saved as %.*s",
                              row->renamed_count),
                     (unsigned)row->renamed_count, (int)strlen(shown), shown,
                     (int)strlen(local), local);
    free(shown);
    free(local);
    free(path);
}

static void describe_links(const struct row_transfer *row, struct buf *out)
{
    (void)buf_printf(
        out,
        ngettext("%u link is left out, since this disk cannot hold links: %.*s",
                 "%u links are left out, since this disk cannot hold links, "
                 "for example: %.*s",
                 row->skipped_link_count),
        (unsigned)row->skipped_link_count,
        (int)strcspn(row->skipped_links, "\n"), row->skipped_links);
}

static struct buf *next_clause(struct buf *out)
{
    (void)buf_append_text(out, buf_length(out) > 0 ? "; " : "");
    return out;
}

static char *describe(const struct row_transfer *row, const char *name,
                      bool is_copy)
{
    struct buf out;

    buf_init(&out, LIST_MAX);
    if (row->renamed_from != NULL) {
        char *shown = distinct_name(row->renamed_from, name);

        (void)buf_printf(&out,
                         _("the name %s is unsafe or not possible on this "
                           "disk: it is saved as %s"),
                         shown, name);
        free(shown);
    }
    if (row->renamed != NULL) {
        describe_renamed(row, next_clause(&out));
    }
    if (row->skipped_links != NULL) {
        describe_links(row, next_clause(&out));
    }
    if (row->undated > 0) {
        (void)buf_printf(
            next_clause(&out),
            ngettext("this disk did not keep the date of %u file",
                     "this disk did not keep the dates of %u files",
                     row->undated),
            (unsigned)row->undated);
    }
    if (!is_copy && (row->renamed_count > 1 || row->skipped_link_count > 1)) {
        (void)buf_append_text(next_clause(&out), _("'info' lists them all"));
    }
    return take_text(&out);
}

char *transfer_names_fill_record(const struct item_record *r,
                                 struct row_transfer *row)
{
    fill_lists(r->manifest, r->layout, r->chosen, row);
    return describe(row, r->file_name, true);
}

char *transfer_names_fill_row(const struct transfer *t,
                              struct row_transfer *row)
{
    const struct manifest *m = t->record->manifest;
    const struct storage *s =
        t->content != NULL ? content_storage(t->content) : NULL;
    const char *name;

    if (s == NULL) {
        return NULL;
    }
    name = strrchr(storage_path(s), '/') + 1;
    if (is_renamed(m, storage_layout(s), name)) {
        row->renamed_from =
            name_escape_printable(m->true_name, strlen(m->true_name));
    }
    fill_lists(m, storage_layout(s), t->record->chosen, row);
    row->undated = (uint32_t)storage_undated(s);
    return describe(row, name, t->row->role == INDEX_FURTHER);
}

void transfer_names_tell(struct transfer *t)
{
    const struct waiting *w;
    struct rows holder;
    char *text;

    STAILQ_FOREACH(w, &t->waiters[GOAL_COMPLETE], link)
    {
        if (t->row->role == INDEX_MAIN &&
            !core_is_of_screen(t->core, w->request)) {
            return;
        }
    }
    rows_init(&holder, ROWS_TRANSFERS);
    text = transfer_names_fill_row(t, rows_add(&holder));
    if (text != NULL) {
        core_notice(t->core, NOTICE_WARNING, t->record->group, t->record->name,
                    "%s: %s", t->record->file_name, text);
    }
    free(text);
    rows_close(&holder);
}

/* Add one field per line. Keys must be unique, so they are numbered: PREFIX_1,
 * PREFIX_2 and so on. */
static void add_lines(struct rows *fields, const char *prefix,
                      const char *label, char *lines)
{
    for (unsigned i = 1; lines != NULL && *lines != '\0'; i++) {
        char *local = strsep(&lines, "\n");
        const char *path = strsep(&local, "\t");
        char *key = mem_printf("%s_%u", prefix, i);
        char *shown = local != NULL ? distinct_name(path, local) : NULL;
        char *value = local != NULL ? mem_printf("%s -> %s", shown, local)
                                    : mem_strdup(path);

        core_add_field(fields, key, label, value);
        free(value);
        free(shown);
        free(key);
    }
}

void transfer_names_add_fields(const struct transfer *t, struct rows *fields)
{
    struct rows holder;
    struct row_transfer *row;

    rows_init(&holder, ROWS_TRANSFERS);
    row = rows_add(&holder);
    free(transfer_names_fill_row(t, row));
    if (row->renamed_from != NULL) {
        char *shown = distinct_name(row->renamed_from, t->record->file_name);

        core_add_field(fields, "renamed_from", _("Original name"), shown);
        free(shown);
    }
    add_lines(fields, "renamed", _("Renamed"), row->renamed);
    add_lines(fields, "skipped_link", _("Link left out"), row->skipped_links);
    rows_close(&holder);
}
