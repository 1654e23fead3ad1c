/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/command/downloadcmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/command/inquiry.h"
#include "engine/core/core.h"
#include "engine/disk/naming.h"
#include "engine/group/group.h"
#include "engine/group/survey.h"
#include "engine/lan/lan.h"
#include "engine/store/choice.h"
#include "engine/store/item.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/session.h"
#include "engine/transfer/filelist.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_choice.h"
#include "engine/transfer/transfer_names.h"
#include "engine/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* One download_file until it is a transfer. */
struct download {
    struct core *core;
    uint64_t request;
    char *group; /* NULL until the item is found in one */
    char *name;
    char *path;            /* NULL: the download directory */
    char *other_group;     /* a second one with an item of that name */
    enum spelling_fit fit; /* of the name in `group` */
    unsigned lists;        /* answers still to come while searching */
    char *list_problem;    /* why a list could not be read */
    bool lacks_tracker;    /* that is why */
    struct manifest *manifest;
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    bool is_usual; /* nobody asked for `path` */
    bool is_sequential;
    char *only; /* paths in a folder, one a line; NULL: all */
};

/* One group of the search. */
struct search {
    struct download *fetch;
    char *group;
};

static void download_free(struct download *f)
{
    manifest_free(f->manifest);
    free(f->group);
    free(f->other_group);
    free(f->name);
    free(f->path);
    free(f->list_problem);
    free(f->only);
    free(f);
}

static void give_up(struct download *f, int code, const char *text)
{
    core_reply(f->core, f->request, code, text);
    download_free(f);
}

/* ---- Where to put it --------------------------------------------------- */

static bool is_directory(const char *path)
{
    struct stat st;

    return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

/* "dir", "dir/" or "dir/new-name", as cp understands its target. */
static void choose_place(const struct download *f, const char *name,
                         char **directory, char **file_name)
{
    const char *wanted = f->path;
    const char *path =
        wanted != NULL ? wanted : core_download_dir(f->core, f->request);
    const char *slash = strrchr(path, '/');
    size_t length;

    if (wanted == NULL || is_directory(path) || slash[1] == '\0') {
        length = strlen(path);
        while (length > 1 && path[length - 1] == '/') {
            length--;
        }
        *directory = mem_strndup(path, length);
        *file_name = mem_strdup(name);
        return;
    }
    *directory = slash == path ? mem_strdup("/")
                               : mem_strndup(path, (size_t)(slash - path));
    *file_name = mem_strdup(slash + 1);
}

/* Does a file of this name from somebody else lie there? */
static bool is_namesake_there(const struct download *f,
                              const struct item_record *r)
{
    const struct listing *l =
        transfer_listing_at(f->core, r->directory, r->file_name);

    return l != NULL && strcmp(r->file_name, naming_usual(f->manifest)) == 0 &&
           strcmp(l->by, f->listing.by) != 0;
}

/* "IMG_0001 (bob).JPG". A name that is too long for that stays, and is refused
 * as any that is taken. */
static void add_publisher(const struct download *f, struct item_record *r)
{
    const char *name = naming_usual(f->manifest);
    const char *dot = f->manifest->is_directory ? NULL : strrchr(name + 1, '.');
    size_t stem = dot != NULL ? (size_t)(dot - name) : strlen(name);
    char *other =
        mem_printf("%.*s (%s)%s", (int)stem, name, f->publisher, name + stem);

    if (strlen(other) <= TEXT_COMPONENT_MAX) {
        mem_set_string(&r->file_name, other);
    }
    free(other);
}

/* It is here, or will be; who names a place wants it there. */
static void wait_for(struct download *f, struct transfer *there)
{
    char *directory = NULL, *file_name = NULL;
    struct bitfield *files;
    struct err e = {0};

    if (choice_parse(transfer_manifest(there), f->only, &files, &e) < 0) {
        give_up(f, e.code, e.text);
        return;
    }
    if (f->is_sequential) {
        transfer_choice_in_order(there, 0);
    }

    if (f->path != NULL && !f->is_usual) {
        const char *name = naming_usual(transfer_manifest(there));

        choose_place(f, name, &directory, &file_name);
        /* Beside a namesake, or on a disk that refuses its name, it has another
         * one, and needs no copy. */
        if (strcmp(directory, transfer_directory(there)) == 0 &&
            strcmp(file_name, name) == 0 &&
            (transfer_names_is_renamed(there) ||
             transfer_listing_at(f->core, directory, file_name) != NULL)) {
            mem_set_string(&file_name, transfer_file_name(there));
        }
    }
    transfer_wait_for(there, files, directory, file_name, f->request);
    bitfield_free(files);
    free(directory);
    free(file_name);
    download_free(f);
}

/* ---- Starting ---------------------------------------------------------- */

static void start(struct download *f)
{
    struct item_record *r = mem_calloc(1, sizeof *r);
    struct err e = {0};

    if (choice_parse(f->manifest, f->only, &r->chosen, &e) < 0) {
        free(r);
        give_up(f, e.code, e.text);
        return;
    }
    if (bitfield_is_full(r->chosen)) {
        bitfield_free(r->chosen);
        r->chosen = NULL;
    }

    choose_place(f, naming_usual(f->manifest), &r->directory, &r->file_name);
    if (is_namesake_there(f, r)) {
        add_publisher(f, r);
    }
    r->is_sequential = f->is_sequential;
    r->group = mem_strdup(f->group);
    r->name = mem_strdup(f->manifest->name);
    r->listing = f->listing;
    memcpy(r->publisher, f->publisher, sizeof r->publisher);
    r->wish = ITEM_RUN;
    r->manifest = f->manifest;
    f->manifest = NULL;
    transfer_adopt(f->core, r, FILEJOB_DOWNLOAD, NULL, f->request);
    core_stir(f->core);
    download_free(f);
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct download *f = arg;
    struct transfer *there;

    if (code != 0) {
        give_up(f, code, text);
        return;
    }
    if (f->manifest->root_pem == NULL ||
        strcmp(f->manifest->root_pem, group_root_pem(g)) != 0) {
        give_up(f, P2P_EVERIFY,
                _("the item was not made for this group: it has another "
                  "group's certificate"));
        return;
    }
    /* Another command may have started it meanwhile. */
    there = transfer_find_hash(f->core, f->manifest->hash);
    if (there != NULL) {
        wait_for(f, there);
        return;
    }
    start(f);
}

static void on_item(void *arg, int code, const char *text, struct manifest *m)
{
    struct download *f = arg;
    char why[ERR_TEXT_MAX];

    f->manifest = m;
    if (code != 0) {
        give_up(f, code, text);
        return;
    }
    /* Such files are not seen, and programs obey some of them: none appears
     * where nobody asked for it. */
    if (f->manifest->has_hidden && (f->path == NULL || f->is_usual)) {
        snprintf(why, sizeof why,
                 _("%s has names that begin with a dot; say where to put it: "
                   "download_file GROUP FILE DIRECTORY/"),
                 f->name);
        give_up(f, P2P_EINVAL, why);
        return;
    }
    group_need(f->core, f->group, on_group, f);
}

/* What is here under this name may have been replaced in the group while we
 * were away. When the tracker has nothing better, it is what counts. */
static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct download *f = arg;
    struct err e = {0};
    const struct catalog_file *file =
        k != NULL ? catalog_choose(k, f->name, &e) : NULL;
    struct transfer *there = NULL;

    if (file != NULL) {
        there = transfer_find_listed(f->core,
                                     (struct listing[]){catalog_listing(file)});
    } else if (code != P2P_ECANCELED && e.code != P2P_EINVAL) {
        there = transfer_find(f->core, f->group, f->name);
        if (there != NULL && transfer_is_of_other_group(there)) {
            there = NULL;
        }
    }
    if (there != NULL) {
        wait_for(f, there);
    } else if (file == NULL) {
        give_up(f, code != 0 ? code : e.code, code != 0 ? text : e.text);
    } else {
        f->listing = catalog_listing(file);
        snprintf(f->publisher, sizeof f->publisher, "%s", file->publisher);
        inquiry_start(f->core, &f->listing, on_item, f);
    }
}

static void get_item(struct download *f)
{
    filelist_ask(f->core->files, f->group, f->name, on_listed, f);
}

/* ---- Searching my groups ----------------------------------------------- */

static void end_search(struct download *f)
{
    char text[ERR_TEXT_MAX];

    if (f->other_group != NULL) {
        snprintf(text, sizeof text,
                 _("%s is in %s and in %s; say which: download_file GROUP "
                   "FILE"),
                 f->name, f->group, f->other_group);
        give_up(f, P2P_EINVAL, text);
    } else if (f->group == NULL && f->list_problem != NULL) {
        give_up(f, f->lacks_tracker ? P2P_ENOTRACKER : P2P_ENOENT,
                f->list_problem);
    } else if (f->group == NULL) {
        snprintf(text, sizeof text,
                 _("none of your groups has a file %s; 'list_files GROUP' "
                   "shows what is there"),
                 f->name);
        give_up(f, P2P_ENOENT, text);
    } else {
        get_item(f);
    }
}

static void note_match(struct download *f, const char *group,
                       enum spelling_fit fit)
{
    if (fit > f->fit) {
        f->fit = fit;
        mem_set_string(&f->group, group);
        mem_set_string(&f->other_group, NULL);
    } else if (fit == f->fit && f->other_group == NULL) {
        f->other_group = mem_strdup(group);
    }
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct search *s = arg;
    struct download *f = s->fetch;
    struct err e = {0};

    if (code != 0 && f->list_problem == NULL) {
        f->list_problem = mem_strdup(text);
        f->lacks_tracker = code == P2P_ENOTRACKER;
    }
    if (k != NULL &&
        (catalog_find(k, f->name, &e) != NULL || e.code == P2P_EINVAL)) {
        note_match(f, s->group, catalog_fit(k, f->name));
    }
    free(s->group);
    free(s);
    f->lists--;
    if (f->lists == 0) {
        end_search(f);
    }
}

static void search_in(struct download *f, const char *group)
{
    struct search *s = mem_calloc(1, sizeof *s);

    s->fetch = f;
    s->group = mem_strdup(group);
    f->lists++;
    filelist_ask(f->core->files, group, f->name, on_list, s);
}

static void on_groups(void *arg, int code, const char *text, json_t *result)
{
    struct download *f = arg;
    const struct group *g;
    const char *group, *role;
    json_t *one;
    size_t i, cursor = 0;

    if (code != 0 && (code != P2P_ENOTRACKER || !lan_is_on(f->core->lan))) {
        give_up(f, code, text);
        return;
    }
    f->lists = 1; /* ours, so that no answer ends the search before the loop */
    json_array_foreach(json_object_get(result, "groups"), i, one)
    {
        group = json_string_value(json_object_get(one, "group"));
        role = json_string_value(json_object_get(one, "role"));
        if (group == NULL || role == NULL ||
            group_role_from_word(role) < GROUP_READER) {
            continue;
        }
        search_in(f, group);
    }
    while (code != 0 &&
           (g = map_next(f->core->groups, &cursor, NULL, NULL)) != NULL) {
        search_in(f, group_name(g));
    }
    f->lists--;
    if (f->lists == 0) {
        end_search(f);
    }
}

/* A command that waits for an answer of the tracker. */
struct pending_download {
    struct core *core;
    struct command *command;
};

static struct download *download_new(struct core *c,
                                     const struct command *command)
{
    struct download *f = mem_calloc(1, sizeof *f);

    f->core = c;
    f->request = command->request;
    f->group = mem_strdup(command->group);
    f->name = mem_strdup(command->name);
    f->path = mem_strdup(command->path);
    f->is_usual = (command->number & COMMAND_USUAL_PLACE) != 0;
    f->is_sequential = (command->number & COMMAND_IN_ORDER) != 0;
    if ((command->number & COMMAND_ONLY) != 0) {
        f->only = mem_strdup(command->text);
    }
    return f;
}

void downloadcmd_known(struct core *c, const struct command *command,
                       struct manifest *m, const struct listing *l,
                       const char *publisher)
{
    struct download *f = download_new(c, command);

    f->listing = *l;
    snprintf(f->publisher, sizeof f->publisher, "%s", publisher);
    on_item(f, 0, NULL, m);
}

/* `there` is what this computer has under that name, or NULL. */
static void look_for(struct download *f, struct transfer *there)
{
    if (there != NULL && f->group == NULL) {
        f->group = mem_strdup(transfer_group(there));
    }
    if (f->core->session == NULL) {
        wait_for(f, there);
    } else if (f->group != NULL) {
        get_item(f);
    } else {
        session_probe(f->core->session);
        survey_start(f->core, "group.list", json_pack("{s:b}", "mine", 1),
                     "groups", on_groups, f);
    }
}

static void run(struct core *c, const struct command *command)
{
    struct transfer *there;
    struct err e = {0};
    int rv;

    if (command->name == NULL ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("download_file needs a group and a file"));
        return;
    }
    rv = transfer_find_named(c, command->group, command->name, &there, &e);
    if (rv == P2P_EINVAL) {
        core_reply(c, command->request, rv, e.text);
        return;
    }
    if (there != NULL && transfer_is_lost(there)) {
        transfer_remove(there, false, 0); /* somebody deleted the files */
        there = NULL;
    }
    if (there != NULL || !core_refuse_without_tracker(c, command->request)) {
        look_for(download_new(c, command), there);
    }
}

/* "download A B": the file B of the group A, or, when there is no such group,
 * the file A to the place B. */
static void on_first_word(void *arg, int code, const char *text,
                          struct group *g)
{
    struct pending_download *k = arg;
    struct command *command = k->command;

    (void)text;
    (void)g;
    if (code == P2P_ENOENT) {
        free(command->name);
        command->name = command->group;
        command->group = NULL;
        command->number &= ~COMMAND_USUAL_PLACE;
        free(command->path);
        command->path = command->text;
        command->text = NULL;
    }
    run(k->core, command);
    command_free(command);
    free(k);
}

void downloadcmd_run(struct core *c, const struct command *command)
{
    struct pending_download *k;

    if (command->text == NULL || (command->number & COMMAND_ONLY) != 0 ||
        command->group == NULL || command->name == NULL || c->session == NULL ||
        transfer_find(c, command->group, command->name) != NULL) {
        run(c, command);
        return;
    }
    k = mem_calloc(1, sizeof *k);
    k->core = c;
    k->command = command_copy(command);
    group_need(c, command->group, on_first_word, k);
}
