/* SPDX-License-Identifier: MIT */
/* dirwatch: what changes in directories, as the system tells it (inotify).
 * Where it tells nothing, dirwatch_open() fails, and who wants to know looks
 * again from time to time.
 */
#ifndef P2P_ENGINE_DIRWATCH_H
#define P2P_ENGINE_DIRWATCH_H

#include <stdbool.h>
#include <stddef.h>

enum dirwatch_change {
    DIRWATCH_CREATED,
    DIRWATCH_WRITTEN, /* and still open */
    DIRWATCH_CLOSED,  /* after writing; or it came from elsewhere */
    DIRWATCH_GONE,
    DIRWATCH_TOUCHED, /* its rights, or the directory itself */
    DIRWATCH_ENDED,   /* this directory is not watched any more */
    DIRWATCH_UNMOUNTED,
    DIRWATCH_LOST, /* there was too much to tell: anything may have changed */
};

struct dirwatch_event {
    enum dirwatch_change change;
    int watch;        /* of the directory */
    const char *name; /* in the directory; NULL: it is about itself */
    bool is_directory;
};

/* A descriptor that can be read when something has changed, or a code. */
int dirwatch_open(void);

/* Watch an open directory: the number of its watch, or -1 with errno. Any
 * thread. */
int dirwatch_add(int notify, int directory);
void dirwatch_remove(int notify, int watch);
/* Watch a directory, if possible, only for names that come and go. The watch
 * ends when `notify` is closed. Blocks. */
void dirwatch_add_names(int notify, const char *directory);

/* The watches that all programs of a user may have together. Blocks. */
size_t dirwatch_limit(void);

/* Tell all that has happened. Does not wait. */
void dirwatch_read(int notify,
                   void (*on_event)(void *arg, const struct dirwatch_event *e),
                   void *arg);

#endif /* P2P_ENGINE_DIRWATCH_H */
