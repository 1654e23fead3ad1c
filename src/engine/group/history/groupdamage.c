/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupdamage.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group_parts.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

void groupdamage_add(struct core *c, const char *id, const char *label,
                     const struct groupfile_check *file)
{
    size_t length = label != NULL ? strlen(label) : 0;
    struct groupdamage *d = mem_calloc(1, sizeof *d + length + 1);
    struct err said = {0};

    err_set(&said, P2P_EIO,
            _("The history of %s is damaged on this computer. Nothing of the "
              "group is served or downloaded until the tracker or a member "
              "on the LAN has restored it (%s)"),
            label != NULL ? label : id, file->damage.text);
    d->file = *file;
    memcpy(d->text, said.text, sizeof d->text);
    free(map_put_text(c->known->damaged, id, d));
    if (label != NULL) {
        memcpy(d->label, label, length);
        log_warn("group", "damaged history: %s", file->damage.text);
        core_warn(c, 0, "damaged_history", label, "%s", d->text);
    }
}

void groupdamage_remove(struct core *c, const char *id)
{
    free(map_remove_text(c->known->damaged, id));
}

const struct groupdamage *groupdamage_next(const struct core *c, size_t *cursor)
{
    const struct groupdamage *d = NULL;

    while (c->known != NULL &&
           (d = map_next(c->known->damaged, cursor, NULL, NULL)) != NULL &&
           d->label[0] == '\0') {
    }
    return d;
}

const char *groupdamage_text(const struct core *c, const char *label)
{
    const struct groupdamage *d;
    size_t cursor = 0;

    while ((d = groupdamage_next(c, &cursor)) != NULL) {
        if (text_equal(d->label, label)) {
            return d->text;
        }
    }
    return NULL;
}
