/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webupload.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webempty.h"
#include "engine/front/web/webfields.h"
#include "engine/front/web/webinbox.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/web_ratelimit.h"
#include "engine/local/disk/disk.h"
#include "engine/peers/policy/budget.h"
#include "http/httpd.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"

enum { FIELDS_MAX = 2 * HTTPREQ_METADATA_MAX + 9 * MANIFEST_PATH_MAX };

#define FIELDS                             \
    "Tus-Resumable: " UPLOADREQ_TUS "\r\n" \
    "Tus-Version: " UPLOADREQ_TUS "\r\n"   \
    "Cache-Control: no-store\r\n"          \
    "X-Content-Type-Options: nosniff\r\n"
#define GUEST_REFUSED "P2P-Refused: guest\r\n"
#define TEXT "text/plain; charset=utf-8"
#define NO_LINK "This link does not work. Ask the sender for a new one."

/* While `is_working`, `call` and `inbox` are a worker's. */
struct webupload {
    struct webuploads *all;
    LIST_ENTRY(webupload) link;
    struct httpd_exchange *x;      /* NULL: answered or gone */
    const struct httpreq *request; /* as long as `x` */
    struct webroute *route;
    bool is_routed, is_working;
    struct webinbox *inbox; /* NULL until it is admitted */
    struct webinbox_call call;
    struct web_ratelimit_user valve;
};

struct webuploads {
    struct webuploads_setup setup;
    LIST_HEAD(, webupload) list;
    unsigned admitted;
    struct disk_port *port;
    struct web_ratelimits *valves;
};

static void submit(struct webupload *u, enum webinbox_step step);

/* ---- The end ------------------------------------------------------------ */

static void free_upload(void *upload)
{
    struct webupload *u = upload;

    webinbox_unref(u->inbox);
    free(u->call.top);
    free(u->call.folder);
    free(u->call.data);
    free(u->call.metadata);
    free(u->call.added);
    free(u->call.directory);
    free(u);
}

static void detach(struct webupload *u)
{
    LIST_REMOVE(u, link);
    u->all->admitted -= u->inbox != NULL;
    web_ratelimit_leave(&u->valve);
}

static void release(struct webupload *u)
{
    u->route->upload.added = mem_strdup(u->call.added);
    u->route->upload.code = u->call.code;
    detach(u);
    u->all->setup.send(u->all->setup.arg, u->route);
    free_upload(u);
}

static void on_gone(void *arg)
{
    struct webupload *u = arg;

    u->x = NULL;
    if (!u->is_routed) {
        atomic_store(&u->route->is_cut, true);
    } else if (!u->is_working) {
        submit(u, WEBINBOX_END);
    }
}

/* ---- Answers ------------------------------------------------------------ */

static void say_with(struct webupload *u, int status, const char *fields,
                     const char *text)
{
    char *line = mem_printf("%s\n", text);

    httpd_answer(u->x, status, TEXT, fields, line, strlen(line));
    u->x = NULL;
    free(line);
}

static void say(struct webupload *u, int status, const char *text)
{
    const char *fields = FIELDS;

    if (status == 503) {
        fields = FIELDS WEBFIELDS_RETRY;
    } else if (status == 405 && u->route->upload.inbox == NULL) {
        fields = FIELDS "Allow: GET, HEAD\r\n";
    } else if (status == 405) {
        fields = FIELDS "Allow: GET, HEAD, OPTIONS, PUT, POST, PATCH\r\n";
    }
    say_with(u, status, fields, text);
}

static void say_quota(struct webupload *u)
{
    const struct webinbox_totals t = webinbox_totals(u->inbox);
    char *advice =
        t.reserved > 0 && u->call.upload.length <= t.quota - t.bytes
            ? mem_printf("Unfinished uploads reserve %" PRIu64
                         " bytes; each gives way after an idle hour.",
                         t.reserved)
            : mem_strdup("Ask for a new link.");
    char *text =
        mem_printf("The file does not fit into this link's quota of %" PRIu64
                   " bytes and %d files. %s",
                   t.quota, WEBINBOX_FILES, advice);

    _Static_assert(WEBINBOX_IDLE_S == 3600,
                   "this text and that of links name it");
    say(u, 413, text);
    free(text);
    free(advice);
}

/* No text names a path of the owner. */
static void say_failure(struct webupload *u, int code)
{
    static const struct {
        int code, status;
        const char *text;
    } failures[] = {
        {P2P_ENOENT, 404, "There is no such upload."},
        {P2P_EEXIST, 409, "The upload is at another offset; ask with HEAD."},
        {P2P_ERANGE, 413, "That is more than Upload-Length."},
        {P2P_EINVAL, 400, "This file name is not allowed here."},
        {P2P_EPROTO, 400, "The chunks of the body are malformed."},
        {P2P_ETOOBIG, 413, "The file is too large for the receiver's disk."},
        {P2P_ENOSPC, 507, "The receiver's disk is full."},
        {P2P_EDQUOT, 507, "The receiver's disk is full."},
        {P2P_EBUSY, 503, "The folder is not available now. Try again later."},
        {0, 500, "The receiver cannot write to the folder."},
    };
    size_t i = 0;

    if (code == P2P_EFULL) {
        say_quota(u);
        return;
    }
    if (code == P2P_EINVAL && u->call.is_guest_refused) {
        say_with(u, 400, FIELDS GUEST_REFUSED,
                 "This guest's name is not allowed here. Choose another.");
        return;
    }
    while (failures[i].code != code && failures[i].code != 0) {
        i++;
    }
    say(u, failures[i].status, failures[i].text);
}

/* Location is relative, because a proxy may have put a prefix before it. */
static void say_tus(struct webupload *u)
{
    const struct uploadreq *q = &u->call.upload;
    int status = 204;
    struct buf f;

    buf_init(&f, FIELDS_MAX);
    (void)buf_append_text(&f, FIELDS);
    if (q->kind == UPLOADREQ_OPTIONS) {
        (void)buf_printf(
            &f, "Tus-Extension: creation\r\nTus-Max-Size: %" PRIu64 "\r\n",
            webinbox_totals(u->route->upload.inbox).quota);
    } else {
        (void)buf_printf(&f,
                         "Upload-Offset: %" PRIu64 "\r\nUpload-Length: %" PRIu64
                         "\r\n%s",
                         q->offset, q->length,
                         u->call.is_skipped ? "P2P-Skipped: equal\r\n" : "");
    }
    if (u->call.directory != NULL) {
        char *readable = spelling_utf8(u->call.directory);
        char *encoded = httpfield_encode(readable);

        (void)buf_printf(&f, "P2P-Directory: %s\r\n", encoded);
        free(readable);
        free(encoded);
    }
    if (q->kind == UPLOADREQ_CREATE) {
        status = 201;
        (void)buf_printf(&f, "Location: ?" UPLOADREQ_QUERY "%s\r\n", q->id);
    } else if (q->kind == UPLOADREQ_HEAD) {
        status = 200;
        if (u->call.metadata != NULL) {
            (void)buf_printf(&f, "Upload-Metadata: %s\r\n", u->call.metadata);
        }
    }
    (void)buf_append(&f, "", 1);
    httpd_answer(u->x, status, TEXT, (const char *)buf_head(&f), "", 0);
    u->x = NULL;
    buf_close(&f);
}

static void say_result(struct webupload *u)
{
    if (u->call.code < 0) {
        say_failure(u, u->call.code);
    } else if (u->call.upload.kind != UPLOADREQ_PUT) {
        say_tus(u);
    } else if (u->call.is_skipped) {
        say(u, 200, "Skipped: an equal file was already added by this link.");
    } else {
        char *text = mem_printf("Added %s", u->call.added);

        say(u, 201, text);
        free(text);
    }
}

/* ---- The body ----------------------------------------------------------- */

static void pump(void *arg)
{
    struct webupload *u = arg;
    size_t size = web_ratelimit_allow(&u->valve);
    ssize_t got;

    if (size == 0) {
        return;
    }
    got = httpd_read(u->x, u->call.data, size, pump);
    if (got > 0) {
        web_ratelimit_spend(&u->valve, (size_t)got);
        atomic_fetch_add(&u->route->received, (uint64_t)got);
        u->call.size = (size_t)got;
        submit(u, WEBINBOX_WRITE);
    } else if (got != P2P_EAGAIN) {
        if (got < 0) {
            say_failure(u, (int)got);
        }
        submit(u, WEBINBOX_END);
    }
}

static void work(void *arg)
{
    struct webupload *u = arg;

    webinbox_run(u->inbox, &u->call);
}

static void on_done(void *arg)
{
    struct webupload *u = arg;

    u->is_working = false;
    if (u->call.code < 0 || u->call.step == WEBINBOX_END ||
        u->call.data == NULL) {
        if (u->x != NULL) {
            say_result(u);
        }
        release(u);
    } else if (u->x == NULL) {
        submit(u, WEBINBOX_END);
    } else {
        pump(u);
    }
}

static void submit(struct webupload *u, enum webinbox_step step)
{
    if (step == WEBINBOX_END) {
        web_ratelimit_leave(&u->valve);
    }
    u->call.step = step;
    u->is_working = true;
    disk_submit(u->all->port, &(struct disk_job){.work = work,
                                                 .done = on_done,
                                                 .drop = free_upload,
                                                 .arg = u,
                                                 .lane = u->inbox,
                                                 .class = DISK_NORMAL});
}

/* ---- The head ----------------------------------------------------------- */

/* Returns the subfolder that the route names, as it is spelled on the disk, or
 * NULL for the link's own folder. That also takes the files for a path that is
 * not shared, such as after a rename. The path is looked up in the manifest,
 * never on the disk. */
static char *find_folder(const struct webroute *r)
{
    const struct manifest *m = r->items[0]->manifest;
    struct webpath p;
    char *folder = NULL;

    if (!webpath_find(m, r->top, r->rest, &p)) {
        folder = webempty_find(r, r->rest);
    } else if (p.is_folder && p.length > 0) {
        folder =
            webpath_on_disk_below(&m->files[p.first], strlen(r->top), p.length);
    }
    if (folder != NULL && *folder == '\0') {
        mem_set_string(&folder, NULL);
    }
    return folder;
}

static void admit(struct webupload *u)
{
    enum uploadreq_kind kind = u->call.upload.kind;

    u->all->admitted++;
    u->inbox = webinbox_ref(u->route->upload.inbox);
    u->call.top = mem_strdup(u->route->upload.top);
    if (u->route->wants_folder) {
        u->call.folder = find_folder(u->route);
    }
    if (kind == UPLOADREQ_PUT || kind == UPLOADREQ_PATCH) {
        u->call.data = mem_alloc(WEB_RATELIMIT_PORTION);
    } else if (*u->request->upload_metadata != '\0') {
        u->call.metadata = mem_strdup(u->request->upload_metadata);
    }
    u->valve.is_near =
        u->all->setup.is_direct &&
        web_ratelimits_is_near(u->all->valves, u->route->address);
    web_ratelimit_join(u->all->valves, &u->valve, u->route->group,
                       &u->route->upload.item);
    submit(u, WEBINBOX_BEGIN);
}

static void answer_or_admit(struct webupload *u)
{
    const struct webroute *r = u->route;
    struct uploadreq_refusal refusal;

    /* With an inbox the link is good, and its item between two versions. */
    if (r->outcome == WEBROUTE_NO_LINK && r->upload.inbox == NULL) {
        say(u, 404, NO_LINK);
        return;
    }
    refusal = uploadreq_parse(u->request, r->path, &u->call.upload);
    if (r->upload.inbox == NULL) {
        say(u, 405, "This link takes no files: it was made without --upload.");
    } else if (refusal.is_about_guest) {
        say_with(u, refusal.status, FIELDS GUEST_REFUSED, refusal.text);
    } else if (refusal.status != 0) {
        say(u, refusal.status, refusal.text);
    } else if (u->call.upload.kind == UPLOADREQ_OPTIONS) {
        say_tus(u);
    } else if (r->upload.top == NULL || r->outcome != WEBROUTE_ITEM) {
        say_failure(u, P2P_EBUSY);
    } else if (web_ratelimits_is_paused(u->all->valves, r->group,
                                        r->upload.item.name)) {
        say_with(u, 503, FIELDS WEBFIELDS_RETRY "P2P-Paused: yes\r\n",
                 "Transfers are paused. Try again later.");
    } else if (u->all->admitted == WEBUPLOAD_AT_ONCE) {
        _Static_assert(WEBUPLOAD_AT_ONCE == 64, "the text names it");
        say(u, 503, "At most 64 uploads run at once. Try again later.");
    } else {
        admit(u);
    }
}

void webupload_answer(struct webroute *r)
{
    struct webupload *u = r->response;

    u->is_routed = true;
    if (u->x != NULL) {
        answer_or_admit(u);
    }
    if (u->x == NULL) {
        release(u);
    }
}

void webupload_request(struct webuploads *all, struct httpd_exchange *x,
                       const struct httpreq *r)
{
    static const struct httpd_watch watch = {.on_gone = on_gone};
    struct webroute *route = mem_calloc(1, sizeof *route);
    const char *rest = webpath_split(r->path, route->token);
    struct webupload *u = mem_alloc(sizeof *u);

    *u = (struct webupload){.all = all,
                            .x = x,
                            .request = r,
                            .route = route,
                            .valve = {.on_turn = pump, .arg = u}};
    LIST_INSERT_HEAD(&all->list, u, link);
    httpd_watch(x, &watch, u);
    route->path = mem_strdup(rest != NULL ? rest : "");
    route->address = mem_strdup(httpd_address(x));
    route->is_upload = true;
    route->wants_folder = strcmp(r->query, "here") == 0 &&
                          strcmp(r->method, "POST") == 0 &&
                          strlen(route->path) > 1;
    route->response = u;
    all->setup.send(all->setup.arg, route);
}

/* ---- All of them -------------------------------------------------------- */

void webuploads_check(struct webuploads *all, struct budget *b)
{
    web_ratelimits_set_budget(all->valves, b != NULL ? budget_ref(b) : NULL);
    for (struct webupload *u = LIST_FIRST(&all->list); u != NULL;
         u = LIST_NEXT(u, link)) {
        if (u->is_routed && u->x != NULL && atomic_load(&u->route->is_cut)) {
            say_failure(u, P2P_EBUSY);
            on_gone(u);
        }
    }
}

struct webuploads *webuploads_new(const struct webuploads_setup *setup)
{
    struct webuploads *all = mem_alloc(sizeof *all);

    *all = (struct webuploads){.setup = *setup,
                               .valves =
                                   web_ratelimits_new(setup->loop, SPEED_DOWN),
                               .port = disk_port_new(setup->disk, setup->loop)};
    return all;
}

/* p2p-dl ends the routes that are left. */
void webuploads_free(struct webuploads *all)
{
    for (struct webupload *u = LIST_FIRST(&all->list), *next; u != NULL;
         u = next) {
        next = LIST_NEXT(u, link);
        detach(u);
        if (!u->is_working) {
            free_upload(u);
        }
    }
    disk_port_free(all->port);
    web_ratelimits_free(all->valves);
    free(all);
}
