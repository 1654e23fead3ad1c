/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/timelimit.h"

#include <limits.h>
#include <stdlib.h>

#include "msgq/event.h"
#include "tui/ui/wording.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

struct timelimit timelimit_start(long seconds, int64_t now_ms)
{
    return (struct timelimit){.seconds = seconds,
                              .until_ms = now_ms + (int64_t)seconds * 1000};
}

int timelimit_left(const struct timelimit *t, int64_t now_ms)
{
    int64_t left = t->until_ms - now_ms;

    if (t->seconds <= 0 || t->phase == TIMELIMIT_UNANSWERED) {
        return -1;
    }
    return left < 0 ? 0 : left > INT_MAX ? INT_MAX : (int)left;
}

bool timelimit_advance(struct timelimit *t, int64_t now_ms)
{
    if (timelimit_left(t, now_ms) != 0) {
        return false;
    }
    t->phase = t->phase == TIMELIMIT_RUNNING ? TIMELIMIT_CANCELING
                                             : TIMELIMIT_UNANSWERED;
    t->until_ms = now_ms + TIMELIMIT_GRACE_MS;
    return true;
}

static const char *sequel_of(const struct event *reply, bool runs_on)
{
    const char *work = rows_value(&reply->rows, "continues");

    if (work == NULL || (!runs_on && text_equal(work, "check"))) {
        return NULL;
    }
    if (!runs_on) {
        return _("unfinished work continues at the next start");
    }
    return text_equal(work, "download")
               ? _("a download continues in the running p2ptui")
               : _("the work continues in the running p2ptui");
}

/* `more` may be NULL. */
static void append(char **text, const char *more)
{
    if (more != NULL) {
        char *before = wording_clause(*text);

        free(*text);
        *text = mem_printf("%s; %s", before, more);
        free(before);
    }
}

void timelimit_explain(const struct timelimit *t, enum command_kind kind,
                       bool runs_on, struct event *reply)
{
    const char *sequel = sequel_of(reply, runs_on);
    const bool is_timeout = t != NULL && t->phase != TIMELIMIT_RUNNING;
    char *text;

    if (!is_timeout && (sequel == NULL || !runs_on)) {
        append(&reply->text, reply->text != NULL ? sequel : NULL);
        return;
    }
    if (!is_timeout) { /* the engine's own text says "Paused" */
        text = mem_strdup(_("no longer waiting"));
    } else if (t->phase == TIMELIMIT_UNANSWERED) {
        text = mem_strdup(_("timed out; p2ptui does not answer, and may still "
                            "carry the command out"));
    } else if (sequel != NULL && runs_on) {
        text = mem_strdup(_("timed out"));
    } else {
        text = mem_printf(ngettext("given up after %ld second",
                                   "given up after %ld seconds",
                                   (unsigned long)t->seconds),
                          t->seconds);
    }
    append(&text, sequel);
    append(&text,
           kind == COMMAND_WAIT || rows_value(&reply->rows, "paused") != NULL
               ? reply->text
               : rows_value(&reply->rows, "reason"));
    free(reply->text);
    reply->text = text;
    reply->code = is_timeout ? P2P_ETIMEDOUT : reply->code;
}
