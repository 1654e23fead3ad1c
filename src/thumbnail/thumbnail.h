/* SPDX-License-Identifier: MIT */
/* thumbnail: the entry point of p2p-thumbnail, a child process that runs this
 * same executable to scale one photo in a sandbox. */
#ifndef P2P_THUMBNAIL_THUMBNAIL_H
#define P2P_THUMBNAIL_THUMBNAIL_H

/* Call this first in main(). If the program was started as p2p-thumbnail, this
 * does the child's work and exits; otherwise it returns. */
void thumbnail_take_over(int argc, char **argv);

#endif /* P2P_THUMBNAIL_THUMBNAIL_H */
