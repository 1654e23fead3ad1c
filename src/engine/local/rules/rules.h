/* SPDX-License-Identifier: MIT */
/* rules: decides what a shared or served folder publishes. rules_load() reads a
 * folder's rules, rules_ask() gathers the facts about one of its entries, and
 * rules_judge() turns facts into a verdict. The verdict is the cause for which
 * the entry is left out, or LEFTOUT_NONE if it is published.
 *
 * Paths are relative to the folder, whose own path is `top`. Functions block
 * and are for worker threads, unless noted. */
#ifndef P2P_ENGINE_RULES_H
#define P2P_ENGINE_RULES_H

#include <stdbool.h>

#include "engine/local/index/indexrow.h"
#include "msgq/leftout.h"
#include "util/err.h"

struct buf;
struct item_record;
struct manifest;
struct map;
struct profiledb;
struct rules;
struct treewalk_entry;

/* ---- The judge: no I/O, any thread --------------------------------------- */

/* How patterns apply to an entry. If several do, the highest value wins. */
enum rules_privacy {
    PRIVACY_NONE,
    /* Its published content stays: the line that matches it was there when it
     * was published, or is that of an enclosing folder. */
    PRIVACY_SPARING,
    PRIVACY_FIRM, /* it is left out, and withdrawn */
};

struct rules_facts {
    bool is_directory;
    bool is_published; /* the previous version has this path */
    bool is_required;  /* the result must equal a manifest that has it */

    /* Private. */
    bool holds_keys; /* a profile, or a tracker's directory */
    bool is_secret;  /* and no '!' line names it */
    enum rules_privacy ignored;
    bool is_uncertain; /* ignored only because its name is not UTF-8 */
    bool is_moved;     /* it was ignored before a directory above it moved */
    /* A directory with nothing published below it, which was entered only for
     * a wildcard '!' or to judge each file. */
    bool is_bare;
    bool is_unpublished; /* a served file that somebody took off the list */

    /* Cannot be published now. */
    bool is_frozen;       /* it is, or lies in, a directory with an unusable
                             .p2pignore */
    bool is_outward_link; /* a symbolic link that may lead out of the folder */

    /* Not the user's work. The first two are p2ptui's own files. */
    bool is_scratch, is_staging;
    bool is_download, is_junk, is_kept;
    bool is_hidden; /* a hidden or temporary name that nobody asked for */
};

enum leftout_cause rules_judge(const struct rules_facts *f);

/* Whether the published content of an entry stays when it is left out for this
 * cause. */
bool rules_keeps_content(enum leftout_cause cause);

/* Whether this cause means that the entry is private, and not published. */
bool rules_is_private(enum leftout_cause cause);

/* Whether this cause comes with a finding (below), and so needs no other
 * report. */
bool rules_has_finding(enum leftout_cause cause);

/* Whether a component of the path, which may be absolute, has the name of a
 * secret, such as .ssh. */
bool rules_lies_in_secret(const char *path);

/* A larger file never counts as a private key. */
enum { RULES_KEY_FILE_MAX = 64 * 1024 };

/* Whether a file that begins with these bytes is a private key. The caller
 * passes the whole file, or at least 16 KiB. */
bool rules_is_key(const void *content, size_t size);
/* The same for a file on disk; false if it cannot be read. Blocks. */
bool rules_holds_key(int directory, const char *path);

/* ---- A folder's rules ---------------------------------------------------- */

/* The state of a folder's .p2pignore. The values are stored. */
enum lastignore_state {
    LASTIGNORE_NONE = 0,
    LASTIGNORE_PRESENT = 1,
    LASTIGNORE_LOST = 3, /* its last text applies until there is a new file */
    LASTIGNORE_CLEARED = 4, /* never stored: it was empty, and is gone now */
};

/* Which hidden and temporary names are published. */
enum rules_hidden {
    HIDDEN_ALL,
    HIDDEN_KNOWN, /* published ones and .p2pignore, as in a watch */
    HIDDEN_NONE,  /* as in a served directory */
};

/* The item of a served file. */
struct rules_served {
    struct index_key key;
    uint64_t size;
    char path[];
};

/* All pointers are borrowed until rules_free(), and may be NULL. */
struct rules_setup {
    struct profiledb *db;  /* for kept files and remembered patterns */
    bool remembers;        /* the top's patterns are stored for later scans */
    bool forgets_patterns; /* remembered patterns do not apply */
    /* Remembered patterns end if the folder has none of its former files. */
    bool may_be_reused;
    /* The group that the folder is shared with, and its previous version there.
     * They tell which lines of a .p2pignore are new. */
    const char *group;
    const struct manifest *previous;
    bool is_provisional;  /* the previous version may be unknown so far */
    const char *patterns; /* in place of the top's .p2pignore */
    /* A set of the directories whose .p2pignore counts as empty. With it, the
     * lines that updates have removed do not apply either. */
    const struct map *emptied;
    /* Nobody has asked for this scan, so a .p2pignore that looks encrypted by
     * ransomware is an error. */
    bool is_automatic;
    /* An unusable nested .p2pignore freezes nothing: its last text applies. */
    bool never_freezes;
    bool keeps_litter, keeps_kept;
    enum rules_hidden hidden;
    const char *downloads; /* a list from rules_list_download() */
    /* A single-file download that the user has edited counts as the user's. */
    bool detects_edits;
    const struct map *required; /* set of paths, for `is_required` */
    bool (*is_published)(void *arg, const char *path);
    /* The published content is that of `previous`, unless one of these is set:
     * the version that a share builds on, which it loads after its first walk;
     * and a served directory's items, path -> struct rules_served. */
    const struct manifest *(*get_base)(void *arg);
    const struct map *served;
    /* Whether an entry was published in a directory that has since been
     * renamed. */
    bool (*has_moved)(void *arg, const char *path);
    /* Whether a small file must be opened to look for a private key. If this is
     * NULL, the files that are not published are opened. */
    bool (*must_read)(void *arg, const char *path);
    void *arg;
};

/* Returns the rules of the directory `top`; never NULL. Call rules_check()
 * before relying on them. */
struct rules *rules_load(const char *top, const struct rules_setup *setup);
void rules_free(struct rules *r); /* NULL is allowed */

/* Returns 0, or the error that keeps the whole folder from being published,
 * such as an unusable .p2pignore at its top. Nested files are read on demand,
 * so check again after a walk. */
int rules_check(const struct rules *r, struct err *e);

/* A walk calls this for each directory that it opens, starting with "". Returns
 * 0 or a negative error code. */
int rules_enter(struct rules *r, int fd, const char *path, struct err *e);

/* The verdict on an entry that a walk has reached. */
enum leftout_cause rules_ask(struct rules *r, const struct treewalk_entry *x);
/* The same in a directory without patterns, downloads or kept files. */
enum leftout_cause rules_ask_plain(const struct treewalk_entry *x);
/* The verdict on a directory in which nothing is published. */
enum leftout_cause rules_ask_empty(struct rules *r, const char *directory);
/* The verdict on an entry that rules_ask() has accepted, and that turns out to
 * be a link out of the folder. */
enum leftout_cause rules_ask_outward(struct rules *r, const char *path);
/* The verdict on a file that rules_ask() has accepted, and that turns out to
 * hold a private key. */
enum leftout_cause rules_ask_key(struct rules *r, const char *path);
/* Whether the published file at `path` was a key, or has never been checked. */
bool rules_may_have_published_key(const struct rules *r, const char *path);
/* Whether the last scan of `top` has accepted the key at `path`, with this
 * Merkle root, since it was published under another path. Any thread. */
bool rules_have_moved_key(struct profiledb *db, const char *group,
                          const char *top, const char *path,
                          const uint8_t root[32]);
/* The verdict on a file that need not exist, and on the directories above
 * it. */
enum leftout_cause rules_ask_path(struct rules *r, const char *path);
/* Whether a private directory is published only for the files that have
 * arrived in it. What is made there on this computer stays private. */
bool rules_is_private_here(struct rules *r, const char *directory);
/* The verdict by privacy alone, on `path` and the directories above it. A file
 * that is not published is opened, to look for a private key. */
enum leftout_cause rules_ask_private(struct rules *r, const char *path,
                                     bool is_directory, bool is_published);

/* The verdict on a path that a command names. */
struct rules_named {
    enum leftout_cause cause; /* a private one, or LEFTOUT_NONE */
    /* With a cause: the spelling of the path that is private; free(). */
    char *path;
    /* A '!' line in the .p2pignore beside `path` would lift the cause. */
    bool accepts_line;
    struct err err; /* a .p2pignore above the path cannot be used */
};

/* Judge the absolute `path`, also with its symbolic links resolved. One that
 * does not exist is not private. Stores nothing. */
void rules_ask_named(struct profiledb *db, const char *path,
                     struct rules_named *out);

/* Whether a '!' line asks for this entry, which has a hidden or temporary name.
 * A wildcard that matches visible names too does not count. */
bool rules_is_asked_for(struct rules *r, const char *path, bool is_directory);

/* Record that `top` is shared or served, so that its patterns apply to folders
 * inside it. rules_load() does so with `remembers`. Any thread. */
void rules_note_folder(struct profiledb *db, const char *top);

/* Whether a line of a .p2pignore that is still there ignores `path` or a
 * directory above it. */
bool rules_is_listed(struct rules *r, const char *path, bool is_directory);

/* Record that the folder `top` is shared through a symbolic link, so that the
 * patterns around the link apply to it too. Any thread. */
void rules_note_link(struct profiledb *db, const char *link, const char *top);

/* Report that a scan has left out an entry, for whatever cause. */
void rules_note(struct rules *r, const char *path, enum leftout_cause cause);

/* After a walk with `is_provisional`: whether it must be repeated, now that
 * `is_published` answers. */
bool rules_need_previous(const struct rules *r);

/* Replace the advice of `out` after a walk. */
void rules_report(const struct rules *r, struct leftout *out);

/* Store the nested patterns that a walk has met, so that they outlast their
 * files, and the entries that must stay private if they move.
 * `is_whole`: the walk has skipped no directory. */
void rules_store_patterns(struct rules *r, bool is_whole);

/* Store what a walk has decided for setup.group: which lines spare published
 * files, and the findings. Returns whether the findings have changed. */
bool rules_store_verdicts(struct rules *r, bool is_whole);

/* Whether rules_store_verdicts() had stored a whole walk of this folder for its
 * group when the rules were loaded. */
bool rules_were_stored(const struct rules *r);
/* Whether it has by now. Any thread. */
bool rules_have_verdicts(struct profiledb *db, const char *group,
                         const char *top);

/* Record that all published files have been checked for private keys.
 * rules_store_verdicts() does so after a whole walk. */
void rules_store_key_check(struct rules *r);
/* Whether that is recorded. Any thread. */
bool rules_have_key_check(struct profiledb *db, const char *group,
                          const char *top);

/* A finding is a verdict that needs the user's attention until a later scan
 * ends it. */
struct rules_finding {
    const char *group, *top, *path;
    const char *word; /* its cause, for scripts; static */
    const char *message;
    bool is_problem;
};

/* Visit the stored findings of all folders. Any thread. */
void rules_each_finding(struct profiledb *db,
                        void (*visit)(void *arg, const struct rules_finding *f),
                        void *arg);

/* Append a download to the list for struct rules_setup. The caller ends the
 * list with an extra NUL. No I/O. */
void rules_list_download(struct buf *list, const struct index_row *row);

/* ---- .p2pignore files ---------------------------------------------------- */

/* Returns the text of the .p2pignore in `directory`, or NULL if it is missing
 * or cannot be used; free(). */
char *rules_read_patterns(const char *directory);

/* Returns P2P_EINVAL, with the command that converts it, if the .p2pignore in
 * `directory` is text in an encoding other than UTF-8. Otherwise 0. Unlike a
 * damaged one, such a file is the user's work and must never be replaced. */
int rules_check_encoding(const char *directory, struct err *e);

/* Whether the top has a .p2pignore, and else what applies in its place. */
enum lastignore_state rules_patterns_state(const struct rules *r);

/* Set or get share.nested-ignore, for the whole process. Any thread. */
void rules_set_nested(bool is_on);
bool rules_is_nested_on(void);

/* Whether a path names a nested .p2pignore, and the setting is on. */
bool rules_is_nested_file(const char *path);

/* ---- Patterns that an update replaces ------------------------------------ */

/* Returns the rules of `top`, which need not exist, for the next function. */
struct rules *rules_load_to_replace(struct profiledb *db, const char *top);

struct rules_replacement {
    const struct item_record *copy; /* NULL: the file is restored */
    const char *directory;          /* of the .p2pignore */
    /* Its new content, as a file or as text. With neither, it is deleted. */
    const char *source, *text;
    const char *extra_lines; /* to keep, as if the old text had them; or NULL */
};

/* Record that a .p2pignore is about to be replaced. Commit the database before
 * the file changes. */
void rules_replace_patterns(struct rules *r, const struct rules_replacement *x);

/* The same for a file that is restored to the absolute `path`, if that names a
 * .p2pignore. `x` needs only its content. Commits, and returns 0 or a negative
 * error code. */
int rules_restore_patterns(struct profiledb *db, const char *path,
                           struct rules_replacement x, struct err *e);

/* Renew the samples by which those records follow a directory in `top` if the
 * user moves it. If `top` itself has moved, it gets its records. */
void rules_sample_replaced(struct profiledb *db, const char *top);

/* ---- Remembered patterns ------------------------------------------------- */

/* Returns the stored state, without looking at the directory. Any thread. */
enum lastignore_state rules_get_patterns_state(struct profiledb *db,
                                               const char *top);

/* Returns the last text of the .p2pignore of `top`, or NULL; free(). */
char *rules_recall_patterns(struct profiledb *db, const char *top);

/* Store patterns for `top` that did not come from a scan of it. */
void rules_remember_patterns(struct profiledb *db, const char *top,
                             const char *patterns);

/* For a served directory, pass this as `group` below, and `top` as `name`. */
#define RULES_SERVED ""

/* Record that the item with this true (unescaped) name lies at `top`, for
 * rules_inherit(). Any thread. */
void rules_set_place(struct profiledb *db, const char *group, const char *name,
                     const char *top);

/* If the item was last at another path, give `top` the patterns of that path.
 * Returns 1 if `top` got any, 0 if there are none, or P2P_EIO if that is
 * unknown. */
int rules_inherit(struct profiledb *db, const char *group, const char *name,
                  const char *top, struct err *e);

/* Record that the user's item was published from `top`. Any thread. */
void rules_note_original(struct profiledb *db, const char *group,
                         const char *name, const char *top);

/* If the item was last published from another path, give `top` the records of
 * that path. Returns 1 if it was, 0, or P2P_EIO. */
int rules_follow_move(struct profiledb *db, const char *group, const char *name,
                      const char *top, struct err *e);

/* If `top` has no stored patterns, give it those of a directory from which it
 * was copied or moved, judging by the samples. Returns as rules_inherit(). */
int rules_inherit_from_source(struct profiledb *db, const char *top,
                              struct err *e);

#endif /* P2P_ENGINE_RULES_H */
