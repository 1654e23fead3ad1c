/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_strays.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

struct file_selection *transfer_strays_load(struct core *c,
                                            const struct index_row *row)
{
    struct file_selection *s = NULL;

    if (row->has_marks) {
        (void)item_load_selection(profile_db(c->profile), row->key, &s);
    }
    return s;
}

char *transfer_strays_describe(const struct index_row *row,
                               const struct selection_loss *loss)
{
    char *place = spelling_shown(loss->place);
    char *places = status_first_of(place, loss->places);
    char *text = mem_printf(
        _("Nothing in %s/%s matches --only '%s' any more: its author has moved "
          "those files to %s. You keep the files that you have, but new files "
          "in that place are not downloaded."),
        row->directory, row->file_name, loss->word, places);

    free(places);
    free(place);
    return text;
}

char *transfer_strays_options(const struct selection_loss *loss)
{
    char *lines = mem_strdup(loss->remedy), *rest = lines, *options = NULL;

    for (const char *word; (word = strsep(&rest, "\n")) != NULL;) {
        char *before = options;

        options = before != NULL ? status_command(before, "--only", word, NULL)
                                 : status_command("--only", word, NULL);
        free(before);
    }
    free(lines);
    return options;
}

char *transfer_strays_error(const struct index_row *row,
                            const struct file_selection *s)
{
    struct selection_loss loss;
    char *text, *options;

    if (!selection_find_loss(s, &loss)) {
        return NULL;
    }
    text = transfer_strays_describe(row, &loss);
    options = transfer_strays_options(&loss);
    if (options != NULL) {
        char *cause = text;

        text = mem_printf(_("%s To select them, use %s"), cause, options);
        free(cause);
    }
    free(options);
    selection_loss_close(&loss);
    return text;
}
