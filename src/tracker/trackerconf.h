/* SPDX-License-Identifier: MIT */
/* trackerconf: the settings of p2p-tracker, from its configuration file and its
 * command line.
 */
#ifndef P2P_TRACKER_TRACKERCONF_H
#define P2P_TRACKER_TRACKERCONF_H

#include "tracker/tracker.h"
#include "util/log.h"

/* The merged settings; the command line overrides the configuration file. The
 * struct owns its strings. */
struct tracker_options {
    struct tracker_setup setup;
    char *data_dir;
    char *config;
    bool config_is_given;
    char *listen; /* --listen; NULL if not given */
    char *http;
    char *relay;
    /* The value of --data-dir, which overrides the configuration file. */
    char *command_dir;
    bool wants_fingerprint;
    bool wants_status;
    bool is_local_member; /* see localcluster.h */
    bool is_sure;         /* --yes */
    bool is_confined;     /* --sandbox */
    bool is_quiet;        /* --quiet */
    char *const *order;   /* a subcommand and its arguments; points into argv */
    int order_words;
    enum log_level level;
    /* Throttle the owner's relay when it adds latency to the uplink. */
    bool owner_yields;
};

/* Fill `setup`, `data_dir` and `level` from the configuration file, and then
 * from the command-line options in `o`. Returns 0 or a negative error code. */
int trackerconf_resolve(struct tracker_options *o, struct err *e);

/* Does the configuration file at `path` set `key`? */
bool trackerconf_has_key(const char *path, const char *key);

/* The default data directory: $STATE_DIRECTORY (systemd), else below
 * $XDG_STATE_HOME, else below $HOME. NULL if none is an absolute path. free()
 * it. */
char *trackerconf_default_data_dir(void);

/* Parse a number from 1 to `most`. Returns 0 or P2P_EINVAL. */
int trackerconf_read_count(const char *text, unsigned most, unsigned *out,
                           struct err *e);

#endif /* P2P_TRACKER_TRACKERCONF_H */
