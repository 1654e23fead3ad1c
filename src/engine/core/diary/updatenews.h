/* SPDX-License-Identifier: MIT */
/* updatenews: tells the user what a new version of a folder changed, and warns
 * if it changed or removed most of the files. It also records status notes
 * about shares and downloads that ended by themselves. */
#ifndef P2P_ENGINE_UPDATENEWS_H
#define P2P_ENGINE_UPDATENEWS_H

#include <stdint.h>

#include "engine/local/update/masschange.h"

struct core;
struct listing;

/* The new version was published from this computer, has appeared in the group's
 * file list, or has been applied to a local copy. */
enum updatenews_stage { UPDATE_PUBLISHED, UPDATE_LISTED, UPDATE_APPLIED };

struct updatenews {
    enum updatenews_stage stage;
    const char *group, *publisher;
    const struct listing *listing;
    /* The item's name, made distinct from other items of that name. NULL: the
     * listing's name is used. */
    const char *label;
    struct diff_counts changes;
    struct mass_verdict preview; /* UPDATE_LISTED only */
};

/* Report a new version, once, in the recent activity and as a notice, unless
 * this computer published it. Warn if it changes or removes most files. */
void updatenews_tell(struct core *c, const struct updatenews *n);

/* Warn the command `request` if version `l`, which a backup has received, is
 * part of a mass change (masschange.h) that `status` still reports. */
void updatenews_check_backup(struct core *c, uint64_t request,
                             const char *group, const struct listing *l);

/* Returns the command that restores `version`: `revert` for the item's author,
 * `get --version` for others. `operand` names the item. The caller frees it. */
char *updatenews_way_back(const char *group, const char *operand,
                          const uint8_t version[32], bool is_author);

/* Causes of status notes that do not expire: a share or download has ended, or
 * an item was changed on two of the user's computers. */
#define UPDATENEWS_ENDED "ended"
#define UPDATENEWS_CONFLICT "conflict"

/* The cause of the note about files that background updates have removed. */
#define UPDATENEWS_REMOVED "update"

/* Record a status note that sharing (a watch or a served directory), or a
 * download, has ended although no command asked for that. `name` is the item's
 * name, or the served path. */
void updatenews_end_sharing(struct core *c, const char *group, const char *name,
                            const char *why);
void updatenews_end_download(struct core *c, const char *group,
                             const char *name, const char *why);

#endif /* P2P_ENGINE_UPDATENEWS_H */
