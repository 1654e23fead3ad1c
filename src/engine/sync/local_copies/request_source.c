/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_source.h"

static const struct source_traits traits[] = {
    [SOURCE_GET] = {.restores_deleted = true,
                    .is_stored = true,
                    .takes_next_version = true,
                    .reports_itself = true,
                    .chooses_role = true,
                    .has_typed_selection = true,
                    .keeps_selection = true},
    [SOURCE_LINK] = {.restores_deleted = true,
                     .is_stored = true,
                     .takes_next_version = true,
                     .reports_itself = true,
                     .chooses_role = true,
                     .has_typed_selection = true},
    [SOURCE_RULE] = {.needs_admission = true, .keeps_selection = true},
};

const struct source_traits *request_source_traits(enum request_source source)
{
    return &traits[source];
}
