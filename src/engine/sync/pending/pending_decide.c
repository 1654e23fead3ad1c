/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_decide.h"

#include <string.h>

#include "engine/local/index/indexrow.h"

static bool is_wanted_elsewhere(const struct pending_facts *f)
{
    return f->directory != NULL &&
           (strcmp(f->directory, f->held->directory) != 0 ||
            (f->file_name != NULL &&
             strcmp(f->file_name, f->held->file_name) != 0));
}

enum pending_verdict pending_decide(const struct pending_facts *f)
{
    if (f->held != NULL && path_verdict_is_missing(f->place) &&
        (f->is_followed || (f->is_forbidden && !is_wanted_elsewhere(f)))) {
        return PENDING_REFUSE;
    }
    if (f->held != NULL && f->adopts && !f->is_older && !f->held->is_original &&
        f->listed != NULL && f->place != PATH_DISK_ABSENT) {
        return PENDING_DOWNLOAD;
    }
    if (f->held != NULL && !path_verdict_is_missing(f->place)) {
        if (f->is_older) {
            return f->held->is_original && !f->updates_original
                       ? PENDING_REFUSE
                       : PENDING_UPDATE;
        }
        if (!is_wanted_elsewhere(f)) {
            return PENDING_LEAVE;
        }
        if (f->place == PATH_DISK_ABSENT && f->listed != NULL) {
            if (f->held->is_original) {
                return PENDING_DOWNLOAD;
            }
            return f->has_rule ? PENDING_COPY : PENDING_TAKE_OVER;
        }
        if (f->place != PATH_DISK_ABSENT) {
            const bool starts_afresh = f->is_changed && f->is_on_same_disk &&
                                       f->listed != NULL && !f->is_partial;

            return starts_afresh && !f->has_rule ? PENDING_TAKE_OVER
                                                 : PENDING_COPY;
        }
    }
    return f->listed != NULL ? PENDING_DOWNLOAD : PENDING_REFUSE;
}
