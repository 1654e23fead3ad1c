/* SPDX-License-Identifier: MIT */
/* rows: the tables that events carry: plain data, strings owned by the row.
 *
 * Strings from other people are raw here (valid UTF-8, but not safe to show);
 * whoever shows them passes them through text_safe(). NULL strings mean "not
 * known".
 */
#ifndef P2P_MSGQ_ROWS_H
#define P2P_MSGQ_ROWS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "msgq/rows_diary.h"
#include "msgq/rows_group.h"
#include "msgq/rows_look.h"
#include "msgq/rows_peer.h"
#include "msgq/rows_status.h"
#include "msgq/rows_tracker.h"
#include "msgq/rows_version.h"
#include "util/way.h"

enum rows_kind {
    ROWS_NONE,
    ROWS_GROUPS,
    ROWS_REQUESTS,
    ROWS_MEMBERS,
    ROWS_FILES,
    ROWS_CONTENTS, /* struct row_file: what is directly in a folder */
    ROWS_LOOKS,
    ROWS_TRANSFERS,
    ROWS_PEERS,
    ROWS_TRACKERS,
    ROWS_TAKERS,
    ROWS_NEWS,  /* of struct row_file, from all my groups: what is new, */
    ROWS_FOUND, /* and what was searched for */
    ROWS_LATELY,
    ROWS_TRAFFIC,
    ROWS_PIECES,
    ROWS_LIMITS,
    ROWS_SESSIONS,
    ROWS_INVITES,
    ROWS_HISTORY,
    ROWS_CHANGES,
    ROWS_FOLLOWS,
    ROWS_COPIES,
    ROWS_TRASH,
    ROWS_LINKS,
    ROWS_VERSIONS,
    ROWS_STATUS,
    ROWS_FIELDS,
};

/* What this computer does with an item. */
enum transfer_state {
    TRANSFER_NONE,    /* not here */
    TRANSFER_HASHING, /* being shared: reading and hashing */
    TRANSFER_QUEUED,
    TRANSFER_CHECKING, /* verifying what is on disk */
    TRANSFER_LOADING,
    TRANSFER_WAITING, /* nobody online has what is missing, or no tracker */
    TRANSFER_PAUSED,
    TRANSFER_SHARING,    /* complete and offered */
    TRANSFER_STOPPED,    /* complete, not offered */
    TRANSFER_FAILED,     /* needs the user; `reason` says what to do */
    TRANSFER_PUBLISHING, /* hashed: a long description goes to the tracker */
    TRANSFER_OLDER,      /* in lists of files: a newer one was seen before */
};

struct row_file {
    char *group, *name, *publisher;
    char *credit;      /* "ben (left)" if the publisher only relists the item */
    char *item_name;   /* without the "bob/" that a namesake adds to `name` */
    char *served_path; /* "raw/a.h5" for the item "raw--a.h5"; or NULL */
    char *folder;      /* found inside a folder: the start of `name` that names
                          the folder; else NULL */
    char *hash;        /* 64 hex digits */
    uint64_t size;     /* bytes */
    int64_t time;      /* published, seconds since 1970 */
    bool is_new;       /* somebody else's, and not there at the last visit */
    bool shares_additions; /* such files are published as they come */
    bool can_take;         /* additions to an original here, not yet taken in */
    bool is_orphan;        /* its author is no member any more */
    bool is_relisted;      /* its publisher is a holder, and not its author */
    bool continues_copy;   /* it continues an orphan that is here */
    bool hides_namesakes;  /* all of them are orphans that it continues */
    bool is_watched, is_followed;
    bool keeps_deleted; /* its main copy has --keep */
    bool is_updated;    /* inside a folder: its last update brought it */
    char *holders; /* of a watched one: lines of others online who have it */
    char *holders_off;    /* the same of computers that are off */
    char *own_holders;    /* names of the user's other computers that have it */
    uint32_t files_added; /* only in recordings of older releases */
    bool is_version;      /* known to follow an earlier one */
    uint32_t seeders, leechers;
    uint32_t piece_count, piece_length;
    bool is_directory;
    uint32_t files, files_here; /* of a folder, at any depth */
    enum transfer_state state;
    uint64_t have; /* verified bytes here */
    /* Computers with all of this version, this one included: those that are
     * online, and those that are off. */
    uint32_t copies, copies_off;
    bool has_update;       /* an older version is here, */
    uint64_t update_bytes; /* and at most so much differs; 0: not known yet */
    uint32_t files_new, files_changed, files_removed; /* of an original, since
                                                         it was published */
    uint32_t update_removes; /* files that the update moves to the trash */
    uint32_t update_adds, update_changes, update_renames; /* files */
    uint32_t files_own; /* added to this copy by its user, and not shared */
    char *adds_to;      /* the folder, if these are a member's additions */
    int64_t modified;   /* there: its own date, or the newest below it; or 0 */
    char *held_back;    /* files that are open or keep changing, one a line */
    char *cause;  /* why its watch or served directory has stopped; or NULL */
    char *reason; /* a sentence on either of these; or NULL */
    /* Why its follow rule skips or delays it, as in struct row_transfer. */
    char *rule_cause, *rule_reason;
};

enum {
    ROWS_SPARK = 32, /* samples of a rate history, one a second, newest last */
    ROWS_BUCKETS = 32, /* equal parts of an item, to show what a peer has */
    ROWS_MAP = 2048,   /* the same at most, for the grid of a sender */
    ROWS_FULL = 9,     /* level of a part that is complete; 0 is an empty one */
    ROWS_NEWS_MAX = 1000, /* of what is new or found a screen gets no more */
};

struct row_transfer {
    char *group, *name, *hash;
    char *item_name; /* as in struct row_file */
    char *key;       /* for a screen, while there is no hash yet; else NULL */
    char *path;      /* where it lies on this computer */
    char *reason;    /* why it is slow, waits or failed: a sentence, or NULL */
    char *cause;     /* the same as a stable word, "own_limit"; or NULL */
    char *missing;   /* files that nobody online has, one a line; or NULL */
    char *changed;   /* files that no longer match what was shared; the same */
    /* For a screen, if there are further copies: a line for each copy, with
     * `finished`, 1 if it is there or 0, what it holds, and its path; tabs
     * between. */
    char *places;
    uint64_t limit_down, limit_up; /* the lowest that hold for it now, or 0 */
    uint32_t priority;             /* 1 to ROWS_PRIORITY_MAX */
    uint32_t place; /* among the downloads that wait, from 1; else 0 */
    enum transfer_state state;
    uint64_t size, have; /* bytes */
    uint32_t piece_count, piece_length, pieces_have;
    uint32_t files, files_here; /* of a folder; 0 for a file */
    bool is_partial; /* only some files are wanted: `size` is theirs */
    bool has_words;  /* for a screen: a pattern or --exclude selects them */
    bool is_sequential;
    bool is_orphan;    /* for a screen, as in struct row_file */
    bool is_main;      /* not a further copy */
    bool is_only_here; /* whole here, and on no other computer that is online */
    uint64_t rate_down, rate_up;   /* bytes per second, smoothed */
    uint64_t total_down, total_up; /* bytes of payload since start */
    uint64_t spark_down[ROWS_SPARK], spark_up[ROWS_SPARK];
    int64_t eta;             /* seconds, -1 unknown */
    uint32_t peers, seeders; /* connected, and how many of them have all */
    uint32_t takers;         /* peers that get some of it now */
    uint32_t played_piece;   /* with `is_played`: the piece that is read */
    int64_t finished;        /* when its download was complete; or 0 */
    int64_t took_ms;         /* for how long it was loading */
    char *givers;      /* "alice 64%, bob 36%", or one name; NULL: nobody */
    char *last_holder; /* who was last connected with all of it, or NULL; */
    int64_t last_held; /* and when */
    uint64_t reused;   /* bytes of `have` that an older version gave */
    uint32_t playable_percent; /* of the played file, up to the next gap */
    uint32_t bad_blocks;
    bool is_origin;   /* of a directory that is served */
    bool has_decayed; /* some of `changed` have, and are not published */
    bool is_original; /* shared from where it lies, not loaded */
    bool is_adopted;  /* a complete download that `remove` spares */
    /* For a screen: whether a media player reads it; takes data as fast as it
     * arrives; or has got none for a while. */
    bool is_played, player_buffers, player_waits;
    /* Of a folder that was shared here. The list (msgq/leftout.h) is only in
     * the answer to that command; else NULL. */
    char *left_out, *left_out_summary;
    uint64_t excluded_size; /* these two only in the answer to a download */
    uint32_t excluded_files;
    uint32_t left_out_count, litter; /* the litter is part of the count */
    uint32_t hidden;                 /* such names that are included */
    char *first_hidden;              /* a few of them; only with the list */

    /* Only in the answer to a download: what is not as the sharer has it. */
    char *renamed_from;  /* the item's own name, if it had to be replaced */
    char *renamed;       /* lines of true path, tab, local path */
    char *skipped_links; /* lines */
    uint32_t renamed_count, skipped_link_count;
    uint32_t undated;      /* files without their date */
    bool has_changed_disk; /* during the command */
};

/* One line of "info" and "whoami"-like answers. `key` is a stable word for
 * --json, `label` its translated name. */
struct row_field {
    char *key, *label, *value;
};

struct rows {
    enum rows_kind kind;
    size_t count;
    union {
        struct row_group *groups;
        struct row_request *requests;
        struct row_member *members;
        struct row_file *files;
        struct row_look *looks;
        struct row_transfer *transfers;
        struct row_peer *peers;
        struct row_tracker *trackers;
        struct row_taker *takers;
        struct row_lately *lately;
        struct row_traffic *traffic;
        struct row_piece *pieces;
        struct row_limit *limits;
        struct row_session *sessions;
        struct row_invite *invites;
        struct row_history *history;
        struct row_change *changes;
        struct row_follow *follows;
        struct row_copy *copies;
        struct row_trash *trash;
        struct row_link *links;
        struct row_status *status;
        struct row_field *fields;
        void *any;
    };
};

/* Empty rows of a kind; append with rows_add(), which returns a zeroed row to
 * fill (valid until the next rows_add). */
void rows_init(struct rows *r, enum rows_kind kind);
void *rows_add(struct rows *r);
void rows_move(struct rows *to, struct rows *from); /* append; closes `from` */
void *rows_at(const struct rows *r, size_t n);      /* the n-th, from 0 */

/* Make `to` (not in use) equal to `from`, with strings of its own. */
void rows_copy(struct rows *to, const struct rows *from);
void rows_copy_row(enum rows_kind kind, void *to, const void *from);
void rows_close(struct rows *r);
void rows_drop(void *rows);                   /* close and free() */
void rows_clear_at(struct rows *r, size_t n); /* a zeroed row stays */

/* What tells a file or a transfer from all others of its table, or NULL. */
const char *rows_key(const struct rows *r, size_t n);

/* Of all fields of a row, to see whether it has changed. */
uint64_t rows_fingerprint(const struct rows *r, size_t n);

/* The author of `f` as people are shown it, or NULL. */
const char *rows_file_author(const struct row_file *f);

/* The value under `key` in ROWS_FIELDS; NULL without one, or in other rows. */
const char *rows_value(const struct rows *r, const char *key);
void rows_drop_value(struct rows *r, const char *key); /* with its row */

/* Order rows by one of their texts ("name"), whatever its case; rows without
 * it come last. The kind must have such a field. */
void rows_sort(struct rows *r, const char *key);

/* The fields of a row (rowfield.h), its size, and the kind's stable word,
 * "groups"; and back (ROWS_NONE: no such kind). */
struct rowfield;
const struct rowfield *rows_fields(enum rows_kind kind);
size_t rows_row_size(enum rows_kind kind);
const char *rows_kind_word(enum rows_kind kind);
enum rows_kind rows_kind_from_word(const char *word);

/* One field, by its name in the struct. The kind must have it. */
const struct rowfield *rows_field(enum rows_kind kind, const char *key);

/* The value of a field that is a single number; signed ones keep their bits. */
int64_t rows_number(const struct rowfield *f, const void *row);

/* Stable words for --json and logs: "owner", "loading"; and back (-1: no). */
const char *group_role_word(enum group_role role);
int group_role_from_word(const char *word);

/* "users", as in --json and in the tracker's answer. */
const char *tracker_figure_word(enum tracker_figure figure);
const char *transfer_state_word(enum transfer_state state);

#endif /* P2P_MSGQ_ROWS_H */
