/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldquotas.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/host/hostfiles.h"
#include "engine/local/profile/profile.h"
#include "util/conf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

/* This line marks a file of 0.1. It is replaced, so that the old values stay if
 * the user sets them later. */
static const char old_note[] = "# Whoever finds it can make an account, but "
                               "cannot fill this computer.\n";

/* Set `key` to `value`, or take it out for NULL, if it is `unedited`. */
static void raise_one(char **text, const char *key, const char *unedited,
                      const char *value)
{
    const char *keys[] = {key, NULL};
    char *same = conf_edit(*text, keys, &unedited, 1);

    if (strcmp(same, *text) == 0) {
        free(*text);
        *text = conf_edit(same, keys, &value, value != NULL);
    }
    free(same);
}

int oldquotas_raise(struct profile *p, struct err *e)
{
    char *path = mem_join(profile_dir(p), HOSTFILES_CONFIG);
    uint8_t *data = NULL;
    const char *note = NULL;
    int rv = 0;

    /* `host start` reports a file that cannot be read. */
    if (fd_read_file(path, CONF_FILE_MAX, &data, NULL) == 0) {
        note = strstr((char *)data, old_note);
    }
    if (note != NULL) {
        char *text = mem_printf("%.*s" HOSTFILES_QUOTA_NOTE "%s",
                                (int)(note - (char *)data), (char *)data,
                                note + strlen(old_note));

        raise_one(&text, "quota-total", "1G", HOSTFILES_QUOTA_TOTAL);
        raise_one(&text, "items-total", "200000", NULL);
        rv = fd_replace_file(path, text, strlen(text), 0600);
        free(text);
    }
    if (rv < 0) {
        (void)err_set(e, rv, _("cannot write %s: %s"), path, _(err_text(rv)));
    }
    free(data);
    free(path);
    return rv;
}
