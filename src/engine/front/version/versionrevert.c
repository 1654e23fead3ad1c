/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionrevert.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "engine/front/version/versionexact.h"
#include "engine/front/version/versionignore.h"
#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionmoved.h"
#include "engine/front/version/versionpast.h"
#include "engine/front/version/versionplace.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/naming.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/place.h"
#include "engine/local/update/checkout.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/revert.h"
#include "msgq/command.h"
#include "msgq/status.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Publishing must not drop what this computer merely lacks. */
static int check(struct versionjob *j, const char *only)
{
    const struct item_record *copy = j->copy;

    if (versionpast_is_marked(j->past, j->version->hash) &&
        strcasecmp(j->command->version, j->version->listing.hash) != 0) {
        return err_set(&j->err, P2P_EACCES,
                       _("your present key has not signed this version; look "
                         "at it first, then name it in full: %s"),
                       j->version->listing.hash);
    }
    if (copy != NULL && !copy->complete) {
        return err_set(&j->err, P2P_EBUSY,
                       _("its download is unfinished; 'remove' that first, or "
                         "use 'get --version'"));
    }
    if (only != NULL &&
        (copy == NULL || strcmp(copy->listing.hash, j->item.hash) != 0 ||
         (copy->chosen != NULL && !bitfield_is_full(copy->chosen)))) {
        return err_set(&j->err, P2P_EINVAL,
                       _("--only needs a complete copy of the newest version; "
                         "download that first, or use 'get --version'"));
    }
    return 0;
}

/* A folder that was deleted is built again; one that has moved is not. */
static int check_moved(struct versionjob *j)
{
    const struct item_record *copy = j->copy;
    char *found =
        copy != NULL && !place_exists(copy->directory, copy->file_name)
            ? versionmoved_find(copy)
            : NULL;

    if (found != NULL) {
        (void)err_set(&j->err, P2P_EEXIST,
                      _("%s/%s has moved to %s; move it back or share it from "
                        "there, and repeat this"),
                      copy->directory, copy->file_name, found);
    }
    free(found);
    return j->err.code;
}

/* The spare bit: a full choice would include links and empty directories. */
static void choose_nothing(struct item_record *r)
{
    bitfield_free(r->chosen);
    r->chosen = bitfield_new((uint32_t)r->manifest->file_count + 1);
}

static void choose_path(struct item_record *r, const char *path)
{
    size_t first;

    for (size_t n = choice_find(r->manifest, path, strlen(path), &first); n > 0;
         n--) {
        (void)bitfield_set(r->chosen, (uint32_t)first++);
    }
}

static int choose(struct versionjob *j, struct item_record *old,
                  struct item_record *r, const char *only)
{
    choose_nothing(r);
    choose_nothing(old);
    do {
        const size_t length = strcspn(only, "\n");
        char *path;

        if (choice_resolve(r->manifest, only, length, &path, &j->err) < 0) {
            return j->err.code;
        }
        choose_path(r, path);
        choose_path(old, path);
        free(path);
        only += length;
    } while (*only++ != '\0');
    return 0;
}

static struct item_record *make_record(const struct versionjob *j)
{
    struct item_record *r = versionjob_make_record(j);

    r->layout = layout_original(j->manifest);
    r->directory =
        mem_strdup(j->copy != NULL ? j->copy->directory : j->command->path);
    r->file_name = mem_strdup(j->copy != NULL ? j->copy->file_name
                                              : naming_usual(j->manifest));
    r->is_original = true;
    r->mode = ITEM_REPAIR;
    return r;
}

char *versionrevert_command(const struct versionjob *j, const char *option)
{
    const struct command *c = j->command;
    char *hash = mem_strndup(j->version->listing.hash,
                             versionpast_is_marked(j->past, j->version->hash)
                                 ? CARD_HASH_SIZE - 1
                                 : LISTING_HASH_SHORT);
    char *name = status_operand(c->name, j->item.hash);
    char *line = status_command(
        "revert", c->group, name, hash,
        command_has(c, COMMAND_OPTION_EXACT) ? "--exact" : "",
        command_has(c, COMMAND_OPTION_PARTIAL) ? "--partial" : "",
        command_has(c, COMMAND_OPTION_WATCH) ? "--watch" : "", option, NULL);

    free(name);
    free(hash);
    return line;
}

static char *advise_partial(const struct versionjob *j)
{
    char *line = versionrevert_command(j, "--partial"), *rest = NULL;
    char *only = mem_strdup(j->command->only != NULL ? j->command->only : "");

    for (const char *path = strtok_r(only, "\n", &rest); path != NULL;
         path = strtok_r(NULL, "\n", &rest)) {
        char *words = status_command("--only", path, NULL), *before = line;

        line = mem_printf("%s %s", before, words);
        free(before);
        free(words);
    }
    free(only);
    return status_inline(line);
}

/* Has the version chosen files beside those that nobody has? */
static bool has_rest(const struct versionjob *j, const struct checkout *k)
{
    const struct item_record *r = k->record;

    return !j->past->was_cut_short &&
           bitfield_count(k->missing) < (r->chosen != NULL
                                             ? bitfield_count(r->chosen)
                                             : r->manifest->file_count);
}

static void tell_missing(struct versionjob *j, const struct checkout *k)
{
    const unsigned count = bitfield_count(k->missing);
    char *names = versionplace_name_missing(j, k->missing);
    char *command = advise_partial(j);

    if (has_rest(j, k) && !command_has(j->command, COMMAND_OPTION_PARTIAL)) {
        (void)err_set(&j->err, P2P_ENOENT,
                      _("nothing was changed, since no member who is online "
                        "has all files. %s restores all but these (%u): %s"),
                      command, count, names);
    } else {
        (void)err_set(&j->err, P2P_ENOENT,
                      j->past->was_cut_short
                          ? _("nothing was changed, since these files have not "
                              "arrived (%u): %s; repeat this to go on")
                          : _("nothing was changed, since no member who is "
                              "online has offered these files (%u): %s"),
                      count, names);
    }
    free(command);
    free(names);
}

/* The present version may have journals that the wanted one lacks. */
static void spare_sidecars(struct versionjob *j, const struct item_record *old)
{
    for (size_t i = 0; old != NULL && i < old->manifest->file_count; i++) {
        const struct planfile f = planfile_describe(old, old->file_name, i);

        if (map_get(j->left_out, f.path, sidecar_stem(f.path)) != NULL) {
            (void)map_put_text(j->ignore.spared, f.path, j);
        }
        planfile_close(&f);
    }
}

/* What lies at the paths of the missing files stays as it is. */
static int finish_rest(struct versionjob *j, struct checkout *k,
                       const struct item_record *old)
{
    const struct item_record *r = k->record;
    char *names = versionplace_name_missing(j, k->missing);
    int rv;

    if (j->missing == NULL) {
        j->missing = mem_strdup(names);
    }
    for (uint32_t i = bitfield_next_set(k->missing, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(k->missing, i + 1)) {
        const struct planfile f = planfile_describe(r, r->file_name, i);

        (void)map_put_text(j->ignore.spared, f.path, j);
        planfile_close(&f);
    }
    spare_sidecars(j, old);
    free(names);
    bitfield_free(k->missing);
    mem_set_string(&j->text, NULL);
    rv = revert_open(&j->revert, k, old, j->ignore.spared, &j->err);
    return rv < 0 ? rv : revert_finish(&j->revert, k, &j->text, &j->err);
}

static void finish(struct versionjob *j, struct checkout *k,
                   const struct item_record *old)
{
    j->err.code = revert_finish(&j->revert, k, &j->text, &j->err);
    map_free(j->left_out, NULL);
    j->left_out = revert_omit_databases(k);
    if (j->err.code == 0 && bitfield_count(k->missing) > 0 &&
        command_has(j->command, COMMAND_OPTION_PARTIAL) && has_rest(j, k)) {
        j->err.code = finish_rest(j, k, old);
    }
    if (j->err.code == 0 && bitfield_count(k->missing) > 0) {
        mem_set_string(&j->missing, NULL);
        tell_missing(j, k);
    }
    if (j->err.code != 0) {
        return;
    }
    if ((j->command->options & COMMAND_OPTION_EXACT) != 0) {
        mem_set_string(&j->text, NULL); /* those files do not stay */
    }
    if (j->manifest->is_directory) {
        j->err.code = versionexact_run(j, k->record);
    }
    /* The files are back, also if a stop has cut that last step short. */
    if (j->err.code == 0 || j->err.code == P2P_ECANCELED) {
        task_commit(&j->task, NULL);
        free(j->command->path);
        j->command->path = mem_join(k->record->directory, k->record->file_name);
    }
}

static void put_back(struct versionjob *j, const struct item_record *old,
                     struct item_record *r)
{
    const struct versionpast_search *s = &j->past->search;
    struct checkout k = {.db = j->db,
                         .record = r,
                         .files = j->files,
                         .is_canceled = &j->task.is_stopped};

    j->err.code = revert_open(&j->revert, &k, old, j->ignore.spared, &j->err);
    if (j->err.code == 0 && !versionpast_needs(j, k.missing)) {
        finish(j, &k, old);
    } else if (j->err.code == 0 && s->is_due) {
        revert_lend(&j->revert, s->source, s->needed, s->targets);
    }
    bitfield_free(k.missing);
}

void versionrevert_run(struct versionjob *j)
{
    const char *only = j->command->only;
    struct item_record *r, *old;

    if (!versionignore_resume(j) || check(j, only) < 0 || check_moved(j) < 0) {
        return;
    }
    r = make_record(j);
    old = j->copy != NULL ? item_record_copy(j->copy) : NULL;
    if ((only == NULL || (old != NULL && choose(j, old, r, only) == 0)) &&
        versionignore_open(j, r) &&
        (only == NULL ||
         revert_check_unchosen(old, j->ignore.spared, &j->err) == 0)) {
        j->has_vanished =
            j->has_watch && old != NULL && revert_has_vanished(old);
        if (!j->has_vanished) {
            put_back(j, old, r);
        }
    }
    item_record_free(old);
    item_record_free(r);
}

bool versionrevert_go_back(struct versionjob *j)
{
    const struct versionpast *p = j->past;

    if (j->command->kind != COMMAND_REVERT ||
        (j->command->options & COMMAND_OPTION_OR_EARLIER) == 0 ||
        (j->err.code != P2P_ENOENT && j->err.code != P2P_EAGAIN) ||
        j->version == NULL || j->version + 1 == j->list.all + j->list.count ||
        p->was_cut_short || versionpast_is_foreign(p, j->version[1].hash)) {
        return false;
    }
    mem_set_string(&j->command->version, j->version[1].listing.hash);
    mem_set_string(&j->missing, NULL);
    mem_set_string(&j->text, NULL);
    versionjob_switch(j, j->version, NULL);
    return true;
}
