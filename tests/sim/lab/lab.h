/* SPDX-License-Identifier: MIT */
/* lab: `sim_copy --lab`. A member follows an item into an archive, and her
 * scripts fetch parts of it to other directories. The model knows what she has
 * typed and deleted, and what the author has published and sent. Of the engine
 * it sees only the files on disk, exit statuses and `status`:
 *
 *   apart     A command changes nothing outside its destination, also after the
 *             author's next version.
 *   complete  After status 0, the destination has every matching file that the
 *             user has not deleted. A healthy archive has them too.
 *   named     No file is present unless a typed word matched it, or its content
 *             was there before.
 *   overdue   After three days, the archive has every file that it lacked at
 *             their start, or has received some of that content, or `status`
 *             has a problem.
 *   healthy   `status` has no problem without such a reason.
 */
#ifndef P2P_TESTS_SIM_LAB_H
#define P2P_TESTS_SIM_LAB_H

#include "sim/sim.h"

/* The clock jumps by a slice, and the engine then runs until it rests. */
#define LAB_SLICE_MS (SIM_DAY_MS / 4)
#define LAB_ALL_PATHS UINT64_MAX

enum {
    LAB_ARCHIVE = 0, /* the other destinations are the scripts' */
    LAB_DESTINATIONS = 5,
    LAB_LAGS = 512,
    LAB_WORDS = 21,     /* in the table of words.c */
    LAB_FILE_WORDS = 5, /* its first ones, which name single files */
};

/* The layout of album_paths: each name in each directory, then the others. */
enum {
    STUDY_DIRECTORIES = 7,
    STUDY_INBOX = 2,
    STUDY_NAMES = 6,
    STUDY_GRID = STUDY_DIRECTORIES * STUDY_NAMES,
    STUDY_DUMP = STUDY_GRID,
    STUDY_FIRST_PHOTO,
};

/* A bit for each entry of album_paths, or of the table in words.c. */
typedef uint64_t path_set;
typedef uint32_t word_set;

struct typed_words {
    word_set only, exclude;
};

/* The files of a destination, without partial data and trash. */
struct files {
    int at[SIM_PATHS_MAX];
    bool has[SIM_CONTENTS]; /* at any path, such as that of a kept file */
    unsigned count;
};

/* The last command for a destination. */
struct script {
    bool is_once; /* `follow --once`, and not `get` */
    struct typed_words typed;
    bool is_written;
};

struct destination {
    struct script script;

    /* What its selection has for certain. Without words, `is_whole` decides. */
    struct typed_words words;
    bool is_whole;
    bool is_made_by_once, is_named_by_get;
    bool has_copy;       /* `get` makes one even if it selects no file */
    word_set ever_typed; /* with --only */
    path_set named;      /* by any command */
    path_set deleted;    /* by the user, and not back yet */
    bool is_deleted[SIM_CONTENTS];

    /* An interrupted download may go on there. */
    bool is_open;
    struct files files; /* at the last look */
    bool had[SIM_CONTENTS];
    word_set selected_by[SIM_CONTENTS];

    /* Until when `status` may report files whose word matches nothing. */
    int64_t strays_until_ms;
};

/* What the archive lacked at one moment. */
struct lag {
    int64_t since_ms;
    unsigned version, kills;
    path_set lacked;  /* of the paths that any command has named */
    path_set missing; /* of those that it must have */
};

enum trouble {
    TROUBLE_NONE,
    TROUBLE_SEEDER_OFF,
    TROUBLE_WITHHELD, /* nobody has one photo */
    TROUBLE_DUMP,     /* the dump is replaced faster than it arrives */
    TROUBLE_UNPLUGGED,
    TROUBLE_UNWRITABLE,
    TROUBLE_VANISHED,
    TROUBLE_NEW_DISK,
    TROUBLE_SLOW, /* a piece for each slice; the folder grows less */
    TROUBLES
};

/* Shared by the lives of a seed, like `world`. */
struct lab {
    struct destination destinations[LAB_DESTINATIONS];
    bool is_set_up, has_rule, is_on_stick, is_filed_away;
    struct typed_words rule_words;
    bool names_item; /* `follow` does; otherwise only its group */
    bool timeout_pauses;
    unsigned kills;

    /* Of study.c. */
    unsigned photos, losses;
    int64_t losses_since_ms;

    /* Of troubles.c. A trouble lasts until its remedy has had a slice. */
    enum trouble trouble;
    bool is_remedied;
    int withheld;
    unsigned pieces_left, slices;
    uint8_t sent_pieces[SIM_CONTENTS]; /* to the archive, a bit for each */

    /* Of follower.c. */
    struct lag lags[LAB_LAGS];
    unsigned lag_count;
    unsigned current_version; /* 1 + the last that the archive had in full */
    int64_t complete_ms;      /* when the archive last lacked nothing */
    /* Since the user has deleted partial data, no piece has arrived that was
     * missing before. */
    struct {
        bool is_on;
        int64_t since_ms;
        int last_content;
        unsigned pieces[SIM_CONTENTS]; /* those that she has deleted */
    } refetch;
};
extern struct lab *lab;

static inline path_set lab_path(unsigned path)
{
    return UINT64_C(1) << path;
}

/* ---- lab.c ---- */

void lab_open(void);
void lab_drop_privileges(void);
_Noreturn void lab_fail(const char *invariant, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void lab_settle(void); /* let the engine come to rest */
void lab_check(void);  /* the same, and then check every invariant */
void lab_pass_slice(void);

/* Send a command, and return its answered request. One that waits is
 * interrupted. */
unsigned lab_run(struct command command, bool may_pause);

/* ---- paths.c ---- */

void study_name_paths(void);
const int *study_newest(void); /* its contents, by path */
path_set study_paths(void);    /* that have a file now */
bool study_is_empty(const int *contents, unsigned directory);
void study_note_version(const int *contents); /* before it is published */

/* ---- words.c ---- */

word_set words_of_lines(const char *lines);    /* NULL: none */
char *words_options(struct typed_words typed); /* " --only ..."; free() */
path_set words_match(word_set words);
path_set words_select(struct typed_words words);
word_set words_matching(word_set words, unsigned path);
word_set words_unmatched(word_set words); /* by the newest version */
bool words_are_files(word_set words);

/* ---- files.c ---- */

const char *files_name(unsigned destination); /* its path in a story */
char *files_directory(unsigned destination);  /* free() */

/* The destination of an absolute path, or LAB_DESTINATIONS. */
unsigned files_locate(const char *path, const char **rest);

/* Of a path that begins with the item; SIM_PATHS_MAX if no version has it. */
unsigned files_find_path(const char *relative);
void files_read(unsigned destination, struct files *out);
path_set files_lacked(const struct files *f, path_set wanted);
const char *files_first(path_set paths);

/* ---- destinations.c ---- */

/* Returns its request. Only a download that `waits` has its result checked. */
unsigned destinations_send(const struct command *c, bool waits);

/* A file, partial data, a copy or its directory. False if there is none. */
bool destinations_delete(const char *path);
void destinations_note_emptied(unsigned destination);
path_set destinations_wanted(unsigned destination);
path_set destinations_lacked(unsigned destination); /* at the last look */

/* Whether files are there although their word no longer matches anything. */
bool destinations_has_strays(unsigned destination);
void destinations_check(void);

/* ---- follower.c ---- */

void follower_check(void);
void follower_note_kill(void);
void follower_note_piece(int content); /* a new one has reached the archive */
bool follower_is_current(void);        /* as of the last check */

/* ---- troubles.c ---- */

void troubles_begin(enum trouble trouble);
void troubles_remedy(void);
void troubles_pass_slice(void);
void troubles_note_deleted_part(void);
void troubles_forget_pieces(void); /* the archive may have lost any */
const char *troubles_name(void);
void troubles_count_overdue(void);
void troubles_allow_writing(void);
bool troubles_affect_link(void);
bool troubles_affect_disk(void);

#endif /* P2P_TESTS_SIM_LAB_H */
