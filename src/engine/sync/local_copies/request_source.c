/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_source.h"

static const struct source_traits traits[] = {
    [SOURCE_GET] = {.restores_deleted = true,
                    .survives_restart = true,
                    .takes_next_version = true,
                    .reports_itself = true,
                    .chooses_role = true,
                    .has_typed_selection = true,
                    .keeps_selection = true},
    [SOURCE_LINK] = {.restores_deleted = true,
                     .survives_restart = true,
                     .takes_next_version = true,
                     .reports_itself = true,
                     .chooses_role = true,
                     .has_typed_selection = true},
    [SOURCE_RULE] = {.needs_admission = true,
                     .keeps_selection = true,
                     .is_standing = true},
    [SOURCE_ONCE] = {.needs_admission = true,
                     .keeps_selection = true,
                     .checks_path = true,
                     .refills_directory = true,
                     .widens_selection = true},
    [SOURCE_JOB] = {.needs_admission = true,
                    .keeps_selection = true,
                    .stays_in_directory = true,
                    .checks_path = true,
                    .refills_directory = true,
                    .widens_selection = true},
    [SOURCE_TREE] = {.needs_admission = true,
                     .keeps_selection = true,
                     .stays_in_directory = true,
                     .checks_path = true,
                     .refills_directory = true,
                     .refills_deleted = true,
                     .widens_selection = true},
};

const struct source_traits *request_source_traits(enum request_source source)
{
    return &traits[source];
}
