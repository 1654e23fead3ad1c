/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webserver.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/tlsctx.h"
#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/front/web/thumbwarm.h"
#include "engine/front/web/webbody.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/websource.h"
#include "engine/front/web/webthumb.h"
#include "engine/front/web/webupload.h"
#include "engine/peers/server/mailbox.h"
#include "http/httpd.h"
#include "net/loop.h"
#include "util/child.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/httpreq.h"
#include "wire/uploadreq.h"

struct webserver {
    struct core *core;
    bool is_local;
    char *prefix; /* the decoded path of the proxy's URL, without a last '/' */
    uint16_t port;
    pthread_t thread;
    struct budget *told;    /* which p2p-web keeps alive */
    struct mailbox *to_web; /* of struct note */
    struct mailbox *to_dl;  /* of struct webroute */
    struct webroutes *routes;
    struct websources *sources;
    struct webthumbs *thumbs;

    /* p2p-web's, while it runs. */
    struct loop *loop;
    struct httpd *httpd;
    struct webbodies *bodies;
    struct webuploads *uploads;
    struct thumbwarm *warm;
};

struct note {
    enum note_kind {
        NOTE_ANSWER,
        NOTE_CHECK,
        NOTE_TLS,
        NOTE_WARM,
        NOTE_STOP
    } kind;
    struct webroute *route; /* borrowed */
    struct budget *budget;
    struct tlsctx *tls;
    char *token;
};

static void free_note(void *message)
{
    struct note *n = message;

    budget_unref(n->budget);
    tlsctx_unref(n->tls);
    mem_free_secret(n->token);
    free(n);
}

/* ---- On p2p-web --------------------------------------------------------- */

static void close_web(struct webserver *s)
{
    httpd_free(s->httpd);
    webuploads_free(s->uploads);
    thumbwarm_free(s->warm);
    webbodies_free(s->bodies);
    s->bodies = NULL;
}

static void on_note(void *arg, void *message)
{
    struct webserver *s = arg;
    struct note *n = message;

    if (s->bodies == NULL) {
        /* The last note has overtaken it. */
    } else if (n->kind == NOTE_ANSWER && n->route->is_upload) {
        webupload_answer(n->route);
    } else if (n->kind == NOTE_ANSWER && n->route->response == s->warm) {
        thumbwarm_answer(s->warm);
    } else if (n->kind == NOTE_ANSWER) {
        webbody_answer(s->bodies, n->route);
    } else if (n->kind == NOTE_CHECK) {
        webuploads_check(s->uploads, n->budget);
        webbodies_check(s->bodies, n->budget);
        n->budget = NULL;
    } else if (n->kind == NOTE_TLS) {
        httpd_set_tls(s->httpd, n->tls);
    } else if (n->kind == NOTE_WARM) {
        thumbwarm_add(s->warm, n->token);
    } else {
        close_web(s);
        loop_stop(s->loop);
    }
    free_note(n);
}

static void on_request(void *arg, struct httpd_exchange *x, struct httpreq *r)
{
    const struct webserver *s = arg;
    const size_t skip = strlen(s->prefix);

    /* Some proxies pass their prefix on. */
    if (strncmp(r->path, s->prefix, skip) == 0 && r->path[skip] == '/') {
        memmove(r->path, r->path + skip, strlen(r->path + skip) + 1);
    }
    if (uploadreq_is_one(r)) {
        webupload_request(s->uploads, x, r);
    } else {
        webbody_request(s->bodies, x, r);
    }
}

static void send_route(void *arg, struct webroute *r)
{
    const struct webserver *s = arg;

    mailbox_send(s->to_dl, r);
}

static void *run(void *arg)
{
    const struct webserver *s = arg;

    loop_run(s->loop, "p2p-web");
    return NULL;
}

/* ---- On p2p-dl ---------------------------------------------------------- */

static void post(const struct webserver *s, struct note n)
{
    mailbox_send(s->to_web, mem_dup(&n, sizeof n));
}

static void on_checked(void *arg)
{
    struct webserver *s = arg;

    s->told = s->is_local ? NULL : limits_budget(s->core->limits);
    post(s,
         (struct note){.kind = NOTE_CHECK,
                       .budget = s->told != NULL ? budget_ref(s->told) : NULL});
}

static void on_answer(void *arg, struct webroute *r)
{
    struct webserver *s = arg;

    if (!s->is_local && s->told != limits_budget(s->core->limits)) {
        on_checked(s);
    }
    webthumbs_set_reserve(s->thumbs, s->core->reserve);
    post(s, (struct note){.kind = NOTE_ANSWER, .route = r});
}

static void on_route(void *arg, void *message)
{
    const struct webserver *s = arg;
    struct webroute *r = message;

    if (r->all == NULL) {
        webroute_start(s->routes, r);
    } else {
        webroute_end(r);
    }
}

static void drop_route(void *message)
{
    webroute_end(message);
}

static void release(struct webserver *s)
{
    mailbox_free(s->to_web, free_note);
    mailbox_free(s->to_dl, drop_route);
    webroutes_free(s->routes);
    websources_free(s->sources);
    webthumbs_free(s->thumbs);
    loop_free(s->loop);
    free(s->prefix);
    free(s);
}

static int start_thread(struct webserver *s, struct err *e)
{
    int rv = child_thread(&s->thread, run, s);

    return rv == 0 ? 0 : err_set_errno(e, rv, "cannot start a thread");
}

/* The path that a request for "https://HOST/PATH" has; free(). */
static char *prefix_of(const char *url)
{
    const char *host = url != NULL ? strstr(url, "//") : NULL;
    const char *path = host != NULL ? strchr(host + 2, '/') : NULL;
    char *head =
        mem_printf("GET %s HTTP/1.0\r\n\r\n", path != NULL ? path : "/");
    struct httpreq r;
    size_t length =
        httpreq_parse(head, strlen(head), &r) > 0 ? strlen(r.path) : 0;

    free(head);
    return length > 0
               ? mem_strndup(r.path, length - (r.path[length - 1] == '/'))
               : mem_strdup("");
}

int webserver_new(const struct webserver_setup *setup, struct webserver **out,
                  struct err *e)
{
    static const struct webroute_ops ops = {on_answer, on_checked};
    struct webserver *s = mem_calloc(1, sizeof *s);
    bool is_direct = setup->tls != NULL || setup->kind != WEBSERVER_PUBLIC;
    struct webbodies_setup readers;
    int rv;

    s->core = setup->core;
    s->is_local = setup->kind == WEBSERVER_LOCAL;
    s->prefix = prefix_of(setup->url);
    s->loop = loop_new();
    s->to_web = mailbox_new(s->core->loop, s->loop, on_note, s);
    s->to_dl = mailbox_new(s->loop, s->core->loop, on_route, s);
    s->routes = webroutes_new(setup, &ops, s);
    s->sources = websources_new(s->core, s->loop);
    s->thumbs = webthumbs_new(s->core, s->loop);
    s->uploads = webuploads_new(&(struct webuploads_setup){
        s->loop, s->core->disk, is_direct, send_route, s});
    readers = (struct webbodies_setup){s->loop,   s->sources, s->thumbs,
                                       is_direct, send_route, s};
    s->bodies = webbodies_new(&readers);
    s->warm = thumbwarm_new(&readers);
    rv = httpd_new(&(struct httpd_setup){.loop = s->loop,
                                         .host = setup->host,
                                         .port = setup->port,
                                         .tls = setup->tls,
                                         .is_behind_proxy = !is_direct,
                                         .takes_bodies = true,
                                         .on_request = on_request,
                                         .arg = s},
                   &s->httpd, e);
    if (rv == 0) {
        s->port = httpd_port(s->httpd);
        rv = start_thread(s, e);
    }
    if (rv < 0) {
        close_web(s);
        release(s);
        return rv;
    }
    *out = s;
    return 0;
}

void webserver_free(struct webserver *s)
{
    if (s != NULL) {
        mailbox_send_last(s->to_web, mem_dup(&(struct note){.kind = NOTE_STOP},
                                             sizeof(struct note)));
        (void)pthread_join(s->thread, NULL);
        release(s);
    }
}

uint16_t webserver_port(const struct webserver *s)
{
    return s->port;
}

void webserver_warm(struct webserver *s, const char *token)
{
    post(s, (struct note){.kind = NOTE_WARM, .token = mem_strdup(token)});
}

void webserver_set_tls(struct webserver *s, struct tlsctx *tls)
{
    post(s, (struct note){.kind = NOTE_TLS, .tls = tlsctx_ref(tls)});
}

void webserver_recheck(struct webserver *s)
{
    webroutes_check(s->routes);
}
