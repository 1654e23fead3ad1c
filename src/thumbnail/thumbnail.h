/* SPDX-License-Identifier: MIT */
/* thumbnail: the process p2p-thumbnail, which scales one photo in a sandbox. */
#ifndef P2P_THUMBNAIL_THUMBNAIL_H
#define P2P_THUMBNAIL_THUMBNAIL_H

/* First thing in main(). It returns unless the program was started as that. */
void thumbnail_take_over(int argc, char **argv);

#endif /* P2P_THUMBNAIL_THUMBNAIL_H */
