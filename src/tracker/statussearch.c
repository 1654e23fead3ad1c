/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/statussearch.h"

#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>

#include "tracker/admin/status.h"
#include "tracker/localcluster.h"
#include "tracker/trackerconf.h"
#include "util/fd.h"
#include "util/mem.h"

bool statussearch_has_database(const char *dir)
{
    return fd_exists_in(dir, "tracker.db");
}

/* Frees `dir`, which may be NULL. */
static bool print_status_in(char *dir)
{
    const bool runs = dir != NULL && status_print_local(dir, stdout, NULL) == 0;

    if (runs) {
        printf("data directory: %s\n", dir);
    }
    free(dir);
    return runs;
}

bool statussearch_print(void)
{
    char *dir = trackerconf_default_data_dir();
    const bool is_found =
        dir != NULL &&
        (print_status_in(mem_strdup(dir)) ||
         print_status_in(localcluster_find(dir)) ||
         (!statussearch_has_database(dir) &&
          print_status_in(mem_join(dirname(dir), "p2ptui/default/tracker"))));

    free(dir);
    return is_found;
}
