/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/torrentcmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/core/session/session.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/local/store/hasher.h"
#include "engine/sync/get/downloadcmd.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/path_check/path_directory.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/buf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    TORRENT_MAX =
        MANIFEST_INFO_MAX + MANIFEST_LAYERS_MAX + MANIFEST_TORRENT_EXTRA
};

struct torrentcmd {
    struct task task;
    struct listing listing;
    /* Of an import, from the worker. */
    bool is_signed;
    struct manifest *manifest;
    char *data;        /* where that lies already, or NULL */
    char *destination; /* if it does not; or NULL */
    char *download_dir;
    bool is_in_download_dir; /* something of its name */
    struct err err;
};

static void torrent_clear(void *arg)
{
    struct torrentcmd *t = arg;

    manifest_free(t->manifest);
    free(t->data);
    free(t->destination);
    free(t->download_dir);
}

static const struct task_type torrent_task = {.size = sizeof(struct torrentcmd),
                                              .clear = torrent_clear};

/* ---- Export ------------------------------------------------------------- */

/* The addresses of the group's tracker, as --tracker takes them. Returns how
 * many; free() each. */
static size_t list_trackers(const struct torrentcmd *t,
                            char *out[CONTACT_LIST_MAX])
{
    const struct session *s = t->task.core->session;
    const struct group *g = group_find_id(t->task.core, t->listing.group);
    size_t count = 0;

    for (size_t i = 0; s != NULL && g != NULL && i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (text_equal(uplink_known_pin(u), group_pin(g))) {
            out[count++] =
                mem_printf("%s,sha256:%s", uplink_address(u), group_pin(g));
        }
    }
    return count;
}

static void write_torrent(struct torrentcmd *t, const struct manifest *m)
{
    char *trackers[CONTACT_LIST_MAX];
    char *signed_text = listing_text(&t->listing);
    const char *listing[] = {signed_text, t->listing.signer,
                             t->listing.signature};
    struct manifest_places places = {
        .trackers = (const char *const *)trackers,
        .tracker_count = list_trackers(t, trackers),
        .listing = listing,
    };
    struct buf torrent;
    char text[ERR_TEXT_MAX];
    int rv;

    buf_init(&torrent, TORRENT_MAX);
    rv = manifest_write_torrent(m, &places, &torrent);
    if (rv == 0) {
        rv = fd_replace_file(t->task.command->path, buf_head(&torrent),
                             buf_length(&torrent), 0644);
    }
    for (size_t i = 0; i < places.tracker_count; i++) {
        free(trackers[i]);
    }
    free(signed_text);
    buf_close(&torrent);
    snprintf(text, sizeof text, _("cannot write %s: %s"), t->task.command->path,
             _(err_text(rv)));
    task_end(&t->task, rv, rv == 0 ? NULL : text);
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    if (task_resume(arg, code, text)) {
        write_torrent(arg, m);
    }
    manifest_free(m);
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct torrentcmd *t = arg;
    const struct catalog_file *f;

    if (!task_resume(&t->task, code, text)) {
        return;
    }
    if ((f = catalog_choose(k, t->task.command->name, &t->err)) == NULL) {
        task_end(&t->task, t->err.code, t->err.text);
    } else {
        t->listing = catalog_listing(f);
        inquiry_start(t->task.core, &t->listing, on_manifest, t);
    }
}

/* The other program may be the one that is going to load the item, so it need
 * not be here. */
void torrentcmd_export(struct core *c, const struct command *command)
{
    struct transfer *here;
    struct err e = {0};

    if (command->group == NULL || command->name == NULL ||
        command->path == NULL) {
        core_reply(c, command->request, P2P_EUSAGE, err_text(P2P_EUSAGE));
    } else if (transfer_find_named(c, command->group, command->name, &here,
                                   &e) == 0) {
        struct torrentcmd *t = task_new(c, command, &torrent_task);

        t->listing = *transfer_listing(here);
        write_torrent(t, transfer_manifest(here));
    } else if (e.code != P2P_ENOENT) {
        core_reply(c, command->request, e.code, e.text);
    } else if (!core_refuse_without_tracker(c, command->request)) {
        filelist_ask(c->files, command->group, command->name, on_listed,
                     task_new(c, command, &torrent_task));
    }
}

/* ---- Import ------------------------------------------------------------- */

/* Is `place`, with `below` unless that is NULL, of this type? */
static bool is_there(const char *place, const char *below, mode_t type)
{
    char *path =
        below != NULL ? mem_printf("%s/%s", place, below) : mem_strdup(place);
    struct stat st;
    bool result = stat(path, &st) == 0 && (st.st_mode & S_IFMT) == type;

    free(path);
    return result;
}

/* People name the data itself, or the directory that it lies in. One file of a
 * folder suffices to recognise it: the comparison names those that lack. */
static char *find_data(const char *place, const struct manifest *m)
{
    const char *names[] = {m->true_name, m->name};
    bool is_data = !m->is_directory && is_there(place, NULL, S_IFREG);

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (is_there(place, names[i], m->is_directory ? S_IFDIR : S_IFREG)) {
            return mem_printf("%s/%s", place, names[i]);
        }
    }
    for (size_t i = 0; m->is_directory && i < m->file_count && !is_data; i++) {
        is_data = is_there(place, m->files[i].true_path, S_IFREG) ||
                  is_there(place, m->files[i].path, S_IFREG);
    }
    return is_data ? mem_strdup(place) : NULL;
}

static void read_listing(struct torrentcmd *t, const uint8_t *data, size_t size)
{
    char *part[MANIFEST_LISTING];

    if (!manifest_read_listing(data, size, part)) {
        return;
    }
    t->is_signed =
        listing_read(part[0], part[1], part[2], &t->listing, NULL) == 0 &&
        inquiry_fits(&t->listing, t->manifest);
    if (!t->is_signed) {
        err_set(&t->err, P2P_EVERIFY, "%s",
                _("the .torrent was changed after it was signed"));
    }
    for (size_t i = 0; i < MANIFEST_LISTING; i++) {
        free(part[i]);
    }
}

static void read_work(void *arg)
{
    struct torrentcmd *t = arg;
    struct err why = {0};
    uint8_t *data = NULL;
    size_t size = 0;
    int rv = fd_read_file(t->task.command->path, TORRENT_MAX, &data, &size);

    if (rv == P2P_ETOOBIG) {
        err_set(&t->err, rv,
                _("%s is larger than a .torrent may be, %d MiB; share its data "
                  "with 'share'"),
                t->task.command->path, TORRENT_MAX >> 20);
    } else if (rv < 0) {
        err_set(&t->err, rv, _("cannot read %s: %s"), t->task.command->path,
                _(err_text(rv)));
    } else if (manifest_parse_torrent(data, size, &engine_hasher, &t->manifest,
                                      &why) < 0 &&
               manifest_parse_foreign(data, size, &t->manifest, &why) < 0) {
        err_set(&t->err, why.code,
                _("this is not a v2 or hybrid .torrent (%s); share its data "
                  "with 'share'"),
                why.text);
    } else {
        read_listing(t, data, size);
        t->data = t->task.command->text != NULL
                      ? find_data(t->task.command->text, t->manifest)
                      : NULL;
        t->destination = mem_strdup(t->task.command->text);
        if (t->destination != NULL) {
            path_directory_add_slash(&t->destination);
        }
        t->is_in_download_dir =
            t->task.command->text == NULL &&
            is_there(t->download_dir, t->manifest->true_name,
                     t->manifest->is_directory ? S_IFDIR : S_IFREG);
    }
    free(data);
}

/* `publisher` has signed t->listing, which counts; or is NULL. */
static void hand_over(struct torrentcmd *t, const char *publisher)
{
    const struct command command = {
        .request = t->task.command->request,
        .group = t->task.command->group,
        .name = t->listing.name,
        .path = t->data != NULL ? t->data : t->destination,
    };

    if (t->data != NULL) {
        sharecmd_import(t->task.core, &command, t->manifest,
                        publisher != NULL ? &t->listing : NULL, publisher);
    } else if (publisher != NULL) {
        downloadcmd_known(t->task.core, &command, t->manifest, &t->listing,
                          publisher);
    } else if (t->task.command->text != NULL) {
        err_set(&t->err, P2P_EVERIFY,
                _("%s holds no file of this .torrent, which describes %s"),
                t->task.command->text, t->manifest->name);
        task_end(&t->task, t->err.code, t->err.text);
        return;
    } else {
        task_end(
            &t->task, P2P_EVERIFY,
            _("no current member has signed this .torrent; if you have its "
              "data, share it: import PATH GROUP DATA"));
        return;
    }
    t->manifest = NULL; /* handed over */
    task_free(&t->task);
}

/* NULL unless the signature in the .torrent counts. */
static const char *find_signer(const struct torrentcmd *t)
{
    const struct group *g = group_find(t->task.core, t->task.command->group);

    return g != NULL && t->is_signed &&
                   listing_state(&t->listing, group_roster(g)) == LISTING_COUNTS
               ? roster_find_key(group_roster(g), t->listing.signer)->card.name
               : NULL;
}

/* A tracker that has lost the item, or never had it, learns of it from the next
 * holder who comes online. */
static void on_withdrawn(void *arg, int code, const char *text, json_t *result)
{
    struct torrentcmd *t = arg;
    json_int_t serial = json_integer_value(json_object_get(result, "serial"));

    if (!task_resume(&t->task, code == P2P_ECANCELED ? code : 0, text)) {
        return;
    }
    if (serial > 0 && (uint64_t)serial >= t->listing.serial) {
        task_end(&t->task, P2P_ENOENT, _("it was withdrawn from its group"));
    } else {
        hand_over(t, find_signer(t));
    }
}

/* Nobody gives a version that is gone, but its content may be here. */
static void take_unlisted(struct torrentcmd *t, const struct catalog *k)
{
    struct core *c = t->task.core;
    const char *group = t->task.command->group;

    if (t->is_in_download_dir || !filelist_is_current(c->files, group) ||
        index_with_hash(c->index, t->manifest->hash, NULL) != NULL) {
        hand_over(t, find_signer(t));
    } else if (catalog_is_older(k, &t->listing)) {
        task_end(&t->task, P2P_ENOENT, _("a newer version has replaced it"));
    } else {
        route_call(c, group, "item.withdrawn",
                   json_pack("{s:s,s:s,s:s}", "group", group, "by_id",
                             t->listing.by, "name", t->listing.name),
                   on_withdrawn, t);
    }
}

/* The list may have a newer signature; the file's own needs no tracker. */
static void on_compared(void *arg, int code, const char *text,
                        const struct catalog *k)
{
    struct torrentcmd *t = arg;
    const char *signer = code != P2P_ECANCELED ? find_signer(t) : NULL;
    const struct catalog_file *f;
    char hash[2 * MANIFEST_HASH + 1];

    if (!task_resume(&t->task, 0, NULL)) {
        return;
    }
    hex_encode(t->manifest->hash, MANIFEST_HASH, hash);
    f = k != NULL ? catalog_get(k, hash) : NULL;
    if (f != NULL && f->publisher != NULL &&
        inquiry_fits((struct listing[]){catalog_listing(f)}, t->manifest)) {
        t->listing = catalog_listing(f);
        hand_over(t, f->publisher);
    } else if (signer != NULL && k != NULL && f == NULL && t->data == NULL) {
        take_unlisted(t, k);
    } else if (signer != NULL && (k == NULL || t->data == NULL)) {
        hand_over(t, signer);
    } else if (code != 0) {
        task_end(&t->task, code, text);
    } else {
        hand_over(t, NULL);
    }
}

static void on_groups(void *arg)
{
    struct torrentcmd *t = arg;
    struct task *r = &t->task;

    if (!task_resume(r, 0, NULL)) {
        return;
    }

    if (r->command->group == NULL && t->is_signed) {
        const struct group *g = group_find_id(r->core, t->listing.group);

        r->command->group = g != NULL ? mem_strdup(group_name(g)) : NULL;
    }
    if (r->command->group == NULL) {
        task_end(
            &t->task, P2P_ENOENT,
            _("this .torrent does not belong to any of your groups; if you "
              "have its data, share it: import PATH GROUP DATA"));
        return;
    }
    filelist_ask(r->core->files, r->command->group, t->manifest->name,
                 on_compared, t);
}

static void read_done(void *arg)
{
    struct torrentcmd *t = arg;

    if (t->is_signed && t->data == NULL) { /* it is going to be downloaded */
        t->task.item = t->listing;
    }
    if (t->err.code != 0) {
        task_end(&t->task, t->err.code, t->err.text);
    } else if (t->task.command->group == NULL && t->is_signed) {
        group_sync_all(t->task.core, on_groups, t); /* it may be a new one */
    } else {
        on_groups(t);
    }
}

void torrentcmd_import(struct core *c, const struct command *command)
{
    struct torrentcmd *t;

    if (command->path == NULL ||
        (command->text != NULL && command->text[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE, err_text(P2P_EUSAGE));
        return;
    }
    t = task_new(c, command, &torrent_task);
    t->download_dir = mem_strdup(core_download_dir(c, command->request));
    task_read(&t->task, DISK_NORMAL, read_work, read_done);
}
