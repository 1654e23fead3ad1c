/* SPDX-License-Identifier: MIT */
/* charter: what a member of a cluster is started with: addresses and the
 * secret, from a trackers file or from the line that add-member prints.
 */
#ifndef P2P_TRACKER_CHARTER_H
#define P2P_TRACKER_CHARTER_H

#include <stdio.h>

#include "tracker/cluster/replica.h"

#define CHARTER_LINE "p2p-member:" /* OWN,OTHER,OTHER/SECRET follows */

struct charter {
    size_t count; /* 0: none was given */
    size_t own;
    char addresses[REPLICA_MEMBERS][RAFTLOG_ADDRESS];
    char *secret; /* of keys_export(), or NULL; owned */
    bool may_found;
    bool has_pin; /* the file names the pin of a key that exists already */
};

bool charter_is_line(const char *text);

/* Release `out`, which begins as zero, with charter_close() in any case. */
int charter_read_file(const char *path, struct charter *out, struct err *e);
int charter_read_line(const char *line, struct charter *out, struct err *e);
void charter_close(struct charter *c);

/* One more address, as people type it. */
int charter_add(struct charter *c, const char *address, struct err *e);

/* The addresses as words of a shell command; free() it. */
char *charter_list(const struct charter *c);

/* With the keys of the database in `dir`; a file gets new ones without that.
 * The line is for the first address; mem_free_secret() it. */
int charter_print_file(struct charter *c, const char *dir, FILE *out,
                       struct err *e);
int charter_make_line(struct charter *c, const char *dir, char **out,
                      struct err *e);

#endif /* P2P_TRACKER_CHARTER_H */
