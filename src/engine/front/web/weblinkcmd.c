/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/weblinkcmd.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/front/web/thumbchild.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/webhome.h"
#include "engine/front/web/webinbox.h"
#include "engine/front/web/weblink.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webrecord.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/webserver.h"
#include "engine/front/web/weburl.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"
#include "wire/httpfield.h"
#include "wire/manifest.h"

enum {
    WEBLINK_USUAL_S = 7 * 24 * 3600,
    WEBLINK_PLAYER_S = 24 * 3600,
    WEBLINK_HOME_S = 24 * 3600,
    WEBLINK_LONGEST_S = 3650 * 24 * 3600,
};

struct weblinkcmd {
    struct task task;
    LIST_ENTRY(weblinkcmd) entry; /* while it waits for the router */
    struct weblink *link;
    char *title;               /* of its file or folder, for people */
    char hash[CARD_HASH_SIZE]; /* of its item */
    bool is_file;
    bool is_queued; /* by `entry` */
};

static const char needs_folder[] =
    N_("--upload needs a folder that you share from this computer");

static char *why_not(struct core *c, const struct weblink *l,
                     const struct group *g);

/* Takes `more`. */
static void append(char **text, const char *gap, char *more)
{
    char *before = *text;

    *text = before != NULL ? mem_printf("%s%s%s", before, gap, more)
                           : mem_strdup(more);
    free(before);
    free(more);
}

/* The item, with the path in it; NULL for a group's link. */
static char *name_of(const struct weblink *l)
{
    return l->path != NULL ? mem_join(l->name, l->path) : mem_strdup(l->name);
}

static const char *title_of(const struct weblinkcmd *m)
{
    return m->title != NULL ? m->title : m->task.command->group;
}

/* ---- The answer --------------------------------------------------------- */

static char *url_of(const struct weblinkcmd *m, const char *base,
                    const char *token)
{
    char *name = httpfield_encode(m->is_file ? title_of(m) : "");
    char *url = mem_printf("%s/%s/%s", base, token, name);

    free(name);
    return url;
}

/* Takes `value`; NULL adds nothing. */
static void add(struct rows *rows, const char *key, const char *label,
                char *value)
{
    if (value != NULL) {
        core_add_field(rows, key, label, value);
    }
    mem_free_secret(value);
}

static char *message_of(const struct weblinkcmd *m, const char *url,
                        const char *ipv6_url, const struct weblisten_place *p)
{
    char *text = mem_printf(_("Here is %s:"), title_of(m));
    const time_t until = (time_t)m->link->until;
    char end[sizeof "2026-12-31 23:59"] = "";
    struct tm tm;

    if (clock_localtime(&until, &tm) != NULL) {
        strftime(end, sizeof end, "%Y-%m-%d %H:%M", &tm);
    }
    append(&text, "\n", mem_strdup(url));
    append(&text, "\n",
           mem_printf(_("The link works until %s, while my computer is on."),
                      end));
    if (strcmp(p->reach, "home") == 0) {
        append(&text, " ", mem_strdup(_("It works only in my home network.")));
    }
    if (m->link->kind == WEBSERVER_HOME) {
        append(&text, " ",
               mem_strdup(_("It is not encrypted, so Chrome asks before it "
                            "saves a download: choose Keep.")));
    }
    if (m->link->quota > 0) {
        append(&text, " ", mem_strdup(_("You can add your own files there.")));
    }
    if (p->pin != NULL) {
        append(&text, " ",
               mem_strdup(_("Your browser will warn once, because my computer "
                            "made its own certificate: choose Advanced or Show "
                            "Details, and continue.")));
    }
    if (ipv6_url != NULL) {
        append(
            &text, "\n",
            mem_printf(_("From elsewhere, try this IPv6 link:\n%s"), ipv6_url));
    }
    return text;
}

static char *note_of(const struct weblinkcmd *m,
                     const struct weblisten_place *p)
{
    if (m->link->kind != WEBSERVER_PUBLIC ||
        strcmp(p->reach, "everywhere") == 0) {
        return NULL;
    }
    if (strcmp(p->reach, "computer") == 0) {
        return mem_strdup(_("This link works only on this computer, which "
                            "listens in no network."));
    }
    if (p->own.is_under_vpn && p->base_ipv6 == NULL) {
        return mem_strdup(
            _("This link works only in your own network, because a VPN takes "
              "this computer's traffic. For guests elsewhere, turn the VPN off "
              "and make a new link."));
    }
    if (p->base_ipv6 != NULL) {
        return mem_printf(
            _("This link works only in your own network: its IPv4 address is "
              "private. Guests with IPv6 can use the IPv6 link, if your "
              "router's firewall allows TCP port %u. For others, forward that "
              "port and set link.address."),
            p->port);
    }
    return mem_printf(
        _("This link works only in your own network: this computer cannot be "
          "reached from the internet. Forward TCP port %u in your router and "
          "set link.address, or ask a reachable member for a link."),
        p->port);
}

/* curl -J takes the name from the server, and unlike -o overwrites no file. */
static char *curl_of(const struct weblinkcmd *m, const char *url,
                     const char *pin)
{
    char *line = mem_strdup("curl -fOJ");

    if (pin != NULL) { /* -k drops the check of the issuer, not of the pin */
        append(&line, " ", mem_printf("-k --pinnedpubkey %s", pin));
    }
    append(&line, " ", mem_printf("\"%s%s\"", url, m->is_file ? "" : "?zip"));
    return line;
}

static void add_upload(const struct weblinkcmd *m, const char *url,
                       const char *pin, struct rows *rows)
{
    const struct index_row *row = weblink_original(m->task.core, m->link);
    char size[UNITS_TEXT];

    units_size((uint64_t)m->link->quota, size);
    core_add_number(rows, "quota", _("Quota"), (uint64_t)m->link->quota);
    core_add_number(rows, "quota_files", _("Files"), WEBINBOX_FILES);
    add(rows, "curl_upload", "curl",
        mem_printf("curl -f%s%s -T FILE \"%s\"",
                   pin != NULL ? " -k --pinnedpubkey " : "",
                   pin != NULL ? pin : "", url));
    add(rows, "upload", _("Quota"),
        mem_printf(
            row != NULL && row->is_watched
                ? _("Guests can add %s, in up to %d files. These go to the "
                    "group at once, in your name.")
                : _("Guests can add %s, in up to %d files. These go to the "
                    "group, in your name, when you share the folder again."),
            units_round(size), WEBINBOX_FILES));
}

static void answer(const struct weblinkcmd *m, const char *token,
                   const struct weblisten_place *p)
{
    const struct weblink *l = m->link;
    char id[WEBLINK_ID_SIZE], *url, *ipv6_url;
    struct rows rows;

    url = url_of(m, p->base, token);
    ipv6_url = p->base_ipv6 != NULL ? url_of(m, p->base_ipv6, token) : NULL;
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "url", _("Link"), url);
    core_add_field(&rows, "id", _("Id"), weblink_id(l, id));
    core_add_number(&rows, "until", _("Until"), (uint64_t)l->until);
    add(&rows, "curl", "curl", curl_of(m, url, p->pin));
    core_add_field(&rows, "group", _("Group"), m->task.command->group);
    add(&rows, "name", _("Name"), name_of(l));
    add(&rows, "message", _("Message"), message_of(m, url, ipv6_url, p));
    core_add_field(&rows, "reach", _("Reach"), p->reach);
    core_add_field(&rows, "certificate", _("Certificate"), p->certificate);
    add(&rows, "note", _("Limit"), note_of(m, p));
    add(&rows, "trouble", _("Reason"),
        why_not(m->task.core, l, group_find_id(m->task.core, l->group_id)));
    if (!m->is_file && !thumbchild_works()) {
        core_add_field(&rows, "no_thumbnails", _("Limit"),
                       _("Photos get no thumbnails: this system has no sandbox "
                         "(seccomp) to decode them in."));
    }
    if (l->quota > 0) {
        add_upload(m, url, p->pin, &rows);
    }
    if (p->base_at_home != NULL) {
        add(&rows, "home_url", _("At home"), url_of(m, p->base_at_home, token));
    }
    add(&rows, "ipv6_url", "IPv6", ipv6_url);
    core_reply_rows(m->task.core, m->task.command->request, &rows);
    mem_free_secret(url);
}

/* ---- Making one --------------------------------------------------------- */

static void clear(void *task)
{
    struct weblinkcmd *m = task;

    if (m->is_queued) {
        LIST_REMOVE(m, entry);
    }
    weblinks_settle(m->task.core);
    weblink_free(m->link);
    free(m->title);
}

static const struct task_type link_task = {.size = sizeof(struct weblinkcmd),
                                           .clear = clear};

/* Asked after each wait. False: it has ended. */
static bool goes_on(struct weblinkcmd *m, int code, const char *text)
{
    const char *refusal;

    if (!task_resume(&m->task, code, text)) {
        return false;
    }
    refusal = weblink_refusal(group_find(m->task.core, m->task.command->group),
                              m->link->kind);
    return task_resume(&m->task, refusal != NULL ? P2P_EACCES : 0, refusal);
}

static bool is_first(const struct weblinks *w, enum webserver_kind kind)
{
    const struct weblink *l = TAILQ_FIRST(&w->list);

    while (l != NULL && (l->kind != kind || webcover_is_removed(l))) {
        l = TAILQ_NEXT(l, entry);
    }
    return l == NULL;
}

static void make(struct weblinkcmd *m)
{
    struct weblinks *w = m->task.core->web;
    struct weblink *l = m->link;
    char token[WEBLINK_TOKEN_SIZE];
    struct weblisten_place place;
    struct err e = {0};
    int rv = w->count < WEBLINK_MAX
                 ? weblisten_open(w->listen, l->kind, is_first(w, l->kind), &e)
                 : err_set(&e, P2P_ETOOBIG,
                           _("at most %d links exist at once; 'unlink' ends "
                             "some"),
                           WEBLINK_MAX);

    if (rv == 0 && weblisten_awaits_router(w->listen, l->kind)) {
        LIST_INSERT_HEAD(&w->commands, m, entry);
        m->is_queued = true;
        task_await(&m->task);
        return;
    }
    if (rv == 0) {
        l->made = clock_wall();
        l->until =
            l->made + (m->task.command->seconds > 0 ? m->task.command->seconds
                       : l->is_for_player           ? WEBLINK_PLAYER_S
                       : l->kind == WEBSERVER_HOME  ? WEBLINK_HOME_S
                                                    : WEBLINK_USUAL_S);
        if (l->kind == WEBSERVER_HOME) {
            l->network = mem_strdup(weblisten_home(w->listen)->identity);
        }
        weblisten_place(w->listen, l->kind, NULL, &place);
        weburl_remember(l, &place);
        weblinks_add(w, l, token);
        webcover_review_soon(m->task.core);
        answer(m, token, &place);
        weblisten_place_close(&place);
        if (!m->is_file && thumbchild_works()) {
            webserver_warm(weblisten_server(w->listen, l->kind), token);
        }
        mem_wipe(token, sizeof token);
        m->link = NULL;
        task_free(&m->task);
    } else {
        task_end(&m->task, rv, e.text);
    }
}

void weblinkcmd_resume(struct core *c)
{
    weblinks_recheck(c);
    for (struct weblinkcmd *m = LIST_FIRST(&c->web->commands), *next; m != NULL;
         m = next) {
        next = LIST_NEXT(m, entry);
        if (!weblisten_awaits_router(c->web->listen, m->link->kind)) {
            LIST_REMOVE(m, entry);
            m->is_queued = false;
            if (goes_on(m, 0, NULL)) {
                make(m);
            }
        }
    }
}

static void on_looked(void *arg, enum path_verdict state, const char *why)
{
    (void)state;
    (void)why;
    if (goes_on(arg, 0, NULL)) {
        make(arg);
    }
}

/* So that the answer can warn of a copy that is changed or away. */
static void look_and_make(struct weblinkcmd *m)
{
    struct index_row *row = index_get_hex(m->task.core->index, m->hash);

    if (m->link->quota > 0 &&
        (m->is_file || weblink_original(m->task.core, m->link) == NULL)) {
        task_end(&m->task, P2P_EINVAL, _(needs_folder));
    } else if (row != NULL && row->state >= INDEX_COMPLETE) {
        path_look(m->task.core, row, on_looked, m);
    } else {
        make(m);
    }
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *manifest)
{
    struct weblinkcmd *m = arg;
    const char *typed = m->task.command->text;
    struct err e = {0};
    size_t first;

    if (code == 0) {
        code =
            choice_resolve(manifest, typed, strlen(typed), &m->link->path, &e);
        if (code == P2P_ENOENT && m->link->quota > 0) {
            code = err_set(&e, code,
                           _("no file is shared in %s; put one file in first, "
                             "and share %s again"),
                           typed, m->title);
        }
        text = e.text;
    }
    if (code == 0 && webpath_is_hidden(m->link->path)) {
        code = P2P_EINVAL;
        text = _("links never give this file");
    }
    if (code == 0) {
        choice_find(manifest, m->link->path, strlen(m->link->path), &first);
        m->is_file = strcmp(manifest->files[first].path, m->link->path) == 0;
        if (m->link->quota > 0) {
            m->link->inside =
                webpath_on_disk(&manifest->files[first], strlen(m->link->path));
        }
        webrecord_take(m->link->record, m->link->path, manifest);
        free(m->title);
        m->title = webpath_readable(
            manifest, m->link->path,
            (size_t)(listing_name_in(m->link->path) - m->link->path),
            strlen(m->link->path));
    }
    manifest_free(manifest);
    if (goes_on(m, code, text)) {
        look_and_make(m);
    }
}

/* FILE is an item, or an item and a path in it. */
static const struct catalog_file *choose(const struct catalog *k,
                                         struct command *command, struct err *e)
{
    const char *typed = command->name, *slash = strchr(typed, '/');
    const struct catalog_file *f = catalog_choose(k, typed, e);

    /* The item itself may be USER/NAME. */
    for (int i = 0; i < 2 && f == NULL && e->code == P2P_ENOENT &&
                    slash != NULL && command->text == NULL;
         i++, slash = strchr(slash + 1, '/')) {
        char *item = mem_strndup(typed, (size_t)(slash - typed));
        struct err other = {0};

        f = catalog_choose(k, item, &other);
        if (f != NULL) {
            command->text = mem_strdup(slash + 1);
        } else if (other.code != P2P_ENOENT) {
            *e = other;
        }
        free(item);
    }
    return f;
}

static void cover_item(struct weblinkcmd *m, const struct catalog_file *f)
{
    struct core *c = m->task.core;
    const struct listing listing = catalog_listing(f);
    const struct index_row *row = index_listed(c->index, &listing);
    const char *inside = m->task.command->text, *why;
    struct manifest *manifest;

    m->link->name = mem_strdup(f->name);
    m->title = webpath_readable(NULL, f->name, 0, strlen(f->name));
    memcpy(m->hash, f->hash, sizeof m->hash);
    webcover_add(c, m->link, &listing);
    if ((why = weblink_withholds(c, m->link, f)) != NULL) {
        task_end(&m->task, P2P_EINVAL, why);
    } else if (inside == NULL || inside[0] == '\0') {
        m->is_file = !f->is_directory;
        webcover_take_record(c, m->link);
        look_and_make(m);
    } else if (!f->is_directory) {
        task_end(&m->task, P2P_ENOENT,
                 _("it is a file, and has nothing inside"));
    } else if (row != NULL &&
               (manifest = transfer_read_manifest(c, row)) != NULL) {
        on_manifest(m, 0, NULL, manifest);
    } else {
        inquiry_start(c, &listing, on_manifest, m);
    }
}

static void cover_group(struct weblinkcmd *m)
{
    const struct index_row *row;
    struct listing listing;
    size_t cursor = 0;

    while ((row = index_next(m->task.core->index, m->task.command->group,
                             &cursor))) {
        if (row->state == INDEX_COMPLETE && !row->is_partial &&
            !row->is_withdrawn && !indexrow_is_stopped(row)) {
            indexrow_listing(row, &listing);
            webcover_add(m->task.core, m->link, &listing);
        }
    }
    if (json_object_size(m->link->items) > 0) {
        make(m);
    } else {
        task_end(
            &m->task, P2P_ENOENT,
            _("a group's link covers what this computer holds and shares, "
              "which is nothing; download something first, or name a file"));
    }
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct weblinkcmd *m = arg;
    const struct catalog_file *f;
    struct err e = {0};

    if (!goes_on(m, code, text)) {
        return;
    }
    m->link->group_id =
        mem_strdup(group_id(group_find(m->task.core, m->task.command->group)));
    if (m->task.command->name == NULL) {
        cover_group(m);
    } else if ((f = choose(k, m->task.command, &e)) != NULL) {
        cover_item(m, f);
    } else {
        task_end(&m->task, e.code, e.text);
    }
}

/* True when it has answered. */
static bool refuse(struct core *c, const struct command *command)
{
    if (c->web->user_id == NULL) {
        core_reply(c, command->request, P2P_ENOTLOGIN, NULL);
    } else if (command->group == NULL && command->kind != COMMAND_LINKS &&
               (command->kind != COMMAND_UNLINK || command->text == NULL)) {
        core_reply(c, command->request, P2P_EUSAGE, _("name a group"));
    } else if (command->seconds < 0 || command->seconds > WEBLINK_LONGEST_S) {
        core_reply(c, command->request, P2P_EINVAL,
                   _("a link lasts ten years at most"));
    } else if (command_has(command, COMMAND_OPTION_HOME) &&
               command_has(command, COMMAND_OPTION_LOCAL)) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("choose either --home or --local"));
    } else if (command_has(command, COMMAND_OPTION_UPLOAD) &&
               command->name == NULL) {
        core_reply(c, command->request, P2P_EINVAL, _(needs_folder));
    } else if (command->kind != COMMAND_LINK && command->group != NULL &&
               group_find(c, command->group) == NULL) {
        core_reply(c, command->request, P2P_ENOENT,
                   _("you are not in such a group"));
    } else {
        return false;
    }
    return true;
}

void weblinkcmd_make(struct core *c, const struct command *command)
{
    const char *name = command->name;
    struct weblinkcmd *m;

    if (refuse(c, command) ||
        core_refuse_without_tracker(c, command->request)) {
        return;
    }
    m = task_new(c, command, &link_task);
    m->link = weblink_new();
    m->link->is_for_player = command_has(command, COMMAND_OPTION_PLAY);
    m->link->kind =
        (command->options & (COMMAND_OPTION_LOCAL | COMMAND_OPTION_PLAY)) != 0
            ? WEBSERVER_LOCAL
        : command_has(command, COMMAND_OPTION_HOME) ? WEBSERVER_HOME
                                                    : WEBSERVER_PUBLIC;
    if (command_has(command, COMMAND_OPTION_UPLOAD)) {
        m->link->quota =
            command->bytes > 0 ? command->bytes : WEBINBOX_USUAL_QUOTA;
        m->link->is_for_own_phone =
            command_has(command, COMMAND_OPTION_OWN_PHONE);
    }
    if (!m->link->is_for_player) {
        commit_wait_require(c, command->request);
    }
    filelist_ask_known(c->files, command->group,
                       name != NULL && strchr(name, '/') == NULL ? name : NULL,
                       on_listed, m);
}

/* ---- Those that exist --------------------------------------------------- */

/* Why guests get "try again later" for an item, or NULL; free(). */
static char *trouble_of(struct core *c, const struct catalog_file *f)
{
    const struct index_row *held = index_wanted_hex(c->index, f->hash);
    char *why = NULL;

    if (held != NULL) {
        const enum transfer_state state = copy_shown_state(c, held);

        if (state == TRANSFER_CHECKING) {
            why = mem_strdup(_("it may have changed, and is being checked"));
        } else if (state == TRANSFER_FAILED || state == TRANSFER_WAITING ||
                   webroute_is_spoiled(held)) {
            why = copy_describe(c, held).reason;
        }
    }
    if (why == NULL && (held == NULL || held->state < INDEX_COMPLETE) &&
        f->seeders + f->near_seeders == 0) {
        why = mem_strdup(
            _("it is not downloaded, and nobody online has a complete copy"));
    }
    return why;
}

/* The first item that a group's page leaves out, and why; free(). */
static char *trouble_in(struct core *c, const struct weblink *l,
                        const struct catalog *k)
{
    const struct catalog_file *f;
    size_t cursor = 0;
    char *text = NULL, *why;

    while (text == NULL && (f = catalog_next(k, &cursor)) != NULL) {
        if (webroute_is_spoiled(index_get_hex(c->index, f->hash)) &&
            weblink_withholds(c, l, f) == NULL &&
            (why = trouble_of(c, f)) != NULL) {
            text = catalog_label(k, f);
            append(&text, ": ", why);
        }
    }
    return text;
}

static char *why_not(struct core *c, const struct weblink *l,
                     const struct group *g)
{
    const struct catalog *k = filelist_loaded(c->files, group_name(g));
    const char *why = weblink_refusal(g, l->kind);

    if (why == NULL && webrecord_is_empty(l->record)) {
        why = _("its folder has no shared files now");
    }
    if (why != NULL || k == NULL) {
        return mem_strdup(why);
    }
    if (l->name == NULL) {
        return trouble_in(c, l, k);
    }
    why = _("it is not in the group's list any more");
    for (const struct catalog_file *f = catalog_named(k, l->name);
         f != NULL && why != NULL; f = catalog_next_named(f)) {
        /* An unchecked signature is no reason: a request checks it. */
        why = f->check < CATALOG_SIGNED ? NULL : weblink_withholds(c, l, f);
        if (why == NULL && f->check >= CATALOG_SIGNED) {
            return trouble_of(c, f);
        }
    }
    return mem_strdup(why);
}

/* As name_of(), but USER/NAME where others have shared that name too. */
static char *label_of(struct core *c, const struct weblink *l,
                      const struct group *g)
{
    const struct catalog *k = filelist_loaded(c->files, group_name(g));
    char *name = NULL;

    for (const struct catalog_file *f =
             k != NULL && l->name != NULL ? catalog_named(k, l->name) : NULL;
         f != NULL && name == NULL; f = catalog_next_named(f)) {
        name = weblink_withholds(c, l, f) == NULL ? catalog_label(k, f) : NULL;
    }
    if (name != NULL && l->path != NULL) {
        append(&name, "/", mem_strdup(l->path));
    }
    return name != NULL ? name : name_of(l);
}

/* Why guests cannot add files, or NULL; free(). */
static char *upload_trouble(struct core *c, const struct weblink *l)
{
    const struct index_row *row = weblink_original(c, l);
    uint64_t reserved = webinbox_totals(l->inbox).reserved;
    char size[UNITS_TEXT];

    if (row == NULL) {
        return mem_strdup(_(needs_folder));
    }
    if (l->path != NULL && l->told == P2P_EBUSY) {
        return mem_printf(_("A guest could not add a file to %s: %s"), l->path,
                          _(err_file_text(P2P_ENOENT)));
    }
    if (l->told == P2P_EFULL && reserved > 0) {
        return mem_printf(_("unfinished uploads reserve %s of the quota; each "
                            "gives way after an idle hour"),
                          units_size(reserved, size));
    }
    return NULL;
}

/* A URL that has moved stays so for good, and must not hide other reasons. */
static void add_breakage(const struct weblink *l, char **reason)
{
    char *other = *reason;

    if (l->breakage.text == NULL) {
        return;
    }
    *reason = other != NULL
                  ? mem_printf(_("%s (Also: %s)"), l->breakage.text, other)
                  : mem_strdup(l->breakage.text);
    free(other);
}

static void fill_row(struct core *c, const struct weblink *l,
                     const struct group *g, struct row_link *row)
{
    char id[WEBLINK_ID_SIZE];
    json_t *guest;
    size_t i;

    *row = (struct row_link){.id = mem_strdup(weblink_id(l, id)),
                             .group = mem_strdup(group_name(g)),
                             .name = label_of(c, l, g),
                             .reason = why_not(c, l, g),
                             .sent = (uint64_t)l->sent,
                             .made = l->made,
                             .until = l->until,
                             .is_local = l->kind == WEBSERVER_LOCAL,
                             .is_home = l->kind == WEBSERVER_HOME};
    if (l->inbox != NULL) {
        const struct webinbox_totals t = webinbox_totals(l->inbox);

        row->quota = t.quota;
        row->added = t.bytes;
        row->added_files = t.files;
        if (row->reason == NULL) {
            row->reason = upload_trouble(c, l);
        }
    }
    add_breakage(l, &row->reason);
    json_array_foreach(l->guests, i, guest)
    {
        const char *address;
        json_int_t bytes, when;

        if (json_unpack(guest, "[s,I,I]", &address, &bytes, &when) == 0) {
            append(&row->guests, "\n",
                   mem_printf("%s\t%" PRId64 "\t%" PRId64, address,
                              (int64_t)bytes, (int64_t)when));
            row->fetched = i == 0 ? when : row->fetched;
        }
    }
}

/* Its group, if the command is about that. */
static const struct group *meant(struct core *c, const struct weblink *l,
                                 const struct command *command)
{
    const struct group *g = group_find_id(c, l->group_id);

    return command->group == NULL || g == group_find(c, command->group) ? g
                                                                        : NULL;
}

void weblinkcmd_list(struct core *c, const struct command *command)
{
    const struct weblink *l;
    const struct group *g;
    struct rows rows;

    if (refuse(c, command)) {
        return;
    }
    webcover_review(c);
    weblinks_settle(c);
    rows_init(&rows, ROWS_LINKS);
    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        if (!l->is_for_player && !webcover_is_removed(l) &&
            (g = meant(c, l, command)) != NULL) {
            fill_row(c, l, g, rows_add(&rows));
        }
    }
    core_reply_rows(c, command->request, &rows);
}

/* The link whose token is in `url`, wherever a proxy or a chat has put it. */
static const struct weblink *find_by_url(const struct weblinks *w,
                                         const char *url)
{
    const struct weblink *l = NULL;

    while (l == NULL && url != NULL && strlen(url) >= WEBLINK_TOKEN_SIZE - 1) {
        char *token = mem_strndup(url++, WEBLINK_TOKEN_SIZE - 1);

        l = weblinks_match(w, token);
        mem_free_secret(token);
    }
    return l;
}

void weblinkcmd_end(struct core *c, const struct command *typed)
{
    struct command command = *typed;
    char id[WEBLINK_ID_SIZE];
    const struct weblink *by_url;
    struct weblink *next;
    uint64_t ended = 0;
    struct rows rows;

    if (command.text == NULL && command.group != NULL &&
        group_find(c, command.group) == NULL) {
        command.text = command.group; /* a URL or an id needs no group */
        command.group = NULL;
    }
    by_url = find_by_url(c->web, command.text);
    if (by_url == NULL && refuse(c, &command)) {
        return;
    }
    commit_wait_require(c, command.request);
    for (struct weblink *l = TAILQ_FIRST(&c->web->list); l != NULL; l = next) {
        next = TAILQ_NEXT(l, entry);
        if (command.text == NULL
                ? meant(c, l, &command) != NULL
                : l == by_url || text_equal(command.text, weblink_id(l, id))) {
            ended += command.text != NULL ||
                     (!l->is_for_player && !webcover_is_removed(l));
            weblinks_end(c->web, l);
        }
    }
    weblinks_settle(c);
    if (ended == 0 && command.text != NULL) {
        core_reply(
            c, command.request, P2P_ENOENT,
            _("you have no such link or group; 'links' lists your links"));
        return;
    }
    rows_init(&rows, ROWS_FIELDS);
    core_add_number(&rows, "ended", _("Links ended"), ended);
    core_reply_rows(c, command.request, &rows);
}

void weblinkcmd_setting(struct core *c, const struct command *command)
{
    if (weblisten_set(c->web->listen, command->name,
                      command->path != NULL ? command->path : command->text)) {
        weblinks_settle(c);
    }
}
