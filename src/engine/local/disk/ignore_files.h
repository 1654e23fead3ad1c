/* SPDX-License-Identifier: MIT */
/* ignore_files: reads .p2pignore files, and applies those in the subdirectories
 * of a shared directory. Each of them is read once, when a path below it is
 * first matched. Blocks; for workers, unless noted.
 */
#ifndef P2P_ENGINE_IGNORE_FILES_H
#define P2P_ENGINE_IGNORE_FILES_H

#include <stdbool.h>

struct err;
struct ignore_files;

enum { IGNORE_FILES_TOTAL_MAX = 1024 * 1024 /* bytes of all nested files */ };

/* The highest verdict of any file wins. */
enum nested_verdict {
    NESTED_NO_MATCH,
    NESTED_INCLUDED,
    NESTED_TRAVERSED,        /* as IGNORE_TRAVERSED */
    NESTED_UNLESS_PUBLISHED, /* excluded by a file older than the setting */
    NESTED_EXCLUDED,
};

/* Leaves `*text` unchanged if there is no such file; else free() it. */
int ignore_files_read(const char *path, char **text, struct err *e);

/* P2P_EINVAL if the file `name` below `top` looks encrypted. */
int ignore_files_check_text(const char *top, const char *name, struct err *e);
bool ignore_files_is_renamed(const char *name); /* as .p2pignore.locked */

/* The setting share.nested-ignore, for the whole process. Any thread. */
void ignore_files_set_nested(const char *state_dir, bool is_on);
bool ignore_files_is_nested_on(void);

/* Whether a relative path names a nested .p2pignore, and the setting is on. */
bool ignore_files_is_nested(const char *path);

/* `n` may be NULL below, except where something is noted, set or got. */
struct ignore_files *ignore_files_new(const char *top);
void ignore_files_free(struct ignore_files *n);

/* Is told the patterns of each directory below `top`. If it has no .p2pignore,
 * `text` is NULL, and the result (or NULL) takes its place. */
typedef const char *(*ignore_files_recall_cb)(void *arg, const char *top,
                                              const char *directory,
                                              const char *text);
void ignore_files_set_recall(struct ignore_files *n, ignore_files_recall_cb cb,
                             void *arg);

/* The first directory whose recalled patterns have matched; or NULL. free(). */
char *ignore_files_get_vanished(const struct ignore_files *n);

/* For a relative path and the directories above it. */
enum nested_verdict ignore_files_match(struct ignore_files *n, const char *path,
                                       bool is_directory);

/* The error of the first file that was unreadable, damaged or past a limit, or
 * 0. Such a file matches nothing, so check this before publishing. */
int ignore_files_check(const struct ignore_files *n, struct err *e);

/* The warning names a nested file while the setting is off, or else the noted
 * files, which match but stay published. NULL if there is none; free(). */
void ignore_files_note_published(struct ignore_files *n, const char *path);
char *ignore_files_warning(const struct ignore_files *n);

#endif /* P2P_ENGINE_IGNORE_FILES_H */
