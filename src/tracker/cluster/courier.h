/* SPDX-License-Identifier: MIT */
/* courier: images on their way between members, in both directions.
 *
 * Who needs one asks for a chunk after the other, so it never takes more than
 * the line and both disks give. Files are the work of the thread p2p-image-0.
 */
#ifndef P2P_TRACKER_COURIER_H
#define P2P_TRACKER_COURIER_H

#include <stdbool.h>

struct courier;
struct loop;
struct packet;

struct courier_ops {
    void (*send)(void *arg, const char *address, struct packet *p);
    /* It lies at image_path(), or will not come. */
    void (*on_fetched)(void *arg, bool is_here);
    /* Our own database is; it is read before each image, and every hour. */
    void (*on_damaged)(void *arg, const char *text);
};

struct courier *courier_new(struct loop *l, const char *dir,
                            const struct courier_ops *ops, void *arg);
void courier_free(struct courier *c);

/* Get the image of that member, instead of any other; NULL: none. */
void courier_fetch(struct courier *c, const char *address);

/* PACKET_FETCH and PACKET_CHUNK. */
void courier_receive(struct courier *c, const struct packet *p);

#endif /* P2P_TRACKER_COURIER_H */
