/* SPDX-License-Identifier: MIT */
/* main_state: what is chosen in the main view, and its list of files. */
#ifndef P2P_TUI_MAIN_STATE_H
#define P2P_TUI_MAIN_STATE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "msgq/rows.h"
#include "tui/ui/tables.h"
#include "tui/widget/people.h"
#include "tui/widget/photo.h"
#include "tui/widget/piecemap.h"

struct column;
struct dirtree;
struct dirtree_node;
struct ui;

enum main_pane {
    MAIN_GROUPS,
    MAIN_FILES,
    MAIN_LOOK,
    MAIN_PIECES,
    MAIN_PEERS,
    MAIN_PEOPLE,
    MAIN_LATELY,
    MAIN_DAY,
    MAIN_ABOUT,
    MAIN_PANES
};

/* A file of the group and what this computer does with it; at least one of
 * the two is known. Valid until the model changes. */
struct main_item {
    const char *name, *group;
    const struct row_file *file;
    const struct row_transfer *transfer;
    int rank;      /* in a folder: "..", folders, files, whatever the order */
    bool is_mixed; /* in one list with files of other groups */

    /* Only in the list of files (directory.h). */
    bool is_nested;    /* in a directory or a folder */
    bool leads_up;     /* the ".." of a directory */
    const char *path;  /* main_item_path(), which main_items_set() fills in */
    const char *label; /* what its directory lists; set likewise */
    const struct dirtree_node
        *within; /* the directory that lists it, or NULL */
    const struct dirtree_node *directory; /* that the row stands for, or NULL */
};

/* What the files can be sorted by. */
enum main_sort {
    MAIN_BY_NAME,
    MAIN_BY_SIZE,
    MAIN_BY_AGE,
    MAIN_BY_PERSON,
    MAIN_BY_HERE,
    MAIN_BY_NOW
};

/* Pieces and peers, below the list (band.h). */
struct main_band {
    char *group, *name; /* of the file that they tell about; or NULL */
    const struct main_item *item; /* that one */
    bool moves;                   /* its data does now, */
    bool is_live;                 /* or did within BAND_LINGERS_MS */
    bool stays;         /* with that file: no other was chosen since */
    int64_t moved_ms;   /* when its data moved last; 0: not yet */
    int64_t due_ms;     /* of the next look; 0: none is needed */
    char *recorded;     /* the file that a recording showed last, or NULL */
    char *awaited;      /* the file to select once it is listed, or NULL; */
    unsigned long keys; /* unless ui->keys has gone beyond this */
};

/* The columns that the cells of the file list need. They only grow while the
 * list stays the same, so that scrolling moves no column. */
struct main_widths {
    const struct column *columns; /* these three identify the list */
    int look;
    size_t rows;
    int name, person, copies, status;
    int counted_name; /* with a directory's number of files */
    int status_signs; /* of the shortest form of the status */
    bool has_paths;   /* some row lies in a served directory */
};

/* The item whose files are listed in place of the group's (folder.h). */
struct main_folder {
    struct rows self; /* its row when it was opened; none: no folder is open */
    struct main_item item; /* the same as it is now */
    char *path;            /* in it: "" or "raw/" */
    char *chosen;          /* the path of the row in use */
    char *wanted;          /* the row to choose once it is listed, or NULL */
    char *key, *filter;    /* of the list outside */
    struct rows rows;      /* none until the engine has answered */
    uint64_t request;      /* under way, or 0 */
    uint64_t have, size;   /* of its transfer when that was sent */
    enum transfer_state state;
    bool is_listed; /* the items are made of `rows` */
    int sort;       /* of the list outside, as the next two */
    bool reverse, was_sorted;
};

/* The served directory whose rows are listed (directory.h). It stays open when
 * its files vanish, since a list that is sent anew lacks them for a while. */
struct main_directory {
    char *group, *prefix;            /* NULL at the top */
    size_t length;                   /* of `prefix` */
    const struct dirtree_node *node; /* NULL if no path has the prefix */
    bool reveals; /* the next list opens the directory of the chosen row */
    /* The filter that found a directory, or NULL; the length of the prefix
     * where it was typed, and of the one that it found. */
    char *filter;
    size_t filter_length, found_length;
};

/* The beginning of a file (look.h). */
struct main_look {
    bool is_open;
    bool has_photos;  /* one was shown since it was opened */
    bool shows_bytes; /* of binary files; until it is closed, too */
    bool has_content; /* as of the last answer */
    bool is_asked;    /* for this file; otherwise it follows the cursor */
    bool is_canceled; /* the request, whose answer is still awaited */
    char *cursor;     /* tells the row that it last followed */
    char *name;
    char *problem; /* why there is nothing, or NULL */
    struct rows rows;
    struct rows entries; /* the first ones of a folder, in the list's order */
    struct photo photo;
    uint64_t request; /* under way, or 0 */
    int top, page;    /* lines */
};

/* The name of "What is new" among the groups; no real one can have it. */
#define MAIN_NEWS "\n"

/* While it is chosen, the group of the view is that of the chosen file. */
struct main_news {
    bool is_chosen;
    struct row_group row;
    char name[sizeof MAIN_NEWS];
    int64_t began; /* the screen; what was new by then is shown first */
};

/* The search in all groups (search.h). */
struct main_search {
    char *text;                /* NULL: there is none */
    uint64_t request;          /* under way, or 0 */
    struct rows rows;          /* that it has brought so far */
    bool is_repeated;          /* its earlier results stay until it ends */
    size_t transfers, notices; /* of the model, when it began */
    char *problem;             /* why results may be missing, or NULL */
};

/* The rows of the list of files; those without a name are unused. A group has
 * the model's n-th file in slot 2n, and its n-th transfer in slot 2n + 1 if no
 * file stands for that. */
struct main_items {
    struct main_item *slots;
    uint64_t *stamps, clock; /* see rowlist.h */
    /* The directory that lists each. Apart from `slots`, so that a preview can
     * search 200,000 of them between two keys. */
    const struct dirtree_node **parents;
    size_t count, room;
    size_t end;            /* of the items' slots */
    size_t directories_at; /* "..", then the rows of `tree` by their number */
    struct dirtree *tree;  /* or NULL */
    uint64_t tree_clock;   /* `clock` when it was last updated */
    bool is_of_group;      /* as of these clocks of the model: */
    uint64_t moves, files_clock, transfers_clock;
    bool lacks_files; /* the group's list has not come, or not all of it */
    int64_t grew_ms;  /* when some of it came last, */
    size_t grew_to;
    unsigned long keys; /* and the keys pressed before its first part */
    bool is_reversed;   /* a folder's ranks */
};

struct main_view {
    struct tables t;
    struct main_news news;
    struct main_search search;
    char *group;          /* whose files are listed; NULL: none */
    struct piecemap map;  /* of the band's file */
    struct people people; /* likewise */
    struct main_band band;
    struct main_widths widths;
    struct main_folder folder;
    struct main_directory directory;
    struct main_look look;
    struct map *filters; /* of the other groups, by name; or NULL */
    struct main_items items;
    int way;   /* chosen on the page for a user without a group */
    int offer; /* chosen in an empty list of files, from 1; 0: none */
};

void main_state_free(void *state);
void main_state_close_search(struct main_view *v);

/* Another row of a pane is chosen (view.h). */
void main_state_moved(struct ui *ui, int pane);

/* The model has changed: make the lists anew, keep what is chosen. */
void main_state_update(struct ui *ui);

void main_state_choose_group(struct ui *ui, const char *name);
/* What is new, or with `text` what has it in its name; false when there is no
 * such list. */
bool main_state_choose_news(struct ui *ui, const char *text);
/* Does the filter match none of a group's files, so that Enter searches all
 * groups? */
bool main_state_can_look_further(const struct ui *ui);
void main_state_choose_file(struct ui *ui, const char *name);

bool main_state_is_inside(const struct ui *ui); /* a folder */
void main_state_close_folder(
    struct main_view *v); /* the list is made anew next */

/* List the directory with this prefix from the next update on; NULL: the top.
 */
void main_state_set_directory(struct main_view *v, const char *group,
                              const char *prefix);

/* What is chosen, NULL without any. Inside a folder that is the folder. A
 * directory's row is no file. */
const char *main_state_group_name(const struct ui *ui);
const char *main_state_file_name(const struct ui *ui);
const struct row_group *main_state_group(const struct ui *ui);
const struct main_item *main_state_item(const struct ui *ui);

/* For panes that list groups I have to do with, the files of the chosen one
 * (struct main_item), and the peers of the band's file (tables.h). */
bool main_state_is_mine(const struct ui *ui, const void *row);
void main_state_list_files(const struct ui *ui); /* into `items` */
struct rowlist_sum main_state_weigh(const struct ui *ui, const void *row);
const void *main_state_group_row(const struct ui *ui, size_t n);
char *main_state_file_key(const void *row);
const void *main_state_peer(const struct ui *ui, size_t n);
char *main_state_peer_key(const void *row);
const struct rows *main_state_peers(const struct ui *ui);

/* The colour of a member; the user's own is that of text. */
enum theme_role main_state_person_role(const struct ui *ui, const char *name);

/* How many rows are listed without a filter; the item that has this
 * name, or this transfer (NULL: none). */
size_t main_state_count(const struct ui *ui);
const struct main_item *main_state_named(const struct ui *ui, const char *group,
                                         const char *name);
const struct main_item *main_state_item_of(const struct ui *ui,
                                           const struct row_transfer *t);

/* What is new, or was found, is more than the engine has sent. */
bool main_state_is_cut(const struct ui *ui);

/* What is known of the pieces of the band's file; NULL: nothing. */
const struct event_pieces *main_state_pieces(const struct ui *ui);

/* The file of a row "..". */
extern const struct row_file main_up_file;

void main_items_set(struct main_items *l, size_t slot, struct main_item item);
struct rowlist_source main_items_source(const struct main_items *l);

/* What is known of an item of a group; false when nothing is. */
bool main_item_find(const struct ui *ui, const char *group, const char *name,
                    struct main_item *out);

/* The path in its folder, if `f` (or NULL) was found inside one; else NULL. */
const char *main_found_path(const struct row_file *f);

/* Returns the path of a served file or directory, or NULL. It is borrowed. */
const char *main_item_path(const struct main_item *item);

/* What is known of an item from either row. */
enum transfer_state main_item_state(const struct main_item *item);
uint32_t main_item_files(const struct main_item *item); /* at least 1 */
uint64_t main_item_size(const struct main_item *item);
uint64_t main_item_have(const struct main_item *item);
bool main_item_is_folder(const struct main_item *item);
bool main_item_is_directory(const struct main_item *row); /* or its ".." */
bool main_item_is_complete(const struct main_item *item); /* what was wanted */
bool main_transfer_has_all(const struct row_transfer *t);
bool main_transfer_rests(enum transfer_state state);   /* it can be resumed */
int main_item_percent(const struct main_item *item);   /* of all of it */
uint64_t main_item_rate(const struct main_item *item); /* in and out */
uint32_t main_item_sources(const struct main_item *item);
uint32_t main_item_pieces(const struct main_item *item);
uint32_t main_item_piece_length(const struct main_item *item);

#endif /* P2P_TUI_MAIN_STATE_H */
