/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionplace.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionpast.h"
#include "engine/local/disk/naming.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/update/checkout.h"
#include "engine/sync/get/downloadcmd.h"
#include "engine/sync/mirror/published_folders.h"
#include "engine/sync/path_check/path_directory.h"
#include "engine/sync/transfer/transfer_names.h"
#include "msgq/command.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"
#include "wire/manifest.h"

enum {
    STEM_MAX = 200, /* bytes, which leave room for the date */
    EXTENSION_MAX = 16,
    NAMES_IN_ERROR = 160, /* bytes */
    NAMES_IN_WARNING = 1 << 20,
};

/* ---- The place ---------------------------------------------------------- */

static bool is_taken(const struct item_record *r, struct stat *status)
{
    char *path = mem_join(r->directory, r->file_name);
    const bool result = lstat(path, status) == 0;

    free(path);
    return result;
}

/* "notes (2026-12-24).txt", then "notes (2026-12-24, 2).txt". */
static void name_by_date(struct item_record *r, const char *name)
{
    const char *dot = r->manifest->is_directory ? NULL : strrchr(name + 1, '.');
    const char *extension =
        dot != NULL && strlen(dot) <= EXTENSION_MAX ? dot : "";
    const time_t when = (time_t)r->listing.serial;
    int stem = (int)(strlen(name) - strlen(extension));
    char date[UNITS_TEXT] = "";
    struct stat status;
    struct tm tm;

    while (stem > STEM_MAX || (stem > 0 && (name[stem] & 0xc0) == 0x80)) {
        stem--;
    }
    if (clock_localtime(&when, &tm) != NULL) {
        (void)strftime(date, sizeof date, "%Y-%m-%d", &tm);
    }
    r->file_name = mem_printf("%.*s (%s)%s", stem, name, date, extension);
    for (unsigned n = 2; is_taken(r, &status); n++) {
        free(r->file_name);
        r->file_name =
            mem_printf("%.*s (%s, %u)%s", stem, name, date, n, extension);
    }
}

static bool lies_in(const char *directory, const struct item_record *copy)
{
    char *path = mem_strdup(directory), *slash;
    struct stat top, status;
    const bool is_there = is_taken(copy, &top);
    bool result = false;

    while (is_there && !result && (slash = strrchr(path, '/')) != NULL) {
        result = stat(path, &status) == 0 && status.st_dev == top.st_dev &&
                 status.st_ino == top.st_ino;
        *slash = '\0';
    }
    free(path);
    return result;
}

/* An old version is no download, so a folder around it would publish it. */
static int choose_place(struct versionjob *j, struct item_record *r,
                        const char *path)
{
    const char *name = naming_usual(r->manifest), *folder;

    r->directory = downloadcmd_split(path, &name);
    if (!command_has(j->command, COMMAND_OPTION_USUAL_PLACE)) {
        r->file_name = mem_strdup(name);
    } else if (j->copy != NULL &&
               published_folders_find(j->published, j->copy->directory) ==
                   NULL) {
        mem_set_string(&r->directory, j->copy->directory);
        name_by_date(r, j->copy->file_name);
    } else if ((folder = published_folders_find(j->published, r->directory)) !=
               NULL) {
        return err_set(
            &j->err, P2P_EINVAL,
            _("the old version would be published with %s; name a destination"),
            folder);
    } else {
        name_by_date(r, name);
    }
    return j->copy != NULL && lies_in(r->directory, j->copy)
               ? err_set(
                     &j->err, P2P_EEXIST,
                     _("--version needs a new path, outside the present copy"))
               : 0;
}

/* ---- The answer --------------------------------------------------------- */

/* The first, and more up to about `room` bytes; free(). */
static char *name_files(const struct manifest *m, const struct bitfield *files,
                        size_t room)
{
    uint32_t i = bitfield_next_set(files, 0);
    struct buf names;
    char *text;

    buf_init(&names, (size_t)2 * NAMES_IN_WARNING);
    while (i != BITFIELD_NONE && buf_length(&names) < room) {
        text = choice_shown(&m->files[i], 0, strlen(m->files[i].path));
        i = bitfield_next_set(files, i + 1);
        (void)buf_printf(&names, "%s%s", text, i != BITFIELD_NONE ? ", " : "");
        free(text);
    }
    text = mem_printf("%.*s%s", (int)buf_length(&names),
                      (const char *)buf_head(&names),
                      i != BITFIELD_NONE ? "..." : "");
    buf_close(&names);
    return text;
}

char *versionplace_name_missing(struct versionjob *j,
                                const struct bitfield *files)
{
    char *names = name_files(j->manifest, files, NAMES_IN_ERROR);

    if (strlen(names) >= NAMES_IN_ERROR) {
        j->missing = name_files(j->manifest, files, NAMES_IN_WARNING);
    }
    return names;
}

static void tell_missing(struct versionjob *j, const struct checkout *k,
                         const char *path)
{
    const unsigned count = bitfield_count(k->missing);
    char *names = versionplace_name_missing(j, k->missing);

    if (count == bitfield_count(k->record->chosen)) {
        (void)err_set(
            &j->err, P2P_ENOENT,
            j->past != NULL
                ? _("not on this computer, and no member who is online has "
                    "supplied them (%u): %s")
                : _("expired, or never kept on this computer (%u): %s"),
            count, names);
    } else {
        (void)err_set(
            &j->err, P2P_ENOENT,
            j->past != NULL
                ? _("%s lacks the files that no member who is online has "
                    "supplied (%u): %s")
                : _("%s lacks the files that have expired, or were never "
                    "kept on this computer (%u): %s"),
            path, count, names);
    }
    free(names);
}

static void tell_built(struct versionjob *j, const struct checkout *k,
                       const char *path)
{
    const struct item_record *r = k->record;
    const struct choice_sum sum =
        choice_tally(NULL, r->manifest, r->chosen, NULL, true);
    const uint32_t files = r->manifest->is_directory ? sum.files : 0;
    struct row_transfer *row;
    char *built, *differs;

    rows_init(&j->rows, ROWS_TRANSFERS);
    row = rows_add(&j->rows);
    *row = (struct row_transfer){.group = mem_strdup(r->group),
                                 .name = mem_strdup(r->name),
                                 .item_name = mem_strdup(r->name),
                                 .hash = mem_strdup(r->listing.hash),
                                 .path = mem_strdup(path),
                                 .state = TRANSFER_STOPPED,
                                 .size = sum.bytes,
                                 .have = sum.bytes,
                                 .piece_count = sum.pieces,
                                 .pieces_have = sum.pieces,
                                 .piece_length = r->manifest->piece_length,
                                 .files = files,
                                 .files_here = files,
                                 .is_partial = !bitfield_is_full(r->chosen),
                                 .undated = (uint32_t)k->undated};
    built = mem_printf(_("Restored as %s"), path);
    differs = transfer_names_fill_record(r, row);
    j->text = differs != NULL ? mem_printf("%s; %s", built, differs)
                              : mem_strdup(built);
    free(differs);
    free(built);
}

static int choose_files(const struct command *c, struct item_record *r,
                        struct err *e)
{
    const int rv = selection_choose(r->manifest, c->only, &r->chosen, e);
    struct file_selection *typed = NULL, *filter;

    selection_add(&typed, SELECT_EXCLUDE, c->exclude);
    filter = selection_copy(typed);
    selection_admit(&filter, r->manifest, typed, c->only);
    if (rv == 0) {
        struct bitfield *excluded = selection_excluded(filter, r->manifest);

        bitfield_subtract(r->chosen, excluded);
        bitfield_free(excluded);
    }
    selection_clear(&typed);
    r->filter = filter;
    return rv;
}

void versionplace_build(struct versionjob *j)
{
    const struct command *c = j->command;
    struct item_record *r = versionjob_make_record(j);
    struct checkout k = {.db = j->db,
                         .record = r,
                         .files = j->files,
                         .is_canceled = &j->task.is_stopped};
    char *destination = mem_strdup(c->path);

    path_directory_add_slash(&destination);
    if (choose_files(c, r, &j->err) == 0 &&
        choose_place(j, r, destination) == 0 &&
        !versionpast_needs(j, r->chosen)) {
        j->err.code = checkout_run(&k, &j->err);
    }
    if (j->err.code == 0 && k.missing != NULL) {
        char *path = mem_join(r->directory, r->file_name);

        task_commit(&j->task, NULL);
        (bitfield_count(k.missing) > 0 ? tell_missing : tell_built)(j, &k,
                                                                    path);
        free(path);
    }
    free(destination);
    bitfield_free(k.missing);
    item_record_free(r);
}
