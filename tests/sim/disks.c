/* SPDX-License-Identifier: MIT */
/* disks: by the seed, the author's second computer has a disk like FAT, the
 * first one a disk like mergerfs, and the user of the second does nothing. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/disk/fs_names.h"
#include "sim/sim.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

#define PROGRAM "run"
#define LINK "latest"
static const char *const oddities[] = {"readme", "README", "memo 10:15",
                                       PROGRAM};
enum { ODDITIES = sizeof oddities / sizeof oddities[0] };

bool disks_is_fat(void)
{
    return world->takes_turns && world->computer == 1 && world->seed % 2 == 1;
}

bool disks_is_pooled(void)
{
    return world->takes_turns && world->computer == 0 && world->seed % 3 == 0;
}

bool disks_must_copy(int from_dir, int to_dir)
{
    struct stat from, to;

    return disks_is_pooled() && fstat(from_dir, &from) == 0 &&
           fstat(to_dir, &to) == 0 && from.st_ino != to.st_ino;
}

bool disks_is_idle(void)
{
    return world->computer == 1 && world->seed % 5 == 0;
}

/* ---- The played disk ----------------------------------------------------- */

struct fs_names {
    struct map *names; /* a set, folded */
};

struct fs_names *fs_names_new(const char *directory)
{
    (void)directory;
    return mem_dup(&(struct fs_names){map_new()}, sizeof(struct fs_names));
}

void fs_names_free(struct fs_names *p)
{
    map_free(p->names, NULL);
    free(p);
}

int fs_names_reserve(struct fs_names *p, const char *name)
{
    char *folded = text_fold(name);
    const bool is_free =
        strchr(name, ':') == NULL && map_put_text(p->names, folded, p) == NULL;

    free(folded);
    return is_free || !disks_is_fat();
}

void fs_names_release(struct fs_names *p)
{
    map_free(p->names, NULL);
    p->names = map_new();
}

int fs_names_links(struct fs_names *p)
{
    (void)p;
    return !disks_is_fat();
}

enum mounts_modes mounts_find_modes(int dir)
{
    (void)dir;
    return disks_is_fat() ? MODES_FIXED : MODES_STORED;
}

/* ---- What it cannot store ------------------------------------------------ */

void disks_make_oddities(const char *top)
{
    char *link = mem_join(top, LINK);

    for (size_t i = 0; i < ODDITIES; i++) {
        char *path = mem_join(top, oddities[i]);

        if (!user_write_to(path, album_new_content()) ||
            (strcmp(oddities[i], PROGRAM) == 0 && chmod(path, 0700) < 0)) {
            sim_fail("cannot make %s", path);
        }
        free(path);
    }
    if (symlink(oddities[0], link) < 0) {
        sim_fail("cannot make %s", link);
    }
    free(link);
}

bool disks_is_oddity(const struct manifest_file *f)
{
    bool is = false;

    for (size_t i = 0; i < ODDITIES; i++) {
        is |= strcmp(f->true_path, oddities[i]) == 0;
    }
    return is;
}

void disks_check_oddities(const struct manifest *m)
{
    size_t files = 0, links = 0;

    for (const struct manifest_file *f = m->files; f < m->files + m->file_count;
         f++) {
        files += disks_is_oddity(f);
        if (f->is_executable != (strcmp(f->true_path, PROGRAM) == 0)) {
            sim_fail("%s is published with another mode", f->true_path);
        }
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        links += text_equal(m->extras[i].true_target, oddities[0]);
    }
    if (files != ODDITIES || links != 1) {
        sim_fail("a version lacks a name or link that nobody has touched");
    }
}
