/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/guidesay.h"

#include <stdlib.h>
#include <sys/param.h>

#include "msgq/rows.h"
#include "tui/plain/prose.h"
#include "tui/ui/newcomer.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

void guidesay_shared(const struct guidesay_items *items)
{
    char *what = items->count == 1
                     ? mem_strdup(items->first)
                     : mem_printf(ngettext("%u item", "%u items", items->count),
                                  items->count);
    char size[UNITS_TEXT];
    char *amount =
        mem_printf(ngettext("%u file, %s", "%u files, %s", items->files),
                   items->files, units_size(items->size, size));

    if (items->watched == 0) {
        prose_print(1, _("{Sharing} *%s* (%s), without later changes.\n"), what,
                    items->files > 1 ? amount : size);
    } else if (items->watched == items->count) {
        prose_print(1, _("{Sharing} *%s* (%s) and later changes.\n"), what,
                    amount);
    } else {
        prose_print(1,
                    _("{Sharing} *%s* (%s), and later changes of folders.\n"),
                    what, amount);
    }
    if (items->hidden != NULL) {
        prose_print(1, _("Including hidden names like %s.\n"), items->hidden);
    }
    free(amount);
    free(what);
}

/* A command line must stay one line, which the terminal folds. Blanks move a
 * word that would be cut to the next row. */
static void add_word(char **line, const char *word)
{
    const int columns = prose_columns(1) + 1;
    const int room = columns - (text_width(*line) + 4) % columns;
    const int width = text_width(word);
    char *before = *line;

    *line = mem_printf("%s%*s%s", before,
                       width >= room && width < columns ? room : 1, "", word);
    mem_free_secret(before);
}

static void say_reach(const struct rows *invitation, bool host_explains,
                      enum guidesay_dht consent)
{
    const char *reach = rows_value(invitation, "reach");
    const char *dht = rows_value(invitation, "dht");
    const char *limit = rows_value(invitation, "limit");
    const char *advice = rows_value(invitation, "advice");

    /* The question has used up the words of a first share. */
    if (consent == GUIDESAY_DHT_ASKED && host_explains) {
        if (text_equal(reach, "home")) {
            limit = _("Your own network only.");
        } else if (text_equal(reach, "computer")) {
            limit = _("This computer only.");
        }
    }
    if (consent == GUIDESAY_DHT_UNTOLD && dht != NULL) {
        if (text_equal(dht, "published") || limit == NULL) {
            prose_print(1, "%s\n", rows_value(invitation, "dht_news"));
        } else {
            limit =
                _("DHT unavailable: works only in your own network, for now.");
        }
    }
    if (limit == NULL) {
        return;
    }
    if (host_explains) {
        prose_print(1, _("%s See `'p2ptui host'`.\n"), limit);
    } else {
        prose_print(1, "%s %s\n", limit, advice != NULL ? advice : "");
    }
}

static long long number(const struct rows *fields, const char *key)
{
    const char *value = rows_value(fields, key);

    return value != NULL ? strtoll(value, NULL, 10) : 0;
}

void guidesay_invitation(const struct rows *invitation, const char *next,
                         bool host_explains, enum guidesay_dht consent)
{
    const unsigned uses = (unsigned)number(invitation, "uses");
    char *day = newcomer_day(number(invitation, "until"));
    char *code = spelling_escaped(rows_value(invitation, "line"));
    char *line = mem_strdup("p2ptui join");

    add_word(&line, code);
    add_word(&line, "&&");
    add_word(&line, "p2ptui");
    add_word(&line, next);
    if (uses == 1) {
        prose_print(1, _("For one friend, until %s:\n"), day);
    } else {
        prose_print(1,
                    ngettext("For up to %u friend, until %s:\n",
                             "For up to %u friends, until %s:\n", uses),
                    uses, day);
    }
    prose_print(1, "\n    `%s`\n\n", line);
    say_reach(invitation, host_explains, consent);
    mem_free_secret(line);
    mem_free_secret(code);
    free(day);
}

char *guidesay_note(const struct rows *note)
{
    const char *spare = rows_value(note, "spare");
    const char *words = spare != NULL ? spare : rows_value(note, "password");
    const char *labels[] = {_("Tracker"), _("Name"),
                            spare != NULL ? _("Five words") : _("Password")};
    char *tracker = newcomer_note_tracker(note), *text;
    const bool has_line = rows_value(note, "tracker_line") != NULL;
    int gaps[3], widest = 0;

    for (int i = 0; i < 3; i++) {
        widest = MAX(widest, text_width(labels[i]));
    }
    for (int i = 0; i < 3; i++) {
        gaps[i] = widest - text_width(labels[i]);
    }
    /* A line is too long to stand beside its label. */
    text = prose_format(
        has_line ? "<%s>\n  %s%*s\n    %s\n  %s%*s  %s\n  %s%*s  *%s*\n"
                 : "<%s>\n  %s%*s  %s\n  %s%*s  %s\n  %s%*s  *%s*\n",
        _("Recovery note (write down):"), labels[0], has_line ? 0 : gaps[0], "",
        tracker, labels[1], gaps[1], "", rows_value(note, "user"), labels[2],
        gaps[2], "",
        words != NULL ? words : _("(no longer stored on this computer)"));
    if (rows_value(note, "other_trackers") != NULL) {
        char *head = text,
             *tail = prose_format("  %s\n    %s\n", _("Other trackers"),
                                  rows_value(note, "other_trackers"));

        text = mem_printf("%s%s", head, tail);
        mem_free_secret(head);
        free(tail);
    }
    free(tracker);
    return text;
}
