/* SPDX-License-Identifier: MIT */
/* webupload: p2p-web's part of a request that adds a file. It reads a piece of
 * the body, has a worker write it, and only then reads the next.
 */
#ifndef P2P_ENGINE_WEBUPLOAD_H
#define P2P_ENGINE_WEBUPLOAD_H

#include <stdbool.h>

struct budget;
struct disk;
struct httpd_exchange;
struct httpreq;
struct loop;
struct webroute;
struct webuploads;

enum { WEBUPLOAD_AT_ONCE = 64 };

struct webuploads_setup {
    struct loop *loop;
    struct disk *disk;
    /* These three as in struct webbodies_setup. */
    bool is_direct;
    void (*send)(void *arg, struct webroute *r);
    void *arg;
};

struct webuploads *webuploads_new(const struct webuploads_setup *setup);
void webuploads_free(struct webuploads *all); /* after the httpd */

/* End those that are cut. `b` is referenced; NULL: no limits. */
void webuploads_check(struct webuploads *all, struct budget *b);

void webupload_request(struct webuploads *all, struct httpd_exchange *x,
                       const struct httpreq *r);
void webupload_answer(struct webroute *r);

#endif /* P2P_ENGINE_WEBUPLOAD_H */
