/* SPDX-License-Identifier: MIT */
/* ignore_files: reads .p2pignore files, and applies the nested ones, which lie
 * in the subdirectories of a shared directory. They apply only while the
 * setting share.nested-ignore is on. A struct ignore_files serves one scan, and
 * reads each nested file once, when a path below it is first matched. Blocks;
 * for worker threads, unless noted. */
#ifndef P2P_ENGINE_IGNORE_FILES_H
#define P2P_ENGINE_IGNORE_FILES_H

#include <stdbool.h>

struct err;
struct ignore_files;

enum { IGNORE_FILES_TOTAL_MAX = 1024 * 1024 /* bytes of all nested files */ };

/* What the nested files say about a path. If they disagree, the highest value
 * wins. */
enum nested_verdict {
    NESTED_NO_MATCH,
    NESTED_INCLUDED,
    NESTED_TRAVERSED, /* as IGNORE_TRAVERSED */
    /* Excluded unless already published: the matching .p2pignore has vanished,
     * or dates from before the setting was turned on. */
    NESTED_UNLESS_PUBLISHED,
    NESTED_EXCLUDED,
};

/* Read a .p2pignore into `*text`; free() it. Returns 0 or a negative error
 * code. A missing file is no error, and leaves `*text` unchanged. */
int ignore_files_read(const char *path, char **text, struct err *e);

/* Returns P2P_EINVAL if the file `name` below `top` is not text, and so may
 * have been encrypted by ransomware; otherwise 0. */
int ignore_files_check_text(const char *top, const char *name, struct err *e);
/* Whether `name` looks like a renamed .p2pignore, such as .p2pignore.locked. */
bool ignore_files_is_renamed(const char *name);

/* Create the state for one scan of the directory `top`. Of the functions below,
 * ignore_files_free(), _match(), _check() and _warning() accept NULL for
 * `n`. */
struct ignore_files *ignore_files_new(const char *top);
void ignore_files_free(struct ignore_files *n);

/* Remembers patterns between scans. It is called once for each `directory`
 * below `top` that is loaded, with the `text` of its .p2pignore. If there is no
 * usable file, `text` is NULL, and the callback may return earlier patterns to
 * apply instead, or NULL. */
typedef const char *(*ignore_files_recall_cb)(void *arg, const char *top,
                                              const char *directory,
                                              const char *text);
void ignore_files_set_recall(struct ignore_files *n, ignore_files_recall_cb cb,
                             void *arg);

/* Returns the first directory whose .p2pignore has vanished and whose
 * remembered patterns excluded a path, or NULL; free() it. */
char *ignore_files_get_vanished(const struct ignore_files *n);

/* Match a relative path, and the directories above it, against the nested
 * files. */
enum nested_verdict ignore_files_match(struct ignore_files *n, const char *path,
                                       bool is_directory);

/* Returns the error of the first nested file that was unreadable, damaged or
 * over a size limit, or 0. Patterns may be missing after an error, so check
 * this before publishing. */
int ignore_files_check(const struct ignore_files *n, struct err *e);

/* Note, for the warning, a file that matches a nested .p2pignore but stays
 * published. */
void ignore_files_note_published(struct ignore_files *n, const char *path);
/* Returns a warning for the user, or NULL; free() it. While the setting is off,
 * it names a nested .p2pignore that has no effect. Otherwise it lists the noted
 * files. */
char *ignore_files_warning(const struct ignore_files *n);

#endif /* P2P_ENGINE_IGNORE_FILES_H */
