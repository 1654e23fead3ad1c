/* SPDX-License-Identifier: MIT */
/* engine: the thread p2p-dl: takes commands, posts events, owns everything of
 * the client but the screen.
 */
#ifndef P2P_ENGINE_ENGINE_H
#define P2P_ENGINE_ENGINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/core/state/limits.h"
#include "engine/front/web/weblisten.h"

struct engine;
struct link;
struct contact;
struct err;

enum {
    ENGINE_STOP_MS = 5000, /* to leave swarms and flush before it ends anyway */
};

struct engine_setup {
    struct link *link;        /* borrowed; must outlive the engine */
    const char *state_dir;    /* of the profile, absolute */
    const char *download_dir; /* absolute */
    bool is_dir_named;        /* that one, by an option */
    const struct contact *trackers;
    size_t tracker_count;    /* 0: those of the last login */
    const char *listen_host; /* "" = all addresses */
    uint16_t listen_port;    /* 0 = the one of the last run, or a free one */
    bool asks_router;    /* for ports; main() must call router_take_over() */
    uint64_t relay;      /* bytes a second that are carried for other members */
    uint64_t reserve;    /* bytes that downloads leave free on a disk */
    unsigned check_days; /* between background checks; 0: none */
    bool nested_ignore;  /* share.nested-ignore */
    bool seeks_lan;      /* for members, while a tracker is away */
    /* net.dht: "on", "off" or a list of nodes. NULL: it is not set, so names
     * are called, but a hosted tracker needs the user's consent. */
    char *dht;
    unsigned disk_threads; /* 0 = by the processors */
    size_t disk_memory;    /* bytes that may wait for the disk; 0 = default */
    struct limits_settings limits;
    struct weblisten_settings links;
    char *status_program;   /* the setting status.command, or NULL */
    char *download_program; /* download.command, or NULL */
    char *computer_name;    /* NULL or "": the host name */
    /* Seconds, for the whole process (net/timeout.h); 0 = default. */
    int64_t connect_s, request_s, idle_s, tracker_s;
};

/* Lock the profile, listen, start the threads. P2P_EAGAIN with a sentence when
 * another p2ptui uses the profile, P2P_EBUSY when the port is taken. Block all
 * signals before calling: the threads inherit the mask. */
int engine_new(const struct engine_setup *setup, struct engine **out,
               struct err *e);

/* Wait for the threads and release everything. Send COMMAND_QUIT first; without
 * it this waits forever. */
void engine_free(struct engine *e);

#endif /* P2P_ENGINE_ENGINE_H */
