/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldstatus.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/profile/profile.h"
#include "msgq/status.h"
#include "msgq/tape.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum { OLD_ARCHIVE_DELETED = 28, OLD_LINK_CHANGED = 29 };

/* A row begins with its id and kind. Only a problem has is_problem next. */
static bool is_dropped_note(const char *row)
{
    char kind[4] = "";
    char next_field[16] = "";
    long number;

    if (sscanf(row, " id=\"%*[0-9a-f]\" kind=%3[0-9] %15[a-z_]", kind,
               next_field) != 2 ||
        strcmp(next_field, "is_problem") == 0) {
        return false;
    }
    number = strtol(kind, NULL, 10);
    return number == OLD_ARCHIVE_DELETED || number == OLD_LINK_CHANGED;
}

static char *without_dropped_notes(const char *tape)
{
    char *kept = mem_calloc(strlen(tape) + 1, 1);
    char *end = kept;

    while (*tape != '\0') {
        size_t length = strcspn(tape, "\n");

        length += tape[length] == '\n';
        if (!is_dropped_note(tape)) {
            end = mempcpy(end, tape, length);
        }
        tape += length;
    }
    return kept;
}

static int rewrite(const char *path, const char *tape)
{
    char *kept = without_dropped_notes(tape);
    int rv = 0;

    if (strcmp(kept, tape) != 0) {
        char *text = status_file_of(kept);

        rv = fd_replace_file(path, text, strlen(text), 0600);
        free(text);
    }
    free(kept);
    return rv;
}

int oldstatus_drop_notes(struct profile *p, struct err *e)
{
    char *path = mem_join(profile_dir(p), STATUS_FILE);
    uint8_t *text = NULL;
    const char *tape = NULL;
    int rv = 0;

    /* The engine reports a file that is damaged or cannot be read. */
    if (fd_read_file(path, TAPE_FILE_MAX, &text, NULL) == 0) {
        tape = status_tape_of((char *)text);
    }
    if (tape != NULL) {
        rv = rewrite(path, tape);
    }
    if (rv < 0) {
        (void)err_set(e, rv, _("cannot write %s: %s"), path, _(err_text(rv)));
    }
    free(text);
    free(path);
    return rv;
}
