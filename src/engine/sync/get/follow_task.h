/* SPDX-License-Identifier: MIT */
/* follow_task: the state of a `follow` command, or of a `get` of a served
 * directory, until its rule has been created. */
#ifndef P2P_ENGINE_FOLLOW_TASK_H
#define P2P_ENGINE_FOLLOW_TASK_H

#include "engine/core/state/task.h"
#include "util/err.h"

struct file_selection;
struct handover;
struct source_traits;

struct follow_task {
    struct task task;
    const struct source_traits *traits; /* of its rule */
    char *usual;               /* the client's default download directory */
    struct handover *handover; /* state of --continue; or NULL */
    /* The exclusions of the orphan's rule; or NULL. They are not passed as
     * text, since those that release 0.9 stored must stay case-sensitive. */
    struct file_selection *exclusions;
    bool has_tracker_list; /* newest_version_has_tracker() */
    bool has_into;         /* the user has named the directory */
    struct listing item;   /* zeros for a whole group */
    char *directory;       /* the rule's, once the item is known */
    size_t cursor;         /* in the index, while the copies are checked */
    /* The check of the rule's directory, for --once or --into; or NULL. */
    struct path_survey *survey;
    struct err refusal; /* of that directory */
    /* The path of the user's original, if `refusal` holds only when --into
     * names it; or NULL. */
    char *original;
    struct profiledb *db;
    struct served_subtree *subtree; /* for `get` of a directory; or NULL */
};

static inline bool follow_task_names_item(const struct follow_task *p)
{
    return p->item.name[0] != '\0';
}

#endif /* P2P_ENGINE_FOLLOW_TASK_H */
