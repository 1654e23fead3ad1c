/* SPDX-License-Identifier: MIT */
/* troubles: what keeps files from the archive, one thing at a time, and how the
 * user or the author remedies it. */
#include "config.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/lab/lab.h"
#include "util/mem.h"

/* ---- The seeder --------------------------------------------------------- */

static bool is_in(enum trouble trouble)
{
    return lab->trouble == trouble && !lab->is_remedied;
}

static bool is_link_slow(void)
{
    return is_in(TROUBLE_SLOW) || is_in(TROUBLE_DUMP);
}

bool troubles_affect_link(void)
{
    return is_link_slow() || is_in(TROUBLE_SEEDER_OFF) ||
           is_in(TROUBLE_WITHHELD);
}

enum supply lab_supply(int content)
{
    if (is_in(TROUBLE_SEEDER_OFF) ||
        (is_in(TROUBLE_WITHHELD) && content == lab->withheld)) {
        return SUPPLY_NONE;
    }
    return is_link_slow() && lab->pieces_left == 0 ? SUPPLY_LATER : SUPPLY_NOW;
}

/* Whether a piece that the user has deleted is yet to arrive again. */
static bool has_refetch_left(void)
{
    const int *had = lab->destinations[LAB_ARCHIVE].files.at;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        const int content = study_newest()[i];

        if (content != had[i] &&
            (lab->refetch.pieces[content] & ~lab->sent_pieces[content]) != 0) {
            return true;
        }
    }
    return false;
}

/* A piece that is sent a second time is no progress. */
void lab_note_sent(const char *directory, int content, unsigned piece)
{
    char *archive = files_directory(LAB_ARCHIVE);

    sim_trace("piece %u of %d goes to %s", piece, content, directory);
    if (strcmp(directory, archive) == 0) {
        lab->pieces_left -= lab->pieces_left > 0;
        if ((lab->sent_pieces[content] >> piece & 1) == 0) {
            follower_note_piece(content);
        }
        if (content <= lab->refetch.last_content &&
            (lab->refetch.pieces[content] >> piece & 1) == 0) {
            lab->refetch.is_on &= has_refetch_left();
            lab->refetch.since_ms = world->now_ms;
        }
        lab->sent_pieces[content] |= (uint8_t)(1U << piece);
    }
    free(archive);
}

void troubles_forget_pieces(void)
{
    memset(lab->sent_pieces, 0, sizeof lab->sent_pieces);
}

/* A dump has three pieces, and gets two in a day. */
void troubles_pass_slice(void)
{
    lab->slices++;
    lab->pieces_left = lab->trouble == TROUBLE_SLOW || lab->slices % 2 == 0;
}

/* ---- The archive's disk ------------------------------------------------- */

bool troubles_affect_disk(void)
{
    return lab->trouble >= TROUBLE_UNPLUGGED &&
           lab->trouble <= TROUBLE_NEW_DISK;
}

static void set_mode(const char *relative, mode_t mode)
{
    char *directory = files_directory(LAB_ARCHIVE);
    char *path = mem_join(directory, relative);

    if (chmod(path, mode) == 0) {
        sim_trace("%s gets the mode %o", path, (unsigned)mode);
    }
    free(path);
    free(directory);
}

static const char *const lockable[] = {".", SIM_ITEM, SIM_ITEM "/photos"};
enum { LOCKABLE = sizeof lockable / sizeof *lockable };

static void forbid_writing(void)
{
    if (!world->is_folder || sim_chance(30)) {
        set_mode(lockable[0], 0555);
    }
    if (world->is_folder) {
        set_mode(lockable[1 + sim_chance(70)], 0555);
    }
}

void troubles_allow_writing(void)
{
    for (unsigned i = 0; i < (world->is_folder ? LOCKABLE : 1); i++) {
        set_mode(lockable[i], 0755);
    }
}

static void note_empty_archive(void)
{
    destinations_note_emptied(LAB_ARCHIVE);
    troubles_forget_pieces();
}

static void delete_archive(void)
{
    destinations_delete(LAB_ARCHIVE);
    note_empty_archive();
}

static void get_archive(void)
{
    destinations_fetch(LAB_ARCHIVE, COMMAND_DOWNLOAD_FILE,
                       (struct typed_words){0});
}

static void unplug(void)
{
    stick_plug(false);
}

static void plug(void)
{
    stick_plug(true);
}

static void replace_disk(void)
{
    stick_plug(false);
    if (sim_chance(50)) {
        lab_settle();
    }
    stick_replace();
    note_empty_archive();
}

/* A file that was filed away stays excused until this command asks for it. */
static void follow_again(void)
{
    lab->is_filed_away = false;
    stick_plug(true);
    destinations_follow((struct typed_words){0}, 0);
}

static void begin_refetch(void)
{
    if (!lab->refetch.is_on) {
        lab->refetch.is_on = true;
        lab->refetch.since_ms = world->now_ms;
        lab->refetch.last_content = world->last_content;
    }
    for (int content = 0; content <= world->last_content; content++) {
        lab->refetch.pieces[content] |= lab->sent_pieces[content];
    }
}

void troubles_delete_part(void)
{
    char *top = files_top(LAB_ARCHIVE), *pattern = mem_printf("%s.*.part", top);
    glob_t found;

    if (glob(pattern, 0, NULL, &found) == 0) {
        sim_trace("the user deletes %s", found.gl_pathv[0]);
        places_delete_tree(found.gl_pathv[0]);
        begin_refetch();
        troubles_forget_pieces();
        counters_add(COUNT_PART_DELETED, 1);
        globfree(&found);
    }
    free(pattern);
    free(top);
}

/* ---- The table ---------------------------------------------------------- */

static void withhold_photo(void)
{
    lab->withheld = study_add_photo();
}

static const struct {
    const char *name;
    void (*begin)(void), (*remedy)(void); /* or NULL */
} troubles[TROUBLES] = {
    [TROUBLE_NONE] = {"without any trouble"},
    [TROUBLE_SEEDER_OFF] = {"with the seeder offline"},
    [TROUBLE_WITHHELD] = {"with a photo that nobody has", withhold_photo},
    [TROUBLE_DUMP] = {"with a nightly dump", study_replace_dump},
    [TROUBLE_UNPLUGGED] = {"with the disk unplugged", unplug, plug},
    [TROUBLE_UNWRITABLE] = {"with an unwritable directory", forbid_writing,
                            troubles_allow_writing},
    [TROUBLE_VANISHED] = {"with a vanished folder", delete_archive,
                          get_archive},
    [TROUBLE_NEW_DISK] = {"with an empty new disk", replace_disk, follow_again},
    [TROUBLE_SLOW] = {"with a slow link", study_add_backlog},
};

const char *troubles_name(void)
{
    return troubles[lab->trouble].name;
}

void troubles_count_overdue(void)
{
    if (lab->trouble != TROUBLE_NONE && lab->trouble != TROUBLE_SLOW) {
        counters_add(COUNT_LATE_OFF + lab->trouble - TROUBLE_SEEDER_OFF, 1);
    }
}

/* A single file that has vanished was filed away, and is no trouble. */
void troubles_begin(enum trouble trouble)
{
    const bool needs_stick =
        trouble == TROUBLE_UNPLUGGED || trouble == TROUBLE_NEW_DISK;

    if ((needs_stick && !lab->is_on_stick) ||
        (trouble == TROUBLE_VANISHED && !world->is_folder)) {
        trouble = TROUBLE_SEEDER_OFF;
    }
    lab->trouble = trouble;
    lab->pieces_left = 0;
    sim_trace("from now on %s", troubles_name());
    if (troubles[trouble].begin != NULL) {
        troubles[trouble].begin();
    }
}

/* A life that is killed meanwhile leaves the trouble to the next one. */
void troubles_remedy(void)
{
    sim_trace("no longer %s", troubles_name());
    lab->is_remedied = true;
    if (troubles[lab->trouble].remedy != NULL) {
        troubles[lab->trouble].remedy();
    }
    lab_pass_slice();
    lab->trouble = TROUBLE_NONE;
    lab->is_remedied = false;
}
