/* SPDX-License-Identifier: MIT */
/* trackerconf: the settings of p2p-tracker, from its configuration file and its
 * command line.
 */
#ifndef P2P_TRACKER_TRACKERCONF_H
#define P2P_TRACKER_TRACKERCONF_H

#include "tracker/tracker.h"
#include "util/log.h"

/* What the command line and the configuration file say; the command line
 * wins. Strings are owned. */
struct tracker_options {
    struct tracker_setup setup;
    char *data_dir;
    char *config;
    bool config_is_given;
    char *listen; /* of the command line; NULL: not given */
    char *http;
    char *relay;
    char *command_dir;
    bool wants_fingerprint;
    bool wants_status;
    bool is_local_member; /* see localcluster.h */
    bool is_sure;         /* --yes */
    bool is_confined;     /* --sandbox */
    bool is_quiet;        /* --quiet */
    char *const *order;   /* for the tracker that runs; of argv */
    int order_words;
    enum log_level level;
    bool owner_yields; /* the owner's relay holds back */
};

/* Fill `setup`, `data_dir` and `level` from the configuration file, and then
 * from the options of the command line. */
int trackerconf_resolve(struct tracker_options *o, struct err *e);

/* Does the configuration file at `path` set `key`? */
bool trackerconf_has_key(const char *path, const char *key);

/* Where systemd says, where XDG says, or below the home directory; NULL if none
 * of them is known. free() it. */
char *trackerconf_default_data_dir(void);

/* Read a number from 1 to `most`. */
int trackerconf_read_count(const char *text, unsigned most, unsigned *out,
                           struct err *e);

#endif /* P2P_TRACKER_TRACKERCONF_H */
