/* SPDX-License-Identifier: MIT */
/* updatenews: tell what a version of a folder has changed, and warn when that
 * is most of it. */
#ifndef P2P_ENGINE_UPDATENEWS_H
#define P2P_ENGINE_UPDATENEWS_H

#include <stdint.h>

#include "engine/local/update/masschange.h"

struct core;
struct listing;

enum updatenews_stage { UPDATE_PUBLISHED, UPDATE_LISTED, UPDATE_APPLIED };

struct updatenews {
    enum updatenews_stage stage;
    const char *group, *publisher;
    const struct listing *listing;
    const char *label;  /* tells it from namesakes; NULL for one's own item */
    uint8_t before[32]; /* the version that the changes start from */
    struct diff_counts changes;
    struct mass_verdict preview; /* of UPDATE_LISTED */
};

void updatenews_tell(struct core *c, const struct updatenews *n);

/* Warn if `status` suspects the version `l`, which the backup has got. */
void updatenews_check_backup(struct core *c, uint64_t request,
                             const char *group, const struct listing *l);

/* The command that brings this version back; free(). */
char *updatenews_way_back(const char *group, const char *operand,
                          const uint8_t version[32], bool is_author);

/* The causes of two notes that last until they are dismissed. */
#define UPDATENEWS_ENDED "ended"
#define UPDATENEWS_CONFLICT "conflict"

/* The cause of the note about files that background updates have removed. */
#define UPDATENEWS_REMOVED "update"

/* Notes that a watch or a served directory, or else a download, has ended
 * without a command. `name` is that of the item, or the served path. */
void updatenews_end_sharing(struct core *c, const char *group, const char *name,
                            const char *why);
void updatenews_end_download(struct core *c, const char *group,
                             const char *name, const char *why);

#endif /* P2P_ENGINE_UPDATENEWS_H */
