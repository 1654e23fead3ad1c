/* SPDX-License-Identifier: MIT */
/* webupload: handles a guest's upload request (wire/uploadreq.h) on the thread
 * p2p-web. It reads a chunk of the body, has a disk worker write it
 * (webinbox.h), and only then reads the next chunk. */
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
    /* These three are as in struct webbodies_setup. */
    bool is_direct;
    void (*send)(void *arg, struct webroute *r);
    void *arg;
};

struct webuploads *webuploads_new(const struct webuploads_setup *setup);
void webuploads_free(struct webuploads *all); /* call after httpd_free() */

/* Abort the uploads whose route p2p-dl has marked `is_cut`, and make `b` the
 * rate limits (NULL: none). Takes its own reference to `b`. */
void webuploads_check(struct webuploads *all, struct budget *b);

/* Start handling a request for which uploadreq_is_one() is true. */
void webupload_request(struct webuploads *all, struct httpd_exchange *x,
                       const struct httpreq *r);
/* Continue after p2p-dl has answered a route that has `is_upload` set. */
void webupload_answer(struct webroute *r);

#endif /* P2P_ENGINE_WEBUPLOAD_H */
