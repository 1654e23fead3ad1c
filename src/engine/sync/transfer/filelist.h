/* SPDX-License-Identifier: MIT */
/* filelist: the catalogs of my groups, kept equal to the tracker's lists. All
 * that is shown, told or loaded comes from here.
 *
 * A whole list is asked for only once, and stored: notices bring what changes,
 * and later questions name the revision that is here. engine/list has the
 * parts.
 */
#ifndef P2P_ENGINE_FILELIST_H
#define P2P_ENGINE_FILELIST_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct catalog;
struct catalog_file;
struct core;
struct filelist;
struct groupfiles_neighbours;
struct index_row;
struct listing;
struct row_file;
struct rows;
struct serials;
struct visit;

enum {
    FILELIST_QUIET_MS = 1000,   /* without a new file: they are told as one */
    FILELIST_BURST_MS = 120000, /* or after so long */
    FILELIST_FRESH_MS = 5000, /* until the tracker has counted who shared it */
    FILELIST_GATHER_MS = 300, /* gathers what neighbours say */
};

struct filelist *filelist_new(struct core *c);

/* After the groups and the session. Who waits gets P2P_ECANCELED. */
void filelist_free(struct filelist *f); /* NULL is allowed. */

/* After a change of user: free the catalogs of groups that are not mine. After
 * leaving a group: delete the stored ones, too. */
void filelist_unload_lost(struct filelist *f);
void filelist_delete_lost(struct filelist *f);

/* `k` is borrowed, and NULL unless the code is 0. */
typedef void (*filelist_cb)(void *arg, int code, const char *text,
                            const struct catalog *k);

/* Bring history and catalog of a group up to date, and check the files of one
 * name; of all with NULL; those that are on this computer with FILELIST_HELD.
 * `cb` may be NULL, or run inside this call. */
#define FILELIST_HELD ""
void filelist_ask(struct filelist *f, const char *group, const char *name,
                  filelist_cb cb, void *arg);

/* The same, but with the stored list, if there is one, when the tracker fails
 * or is silent; and with that list at once, or P2P_ENOTRACKER. */
void filelist_ask_known(struct filelist *f, const char *group, const char *name,
                        filelist_cb cb, void *arg);
void filelist_ask_stored(struct filelist *f, const char *group,
                         const char *name, filelist_cb cb, void *arg);
void filelist_forget(struct filelist *f, const void *arg);

/* Did the tracker confirm the list on this connection, with no notice missed
 * since? filelist_doubt(): there is a new connection. */
bool filelist_is_current(struct filelist *f, const char *group);
void filelist_doubt(struct filelist *f);

/* Was the last answer not the tracker's? Then the warning "old_list"; and
 * "list_cut" past CATALOG_FILES_MAX. */
bool filelist_is_old(struct filelist *f, const char *group);
void filelist_warn_if_old(struct filelist *f, const char *group,
                          uint64_t request);

/* The tracker is away or silent. False when no list is stored. */
bool filelist_set_old(struct filelist *f, const char *group);

/* As they are now, borrowed; NULL when we are not in this group. Only the first
 * loads a stored catalog. */
struct catalog *filelist_catalog(struct filelist *f, const char *group);
struct catalog *filelist_loaded(struct filelist *f, const char *group);
const struct serials *filelist_seen(struct filelist *f, const char *group);

/* True while a worker loads a large stored catalog, which this starts. */
bool filelist_must_wait(struct filelist *f, const char *group);

/* Of a group that has a catalog, and borrowed like it: what was seen, the row
 * of a file that counts, and what such rows say of holders (groupfiles.h). */
struct visit *filelist_visit(struct filelist *f, const char *group);
void filelist_fill_row(struct filelist *f, const char *group,
                       const struct catalog_file *file, struct row_file *row);
json_t *filelist_holders(struct filelist *f, const char *group);

/* The author of an item that another member has signed, for people: "ben
 * (left)"; "ben?" for a member whose present key has not signed it; or "?".
 * NULL if its author has signed it. free(). */
char *filelist_credit(struct core *c, const char *group,
                      const struct catalog_file *f);

/* Is it whole here, and on no other computer that is online? */
bool filelist_is_only_here(struct filelist *f, const struct index_row *row);

/* The files in a group's items, and in those that are whole here and on no
 * other computer at all; that walks its list. */
struct filelist_count {
    uint32_t files, only_here;
};
struct filelist_count filelist_count(struct filelist *f, const char *group);

/* Fills in `is_followed`, `rule_cause` and `rule_reason`. */
typedef void (*filelist_followed_cb)(void *arg, const struct listing *l,
                                     struct row_file *row);
void filelist_set_followed(struct filelist *f, filelist_followed_cb cb,
                           void *arg);

/* This computer has published or withdrawn it. */
void filelist_note(struct filelist *f, const char *group,
                   const struct listing *l, bool is_withdrawn);

/* A notice item.published, item.unpublished or item.counts. */
void filelist_push(struct filelist *f, const char *method, json_t *params);

/* The table of the files that count. Notices tell of the others: `always`, or
 * when there are more than last time. */
void filelist_fill(struct filelist *f, const char *group, bool always,
                   struct rows *rows);

/* Show the watched group: after asking what is new, or because something
 * changed here. */
void filelist_refresh(struct filelist *f);
void filelist_show(struct filelist *f);

/* Ask what is new in any group, while some screen is there. */
void filelist_follow(struct filelist *f, const char *group);

/* ---- While the tracker is away ------------------------------------------- */

/* Members stand in for it, for all questions but FILELIST_HELD. */
void filelist_set_neighbours(struct filelist *f,
                             const struct groupfiles_neighbours *ops,
                             void *arg); /* NULL: none */

/* Is the tracker away, with neighbours there? Then nobody waits for it. */
bool filelist_has_neighbours(struct filelist *f, const char *group);

/* Whether a neighbour offers this version, or a part of it. */
bool filelist_has_offer(struct filelist *f, const char *group,
                        const char *hash);

/* The tracker failed with `code`; true when neighbours are looked for. */
bool filelist_seek(struct filelist *f, const char *group, int code);

/* What they hold has changed; `fresh` (NULL allowed) may be news. */
void filelist_hear(struct filelist *f, const char *group,
                   const struct listing *fresh);

/* Note a withdrawal for upkeep.c. False for a listing that is not its author's
 * newest. Until then the tracker takes no new listing of that hash. */
bool filelist_withdraw_later(struct filelist *f, const char *group,
                             const struct listing *l);
bool filelist_is_withdrawing(struct filelist *f, const char *group,
                             const char *hash);

/* One of them knows that it was withdrawn. */
void filelist_note_gone(struct filelist *f, const char *group,
                        const struct listing *l);

#endif /* P2P_ENGINE_FILELIST_H */
