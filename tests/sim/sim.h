/* SPDX-License-Identifier: MIT */
/* sim: the life of a copy in virtual time. Orders, follow rules, transfers,
 * storage and profile are the real ones, on a real file system. Workers, timers
 * (scheduler.c), the group (played_group.c) and the swarm (played_swarm.c) are
 * played; their functions come first in the link, and so replace the engine's.
 * With --all the list of files (listing.c) and `status` (status.c) are real
 * too. What happens is a story (story/story.h): a stored one, or one that a
 * seed makes up (random/random.h).
 */
#ifndef P2P_TESTS_SIM_H
#define P2P_TESTS_SIM_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "msgq/command.h"
#include "msgq/rows_status.h"
#include "sim/story/story.h"
#include "trust/listing.h"

struct apply_task;
struct core;
struct event;
struct file_selection;
struct index;
struct index_row;
struct item_record;
struct manifest;
struct manifest_file;
struct rows;

#define SIM_GROUP STORY_GROUP
#define SIM_ITEM "album"
#define SIM_ADDITIONS SIM_ITEM " (+anna)"
#define SIM_ROOT_PEM "a root\n"
#define SIM_DAY_MS INT64_C(86400000)

/* Declares real_NAME and wrap_NAME with the type of NAME. */
#define WRAP(name)                                         \
    __typeof__(name) real_##name __asm__("__real_" #name); \
    __typeof__(name) wrap_##name __asm__("__wrap_" #name)

enum {
    SIM_ACTS = 40, /* of a seed */
    SIM_PATHS = 9,
    SIM_PATHS_MAX = 64,  /* --lab has these */
    SIM_HIDDEN_PATH = 2, /* with --months it needs consent */
    SIM_PLACES = 3,
    SIM_STICK = 1,     /* one of them */
    SIM_COMPUTERS = 3, /* two of the author's, and a follower */
    SIM_VERSIONS = 256,
    SIM_CONTENTS = 1024,
    SIM_ADDED_FILES = 3,
    SIM_FAVOURITES = 3,
    SIM_RENAMED = 2048,
    SIM_REQUESTS = 400, /* of one life */
    SIM_REST_MS = 30000,
    SIM_PATIENCE_MS = 30 * 60 * 1000, /* for an answer or a condition */
    SIM_TRANSCRIPT = 1 << 16,         /* bytes */
    SIM_KILLED = 9, /* the exit status of a life that is cut short */
};

/* A content is a number. */
enum { CONTENT_UNKNOWN = -1, CONTENT_NONE, CONTENT_EMPTY };

enum album_size { ALBUM_SMALL, ALBUM_MEDIUM, ALBUM_LARGE };

struct sim_version {
    int contents[SIM_PATHS_MAX];
    struct listing listing;
    bool is_stored;        /* played_tracker.c has its manifest */
    bool was_here;         /* in the main copy */
    bool was_restored;     /* perhaps, by `revert --local` */
    bool is_sent;          /* by this computer */
    bool was_cut_short;    /* it was sent, but had no row at a start */
    unsigned open_reverts; /* to it; their files may lie unpublished */
};

/* Who the user is. Bob publishes from another computer. */
enum role {
    ROLE_MEMBER,
    ROLE_AUTHOR,   /* bob; anna has shared additions to his folder */
    ROLE_SURVIVOR, /* a member; carl is the author, until bob continues */
    ROLES
};

/* counters.c has their labels. */
enum counter {
    COUNT_REUSED_AT_ONCE,
    COUNT_REUSED_LATER,
    COUNT_RENUMBERED,
    COUNT_EDITED,
    COUNT_CLEARED,
    COUNT_HIDDEN,
    COUNT_NO_KEEP,
    COUNT_EXCLUDED,
    COUNT_JUMPS,
    COUNT_EXPIRED,
    COUNT_HELD,
    COUNT_OUTLASTED,
    COUNT_EDIT_EXPIRED,
    COUNT_RESTS,
    COUNT_REASONS,
    COUNT_NEWEST,
    COUNT_BEHIND,
    COUNT_NO_CONSENT,
    COUNT_WITHHELD,
    COUNT_OVERDUE,
    COUNT_EVENTS,
    COUNT_EVENT_ENTRIES,
    COUNT_APART, /* the first of --lab */
    COUNT_COMPLETE,
    COUNT_OFFERED,
    COUNT_REFUSED,
    COUNT_CLEANED,
    COUNT_UNNAMED,
    COUNT_STRAYS,
    COUNT_LATE_OFF, /* these are in the order of enum trouble */
    COUNT_LATE_WITHHELD,
    COUNT_LATE_DUMP,
    COUNT_LATE_UNPLUGGED,
    COUNT_LATE_UNWRITABLE,
    COUNT_LATE_VANISHED,
    COUNT_LATE_NEW_DISK,
    COUNT_PART_DELETED,
    COUNT_HEALTHY,
    COUNT_HEALTHY_SLOW,
    COUNT_WEEKS,
    COUNTERS
};

/* Of all seeds of a run. */
struct tally {
    unsigned long sent[COMMAND_KIND_COUNT], succeeded[COMMAND_KIND_COUNT];
    unsigned long counts[COUNTERS];
};

/* What outlives the engine: memory that all its processes share. */
struct world {
    uint64_t seed; /* for a stored story, that of its schedule */
    uint64_t act_stream, schedule_stream;
    bool is_verbose, is_recorded;
    char root[112];
    int64_t now_ms;
    unsigned acts_left;
    unsigned kill_in; /* steps and changes to the disk; 0: never */

    /* Of story/play.c. A seed has no file. */
    struct story_setup setup;
    const char *story_file, *story_name;
    unsigned line_number;
    size_t next_line;
    bool is_expecting; /* the act under way must get its result */
    char transcript[SIM_TRANSCRIPT];
    size_t transcript_length;

    bool is_folder, is_holder_off;
    struct sim_version versions[SIM_VERSIONS];
    unsigned version_count;
    int last_content;
    struct shape {
        uint32_t size;
        int first_byte; /* decides the bytes of all blocks */
        bool is_padded;
    } shapes[SIM_CONTENTS];
    bool is_own[SIM_CONTENTS]; /* the user wrote it, and has not undone that */

    /* The past, as far as the manual lets it change a result. */
    bool has_removed;   /* `remove` was sent, and no `get` has undone it */
    bool has_forgotten; /* likewise `forget` */
    bool is_following, has_left_rule, has_edited, has_selected, has_adopted;
    bool has_excluded;
    bool has_rule; /* a plain `follow` has succeeded */
    /* One bit for each place whose share may be unanswered, or was so at a
     * kill. The next engine may finish such a share. */
    unsigned open_shares, killed_shares;
    bool has_moved, has_copied, has_lost_profile;
    int64_t piece_ms; /* when a download last got a piece */
    bool has_adopted_orphan[SIM_PLACES];
    unsigned open_removals; /* in the end: those that a kill has cut short */
    unsigned open_undos;    /* the same; half a folder is no version */
    unsigned open_takes;    /* the same; their files may lie unpublished */
    unsigned disturbances;
    /* When the periodic check has noticed a deleted single file. */
    int64_t deletion_seen_ms;

    /* Of commands.c and model.c. */
    bool sends_all;
    bool has_past_holder; /* who lists the first version, but gives no file */
    bool is_ordered;      /* its selections are beyond following.c */
    bool plays_scenes;    /* scenes.c chooses the commands instead */
    enum role role;
    bool has_original, has_dropped_original; /* perhaps */
    unsigned orphan_versions; /* so many were carl's, once he has left */
    bool takes_namesake;      /* the tracker lists one more item */
    int added[SIM_ADDED_FILES];
    bool has_unpublished_additions; /* taken, and so the user's own files */
    /* Bits of the places that have had an original, that had the main copy at
     * the last answer, and that have lost either to a share elsewhere. */
    unsigned original_places, main_places, dropped_places;
    bool has_former_original; /* a download has taken an original's folder */
    enum command_kind favourites[SIM_FAVOURITES];
    struct tally tally;

    /* Of repeatable.c: a hash table. */
    struct renamed {
        uint64_t inode;
        unsigned times;
    } renamed[SIM_RENAMED];

    /* Of stick.c. Only a disk that the profile knows is unplugged. */
    bool has_stick, is_stick_known, is_unplugged;
    unsigned dead_sticks;

    /* Of keeping.c. `import` makes copies without --keep. */
    bool keeps, has_imported;
    uint8_t kept[SIM_PLACES][SIM_CONTENTS];
    unsigned long kept_count; /* of all seeds */

    /* Of archive.c: when a content may expire; 0 if the place owes none. */
    int64_t deadlines[SIM_PLACES][SIM_CONTENTS];
    int64_t own_deadlines[SIM_CONTENTS]; /* the same for the user's; 0: never */
    bool was_edited[SIM_CONTENTS];

    /* Of months.c, author.c and following.c. */
    bool plays_months, has_hidden, has_stopped_keeping, has_dismissed_lag;
    bool has_reverted, has_stopped_clock;
    unsigned typed_exclusions; /* a bit for each path that was ever excluded */
    unsigned freed_path;       /* the author has just deleted a file there */
    bool has_freed_path;

    unsigned consenting_places; /* of delivery.c: a bit for each */

    /* Of lab/, which has its own state too. */
    bool plays_lab;
    const char *empty_directory; /* of the newest version, or NULL */

    /* Of apart.c. */
    bool is_held[SIM_PLACES];
    int held[SIM_PLACES][SIM_PATHS];

    /* Of turns.c, where `root` is that of the computer that runs. */
    bool takes_turns;
    unsigned computer;
    bool is_cut_off[SIM_COMPUTERS];
    bool is_renamed[SIM_COMPUTERS]; /* its folder */
    char top[96];

    unsigned long kills, successes, steps, holds;
};
extern struct world *world;

/* ---- main.c ---- */

int sim_in_child(void (*run)(void)); /* its exit status */

/* ---- scheduler.c ---- */

/* For choosing acts, and for everything else: the order of jobs, and what the
 * engine and the played swarm leave to chance. */
unsigned sim_below(unsigned limit);
bool sim_chance(unsigned percent);
unsigned schedule_below(unsigned limit);
bool schedule_chance(unsigned percent);

/* Makes paths relative, so that a run prints the same in any directory. */
void sim_strip_top(char *text);

void sim_kill_when(bool (*is_due)(void));
void sim_trace(const char *format, ...) __attribute__((format(printf, 1, 2)));
_Noreturn void sim_fail(const char *format, ...)
    __attribute__((format(printf, 1, 2)));

/* An answer from the network; those of one `lane` keep their order. */
void sim_later(const void *lane, void (*cb)(void *arg), void *arg);

/* One half of a job, or a timer. False when nothing is due before `until_ms`.
 */
bool sim_step(int64_t until_ms);

/* The present jobs, and later ones of their lanes, wait until the second call.
 */
void sim_hang_jobs(void);
void sim_resume_jobs(void);
bool sim_has_jobs(void); /* also hung ones */
bool sim_is_on_worker(void);

/* ---- record.c; these print nothing without --record ---- */

void record_line(const char *line);
void record_warning(const struct event *e);
char *record_reply(enum command_kind kind,
                   const struct event *e); /* its JSON */
void record_rest(void); /* prints the answers so far, and the files */

/* ---- listing.c ---- */

void listing_open(struct core *c);

/* Add an item that has only this version, and notify the client if `is_new`. */
void listing_add(const struct listing *l, bool is_new);
void listing_tell_version(unsigned version);

/* The answer to item.list while `version` is listed. */
json_t *listing_page(unsigned version, json_int_t since);

/* Keep the tracker silent for a while, during a command that needs the list. */
void listing_try_silence(bool is_refreshing);

/* ---- status.c ---- */

void sim_status_open(struct core *c);
void sim_status_ask(void);
void sim_status_take_reply(const struct event *e);
void sim_status_await(void);
const char *sim_status_problem(void); /* the first one, or NULL; borrowed */
void sim_status_check_rest(void);     /* takes no step */
void sim_status_trace(void);          /* the last answer */

/* Takes no step. `word` is a kind, a cause, words of a message, or NULL. */
bool sim_status_has(bool takes_problems, bool takes_notes, const char *word);

const char *sim_status_last_kind(void); /* of the last entry seen, or "none" */
const char *sim_status_begin_dismissal(const char *word); /* a kind's last id */

/* The user continues the orphan herself, from its copy. Takes `top`. */
void sim_status_check_continuing(char *top);

/* ---- sim_copy.c ---- */

bool sim_is_running(void); /* has this process an engine? */
struct core *sim_core(void);
void sim_run_for(int64_t ms); /* and check the invariants, if it rests then */
void sim_take_events(void);
struct core *sim_start_engine(void);
bool sim_run_step(int64_t until_ms);            /* sim_step(), and its events */
int sim_command(const struct command *command); /* its code; takes its path */
void sim_trace_rows(void);

/* Returns the number of its request; takes its `path` and `at`. */
unsigned sim_send(struct command command);
int sim_await(unsigned request); /* its code; fails if there is none in time */
bool sim_awaits(enum command_kind kind); /* is such a one unanswered? */
unsigned sim_unanswered(void);           /* the newest such request, or 0 */
void sim_await_all(void);
bool sim_is_open(unsigned request);
const char *sim_answer_text(unsigned request);
const char *sim_answer_json(unsigned request);
bool sim_has_notice(const char *part);

/* ---- random/commands.c ---- */

void commands_check_table(void);
void commands_check_played(enum command_kind kind);
bool commands_check_tally(void); /* has each succeeded at least once? */

/* ---- model.c ---- */

char *model_item_name(void); /* borrowed */
const struct index_row *model_main_row(void);
unsigned model_held_version(void); /* of the main copy, or else the newest */

/* sim_send(), with a note of what the command excuses. Takes nothing. */
unsigned model_send(const struct command *c);

/* `is_alone`: nothing else has happened to a copy since its command. */
void model_check_reply(const struct core *c, enum command_kind kind,
                       const struct event *e, bool is_alone);

/* ---- final_checks.c ---- */

void final_end_faults(void);
void final_check_recovery(void);
void final_check_copies(void);

/* ---- repeatable.c ---- */

const char *repeatable_start(void); /* the directory for the seeds' files */
int64_t repeatable_wall_ms(void);
void repeatable_note_rename(int dir, const char *path);

/* ---- stick.c ---- */

void stick_plug(bool is_in);
void stick_replace(bool has_lost_found); /* plug in an empty one instead */
bool stick_is_absent(unsigned place);

/* ---- apart.c ---- */

void apart_hold(unsigned place);
void apart_release(unsigned place);
void apart_release_all(void);
void apart_check(void);
void apart_check_roles(const struct core *c);
void apart_hold_secondary_copies(void);

/* Around a command for one place that is sent at rest. */
struct apart_snapshot {
    bool was_held[SIM_PLACES], stays_main, was_partial;
};
bool apart_is_at_rest(void);
void apart_begin_alone(unsigned place, struct apart_snapshot *out);
void apart_end_alone(const struct apart_snapshot *before);

/* The row at a place, or NULL; of two the unfinished one, and of namesakes the
 * main one. */
const struct index_row *apart_row(const struct core *c, unsigned place);

/* ---- keeping.c ---- */

void keeping_check(void);
void keeping_accept_changes(void); /* that the user has just made */
void keeping_note_removal(const struct item_record *r);
bool keeping_is_stray(const struct apply_task *t, const char *path);
bool keeping_excludes(const struct file_selection *filter, const char *path);

/* ---- archive.c ---- */

void archive_check(void);
void archive_check_rest(void); /* also notes what the copies hold */
void archive_begin_update(unsigned place, const struct apply_task *t);
void archive_count_outlasted(void);
bool archive_is_in_trash(int content);
void archive_allow_own_expiry(int content); /* once it is in the trash */

/* An edit that `revert` or a download's repair overwrites with a file of `m`
 * expires as usual. */
void archive_begin_repair(unsigned place, const struct manifest *m);

/* The user has deleted or moved it. */
void archive_release_content(int content);
void archive_release_place(unsigned place);
void archive_move(unsigned from, unsigned to);

/* ---- following.c ---- */

void following_check(const struct rows *list); /* of `status`, at rest */
void following_note_command(enum command_kind kind);
void following_note_dismissal(enum status_kind kind);

/* Around one event. Nothing is checked unless each call follows a rest. */
void following_begin_event(void);
void following_end_event(void);

/* ---- obstacles.c ---- */

void obstacles_check(const struct rows *list); /* of `status`, at rest */

/* ---- verdicts.c ---- */

/* Whether the engine has found a copy missing, and always with this verdict. */
bool verdicts_are_only(const char *word);

/* ---- continuity.c ---- */

/* Around an update. In between, check after each change to a directory. */
void continuity_begin(const struct apply_task *t);
void continuity_end(void);
void continuity_check(const char *operation); /* keeps errno */

/* ---- counters.c ---- */

void counters_add(enum counter counter, unsigned count);

/* Returns false if one from `first` up to before `end` is 0. */
bool counters_print(enum counter first, enum counter end);

/* ---- lab/ ---- */

/* Whether the seeder would send that piece of this content. */
enum supply { SUPPLY_NONE, SUPPLY_LATER, SUPPLY_NOW };
enum supply lab_supply(int content, unsigned piece);
void lab_note_sent(const char *directory, int content, unsigned piece);

/* ---- turns.c ---- */

void turns_run_seed(void);

/* ---- disks.c, about the computer that runs ---- */

bool disks_is_fat(void);    /* no links, modes or case, and no ':' in a name */
bool disks_is_pooled(void); /* like mergerfs */
bool disks_must_copy(int from_dir, int to_dir); /* a rename gives EXDEV */
bool disks_is_idle(void);                       /* its user does nothing */

/* What no user touches, and every version must have as it was. */
void disks_make_oddities(const char *top);
void disks_check_oddities(const struct manifest *m);
bool disks_is_oddity(const struct manifest_file *f);

/* ---- played_tracker.c ---- */

struct manifest *played_tracker_manifest(unsigned version);
void played_tracker_store(unsigned version, const struct manifest *m);

/* ---- played_group.c ---- */

void played_group_init(void);
void played_group_open(struct core *c);
void played_group_sign(struct listing *l);
const char *played_group_first_author(void); /* carl's id */
void played_group_tell_version(void);
bool played_group_is_away(void);

/* Learn the versions that others have published, with or without notices. */
void played_group_catch_up(bool is_told);

/* ---- album.c ---- */

extern const char *album_paths[SIM_PATHS_MAX];

unsigned album_path_count(void);
int album_new_content(void);
int album_new_shaped(enum album_size size, bool is_similar, bool is_padded);
int album_new_revision(int content); /* differs in the first block */

/* At any offset. The first block is unique, and is not compared. */
bool album_shares_block(int a, int b);
uint32_t album_size(int content);
void album_fill(int content, uint8_t *out); /* album_size() bytes */
void album_put(int *contents, unsigned path, int content);
void album_copy_newest(int contents[SIM_PATHS_MAX]);
void album_publish(const int contents[SIM_PATHS_MAX]);
struct manifest *album_manifest(unsigned version);
struct manifest *album_additions(void);

/* Note the files of a version that an engine has published. */
void album_take(struct sim_version *v, const struct manifest *m);
uint64_t album_newest_serial(void);

int album_content_of(const struct manifest_file *f);
bool album_is_listed(const struct manifest *m);

/* The bytes of a piece; false if its version has been replaced. */
bool album_piece(const struct manifest *m, uint32_t piece, uint8_t *out);

/* ---- places.c ---- */

const char *place_name(unsigned place);
unsigned place_of(const char *path);   /* SIM_PLACES for any other, or NULL */
char *place_directory(unsigned place); /* free() */
char *place_top(unsigned place);
int places_read_content(const char *path);
int place_content(const char *top, unsigned path);
bool place_is_taken(unsigned place);

/* These return false if that is impossible. */
bool user_write_file(const char *path, int content);
bool user_delete_path(const char *path); /* also a directory */
bool user_move(unsigned from, unsigned to);
bool user_copy(unsigned from, unsigned to);

/* For --turns and --scenes; these choose the files themselves. */
void user_make_folder(unsigned place);
void user_write(unsigned place);
void user_delete(unsigned place);
void user_rename(unsigned place); /* a file in it */

void user_lose_profile(void);
void user_give_up(unsigned place); /* her edits there may be deleted */

/* A program opens a file, or -1; and later writes to it, and closes it. */
int user_open(unsigned place);
void user_save(int fd);
bool user_write_to(const char *path, int content);

/* Otherwise a file of an older version may look like one of the user's. */
bool places_know_past(void);
void places_note_start(struct index *x); /* once its rows are loaded */
bool places_may_have_unknown_files(void);

/* No download brings back what its author has deleted from an original. */
bool places_keep_deletions(void);

/* A revert that was killed may have built a folder that it never published. */
bool places_have_open_revert(void);

/* For each content: is it in a file below `top`? Valid until the next call. */
const bool *places_find_contents(const char *top);
size_t places_count_files(const char *top);
bool place_equals(const char *top, const struct manifest *m);

void check_nothing_lost(void);
void check_files_whole(void);
void check_no_leftovers(unsigned place);
void check_no_false_edits(const char *top);

/* delivery.c. The paths are a bit for each that needs consent. The last
 * function is for a `place` that has the whole newest version. */
void delivery_note_command(const struct command *c);
unsigned delivery_hidden_paths(void);
void delivery_check_consent(void);
void delivery_check_offered(const char *place);

/* planned.c: fails if a request waits without an obstacle. */
void planned_check_waits(void);

/* row_changes.c: fails if a row has changed outside a step. */
void row_changes_check(void);

/* idleness.c: lets time pass, in which a stuck rule may hardly run. */
void idleness_check(void);
void idleness_note_probe(void);

/* Is a file or directory of the user's in the way of a version's file? */
bool place_is_obstructed(const char *top, unsigned version);

/* Has `top` all files of a version, or the user's own in their places? */
bool place_has(const char *top, unsigned version, bool may_lack);
bool place_has_except(const char *top, unsigned version, bool may_lack,
                      unsigned skipped); /* a bit for each path */

unsigned places_unselected(void); /* the paths that a selection may lack */

/* Whether a file of the newest version, or one adopted from the orphan, is
 * there with other content. */
bool place_has_other_content(const char *top);
void places_make_all(void);
void places_delete_tree(const char *path);

#endif /* P2P_TESTS_SIM_H */
