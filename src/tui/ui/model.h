/* SPDX-License-Identifier: MIT */
/* model: what the screen knows. Changed only by events of the engine.
 *
 * It keeps the newest event of each kind and the notices of the session;
 * strings in it are foreign and are made safe when they are drawn.
 */
#ifndef P2P_TUI_MODEL_H
#define P2P_TUI_MODEL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "msgq/event.h"
#include "util/speed.h"

struct rowset;

enum { MODEL_NOTICES = 10000 /* kept; older ones are forgotten */ };

struct model_notice {
    enum notice_level level;
    int64_t time; /* seconds since 1970 */
    char *text;
    char *group, *name; /* what it is about; NULL: nothing of the kind; a name
                           alone is the address of a tracker */
};

/* Notices that stay until they are dealt with, the most urgent first. */
enum concern {
    CONCERN_INVITES,   /* have ended with a removal */
    CONCERN_FRIEND,    /* came with an invitation of mine */
    CONCERN_RELAY,     /* I am asked to relay */
    CONCERN_MOVE,      /* a member who is always on can host my group */
    CONCERN_OWNER,     /* I am the only one */
    CONCERN_HISTORIES, /* only its words: the groups tell whether it is over */
    CONCERN_PASSWORD,  /* was changed elsewhere; only its words */
    CONCERN_NONE,
};

struct model {
    struct event *session; /* owned, as all events here; NULL before any */
    struct event *pieces;
    struct event *rates;
    struct event *concerns[CONCERN_NONE];
    /* All whom CONCERN_FRIEND stands for, or NULL. A group follows its members,
     * except for that of the concern: "ben, eva (club), tom". */
    char *friends;
    size_t friend_count;
    struct event *tables[ROWS_FIELDS + 1];           /* by kind of rows */
    struct rowset *files, *transfers, *news, *found; /* over those tables */
    uint64_t moves;   /* how often all files or transfers got new addresses */
    uint32_t *moving; /* slots of the transfers that download or give */
    size_t moving_count;
    struct model_notice *notices; /* a ring */
    size_t notice_count, notice_next;
};

void model_init(struct model *m);
void model_close(struct model *m);

/* Takes `e`; returns false when it is of no use and nothing changed. Rows of a
 * reply count like rows that came by themselves; the caller has filled in
 * which group and name they are about. */
bool model_apply(struct model *m, struct event *e);

/* The n-th newest notice (0 is the newest), or NULL. */
const struct model_notice *model_notice(const struct model *m, size_t n);
/* `group` and `name` (NULL allowed): what it is about. */
void model_add_notice(struct model *m, enum notice_level level, int64_t time,
                      const char *group, const char *name, const char *text);

/* The newest notice gets another time and text. */
void model_amend_notice(struct model *m, int64_t time, const char *text);

/* A group with two histories: `first` (NULL allowed) if it is one; or NULL. */
const struct row_group *model_parted_group(const struct model *m,
                                           const char *first);

/* The most urgent problem, of any item or with a `name` of that one; or NULL.
 */
const struct row_status *model_problem(const struct model *m, const char *group,
                                       const char *name);
bool model_has_status(const struct model *m, enum status_kind kind);

/* Does the status list have a note that most of a folder has changed? */
bool model_has_lost_files(const struct model *m);

/* The no_tracker entry of `group`; with NULL, of one that the user should move.
 * Or NULL. */
const struct row_status *model_no_tracker(const struct model *m,
                                          const char *group);

/* The engine's one line, if the only trouble is a host that is offline. */
const char *model_offline_host(const struct model *m);

enum concern model_concern(const struct model *m);
void model_end_concern(struct model *m, enum concern which);
bool model_has_note(const struct model *m); /* a password to be written down */
bool model_is_note_due(const struct model *m); /* and `status` asks for that */
bool model_is_all_paused(const struct model *m);
bool model_is_logged_in(const struct model *m);
bool model_is_connected(const struct model *m);
const char *model_user(const struct model *m); /* NULL when nobody */

/* How many people ask to join groups of mine. */
unsigned model_asking(const struct model *m);

/* How many transfers are loading, and how many are being taken. */
void model_moving(const struct model *m, unsigned *in, unsigned *out);

/* The n-th of these; NULL after the last. */
const struct row_transfer *model_moving_at(const struct model *m, size_t n);

/* The rows of a kind; empty rows when there are none yet. Among files and
 * transfers there may be zeroed ones (rowset.h). */
const struct rows *model_rows(const struct model *m, enum rows_kind kind);

/* The same, if they are about this group and name (NULL: not compared). */
const struct rows *model_rows_of(const struct model *m, enum rows_kind kind,
                                 const char *group, const char *name);

/* NULL when there is none. */
const struct row_group *model_group(const struct model *m, const char *name);
const char *model_group_title(const struct model *m, const char *name);
const struct row_transfer *model_transfer(const struct model *m,
                                          const char *group, const char *name);
const struct row_transfer *model_transfer_of(const struct model *m,
                                             const char *group,
                                             const struct row_file *f);
const struct row_file *model_file(const struct model *m, const char *group,
                                  const char *name);
const struct event_pieces *model_pieces(const struct model *m,
                                        const char *group, const char *name);

/* The limit for all, as the engine has it. */
struct speed model_limit(const struct model *m, enum speed_direction d);

#endif /* P2P_TUI_MODEL_H */
