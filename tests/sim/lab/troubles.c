/* SPDX-License-Identifier: MIT */
/* troubles: what keeps files from the archive, one thing at a time, and how the
 * user or the author remedies it. */
#include "config.h"

#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/lab/lab.h"
#include "sim/story/play.h"
#include "util/mem.h"

enum { WALK_FDS = 16 };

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

static bool is_held(int content, unsigned piece)
{
    const bool was_deleted = (lab->refetch.pieces[content] >> piece & 1) != 0;

    return holds_catch(was_deleted ? HOLD_OLD_PIECES : HOLD_NEW_PIECES);
}

enum supply lab_supply(int content, unsigned piece)
{
    if (is_in(TROUBLE_SEEDER_OFF) ||
        (is_in(TROUBLE_WITHHELD) && content == lab->withheld)) {
        return SUPPLY_NONE;
    }
    if (is_held(content, piece)) {
        return SUPPLY_LATER;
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

static int allow_writing(const char *path, const struct stat *status, int kind,
                         struct FTW *where)
{
    (void)where;
    return kind == FTW_D && (status->st_mode & S_IWUSR) == 0 ? chmod(path, 0755)
                                                             : 0;
}

void troubles_allow_writing(void)
{
    if (nftw(world->root, allow_writing, WALK_FDS, FTW_PHYS) != 0) {
        sim_fail("a directory stays unwritable");
    }
}

static void send_for_archive(enum command_kind kind, bool names_item)
{
    char *directory = files_directory(LAB_ARCHIVE);
    const struct command c = {.kind = kind,
                              .name = names_item ? model_item_name() : NULL,
                              .path = mem_printf("%s/", directory)};

    (void)destinations_send(&c, true);
    free(c.path);
    free(directory);
}

static void get_archive(void)
{
    send_for_archive(COMMAND_DOWNLOAD_FILE, true);
}

static void plug(void)
{
    stick_plug(true);
}

/* A file that was filed away stays excused until this command asks for it. */
static void follow_again(void)
{
    lab->is_filed_away = false;
    stick_plug(true);
    send_for_archive(COMMAND_FOLLOW, lab->names_item);
}

void troubles_note_deleted_part(void)
{
    if (!lab->refetch.is_on) {
        lab->refetch.is_on = true;
        lab->refetch.since_ms = world->now_ms;
        lab->refetch.last_content = world->last_content;
    }
    for (int content = 0; content <= world->last_content; content++) {
        lab->refetch.pieces[content] |= lab->sent_pieces[content];
    }
    troubles_forget_pieces();
    counters_add(COUNT_PART_DELETED, 1);
}

/* ---- The table ---------------------------------------------------------- */

static const struct {
    const char *name;
    void (*remedy)(void); /* or NULL */
} troubles[TROUBLES] = {
    [TROUBLE_NONE] = {"without any trouble"},
    [TROUBLE_SEEDER_OFF] = {"with the seeder offline"},
    [TROUBLE_WITHHELD] = {"with a photo that nobody has"},
    [TROUBLE_DUMP] = {"with a nightly dump"},
    [TROUBLE_UNPLUGGED] = {"with the disk unplugged", plug},
    [TROUBLE_UNWRITABLE] = {"with an unwritable directory",
                            troubles_allow_writing},
    [TROUBLE_VANISHED] = {"with a vanished folder", get_archive},
    [TROUBLE_NEW_DISK] = {"with an empty new disk", follow_again},
    [TROUBLE_SLOW] = {"with a slow link"},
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

void troubles_begin(enum trouble trouble)
{
    lab->trouble = trouble;
    lab->pieces_left = 0;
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
