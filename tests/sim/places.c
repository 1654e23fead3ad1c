/* SPDX-License-Identifier: MIT */
/* places: what the user does to her copies, and what must be true of them. */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "sim/sim.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { SIZE_MAX_KNOWN = 1 << 17, WALK_FDS = 16 };

const char *place_name(unsigned place)
{
    static const char *const names[SIM_PLACES] = {"home", "stick", "other"};

    return names[place];
}

char *place_directory(unsigned place)
{
    return mem_join(world->root, place_name(place));
}

unsigned place_of(const char *path)
{
    unsigned found = SIM_PLACES;

    for (unsigned place = 0; path != NULL && place < SIM_PLACES; place++) {
        char *directory = place_directory(place);
        const size_t length = strlen(directory);

        if (strncmp(path, directory, length) == 0 &&
            (path[length] == '/' || path[length] == '\0')) {
            found = place;
        }
        free(directory);
    }
    return found;
}

void places_make_all(void)
{
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *directory = place_directory(place);

        (void)mkdir(directory, 0700);
        free(directory);
    }
}

char *place_top(unsigned place)
{
    char *directory = place_directory(place);
    char *top = mem_join(directory, SIM_ITEM);

    free(directory);
    return top;
}

static char *path_in(const char *top, unsigned path)
{
    return world->is_folder ? mem_join(top, album_paths[path])
                            : mem_strdup(top);
}

int places_read_content(const char *path)
{
    static uint8_t found[SIZE_MAX_KNOWN], expected[SIZE_MAX_KNOWN];
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const ssize_t size = fd >= 0 ? read(fd, found, sizeof found) : -1;
    int content;

    fd_close(fd);
    if (size <= 0) {
        return size == 0 ? CONTENT_EMPTY : CONTENT_NONE;
    }
    memcpy(&content, found, sizeof content);
    if (content <= CONTENT_EMPTY || content > world->last_content ||
        album_size(content) != (size_t)size) {
        return CONTENT_UNKNOWN;
    }
    album_fill(content, expected);
    return memcmp(found, expected, (size_t)size) == 0 ? content
                                                      : CONTENT_UNKNOWN;
}

int place_content(const char *top, unsigned path)
{
    char *full = path_in(top, path);
    const int content = places_read_content(full);

    free(full);
    return content;
}

bool place_is_taken(unsigned place)
{
    char *top = place_top(place);
    const bool exists = access(top, F_OK) == 0;

    free(top);
    return exists;
}

/* ---- The user ----------------------------------------------------------- */

/* In place. The date is its own, since real time hardly passes here. */
bool user_write_to(const char *path, int content)
{
    static uint8_t data[SIZE_MAX_KNOWN];
    const struct timespec date = {.tv_sec = 1700000000 + content};
    char *parent = mem_strndup(path, (size_t)(strrchr(path, '/') - path));
    const int fd = fd_make_dirs(parent) == 0
                       ? open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC,
                              disks_is_fat() ? 0700 : 0600)
                       : -1;

    free(parent);
    album_fill(content, data);
    if (fd >= 0 && (fd_write_all(fd, data, album_size(content)) < 0 ||
                    futimens(fd, (struct timespec[]){date, date}) < 0)) {
        sim_fail("cannot write %s", path);
    }
    fd_close(fd);
    return fd >= 0;
}

static void give_up(int content)
{
    if (content > CONTENT_EMPTY && content < SIM_CONTENTS) {
        world->is_own[content] = false;
        archive_release_content(content);
    }
}

bool user_write_file(const char *path, int content)
{
    const int before = places_read_content(path);

    if (!user_write_to(path, content)) {
        return false;
    }
    sim_trace("the user writes %d over %d: %s", content, before, path);
    give_up(before);
    world->is_own[content] = world->has_edited = true;
    return true;
}

static void write_below(const char *top)
{
    char *path = path_in(top, sim_below(album_path_count()));

    if (access(top, F_OK) == 0) {
        (void)user_write_file(path, album_new_content());
    }
    free(path);
}

/* Some files are never touched, since an empty folder cannot be published. */
void user_make_folder(unsigned place)
{
    char *top = place_top(place);

    disks_make_oddities(top);
    for (unsigned i = 0; i < SIM_PATHS; i++) {
        write_below(top);
    }
    free(top);
}

void user_write(unsigned place)
{
    char *top = place_top(place);

    write_below(top);
    free(top);
}

int user_open(unsigned place)
{
    char *top = place_top(place), *path = path_in(top, sim_below(SIM_PATHS));
    const int fd = open(path, O_WRONLY | O_CLOEXEC);

    if (fd >= 0) {
        sim_trace("the user opens %s", path);
    }
    free(path);
    free(top);
    return fd;
}

/* Unless she has deleted the file herself. */
void user_save(int fd)
{
    char *path = mem_printf("/proc/self/fd/%d", fd);
    const int before = places_read_content(path), content = album_new_content();
    struct stat status;

    if (fstat(fd, &status) == 0 && status.st_nlink > 0 &&
        user_write_to(path, content)) {
        sim_trace("the user saves %d over %d in her open file", content,
                  before);
        give_up(before);
        world->is_own[content] = true;
    }
    fd_close(fd);
    free(path);
}

static int delete_by_user(const char *path, const struct stat *status, int kind,
                          struct FTW *where)
{
    const int before = places_read_content(path);

    (void)status, (void)kind, (void)where;
    sim_trace("the user deletes %d: %s", before, path);
    give_up(before);
    return remove(path);
}

bool user_delete_path(const char *path)
{
    if (nftw(path, delete_by_user, WALK_FDS, FTW_DEPTH | FTW_PHYS) != 0) {
        return false;
    }
    world->has_edited = world->has_left_rule = true;
    if (!world->is_folder) { /* copies are checked every ten minutes */
        world->deletion_seen_ms = world->now_ms + 11 * 60000L;
    }
    return true;
}

void user_delete(unsigned place)
{
    char *top = place_top(place);
    char *path = path_in(top, sim_below(album_path_count()));

    if (places_read_content(path) != CONTENT_NONE) {
        (void)user_delete_path(path);
    }
    free(path);
    free(top);
}

void user_give_up(unsigned place)
{
    char *top = place_top(place);

    for (unsigned i = 0; i < album_path_count(); i++) {
        give_up(place_content(top, i));
    }
    free(top);
}

void user_rename(unsigned place)
{
    char *top = place_top(place);
    char *old = path_in(top, sim_below(SIM_PATHS)),
         *new = path_in(top, sim_below(SIM_PATHS));

    if (access(new, F_OK) < 0 && rename(old, new) == 0) {
        sim_trace("the user renames %s to %s", old, new);
    }
    free(new);
    free(old);
    free(top);
}

bool user_move(unsigned from, unsigned to)
{
    char *old = place_top(from), *new = place_top(to);
    const bool is_moved = !place_is_taken(to) && rename(old, new) == 0;

    if (is_moved) {
        sim_trace("the user moves %s to %s", old, new);
        world->has_left_rule = world->has_moved = true;
        archive_move(from, to);
    }
    free(new);
    free(old);
    return is_moved;
}

/* As cp -r does it: without the mark. */
bool user_copy(unsigned from, unsigned to)
{
    char *old = place_top(from), *new = place_top(to);
    const bool is_free = !place_is_taken(to);

    for (unsigned i = 0; is_free && i < album_path_count(); i++) {
        const int content = place_content(old, i);
        char *path = path_in(new, i);

        if (content > CONTENT_NONE && user_write_to(path, content)) {
            sim_trace("the user copies %d to %s", content, path);
            world->has_copied = true;
        }
        free(path);
    }
    free(new);
    free(old);
    return is_free && place_is_taken(from);
}

void user_lose_profile(void)
{
    static const char *const endings[] = {"", "-wal", "-shm"};

    sim_trace("profile.db is lost");
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
        char *path =
            mem_printf("%s/profile/profile.db%s", world->root, endings[i]);

        (void)unlink(path);
        free(path);
    }
    world->has_lost_profile = true;
    memset(world->kept, 0, sizeof world->kept);
    memset(world->deadlines, 0, sizeof world->deadlines);
    world->is_following = world->has_rule = false;
}

/* ---- Checks ------------------------------------------------------------- */

static bool is_found[SIM_CONTENTS];
static size_t found_files;

static int note_content(const char *path, const struct stat *status, int kind,
                        struct FTW *where)
{
    const int content =
        kind == FTW_F ? places_read_content(path) : CONTENT_NONE;

    (void)status, (void)where;
    found_files += kind == FTW_F;
    is_found[content > CONTENT_NONE ? content : CONTENT_NONE] = true;
    return 0;
}

const bool *places_find_contents(const char *top)
{
    memset(is_found, 0, sizeof is_found);
    found_files = 0;
    (void)nftw(top, note_content, WALK_FDS, FTW_PHYS);
    return is_found;
}

size_t places_count_files(const char *top)
{
    (void)places_find_contents(top);
    return found_files;
}

/* A disk may have other names for the oddities. */
bool place_equals(const char *top, const struct manifest *m)
{
    bool is_equal = true;

    (void)places_find_contents(top);
    for (size_t i = 0; i < m->file_count; i++) {
        char *path = mem_join(top, m->files[i].true_path);
        const int content = album_content_of(&m->files[i]);

        is_equal &= disks_is_fat() && disks_is_oddity(&m->files[i])
                        ? is_found[content]
                        : places_read_content(path) == content;
        free(path);
    }
    return is_equal && found_files == m->file_count;
}

void check_nothing_lost(void)
{
    keeping_check();
    archive_check();
    (void)places_find_contents(world->root);
    for (int content = 0; content <= world->last_content; content++) {
        if (world->is_own[content] && !is_found[content]) {
            sim_fail("the user's content %d is lost", content);
        }
    }
}

void check_files_whole(void)
{
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *top = place_top(place);

        for (unsigned i = 0; i < album_path_count(); i++) {
            if (place_content(top, i) == CONTENT_UNKNOWN) {
                sim_fail("%s in %s is not whole", album_paths[i], top);
            }
        }
        free(top);
    }
}

void places_note_start(struct index *x)
{
    for (unsigned v = 0; v < world->version_count; v++) {
        struct sim_version *version = &world->versions[v];
        const struct listing *l = &version->listing;
        const struct index_row *row = NULL;

        do {
            row = index_version(x, l->group, l->by, l->name, row);
        } while (row != NULL && row->serial < l->serial);
        version->was_cut_short |= version->is_sent && row == NULL;
    }
}

/* A killed share is finished from the tracker's manifest. If another computer
 * replaces that version first, nothing proves that its files were published,
 * and an update must keep them. */
static bool is_unrecorded(unsigned version)
{
    const struct sim_version *v = &world->versions[version];

    return v->was_cut_short && !v->was_here &&
           version + 1 < world->version_count &&
           !world->versions[version + 1].is_sent;
}

/* What a revert has put back, and could not publish, counts as an edit. So does
 * what `revert --local` has, once the record of its steps is lost. */
static bool is_published(int content)
{
    bool is = false;

    for (unsigned v = 0; v < world->version_count; v++) {
        for (unsigned i = 0; i < SIM_PATHS; i++) {
            if (world->versions[v].contents[i] != content) {
                continue;
            }
            if (world->versions[v].open_reverts > 0 ||
                (world->versions[v].was_restored && world->has_lost_profile)) {
                return false;
            }
            if (!is && is_unrecorded(v)) {
                return false;
            }
            is = true;
        }
    }
    return is;
}

bool places_have_open_revert(void)
{
    for (unsigned v = 0; v < world->version_count; v++) {
        if (world->versions[v].open_reverts > 0) {
            return true;
        }
    }
    return false;
}

/* Two kinds of published files count as edits: those of the orphan, which the
 * user has adopted over its successor's copy, and one that a selection has left
 * from a version that only a lost profile knew. */
bool places_may_have_unknown_files(void)
{
    return (world->has_adopted && world->orphan_versions > 0) ||
           (world->has_lost_profile && world->has_selected);
}

bool places_keep_deletions(void)
{
    return world->has_original &&
           (world->has_edited || places_have_open_revert());
}

/* A directory in the place of a file is an edit too, and so is the reverse. */
static bool is_replaced(const char *top, unsigned path)
{
    char *full = path_in(top, path);
    const bool is = access(full, F_OK) == 0 || errno == ENOTDIR;

    free(full);
    return is && (world->has_edited || !places_know_past());
}

bool place_is_obstructed(const char *top, unsigned version)
{
    bool is = false;

    for (unsigned i = 0; i < album_path_count(); i++) {
        is |= world->versions[version].contents[i] != CONTENT_NONE &&
              place_content(top, i) == CONTENT_NONE && is_replaced(top, i);
    }
    return is;
}

/* --adopt may put the orphan's files into a secondary copy of its successor.
 * To that copy they are edits, which an update keeps. */
static bool is_adopted_from_orphan(const char *top, unsigned path, int content)
{
    bool is = false, was_asked = false;

    for (unsigned i = 0; i < SIM_PLACES; i++) {
        char *place = place_top(i);

        was_asked |= world->has_adopted_orphan[i] && strcmp(place, top) == 0;
        free(place);
    }
    for (unsigned v = 0; v < world->orphan_versions; v++) {
        is |= world->versions[v].contents[path] == content;
    }
    return is && was_asked;
}

bool place_has_other_content(const char *top)
{
    const struct sim_version *v = &world->versions[world->version_count - 1];
    bool has = false;

    for (unsigned i = 0; i < album_path_count(); i++) {
        const int found = place_content(top, i);

        has |= found != CONTENT_NONE && found != v->contents[i] &&
               (v->contents[i] != CONTENT_NONE ||
                is_adopted_from_orphan(top, i, found));
    }
    return has;
}

/* Every selection has the directory "d", unless that was excluded. */
unsigned places_unselected(void)
{
    unsigned paths = world->typed_exclusions;

    for (unsigned i = 0; world->has_selected && i < SIM_PATHS; i++) {
        paths |= (unsigned)(album_paths[i][0] != 'd') << i;
    }
    return paths;
}

bool place_has(const char *top, unsigned version, bool may_lack)
{
    return place_has_except(top, version, may_lack, 0);
}

bool place_has_except(const char *top, unsigned version, bool may_lack,
                      unsigned skipped)
{
    for (unsigned i = 0; i < album_path_count(); i++) {
        const int wanted = world->versions[version].contents[i];
        const int found =
            wanted != CONTENT_NONE ? place_content(top, i) : wanted;

        if (found != wanted && (skipped >> i & 1) == 0 &&
            (found == CONTENT_NONE
                 ? !may_lack && !is_replaced(top, i)
                 : is_published(found) &&
                       !is_adopted_from_orphan(top, i, found))) {
            return false;
        }
    }
    return true;
}

static bool is_of_newest(const char *path, const char *directory_end)
{
    const struct sim_version *v = &world->versions[world->version_count - 1];
    char *directory = mem_strndup(path, (size_t)(directory_end - path));
    char *top = mem_join(directory, SIM_ITEM);
    bool is = false;

    for (unsigned i = 0; i < album_path_count(); i++) {
        char *wanted = path_in(top, i);

        is |= v->contents[i] != CONTENT_NONE && strcmp(wanted, path) == 0;
        free(wanted);
    }
    free(top);
    free(directory);
    return is;
}

bool places_know_past(void)
{
    return !world->has_lost_profile && !world->has_adopted &&
           !world->has_copied && !world->has_moved &&
           world->open_removals == 0 && world->open_undos == 0 &&
           world->orphan_versions == 0 && !world->has_dropped_original;
}

static bool is_unpublished_addition(int content)
{
    bool is = false;

    for (unsigned i = 0; i < SIM_ADDED_FILES; i++) {
        is |= world->added[i] == content;
    }
    return is && (world->has_unpublished_additions || world->open_takes > 0);
}

/* A file that has moved to a hidden name stays. If its old name is needed, it
 * is renamed like any kept file. */
static bool is_kept_for_hidden(const char *path)
{
    const int content = places_read_content(path);
    bool was_hidden = false;

    for (unsigned v = 0; v < world->version_count; v++) {
        was_hidden |= world->versions[v].contents[SIM_HIDDEN_PATH] == content;
    }
    return world->has_hidden && was_hidden && strstr(path, " (kept ") != NULL;
}

static char *older_file; /* the first by name, in any order of the walk */

static int note_older_file(const char *path, const struct stat *status,
                           int kind, struct FTW *where)
{
    (void)status, (void)where;
    if (kind == FTW_F && places_know_past() &&
        !is_of_newest(path, strchr(path + strlen(world->root) + 1, '/')) &&
        is_published(places_read_content(path)) &&
        !is_unpublished_addition(places_read_content(path)) &&
        !is_kept_for_hidden(path) &&
        (older_file == NULL || strcmp(path, older_file) < 0)) {
        mem_set_string(&older_file, path);
    }
    return 0;
}

static int note_false_edit(const char *path, const struct stat *status,
                           int kind, struct FTW *where)
{
    (void)status, (void)where;
    return kind == FTW_F && strstr(path, " (my changes ") != NULL &&
           is_published(places_read_content(path));
}

void check_no_false_edits(const char *top)
{
    if (places_know_past() &&
        nftw(top, note_false_edit, WALK_FDS, FTW_PHYS) > 0) {
        sim_fail("a published file is kept as \"my changes\" in %s", top);
    }
}

/* `forget` leaves the staging of a first download, and only a download of the
 * same item under the same name takes it up. */
static bool is_of_namesake(const char *staging)
{
    const struct listing *first = &world->versions[0].listing;
    char *orphans = staging_name(SIM_ITEM, first->group, first->by, SIM_ITEM);
    const bool is =
        strcmp(staging, orphans) == 0 || strstr(staging, " (") != NULL;

    free(orphans);
    return is && world->orphan_versions > 0;
}

void check_no_leftovers(unsigned place)
{
    char *directory = place_directory(place);
    char *pattern = mem_join(directory, "*.part*");
    glob_t found;

    if (glob(pattern, GLOB_PERIOD, NULL, &found) == 0) {
        for (size_t i = 0; i < found.gl_pathc; i++) {
            if (!is_of_namesake(strrchr(found.gl_pathv[i], '/') + 1)) {
                sim_fail("a staging is left: %s", found.gl_pathv[i]);
            }
        }
        globfree(&found);
    }
    /* No record tells these files from edits, so an update keeps them. */
    if ((world->dropped_places & 1U << place) == 0 && world->open_undos == 0) {
        (void)nftw(directory, note_older_file, WALK_FDS, FTW_PHYS);
    }
    if (older_file != NULL && !world->keeps) {
        sim_fail("a file of an older version is left: %s", older_file);
    }
    free(pattern);
    free(directory);
}

static int delete_one(const char *path, const struct stat *status, int kind,
                      struct FTW *where)
{
    (void)status, (void)kind, (void)where;
    return remove(path);
}

void places_delete_tree(const char *path)
{
    (void)nftw(path, delete_one, WALK_FDS, FTW_DEPTH | FTW_PHYS);
}
