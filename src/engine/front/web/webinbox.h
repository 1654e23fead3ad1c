/* SPDX-License-Identifier: MIT */
/* webinbox: the state of one link's uploads: the files, finished or not, the
 * guests' directories and the quota. An upload takes these steps:
 *
 *    created -> written, synced ... -> path stored -> renamed -> finished
 *
 * profile.db records each upload with the offset up to which it is synced, so
 * any step can be repeated after a crash. Only disk workers change an inbox.
 * Their jobs use the inbox as their lane (disk.h), and so run one at a time.
 */
#ifndef P2P_ENGINE_WEBINBOX_H
#define P2P_ENGINE_WEBINBOX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "wire/uploadreq.h"

struct disk_port;
struct profiledb;
struct webinbox;

#define WEBINBOX_USUAL_QUOTA (INT64_C(10) << 30)

enum {
    /* Most uploads of one link, finished or not. */
    WEBINBOX_FILES = 10000,
    /* An unfinished upload that has been idle this long is discarded when a new
     * one needs its share of the quota. */
    WEBINBOX_IDLE_S = 3600,
};

struct webinbox_setup {
    struct profiledb *db;
    const char *user_id, *link_id;
    /* The link's folder relative to the item, as spelled on the disk; or
     * NULL. */
    const char *inside;
    /* The user's name if the link is for the user's own phone, else NULL. */
    const char *owner;
    uint64_t quota, reserve; /* bytes: upload limit, disk space to keep free */
};

/* Create an inbox with one reference, and load its uploads from profile.db. The
 * strings of `setup` are copied. */
struct webinbox *webinbox_open(const struct webinbox_setup *setup);
struct webinbox *webinbox_ref(struct webinbox *b); /* NULL is allowed */
void webinbox_unref(struct webinbox *b);           /* NULL is allowed */

/* `files` and `bytes` count the uploads that were added to the folder.
 * webinbox_totals() may be called on any thread. */
struct webinbox_totals {
    uint64_t quota, files, bytes;
    uint64_t reserved; /* bytes of the quota that unfinished uploads hold */
};
struct webinbox_totals webinbox_totals(const struct webinbox *b);

/* Returns `owner` of the setup. Any thread. */
const char *webinbox_owner(const struct webinbox *b);

/* Call this when the link has ended: a worker deletes the unfinished uploads
 * and the inbox's rows in profile.db. `top` is the item's current directory, or
 * NULL if that is unknown. */
void webinbox_end(struct webinbox *b, const char *top, struct disk_port *port);

/* The same for those of this user's ended links whose cleanup is incomplete,
 * because the disk was unavailable or the program crashed. */
void webinbox_sweep(struct profiledb *db, const char *user_id,
                    struct disk_port *port);

/* Arguments and results of webinbox_run(). A request begins with the step
 * BEGIN. If it has a body, a WRITE for each chunk and an END follow, unless a
 * step fails. */
struct webinbox_call {
    enum webinbox_step { WEBINBOX_BEGIN, WEBINBOX_WRITE, WEBINBOX_END } step;
    char *top; /* the item's directory */
    /* Subfolder of the link's folder that a new upload goes to, or NULL. */
    char *folder;
    struct uploadreq upload; /* each step updates id, length or offset */
    /* The chunk of a WRITE. */
    uint8_t *data;
    size_t size;

    /* The step's result: 0, an error of the disk, or one of these.
     *    P2P_ENOENT  no such upload, or the link has ended
     *    P2P_EEXIST  the upload is at another offset
     *    P2P_ERANGE  more data than the upload's length
     *    P2P_EFULL   the upload does not fit into the quota
     *    P2P_EINVAL  the file's or guest's name is not allowed
     *    P2P_EBUSY   the link's folder cannot be opened */
    int code;
    /* The tus Upload-Metadata, or NULL: stored at creation, and returned for
     * HEAD. The caller frees it. */
    char *metadata;
    /* The file's path in the link's folder, if this request finished the
     * upload; else NULL. The caller frees it. */
    char *added;
    /* The directory of that file, also if an earlier request finished it. NULL
     * for an unfinished or skipped upload. The caller frees it. */
    char *directory;
    bool is_skipped; /* not added, as this link already added an equal file */
    /* With P2P_EINVAL: the guest's name is refused, and not the file's. */
    bool is_guest_refused;
};
/* Run one step of a request. Blocks; call it from a disk job whose lane is
 * `b`. */
void webinbox_run(struct webinbox *b, struct webinbox_call *call);

#endif /* P2P_ENGINE_WEBINBOX_H */
