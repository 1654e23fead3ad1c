/* SPDX-License-Identifier: MIT */
/* sharing: the state of one share operation (struct sharecmd), which publishes
 * a file or folder. It is started by a command, or by an "order" from the
 * engine itself (sharecmd.h). Its steps are:
 *
 *   hash the files, look for an equal item (namesake.h)   sharecmd.c
 *   sign and publish                                      sharing_publish.c
 *     perhaps as the next version of an item              sharing_version.c
 *   add the item to the index, or move it to this path    sharing_adopt.c
 */
#ifndef P2P_ENGINE_SHARING_H
#define P2P_ENGINE_SHARING_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/core/diary/receipt.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/update/diff.h"
#include "engine/sync/local_copies/copy_lock.h"
#include "msgq/rows.h"
#include "trust/listing.h"
#include "wire/manifest.h"

/* The result of the first hashing, set aside while the files are hashed again
 * to see whether they match a similar item (namesake.h). */
struct sharing_first {
    struct manifest *namesake; /* NULL: there is no second hashing */
    struct manifest *manifest;
    struct storage_stamp *stamps;
    struct bitfield *good;
    char *leaves_path;
    struct receipt_report report;
};

struct index_row;
struct item_layout;
struct leftout;
struct sharecmd;
struct task;

/* Called when a command's files are published and have their index row. */
typedef void (*sharing_cb)(const struct sharecmd *s);

struct sharecmd {
    struct core *core;
    uint64_t request;
    struct task *task; /* while the share must answer a command; else NULL */
    char *group;
    char *directory; /* the parent directory of `path` */
    char *name;      /* the last component of `path` */
    char *path;
    uint32_t piece_length;
    char *leaves_path;
    struct share *share; /* while hashing */
    enum transfer_state phase;
    uint64_t done, total;
    int64_t asked_ms;
    int64_t started_ms;              /* when `phase` began */
    struct publication *publication; /* while sending to the tracker */
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    /* The manifest that the files must match, as in an import; or NULL. */
    struct manifest *model;
    struct manifest *manifest;
    struct storage_stamp *stamps;
    struct bitfield *good; /* as in struct item_record */
    bool keeps_litter;
    struct item_layout *layout;
    /* Whether `layout` applies. If not, the files have their true names. */
    bool has_layout;
    struct receipt_report report;
    bool has_private;        /* the scan has left out private entries */
    struct namesake *search; /* while the search runs */
    struct sharing_first first;
    /* The hash of a local item that these files may be, under any name or
     * path. */
    uint8_t former[MANIFEST_HASH];
    bool has_former;
    bool is_former; /* the stamps of all files prove that */
    /* `is_looking` is set while a callback is pending that cannot be canceled.
     * A cancel then only sets `is_canceled`; see sharing_go_on(). */
    bool is_looking, is_canceled;
    struct copylock lock;  /* requested while a copy is busy */
    struct copylock place; /* COPYLOCK_SHARING on `path` */
    bool has_yielded;      /* it waited for a lock after the scan */
    bool has_stopped_download;
    bool is_adopted; /* the item's transfer answers the command */
    bool has_succeeded;
    bool resumes; /* the files are a stopped download that is still listed */
    /* For a new version of an item. If `has_old`, `replaces` is the hash of the
     * local version that it follows. */
    uint8_t replaces[MANIFEST_HASH];
    bool has_old;
    bool was_shared;          /* an original was here, perhaps being updated */
    bool had_copy_here;       /* a copy of the item, in any state, lay here */
    bool is_substitute;       /* as in struct sharecmd_order */
    struct manifest *base;    /* of `replaces`, if it could be read */
    struct manifest *parent;  /* listed version to build on instead of `base` */
    bool takes_over, watches; /* --replace, --watch */
    bool is_first;            /* the tracker lists no earlier version */
    bool skips_versions;      /* the tracker lists a version before the base */
    unsigned rounds;
    bool is_in_history;
    const char *remedy; /* for core_refuse(), or NULL */
    /* For sharing_keep_history(): the rows of `replaces` and of the manifest's
     * base; zeros if there is none. */
    struct index_key old_row, base_row;
    bool is_nearby; /* shared without the tracker */
    void (*hash_again)(struct sharecmd *s);
    void (*after_note)(struct sharecmd *s);
    sharing_cb on_shared; /* or NULL */
    char *item_name;      /* if NULL, the item is called `name` */
    struct map *only;     /* the paths to share, as for additions; NULL: all */
    /* Mostly copied from struct sharecmd_order. `on_end` is NULL when a command
     * started the share. */
    char *top;
    bool is_served;
    /* Of a watch, as in struct share_setup. */
    const struct map *recent, *urgent, *renamed;
    struct rescan *rescan; /* likewise, until the scan takes it */
    bool accepts_decay, refuses_changes;
    void (*on_left_out)(void *arg, const struct leftout *l);
    bool is_watch;
    /* The listed version that conflicts with ours. A rebase makes it
     * `parent`. */
    struct listing in_the_way;
    bool (*is_wanted)(void *arg);
    int (*on_empty)(void *arg);
    void (*on_end)(void *arg, int code, const char *text);
    void *arg;
};

const char *sharing_name(const struct sharecmd *s); /* the item's true name */

/* The local paths of the shared files. The caller calls layout_unref(). */
struct item_layout *sharing_layout(const struct sharecmd *s);

/* Whether the row's path holds a download, rather than the user's own files. */
bool sharing_is_download(const struct index_row *row);

/* Whether the row is a download that a folder around it must not publish to
 * `group`. One that the user has shared to its own group may go there. */
bool sharing_is_foreign(const struct index_row *row, const char *group);

/* The list of all such downloads, for
 * struct rules_setup; free(). */
char *sharing_list_downloads(const struct core *c, const char *group);

/* Tell the rules which of the user's folders lie around `path`, since they may
 * not have been scanned on this computer (rules_note_folder()). */
void sharing_note_enclosing(const struct core *c, const char *path);

/* Lock the shared path with COPYLOCK_SHARING. `holds_up` is the scope of the
 * writers who must wait. */
void sharing_reserve(struct sharecmd *s, unsigned holds_up);

/* If another command is changing the files at the shared path, returns true and
 * queues `s->lock` behind it. `then` must release that lock. */
bool sharing_await_writer(struct sharecmd *s, void (*then)(void *sharing));

/* If a download is under way at the shared path, returns true and stops it
 * until the share has ended, since it could replace the scanned files at any
 * moment. `then` must release `s->lock`. A share does this only once. */
bool sharing_stop_download(struct sharecmd *s, void (*then)(void *sharing));

/* Free the contents of `first`, and delete its file of block hashes. */
void sharing_close_first(struct sharing_first *first);
/* Release the locks and free `s`, without reporting a result. */
void sharing_drop(struct sharecmd *s);

/* Free the command's task, because somebody else will answer the command. */
void sharing_leave_command(struct sharecmd *s);

/* Report the result to the command or to `on_end`, and free `s`. */
void sharing_end(struct sharecmd *s, int code, const char *text);

/* Call this after a wait with `is_looking`. If the share was canceled meanwhile
 * or the engine is stopping, it ends and frees `s`, and returns false. */
bool sharing_go_on(struct sharecmd *s);

/* Record progress, and send it to the waiting command, if there is one. */
void sharing_tell_progress(struct sharecmd *s, enum transfer_state phase,
                           uint64_t done, uint64_t total);

#endif /* P2P_ENGINE_SHARING_H */
