/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/omission.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/status.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/mem.h"

enum { NAMED_MAX = 10 /* entries of each cause */ };

enum omission_weight {
    COUNTS,
    UNREAD,               /* it counts, and `share` fails too */
    UNLESS_SERVED_HIDDEN, /* `serve` omits hidden names and journals on purpose
                           */
    UNLESS_SERVED,
    EXCUSED,
};

enum omission_remedy {
    NO_REMEDY, /* the reason says it all */
    PUBLISH,
    PUBLISH_ALL,
    ASK_STATUS,
    CLOSE_FILE,
    MAKE_READABLE,
    IGNORE,
    IGNORE_OR_PUBLISH,
    IGNORE_OR_INCLUDE,
    RESTORE_PATTERNS,
    MOVE_OUT,
    MOVE_OR_SHARE,
};

/* A present line of a .p2pignore excuses an entry, whatever its cause. */
static const struct omission_row {
    enum leftout_cause cause;
    enum omission_weight weight;
    enum omission_remedy remedy;
    const char *reason; /* in place of leftout_reason(); or NULL */
} table[] = {
    {LEFTOUT_NONE, COUNTS, ASK_STATUS, NULL},
    {LEFTOUT_PERMISSION, UNREAD, MAKE_READABLE, NULL},
    {LEFTOUT_UNREADABLE, UNREAD, MAKE_READABLE, NULL},
    {LEFTOUT_FROZEN, UNREAD, ASK_STATUS, NULL},
    {LEFTOUT_DECAYED, COUNTS, NO_REMEDY, NULL},
    {LEFTOUT_ARRIVING, COUNTS, CLOSE_FILE, NULL},
    {LEFTOUT_CHANGED, COUNTS, CLOSE_FILE, NULL},
    {LEFTOUT_VANISHED, EXCUSED, NO_REMEDY, NULL},
    {LEFTOUT_TOO_DEEP, COUNTS, IGNORE, NULL},
    {LEFTOUT_TOO_LONG, COUNTS, IGNORE, NULL},
    {LEFTOUT_TOO_BIG, COUNTS, IGNORE, NULL},
    {LEFTOUT_TOO_MANY, COUNTS, IGNORE, NULL},
    {LEFTOUT_REFUSED, COUNTS, IGNORE, NULL},
    {LEFTOUT_KEYS, COUNTS, IGNORE, NULL},
    {LEFTOUT_STOPPED, COUNTS, ASK_STATUS, NULL},
    {LEFTOUT_UNWATCHED, COUNTS, PUBLISH, N_("changed since it was shared")},
    {LEFTOUT_BUSY, COUNTS, CLOSE_FILE, NULL},
    {LEFTOUT_MOVED, COUNTS, PUBLISH, N_("moved to a hidden name")},
    {LEFTOUT_REPLACED_BY_LINK, COUNTS, IGNORE, NULL},
    {LEFTOUT_STILL_PUBLISHED, COUNTS, IGNORE_OR_INCLUDE, NULL},
    {LEFTOUT_SECRET, COUNTS, IGNORE_OR_INCLUDE, NULL},
    {LEFTOUT_MOVED_PRIVATE, COUNTS, IGNORE_OR_INCLUDE, NULL},
    {LEFTOUT_NOT_UTF8, COUNTS, NO_REMEDY, NULL},
    {LEFTOUT_OUTWARD_LINK, EXCUSED, NO_REMEDY, NULL},
    {LEFTOUT_LINK, EXCUSED, NO_REMEDY, NULL},
    {LEFTOUT_SPECIAL, EXCUSED, NO_REMEDY, NULL},
    /* Only the user's own files in a download are asked about. */
    {LEFTOUT_DOWNLOAD, UNLESS_SERVED, MOVE_OUT,
     N_("in a download, but not in its version")},
    {LEFTOUT_IGNORED, COUNTS, RESTORE_PATTERNS,
     N_("kept private by lines that .p2pignore no longer has")},
    {LEFTOUT_TAKEN, EXCUSED, NO_REMEDY, NULL}, /* it is not on this disk */
    {LEFTOUT_KEPT, COUNTS, PUBLISH_ALL,
     N_("kept after a deletion or an exclusion")},
    {LEFTOUT_TEMPORARY, UNLESS_SERVED_HIDDEN, IGNORE_OR_PUBLISH, NULL},
    {LEFTOUT_LITTER, EXCUSED, NO_REMEDY, NULL},
};
_Static_assert(sizeof table / sizeof *table == LEFTOUT_CAUSES,
               "each cause of msgq/leftout.h needs a row in this table");

static const struct omission_row *find_row(enum leftout_cause cause)
{
    for (size_t i = 0; i < LEFTOUT_CAUSES; i++) {
        if (table[i].cause == cause) {
            return &table[i];
        }
    }
    return &table[0];
}

bool omission_counts(enum leftout_cause cause, struct omission_facts facts)
{
    if (facts.is_listed || facts.is_backup) {
        return false;
    }
    switch (find_row(cause)->weight) {
    case COUNTS:
    case UNREAD:
        return true;
    case UNLESS_SERVED_HIDDEN:
        return !facts.is_served || facts.is_temporary;
    case UNLESS_SERVED:
        return !facts.is_served;
    case EXCUSED:
        break;
    }
    return false;
}

bool omission_is_unread(enum leftout_cause cause)
{
    return find_row(cause)->weight == UNREAD;
}

/* ---- Advice -------------------------------------------------------------- */

static bool is_escaped_byte(const char *c)
{
    return c[0] == '%' && isxdigit((unsigned char)c[1]) &&
           isxdigit((unsigned char)c[2]) && (c[1] < '2' || c[1] > '7');
}

/* Append the quoted pattern that matches just this printable path. */
static void append_line(struct buf *out, const char *path)
{
    (void)buf_append_text(out, "\"/");
    for (const char *c = path; *c != '\0'; c++) {
        if (is_escaped_byte(c)) { /* or those very characters */
            (void)buf_append_text(out, "*");
            c += 2;
        } else if (strchr("*?[", *c) != NULL || (*c == ' ' && c[1] == '\0')) {
            (void)buf_printf(out, "[%c]", *c);
        } else {
            (void)buf_append(out, strchr("\\\"", *c) != NULL ? "?" : c, 1);
        }
    }
    (void)buf_append_text(out, "\"");
}

static char *take_text(struct buf *b)
{
    char *text = mem_strndup((const char *)buf_head(b), buf_length(b));

    buf_close(b);
    return text;
}

/* The first entries of a cause, as names or as lines of a .p2pignore. */
static char *list_entries(const struct leftout *l, enum leftout_cause cause,
                          bool as_lines)
{
    unsigned count = 0;
    struct buf out;

    buf_init(&out, SIZE_MAX / 2);
    for (size_t i = 0; i < l->count && count < NAMED_MAX; i++) {
        if (l->entries[i].cause != cause) {
            continue;
        }
        (void)buf_append_text(&out, count++ > 0 ? ", " : "");
        if (as_lines) {
            append_line(&out, l->entries[i].path);
        } else {
            (void)buf_append_text(&out, l->entries[i].path);
        }
    }
    if (l->totals[cause] > count) {
        (void)buf_append_text(&out, " ");
        (void)buf_printf(&out, _("and %u more"),
                         (unsigned)l->totals[cause] - count);
    }
    return take_text(&out);
}

/* `ignore` says how to ignore the entries, and `share` is a command. */
static char *word_remedy(enum omission_remedy remedy, const char *ignore,
                         const char *share)
{
    switch (remedy) {
    case PUBLISH:
    case PUBLISH_ALL:
        return mem_printf(_("To publish, run %s."), share);
    case ASK_STATUS:
        return mem_strdup(_("'status' says what to do."));
    case CLOSE_FILE:
        return mem_printf(_("Try again when nothing writes there. %s"), ignore);
    case MAKE_READABLE:
        return mem_printf(_("Make it readable and try again. %s"), ignore);
    case IGNORE:
        return mem_strdup(ignore);
    case IGNORE_OR_PUBLISH:
        if (share == NULL) { /* `serve` never publishes such a name */
            return mem_printf(_("To publish it, rename it. %s"), ignore);
        }
        return mem_printf(_("%s To publish it instead, share again without "
                            "changing .p2pignore."),
                          ignore);
    case IGNORE_OR_INCLUDE:
        return mem_printf(_("%s A line that begins with ! publishes instead."),
                          ignore);
    case RESTORE_PATTERNS:
        return mem_printf(
            _("%s An empty .p2pignore ends the lines of a missing one. After "
              "an update, 'status' gives the line that publishes it."),
            ignore);
    case MOVE_OUT:
        return mem_printf(_("Copy it out of the download. %s"), ignore);
    case MOVE_OR_SHARE:
        return mem_printf(
            _("Move it out of the folder, or share it by its own path. %s"),
            ignore);
    case NO_REMEDY:
        break;
    }
    return mem_strdup("");
}

static char *word_ignoring(const struct leftout *l, enum leftout_cause cause,
                           const char *top, const char *share)
{
    char *lines, *text;

    if (top == NULL) {
        return mem_strdup("");
    }
    lines = list_entries(l, cause, true);
    if (share != NULL) {
        text = mem_printf(
            _("If the group does not need it, add %s to %s/.p2pignore, one per "
              "line without quotes, and run %s."),
            lines, top, share);
    } else {
        text = mem_printf(_("If the group does not need it, add %s to "
                            "%s/.p2pignore, one per line without quotes."),
                          lines, top);
    }
    free(lines);
    return text;
}

static void append_cause(struct buf *out, const struct leftout *l,
                         const struct omission_row *row,
                         struct omission_place place)
{
    const bool needs_share =
        row->remedy == PUBLISH || row->remedy == PUBLISH_ALL;
    char *share =
        place.share == NULL
            ? NULL
            : status_inline(mem_printf(
                  row->remedy == PUBLISH_ALL ? "%s --all" : "%s", place.share));
    char *names = list_entries(l, row->cause, false);
    char *ignore = word_ignoring(l, row->cause, place.top, share);
    char *remedy = word_remedy(
        needs_share && share == NULL ? IGNORE : row->remedy, ignore, share);

    (void)buf_printf(
        out, "%s%s (%s).%s%s", buf_length(out) > 0 ? " " : "", names,
        row->reason != NULL ? _(row->reason) : leftout_reason(row->cause),
        *remedy != '\0' ? " " : "", remedy);
    free(remedy);
    free(ignore);
    free(names);
    free(share);
}

char *omission_advise(struct leftout *l, struct omission_place place)
{
    struct buf out;

    free(leftout_text(l)); /* sorts the entries */
    buf_init(&out, SIZE_MAX / 2);
    for (size_t i = 0; i < LEFTOUT_CAUSES; i++) {
        if (l->totals[table[i].cause] > 0) {
            append_cause(&out, l, &table[i], place);
        }
    }
    return take_text(&out);
}

char *omission_advise_unlisted(struct leftout *l, struct omission_place place)
{
    static const struct omission_row row = {
        LEFTOUT_DOWNLOAD, COUNTS, MOVE_OR_SHARE,
        N_("a download that its group no longer lists")};
    struct buf out;

    free(leftout_text(l)); /* sorts the entries */
    buf_init(&out, SIZE_MAX / 2);
    append_cause(&out, l, &row, place);
    return take_text(&out);
}
