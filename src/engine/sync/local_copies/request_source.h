/* SPDX-License-Identifier: MIT */
/* request_source: who asks for a download, and how their requests differ. Other
 * code reads a request's traits, never its source. */
#ifndef P2P_ENGINE_REQUEST_SOURCE_H
#define P2P_ENGINE_REQUEST_SOURCE_H

#include <stdbool.h>

enum request_source {
    SOURCE_GET,
    SOURCE_LINK, /* for a guest who asks for files that are not here */
    SOURCE_RULE, /* a stored follow rule */
    SOURCE_ONCE, /* `follow --once` */
    SOURCE_JOB,  /* the same with --into */
    SOURCE_TREE, /* `get` of a served directory */
};

struct source_traits {
    /* Files and copies that the user has deleted are downloaded again. */
    bool restores_deleted;
    /* Its pending download is stored. A rule asks again instead. */
    bool survives_restart;
    /* It goes on with the next version when its own is replaced. */
    bool takes_next_version;
    /* Its result goes into a notice, and a failure stays listed. */
    bool reports_itself;
    /* It may move the main role to its destination, or make a copy beside the
     * main one. */
    bool chooses_role;
    /* A rule gives the new copy's path, after checking consent and --max. */
    bool needs_admission;
    /* Its selection was typed for it: mistakes in it are reported, and the
     * files that it selects must exist. */
    bool has_typed_selection;
    /* Its --only becomes a part of the copy's selection. */
    bool keeps_selection;

    /* The rest tells the kinds of rules apart. */
    /* It lasts until `unfollow`, and retries for as long. Otherwise a command
     * waits for it, and its success means that the data is there. */
    bool is_standing;
    /* It sees and changes only the copies in its directory. An item that has
     * its main copy elsewhere gets a secondary one. */
    bool stays_in_directory;
    /* It checks the path of a copy that seems to be current. */
    bool checks_path;
    /* A copy that has vanished with its directory is downloaded again, or with
     * the second, any that has vanished. */
    bool refills_directory, refills_deleted;
    /* It only adds to a copy's selection, instead of replacing that. */
    bool widens_selection;
};

const struct source_traits *request_source_traits(enum request_source source);

#endif /* P2P_ENGINE_REQUEST_SOURCE_H */
